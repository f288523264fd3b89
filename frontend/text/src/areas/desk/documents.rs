//! What the desk says about invoices and credit notes: their settings, why one waits, and missing fonts.

use crate::macros::texts;

texts! {
    desk_documents: DeskDocumentTexts {
        payment_days: en "Invoice payment terms (days)", de "Zahlungsziel in Tagen";
        payment_days_hint(days):
            en "Sets the due date shown on invoices. If you leave this empty, payment is due {days} days after the invoice date.",
            de "Bestimmt das Fälligkeitsdatum auf Rechnungen. Bleibt das Feld leer, gelten {days} Tage ab Rechnungsdatum.";
        retention_years: en "Years to keep invoice addresses", de "Aufbewahrung von Rechnungsanschriften in Jahren";
        retention_years_hint(years):
            en "After this time, the customer’s name and address are erased from the invoice. If you leave this empty, they’re kept for {years} years. Changes apply to new invoices only. Ask your accountant how long you need to keep them.",
            de "Danach werden Name und Anschrift aus der Rechnung gelöscht. Bleibt das Feld leer, gelten {years} Jahre. Eine Änderung gilt nur für neue Rechnungen. Fragen Sie Ihre Steuerberatung, welche Frist für Sie gilt.";
        no_period(min, max):
            en "Enter a whole number from {min} to {max}.",
            de "Geben Sie eine ganze Zahl von {min} bis {max} ein.";
        tax_number_hint:
            en "Invoices can’t be issued without it.",
            de "Ohne diese Nummer werden keine Rechnungen ausgestellt.";

        needs_address:
            en "Invoices and credit notes are on hold until the shop’s address is entered in the settings. They’ll then be issued automatically.",
            de "Rechnungen und Korrekturen sind zurückgestellt, bis die Anschrift des Ladens in den Einstellungen steht. Dann werden sie automatisch ausgestellt.";
        needs_tax_number:
            en "Invoices and credit notes are on hold until the shop’s VAT or tax number is entered in the settings. They’ll then be issued automatically.",
            de "Rechnungen und Korrekturen sind zurückgestellt, bis die USt-IdNr. oder Steuernummer in den Einstellungen steht. Dann werden sie automatisch ausgestellt.";
        needs_country:
            en "The invoice will wait until the shop’s country and tax rates are entered in the settings. It will then be issued automatically.",
            de "Die Rechnung wird zurückgestellt, bis das Land des Ladens und die Steuersätze in den Einstellungen stehen. Dann wird sie automatisch ausgestellt.";
        needs_rate(class, country):
            en "The invoice will wait until the settings have a tax rate for “{class}” ({country}). If you charge no tax, enter 0% and choose the reason. The invoice will then be issued automatically.",
            de "Die Rechnung wird zurückgestellt, bis in den Einstellungen ein Steuersatz für „{class}“ ({country}) steht. Wenn Sie keine Steuer berechnen, tragen Sie 0 % ein und wählen Sie den Grund. Dann wird die Rechnung automatisch ausgestellt.";
        needs_customer:
            en "An invoice or credit note is on hold because the customer’s data can’t be read. It will be issued automatically when the data or the shop’s secrets have been restored. If they’re lost for good, an administrator can erase the customer’s data, and the document will then be issued without a recipient.",
            de "Eine Rechnung oder Korrektur ist zurückgestellt, weil die Kundendaten nicht lesbar sind. Sie wird automatisch ausgestellt, sobald die Daten oder die geheimen Schlüssel des Shops wiederhergestellt sind. Sind diese endgültig verloren, kann ein Administrator die Kundendaten löschen. Der Beleg wird dann ohne Empfänger ausgestellt.";
        held_for_shop:
            en "Invoices waiting for the shop’s address, tax number or tax rates",
            de "Rechnungen, für die Anschrift, Steuernummer oder Steuersätze des Ladens fehlen";
        held_for_customer:
            en "Invoices waiting for the customer’s details",
            de "Rechnungen, für die Kundendaten fehlen";
        held: en "An invoice or credit note was put on hold.", de "Eine Rechnung oder Korrektur wurde zurückgestellt.";

        lacked_font: en "Documents with a missing font", de "Belege, für die eine Schrift fehlte";
        font_missing:
            en "A document couldn’t be created as a PDF because a font was missing.",
            de "Ein Beleg konnte nicht als PDF erstellt werden, weil eine Schrift fehlte.";
        install_fonts(orders, characters, packages):
            en "The documents for {orders} couldn’t be created as PDFs because no font on your server has these characters: {characters}. Customers get a link to the web version instead. Install {packages}, or another font with these characters, and restart the shop.",
            de "Die Belege zu {orders} konnten nicht als PDF erstellt werden, weil keine Schrift auf Ihrem Server diese Zeichen enthält: {characters}. Kunden erhalten stattdessen einen Link zur Webansicht. Installieren Sie {packages} oder eine andere passende Schrift und starten Sie den Shop neu.";

        needs_name:
            en "Invoices and credit notes are on hold until the shop’s name is entered in the settings. They’ll then be issued automatically.",
            de "Rechnungen und Korrekturen sind zurückgestellt, bis der Name des Ladens in den Einstellungen steht. Dann werden sie automatisch ausgestellt.";
        customer_weeks: en "Weeks to keep customers’ details", de "Aufbewahrung von Kundendaten in Wochen";
        customer_weeks_hint(weeks):
            en "Counted from when an order is completed. Until then, you can find it by the customer’s name. If you leave this empty, they’re kept for {weeks} weeks; 52 weeks are a year. They always stay until your return period is over. Changes apply to new orders only. State the period in your privacy policy.",
            de "Gezählt ab dem Abschluss einer Bestellung. So lange finden Sie sie über den Namen. Bleibt das Feld leer, gelten {weeks} Wochen; 52 Wochen sind ein Jahr. Bis zum Ende der Rückgabefrist bleiben sie in jedem Fall. Eine Änderung gilt nur für neue Bestellungen. Nennen Sie die Frist in Ihrer Datenschutzerklärung.";
    }
}

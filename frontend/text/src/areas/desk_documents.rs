//! What the desk says about invoices and credit notes: their settings, why one waits, and missing fonts.

use crate::macros::texts;

texts! {
    desk_documents: DeskDocumentTexts {
        payment_days: en "Days to pay an invoice", de "Zahlungsziel in Tagen";
        payment_days_hint:
            en "Invoices name the due date. Without a number, it is 14 days after their date.",
            de "Rechnungen nennen den Tag der Fälligkeit. Ohne Zahl liegt er 14 Tage nach ihrem Datum.";
        retention_years: en "Years to keep invoice addresses", de "Aufbewahrung von Rechnungsanschriften in Jahren";
        retention_years_hint:
            en "Then the customer’s name and address are erased from the invoice. Without a number, 11 years. A change applies to new invoices. Ask your tax adviser what you need.",
            de "Danach werden Name und Anschrift aus der Rechnung gelöscht. Ohne Zahl 11 Jahre. Eine Änderung gilt für neue Rechnungen. Fragen Sie Ihre Steuerberatung, was Sie brauchen.";
        no_period(min, max):
            en "Enter a whole number from {min} to {max}.",
            de "Geben Sie eine ganze Zahl von {min} bis {max} ein.";
        tax_number_hint:
            en "No invoice is issued without it.",
            de "Ohne sie wird keine Rechnung ausgestellt.";

        needs_address:
            en "Invoices and credit notes wait until the settings have the shop’s address. Then they are issued by themselves.",
            de "Rechnungen und Korrekturen warten, bis die Anschrift des Ladens in den Einstellungen steht. Dann werden sie von selbst ausgestellt.";
        needs_tax_number:
            en "Invoices and credit notes wait until the settings have the shop’s VAT or tax number. Then they are issued by themselves.",
            de "Rechnungen und Korrekturen warten, bis die USt-IdNr. oder Steuernummer in den Einstellungen steht. Dann werden sie von selbst ausgestellt.";
        needs_customer:
            en "An invoice or credit note waits, because the customer’s data can’t be read. It is issued by itself once the data or the shop’s secrets are restored. If they are lost, an administrator can erase the customer: it is then issued without a recipient.",
            de "Eine Rechnung oder Korrektur wartet, weil die Kundendaten nicht lesbar sind. Sie wird von selbst ausgestellt, sobald die Daten oder die Geheimnisse des Ladens wiederhergestellt sind. Sind sie verloren, kann ein Administrator die Kundendaten löschen: Dann wird sie ohne Empfänger ausgestellt.";
        held_for_shop:
            en "Invoices that wait for the shop’s address or tax number",
            de "Rechnungen, die auf Anschrift oder Steuernummer des Ladens warten";
        held_for_customer:
            en "Invoices that wait because the customer’s data can’t be read",
            de "Rechnungen, die warten, weil die Kundendaten nicht lesbar sind";
        held: en "An invoice or credit note had to wait.", de "Eine Rechnung oder Korrektur musste warten.";

        lacked_font: en "Documents that lacked a font", de "Belege, für die eine Schrift fehlte";
        font_missing:
            en "A document had no PDF file, because a font was missing.",
            de "Zu einem Beleg gab es keine PDF-Datei, weil eine Schrift fehlte.";
        install_fonts(orders, characters, packages):
            en "The documents of {orders} have no PDF files, because no font on the shop’s machine has these characters: {characters}. Customers get a link to the page instead. Install {packages}, or another font that has them, and restart the shop.",
            de "Zu den Belegen von {orders} gibt es keine PDF-Dateien, weil keine Schrift auf dem Rechner des Ladens diese Zeichen hat: {characters}. Kunden erhalten stattdessen einen Link zur Seite. Installieren Sie {packages} oder eine andere passende Schrift und starten Sie den Laden neu.";

        needs_name:
            en "Invoices and credit notes wait until the settings have the shop’s name. Then they are issued by themselves.",
            de "Rechnungen und Korrekturen warten, bis der Name des Ladens in den Einstellungen steht. Dann werden sie von selbst ausgestellt.";
    }
}

//! The checklist of a new shop. A step has its title, and a sentence on why it matters.

use crate::macros::texts;

texts! {
    desk_checklist: DeskChecklistTexts {
        title: en "Set up your shop", de "Laden einrichten";
        progress(done, all): en "{done} of {all} done", de "{done} von {all} erledigt";
        done: en "Done:", de "Erledigt:";
        skipped: en "Skipped", de "Übersprungen";
        skip: en "Skip", de "Überspringen";
        resume: en "Put back", de "Wieder aufnehmen";
        hide: en "Hide this list", de "Liste ausblenden";
        show: en "Show this list on Today", de "Liste unter „Heute“ zeigen";
        is_hidden: en "Today does not show this list.", de "„Heute“ zeigt diese Liste nicht.";
        is_finished: en "Nothing is left to do.", de "Es ist nichts mehr zu tun.";
        where_hidden: en "It stays in the settings.", de "Sie bleibt in den Einstellungen.";

        name:
            en ["Name and address", "For pages, e-mails and invoices."],
            de ["Name und Anschrift", "Für Seiten, E-Mails und Rechnungen."];
        country:
            en ["Country, currency and time zone", "Choose them before your first order."],
            de ["Land, Währung und Zeitzone", "Wählen Sie sie vor der ersten Bestellung."];
        samples:
            en ["Remove the sample books", "Customers can still see them."],
            de ["Beispielbücher entfernen", "Die Kundschaft sieht sie noch."];
        books:
            en ["Add your books", "Import a file, or enter them one by one."],
            de ["Eigene Bücher aufnehmen", "Aus einer Datei oder einzeln."];
        tax:
            en ["Delivery and tax", "Invoices need your rates and tax number."],
            de ["Versand und Steuer", "Rechnungen brauchen Steuersätze und Steuernummer."];
        payment:
            en ["Ways to pay", "Invoices need your bank details. Online payment needs Stripe’s live key; a test key does not count."],
            de ["Zahlungsarten", "Rechnungen brauchen Ihre Bankverbindung, die Online-Zahlung den Live-Schlüssel von Stripe; ein Testschlüssel zählt nicht."];
        mail:
            en ["E-mail", "Without a mail server, customers get no confirmation."],
            de ["E-Mail", "Ohne Mailserver gibt es keine Bestätigungen."];
        legal:
            en ["Legal texts", "Legal notice, terms, privacy and withdrawal."],
            de ["Rechtstexte", "Impressum, AGB, Datenschutz und Widerruf."];
        logo:
            en ["Add your logo", "For the shop, e-mails and invoices."],
            de ["Logo hochladen", "Für Laden, E-Mails und Rechnungen."];
        purchases:
            en ["Stop anonymous orders", "Any program can still reserve books without a customer."],
            de ["Anonyme Bestellungen sperren", "Noch kann jedes Programm ohne Namen Bücher reservieren."];
        backups:
            en ["Arrange backups", "Keep a copy away from the shop’s machine."],
            de ["Datensicherung regeln", "Bewahren Sie eine Kopie an einem anderen Ort auf."];

        invoice:
            en ["Who may pay by invoice?", "So far any stranger can get books first and pay later. You can keep that for orders that staff enter."],
            de ["Wer darf auf Rechnung kaufen?", "Bisher bekommen auch Fremde erst die Bücher und zahlen später. Sie können das auf Bestellungen beschränken, die Ihr Team erfasst."];

        delivery_time:
            en ["Say how long a delivery takes", "Customers have to know before they order, also those abroad."],
            de ["Lieferzeit angeben", "Die Kundschaft muss sie vor der Bestellung kennen, auch im Ausland."];
        register:
            en ["Name your register and managers", "Invoices and mails need them. Skip this if you are in no commercial register."],
            de ["Register und Geschäftsführung nennen", "Sie gehören auf Rechnungen und E-Mails. Ohne Eintrag im Handelsregister überspringen Sie das."];
        guarantee:
            en ["Upload the notice on the legal guarantee", "Every shop in the EU has to show the official picture."],
            de ["Mitteilung zur Gewährleistung hochladen", "Jeder Laden in der EU muss das amtliche Bild zeigen."];
        manufacturer:
            en ["Enter the publishers’ addresses", "A book’s page has to name its manufacturer."],
            de ["Anschriften der Verlage eintragen", "Die Seite eines Buchs muss den Hersteller nennen."];
    }
}

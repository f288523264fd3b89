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
        outside_mail:
            en ["Send a test mail to an outside address", "Gmail and others may refuse your emails, or file them as spam."],
            de ["Test-E-Mail an eine fremde Adresse senden", "Gmail und andere können Ihre E-Mails ablehnen oder als Spam einordnen."];
        outside_reason:
            en "Large providers accept emails only from senders that they can verify. Send one to a mailbox of yours at such a provider, for example Gmail or Outlook, to see what your customers will get.",
            de "Große Anbieter nehmen nur E-Mails an, deren Absender sie prüfen können. Senden Sie eine an ein eigenes Postfach bei einem solchen Anbieter, etwa Gmail oder GMX, um zu sehen, was bei Ihrer Kundschaft ankommt.";
        outside_address: en "Your address at another provider", de "Ihre Adresse bei einem anderen Anbieter";
        own_address:
            en "This is the shop’s own address. Enter one at another provider.",
            de "Das ist die Adresse des Ladens. Geben Sie eine bei einem anderen Anbieter ein.";
        send: en "Send the test mail", de "Test-E-Mail senden";
        sent(address):
            en "Your mail server has accepted a test mail to {address}. Look for it in that mailbox now.",
            de "Ihr Mailserver hat eine Test-E-Mail an {address} angenommen. Sehen Sie jetzt in diesem Postfach nach.";
        if_it_fails:
            en "If it is in the spam folder, or has not come after ten minutes, your domain probably lacks its SPF and DKIM records. Ask your email provider for both, add them where you manage your domain, and try again. The manual’s page “Mail” has the steps.",
            de "Liegt sie im Spam-Ordner oder ist sie nach zehn Minuten nicht da, fehlen Ihrer Domain wahrscheinlich die Einträge für SPF und DKIM. Fragen Sie Ihren E-Mail-Anbieter nach beiden, tragen Sie sie dort ein, wo Sie Ihre Domain verwalten, und versuchen Sie es erneut. Die Schritte stehen im Handbuch unter „Mail“.";
        has_arrived: en "It arrived in the inbox", de "Sie ist im Posteingang angekommen";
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
            en ["Arrange backups", "Without an off-site copy, losing the server means losing the shop."],
            de ["Datensicherung regeln", "Ohne externe Sicherung geht mit dem Server auch der Shop verloren."];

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

//! The texts of the desk's settings page.

use crate::macros::texts;

texts! {
    desk_settings: DeskSettingTexts {
        shop_title: en "Shop", de "Laden";
        delivery_title: en "Delivery", de "Versand";
        tax_title: en "Tax", de "Steuer";
        payment_title: en "Payment", de "Zahlung";
        orders_title: en "Orders", de "Bestellungen";
        mail_title: en "E-mail", de "E-Mail";
        legal_title: en "Legal texts", de "Rechtstexte";
        appearance_title: en "Appearance", de "Gestaltung";
        tokens_title: en "API tokens", de "API-Token";
        checklist_title: en "Checklist", de "Checkliste";

        shop_section:
            en ["Shown on the shop’s pages, in e-mails and on invoices. Customers collect their books at this address.", "Save shop"],
            de ["Steht auf den Seiten des Ladens, in E-Mails und auf Rechnungen. An dieser Anschrift werden Bücher abgeholt.", "Laden speichern"];
        delivery_section:
            en ["A row for each country that you deliver to, and another one if larger orders have another price. Collection at the shop is always free.", "Save delivery"],
            de ["Eine Zeile für jedes Land, in das Sie liefern, und eine weitere, wenn größere Bestellungen einen anderen Preis haben. Die Abholung ist immer kostenlos.", "Versand speichern"];
        tax_section:
            en ["Delivery is taxed in proportion to the goods. Where prices include the tax, countries without a row get your own rates. When a rate changes, add a row with its date.", "Save tax"],
            de ["Der Versand wird anteilig wie die Waren besteuert. Enthalten die Preise die Steuer, gelten für Länder ohne Zeile Ihre eigenen Sätze. Ändert sich ein Satz, ergänzen Sie eine Zeile mit Datum.", "Steuer speichern"];
        payment_section:
            en ["The ways to pay that you offer. Customers see your bank details when they have to transfer.", "Save payment"],
            de ["Die Zahlungsarten, die Sie anbieten. Wer überweisen soll, sieht Ihre Bankverbindung.", "Zahlung speichern"];
        orders_section:
            en ["How long you keep packed books, what you are told, and who may order. Reminders and cancellations apply to new orders.", "Save orders"],
            de ["Wie lange Sie gepackte Bücher zurücklegen, was Sie erfahren und wer bestellen darf. Erinnerung und Stornierung gelten für neue Bestellungen.", "Bestellungen speichern"];
        mail_section:
            en ["The server that sends confirmations and invoices; your e-mail provider names it. A text of your own replaces the first paragraph of an e-mail.", "Save e-mail"],
            de ["Der Server, der Bestätigungen und Rechnungen versendet; Ihr E-Mail-Anbieter nennt ihn. Ein eigener Text ersetzt den ersten Absatz einer E-Mail.", "E-Mail speichern"];
        legal_section:
            en ["Each gets a page and a link in the footer. Have your adviser check them.", "Save legal texts"],
            de ["Jeder erhält eine Seite und einen Link in der Fußzeile. Lassen Sie sie rechtlich prüfen.", "Rechtstexte speichern"];
        save_all: en "Save all sections", de "Alle Abschnitte speichern";
        to_appearance: en "Logo and home page", de "Logo und Startseite";

        unsaved: en "Nothing was saved.", de "Nichts wurde gespeichert.";
        corrections:
            en "Your entries are kept. Correct this, and save again:",
            de "Ihre Eingaben sind erhalten. Korrigieren Sie dies und speichern Sie erneut:";
        conflicts:
            en "Somebody else has changed the same since you opened the page. Compare, and save again:",
            de "Seit Sie die Seite geöffnet haben, hat jemand anderes dasselbe geändert. Vergleichen Sie und speichern Sie erneut:";
        conflict:
            en "Somebody else has changed this too. If you save again, your entry counts.",
            de "Jemand anderes hat dies ebenfalls geändert. Wenn Sie erneut speichern, gilt Ihre Eingabe.";
        no_setting(name): en "There is no setting “{name}”.", de "Eine Einstellung „{name}“ gibt es nicht.";
        no_store:
            en "This shop can’t store settings. Whoever runs it has to add cart replicas to env.cfg.",
            de "Dieser Laden kann keine Einstellungen speichern. Wer ihn betreibt, muss in env.cfg Warenkorb-Programme ergänzen.";
        store_unavailable:
            en "The shop could not confirm this just now. Please save again; that does no harm.",
            de "Der Laden konnte dies gerade nicht bestätigen. Bitte speichern Sie erneut; das schadet nicht.";

        address_line2: en "Building or floor (optional)", de "Adresszusatz (freiwillig)";
        as_in_country: en "As usual in the country", de "Wie im Land üblich";
        currency: en "Currency", de "Währung";
        currency_hint:
            en "Prices and orders keep their figures: nothing is converted.",
            de "Preise und Bestellungen behalten ihre Zahlen: Nichts wird umgerechnet.";
        currency_unconfirmed:
            en "Everything but the currency is saved. Please save again to change it too.",
            de "Alles außer der Währung ist gespeichert. Bitte speichern Sie erneut, um auch sie zu ändern.";
        proposals_saved:
            en "What is usual in your country was filled in. Please check the time zone, the currency, and the section on tax.",
            de "Was in Ihrem Land üblich ist, wurde ergänzt. Bitte prüfen Sie Zeitzone, Währung und den Abschnitt zur Steuer.";

        new_row: en "New row", de "Neue Zeile";
        remove_row: en "Remove", de "Entfernen";
        price: en "Price", de "Preis";
        minimum: en "For orders from", de "Ab Bestellwert";
        any_order: en "Any order", de "Immer";
        free_from: en "Free from", de "Kostenlos ab";
        never: en "Never", de "Nie";
        add_delivery: en "Add a country", de "Land hinzufügen";
        no_deliveries:
            en "You don’t deliver yet: customers collect their books.",
            de "Sie liefern noch nicht: Die Kundschaft holt ihre Bücher ab.";
        place: en "Country or state", de "Land oder Staat";
        class: en "Goods", de "Waren";
        class_books: en "Books", de "Bücher";
        class_standard: en "Other goods", de "Andere Waren";
        class_new: en "A new kind…", de "Neue Art …";
        class_name: en "Name of the kind, such as e-books", de "Name der Art, etwa E-Books";
        rate: en "Rate (%)", de "Satz (%)";
        reason: en "Reason for 0\u{a0}%", de "Grund für 0\u{a0}%";
        start: en "Valid from", de "Gültig ab";
        add_rate: en "Add a rate", de "Satz hinzufügen";
        no_rates: en "Without a rate, orders and invoices have no tax.", de "Ohne Satz haben Bestellungen und Rechnungen keine Steuer.";

        reminder_days: en "Days until a reminder", de "Tage bis zur Erinnerung";
        reminder_days_hint:
            en "Counted from packing. Without a number, no reminder is sent.",
            de "Gezählt ab dem Packen. Ohne Zahl wird nicht erinnert.";
        lapse: en "Cancel orders that are not collected in time", de "Nicht rechtzeitig abgeholte Bestellungen stornieren";
        lapse_hint:
            en "After the days to collect, the customer is told and the books are for sale again. Paid orders stay.",
            de "Nach den Tagen für die Abholung geht eine E-Mail hinaus, und die Bücher sind wieder im Verkauf. Bezahlte Bestellungen bleiben.";
        shop_mails: en "Send the shop e-mails about orders", de "Den Laden per E-Mail benachrichtigen";
        shop_mails_hint:
            en "About each new order, cancellation and withdrawal.",
            de "Bei jeder neuen Bestellung, Stornierung und jedem Widerruf.";
        shop_language: en "Language of e-mails to the shop", de "Sprache der E-Mails an den Laden";
        open_purchases: en "Open purchases", de "Offene Käufe";
        open_purchases_hint:
            en "Orders by programs, without a customer’s name. A public shop should require a token. The checkout is not affected.",
            de "Bestellungen von Programmen, ohne Kundennamen. Ein öffentlicher Laden sollte ein Token verlangen. Die Kasse betrifft das nicht.";
        for_everyone: en "For everyone", de "Für alle";
        with_token: en "Only with an API token", de "Nur mit API-Token";

        smtp: en "Mail server", de "Mailserver";
        smtp_port: en "Port", de "Port";
        smtp_user: en "User name at the mail server", de "Benutzername am Mailserver";
        smtp_password: en "Password at the mail server", de "Passwort am Mailserver";
        has_password:
            en "A password is saved. Leave the field empty to keep it.",
            de "Ein Passwort ist gespeichert. Lassen Sie das Feld leer, um es zu behalten.";
        mail_language: en "Language", de "Sprache";
        mail_text: en "Your text", de "Ihr Text";
        add_mail_text: en "Add your own text", de "Eigenen Text hinzufügen";
        no_mail_texts: en "All e-mails have their standard texts.", de "Alle E-Mails haben ihre Standardtexte.";
        mail_names:
            en [
                "Order received", "Books are here", "New date", "Can’t be had",
                "Payment received", "Payment reversed", "Order changed", "Ready to collect",
                "Reminder to collect", "Cancelled: not collected", "Order sent", "Tracking number", "Order cancelled",
                "Cancelled: not paid", "Withdrawal received", "Refund made", "Invoice", "Credit note", "New password",
            ],
            de [
                "Bestellung eingegangen", "Bücher sind da", "Neuer Termin", "Nicht lieferbar",
                "Zahlung eingegangen", "Zahlung zurückgenommen", "Bestellung geändert", "Abholbereit",
                "Erinnerung an die Abholung", "Storniert: nicht abgeholt", "Bestellung versandt", "Sendungsnummer",
                "Bestellung storniert", "Storniert: nicht bezahlt", "Widerruf eingegangen", "Erstattung erfolgt", "Rechnung",
                "Rechnungskorrektur", "Neues Passwort",
            ];

        published: en "Published", de "Veröffentlicht";
        only_prices: en "Shows your prices", de "Zeigt Ihre Preise";
        not_written: en "Not written", de "Fehlt noch";
        edit: en "Edit", de "Bearbeiten";
        view_page: en "View the page", de "Seite ansehen";
        page_hint:
            en "Lines that start with # become headings. Saving publishes the text; saving an empty field removes it.",
            de "Zeilen, die mit # beginnen, werden Überschriften. Speichern veröffentlicht den Text; ein leeres Feld entfernt ihn.";

        shop_name: en "Name of the shop", de "Name des Ladens";
        address: en "Address", de "Anschrift";
        hours: en "Opening hours", de "Öffnungszeiten";
        email_hint: en "The sender of all mails.", de "Der Absender aller E-Mails.";
        region: en "State or province", de "Bundesstaat oder Provinz";
        time_zone: en "Time zone", de "Zeitzone";
        no_time_zone: en "Not chosen: UTC", de "Nicht gewählt: UTC";
        tax_mode: en "Prices and tax", de "Preise und Steuer";
        no_tax_mode: en "Not chosen: prices include the tax", de "Nicht gewählt: Preise enthalten die Steuer";
        tax_included: en "Prices include the tax (VAT)", de "Preise enthalten die Steuer (Umsatzsteuer)";
        tax_added: en "The checkout adds the tax (sales tax)", de "Die Kasse schlägt die Steuer auf (Sales Tax)";
        delivery: en "Prices of deliveries", de "Versandkosten";
        vat: en "Tax rates", de "Steuersätze";
        tax_number: en "VAT or tax number", de "USt-IdNr. oder Steuernummer";
        bank: en "Bank details", de "Bankverbindung";
        bank_hint: en "The account holder, the account and the bank.", de "Kontoinhaber, IBAN und Bank.";
        url: en "Web address", de "Webadresse";
        url_hint:
            en "Such as https://shop.example. Links in mails begin with it, and customers return to it after paying online.",
            de "Etwa https://shop.example. Links in E-Mails beginnen damit, und nach einer Online-Zahlung geht es dorthin zurück.";
        no_password: en "No password is saved.", de "Kein Passwort ist gespeichert.";
        remove_password: en "Remove the password", de "Passwort entfernen";
        retype_password: en "Please type it again.", de "Bitte geben Sie es noch einmal ein.";
        password_forgotten:
            en "The password of the former mail server was removed. If the new one needs a password, enter it.",
            de "Das Passwort des bisherigen Mailservers wurde entfernt. Braucht der neue eines, geben Sie es ein.";
        password_conflict:
            en "Somebody else has changed the password. To replace it, type yours again.",
            de "Jemand anderes hat das Passwort geändert. Um es zu ersetzen, geben Sie Ihres noch einmal ein.";
        stored_text: en "Saved meanwhile:", de "Inzwischen gespeichert:";
        empty_text: en "nothing", de "nichts";
        mails: en "Your own texts in mails", de "Eigene Texte in E-Mails";
        test_mail: en "Save and send a test mail", de "Speichern und Test-E-Mail senden";
        test_sent:
            en "Saved. The mail server accepted a test mail to the shop's address.",
            de "Gespeichert. Der Mailserver hat eine Test-E-Mail an die Adresse des Ladens angenommen.";

        invoice_for: en "Payment by invoice", de "Kauf auf Rechnung";
        invoice_choices:
            en ["Not decided: for every customer", "For every customer", "Only for orders that staff enter"],
            de ["Nicht entschieden: für alle", "Für alle", "Nur für Bestellungen, die das Team erfasst"];
        notice: en "Notice for customers", de "Hinweis für die Kundschaft";
        notice_hint:
            en "For holidays, for example. It stands on every page of the shop, also at the checkout, until you empty this field.",
            de "Etwa für Betriebsferien. Er steht auf jeder Seite des Shops, auch an der Kasse, bis Sie dieses Feld leeren.";
        proposed_rates:
            en "These rates are usual in your country, and not saved yet. Check that they are current and apply to you, then save.",
            de "Diese Sätze sind in Ihrem Land üblich und noch nicht gespeichert. Prüfen Sie, ob sie aktuell sind und für Sie gelten, und speichern Sie dann.";

        default_url_hint(url):
            en "Leave it empty: links in mails then begin with {url}.",
            de "Lassen Sie das Feld leer: Links in E-Mails beginnen dann mit {url}.";
    }
}

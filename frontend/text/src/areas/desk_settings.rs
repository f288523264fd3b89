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

        shop_name: en "Name of the shop", de "Name des Ladens";
        address: en "Address", de "Anschrift";
        address_hint:
            en "Pages and invoices show it, and customers collect their books there.",
            de "Seiten und Rechnungen zeigen sie, und dort werden Bücher abgeholt.";
        hours: en "Opening hours", de "Öffnungszeiten";
        email_hint: en "The sender of all mails.", de "Der Absender aller E-Mails.";
        country_hint:
            en "Its two letters, such as DE. The tax of collected orders depends on it.",
            de "Zwei Buchstaben, etwa DE. Davon hängt die Steuer abgeholter Bestellungen ab.";
        region: en "State or province", de "Bundesstaat oder Provinz";
        region_hint:
            en "Only if the tax depends on it, as in the United States and Canada. For example NY.",
            de "Nur wenn die Steuer davon abhängt, wie in den USA und Kanada. Zum Beispiel NY.";
        time_zone: en "Time zone", de "Zeitzone";
        time_zone_hint:
            en "It decides the days of invoices, tax rates and reports.",
            de "Sie bestimmt die Tage von Rechnungen, Steuersätzen und Berichten.";
        no_time_zone: en "Not chosen: UTC", de "Nicht gewählt: UTC";
        tax_mode: en "Prices and tax", de "Preise und Steuer";
        no_tax_mode: en "Not chosen: prices include the tax", de "Nicht gewählt: Preise enthalten die Steuer";
        tax_included: en "Prices include the tax (VAT)", de "Preise enthalten die Steuer (Umsatzsteuer)";
        tax_added: en "The checkout adds the tax (sales tax)", de "Die Kasse schlägt die Steuer auf (Sales Tax)";
        delivery: en "Prices of deliveries", de "Versandkosten";
        delivery_hint:
            en "A line for each country, such as “DE 3.90”, or “DE 3.90; 0 from 30” if larger orders cost less. Without a line, the shop does not deliver.",
            de "Eine Zeile je Land, etwa „DE 3,90“, oder „DE 3,90; 0 ab 30“ für freien Versand ab 30. Ohne Zeile liefert der Laden nicht.";
        vat: en "Tax rates", de "Steuersätze";
        vat_hint:
            en "A line for each rate: “DE 7” for books, “DE standard 19” for other goods, “US-NY 8.875” for a state, “CH 0 export” or “DE 0 small business” for no tax. For a change, add “DE 9 from 2027-01-01”.",
            de "Eine Zeile je Satz: „DE 7“ für Bücher, „DE standard 19“ für andere Waren, „CH 0 Ausfuhr“ oder „DE 0 Kleinunternehmer“ für keine Steuer. Für eine Änderung ergänzen Sie „DE 9 ab 1.1.2027“.";
        tax_number: en "VAT or tax number", de "USt-IdNr. oder Steuernummer";
        bank: en "Bank details", de "Bankverbindung";
        bank_hint: en "The account holder, the account and the bank.", de "Kontoinhaber, IBAN und Bank.";
        url: en "Web address", de "Webadresse";
        url_hint:
            en "Links in mails begin with it, such as https://shop.example.",
            de "Links in E-Mails beginnen damit, etwa https://shop.example.";
        smtp: en "Mail server (SMTP)", de "Mailserver (SMTP)";
        smtp_hint: en "Host and port, such as mail.example:587.", de "Host und Port, etwa mail.example:587.";
        smtp_user: en "User at the mail server", de "Benutzername am Mailserver";
        smtp_password: en "Password at the mail server", de "Passwort am Mailserver";
        smtp_password_hint: en "Leave it empty to keep it.", de "Leer lassen, um es zu behalten.";
        has_password: en "A password is saved.", de "Ein Passwort ist gespeichert.";
        no_password: en "No password is saved.", de "Kein Passwort ist gespeichert.";
        remove_password: en "Remove the password", de "Passwort entfernen";
        retype_password: en "Please type it again.", de "Bitte geben Sie es noch einmal ein.";
        password_forgotten:
            en "The password of the former mail server was removed. If the new one needs a password, enter it.",
            de "Das Passwort des bisherigen Mailservers wurde entfernt. Braucht der neue eines, geben Sie es ein.";
        password_conflict:
            en "Somebody else has changed the password. To replace it, type yours again.",
            de "Jemand anderes hat das Passwort geändert. Um es zu ersetzen, geben Sie Ihres noch einmal ein.";
        conflicts(fields):
            en "Nothing was saved, because somebody else has changed this since you opened the page: {fields}. Compare the texts below, and save again.",
            de "Nichts wurde gespeichert, denn seit Sie die Seite geöffnet haben, hat jemand anderes dies geändert: {fields}. Vergleichen Sie unten die Texte und speichern Sie erneut.";
        conflict:
            en "Somebody else has changed this too. If you save again, the text in this field counts.",
            de "Jemand anderes hat dies ebenfalls geändert. Wenn Sie erneut speichern, gilt der Text in diesem Feld.";
        stored_text: en "Saved meanwhile:", de "Inzwischen gespeichert:";
        empty_text: en "nothing", de "nichts";
        mails: en "Your own texts in mails", de "Eigene Texte in E-Mails";
        mails_hint(names):
            en "Begin each text with a line such as “# ready en” or “# ready de”. The mails are: {names}.",
            de "Beginnen Sie jeden Text mit einer Zeile wie „# ready de“ oder „# ready en“. Die E-Mails heißen: {names}.";
        page_hint:
            en "Lines that start with # become headings.",
            de "Zeilen, die mit # beginnen, werden Überschriften.";
        test_mail: en "Save and send a test mail", de "Speichern und Test-E-Mail senden";
        test_sent:
            en "Saved. The mail server accepted a test mail to the shop's address.",
            de "Gespeichert. Der Mailserver hat eine Test-E-Mail an die Adresse des Ladens angenommen.";
    }
}

//! The texts of the desk's menu, sign-in and staff page.

use crate::macros::texts;

texts! {
    desk: DeskTexts {
        title: en "Desk", de "Verwaltung";
        today: en "Today", de "Heute";
        scan: en "Scan", de "Scannen";
        books: en "Books", de "Bücher";
        reports: en "Reports", de "Berichte";
        system: en "System", de "System";
        orders_badge: en "to pack", de "zu packen";
        system_badge: en "to check", de "zu prüfen";
        search_hint: en "Order, customer or book", de "Bestellung, Name oder Buch";
        view_shop: en "View shop", de "Zum Shop";
        orders: en "Orders", de "Bestellungen";
        stock: en "Stock and prices", de "Bestand und Preise";
        replicas: en "Replicas", de "Replikate";
        import: en "Import", de "Import";
        settings: en "Settings", de "Einstellungen";
        staff: en "Staff", de "Personal";
        changes: en "Changes", de "Änderungen";
        save: en "Save", de "Speichern";
        saved: en "Saved.", de "Gespeichert.";
        not_saved: en "Nothing was saved: see below.", de "Nichts wurde gespeichert: siehe unten.";
        invalid_fields(fields):
            en "Nothing was saved. Please correct this below: {fields}.",
            de "Nichts wurde gespeichert. Bitte korrigieren Sie unten: {fields}.";

        sign_in_title: en "The operator's desk", de "Die Verwaltung";
        your_name: en "Your name", de "Ihr Name";
        name_hint:
            en "It is recorded with everything that you change here.",
            de "Er wird mit allem gespeichert, was Sie hier ändern.";
        password_or_token: en "Your password, or the operators' token", de "Ihr Passwort oder das Betreiber-Token";
        token_hint:
            en "The token is in the file operator.token of the shop's data directory. You stay signed in for twelve hours.",
            de "Das Token steht in der Datei operator.token im Datenverzeichnis. Sie bleiben zwölf Stunden angemeldet.";
        name_missing:
            en "Enter your name: the record of changes shows it.",
            de "Geben Sie Ihren Namen ein: Er steht im Änderungsprotokoll.";
        name_too_long:
            en "A name has at most 60 characters, on one line.",
            de "Ein Name hat höchstens 60 Zeichen in einer Zeile.";
        wrong_credentials:
            en "That is not the operators' token, and not the password of this name.",
            de "Das ist weder das Betreiber-Token noch das Passwort zu diesem Namen.";
        rate_limited(seconds):
            en "Tried too often. Try again in {seconds} s.",
            de "Zu viele Versuche. Versuchen Sie es in {seconds} s erneut.";
        needs_administrator: en "That page needs an administrator.", de "Diese Seite braucht Administratorrechte.";

        staff_hint:
            en "Staff sign in with their name and password. Saving an existing name replaces its password and role.",
            de "Das Personal meldet sich mit Name und Passwort an. Ein vorhandener Name erhält beim Speichern das neue Passwort und die neue Rolle.";
        role: en "Role", de "Rolle";
        seller: en "Sell and pack", de "Verkaufen und packen";
        administrator: en "Administer", de "Verwalten";
    }
}

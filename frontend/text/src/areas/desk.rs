//! The texts of the desk's frame, and words that many of its pages use.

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
        search_hint: en "Order, customer or book", de "Name, Nummer, Buch";
        view_shop: en "View shop", de "Zum Shop";
        orders: en "Orders", de "Bestellungen";
        replicas: en "Replicas", de "Serverprogramme";
        settings: en "Settings", de "Einstellungen";
        staff: en "Staff", de "Personal";
        save: en "Save", de "Speichern";
        saved: en "Saved.", de "Gespeichert.";
        not_saved:
            en "Nothing was saved. See below for details.",
            de "Es wurde nichts gespeichert. Bitte beachten Sie die Hinweise unten.";
    }
}

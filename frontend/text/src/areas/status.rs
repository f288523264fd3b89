//! The texts of the about page, with the state of the shop.

use crate::macros::texts;

texts! {
    status: StatusTexts {
        title: en "Shop status", de "Status des Ladens";
        promise:
            en "The parts of this shop, and whether they are working. Where a part has a twin, the twin takes over if it fails.",
            de "Die Teile dieses Ladens, und ob sie in Betrieb sind. Hat ein Teil einen Zwilling, übernimmt dieser bei einem Ausfall.";
        contact: en "Find us", de "So erreichen Sie uns";
        stock: en "Stock", de "Bestand";
        stock_promise:
            en "We never sell more copies than there are.",
            de "Wir verkaufen nie mehr Exemplare, als es gibt.";
        orders: en "Orders", de "Bestellungen";
        orders_promise:
            en "One press is always one order, with one number.",
            de "Einmal drücken ist immer eine Bestellung, mit einer Nummer.";
        carts: en "Carts and lists", de "Warenkörbe und Listen";
        carts_promise:
            en "What you save is still there on your next visit.",
            de "Was Sie speichern, ist beim nächsten Besuch noch da.";
        counts: en "Copies left", de "Verfügbare Exemplare";
        counts_promise:
            en "The number you see may be a second old. It is never negative, and always includes your own purchases.",
            de "Die Zahl, die Sie sehen, kann eine Sekunde alt sein. Sie ist nie negativ und berücksichtigt immer Ihre eigenen Käufe.";
        catalogs: en "Books and stock", de "Bücher und Bestand";
        order_replicas: en "Ordering", de "Bestellen";
        cart_replicas: en "Carts, lists and accounts", de "Warenkörbe, Listen und Konten";
        frontend: en "This website", de "Diese Website";
        uptime(span): en ", up for {span}.", de ", in Betrieb seit {span}.";
        cache_summary(books, hits, misses):
            en "It remembers {books} books, and has answered {hits} requests from memory and {misses} by looking them up.",
            de "Sie hat sich {books} Bücher gemerkt und {hits} Anfragen aus dem Gedächtnis beantwortet, {misses} durch Nachschlagen.";
        refresh: en "Refresh", de "Aktualisieren";
        api_link: en "For programs: the API", de "Für Programme: die API";
        up: en "Up", de "In Betrieb";
        not_ready: en "Not ready", de "Nicht bereit";
        down: en "Down", de "Ausgefallen";
        unknown: en "Not heard from yet", de "Noch nichts gehört";
        since(span): en "for {span}", de "seit {span}";
        answered_last: en "answered last", de "hat zuletzt geantwortet";
        units_held:
            en { One: "may sell {n} unit alone", Other: "may sell {n} units alone" },
            de { One: "darf {n} Stück allein verkaufen", Other: "darf {n} Stück allein verkaufen" };
        orders_stored:
            en { One: "{n} order", Other: "{n} orders" },
            de { One: "{n} Bestellung", Other: "{n} Bestellungen" };
        objects_stored:
            en { One: "{n} cart, list or account", Other: "{n} carts, lists and accounts" },
            de { One: "{n} Warenkorb, Liste oder Konto", Other: "{n} Warenkörbe, Listen und Konten" };
        hints_stored:
            en { One: "keeps {n} copy for others", Other: "keeps {n} copies for others" },
            de { One: "verwahrt {n} Kopie für andere", Other: "verwahrt {n} Kopien für andere" };
        filling: en "is being filled from the others", de "wird von den anderen aufgefüllt";
        peer_lacks(entries, peer):
            en { One: "{peer} lacks 1 entry of it", Other: "{peer} lacks {entries} entries of it" },
            de { One: "{peer} fehlt davon 1 Eintrag", Other: "{peer} fehlen davon {entries} Einträge" };
        in_sync: en "in step with its peers", de "auf demselben Stand wie die anderen";
        journal_frozen(journal):
            en "believes nothing new of journal {journal}",
            de "glaubt dem Journal {journal} nichts Neues mehr";
        journals_retired:
            en { One: "{n} journal is retired", Other: "{n} journals are retired" },
            de { One: "{n} Journal ist stillgelegt", Other: "{n} Journale sind stillgelegt" };
        machines: en "Machines", de "Rechner";
        machine: en "Machine", de "Rechner";
        failure_stops_nothing: en "If it fails, the shop goes on.", de "Wenn er ausfällt, läuft der Laden weiter.";
        failure_stops_carts:
            en "If it fails, carts, lists and accounts stop.",
            de "Wenn er ausfällt, fehlen Warenkörbe, Listen und Konten.";
        failure_stops_shop:
            en "If it fails, the shop stops selling.",
            de "Wenn er ausfällt, verkauft der Laden nichts mehr.";
    }
}

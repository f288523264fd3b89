//! The texts of the about page, with the state of the shop.

use crate::macros::texts;

texts! {
    status: StatusTexts {
        title: en "Shop status", de "Status des Shops";
        promise:
            en "Here you can see whether each part of the shop is working. If a part fails and has a standby, the standby takes over.",
            de "Hier sehen Sie, ob alle Teile des Shops in Betrieb sind. Fällt ein doppelt vorhandener Teil aus, übernimmt der andere.";
        contact: en "Contact us", de "So erreichen Sie uns";
        stock: en "Stock", de "Bestand";
        stock_promise:
            en "We never sell more copies than we have.",
            de "Wir verkaufen nie mehr Exemplare, als wir haben.";
        orders: en "Orders", de "Bestellungen";
        orders_promise:
            en "One click always means one order, with one order number.",
            de "Ein Klick ergibt immer genau eine Bestellung mit einer Bestellnummer.";
        carts: en "Baskets and lists", de "Warenkörbe und Listen";
        carts_promise:
            en "Anything you save will still be there on your next visit.",
            de "Was Sie speichern, ist beim nächsten Besuch noch da.";
        counts: en "Copies left", de "Verfügbare Exemplare";
        counts_promise:
            en "The number you see may be a second out of date. It’s never negative, and always takes your own purchases into account.",
            de "Die Zahl, die Sie sehen, kann eine Sekunde alt sein. Sie ist nie negativ und berücksichtigt immer Ihre eigenen Käufe.";
        catalogs: en "Books and stock", de "Bücher und Bestand";
        order_replicas: en "Ordering", de "Bestellen";
        cart_replicas: en "Baskets, lists and accounts", de "Warenkörbe, Listen und Konten";
        frontend: en "This website", de "Diese Website";
        uptime(span): en ", up for {span}.", de ", in Betrieb seit {span}.";
        cache_summary(books, hits, misses):
            en "It has {books} books in its cache, and has answered {hits} lookups from the cache and {misses} by fetching the details.",
            de "Im Zwischenspeicher liegen {books} Bücher. {hits} Abfragen wurden daraus beantwortet, für {misses} wurden die Daten neu abgerufen.";
        refresh: en "Refresh", de "Aktualisieren";
        api_link: en "For developers", de "Für Entwickler";
        up: en "Up", de "In Betrieb";
        not_ready: en "Not ready", de "Nicht bereit";
        down: en "Down", de "Ausgefallen";
        unknown: en "No response yet", de "Noch keine Antwort";
        since(span): en "for {span}", de "seit {span}";
        answered_last: en "most recent to respond", de "hat zuletzt geantwortet";
        units_held:
            en { One: "can sell {n} copy on its own", Other: "can sell {n} copies on its own" },
            de { One: "darf {n} Exemplar allein verkaufen", Other: "darf {n} Exemplare allein verkaufen" };
        orders_stored:
            en { One: "{n} order", Other: "{n} orders" },
            de { One: "{n} Bestellung", Other: "{n} Bestellungen" };
        objects_stored:
            en { One: "{n} basket, list or account", Other: "{n} baskets, lists and accounts" },
            de { One: "{n} Warenkorb, Liste oder Konto", Other: "{n} Warenkörbe, Listen und Konten" };
        hints_stored:
            en { One: "holding {n} record for others", Other: "holding {n} records for others" },
            de { One: "verwahrt {n} Datensatz für andere", Other: "verwahrt {n} Datensätze für andere" };
        filling: en "copying data from the others", de "übernimmt gerade Daten von den anderen";
        peer_lacks(entries, peer):
            en { One: "{peer} is 1 entry behind", Other: "{peer} is {entries} entries behind" },
            de { One: "{peer} liegt 1 Eintrag zurück", Other: "{peer} liegt {entries} Einträge zurück" };
        in_sync: en "in sync with the others", de "auf demselben Stand wie die anderen";
        journal_frozen(journal):
            en "no longer accepts new entries from journal {journal}",
            de "übernimmt keine neuen Einträge aus Journal {journal} mehr";
        journals_retired:
            en { One: "{n} journal is retired", Other: "{n} journals are retired" },
            de { One: "{n} Journal ist stillgelegt", Other: "{n} Journale sind stillgelegt" };
        machines: en "Servers", de "Server";
        machine: en "Server", de "Server";
        failure_stops_nothing: en "If it fails, the shop keeps running.", de "Wenn er ausfällt, läuft der Shop weiter.";
        failure_stops_carts:
            en "If it fails, baskets, lists and accounts stop working.",
            de "Wenn er ausfällt, sind Warenkörbe, Listen und Konten nicht verfügbar.";
        failure_stops_shop:
            en "If it fails, the shop can’t take orders.",
            de "Wenn er ausfällt, kann der Shop keine Bestellungen annehmen.";
    }
}

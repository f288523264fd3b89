//! The texts of the desk's System pages, which alone speak of the machinery.

use crate::macros::texts;

texts! {
    desk_system: DeskSystemTexts {
        replica_names:
            en "Replicas are called catalogA to catalogZ, orderA to orderZ and cartA to cartZ.",
            de "Serverprogramme heißen catalogA bis catalogZ, orderA bis orderZ und cartA bis cartZ.";
        is_new:
            en "new in env.cfg, not yet used by this frontend",
            de "neu in env.cfg, wird von diesem Frontend noch nicht verwendet";
        is_removed: en "not in env.cfg", de "nicht in env.cfg";
        join_link: en "Add it to the cart layout", de "In die Verteilung der Warenkörbe aufnehmen";
        silent_machine(address): en "The machine {address} isn’t responding.", de "Der Rechner {address} antwortet nicht.";
        no_such_machine: en "The shop has no machine with this address.", de "Der Shop hat keinen Rechner mit dieser Adresse.";
        leave_link: en "Remove or retire it", de "Entfernen oder stilllegen";
        layout_changes:
            en "The cart layout is changing. You can follow the progress below.",
            de "Die Verteilung der Warenkörbe wird umgestellt. Den Fortschritt sehen Sie unten.";
        catalogs: en "Catalogs", de "Kataloge";
        order_replicas: en "Order replicas", de "Bestell-Programme";
        add_replica(name): en "Add {name}", de "{name} hinzufügen";
        layout(epoch): en "layout {epoch}", de "Verteilung {epoch}";
        journal(id, reason): en "journal {id}: {reason}", de "Journal {id}: {reason}";
        invalid_book:
            en "Enter the book’s item number. You’ll find it in the web address of the book’s page.",
            de "Geben Sie die Artikelnummer des Buchs ein. Sie steht in der Webadresse der Buchseite.";
        spread:
            en "The latest writes, and which catalogs have received them.",
            de "Die letzten Einträge und welche Kataloge sie erhalten haben.";
        no_other_replica: en "no other replica stores it", de "kein weiteres Serverprogramm";
        everywhere_at_once: en "synced instantly", de "sofort synchron";
        everywhere_after(time): en "synced after {time}", de "synchron nach {time}";
        not_at(name): en "missing on {name}", de "fehlt bei {name}";
        not_at_several(count, all): en "missing on {count} of {all}", de "fehlt bei {count} von {all}";
        now: en "now", de "jetzt";
        ago(time): en "{time} ago", de "vor {time}";
        live: en "Live.", de "Aktuell.";
        over: en "Finished.", de "Fertig.";
        no_connection:
            en "This page is out of date because the shop isn’t responding.",
            de "Die Anzeige ist veraltet: Der Shop antwortet gerade nicht.";
        signed_out:
            en "This page is out of date because you’ve been signed out.",
            de "Die Anzeige ist veraltet: Sie sind nicht mehr angemeldet.";
        sign_in_again: en "Sign in again", de "Erneut anmelden";
        overview: en "Overview", de "Überblick";
        reload: en "Reload", de "Neu laden";
        book_number:
            en "See which catalogs hold a book’s copies: enter its item number",
            de "Welche Kataloge führen die Exemplare eines Buchs? Artikelnummer eingeben";
        show_copies: en "Show copies", de "Exemplare anzeigen";
        unreadable(error): en "env.cfg can’t be read: {error}", de "env.cfg ist nicht lesbar: {error}";
        no_replicas: en "The shop has no replicas of this kind.", de "Der Shop hat keine Serverprogramme dieser Art.";
        stranded: en "Stranded copies", de "Blockierte Exemplare";
        none_stranded:
            en "None. Every copy is held by a catalog that is responding.",
            de "Keine. Jedes Exemplar gehört zu einem erreichbaren Katalog.";
        stranded_hint:
            en "Some copies are held by a catalog that has lost its data or left the shop. Retire that catalog so that another one can sell them.",
            de "Einige Exemplare gehören zu einem Katalog, der seine Daten verloren hat oder entfernt wurde. Legen Sie ihn still, dann kann ein anderer sie verkaufen.";
        silent_hint:
            en "Some copies are held by a catalog that isn’t responding. Start it again or repair its connection, and they are back on sale. No other catalog can take them over, because that one may still be selling them.",
            de "Einige Exemplare gehören zu einem Katalog, der nicht antwortet. Starten Sie ihn wieder oder reparieren Sie seine Verbindung, dann sind sie wieder im Verkauf. Da er sie vielleicht noch verkauft, darf das kein anderer Katalog.";
        not_responding: en "not responding", de "antwortet nicht";
        stopped_with_stand_in(stand_in): en "Stopped ({stand_in} stands in)", de "Gestoppt ({stand_in} vertritt ihn)";
        catalog: en "Catalog", de "Katalog";
        units: en "Copies", de "Exemplare";
        titles: en "Titles", de "Titel";
        its_journal: en "Journal", de "Journal";
        not_retired: en "not retired", de "nicht stillgelegt";
        no_catalog: en "No catalog is responding at the moment.", de "Im Moment antwortet kein Katalog.";
        units_stranded(units):
            en "Copies that can’t be sold: {units}.",
            de "Exemplare, die nicht verkauft werden können: {units}.";
        of_lost_data:
            en "They were held by a catalog whose data has been lost.",
            de "Sie gehörten zu einem Katalog, dessen Daten verloren gegangen sind.";
        settling:
            en "The shop will put them back on sale automatically, usually within seconds. If this notice doesn’t go away, run",
            de "Der Shop gibt sie automatisch wieder zum Verkauf frei, meist innerhalb von Sekunden. Bleibt dieser Hinweis stehen, verwenden Sie den Befehl";
        not_settling:
            en "To put them back on sale, run",
            de "Um sie wieder zum Verkauf freizugeben, verwenden Sie den Befehl";
        retire_here:
            en { before: ", or ", marked: "retire the catalog’s lost data here", after: "." },
            de { before: ", oder ", marked: "legen Sie die verlorenen Daten hier still", after: "." };
        purchase_share(percent, count):
            en "{percent}% of this frontend’s purchases ({count} since it started)",
            de "{percent} % der Käufe dieses Frontends ({count} seit dessen Start)";
        read_share(percent, count):
            en "{percent}% of this frontend’s reads ({count} since it started)",
            de "{percent} % der Abfragen dieses Frontends ({count} seit dessen Start)";
        last_writes: en "Replication of the latest writes", de "Abgleich der letzten Einträge";
        no_writes:
            en "No catalog has written anything since this frontend started monitoring.",
            de "Kein Katalog hat etwas geschrieben, seit dieses Frontend läuft.";
        spread_hint(span):
            en "Each line starts when a catalog writes an entry, and spans {span}. A letter marks when that catalog was first seen to have the entry. This frontend checks four times a second, and tracks each catalog’s last write in any one second.",
            de "Jede Linie beginnt, wenn ein Katalog einen Eintrag schreibt, und umfasst {span}. Ein Buchstabe zeigt, wann der Eintrag erstmals im jeweiligen Katalog zu sehen war. Dieses Frontend prüft viermal pro Sekunde und verfolgt je Katalog den letzten Eintrag jeder Sekunde.";
        copies_of: en "Copies of", de "Exemplare von";
        how_to_add: en "How to add this replica", de "So fügen Sie dieses Serverprogramm hinzu";
        settled: en "In service", de "Im Einsatz";
        progress: en "Progress", de "Fortschritt";
    }
}

//! The texts of the desk's System pages, which alone speak of the machinery.

use crate::macros::texts;

texts! {
    desk_system: DeskSystemTexts {
        replica_names:
            en "Replicas are called catalogA to catalogZ, orderA to orderZ and cartA to cartZ.",
            de "Serverprogramme heißen catalogA bis catalogZ, orderA bis orderZ und cartA bis cartZ.";
        is_new:
            en "new in env.cfg: this frontend does not ask it yet",
            de "neu in env.cfg: Dieses Frontend fragt es noch nicht";
        is_removed: en "taken out of env.cfg", de "aus env.cfg entfernt";
        join_link: en "Add it to the cart layout", de "In die Verteilung der Warenkörbe aufnehmen";
        leave_link: en "Remove or retire it", de "Entfernen oder stilllegen";
        layout_changes:
            en "The cart layout is changing. The progress is shown below.",
            de "Die Verteilung der Warenkörbe ändert sich. Unten steht der Fortschritt.";
        catalogs: en "Catalogs", de "Kataloge";
        order_replicas: en "Order replicas", de "Bestell-Programme";
        add_replica(name): en "Add another: {name}", de "Ein weiteres hinzufügen: {name}";
        layout(epoch): en "layout {epoch}", de "Verteilung {epoch}";
        journal(id, reason): en "journal {id}: {reason}", de "Journal {id}: {reason}";
        invalid_book:
            en "Enter the number of a book, as in the address of its page.",
            de "Geben Sie die Nummer eines Buchs ein, wie sie in der Adresse seiner Seite steht.";
        in_step: en "in step", de "auf Stand";
        behind(entries): en "{entries} behind", de "{entries} im Rückstand";
        map(frontend, replicas, up):
            en "{frontend} and {replicas} replicas behind it, {up} of them up",
            de "{frontend} und {replicas} Serverprogramme dahinter, {up} davon in Betrieb";
        spread: en "The last writes and who has them.", de "Die letzten Einträge und wer sie hat.";
        no_other_replica: en "no other replica stores it", de "kein weiteres Serverprogramm";
        everywhere_at_once: en "everywhere at once", de "sofort überall";
        everywhere_after(time): en "everywhere after {time}", de "überall nach {time}";
        not_at(name): en "not at {name}", de "nicht bei {name}";
        not_at_several(count, all): en "not at {count} of {all}", de "nicht bei {count} von {all}";
        now: en "now", de "jetzt";
        ago(time): en "{time} ago", de "vor {time}";
        live: en "Live.", de "Aktuell.";
        over: en "Finished.", de "Fertig.";
        no_connection:
            en "What is shown is old: the shop does not answer at the moment.",
            de "Die Anzeige ist veraltet: Der Shop antwortet gerade nicht.";
        signed_out:
            en "What is shown is old: you are not signed in any more.",
            de "Die Anzeige ist veraltet: Sie sind nicht mehr angemeldet.";
        sign_in_again: en "Sign in again", de "Erneut anmelden";
        overview: en "Overview", de "Überblick";
        reload: en "Reload", de "Neu laden";
        book_number:
            en "Which catalogs hold the copies of a book? Its number",
            de "Welche Kataloge haben die Exemplare eines Buchs? Seine Nummer";
        show_copies: en "Show its copies", de "Exemplare zeigen";
        unreadable(error): en "env.cfg can’t be read: {error}", de "env.cfg ist nicht lesbar: {error}";
        no_replicas: en "The shop has none of these.", de "Der Shop hat keines davon.";
        stranded: en "Stranded copies", de "Unverkäufliche Exemplare";
        none_stranded:
            en "Every copy belongs to a catalog that answers.",
            de "Jedes Exemplar gehört einem Katalog, der antwortet.";
        stranded_hint:
            en "They belong to a catalog that does not answer, or has lost its data. Retire it, and another catalog can sell them.",
            de "Sie gehören einem Katalog, der nicht antwortet oder seine Daten verloren hat. Legen Sie ihn still, dann kann ein anderer sie verkaufen.";
        catalog: en "Catalog", de "Katalog";
        units: en "Units", de "Exemplare";
        titles: en "Titles", de "Titel";
        its_journal: en "Its journal", de "Sein Journal";
        not_retired: en "not retired", de "nicht stillgelegt";
        no_catalog: en "No catalog answers at the moment.", de "Im Moment antwortet kein Katalog.";
        units_stranded(units): en "{units} units can’t be sold.", de "{units} Exemplare sind nicht verkäuflich.";
        of_lost_data: en "They belong to lost data of a catalog.", de "Sie gehören zu verlorenen Daten eines Katalogs.";
        settling:
            en "The shop makes them sellable by itself, usually within seconds. If this notice stays, run",
            de "Der Shop macht sie von selbst verkäuflich, meist in Sekunden. Bleibt dieser Hinweis, hilft der Befehl";
        not_settling: en "To make them sellable, run", de "Verkäuflich macht sie der Befehl";
        retire_here:
            en [", or ", "retire the catalog’s lost data here", "."],
            de [", oder ", "legen Sie die verlorenen Daten hier still", "."];
        purchases: en "orders in the last second", de "Bestellungen in der letzten Sekunde";
        purchases_hint(most):
            en "through this frontend, at most {most} in this minute",
            de "über dieses Frontend, höchstens {most} in dieser Minute";
        purchases_curve: en "Orders a second, the last minute", de "Bestellungen je Sekunde in der letzten Minute";
        purchase_share(percent, count):
            en "{percent} % of this frontend’s purchases ({count} since its start)",
            de "{percent} % der Käufe dieses Frontends ({count} seit dessen Start)";
        read_share(percent, count):
            en "{percent} % of this frontend’s reads ({count} since its start)",
            de "{percent} % der Abfragen dieses Frontends ({count} seit dessen Start)";
        hits: en "% answered from memory", de "% aus dem Zwischenspeicher";
        hits_hint(books): en "books in memory: {books}", de "Bücher im Zwischenspeicher: {books}";
        hits_curve:
            en "Share of questions answered from memory, the last minute",
            de "Anteil der Antworten aus dem Zwischenspeicher in der letzten Minute";
        last_writes: en "Who has what was written last", de "Wer die letzten Einträge hat";
        no_writes:
            en "No catalog has written anything since this frontend began to look.",
            de "Kein Katalog hat etwas geschrieben, seit dieses Frontend läuft.";
        spread_hint(span):
            en "A line begins when a catalog wrote, and is {span} long; a letter is where a catalog was first seen to have it. This frontend looks four times a second, and follows the last of what a catalog writes within a second.",
            de "Eine Linie beginnt, wenn ein Katalog schreibt, und ist {span} lang; ein Buchstabe zeigt, wann ein Katalog den Eintrag hatte. Dieses Frontend sieht viermal je Sekunde nach und verfolgt den letzten Eintrag jeder Sekunde.";
        copies_of: en "Copies of", de "Exemplare von";
        how_to_add: en "How to add it", de "So fügen Sie es hinzu";
        settled: en "It takes part", de "Es arbeitet mit";
        progress: en "Progress", de "Fortschritt";
    }
}

//! The texts of the plans by which a replica joins or leaves the shop.

use crate::macros::texts;

texts! {
    desk_plans: DeskPlanTexts {
        units: en { One: "{n} unit", Other: "{n} units" }, de { One: "{n} Exemplar", Other: "{n} Exemplare" };
        titles: en { One: "{n} title", Other: "{n} titles" }, de { One: "{n} Titel", Other: "{n} Titeln" };
        sales: en { One: "{n} sale", Other: "{n} sales" }, de { One: "{n} Verkauf", Other: "{n} Verkäufe" };
        replicas: en { One: "{n} replica", Other: "{n} replicas" }, de { One: "{n} Serverprogramm", Other: "{n} Serverprogrammen" };
        holds: en "Yes", de "Ja";
        not_yet: en "Not yet", de "Noch nicht";
        does_not_hold: en "No", de "Nein";
        retire: en "Retire it", de "Stilllegen";
        remove: en "Move its data to the others", de "Daten an die anderen übergeben";
        give_up: en "Remove it without its data", de "Ohne seine Daten entfernen";
        add: en "Add it to the layout", de "In die Verteilung aufnehmen";
        moved(moved, copies, percent):
            en "{moved} of {copies} copies of buckets would be moved, {percent} %.",
            de "{moved} von {copies} Kopien der Datengruppen würden verschoben, {percent} %.";
        stop_process: en "Stop its process.", de "Beenden Sie seinen Prozess.";
        remove_lines(name):
            en "Take the lines {name}_ip and {name}_port out of env.cfg, and reload the other replicas.",
            de "Entfernen Sie die Zeilen {name}_ip und {name}_port aus env.cfg, und laden Sie die anderen Serverprogramme neu.";
        write_lines:
            en "Write it into env.cfg, with a port that is free.",
            de "Tragen Sie es mit einem freien Port in env.cfg ein.";
        copy_data:
            en "On its machine, copy the data from the other replicas.",
            de "Kopieren Sie auf seinem Rechner die Daten der anderen Serverprogramme.";
        reload_others:
            en "Reload the other replicas, and start it.",
            de "Laden Sie die anderen Serverprogramme neu, und starten Sie es.";
        reload_frontends:
            en "Reload the frontends. With only one frontend, the shop is down for a moment.",
            de "Laden Sie die Frontends neu. Gibt es nur eines, ist der Shop kurz nicht erreichbar.";
        is_named(name): en "env.cfg names {name}", de "env.cfg nennt {name}";
        takes_part(reason): en "It takes part: {reason}", de "Es arbeitet mit: {reason}";
        is_ready: en "It has caught up and is ready", de "Es hat aufgeholt und ist bereit";
        is_asked: en "This frontend knows of it and asks it", de "Dieses Frontend kennt es und fragt es";
        is_named_at(address): en "env.cfg names it, at {address}", de "env.cfg nennt es, unter {address}";
        was_removed:
            en "env.cfg names it: it was removed, and replicas that restart no longer know it",
            de "env.cfg nennt es: Es wurde entfernt, und neu gestartete Serverprogramme kennen es nicht mehr";
        not_asked: en "It answers: it was not asked yet", de "Es antwortet: Es wurde noch nicht gefragt";
        no_answer(reason): en "It answers: {reason}", de "Es antwortet: {reason}";
        answers: en "It answers, and is of this cluster", de "Es antwortet und gehört zu diesem Shop";
        is_known(peer): en "{peer} knows of it", de "{peer} kennt es";
        is_unknown(peer):
            en "{peer} knows of it: it has read an older env.cfg",
            de "{peer} kennt es: Es hat eine ältere env.cfg gelesen";
        has_entries(peer):
            en "{peer} knows of it, and it has all that {peer} wrote",
            de "{peer} kennt es, und es hat alles, was {peer} geschrieben hat";
        lacks_entries(peer, count):
            en "It has all that {peer} wrote: {count} entries are missing",
            de "Es hat alles, was {peer} geschrieben hat: {count} Einträge fehlen";
        has_share(units):
            en "It was given its share: it may sell {units} units alone",
            de "Es hat seinen Anteil: Es darf {units} Exemplare allein verkaufen";
        no_share:
            en "It was given its share: it may sell nothing alone, and is given units of books that sell",
            de "Es hat seinen Anteil: Es darf nichts allein verkaufen und bekommt Exemplare von Büchern, die sich verkaufen";
        no_layout:
            en "It has its part: no cart replica reports a layout",
            de "Es hat seinen Teil: Kein Warenkorb-Programm meldet eine Verteilung";
        not_in_layout(epoch):
            en "It has its part: it is not in layout {epoch}, and holds nothing",
            de "Es hat seinen Teil: Es fehlt in der Verteilung {epoch} und speichert nichts";
        has_part(epoch): en "It has its part of layout {epoch}", de "Es hat seinen Teil der Verteilung {epoch}";
        layout_waits(epoch, names):
            en "Layout change {epoch}: still waiting for {names}",
            de "Änderung der Verteilung {epoch}: wartet noch auf {names}";
        is_silent(name): en "{name} does not answer", de "{name} antwortet nicht";
        new_identity(name):
            en "{name} has a new identity: this retires the old one",
            de "{name} hat eine neue Identität: Stillgelegt wird die alte";
        has_stopped(name): en "{name} does not run any more", de "{name} läuft nicht mehr";
        may_have_entries(name):
            en "{name} answers: it may have read the last entries",
            de "{name} antwortet: Es könnte die letzten Einträge gelesen haben";
        may_know_sales(name):
            en "{name} answers: it may know the last sales",
            de "{name} antwortet: Es könnte die letzten Verkäufe kennen";
        one_catalog_left:
            en "One catalog is left then: while it is down nothing is sold, and its data has no second copy.",
            de "Dann bleibt ein Katalog: Fällt er aus, wird nichts verkauft, und seine Daten haben keine zweite Kopie.";
        units_to_take_over(name, units):
            en "{name} may sell {units} alone now. Another catalog would take over what is left of them.",
            de "{name} darf jetzt {units} allein verkaufen. Ein anderer Katalog würde übernehmen, was davon übrig ist.";
        nothing_stranded(name):
            en "{name} left no stranded units.",
            de "{name} hat keine unverkäuflichen Exemplare hinterlassen.";
        journal_ended(name, actor, entry):
            en "The journal of {name} (actor {actor}) ended at entry {entry}.",
            de "Das Journal von {name} (Identität {actor}) endete mit Eintrag {entry}.";
        journal_would_end(name, actor, entry):
            en "The journal of {name} (actor {actor}) would end at entry {entry}.",
            de "Das Journal von {name} (Identität {actor}) würde mit Eintrag {entry} enden.";
        would_take_units(taker, units, titles):
            en "{taker} would take over {units} of {titles}, and may sell them from then on.",
            de "{taker} würde {units} von {titles} übernehmen und dürfte sie von da an verkaufen.";
        would_take_sales(taker, sales):
            en "{taker} would take over {sales} that only order replicas know: their numbers stay.",
            de "{taker} würde {sales} übernehmen, die nur Bestell-Programme kennen; ihre Nummern bleiben.";
        may_still_sell(units, name):
            en "Make sure that its process has ended. If it is only disconnected and still sells, up to {units} may be sold a second time before it hears of this: bookend down {name}",
            de "Vergewissern Sie sich, dass sein Prozess beendet ist. Ist er nur vom Netz getrennt und verkauft weiter, werden bis zu {units} ein zweites Mal verkauft: bookend down {name}";
        restart_instead(name):
            en "If its disk is intact, start it again instead: then nothing is lost. Deliveries and losses that only {name} knew of are forgotten by this: count those books.",
            de "Ist seine Festplatte intakt, starten Sie ihn lieber neu: Dann geht nichts verloren. Lieferungen und Verluste, die nur {name} kannte, werden vergessen; zählen Sie diese Bücher.";
        remove_directory(name):
            en "Its data must not come back: remove the directory {name} of the data directory before it starts on it again.",
            de "Seine Daten dürfen nicht zurückkommen: Löschen Sie den Ordner {name} im Datenverzeichnis, bevor er wieder startet.";
        stop_it(name):
            en "Type bookend down {name}, and reload this page.",
            de "Geben Sie bookend down {name} ein, und laden Sie diese Seite neu.";
        start_peer(name):
            en "Type bookend up. If it is lost too, both are retired in one call: bookend catalog retire {name} and its name.",
            de "Geben Sie bookend up ein. Ist er auch verloren, legt ein Aufruf beide still: bookend catalog retire {name} und sein Name.";
        start_all:
            en "Type bookend up, and reload this page.",
            de "Geben Sie bookend up ein, und laden Sie diese Seite neu.";
        other_configuration:
            en "This frontend has read another env.cfg than the catalogs: bookend reload frontend",
            de "Dieses Frontend hat eine andere env.cfg gelesen als die Kataloge: bookend reload frontend";
        nothing_to_retire: en "There is nothing to retire.", de "Es gibt nichts stillzulegen.";
        start_taker: en "Start it, and reload this page.", de "Starten Sie ihn, und laden Sie diese Seite neu.";
        nothing_changed: en "Nothing was changed.", de "Nichts wurde geändert.";
        holds_no_stock:
            en "An order replica holds no stock, and copies its orders to the others.",
            de "Ein Bestell-Programm hat keinen Bestand und kopiert seine Bestellungen zu den anderen.";
        orders_are_restored(name):
            en "{name} does not answer. The others restore orders that only it had from the catalogs' journals, with the same ids and numbers.",
            de "{name} antwortet nicht. Bestellungen, die nur dort lagen, stellen die anderen aus den Journalen der Kataloge wieder her, mit denselben Nummern.";
        start_empty:
            en "To have it back after its disk is lost, start it on an empty directory: it reads everything from the others.",
            de "Ist seine Festplatte verloren, starten Sie es mit einem leeren Ordner: Es liest alles von den anderen.";
        has_orders(peer, name):
            en "{peer} has every order that {name} took",
            de "{peer} hat jede Bestellung, die {name} angenommen hat";
        lacks_orders(peer, name, count):
            en "{peer} has every order that {name} took: {count} entries are missing",
            de "{peer} hat jede Bestellung, die {name} angenommen hat: {count} Einträge fehlen";
        unknown_peer(peer, name):
            en "{peer} has every order that {name} took: {name} does not know of it",
            de "{peer} hat jede Bestellung, die {name} angenommen hat: {name} kennt es nicht";
        only_order_replica:
            en "It is the only order replica: without it nothing is sold. Add another one first.",
            de "Es ist das einzige Bestell-Programm: Ohne es wird nichts verkauft. Fügen Sie zuerst ein weiteres hinzu.";
        wait_for_copy:
            en "Wait until another replica has everything, and reload this page.",
            de "Warten Sie, bis ein anderes Serverprogramm alles hat, und laden Sie diese Seite neu.";
        one_order_replica_left:
            en "One order replica is left then: each order is on one disk alone, and while it is away nothing is sold.",
            de "Dann bleibt ein Bestell-Programm: Jede Bestellung liegt nur auf einer Festplatte, und fällt es aus, wird nichts verkauft.";
        next_layout(next, now, moves):
            en "Layout {next} would follow layout {now}. {moves}",
            de "Auf die Verteilung {now} würde die Verteilung {next} folgen. {moves}";
        layout_replaced(version):
            en "Layout {version} is not complete yet, and this one replaces it.",
            de "Die Verteilung {version} ist noch nicht fertig und wird durch diese ersetzt.";
        fewer_copies(copies, usual):
            en "Each cart and each list would be on {copies} only, and not on {usual}.",
            de "Jeder Warenkorb und jede Liste läge nur auf {copies} statt auf {usual}.";
        carts_keep_working:
            en "Carts and lists are read and written meanwhile, by both layouts.",
            de "Warenkörbe und Listen bleiben währenddessen nutzbar, nach beiden Verteilungen.";
        change_waits(name):
            en "{name} answers: the change waits for it",
            de "{name} antwortet: Die Änderung wartet darauf";
        gives_up_data(name):
            en "{name} does not answer. If its disk is intact, start it again (bookend up) and remove it afterwards: this gives up all data that only {name} has.",
            de "{name} antwortet nicht. Ist seine Festplatte intakt, starten Sie es wieder (bookend up), und entfernen Sie es danach: Sonst gehen alle Daten verloren, die nur {name} hat.";
        may_go(name, epoch):
            en "{name} holds nothing under layout {epoch}: it may go.",
            de "{name} speichert in der Verteilung {epoch} nichts mehr und kann entfernt werden.";
        peer_has_part(other, epoch):
            en "{other} has its part of layout {epoch}",
            de "{other} hat seinen Teil der Verteilung {epoch}";
        layout_is_changing(name):
            en "The layout is changing already. {name} must run until the others have everything; reload this page later.",
            de "Die Verteilung ändert sich bereits. {name} muss laufen, bis die anderen alles haben; laden Sie diese Seite später neu.";
        recount(books):
            en "Count these books: {books}. Orders contain more copies of them than the journals show, so deliveries were lost.",
            de "Zählen Sie diese Bücher: {books}. Bestellungen enthalten mehr Exemplare, als die Journale zeigen; es sind also Lieferungen verloren gegangen.";
        more_books:
            en ", and more; the catalog logs all of them when it takes over",
            de " und weitere; der Katalog protokolliert alle bei der Übernahme";
        no_action(name): en "No action is available for {name}.", de "Für {name} gibt es nichts zu tun.";
        join_heading(name): en "Give {name} its part", de "{name} seinen Teil geben";
        retire_heading(name): en "Retire {name}", de "{name} stilllegen";
        leave_heading(name): en "Take {name} away", de "{name} entfernen";
        state_changed:
            en "The state has changed, so nothing was done. Check the plan again.",
            de "Der Zustand hat sich geändert, deshalb ist nichts geschehen. Prüfen Sie den Plan noch einmal.";
        not_confirmed(name):
            en "Nothing was done: to confirm it, type {name}.",
            de "Nichts ist geschehen: Geben Sie zur Bestätigung {name} ein.";
        taken_over(taker, units, titles, sales):
            en "{taker} took over {units} of {titles}, and {sales} that only orders knew.",
            de "{taker} hat {units} von {titles} übernommen, dazu {sales}, die nur die Bestellungen kannten.";
        so_far(result): en "So far {result}", de "Bisher: {result}";
        done(result): en "Done: {result}", de "Fertig: {result}";
        sold_twice:
            en { One: "1 order was sold twice by lost catalogs: the copies are in stock again.",
                Other: "{n} orders were sold twice by lost catalogs: the copies are in stock again." },
            de { One: "1 Bestellung haben verlorene Kataloge doppelt verkauft: Die Exemplare sind wieder im Bestand.",
                Other: "{n} Bestellungen haben verlorene Kataloge doppelt verkauft: Die Exemplare sind wieder im Bestand." };
        unfinished: en "Something is left to be done.", de "Es bleibt noch etwas zu tun.";
        go_on: en "Go on", de "Fortsetzen";
        effects: en "What it means", de "Was das bedeutet";
        conditions: en "What must hold", de "Was gelten muss";
        refused(reason): en "It can’t be done now: {reason}", de "Das geht jetzt nicht: {reason}";
        risks: en "What is dangerous about it", de "Was daran gefährlich ist";
        confirm(name): en "To confirm it, type {name}", de "Geben Sie zur Bestätigung {name} ein";
        afterwards: en "Afterwards", de "Danach";
        remaining_steps: en "What is left to do", de "Was noch zu tun ist";
        replica_link(name): en "How {name} does", de "Zustand von {name}";
        steps_hint:
            en "With the ENV_CFG and DATA_DIR of this shop; catalog, order and cart are the programs that it runs.",
            de "Mit ENV_CFG und DATA_DIR dieses Shops; catalog, order und cart sind die Programme, die er ausführt.";
    }
}

//! The texts of the plans by which a replica joins or leaves the shop.

use crate::macros::texts;

texts! {
    desk_plans: DeskPlanTexts {
        units: en { One: "{n} copy", Other: "{n} copies" }, de { One: "{n} Exemplar", Other: "{n} Exemplare" };
        titles: en { One: "{n} title", Other: "{n} titles" }, de { One: "{n} Titel", Other: "{n} Titeln" };
        sales: en { One: "{n} sale", Other: "{n} sales" }, de { One: "{n} Verkauf", Other: "{n} Verkäufe" };
        replicas: en { One: "{n} replica", Other: "{n} replicas" }, de { One: "{n} Serverprogramm", Other: "{n} Serverprogrammen" };
        holds: en "Yes", de "Ja";
        not_yet: en "Not yet", de "Noch nicht";
        does_not_hold: en "No", de "Nein";
        retire: en "Retire this catalog", de "Stilllegen";
        remove: en "Move its data to the others", de "Daten an die anderen übergeben";
        give_up: en "Remove it without its data", de "Ohne Datenübergabe entfernen";
        add: en "Add it to the layout", de "In die Verteilung aufnehmen";
        moved(moved, copies, percent):
            en "{moved} of {copies} bucket copies ({percent}%) would be moved.",
            de "{moved} von {copies} Kopien der Datengruppen ({percent}\u{a0}%) würden verschoben.";
        stop_process: en "Stop the replica.", de "Beenden Sie das Serverprogramm.";
        remove_lines(name):
            en "Remove the {name}_ip and {name}_port lines from env.cfg, then reload the other replicas.",
            de "Entfernen Sie die Zeilen {name}_ip und {name}_port aus env.cfg, und laden Sie die anderen Serverprogramme neu.";
        write_lines:
            en "Add the replica to env.cfg, using a free port.",
            de "Tragen Sie das Serverprogramm mit einem freien Port in env.cfg ein.";
        copy_data:
            en "On the new replica’s machine, copy the data from the other replicas.",
            de "Kopieren Sie die Daten der anderen Serverprogramme. Führen Sie dazu auf dem Server des neuen Programms aus:";
        reload_others:
            en "Reload the other replicas and start the new one.",
            de "Laden Sie die anderen Serverprogramme neu, und starten Sie das neue.";
        reload_frontends:
            en "Reload the frontends. If there’s only one, the shop will be unavailable for a moment.",
            de "Laden Sie die Frontends neu. Gibt es nur eines, ist der Shop kurz nicht erreichbar.";
        is_named(name): en "{name} is listed in env.cfg", de "{name} ist in env.cfg eingetragen";
        takes_part(reason): en "In service ({reason})", de "Einsatzbereit ({reason})";
        is_ready: en "Up to date and ready", de "Auf dem aktuellen Stand und einsatzbereit";
        is_asked: en "In use by this frontend", de "Wird von diesem Frontend verwendet";
        is_named_at(address): en "Listed in env.cfg at {address}", de "In env.cfg eingetragen unter {address}";
        was_removed:
            en "Listed in env.cfg (it has been removed, so other replicas will forget it when they restart)",
            de "In env.cfg eingetragen (der Eintrag wurde entfernt; neu gestartete Serverprogramme kennen es nicht mehr)";
        not_asked: en "Responding (not checked yet)", de "Erreichbar (noch nicht geprüft)";
        no_answer(reason): en "Responding ({reason})", de "Erreichbar ({reason})";
        answers: en "Responding, and part of this cluster", de "Erreichbar und Teil dieses Shops";
        is_known(peer): en "Known to {peer}", de "Bei {peer} bekannt";
        is_unknown(peer):
            en "Known to {peer} ({peer} is still using an older env.cfg)",
            de "Bei {peer} bekannt ({peer} verwendet noch eine ältere env.cfg)";
        has_entries(peer):
            en "Known to {peer}, and has all of its journal entries",
            de "Bei {peer} bekannt, alle Journaleinträge von dort übernommen";
        lacks_entries(peer, count):
            en "Has all journal entries from {peer} ({count} missing)",
            de "Alle Journaleinträge von {peer} übernommen (noch offen: {count})";
        has_share(units):
            en "Has a share of the stock (copies it can sell on its own: {units})",
            de "Hat einen Anteil am Bestand (selbstständig verkaufbare Exemplare: {units})";
        no_share:
            en "Has a share of the stock (none so far; it will be given copies of books as they sell)",
            de "Hat einen Anteil am Bestand (bisher keinen; erhält Exemplare der Titel, die sich verkaufen)";
        no_layout:
            en "Has its share of the data (no cart replica is reporting a layout)",
            de "Hat seinen Anteil an den Daten (kein Warenkorb-Programm meldet eine Verteilung)";
        not_in_layout(epoch):
            en "Has its share of the data (it isn’t in layout {epoch}, so it stores nothing)",
            de "Hat seinen Anteil an den Daten (gehört nicht zur Verteilung {epoch} und speichert daher nichts)";
        has_part(epoch):
            en "Has its share of the data in layout {epoch}",
            de "Hat seinen Anteil an den Daten der Verteilung {epoch}";
        layout_waits(epoch, names):
            en "Layout change {epoch} is complete (waiting for {names})",
            de "Änderung der Verteilung {epoch} abgeschlossen (wartet noch auf {names})";
        is_silent(name): en "{name} is no longer responding", de "{name} antwortet nicht mehr";
        new_identity(name):
            en "{name} has a new identity, so only the old one will be retired",
            de "{name} hat eine neue Identität, stillgelegt wird nur die alte";
        has_stopped(name): en "{name} has been stopped", de "{name} wurde beendet";
        may_have_entries(name):
            en "{name} is responding (it may hold the latest journal entries)",
            de "{name} ist erreichbar (dort könnten die letzten Journaleinträge liegen)";
        may_know_sales(name):
            en "{name} is responding (it may have recorded the latest sales)",
            de "{name} ist erreichbar (dort könnten die letzten Verkäufe verzeichnet sein)";
        one_catalog_left:
            en "Only one catalog would be left. Nothing could be sold while it was down, and there would be no second copy of its data.",
            de "Es bliebe nur ein Katalog übrig. Fällt er aus, kann nichts verkauft werden, und von seinen Daten gibt es keine zweite Kopie.";
        units_to_take_over(name, units):
            en "{name} currently holds {units} that it can sell on its own. Another catalog would take over any that are left.",
            de "{name} kann derzeit {units} selbstständig verkaufen. Ein anderer Katalog würde den Rest davon übernehmen.";
        nothing_stranded(name):
            en "{name} has left no stranded copies.",
            de "{name} hat keine blockierten Exemplare hinterlassen.";
        journal_ended(name, actor, entry):
            en "The journal of {name} (actor {actor}) ended at entry {entry}.",
            de "Das Journal von {name} (Identität {actor}) endete mit Eintrag {entry}.";
        journal_would_end(name, actor, entry):
            en "The journal of {name} (actor {actor}) would end at entry {entry}.",
            de "Das Journal von {name} (Identität {actor}) würde mit Eintrag {entry} enden.";
        would_take_units(taker, units, titles):
            en "{taker} would take over {units} of {titles}. Afterwards, open Today: it lists any titles that have to be counted before they sell again.",
            de "{taker} würde {units} von {titles} übernehmen. Öffnen Sie danach „Heute“: Dort steht, welche Titel Sie zählen müssen, bevor sie wieder verkauft werden.";
        would_take_sales(taker, sales):
            en "{taker} would take over {sales} recorded only by the order replicas. The order numbers wouldn’t change.",
            de "{taker} würde {sales} übernehmen (bisher nur in den Bestell-Programmen verzeichnet). Die Bestellnummern bleiben gleich.";
        may_still_sell(units, name):
            en "Make sure {name} has really stopped by running “bookend down {name}”. If it’s only disconnected and is still selling, up to {units} may be sold a second time before it finds out that it has been retired.",
            de "Stellen Sie mit „bookend down {name}“ sicher, dass der Katalog wirklich beendet ist. Ist er nur vom Netz getrennt und verkauft weiter, kann er bis zu {units} ein zweites Mal verkaufen, bevor er von der Stilllegung erfährt.";
        restart_instead(name):
            en "If its disk is intact, start it again instead, and nothing will be lost. Retiring it discards any deliveries and stock losses that only {name} had recorded, so you would need to count those books.",
            de "Ist seine Festplatte intakt, starten Sie ihn besser neu, dann geht nichts verloren. Beim Stilllegen entfallen Lieferungen und Verluste, die nur in {name} gebucht waren. Diese Bücher müssten Sie nachzählen.";
        remove_directory(name):
            en "Its old data must not be used again. Delete the {name} folder in the data directory before you next start it.",
            de "Seine alten Daten dürfen nicht wieder verwendet werden. Löschen Sie vor dem nächsten Start den Ordner {name} im Datenverzeichnis.";
        stop_it(name):
            en "Run “bookend down {name}”, then reload this page.",
            de "Führen Sie „bookend down {name}“ aus, und laden Sie diese Seite neu.";
        start_peer(name):
            en "Run “bookend up”. If that catalog is lost too, retire both together: run “bookend catalog retire {name}” with the other catalog’s name added at the end.",
            de "Führen Sie „bookend up“ aus. Ist auch dieser Katalog verloren, legen Sie beide gemeinsam still: Hängen Sie dazu seinen Namen an den Befehl „bookend catalog retire {name}“ an.";
        start_all:
            en "Run “bookend up”, then reload this page.",
            de "Führen Sie „bookend up“ aus, und laden Sie diese Seite neu.";
        other_configuration:
            en "This frontend is using a different env.cfg from the catalogs. Run “bookend reload frontend”.",
            de "Dieses Frontend verwendet eine andere env.cfg als die Kataloge. Führen Sie „bookend reload frontend“ aus.";
        nothing_to_retire: en "There is nothing to retire.", de "Es gibt nichts stillzulegen.";
        start_taker:
            en "Start that catalog, then reload this page.",
            de "Starten Sie diesen Katalog, und laden Sie die Seite neu.";
        nothing_changed: en "Nothing was changed.", de "Es wurde nichts geändert.";
        holds_no_stock:
            en "An order replica holds no stock, and copies its orders to the others.",
            de "Ein Bestell-Programm führt keinen Bestand und kopiert seine Bestellungen an die anderen.";
        orders_are_restored(name):
            en "{name} isn’t responding. The other replicas will use the catalogs’ journals to restore any orders that only {name} had, with the same IDs and order numbers.",
            de "{name} antwortet nicht. Bestellungen, die nur dort lagen, stellen die anderen aus den Journalen der Kataloge wieder her, mit denselben Nummern.";
        start_empty:
            en "To bring it back after losing its disk, start it with an empty directory. It will copy everything from the other replicas.",
            de "Um es nach dem Verlust der Festplatte wieder in Betrieb zu nehmen, starten Sie es mit einem leeren Ordner. Es übernimmt dann alle Daten von den anderen.";
        has_orders(peer, name):
            en "{peer} has every order that {name} took",
            de "{peer} hat jede Bestellung, die {name} angenommen hat";
        lacks_orders(peer, name, count):
            en "{peer} has every order that {name} took (journal entries missing: {count})",
            de "{peer} hat jede Bestellung, die {name} angenommen hat (fehlende Journaleinträge: {count})";
        unknown_peer(peer, name):
            en "{peer} has every order that {name} took ({name} doesn’t know about {peer})",
            de "{peer} hat jede Bestellung, die {name} angenommen hat ({peer} ist bei {name} nicht bekannt)";
        only_order_replica:
            en "This is the only order replica, and nothing can be sold without one. Add another first.",
            de "Dies ist das einzige Bestell-Programm, und ohne ein solches kann nichts verkauft werden. Fügen Sie zuerst ein weiteres hinzu.";
        wait_for_copy:
            en "Wait until the other replicas have all of its orders, then reload this page.",
            de "Warten Sie, bis die anderen Bestell-Programme alle seine Bestellungen haben, und laden Sie diese Seite neu.";
        one_order_replica_left:
            en "Only one order replica would be left. Each order would be stored on just one disk, and nothing could be sold while that replica was down.",
            de "Es bliebe nur ein Bestell-Programm übrig. Jede Bestellung läge dann nur auf einer Festplatte, und bei einem Ausfall könnte nichts verkauft werden.";
        next_layout(next, now, moves):
            en "Layout {next} would replace layout {now}. {moves}",
            de "Verteilung {next} würde Verteilung {now} ablösen. {moves}";
        layout_replaced(version):
            en "The change to layout {version} hasn’t finished yet. This change would replace it.",
            de "Die Umstellung auf Verteilung {version} ist noch nicht abgeschlossen und würde durch diese Änderung ersetzt.";
        fewer_copies(copies, usual):
            en "Each basket and list would be stored on only {copies} instead of {usual}.",
            de "Jeder Warenkorb und jede Liste läge nur auf {copies} statt auf {usual}.";
        carts_keep_working:
            en "Baskets and lists keep working during the change, using both layouts.",
            de "Warenkörbe und Listen bleiben während der Umstellung nutzbar. So lange gelten beide Verteilungen.";
        change_waits(name):
            en "{name} is responding (the change can’t finish without it)",
            de "{name} ist erreichbar (sonst kann die Umstellung nicht abgeschlossen werden)";
        gives_up_data(name):
            en "{name} isn’t responding. Removing it now discards any data that only {name} has. If its disk is intact, start it again with “bookend up” before you remove it.",
            de "{name} antwortet nicht. Wenn Sie es jetzt entfernen, gehen alle Daten verloren, die nur dort liegen. Ist seine Festplatte intakt, starten Sie es zuerst mit „bookend up“, und entfernen Sie es danach.";
        may_go(name, epoch):
            en "{name} stores nothing in layout {epoch}, so it can be removed.",
            de "{name} speichert in der Verteilung {epoch} nichts mehr und kann entfernt werden.";
        peer_has_part(other, epoch):
            en "{other} has its share of the data in layout {epoch}",
            de "{other} hat seinen Anteil an den Daten der Verteilung {epoch}";
        layout_is_changing(name):
            en "The layout is already changing. Keep {name} running until the other replicas have all of its data, and reload this page later.",
            de "Die Verteilung wird bereits umgestellt. Lassen Sie {name} laufen, bis die anderen alle Daten haben, und laden Sie diese Seite später neu.";
        recount(books):
            en "Count the books with these item numbers: {books}. More copies have been sold than the journals account for, so some delivery records have been lost.",
            de "Zählen Sie die Bücher mit diesen Artikelnummern nach: {books}. Es wurden mehr Exemplare verkauft, als die Journale ausweisen. Es sind also Buchungen von Lieferungen verloren gegangen.";
        more_books:
            en " and others (the catalog logs the full list when it takes over)",
            de " und weitere (die vollständige Liste protokolliert der Katalog bei der Übernahme)";
        no_action(name): en "No action is available for {name}.", de "Für {name} ist keine Aktion verfügbar.";
        join_heading(name): en "Add {name} to the layout", de "{name} in die Verteilung aufnehmen";
        retire_heading(name): en "Retire {name}", de "{name} stilllegen";
        leave_heading(name): en "Remove {name}", de "{name} entfernen";
        state_changed:
            en "The situation has changed since you opened this page, so nothing was done. Check the plan again.",
            de "Die Lage hat sich inzwischen geändert, deshalb wurde nichts ausgeführt. Prüfen Sie den Plan noch einmal.";
        not_confirmed(name):
            en "Nothing was done. Type {name} to confirm.",
            de "Es wurde nichts ausgeführt. Geben Sie zur Bestätigung {name} ein.";
        taken_over(taker, units, titles, sales):
            en "{taker} has taken over {units} of {titles}, and {sales} recorded only by the order replicas.",
            de "{taker} hat {units} von {titles} übernommen, dazu {sales} aus den Bestell-Programmen.";
        so_far(result): en "So far, {result}", de "Bisher: {result}";
        done(result): en "Done: {result}", de "Fertig: {result}";
        sold_twice:
            en {
                One: "1 order was filled twice by the lost catalogs. The extra copies are back in stock.",
                Other: "{n} orders were filled twice by the lost catalogs. The extra copies are back in stock.",
            },
            de {
                One: "1 Bestellung wurde von den verlorenen Katalogen doppelt gebucht. Die überzähligen Exemplare sind wieder im Bestand.",
                Other: "{n} Bestellungen wurden von den verlorenen Katalogen doppelt gebucht. Die überzähligen Exemplare sind wieder im Bestand.",
            };
        unfinished: en "The takeover isn’t finished yet.", de "Die Übernahme ist noch nicht abgeschlossen.";
        go_on: en "Continue", de "Fortsetzen";
        effects: en "What to expect", de "Auswirkungen";
        conditions: en "Requirements", de "Voraussetzungen";
        refused(reason): en "This can’t be done right now: {reason}", de "Das ist derzeit nicht möglich: {reason}";
        risks: en "Risks", de "Risiken";
        confirm(name): en "Type {name} to confirm", de "Geben Sie zur Bestätigung {name} ein";
        afterwards: en "Afterwards", de "Danach";
        remaining_steps: en "Remaining steps", de "Was noch zu tun ist";
        replica_link(name): en "Status of {name}", de "Status von {name}";
        steps_hint:
            en "Run the commands with this shop’s ENV_CFG and DATA_DIR settings.",
            de "Führen Sie die Befehle mit den Einstellungen ENV_CFG und DATA_DIR dieses Shops aus.";
    }
}

//! The texts of **System › Overview**: the state of the shop, its map, its events and its charts.

use crate::macros::texts;

texts! {
    desk_overview: DeskOverviewTexts {
        sells_as_usual: en "The shop is selling as usual.", de "Der Shop verkauft wie gewohnt.";
        sells_some: en "The shop is selling, but not every copy.", de "Der Shop verkauft, aber nicht jedes Exemplar.";
        sells_without_carts:
            en "The shop is selling, but without carts and accounts.",
            de "Der Shop verkauft, aber ohne Warenkörbe und Konten.";
        sells_without_quorum:
            en "The shop is selling. Carts have no quorum, so they are kept on fewer replicas.",
            de "Der Shop verkauft. Warenkörbe haben kein Quorum und liegen auf weniger Serverprogrammen.";
        some_fail: en "Some purchases have just failed.", de "Einige Käufe sind soeben gescheitert.";
        cannot_sell: en "The shop can’t sell.", de "Der Shop kann nicht verkaufen.";
        is_not_ready(name): en "{name} isn’t ready.", de "{name} ist nicht bereit.";
        is_not_ready_because(name, reason): en "{name} isn’t ready: {reason}.", de "{name} ist nicht bereit: {reason}.";
        is_down(name): en "{name} is down.", de "{name} läuft nicht.";
        is_skipped(name): en "{name} is down, so requests skip it.", de "{name} läuft nicht und wird übersprungen.";
        holds_copies(name):
            en "{name} is down, and its copies wait until it’s back.",
            de "{name} läuft nicht, und seine Exemplare warten auf seine Rückkehr.";
        has_stand_in(name, stand_in):
            en "{name} is stopped, and {stand_in} stands in for it.",
            de "{name} ist gestoppt, und {stand_in} vertritt ihn.";
        window: en "Figures of the last 10 seconds", de "Zahlen der letzten 10 Sekunden";

        rate(number): en "{number}/s", de "{number}/s";
        percent(number): en "{number}%", de "{number}\u{a0}%";
        requests_a_second: en "requests a second", de "Anfragen je Sekunde";
        other_frontends: en "Other frontends have their own figures:", de "Weitere Frontends haben eigene Zahlen:";
        round_robin: en "Round robin", de "Reihum (Round Robin)";
        purchases(sold, failed): en "Purchases: {sold} succeeded, {failed}\u{a0}failed", de "Käufe: {sold} erfolgreich, {failed}\u{a0}gescheitert";
        last_purchases: en "The latest went to", de "Die letzten gingen an";
        cache: en "Cache", de "Zwischenspeicher";
        hits: en "hits", de "Treffer";
        cache_reads(rate): en "of {rate} reads a second", de "von {rate} Abfragen je Sekunde";
        cache_misses: en "for cache misses and refreshes", de "zum Füllen und Auffrischen des Zwischenspeichers";
        sent_by_frontend: en "from the frontend", de "vom Frontend";
        sent_by_orders: en "from the order replicas", de "von den Bestell-Programmen";
        cart_replicas: en "Cart replicas", de "Warenkorb-Programme";
        nothing_asked: en "No requests", de "Keine Anfragen";
        quorum: en "Quorum", de "Quorum";
        quorum_size(holders, needed): en "Writes to {holders}, waits for {needed}", de "Schreibt an {holders}, wartet auf {needed}";
        asks_one: en "Asks one replica", de "Fragt ein Serverprogramm";
        read_repairs(copies):
            en { One: "{copies} read repair so far", Other: "{copies} read repairs so far" },
            de { One: "bisher {copies} Reparatur beim Lesen", Other: "bisher {copies} Reparaturen beim Lesen" };
        each_has_all:
            en "Each keeps a copy of every cart, list and account",
            de "Jedes hat eine Kopie aller Warenkörbe, Listen und Konten";
        placed_on(holders):
            en "CRUSH places each cart, list and account on {holders} of them",
            de "CRUSH legt jeden Warenkorb, jede Liste und jedes Konto auf {holders} davon";
        shared_database: en "Share one PostgreSQL database", de "Gemeinsame PostgreSQL-Datenbank";
        all_pairs: en "Each pushes to all others", de "Jedes sendet an alle anderen";
        of_purchases: en "of purchases", de "der Käufe";
        of_reads: en "of reads", de "der Abfragen";
        stands_in: en "Stands in", de "Vertritt";
        up_for(time): en "Up for {time}", de "Läuft seit {time}";
        stopped_for(time): en "Stopped for {time}", de "Gestoppt seit {time}";
        killed_ago(time): en "Killed {time} ago", de "Abgebrochen vor {time}";
        down_for(time): en "Down for {time}", de "Ausfall seit {time}";
        handed_over: en "Handed over its stock", de "Bestand übergeben";
        copies_held(copies): en "Copies: {copies}", de "Exemplare: {copies}";
        answers(rate): en "Answers {rate}", de "Antworten: {rate}";
        in_sync: en "In sync", de "Synchron";
        no_contact: en "No contact", de "Kein Kontakt";
        is_behind(entries, name):
            en { One: "{name} is {entries} entry behind", Other: "{name} is {entries} entries behind" },
            de { One: "{name} liegt {entries} Eintrag zurück", Other: "{name} liegt {entries} Einträge zurück" };
        pushes(down, up): en "↓\u{a0}{down} ↑\u{a0}{up}", de "↓\u{a0}{down} ↑\u{a0}{up}";

        demo: en "Demo", de "Demo";
        send_traffic: en "Send sample traffic", de "Beispielanfragen senden";
        stop: en "Stop", de "Stopp";
        kill: en "Kill", de "Kill";
        start: en "Start", de "Start";

        events: en "Events", de "Ereignisse";
        earlier_events: en "Earlier events", de "Frühere Ereignisse";
        no_events:
            en "No replica has stopped or failed since this frontend started.",
            de "Seit dem Start dieses Frontends wurde kein Serverprogramm gestoppt, und keines ist ausgefallen.";
        events_hint:
            en "This frontend keeps the latest 100 events until it restarts. Older ones are in the logs.",
            de "Dieses Frontend behält die letzten 100 Ereignisse bis zu seinem Neustart. Ältere stehen in den Protokollen.";
        // The time of an event, as a pattern for `strftime`.
        seconds_pattern: en "%H:%M:%S", de "%H:%M:%S";
        handed_over_to(name, stand_in):
            en "{name} stopped and handed over to {stand_in}.",
            de "{name} wurde gestoppt und hat an {stand_in} übergeben.";
        was_stopped(name): en "{name} stopped.", de "{name} wurde gestoppt.";
        was_killed(name): en "{name} was killed.", de "{name} wurde abgebrochen.";
        went_away(name): en "{name} became unavailable.", de "{name} war nicht mehr erreichbar.";
        purchases_since(sold, failed):
            en "Purchases since then: {sold} succeeded, {failed} failed.",
            de "Käufe seitdem: {sold} erfolgreich, {failed} gescheitert.";
        purchases_meanwhile(sold, failed):
            en "Purchases while it was away: {sold} succeeded, {failed} failed.",
            de "Käufe in dieser Zeit: {sold} erfolgreich, {failed} gescheitert.";
        is_back(name): en "{name} is back.", de "{name} ist zurück.";
        caught_up(entries, ms):
            en { One: "It caught up on {entries} entry in {ms}\u{a0}ms.", Other: "It caught up on {entries} entries in {ms}\u{a0}ms." },
            de { One: "{entries} Eintrag wurde in {ms} ms nachgeholt.", Other: "{entries} Einträge wurden in {ms} ms nachgeholt." };
        has_restarted(name): en "{name} has restarted.", de "{name} wurde neu gestartet.";
        repaired(copies, name):
            en { One: "A read repaired {copies} copy on {name}.", Other: "Reads repaired {copies} copies on {name}." },
            de { One: "Beim Lesen wurde {copies} Kopie auf {name} repariert.", Other: "Beim Lesen wurden {copies} Kopien auf {name} repariert." };
        traffic_started: en "Sample traffic started.", de "Die Beispielanfragen wurden gestartet.";
        traffic_stopped: en "Sample traffic stopped.", de "Die Beispielanfragen wurden gestoppt.";

        requests_chart: en "Requests a second", de "Anfragen je Sekunde";
        answered(rate): en "Answered {rate}", de "Beantwortet {rate}";
        failed(rate): en "Failed {rate}", de "Gescheitert {rate}";
        times_chart: en "Response time in ms", de "Antwortzeit in ms";
        average(ms): en "Average {ms}", de "Mittel {ms}";
        slowest(ms): en "Slowest {ms}", de "Längste {ms}";
        two_minutes_ago: en "2 min ago", de "vor 2 Min.";
        one_minute_ago: en "1 min ago", de "vor 1 Min.";
        now: en "now", de "jetzt";
    }
}

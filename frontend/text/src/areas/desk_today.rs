//! The texts of the desk's first page: the open work, sold-out titles and alarms.

use crate::macros::texts;

texts! {
    desk_today: DeskTodayTexts {
        weekdays:
            en ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"],
            de ["Montag", "Dienstag", "Mittwoch", "Donnerstag", "Freitag", "Samstag", "Sonntag"];
        waiting_work: en "Waiting work", de "Offene Arbeit";
        longest_wait(time): en "Oldest: {time}", de "Älteste: {time}";
        none_waiting: en "Nothing is waiting", de "Nichts liegt an";
        minutes(count): en "{count} min", de "{count} Min.";
        hours: en { One: "{n} hour", Other: "{n} hours" }, de { One: "{n} Stunde", Other: "{n} Stunden" };
        days(count): en "{count} days", de "{count} Tage";
        oldest_orders: en "Oldest orders to pack", de "Zuerst zu packen";
        all_orders(count): en "All {count}", de "Alle {count}";
        print_picking_list: en "Print picking list", de "Pickliste drucken";
        nothing_to_pack:
            en "Nothing to pack. New orders appear here.",
            de "Nichts zu packen. Neue Bestellungen erscheinen hier.";
        order: en "Order", de "Nr.";
        waiting: en "Waiting", de "Wartet";
        customer: en "Customer", de "Name";
        titles: en "Titles", de "Titel";
        payment: en "Payment", de "Zahlung";
        total: en "Total", de "Summe";
        also_waiting: en "Also waiting", de "Außerdem offen";
        so_far: en "Today so far", de "Heute bisher";
        sold_out: en "Sold out this week", de "Diese Woche ausverkauft";
        sold_in_week(copies): en "{copies} sold in 7 days", de "{copies} in 7 Tagen verkauft";
        none_sold_out:
            en "No title has sold out in the last 7 days.",
            de "In den letzten 7 Tagen ist kein Titel ausgegangen.";
        more_sold_out: en "There may be more.", de "Es kann weitere geben.";
        show_all: en "Show all", de "Alle zeigen";
        check_system: en "Check the system", de "System prüfen";
        check_mail: en "Check the mail settings", de "E-Mail-Einstellungen prüfen";
        check_setting: en "Go to the setting", de "Zur Einstellung";
        stale:
            en "The latest orders may be missing here. Reload the page in a moment.",
            de "Die neuesten Bestellungen können hier fehlen. Laden Sie die Seite gleich noch einmal.";
        orders_unavailable:
            en "Orders can't be read at the moment, so this page is incomplete.",
            de "Bestellungen sind gerade nicht lesbar, diese Seite ist unvollständig.";

        restored(time): en "The shop went back to {time}", de "Der Shop wurde auf den {time} zurückgesetzt";
        restored_text:
            en "It was restored from a backup. What happened after that moment is missing here. While this notice shows, no order from before gets a reminder or is cancelled as overdue, unless it was to be paid online.",
            de "Er wurde aus einer Sicherung wiederhergestellt. Was danach geschah, fehlt hier. Solange dieser Hinweis steht, wird keine ältere Bestellung angemahnt oder als überfällig storniert, außer sie war online zu bezahlen.";
        restored_steps:
            en [
                "Look for later orders, invoices and payments in your mailbox, on paper, and at your bank or Stripe. After a rollback, they are also in the backup in data/before-rollback.",
                "Count the shelf, but first put the books of those orders aside. Deliveries are missing, and sold copies may be on sale again, unless a rollback has kept them out of stock.",
                "Check each open order: it may have been paid, sent, collected or refunded since. Record that again.",
                "Repeat later changes of books, settings, staff, API tokens and secrets, and erasures of customers’ data.",
                "If you have an off-site copy, check under Settings, Backups that it runs, and that the code there is the one in your recovery file.",
            ],
            de [
                "Suchen Sie spätere Bestellungen, Rechnungen und Zahlungen im Postfach, auf Papier und bei Ihrer Bank oder Stripe. Nach einem Rollback stehen sie auch in der Sicherung in data/before-rollback.",
                "Legen Sie die Bücher dieser Bestellungen beiseite, und zählen Sie dann das Regal. Lieferungen fehlen, und Verkauftes kann wieder im Verkauf sein, wenn kein Rollback es abgezogen hat.",
                "Prüfen Sie jede offene Bestellung: Sie kann seither bezahlt, versandt, abgeholt oder erstattet sein. Tragen Sie das nach.",
                "Wiederholen Sie spätere Änderungen an Büchern, Einstellungen, Personal, API-Tokens und Geheimnissen sowie Löschungen von Kundendaten.",
                "Haben Sie eine externe Sicherung, prüfen Sie unter Einstellungen, Datensicherung, dass sie läuft und dass der Code dort zu Ihrer Wiederherstellungsdatei passt.",
            ];
        dismiss_restore: en "All done: hide this notice", de "Alles erledigt: Hinweis ausblenden";
    }
}

//! The texts of the desk's first page: work lists, figures, reports and alarms.

use crate::macros::texts;

texts! {
    desk_today: DeskTodayTexts {
        to_do: en "To do", de "Zu erledigen";
        to_pack: en "Orders to pack", de "Zu packen";
        to_hand_over: en "Packed, to send or hand over", de "Gepackt, zu versenden oder auszuhändigen";
        withdrawals:
            en "Withdrawals: cancel the order, or wait for the books",
            de "Widerrufe: stornieren oder auf die Bücher warten";
        refunds: en "Refunds to pay", de "Offene Erstattungen";
        unpaid: en "Unpaid orders", de "Unbezahlte Bestellungen";
        refused_mails: en "Orders with an undelivered mail", de "Bestellungen mit nicht zugestellter E-Mail";
        waiting_mails: en "Mails in the outbox", de "E-Mails im Postausgang";
        oldest_first: en "Those that have waited longest come first.", de "Was am längsten wartet, steht oben.";
        later_orders(count): en "{count} more", de "{count} weitere";
        unchecked_titles(count):
            en "Titles of this week whose stock was not checked: {count}.",
            de "Titel dieser Woche, deren Bestand nicht geprüft wurde: {count}.";
        check_titles: en "Check all", de "Alle prüfen";
        nothing_to_do: en "Nothing is waiting.", de "Nichts liegt an.";
        figures: en "Sales and takings", de "Umsatz und Einnahmen";
        figures_hint(zone):
            en "Sales count on the day of the order, takings on the day of the payment. Time zone: {zone}.",
            de "Umsatz zählt am Tag der Bestellung, Einnahmen am Tag der Zahlung. Zeitzone: {zone}.";
        period: en "Period", de "Zeitraum";
        week: en "This week", de "Diese Woche";
        sales: en "Sales", de "Umsatz";
        takings: en "Takings", de "Einnahmen";
        sold_out: en "Sold out this week", de "Diese Woche ausverkauft";
        reports: en "Reports as CSV", de "Berichte als CSV";
        first_day: en "From", de "Von";
        last_day: en "To", de "Bis";
        takings_by_day: en "Takings by day", de "Einnahmen nach Tagen";
        documents: en "Invoices and credit notes", de "Rechnungen und Korrekturen";
        reorder: en "Reorder list", de "Nachbestellliste";
        invalid_period:
            en "Enter two dates such as 2027-01-31, the earlier one first.",
            de "Geben Sie zwei Daten wie 2027-01-31 ein, das frühere zuerst.";
        replica_down(name): en "{name} does not answer.", de "{name} antwortet nicht.";
        replica_not_ready(name, reason): en "{name} is not ready: {reason}", de "{name} ist nicht bereit: {reason}";
        stranded_copies:
            en "Some copies can't be sold. An administrator finds the remedy under “The shop now”.",
            de "Einige Exemplare sind nicht verkäuflich. Die Abhilfe steht für Administratoren unter „Systemzustand“.";
        orders_unavailable:
            en "Orders can't be read at the moment, so this page is incomplete.",
            de "Bestellungen sind gerade nicht lesbar, diese Seite ist unvollständig.";
    }
}

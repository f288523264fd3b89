//! The short texts with which the desk describes an order: its state, its payment and its handover.

use crate::macros::texts;

texts! {
    desk_badges: DeskBadgeTexts {
        to_pack: en "To pack", de "Zu packen";
        to_ship: en "To ship", de "Zu versenden";
        to_collect: en "Ready to collect", de "Abholbereit";
        on_hold: en "Awaiting payment", de "Wartet auf Zahlung";
        withdrawn: en "Return requested", de "Widerrufen";
        shipped: en "Shipped", de "Versandt";
        returned: en "Returned", de "Zurückgegeben";
        handed_over: en "Collected", de "Abgeholt";
        sold: en "Sold", de "Verkauft";
        cancelled: en "Cancelled", de "Storniert";

        paid: en "Paid", de "Bezahlt";
        partly_paid: en "Partly paid", de "Teilweise bezahlt";
        unpaid: en "Unpaid", de "Unbezahlt";
        nothing_due: en "Nothing due", de "Nichts offen";
        not_recorded: en "Not recorded", de "Nicht erfasst";
        at_the_till: en "At the till", de "An der Kasse";
        on_collection: en "Pay on collection", de "Zahlung bei Abholung";
        on_delivery: en "Pay on delivery", de "Zahlung bei Lieferung";
        by_invoice: en "By invoice", de "Auf Rechnung";
        transfer_due: en "Bank transfer due", de "Vorkasse offen";
        due_on(day): en "Pay by {day}", de "Fällig {day}";
        overdue: en "Payment overdue", de "Zahlung überfällig";
        refund_due: en "Refund due", de "Zu erstatten";
        refunded: en "Refunded", de "Erstattet";
        partly_refunded: en "Partly refunded", de "Teilweise erstattet";

        collection: en "Collection", de "Abholung";
        delivery: en "Delivery", de "Lieferung";
        counter: en "Counter", de "Theke";

        short_day(day, month): en "{day} {month}", de "{day}. {month}";
        short_months:
            en ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"],
            de ["Jan.", "Feb.", "März", "Apr.", "Mai", "Juni", "Juli", "Aug.", "Sep.", "Okt.", "Nov.", "Dez."];
    }
}

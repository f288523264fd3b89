//! The desk's texts about fake orders, blocked senders, and the limit for unpaid copies.

use crate::macros::texts;

texts! {
    desk_fakes: DeskFakeTexts {
        fake_orders: en "Fake orders", de "Scheinbestellungen";
        cancel_all: en "Cancel as fake orders…", de "Als Scheinbestellungen stornieren …";
        cancel_selected: en "Cancel as fake…", de "Als Scheinbestellung stornieren …";
        title(orders):
            en { One: "Cancel this order as a fake?", Other: "Cancel these {orders} orders as fakes?" },
            de { One: "Diese Bestellung als Scheinbestellung stornieren?", Other: "Diese {orders} Bestellungen als Scheinbestellungen stornieren?" };
        effect:
            en "The copies go back on sale at once, and no email is sent. A cancellation can’t be undone, so untick any order that may be from a real customer.",
            de "Die Exemplare sind sofort wieder verkäuflich, und es geht keine E-Mail hinaus. Eine Stornierung lässt sich nicht rückgängig machen. Entfernen Sie deshalb das Häkchen bei jeder Bestellung, die echt sein könnte.";
        real_orders(orders):
            en {
                One: "1 order is left out because it is paid or packed. If it is a fake too, cancel it on its own page.",
                Other: "{orders} orders are left out because they are paid or packed. If any is a fake too, cancel it on its own page."
            },
            de {
                One: "1 Bestellung ist ausgelassen, weil sie bezahlt oder gepackt ist. Falls auch sie nicht echt ist, stornieren Sie sie auf ihrer eigenen Seite.",
                Other: "{orders} Bestellungen sind ausgelassen, weil sie bezahlt oder gepackt sind. Falls eine davon nicht echt ist, stornieren Sie sie auf ihrer eigenen Seite."
            };
        more_orders:
            en "More orders match than fit on this page. Cancel these first, then repeat it for the rest, or narrow your search.",
            de "Es passen mehr Bestellungen, als diese Seite fasst. Stornieren Sie zuerst diese und wiederholen Sie das für den Rest, oder grenzen Sie die Suche ein.";
        same_sender(orders):
            en "Other open orders came from the same network address. Show all {orders} from that address",
            de "Von derselben Netzwerkadresse kamen weitere offene Bestellungen. Alle {orders} von dieser Adresse anzeigen";
        block_network(days):
            en "Also block the sender’s network address for {days} days",
            de "Außerdem die Netzwerkadresse des Absenders für {days} Tage sperren";
        block_email(email, days):
            en "Also block {email} for {days} days. Leave this unticked if the address may be another person’s",
            de "Außerdem {email} für {days} Tage sperren. Lassen Sie das frei, wenn die Adresse einer anderen Person gehören könnte";
        confirm: en "Cancel the ticked orders without an email", de "Markierte Bestellungen ohne E-Mail stornieren";
        cancelled(orders):
            en { One: "1 fake order was cancelled, and no email was sent.", Other: "{orders} fake orders were cancelled, and no email was sent." },
            de { One: "1 Scheinbestellung wurde ohne E-Mail storniert.", Other: "{orders} Scheinbestellungen wurden ohne E-Mail storniert." };
        kept(orders):
            en {
                One: "1 order was not cancelled: it has changed in the meantime, or a part of the shop did not answer. Go back to the orders to check it.",
                Other: "{orders} orders were not cancelled: they have changed in the meantime, or a part of the shop did not answer. Go back to the orders to check them."
            },
            de {
                One: "1 Bestellung wurde nicht storniert: Sie hat sich inzwischen geändert, oder ein Teil des Shops hat nicht geantwortet. Prüfen Sie sie in der Liste der Bestellungen.",
                Other: "{orders} Bestellungen wurden nicht storniert: Sie haben sich inzwischen geändert, oder ein Teil des Shops hat nicht geantwortet. Prüfen Sie sie in der Liste der Bestellungen."
            };
        marked: en "Marked as a fake order", de "Als Scheinbestellung markiert";
        silence:
            en "This order is marked as a fake, so it sends no email. If that was a mistake, you can still tell the customer.",
            de "Diese Bestellung ist als Scheinbestellung markiert und verschickt deshalb keine E-Mail. War das ein Irrtum, können Sie die Kundschaft noch benachrichtigen.";

        blocked_senders: en "Blocked senders", de "Gesperrte Absender";
        none_blocked: en "No sender is blocked.", de "Kein Absender ist gesperrt.";
        block_effect:
            en "A blocked sender can still browse, but is asked to contact you instead of ordering.",
            de "Ein gesperrter Absender kann weiter stöbern, wird beim Bestellen aber gebeten, sich an Sie zu wenden.";
        sender_of(order): en "The sender of order {order}", de "Der Absender der Bestellung {order}";
        blocked_until(day): en "Blocked until {day}", de "Gesperrt bis {day}";
        unblock: en "Unblock", de "Entsperren";
        unblocked: en "The sender can order again.", de "Der Absender kann wieder bestellen.";

        unpaid_copies: en "Unpaid copies per visitor and day", de "Unbezahlte Exemplare pro Person und Tag";
        unpaid_copies_hint(copies):
            en "Beyond this, a visitor is asked to contact you. Orders that staff enter have no limit. Empty means {copies}.",
            de "Darüber hinaus bittet der Shop darum, sich an Sie zu wenden. Für Bestellungen, die das Personal erfasst, gilt keine Grenze. Leer bedeutet {copies}.";
        invalid_copies:
            en "Enter a whole number of copies, such as 100.",
            de "Geben Sie eine ganze Zahl von Exemplaren ein, zum Beispiel 100.";
    }
}

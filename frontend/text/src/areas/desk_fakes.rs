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
        which_are_fakes: en "Which of these orders are fakes?", de "Welche dieser Bestellungen sind nicht echt?";
        only_these: en "Choose only this sender’s orders", de "Nur die Bestellungen dieses Absenders wählen";
        none_ticked: en "No order was ticked, so nothing was cancelled.", de "Es war keine Bestellung markiert, deshalb wurde nichts storniert.";
        blocked: en "The network address is blocked. No order was cancelled.", de "Die Netzwerkadresse ist gesperrt. Keine Bestellung wurde storniert.";
        tick_all: en "Tick all of them", de "Alle markieren";
        effect:
            en "The copies go back on sale at once, and no email is sent. A cancellation can’t be undone, so leave any order unticked that may be from a real customer.",
            de "Die Exemplare sind sofort wieder verkäuflich, und es geht keine E-Mail hinaus. Eine Stornierung lässt sich nicht rückgängig machen. Markieren Sie deshalb keine Bestellung, die echt sein könnte.";
        from_one_address(orders):
            en { One: "1 order from one network address", Other: "{orders} orders from one network address" },
            de { One: "1 Bestellung von einer Netzwerkadresse", Other: "{orders} Bestellungen von einer Netzwerkadresse" };
        from_unknown_address(orders):
            en { One: "1 order whose network address is not known", Other: "{orders} orders whose network addresses are not known" },
            de { One: "1 Bestellung mit unbekannter Netzwerkadresse", Other: "{orders} Bestellungen mit unbekannter Netzwerkadresse" };
        real_orders(orders, numbers):
            en {
                One: "1 order is left out because it is paid or packed: {numbers}. You can cancel it on its own page, which sends the usual email.",
                Other: "{orders} orders are left out because they are paid or packed: {numbers}. You can cancel each on its own page, which sends the usual email."
            },
            de {
                One: "1 Bestellung ist ausgelassen, weil sie bezahlt oder gepackt ist: {numbers}. Sie können sie auf ihrer eigenen Seite stornieren; dann geht die übliche E-Mail hinaus.",
                Other: "{orders} Bestellungen sind ausgelassen, weil sie bezahlt oder gepackt sind: {numbers}. Sie können jede auf ihrer eigenen Seite stornieren; dann geht die übliche E-Mail hinaus."
            };
        more_orders:
            en "More orders match than fit on this page. Cancel these first, then repeat it for the rest, or narrow your search.",
            de "Es passen mehr Bestellungen, als diese Seite fasst. Stornieren Sie zuerst diese und wiederholen Sie das für den Rest, oder grenzen Sie die Suche ein.";
        same_sender(orders):
            en "Other open orders came from the same network address. Show all {orders} from that address",
            de "Von derselben Netzwerkadresse kamen weitere offene Bestellungen. Alle {orders} von dieser Adresse anzeigen";
        block_network(days):
            en "Also block this network address for {days} days",
            de "Außerdem diese Netzwerkadresse für {days} Tage sperren";
        block_email(email, days):
            en "Also block {email} for {days} days. Leave this unticked if the address may be another person’s",
            de "Außerdem {email} für {days} Tage sperren. Lassen Sie das frei, wenn die Adresse einer anderen Person gehören könnte";
        block_later: en "Block its network address", de "Ihre Netzwerkadresse sperren";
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
            en "This order is marked as a fake, so it sends no email. If that was a mistake, you can still tell the customer, and lift any block under “Blocked senders”.",
            de "Diese Bestellung ist als Scheinbestellung markiert und verschickt deshalb keine E-Mail. War das ein Irrtum, können Sie die Kundschaft noch benachrichtigen und eine Sperre unter „Gesperrte Absender“ aufheben.";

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
            en "Enter a whole number of copies from 1 to a million, such as 100.",
            de "Geben Sie eine ganze Zahl von 1 bis zu einer Million ein, zum Beispiel 100.";
    }
}

//! The desk's texts about fake orders, blocked senders, and the limit for unpaid copies.

use crate::macros::texts;

texts! {
    desk_fakes: DeskFakeTexts {
        fake_orders: en "Fake orders", de "Scheinbestellungen";
        cancel_all: en "Cancel as fake orders…", de "Als Scheinbestellungen stornieren …";
        cancel_selected: en "Cancel as a fake order…", de "Als Scheinbestellung stornieren …";
        title(orders):
            en { One: "Cancel this order as fake?", Other: "Cancel these {orders} orders as fake?" },
            de { One: "Diese Bestellung als Scheinbestellung stornieren?", Other: "Diese {orders} Bestellungen als Scheinbestellungen stornieren?" };
        which_are_fakes: en "Which of these orders are fake?", de "Welche dieser Bestellungen sind nicht echt?";
        only_these: en "Select only this sender’s orders", de "Nur die Bestellungen dieses Absenders auswählen";
        none_ticked:
            en "No orders were ticked, so nothing was cancelled.",
            de "Es war keine Bestellung markiert, deshalb wurde nichts storniert.";
        blocked:
            en "The network address has been blocked. No orders were cancelled.",
            de "Die Netzwerkadresse wurde gesperrt. Es wurde keine Bestellung storniert.";
        tick_all: en "Tick all", de "Alle markieren";
        effect:
            en "The copies will go back on sale straight away, and no emails will be sent. Cancelling can’t be undone, so don’t tick any order that might be from a real customer.",
            de "Die Exemplare gehen sofort zurück in den Verkauf, und es wird keine E-Mail versandt. Eine Stornierung lässt sich nicht rückgängig machen. Markieren Sie deshalb keine Bestellung, die echt sein könnte.";
        from_one_address(orders):
            en { One: "1 order from one network address", Other: "{orders} orders from the same network address" },
            de { One: "1 Bestellung von einer Netzwerkadresse", Other: "{orders} Bestellungen von derselben Netzwerkadresse" };
        from_unknown_address(orders):
            en { One: "1 order from an unknown network address", Other: "{orders} orders from unknown network addresses" },
            de { One: "1 Bestellung mit unbekannter Netzwerkadresse", Other: "{orders} Bestellungen mit unbekannter Netzwerkadresse" };
        real_orders(orders, numbers):
            en {
                One: "1 order has been left out because it’s already paid or packed: {numbers}. You can cancel it from its own page, which sends the usual email.",
                Other: "{orders} orders have been left out because they’re already paid or packed: {numbers}. You can cancel each one from its own page, which sends the usual email."
            },
            de {
                One: "1 Bestellung wurde ausgelassen, weil sie schon bezahlt oder gepackt ist: {numbers}. Sie können sie öffnen und einzeln stornieren; dann wird die übliche E-Mail versandt.",
                Other: "{orders} Bestellungen wurden ausgelassen, weil sie schon bezahlt oder gepackt sind: {numbers}. Sie können sie öffnen und einzeln stornieren; dann wird die übliche E-Mail versandt."
            };
        more_orders:
            en "There are more matching orders than fit on this page. Cancel these first and then do the same for the rest, or narrow your search.",
            de "Es gibt mehr Treffer, als auf diese Seite passen. Stornieren Sie zuerst diese Bestellungen und danach den Rest, oder grenzen Sie die Suche ein.";
        same_sender(orders):
            en "Other open orders came from the same network address. Show all {orders} from that address",
            de "Von derselben Netzwerkadresse kamen weitere offene Bestellungen. Alle {orders} von dieser Adresse anzeigen";
        block_network(days):
            en "Also block this network address for {days} days",
            de "Außerdem diese Netzwerkadresse für {days} Tage sperren";
        block_email(email, days):
            en "Also block {email} for {days} days. Leave this unticked if the address might belong to someone else",
            de "Außerdem {email} für {days} Tage sperren. Setzen Sie kein Häkchen, wenn die Adresse einer anderen Person gehören könnte";
        block_later: en "Block the sender’s network address", de "Netzwerkadresse des Absenders sperren";
        confirm: en "Cancel ticked orders without emailing", de "Markierte Bestellungen ohne E-Mail stornieren";
        cancelled(orders):
            en { One: "1 fake order was cancelled, and no email was sent.", Other: "{orders} fake orders were cancelled, and no email was sent." },
            de { One: "1 Scheinbestellung wurde ohne E-Mail storniert.", Other: "{orders} Scheinbestellungen wurden ohne E-Mail storniert." };
        kept(orders):
            en {
                One: "1 order wasn’t cancelled: either it changed in the meantime or part of the shop didn’t respond. Go back to the orders to check it.",
                Other: "{orders} orders weren’t cancelled: either they changed in the meantime or part of the shop didn’t respond. Go back to the orders to check them."
            },
            de {
                One: "1 Bestellung wurde nicht storniert: Sie hat sich inzwischen geändert, oder ein Teil des Shops hat nicht geantwortet. Prüfen Sie sie in der Liste der Bestellungen.",
                Other: "{orders} Bestellungen wurden nicht storniert: Sie haben sich inzwischen geändert, oder ein Teil des Shops hat nicht geantwortet. Prüfen Sie sie in der Liste der Bestellungen."
            };
        marked: en "Marked as a fake order", de "Als Scheinbestellung markiert";
        silence:
            en "This order is marked as fake, so no emails are sent for it. If that was a mistake, you can still let the customer know, and lift any block under “Blocked senders”.",
            de "Diese Bestellung ist als Scheinbestellung markiert, deshalb werden dazu keine E-Mails versandt. War das ein Irrtum, können Sie den Kunden noch benachrichtigen und eine Sperre unter „Gesperrte Absender“ aufheben.";

        blocked_senders: en "Blocked senders", de "Gesperrte Absender";
        none_blocked: en "No senders are blocked.", de "Kein Absender ist gesperrt.";
        block_effect:
            en "A blocked sender can still browse, but is asked to contact you instead of ordering.",
            de "Ein gesperrter Absender kann weiter stöbern, wird beim Bestellen aber gebeten, sich an Sie zu wenden.";
        sender_of(order): en "Sender of order {order}", de "Absender der Bestellung {order}";
        blocked_until(day): en "Blocked until {day}", de "Gesperrt bis {day}";
        unblock: en "Unblock", de "Entsperren";
        unblocked: en "The sender can order again.", de "Der Absender kann wieder bestellen.";

        unpaid_copies: en "Unpaid copies per visitor per day", de "Unbezahlte Exemplare pro Person und Tag";
        unpaid_copies_hint(copies):
            en "Visitors who want more than this are asked to contact you. One network, such as a school’s, can also use half as many email addresses, but at least 20. There’s no limit on orders entered by staff. If you leave this empty, the limit is {copies}.",
            de "Wer mehr bestellen möchte, wird gebeten, sich an Sie zu wenden. Ein Netzwerk, etwa das einer Schule, darf außerdem halb so viele E-Mail-Adressen verwenden, mindestens aber 20. Für Bestellungen, die das Personal erfasst, gilt keine Grenze. Bleibt das Feld leer, liegt die Grenze bei {copies}.";
        invalid_copies:
            en "Enter a whole number of copies from 1 to a million, such as 100.",
            de "Geben Sie eine ganze Zahl von 1 bis zu einer Million ein, zum Beispiel 100.";
    }
}

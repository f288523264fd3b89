//! The texts of the desk about payments: the forms on the page of an order, and the settings.

use crate::macros::texts;

texts! {
    desk_payments: DeskPaymentTexts {
        title: en "Payments", de "Zahlungen";
        none: en "None yet.", de "Noch keine.";
        payment: en "Payment", de "Zahlung";
        refund: en "Refund", de "Erstattung";
        cash: en "Cash", de "Bar";
        card: en "Card", de "Karte";
        transfer: en "Transfer", de "Überweisung";
        payable: en "Order value", de "Bestellwert";
        open: en "Open", de "Offen";
        paid_by: en "Paid by", de "Zahlungsweg";
        refunded_by: en "Paid back by", de "Weg der Erstattung";
        record_payment: en "Record a payment", de "Zahlung eintragen";
        record_refund: en "Record a refund", de "Erstattung eintragen";
        save_payment: en "Record this payment", de "Diese Zahlung eintragen";
        mark_refunded: en "Mark as refunded", de "Als erstattet markieren";
        payment_hint:
            en "This only records it. Take cash and cards at your till.",
            de "Hier wird sie nur vermerkt. Bargeld und Karten nehmen Sie an Ihrer Kasse an.";
        refund_hint:
            en "Pay the money back first. This only records it and tells the customer.",
            de "Zahlen Sie das Geld zuerst zurück. Hier wird es nur vermerkt und mitgeteilt.";
        reverse: en "Reverse", de "Zurücknehmen";
        reversed: en "reversed", de "zurückgenommen";
        reversal(booking): en "Reversed: {booking}", de "Zurückgenommen: {booking}";
        take_at_till: en "Open amount. Take it at your till.", de "Offener Betrag. Kassieren Sie ihn an Ihrer Kasse.";
        hand_over: en "Hand over and mark as paid", de "Aushändigen und als bezahlt markieren";
        kept_until(day):
            en "The books are kept for the customer until {day}.",
            de "Die Bücher sind bis zum {day} zurückgelegt.";

        invalid_amount(text, example):
            en "“{text}” is no amount, so nothing was recorded. Type one above zero, such as {example}.",
            de "„{text}“ ist kein Betrag, nichts wurde gespeichert. Geben Sie einen über null ein, etwa {example}.";
        refund_too_large(amount):
            en "A refund can’t exceed the {amount} that the shop has of this order. Nothing was recorded.",
            de "Eine Erstattung kann nicht höher sein als die {amount}, die der Laden aus dieser Bestellung hat. Nichts wurde gespeichert.";
        refund_first:
            en "Money of this payment is recorded as refunded. Reverse that refund first.",
            de "Geld aus dieser Zahlung ist als erstattet eingetragen. Nehmen Sie zuerst diese Erstattung zurück.";
        excess_title(amount): en "Record {amount}?", de "{amount} eintragen?";
        excess_payment(due, excess):
            en "The open amount is {due}. The order will be listed for a refund of {excess}.",
            de "Offen sind {due}. Für die Bestellung wird eine Erstattung von {excess} vorgemerkt.";
        excess_refund(due, excess):
            en "The refund that is due is {due}. The customer will owe you {excess}. To lower the price, record a return with credit first.",
            de "Zu erstatten sind {due}. Die Kundschaft schuldet Ihnen danach {excess}. Um den Preis zu senken, tragen Sie zuerst eine Rückgabe mit Gutschrift ein.";
        excess_yes(amount): en "Yes, record {amount}", de "Ja, {amount} eintragen";

        awaited: en "Waiting for payment", de "Wartet auf Zahlung";
        not_paid(amount):
            en "This order is to be paid in advance, and can’t be packed while {amount} is open.",
            de "Diese Bestellung wird im Voraus bezahlt und lässt sich nicht packen, solange {amount} offen sind.";
        not_packed:
            en "The order was not marked as packed. Record its payment first.",
            de "Die Bestellung wurde nicht als gepackt markiert. Tragen Sie zuerst ihre Zahlung ein.";
        lapses(moment):
            en "Without a payment by {moment}, it is cancelled.",
            de "Ohne Zahlung bis {moment} wird sie storniert.";
        partly_paid(day):
            en "The last day to pay: {day}. As a part is paid, it is not cancelled by itself: wait for the rest, or cancel it.",
            de "Letzter Zahlungstag: {day}. Da ein Teil bezahlt ist, wird sie nicht von selbst storniert: Warten Sie auf den Rest, oder stornieren Sie sie.";
        lapsed: en "Cancelled: not paid in time", de "Storniert: nicht rechtzeitig bezahlt";

        for_collection: en "Ways to pay for a collection", de "Zahlungsarten bei Abholung";
        for_delivery: en "Ways to pay for a delivery", de "Zahlungsarten bei Lieferung";
        no_method: en "Tick at least one way to pay.", de "Wählen Sie mindestens eine Zahlungsart.";
        unknown_method(name, names):
            en "“{name}” is no way to pay. Use {names}.",
            de "„{name}“ ist keine Zahlungsart. Möglich sind {names}.";
        needs_bank:
            en "Customers who transfer in advance need your bank details. Enter them, or remove that way to pay.",
            de "Für die Vorkasse braucht die Kundschaft Ihre Bankverbindung. Tragen Sie sie ein, oder wählen Sie die Vorkasse ab.";
        advance_days: en "Days to pay in advance", de "Tage für die Vorkasse";
        advance_days_hint(days):
            en "After this many whole days, an order without any payment is cancelled. Default: {days}.",
            de "Nach so vielen ganzen Tagen wird eine Bestellung ohne jede Zahlung storniert. Vorgabe: {days}.";
        collection_days: en "Days to collect", de "Tage für die Abholung";
        collection_days_hint(days):
            en "Customers read that you keep packed books this long. Default: {days}.",
            de "Die Kundschaft liest, dass Sie gepackte Bücher so lange zurücklegen. Vorgabe: {days}.";
        invalid_days(most):
            en "Enter a number of days from 1 to {most}.",
            de "Geben Sie eine Zahl von Tagen zwischen 1 und {most} ein.";
        no_bank:
            en "Customers can pay by invoice, but no bank details are set, so invoices do not say how to pay.",
            de "Die Kundschaft kann auf Rechnung zahlen, aber die Bankverbindung fehlt: Rechnungen sagen nicht, wohin zu zahlen ist.";

        only_invoice:
            en "Customers would have no way left to pay. Collections and deliveries each need a tick beside another one.",
            de "Der Kundschaft bliebe keine Zahlungsart. Abholung und Lieferung brauchen beide ein Häkchen bei einer anderen.";
    }
}

//! The texts of the desk's actions on several orders, and of its printed sheets.

use crate::macros::texts;

texts! {
    desk_bulk: DeskBulkTexts {
        select_all: en "Select all on this page", de "Alle auf dieser Seite auswählen";
        select(number): en "Select order {number}", de "Bestellung {number} auswählen";
        skip_to_actions: en "Skip to the actions", de "Zu den Aktionen springen";
        actions: en "Actions for the selected orders", de "Aktionen für die ausgewählten Bestellungen";
        selection: en "Selected orders:", de "Auswahl:";
        selected: en "selected", de "ausgewählt";
        clear: en "Clear selection", de "Auswahl aufheben";
        pack: en "Mark as packed", de "Als gepackt markieren";
        picking_list: en "Picking list", de "Pickliste";
        slips: en "Packing slips", de "Lieferscheine";
        labels: en "Labels", de "Etiketten";
        cancel: en "Cancel…", de "Stornieren …";
        none_selected:
            en "No order was selected. Tick the orders, then choose the action.",
            de "Es war keine Bestellung ausgewählt. Kreuzen Sie Bestellungen an, und wählen Sie dann die Aktion.";
        invalid_selection(limit):
            en "Nothing was changed. Select between 1 and {limit} orders in the list, then choose an action.",
            de "Nichts wurde geändert. Wählen Sie in der Liste 1 bis {limit} Bestellungen und dann eine Aktion.";

        cancel_title(orders):
            en { One: "Cancel this order?", Other: "Cancel these {orders} orders?" },
            de { One: "Diese Bestellung stornieren?", Other: "Diese {orders} Bestellungen stornieren?" };
        cancel_effect:
            en "Their copies are for sale again at once, customers get a mail, and invoices get a credit note. Payments have to be refunded. This can’t be undone.",
            de "Die Exemplare sind sofort wieder verkäuflich, die Kundschaft erhält eine E-Mail, Rechnungen werden korrigiert. Zahlungen sind zu erstatten. Das lässt sich nicht rückgängig machen.";
        cancel_yes(orders):
            en { One: "Yes, cancel 1 order", Other: "Yes, cancel {orders} orders" },
            de { One: "Ja, 1 Bestellung stornieren", Other: "Ja, {orders} Bestellungen stornieren" };
        cancel_no: en "Keep the orders", de "Bestellungen behalten";
        nothing_to_cancel: en "Nothing to cancel", de "Nichts zu stornieren";

        packed(orders):
            en { One: "1 order was marked as packed.", Other: "{orders} orders were marked as packed." },
            de { One: "1 Bestellung wurde als gepackt markiert.", Other: "{orders} Bestellungen wurden als gepackt markiert." };
        cancelled(orders):
            en { One: "1 order was cancelled.", Other: "{orders} orders were cancelled." },
            de { One: "1 Bestellung wurde storniert.", Other: "{orders} Bestellungen wurden storniert." };
        left_out(orders):
            en { One: "1 order is left out:", Other: "{orders} orders are left out:" },
            de { One: "1 Bestellung ist ausgelassen:", Other: "{orders} Bestellungen sind ausgelassen:" };
        is_packed: en "It is packed already.", de "Sie ist schon gepackt.";
        has_left: en "It is shipped or handed over already.", de "Sie ist schon versandt oder ausgehändigt.";
        is_cancelled: en "It is cancelled already.", de "Sie ist schon storniert.";
        is_unpaid: en "It waits for its payment in advance.", de "Sie wartet auf die Vorkasse.";
        is_withdrawn:
            en "The customer has withdrawn from all its books. Cancel it.",
            de "Alle ihre Bücher sind widerrufen. Stornieren Sie sie.";
        has_changed:
            en "It has changed since the list was shown. Check it again.",
            de "Sie hat sich geändert, seit die Liste angezeigt wurde. Prüfen Sie sie erneut.";
        is_unknown: en "There is no order with this number.", de "Es gibt keine Bestellung mit dieser Nummer.";
        is_unavailable:
            en "A part of the shop did not answer. It is safe to try again.",
            de "Ein Teil des Shops hat nicht geantwortet. Sie können es gefahrlos erneut versuchen.";

        print: en "Print", de "Drucken";
        back: en "Back to the orders", de "Zurück zu den Bestellungen";
        slip: en "Packing slip", de "Lieferschein";
        label: en "Address label", de "Adressetikett";
        label_hint:
            en "A label is 100 × 150 mm. Print without margins, at a scale of 100 %.",
            de "Ein Etikett misst 100 × 150 mm. Drucken Sie ohne Ränder und in Originalgröße.";
        sender: en "From", de "Absender";
        by_number(number): en "Collected by number {number}", de "Abholung mit Nummer {number}";
        isbn: en "ISBN", de "ISBN";
        shelf: en "Shelf", de "Regal";
        pick_summary(copies, orders):
            en "Copies: {copies}. Orders: {orders}.",
            de "Exemplare: {copies}. Bestellungen: {orders}.";
        nothing_to_pick: en "No books have to be picked.", de "Es sind keine Bücher herauszusuchen.";
        pick_withdrawn:
            en "Books that customers have withdrawn are left out. See these orders:",
            de "Widerrufene Bücher fehlen in dieser Liste. Siehe diese Bestellungen:";
        pick_more:
            en "More orders are open: print the next list after these are packed.",
            de "Weitere Bestellungen sind offen: Drucken Sie die nächste Liste, wenn diese gepackt sind.";
        more(count): en "{count} more", de "{count} weitere";
        notes: en "Notes from customers", de "Anmerkungen der Kundschaft";

        is_waiting: en "It waits for books.", de "Sie wartet auf Bücher.";
    }
}

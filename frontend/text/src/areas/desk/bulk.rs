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
        labels: en "Address labels", de "Adressetiketten";
        cancel: en "Cancel orders…", de "Stornieren …";
        none_selected:
            en "No orders were selected. Tick the orders you want, then choose an action.",
            de "Es war keine Bestellung ausgewählt. Wählen Sie zuerst Bestellungen aus und dann eine Aktion.";
        invalid_selection(limit):
            en "Nothing was changed. Select between 1 and {limit} orders in the list, then choose an action.",
            de "Es wurde nichts geändert. Wählen Sie in der Liste 1 bis {limit} Bestellungen und dann eine Aktion.";

        cancel_title(orders):
            en { One: "Cancel this order?", Other: "Cancel these {orders} orders?" },
            de { One: "Diese Bestellung stornieren?", Other: "Diese {orders} Bestellungen stornieren?" };
        cancel_effect:
            en "The copies will go back on sale straight away, customers will get an email, and a credit note will be issued for each invoice. Any payments will need to be refunded. This can’t be undone.",
            de "Die Exemplare gehen sofort zurück in den Verkauf, die Kunden erhalten eine E-Mail, und Rechnungen werden korrigiert. Zahlungen müssen erstattet werden. Das lässt sich nicht rückgängig machen.";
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
            en { One: "1 order has been left out:", Other: "{orders} orders have been left out:" },
            de { One: "1 Bestellung wurde ausgelassen:", Other: "{orders} Bestellungen wurden ausgelassen:" };
        is_packed: en "Already packed.", de "Bereits gepackt.";
        has_left: en "Already shipped or collected.", de "Bereits versandt oder abgeholt.";
        is_cancelled: en "Already cancelled.", de "Bereits storniert.";
        is_unpaid: en "Still awaiting payment in advance.", de "Die Vorkasse steht noch aus.";
        is_withdrawn:
            en "The customer no longer wants any of the books. Cancel the order.",
            de "Alle Bücher wurden widerrufen. Stornieren Sie die Bestellung.";
        has_changed:
            en "This order has changed since you opened the list. Check it again.",
            de "Die Bestellung hat sich geändert, seit Sie die Liste geöffnet haben. Prüfen Sie sie erneut.";
        is_unknown: en "There is no order with this number.", de "Es gibt keine Bestellung mit dieser Nummer.";
        is_unavailable:
            en "Part of the shop didn’t respond. It’s safe to try again.",
            de "Ein Teil des Shops hat nicht geantwortet. Sie können es bedenkenlos noch einmal versuchen.";

        print: en "Print", de "Drucken";
        back: en "Back to the orders", de "Zurück zu den Bestellungen";
        slip: en "Packing slip", de "Lieferschein";
        label: en "Address label", de "Adressetikett";
        cash_on_delivery(amount): en "Cash on delivery: {amount}", de "Nachnahme: {amount}";
        collect_on_delivery(amount):
            en "The customer pays {amount} on delivery. Collect it at the door, or book cash on delivery with your carrier.",
            de "Bezahlt wird bei Lieferung: {amount}. Kassieren Sie den Betrag an der Tür, oder versenden Sie per Nachnahme.";
        label_hint:
            en "Labels are 100 × 150 mm. Print them at 100% scale, with no margins.",
            de "Ein Etikett misst 100 × 150 mm. Drucken Sie ohne Ränder und in Originalgröße.";
        sender: en "From", de "Absender";
        by_number(number): en "To be collected with order number {number}", de "Abholung mit Bestellnummer {number}";
        isbn: en "ISBN", de "ISBN";
        shelf: en "Shelf", de "Regal";
        pick_summary(copies, orders):
            en { One: "1 book for {orders}", Other: "{copies} books for {orders}" },
            de { One: "1 Buch für {orders}", Other: "{copies} Bücher für {orders}" };
        nothing_to_pick: en "There are no books to pick.", de "Es sind keine Bücher herauszusuchen.";
        pick_withdrawn:
            en "Books that customers no longer want have been left off this list. See these orders:",
            de "Widerrufene Bücher stehen nicht auf dieser Liste. Das betrifft diese Bestellungen:";
        pick_more:
            en "There are more orders to pack. Print the next list when you’ve packed these.",
            de "Weitere Bestellungen sind offen: Drucken Sie die nächste Liste, wenn diese gepackt sind.";
        more(count): en "{count} more", de "{count} weitere";
        notes: en "Notes from customers", de "Kundenanmerkungen";

        is_waiting: en "Still awaiting stock.", de "Wartet noch auf Ware.";
    }
}

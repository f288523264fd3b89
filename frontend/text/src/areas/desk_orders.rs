//! The texts of the desk's pages for orders: packing, payments, returns and erasure.

use crate::macros::texts;

texts! {
    desk_orders: DeskOrderTexts {
        placed: en "Placed", de "Bestellt";
        packed: en "Packed", de "Gepackt";
        cancelled: en "Cancelled", de "Storniert";
        number: en "No.", de "Nr.";
        state: en "State", de "Status";
        all_orders: en "All orders", de "Alle Bestellungen";
        pack: en "Mark as packed", de "Als gepackt markieren";
        ship: en "Mark as shipped", de "Als versandt markieren";
        hand_over: en "Mark as handed over", de "Als ausgehändigt markieren";
        ship_hint: en "From then on it can't be cancelled.", de "Danach lässt sie sich nicht mehr stornieren.";
        cancel: en "Cancel the order", de "Bestellung stornieren";
        cancel_title(number): en "Cancel order {number}?", de "Bestellung {number} stornieren?";
        cancel_effect(state, copies):
            en "Its state: {state}. Copies that go back on the shelf at once: {copies}. This can’t be undone.",
            de "Sie ist {state}. Exemplare, die sofort zurück in den Bestand gehen: {copies}. Das lässt sich nicht rückgängig machen.";
        cancel_yes(number): en "Yes, cancel order {number}", de "Ja, Bestellung {number} stornieren";
        cancel_no: en "Keep the order", de "Bestellung behalten";
        cancel_refused(state):
            en "An order that is {state} can't be cancelled.",
            de "Eine Bestellung, die {state} ist, lässt sich nicht stornieren.";
        order_changed:
            en "The order has changed meanwhile, so nothing was recorded. Please check it again.",
            de "Die Bestellung hat sich inzwischen geändert, nichts wurde gespeichert. Bitte prüfen Sie sie erneut.";
        return_of(title): en "Return: {title}", de "Rückgabe: {title}";
        shelf: en "Back on the shelf", de "Zurück ins Regal";
        damaged: en "Damaged", de "Beschädigt";
        kept: en "Kept by the customer", de "Bleibt bei der Kundschaft";
        credit: en "Credit the price", de "Preis gutschreiben";
        record_return: en "Record the return", de "Rückgabe speichern";
        history: en "History", de "Verlauf";
        restocked: en "Returned copies are for sale again", de "Zurückgegebene Exemplare sind wieder im Bestand";
        mail_sent(subject): en "Mail sent: {subject}", de "E-Mail versandt: {subject}";
        mail_refused(subject): en "Mail refused: {subject}", de "E-Mail abgewiesen: {subject}";
        mail_waiting(subject):
            en "Mail waits in the outbox until the mail server works: {subject}",
            de "E-Mail wartet im Postausgang, bis der Mailserver wieder arbeitet: {subject}";
        mail_skipped(subject):
            en "Mail not sent, no mail server: {subject}",
            de "E-Mail nicht versandt, kein Mailserver: {subject}";
        resend: en "Send the missing mails again", de "Fehlende E-Mails erneut senden";
        customer: en "Customer", de "Kundschaft";
        handover: en "Handover", de "Übergabe";
        collection: en "Collected in the shop", de "Abholung im Laden";
        phone: en "Phone", de "Telefon";
        erased: en "The data are erased.", de "Die Daten sind gelöscht.";
        erasure: en "Customer’s data erased", de "Kundendaten gelöscht";
        undeliverable:
            en "This order can’t be delivered, because its address is erased. Cancel it, so that its copies are for sale again.",
            de "Diese Bestellung lässt sich nicht liefern, weil die Anschrift gelöscht ist. Stornieren Sie sie, damit die Exemplare wieder zu verkaufen sind.";
        address_erased: en "The address on the invoice is erased.", de "Die Anschrift der Rechnung ist gelöscht.";
        data_missing:
            en "The customer’s data can’t be read: a part of the shop is down, or the shop’s secrets were lost.",
            de "Die Kundendaten sind nicht lesbar: Ein Teil des Shops ist ausgefallen, oder seine Schlüssel gingen verloren.";
        all_withdrawn:
            en "The customer has withdrawn from all books of this order. Cancel it: its copies are then for sale again.",
            de "Alle Bücher dieser Bestellung sind widerrufen. Stornieren Sie sie: Die Exemplare sind dann wieder zu verkaufen.";
        despite_withdrawal:
            en "Only if the customer has told you that they want the books after all.",
            de "Nur wenn die Bücher trotz des Widerrufs ausdrücklich gewünscht sind.";
        despite_erasure:
            en "Only if you still have the address, for example on a printed label.",
            de "Nur wenn Sie die Anschrift noch haben, etwa auf einem gedruckten Etikett.";
        erase: en "Erase the customer’s data", de "Kundendaten löschen";
        erase_title(number):
            en "Erase the customer of order {number}?",
            de "Kundendaten der Bestellung {number} löschen?";
        erase_effect:
            en "Name, address and messages are erased on all replicas. An invoice keeps its address. This can’t be undone.",
            de "Name, Anschrift und Nachrichten werden überall gelöscht. Eine Rechnung behält ihre Anschrift. Das lässt sich nicht rückgängig machen.";
        erase_open:
            en "This order is still open. Afterwards it can’t be delivered, and gets no more mail. Its copies stay reserved until you cancel it.",
            de "Diese Bestellung ist noch offen. Danach lässt sie sich nicht liefern und erhält keine E-Mails mehr. Ihre Exemplare bleiben reserviert, bis Sie sie stornieren.";
        erase_yes: en "Yes, erase the data", de "Ja, Daten löschen";
        erase_no: en "Keep the data", de "Daten behalten";
        packing_slip: en "Packing slip", de "Lieferschein";
        address_label: en "Address label", de "Adressetikett";
    }
}

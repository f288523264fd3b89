//! The texts of a customer's request for their data, or for their erasure.

use crate::macros::texts;

texts! {
    desk_person: DeskPersonTexts {
        title: en "Customer data request", de "Datenauskunft";
        query:
            en "Name, email address, phone number, or order or invoice number",
            de "Name, E-Mail-Adresse, Telefon-, Bestell- oder Rechnungsnummer";
        limits:
            en "If an order’s data has been erased, you can only find it by order or invoice number. To find an account or a newsletter subscriber, enter the email address.",
            de "Eine Bestellung mit gelöschten Daten finden Sie nur über die Bestell- oder Rechnungsnummer, ein Konto oder einen Eintrag im Newsletter über die E-Mail-Adresse.";
        find: en "Find their orders", de "Bestellungen suchen";
        none_found: en "No orders match these details.", de "Zu diesen Angaben gibt es keine Bestellung.";
        tick:
            en "Tick this person’s orders. An order with a different email address may belong to someone else with the same name.",
            de "Wählen Sie die Bestellungen dieser Person aus. Eine Bestellung mit anderer E-Mail-Adresse kann zu einer anderen Person gleichen Namens gehören.";
        none_ticked:
            en "Nothing was downloaded or erased. Tick between 1 and 1,000 orders, and try again.",
            de "Es wurde nichts heruntergeladen oder gelöscht. Wählen Sie 1 bis 1.000 Bestellungen aus, und versuchen Sie es noch einmal.";
        too_many:
            en "Too many orders match, so some may be missing here. Search for the full name or the email address.",
            de "Es gibt zu viele Treffer, daher fehlen hier vielleicht Bestellungen. Suchen Sie nach dem vollständigen Namen oder der E-Mail-Adresse.";
        stale:
            en "The latest orders may be missing. Search again later.",
            de "Die neuesten Bestellungen können fehlen. Suchen Sie später noch einmal.";
        download: en "Download their data", de "Daten herunterladen";
        erase: en "Erase their data…", de "Daten löschen …";
        question: en "Erase the customer’s data from these orders?", de "Kundendaten in diesen Bestellungen löschen?";
        still_open(orders):
            en "Not yet completed: {orders}. Without the customer’s data, you can’t deliver, send emails or chase payment. To erase it anyway, tick these orders again.",
            de "Noch nicht abgeschlossen: {orders}. Ohne die Kundendaten können Sie weder liefern noch E-Mails senden oder mahnen. Um die Daten trotzdem zu löschen, wählen Sie diese Bestellungen noch einmal aus.";
        erased(orders):
            en "The customer’s data has been erased from {orders}. Invoices keep their address.",
            de "Die Kundendaten in {orders} wurden gelöscht. Auf Rechnungen bleibt die Anschrift erhalten.";
        others_remain:
            en "The orders below still contain customer data.",
            de "Die Bestellungen unten enthalten noch Kundendaten.";
        also_in(orders):
            en "The same name, email address or phone number will remain in {orders}. To erase it all at once, go back and choose “Customer data request”.",
            de "Name, E-Mail-Adresse oder Telefonnummer stehen weiterhin in {orders}. Um alles auf einmal zu löschen, gehen Sie zurück und wählen Sie „Datenauskunft“.";
        erases_other_parts(orders):
            en "This order was split, so the data will also be erased from {orders}.",
            de "Diese Bestellung wurde geteilt. Die Daten werden deshalb auch in {orders} gelöscht.";
        open_parts(orders):
            en "Not yet completed: {orders}. Without the customer’s data, you can’t deliver, send emails or chase payment.",
            de "Noch nicht abgeschlossen: {orders}. Ohne die Kundendaten können Sie weder liefern noch E-Mails senden oder mahnen.";
        erased_one:
            en "The data has been erased from this order only. Search for the person’s name to find their other orders.",
            de "Die Daten wurden nur in dieser Bestellung gelöscht. Weitere Bestellungen der Person finden Sie über ihren Namen.";

        others_unknown:
            en "The shop can’t check right now whether this person has other orders.",
            de "Ob diese Person weitere Bestellungen hat, lässt sich gerade nicht prüfen.";

        as_json: en "As JSON", de "Als JSON";
        file_title: en "the data we hold about your orders", de "die Daten, die wir zu Ihren Bestellungen speichern";
        file_record_heading:
            en "The complete record, in machine-readable form:",
            de "Der vollständige Datensatz in maschinenlesbarer Form:";

        has_account(email):
            en "{email} has an account in your shop, with a basket, lists and orders.",
            de "{email} hat ein Konto in Ihrem Shop, mit Warenkorb, Listen und Bestellungen.";
        account_unknown:
            en "The shop can’t check right now whether there’s an account for this address. Search again later.",
            de "Ob es zu dieser Adresse ein Konto gibt, lässt sich gerade nicht prüfen. Suchen Sie später noch einmal.";
        download_account: en "Download account data", de "Daten des Kontos herunterladen";
        delete_account: en "Delete the account…", de "Konto löschen …";
        account_question: en "Delete this account?", de "Dieses Konto löschen?";
        account_effect:
            en "The account and its basket will be deleted, the lists that it made emptied, and the customer’s data erased from its orders. Invoices keep their address. This can’t be undone.",
            de "Das Konto und sein Warenkorb werden gelöscht, die selbst angelegten Listen geleert und die Kundendaten aus den Bestellungen entfernt. Auf Rechnungen bleibt die Anschrift erhalten. Das lässt sich nicht rückgängig machen.";
        delete_account_yes: en "Delete the account", de "Konto löschen";
        keep_account: en "Keep the account", de "Konto behalten";
        account_deleted: en "The account has been deleted.", de "Das Konto wurde gelöscht.";
        no_account: en "There’s no account for this address.", de "Zu dieser Adresse gibt es kein Konto.";
        account_needed(order):
            en "Nothing was deleted because order {order} hasn’t been completed yet. Complete or cancel it first.",
            de "Es wurde nichts gelöscht, weil die Bestellung {order} noch nicht abgeschlossen ist. Schließen Sie sie zuerst ab oder stornieren Sie sie.";
    }
}

//! The texts of a customer's request for their data, or for their erasure.

use crate::macros::texts;

texts! {
    desk_person: DeskPersonTexts {
        title: en "A customer’s data request", de "Auskunft und Löschung";
        query:
            en "Name, e-mail address, phone number, or number of an order or invoice",
            de "Name, E-Mail-Adresse, Telefonnummer oder Nummer einer Bestellung oder Rechnung";
        limits:
            en "An order whose data are erased is found only by a number. An account is found by its e-mail address.",
            de "Eine Bestellung mit gelöschten Daten finden Sie nur über eine Nummer. Ein Konto finden Sie über seine E-Mail-Adresse.";
        find: en "Find their orders", de "Bestellungen finden";
        none_found: en "No order has these data.", de "Keine Bestellung hat diese Daten.";
        tick:
            en "Tick the orders of this person. One with another e-mail address may be a namesake’s.",
            de "Kreuzen Sie die Bestellungen dieser Person an. Eine mit anderer E-Mail-Adresse kann jemandem gleichen Namens gehören.";
        none_ticked:
            en "Tick at least one order, and at most 1,000.",
            de "Kreuzen Sie mindestens eine Bestellung an, höchstens 1.000.";
        too_many:
            en "Too many orders match, so some may be missing here. Search for the full name or the e-mail address.",
            de "Es passen zu viele Bestellungen, daher können einige fehlen. Suchen Sie nach dem ganzen Namen oder der E-Mail-Adresse.";
        stale:
            en "The latest orders may be missing. Search again later.",
            de "Die neuesten Bestellungen können fehlen. Suchen Sie später noch einmal.";
        download: en "Download their data", de "Daten herunterladen";
        erase: en "Erase their data…", de "Daten löschen …";
        question: en "Erase the customer’s data in these orders?", de "Kundendaten in diesen Bestellungen löschen?";
        still_open(orders):
            en "Not completed yet: {orders}. Without the data, you can’t deliver, mail or ask for money. So they are erased only if you tick them again.",
            de "Noch nicht abgeschlossen: {orders}. Ohne die Daten können Sie nicht liefern, schreiben oder mahnen. Sie werden nur gelöscht, wenn Sie sie noch einmal ankreuzen.";
        erased(orders):
            en "The customer’s data are erased in {orders}. Invoices keep their address.",
            de "Die Kundendaten in {orders} sind gelöscht. Rechnungen behalten ihre Anschrift.";
        others_remain: en "The orders below still have their data.", de "Die Bestellungen unten haben ihre Daten noch.";
        also_in(orders):
            en "The same name, e-mail address or phone number stays in {orders}. To erase them together, go back and choose “A customer’s data request”.",
            de "Name, E-Mail-Adresse oder Telefonnummer bleiben in {orders}. Um alle zusammen zu löschen, gehen Sie zurück und wählen „Auskunft und Löschung“.";
        erased_one:
            en "The data are erased. That holds for this order only: search for the name to find the person’s others.",
            de "Die Daten sind gelöscht. Das gilt nur für diese Bestellung: Weitere der Person finden Sie über den Namen.";

        others_unknown:
            en "Whether this person has other orders can’t be checked now.",
            de "Ob diese Person weitere Bestellungen hat, lässt sich gerade nicht prüfen.";

        as_json: en "As JSON", de "Als JSON";
        file_headings:
            en ["the data that we store about your orders", "The complete record, for programs:"],
            de ["die Daten, die wir zu Ihren Bestellungen speichern", "Der vollständige Datensatz, für Programme:"];

        has_account(email):
            en "{email} has an account in your shop, with its cart, lists and orders.",
            de "{email} hat ein Konto in Ihrem Shop, mit Warenkorb, Listen und Bestellungen.";
        account_unknown:
            en "Whether this address has an account can’t be checked now. Search again later.",
            de "Ob diese Adresse ein Konto hat, lässt sich gerade nicht prüfen. Suchen Sie später noch einmal.";
        download_account: en "Download the account’s data", de "Daten des Kontos herunterladen";
        delete_account: en "Delete the account…", de "Konto löschen …";
        account_question: en "Delete this account?", de "Dieses Konto löschen?";
        account_effect:
            en "The account and its cart are deleted, its lists are emptied, and the customer’s data are erased in its orders. Invoices keep their address. This can’t be undone.",
            de "Das Konto und sein Warenkorb werden gelöscht, seine Listen geleert und die Kundendaten in seinen Bestellungen gelöscht. Rechnungen behalten ihre Anschrift. Das lässt sich nicht rückgängig machen.";
        delete_account_yes: en "Delete the account", de "Konto löschen";
        keep_account: en "Keep the account", de "Konto behalten";
        account_deleted: en "The account is deleted.", de "Das Konto ist gelöscht.";
        no_account: en "This address has no account.", de "Diese Adresse hat kein Konto.";
        account_needed(order):
            en "Nothing was deleted, because order {order} is not completed yet. Complete or cancel it first.",
            de "Nichts wurde gelöscht, weil Bestellung {order} noch nicht abgeschlossen ist. Schließen Sie sie erst ab oder stornieren Sie sie.";
    }
}

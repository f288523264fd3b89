//! The texts of a customer's request for their data, or for their erasure.

use crate::macros::texts;

texts! {
    desk_person: DeskPersonTexts {
        title: en "A customer’s data request", de "Auskunft und Löschung";
        query:
            en "Name, e-mail address, phone number, or number of an order or invoice",
            de "Name, E-Mail-Adresse, Telefonnummer oder Nummer einer Bestellung oder Rechnung";
        limits:
            en "An order whose data are erased is found only by a number. Customers download or delete an account themselves, on its page.",
            de "Eine Bestellung mit gelöschten Daten finden Sie nur über eine Nummer. Ihr Konto lädt oder löscht die Kundschaft selbst auf dessen Seite.";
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
    }
}

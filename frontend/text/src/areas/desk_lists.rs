//! The texts of the desk's lists of orders, and of its search.

use crate::macros::texts;

texts! {
    desk_lists: DeskListTexts {
        export: en "Export CSV", de "Als CSV exportieren";
        stale:
            en "A part of the shop does not answer: the latest orders may be missing here.",
            de "Ein Teil des Shops antwortet nicht: Die neuesten Bestellungen fehlen hier vielleicht.";
        unknown_list:
            en "This address names no list of orders. Open “Orders” in the menu.",
            de "Diese Adresse nennt keine Liste von Bestellungen. Öffnen Sie „Bestellungen“ im Menü.";

        tabs: en "Filter by state", de "Nach Status filtern";
        all: en "All", de "Alle";
        withdrawals: en "Withdrawals", de "Widerrufe";
        closed: en "Shipped or closed", de "Abgeschlossen";
        not_packed: en "Not packed yet", de "Noch nicht gepackt";
        packed: en "Packed", de "Gepackt";
        delivered: en "Shipped or handed over", de "Versandt oder ausgehändigt";
        refunds: en "Refunds to pay", de "Offene Erstattungen";
        unpaid: en "Unpaid orders", de "Unbezahlte Bestellungen";
        awaited_payments: en "Waiting for payment", de "Wartet auf Zahlung";
        refused_mails: en "Orders with an undelivered mail", de "Bestellungen mit nicht zugestellter E-Mail";
        waiting_mails: en "Mails in the outbox", de "E-Mails im Postausgang";

        any: en "Any", de "Alle";
        any_time: en "Any time", de "Jederzeit";
        today: en "Today", de "Heute";
        last_days(days): en "Last {days} days", de "Letzte {days} Tage";
        open: en "Open", de "Offen";
        apply: en "Apply", de "Anwenden";
        remove_filters: en "Remove filters", de "Filter entfernen";
        with_book(title): en "Only orders with “{title}”", de "Nur Bestellungen mit „{title}“";
        newest_first: en "Newest first", de "Neueste zuerst";
        oldest_first: en "Oldest first", de "Älteste zuerst";
        zone(place): en "{place} time", de "Zeitzone {place}";

        order: en "Order", de "Nr.";
        placed: en "Placed", de "Bestellt";
        customer: en "Customer", de "Kundschaft";
        titles: en "Titles", de "Titel";
        handover: en "Handover", de "Übergabe";
        payment: en "Payment", de "Zahlung";
        state: en "State", de "Status";
        total: en "Total", de "Summe";
        walk_in: en "Walk-in customer", de "Laufkundschaft";
        anonymous: en "No name given", de "Ohne Namen";
        erased: en "Data erased", de "Daten gelöscht";
        unreadable: en "Not readable now", de "Gerade nicht lesbar";
        ring: en "Ring when packed", de "Nach dem Packen anrufen";
        undeliverable: en "No address: cancel it", de "Ohne Anschrift: stornieren";
        has_note: en "With a note", de "Mit Anmerkung";
        has_withdrawal: en "With a withdrawal", de "Mit Widerruf";

        pages: en "Pages", de "Seiten";
        range(first, last, total): en "{first}–{last} of {total}", de "{first}–{last} von {total}";
        orders: en { One: "{n} order", Other: "{n} orders" }, de { One: "{n} Bestellung", Other: "{n} Bestellungen" };
        more_than(orders): en "more than {orders}", de "mehr als {orders}";
        page_of(page, pages): en "Page {page} of {pages}", de "Seite {page} von {pages}";
        newer: en "Newer", de "Neuere";
        older: en "Older", de "Ältere";
        previous: en "Previous", de "Zurück";
        next: en "Next", de "Weiter";

        no_orders:
            en ("No orders yet", "Orders from the shop, the phone and the counter appear here."),
            de ("Noch keine Bestellungen", "Hier erscheinen Bestellungen aus dem Shop, vom Telefon und von der Theke.");
        none_to_pack:
            en ("Nothing to pack", "New orders appear here, the oldest first."),
            de ("Nichts zu packen", "Neue Bestellungen erscheinen hier, die älteste zuerst.");
        none_to_ship:
            en ("Nothing to ship", "Packed deliveries wait here until you mark them as shipped."),
            de ("Nichts zu versenden", "Gepackte Lieferungen warten hier, bis Sie sie als versandt markieren.");
        none_to_collect:
            en ("Nothing waits for collection", "Packed orders wait here until their customers come."),
            de ("Nichts wartet auf Abholung", "Gepackte Bestellungen warten hier, bis sie abgeholt werden.");
        none_waiting:
            en ("No order waits for books", "Orders wait here until all their books have come."),
            de ("Keine Bestellung wartet auf Bücher", "Hier warten Bestellungen, bis alle ihre Bücher da sind.");
        none_on_hold:
            en ("No order is on hold", "Orders that are paid in advance wait here for their money."),
            de ("Keine Bestellung wartet", "Bestellungen mit Vorkasse warten hier auf ihre Zahlung.");
        no_withdrawals:
            en ("No open withdrawals", "An order stays here until you cancel it or its books are back."),
            de ("Keine offenen Widerrufe", "Eine Bestellung bleibt hier, bis sie storniert ist oder die Bücher zurück sind.");
        none_in_list:
            en ("There are no such orders.", "The other tabs have the remaining orders."),
            de ("Es gibt keine solchen Bestellungen.", "Die übrigen Bestellungen stehen in den anderen Reitern.");
        none_match:
            en ("No order matches these filters", "Choose a longer period, or remove the filters."),
            de ("Keine Bestellung passt zu diesen Filtern", "Wählen Sie einen längeren Zeitraum, oder entfernen Sie die Filter.");

        results(text): en "Results for “{text}”", de "Ergebnisse für „{text}“";
        none_found:
            en ("No order found", "Try the beginning of a name, a company, a street or town, an e-mail address, a phone number, a title, or the number of an order, invoice or parcel."),
            de ("Keine Bestellung gefunden", "Versuchen Sie den Anfang eines Namens, eine Firma, Anschrift, E-Mail-Adresse, Telefonnummer, einen Titel oder die Nummer einer Bestellung, Rechnung oder Sendung.");
        numbered(order, number): en "Order {order} has the number {number}", de "Bestellung {order} hat die Nummer {number}";
        books: en "Books", de "Bücher";
        no_books: en "No book found.", de "Kein Buch gefunden.";
        books_unavailable:
            en "Books can't be searched at the moment. Try again in a minute.",
            de "Bücher lassen sich gerade nicht suchen. Versuchen Sie es in einer Minute erneut.";
        enter_book: en "Enter a book with this ISBN", de "Buch mit dieser ISBN erfassen";
        all_books(count): en "All {count} books", de "Alle {count} Bücher";
        shelf(shelf): en "Shelf {shelf}", de "Regal {shelf}";
        for_sale(copies): en "{copies} for sale", de "{copies} verkäuflich";
        sold_out: en "Sold out", de "Ausverkauft";
        archived: en "Archived", de "Archiviert";
    }
}

//! The texts of the desk's lists of orders, and of its search.

use crate::macros::texts;

texts! {
    desk_lists: DeskListTexts {
        export: en "Download CSV", de "CSV herunterladen";
        stale:
            en "Part of the shop isn’t responding, so the latest orders may be missing here.",
            de "Ein Teil des Shops antwortet nicht: Die neuesten Bestellungen fehlen hier vielleicht.";
        unknown_list:
            en "This link doesn’t lead to a list of orders. Choose “Orders” from the menu.",
            de "Dieser Link führt zu keiner Bestellliste. Öffnen Sie „Bestellungen“ im Menü.";

        tabs: en "Filter by status", de "Nach Status filtern";
        all: en "All", de "Alle";
        withdrawals: en "Return requests", de "Widerrufe";
        closed: en "Shipped or closed", de "Abgeschlossen";
        not_packed: en "Not packed yet", de "Noch nicht gepackt";
        packed: en "Packed", de "Gepackt";
        delivered: en "Shipped or collected", de "Versandt oder abgeholt";
        refunds: en "Refunds due", de "Offene Erstattungen";
        unpaid: en "Shipped or collected, unpaid", de "Ausgeliefert, aber unbezahlt";
        awaited_payments: en "Advance payments due", de "Ausstehende Vorauszahlungen";
        refused_mails: en "Orders with an undelivered email", de "Bestellungen mit nicht zugestellter E-Mail";
        waiting_mails: en "Emails in the outbox", de "E-Mails im Postausgang";

        any: en "Any", de "Alle";
        any_time: en "Any time", de "Alle";
        today: en "Today", de "Heute";
        last_days(days): en "Last {days} days", de "Letzte {days} Tage";
        open: en "Payment due", de "Offen";
        apply: en "Apply", de "Anwenden";
        remove_filters: en "Clear filters", de "Filter zurücksetzen";
        with_book(title): en "Only orders with “{title}”", de "Nur Bestellungen mit „{title}“";
        newest_first: en "Newest first", de "Neueste zuerst";
        oldest_first: en "Oldest first", de "Älteste zuerst";
        zone(place): en "{place} time", de "Zeitzone {place}";

        order: en "Order", de "Nr.";
        placed: en "Placed", de "Bestellt";
        customer: en "Customer", de "Kunde";
        titles: en "Titles", de "Titel";
        handover: en "Delivery method", de "Versandart";
        payment: en "Payment", de "Zahlung";
        state: en "Status", de "Status";
        total: en "Total", de "Summe";
        walk_in: en "Walk-in customer", de "Laufkundschaft";
        anonymous: en "No name given", de "Ohne Namen";
        erased: en "Data erased", de "Daten gelöscht";
        unreadable: en "Temporarily unreadable", de "Gerade nicht lesbar";
        ring: en "Call when packed", de "Nach dem Packen anrufen";
        undeliverable: en "No address: cancel the order", de "Ohne Anschrift: stornieren";
        has_note: en "Has a note", de "Mit Anmerkung";
        has_withdrawal: en "Has a return request", de "Mit Widerruf";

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
            en ("No orders yet", "Online and phone orders will appear here."),
            de ("Noch keine Bestellungen", "Hier erscheinen Bestellungen aus dem Shop und per Telefon.");
        none_to_pack:
            en ("Nothing to pack", "New orders appear here, oldest first."),
            de ("Nichts zu packen", "Neue Bestellungen erscheinen hier, die älteste zuerst.");
        none_to_ship:
            en ("Nothing to ship", "Orders packed for delivery stay here until you mark them as shipped."),
            de ("Nichts zu versenden", "Gepackte Sendungen stehen hier, bis Sie sie als versandt markieren.");
        none_to_collect:
            en ("Nothing ready to collect", "Packed orders stay here until they’re collected."),
            de ("Nichts liegt zur Abholung bereit", "Gepackte Bestellungen stehen hier, bis sie abgeholt werden.");
        none_waiting:
            en ("No orders awaiting stock", "Orders stay here until all their books have arrived."),
            de ("Keine Bestellung wartet auf Ware", "Hier stehen Bestellungen, bis alle Bücher dafür eingetroffen sind.");
        none_on_hold:
            en ("No orders awaiting payment", "Orders to be paid in advance stay here until the money arrives."),
            de ("Keine ausstehenden Zahlungen", "Bestellungen mit Vorkasse stehen hier, bis die Zahlung eingeht.");
        no_withdrawals:
            en ("No open return requests", "An order stays here until you cancel it or the books are returned."),
            de ("Keine offenen Widerrufe", "Eine Bestellung bleibt hier, bis sie storniert ist oder die Bücher zurück sind.");
        none_in_list:
            en ("No orders in this list", "You’ll find the rest of your orders in the other tabs."),
            de ("Keine Bestellungen in dieser Liste", "Die übrigen Bestellungen finden Sie in den anderen Reitern.");
        none_match:
            en ("No orders match these filters", "Choose a longer period or clear the filters."),
            de ("Keine Bestellung passt zu diesen Filtern", "Wählen Sie einen längeren Zeitraum oder setzen Sie die Filter zurück.");

        results(text): en "Results for “{text}”", de "Ergebnisse für „{text}“";
        none_found:
            en ("No orders found", "Try the first few letters of a name, or a company, street, town, email address, phone number or book title. You can also search by order, invoice or tracking number."),
            de ("Keine Bestellung gefunden", "Suchen Sie nach dem Anfang eines Namens oder nach Firma, Anschrift, E-Mail-Adresse, Telefonnummer oder Buchtitel. Auch Bestell-, Rechnungs- und Sendungsnummern werden gefunden.");
        numbered(order, number):
            en "Number {number} belongs to order {order}",
            de "Die Nummer {number} gehört zur Bestellung {order}";
        books: en "Books", de "Bücher";
        no_books: en "No books found.", de "Kein Buch gefunden.";
        books_unavailable:
            en "Book search isn’t available at the moment. Try again in a minute.",
            de "Die Buchsuche ist gerade nicht verfügbar. Versuchen Sie es in einer Minute erneut.";
        enter_book: en "Add a book with this ISBN", de "Buch mit dieser ISBN anlegen";
        all_books(count): en "All {count} books", de "Alle {count} Bücher";
        shelf(shelf): en "Shelf {shelf}", de "Regal {shelf}";
        for_sale(copies): en "{copies} for sale", de "{copies} verkäuflich";
        sold_out: en "Out of stock", de "Nicht vorrätig";
        archived: en "Archived", de "Archiviert";
        is_gift: en "gift", de "Geschenk";
        counter_sales: en "Counter sales", de "Ladenverkäufe";
        till_receipt(number): en "Receipt {number}", de "Bon {number}";
    }
}

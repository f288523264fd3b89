//! The texts about suppliers, and of the pages under “To order”.

use crate::macros::texts;

texts! {
    desk_supply: DeskSupplyTexts {
        suppliers: en "Suppliers", de "Lieferanten";
        section:
            en ["Where you order books. The first one is your usual supplier. Customers’ dates follow from these times.", "Save suppliers"],
            de ["Wo Sie Bücher bestellen. Der erste ist Ihr üblicher Lieferant. Die Termine für die Kundschaft folgen aus diesen Zeiten.", "Lieferanten speichern"];
        no_suppliers:
            en "No suppliers. Customers can order only the books that you have.",
            de "Keine Lieferanten. Die Kundschaft kann nur vorrätige Bücher bestellen.";
        add_supplier: en "Add a supplier", de "Lieferanten hinzufügen";
        name: en "Name", de "Name";
        email: en "E-mail for orders", de "E-Mail für Bestellungen";
        cut_off: en "Order by", de "Bestellschluss";
        working_days: en "Working days", de "Arbeitstage";
        invalid_name:
            en "Enter a name of at most 60 characters, without a semicolon, that no other supplier has.",
            de "Geben Sie einen Namen mit höchstens 60 Zeichen ohne Semikolon ein, den kein anderer Lieferant hat.";
        invalid_email:
            en "Enter an e-mail address, or leave the field empty.",
            de "Geben Sie eine E-Mail-Adresse ein, oder lassen Sie das Feld leer.";
        invalid_cut_off:
            en "Enter a time such as 17:00, or leave the field empty.",
            de "Geben Sie eine Uhrzeit wie 17:00 ein, oder lassen Sie das Feld leer.";
        invalid_days:
            en "Enter the working days until a delivery, from 0 to 250.",
            de "Geben Sie die Arbeitstage bis zur Lieferung ein, von 0 bis 250.";

        to_order: en "To order", de "Einkauf";
        to_order_tab: en "To order", de "Zu bestellen";
        badge: en "titles to order", de "Titel zu bestellen";
        on_order: en "On order", de "Bestellt";
        overdue: en "Overdue", de "Überfällig";
        any_supplier: en "Your supplier", de "Ihr Lieferant";
        set_suppliers:
            en "Name your suppliers under Settings to give customers a date.",
            de "Tragen Sie Ihre Lieferanten in den Einstellungen ein, damit die Kundschaft einen Termin erfährt.";
        order_by(time, day): en "Order by {time} for {day}", de "Bis {time} Uhr bestellen für {day}";
        order_for(day): en "Order now for {day}", de "Jetzt bestellen für {day}";
        for_whom: en "For", de "Für";
        at_supplier: en "At the supplier", de "Beim Lieferanten";
        copies: en "Copies", de "Exemplare";
        the_shelf: en "The shelf", de "Das Regal";
        sold_out(copies): en "Sold out, {copies} sold this week", de "Ausverkauft, diese Woche {copies} verkauft";
        more_orders(orders):
            en { One: "and 1 more order", Other: "and {orders} more orders" },
            de { One: "und 1 weitere Bestellung", Other: "und {orders} weitere Bestellungen" };
        not_known: en "Not known", de "Unbekannt";
        price_changed(old, new): en "Ordered at {old}, now {new}", de "Bestellt zu {old}, jetzt {new}";
        nothing_to_order: en "Nothing to order here.", de "Hier ist nichts zu bestellen.";
        add_title: en "Add a title", de "Titel hinzufügen";
        code: en "ISBN or item number", de "ISBN oder Artikelnummer";
        unknown_code(code):
            en "No book that can be reordered has the number “{code}”. Check it, or enter the book first.",
            de "Kein nachbestellbares Buch hat die Nummer „{code}“. Prüfen Sie sie, oder legen Sie das Buch zuerst an.";
        download: en "Download CSV", de "CSV herunterladen";
        write_mail: en "Write e-mail", de "E-Mail schreiben";
        open_mail: en "Open in your mail program", de "Im E-Mail-Programm öffnen";
        mail_hint:
            en "Send this text to your supplier, and then mark the titles as ordered.",
            de "Senden Sie diesen Text an Ihren Lieferanten, und markieren Sie die Titel dann als bestellt.";
        mail_subject(shop): en "Order from {shop}", de "Bestellung von {shop}";
        mail_opening: en "Please send us these books:", de "Bitte liefern Sie uns diese Bücher:";
        mark_ordered: en "Mark as ordered", de "Als bestellt markieren";
        tick_first: en "Tick at least one title.", de "Kreuzen Sie mindestens einen Titel an.";
        invalid_copies(title):
            en "Enter 1 to 9999 copies for “{title}”, or untick it.",
            de "Geben Sie für „{title}“ 1 bis 9999 Exemplare ein, oder entfernen Sie das Kreuz.";
        too_many_lines(most):
            en "At most {most} lines can be on order. Remove those under “On order” that will not come.",
            de "Höchstens {most} Zeilen können bestellt sein. Entfernen Sie unter „Bestellt“, was nicht mehr kommt.";
        marked(sum): en "Marked as ordered: {sum}.", de "Als bestellt markiert: {sum}.";
        waiting_file: en "All waiting lines as CSV", de "Alle wartenden Positionen als CSV";

        supplier: en "Supplier", de "Lieferant";
        ordered_on: en "Ordered on", de "Bestellt am";
        nothing_on_order: en "Nothing is on order.", de "Es ist nichts bestellt.";
        not_coming: en "Not coming", de "Kommt nicht";
        on_order_hint:
            en "Scanning a delivery takes its copies off this list. A title that is not coming goes back to “To order” if a customer waits for it.",
            de "Der Wareneingang nimmt gelieferte Exemplare von dieser Liste. Ein Titel, der nicht kommt, steht wieder unter „Zu bestellen“, wenn jemand darauf wartet.";
        nothing_overdue: en "Nothing is overdue.", de "Nichts ist überfällig.";
        overdue_since(day): en "Overdue since {day}:", de "Überfällig seit {day}:";
        more_overdue(titles):
            en { One: "1 more title is overdue", Other: "{titles} more titles are overdue" },
            de { One: "1 weiterer Titel ist überfällig", Other: "{titles} weitere Titel sind überfällig" };

        new_date: en "New date", de "Neuer Termin";
        other_supplier: en "Other supplier", de "Anderer Lieferant";
        unobtainable: en "Can’t be had", de "Nicht lieferbar";
        customer_cancels: en "Customer cancels", de "Kundschaft storniert";
        date_hint:
            en "Leave the day empty for “No date yet”. The ticked customers get a mail, at most one a week.",
            de "Lassen Sie den Tag leer für „Noch kein Termin“. Die angekreuzte Kundschaft bekommt eine E-Mail, höchstens eine pro Woche.";
        supplier_hint:
            en "The title goes back to “To order”, under this supplier. If it is on order, cancel it with the former one yourself.",
            de "Der Titel steht wieder unter „Zu bestellen“, bei diesem Lieferanten. Ist er schon bestellt, stornieren Sie ihn beim bisherigen selbst.";
        unobtainable_hint:
            en "The missing copies of the ticked orders are cancelled, and the customers get a mail. The storefront stops offering the title. The rest of each order keeps its delivery price. This can’t be undone.",
            de "Die fehlenden Exemplare der angekreuzten Bestellungen werden storniert, und die Kundschaft bekommt eine E-Mail. Der Shop bietet den Titel nicht mehr an. Der Rest jeder Bestellung behält seine Versandkosten. Das lässt sich nicht rückgängig machen.";
        cancel_hint:
            en "The missing copies of the ticked orders are cancelled at the customer’s wish. A smaller order can lose its free delivery. This can’t be undone.",
            de "Die fehlenden Exemplare der angekreuzten Bestellungen werden auf Wunsch der Kundschaft storniert. Eine kleinere Bestellung kann die kostenlose Lieferung verlieren. Das lässt sich nicht rückgängig machen.";
        expected_by: en "Expected by", de "Erwartet bis";
        save_date: en "Save the date", de "Termin speichern";
        move_title: en "Move the title", de "Titel verschieben";
        cancel_copies: en "Cancel the missing copies", de "Fehlende Exemplare stornieren";
        waiting_orders: en "Orders that wait for it", de "Bestellungen, die darauf warten";
        nobody_waits: en "No order waits for this title.", de "Keine Bestellung wartet auf diesen Titel.";
        tick_order:
            en "Tick at least one order that still waits.",
            de "Kreuzen Sie mindestens eine Bestellung an, die noch wartet.";
        invalid_day:
            en "Enter today or a later day, at most five years ahead.",
            de "Geben Sie heute oder einen späteren Tag ein, höchstens fünf Jahre im Voraus.";
        changed(orders): en "Saved for {orders}.", de "Gespeichert für {orders}.";
        not_changed(order, reason): en "Not saved for {order}: {reason}", de "Nicht gespeichert für {order}: {reason}";
        ring(orders):
            en "No mail goes out for {orders}, so please ring.",
            de "Für {orders} geht keine E-Mail hinaus. Bitte rufen Sie an.";

        ordering: en "Ordering", de "Bestellen";
        expected: en "Supplier expects it on", de "Beim Lieferanten erwartet am";
        on_sale: en "First day of sale", de "Erstverkaufstag";
        supply_hint:
            en "With a supplier, customers can order the book when you have no copy.",
            de "Mit einem Lieferanten kann die Kundschaft das Buch bestellen, wenn Sie keines haben.";
        expected_hint:
            en "Only while the supplier has no copies. Customers see the month.",
            de "Nur solange der Lieferant keine Exemplare hat. Die Kundschaft sieht den Monat.";
        on_sale_hint:
            en "Until then the book can only be preordered, also at the counter.",
            de "Bis dahin lässt sich das Buch nur vorbestellen, auch im Laden.";
        no_day:
            en "Enter a day such as 2027-03-02, or leave the field empty.",
            de "Geben Sie einen Tag wie 2.3.2027 ein, oder lassen Sie das Feld leer.";
        available: en "Available", de "Lieferbar";

        list_of(day): en "availability as of {day}", de "Lieferbarkeit vom {day}";
        list_outdated(supplier, day):
            en "The last list of {supplier} is from {day}. Customers can’t order its titles until a new one is imported.",
            de "Die letzte Liste von {supplier} ist vom {day}. Die Kundschaft kann ihre Titel erst wieder bestellen, wenn eine neue importiert ist.";

        moved_to(supplier):
            en "The title is now to be ordered from {supplier}. Give its customers the new date.",
            de "Der Titel ist jetzt bei {supplier} zu bestellen. Nennen Sie der Kundschaft den neuen Termin.";
    }
}

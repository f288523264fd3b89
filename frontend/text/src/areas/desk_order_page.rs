//! The texts of the desk's page of an order: its steps, its next action, its cards and its history.

use crate::macros::texts;

texts! {
    desk_order_page: DeskOrderPageTexts {
        path: en "You are here", de "Sie sind hier";
        cancel: en "Cancel order…", de "Stornieren…";
        progress: en "State and next step", de "Status und nächster Schritt";
        today(time): en "Today, {time}", de "Heute, {time}";
        when_and_who(when, name): en "{when}, by {name}", de "{when}, von {name}";
        by_customer(when): en "{when}, by the customer", de "{when}, von der Kundschaft";
        sold_at_counter: en "Sold at the counter", de "Im Laden verkauft";
        paid_in_advance: en "Paid in advance", de "Im Voraus bezahlt";
        to_pack: en "To be packed", de "Zu packen";
        to_ship: en "To be shipped", de "Zu versenden";
        to_collect: en "Waiting to be collected", de "Wartet auf Abholung";
        told(when): en "Customer told: {when}", de "Benachrichtigt: {when}";
        reminded(when): en "Customer reminded: {when}", de "Erinnert: {when}";
        shipped: en "Shipped", de "Versandt";
        handed_over: en "Handed over", de "Ausgehändigt";
        handed_over_and_paid: en "Handed over and paid", de "Ausgehändigt und bezahlt";

        pack_hint(copies):
            en { One: "Take one copy from the shelf.", Other: "Take {copies} copies from the shelf." },
            de { One: "Nehmen Sie ein Exemplar aus dem Regal.", Other: "Nehmen Sie {copies} Exemplare aus dem Regal." };
        nothing_to_take: en "Take no money now.", de "Jetzt ist nichts zu kassieren.";
        ring(phone):
            en "The customer has no e-mail address. Ring {phone} when the order is ready.",
            de "Die Kundschaft hat keine E-Mail-Adresse. Rufen Sie {phone} an, wenn die Bestellung bereit ist.";
        open_amount: en "Open amount", de "Offener Betrag";
        take_back(title):
            en "The customer has withdrawn from “{title}”. Record the copies when they are back.",
            de "„{title}“ ist widerrufen. Speichern Sie die Exemplare, wenn sie zurück sind.";
        complete: en "Nothing is left to do.", de "Es ist nichts mehr zu tun.";
        paid_at_till:
            en "Your till took the money. This order has no payment and no invoice.",
            de "Bezahlt wurde an Ihrer Kasse. Diese Bestellung hat keine Zahlung und keine Rechnung.";

        carrier: en "Carrier", de "Paketdienst";
        tracking_number: en "Tracking number or link", de "Sendungsnummer oder Link";
        tracking_hint:
            en "Optional. Scanning the label here ships the order.",
            de "Freiwillig. Wenn Sie hier das Etikett scannen, gilt die Bestellung als versandt.";
        tracking: en "Tracking", de "Sendungsverfolgung";
        tracking_link: en "Link, if the carrier is not in the list", de "Link, wenn der Paketdienst nicht in der Liste steht";
        add_tracking: en "Add a tracking number", de "Sendungsnummer nachtragen";
        correct_tracking: en "Correct the tracking", de "Sendungsverfolgung korrigieren";
        save_tracking: en "Save the tracking", de "Sendungsverfolgung speichern";
        late_tracking_hint:
            en "If the shop sends mail, the customer gets the new number. Empty fields remove it.",
            de "Wenn der Shop E-Mails versendet, erhält die Kundschaft die neue Nummer. Leere Felder entfernen sie.";
        tracking_removed: en "Tracking removed", de "Sendungsverfolgung entfernt";

        items: en "Items", de "Artikel";
        title: en "Title", de "Titel";
        tax: en "Tax", de "Steuer";
        price: en "Price", de "Preis";
        quantity: en "Quantity", de "Menge";
        percent(rate): en "{rate}\u{a0}%", de "{rate}\u{a0}%";
        shelf(name): en "Shelf {name}", de "Regal {name}";

        edit: en "Edit", de "Ändern";
        note: en "Customer’s note", de "Nachricht der Kundschaft";
        anonymous(number):
            en "No name was given. The order is collected by its number, {number}.",
            de "Es wurde kein Name angegeben. Die Bestellung wird mit ihrer Nummer {number} abgeholt.";
        other_orders(orders):
            en { One: "1 other order", Other: "{orders} other orders" },
            de { One: "1 weitere Bestellung", Other: "{orders} weitere Bestellungen" };
        documents: en "Documents", de "Belege";
        pdf: en "PDF", de "PDF";
        more: en "More actions", de "Weitere Aktionen";
        unpaid_handover_hint:
            en "Without recording a payment. The amount stays open.",
            de "Ohne eine Zahlung einzutragen. Der Betrag bleibt offen.";

        zone(name): en "Time zone: {name}", de "Zeitzone: {name}";
        to(address): en "To {address}", de "An {address}";
        with(documents): en "With {documents}", de "Mit {documents}";
        issued(document): en "{document} issued", de "{document} ausgestellt";
        send_again: en "Send again", de "Erneut senden";
        sent_again(subject): en "Mail sent again: {subject}", de "E-Mail erneut versandt: {subject}";
        shop_mail_sent(subject): en "Mail to the shop: {subject}", de "E-Mail an den Laden: {subject}";
        shop_mail_refused(subject):
            en "Mail to the shop refused: {subject}",
            de "E-Mail an den Laden abgewiesen: {subject}";

        notes: en "Notes", de "Notizen";
        new_note: en "New note", de "Neue Notiz";
        note_hint:
            en "For your colleagues, such as “Rang, left a message”. It is erased with the customer’s data, and is part of them if the customer asks for a copy.",
            de "Für das Team, etwa „Angerufen, Nachricht hinterlassen“. Sie wird mit den Kundendaten gelöscht und gehört dazu, wenn die Kundschaft Auskunft verlangt.";
        save_note: en "Save the note", de "Notiz speichern";
        note_saved: en "The note is saved.", de "Die Notiz ist gespeichert.";
        note_removed:
            en "The note is removed. If that was a slip, save it again under “Notes”.",
            de "Die Notiz ist entfernt. War das ein Versehen, speichern Sie sie unter „Notizen“ noch einmal.";
        note_unreadable: en "This note can’t be read at the moment.", de "Diese Notiz lässt sich gerade nicht lesen.";
        invalid_note(limit): en "A note has 1 to {limit} characters.", de "Eine Notiz hat 1 bis {limit} Zeichen.";

        conflicts: en "Entered twice, counted once", de "Zweimal eingegeben, einmal gezählt";
        conflict(entry):
            en "Two entries were saved while a part of the shop was down, and only one of them counts. The later one is “{entry}”. If both were meant, check the books and the money of this order, and enter what is missing.",
            de "Während ein Teil des Shops ausgefallen war, wurden zwei Einträge gespeichert, und nur einer davon zählt. Der spätere ist „{entry}“. Waren beide gemeint, prüfen Sie Bücher und Geld dieser Bestellung und tragen Sie nach, was fehlt.";
        conflict_checked: en "I have checked this", de "Ich habe das geprüft";
        conflicts_checked: en "Double entries checked", de "Doppelte Einträge geprüft";
    }
}

//! The texts of the desk's page of an order: its steps, its next action, its cards and its history.

use crate::macros::texts;

texts! {
    desk_order_page: DeskOrderPageTexts {
        path: en "You are here", de "Sie sind hier";
        cancel: en "Cancel order…", de "Stornieren…";
        progress: en "Status and next step", de "Status und nächster Schritt";
        today(time): en "Today, {time}", de "Heute, {time}";
        when_and_who(when, name): en "{when}, by {name}", de "{when}, von {name}";
        by_customer(when): en "{when}, by the customer", de "{when}, vom Kunden";
        sold_at_counter: en "Sold at the counter", de "Im Laden verkauft";
        paid_in_advance: en "Paid in advance", de "Im Voraus bezahlt";
        to_pack: en "To pack", de "Zu packen";
        to_ship: en "To ship", de "Zu versenden";
        to_collect: en "Ready to collect", de "Abholbereit";
        told(when): en "Customer notified: {when}", de "Benachrichtigt: {when}";
        reminded(when): en "Customer reminded: {when}", de "Erinnert: {when}";
        shipped: en "Shipped", de "Versandt";
        handed_over: en "Collected", de "Abgeholt";
        handed_over_and_paid: en "Collected and paid", de "Abgeholt und bezahlt";

        pack_hint(copies):
            en { One: "Take one book from the shelf.", Other: "Take {copies} books from the shelves." },
            de { One: "Holen Sie ein Buch aus dem Regal.", Other: "Holen Sie {copies} Bücher aus dem Regal." };
        nothing_to_take: en "There’s no payment to take now.", de "Jetzt ist nichts zu kassieren.";
        ring(phone):
            en "The customer has no email address. Call {phone} when the order is ready.",
            de "Es ist keine E-Mail-Adresse hinterlegt. Rufen Sie unter {phone} an, sobald die Bestellung bereitliegt.";
        open_amount: en "Amount due", de "Offener Betrag";
        take_back(title):
            en "The customer wants to return “{title}”. Record the return when the copies come back.",
            de "„{title}“ wurde widerrufen. Erfassen Sie die Rückgabe, sobald die Exemplare zurück sind.";
        complete: en "Nothing left to do.", de "Es ist nichts mehr zu tun.";
        paid_at_till:
            en "This sale was paid for at your till, so there’s no payment or invoice here.",
            de "Bezahlt wurde an Ihrer Kasse. Deshalb gibt es hier weder eine Zahlung noch eine Rechnung.";

        carrier: en "Carrier", de "Paketdienst";
        tracking_number: en "Tracking number or link", de "Sendungsnummer oder Link";
        tracking_hint:
            en "Optional. Scanning the label into this field marks the order as shipped.",
            de "Optional. Wenn Sie hier das Etikett scannen, wird die Bestellung als versandt markiert.";
        tracking: en "Tracking", de "Sendungsverfolgung";
        tracking_link:
            en "Tracking link, if the carrier isn’t listed",
            de "Link, falls der Paketdienst nicht in der Liste steht";
        add_tracking: en "Add a tracking number", de "Sendungsnummer nachtragen";
        correct_tracking: en "Edit tracking details", de "Sendungsdaten bearbeiten";
        save_tracking: en "Save tracking details", de "Sendungsdaten speichern";
        late_tracking_hint:
            en "If email is set up, the customer will be sent the new number. To remove the tracking details, clear the fields.",
            de "Wenn der Shop E-Mails versendet, erhält der Kunde die neue Nummer. Um die Sendungsdaten zu entfernen, leeren Sie die Felder.";
        tracking_removed: en "Tracking details removed", de "Sendungsdaten entfernt";

        items: en "Items", de "Artikel";
        title: en "Title", de "Titel";
        tax: en "Tax", de "Steuer";
        price: en "Price", de "Preis";
        quantity: en "Quantity", de "Menge";
        percent(rate): en "{rate}%", de "{rate}\u{a0}%";
        shelf(name): en "Shelf {name}", de "Regal {name}";

        edit: en "Edit", de "Ändern";
        note: en "Customer’s note", de "Anmerkung zur Bestellung";
        anonymous(number):
            en "No name was given. The customer will quote order number {number} to collect it.",
            de "Es wurde kein Name angegeben. Zur Abholung nennt der Kunde die Bestellnummer {number}.";
        other_orders(orders):
            en { One: "1 other order", Other: "{orders} other orders" },
            de { One: "1 weitere Bestellung", Other: "{orders} weitere Bestellungen" };
        documents: en "Documents", de "Belege";
        pdf: en "PDF", de "PDF";
        more: en "More actions", de "Weitere Aktionen";
        unpaid_handover_hint:
            en "No payment will be recorded, so the amount will still be due.",
            de "Es wird keine Zahlung erfasst. Der Betrag bleibt offen.";

        to(address): en "To {address}", de "An {address}";
        with(documents): en "Attached: {documents}", de "Anhang: {documents}";
        issued(document): en "{document} issued", de "{document} ausgestellt";
        send_again: en "Send again", de "Erneut senden";
        sent_again(subject): en "Email resent: {subject}", de "E-Mail erneut versandt: {subject}";
        shop_mail_sent(subject): en "Email sent to the shop: {subject}", de "E-Mail an den Laden: {subject}";
        shop_mail_refused(subject):
            en "Email to the shop rejected: {subject}",
            de "E-Mail an den Laden abgewiesen: {subject}";

        notes: en "Notes", de "Notizen";
        new_note: en "New note", de "Neue Notiz";
        note_hint:
            en "For staff, for example “Called, left a message”. Notes are erased along with the customer’s data, and are included if the customer asks for a copy of their data.",
            de "Für das Team, etwa „Angerufen, Nachricht hinterlassen“. Notizen werden mit den Kundendaten gelöscht und sind in einer Datenauskunft enthalten.";
        save_note: en "Save the note", de "Notiz speichern";
        note_saved: en "The note has been saved.", de "Die Notiz wurde gespeichert.";
        note_removed:
            en "The note has been removed. If that was a mistake, save it again under “Notes”.",
            de "Die Notiz wurde entfernt. War das ein Versehen, speichern Sie sie unter „Notizen“ noch einmal.";
        note_unreadable: en "This note can’t be read at the moment.", de "Diese Notiz lässt sich gerade nicht lesen.";
        invalid_note(limit):
            en "A note must be between 1 and {limit} characters long.",
            de "Eine Notiz muss 1 bis {limit} Zeichen lang sein.";

        conflicts: en "Entered twice, counted once", de "Zweimal eingegeben, einmal gezählt";
        conflict(entry):
            en "Two entries were saved while part of the shop was down, and only one of them counts. The later one is “{entry}”. If both were intended, check this order’s books and payments, and record anything that’s missing.",
            de "Während ein Teil des Shops ausgefallen war, wurden zwei Einträge gespeichert, und nur einer davon zählt. Der spätere ist „{entry}“. Waren beide beabsichtigt, prüfen Sie die Bücher und Zahlungen dieser Bestellung und tragen Sie nach, was fehlt.";
        other_basket(books):
            en "While part of the shop was down, this order was also placed with other books: {books}. Only the books on this page count. Ask the customer whether they want the others too, and count the stock of all these titles.",
            de "Während ein Teil des Shops ausgefallen war, wurde diese Bestellung auch mit anderen Büchern aufgegeben: {books}. Es zählen nur die Bücher auf dieser Seite. Fragen Sie nach, ob auch die anderen gewünscht sind, und zählen Sie den Bestand all dieser Titel.";
        item_number(id): en "item number {id}", de "Artikelnummer {id}";
        other_customer:
            en "While part of the shop was down, other software placed this order twice. Only the customer on this page has an order. Check in that software whether the second one was for someone else.",
            de "Während ein Teil des Shops ausgefallen war, hat eine andere Software diese Bestellung zweimal aufgegeben. Bestellt hat nur die Person auf dieser Seite. Prüfen Sie in der Software, ob die zweite Bestellung für jemand anderen war.";
        other_total(amount):
            en "While part of the shop was down, this order was also confirmed with a total of {amount}. Only the total on this page counts. Check the discount, and what the customer has actually paid or had refunded, including at Stripe.",
            de "Während ein Teil des Shops ausgefallen war, wurde diese Bestellung auch mit einem Gesamtbetrag von {amount} bestätigt. Es zählt nur der Betrag auf dieser Seite. Prüfen Sie den Rabatt und was tatsächlich bezahlt oder erstattet wurde, auch bei Stripe.";
        packed_and_cancelled(title):
            en "While part of the shop was down, copies of “{title}” were both packed and cancelled, so they may be missing from your stock. Take them out of the parcel if it’s still here, and count this title.",
            de "Während ein Teil des Shops ausgefallen war, wurden Exemplare von „{title}“ sowohl gepackt als auch storniert. Sie können deshalb im Bestand fehlen. Nehmen Sie sie aus dem Paket, falls es noch da ist, und zählen Sie diesen Titel.";
        shipped_and_cancelled:
            en "While part of the shop was down, this order was cancelled, but it was also sent or collected. Check whether the customer has the books and has paid for them.",
            de "Während ein Teil des Shops ausgefallen war, wurde diese Bestellung storniert, aber auch versandt oder abgeholt. Prüfen Sie, ob die Bücher übergeben und bezahlt wurden.";
        shipped_twice:
            en "While part of the shop was down, this order was sent or collected twice, but charged only once. Check whether the customer got the books twice, and count these titles.",
            de "Während ein Teil des Shops ausgefallen war, wurde diese Bestellung zweimal versandt oder abgeholt, aber nur einmal berechnet. Prüfen Sie, ob die Bücher doppelt übergeben wurden, und zählen Sie diese Titel.";
        conflict_checked: en "I’ve checked this", de "Ich habe das geprüft";
        conflicts_checked: en "Duplicate entries checked", de "Doppelte Einträge geprüft";
    }
}

//! The texts of the checkout.

use crate::macros::texts;

texts! {
    checkout: CheckoutTexts {
        title: en "Checkout", de "Kasse";
        cart_changed:
            en "Your cart has changed: nothing was bought",
            de "Ihr Warenkorb hat sich geändert: Es wurde nichts gekauft";
        lines_changed:
            en "Books were added or removed since you opened this page.",
            de "Seit Sie diese Seite geöffnet haben, sind Bücher dazugekommen oder entfernt worden.";
        price_changed:
            en "The price has changed: nothing was bought",
            de "Der Preis hat sich geändert: Es wurde nichts gekauft";
        previous_total(before): en "Your cart cost {before}", de "Ihr Warenkorb kostete {before}";
        previous_price(title, before): en "“{title}” cost {before}", de "„{title}“ kostete {before}";
        when_last_seen_and_now(now):
            en "when you last looked, and costs {now} now.",
            de "bei Ihrem letzten Blick und kostet jetzt {now}.";
        when_last_seen: en "when you last looked.", de "bei Ihrem letzten Blick.";
        not_enough_copies:
            en { One: "Not enough copies of one book", Other: "Not enough copies of {n} books" },
            de { One: "Von einem Buch ist zu wenig da", Other: "Von {n} Büchern ist zu wenig da" };
        not_enough_copies_refused:
            en {
                One: "Not enough copies of one book: nothing was bought",
                Other: "Not enough copies of {n} books: nothing was bought",
            },
            de {
                One: "Von einem Buch ist zu wenig da: Es wurde nichts gekauft",
                Other: "Von {n} Büchern ist zu wenig da: Es wurde nichts gekauft",
            };
        order_anyway: en "Order anyway", de "Trotzdem bestellen";
        place_order: en "Order and pay", de "Zahlungspflichtig bestellen";
        orders_once:
            en "Pressing twice or reloading still places only one order. Either all books are ordered, or none and we tell you why.",
            de "Auch wenn Sie doppelt drücken oder neu laden, wird nur einmal bestellt. Sie bekommen alle Bücher, oder keines und den Grund.";
        sign_in_hint:
            en [
                "You don’t need an account. If you have one, ",
                "sign in",
                " to save the order there; your cart comes along.",
            ],
            de [
                "Sie brauchen kein Konto. Wenn Sie eines haben, ",
                "melden Sie sich an",
                ", dann steht die Bestellung dort; Ihr Warenkorb kommt mit.",
            ];
        details: en "Your details", de "Ihre Angaben";
        name: en "Name", de "Name";
        email_hint:
            en "For questions about your order. With it and the order number, you can find your order on any device.",
            de "Für Fragen zu Ihrer Bestellung. Mit ihr und der Bestellnummer finden Sie die Bestellung auf jedem Gerät wieder.";
        phone: en "Phone (optional)", de "Telefon (freiwillig)";
        handover: en "Collection or delivery", de "Abholung oder Lieferung";
        collect: en "Collect in the shop", de "Im Laden abholen";
        deliver: en "Delivery to your address", de "Lieferung an Ihre Adresse";
        street: en "Street and number", de "Straße und Hausnummer";
        postal_code: en "Postal code", de "Postleitzahl";
        city: en "Town", de "Ort";
        country: en "Country", de "Land";
        country_with_total(country, price, total):
            en "{country}: delivery {price}, total {total}",
            de "{country}: Lieferung {price}, Summe {total}";
        country_with_price(country, price): en "{country}: delivery {price}", de "{country}: Lieferung {price}";
        payment: en "Payment", de "Bezahlung";
        optional_fields: en "Company, note or gift message", de "Firma, Anmerkung oder Geschenktext";
        company: en "Company", de "Firma";
        vat_number: en "VAT number", de "USt-IdNr.";
        note: en "Note for the shop", de "Anmerkung für den Laden";
        gift_message: en "Message that comes with a gift", de "Text, der einem Geschenk beiliegt";
        field_missing(field): en "{field}: please fill this in.", de "{field}: Bitte füllen Sie das aus.";
        field_too_long(field): en "{field}: this text is too long.", de "{field}: Dieser Text ist zu lang.";
        no_delivery: en "We do not deliver to this country.", de "In dieses Land liefern wir nicht.";
        delivery_price_changed:
            en "The price of a delivery has changed: nothing was bought. Please check the new total.",
            de "Der Preis einer Lieferung hat sich geändert: Es wurde nichts gekauft. Bitte prüfen Sie die neue Summe.";
    }
}

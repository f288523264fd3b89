//! The texts of the cart, and of the lines that it shares with the checkout.

use crate::macros::texts;

texts! {
    cart: CartTexts {
        not_changed: en "Your cart was not changed", de "Ihr Warenkorb wurde nicht geändert";
        undo: en "Undo", de "Rückgängig machen";
        continue_shopping: en "Continue shopping", de "Weiter einkaufen";
        empty:
            en "Your cart is empty. Choose “Add to cart” on any book that is in stock; we keep your cart for you.",
            de "Ihr Warenkorb ist leer. Wählen Sie bei einem vorrätigen Buch „In den Warenkorb“; wir heben den Warenkorb für Sie auf.";
        emptied:
            en "No new order was placed: your cart was already ordered or emptied, perhaps in another window. Please look at “Your orders”.",
            de "Es gibt keine neue Bestellung: Ihr Warenkorb war schon bestellt oder geleert, vielleicht in einem anderen Fenster. Bitte sehen Sie unter „Ihre Bestellungen“ nach.";
        changed_since_added:
            en "Changed since you added these books:",
            de "Geändert, seit Sie diese Bücher hineingelegt haben:";
        new_price:
            en "The price of a book. You pay today’s price.",
            de "Der Preis eines Buches. Sie zahlen den Preis von heute.";
        checkout: en "Checkout", de "Zur Kasse";
        keep_browsing: en "Keep browsing", de "Weiter umsehen";
        not_reserved:
            en "Books in your cart are not reserved. If one is sold to someone else, we tell you here before you pay.",
            de "Bücher im Warenkorb sind nicht reserviert. Wird eines an jemand anderen verkauft, erfahren Sie es hier, bevor Sie zahlen.";
        added: en "Added to your cart.", de "In Ihren Warenkorb gelegt.";
        removed: en "Removed from your cart.", de "Aus Ihrem Warenkorb entfernt.";
        quantity_changed: en "The quantity was changed.", de "Die Anzahl wurde geändert.";
        restore_quantity(copies): en "Change back to {copies}", de "Zurück auf {copies}";
        merged:
            en "You are signed in. The books you added as a guest are now in your account’s cart.",
            de "Sie sind angemeldet. Die Bücher, die Sie als Gast ausgewählt hatten, liegen jetzt im Warenkorb Ihres Kontos.";
        merged_quantities(here, there, both):
            en "You had {here} here and {there} in your account: {both} now.",
            de "Sie hatten hier {here} und in Ihrem Konto {there}: Jetzt sind es {both}.";
        not_in_cart: en "It is not in your cart any more.", de "Es liegt nicht mehr in Ihrem Warenkorb.";
        just_sold_out: en "The last copy was just sold.", de "Das letzte Exemplar wurde gerade verkauft.";
        full:
            en "A cart holds at most 100 different books, and at most 100 of one book.",
            de "In einen Warenkorb passen höchstens 100 verschiedene Bücher, und höchstens 100 von einem Buch.";
        invalid_quantity:
            en "Nothing was changed. Enter a whole number from 1 to 100, or remove the book.",
            de "Es wurde nichts geändert. Geben Sie eine ganze Zahl von 1 bis 100 ein, oder entfernen Sie das Buch.";
        unknown_price: en "The price is not available right now.", de "Der Preis ist gerade nicht verfügbar.";
        unit_price(price): en "{price} each", de "je {price}";
        previous_price(price): en "{price} when you added it", de "{price}, als Sie es hineinlegten";
        take_instead(copies): en "Take {copies} instead", de "Stattdessen {copies} nehmen";
        update: en "Update", de "Ändern";
        total:
            en { One: "Total for {n} copy", Other: "Total for {n} copies" },
            de { One: "Summe für {n} Exemplar", Other: "Summe für {n} Exemplare" };
        unknown_total: en "not known right now", de "gerade nicht bekannt";
        delivery_free_from(country, price, total):
            en "Delivery to {country}: {price}, free from {total}. Collection in the shop is free.",
            de "Lieferung nach {country}: {price}, ab {total} frei. Abholung im Laden ist frei.";
        delivery(country, price):
            en "Delivery to {country}: {price}. Collection in the shop is free.",
            de "Lieferung nach {country}: {price}. Abholung im Laden ist frei.";
        no_longer_sold: en "We no longer sell this book.", de "Dieses Buch führen wir nicht mehr.";
        sold_out: en "Sold out.", de "Ausverkauft.";
        not_enough_copies(left, requested):
            en "Only {left} left, and {requested} are in your cart.",
            de "Nur noch {left} da, und {requested} liegen in Ihrem Warenkorb.";
        max_copies(most):
            en "One order takes at most {most} copies of a book.",
            de "In eine Bestellung passen höchstens {most} Exemplare eines Buches.";
    }
}

//! The texts of the mails that the shop itself gets about orders and requests for books.

use crate::macros::texts;

texts! {
    shop_mails: ShopMailTexts {
        book_request_subject(book): en "Book request: {book}", de "Buchanfrage: {book}";
        book_request_text:
            en "A customer couldn’t find this book in the online shop and would like to know if you can get it.",
            de "Über den Onlineshop kam die Anfrage, ob Sie dieses Buch besorgen können. Es war dort nicht zu finden.";
        requested_book: en "Book", de "Buch";
        reply: en "Email the customer", de "Antworten";
        placed_subject: en "New order", de "Neue Bestellung";
        placed_text: en "A new order has come in.", de "Eine neue Bestellung ist eingegangen.";
        cancelled_subject: en "Cancelled by the customer", de "Auf Kundenwunsch storniert";
        cancelled_text:
            en "The customer has cancelled this order. The books are back on sale.",
            de "Diese Bestellung wurde auf Kundenwunsch storniert. Die Exemplare stehen wieder zum Verkauf.";
        changed_subject: en "Partly cancelled by the customer", de "Auf Kundenwunsch teilweise storniert";
        changed_text:
            en "The customer has cancelled part of this order. The remaining books are listed below.",
            de "Ein Teil dieser Bestellung wurde auf Kundenwunsch storniert. Die übrigen Bücher finden Sie unten.";
        withdrawn_subject: en "New return request", de "Neuer Widerruf";
        withdrawn_text:
            en "The customer has sent a return request for these books.",
            de "Für diese Bücher ist ein Widerruf eingegangen.";
        desk_link: en "Open the order at the desk", de "Bestellung in der Verwaltung öffnen";
    }
}

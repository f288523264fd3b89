//! The texts of the mails that the shop itself gets about orders and requests for books.

use crate::macros::texts;

texts! {
    shop_mails: ShopMailTexts {
        book_request_subject(book): en "Book request: {book}", de "Buchanfrage: {book}";
        book_request_text:
            en "A customer couldn’t find this book in the online shop, and asks whether you can get it.",
            de "Dieses Buch war im Onlineshop nicht zu finden. Sie werden gefragt, ob Sie es besorgen können.";
        requested_book: en "Book", de "Buch";
        reply: en "Write to the customer", de "Antworten";
        placed_subject: en "New order", de "Neue Bestellung";
        placed_text: en "A new order has come in.", de "Eine neue Bestellung ist eingegangen.";
        cancelled_subject: en "Cancelled by the customer", de "Von der Kundschaft storniert";
        cancelled_text:
            en "The customer has cancelled this order. Its copies are for sale again.",
            de "Die Kundschaft hat diese Bestellung storniert. Die Exemplare sind wieder zu verkaufen.";
        changed_subject: en "Partly cancelled by the customer", de "Von der Kundschaft teilweise storniert";
        changed_text:
            en "The customer has cancelled a part of this order. These books remain.",
            de "Die Kundschaft hat einen Teil dieser Bestellung storniert. Diese Bücher bleiben.";
        withdrawn_subject: en "New withdrawal", de "Neuer Widerruf";
        withdrawn_text:
            en "The customer has withdrawn from the purchase of these books.",
            de "Die Kundschaft hat den Kauf dieser Bücher widerrufen.";
        desk_link: en "Open the order at the desk", de "Bestellung in der Verwaltung öffnen";
    }
}

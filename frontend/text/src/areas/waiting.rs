//! What customers read about books that the shop has to order.

use crate::macros::texts;

texts! {
    waiting: WaitingTexts {
        in_shop: en "In the shop now", de "Jetzt im Laden";
        we_order: en "We order it for you", de "Wir bestellen es für Sie";
        preorder: en "Preorder", de "Vorbestellung";
        expected_by(day): en "Expected by {day}", de "Erwartet bis {day}";
        expected_in(month): en "Expected in {month}", de "Erwartet im {month}";
        on_sale_from(day): en "On sale from {day}", de "Im Verkauf ab {day}";
        no_date: en "No date yet", de "Noch kein Termin";
        partly_here(held, copies): en "{held} of {copies} are here", de "{held} von {copies} sind da";

        state: en "Waiting for books", de "Wartet auf Bücher";
        books_here: en "Books here", de "Bücher da";
        keeps_and_writes:
            en "We keep your books together, and write when all are here.",
            de "Wir halten Ihre Bücher zusammen und schreiben Ihnen, sobald alle da sind.";
        keeps_and_shows:
            en "We keep your books together. This page shows when all are here.",
            de "Wir halten Ihre Bücher zusammen. Diese Seite zeigt, wann alle da sind.";
        nothing_due: en "Nothing is due yet", de "Noch ist nichts zu zahlen";
        can_cancel: en "You can cancel until we pack them.", de "Sie können stornieren, bis wir sie packen.";
        then_pay(days):
            en { One: "You then have 1 day to pay, and can cancel until we pack them.", Other: "You then have {days} days to pay, and can cancel until we pack them." },
            de { One: "Dann haben Sie 1 Tag Zeit zu zahlen und können stornieren, bis wir sie packen.", Other: "Dann haben Sie {days} Tage Zeit zu zahlen und können stornieren, bis wir sie packen." };

        arrived_subject: en "Your books are here", de "Ihre Bücher sind da";
        pay_subject: en "Your books are here, please pay", de "Ihre Bücher sind da, bitte zahlen Sie";
        arrived_text:
            en "All books of your order have reached us.",
            de "alle Bücher Ihrer Bestellung sind bei uns eingetroffen.";
    }
}

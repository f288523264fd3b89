//! What customers read about books that the shop has to order.

use crate::macros::texts;

texts! {
    waiting: WaitingTexts {
        we_order: en "We order it for you", de "Wir bestellen es für Sie";
        preorder: en "Preorder", de "Vorbestellung";
        expected_by(day): en "Expected by {day}", de "Erwartet bis {day}";
        usually_within(days, number):
            en { One: "Usually within one working day", Other: "Usually within {number} working days" },
            de { One: "Meist innerhalb eines Werktags", Other: "Meist innerhalb von {number} Werktagen" };
        small_numbers:
            en ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"],
            de ["einem", "zwei", "drei", "vier", "fünf", "sechs", "sieben", "acht", "neun", "zehn"];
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

        postponed_subject: en "New date for your order", de "Neuer Termin für Ihre Bestellung";
        postponed_text:
            en "The date for your books has changed. If you would rather not wait, you can cancel on the page of your order, at no cost.",
            de "der Termin für Ihre Bücher hat sich geändert. Wenn Sie nicht warten möchten, können Sie auf der Seite Ihrer Bestellung kostenlos stornieren.";
        unobtainable_subject: en "A book cannot be had", de "Ein Buch ist nicht lieferbar";
        unobtainable_text:
            en "We are sorry: we can’t get a book that you have ordered. You pay nothing for it.",
            de "leider können wir ein Buch, das Sie bestellt haben, nicht besorgen. Sie zahlen dafür nichts.";
        unobtainable_book(copies, title): en "Can’t be had: {copies} × {title}.", de "Nicht lieferbar: {copies} × {title}.";
        rest_stays: en "The other books stay ordered.", de "Die übrigen Bücher bleiben bestellt.";
        copies_unobtainable(copies): en "{copies} can’t be had", de "{copies} nicht lieferbar";
        copies_follow(copies): en "{copies} in a second order", de "{copies} in einer zweiten Bestellung";
        rest_follows:
            en "The other books follow in a second order, at no extra cost.",
            de "Die übrigen Bücher folgen in einer zweiten Bestellung, ohne Mehrkosten.";
        ahead_text:
            en "We are getting the books ready that are here already.",
            de "wir machen die Bücher fertig, die schon da sind.";
        rest_subject: en "The rest of your order", de "Der Rest Ihrer Bestellung";
        rest_text:
            en "The books that are still to come now have an order of their own, at no extra cost.",
            de "die Bücher, die noch fehlen, haben nun eine eigene Bestellung, ohne Mehrkosten.";
        rest_of(order): en "This is the rest of order {order}.", de "Dies ist der Rest der Bestellung {order}.";
        second_order: en "The second order", de "Die zweite Bestellung";

        unobtainable: en "Can’t be had any more", de "Nicht mehr lieferbar";
        unpublished: en "Not published yet", de "Noch nicht erschienen";
        order_today_by(time): en "Order today by {time}.", de "Bestellen Sie heute bis {time} Uhr.";
        pay_when_here:
            en "You pay only when the book is in our shop.",
            de "Sie zahlen erst, wenn das Buch bei uns im Laden ist.";
        order_now: en "Order now", de "Jetzt bestellen";
        order_and_pay_later(total): en "Order now, pay {total} later", de "Zahlungspflichtig bestellen, {total} später zahlen";
        place_two_orders(first, later):
            en "Order, and pay {first} first and {later} later",
            de "Zahlungspflichtig bestellen: zuerst {first}, später {later}";
        when_books_are_here: en "When your books are here", de "Sobald Ihre Bücher da sind";
        waits_now:
            en "A book is no longer in the shop. Please confirm that you will wait for it.",
            de "Ein Buch ist nicht mehr im Laden. Bitte bestätigen Sie, dass Sie darauf warten.";
        ask_us:
            en "We may be able to get the book for you. Ask us:",
            de "Vielleicht können wir das Buch für Sie besorgen. Fragen Sie uns:";
        ask_in_shop:
            en "We may be able to get the book for you. Ask us in the shop.",
            de "Vielleicht können wir das Buch für Sie besorgen. Fragen Sie uns im Laden.";

        replacement_text(order):
            en "We are sorry: a book of your order {order} is damaged or missing. We have taken it out of that order, and get it again for you with this one, at no extra cost.",
            de "Es tut uns leid: Ein Buch Ihrer Bestellung {order} ist beschädigt oder fehlt. Wir haben es dort herausgenommen und besorgen es mit dieser Bestellung neu, ohne Mehrkosten.";
        replacement_subject: en "We order a book again", de "Wir bestellen ein Buch neu";

        written_off:
            en "A book was damaged or missing, and follows in a second order. You pay for it there; what you have paid for it here, we pay back.",
            de "ein Buch war beschädigt oder fehlte und folgt in einer zweiten Bestellung. Sie bezahlen es dort; was Sie hier dafür gezahlt haben, erstatten wir.";

        not_on_shelf: en "We can’t find this book in the shop", de "Wir finden dieses Buch gerade nicht im Laden";
        partly_on_shelf(missing, copies):
            en "We can’t find {missing} of these {copies} copies in the shop",
            de "Wir finden {missing} dieser {copies} Exemplare gerade nicht im Laden";
        gets_next_copy:
            en "We are sorry: a book of this order is missing from our shelf. You get the next copy that comes, or you can cancel it.",
            de "Es tut uns leid: Ein Buch dieser Bestellung fehlt in unserem Regal. Sie bekommen das nächste Exemplar, das kommt, oder können es stornieren.";
        end_of(day): en "the end of {day}", de "einschließlich {day}";
        date_changed:
            en "The date for a book has changed. Please check it before you order.",
            de "Der Termin für ein Buch hat sich geändert. Bitte prüfen Sie ihn, bevor Sie bestellen.";

        two_orders: en "You get two orders.", de "Sie erhalten zwei Bestellungen.";
        two_orders_reason:
            en "One of your books is more than two weeks away or has no date yet, so the books from our shelf go ahead.",
            de "Eines Ihrer Bücher kommt erst in über zwei Wochen oder hat noch keinen Termin, daher gehen die Bücher aus unserem Regal voraus.";
        two_deliveries:
            en "Each order has its own delivery price, and counts on its own towards any free delivery. Collection in the shop is free.",
            de "Jede Bestellung hat ihre eigenen Versandkosten und zählt für eine kostenlose Lieferung für sich. Abholung im Laden ist frei.";
        priced_for_each: en "Each of your two orders counts on its own.", de "Jede Ihrer zwei Bestellungen zählt für sich.";
        first_order(books, total):
            en "First order: {books}, for {total}.",
            de "Erste Bestellung: {books}, für {total}.";
        later_order(books, total):
            en "Later order: {books}, for {total}. You pay for it only when its books are here.",
            de "Spätere Bestellung: {books}, für {total}. Sie zahlen dafür erst, wenn ihre Bücher da sind.";
        with_delivery(total, delivery): en "{total}, of which {delivery} is delivery", de "{total}, davon {delivery} Versand";
        with_free_delivery(total): en "{total} with free delivery", de "{total} mit kostenlosem Versand";
        of_first_order(handover): en "{handover}, first order", de "{handover}, erste Bestellung";
        of_later_order(handover): en "{handover}, later order", de "{handover}, spätere Bestellung";
        orders_changed:
            en "The books are divided differently between your orders now. Please check them.",
            de "Die Bücher verteilen sich nun anders auf Ihre Bestellungen. Bitte prüfen Sie sie.";
        later_follows:
            en "The books that come later have an order of their own.",
            de "Die Bücher, die später kommen, haben eine eigene Bestellung.";
        later_stays:
            en "This does not cancel your order of the books that come later. You can do that on its own page.",
            de "Ihre Bestellung der Bücher, die später kommen, wird dadurch nicht storniert. Das können Sie auf deren eigener Seite tun.";
        later_text:
            en "This order has your books that come later, so that the others need not wait for them.",
            de "diese Bestellung enthält Ihre Bücher, die später kommen, damit die anderen nicht darauf warten müssen.";
        other_order_has(order, books, total):
            en "Order {order} has {books}, for {total}.",
            de "Bestellung {order} enthält {books}, für {total}.";
        delivery_inherited(price):
            en "Because the first order was cancelled, this order now includes the delivery of {price}.",
            de "Weil die erste Bestellung storniert wurde, enthält diese Bestellung nun den Versand von {price}.";
        later_link: en "The later order", de "Die spätere Bestellung";
        delivery_moves:
            en "The delivery is now charged with the second order, unless we have already asked you to pay that one.",
            de "Der Versand wird nun mit der zweiten Bestellung berechnet, sofern wir Sie für diese noch nicht um Zahlung gebeten haben.";
        delivery_would_move(price):
            en "This order pays for the delivery of both parts. If all of it is cancelled, the second order costs {price} for its delivery.",
            de "Diese Bestellung trägt den Versand beider Teile. Wird sie ganz storniert, kostet der Versand der zweiten Bestellung {price}.";
    }
}

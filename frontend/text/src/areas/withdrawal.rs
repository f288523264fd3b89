//! The texts of the forms with which customers cancel books or withdraw from a purchase.

use crate::macros::texts;

texts! {
    withdrawal: WithdrawalTexts {
        received(time):
            en "We received your return request on {time}.",
            de "Ihr Widerruf ist am {time} bei uns eingegangen.";
        letter_received(day):
            en "We’ve received your return request dated {day}.",
            de "Ihr Widerruf vom {day} ist bei uns eingegangen.";
        no_copy: en "None of these", de "Keines davon";
        some_copies(count, copies): en "{count} of {copies}", de "{count} von {copies}";
        copies_cancelled(copies): en "{copies} cancelled", de "{copies} storniert";
        copies_withdrawn(copies): en "{copies} no longer wanted", de "{copies} widerrufen";
        books: en "Books", de "Bücher";
        choose_a_book: en "Please choose at least one book.", de "Wählen Sie mindestens ein Buch.";
        cancel_title: en "Cancel order or items", de "Bestellung oder Artikel stornieren";
        cancel_hint:
            en "Choose the books you no longer want. This can’t be undone.",
            de "Wählen Sie die Bücher, die Sie nicht mehr möchten. Das lässt sich nicht rückgängig machen.";
        cancel_button: en "Cancel selected items", de "Ausgewählte Artikel stornieren";
        delivery_title: en "Your delivery charge will change", de "Die Versandkosten ändern sich";
        free_delivery_ends(price):
            en "Without these books, your order no longer qualifies for free delivery. Delivery will cost {price}.",
            de "Ohne diese Bücher ist der Versand nicht mehr kostenlos. Er kostet dann {price}.";
        delivery_changes(new, old):
            en "Without these books, delivery will cost {new} instead of {old}.",
            de "Ohne diese Bücher kostet der Versand {new} statt {old}.";
        order_would_be:
            en "Nothing has been cancelled yet. Your order would look like this:",
            de "Noch ist nichts storniert. So sähe Ihre Bestellung aus:";
        cancel_for_total(total):
            en "Cancel the books and pay {total} in total",
            de "Bücher stornieren und insgesamt {total} zahlen";
        keep_order: en "Keep the order as it is", de "Bestellung unverändert lassen";
        order_was_split:
            en "Your order has changed since you opened this page, so nothing was cancelled. We’ve moved one or more books to a separate order, which you can reach from your order page and cancel separately.",
            de "Ihre Bestellung hat sich inzwischen geändert, deshalb wurde nichts storniert. Wir haben mindestens ein Buch in eine separate Bestellung übernommen. Diese erreichen Sie über die Seite Ihrer Bestellung und können sie gesondert stornieren.";
        cancel_too_late:
            en "This order can no longer be cancelled online. Please see your order page for other options.",
            de "Diese Bestellung lässt sich online nicht mehr stornieren. Weitere Möglichkeiten finden Sie auf der Seite Ihrer Bestellung.";
        title: en "Cancel or return an order", de "Stornieren oder zurückgeben";
        // The words that EU law prescribes (Directive 2011/83, art. 11a).
        eu_title: en "Withdraw from contract here", de "Vertrag widerrufen";
        eu_button: en "Confirm withdrawal", de "Widerruf bestätigen";
        intro:
            en "To cancel or return a whole order, use the form below. To return only some of the books, or to cancel books we haven’t packed yet, open your order.",
            de "Um eine ganze Bestellung zu widerrufen, nutzen Sie das Formular unten. Um einzelne Bücher zu widerrufen oder noch nicht gepackte zu stornieren, öffnen Sie Ihre Bestellung.";
        single_books_hint:
            en "To return only some of the books, or to cancel books we haven’t packed yet, open your order:",
            de "Um einzelne Bücher zu widerrufen oder noch nicht gepackte zu stornieren, öffnen Sie Ihre Bestellung:";
        declaration_for_order:
            en "I’d like to cancel or return all the books in this order.",
            de "Ich möchte alle Bücher dieser Bestellung stornieren oder zurückgeben.";
        eu_declaration_for_order:
            en "I withdraw from my purchase of all the books in this order.",
            de "Ich widerrufe meinen Kauf aller Bücher dieser Bestellung.";
        submitted:
            en "If these details match an order that can be returned, we’ve recorded your request and will email you a confirmation. If it doesn’t arrive within a few minutes, please check the details and send the form again, or contact us.",
            de "Wenn diese Angaben zu einer Bestellung passen, die sich widerrufen lässt, haben wir Ihren Widerruf erfasst und bestätigen ihn per E-Mail. Falls die E-Mail nicht in wenigen Minuten ankommt, prüfen Sie bitte die Angaben und senden Sie das Formular erneut, oder wenden Sie sich an uns.";
        declaration_for_books:
            en "I’d like to cancel or return the selected books.",
            de "Ich möchte die ausgewählten Bücher stornieren oder zurückgeben.";
        eu_declaration_for_books:
            en "I withdraw from my purchase of the selected books.",
            de "Ich widerrufe meinen Kauf der ausgewählten Bücher.";
        receipt_to(name, email):
            en "Ordered by {name}. We’ll send a confirmation to {email}.",
            de "Bestellt von {name}. Die Eingangsbestätigung geht an {email}.";
        receipt(order):
            en "It covers all the books in order {order}. Please save or print this page. If you already have the books, please return them within 14 days.",
            de "Er gilt für alle Bücher der Bestellung {order}. Bitte speichern oder drucken Sie diese Seite. Wenn Sie die Bücher schon haben, geben Sie sie bitte innerhalb von 14 Tagen zurück.";
        button: en "Send request", de "Anfrage senden";
        impossible:
            en "This order can’t be returned online. Please contact us if you’d like to return it.",
            de "Diese Bestellung lässt sich online nicht widerrufen. Bitte wenden Sie sich bei Fragen an uns.";
    }
}

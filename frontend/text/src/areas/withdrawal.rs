//! The texts of the forms with which customers cancel books or withdraw from a purchase.

use crate::macros::texts;

texts! {
    withdrawal: WithdrawalTexts {
        received(time):
            en "We received your withdrawal on {time}.",
            de "Ihr Widerruf ist am {time} bei uns eingegangen.";
        letter_received(day):
            en "We have received your withdrawal of {day}.",
            de "Ihr Widerruf vom {day} ist bei uns eingegangen.";
        no_copy: en "None of these", de "Keines davon";
        some_copies(count, copies): en "{count} of {copies}", de "{count} von {copies}";
        copies_cancelled(copies): en "{copies} cancelled", de "{copies} storniert";
        copies_withdrawn(copies): en "{copies} withdrawn", de "{copies} widerrufen";
        books: en "Books", de "Bücher";
        choose_a_book: en "Choose at least one book.", de "Wählen Sie mindestens ein Buch.";
        cancel_title: en "Cancel books", de "Bücher stornieren";
        cancel_hint:
            en "Choose the books that you no longer want. This can’t be undone.",
            de "Wählen Sie die Bücher, die Sie nicht mehr möchten. Das lässt sich nicht rückgängig machen.";
        cancel_button: en "Cancel the chosen books", de "Gewählte Bücher stornieren";
        delivery_title: en "The price of the delivery changes", de "Die Versandkosten ändern sich";
        free_delivery_ends(price):
            en "Without these books, the delivery is no longer free: it costs {price}.",
            de "Ohne diese Bücher ist der Versand nicht mehr kostenlos: Er kostet {price}.";
        delivery_changes(new, old):
            en "Without these books, the delivery costs {new} instead of {old}.",
            de "Ohne diese Bücher kostet der Versand {new} statt {old}.";
        order_would_be:
            en "Nothing is cancelled yet. This would be your order:",
            de "Noch ist nichts storniert. Das wäre Ihre Bestellung:";
        cancel_for_total(total):
            en "Cancel the books and pay {total} in total",
            de "Bücher stornieren und insgesamt {total} zahlen";
        keep_order: en "Keep the order as it is", de "Bestellung unverändert lassen";
        cancel_too_late:
            en "This order can’t be cancelled here any more. Its page shows what you can do.",
            de "Diese Bestellung lässt sich hier nicht mehr stornieren. Ihre Seite zeigt, was Sie tun können.";
        title: en "Withdraw from contract here", de "Vertrag widerrufen";
        intro:
            en "To withdraw from a whole order, use the form below. To withdraw from single books, or to cancel books that are not packed yet, open your order.",
            de "Um eine ganze Bestellung zu widerrufen, nutzen Sie das Formular unten. Um einzelne Bücher zu widerrufen oder noch nicht gepackte zu stornieren, öffnen Sie Ihre Bestellung.";
        single_books_hint:
            en "To withdraw from single books, or to cancel books that are not packed yet, open your order:",
            de "Um einzelne Bücher zu widerrufen oder noch nicht gepackte zu stornieren, öffnen Sie Ihre Bestellung:";
        declaration_for_order:
            en "I withdraw from my purchase of all books in this order.",
            de "Ich widerrufe meinen Kauf aller Bücher dieser Bestellung.";
        submitted:
            en "If these details match an order that can be withdrawn from, we have recorded your withdrawal, and the receipt goes to your e-mail address. If none arrives within a few minutes, please check the details and send the form again, or contact the shop.",
            de "Wenn diese Angaben zu einer widerrufbaren Bestellung passen, haben wir Ihren Widerruf erfasst, und die Eingangsbestätigung geht an Ihre E-Mail-Adresse. Kommt in einigen Minuten keine an, prüfen Sie bitte die Angaben und senden Sie das Formular erneut, oder wenden Sie sich an den Laden.";
        declaration_for_books:
            en "I withdraw from my purchase of the chosen books.",
            de "Ich widerrufe meinen Kauf der gewählten Bücher.";
        receipt_to(name, email):
            en "Customer: {name}. The receipt goes to {email}.",
            de "Bestellt von: {name}. Die Eingangsbestätigung geht an {email}.";
        receipt(order):
            en "It applies to all books of order {order}. Please save or print this page. If you have the books already, return them within 14 days.",
            de "Er gilt für alle Bücher der Bestellung {order}. Bitte speichern oder drucken Sie diese Seite. Wenn Sie die Bücher schon haben, geben Sie sie binnen 14 Tagen zurück.";
        button: en "Confirm withdrawal", de "Widerruf bestätigen";
        impossible:
            en "No withdrawal is possible here for this order. Please contact the shop if you expected one.",
            de "Für diese Bestellung ist hier kein Widerruf möglich. Bitte wenden Sie sich bei Fragen an den Laden.";
    }
}

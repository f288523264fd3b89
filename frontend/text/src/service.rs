//! The texts for customers after a purchase: cancellations, withdrawals, invoices, mails, and the data of an account.

use crate::pairs::texts;

texts! {
    /// The texts of the customer service in one language.
    Service {
        ready: "Ready", "Abholbereit";
        collected: "Collected", "Abgeholt";
        cancelled: "cancelled", "storniert";
        withdrawn: "withdrawn", "widerrufen";
        returned(copies): "{copies} returned", "{copies} zurückgegeben";
        paid(amount): "Paid: {amount}.", "Bezahlt: {amount}.";
        refunded(amount): "Refunded in total: {amount}.", "Insgesamt erstattet: {amount}.";
        refund_due(amount): "We will refund {amount}.", "Wir erstatten Ihnen {amount}.";
        withdrawal_received(time): "We received your withdrawal on {time}.",
            "Ihr Widerruf ist am {time} bei uns eingegangen.";
        back_to_order: "Back to the order", "Zurück zur Bestellung";
        books: "Books", "Bücher";
        choose_a_book: "Choose at least one book.", "Wählen Sie mindestens ein Buch.";
        cancel: "Cancel books", "Bücher stornieren";
        cancel_hint: "Choose the books that you no longer want. This can’t be undone.",
            "Wählen Sie die Bücher, die Sie nicht mehr möchten. Das lässt sich nicht rückgängig machen.";
        cancel_button: "Cancel the chosen books", "Gewählte Bücher stornieren";
        cancel_too_late: "This order can’t be cancelled here any more. Its page shows what you can do.",
            "Diese Bestellung lässt sich hier nicht mehr stornieren. Ihre Seite zeigt, was Sie tun können.";
        withdraw: "Withdraw from contract here", "Vertrag widerrufen";
        withdraw_start: "To withdraw from a whole order, use the form below. To withdraw from single books, or to cancel books that are not packed yet, open your order.",
            "Um eine ganze Bestellung zu widerrufen, nutzen Sie das Formular unten. Um einzelne Bücher zu widerrufen oder noch nicht gepackte zu stornieren, öffnen Sie Ihre Bestellung.";
        withdraw_some: "To withdraw from single books, or to cancel books that are not packed yet, open your order:",
            "Um einzelne Bücher zu widerrufen oder noch nicht gepackte zu stornieren, öffnen Sie Ihre Bestellung:";
        withdraw_all: "I withdraw from my purchase of all books in this order.",
            "Ich widerrufe meinen Kauf aller Bücher dieser Bestellung.";
        withdraw_sent: "If these details match an order that can be withdrawn from, we have recorded your withdrawal, and the receipt goes to your e-mail address. If none arrives within a few minutes, please check the details and send the form again, or contact the shop.",
            "Wenn diese Angaben zu einer widerrufbaren Bestellung passen, haben wir Ihren Widerruf erfasst, und die Eingangsbestätigung geht an Ihre E-Mail-Adresse. Kommt in einigen Minuten keine an, prüfen Sie bitte die Angaben und senden Sie das Formular erneut, oder wenden Sie sich an den Laden.";
        withdraw_unconfirmed: "We got a withdrawal for your order, but can’t confirm it: the name may differ, or the time may be over. Please open the order to see what you can do. If you sent no withdrawal, ignore this mail.",
            "Wir haben einen Widerruf zu Ihrer Bestellung erhalten, können ihn aber nicht bestätigen: Vielleicht weicht der Name ab, oder die Frist ist vorbei. Bitte öffnen Sie die Bestellung, um zu sehen, was Sie tun können. Wenn Sie nichts widerrufen haben, ignorieren Sie diese E-Mail.";
        withdraw_hint: "I withdraw from my purchase of the chosen books.",
            "Ich widerrufe meinen Kauf der gewählten Bücher.";
        receipt_to(name, email): "Customer: {name}. The receipt goes to {email}.",
            "Bestellt von: {name}. Die Eingangsbestätigung geht an {email}.";
        withdraw_unconfirmed_subject: "Withdrawal not confirmed", "Widerruf nicht bestätigt";
        withdraw_receipt(order): "It applies to all books of order {order}. Please save or print this page. If you have the books already, return them within 14 days.",
            "Er gilt für alle Bücher der Bestellung {order}. Bitte speichern oder drucken Sie diese Seite. Wenn Sie die Bücher schon haben, geben Sie sie binnen 14 Tagen zurück.";
        withdraw_button: "Confirm withdrawal", "Widerruf bestätigen";
        withdraw_too_late: "No withdrawal is possible here for this order. Please contact the shop if you expected one.",
            "Für diese Bestellung ist hier kein Widerruf möglich. Bitte wenden Sie sich bei Fragen an den Laden.";
        try_again: "The shop did not answer. Please send the form again: nothing happens twice.",
            "Der Laden hat nicht geantwortet. Bitte senden Sie das Formular noch einmal: Nichts geschieht doppelt.";

        check_mail: "Please check your mail", "Bitte sehen Sie in Ihr Postfach";
        check_name: "The name has to be that of the order, too.", "Auch der Name muss dem der Bestellung entsprechen.";
        link_hint: "We send the order’s link to that address.", "Wir senden den Link zur Bestellung an diese Adresse.";
        link_sent: "If this number and e-mail address belong to an order, the address gets a mail with its link. If none arrives within a few minutes, please check both and try again.",
            "Wenn diese Nummer und E-Mail-Adresse zu einer Bestellung gehören, erhält die Adresse eine E-Mail mit dem Link. Kommt in einigen Minuten keine an, prüfen Sie bitte beides und versuchen Sie es erneut.";
        link_subject: "Link to your order", "Link zu Ihrer Bestellung";
        link_text: "Here is the link to your order. If you did not ask for it, ignore this mail: nobody else got it.",
            "Hier ist der Link zu Ihrer Bestellung. Wenn Sie ihn nicht angefordert haben, ignorieren Sie diese E-Mail: Niemand sonst hat ihn erhalten.";

        gift: "Your gift", "Ihr Geschenk";
        gift_hint: "You collect the book in the shop with your order number, and pay there. The owner of the list is not told.",
            "Sie holen das Buch mit Ihrer Bestellnummer im Laden ab und bezahlen dort. Die beschenkte Person erfährt nichts davon.";

        invoice(number): "Invoice {number}", "Rechnung {number}";
        credit_note(number): "Credit note {number}", "Rechnungskorrektur {number}";
        corrects(number): "Corrects invoice {number}", "Korrigiert Rechnung {number}";
        void(number): "Void: replaced by {number}", "Ungültig: ersetzt durch {number}";
        date(date): "Date: {date}", "Datum: {date}";
        supplied: "The date of supply is the date of this invoice.", "Das Lieferdatum entspricht dem Rechnungsdatum.";
        supplied_later: "Paid in advance of the supply.", "Vor der Lieferung bezahlt.";
        tax_number(number): "VAT or tax number: {number}", "USt-IdNr. oder Steuernummer: {number}";
        price: "Price", "Preis";
        net: "Net", "Netto";
        vat(rate): "VAT {rate} %", "USt. {rate} %";
        pdf: "Download as PDF", "Als PDF herunterladen";

        hello(name): "Hello {name},", "Guten Tag {name},";
        received_subject: "Order received", "Bestellung eingegangen";
        received_text: "Thank you for your order. We will write again when it is ready.",
            "Vielen Dank für Ihre Bestellung. Wir melden uns, sobald sie bereit ist.";
        changed_subject: "Order changed", "Bestellung geändert";
        changed_text: "We have cancelled a part of your order. These books remain:",
            "Wir haben einen Teil Ihrer Bestellung storniert. Diese Bücher bleiben:";
        ready_subject: "Ready for collection", "Bereit zur Abholung";
        ready_text: "Your books are ready for collection in the shop.",
            "Ihre Bücher liegen im Laden zur Abholung bereit.";
        sent_subject: "Order sent", "Bestellung versandt";
        sent_text: "Your books are on their way.", "Ihre Bücher sind unterwegs.";
        cancelled_subject: "Order cancelled", "Bestellung storniert";
        cancelled_text: "Your order is cancelled.", "Ihre Bestellung ist storniert.";
        withdrawn_subject: "Withdrawal received", "Widerruf eingegangen";
        withdrawn_text: "You have withdrawn from the purchase of these books. If you have them already, please return them within 14 days.",
            "Sie haben den Kauf dieser Bücher widerrufen. Wenn Sie sie schon haben, geben Sie sie bitte binnen 14 Tagen zurück.";
        refunded_subject: "Money refunded", "Betrag erstattet";
        refunded_text: "We have refunded money for your order.", "Wir haben Ihnen Geld für Ihre Bestellung erstattet.";
        order_link: "Your order, with invoices, cancellation and withdrawal",
            "Ihre Bestellung, mit Rechnungen, Storno und Widerruf";

        forgot: "Forgot your password?", "Passwort vergessen?";
        forgot_hint: "We send you a link with which you can choose a new password.",
            "Wir senden Ihnen einen Link, mit dem Sie ein neues Passwort wählen können.";
        forgot_button: "Send the link", "Link senden";
        forgot_sent: "If this address has an account, it gets a mail with the link. If none arrives within a few minutes, please try again.",
            "Wenn es zu dieser Adresse ein Konto gibt, erhält sie eine E-Mail mit dem Link. Kommt in einigen Minuten keine an, versuchen Sie es bitte erneut.";
        no_mail: "This shop sends no mail, so it can’t send you a link. You can order as a guest.",
            "Dieser Laden versendet keine E-Mails und kann Ihnen keinen Link senden. Sie können als Gast bestellen.";
        reset: "Choose a new password", "Neues Passwort wählen";
        reset_text: "This link works once, for one hour. If you did not ask for it, ignore this mail: your password stays.",
            "Dieser Link gilt einmal, für eine Stunde. Wenn Sie ihn nicht angefordert haben, ignorieren Sie diese E-Mail: Ihr Passwort bleibt.";
        reset_expired: "This link was used or has expired. Please ask for a new one.",
            "Dieser Link wurde benutzt oder ist abgelaufen. Bitte fordern Sie einen neuen an.";

        your_data: "Your data", "Ihre Daten";
        export: "Download my data", "Meine Daten herunterladen";
        delete: "Delete my account", "Mein Konto löschen";
        delete_hint: "This deletes your account, your cart, and your name and address in the orders of this account. It can’t be undone.",
            "Das löscht Ihr Konto, Ihren Warenkorb und Ihren Namen und Ihre Anschrift in den Bestellungen dieses Kontos. Es lässt sich nicht rückgängig machen.";
        delete_keeps: "Invoices keep your name and address, encrypted, for the period that tax law requires.",
            "Rechnungen behalten Ihren Namen und Ihre Anschrift verschlüsselt, solange das Steuerrecht es verlangt.";
        delete_lists: "Also empty my lists, for all people who have their links",
            "Auch meine Listen leeren, für alle, die ihre Links haben";
        delete_button: "Delete the account for good", "Konto endgültig löschen";
        delete_open(number): "Order {number} is still open. Cancel it, or wait until it is completed. Nothing was deleted.",
            "Bestellung {number} ist noch offen. Stornieren Sie sie, oder warten Sie, bis sie abgeschlossen ist. Nichts wurde gelöscht.";
        deleted: "Your account is deleted.", "Ihr Konto ist gelöscht.";
    }
}

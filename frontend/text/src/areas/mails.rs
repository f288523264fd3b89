//! The texts of the shop's mails.

use crate::macros::texts;

texts! {
    mails: MailTexts {
        withdrawal_unconfirmed_text:
            en "We got a withdrawal for your order, but can’t confirm it: the name may differ, or the books are cancelled or returned already. Please open the order to see what you can do. If you sent no withdrawal, ignore this mail.",
            de "Wir haben einen Widerruf zu Ihrer Bestellung erhalten, können ihn aber nicht bestätigen: Vielleicht weicht der Name ab, oder die Bücher sind schon storniert oder zurückgegeben. Bitte öffnen Sie die Bestellung, um zu sehen, was Sie tun können. Wenn Sie nichts widerrufen haben, ignorieren Sie diese E-Mail.";
        withdrawal_unconfirmed_subject: en "Withdrawal not confirmed", de "Widerruf nicht bestätigt";

        link_subject: en "Link to your order", de "Link zu Ihrer Bestellung";
        link_text:
            en "Here is the link to your order. If you did not ask for it, ignore this mail: nobody else got it.",
            de "Hier ist der Link zu Ihrer Bestellung. Wenn Sie ihn nicht angefordert haben, ignorieren Sie diese E-Mail: Niemand sonst hat ihn erhalten.";

        // In German, the text after the greeting continues its sentence.
        greeting(name): en "Hello {name},", de "Guten Tag {name},";
        greeting_without_name: en "Hello,", de "Guten Tag,";
        received_subject: en "Order received", de "Bestellung eingegangen";
        received_text:
            en "Thank you for your order. We will write again when it is ready.",
            de "vielen Dank für Ihre Bestellung. Wir melden uns, sobald sie bereit ist.";
        changed_subject: en "Order changed", de "Bestellung geändert";
        changed_text:
            en "We have cancelled a part of your order. The books that remain are listed below.",
            de "wir haben einen Teil Ihrer Bestellung storniert. Die übrigen Bücher stehen unten.";
        ready_subject: en "Ready for collection", de "Bereit zur Abholung";
        ready_text:
            en "Your books are ready for collection in the shop.",
            de "Ihre Bücher liegen im Laden zur Abholung bereit.";
        sent_subject: en "Order sent", de "Bestellung versandt";
        sent_text: en "Your books are on their way.", de "Ihre Bücher sind unterwegs.";
        cancelled_subject: en "Order cancelled", de "Bestellung storniert";
        cancelled_text: en "Your order is cancelled.", de "Ihre Bestellung ist storniert.";
        withdrawn_subject: en "Withdrawal received", de "Widerruf eingegangen";
        withdrawn_text:
            en "You have withdrawn from the purchase of these books. If you have them already, please return them within 14 days.",
            de "Sie haben den Kauf dieser Bücher widerrufen. Wenn Sie sie schon haben, geben Sie sie bitte binnen 14 Tagen zurück.";
        refunded_subject: en "Money refunded", de "Betrag erstattet";
        refunded_text:
            en "We have refunded money for your order.",
            de "wir haben Ihnen Geld für Ihre Bestellung erstattet.";
        paid_subject: en "Payment received", de "Zahlung eingegangen";
        paid_text: en "Thank you, your payment has reached us.", de "vielen Dank, Ihre Zahlung ist bei uns eingegangen.";
        reversed_subject: en "Correction of a payment", de "Korrektur einer Zahlung";
        reversed_text:
            en "We recorded a payment by mistake, and wrote to you about it. We are sorry. This is how your order stands now.",
            de "wir haben versehentlich eine Zahlung eingetragen und Ihnen dazu geschrieben. Bitte entschuldigen Sie das. So steht Ihre Bestellung jetzt.";
        lapsed_subject: en "Order cancelled, not paid in time", de "Bestellung storniert, nicht rechtzeitig bezahlt";
        lapsed_text:
            en "We have cancelled your order, because no payment reached us in time. If yours is on its way, we will refund it. You are welcome to order again.",
            de "wir haben Ihre Bestellung storniert, weil die Zahlung nicht rechtzeitig einging. Ist Ihre noch unterwegs, erstatten wir sie. Sie können gern erneut bestellen.";
        tracking_subject: en "Tracking of your parcel", de "Sendungsverfolgung Ihres Pakets";
        tracking_text:
            en "This is how you can follow your parcel. It replaces what we wrote before.",
            de "so können Sie Ihr Paket verfolgen. Diese Angabe ersetzt frühere.";
        tracking_number(number): en "Tracking number: {number}", de "Sendungsnummer: {number}";
        reminder_subject: en "Your books are waiting", de "Ihre Bücher warten auf Sie";
        reminder_text:
            en "Your books are still waiting for you in the shop.",
            de "Ihre Bücher liegen noch im Laden für Sie bereit.";
        uncollected_subject: en "Order cancelled, not collected", de "Bestellung storniert, nicht abgeholt";
        uncollected_text:
            en "We have cancelled your order, because it was not collected in time. You owe us nothing, and are welcome to order again.",
            de "wir haben Ihre Bestellung storniert, weil sie nicht rechtzeitig abgeholt wurde. Sie schulden uns nichts und können gern erneut bestellen.";
        invoice_subject: en "Your invoice", de "Ihre Rechnung";
        invoice_text: en "Here is the invoice for your order.", de "hier ist die Rechnung zu Ihrer Bestellung.";
        credit_subject: en "Your credit note", de "Ihre Rechnungskorrektur";
        credit_text:
            en "We have corrected the invoice for your order.",
            de "wir haben die Rechnung zu Ihrer Bestellung korrigiert.";
        collect_by(day): en "Please collect them by {day}.", de "Bitte holen Sie sie bis zum {day} ab.";
        attached(document): en "Attached: {document}", de "Im Anhang: {document}";
        order_link:
            en "Your order, with invoices, cancellation and withdrawal",
            de "Ihre Bestellung, mit Rechnungen, Storno und Widerruf";

        password_reset_text:
            en "This link works once, for one hour. If you did not ask for it, ignore this mail: your password stays.",
            de "Dieser Link gilt einmal, für eine Stunde. Wenn Sie ihn nicht angefordert haben, ignorieren Sie diese E-Mail: Ihr Passwort bleibt.";

        test_subject: en "Test mail", de "Test-E-Mail";
    }
}

//! The texts with which the page of an order says what a form has done, or why it has not.

use crate::macros::texts;

texts! {
    desk_outcomes: DeskOutcomeTexts {
        packed: en "The order has been marked as packed.", de "Die Bestellung wurde als gepackt markiert.";
        shipped: en "The order has been marked as shipped.", de "Die Bestellung wurde als versandt markiert.";
        handed_over: en "The order has been marked as collected.", de "Die Bestellung wurde als abgeholt markiert.";
        cancelled:
            en "The order has been cancelled, and its copies are back on sale.",
            de "Die Bestellung wurde storniert. Die Exemplare sind wieder im Verkauf.";
        customer_is_told: en "The customer will be notified by email.", de "Der Kunde wird per E-Mail benachrichtigt.";
        booked(booking): en "Recorded: {booking}.", de "Eingetragen: {booking}.";
        reversed: en "The entry has been reversed.", de "Der Eintrag wurde zurückgenommen.";
        still_open(amount): en "Amount due: {amount}.", de "Noch offen: {amount}.";
        to_refund(amount): en "Refund due: {amount}.", de "Zu erstatten: {amount}.";
        nothing_open: en "Nothing is due.", de "Es ist kein Betrag offen.";
        returned: en "The return has been recorded.", de "Die Rückgabe wurde gespeichert.";
        resent(address):
            en "Sent to {address}. Each email is listed under “History”.",
            de "An {address} gesendet. Die einzelnen E-Mails finden Sie im Verlauf.";
        corrected: en "The customer’s details have been saved.", de "Die Kundendaten wurden gespeichert.";
        taxed: en "The order will be taxed as usual.", de "Die Bestellung wird wie üblich besteuert.";
        exempted(reason):
            en "No tax will be charged on this order: {reason}.",
            de "Die Bestellung ist steuerfrei: {reason}.";
        withdrawn: en "The return request has been recorded.", de "Der Widerruf wurde gespeichert.";
        withdrawal_undone: en "The return request has been undone.", de "Der Widerruf gilt nicht mehr.";
        tracked(tracking): en "Tracking details saved: {tracking}.", de "Sendungsdaten gespeichert: {tracking}.";
        untracked: en "The order no longer has a tracking number.", de "Die Bestellung hat keine Sendungsnummer mehr.";

        step_refused:
            en "The order’s current status doesn’t allow this, so nothing was changed.",
            de "Der aktuelle Status der Bestellung lässt das nicht zu. Es wurde nichts geändert.";
        incomplete:
            en "The form is incomplete, so nothing was recorded. Please fill it in again.",
            de "Das Formular ist unvollständig, deshalb wurde nichts gespeichert. Bitte füllen Sie es erneut aus.";
        method_missing: en "Choose a payment method.", de "Wählen Sie eine Zahlungsart.";
        not_now:
            en "Part of the shop isn’t responding, so nothing was changed. Try again in a moment.",
            de "Ein Teil des Shops antwortet nicht, deshalb wurde nichts geändert. Versuchen Sie es gleich noch einmal.";
        disk_full:
            en "One of the shop’s disks is full, so nothing was changed. Let your administrator know.",
            de "Eine Festplatte des Shops ist voll, deshalb wurde nichts geändert. Sagen Sie Ihrem Administrator Bescheid.";
        uncertain:
            en "The shop didn’t respond in time, but the change may still have been saved. Check the order. It’s safe to try again.",
            de "Der Shop hat nicht rechtzeitig geantwortet. Vielleicht wurde die Änderung trotzdem gespeichert. Prüfen Sie die Bestellung. Sie können es bedenkenlos noch einmal versuchen.";
        mail_refused:
            en "The mail server rejected this email. Check the address and the email settings.",
            de "Der Mailserver hat diese E-Mail abgewiesen. Prüfen Sie die Adresse und die E-Mail-Einstellungen.";
        invalid_carrier(most):
            en "Nothing was saved: the carrier’s name can be up to {most} characters long.",
            de "Es wurde nichts gespeichert: Der Name des Paketdienstes darf höchstens {most} Zeichen lang sein.";
        invalid_number(most):
            en "Nothing was saved: a tracking number can contain up to {most} letters, digits and hyphens. Scan or type it again.",
            de "Es wurde nichts gespeichert: Eine Sendungsnummer darf aus höchstens {most} Buchstaben, Ziffern und Bindestrichen bestehen. Scannen Sie sie erneut oder geben Sie sie neu ein.";
        invalid_link(most):
            en "Nothing was saved: the link must start with https:// and can be up to {most} characters long, with no spaces.",
            de "Es wurde nichts gespeichert: Der Link muss mit https:// beginnen, darf höchstens {most} Zeichen lang sein und keine Leerzeichen enthalten.";

        address_erased:
            en "The order wasn’t marked as packed because its delivery address has been erased. Cancel the order.",
            de "Die Bestellung wurde nicht als gepackt markiert, weil die Lieferadresse gelöscht wurde. Stornieren Sie die Bestellung.";
    }
}

//! The texts with which the page of an order says what a form has done, or why it has not.

use crate::macros::texts;

texts! {
    desk_outcomes: DeskOutcomeTexts {
        packed: en "The order is packed.", de "Die Bestellung ist gepackt.";
        shipped: en "The order is shipped.", de "Die Bestellung ist versandt.";
        handed_over: en "The order is handed over.", de "Die Bestellung ist ausgehändigt.";
        cancelled:
            en "The order is cancelled. Its copies are for sale again.",
            de "Die Bestellung ist storniert. Die Exemplare sind wieder zu verkaufen.";
        customer_is_told: en "The customer is told by e-mail.", de "Die Kundschaft erfährt es per E-Mail.";
        booked(booking): en "Recorded: {booking}.", de "Eingetragen: {booking}.";
        reversed: en "The entry is reversed.", de "Der Eintrag ist zurückgenommen.";
        still_open(amount): en "Still open: {amount}.", de "Noch offen: {amount}.";
        to_refund(amount): en "To be paid back: {amount}.", de "Zu erstatten: {amount}.";
        nothing_open: en "Nothing is open.", de "Nichts ist offen.";
        returned: en "The return is recorded.", de "Die Rückgabe ist gespeichert.";
        resent(address):
            en "Sent to {address}. The history names each mail.",
            de "An {address} gesendet. Der Verlauf nennt jede E-Mail.";
        corrected: en "The customer’s details are saved.", de "Die Kundendaten sind gespeichert.";
        taxed: en "The order is taxed as usual.", de "Die Bestellung wird wie üblich besteuert.";
        exempted(reason): en "The order is free of tax: {reason}.", de "Die Bestellung ist steuerfrei: {reason}.";
        withdrawn: en "The withdrawal is recorded.", de "Der Widerruf ist gespeichert.";
        withdrawal_undone: en "The withdrawal no longer counts.", de "Der Widerruf gilt nicht mehr.";
        tracked(tracking): en "The tracking is saved: {tracking}.", de "Die Sendungsverfolgung ist gespeichert: {tracking}.";
        untracked: en "The order has no tracking number now.", de "Die Bestellung hat jetzt keine Sendungsnummer.";

        step_refused:
            en "The order does not allow this in its present state, so nothing was changed.",
            de "Der jetzige Status der Bestellung lässt das nicht zu, nichts wurde geändert.";
        incomplete:
            en "The form is incomplete, so nothing was recorded. Please fill it in again.",
            de "Das Formular ist unvollständig, nichts wurde gespeichert. Bitte füllen Sie es erneut aus.";
        method_missing: en "Choose how it was paid.", de "Wählen Sie den Zahlungsweg.";
        not_now:
            en "A part of the shop does not answer, so nothing was changed. Try again in a moment.",
            de "Ein Teil des Shops antwortet nicht, nichts wurde geändert. Versuchen Sie es gleich noch einmal.";
        disk_full:
            en "A disk of the shop is full, so nothing was changed. Tell your administrator.",
            de "Eine Festplatte des Shops ist voll, nichts wurde geändert. Sagen Sie der Administration Bescheid.";
        uncertain:
            en "No answer came in time, and the change may have been made. Check the order. Trying again is safe.",
            de "Die Antwort blieb aus, die Änderung ist vielleicht gespeichert. Prüfen Sie die Bestellung. Ein neuer Versuch schadet nicht.";
        mail_refused:
            en "The mail server refuses this mail. Check the address and the settings.",
            de "Der Mailserver weist diese E-Mail ab. Prüfen Sie die Adresse und die Einstellungen.";
        invalid_carrier(most):
            en "Nothing was saved: the name of a carrier has at most {most} characters.",
            de "Nichts wurde gespeichert: Der Name eines Paketdienstes hat höchstens {most} Zeichen.";
        invalid_number(most):
            en "Nothing was saved: a tracking number has at most {most} letters, digits and hyphens. Scan or type it again.",
            de "Nichts wurde gespeichert: Eine Sendungsnummer hat höchstens {most} Buchstaben, Ziffern und Bindestriche. Scannen oder tippen Sie sie erneut.";
        invalid_link(most):
            en "Nothing was saved: a link begins with https://, and has at most {most} characters and no spaces.",
            de "Nichts wurde gespeichert: Ein Link beginnt mit https:// und hat höchstens {most} Zeichen, ohne Leerzeichen.";

        address_erased:
            en "Not packed: the address of this delivery was erased. Cancel the order.",
            de "Nicht gepackt: Die Lieferadresse wurde gelöscht. Stornieren Sie die Bestellung.";
    }
}

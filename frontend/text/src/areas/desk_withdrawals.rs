//! The texts with which the desk shows and records withdrawals.

use crate::macros::texts;

texts! {
    desk_withdrawals: DeskWithdrawalTexts {
        by_customer(books): en "Withdrawal by the customer: {books}", de "Widerruf: {books}";
        by_letter(day, books): en "Withdrawal by letter of {day}: {books}", de "Widerruf per Brief vom {day}: {books}";
        possibly_late: en "possibly late", de "möglicherweise verspätet";
        late_withdrawal: en "withdrawal possibly late", de "Widerruf möglicherweise verspätet";
        after_last_day(day):
            en "The period ended on {day}, unless that was a public holiday or your terms allow more than 14 days.",
            de "Die Frist endete am {day}, außer das war ein Feiertag oder Ihre Bedingungen gewähren mehr als 14 Tage.";
        unless_arrived(day):
            en "It is in time if the parcel arrived on {day} or later. Public holidays and your terms can extend the 14 days.",
            de "Er ist rechtzeitig, wenn das Paket am {day} oder später ankam. Feiertage und Ihre Bedingungen können die 14 Tage verlängern.";
        how_to_decline:
            en "To decline it, tell the customer, and record the copies as kept, without crediting their price.",
            de "Um ihn abzulehnen, teilen Sie das mit und speichern Sie die Rückgabe als „Bleibt bei der Kundschaft“, ohne Gutschrift.";
        leave_out:
            en "The customer has withdrawn from some copies. Leave them out, and record them as returned once the rest has left.",
            de "Einige Exemplare sind widerrufen. Lassen Sie sie weg, und speichern Sie ihre Rückgabe, sobald der Rest ausgeliefert ist.";
        record_letter: en "Record a withdrawal by letter", de "Widerruf per Brief erfassen";
        letter_hint:
            en "Also for one by e-mail or telephone. If the shop sends mail, the customer gets a receipt.",
            de "Auch für einen Widerruf per E-Mail oder Telefon. Wenn der Shop E-Mails versendet, folgt eine Eingangsbestätigung.";
        letter_day: en "Day on which the customer sent it", de "Tag der Absendung";
        invalid_day(first, last):
            en "Enter a day from {first}, the day of the order, to {last}.",
            de "Geben Sie einen Tag vom {first}, dem Tag der Bestellung, bis zum {last} ein.";
        save_letter: en "Record the withdrawal", de "Widerruf speichern";
        nothing_left:
            en "All copies of this order are cancelled, withdrawn or returned.",
            de "Alle Exemplare dieser Bestellung sind storniert, widerrufen oder zurückgegeben.";
        undo: en "Undo the last letter", de "Letzten Brief zurücknehmen";
        undo_hint:
            en "If you recorded it by mistake. The customer may have a receipt: tell them.",
            de "Falls er versehentlich erfasst wurde. Eine Eingangsbestätigung ist vielleicht schon versandt: Geben Sie Bescheid.";
        undone: en "The letter was recorded by mistake", de "Der Brief war versehentlich erfasst";
    }
}

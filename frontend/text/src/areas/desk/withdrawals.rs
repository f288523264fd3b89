//! The texts with which the desk shows and records withdrawals.

use crate::macros::texts;

texts! {
    desk_withdrawals: DeskWithdrawalTexts {
        by_customer(books): en "Return requested by the customer: {books}", de "Widerruf: {books}";
        by_letter(day, books):
            en "Return request dated {day}, recorded by staff: {books}",
            de "Widerruf vom {day}, vom Personal erfasst: {books}";
        possibly_late: en "possibly late", de "möglicherweise verspätet";
        late_withdrawal: en "return request possibly late", de "Widerruf möglicherweise verspätet";
        after_last_day(days, day):
            en "The return period of {days} days ended on {day}, unless that was a public holiday.",
            de "Die Widerrufsfrist von {days} Tagen endete am {day}, es sei denn, das war ein Feiertag.";
        unless_arrived(days, day):
            en "The request is in time if the parcel arrived on or after {day}. Public holidays can extend the {days} days.",
            de "Der Widerruf ist fristgerecht, wenn das Paket am {day} oder später ankam. Feiertage können die Frist von {days} Tagen verlängern.";
        how_to_decline:
            en "To decline the request, tell the customer, then record the return as “Kept by the customer” without crediting the price.",
            de "Um den Widerruf abzulehnen, informieren Sie den Kunden und speichern Sie die Rückgabe als „Bleibt beim Kunden“, ohne den Preis gutzuschreiben.";
        leave_out:
            en "The customer no longer wants some of the copies. Leave them out, and record them as returned after the rest have left the shop.",
            de "Einige Exemplare wurden widerrufen. Packen Sie diese nicht ein, und erfassen Sie ihre Rückgabe, sobald der Rest ausgeliefert ist.";
        record_letter: en "Record a return request", de "Widerruf erfassen";
        letter_hint:
            en "Use this when a customer cancels by letter, email or phone. If email is set up, they’ll be sent an acknowledgement.",
            de "Für einen Widerruf per Brief, E-Mail oder Telefon. Wenn der Shop E-Mails versendet, erhält der Kunde eine Eingangsbestätigung.";
        letter_day: en "Date the customer sent the request", de "Absendedatum";
        invalid_day(first, last):
            en "Enter a date between {first} (the order date) and {last}.",
            de "Geben Sie ein Datum zwischen dem {first} (Bestelldatum) und dem {last} ein.";
        save_letter: en "Record the request", de "Widerruf speichern";
        nothing_left:
            en "Every copy in this order has already been cancelled or returned, or has a return request.",
            de "Alle Exemplare dieser Bestellung sind storniert, widerrufen oder zurückgegeben.";
        undo: en "Undo the last return request", de "Zuletzt erfassten Widerruf zurücknehmen";
        undo_hint:
            en "Use this if you recorded the request by mistake. The customer may already have had an acknowledgement, so let them know.",
            de "Falls Sie den Widerruf versehentlich erfasst haben. Der Kunde hat vielleicht schon eine Eingangsbestätigung erhalten: Geben Sie ihm Bescheid.";
        undone:
            en "Return request undone: it was recorded by mistake",
            de "Versehentlich erfasster Widerruf zurückgenommen";
    }
}

//! The texts with which the page of an order tells its customer what happens next.

use crate::macros::texts;

texts! {
    order_page: OrderPageTexts {
        thanks: en "Thank you for your order.", de "Vielen Dank für Ihre Bestellung.";
        awaits_payment: en "Awaiting payment", de "Zahlung ausstehend";
        ordered: en "Ordered", de "Bestellt";
        progress: en "Progress", de "Fortschritt";
        next: en "What happens next", de "So geht es weiter";
        packs: en "We are packing your books.", de "Wir packen Ihre Bücher.";
        undeliverable:
            en "We can’t deliver this order, because your address was erased.",
            de "Wir können diese Bestellung nicht liefern, weil Ihre Anschrift gelöscht wurde.";
        packs_when_paid:
            en "We pack your books as soon as they are paid.",
            de "Wir packen Ihre Bücher, sobald sie bezahlt sind.";
        writes_when_sent: en "We write when they are on their way.", de "Wir schreiben Ihnen, wenn sie unterwegs sind.";
        writes_when_ready: en "We write when you can collect them.", de "Wir schreiben Ihnen, wenn Sie sie abholen können.";
        shows_when_sent: en "This page shows when they are on their way.", de "Diese Seite zeigt, wenn sie unterwegs sind.";
        shows_when_ready:
            en "This page shows when you can collect them.",
            de "Diese Seite zeigt, wenn Sie sie abholen können.";
        keeps(days):
            en { One: "We then keep them until the next day.", Other: "We then keep them for {days} days." },
            de { One: "Wir legen sie dann bis zum nächsten Tag zurück.", Other: "Wir legen sie dann {days} Tage zurück." };
        collect_by(day, number):
            en "Your books are ready. Please collect them by {day}, and name the number {number}.",
            de "Ihre Bücher liegen bereit. Bitte holen Sie sie bis zum {day} ab, und nennen Sie die Nummer {number}.";
        lapses: en "After that day we cancel the order.", de "Nach diesem Tag stornieren wir die Bestellung.";
        kept(number):
            en "Your books are ready, and we keep them until you come. Please name the number {number}.",
            de "Ihre Bücher liegen bereit, bis Sie kommen. Bitte nennen Sie die Nummer {number}.";
        uncollected:
            en "This order is cancelled, because it was not collected in time.",
            de "Diese Bestellung ist storniert, weil sie nicht rechtzeitig abgeholt wurde.";
        parcel: en "Your parcel", de "Ihr Paket";
        follow_parcel: en "Follow your parcel", de "Paket verfolgen";
        leaves_soon: en "Your books are packed, and leave us soon.", de "Ihre Bücher sind gepackt und gehen bald auf den Weg.";
        sent(day): en "We sent your books on {day}.", de "Wir haben Ihre Bücher am {day} versandt.";
        collected(day): en "You collected your books on {day}.", de "Sie haben Ihre Bücher am {day} abgeholt.";
        withdrawn:
            en "You have withdrawn from this order, so we will cancel it.",
            de "Sie haben diese Bestellung widerrufen, deshalb stornieren wir sie.";
        send_back(address):
            en "Please send or bring back the copies that you have withdrawn from, and name the order: {address}.",
            de "Bitte senden oder bringen Sie die widerrufenen Exemplare zurück, und nennen Sie die Bestellung: {address}.";
        cancelled: en "This order is cancelled.", de "Diese Bestellung ist storniert.";
        lapsed:
            en "This order is cancelled, because no payment reached us in time. If yours is on its way, we will refund it.",
            de "Diese Bestellung ist storniert, weil die Zahlung nicht rechtzeitig einging. Ist Ihre noch unterwegs, erstatten wir sie.";
        paid_in_full: en "Paid in full. Thank you.", de "Vollständig bezahlt. Vielen Dank.";
        details: en "Your details", de "Ihre Angaben";
        collect_at: en "Collect at", de "Abholung bei";
        deliver_to: en "Delivery to", de "Lieferung an";
        ordered_by: en "Ordered by", de "Bestellt von";
        invoice_to: en "Invoice to", de "Rechnung an";
        mails_to: en "E-mails go to", de "E-Mails gehen an";
        mail_refused(address):
            en "We could not deliver an e-mail to {address}. If the address is wrong, please tell us the right one. This page has all you need.",
            de "Wir konnten eine E-Mail an {address} nicht zustellen. Ist die Adresse falsch, nennen Sie uns bitte die richtige. Auf dieser Seite steht alles Nötige.";
        summary: en "Your order", de "Ihre Bestellung";

        paid_back:
            en "Your payment has gone back to you, so this order is on hold. Please get in touch if you still want the books.",
            de "Ihre Zahlung ist an Sie zurückgegangen, daher ruht diese Bestellung. Bitte melden Sie sich, wenn Sie die Bücher noch möchten.";
    }
}

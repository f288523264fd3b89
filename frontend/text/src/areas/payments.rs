//! The texts about payments that customers read: at the checkout, on the page of an order, and in mails.

use crate::macros::texts;

texts! {
    payments: PaymentTexts {
        on_collection: en "Pay on collection", de "Zahlung bei Abholung";
        on_collection_hint: en "You pay at the shop.", de "Sie zahlen im Laden.";
        on_delivery: en "Pay on delivery", de "Zahlung bei Lieferung";
        on_delivery_hint: en "You pay when the books arrive.", de "Sie zahlen, wenn die Bücher ankommen.";
        by_invoice: en "By invoice", de "Auf Rechnung";
        by_invoice_hint:
            en "You transfer the amount after you have our invoice.",
            de "Sie überweisen den Betrag, nachdem Sie unsere Rechnung haben.";
        in_advance: en "Bank transfer in advance", de "Vorkasse per Überweisung";
        in_advance_hint(days):
            en {
                One: "You get our bank details next. We keep your books until tomorrow.",
                Other: "You get our bank details next. We keep your books for {days} days.",
            },
            de {
                One: "Sie erhalten gleich unsere Bankverbindung. Wir reservieren Ihre Bücher bis morgen.",
                Other: "Sie erhalten gleich unsere Bankverbindung. Wir reservieren Ihre Bücher {days} Tage.",
            };
        online: en "Pay online", de "Online bezahlen";
        online_hint:
            en "By card or wallet, right after you order. Our payment provider Stripe gets your e-mail address, the titles and the amounts.",
            de "Mit Karte oder Wallet, gleich nach der Bestellung. Unser Zahlungsdienst Stripe erhält Ihre E-Mail-Adresse, die Titel und die Beträge.";
        online_unavailable:
            en "Not available at the moment. Please choose another way to pay.",
            de "Zurzeit nicht verfügbar. Bitte wählen Sie eine andere Zahlungsart.";
        online_disrupted:
            en "Not available at the moment. If you order now, we keep your books for an hour, and you can try to pay in that time.",
            de "Zurzeit nicht verfügbar. Wenn Sie jetzt bestellen, reservieren wir Ihre Bücher eine Stunde, und Sie können die Zahlung so lange versuchen.";
        test_card:
            en "Test mode: no real money moves. Use the card 4242 4242 4242 4242, with any future date and any security code.",
            de "Testmodus: Es fließt kein echtes Geld. Nehmen Sie die Karte 4242 4242 4242 4242, mit einem Datum in der Zukunft und beliebiger Prüfnummer.";
        simulation:
            en "Test mode: the payment is a simulation, and no real money moves.",
            de "Testmodus: Die Zahlung ist eine Simulation, und es fließt kein echtes Geld.";
        test_payment: en "Test mode: no real money moves for this order.", de "Testmodus: Für diese Bestellung fließt kein echtes Geld.";

        pay_online:
            en "Please pay online in time. Without a payment, the order is cancelled.",
            de "Bitte bezahlen Sie rechtzeitig online. Ohne Zahlung wird die Bestellung storniert.";
        pay_on_receipt: en "You pay when you get the books.", de "Sie zahlen, wenn Sie die Bücher bekommen.";
        pay_by_invoice: en "You pay by invoice.", de "Sie zahlen auf Rechnung.";
        pay_in_advance:
            en "Please transfer the amount in time, with the reference. Without a payment, the order is cancelled.",
            de "Bitte überweisen Sie den Betrag rechtzeitig und mit dem Verwendungszweck. Ohne Zahlung wird die Bestellung storniert.";
        pay_rest: en "Please transfer the rest.", de "Bitte überweisen Sie den Rest.";
        pay_amount: en "Please transfer this amount.", de "Bitte überweisen Sie diesen Betrag.";
        settle_rest:
            en "Your online payment does not cover this amount. Please contact us to settle it.",
            de "Ihre Online-Zahlung deckt diesen Betrag nicht. Bitte wenden Sie sich an uns, um ihn zu begleichen.";
        pay_by: en "Please pay by", de "Bitte zahlen bis";
        due: en "Still to pay", de "Noch zu zahlen";
        bank: en "Bank details", de "Bankverbindung";
        reference: en "Reference", de "Verwendungszweck";
        last_day: en "To reach us by", de "Zahlungseingang bis";
        credited: en "Credited", de "Gutgeschrieben";
        paid: en "Paid", de "Bezahlt";
        refunded: en "Refunded", de "Erstattet";
        refund_due: en "To be refunded", de "Noch zu erstatten";

        one_step_left: en "One step left: please pay for your books.", de "Nur noch ein Schritt: Bitte bezahlen Sie Ihre Bücher.";
        pay(amount): en "Pay {amount}", de "{amount} bezahlen";
        pay_now: en "Pay now", de "Jetzt bezahlen";
        kept_until:
            en ["We keep your books until ", ". Without a payment by then, the order is cancelled."],
            de ["Wir reservieren Ihre Bücher bis ", ". Ist bis dahin nicht bezahlt, wird die Bestellung storniert."];
        unchecked:
            en "We can’t check your payment just now. If you have paid already, you need do nothing: you can’t be charged twice.",
            de "Wir können Ihre Zahlung gerade nicht prüfen. Falls Sie schon bezahlt haben, müssen Sie nichts tun: Doppelt abgebucht wird nie.";
        back_unpaid:
            en "You came back without paying. You can still pay.",
            de "Sie sind zurückgekommen, ohne zu bezahlen. Sie können das noch nachholen.";
        page_not_open:
            en "We can’t open the payment page right now. Please try again in a moment.",
            de "Wir können die Zahlungsseite gerade nicht öffnen. Bitte versuchen Sie es gleich noch einmal.";
        page_refused:
            en "Our payment provider can’t take this order. Please cancel it, and order again with another way to pay.",
            de "Unser Zahlungsdienst kann diese Bestellung nicht annehmen. Bitte stornieren Sie sie, und bestellen Sie mit einer anderen Zahlungsart neu.";
        try_again: en "Try again", de "Noch einmal versuchen";
        pay_otherwise: en "Cancel and pay another way", de "Stornieren und anders bezahlen";
        pay_otherwise_hint:
            en "We put the books back into your cart, and you order them again.",
            de "Wir legen die Bücher zurück in Ihren Warenkorb, und Sie bestellen sie neu.";
        checking: en "We are checking your payment.", de "Wir prüfen Ihre Zahlung.";
        checking_hint:
            en "Our payment provider has not confirmed it yet. Please do not pay again. This page updates itself.",
            de "Unser Zahlungsdienst hat sie noch nicht bestätigt. Bitte zahlen Sie nicht noch einmal. Diese Seite aktualisiert sich selbst.";
        check_again: en "Check now", de "Jetzt nachsehen";
        time_over: en "The time to pay is over.", de "Die Zeit zum Bezahlen ist abgelaufen.";
        time_over_hint:
            en "If you paid in time, the books are yours. Otherwise we cancel the order, and nothing is charged. This page updates itself.",
            de "Haben Sie rechtzeitig bezahlt, gehören die Bücher Ihnen. Sonst stornieren wir die Bestellung, und es wird nichts abgebucht. Diese Seite aktualisiert sich selbst.";
        lapsed:
            en "This order is cancelled, because it was not paid in time.",
            de "Diese Bestellung ist storniert, weil sie nicht rechtzeitig bezahlt wurde.";
        nothing_charged: en "Nothing was charged.", de "Es wurde nichts abgebucht.";
        late_payment_returns:
            en "We have no payment from you. If one still arrives, we refund it.",
            de "Wir haben keine Zahlung von Ihnen. Geht noch eine ein, erstatten wir sie.";
        payment_unknown:
            en "We have no payment from you. If you did pay, please contact us.",
            de "Wir haben keine Zahlung von Ihnen. Falls Sie doch bezahlt haben, wenden Sie sich bitte an uns.";
        difference_returns(amount):
            en "The payment still includes books that are no longer in this order. We refund the difference of {amount} right after it.",
            de "Die Zahlung enthält noch Bücher, die nicht mehr zu dieser Bestellung gehören. Die Differenz von {amount} erstatten wir gleich danach.";
        kept_unpaid:
            en "All your books are here now. The time to pay online has ended meanwhile, but we keep your order. Please contact us to pay.",
            de "Alle Ihre Bücher sind nun da. Die Frist für die Online-Zahlung ist inzwischen vorbei, aber Ihre Bestellung bleibt bestehen. Bitte wenden Sie sich zum Bezahlen an uns.";
        pay_in_shop:
            en "You pay for this order in our shop, or as you have agreed with us. Its payment page is closed.",
            de "Sie bezahlen diese Bestellung bei uns im Laden oder wie mit uns vereinbart. Ihre Zahlungsseite ist geschlossen.";
        cancelled_but_paid:
            en "You get your whole payment back.",
            de "Sie erhalten Ihre ganze Zahlung zurück.";
        refund_under_way(amount):
            en "We are refunding {amount} to the card or account that you paid with.",
            de "Wir erstatten {amount} auf die Karte oder das Konto, mit dem Sie bezahlt haben.";
        refund_made(amount):
            en "We have refunded {amount} to the card or account that you paid with.",
            de "Wir haben {amount} auf die Karte oder das Konto erstattet, mit dem Sie bezahlt haben.";
        refund_takes_days: en "It can take some days to show there.", de "Es kann einige Tage dauern, bis Sie das dort sehen.";

        cancel_unpaid_title: en "Cancel order", de "Bestellung stornieren";
        cancel_unpaid_hint:
            en "Until it is paid, an order can only be cancelled as a whole. Afterwards you can put its books back into your cart, and order the ones you want.",
            de "Solange sie nicht bezahlt ist, lässt sich eine Bestellung nur ganz stornieren. Danach können Sie ihre Bücher zurück in den Warenkorb legen und die gewünschten bestellen.";
        cancel_unpaid_button: en "Cancel the whole order", de "Ganze Bestellung stornieren";
        refund_after_cancelling:
            en "The money goes back to the card or account that you paid with. That can take some days.",
            de "Das Geld geht zurück auf die Karte oder das Konto, mit dem Sie bezahlt haben. Das kann einige Tage dauern.";
        refund_after_return:
            en "Once we have the books, the money goes back to the card or account that you paid with.",
            de "Sobald wir die Bücher haben, geht das Geld zurück auf die Karte oder das Konto, mit dem Sie bezahlt haben.";

        refill: en "Put the books back into the cart", de "Bücher zurück in den Warenkorb legen";
        refilled: en "The books of your order are in your cart again.", de "Die Bücher Ihrer Bestellung liegen wieder im Warenkorb.";
        refilled_partly:
            en "We could not put everything back into your cart:",
            de "Wir konnten nicht alles zurück in Ihren Warenkorb legen:";
        no_longer_available: en "No longer available.", de "Nicht mehr erhältlich.";

        unpaid_subject: en "Order received, please pay", de "Bestellung eingegangen, bitte bezahlen";
        unpaid_text:
            en "We have your order. One step is left: the payment. If you have just paid, a confirmation follows.",
            de "wir haben Ihre Bestellung. Es fehlt nur noch die Zahlung. Haben Sie gerade bezahlt, folgt eine Bestätigung.";
        never_paid_text:
            en "We got your order, but no payment for it.",
            de "wir haben Ihre Bestellung erhalten, aber keine Zahlung dafür.";
        lapsed_text:
            en "We have cancelled your order, because it was not paid in time. If you still want the books, its page puts them back into your cart.",
            de "wir haben Ihre Bestellung storniert, weil sie nicht rechtzeitig bezahlt wurde. Wenn Sie die Bücher noch möchten, legt die Seite der Bestellung sie zurück in Ihren Warenkorb.";
        lapsed_gift_text:
            en "We have cancelled your order, because it was not paid in time. If you still want to give the book, order it from the gift list again.",
            de "wir haben Ihre Bestellung storniert, weil sie nicht rechtzeitig bezahlt wurde. Wenn Sie das Buch noch schenken möchten, bestellen Sie es erneut über die Geschenkliste.";
        gift_again:
            en "To give this book, order it from the gift list again. Then nobody else gives it too.",
            de "Um dieses Buch zu schenken, bestellen Sie es erneut über die Geschenkliste. Dann schenkt es niemand doppelt.";
        refund_failed_text:
            en "Our refund has not reached your card, and has come back to us. We are sorry. We will pay you back again, or get in touch.",
            de "unsere Erstattung hat Ihre Karte nicht erreicht und ist zu uns zurückgekommen. Bitte entschuldigen Sie das. Wir erstatten erneut oder melden uns bei Ihnen.";
        order_again: en "Order the books again", de "Bücher erneut bestellen";

        online_minimum(amount):
            en "Paying online needs a total of at least {amount}. Please add a book, or choose another way to pay.",
            de "Online bezahlen können Sie ab {amount}. Bitte nehmen Sie ein Buch dazu, oder wählen Sie eine andere Zahlungsart.";
        charged_back(amount): en "Your bank has taken back {amount}.", de "Ihre Bank hat {amount} zurückgebucht.";
    }
}

//! The texts of an order's page, the list of orders, and the lookup of an order.

use crate::macros::texts;

texts! {
    orders: OrderTexts {
        placed: en "Ordered", de "Bestellt";
        packed: en "Packed", de "Gepackt";
        shipped: en "On its way", de "Unterwegs";
        cancelled: en "Cancelled", de "Storniert";
        title(number): en "Order {number}", de "Bestellung {number}";
        other_numbers(numbers): en "Also known as {numbers}.", de "Auch bekannt als {numbers}.";
        book: en "Book", de "Buch";
        amount: en "Amount", de "Betrag";
        total: en "Total", de "Summe";
        delivery: en "Delivery", de "Lieferung";
        save_link:
            en "Save the link to this page: only people who have it can see your order.",
            de "Bewahren Sie den Link zu dieser Seite auf: Nur wer ihn hat, kann Ihre Bestellung sehen.";
        back_to_shop: en "Back to the shop", de "Zurück zum Laden";
        stale:
            en "Your latest orders may be missing here for a moment. They are safe.",
            de "Ihre neuesten Bestellungen fehlen hier vielleicht für einen Moment. Sie sind sicher.";
        no_more_orders: en "No more orders.", de "Keine weiteren Bestellungen.";
        none_in_account:
            en "You have not bought anything with this account yet.",
            de "Mit diesem Konto haben Sie noch nichts gekauft.";
        none_in_browser:
            en "You have not bought anything in this browser yet.",
            de "In diesem Browser haben Sie noch nichts gekauft.";
        other_titles:
            en { One: "and {n} other", Other: "and {n} others" },
            de { One: "und {n} weiteres", Other: "und {n} weitere" };
        latest: en "The latest", de "Die neuesten";
        earlier: en "Earlier orders", de "Frühere Bestellungen";
        account_hint:
            en "Orders you placed before signing in stay with the browser you used, and open with their links.",
            de "Bestellungen von vor der Anmeldung bleiben bei dem Browser, den Sie benutzt haben, und öffnen sich mit ihrem Link.";
        browser_hint:
            en ["These are the orders of this browser. ", "Sign in", " to see those of your account."],
            de ["Das sind die Bestellungen dieses Browsers. ", "Melden Sie sich an", ", um die Ihres Kontos zu sehen."];
        link_access_hint:
            en "Everyone with the link to an order can open it; the order number alone is not enough.",
            de "Wer den Link einer Bestellung hat, kann sie öffnen; die Bestellnummer allein genügt nicht.";
        lookup_hint:
            en "You can also find it under “Your orders”, with its number and your e-mail address.",
            de "Sie finden sie auch unter „Ihre Bestellungen“, mit ihrer Nummer und Ihrer E-Mail-Adresse.";
        lookup_title: en "Find an order", de "Eine Bestellung finden";
        number: en "Order number", de "Bestellnummer";
        lookup_button: en "Find order", de "Bestellung finden";
        lookup_guests_only:
            en "For orders placed as a guest with an e-mail address.",
            de "Für Bestellungen als Gast, bei denen eine E-Mail-Adresse angegeben wurde.";
        invalid_number: en "An order number looks like B17.", de "Eine Bestellnummer sieht aus wie B17.";
        not_found:
            en "We found no order with this number and e-mail address.",
            de "Wir haben keine Bestellung mit dieser Nummer und E-Mail-Adresse gefunden.";

        ready: en "Ready", de "Abholbereit";
        collected: en "Collected", de "Abgeholt";
        line_cancelled: en "cancelled", de "storniert";
        line_withdrawn: en "withdrawn", de "widerrufen";
        line_returned(copies): en "{copies} returned", de "{copies} zurückgegeben";
        paid(amount): en "Paid: {amount}.", de "Bezahlt: {amount}.";
        refunded(amount): en "Refunded in total: {amount}.", de "Insgesamt erstattet: {amount}.";
        refund_due(amount): en "We will refund {amount}.", de "Wir erstatten Ihnen {amount}.";
        back_to_order: en "Back to the order", de "Zurück zur Bestellung";

        check_mail: en "Please check your mail", de "Bitte sehen Sie in Ihr Postfach";
        lookup_check_name:
            en "The name has to be that of the order, too.",
            de "Auch der Name muss dem der Bestellung entsprechen.";
        lookup_mail_hint:
            en "We send the order’s link to that address.",
            de "Wir senden den Link zur Bestellung an diese Adresse.";
        lookup_link_sent:
            en "If this number and e-mail address belong to an order, the address gets a mail with its link. If none arrives within a few minutes, please check both and try again.",
            de "Wenn diese Nummer und E-Mail-Adresse zu einer Bestellung gehören, erhält die Adresse eine E-Mail mit dem Link. Kommt in einigen Minuten keine an, prüfen Sie bitte beides und versuchen Sie es erneut.";
    }
}

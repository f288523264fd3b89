//! The texts of an order's page, the list of orders, and the lookup of an order.

use crate::macros::texts;

texts! {
    orders: OrderTexts {
        placed: en "Ordered", de "Bestellt";
        packed: en "Packed", de "Gepackt";
        shipped: en "On its way", de "Unterwegs";
        cancelled: en "Cancelled", de "Storniert";
        title(number): en "Order {number}", de "Bestellung {number}";
        ordered_on(day): en "Ordered on {day}", de "Bestellt am {day}";
        other_numbers(numbers): en "Also listed as {numbers}.", de "Auch geführt als {numbers}.";
        book: en "Book", de "Buch";
        amount: en "Amount", de "Betrag";
        total: en "Total", de "Summe";
        delivery: en "Delivery", de "Lieferung";
        save_link:
            en "Please save the link to this page. Only people who have it can see your order.",
            de "Bewahren Sie den Link zu dieser Seite auf: Nur wer ihn hat, kann Ihre Bestellung sehen.";
        back_to_shop: en "Back to the shop", de "Zurück zum Shop";
        stale:
            en "Your latest orders may take a moment to appear here. Don’t worry, they’re safe.",
            de "Ihre neuesten Bestellungen erscheinen hier vielleicht erst in einem Moment. Keine Sorge, sie sind gespeichert.";
        no_more_orders: en "No more orders.", de "Keine weiteren Bestellungen.";
        none_in_account:
            en "You haven’t placed any orders with this account yet.",
            de "Mit diesem Konto haben Sie noch nichts bestellt.";
        none_in_browser:
            en "You haven’t placed any orders on this device yet.",
            de "Auf diesem Gerät haben Sie noch nichts bestellt.";
        other_titles:
            en { One: "and {n} other", Other: "and {n} others" },
            de { One: "und {n} weiteres", Other: "und {n} weitere" };
        latest: en "Latest orders", de "Neueste Bestellungen";
        earlier: en "Earlier orders", de "Frühere Bestellungen";
        as_guest: en "ordered as a guest", de "als Gast bestellt";
        account_hint:
            en "Orders that you placed as a guest aren’t part of your account. They’re listed on the device you used until you sign out there, and their links keep working.",
            de "Bestellungen, die Sie als Gast aufgegeben haben, gehören nicht zu Ihrem Konto. Sie stehen auf dem verwendeten Gerät, bis Sie sich dort abmelden, und ihre Links bleiben gültig.";
        browser_hint:
            en {
                before: "These are the orders you’ve placed on this device. ",
                marked: "Sign in",
                after: " to see the orders in your account.",
            },
            de {
                before: "Hier stehen die Bestellungen, die Sie auf diesem Gerät aufgegeben haben. ",
                marked: "Melden Sie sich an",
                after: ", um die Bestellungen in Ihrem Konto zu sehen.",
            };
        link_access_hint:
            en "Please keep your order links private: anyone who has one can open that order.",
            de "Bitte geben Sie die Links zu Ihren Bestellungen nicht weiter: Wer einen Link hat, kann die Bestellung öffnen.";
        lookup_hint:
            en "You can also find it under “Your orders”, using the order number and your email address.",
            de "Sie finden sie auch unter „Ihre Bestellungen“, mit der Bestellnummer und Ihrer E-Mail-Adresse.";
        lookup_title: en "Find an order", de "Eine Bestellung finden";
        number: en "Order number", de "Bestellnummer";
        lookup_button: en "Find order", de "Bestellung finden";
        lookup_guests_only:
            en "Ordered without an account? Enter the details of your order.",
            de "Ohne Konto bestellt? Geben Sie die Angaben zu Ihrer Bestellung ein.";
        invalid_number: en "Enter an order number, such as B17.", de "Geben Sie eine Bestellnummer ein, etwa B17.";
        not_found:
            en "We couldn’t find an order with that number and email address.",
            de "Wir haben keine Bestellung mit dieser Nummer und E-Mail-Adresse gefunden.";

        ready: en "Ready to collect", de "Abholbereit";
        collected: en "Collected", de "Abgeholt";
        line_cancelled: en "cancelled", de "storniert";
        line_withdrawn: en "return requested", de "widerrufen";
        line_returned(copies): en "{copies} returned", de "{copies} zurückgegeben";
        paid(amount): en "Paid: {amount}.", de "Bezahlt: {amount}.";
        refunded(amount): en "Refunded in total: {amount}.", de "Insgesamt erstattet: {amount}.";
        refund_due(amount): en "We’ll refund {amount}.", de "Wir erstatten Ihnen {amount}.";
        back_to_order: en "Back to the order", de "Zurück zur Bestellung";

        check_mail: en "Please check your email", de "Bitte sehen Sie in Ihr Postfach";
        lookup_check_name:
            en "The name must also match the one on the order.",
            de "Auch der Name muss mit dem in der Bestellung übereinstimmen.";
        lookup_mail_hint:
            en "We’ll email you a link to your order.",
            de "Wir senden Ihnen per E-Mail einen Link zu Ihrer Bestellung.";
        lookup_link_sent:
            en "If the number and email address match an order, we’ll email you a link to it. If it doesn’t arrive within a few minutes, please check both and try again.",
            de "Wenn Nummer und E-Mail-Adresse zu einer Bestellung passen, senden wir Ihnen den Link per E-Mail. Sollte in den nächsten Minuten nichts ankommen, prüfen Sie bitte beide Angaben und versuchen Sie es erneut.";
        sent: en "Sent", de "Versandt";
        all_returned: en "Returned", de "Zurückgegeben";
        partly_returned: en "Partly returned", de "Teilweise zurückgegeben";
        replaced: en "Replaced by a new order", de "Durch eine neue Bestellung ersetzt";
    }
}

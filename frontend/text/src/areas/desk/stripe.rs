//! The texts of the settings about the ways to pay and the shop's Stripe account.

use crate::macros::texts;

texts! {
    desk_stripe: DeskStripeTexts {
        online:
            en (
                "Online",
                "By card or digital wallet, on Stripe’s payment page. Orders that aren’t paid within an hour are cancelled.",
            ),
            de (
                "Online",
                "Mit Karte oder Wallet auf der Zahlungsseite von Stripe. Bestellungen, die nach einer Stunde nicht bezahlt sind, werden storniert.",
            );
        on_receipt:
            en ("On collection or delivery", "Cash or card when the customer gets the books. For a delivery, you or your carrier must collect the money."),
            de ("Bei Abholung oder Lieferung", "Bar oder mit Karte, wenn der Kunde die Bücher erhält. Bei einer Lieferung kassieren Sie selbst oder per Nachnahme.");
        invoice:
            en ("By invoice", "The customer gets the books first and pays by bank transfer afterwards."),
            de ("Auf Rechnung", "Der Kunde erhält erst die Bücher und überweist dann.");
        in_advance:
            en ("Bank transfer in advance", "The order stays in “Awaiting payment” until you record the payment."),
            de ("Vorkasse", "Die Bestellung bleibt unter „Wartet auf Zahlung“, bis Sie die Zahlung erfassen.");
        collection: en "Collection", de "Abholung";
        delivery: en "Delivery", de "Lieferung";
        ticks_need_key:
            en "You need a Stripe key to offer this. When you save a key, both boxes are ticked automatically.",
            de "Dafür brauchen Sie einen Stripe-Schlüssel. Sobald Sie einen speichern, werden beide Haken automatisch gesetzt.";
        only_method:
            en "You need a Stripe key to take online payments. Enter one, or tick another payment method.",
            de "Für Online-Zahlungen brauchen Sie einen Stripe-Schlüssel. Tragen Sie einen ein oder wählen Sie eine andere Zahlungsart.";

        not_set_up: en "Not set up", de "Nicht eingerichtet";
        connected: en "Connected", de "Verbunden";
        test_mode: en "Test mode", de "Testmodus";
        simulation: en "Simulation", de "Simulation";
        key_refused: en "Key rejected", de "Schlüssel abgelehnt";
        unreachable: en "Can’t reach Stripe", de "Stripe nicht erreichbar";
        failing: en "Stripe reports an error", de "Stripe meldet einen Fehler";
        unclear_currency: en "Currency unclear", de "Währung unklar";
        test_warning:
            en "Test mode: no real money is taken. Anyone can “pay” with a test card such as 4242\u{a0}4242\u{a0}4242\u{a0}4242. In a public shop, such an order can only be cancelled. Save your live key to take real payments.",
            de "Testmodus: Es fließt kein Geld. Alle können mit einer Testkarte wie 4242\u{a0}4242\u{a0}4242\u{a0}4242 „bezahlen“. In einem öffentlichen Shop lässt sich eine solche Bestellung nur stornieren. Für echte Zahlungen speichern Sie Ihren Live-Schlüssel.";
        simulation_warning:
            en "Test mode: Stripe is only simulated, and no real money is taken. Anyone can “pay” with a test card, and the order then counts as paid.",
            de "Testmodus: Stripe wird nur simuliert, es fließt kein Geld. Alle können mit einer Testkarte „bezahlen“, und die Bestellung gilt dann als bezahlt.";
        interruption:
            en "Online payments and their refunds are paused until this is fixed. Your other payment methods still work.",
            de "Bis das behoben ist, ruhen Online-Zahlungen und deren Erstattungen. Die anderen Zahlungsarten funktionieren weiterhin.";

        steps_title: en "How to get a key", de "So erhalten Sie einen Schlüssel";
        steps:
            en [
                "Open an account at stripe.com. Go to its “API keys” page and copy the “Secret key”.",
                "Start with the test key (sk_test_…): paste it below, save, and place a test order in your shop.",
                "When Stripe has activated your account, save the live key (sk_live_…) to take real payments.",
            ],
            de [
                "Eröffnen Sie ein Konto bei stripe.com. Kopieren Sie dort auf der Seite „API-Schlüssel“ den „Geheimschlüssel“.",
                "Beginnen Sie mit dem Testschlüssel (sk_test_…): unten einfügen, speichern und im Shop eine Testbestellung aufgeben.",
                "Sobald Stripe Ihr Konto aktiviert hat, speichern Sie den Live-Schlüssel (sk_live_…), um echte Zahlungen anzunehmen.",
            ];
        to_keys: en "Open “API keys” in Stripe", de "„API-Schlüssel“ bei Stripe öffnen";

        key: en "Stripe secret key", de "Geheimschlüssel von Stripe";
        test_key(end): en "The test key ending in {end}", de "Der Testschlüssel mit der Endung {end}";
        live_key(end): en "The live key ending in {end}", de "Der Live-Schlüssel mit der Endung {end}";
        no_key:
            en "The key is stored encrypted and won’t be shown again.",
            de "Der Schlüssel wird verschlüsselt gespeichert und danach nicht mehr angezeigt.";
        has_key(key):
            en "{key} has been saved. Leave this blank to keep it. To refund earlier orders, you need a key from the same Stripe account.",
            de "{key} ist gespeichert. Lassen Sie das Feld leer, um ihn zu behalten. Um frühere Bestellungen zu erstatten, brauchen Sie einen Schlüssel desselben Stripe-Kontos.";
        unsaved_key(key):
            en "{key} has been entered but not saved yet. Save to start using it. You don’t need to paste it again.",
            de "{key} ist eingegeben, aber noch nicht gespeichert. Speichern Sie, um ihn zu verwenden; erneutes Einfügen ist nicht nötig.";
        remove_key: en "Remove the key", de "Schlüssel entfernen";
        key_conflict:
            en "Another administrator has changed the key. If you save again, your change will replace theirs.",
            de "Jemand aus Ihrem Team hat den Schlüssel geändert. Wenn Sie erneut speichern, gilt Ihre Eingabe.";
        publishable:
            en "This is the publishable key. You need the “Secret key”, which is next to it on Stripe’s “API keys” page and begins with sk_.",
            de "Das ist der veröffentlichbare Schlüssel. Sie brauchen den „Geheimschlüssel“, der bei Stripe auf der Seite „API-Schlüssel“ daneben steht und mit sk_ beginnt.";
        webhook_secret:
            en "This is a webhook secret, and the shop doesn’t need a webhook. Copy the “Secret key” from Stripe’s “API keys” page. It begins with sk_.",
            de "Das ist ein Webhook-Schlüssel; der Shop braucht aber keinen Webhook. Kopieren Sie bei Stripe den „Geheimschlüssel“ von der Seite „API-Schlüssel“. Er beginnt mit sk_.";
        malformed:
            en "This isn’t a complete key. Copy the “Secret key” from Stripe’s “API keys” page. It begins with sk_test_ or sk_live_.",
            de "Das ist kein vollständiger Schlüssel. Kopieren Sie den „Geheimschlüssel“ von der Seite „API-Schlüssel“ bei Stripe; er beginnt mit sk_test_ oder sk_live_.";
        needs_url:
            en "Stripe sends customers back to your shop after they pay. Enter your shop’s web address, such as https://shop.example.",
            de "Stripe leitet Ihre Kundschaft nach dem Bezahlen zurück in Ihren Shop. Tragen Sie dessen Webadresse ein, etwa https://shop.example.";
        live_in_simulation:
            en "This shop only simulates Stripe, so it can’t use a live key. Use a test key, or ask the person who runs your server to start the shop without the simulation (STRIPE_API_URL).",
            de "Dieser Shop simuliert Stripe nur und nimmt deshalb keinen Live-Schlüssel an. Verwenden Sie einen Testschlüssel oder bitten Sie Ihre Serverbetreuung, den Shop ohne die Simulation (STRIPE_API_URL) zu starten.";
        stranded(order):
            en "The payment for order {order} is still in progress and needs the Stripe account that your saved key belongs to. Untick “Online” and save, wait an hour, and then change or remove the key.",
            de "Die Zahlung für Bestellung {order} läuft noch über das Stripe-Konto des gespeicherten Schlüssels. Entfernen Sie die Haken bei „Online“ und speichern Sie. Warten Sie eine Stunde und ändern oder entfernen Sie dann den Schlüssel.";
        payments_unknown:
            en "Nothing was saved, because the shop couldn’t check whether any payments in progress still need the saved key. Please save again in a moment.",
            de "Nichts wurde gespeichert: Der Shop konnte gerade nicht prüfen, ob der gespeicherte Schlüssel noch für laufende Zahlungen gebraucht wird. Bitte speichern Sie gleich noch einmal.";
        currency(sign):
            en "Stripe needs to know which currency “{sign}” stands for.",
            de "Stripe muss wissen, für welche Währung „{sign}“ steht.";
        needs_currency(sign):
            en "Customers can’t pay online until you choose which currency “{sign}” stands for.",
            de "Online-Zahlungen sind erst möglich, wenn Sie angeben, für welche Währung „{sign}“ steht.";
        currency_code: en "Currency of your prices", de "Währung Ihrer Preise";

        check: en "Test the key", de "Schlüssel testen";
        nothing_to_check: en "Paste a key first.", de "Fügen Sie zuerst einen Schlüssel ein.";
        not_checked: en "This key can’t be tested.", de "Dieser Schlüssel lässt sich nicht testen.";
        check_passed(key):
            en "{key} works. This was only a test, so nothing was saved.",
            de "{key} funktioniert. Beim Test wurde nichts gespeichert.";
        check_failed(key): en "{key} didn’t pass the test.", de "{key} hat den Test nicht bestanden.";
        saved_key_stays: en "Your saved key hasn’t been changed.", de "Der gespeicherte Schlüssel bleibt unverändert.";
        bad_key:
            en "Stripe rejected the key. It’s incomplete, has been revoked, or doesn’t have permission to manage payments and refunds. Copy the “Secret key” from Stripe’s “API keys” page again, or create a new one there.",
            de "Stripe lehnt den Schlüssel ab: Er ist unvollständig oder widerrufen oder darf keine Zahlungen und Erstattungen verwalten. Kopieren Sie den „Geheimschlüssel“ erneut von der Seite „API-Schlüssel“ bei Stripe, oder erstellen Sie dort einen neuen.";
        no_answer:
            en "Stripe isn’t responding right now. This doesn’t mean the key is wrong, so test it again in a few minutes. If the problem continues, check that the shop’s server can reach the internet.",
            de "Stripe antwortet gerade nicht. Das heißt nicht, dass der Schlüssel falsch ist: Testen Sie ihn in einigen Minuten erneut. Besteht das Problem weiter, prüfen Sie, ob der Server des Shops Zugang zum Internet hat.";
        refusal(message):
            en "Stripe says: “{message}” Check your Stripe account for outstanding tasks.",
            de "Stripe meldet: „{message}“ Prüfen Sie, ob in Ihrem Stripe-Konto noch Aufgaben offen sind.";
        odd_answer:
            en "Stripe sent an unexpected response. Test the key again in a few minutes.",
            de "Stripe hat eine unerwartete Antwort gesendet. Testen Sie den Schlüssel in einigen Minuten erneut.";
    }
}

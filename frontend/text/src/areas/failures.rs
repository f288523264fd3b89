//! The texts of error pages.

use crate::macros::texts;

texts! {
    failures: FailureTexts {
        bad_request:
            en (
                "That did not work",
                "Something was missing in the request. Going back and trying again usually helps.",
            ),
            de (
                "Das hat nicht geklappt",
                "In der Anfrage fehlte etwas. Meist hilft es, zurückzugehen und es noch einmal zu versuchen.",
            );
        list_forbidden:
            en (
                "Please start from the list",
                "For your safety, a list can only be changed on a page of this shop that you opened.",
            ),
            de (
                "Bitte beginnen Sie auf der Liste",
                "Zu Ihrer Sicherheit lässt sich eine Liste nur auf einer Seite dieses Ladens ändern, die Sie geöffnet haben.",
            );
        forbidden:
            en (
                "Please start from the shop’s own page",
                "For your safety, a form only works on a page of this shop that you opened.",
            ),
            de (
                "Bitte beginnen Sie auf einer Seite des Ladens",
                "Zu Ihrer Sicherheit funktioniert ein Formular nur auf einer Seite dieses Ladens, die Sie geöffnet haben.",
            );
        order_limit:
            en (
                "Please contact us about this order",
                "We couldn’t take this order online, so it was not placed. Call or email us, and we’ll gladly take it for you.",
            ),
            de (
                "Bitte wenden Sie sich für diese Bestellung an uns",
                "Diese Bestellung konnten wir online nicht annehmen; sie wurde nicht aufgegeben. Rufen Sie uns an oder schreiben Sie uns, dann nehmen wir sie gern auf.",
            );
        order_limit_rule(copies):
            en "This can happen with large orders: we take up to {copies} unpaid copies a day from one person or network.",
            de "Das kann bei großen Bestellungen vorkommen: Von einer Person oder aus einem Netzwerk nehmen wir pro Tag bis zu {copies} unbezahlte Exemplare an.";
        back_to_order: en "Back to my order", de "Zurück zu meiner Bestellung";
        needs_customer:
            en (
                "Please order at the checkout",
                "This shop needs your name and e-mail address for an order. Nothing was bought: go back, and order from there.",
            ),
            de (
                "Bitte bestellen Sie an der Kasse",
                "Dieser Laden braucht für eine Bestellung Ihren Namen und Ihre E-Mail-Adresse. Es wurde nichts gekauft: Gehen Sie zurück, und bestellen Sie von dort.",
            );
        no_carts:
            en (
                "Not in this shop",
                "This shop has no carts, no lists and no accounts. Buy one book at a time, with “Buy now” on its page.",
            ),
            de (
                "Nicht in diesem Laden",
                "Dieser Laden hat keine Warenkörbe, keine Listen und keine Konten. Kaufen Sie ein Buch nach dem anderen, mit „Jetzt kaufen“ auf seiner Seite.",
            );
        order_not_found:
            en ("Order not found", "Check that you copied the whole link. It is long because it is secret. If it is whole, ask the shop."),
            de (
                "Bestellung nicht gefunden",
                "Prüfen Sie, ob Sie den ganzen Link kopiert haben. Er ist lang, weil er geheim ist. Ist er vollständig, fragen Sie im Laden nach.",
            );
        list_not_found:
            en ("List not found", "Check that you copied the whole link. It is long because it is secret."),
            de (
                "Liste nicht gefunden",
                "Prüfen Sie, ob Sie den ganzen Link kopiert haben. Er ist lang, weil er geheim ist.",
            );
        no_longer_sold:
            en ("We no longer sell this book", "The search box above finds all books that we have, perhaps also another edition."),
            de (
                "Dieses Buch führen wir nicht mehr",
                "Die Suche oben findet alle Bücher, die wir haben, vielleicht auch eine andere Ausgabe.",
            );
        page_not_found:
            en (
                "Page not found",
                "The page may have moved, or the link may have a typing mistake. The search box above finds every book we have.",
            ),
            de (
                "Seite nicht gefunden",
                "Vielleicht ist die Seite umgezogen, oder im Link ist ein Tippfehler. Das Suchfeld oben findet jedes Buch, das wir haben.",
            );
        method_not_allowed:
            en ("That does not work here", "This address does not accept this kind of request."),
            de ("Das geht hier nicht", "Diese Adresse nimmt solche Anfragen nicht an.");
        gone:
            en ("No longer here", "This page was removed on purpose."),
            de ("Nicht mehr da", "Diese Seite wurde mit Absicht entfernt.");
        too_large:
            en ("Too much at once", "You sent more than this shop accepts."),
            de ("Zu viel auf einmal", "Sie haben mehr gesendet, als dieser Laden annimmt.");
        unsupported_format:
            en ("Wrong format", "This page can’t read what was sent."),
            de ("Falsches Format", "Diese Seite kann nicht lesen, was gesendet wurde.");
        invalid_value:
            en ("Something is not right", "One of the values is not valid."),
            de ("Etwas stimmt nicht", "Einer der Werte ist ungültig.");
        rate_limited:
            en ("A little slower, please", "Too many attempts in a short time. Nothing was done."),
            de ("Etwas langsamer, bitte", "Zu viele Versuche in kurzer Zeit. Es ist nichts geschehen.");
        catalog_unavailable:
            en (
                "Books are unavailable right now",
                "Our catalog does not answer at the moment. It is usually back within seconds: reload this page.",
            ),
            de (
                "Die Bücher sind gerade nicht verfügbar",
                "Unser Katalog antwortet gerade nicht. Meist ist er in Sekunden wieder da: Laden Sie diese Seite neu.",
            );
        search_not_ready:
            en (
                "The search is being set up",
                "That takes a few minutes at most: reload this page. Until then you can find every book by topic.",
            ),
            de (
                "Die Suche wird eingerichtet",
                "Das dauert höchstens ein paar Minuten: Laden Sie diese Seite neu. Bis dahin finden Sie jedes Buch über die Themen.",
            );
        orders_unavailable:
            en (
                "Orders are unavailable right now",
                "We can’t show orders at the moment. Your orders are safe; try again in a moment.",
            ),
            de (
                "Bestellungen sind gerade nicht verfügbar",
                "Wir können Bestellungen gerade nicht anzeigen. Ihre Bestellungen sind sicher; versuchen Sie es gleich noch einmal.",
            );
        list_uncertain:
            en ("No answer came in time", "Your change may have been saved: check the list before you try again."),
            de (
                "Es kam keine rechtzeitige Antwort",
                "Vielleicht wurde Ihre Änderung gespeichert: Sehen Sie auf der Liste nach, bevor Sie es noch einmal versuchen.",
            );
        lists_unavailable:
            en (
                "Lists are unavailable right now",
                "Nothing was changed. What is on your device is safe; reload this page in a moment.",
            ),
            de (
                "Listen sind gerade nicht verfügbar",
                "Es wurde nichts geändert. Was auf Ihrem Gerät ist, ist sicher; laden Sie diese Seite gleich noch einmal.",
            );
        copy_unavailable:
            en (
                "This copy is unavailable right now",
                "The catalog that has the last copy does not answer at the moment. Nothing was bought; it is usually back within seconds.",
            ),
            de (
                "Dieses Exemplar ist gerade nicht verfügbar",
                "Der Katalog mit dem letzten Exemplar antwortet gerade nicht. Es wurde nichts gekauft; meist ist er in Sekunden wieder da.",
            );
        copy_stranded:
            en (
                "Not for sale at the moment",
                "The shop has to repair its stock before it can sell the remaining copies of this book, and that can take a while. Nothing was bought.",
            ),
            de (
                "Zurzeit nicht zu kaufen",
                "Der Laden muss erst seinen Bestand in Ordnung bringen, bevor er die übrigen Exemplare dieses Buches verkaufen kann, und das kann dauern. Es wurde nichts gekauft.",
            );
        carts_unavailable:
            en (
                "Carts are unavailable right now",
                "Your cart is safe, and nothing was changed. You can still browse, and buy without a cart: press “Buy now” on the page of a book.",
            ),
            de (
                "Warenkörbe sind gerade nicht verfügbar",
                "Ihr Warenkorb ist sicher, und nichts wurde geändert. Sie können sich weiter umsehen und ohne Warenkorb kaufen: mit „Jetzt kaufen“ auf der Seite eines Buches.",
            );
        cart_uncertain:
            en ("No answer came in time", "Your change may have been saved. Check your cart before you try again."),
            de (
                "Es kam keine rechtzeitige Antwort",
                "Vielleicht wurde Ihre Änderung gespeichert. Sehen Sie in Ihren Warenkorb, bevor Sie es noch einmal versuchen.",
            );
        checkout_uncertain:
            en (
                "We can’t tell yet",
                "Your order may have been placed, but we can’t check that right now. Nothing is lost: try again, and you see that order or it is placed now.",
            ),
            de (
                "Das wissen wir noch nicht",
                "Vielleicht wurde Ihre Bestellung aufgegeben, aber wir können das gerade nicht prüfen. Verloren ist nichts: Versuchen Sie es noch einmal, dann sehen Sie diese Bestellung, oder sie wird jetzt aufgegeben.",
            );
        accounts_unavailable:
            en ("Accounts are unavailable right now", "Nothing was done. You can still buy without an account."),
            de (
                "Konten sind gerade nicht verfügbar",
                "Es ist nichts geschehen. Sie können weiterhin ohne Konto kaufen.",
            );
        order_uncertain:
            en ("No answer came in time", "Your order may have gone through. Press the button to find out."),
            de (
                "Es kam keine rechtzeitige Antwort",
                "Vielleicht ist Ihre Bestellung durchgegangen. Drücken Sie den Knopf, um es zu erfahren.",
            );
        paused_nothing_bought:
            en ("Checkout is paused", "Browsing still works, and nothing you chose is lost. Nothing was bought."),
            de (
                "Die Kasse macht Pause",
                "Umsehen können Sie sich weiter, und nichts, was Sie gewählt haben, ist verloren. Es wurde nichts gekauft.",
            );
        paused:
            en ("Checkout is paused", "Browsing still works, and nothing you chose is lost."),
            de (
                "Die Kasse macht Pause",
                "Umsehen können Sie sich weiter, und nichts, was Sie gewählt haben, ist verloren.",
            );
        internal_error:
            en ("Something broke here", "That was our fault, not yours. It has been noted; trying again may help."),
            de (
                "Hier ist etwas kaputtgegangen",
                "Das war unser Fehler, nicht Ihrer. Er ist vermerkt; vielleicht hilft es, es noch einmal zu versuchen.",
            );
        lists_still_work: en ["Your ", "lists", " still work."], de ["Ihre ", "Listen", " funktionieren weiterhin."];
        retry_is_safe:
            en "Trying again is safe: you will not buy twice.",
            de "Sie können es gefahrlos noch einmal versuchen: Es wird nicht doppelt gekauft.";
        nothing_changed: en "Nothing was changed yet.", de "Noch wurde nichts geändert.";
        back: en "Back to the previous page", de "Zurück zur vorigen Seite";
        back_to_list: en "Back to the list", de "Zurück zur Liste";
        back_to_lists: en "Back to the lists", de "Zurück zu den Listen";
        report_hint: en ["If you report this, mention ", "."], de ["Wenn Sie das melden, nennen Sie ", "."];

        resend_form:
            en "The shop did not answer. Please send the form again: nothing happens twice.",
            de "Der Laden hat nicht geantwortet. Bitte senden Sie das Formular noch einmal: Nichts geschieht doppelt.";

        no_room:
            en ("The shop can’t take orders or changes right now", "Nothing was bought or changed. Please try again later."),
            de (
                "Der Shop nimmt gerade keine Bestellungen und Änderungen an",
                "Es wurde nichts gekauft oder geändert. Bitte versuchen Sie es später noch einmal.",
            );
    }
}

//! The texts about online payments that staff read beside orders, and that invoices and credit notes print.

use crate::macros::texts;

texts! {
    desk_online: DeskOnlineTexts {
        method: en "Online", de "Online";
        test_mode: en "Payments: test mode", de "Zahlungen: Testmodus";
        simulation: en "Payments: simulated", de "Zahlungen: simuliert";

        awaited: en "Awaits online payment", de "Online-Zahlung offen";
        paid: en "Paid online", de "Online bezahlt";
        refund_under_way: en "Refund under way", de "Erstattung läuft";
        refund_stopped: en "Refund stopped", de "Erstattung gestoppt";
        test_payment: en "Test payment", de "Testzahlung";
        test_warning:
            en "Test payment: no real money has arrived. Hand out no books for it.",
            de "Testzahlung: Es ist kein echtes Geld eingegangen. Geben Sie dafür keine Bücher heraus.";
        test_refund:
            en "Test payment: pay no real money back. If Stripe can’t make the refund, record it as made another way to close the order.",
            de "Testzahlung: Zahlen Sie kein echtes Geld zurück. Kann Stripe nicht erstatten, tragen Sie die Erstattung als anders gezahlt ein, um die Bestellung abzuschließen.";
        test_not_packed:
            en "It has only a test payment, so no money has arrived. To try packing, use its own page.",
            de "Sie hat nur eine Testzahlung, es ist kein Geld eingegangen. Probeweise packen Sie sie auf ihrer eigenen Seite.";
        test_picks:
            en "Orders with only a test payment are left out:",
            de "Bestellungen, die nur eine Testzahlung haben, fehlen in dieser Liste:";

        uneven: en "Online payments to settle", de "Online-Zahlungen auszugleichen";
        all_even:
            en ("All online payments are even", "An order that is paid online appears here while a refund or a further payment is open."),
            de ("Alle Online-Zahlungen sind ausgeglichen", "Eine online bezahlte Bestellung steht hier, solange eine Erstattung oder Nachzahlung offen ist.");
        to_customer(amount): en "{amount} to pay back", de "{amount} zu erstatten";
        from_customer(amount): en "{amount} to collect", de "{amount} nachzufordern";
        need_staff(orders):
            en { One: "1 needs you", Other: "{orders} need you" },
            de { One: "1 wartet auf Sie", Other: "{orders} warten auf Sie" };
        need_nobody: en "The refunds go by themselves", de "Die Erstattungen laufen von selbst";
        being_paid: en "Being paid online", de "Wird online bezahlt";

        payable_until(time):
            en "The customer can pay online until {time}. Without a payment, the order is then cancelled by itself.",
            de "Die Kundschaft kann bis {time} Uhr online bezahlen. Ohne Zahlung wird die Bestellung dann von selbst storniert.";
        undecided:
            en "The time to pay has ended. The books stay reserved until Stripe says whether the customer has paid.",
            de "Die Zahlungsfrist ist vorbei. Die Bücher bleiben reserviert, bis Stripe meldet, ob bezahlt wurde.";
        about_to_lapse:
            en "The customer has not paid in time. The order is being cancelled.",
            de "Die Kundschaft hat nicht rechtzeitig bezahlt. Die Bestellung wird gerade storniert.";
        pay_in_shop: en "Paid in the shop instead", de "Stattdessen im Laden bezahlt";
        pay_in_shop_hint:
            en "Use this if the customer comes to pay by cash or card. It first closes the payment page, so that they can’t pay twice. Take the money only after that. The page can’t be opened again.",
            de "Wählen Sie das, wenn die Kundschaft bar oder mit Karte zahlen möchte. Zuerst wird die Zahlungsseite geschlossen, damit nicht doppelt bezahlt wird. Kassieren Sie erst danach. Die Seite lässt sich nicht wieder öffnen.";
        close_page: en "Close the payment page", de "Zahlungsseite schließen";
        waived: en "To be paid in the shop instead", de "Wird stattdessen im Laden bezahlt";
        take_money_now(amount):
            en "The payment page is closed, and nothing was paid online. Take {amount}, and record it below.",
            de "Die Zahlungsseite ist geschlossen, online wurde nichts bezahlt. Kassieren Sie {amount} und tragen Sie die Zahlung unten ein.";
        page_still_open:
            en "Take no money yet: Stripe has not confirmed that the payment page is closed. Reload this page in a moment.",
            de "Kassieren Sie noch nicht: Stripe hat noch nicht bestätigt, dass die Zahlungsseite geschlossen ist. Laden Sie diese Seite gleich neu.";
        paid_online_first:
            en "Take no money: the customer has already paid online.",
            de "Kassieren Sie nicht: Die Kundschaft hat schon online bezahlt.";
        kept_until_paid:
            en "The customer pays in the shop. The order stays on hold until you record that payment or cancel it.",
            de "Die Kundschaft zahlt im Laden. Die Bestellung bleibt zurückgestellt, bis Sie die Zahlung eintragen oder sie stornieren.";
        page_closes:
            en "The payment page is closed. If the customer pays at this very moment, the money goes back to their card by itself.",
            de "Die Zahlungsseite wird geschlossen. Zahlt die Kundschaft gerade in diesem Moment, geht das Geld von selbst auf ihre Karte zurück.";
        rest_open(amount):
            en "The online payment leaves {amount} open. The shop never charges a card again: ask the customer for the rest, and record it here.",
            de "Nach der Online-Zahlung sind noch {amount} offen. Der Shop belastet keine Karte erneut: Fordern Sie den Rest an, und tragen Sie ihn hier ein.";
        paid_twice:
            en "This order was paid online twice, so nothing goes back by itself. Make the refund in Stripe’s dashboard, then record it here.",
            de "Diese Bestellung wurde zweimal online bezahlt, daher wird nichts von selbst erstattet. Erstatten Sie im Dashboard von Stripe, und tragen Sie es dann hier ein.";
        order_value: en "Order value", de "Bestellwert";
        at_stripe: en "Open in Stripe’s dashboard", de "Im Dashboard von Stripe öffnen";
        failed: en "came back to you", de "wieder bei Ihnen";

        not_packed:
            en "The order was not marked as packed: its online payment has not arrived.",
            de "Die Bestellung wurde nicht als gepackt markiert: Ihre Online-Zahlung ist nicht eingegangen.";
        unpaid_warning:
            en "Not paid yet. Hand out no books until the payment has arrived.",
            de "Noch nicht bezahlt. Geben Sie keine Bücher heraus, bis die Zahlung eingegangen ist.";
        is_unpaid: en "It waits for its online payment.", de "Sie wartet auf die Online-Zahlung.";
        takes_no_payment:
            en "Nothing was recorded: only Stripe can report the payment of this order. If the customer wants to pay here, choose “Paid in the shop instead” first.",
            de "Nichts wurde gespeichert: Nur Stripe kann die Zahlung dieser Bestellung melden. Soll hier bezahlt werden, wählen Sie zuerst „Stattdessen im Laden bezahlt“.";
        takes_no_refund:
            en "Nothing was recorded: this money goes back to the customer’s card by itself. Do not pay it back a second time.",
            de "Nichts wurde gespeichert: Dieses Geld geht von selbst auf die Karte der Kundschaft zurück. Erstatten Sie es nicht ein zweites Mal.";
        no_reversal:
            en "Money that Stripe has moved can’t be reversed here. To pay it back, cancel the order or record a return.",
            de "Geld, das Stripe bewegt hat, lässt sich hier nicht zurücknehmen. Zum Erstatten stornieren Sie die Bestellung oder tragen eine Rückgabe ein.";

        will_refund(amount):
            en "{amount} then goes back to the customer’s card by itself. This refund can’t be undone.",
            de "Dann gehen {amount} von selbst auf die Karte der Kundschaft zurück. Diese Erstattung ist endgültig.";
        will_refund_all(amount):
            en "What was paid online goes back to the customers’ cards by itself: {amount} in all.",
            de "Was online bezahlt wurde, geht von selbst auf die Karten der Kundschaft zurück: insgesamt {amount}.";
        will_refund_return(amounts):
            en "A credited price goes back to the customer’s card by itself: {amounts}. This refund can’t be undone.",
            de "Ein gutgeschriebener Preis geht von selbst auf die Karte der Kundschaft zurück: {amounts}. Diese Erstattung ist endgültig.";
        for_copies(copies, amount):
            en { One: "{amount} for 1 copy", Other: "{amount} for {copies} copies" },
            de { One: "{amount} für 1 Exemplar", Other: "{amount} für {copies} Exemplare" };
        will_refund_tax(amount):
            en "The customer pays online with tax. After an exemption, {amount} goes back to their card by itself, which can’t be undone.",
            de "Online wird mit Steuer bezahlt. Nach einer Befreiung gehen {amount} von selbst und endgültig auf die Karte zurück.";
        tax_may_change:
            en "The amount of the online payment stays. If the new address has less tax, the difference goes back to the customer’s card by itself; if more, you have to ask for it.",
            de "Der Betrag der Online-Zahlung bleibt. Sinkt mit der neuen Adresse die Steuer, geht die Differenz von selbst auf die Karte zurück; steigt sie, müssen Sie sie nachfordern.";
        goes_back(amount):
            en "{amount} goes back to the customer’s card by itself.",
            de "{amount} gehen von selbst auf die Karte der Kundschaft zurück.";
        gone_back(amount): en "Refunded to the card in all: {amount}.", de "Insgesamt auf die Karte erstattet: {amount}.";
        needs_nothing:
            en "The money goes back to the customer’s card by itself. You need do nothing.",
            de "Das Geld geht von selbst auf die Karte der Kundschaft zurück. Sie müssen nichts tun.";

        retry: en "Try again", de "Erneut versuchen";
        stopped_again:
            en "The refund has stopped again. The reason is below.",
            de "Die Erstattung ist erneut gestoppt. Der Grund steht unten.";
        record_other_refund: en "Record a refund made another way", de "Anders gezahlte Erstattung eintragen";
        other_refund_hint:
            en "Only for money that you have paid back another way, such as by transfer. This only records it and tells the customer.",
            de "Nur für Geld, das Sie anders zurückgezahlt haben, etwa per Überweisung. Hier wird es nur vermerkt und mitgeteilt.";
        dashboard_refund:
            en "A refund that you make in the dashboard of the shop’s Stripe account appears here by itself. Do not record it.",
            de "Eine Erstattung im Dashboard des Stripe-Kontos dieses Shops erscheint hier von selbst. Tragen Sie sie nicht ein.";
        refunds_not_read:
            en "Stripe could not be asked just now, so a refund may be missing here. Pay nothing back by hand until this warning has gone.",
            de "Stripe ließ sich gerade nicht fragen, hier kann also eine Erstattung fehlen. Zahlen Sie nichts von Hand zurück, solange diese Warnung erscheint.";
        refund_failed:
            en ("The refund did not reach the customer’s card, and the money is yours again.", "The card may be closed. Try again, or pay the money back another way and record that under “Payments”."),
            de ("Die Erstattung hat die Karte nicht erreicht, das Geld ist wieder bei Ihnen.", "Vielleicht ist die Karte gekündigt. Versuchen Sie es erneut, oder zahlen Sie anders zurück und tragen Sie das unter „Zahlungen“ ein.");
        refund_in_doubt:
            en ("Stripe answered with an error, and may still make this refund.", "Pay nothing back another way yet. Look here again in an hour. If the refund has not appeared by then, try again."),
            de ("Stripe hat mit einem Fehler geantwortet und führt die Erstattung vielleicht noch aus.", "Zahlen Sie noch nichts anders zurück. Sehen Sie in einer Stunde wieder hier nach. Ist die Erstattung dann nicht erschienen, versuchen Sie es erneut.");
        refund_lacks_balance:
            en ("Your balance at Stripe is too low for this refund.", "Add money in Stripe’s dashboard, or wait for new payments. Then try again."),
            de ("Ihr Guthaben bei Stripe reicht für diese Erstattung nicht.", "Laden Sie es im Dashboard von Stripe auf, oder warten Sie neue Zahlungen ab. Versuchen Sie es dann erneut.");
        refund_disputed:
            en ("The customer has disputed the payment with their bank, so Stripe makes no refund.", "Answer the dispute in Stripe’s dashboard, and pay nothing back meanwhile. If the bank returns the money and that does not appear here, record that as a refund by card; if you win, try again."),
            de ("Die Kundschaft hat die Zahlung bei ihrer Bank angefochten, daher erstattet Stripe nichts.", "Beantworten Sie die Anfechtung im Dashboard von Stripe, und zahlen Sie solange nichts zurück. Bucht die Bank zurück und erscheint das hier nicht, tragen Sie das als Erstattung per Karte ein; gewinnen Sie, versuchen Sie es erneut.");
        refund_made_before:
            en ("Stripe says that this money is refunded already.", "Try again: the shop then reads the refunds at Stripe, and asks only for the rest."),
            de ("Laut Stripe ist dieses Geld schon erstattet.", "Versuchen Sie es erneut: Der Shop liest dann die Erstattungen bei Stripe und fordert nur den Rest an.");
        refund_in_other_account:
            en ("Stripe does not know this payment: the shop’s key was removed, or belongs to another account.", "Put the former key back in the settings and try again. Or make the refund in the former account, and record it under “Payments”."),
            de ("Stripe kennt diese Zahlung nicht: Der Schlüssel des Shops wurde entfernt oder gehört zu einem anderen Konto.", "Tragen Sie in den Einstellungen wieder den früheren Schlüssel ein und versuchen Sie es erneut. Oder erstatten Sie im früheren Konto, und tragen Sie das unter „Zahlungen“ ein.");
        refund_refused:
            en ("Stripe has refused the refund.", "Look the payment up in Stripe’s dashboard. Then try again, or pay the money back another way and record that under “Payments”."),
            de ("Stripe hat die Erstattung abgelehnt.", "Sehen Sie im Dashboard von Stripe nach. Versuchen Sie es dann erneut, oder zahlen Sie anders zurück und tragen Sie das unter „Zahlungen“ ein.");
        code(code): en "Stripe’s code: {code}", de "Code von Stripe: {code}";

        page_opened: en "Payment page opened at Stripe", de "Zahlungsseite bei Stripe angelegt";
        page_expired: en "Payment page expired without a payment", de "Zahlungsseite ohne Zahlung abgelaufen";
        page_closed: en "Payment page closed without a payment", de "Zahlungsseite ohne Zahlung geschlossen";
        page_lost:
            en "Payment page given up: the shop’s key was removed, or belongs to another Stripe account",
            de "Zahlungsseite aufgegeben: Der Schlüssel des Shops wurde entfernt oder gehört zu einem anderen Stripe-Konto";
        to_look_up: en "To look up at Stripe", de "Bei Stripe nachsehen";
        look_up:
            en "The shop can’t see whether this order was paid: its Stripe key has changed. Look for this payment page in the former account, and make the refund there if it was paid.",
            de "Der Shop sieht nicht, ob diese Bestellung bezahlt wurde: Sein Stripe-Schlüssel hat sich geändert. Suchen Sie diese Zahlungsseite im früheren Konto, und erstatten Sie dort, falls sie bezahlt wurde.";
        look_up_done: en "I have done that", de "Erledigt";
        looked_up: en "Payment looked up in the former account.", de "Zahlung im früheren Konto nachgesehen.";
        refund_resumed: en "Refund tried again", de "Erstattung erneut versucht";

        bad_key:
            en "Stripe does not accept the shop’s key. Until an administrator enters a valid one, new orders can’t be paid online, payments are not recorded, and refunds wait. The other ways to pay go on.",
            de "Stripe nimmt den Schlüssel des Shops nicht an. Bis die Administration einen gültigen einträgt, lassen sich neue Bestellungen nicht online bezahlen, Zahlungen werden nicht verbucht, und Erstattungen warten. Die anderen Zahlungsarten gehen weiter.";
        live_key_in_simulation:
            en "The shop was started with a simulation of Stripe (STRIPE_API_URL), so it does not use its live key. Have it started without. Until then, online payments and refunds wait.",
            de "Der Shop wurde mit einer Simulation von Stripe gestartet (STRIPE_API_URL) und benutzt daher seinen Live-Schlüssel nicht. Lassen Sie ihn ohne starten. Bis dahin warten Online-Zahlungen und Erstattungen.";
        provider_down:
            en "Stripe does not answer. The other ways to pay go on. Unpaid online orders keep their books, and refunds follow by themselves once it is back.",
            de "Stripe antwortet nicht. Die anderen Zahlungsarten gehen weiter. Unbezahlte Online-Bestellungen behalten ihre Bücher, und Erstattungen folgen von selbst, sobald Stripe wieder da ist.";
        order_refused(number, message):
            en "Order {number} can’t be paid, because Stripe refuses its payment page: “{message}” Put that right at Stripe, or cancel the order and tell the customer.",
            de "Bestellung {number} lässt sich nicht bezahlen, weil Stripe ihre Zahlungsseite ablehnt: „{message}“ Beheben Sie das bei Stripe, oder stornieren Sie die Bestellung und sagen Sie der Kundschaft Bescheid.";
        order_unknown(number):
            en "Stripe does not know the payment of order {number}: the shop’s key was removed, or belongs to another account. Put the former key back. Or look the payment up in the former account, refund it there if it was paid, and cancel the order.",
            de "Stripe kennt die Zahlung der Bestellung {number} nicht: Der Schlüssel des Shops wurde entfernt oder gehört zu einem anderen Konto. Tragen Sie wieder den früheren Schlüssel ein. Oder sehen Sie im früheren Konto nach, erstatten Sie dort eine etwaige Zahlung, und stornieren Sie die Bestellung.";
        order_delayed(number):
            en "Stripe gives no usable answer about order {number}. The shop keeps asking; you need do nothing.",
            de "Stripe gibt zu Bestellung {number} keine brauchbare Antwort. Der Shop fragt weiter nach; Sie müssen nichts tun.";
        check_key: en "Check the key", de "Schlüssel prüfen";
        open_order: en "Open the order", de "Bestellung öffnen";

        invoice_paid: en "Paid online, with thanks", de "Online bezahlt, vielen Dank";
        invoice_paid_in_advance:
            en "Paid online in advance of the supply, with thanks",
            de "Vor der Lieferung online bezahlt, vielen Dank";
        credit_to_card(amount):
            en "We refund {amount} to the card with which you paid",
            de "Wir erstatten {amount} auf die Karte, mit der Sie bezahlt haben";
        credit_on_card: en "Refunded to the card with which you paid", de "Auf die Karte erstattet, mit der Sie bezahlt haben";
        document_test: en "Test payment: no real money was paid.", de "Testzahlung: Es wurde kein echtes Geld gezahlt.";

        refund_held:
            en "Stripe has not paid this refund yet, usually because your balance there is too low. Check it in Stripe’s dashboard, and pay nothing back another way.",
            de "Stripe hat diese Erstattung noch nicht ausgezahlt, meist weil Ihr Guthaben dort nicht reicht. Prüfen Sie es im Dashboard von Stripe, und zahlen Sie nichts anders zurück.";
        cancel_paid_back:
            en "The payment was refunded or disputed at Stripe. Hand out no books: cancel the order, or record a new payment under “Payments”.",
            de "Die Zahlung wurde bei Stripe erstattet oder angefochten. Geben Sie keine Bücher heraus: Stornieren Sie, oder tragen Sie unter „Zahlungen“ eine neue Zahlung ein.";
        partly_paid_back(amount):
            en "{amount} went back to the customer at Stripe, without a cancellation or a return here. The invoice still includes this amount, but the customer is not asked for it.",
            de "{amount} gingen bei Stripe an die Kundschaft zurück, ohne Stornierung oder Rückgabe hier. Die Rechnung enthält den Betrag noch, er wird aber nicht nachgefordert.";
        stopped_by_refund:
            en "The order stays as it was: Stripe reports a refund or a dispute.",
            de "Die Bestellung bleibt, wie sie war: Stripe meldet eine Erstattung oder Anfechtung.";
        is_paid_back:
            en "Stripe reports a refund or a dispute. Open the order.",
            de "Stripe meldet eine Erstattung oder Anfechtung. Öffnen Sie die Bestellung.";
        disputed: en "Disputed", de "Angefochten";
        answer_dispute:
            en "The customer has disputed the payment with their bank. Answer in Stripe’s dashboard; the result appears here by itself.",
            de "Die Kundschaft hat die Zahlung bei ihrer Bank angefochten. Antworten Sie im Dashboard von Stripe; das Ergebnis erscheint hier von selbst.";
        inquiry: en "The customer’s bank asks about the payment", de "Die Bank der Kundschaft fragt zur Zahlung nach";
        chargeback: en "Taken back by the bank", de "Von der Bank zurückgebucht";
        dispute_lost: en "Dispute lost", de "Anfechtung verloren";
        dispute_won: en "Dispute ended in your favour", de "Anfechtung zu Ihren Gunsten beendet";
        dispute_dropped: en "Dispute ended without a chargeback", de "Anfechtung ohne Rückbuchung beendet";
        dispute_refunded: en "Refunded to prevent a dispute", de "Erstattet, um eine Anfechtung zu verhindern";
        not_reviewed: en "Stripe could not be asked for refunds and disputes", de "Stripe ließ sich nicht nach Erstattungen und Anfechtungen fragen";
        not_reviewed_advice:
            en "Look the payment up in its dashboard. If this keeps happening, check that your key may read both.",
            de "Sehen Sie die Zahlung im Dashboard nach. Kommt das öfter vor, prüfen Sie, ob Ihr Schlüssel beides lesen darf.";
        account_refuses:
            en "Stripe takes no payments for your account, so the checkout does not offer them. The settings show Stripe’s reason. The other ways to pay go on.",
            de "Stripe nimmt für Ihr Konto keine Zahlungen an, daher bietet die Kasse sie nicht an. Den Grund zeigen die Einstellungen. Die anderen Zahlungsarten gehen weiter.";

        owner_refund_failed:
            en "The refund that you made in Stripe’s dashboard has failed. The customer still expects that money: make it again, or cancel the order.",
            de "Ihre Erstattung im Dashboard von Stripe ist fehlgeschlagen. Die Kundschaft erwartet das Geld noch: Erstatten Sie erneut, oder stornieren Sie.";
    }
}

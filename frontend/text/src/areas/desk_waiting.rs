//! What staff read about orders that wait for books.

use crate::macros::texts;

texts! {
    desk_waiting: DeskWaitingTexts {
        waiting: en "Waiting", de "Wartet";
        not_due: en "Not due yet", de "Noch nicht fällig";
        next_hint:
            en "Scan the missing books under Receive when they come. The order then goes on by itself.",
            de "Scannen Sie die fehlenden Bücher im Wareneingang, wenn sie kommen. Die Bestellung läuft dann von selbst weiter.";
        takes_no_payment:
            en "This order waits for books. Record its payment when all of them are here.",
            de "Diese Bestellung wartet auf Bücher. Tragen Sie die Zahlung ein, wenn alle da sind.";
        filled(copies, title): en "Put aside: {copies} × {title}", de "Zurückgelegt: {copies} × {title}";
        reserved(copies, title): en "Reserved from the shelf: {copies} × {title}", de "Aus dem Regal reserviert: {copies} × {title}";
        fill_corrected(copies, title):
            en "Corrected after a technical fault: the order has {copies} × {title}",
            de "Nach einer Störung korrigiert: Die Bestellung hat {copies} × {title}";

        to_be_ordered: en "To be ordered", de "Wird bestellt";
        enter_hint:
            en "Enter its title and price to order it for the customer.",
            de "Geben Sie Titel und Preis ein, um es für die Kundschaft zu bestellen.";
        enter_title: en "Enter title and price", de "Titel und Preis eingeben";
        title_hint:
            en "The book joins the catalogue without copies. Customers can’t order it themselves.",
            de "Das Buch kommt ohne Exemplare in den Katalog. Die Kundschaft kann es nicht selbst bestellen.";
        needs_title: en "Enter the title.", de "Geben Sie den Titel ein.";
        add_to_order: en "Add to the order", de "Zur Bestellung hinzufügen";
        waits_now(titles):
            en "Sold meanwhile, and now to be ordered: {titles}. Tell the customer, and place the order again.",
            de "Inzwischen verkauft, wird nun bestellt: {titles}. Sagen Sie es der Kundschaft, und bestellen Sie erneut.";

        put_aside_for(order): en "For order {order}: put it aside", de "Für Bestellung {order}: zurücklegen";
        to_put_aside(copies): en "{copies} to put aside", de "{copies} zurücklegen";
        for_shelf(copies): en "{copies} for the shelf", de "{copies} fürs Regal";
        none_for_shelf: en "None for the shelf", de "Keines fürs Regal";
        copies_for(copies):
            en { One: "1 copy for", Other: "{copies} copies for" },
            de { One: "1 Exemplar für", Other: "{copies} Exemplare für" };
        completes: en "Completes the order", de "Macht die Bestellung vollständig";
        still_waits(copies):
            en { One: "Still waits for 1 book", Other: "Still waits for {copies} books" },
            de { One: "Wartet noch auf 1 Buch", Other: "Wartet noch auf {copies} Bücher" };
        waits_no_more: en "No longer waits for it", de "Wartet nicht mehr darauf";
        aside_and_shelf(aside, shelf):
            en "To put aside: {aside}. For sale: {shelf}.",
            de "Zurückzulegen: {aside}. In den Verkauf: {shelf}.";
        mail_follows:
            en "Customers get a mail when their order is complete.",
            de "Die Kundschaft bekommt eine E-Mail, sobald ihre Bestellung vollständig ist.";
        were_put_aside(orders): en "Put aside for {orders}.", de "Zurückgelegt für {orders}.";
        went_on_sale(order, copies, title):
            en "Order {order} no longer needs {copies} × {title}: put it on the shelf.",
            de "Bestellung {order} braucht {copies} × {title} nicht mehr: Stellen Sie es ins Regal.";
        tell_yourself(orders):
            en "Complete, but the customer gets no mail, so please ring: {orders}.",
            de "Vollständig, aber ohne E-Mail an die Kundschaft. Bitte anrufen: {orders}.";
        undo_spares:
            en "Copies that were put aside stay with their orders. If one is not here, say so on the page of its order.",
            de "Zurückgelegte Exemplare bleiben bei ihren Bestellungen. Fehlt eines, geben Sie das auf der Seite seiner Bestellung an.";

        postponed(title, date): en "New date for {title}: {date}", de "Neuer Termin für {title}: {date}";
        was_split:
            en "The missing books were moved to a second order.",
            de "Die fehlenden Bücher wurden in eine zweite Bestellung verschoben.";
        send_ahead: en "Send what is here", de "Vorhandenes vorab liefern";
        send_ahead_effect:
            en "This order goes on without the copies below. They get a second order with the same prices and place in the queue, and free delivery. This can’t be undone.",
            de "Diese Bestellung läuft ohne die folgenden Exemplare weiter. Sie bekommen eine zweite Bestellung mit denselben Preisen, demselben Platz in der Warteschlange und kostenloser Lieferung. Das lässt sich nicht rückgängig machen.";
        keep_together: en "Keep the books together", de "Bücher zusammenhalten";
        nothing_to_split:
            en "The order has changed, so nothing was moved. Please look at it again.",
            de "Die Bestellung hat sich geändert, daher wurde nichts verschoben. Bitte sehen Sie sie noch einmal an.";
        change_line: en "New date, can’t be had, or cancel", de "Neuer Termin, nicht lieferbar oder stornieren";
        more_on_order(copies): en "{copies} more on order", de "{copies} weitere bestellt";
        still_on_order:
            en "The list “On order” could not be updated: remove these titles there.",
            de "Die Liste „Bestellt“ ließ sich nicht aktualisieren: Entfernen Sie diese Titel dort.";

        too_early:
            en "This book must not be sold yet. Use “Order for a customer” to preorder it.",
            de "Dieses Buch darf noch nicht verkauft werden. Mit „Kundenbestellung“ können Sie es vorbestellen.";
        keep_back: en "Keep it out of the shop until then.", de "Halten Sie es bis dahin zurück.";
        awaits_day:
            en "All books are here. The order goes on by itself as soon as they may be sold.",
            de "Alle Bücher sind da. Die Bestellung läuft von selbst weiter, sobald sie verkauft werden dürfen.";

        payable_until(day):
            en "The customer can pay online until the end of {day}. After that, the order is cancelled by itself.",
            de "Die Kundschaft kann bis einschließlich {day} online zahlen. Danach wird die Bestellung von selbst storniert.";

        passed_on(order, copies, title, next):
            en "Order {order} no longer needs {copies} × {title}: put it aside for {next}.",
            de "Bestellung {order} braucht {copies} × {title} nicht mehr: Legen Sie es für {next} zurück.";
        other_part:
            en "This order was split. Its other part has its own copy of the customer’s data, so do the same there.",
            de "Diese Bestellung wurde geteilt. Ihr anderer Teil hat die Kundendaten für sich; tun Sie dort dasselbe.";

        replace: en "A copy is damaged or not here", de "Ein Exemplar ist beschädigt oder fehlt";
        replace_hint:
            en "Enter how many. They leave the stock and this order, and wait again in a second order, in the same place of the queue. The customer gets a mail. A payment for them is to be refunded. An order allows this once.",
            de "Geben Sie an, wie viele. Sie verlassen den Bestand und diese Bestellung und warten in einer zweiten Bestellung erneut, am selben Platz der Reihe. Die Kundschaft bekommt eine E-Mail. Eine Zahlung dafür ist zu erstatten. Das geht einmal je Bestellung.";
        replace_button: en "Order them again", de "Neu bestellen";
        replace_refused:
            en "Enter at least one copy, and no more than this order has.",
            de "Geben Sie mindestens ein Exemplar an, und nicht mehr, als diese Bestellung hat.";
        moved: en "Moved to a second order", de "In eine zweite Bestellung verschoben";
        next_in_queue(order, title):
            en "Order {order} waits for {title}: put a free copy aside for it.",
            de "Bestellung {order} wartet auf {title}: Legen Sie ein freies Exemplar dafür zurück.";

        replaced_before:
            en "Nothing was changed: this order has a second order already. For a further copy, use “Cancel one line”, and order the book again.",
            de "Nichts wurde geändert: Diese Bestellung hat schon eine zweite Bestellung. Stornieren Sie für ein weiteres Exemplar die Position, und bestellen Sie das Buch neu.";
        lost(copies, title):
            en "A count did not find all copies of {title}. Left for this order: {copies}",
            de "Bei einer Zählung fehlten Exemplare von {title}. Für diese Bestellung bleiben: {copies}";
        lost_hint:
            en "A count did not find a copy of this order, so it gets the next one that comes. If you find the copy, count that title again. Otherwise use “New date, can’t be had, or cancel” at the book below: the customer gets no mail before that.",
            de "Bei einer Zählung fehlte ein Exemplar dieser Bestellung, daher bekommt sie das nächste, das kommt. Finden Sie es wieder, zählen Sie den Titel neu. Andernfalls nutzen Sie den Link unten beim Buch, um einen Termin zu nennen oder es zu stornieren: Vorher bekommt die Kundschaft keine E-Mail.";
        deadline_lifted:
            en "One of its books was missing in a count, so it is not cancelled by itself. Agree on the payment with the customer, or cancel it.",
            de "Eines ihrer Bücher fehlte bei einer Zählung, daher wird sie nicht von selbst storniert. Klären Sie die Zahlung mit der Kundschaft oder stornieren Sie sie.";
        not_told:
            en "It is not cancelled by itself until a mail has told the customer that their books are here.",
            de "Sie wird nicht von selbst storniert, solange keine E-Mail der Kundschaft gesagt hat, dass ihre Bücher da sind.";
        despite_loss:
            en "Pack it only if you have all its books in your hands.",
            de "Packen Sie sie nur, wenn Sie alle ihre Bücher in der Hand haben.";
        delivery_inherited(price):
            en "The first order was cancelled, so this one costs the delivery: {price}",
            de "Die erste Bestellung wurde storniert, daher kostet diese den Versand: {price}";
        later_stays:
            en "The customer’s later order is not cancelled with this one.",
            de "Die spätere Bestellung der Kundschaft wird dadurch nicht storniert.";
        long_waits: en "Books held for a long wait", de "Bücher, die lange zurückliegen";
        long_wait_hint:
            en "This order holds books that could be sold, while another is over two weeks away or has no date.",
            de "Diese Bestellung hält verkäufliche Bücher fest, während ein anderes erst in über zwei Wochen kommt oder keinen Termin hat.";
        corrected_orders: en "With corrected customer data", de "Mit berichtigten Kundendaten";

        aside_title: en "To put aside", de "Zurückzulegen";
        aside_hint:
            en "These books belong to orders that can’t be packed yet. Take them off the shelf, so that no visitor picks them up.",
            de "Diese Bücher gehören zu Bestellungen, die noch nicht gepackt werden können. Nehmen Sie sie aus dem Regal, damit sie niemand mitnimmt.";
        nothing_aside: en "There is nothing to put aside.", de "Es ist nichts zurückzulegen.";
        take_off_shelf(books): en "Take off the shelf for this order: {books}.", de "Für diese Bestellung aus dem Regal nehmen: {books}.";
        mark_aside: en "Mark as put aside", de "Als zurückgelegt markieren";
        marked_aside(order): en "The books of order {order} are put aside.", de "Die Bücher der Bestellung {order} sind zurückgelegt.";
        aside_event: en "Books taken off the shelf and put aside", de "Bücher aus dem Regal genommen und zurückgelegt";
        unmark_aside: en "The books are still on the shelf", de "Die Bücher stehen noch im Regal";
        unmark_aside_hint:
            en "Use this if the order was marked as put aside by mistake.",
            de "Wählen Sie das, wenn die Bestellung versehentlich als zurückgelegt markiert wurde.";
        reshelve_hint:
            en "Books were put aside for this order. Put them back on the shelf, unless another order has got them under “To put aside”.",
            de "Für diese Bestellung waren Bücher zurückgelegt. Stellen Sie sie zurück ins Regal, sofern sie nicht unter „Zurückzulegen“ für eine andere Bestellung stehen.";
        copies_aside(copies): en "Put aside: {copies}", de "Zurückgelegt: {copies}";
        all_aside: en "All its books are put aside.", de "Alle ihre Bücher sind zurückgelegt.";
        rest_aside: en "The others are put aside.", de "Die übrigen sind zurückgelegt.";
        aside_place: en "Put aside", de "Zurückgelegt";
        got_copy(order, title):
            en "Order {order} was waiting for {title}, and has got this copy: put it aside.",
            de "Bestellung {order} hat auf {title} gewartet und bekommt dieses Exemplar: Legen Sie es zurück.";
    }
}

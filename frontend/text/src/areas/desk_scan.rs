//! The texts of the desk's scanning page, and of orders by phone.

use crate::macros::texts;

texts! {
    desk_scan: DeskScanTexts {
        modes: en "What to do with the books", de "Was mit den Büchern geschieht";
        hand_over: en "Hand over", de "Aushändigen";
        hand_over_hint: en "Books sold at the counter", de "Im Laden verkaufte Bücher";
        receive: en "Receive", de "Eingang";
        receive_hint: en "Add a delivery to the stock", de "Eine Lieferung einbuchen";
        count: en "Count", de "Zählen";
        count_hint: en "Check a shelf against the stock", de "Ein Regal mit dem Bestand vergleichen";
        phone: en "Order for a customer", de "Kundenbestellung";
        phone_hint: en "At the counter or by phone", de "Im Laden oder per Telefon";

        // Scanning
        code: en "Scan a barcode, or type an ISBN or title", de "Barcode scannen oder ISBN oder Titel eingeben";
        ready: en "Ready to scan", de "Bereit";
        add: en "Add", de "Erfassen";
        added: en "Added:", de "Hinzugefügt:";
        on_list(copies, title):
            en { One: "{title}.", Other: "{title}, now {copies} copies." },
            de { One: "{title}.", Other: "{title}, jetzt {copies} Exemplare." };
        scan_refused: en "Last scan refused:", de "Letzter Scan abgelehnt:";
        scan_unknown: en "Not in the catalogue:", de "Nicht im Katalog:";
        keep_scanning(book): en "{book}. You can keep scanning.", de "{book}. Sie können weiter scannen.";
        nothing_found: en "No book was found.", de "Kein Buch gefunden.";
        try_other_words(words):
            en "Try other words than “{words}”, or the ISBN.",
            de "Versuchen Sie andere Wörter als „{words}“ oder die ISBN.";
        choose: en "Choose the book.", de "Wählen Sie das Buch.";
        choices(books):
            en { One: "One has these words.", Other: "{books} have these words." },
            de { One: "Eines hat diese Wörter.", Other: "{books} haben diese Wörter." };
        first_choices(shown, books):
            en "These are the best {shown} of {books}. Type more words to find another.",
            de "Dies sind die besten {shown} von {books}. Mit mehr Wörtern finden Sie andere.";
        not_changed: en "The list is unchanged.", de "Die Liste ist unverändert.";
        no_catalog:
            en "The catalogue does not answer. Try again in a moment.",
            de "Der Katalog antwortet nicht. Versuchen Sie es gleich noch einmal.";
        list_full(lines):
            en "It has room for {lines} titles. Finish it, and scan the other books afterwards.",
            de "Sie hat Platz für {lines} Titel. Schließen Sie sie ab, und scannen Sie die übrigen Bücher danach.";
        invalid_copies(most):
            en "A line has a whole number of copies, up to {most}. If you have scanned into that field, scan the book again.",
            de "Eine Zeile hat eine ganze Zahl von Exemplaren, bis {most}. Falls Sie in dieses Feld gescannt haben, scannen Sie das Buch noch einmal.";
        send_first:
            en "It may already be booked. Send it again first.",
            de "Sie ist vielleicht schon gebucht. Senden Sie sie zuerst noch einmal.";
        waiting_scans: en "Waiting to be sent:", de "Wartet auf das Senden:";
        offline:
            en "The shop does not answer. You can keep scanning: this browser keeps everything, and sends it as soon as it can.",
            de "Der Shop antwortet nicht. Sie können weiter scannen: Dieser Browser behält alles und sendet es, sobald es geht.";
        signed_out:
            en "You are no longer signed in. This browser keeps the list. Sign in again to go on.",
            de "Sie sind nicht mehr angemeldet. Dieser Browser behält die Liste. Melden Sie sich neu an, um weiterzumachen.";
        rejected:
            en "The shop did not accept the last step. Check the list, and try again.",
            de "Der Shop hat den letzten Schritt nicht angenommen. Prüfen Sie die Liste, und versuchen Sie es noch einmal.";

        // The list
        isbn(isbn): en "ISBN {isbn}", de "ISBN {isbn}";
        item_number(number): en "Item {number}", de "Artikel {number}";
        on_shelf(shelf): en "Shelf {shelf}", de "Regal {shelf}";
        and_refused(items, refused): en "{items}, and {refused} refused", de "{items}, dazu {refused} abgelehnt";
        and_unknown(items, unknown): en "{items}, and {unknown} unknown", de "{items}, dazu {unknown} unbekannt";
        and_more(list, more): en "{list}; and {more} more", de "{list}; und {more} weitere";
        copies(title): en "Copies of {title}", de "Exemplare von {title}";
        one_fewer(title): en "One fewer of {title}", de "Eines weniger von {title}";
        one_more(title): en "One more of {title}", de "Eines mehr von {title}";
        remove: en "Remove", de "Entfernen";
        remove_from_list: en "Remove from list", de "Von der Liste nehmen";
        clear: en "Clear list", de "Liste leeren";
        cleared: en "The list is cleared.", de "Die Liste ist geleert.";
        cleared_after_sending:
            en "It had been sent, and may be booked. Bring it back and send it again to be sure.",
            de "Sie war schon gesendet und ist vielleicht gebucht. Holen Sie sie zurück und senden Sie sie noch einmal, um sicherzugehen.";
        restore: en "Bring it back", de "Zurückholen";
        lines_shown(first, last, lines): en "{first}–{last} of {lines}", de "{first}–{last} von {lines}";
        newer: en "Later scans", de "Spätere Scans";
        older: en "Earlier scans", de "Frühere Scans";
        not_in_catalogue: en "Not in the catalogue", de "Nicht im Katalog";
        enter_hint:
            en "Enter the book, and you come back to this list with your scans.",
            de "Erfassen Sie das Buch. Danach kommen Sie mit Ihren Scans zu dieser Liste zurück.";
        enter_book: en "Enter a book", de "Buch erfassen";
        ask_to_enter:
            en "Ask an administrator to enter the book. Then press Enter in the empty field above.",
            de "Bitten Sie einen Administrator, das Buch zu erfassen. Drücken Sie dann im leeren Feld oben die Eingabetaste.";
        misread:
            en "One digit of this ISBN is wrong. Remove the line, and scan the book again.",
            de "Eine Ziffer dieser ISBN ist falsch. Entfernen Sie die Zeile, und scannen Sie das Buch noch einmal.";
        archived: en "Archived", de "Archiviert";
        archived_sale:
            en "An archived book can’t be sold. An administrator can bring it back.",
            de "Ein archiviertes Buch lässt sich nicht verkaufen. Ein Administrator kann es zurückholen.";
        archived_delivery:
            en "Receiving it puts the book on sale again, at the price above.",
            de "Mit dem Einbuchen ist das Buch wieder zu kaufen, zum Preis oben.";
        open_book: en "Open the book", de "Buch öffnen";
        open_order(number): en "Open order {number}", de "Bestellung {number} öffnen";
        was_sent: en "This list was sent without an answer.", de "Diese Liste wurde gesendet, aber nicht bestätigt.";
        awaits_confirmation: en "Not confirmed", de "Nicht bestätigt";
        not_confirmed: en "Not confirmed yet.", de "Noch nicht bestätigt.";
        send_again: en "Send again", de "Noch einmal senden";
        send_again_hint:
            en "Send the list again. It is booked once, however often you send it.",
            de "Senden Sie die Liste noch einmal. Sie wird nur einmal gebucht, egal wie oft Sie sie senden.";
        try_again:
            en "The shop can’t book this right now. Try again in a moment.",
            de "Der Shop kann das gerade nicht buchen. Versuchen Sie es gleich noch einmal.";
        undo: en "Undo", de "Rückgängig";
        undone: en "Undone:", de "Rückgängig gemacht:";
        not_undone: en "Not undone.", de "Nicht rückgängig gemacht.";

        // Handing over
        to_hand_over: en "To hand over", de "Zum Aushändigen";
        empty_hand_over: en "Scan the books that the customer takes.", de "Scannen Sie die Bücher, die mitgenommen werden.";
        left_after(copies): en "{copies} left after this", de "danach noch {copies}";
        none_left: en "Refused: none left for sale", de "Abgelehnt: keines mehr zu verkaufen";
        only_left(copies): en "Refused: only {copies} for sale", de "Abgelehnt: nur {copies} zu verkaufen";
        may_be_ordered: en "This copy may belong to another customer.", de "Dieses Exemplar ist wohl für eine Bestellung reserviert.";
        orders_wait(orders):
            en "It is ordered and not packed yet: {orders}. Put the copy aside.",
            de "Es ist bestellt und noch nicht gepackt: {orders}. Legen Sie das Exemplar zur Seite.";
        order_for(number, name, time): en "order {number} for {name}, {time}", de "Bestellung {number} für {name}, {time}";
        order_of(number, time): en "order {number}, {time}", de "Bestellung {number}, {time}";
        some_order_waits:
            en "An order with this title is not packed yet. Put the copy aside for it.",
            de "Eine Bestellung mit diesem Titel ist noch nicht gepackt. Legen Sie das Exemplar dafür zur Seite.";
        nobody_waits: en "No unpacked order has this title.", de "Keine ungepackte Bestellung hat diesen Titel.";
        found_hint:
            en "If the copy is from the shelf, the stock was too low.",
            de "Wenn das Exemplar aus dem Regal kommt, war der Bestand zu niedrig.";
        add_found: en "Add the found copy and hand over", de "Gefundenes Exemplar einbuchen und aushändigen";
        stock_unsure:
            en "The shop can’t tell right now whether this copy is ordered. Press Enter in the empty field above to look again.",
            de "Der Shop kann gerade nicht sagen, ob dieses Exemplar bestellt ist. Mit der Eingabetaste im leeren Feld oben sehen Sie neu nach.";
        refused_left_out(copies):
            en { One: "The refused copy is left out.", Other: "The {copies} refused copies are left out." },
            de { One: "Das abgelehnte Exemplar bleibt außen vor.", Other: "Die {copies} abgelehnten Exemplare bleiben außen vor." };
        no_money:
            en "No money is taken here. Take the payment at your till.",
            de "Hier wird nicht kassiert. Kassieren Sie an Ihrer Kasse.";
        hand_over_items(items): en "Hand over {items}", de "{items} aushändigen";
        handed_over: en "Handed over:", de "Ausgehändigt:";
        sold_as(copies, number):
            en { One: "1 item, as order {number}.", Other: "{copies} items, as order {number}." },
            de { One: "1 Artikel, als Bestellung {number}.", Other: "{copies} Artikel, als Bestellung {number}." };
        was_left_out(copies):
            en { One: "One refused copy was left out.", Other: "{copies} refused copies were left out." },
            de { One: "Ein abgelehntes Exemplar blieb außen vor.", Other: "{copies} abgelehnte Exemplare blieben außen vor." };
        not_handed_over: en "Nothing was handed over.", de "Nichts wurde ausgehändigt.";
        stock_changed:
            en "The stock has changed since the scan. Look at the refused copies.",
            de "Der Bestand hat sich seit dem Scan geändert. Sehen Sie sich die abgelehnten Exemplare an.";
        held_elsewhere(title):
            en "The stock of “{title}” can’t be reached right now. Try again in a moment, or remove that title.",
            de "Der Bestand von „{title}“ ist gerade nicht erreichbar. Versuchen Sie es gleich noch einmal, oder entfernen Sie den Titel.";
        stranded(title):
            en "The stock of “{title}” is blocked after a fault. Remove that title, and ask an administrator to look at System.",
            de "Der Bestand von „{title}“ ist nach einer Störung gesperrt. Entfernen Sie den Titel, und bitten Sie einen Administrator, unter System nachzusehen.";
        sold_before(number):
            en "An earlier version of this list was handed over as order {number}. Only what that order lacks is still on the list.",
            de "Eine frühere Fassung dieser Liste wurde als Bestellung {number} ausgehändigt. Auf der Liste steht nur noch, was dort fehlt.";
        was_taken_back(number):
            en "This list was order {number}, which was taken back. Hand it over again if the books are sold after all.",
            de "Diese Liste war die Bestellung {number}, die zurückgenommen wurde. Geben Sie sie neu aus, wenn die Bücher doch verkauft sind.";
        sale_undone(number):
            en "The books of order {number} are for sale again.",
            de "Die Bücher der Bestellung {number} sind wieder zu kaufen.";
        undo_at_order:
            en "Record the return on the page of the order.",
            de "Tragen Sie die Rückgabe auf der Seite der Bestellung ein.";

        // Receiving
        to_receive: en "To receive", de "Zum Einbuchen";
        empty_receive: en "Scan each book of the delivery.", de "Scannen Sie jedes Buch der Lieferung.";
        stock_after(copies): en "{copies} for sale after this", de "danach {copies} zu verkaufen";
        unknown_stay(copies):
            en { One: "The unknown book stays on the list.", Other: "The {copies} unknown books stay on the list." },
            de { One: "Das unbekannte Buch bleibt auf der Liste.", Other: "Die {copies} unbekannten Bücher bleiben auf der Liste." };
        receive_effect: en "Received copies are for sale at once.", de "Eingebuchte Exemplare sind sofort zu kaufen.";
        receive_items(items): en "Receive {items}", de "{items} einbuchen";
        received: en "Received:", de "Eingebucht:";
        copies_of(copies, titles):
            en { One: "1 copy of {titles}.", Other: "{copies} copies of {titles}." },
            de { One: "1 Exemplar, {titles}.", Other: "{copies} Exemplare, {titles}." };
        received_before(titles):
            en "An earlier version of this list had another number of these, so check their stock: {titles}.",
            de "Eine frühere Fassung dieser Liste hatte hiervon eine andere Anzahl. Prüfen Sie den Bestand: {titles}.";
        partly_booked: en "Booked so far:", de "Bisher gebucht:";
        titles_wait(titles):
            en {
                One: "One title could not be booked right now. Send it again in a moment.",
                Other: "{titles} titles could not be booked right now. Send them again in a moment.",
            },
            de {
                One: "Ein Titel ließ sich gerade nicht buchen. Senden Sie ihn gleich noch einmal.",
                Other: "{titles} Titel ließen sich gerade nicht buchen. Senden Sie sie gleich noch einmal.",
            };
        lines_stay(lines):
            en { One: "One line is not booked, and stays on the list.", Other: "{lines} lines are not booked, and stay on the list." },
            de { One: "Eine Zeile ist nicht gebucht und bleibt auf der Liste.", Other: "{lines} Zeilen sind nicht gebucht und bleiben auf der Liste." };
        receipt_undone:
            en "The delivery is out of the stock, and on the list again.",
            de "Die Lieferung ist ausgebucht und steht wieder auf der Liste.";
        receipt_stays(titles):
            en "These are still in the stock, or already sold: {titles}. Try again, or have an administrator correct their stock.",
            de "Diese sind noch im Bestand oder schon verkauft: {titles}. Versuchen Sie es noch einmal, oder lassen Sie einen Administrator den Bestand berichtigen.";

        // Counting
        counted: en "Counted", de "Gezählt";
        empty_count:
            en "Scan every copy on the shelf, also those that are ordered and not packed yet.",
            de "Scannen Sie jedes Exemplar im Regal, auch bestellte, die noch nicht gepackt sind.";
        shelf: en "Shelf", de "Regal";
        shelf_hint: en "Leave it empty to count the whole shop.", de "Lassen Sie es leer, um den ganzen Laden zu zählen.";
        expected(copies): en "{copies} expected", de "{copies} erwartet";
        expected_with_ordered(copies, ordered):
            en "{copies} expected, {ordered} of them ordered",
            de "{copies} erwartet, davon {ordered} bestellt";
        too_few(copies): en "{copies} missing", de "{copies} zu wenig";
        too_many(copies): en "{copies} too many", de "{copies} zu viel";
        ordered_missing(copies):
            en {
                One: "One ordered copy is missing. Look for it, or cancel it in its order.",
                Other: "{copies} ordered copies are missing. Look for them, or cancel them in their orders.",
            },
            de {
                One: "Ein bestelltes Exemplar fehlt. Suchen Sie es, oder stornieren Sie es in seiner Bestellung.",
                Other: "{copies} bestellte Exemplare fehlen. Suchen Sie sie, oder stornieren Sie sie in ihren Bestellungen.",
            };
        outdated: en "Changed since you scanned it", de "Seit dem Scan geändert";
        outdated_hint:
            en "Copies were packed, handed over or received meanwhile. This line is not booked: scan all its copies again.",
            de "Inzwischen wurden Exemplare gepackt, ausgehändigt oder eingebucht. Diese Zeile wird nicht gebucht: Scannen Sie alle Exemplare neu.";
        count_again: en "Count it again", de "Neu zählen";
        review: en "Show the differences", de "Abweichungen zeigen";
        review_hint:
            en "Nothing is booked before you have seen the differences.",
            de "Nichts wird gebucht, bevor Sie die Abweichungen gesehen haben.";
        differences: en "Differences", de "Abweichungen";
        no_differences: en "No scanned title differs from the stock.", de "Kein gescannter Titel weicht vom Bestand ab.";
        titles_match(titles):
            en { One: "1 title matches", Other: "{titles} titles match" },
            de { One: "1 Titel stimmt", Other: "{titles} Titel stimmen" };
        show_all: en "Whole list", de "Ganze Liste";
        count_effect:
            en "The stock of the scanned titles becomes what you have counted.",
            de "Der Bestand der gescannten Titel wird auf das Gezählte gesetzt.";
        book_count(titles): en "Book the count of {titles}", de "Zählung buchen: {titles}";
        unscanned: en "In stock, but not scanned", de "Im Bestand, aber nicht gescannt";
        unscanned_hint:
            en "Their stock stays as it is, unless you scan them or mark them as not there.",
            de "Ihr Bestand bleibt, wie er ist, wenn Sie sie nicht scannen oder als fehlend markieren.";
        all_scanned:
            en "There is no such title. If you expected some, check the name of the shelf.",
            de "Es gibt keinen solchen Titel. Falls Sie welche erwartet haben, prüfen Sie den Namen des Regals.";
        none_in_this_part: en "This part of the catalogue has none.", de "In diesem Teil des Katalogs gibt es keine.";
        not_there: en "Not there", de "Fehlt";
        all_missing(titles): en "Mark these {titles} as not there", de "Diese {titles} als fehlend markieren";
        first_titles: en "Back to the first titles", de "Zu den ersten Titeln";
        more_titles: en "More titles", de "Weitere Titel";
        count_booked: en "Count booked:", de "Zählung gebucht:";
        corrected(differences, titles):
            en { One: "{titles}, with 1 difference.", Other: "{titles}, with {differences} differences." },
            de { One: "{titles}, mit 1 Abweichung.", Other: "{titles}, mit {differences} Abweichungen." };
        orders_lack_copies(titles):
            en "Ordered copies are missing of: {titles}. Their orders are under Waiting now. If you overlooked copies that are put aside, count those titles again.",
            de "Bestellte Exemplare fehlen von: {titles}. Ihre Bestellungen stehen nun unter „Wartet“. Haben Sie zurückgelegte Exemplare übersehen, zählen Sie diese Titel noch einmal.";
        undone_before:
            en "This delivery was undone, so nothing was booked. To book it after all, press Receive again.",
            de "Diese Lieferung wurde zurückgenommen, daher wurde nichts gebucht. Um sie doch zu buchen, schließen Sie den Wareneingang noch einmal ab.";
        not_received: en "Not received.", de "Nicht gebucht.";
        show_waiting: en "Show the waiting orders", de "Wartende Bestellungen zeigen";
        show_changes: en "Show the changes", de "Änderungen zeigen";

        // Orders by phone
        to_order: en "To order", de "Zum Bestellen";
        empty_phone:
            en "Add the books that the customer wants, also those that you have to order.",
            de "Nehmen Sie die gewünschten Bücher auf, auch solche, die Sie bestellen müssen.";
        phone_next: en "You see the total before you place the order.", de "Sie sehen die Summe, bevor Sie bestellen.";
        enter_customer: en "Enter the customer", de "Kundendaten eingeben";
        customer: en "Customer", de "Kundendaten";
        email_hint: en "Without it, the customer gets no mails.", de "Ohne sie werden keine E-Mails verschickt.";
        phone_number_hint: en "Needed if there is no e-mail address.", de "Nötig, wenn es keine E-Mail-Adresse gibt.";
        collects: en "Collects at the shop", de "Holt im Laden ab";
        gets_delivery: en "Delivery to an address", de "Lieferung an eine Adresse";
        customer_language: en "Language of mails and invoice", de "Sprache von E-Mails und Rechnung";
        choose_payment:
            en "That way to pay is not offered for this order. Check the one that is selected now.",
            de "Diese Zahlungsart gibt es für diese Bestellung nicht. Prüfen Sie die jetzt gewählte.";
        order: en "Order", de "Bestellung";
        change_list: en "Change the list", de "Liste ändern";
        place(total): en "Place the order: {total}", de "Bestellen: {total}";
        no_total:
            en "There is no total, because no book is left or a price is not known. Look at the list.",
            de "Es gibt keine Summe, weil kein Buch übrig oder ein Preis nicht bekannt ist. Sehen Sie sich die Liste an.";
        check_total:
            en "Nothing was ordered yet: the total has changed. Tell the customer, and place the order again.",
            de "Noch ist nichts bestellt: Die Summe hat sich geändert. Nennen Sie sie, und bestellen Sie dann.";
        sold_meanwhile(titles):
            en "Nothing was ordered yet. Copies that are no longer for sale were taken off the order: {titles}.",
            de "Noch ist nichts bestellt. Exemplare, die es nicht mehr gibt, wurden aus der Bestellung genommen: {titles}.";
        ordered_before:
            en "An earlier version of this list is already an order. Look it up under Orders before you place this one too.",
            de "Eine frühere Fassung dieser Liste ist schon bestellt. Sehen Sie unter Bestellungen nach, bevor Sie auch diese bestellen.";
        order_again:
            en "The order is not confirmed yet. Place it again in a moment: it is placed only once.",
            de "Die Bestellung ist noch nicht bestätigt. Bestellen Sie gleich noch einmal: Sie wird nur einmal angelegt.";
        placed: en "The order is placed.", de "Die Bestellung ist angelegt.";
        placed_hint(number): en "Tell the customer its number: {number}.", de "Nennen Sie die Bestellnummer: {number}.";

        other_layout:
            en "The scanner has another keyboard layout than this computer. Set it to the computer’s layout with the barcodes in its manual, and scan again.",
            de "Der Scanner hat eine andere Tastaturbelegung als dieser Rechner. Stellen Sie ihn mit den Strichcodes in seiner Anleitung um, und scannen Sie erneut.";
        waits_for(order): en "This title waits for order {order}.", de "Dieser Titel liegt für Bestellung {order} bereit.";
        free_copy: en "Other customers can buy a copy from the shelf.", de "Andere können ein Exemplar aus dem Regal kaufen.";
        no_free_copy:
            en "If you have a further copy, add it under “Receive” first.",
            de "Haben Sie ein weiteres Exemplar, buchen Sie es erst unter „Eingang“.";
        packed_not_counted: en "Packed copies are sold: do not count them.", de "Gepackte Exemplare sind verkauft: Zählen Sie sie nicht mit.";
        hand_over_order(number, items): en "Hand over order {number} ({items})", de "Bestellung {number} aushändigen ({items})";
        all_waiting: en "More orders wait for it", de "Weitere Bestellungen warten darauf";
        collected(number): en "Order {number} is collected. Take no money for it.", de "Bestellung {number} ist abgeholt. Dafür ist nichts zu kassieren.";

        to_pay(amount): en "{amount} to pay", de "{amount} offen";
        just_collected(number): en "Order {number} was just handed over with this title.", de "Bestellung {number} wurde gerade mit diesem Titel ausgehändigt.";
        remove_order(number): en "Take the books of {number} off the list", de "Bücher von {number} aus der Liste nehmen";
        order_changed(number, state): en "Order {number} has changed ({state}). Open it.", de "Bestellung {number} hat sich geändert ({state}). Öffnen Sie sie.";

        set_aside: en "Books set aside", de "Zurückgelegte Lieferungen";
        show_aside: en "Show them", de "Anzeigen";
        put_aside:
            en "Put the book aside. When you book this list, an administrator is asked to enter it.",
            de "Legen Sie das Buch beiseite. Wenn Sie die Liste buchen, wird ein Administrator gebeten, es zu erfassen.";
        will_set_aside:
            en "Unknown books are noted for an administrator.",
            de "Unbekannte Bücher werden für einen Administrator vermerkt.";
        send_aside: en "Note for an administrator", de "Für einen Administrator vermerken";
        not_set_aside:
            en "The unknown books could not be noted for an administrator. Try again later.",
            de "Die unbekannten Bücher konnten nicht vermerkt werden. Versuchen Sie es später noch einmal.";
        nothing_aside: en "No delivered book waits to be entered.", de "Kein geliefertes Buch wartet auf seine Erfassung.";
        aside_hint:
            en "These copies were delivered before the shop knew their books. An administrator enters each book; then receive it here.",
            de "Diese Exemplare wurden geliefert, bevor der Shop ihre Bücher kannte. Ein Administrator erfasst jedes Buch; buchen Sie es dann hier ein.";
        aside_stock(title, stock): en "{title}, now {stock} in stock", de "{title}, jetzt {stock} im Bestand";
        remove_aside: en "Remove without receiving", de "Ohne Einbuchen entfernen";
        aside_gone: en "These copies were received or removed before.", de "Diese Exemplare wurden schon eingebucht oder entfernt.";
        aside_removed(copies, code):
            en "Removed {copies} × {code}. If that was a slip, scan the copies again under Receive.",
            de "{copies} × {code} entfernt. War das ein Versehen, scannen Sie die Exemplare im Wareneingang noch einmal.";

        were_set_aside(copies):
            en {
                One: "1 delivered copy is set aside, and waits to be entered and received.",
                Other: "{copies} delivered copies are set aside, and wait to be entered and received.",
            },
            de {
                One: "1 geliefertes Exemplar ist zurückgelegt und muss noch erfasst und eingebucht werden.",
                Other: "{copies} gelieferte Exemplare sind zurückgelegt und müssen noch erfasst und eingebucht werden.",
            };

        scanned_by(name): en "scanned by {name}", de "gescannt von {name}";

        aside_changed:
            en "That book no longer has this code, so nothing was received.",
            de "Dieses Buch hat diese Nummer nicht mehr, deshalb wurde nichts eingebucht.";
    }
}

//! The texts of the desk's pages for books: the list, prices, stock, covers, details and the archive.

use crate::macros::texts;

texts! {
    desk_books: DeskBookTexts {
        books: en "Books", de "Bücher";
        tabs: en "Books, import and changes", de "Bücher, Import und Änderungen";
        import: en "Import", de "Import";
        changes: en "Changes", de "Änderungen";
        import_books: en "Import books", de "Bücher importieren";
        find_book: en "ISBN, title, author or publisher", de "ISBN, Titel, Autor oder Verlag";
        find: en "Find", de "Finden";
        filters: en "Which books", de "Welche Bücher";
        on_sale: en "On sale", de "Im Sortiment";
        sold_out: en "Sold out", de "Ausverkauft";
        archived: en "Archived", de "Archiviert";
        no_books: en "No book was found.", de "Kein Buch gefunden.";
        no_books_yet:
            en "The shop has no books on sale. Import a spreadsheet, or enter the first book.",
            de "Der Shop hat keine Bücher im Sortiment. Importieren Sie eine Tabelle oder erfassen Sie das erste Buch.";
        none_sold_out: en "No book is sold out.", de "Kein Buch ist ausverkauft.";
        none_archived:
            en "No book is archived. To archive books that you no longer sell, tick them in the list.",
            de "Kein Buch ist archiviert. Bücher, die Sie nicht mehr führen, haken Sie zum Archivieren in der Liste an.";
        book: en "Book", de "Buch";
        isbn_or_number: en "ISBN or number", de "ISBN oder Nummer";
        stock: en "Stock", de "Bestand";
        shelf: en "Shelf", de "Regal";
        shelf_hint: en "Picking lists are sorted by it.", de "Picklisten sind danach sortiert.";
        select_all: en "Select all on this page", de "Alle auf dieser Seite auswählen";
        select_book(title): en "Select {title}", de "{title} auswählen";
        selected: en "selected", de "ausgewählt";
        selection: en "Selected books", de "Ausgewählte Bücher";
        clear_selection: en "Clear selection", de "Auswahl aufheben";
        range(books, first, last, total):
            en { One: "1 book", Other: "{first}–{last} of {total} books" },
            de { One: "1 Buch", Other: "{first}–{last} von {total} Büchern" };
        pages: en "Pages", de "Seiten";
        page_of(page, pages): en "Page {page} of {pages}", de "Seite {page} von {pages}";
        previous: en "Previous", de "Zurück";
        next: en "Next", de "Weiter";

        archive: en "Archive", de "Archivieren";
        archive_book: en "Archive this book", de "Dieses Buch archivieren";
        bring_back: en "Bring back", de "Zurückholen";
        undo: en "Undo", de "Rückgängig machen";
        archive_hint:
            en "An archived book leaves the shop and can’t be bought. It keeps its copies, stays in orders and invoices, and can be brought back.",
            de "Ein archiviertes Buch verschwindet aus dem Shop und ist nicht mehr zu kaufen. Es behält seine Exemplare, bleibt in Bestellungen und Rechnungen und lässt sich zurückholen.";
        is_archived:
            en "This book is archived: customers can’t see or buy it.",
            de "Dieses Buch ist archiviert: Die Kundschaft kann es weder sehen noch kaufen.";
        were_archived:
            en { One: "1 book was archived.", Other: "{n} books were archived." },
            de { One: "1 Buch wurde archiviert.", Other: "{n} Bücher wurden archiviert." };
        were_brought_back:
            en { One: "1 book is on sale again.", Other: "{n} books are on sale again." },
            de { One: "1 Buch ist wieder im Sortiment.", Other: "{n} Bücher sind wieder im Sortiment." };
        none_selected: en "Tick at least one book first.", de "Haken Sie zuerst mindestens ein Buch an.";
        already_so:
            en "That had been done already. Nothing was changed.",
            de "Das war schon erledigt. Nichts wurde geändert.";
        received_and_back:
            en "The book was archived. It has new copies, so it is on sale again.",
            de "Das Buch war archiviert. Mit den neuen Exemplaren ist es wieder im Sortiment.";

        samples: en "Sample books", de "Beispielbücher";
        samples_on_sale:
            en { One: "1 sample book is on sale.", Other: "{n} sample books are on sale." },
            de { One: "1 Beispielbuch ist im Sortiment.", Other: "{n} Beispielbücher sind im Sortiment." };
        samples_archived:
            en { One: "1 sample book is archived.", Other: "{n} sample books are archived." },
            de { One: "1 Beispielbuch ist archiviert.", Other: "{n} Beispielbücher sind archiviert." };
        no_samples: en "This shop has no sample books.", de "Dieser Shop hat keine Beispielbücher.";
        remove_samples: en "Remove the samples", de "Beispiele entfernen";
        samples_hint:
            en "They are there for trying the shop. Removing archives them: customers no longer see them, and orders that contain them stay as they are. You can undo it here at any time.",
            de "Sie sind zum Ausprobieren da. Beim Entfernen werden sie archiviert: Die Kundschaft sieht sie nicht mehr, und Bestellungen mit ihnen bleiben, wie sie sind. Sie können das hier jederzeit rückgängig machen.";
        own_books_stay:
            en "Your own books stay. So does a sample to which you have given an ISBN, a number of your own, or another title or author.",
            de "Ihre eigenen Bücher bleiben, ebenso ein Beispiel, dem Sie eine ISBN, eine eigene Nummer, einen anderen Titel oder Autor gegeben haben.";
        confirm_samples:
            en { One: "Archive the sample book", Other: "Archive {n} sample books" },
            de { One: "Das Beispielbuch archivieren", Other: "{n} Beispielbücher archivieren" };
        keep_samples: en "Keep them", de "Behalten";
        samples_removed: en "The samples are removed.", de "Die Beispiele sind entfernt.";
        samples_back: en "The samples are on sale again.", de "Die Beispiele sind wieder im Sortiment.";
        bring_samples_back: en "Bring the samples back", de "Beispiele zurückholen";

        details: en "Details", de "Angaben";
        number: en "Number in this shop", de "Nummer in diesem Shop";
        published: en "Publication date", de "Erscheinungsdatum";
        format: en "Format", de "Ausgabe";
        technical_details: en "Technical details", de "Technische Details";
        holdings_hint:
            en "The copies are divided among the shop’s servers, so that each can sell while another is down.",
            de "Die Exemplare sind auf die Server des Shops verteilt, damit jeder verkaufen kann, wenn ein anderer ausfällt.";
        may_sell(units): en "may sell {units} alone", de "darf {units} allein verkaufen";
        holds_unknown: en "holds an unknown number", de "hat eine unbekannte Zahl";
        stranded(units): en "{units} that no catalog can sell", de "{units}, die kein Katalog verkaufen kann";
        holder_down: en "does not answer", de "antwortet nicht";
        holder_stranded: en "can’t be sold at present", de "derzeit nicht verkäuflich";
        not_available:
            en "A part of the shop does not answer. Nothing was changed: try again in a moment.",
            de "Ein Teil des Shops antwortet nicht. Nichts wurde geändert: Versuchen Sie es gleich noch einmal.";
        maybe_saved:
            en "A part of the shop did not answer in time, so the change may have been saved. It is safe to send it again.",
            de "Ein Teil des Shops hat nicht rechtzeitig geantwortet; die Änderung ist vielleicht gespeichert. Sie können sie gefahrlos noch einmal senden.";
        disk_full:
            en "The shop’s disk is full. Nothing was changed: free some space, and try again.",
            de "Der Speicherplatz des Shops ist voll. Nichts wurde geändert: Schaffen Sie Platz und versuchen Sie es erneut.";
        no_form_key:
            en "The form is incomplete. Nothing was changed: send it again from this page.",
            de "Das Formular ist unvollständig. Nichts wurde geändert: Senden Sie es von dieser Seite noch einmal.";
        choose_cover: en "Choose a picture first: PNG, JPEG or WebP.", de "Wählen Sie zuerst ein Bild: PNG, JPEG oder WebP.";
        cover_too_large(mib):
            en "A cover has at most {mib} MiB. Choose a smaller picture.",
            de "Ein Umschlag hat höchstens {mib} MiB. Wählen Sie ein kleineres Bild.";
        unreadable_form:
            en "The form could not be read. Open the page again, and send it from there.",
            de "Das Formular war nicht lesbar. Öffnen Sie die Seite neu und senden Sie es von dort.";
        cancel: en "Cancel", de "Abbrechen";
        sale: en "Sale", de "Verkauf";
        topic_hint: en "Such as “fiction / crime”.", de "Etwa „Belletristik / Krimi“.";
        units_by_scan:
            en "The copies are booked with the scanned list.",
            de "Die Exemplare werden mit der gescannten Liste gebucht.";

        title: en "Title", de "Titel";
        authors: en "Authors", de "Autoren";
        authors_hint: en "Separate names with a semicolon.", de "Trennen Sie Namen mit einem Semikolon.";
        price: en "Price", de "Preis";
        units: en "Copies", de "Exemplare";
        all_units: en "For sale", de "Zu verkaufen";
        ordered_copies: en "Ordered, not packed", de "Bestellt, nicht gepackt";
        shelf_copies: en "Should be on the shelf", de "Sollbestand im Regal";
        new_price: en "New price", de "Neuer Preis";
        set_price: en "Set the price", de "Preis setzen";
        price_set: en "The price is set.", de "Der Preis ist gesetzt.";
        invalid_price:
            en "A price is a number with at most two decimals, such as 12.50.",
            de "Ein Preis ist eine Zahl mit höchstens zwei Nachkommastellen, etwa 12,50.";
        whole_price:
            en "The shop’s currency has no decimals: a price is a whole number, such as 1250.",
            de "Die Währung des Shops hat keine Nachkommastellen: Ein Preis ist eine ganze Zahl, etwa 1250.";
        tax_class: en "Tax class", de "Steuerklasse";
        tax_class_hint:
            en "The rates of each class are in the settings.",
            de "Die Sätze jeder Klasse stehen in den Einstellungen.";
        invalid_tax_class: en "Choose a class from the list.", de "Wählen Sie eine Klasse aus der Liste.";
        price_jump(old, new):
            en "From {old} to {new} is a factor of ten or more. Nothing was changed: set the price again to confirm it.",
            de "Von {old} auf {new} ist ein Faktor von zehn oder mehr. Nichts wurde geändert: Setzen Sie den Preis zur Bestätigung noch einmal.";
        difference_label: en "Copies received, or removed with a minus", de "Zugang, oder Abgang mit einem Minus";
        change_stock: en "Change the stock", de "Bestand ändern";
        stock_changed: en "The stock is changed.", de "Der Bestand ist geändert.";
        invalid_difference:
            en "A difference is a whole number such as 5 or -2, at most 1000000 up or down.",
            de "Eine Änderung ist eine ganze Zahl wie 5 oder -2, höchstens 1000000.";
        answer_lost:
            en "The first change was saved, but its answer was lost. Check the stock, and send the remaining difference.",
            de "Die erste Eingabe wurde ausgeführt, nur die Antwort ging verloren. Prüfen Sie den Bestand und senden Sie, was noch fehlt.";
        count: en "Copies counted", de "Gezählte Exemplare";
        difference_hint: en "Such as 10 for a delivery, or -1 for a damaged copy.", de "Etwa 10 für eine Lieferung oder -1 für ein beschädigtes Exemplar.";
        count_label:
            en "Copies on the shelf, with those of orders that are not marked as packed",
            de "Exemplare im Regal, samt bestellten, die noch nicht als gepackt markiert sind";
        count_force:
            en "Also while a part of the shop does not answer. Its sales in the meantime are then counted wrong.",
            de "Auch wenn ein Teil des Shops nicht antwortet. Seine Verkäufe in dieser Zeit werden dann falsch gezählt.";
        set_stock: en "Set the stock", de "Bestand setzen";
        count_result(counted, ordered, for_sale):
            en "{counted} counted, {ordered} ordered, {for_sale} for sale.",
            de "{counted} gezählt, {ordered} bestellt, {for_sale} zu verkaufen.";
        ordered_copies_missing(missing):
            en "Missing for orders: {missing}. Those orders are under Waiting now. If you find a copy, count the book again.",
            de "Für Bestellungen fehlen: {missing}. Diese Bestellungen stehen nun unter „Wartet“. Finden Sie ein Exemplar, zählen Sie das Buch noch einmal.";
        counted_before:
            en "This count was saved before. Nothing was changed.",
            de "Diese Zählung wurde schon gespeichert. Nichts wurde geändert.";
        count_outdated:
            en "Copies were packed, added or removed after you opened this page. Nothing was changed: check your count, and set the stock again.",
            de "Seit Sie die Seite geöffnet haben, wurden Exemplare gepackt, zu- oder abgebucht. Nichts wurde geändert: Prüfen Sie Ihre Zählung und setzen Sie den Bestand noch einmal.";
        invalid_count:
            en "The number that was counted is a whole number from 0 to 1000000.",
            de "Die gezählte Menge ist eine ganze Zahl von 0 bis 1000000.";
        cover: en "Cover", de "Umschlag";
        cover_now: en "The cover as it is now", de "Der jetzige Umschlag";
        cover_file: en "Picture or photo (JPEG, PNG or WebP)", de "Bild oder Foto (JPEG, PNG oder WebP)";
        use_cover: en "Use this picture", de "Dieses Bild verwenden";
        remove_cover: en "Take the cover away", de "Umschlag entfernen";
        cover_set: en "The book has this cover now.", de "Das Buch hat jetzt diesen Umschlag.";
        cover_removed:
            en "The cover was removed; a generated one replaces it.",
            de "Der Umschlag ist entfernt; ein gezeichneter ersetzt ihn.";
        watch: en "Watch them under System", de "Unter System beobachten";
        who_changed: en "Who changed it", de "Änderungen";
        as_customer: en "As customers see it", de "Im Laden ansehen";
        new_book: en "Enter a book", de "Buch erfassen";
        edit_book: en "Correct the details", de "Angaben korrigieren";
        edit_hint:
            en "To remove a detail, empty its field.",
            de "Um eine Angabe zu entfernen, leeren Sie ihr Feld.";
        isbn: en "ISBN", de "ISBN";
        invalid_isbn: en "This is not an ISBN: check its digits.", de "Das ist keine ISBN: Prüfen Sie die Ziffern.";
        sku: en "The shop's own number", de "Eigene Artikelnummer";
        sku_hint: en "For used copies and books without an ISBN.", de "Für gebrauchte Exemplare und Bücher ohne ISBN.";
        no_key: en "Enter an ISBN or a number of your own.", de "Geben Sie eine ISBN oder eine eigene Nummer ein.";
        book_exists:
            en "The shop has this book already. Nothing was changed. To list a copy separately, give it a number of its own.",
            de "Dieses Buch gibt es schon. Nichts wurde geändert. Mit einer eigenen Nummer führen Sie ein Exemplar gesondert.";
        topic: en "Topic", de "Thema";
        publisher: en "Publisher", de "Verlag";
        add_format: en "Add another format", de "Weitere Ausgabe erfassen";
        subtitle: en "Subtitle", de "Untertitel";
        series: en "Series", de "Reihe";
        series_hint: en "Such as Discworld.", de "Etwa Scheibenwelt.";
        volume: en "Number in the series", de "Band";
        volume_hint: en "Such as 4 or 2.5.", de "Etwa 4 oder 2,5.";
        published_hint:
            en "Of this edition, such as 2019 or 2019-05-17.",
            de "Dieser Ausgabe, etwa 2019 oder 17.5.2019.";
        invalid_published:
            en "Enter a year, a month or a day, such as 2019, 2019-05 or 2019-05-17.",
            de "Geben Sie ein Jahr, einen Monat oder einen Tag ein, etwa 2019, 2019-05 oder 17.5.2019.";
        year: en "Year of first publication", de "Jahr der Erstausgabe";
        invalid_year: en "A year is a whole number, such as 1813.", de "Ein Jahr ist eine ganze Zahl, etwa 1813.";
        language: en "Language", de "Sprache";
        language_hint: en "Such as en or English.", de "Etwa de oder Deutsch.";
        description: en "Description", de "Beschreibung";
        required: en "Please fill this in.", de "Bitte ausfüllen.";

        sort: en "Sort by", de "Sortierung";
        sorts:
            en ["Latest first", "Title", "Shelf", "Lowest price", "Highest price", "Fewest copies", "Most copies"],
            de ["Neueste zuerst", "Titel", "Regal", "Niedrigster Preis", "Höchster Preis", "Kleinster Bestand", "Größter Bestand"];
        too_many_to_sort:
            en "So many books can be sorted only by title or price. For another order, enter words or a shelf first.",
            de "So viele Bücher lassen sich nur nach Titel oder Preis sortieren. Geben Sie sonst erst Wörter oder ein Regal ein.";
    }
}

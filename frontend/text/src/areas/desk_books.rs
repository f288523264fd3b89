//! The texts of the desk's pages for books: prices, stock, covers and details.

use crate::macros::texts;

texts! {
    desk_books: DeskBookTexts {
        find_book: en "ISBN, number, title or author", de "ISBN, Nummer, Titel oder Autor";
        no_books: en "No book was found.", de "Kein Buch gefunden.";
        more_books: en "More books", de "Weitere Bücher";
        title: en "Title", de "Titel";
        authors: en "Authors", de "Autoren";
        authors_hint: en "Separate names with a semicolon.", de "Trennen Sie Namen mit einem Semikolon.";
        price: en "Price", de "Preis";
        units: en "Units", de "Exemplare";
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
            en "Other goods than books usually have the class “standard”. The rates of each class are in the settings.",
            de "Andere Waren als Bücher haben meist die Klasse „standard“. Die Sätze jeder Klasse stehen in den Einstellungen.";
        books_class: en "books", de "books (Bücher)";
        invalid_tax_class: en "Choose a class from the list.", de "Wählen Sie eine Klasse aus der Liste.";
        price_jump(old, new):
            en "From {old} to {new} is a factor of ten or more. Nothing was changed: set the price again to confirm it.",
            de "Von {old} auf {new} ist ein Faktor von zehn oder mehr. Nichts wurde geändert: Setzen Sie den Preis zur Bestätigung noch einmal.";
        difference: en "More or less", de "Zu- und Abgang";
        difference_label: en "Units received, or removed with a minus", de "Zugang, oder Abgang mit einem Minus";
        change_stock: en "Change the stock", de "Bestand ändern";
        stock_changed: en "The stock is changed.", de "Der Bestand ist geändert.";
        invalid_difference:
            en "A difference is a whole number such as 5 or -2, at most 1000000 up or down.",
            de "Eine Änderung ist eine ganze Zahl wie 5 oder -2, höchstens 1000000.";
        answer_lost:
            en "The first change was saved, but its answer was lost. Check the stock, and send the remaining difference.",
            de "Die erste Eingabe wurde ausgeführt, nur die Antwort ging verloren. Prüfen Sie den Bestand und senden Sie, was noch fehlt.";
        count: en "Stock-take", de "Inventur";
        count_label:
            en "Copies on the shelf, with those of orders that are not marked as packed",
            de "Exemplare im Regal, samt bestellten, die noch nicht als gepackt markiert sind";
        count_force:
            en "Also if a catalog that holds some of them does not answer. Its sales in the meantime are then counted wrong.",
            de "Auch wenn ein Katalog mit Exemplaren nicht antwortet. Seine Verkäufe in dieser Zeit werden dann falsch gezählt.";
        set_stock: en "Set the stock", de "Bestand setzen";
        count_result(counted, ordered, for_sale):
            en "{counted} counted, {ordered} ordered, {for_sale} for sale.",
            de "{counted} gezählt, {ordered} bestellt, {for_sale} zu verkaufen.";
        ordered_copies_missing(missing):
            en "Missing for orders: {missing}. The picking list names these orders. If you cancel an order, count the book again.",
            de "Für Bestellungen fehlen: {missing}. Die Pickliste nennt diese Bestellungen. Wenn Sie eine Bestellung stornieren, zählen Sie das Buch noch einmal.";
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
        cover_file: en "Picture (PNG, JPEG or WebP, up to 512 KiB)", de "Bild (PNG, JPEG oder WebP, bis 512 KiB)";
        use_cover: en "Use this picture", de "Dieses Bild verwenden";
        remove_cover: en "Take the cover away", de "Umschlag entfernen";
        cover_set: en "The book has this cover now.", de "Das Buch hat jetzt diesen Umschlag.";
        cover_removed:
            en "The cover was removed; a generated one replaces it.",
            de "Der Umschlag ist entfernt; ein gezeichneter ersetzt ihn.";
        watch: en "Watch its copies", de "Exemplare beobachten";
        who_changed: en "Who changed it", de "Änderungen";
        as_customer: en "As customers see it", de "Im Laden ansehen";
        new_book: en "Enter a book", de "Buch erfassen";
        edit_book: en "Correct the details", de "Angaben korrigieren";
        edit_hint: en "An empty field keeps its value.", de "Ein leeres Feld behält seinen Wert.";
        isbn: en "ISBN", de "ISBN";
        invalid_isbn: en "This is not an ISBN: check its digits.", de "Das ist keine ISBN: Prüfen Sie die Ziffern.";
        sku: en "The shop's own number", de "Eigene Artikelnummer";
        sku_hint: en "For used copies and books without an ISBN.", de "Für gebrauchte Exemplare und Bücher ohne ISBN.";
        no_key: en "Enter an ISBN or a number of your own.", de "Geben Sie eine ISBN oder eine eigene Nummer ein.";
        book_exists:
            en "The shop has this book already. Nothing was changed.",
            de "Dieses Buch gibt es schon. Nichts wurde geändert.";
        topic: en "Topic", de "Thema";
        publisher: en "Publisher", de "Verlag";
        year: en "Year of first publication", de "Jahr der Erstausgabe";
        invalid_year: en "A year is a whole number, such as 1813.", de "Ein Jahr ist eine ganze Zahl, etwa 1813.";
        language: en "Language, such as en", de "Sprache, etwa de";
        description: en "Description", de "Beschreibung";
        required: en "Please fill this in.", de "Bitte ausfüllen.";
    }
}

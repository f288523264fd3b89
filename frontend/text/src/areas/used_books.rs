//! The texts about used copies and their labels.

use crate::macros::texts;

texts! {
    used_books: UsedBookTexts {
        condition: en "Condition", de "Zustand";
        note: en "What customers should know", de "Was Kunden wissen sollten";
        new_copy: en "New", de "Neu";
        like_new: en "Used, like new", de "Gebraucht, wie neu";
        very_good: en "Used, very good", de "Gebraucht, sehr gut";
        good: en "Used, good", de "Gebraucht, gut";
        acceptable: en "Used, acceptable", de "Gebraucht, akzeptabel";
        used: en "Used", de "Gebraucht";
        damaged: en "Damaged", de "Mängelexemplar";

        scan_first: en "Scan the ISBN to see whether you have the book", de "ISBN scannen, um zu sehen, ob Sie das Buch führen";
        condition_hint: en "A used copy gets a number if you give it none.", de "Ein gebrauchtes Exemplar ohne eigene Nummer bekommt eine.";
        stocked: en "You already have this ISBN", de "Diese ISBN führen Sie schon";
        copies: en { One: "1 copy", Other: "{n} copies" }, de { One: "1 Exemplar", Other: "{n} Exemplare" };
        receive_new: en "Receive new copies", de "Neue Exemplare buchen";
        open: en "Open", de "Öffnen";
        enter_new: en "Enter it as a new book", de "Als neues Buch anlegen";
        add_copy: en "Add a used copy", de "Gebrauchtes Exemplar anlegen";
        add_copy_hint:
            en "Title and cover are copied. The books above stay as they are.",
            de "Titel und Umschlag werden übernommen. Die Bücher oben bleiben, wie sie sind.";
        grades:
            en ["Like new", "Very good", "Good", "Acceptable", "Damaged"],
            de ["Wie neu", "Sehr gut", "Gut", "Akzeptabel", "Mängelexemplar"];
        grade_hints:
            en ["No defects", "Light wear", "Average wear", "Heavy wear", "New, flawed"],
            de ["Ohne Mängel", "Leichte Spuren", "Übliche Spuren", "Starke Spuren", "Neu, beschädigt"];
        add_and_scan: en "Add and scan the next", de "Anlegen und nächstes scannen";
        entered: en "Just entered:", de "Gerade angelegt:";

        its_label: en "Its label", de "Sein Etikett";
        stick: en "Stick it over the publisher’s barcode.", de "Kleben Sie es über den Strichcode des Verlags.";
        labels: en "Print labels", de "Etiketten drucken";
        print: en { One: "Print 1 label", Other: "Print {n} labels" }, de { One: "1 Etikett drucken", Other: "{n} Etiketten drucken" };
        paper: en "Paper", de "Papier";
        roll: en "Roll, 62 × 29 mm", de "Rolle, 62 × 29 mm";
        sheet: en "A4 sheet with 24 labels of 70 × 37 mm", de "A4-Bogen mit 24 Etiketten zu 70 × 37 mm";
        first_label: en "First free label of the sheet", de "Erstes freies Etikett des Bogens";
        print_hint: en "Print at 100 %, not fitted to the page.", de "Drucken Sie in 100 %, nicht an die Seite angepasst.";
        sellers_add_copies: en "Sellers may enter used copies", de "Der Verkauf darf gebrauchte Exemplare erfassen";
        sellers_add_copies_hint:
            en "They also set the price of each copy. Only administrators can enter new books, or change a book afterwards.",
            de "Dazu gehört auch der Preis des Exemplars. Neue Bücher erfassen und Bücher nachträglich ändern kann nur die Verwaltung.";
        enter_copy: en "Enter a used copy", de "Gebrauchtes Exemplar erfassen";
        too_many_labels(most): en "Print at most {most} labels at once.", de "Drucken Sie höchstens {most} Etiketten auf einmal.";
        no_font(packages):
            en "The shop lacks a font for one of these titles. Have this installed: {packages}.",
            de "Dem Shop fehlt eine Schrift für einen dieser Titel. Lassen Sie dies installieren: {packages}.";

        which_copy: en "Which copy?", de "Welches Exemplar?";
        choose_on_list: en "Choose it on the list, or keep scanning.", de "Wählen Sie es in der Liste, oder scannen Sie weiter.";
        which_copy_hint:
            en "The ISBN does not tell. Choose the copy in your hand.",
            de "Die ISBN sagt es nicht. Wählen Sie das Exemplar in Ihrer Hand.";
        only_used: en "You have this ISBN only as used copies.", de "Diese ISBN führen Sie nur gebraucht.";

        choose: en "Choose a copy", de "Exemplar wählen";
        used_from(copies, price): en "{copies} used from {price}", de "{copies} gebraucht ab {price}";
        other_copy: en "This one is sold out. Choose another copy above.", de "Dieses ist ausverkauft. Wählen Sie oben ein anderes Exemplar.";

        choose_first: en "Choose the copy, or remove its line. Nothing was booked.", de "Wählen Sie das Exemplar, oder entfernen Sie die Zeile. Nichts wurde gebucht.";
        all_new(copies): en "All {copies} are new", de "Alle {copies} sind neu";
        second_copy:
            en "The shop would have this used copy more than once. Was its label scanned twice? Enter another copy under Books.",
            de "So gäbe es dieses gebrauchte Exemplar mehrfach. Wurde sein Etikett doppelt gescannt? Ein weiteres legen Sie unter Bücher an.";

        lookup: en "Fill in new books from library catalogues", de "Neue Bücher aus Bibliothekskatalogen ausfüllen";
        lookup_hint:
            en "Sends unknown ISBNs and the shop’s e-mail address to the German National Library and to Open Library.",
            de "Sendet unbekannte ISBNs und die E-Mail-Adresse des Ladens an die Deutsche Nationalbibliothek und an Open Library.";
        lookup_off:
            en "A library catalogue can fill in this form. Switch that on under Settings → Shop.",
            de "Ein Bibliothekskatalog kann dieses Formular ausfüllen. Schalten Sie das unter Einstellungen → Laden ein.";
        filled_from(library):
            en "Filled in from {library}. Compare it with the book, and add the price.",
            de "Ausgefüllt, Quelle: {library}. Vergleichen Sie mit dem Buch, und ergänzen Sie den Preis.";
        not_in_libraries:
            en "The library catalogues do not know this ISBN. Type the details.",
            de "Die Bibliothekskataloge kennen diese ISBN nicht. Tippen Sie die Angaben ein.";
        libraries_unavailable:
            en "A library catalogue did not answer. Type the details, or reload this page later.",
            de "Ein Bibliothekskatalog hat nicht geantwortet. Tippen Sie die Angaben ein, oder laden Sie die Seite später neu.";

        far_above_new(price):
            en "That is far more than the new book costs ({price}). Correct the price, or save again if it is right.",
            de "Das ist weit mehr, als das neue Buch kostet ({price}). Korrigieren Sie den Preis, oder speichern Sie erneut, wenn er stimmt.";
        far_above_copy(price):
            en "That is far more than another copy costs ({price}). Correct the price, or save again if it is right.",
            de "Das ist weit mehr, als ein anderes Exemplar kostet ({price}). Korrigieren Sie den Preis, oder speichern Sie erneut, wenn er stimmt.";
    }
}

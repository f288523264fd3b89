//! The texts of the desk's imports. What the catalogs report about a file is in `messages/`.

use crate::macros::texts;

texts! {
    desk_imports: DeskImportTexts {
        title: en "Import books", de "Bücher importieren";
        prepare: en "List your books in a spreadsheet", de "Tragen Sie Ihre Bücher in eine Tabelle ein";
        prepare_hint:
            en "One row for each book, below a row that names the columns. Each book needs an ISBN or a number of your own, a title and a price. The other columns are optional.",
            de "Eine Zeile je Buch, darüber eine Zeile mit den Namen der Spalten. Jedes Buch braucht eine ISBN oder eine eigene Nummer, einen Titel und einen Preis. Die anderen Spalten sind freiwillig.";
        example: en "Example", de "Beispiel";
        download_example: en "Download this example", de "Dieses Beispiel herunterladen";
        other_systems:
            en "Exports of Shopify, WooCommerce, Square, AbeBooks and others work as they are, and so do ONIX 3 files.",
            de "Exporte von Shopify, WooCommerce, Square, AbeBooks und anderen passen unverändert, ebenso ONIX-3-Dateien.";
        example_columns:
            en ["ISBN", "Title", "Author", "Price", "Copies", "Topic", "Shelf"],
            de ["ISBN", "Titel", "Autor", "Preis", "Bestand", "Thema", "Regal"];
        first_example:
            en ["The Lighthouse Ledger", "Erika Example", "fiction / crime"],
            de ["Das Buch des Leuchtturmwärters", "Erika Beispiel", "Belletristik / Krimi"];
        second_example:
            en ["Soup for Astronomers", "Sam Sample", "cooking"],
            de ["Suppe für Sterngucker", "Max Muster", "Kochen"];
        upload: en "Upload the file", de "Laden Sie die Datei hoch";
        upload_hint:
            en "The file is checked first. You see what would change, and then confirm the import.",
            de "Die Datei wird zuerst geprüft. Sie sehen, was sich ändern würde, und bestätigen dann den Import.";
        file(mib):
            en "Excel, OpenDocument, CSV or ONIX 3, at most {mib} MiB",
            de "Excel, OpenDocument, CSV oder ONIX 3, höchstens {mib} MiB";
        send: en "Upload", de "Hochladen";
        more_options: en "More options", de "Weitere Optionen";
        what_to_do: en "What to do", de "Was geschehen soll";
        check_first: en "Check the file and compare it with the shop", de "Datei prüfen und mit dem Shop vergleichen";
        import_at_once: en "Import it at once", de "Sofort importieren";
        is_count:
            en "It is a stock count: the file has the copies on the shelf, with those of unpacked orders",
            de "Es ist eine Inventur: Die Datei nennt die Exemplare im Regal, samt denen ungepackter Bestellungen";
        skip_bad: en "Import the good rows even if others are bad", de "Gute Zeilen importieren, auch wenn andere fehlerhaft sind";
        map: en "Names of the columns in the file", de "Namen der Spalten in der Datei";
        map_hint:
            en "Such as title=Titel,price=Preis. Usually empty: you can choose unknown columns after the upload.",
            de "Etwa title=Titel,price=Preis. Meist leer: Unbekannte Spalten können Sie nach dem Hochladen zuordnen.";
        encoding: en "Encoding, if letters come out wrong", de "Zeichensatz, falls Buchstaben falsch erscheinen";
        detect: en "Detect it", de "Automatisch erkennen";
        default_price: en "Price of new books without one", de "Preis für neue Bücher ohne Preis";
        currency: en "Currency in an ONIX file, if not the shop’s", de "Währung einer ONIX-Datei, falls nicht die des Shops";
        known_books: en "Books that you have already", de "Bücher, die Sie schon führen";
        known_books_hint:
            en "They are found by their ISBN or number, and only what the file has is changed. So a file with ISBNs and prices updates your prices.",
            de "Sie werden an ISBN oder Nummer erkannt, und nur was in der Datei steht, ändert sich. Eine Datei mit ISBN und Preis aktualisiert also Ihre Preise.";
        stock_hint:
            en "Their stock changes only if you mark the file as a stock count.",
            de "Ihr Bestand ändert sich nur, wenn Sie die Datei als Inventur kennzeichnen.";
        archived_hint:
            en "An archived book comes back if the file has copies of it.",
            de "Ein archiviertes Buch kommt zurück, wenn die Datei Exemplare davon nennt.";
        recent: en "Recent imports", de "Letzte Importe";
        no_imports: en "No file was sent since the shop was started.", de "Seit dem Start des Shops wurde keine Datei gesendet.";
        file_column: en "File", de "Datei";
        result: en "Result", de "Ergebnis";

        western: en "Western European", de "Westeuropäisch";
        central: en "Central European", de "Mitteleuropäisch";
        baltic: en "Baltic", de "Baltisch";
        cyrillic: en "Cyrillic", de "Kyrillisch";
        greek: en "Greek", de "Griechisch";
        turkish: en "Turkish", de "Türkisch";
        hebrew: en "Hebrew", de "Hebräisch";
        arabic: en "Arabic", de "Arabisch";
        thai: en "Thai", de "Thailändisch";
        simplified_chinese: en "Simplified Chinese", de "Vereinfachtes Chinesisch";
        traditional_chinese: en "Traditional Chinese", de "Traditionelles Chinesisch";
        japanese: en "Japanese", de "Japanisch";
        korean: en "Korean", de "Koreanisch";

        choose_file: en "Choose a file that is not empty.", de "Wählen Sie eine Datei, die nicht leer ist.";
        other_session:
            en "This form does not belong to your session, so nothing was imported. Send the file again.",
            de "Dieses Formular gehört nicht zu Ihrer Sitzung; nichts wurde importiert. Senden Sie die Datei noch einmal.";
        invalid_field(field):
            en "The field {field} does not fit this form. Nothing was imported: send the file again from this page.",
            de "Das Feld {field} passt nicht zu diesem Formular. Nichts wurde importiert: Senden Sie die Datei von dieser Seite noch einmal.";
        too_large(mib):
            en "A file has at most {mib} MiB here. Send it in parts, or import it on the command line.",
            de "Eine Datei hat hier höchstens {mib} MiB. Senden Sie sie in Teilen oder importieren Sie sie auf der Kommandozeile.";
        incomplete_upload:
            en "The upload was incomplete, and nothing was imported. Send the file again.",
            de "Die Datei kam nicht vollständig an; nichts wurde importiert. Senden Sie sie noch einmal.";
        no_such_import:
            en "This import is no longer known. If it has not ended, send the file again.",
            de "Dieser Import ist nicht mehr bekannt. Falls er nicht zu Ende kam, senden Sie die Datei noch einmal.";
        not_available:
            en "The part of the shop that has this file does not answer. If it was restarted, the import has ended: send the file again.",
            de "Der Teil des Shops, der diese Datei hat, antwortet nicht. Wurde er neu gestartet, ist der Import beendet: Senden Sie die Datei noch einmal.";

        nameless: en "A file without a name", de "Eine Datei ohne Namen";
        rows: en { One: "1 row", Other: "{n} rows" }, de { One: "1 Zeile", Other: "{n} Zeilen" };
        books: en { One: "1 book", Other: "{n} books" }, de { One: "1 Buch", Other: "{n} Bücher" };
        good: en { One: "1 good row", Other: "{n} good rows" }, de { One: "1 gute Zeile", Other: "{n} gute Zeilen" };
        bad: en { One: "1 bad one", Other: "{n} bad ones" }, de { One: "1 fehlerhafte", Other: "{n} fehlerhafte" };
        arriving(kib): en "Arriving: {kib} KiB so far", de "Wird hochgeladen: bisher {kib} KiB";
        choose_columns: en "Choose the columns of this file", de "Ordnen Sie die Spalten dieser Datei zu";
        waiting: en "Waiting until another import is done", de "Wartet auf das Ende eines anderen Imports";
        checking(rows): en "Checking: {rows} so far", de "Wird geprüft: bisher {rows}";
        importing(done, all): en "Importing: {done} of {all}", de "Wird importiert: {done} von {all}";
        all_good:
            en {
                One: "Checked: the row is good, and nothing was imported yet",
                Other: "Checked: all {n} rows are good, and nothing was imported yet",
            },
            de {
                One: "Geprüft: Die Zeile ist in Ordnung, noch wurde nichts importiert",
                Other: "Geprüft: Alle {n} Zeilen sind in Ordnung, noch wurde nichts importiert",
            };
        checked(good, bad):
            en "Checked: {good} and {bad}; nothing was imported",
            de "Geprüft: {good} und {bad}; nichts wurde importiert";
        imported(books): en "Imported {books}", de "{books} importiert";
        cancelled_after(books): en "Cancelled after {books}: they stay", de "Abgebrochen. Schon importiert und geblieben: {books}";
        cancelled: en "Cancelled: nothing was imported", de "Abgebrochen: Nichts wurde importiert";
        progress: en "Progress", de "Fortschritt";
        cancel: en "Cancel it: what was imported stays", de "Abbrechen: Importiertes bleibt";
        reload: en "Reload", de "Neu laden";

        good_rows: en "Good rows", de "Gute Zeilen";
        bad_rows: en "Bad rows", de "Fehlerhafte Zeilen";
        added: en "Books added", de "Neue Bücher";
        changed: en "Books changed", de "Geänderte Bücher";
        recounted: en "Recounted", de "Neu gezählt";
        new_books: en "New books", de "Neue Bücher";
        with_changes: en "Books with changes", de "Bücher mit Änderungen";
        with_other_copies: en "Books with other copies", de "Mit anderem Bestand";
        unusable: en "Rows without a book", de "Zeilen ohne Buch";
        retitled: en "Books that would get another title", de "Bücher, die einen anderen Titel bekämen";
        come_back:
            en {
                One: "1 archived book comes back, because the file has copies of it.",
                Other: "{n} archived books come back, because the file has copies of them.",
            },
            de {
                One: "1 archiviertes Buch kommt zurück, weil die Datei Exemplare davon nennt.",
                Other: "{n} archivierte Bücher kommen zurück, weil die Datei Exemplare davon nennt.",
            };
        stay_archived:
            en {
                One: "1 book stays archived, because the file has no copies of it.",
                Other: "{n} books stay archived, because the file has no copies of them.",
            },
            de {
                One: "1 Buch bleibt archiviert, weil die Datei keine Exemplare davon nennt.",
                Other: "{n} Bücher bleiben archiviert, weil die Datei keine Exemplare davon nennt.",
            };
        not_recounted:
            en {
                One: "1 book has other copies in this file and in the shop. Its stock stays: the file is not marked as a stock count.",
                Other: "{n} books have other copies in this file and in the shop. Their stock stays: the file is not marked as a stock count.",
            },
            de {
                One: "1 Buch hat in der Datei einen anderen Bestand als im Shop. Er bleibt, denn die Datei ist nicht als Inventur gekennzeichnet.",
                Other: "{n} Bücher haben in der Datei einen anderen Bestand als im Shop. Er bleibt, denn die Datei ist nicht als Inventur gekennzeichnet.",
            };

        columns: en "Columns", de "Spalten";
        other_columns: en "Choose other columns", de "Spalten anders zuordnen";
        columns_hint:
            en "Say what each column holds. One has to be the ISBN or a number, and new books need a title and a price.",
            de "Geben Sie an, was jede Spalte enthält. Eine muss die ISBN oder eine Nummer sein, und neue Bücher brauchen Titel und Preis.";
        column: en "Column", de "Spalte";
        first_value: en "First value", de "Erster Wert";
        import_as: en "Import as", de "Importieren als";
        do_not_import: en "Do not import", de "Nicht importieren";
        proceed: en "Continue", de "Weiter";
        leave_out_bad: en "Leave out the bad rows", de "Fehlerhafte Zeilen auslassen";
        import_file: en "Import this file", de "Diese Datei importieren";
        show_books: en "Show the books", de "Bücher anzeigen";
        other_file: en "Upload another file", de "Andere Datei hochladen";

        first_of(shown): en "These are the first {shown}.", de "Hier stehen die ersten {shown}.";
        deleted: en "Deleted by the supplier", de "Vom Lieferanten gelöscht";
        deleted_hint(books):
            en "The supplier has deleted {books} of this shop. Your own copies stay for sale.",
            de "Der Lieferant hat {books} dieses Shops gelöscht. Ihre eigenen Exemplare bleiben im Verkauf.";
        uncounted: en "Not counted", de "Nicht gezählt";
        uncounted_hint(books):
            en "{books} could not be counted: count them, or import the file again.",
            de "Nicht gezählt: {books}. Zählen Sie von Hand oder importieren Sie die Datei noch einmal.";
        lacks_copies:
            en "No column was recognised as the number of copies. If the file has one, choose it below before you import.",
            de "Keine Spalte wurde als Zahl der Exemplare erkannt. Falls die Datei eine hat, wählen Sie sie vor dem Import unten aus.";
        skipped: en "Not imported", de "Nicht importiert";
        skipped_hint(rows): en "{rows} brought no book.", de "{rows} ohne Buch.";
        left_out: en "Left out", de "Ausgelassen";
        left_out_hint:
            en {
                One: "1 field was left out or shortened; the books are still valid.",
                Other: "{n} fields were left out or shortened; the books are still valid.",
            },
            de {
                One: "1 Feld wurde ausgelassen oder gekürzt; die Bücher sind trotzdem gültig.",
                Other: "{n} Felder wurden ausgelassen oder gekürzt; die Bücher sind trotzdem gültig.",
            };
        bad_rows_hint:
            en "Correct these rows in your file, and upload it again.",
            de "Korrigieren Sie diese Zeilen in Ihrer Datei und laden Sie sie noch einmal hoch.";
        place: en "Where", de "Wo";
        field: en "Field", de "Feld";
        reason: en "Why", de "Warum";
        bad_rows_file: en "The bad rows as CSV", de "Fehlerhafte Zeilen als CSV";
        file_has_first(most, all):
            en "The file has the first {most} of {all} bad rows.",
            de "Die Datei enthält die ersten {most} von {all} fehlerhaften Zeilen.";
        file_has_all(shown, all):
            en "These are the first {shown} of {all}; the file has all.",
            de "Hier stehen die ersten {shown} von {all}; die Datei enthält alle.";

        recent_hint:
            en "The last 20 imports that changed books, and other files since the shop was started. All imports are under Changes.",
            de "Die letzten 20 Importe, die Bücher geändert haben, und weitere Dateien seit dem Start des Shops. Alle Importe stehen unter Änderungen.";
        covers_hint:
            en "For covers, upload a zip archive of the sheet and its pictures, each named after its ISBN.",
            de "Für Cover laden Sie ein Zip-Archiv mit der Tabelle und den Bildern hoch, jedes nach seiner ISBN benannt.";
        covers: en "Covers", de "Cover";
        handle: en "Address in your former shop", de "Adresse im früheren Shop";
        author_question: en "Which column has the authors?", de "Welche Spalte enthält die Autorinnen und Autoren?";
        no_author_column: en "None of these: import the books without authors", de "Keine davon: die Bücher ohne Autorennamen importieren";
        covers_waiting:
            en { One: "The file has a web address for the cover of one book.", Other: "The file has web addresses for the covers of {n} books." },
            de { One: "Die Datei nennt eine Webadresse für das Cover eines Buchs.", Other: "Die Datei nennt Webadressen für die Cover von {n} Büchern." };
        covers_waiting_hint:
            en "Fetch them while your former shop is still online. Books that have a cover keep it.",
            de "Rufen Sie sie ab, solange Ihr früherer Shop noch erreichbar ist. Bücher, die ein Cover haben, behalten es.";
        covers_missing_hint:
            en "You can also upload a cover on its book’s page.",
            de "Sie können ein Cover auch auf der Seite seines Buchs hochladen.";
        fetch_covers: en "Fetch the covers", de "Cover abrufen";
        retry_covers: en "Try the missing covers again", de "Fehlende Cover erneut versuchen";
        fetching_covers(done, all):
            en "Fetching covers: {done} of {all}. You can leave this page.",
            de "Cover werden abgerufen: {done} von {all}. Sie können diese Seite verlassen.";
        covers_fetched(fetched, all): en "Covers fetched: {fetched} of {all}.", de "Cover abgerufen: {fetched} von {all}.";
        failed_covers: en "Covers that could not be fetched", de "Cover, die sich nicht abrufen ließen";
        tags: en "Make pages from tags", de "Seiten aus Schlagwörtern anlegen";
        tags_hint:
            en "Each tag that you tick becomes a draft page with its books. Shopify’s export has no collections, but many collections are made from a tag.",
            de "Jedes markierte Schlagwort wird zum Entwurf einer Seite mit seinen Büchern. Der Export von Shopify enthält keine Kategorien, aber viele beruhen auf einem Schlagwort.";
        more_tags(shown, all): en "These are the {shown} most common of {all} tags.", de "Dies sind die {shown} häufigsten von {all} Schlagwörtern.";
        first_tagged(kept, all): en "the first {kept} of {all} books", de "die ersten {kept} von {all} Büchern";
        create_pages: en "Create draft pages", de "Entwürfe anlegen";
        no_tag: en "Tick at least one tag.", de "Markieren Sie mindestens ein Schlagwort.";
        export: en "Export", de "Export";
        export_hint:
            en "All books that are not archived, as a sheet that you can edit and import again.",
            de "Alle nicht archivierten Bücher als Tabelle, die Sie bearbeiten und wieder importieren können.";
        download_books: en "Download all books", de "Alle Bücher herunterladen";
        with_copies: en "With the copies on the shelf, for a stock count", de "Mit dem Bestand im Regal, für eine Inventur";

        changes_hint: en "The largest changes of price come first.", de "Die größten Preisänderungen stehen oben.";
        copies_hint:
            en "Their copies for sale change only if you import the file as a stock count, and only the first time.",
            de "Ihr verkäuflicher Bestand ändert sich nur, wenn Sie die Datei als Inventur importieren, und nur beim ersten Mal.";
        new_copies(copies): en "Copies in all: {copies}.", de "Exemplare insgesamt: {copies}.";
        off_sale: en "Stays off sale", de "Kommt nicht in den Verkauf";
        tenfold: en "A factor of ten or more. Is a decimal sign missing?", de "Faktor zehn oder mehr. Fehlt ein Komma?";
        needs_answer:
            en "Checked: this file needs your answer, and nothing was imported yet",
            de "Geprüft: Diese Datei braucht Ihre Antwort, noch wurde nichts importiert";
        brings_nothing: en "Checked: no book of this file would come in", de "Geprüft: Kein Buch dieser Datei käme in den Shop";
        nothing_hint:
            en "The reasons are below. New books need a title and a price. If the file has no prices, enter one for all its books.",
            de "Die Gründe stehen unten. Neue Bücher brauchen Titel und Preis. Hat die Datei keine Preise, geben Sie einen für alle ihre Bücher ein.";
        check_again: en "Check again", de "Erneut prüfen";
        ask_again: en "Change my answers", de "Antworten ändern";
        hidden_rows(column, value):
            en "The column “{column}” says “{value}”. Should such rows go on sale?",
            de "In der Spalte „{column}“ steht „{value}“. Sollen solche Zeilen in den Verkauf?";
        skip_hidden: en "No, leave them out", de "Nein, auslassen";
        sell_hidden: en "Yes, import them like the others", de "Ja, wie die anderen importieren";
        dropped_column(column, value):
            en "The column “{column}” says “{value}”, and is not imported. Do you need it?",
            de "In der Spalte „{column}“ steht „{value}“, und sie wird nicht importiert. Brauchen Sie sie?";
        dropped_hint:
            en "If you do, choose it under Columns, or rename it in the file: Price, Copies, Condition or Tax class.",
            de "Wenn ja, ordnen Sie sie unter Spalten zu, oder benennen Sie sie in der Datei um: Preis, Bestand, Zustand oder Steuerklasse.";
        drop_column: en "No, import the file without it", de "Nein, die Datei ohne sie importieren";
        unclear_copies:
            en "These rows have the ISBN of one of your books, with a new number and another price. What are they?",
            de "Diese Zeilen haben die ISBN eines Ihrer Bücher, mit neuer Nummer und anderem Preis. Was sind sie?";
        used_copies: en "Used copies: add them beside my books", de "Gebrauchte Exemplare: neben meinen Büchern anlegen";
        same_books: en "The same books: change their numbers and prices", de "Dieselben Bücher: Nummern und Preise ändern";
        tax_value(column, value):
            en "How are the articles taxed that have “{value}” under “{column}”?",
            de "Wie werden Artikel mit „{value}“ unter „{column}“ besteuert?";
        empty_tax(column):
            en "How are the articles taxed that have no ISBN, and nothing under “{column}”?",
            de "Wie werden Artikel ohne ISBN besteuert, bei denen „{column}“ leer ist?";

        confirm_tenfold:
            en {
                One: "1 price changes by a factor of ten or more. I have checked it below, and it is right.",
                Other: "{n} prices change by a factor of ten or more. I have checked them below, and they are right.",
            },
            de {
                One: "1 Preis ändert sich um den Faktor zehn oder mehr. Ich habe ihn unten geprüft, er stimmt.",
                Other: "{n} Preise ändern sich um den Faktor zehn oder mehr. Ich habe sie unten geprüft, sie stimmen.",
            };

        undo: en "Undo the changes", de "Änderungen zurücknehmen";
        undo_hint:
            en "Prices and details go back. New books, copies, covers and later changes stay.",
            de "Preise und Angaben werden zurückgesetzt. Neue Bücher, Bestand, Cover und spätere Änderungen bleiben.";
        undoing(books): en "Undoing: {books} so far", de "Wird zurückgenommen: bisher {books}";
        undone(books):
            en "Undone: former values are back for {books}",
            de "Zurückgenommen: frühere Werte für {books} wiederhergestellt";
        undo_stopped:
            en "The undo has stopped, because a part of the shop did not answer. Undo again when all parts run.",
            de "Das Zurücknehmen wurde beendet, weil ein Teil des Shops nicht antwortet. Wiederholen Sie es, wenn alle Teile laufen.";
        kept: en "Not undone", de "Nicht zurückgenommen";
        kept_hint:
            en "These values were changed after the import, or later changes depend on them. They stay.",
            de "Diese Werte wurden nach dem Import geändert, oder spätere Änderungen hängen von ihnen ab. Sie bleiben.";

        for_example(title): en "For example: {title}", de "Zum Beispiel: {title}";
        off_sale_hint(books):
            en "{books}. If you sell one of them already, it stays on sale.",
            de "{books}. Was Sie davon schon verkaufen, bleibt im Verkauf.";
    }
}

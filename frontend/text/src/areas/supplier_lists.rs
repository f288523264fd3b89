//! The desk's texts about the lists of suppliers, and the questions that their import asks.

use crate::macros::texts;

texts! {
    supplier_lists: SupplierListTexts {
        whose_file: en "Whose file is it?", de "Von wem ist die Datei?";
        choose: en "Please choose", de "Bitte wählen";
        own_file: en "Our own books", de "Unsere eigenen Bücher";
        list_of(supplier): en "The list of {supplier}", de "Die Liste von {supplier}";
        whose_file_hint:
            en "A supplier’s list adds titles that customers can order. It never changes your stock.",
            de "Die Liste eines Lieferanten bringt Titel, die Ihre Kundschaft bestellen kann. Ihren Bestand ändert sie nie.";
        is_changes:
            en "The supplier’s file has only changes: its other titles stay as they are",
            de "Die Datei des Lieferanten enthält nur Änderungen: Seine übrigen Titel bleiben, wie sie sind";
        changes_need_supplier:
            en "Choose the supplier whose changes the file has, and then the file again.",
            de "Wählen Sie den Lieferanten, dessen Änderungen die Datei enthält, und dann noch einmal die Datei.";
        changes_of(supplier): en "Changes to the list of {supplier}", de "Änderungen der Liste von {supplier}";
        availability: en "Availability", de "Lieferbarkeit";
        from_list: en "from a supplier’s list", de "aus einer Lieferantenliste";

        nothing_listed:
            en "No title of this list can be offered. The reasons are below.",
            de "Kein Titel dieser Liste lässt sich anbieten. Die Gründe stehen unten.";
        price_question: en "Which column has the price that your customers pay?", de "Welche Spalte hat den Preis, den Ihre Kundschaft zahlt?";
        price_answer(column, title, price): en "“{column}”: {title} costs {price}", de "„{column}“: {title} kostet {price}";
        vocabulary_question(column):
            en "What does the column “{column}” say about availability?",
            de "Was sagt die Spalte „{column}“ über die Lieferbarkeit?";
        vocabulary_hint:
            en "Each answer shows what your customers would read. If you are unsure, ask the supplier. The shop remembers your answer until the columns change.",
            de "Jede Antwort zeigt, was Ihre Kundschaft lesen würde. Fragen Sie im Zweifel den Lieferanten. Der Shop merkt sich Ihre Antwort, bis sich die Spalten ändern.";
        vocabularies:
            en [
                "Words, such as “yes” or “out of print”",
                "The number of copies that the supplier has",
                "Codes of ONIX list 65",
                "The German book trade’s report codes (Meldenummern)",
                "Nothing: ignore this column",
            ],
            de [
                "Wörter wie „ja“ oder „vergriffen“",
                "Die Zahl der Exemplare beim Lieferanten",
                "Codes der ONIX-Liste 65",
                "Meldenummern des deutschen Buchhandels",
                "Nichts: diese Spalte nicht beachten",
            ];
        silent_question(titles):
            en {
                One: "This file says nothing about availability. 1 title that was missing or out of print would be available again.",
                Other: "This file says nothing about availability. {titles} titles that were missing or out of print would be available again."
            },
            de {
                One: "Diese Datei sagt nichts über die Lieferbarkeit. 1 Titel, der fehlte oder vergriffen war, wäre wieder lieferbar.",
                Other: "Diese Datei sagt nichts über die Lieferbarkeit. {titles} Titel, die fehlten oder vergriffen waren, wären wieder lieferbar."
            };
        silent_hint:
            en "If one of its columns does say it, choose “Availability” for that column below.",
            de "Steht sie doch in einer Spalte, wählen Sie unten für diese Spalte „Lieferbarkeit“.";
        all_available: en "The supplier has every title that it lists", de "Der Lieferant hat jeden Titel, den er aufführt";
        shrunk_question(before, now):
            en "The supplier’s last list had {before} titles, and this file has only {now}. What is it?",
            de "Die letzte Liste des Lieferanten hatte {before} Titel, diese Datei nur {now}. Was ist sie?";
        gap_question:
            en "This supplier’s last file is over a week old, so changes may be missing. Import its whole list, or all files of changes since then in their order.",
            de "Die letzte Datei dieses Lieferanten ist über eine Woche alt, es können also Änderungen fehlen. Importieren Sie seine Gesamtliste oder alle Änderungsdateien seitdem der Reihe nach.";
        is_next_file: en "This is the first file of changes since then", de "Dies ist die erste Änderungsdatei seitdem";
        is_whole:
            en "It is the whole list: customers can no longer order the other titles",
            de "Sie ist die Gesamtliste: Die übrigen Titel sind nicht mehr bestellbar";

        undo_again: en "Undo the rest", de "Den Rest zurücknehmen";
        undo_again_hint:
            en "If a later import has changed these values, undo that import first.",
            de "Hat ein späterer Import diese Werte geändert, nehmen Sie zuerst ihn zurück.";
        undo_hint:
            en "Availability, prices and details go back. New titles stay in the catalog, but can’t be ordered from this list.",
            de "Lieferbarkeit, Preise und Angaben werden zurückgesetzt. Neue Titel bleiben im Katalog, sind über diese Liste aber nicht bestellbar.";
        list_restored: en "The supplier’s earlier list counts again.", de "Die frühere Liste des Lieferanten gilt wieder.";
        list_kept:
            en "The supplier’s availability stays as it is, because a later import has replaced this list.",
            de "Die Lieferbarkeit bleibt, wie sie ist, weil ein späterer Import diese Liste ersetzt hat.";

        other_price(title, own, supplier, listed):
            en "“{title}” costs {own} here, and {listed} in the list of {supplier}. Enter that price, or mark a special copy such as a signed one as “Can’t be had any more” under Ordering.",
            de "„{title}“ kostet hier {own} und in der Liste von {supplier} {listed}. Tragen Sie diesen Preis ein, oder wählen Sie bei einem besonderen, etwa signierten Exemplar als Lieferanten „Nicht mehr lieferbar“.";
        more_prices(books):
            en { One: "1 more book has another price too.", Other: "{books} more books have other prices too." },
            de { One: "Bei 1 weiteren Buch weicht der Preis ebenfalls ab.", Other: "Bei {books} weiteren Büchern weicht der Preis ebenfalls ab." };
        open_book: en "Open the book", de "Buch öffnen";
    }
}

//! The texts of the search page.

use crate::macros::texts;

texts! {
    search: SearchTexts {
        title: en "Find a book", de "Ein Buch finden";
        books: en "Books", de "Bücher";
        instructions:
            en "Type a few words into the box above: a title, an author, a topic or an ISBN.",
            de "Geben Sie oben ein paar Worte ein: Titel, Autor, Thema oder ISBN.";
        typo_hint:
            en "The last word can be incomplete, and one typing mistake is fine.",
            de "Das letzte Wort darf unvollständig sein, und ein Tippfehler schadet nicht.";
        syntax_hint:
            en ["\"in quotes\"", " finds exactly these words, ", "-word", " excludes books with that word."],
            de [
                "\"in Anführungszeichen\"",
                " findet genau diese Worte, ",
                "-Wort",
                " schließt Bücher mit diesem Wort aus.",
            ];
        no_results: en "Nothing found", de "Nichts gefunden";
        no_results_for: en ["No results for “", "”"], de ["Keine Ergebnisse für „", "“"];
        results_for: en ["Results for “", "”"], de ["Ergebnisse für „", "“"];
        no_filtered_results: en "No book matches the filters below.", de "Kein Buch passt zu den Filtern unten.";
        without_filters(titles): en "Without filters: {titles}", de "Ohne Filter: {titles}";
        unknown_words:
            en ["We have no book with ", ". Check the spelling, leave it out or try another word."],
            de [
                "Wir haben kein Buch mit ",
                ". Prüfen Sie die Schreibweise, lassen Sie es weg oder versuchen Sie ein anderes Wort.",
            ];
        quotation_marks: en ["“", "”"], de ["„", "“"];
        word_separator: en " or ", de " oder ";
        no_full_match:
            en "No book has all these words in its title, authors, publisher or topic. Try fewer words.",
            de "Kein Buch hat alle diese Worte in Titel, Autoren, Verlag oder Thema. Versuchen Sie es mit weniger Worten.";
        partial_matches:
            en "No book has all of these words. These books have some of them.",
            de "Kein Buch hat alle diese Worte. Diese Bücher haben einige davon.";
        browse_topics:
            en ["You can also ", "browse the topics", "."],
            de ["Sie können auch ", "die Themen durchsehen", "."];
        did_you_mean:
            en ["No book has exactly these words. Did you mean ", "? Similar books are below."],
            de ["Genau diese Worte hat kein Buch. Meinten Sie ", "? Ähnliche Bücher stehen unten."];
        sort_by: en "Sort by", de "Sortieren nach";
        no_more_results: en "No more results.", de "Keine weiteren Treffer.";
        more_results: en "More results", de "Weitere Treffer";
        best_match: en "Best match", de "Beste Treffer";
        price_ascending: en "Price, low to high", de "Preis aufsteigend";
        price_descending: en "Price, high to low", de "Preis absteigend";
        by_title: en "Title", de "Titel";
        newest: en "Newest", de "Neueste";
        availability: en "Availability", de "Verfügbarkeit";
        topic: en "Topic", de "Thema";
        language: en "Language", de "Sprache";
        price: en "Price", de "Preis";
        all: en "All", de "Alle";
        price_under(price): en "Under {price}", de "Unter {price}";
        price_between(least, most): en "{least} to {most}", de "{least} bis {most}";
        price_from(least): en "{least} and more", de "Ab {least}";
    }
}

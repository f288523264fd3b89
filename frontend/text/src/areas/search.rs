//! The texts of the search page.

use crate::macros::texts;

texts! {
    search: SearchTexts {
        title: en "Find a book", de "Ein Buch finden";
        books: en "Books", de "Bücher";
        instructions:
            en "Type a few words into the box above: a title, an author, a series, a category or an ISBN.",
            de "Geben Sie oben ein paar Wörter ein: Titel, Autor, Reihe, Kategorie oder ISBN.";
        typo_hint:
            en "You don’t need to finish the last word, and a single typo won’t matter.",
            de "Das letzte Wort müssen Sie nicht ausschreiben, und ein Tippfehler macht nichts.";
        phrase_example: en "\"in quotes\"", de "\"in Anführungszeichen\"";
        phrase_hint: en " finds that exact phrase, and ", de " findet genau diesen Wortlaut, ";
        exclusion_example: en "-word", de "-Wort";
        exclusion_hint: en " leaves out books with that word.", de " schließt Bücher mit diesem Wort aus.";
        no_results: en "Nothing found", de "Nichts gefunden";
        no_results_for:
            en { before: "No results for “", after: "”" },
            de { before: "Keine Ergebnisse für „", after: "“" };
        results_for: en { before: "Results for “", after: "”" }, de { before: "Ergebnisse für „", after: "“" };
        no_filtered_results: en "No books match these filters.", de "Kein Buch passt zu diesen Filtern.";
        clear_filters: en "Clear filters", de "Filter entfernen";
        unknown_words:
            en {
                before: "We couldn’t find any books matching ",
                after: ". Check the spelling or try different words.",
            },
            de {
                before: "Wir haben kein Buch zu ",
                after: " gefunden. Prüfen Sie die Schreibweise oder versuchen Sie es mit anderen Suchbegriffen.",
            };
        quotation_marks: en { before: "“", after: "”" }, de { before: "„", after: "“" };
        word_separator: en " or ", de " oder ";
        no_full_match:
            en "No books match all these words. Try using fewer words.",
            de "Kein Buch passt zu allen Suchbegriffen. Versuchen Sie es mit weniger Begriffen.";
        partial_matches:
            en "No books match all these words, but these match some of them.",
            de "Kein Buch passt zu allen Suchbegriffen. Diese Bücher passen zu einigen davon.";
        browse_topics:
            en { before: "You can also ", marked: "browse by category", after: "." },
            de { before: "Sie können auch ", marked: "in den Kategorien stöbern", after: "." };
        did_you_mean:
            en { before: "We couldn’t find an exact match. Did you mean ", after: "? Here are some similar books." },
            de {
                before: "Wir haben keinen genauen Treffer gefunden. Meinten Sie ",
                after: "? Hier sind ähnliche Bücher.",
            };
        filter: en "Filter", de "Filter";
        remove_filter: en "Remove the filter", de "Filter entfernen";
        sort_by: en "Sort by", de "Sortieren nach";
        no_more_results: en "There are no more books here.", de "Hier gibt es keine weiteren Bücher.";
        more_results: en "More results", de "Weitere Treffer";
        best_match: en "Best match", de "Beste Treffer";
        in_stock_first: en "In stock first", de "Vorrätige zuerst";
        price_ascending: en "Price, low to high", de "Preis aufsteigend";
        price_descending: en "Price, high to low", de "Preis absteigend";
        by_title: en "Title", de "Titel";
        newest: en "Newest", de "Neueste";
        availability: en "Availability", de "Verfügbarkeit";
        topic: en "Category", de "Kategorie";
        language: en "Language", de "Sprache";
        price: en "Price", de "Preis";
        all: en "All", de "Alle";
        condition: en "Condition", de "Zustand";
        used: en "Used", de "Gebraucht";
        price_under(price): en "Under {price}", de "Unter {price}";
        price_between(least, most): en "{least} to {most}", de "{least} bis {most}";
        price_from(least): en "{least} and over", de "Ab {least}";

        ask_to_find: en "Ask us to find it", de "Wir suchen es für Sie";
        not_found_here: en "Not the book you wanted?", de "Nicht das richtige Buch dabei?";
        ask_to_find_hint:
            en "We can order many books that aren’t listed here. Tell us what you know, and we’ll get back to you.",
            de "Viele Bücher, die hier nicht stehen, können wir besorgen. Schreiben Sie uns, was Sie wissen, und wir melden uns.";
        requested_book: en "Title, author or ISBN", de "Titel, Autor oder ISBN";
        optional_name: en "Your name (optional)", de "Ihr Name (optional)";
        send_request: en "Send request", de "Anfrage senden";
        needs_book: en "Tell us which book you’re looking for.", de "Schreiben Sie uns, welches Buch Sie suchen.";
        too_long(most): en "Please use {most} characters or fewer.", de "Bitte verwenden Sie höchstens {most} Zeichen.";
        too_many_requests:
            en "We’ve had a lot of requests just now, so this one wasn’t sent. Please try again later, or contact us.",
            de "Wir haben gerade sehr viele Anfragen bekommen, deshalb wurde diese nicht gesendet. Versuchen Sie es später, oder melden Sie sich direkt bei uns.";
        request_not_sent:
            en "Sorry, your request couldn’t be sent. Please try again later, or contact us.",
            de "Ihre Anfrage konnte leider nicht gesendet werden. Versuchen Sie es später, oder melden Sie sich direkt bei uns.";
        request_sent: en "Thank you for your request", de "Danke für Ihre Anfrage";
        request_sent_text(book, email):
            en "We’ll look for “{book}” and email you at {email}. You haven’t ordered anything yet.",
            de "Wir suchen „{book}“ und schreiben Ihnen an {email}. Bestellt haben Sie damit noch nichts.";
        incomplete_email:
            en "Enter your full email address, such as ann@example.org.",
            de "Geben Sie Ihre vollständige E-Mail-Adresse ein, etwa anna@example.org.";
        from_our_pages: en "From our pages:", de "Auf unseren Seiten:";
    }
}

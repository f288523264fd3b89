//! The texts of a book's page: stock, buying, and the details of the edition.

use crate::macros::texts;

texts! {
    book: BookTexts {
        sold_out: en "Sold out", de "Ausverkauft";
        archived: en "No longer sold", de "Nicht mehr im Sortiment";
        last_copy: en "Last copy", de "Letztes Exemplar";
        few_left(left): en "Only {left} left", de "Nur noch {left} da";
        in_stock: en "In the shop now", de "Jetzt im Laden";
        in_stock_on_card: en "In stock", de "Vorrätig";
        held_elsewhere: en "Held at the other branch", de "In der anderen Filiale";

        see_order: en "See that order", de "Zu dieser Bestellung";
        stale:
            en "Our catalog does not answer right now. Price and stock are from a moment ago.",
            de "Unser Katalog antwortet gerade nicht. Preis und Bestand sind von vor einem Augenblick.";
        first_published(year): en "First published {year}", de "Erstmals erschienen {year}";
        buy_now: en "Buy now", de "Jetzt kaufen";
        held_elsewhere_hint:
            en "The branch with this book can’t be reached right now. Try to buy it now, or again in a moment.",
            de "Die Filiale mit diesem Buch ist gerade nicht zu erreichen. Versuchen Sie es jetzt oder gleich noch einmal.";
        all_sold: en "All copies are sold.", de "Alle Exemplare sind verkauft.";
        more_in_topic: en ["See more books in ", "."], de ["Weitere Bücher gibt es unter ", "."];
        add_to_list: en "Add to a list", de "Auf eine Liste setzen";
        related: en "You may also like", de "Das könnte Ihnen auch gefallen";
        volume(number): en "Book {number}", de "Band {number}";
        volume_after_series(number): en ", book {number}", de ", Band {number}";
        in_this_series: en "In this series", de "In dieser Reihe";
        whole_series(series): en "All of {series}", de "Alle Bände von {series}";
        this_book: en "This book", de "Dieses Buch";
        more_by(author): en "More by {author}", de "Mehr von {author}";
        all_by(author): en "All books by {author}", de "Alle Bücher von {author}";
        edition: en "Edition", de "Ausgabe";
        format: en "Format", de "Ausgabe";
        publisher: en "Publisher", de "Verlag";
        published: en "Published", de "Erschienen";
        language: en "Language", de "Sprache";
        isbn: en "ISBN", de "ISBN";
        title_by_authors(title, authors): en "{title}, by {authors}", de "{title}, von {authors}";
        just_sold_out:
            en "The last copy was just sold. Nothing was charged.",
            de "Das letzte Exemplar wurde gerade verkauft. Es wurde nichts berechnet.";
        not_enough_copies(left):
            en "Only {left} left: choose a smaller number and try again.",
            de "Nur noch {left} da: Wählen Sie eine kleinere Zahl und versuchen Sie es noch einmal.";
        already_bought:
            en "You have already bought this book here. To buy more, press “Buy now” again.",
            de "Sie haben dieses Buch hier schon gekauft. Um mehr zu kaufen, drücken Sie noch einmal „Jetzt kaufen“.";

        hardback: en "Hardback", de "Gebunden";
        paperback: en "Paperback", de "Taschenbuch";
        board_book: en "Board book", de "Pappbilderbuch";
        e_book: en "E-book", de "E-Book";
        audiobook: en "Audiobook", de "Hörbuch";
        map: en "Map", de "Karte";
        sheet_music: en "Sheet music", de "Noten";
        other_format: en "Other", de "Sonstiges";
        unknown_language: en "Unknown", de "Unbekannt";
    }
}

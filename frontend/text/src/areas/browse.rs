//! The texts of the home page and the pages of topics, authors and series.

use crate::macros::texts;

texts! {
    browse: BrowseTexts {
        welcome: en "Welcome to", de "Willkommen bei";
        home_intro(titles): en "{titles} to discover.", de "{titles} zum Entdecken.";
        staff_picks: en "Our picks", de "Unsere Empfehlungen";
        all_books: en "All books in stock", de "Alle vorrätigen Bücher";
        no_topics: en "Our books are not sorted by topic.", de "Unsere Bücher sind nicht nach Themen geordnet.";
        all_topics(number): en "All {number} topics", de "Alle {number} Themen";
        new_books: en "New on the shelves", de "Neu in den Regalen";
        no_books:
            en "There are no books in the online shop at the moment.",
            de "Im Onlineshop gibt es zurzeit keine Bücher.";

        subtopics: en "Subtopics", de "Unterthemen";
        more_of_topic(topic): en "More of {topic}", de "Mehr aus „{topic}“";

        other_books: en "Other books", de "Weitere Bücher";
    }
}

//! The texts of the home page and the pages of topics.

use crate::macros::texts;

texts! {
    browse: BrowseTexts {
        home_title: en "Bookend, the bookshop that stays open", de "Bookend, die Buchhandlung, die offen bleibt";
        home_heading:
            en ["A small bookshop that ", "stays open", ""],
            de ["Eine kleine Buchhandlung, die ", "offen bleibt", ""];
        home_intro(titles):
            en "{titles} on the shelves. Most of them are single copies: the one you buy is yours alone.",
            de "{titles} in den Regalen. Die meisten sind Einzelstücke: Was Sie kaufen, bekommen nur Sie.";
        all_topics(number): en "All {number} topics", de "Alle {number} Themen";
        new_books: en "New on the shelves", de "Neu in den Regalen";
        no_books:
            en "The shelves are still empty. The first books are on their way.",
            de "Die Regale sind noch leer. Die ersten Bücher sind unterwegs.";

        subtopics: en "Subtopics", de "Unterthemen";
        no_more_books: en "There are no more books on this shelf.", de "In diesem Regal stehen keine weiteren Bücher.";
        more_of_topic(topic): en "More of {topic}", de "Mehr aus „{topic}“";
    }
}

//! Finds the shop's own pages for a search, by their titles.

use domain::fold::slug;
use text::Link;
use web::page::Frame;

/// A shorter word matches only itself, so that "a" or "in" finds nothing by accident.
const MIN_PREFIX: usize = 4;

/// Returns the links to the pages whose titles have all words of a search.
pub(super) fn find(frame: &Frame, site: &own_pages::Site, query: &str) -> Vec<Link> {
    let (texts, settings) = (frame.texts, &frame.shop);
    let own = site.public().map(|page| Link::new(page.href(), page.title(texts)));
    let built_in = [
        (settings.has_gift_cards() || settings.sells_gift_cards(), "/gift-cards", texts.gift_cards().title()),
        (!frame.hours().is_empty(), "#hours", texts.layout().hours()),
        (true, "/orders", texts.layout().your_orders()),
    ];
    let built_in = built_in.into_iter().filter(|(exists, ..)| *exists).map(|(_, href, title)| Link::new(href, title));
    let mut links: Vec<Link> = built_in.chain(own).chain(frame.pages()).collect();
    // An American shop calls them "Store hours".
    let is_hours = |link: &Link| link.href == "#hours" && has_words(text::ENGLISH.layout().hours(), query);
    links.retain(|link| has_words(&link.label, query) || is_hours(link));
    links
}

/// Either word may have an ending that the other lacks, as in "gift card" and "Gift cards".
fn has_words(title: &str, query: &str) -> bool {
    let (title, query) = (slug(title), slug(query));
    let begins =
        |word: &str, start: &str| word == start || start.chars().count() >= MIN_PREFIX && word.starts_with(start);
    let is_in_title = |typed: &str| title.split('-').any(|word| begins(word, typed) || begins(typed, word));
    query.chars().count() >= MIN_PREFIX - 1 && query.split('-').all(is_in_title)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_needs_every_word_with_any_ending() {
        for (title, query) in [("Gift cards", "GIFT card"), ("Return policy", "returns"), ("Café events", "cafe")] {
            assert!(has_words(title, query), "{query}");
        }
        for (title, query) in
            [("Gift cards", "orson scott card"), ("Gift cards", "car"), ("A story", "a"), ("About", "")]
        {
            assert!(!has_words(title, query), "{query}");
        }
    }
}

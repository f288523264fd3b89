//! The edition of a book for people and machines: facts in words, and Open Graph.

use domain::ItemState;
use domain::people::Role;
use settings::duties::Duty;
use shop::Shop;
use shop::books::browse::Book;
use text::{Fact, Texts};
use web::page::cover_href;

/// Maximum characters of a description in a preview.
const MAX_PREVIEW: usize = 200;

/// An Open Graph property: `og:title`, `Emma`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Property {
    pub(super) name: &'static str,
    pub(super) value: String,
}

/// Returns the known facts about the edition, in the order of the page.
pub(super) fn facts(texts: Texts, state: &ItemState) -> Vec<Fact> {
    let non_empty = |text: &String| Some(text.clone()).filter(|text| !text.is_empty());
    let facts = [
        (
            texts.book().format(),
            state.format.value.filter(|_| state.is_book()).map(|format| texts.format_name(format).to_owned()),
        ),
        (texts.desk_books().edition(), non_empty(&state.edition.value).map(|edition| texts.edition_name(&edition))),
        (texts.book().publisher(), non_empty(&state.publisher.value)),
        (texts.book().published(), state.published.value.map(|date| texts.date(date))),
        (texts.book().language(), non_empty(&state.language.value).map(|code| texts.language_name(&code))),
        (texts.book().isbn(), state.isbn.value.map(|isbn| isbn.to_string())),
    ];
    facts.into_iter().filter_map(|(label, value)| value.map(|value| Fact { label, value })).collect()
}

/// Returns whom a shop in the EU has to name: the book's own contact, or else that of its publisher.
pub(super) async fn manufacturer(shop: &Shop, texts: Texts, state: &ItemState) -> Vec<Fact> {
    if !shop.settings.current().has_duty(Duty::Manufacturer) {
        return Vec::new();
    }
    let label = texts.duties().manufacturer();
    if !state.manufacturer.value.is_empty() {
        return vec![Fact { label, value: state.manufacturer.value.clone() }];
    }
    let Some(contact) = shop.books.publishers.find(&state.publisher.value).await else { return Vec::new() };
    let facts = [
        Fact { label, value: format!("{}, {}", contact.address, contact.email) },
        Fact { label: texts.duties().representative(), value: contact.representative },
    ];
    facts.into_iter().filter(|fact| !fact.value.is_empty()).collect()
}

/// Returns the paragraphs of the description.
pub(crate) fn paragraphs(state: &ItemState) -> Vec<String> {
    state.description.value.lines().map(str::trim).filter(|line| !line.is_empty()).map(str::to_owned).collect()
}

/// Returns the text for a preview of the page: the beginning of the description, or title and authors.
pub(crate) fn preview(texts: Texts, state: &ItemState) -> String {
    let whole = paragraphs(state).join(" ");
    if whole.is_empty() {
        let by = texts.authors(&state.authors.value);
        return if by.is_empty() {
            state.title.value.clone()
        } else {
            texts.book().title_by_authors(&state.title.value, &by)
        };
    }
    match whole.char_indices().nth(MAX_PREVIEW) {
        // Cuts between words, if there is a space.
        Some((end, _)) => format!("{} …", whole[..end].rsplit_once(' ').map_or(&whole[..end], |(words, _)| words)),
        None => whole,
    }
}

/// Returns the address of a book's picture for other sites, which do not show SVG.
pub(super) fn picture_href(book: &Book) -> String {
    if book.state().cover.value.is_some() { cover_href(book) } else { covers::png_href(book.state()) }
}

/// Returns the properties that other sites show for a link to the page. `origin` is the shop's origin, such as
/// `https://shop.example`; without it, there are no addresses.
pub(super) fn open_graph(texts: Texts, book: &Book, origin: Option<&str>) -> Vec<Property> {
    let state = book.state();
    let mut properties = vec![
        Property { name: "og:type", value: if state.is_book() { "book" } else { "website" }.into() },
        Property { name: "og:title", value: state.full_title() },
        Property { name: "og:description", value: preview(texts, state) },
    ];
    if let Some(origin) = origin {
        properties.push(Property { name: "og:url", value: format!("{origin}/books/{}", state.id) });
        properties.push(Property { name: "og:image", value: format!("{origin}{}", picture_href(book)) });
    }
    properties
        .extend(state.names(Role::Author).into_iter().map(|name| Property { name: "book:author", value: name.into() }));
    properties.extend(state.isbn.value.map(|isbn| Property { name: "book:isbn", value: isbn.to_string() }));
    let date = state.published.value.map(|date| date.to_string());
    properties.extend(date.map(|value| Property { name: "book:release_date", value }));
    properties
}

#[cfg(test)]
mod tests {
    use super::*;
    use fixtures::{register, state};
    use text::{ENGLISH, Language};

    fn complete() -> ItemState {
        ItemState {
            isbn: register("9780306406157".parse().ok(), 1),
            publisher: register("Lantern & Quay".into(), 1),
            published: register("2024-05".parse().ok(), 1),
            format: register(Some(domain::Format::EBook), 1),
            description: register("One </script> line.\n\nAnother <!-- one.".into(), 1),
            authors: register("Ada; Ben".into(), 1),
            ..state(7, &[(1, 1, 3)])
        }
    }

    #[test]
    fn unknown_facts_are_left_out() {
        let names = |state: &ItemState| facts(ENGLISH, state).iter().map(|fact| fact.label).collect::<Vec<_>>();
        assert_eq!(names(&complete()), ["Format", "Publisher", "Published", "Language", "ISBN"]);
        assert_eq!(names(&state(1, &[])), ["Language"]);
        assert_eq!(paragraphs(&state(1, &[])), Vec::<String>::new());
        assert_eq!(paragraphs(&complete()).len(), 2);
    }

    #[test]
    fn a_preview_ends_at_a_word() {
        let mut book = complete();
        assert_eq!(preview(ENGLISH, &book), "One </script> line. Another <!-- one.");
        book.description = register("word ".repeat(100), 1);
        assert!(preview(ENGLISH, &book).ends_with("word …") && preview(ENGLISH, &book).chars().count() < 203);
        book.description = register(String::new(), 1);
        assert_eq!(preview(ENGLISH, &book), "Book 7, by Ada and Ben");
        assert_eq!(preview(Language::German.texts(), &book), "Book 7, von Ada und Ben");
    }

    #[test]
    fn open_graph_has_addresses_only_if_the_origin_is_known() {
        let book = Book::new(complete());
        let names =
            |origin| open_graph(ENGLISH, &book, origin).iter().map(|property| property.name).collect::<Vec<_>>();
        assert!(names(Some("https://shop.example")).contains(&"og:url"));
        assert!(!names(None).contains(&"og:url") && names(None).contains(&"book:isbn"));
        let tags = open_graph(ENGLISH, &book, Some("https://shop.example"));
        let cover = tags.iter().find(|property| property.name == "og:image").map(|property| property.value.as_str());
        assert!(cover.is_some_and(|cover| cover.starts_with("https://shop.example/covers/7.png?v=")), "{cover:?}");
    }
}

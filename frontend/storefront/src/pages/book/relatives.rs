//! What a book's page says about other books: its authors and series as links, its formats as tabs, and rows of cards.

use crate::pages::card::Card;
use crate::pages::{author_href, series_href};
use domain::ItemState;
use domain::people::{Person, Role};
use domain::work::{author_key, title_key};
use shop::Shop;
use shop::books::browse::{Relatives, Title};
use text::{Link, StockWords, Texts};

pub(super) struct Author {
    /// `, ` or ` and `; empty for the first.
    pub(super) separator: &'static str,
    pub(super) name: String,
    /// `None` for what is no name, such as `et al.`.
    pub(super) href: Option<String>,
    /// ` (Editor)`; mostly empty.
    pub(super) remark: String,
}

/// The people with one role.
pub(super) struct Byline {
    /// `Translated by`; empty for the authors.
    pub(super) label: &'static str,
    pub(super) people: Vec<Author>,
}

/// The line above the title: `Sherlock Holmes, book 5`.
pub(super) struct SeriesLine {
    pub(super) series: Option<Link>,
    pub(super) volume: String,
}

pub(super) struct FormatTab {
    pub(super) href: String,
    pub(super) name: String,
    pub(super) price: String,
    pub(super) stock: StockWords,
    pub(super) is_chosen: bool,
}

pub(super) struct Row {
    pub(super) id: &'static str,
    pub(super) heading: String,
    pub(super) all: Option<Link>,
    pub(super) books: Vec<Card>,
}

pub(super) fn bylines(texts: Texts, book: &ItemState) -> Vec<Byline> {
    let (words, all) = (texts.book(), book.people());
    let roles =
        [(Role::Author, ""), (Role::Translator, words.translated_by()), (Role::Illustrator, words.illustrated_by())];
    // The maker of a mug has no page of books.
    let has_pages = book.is_book();
    let byline = |(role, label)| {
        let people: Vec<&Person<'_>> = all.iter().filter(|person| person.role == role).collect();
        (!people.is_empty()).then(|| Byline { label, people: with_links(texts, &people, has_pages) })
    };
    roles.into_iter().filter_map(byline).collect()
}

fn with_links(texts: Texts, people: &[&Person<'_>], has_pages: bool) -> Vec<Author> {
    let author = |(place, Person { name, remark, role }): (usize, &Person<'_>)| Author {
        separator: match place {
            0 => "",
            _ if place + 1 == people.len() => texts.formats().last_separator(),
            _ => ", ",
        },
        name: name.to_string(),
        href: (has_pages && !matches!(author_key(name).as_str(), "" | "etal")).then(|| author_href(name)),
        remark: if *role == Role::Author && !remark.is_empty() { format!(" ({remark})") } else { String::new() },
    };
    people.iter().copied().enumerate().map(author).collect()
}

pub(super) fn series_line(texts: Texts, book: &ItemState) -> Option<SeriesLine> {
    let (name, volume) = (&book.series.value, &book.volume.value);
    let series = (!title_key(name).is_empty()).then(|| Link { href: series_href(name), label: name.clone() });
    let volume = match (&series, volume.starts_with(|first: char| first.is_ascii_digit())) {
        (Some(_), true) => texts.book().volume_after_series(volume),
        (None, true) => texts.book().volume(volume),
        (Some(_), false) if !volume.is_empty() => format!(", {volume}"),
        (_, false) => volume.clone(),
    };
    (series.is_some() || !volume.is_empty()).then_some(SeriesLine { series, volume })
}

/// Returns the tabs, the cheapest book first; none if the book has no other.
pub(super) fn format_tabs(shop: &Shop, texts: Texts, chosen: &Title, others: &[Title]) -> Vec<FormatTab> {
    if others.is_empty() {
        return Vec::new();
    }
    let format = |title: &Title| title.book.state().format.value;
    let mut titles: Vec<&Title> = others.iter().chain([chosen]).collect();
    let now_ms = serve::clock::now_ms();
    titles.sort_by_key(|title| title.lead().map(|lead| (lead.price_at(now_ms), lead.id)));
    let tab = |title: &&Title| {
        let (book, card) = (title.book.state(), Card::from_title(texts, title, shop));
        let mut name = vec![texts.named_format(format(title)).unwrap_or(texts.book().edition()).to_owned()];
        // Two paperbacks differ by their publisher or year.
        if format(title).is_none() || titles.iter().filter(|other| format(other) == format(title)).count() > 1 {
            name.extend([book.publisher.value.clone()].into_iter().filter(|publisher| !publisher.is_empty()));
            name.extend(book.published.value.map(|date| date.year().to_string()));
        }
        let illustrators = book.names(Role::Illustrator);
        if !illustrators.is_empty()
            && titles.iter().any(|other| other.book.state().names(Role::Illustrator) != illustrators)
        {
            name.push(format!("{} {}", texts.book().illustrated_by(), texts.names(&illustrators)));
        }
        let is_chosen = book.id == chosen.book.id();
        FormatTab { href: card.href, name: name.join(", "), price: card.price.price, stock: card.stock, is_chosen }
    };
    titles.iter().map(tab).collect()
}

pub(super) fn rows(shop: &Shop, texts: Texts, title: &Title, relatives: &Relatives) -> Vec<Row> {
    let (words, book) = (texts.book(), title.lead().unwrap_or(title.book.state()));
    let cards = |titles: &[Title]| titles.iter().map(|title| Card::from_title(texts, title, shop)).collect();
    let volume = |volume: &Title| {
        let card = Card::from_volume(texts, volume, shop);
        if volume.book.id() == book.id { Card { is_current: true, ..card } } else { card }
    };
    let (series, author) = (&book.series.value, &*book.first_author().unwrap_or_default());
    let rows = [
        Row {
            id: "series",
            heading: words.in_this_series().into(),
            all: Some(Link { href: series_href(series), label: words.whole_series(series) }),
            books: relatives.volumes.iter().map(volume).collect(),
        },
        Row {
            id: "author",
            heading: words.more_by(author),
            all: Some(Link { href: author_href(author), label: words.all_by(author) }),
            books: cards(&relatives.by_author),
        },
        Row { id: "related", heading: words.related().into(), all: None, books: cards(&relatives.of_topic) },
    ];
    rows.into_iter().filter(|row| !row.books.is_empty()).collect()
}

//! The names of a book's fields for staff, and their values.

use domain::people::{Role, people};
use domain::{BookField, ItemState};
use settings::ShopSettings;
use text::{Fact, Texts};

/// The fields of files, in the order in which staff choose among them.
pub(crate) const FIELDS: [BookField; 29] = [
    BookField::Isbn,
    BookField::Sku,
    BookField::Id,
    BookField::Title,
    BookField::Subtitle,
    BookField::Series,
    BookField::Volume,
    BookField::Authors,
    BookField::Translator,
    BookField::Illustrator,
    BookField::Edition,
    BookField::Price,
    BookField::TaxClass,
    BookField::Units,
    BookField::Shelf,
    BookField::Topic,
    BookField::Publisher,
    BookField::Published,
    BookField::Year,
    BookField::Language,
    BookField::Format,
    BookField::Description,
    BookField::Condition,
    BookField::ConditionNote,
    BookField::Manufacturer,
    BookField::Supply,
    BookField::Expected,
    BookField::OnSale,
    BookField::Cover,
];

/// Returns what is known about the edition.
pub(super) fn details(texts: Texts, settings: &ShopSettings, book: &ItemState) -> Vec<Fact> {
    // The book has the name that its supplier had when it was chosen.
    let supply = settings.supplier(&book.supply.value).map_or(&book.supply.value, |supplier| &supplier.name);
    let details = [
        (BookField::Subtitle, Some(book.subtitle.value.clone())),
        (BookField::Series, Some(book.series.value.clone())),
        (BookField::Volume, Some(book.volume.value.clone())),
        (BookField::Translator, Some(book.translator.value.clone())),
        (BookField::Illustrator, Some(book.illustrator.value.clone())),
        (BookField::Edition, Some(book.edition.value.clone())),
        (BookField::Isbn, book.isbn.value.map(|isbn| isbn.to_string())),
        (BookField::Sku, Some(book.sku.value.clone())),
        (BookField::ConditionNote, Some(book.condition_note.value.clone())),
        (BookField::Manufacturer, Some(book.manufacturer.value.clone())),
        (BookField::Handle, Some(book.handle.value.clone())),
        (BookField::Shelf, Some(book.shelf().to_owned())),
        (BookField::Supply, Some(supply_name(texts, supply))),
        (BookField::Expected, book.expected.value.map(|day| texts.day(day))),
        (BookField::OnSale, book.on_sale.value.map(|day| texts.day(day))),
        (BookField::StockOnly, book.stock_only.value.then(|| texts.desk_discounts().yes().into())),
        (BookField::UnfixedPrice, book.unfixed_price.value.then(|| texts.desk_discounts().yes().into())),
        (BookField::Topic, Some(text::desk_topic(&book.topic.value).to_owned())),
        (BookField::Publisher, Some(book.publisher.value.clone())),
        (BookField::Published, book.published.value.map(|date| texts.date(date))),
        (BookField::Year, book.year.value.map(|year| texts.year(year))),
        (BookField::Format, book.format.value.map(|format| texts.format_name(format).to_owned())),
        (BookField::Language, Some(texts.language_name(&book.language.value))),
        (BookField::Id, Some(book.id.to_string())),
    ];
    let known =
        details.into_iter().filter_map(|(field, value)| Some(Fact { label: texts.book_field(field), value: value? }));
    author_pages(texts, book).into_iter().chain(known).filter(|fact| !fact.value.is_empty()).collect()
}

/// Shows how the shop has divided names that have no semicolons between them, so that staff can see a mistake.
fn author_pages(texts: Texts, book: &ItemState) -> Option<Fact> {
    let names: Vec<_> = people(&book.authors.value, Role::Author).into_iter().map(|person| person.name).collect();
    let is_doubtful = names.len() != book.author_entries().count() || book.authors.value.contains(',');
    is_doubtful.then(|| Fact { label: texts.desk_books().author_pages(), value: names.join(" · ") })
}

pub(crate) fn supply_name(texts: Texts, supply: &str) -> String {
    if supply == domain::supply::NO_SUPPLIER { texts.waiting().unobtainable() } else { supply }.into()
}

//! The names of a book's fields for staff, and their values.

use domain::ItemState;
use text::Texts;

/// The fields by their names in files, in the order in which staff choose among them.
pub(crate) const FIELDS: [&str; 16] = [
    "isbn",
    "sku",
    "id",
    "title",
    "authors",
    "price",
    "tax_class",
    "units",
    "shelf",
    "topic",
    "publisher",
    "published",
    "year",
    "language",
    "format",
    "description",
];

/// Returns the label of a field; its name if this version does not know it.
pub(crate) fn label(texts: Texts, name: &str) -> &str {
    let texts = texts.desk_books();
    match name {
        "isbn" => texts.isbn(),
        "sku" => texts.sku(),
        "id" => texts.number(),
        "title" => texts.title(),
        "authors" => texts.authors(),
        "price" => texts.price(),
        "tax_class" => texts.tax_class(),
        "units" => texts.units(),
        "shelf" => texts.shelf(),
        "topic" => texts.topic(),
        "publisher" => texts.publisher(),
        "published" => texts.published(),
        "year" => texts.year(),
        "language" => texts.language(),
        "format" => texts.format(),
        "description" => texts.description(),
        name => name,
    }
}

/// Returns the labels and values of what is known about the edition.
pub(super) fn details(texts: Texts, book: &ItemState) -> Vec<(&'static str, String)> {
    let details = [
        ("isbn", book.isbn.value.map(|isbn| isbn.to_string())),
        ("sku", Some(book.sku.value.clone())),
        ("shelf", Some(book.shelf().to_owned())),
        ("topic", Some(text::shown_topic(&book.topic.value).to_owned())),
        ("publisher", Some(book.publisher.value.clone())),
        ("published", book.published.value.map(|date| texts.date(date))),
        ("year", book.year.value.map(|year| texts.year(year))),
        ("format", book.format.value.map(|format| texts.format_name(format).to_owned())),
        ("language", Some(texts.language_name(&book.language.value))),
        ("id", Some(book.id.to_string())),
    ];
    let known = details.into_iter().filter_map(|(name, value)| Some((label(texts, name), value?)));
    known.filter(|(_, value)| !value.is_empty()).collect()
}

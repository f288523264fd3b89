//! Describes changed fields, for the history and for the check of an import.

use domain::BookField;
use domain::change::FieldChange;
use std::collections::BTreeMap;
use stock::Fields;

/// Pairs each field of `now` with its former value.
pub(crate) fn field_changes(was: &Fields, now: &Fields) -> Vec<FieldChange> {
    let (was, now) = (words(was), words(now));
    let change = |(name, (field, now))| FieldChange {
        field,
        was: was.get(name).map(|(_, text)| text.clone()).unwrap_or_default(),
        now,
    };
    now.into_iter().map(change).collect()
}

/// The existing fields by their import names, with long texts shortened.
fn words(fields: &Fields) -> BTreeMap<&'static str, (BookField, String)> {
    fn text<T: ToString>(value: Option<&T>) -> Option<String> {
        value.map(ToString::to_string)
    }
    let short = |text: &String| text.chars().take(200).collect();
    let all = [
        (BookField::Title, fields.title.clone()),
        (BookField::Subtitle, fields.subtitle.clone()),
        (BookField::Series, fields.series.clone()),
        (BookField::Volume, fields.volume.clone()),
        (BookField::Authors, fields.authors.clone()),
        (BookField::Year, text(fields.year.as_ref()).or(fields.clears_year.then(String::new))),
        (BookField::Language, fields.language.clone()),
        (BookField::Topic, fields.topic.clone()),
        (BookField::Price, text(fields.cost.as_ref())),
        (BookField::Isbn, text(fields.isbn.as_ref()).or(fields.clears_isbn.then(String::new))),
        (BookField::Publisher, fields.publisher.clone()),
        (BookField::Published, text(fields.published.as_ref()).or(fields.clears_published.then(String::new))),
        (BookField::Format, text(fields.format.as_ref()).or(fields.clears_format.then(String::new))),
        (BookField::Description, fields.description.as_ref().map(short)),
        (BookField::Sku, fields.sku.clone()),
        (BookField::TaxClass, text(fields.tax_class.as_ref())),
        (BookField::Condition, text(fields.condition.as_ref())),
        (BookField::ConditionNote, fields.condition_note.clone()),
        (BookField::Manufacturer, fields.manufacturer.clone()),
        (BookField::Handle, fields.handle.clone()),
        (BookField::Supply, fields.supply.clone()),
        (BookField::Expected, fields.expected.map(|day| text(day.as_ref()).unwrap_or_default())),
        (BookField::OnSale, fields.on_sale.map(|day| text(day.as_ref()).unwrap_or_default())),
        (BookField::Shelf, fields.shelf.clone()),
        (BookField::Archived, text(fields.archived.as_ref())),
        (
            BookField::Cover,
            fields.cover.as_ref().map(|cover| cover.as_ref().map(|cover| cover.hash.to_string()).unwrap_or_default()),
        ),
    ];
    all.into_iter().filter_map(|(field, value)| Some((field.name(), (field, value?)))).collect()
}

//! Reads the details that staff have typed. Unlike a file, a form has no markup, and a value that does not fit is refused.

use crate::{markup, optional, values};
use domain::message::{RowRemark, ValueError};
use domain::{ItemState, Problem, topic, work};
use stock::Fields;
use stock::command::UNSORTED;
use wire::book::Detail;

/// Returns the fields that these details change in a book. What is `stored` is not checked again: it may be older than a rule.
///
/// # Errors
/// 422 with the name of the field.
pub fn changed_fields(details: Vec<Detail>, stored: &ItemState) -> Result<Fields, Problem> {
    let mut fields = Fields::default();
    let line = |text: String| Some(markup::line(&text));
    for detail in details {
        match detail {
            Detail::Isbn(isbn) => (fields.isbn, fields.clears_isbn) = (isbn, isbn.is_none()),
            Detail::Year(year) => (fields.year, fields.clears_year) = (year, year.is_none()),
            Detail::Sku(text) => fields.sku = line(text),
            Detail::Title(text) => fields.title = line(text),
            Detail::Subtitle(text) => fields.subtitle = line(text),
            Detail::Series(text) => fields.series = line(text),
            Detail::Volume(text) => fields.volume = line(text).map(|volume| work::bare_volume(&volume).into()),
            Detail::Format(format) => (fields.format, fields.clears_format) = (format, format.is_none()),
            Detail::Published(date) => (fields.published, fields.clears_published) = (date, date.is_none()),
            Detail::Authors(text) => fields.authors = line(text),
            Detail::Translator(text) => fields.translator = line(text),
            Detail::Illustrator(text) => fields.illustrator = line(text),
            Detail::Edition(text) => fields.edition = line(text),
            Detail::Condition(condition) => fields.condition = Some(condition),
            Detail::ConditionNote(text) => fields.condition_note = line(text),
            Detail::Manufacturer(text) => fields.manufacturer = line(text),
            Detail::Supply(text) => fields.supply = line(text),
            Detail::Expected(day) => fields.expected = Some(day),
            Detail::OnSale(day) => fields.on_sale = Some(day),
            Detail::UnfixedPrice(is_unfixed) => fields.unfixed_price = Some(is_unfixed),
            Detail::StockOnly(is_limited) => fields.stock_only = Some(is_limited),
            Detail::Shelf(text) => fields.shelf = line(text),
            Detail::Publisher(text) => fields.publisher = line(text),
            Detail::Topic(text) => fields.topic = line(text).filter(|path| !path.is_empty()).or(Some(UNSORTED.into())),
            Detail::TaxClass(class) => fields.tax_class = Some(class),
            Detail::Description(text) => fields.description = Some(optional::lines(&text)),
            Detail::Language(text) if text == stored.language.value => (),
            Detail::Language(text) => match values::language(&text) {
                (code, None) => fields.language = Some(code.unwrap_or_default()),
                (_, Some(_)) => return Err(Problem::invalid_value("language", ValueError::Language)),
            },
        }
    }
    let fields = fields.differing_from(stored);
    if fields.leave_used_without_sku(stored) {
        return Err(Problem::invalid_value("sku", RowRemark::UsedWithoutNumber));
    }
    if fields.year.is_some_and(|year| !optional::YEARS.contains(&year)) {
        return Err(Problem::invalid_value("year", ValueError::Year));
    }
    if fields.topic.as_ref().is_some_and(|path| !topic::is_whole(path)) {
        return Err(Problem::invalid_value("topic", ValueError::Topic));
    }
    fields.check().map_err(|(field, error)| Problem::invalid_value(field, error))?;
    Ok(fields)
}

/// Returns the format that a library names, such as `Mass Market Paperback`.
pub fn format_by_name(name: &str) -> Option<domain::Format> {
    optional::format(name).0
}

/// Returns the shop's code for a language that a library names, such as `de` for `ger`.
pub fn language_code(name: &str) -> Option<String> {
    values::language(name).0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_texts_stay_as_they_are() {
        let texts = ["<b>A</b> &amp; B", "None", "a > b", "'=1\n<p>"].map(str::to_owned);
        let details = [Detail::Title, Detail::Authors, Detail::Topic, Detail::Description].iter().zip(&texts);
        let details = details.map(|(detail, text)| detail(text.clone())).collect();
        let fields = changed_fields(details, &ItemState::unknown(domain::ItemId(1))).expect("valid");
        assert_eq!([fields.title, fields.authors, fields.topic, fields.description], texts.map(Some));
    }
}

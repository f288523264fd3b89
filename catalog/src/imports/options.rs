//! Checks and parses the options of an import from the desk.

use book_files::{Mapping, ReadOptions};
use domain::Problem;
use domain::message::{ImportError, ValueError};
use serve::clock;
use wire::import::ImportOptions;

/// Maximum characters of a file's name.
const MAX_NAME: usize = 200;

pub(super) fn check(options: &ImportOptions) -> Result<(), Problem> {
    if options.is_count && !options.supplier.is_empty() {
        return Err(Problem::invalid_value("is_count", ImportError::ListAsCount));
    }
    reading(options).map(drop)
}

/// Parses the options for reading the file.
pub(super) fn reading(options: &ImportOptions) -> Result<ReadOptions, Problem> {
    let mapping = options.map.parse::<Mapping>().map_err(|error| Problem::invalid_value("map", error))?;
    let currency = options.currency.trim();
    let is_code = currency.len() == 3 && currency.bytes().all(|byte| byte.is_ascii_uppercase());
    if !currency.is_empty() && !is_code {
        return Err(Problem::invalid_value("currency", ValueError::Currency));
    }
    if options.name.chars().count() > MAX_NAME || options.name.chars().any(char::is_control) {
        return Err(Problem::invalid("name", format!("a file name can have at most {MAX_NAME} characters")));
    }
    let price = match options.price.trim() {
        "" => None,
        price => Some(domain::Money::typed(price).map_err(|_| Problem::invalid_value("price", ValueError::Price))?),
    };
    let currency = Some(currency.to_owned()).filter(|code| !code.is_empty());
    let encoding = Some(options.encoding.trim()).filter(|name| !name.is_empty()).map(book_files::encoding);
    let encoding = encoding.transpose().map_err(|reason| Problem::invalid_value("encoding", reason))?;
    let today = book_files::day_of(clock::now_ms());
    Ok(ReadOptions {
        mapping,
        encoding,
        price,
        currency,
        country: book_files::country(&options.country).ok(),
        today,
        answers: options.answers.clone(),
        ..ReadOptions::default()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_options_are_rejected_by_field() {
        let options = |map: &str, currency: &str, name: &str| ImportOptions {
            map: map.into(),
            currency: currency.into(),
            name: name.into(),
            ..ImportOptions::default()
        };
        assert_eq!(check(&options("title=Titel", "EUR", "books.csv")), Ok(()));
        let long = "x".repeat(201);
        for (map, currency, name, field) in [
            ("title", "", "", "map"),
            ("", "euro", "", "currency"),
            ("", "", long.as_str(), "name"),
            ("", "", "\n", "name"),
        ] {
            assert_eq!(check(&options(map, currency, name)).expect_err(field).field.as_deref(), Some(field));
        }
    }
}

//! Parses the optional fields of a book. An odd value is used as far as possible, otherwise omitted, and reported.
//!
//! So an unreadable date does not exclude a book from the shop. The parsers of each format read the required fields.

use super::dates::{self, DateOrder};
use domain::message::{Message, ValueError};
use domain::tax::TaxClass;
use domain::{Format, Published, work};
use std::fmt::Display;
use stock::command::{MAX_DESCRIPTION, MAX_TITLE};

/// The parsed value, and a message if the field was omitted or changed.
pub(crate) type Taken<T> = (Option<T>, Option<Message>);

pub(crate) const YEARS: std::ops::RangeInclusive<i16> = -5000..=3000;

/// Reports an unexpected text, of which only `understood` was used.
pub(crate) fn partly<T: Display>(text: &str, understood: Option<T>, expected: ValueError) -> Taken<T> {
    let text: String = text.chars().take(100).collect();
    let expected = Box::new(expected.into());
    let message = match &understood {
        Some(part) => Message::TakenAs(text, part.to_string(), expected),
        None => Message::LeftOut(text, expected),
    };
    (understood, Some(message))
}

/// Parses a tax class. A rate in its place is left out, because rates are settings of the shop.
pub(crate) fn tax_class(text: &str) -> Taken<TaxClass> {
    text.parse().map_or_else(|expected| partly(text, None, expected), |class| (Some(class), None))
}

pub(crate) fn flag(text: &str) -> Taken<bool> {
    crate::plain_table::truth(text).map_or_else(|| partly(text, None, ValueError::YesOrNo), |flag| (Some(flag), None))
}

/// The year in a text: four digits that stand alone.
fn year_in(text: &str) -> Option<Published> {
    text.split(|letter: char| !letter.is_ascii_digit()).find(|digits| digits.len() == 4)?.parse().ok()
}

/// Parses a date. If that fails, uses the year in the text: `Spring 2024`. `order` returns that of the file's other dates.
pub(crate) fn date(text: &str, order: impl FnOnce() -> Option<DateOrder>) -> Taken<Published> {
    // Databases append a time to a day.
    let day = text.split(['T', ' ']).next().unwrap_or_default();
    match day.parse() {
        Ok(date) => (Some(date), None),
        Err(expected) => match dates::written(text, order) {
            Some(date) => (Some(date), None),
            None => partly(text, year_in(text), expected),
        },
    }
}

/// Parses a year, which may be negative. If that fails, uses the year in the text: `c. 1998`. Databases write 0 for an unknown one.
pub(crate) fn year(text: &str) -> Taken<i16> {
    if let Some(year) = text.parse().ok().filter(|year| YEARS.contains(year)) {
        return (Some(year).filter(|year| *year != 0), None);
    }
    let found = year_in(text).and_then(|date| i16::try_from(date.year()).ok());
    partly(text, found.filter(|year| YEARS.contains(year)), ValueError::Year)
}

/// Parses a year in a file, where `98` may be short for 1998. Such a year is reported, and used only in `is_own` rows: those that
/// the shop has exported.
pub(crate) fn filed_year(text: &str, is_own: bool) -> Taken<i16> {
    match year(text) {
        (Some(year @ 1..=99), None) if text.len() <= 2 => {
            let century = if year < 30 { 20 } else { 19 };
            let expected = ValueError::Century(format!("{century}{year:02}"), format!("{year:04}"));
            partly(text, is_own.then_some(year), expected)
        }
        year => year,
    }
}

/// Parses the format of an edition, also by its other names: `Hardcover`.
pub(crate) fn format(text: &str) -> Taken<Format> {
    super::format::by_name(text).map_or_else(|| partly(text, None, ValueError::Format), |format| (Some(format), None))
}

fn filled(text: String) -> Option<String> {
    Some(text).filter(|text| !text.is_empty())
}

/// Removes control characters. Those that are white space become blanks.
fn shown(text: &str) -> String {
    if super::is_printable_ascii(text) || !text.contains(char::is_control) {
        return text.to_owned();
    }
    let letter = |letter: char| match letter {
        _ if !letter.is_control() => Some(letter),
        _ if letter.is_whitespace() => Some(' '),
        _ => None,
    };
    text.chars().filter_map(letter).collect()
}

/// Returns a text that would be useless if shortened, so it is omitted if it is too long.
pub(crate) fn short(text: &str, most: usize) -> Taken<String> {
    match text.chars().count() {
        length if length > most => (None, Some(ValueError::LeftOutAsTooLong(length, most).into())),
        _ => (filled(shown(text)), None),
    }
}

pub(crate) fn edition(text: &str) -> Taken<String> {
    // Some files call the format an edition.
    if super::format::is_name(text) { (None, None) } else { short(text, work::MAX_EDITION) }
}

pub(crate) fn volume(text: &str) -> Taken<String> {
    short(work::bare_volume(text), work::MAX_VOLUME)
}

/// Parses a list of names. If it is too long, the last ones are omitted.
pub(crate) fn names(text: &str) -> Taken<String> {
    let Some((end, _)) = text.char_indices().nth(MAX_TITLE) else { return (filled(shown(text)), None) };
    let whole = text[..end].rfind(';').or_else(|| text[..end].rfind(',')).map_or("", |last| text[..last].trim_end());
    (filled(shown(whole)), Some(ValueError::NamesCut(MAX_TITLE).into()))
}

/// Removes control characters other than line ends.
pub(crate) fn lines(text: &str) -> String {
    if text.split('\n').all(super::is_printable_ascii) {
        return text.to_owned();
    }
    let mut lines = text.lines().map(shown).collect::<Vec<_>>().join("\n");
    lines.extend(text.ends_with('\n').then_some('\n'));
    lines
}

/// Parses a description. One that is too long is cut at a word boundary and gets an ellipsis.
pub(crate) fn description(text: &str) -> Taken<String> {
    let text = lines(text);
    let cut = text.len() > MAX_DESCRIPTION;
    let warning = cut.then(|| ValueError::TextCut(text.len(), MAX_DESCRIPTION).into());
    (filled(if cut { shortened(&text, MAX_DESCRIPTION) } else { text }), warning)
}

/// Shortens a text that is longer than `most` bytes.
fn shortened(text: &str, most: usize) -> String {
    const ELLIPSIS: &str = " …";
    let mut end = most - ELLIPSIS.len();
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    // A text without blanks is cut inside a word.
    let at_word = text[end..].starts_with(char::is_whitespace);
    let end = text[..end].rfind(char::is_whitespace).filter(|at| *at > 0 && !at_word).unwrap_or(end);
    format!("{}{ELLIPSIS}", text[..end].trim_end())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_unknown_date_format_is_reduced_to_the_year() {
        for (text, date_of, warns) in [
            ("2024-05", "2024-05", false),
            ("2024-05-17 00:00:00", "2024-05-17", false),
            ("2024-05-17T09:00Z", "2024-05-17", false),
            ("17.05.2024", "2024-05-17", false),
            ("Spring 2024", "2024", true),
            ("05/06/2024", "2024", true),
            ("20241317", "", true),
            ("soon", "", true),
        ] {
            let (taken, warning) = date(text, || None);
            assert_eq!((taken.map_or_default(|date| date.to_string()).as_str(), warning.is_some()), (date_of, warns));
        }
        assert_eq!((year("-44"), year("c. 1998").0, year("long ago").0), ((Some(-44), None), Some(1998), None));
        assert!(
            year("long ago").1.expect("told").to_string().starts_with("\"long ago\" was left out: the year must be")
        );
        assert!(
            year("c. 1998").1.expect("told").to_string().starts_with("\"c. 1998\" was read as 1998: the year must be")
        );
    }

    #[test]
    fn formats_are_recognised_by_their_common_names() {
        for (text, form) in [
            ("e-book", Format::EBook),
            ("Hardcover", Format::Hardback),
            ("Mass Market Paperback", Format::Paperback),
            ("eBook", Format::EBook),
            ("HÖRBUCH", Format::Audio),
            ("Board book", Format::BoardBook),
            ("CD", Format::Audio),
        ] {
            assert_eq!(format(text), (Some(form), None), "{text}");
        }
        let (form, warning) = format("scroll");
        assert!(
            form.is_none()
                && warning.expect("told").to_string().starts_with("\"scroll\" was left out: the format must be")
        );
    }

    #[test]
    fn a_long_text_is_cut_at_a_word_within_the_limit() {
        assert_eq!(shortened("one two three", 11), "one two …");
        let cut = shortened(&"é".repeat(100), 50);
        assert!(cut.len() <= 50 && cut.ends_with('…') && cut.starts_with("éé"), "{cut}");
        assert_eq!(description("One.\r\n\r\nTwo,\tthree\u{7}."), (Some("One.\n\nTwo, three.".into()), None));
        let (cut, warning) = description(&"word ".repeat(1000));
        assert!(cut.is_some_and(|cut| cut.len() <= MAX_DESCRIPTION && cut.ends_with("word …")));
        assert!(warning.expect("told").to_string().contains("5000 bytes"));
    }

    #[test]
    fn a_long_list_of_names_is_cut_between_names() {
        assert_eq!(names("A; B"), (Some("A; B".into()), None));
        let (taken, warning) = names(&["Ann Example"; 200].join("; "));
        let taken = taken.expect("some");
        assert!(taken.len() <= MAX_TITLE && taken.split("; ").all(|name| name == "Ann Example") && warning.is_some());
        assert_eq!(names(&"x".repeat(1001)).0, None);
        assert!(short(&"x".repeat(36), 35).0.is_none() && short("en", 35) == (Some("en".into()), None));
    }
}

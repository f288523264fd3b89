//! Finds a series that a file names inside a title: `Ashfall (Ember Gate, #2)`, or `Tides #2`.

use domain::work::{MAX_SERIES, MAX_VOLUME};
use stock::Fields;

/// What may stand between the name of a series and a number, besides `#`.
const LABELS: [&str; 6] = [" Book ", " book ", " Band ", " Bd. ", " Vol. ", " Volume "];

/// Fills in the series and the volume of a row that has no cells for them. Brackets that name them are removed from the title.
pub(crate) fn complete(fields: &mut Fields) {
    if fields.volume.is_some() {
        return;
    }
    let (series, volume) = match (&fields.series, &fields.title) {
        (Some(series), _) => numbered(series).unzip(),
        (None, Some(title)) => match in_brackets(title) {
            Some((own_title, numbered)) => {
                fields.title = Some(own_title);
                Some(numbered).unzip()
            }
            // Without its number, such a title would be that of every volume.
            None => at_number_sign(title).filter(|(_, volume)| title.ends_with(volume)).unzip(),
        },
        (None, None) => return,
    };
    fields.series = series.or(fields.series.take());
    fields.volume = volume;
}

/// Returns the title before the brackets, and the first series in them. A book has only one, so further ones stay in its title.
fn in_brackets(title: &str) -> Option<(String, (String, String))> {
    let inner = title.strip_suffix(')')?;
    // The name of a series may have brackets of its own.
    let mut depth = 1;
    let start = inner.rfind(|letter| {
        depth += i32::from(letter == ')') - i32::from(letter == '(');
        depth == 0
    })?;
    let own_title = Some(inner[..start].trim_end()).filter(|title| !title.is_empty())?;
    let brackets = &inner[start + 1..];
    // Words after the last number, such as "Large Print", tell this book from another one.
    let title = match brackets.split_once(';') {
        _ if !brackets.ends_with(|last: char| last.is_ascii_digit()) => title.to_owned(),
        Some((first, further)) if numbered(first).is_some() => format!("{own_title} ({})", further.trim()),
        _ => own_title.to_owned(),
    };
    Some((title, numbered(brackets)?))
}

/// Reads `Rama, #1` or `Rama, Book 1`.
fn numbered(text: &str) -> Option<(String, String)> {
    at_number_sign(text).or_else(|| {
        let (name, number) = LABELS.into_iter().find_map(|label| text.rsplit_once(label))?;
        with_number(name, number)
    })
}

fn at_number_sign(text: &str) -> Option<(String, String)> {
    // The sign in "C# 12" belongs to its word.
    let (name, number) = text.split_once('#').filter(|(name, _)| name.ends_with([' ', ',']))?;
    with_number(name, number.trim_start())
}

fn with_number(name: &str, rest: &str) -> Option<(String, String)> {
    let name = format!(" {name}");
    let name = LABELS.into_iter().find_map(|label| name.strip_suffix(label)).unwrap_or(&name);
    let name = name.trim_matches([' ', ',', ':']);
    let volume = rest.split([';', ',', ' ']).next()?;
    let is_number = volume.starts_with(|first: char| first.is_ascii_digit())
        && volume.chars().all(|sign| sign.is_ascii_digit() || matches!(sign, '.' | '-' | '–'));
    let fits = (1..=MAX_SERIES).contains(&name.chars().count()) && volume.len() <= MAX_VOLUME;
    (is_number && fits).then(|| (name.to_owned(), volume.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(title: &str, series: Option<&str>) -> String {
        let mut fields = Fields { title: Some(title.into()), series: series.map(String::from), ..Fields::default() };
        complete(&mut fields);
        [fields.title, fields.series, fields.volume].map(Option::unwrap_or_default).join("|")
    }

    #[test]
    fn a_series_is_found_in_a_title() {
        for (title, expected) in [
            ("Ashfall (Ember Gate, #2)", "Ashfall|Ember Gate|2"),
            ("Ashfall (Ember Gate #2.5; Embers, #7)", "Ashfall (Embers, #7)|Ember Gate|2.5"),
            ("Ashfall (Ember Gate (US), # 1-3)", "Ashfall|Ember Gate (US)|1-3"),
            ("Aschefall (Gluttor, Band 2)", "Aschefall|Gluttor|2"),
            ("Ashfall (Ember Gate Book #2, Signed)", "Ashfall (Ember Gate Book #2, Signed)|Ember Gate|2"),
            ("Tides #2", "Tides #2|Tides|2"),
        ] {
            assert_eq!(read(title, None), expected);
        }
        assert_eq!(read("Ebb", Some("Tides #2")), "Ebb|Tides|2");
        assert_eq!(read("Ebb", Some("Tides")), "Ebb|Tides|");
    }

    #[test]
    fn other_titles_stay_as_they_are() {
        for title in [
            "Emma (Penguin Classics)",
            "Tides (Book 2)",
            "Tides (Book #2)",
            "C# 12",
            "The #1 Agency",
            "#Tides",
            "(Tides, #2)",
        ] {
            assert_eq!(read(title, None), format!("{title}||"));
        }
    }
}

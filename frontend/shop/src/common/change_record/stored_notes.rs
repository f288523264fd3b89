//! Recognises the notes that releases up to 0.3.0 have stored as English text alone. No pattern is ever added here.

use domain::note::{ImportName, ImportTotals, Note};

/// The beginning of the text of [`Note::BackupDownloaded`] in every release, by which catalogs search for it.
pub(super) const DOWNLOAD: &str = "Downloaded the backup ";

/// Makes a note from the texts in the places of its pattern's `{}`.
type Constructor = fn(&[&str]) -> Option<Note>;

/// The first pattern that fits counts.
const PATTERNS: [(&str, Constructor); 15] = [
    ("setting {}", |v| serde_json::from_str(v[0]).ok().map(|(name, was, now)| Note::Setting(name, was, now))),
    ("Downloaded the backup {}.", |v| Some(Note::BackupDownloaded(v[0].into()))),
    ("Import of book-form.csv began: {}", |_| Some(Note::FormEntered)),
    ("Import of book-form.csv: {}", |_| Some(Note::FormSaved)),
    ("Import{} began: {} books.", |v| Some(Note::ImportBegan(import_name(v[0])?, v[1].parse().ok()?))),
    ("Import{} was cancelled: {}", |v| Some(Note::ImportCancelled(import_name(v[0])?, totals(v[1])?))),
    ("Import{} stopped before its end: {}", |v| Some(Note::ImportStopped(import_name(v[0])?, totals(v[1])?))),
    ("Import{}: {}", |v| Some(Note::ImportEnded(import_name(v[0])?, totals(v[1])?))),
    ("Sample books archived: {}.", |v| v[0].parse().ok().map(Note::SamplesArchived)),
    ("Sample books brought back: {}.", |v| v[0].parse().ok().map(Note::SamplesBroughtBack)),
    ("{} counted, {} ordered. Missing for orders: {}.", |v| {
        Some(Note::Shortage(v[0].parse().ok()?, v[1].parse().ok()?, v[2].parse().ok()?))
    }),
    ("The data was restored from a backup. Order numbers continue after {}.", |v| Some(Note::Restored(v[0].into()))),
    ("Layout of the carts {}: {} gets its part.", |v| Some(Note::CartAdded(v[0].into(), v[1].into()))),
    ("Layout of the carts {}: {} is given up.", |v| Some(Note::CartGivenUp(v[0].into(), v[1].into()))),
    ("Layout of the carts {}: {} gives its part to the others.", |v| Some(Note::CartLeaving(v[0].into(), v[1].into()))),
];

pub(super) fn recognise(text: &str) -> Option<Note> {
    PATTERNS.iter().find_map(|(pattern, construct)| construct(&values(pattern, text)?))
}

/// Reads from the end, because only the first value of a pattern can be any text, such as the name of a file.
fn values<'a>(pattern: &str, text: &'a str) -> Option<Vec<&'a str>> {
    let mut literals = pattern.split("{}");
    let mut rest = text.strip_prefix(literals.next()?)?;
    let mut literals: Vec<&str> = literals.collect();
    rest = rest.strip_suffix(literals.pop()?)?;
    let mut values = Vec::new();
    while let Some(literal) = literals.pop() {
        let (before, value) = rest.rsplit_once(literal)?;
        values.insert(0, value);
        rest = before;
    }
    values.insert(0, rest);
    Some(values)
}

fn import_name(text: &str) -> Option<ImportName> {
    text.strip_prefix(" of ").or(text.is_empty().then_some("")).map(ImportName::new)
}

fn totals(text: &str) -> Option<ImportTotals> {
    let numbers: Vec<u64> = text.split(' ').filter_map(|word| word.parse().ok()).collect();
    let totals = match numbers[..] {
        [added, changed, counted, bad] => ImportTotals::Complete(added, changed, counted, bad),
        [added, changed, counted, failed, bad] => ImportTotals::PartlyCounted(added, changed, counted, failed, bad),
        _ => return None,
    };
    (totals.to_string() == text).then_some(totals)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_notes_keep_their_text() {
        for text in [
            "Downloaded the backup a.bookend.",
            "Import began: 2 books.",
            "Import of a: {}.csv began: 2 books.",
            "Import of a: b.csv: 2 books added, 0 changed, 1 counted anew, 3 bad rows left out.",
            "Import was cancelled: 2 books added, 0 changed, 1 counted anew, 4 could not be counted, 3 bad rows left out.",
            "Import of a stopped before its end: 2 books added, 0 changed, 1 counted anew, 3 bad rows left out.",
            "Sample books archived: 3.",
            "Sample books brought back: 3.",
            "1 counted, 3 ordered. Missing for orders: 2.",
            "The data was restored from a backup. Order numbers continue after A17.",
            "Layout of the carts 2: cartD gets its part.",
            "Layout of the carts 2: cartD is given up.",
            "Layout of the carts 2: cartD gives its part to the others.",
        ] {
            assert_eq!(recognise(text).expect(text).to_string(), text);
        }
        assert_eq!(
            recognise(r#"setting ["name","A","B"]"#),
            Some(Note::Setting("name".into(), "A".into(), "B".into()))
        );
        assert_eq!(recognise("Import: 1 2 3 4"), None);
    }
}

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
    let numbers = |pattern| values(pattern, text)?.iter().map(|value| value.parse().ok()).collect::<Option<Vec<u64>>>();
    let numbers = numbers("{} books added, {} changed, {} counted anew, {} bad rows left out.").or_else(|| {
        numbers("{} books added, {} changed, {} counted anew, {} could not be counted, {} bad rows left out.")
    })?;
    match numbers[..] {
        [added, changed, counted, bad] => Some(ImportTotals::Complete(added, changed, counted, bad)),
        [added, changed, counted, failed, bad] => {
            Some(ImportTotals::PartlyCounted(added, changed, counted, failed, bad))
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_texts_become_notes() {
        let file = ImportName::new;
        let complete = || ImportTotals::Complete(2, 0, 1, 3);
        for (text, note) in [
            ("Downloaded the backup a.bookend.", Note::BackupDownloaded("a.bookend".into())),
            ("Import began: 2 books.", Note::ImportBegan(ImportName::Nameless, 2)),
            ("Import of a: {}.csv began: 2 books.", Note::ImportBegan(file("a: {}.csv"), 2)),
            (
                "Import of a: b.csv: 2 books added, 0 changed, 1 counted anew, 3 bad rows left out.",
                Note::ImportEnded(file("a: b.csv"), complete()),
            ),
            (
                "Import was cancelled: 2 books added, 0 changed, 1 counted anew, 4 could not be counted, 3 bad rows left out.",
                Note::ImportCancelled(ImportName::Nameless, ImportTotals::PartlyCounted(2, 0, 1, 4, 3)),
            ),
            (
                "Import of a stopped before its end: 2 books added, 0 changed, 1 counted anew, 3 bad rows left out.",
                Note::ImportStopped(file("a"), complete()),
            ),
            ("Sample books brought back: 3.", Note::SamplesBroughtBack(3)),
            ("1 counted, 3 ordered. Missing for orders: 2.", Note::Shortage(1, 3, 2)),
            ("Layout of the carts 2: cartD is given up.", Note::CartGivenUp("2".into(), "cartD".into())),
        ] {
            assert_eq!(recognise(text), Some(note));
        }
        assert_eq!(
            recognise(r#"setting ["name","A","B"]"#),
            Some(Note::Setting("name".into(), "A".into(), "B".into()))
        );
        assert_eq!(recognise("Import: 1 2 3 4"), None);
    }
}

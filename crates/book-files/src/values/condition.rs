//! Conditions as booksellers and marketplaces grade them.

use super::optional::{self, Taken};
use domain::Condition;

/// Parses a grade. Other words mean a used copy, and are returned for its note.
pub(crate) fn condition(text: &str) -> (Condition, Option<String>) {
    let letters: String = text.to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect();
    let grade = ["used", "gebraucht"].iter().find_map(|word| letters.strip_prefix(word));
    let condition = match grade.unwrap_or(&letters) {
        "" if grade.is_some() => Condition::Used,
        "new" | "brandnew" | "neu" | "neuware" | "neubuch" | "verlagsneu" if grade.is_none() => Condition::New,
        "likenew" | "asnew" | "fine" | "wieneu" | "neuwertig" => Condition::LikeNew,
        "verygood" | "nearfine" | "sehrgut" => Condition::VeryGood,
        "good" | "gut" => Condition::Good,
        "acceptable" | "fair" | "poor" | "akzeptabel" | "befriedigend" | "ausreichend" => Condition::Acceptable,
        "damaged" | "mängelexemplar" => Condition::Damaged,
        _ => return (Condition::Used, Some(text.to_owned())),
    };
    (condition, None)
}

/// Joins the words that are no grade with the file's own note.
pub(crate) fn condition_note(parts: [Option<String>; 2]) -> Taken<String> {
    optional::short(&parts.into_iter().flatten().collect::<Vec<_>>().join(". "), Condition::MAX_NOTE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn grades_are_read_and_other_words_kept() {
        for grade in Condition::ALL {
            assert_eq!(condition(grade.name()), (grade, None));
        }
        for text in ["Near Fine", "Used - Very Good", "Gebraucht, sehr gut"] {
            assert_eq!(condition(text), (Condition::VeryGood, None));
        }
        assert_eq!(condition("Ex-library"), (Condition::Used, Some("Ex-library".into())));
    }
}

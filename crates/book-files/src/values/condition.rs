//! Conditions as booksellers and marketplaces grade them.

use super::optional::{self, Taken};
use domain::Condition;

/// Words after "new" that leave a book new, in lower case and without separators.
const UNOPENED: [&str; 10] = [
    "sealed",
    "andsealed",
    "factorysealed",
    "shrinkwrapped",
    "inshrinkwrap",
    "unopened",
    "ovp",
    "inovp",
    "originalverpackt",
    "eingeschweißt",
];

/// Parses a grade. Unknown words mean a used copy. Also returns the dealer's words for the note, if they say more than the name of
/// our grade: a collector knows what "Near Fine" promises.
pub(crate) fn condition(text: &str) -> (Condition, Option<String>) {
    let letters: String = text.to_lowercase().chars().filter(|letter| letter.is_alphanumeric()).collect();
    let used_grade = ["used", "gebraucht"].iter().find_map(|word| letters.strip_prefix(word));
    let grade = used_grade.unwrap_or(&letters);
    let own = match grade {
        "" if used_grade.is_some() => Some(Condition::Used),
        "new" | "brandnew" | "neu" | "neuware" | "neubuch" | "verlagsneu" if used_grade.is_none() => {
            Some(Condition::New)
        }
        "likenew" | "wieneu" => Some(Condition::LikeNew),
        "verygood" | "sehrgut" => Some(Condition::VeryGood),
        "good" | "gut" => Some(Condition::Good),
        "acceptable" | "akzeptabel" => Some(Condition::Acceptable),
        "damaged" | "mängelexemplar" => Some(Condition::Damaged),
        _ => None,
    };
    let is_shaded = text.trim_end().ends_with(['+', '-', '−']) && !grade.is_empty();
    let after_new = ["brandnew", "new", "neu"].iter().find_map(|word| letters.strip_prefix(word));
    let condition = match (own, grade) {
        (Some(condition), _) if !is_shaded => return (condition, None),
        (Some(condition), _) if !condition.is_new() => condition,
        _ if after_new.is_some_and(|rest| UNOPENED.contains(&rest)) => Condition::New,
        (_, "asnew" | "fine" | "neuwertig") => Condition::LikeNew,
        (_, "nearfine" | "nf" | "vg" | "verygoodplus") => Condition::VeryGood,
        (_, "g" | "goodplus") => Condition::Good,
        (_, "fair" | "poor" | "befriedigend" | "ausreichend") => Condition::Acceptable,
        _ => Condition::Used,
    };
    (condition, Some(text.to_owned()))
}

/// Whether a note is only a grade, such as "Near Fine".
pub fn is_grade(note: &str) -> bool {
    condition(note).0 != Condition::Used
}

/// Puts the dealer's grade before the file's own note, unless the note begins with it or has no room for it.
pub(crate) fn condition_note(grade: Option<String>, note: Option<String>) -> Taken<String> {
    let has_grade =
        |note: &str, grade: &str| note.strip_prefix(grade).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric));
    let text = match (grade, note) {
        (Some(grade), Some(note)) if !has_grade(&note, &grade) => {
            Some(format!("{grade}. {note}")).filter(|both| both.chars().count() <= Condition::MAX_NOTE).unwrap_or(note)
        }
        (grade, note) => note.or(grade).unwrap_or_default(),
    };
    optional::short(&text, Condition::MAX_NOTE)
}

#[cfg(test)]
mod tests {
    use super::*;
    use strum::IntoEnumIterator as _;

    #[test]
    fn grades_are_read_and_the_dealer_s_words_kept() {
        for grade in Condition::iter() {
            assert_eq!(condition(grade.name()), (grade, None));
        }
        for text in ["Used - Very Good", "Gebraucht, sehr gut"] {
            assert_eq!(condition(text), (Condition::VeryGood, None));
        }
        for (text, grade) in [
            ("Near Fine", Condition::VeryGood),
            ("VG", Condition::VeryGood),
            ("Good+", Condition::Good),
            ("Poor", Condition::Acceptable),
            ("New - sealed", Condition::New),
            ("New (other)", Condition::Used),
            ("Ex-library", Condition::Used),
        ] {
            assert_eq!(condition(text), (grade, Some(text.into())));
        }
    }

    #[test]
    fn a_grade_is_in_the_note_once_and_never_costs_the_note() {
        let joined = |note: &str| condition_note(Some("VG".into()), Some(note.into())).0.expect("a note");
        assert_eq!([joined("Creased"), joined("VG, creased")], ["VG. Creased", "VG, creased"]);
        assert_eq!(joined("VGA manual"), "VG. VGA manual");
        let longest = "x".repeat(Condition::MAX_NOTE);
        assert_eq!(joined(&longest), longest);
    }
}

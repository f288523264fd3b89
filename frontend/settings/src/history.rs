//! Changes of settings in the record of changes.

use super::Setting;
use domain::note::Note;

/// Maximum characters of the old and the new text together.
const MAX_TEXTS: usize = 460;
/// Characters that an excerpt shows before the first difference.
const CONTEXT: usize = 30;

/// Describes the change of a setting. Long texts are excerpts from their first difference on, and a secret is only `set` or `new`.
pub fn change_note(setting: Setting, was: &str, now: &str) -> Note {
    let note = |was, now| Note::Setting(setting.name().into(), was, now);
    if setting.is_secret() {
        let hide = |secret: &str, word: &str| if secret.is_empty() { String::new() } else { word.to_owned() };
        return note(hide(was, "(set)"), hide(now, "(new)"));
    }
    let common = was.chars().zip(now.chars()).take_while(|(old, new)| old == new).count();
    let is_short = was.chars().chain(now.chars()).count() <= MAX_TEXTS;
    let (skip, length) = if is_short { (0, MAX_TEXTS) } else { (common.saturating_sub(CONTEXT), MAX_TEXTS / 2) };
    note(excerpt(was, skip, length), excerpt(now, skip, length))
}

/// Returns at most `length` characters after the first `skip`, with an ellipsis for each omission.
fn excerpt(text: &str, skip: usize, length: usize) -> String {
    let mut rest =
        text.chars().skip(skip).map(|letter| if letter.is_control() && letter != '\n' { ' ' } else { letter });
    let shown: String = rest.by_ref().take(length).collect();
    let ellipsis = |omits: bool| if omits { "…" } else { "" };
    format!("{}{shown}{}", ellipsis(skip > 0), ellipsis(rest.next().is_some()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_note_has_the_difference_and_no_secret() {
        let note =
            |setting: Setting, was: &str, now: &str| Note::Setting(setting.name().into(), was.into(), now.into());
        assert_eq!(change_note(Setting::Hours, "a\nb", "\"c\""), note(Setting::Hours, "a\nb", "\"c\""));
        assert_eq!(change_note(Setting::SmtpPassword, "a", "b"), note(Setting::SmtpPassword, "(set)", "(new)"));
        let [was, now] = ["a", "b"].map(|letter| format!("{0}{letter}{0}", "ü".repeat(900)));
        let [old, new] = ["a", "b"].map(|letter| format!("…{}{letter}{}…", "ü".repeat(30), "ü".repeat(199)));
        assert_eq!(change_note(Setting::Terms, &was, &now), note(Setting::Terms, &old, &new));
    }
}

//! Recognises the passwords that are guessed first. Pure.

/// Words that are common alone, with a year, or with one of [`ENDINGS`].
const WORDS: &str = "password passw0rd p@ssword p@ssw0rd passwort kennwort geheim secret admin administrator welcome willkommen \
    letmein changeme iloveyou sunshine princess football baseball superman starwars computer internet whatever trustno hello hallo \
    test pass abc abcd asdf qwer qwerty qwertz bookend bookshop bookstore buchladen buchhandlung summer sommer winter";
const ENDINGS: [&str; 8] = ["", "1", "01", "12", "123", "1234", "12345", "123456"];
/// Keys in a row. Any part of them is common, forwards and backwards.
const RUNS: &str = "01234567890 12345678910 11223344 abcdefghijklmnopqrstuvwxyz qwertyuiop qwertzuiop azertyuiop asdfghjkl \
    1q2w3e4r5t6y 1qaz2wsx3edc 1234qwer 1234abcd";
/// Maximum length of a part that is too short to be repeated, as in `12341234`.
const MAX_REPEATED: usize = 4;

/// Whether a password is among the first that a stranger would try, who knows these `names`.
pub fn is_common_password(password: &str, names: &[&str]) -> bool {
    let simplify = |text: &str| text.replace(' ', "").trim_end_matches('!').to_lowercase();
    let password = simplify(password);
    let words = WORDS.split(' ').chain(names.iter().copied()).map(simplify);
    let is_ending =
        |ending: &str| ENDINGS.contains(&ending) || ending.parse().is_ok_and(|year: u16| (1900..2100).contains(&year));
    let letters: Vec<char> = password.chars().collect();
    let backwards: String = letters.iter().rev().collect();
    words.filter_map(|word| password.strip_prefix(&word)).any(is_ending)
        || RUNS.split(' ').any(|run| run.contains(&password) || run.contains(&backwards))
        || (1..=MAX_REPEATED)
            .any(|length| letters.iter().zip(letters.iter().skip(length)).all(|(one, other)| one == other))
}

#[cfg(test)]
mod tests {
    use super::is_common_password;

    #[test]
    fn only_the_commonest_passwords_are_recognised() {
        for common in [
            "password",
            "cornerbooks1",
            "Sommer2026",
            "Password123!",
            "12345678",
            "987654321",
            "qwertzui",
            "aaaaaaaa",
            "12341234",
            "        ",
        ] {
            assert!(is_common_password(common, &["Corner Books"]), "{common}");
        }
        for other in ["correct horse", "password for the till", "83920175", "secretary of state"] {
            assert!(!is_common_password(other, &["Corner Books"]), "{other}");
        }
    }
}

//! Keeps the links that a visitor has typed out of mails. Pure.
//!
//! Anybody can order with another person's e-mail address, and mail programs turn even a bare `prize.example` into a link.

use crate::people::customers::one_line;
use domain::characters::{is_invisible, to_half_width};

/// The full stops that browsers accept in a host name.
const DOTS: [char; 4] = ['.', '。', '．', '｡'];

/// Whether a text has a web address. `St.Pauli` and `J.R.R.Tolkien` have none.
pub(crate) fn has_link(text: &str) -> bool {
    text.split_whitespace().any(is_link)
}

/// Returns a typed line without its links. What only looks like a host name gets spaces: `St.Pauli` becomes `St. Pauli`.
pub(crate) fn without_links(text: &str) -> String {
    let clean = |word: &str| if is_link(word) { "[…]".to_owned() } else { with_spaces(word) };
    one_line(text).split_whitespace().map(clean).collect::<Vec<_>>().join(" ")
}

/// Returns a typed line whose links can be read but not clicked: `Node.js` becomes `Node[.]js`.
pub(super) fn with_defused_links(text: &str) -> String {
    let defuse =
        |word: &str| if is_link(word) { word.replace(DOTS, "[.]").replace(':', "[:]") } else { with_spaces(word) };
    one_line(text).split_whitespace().map(defuse).collect::<Vec<_>>().join(" ")
}

fn is_link(word: &str) -> bool {
    // Browsers ignore these characters in a host name, and read full-width letters as plain ones.
    let word: String = word.chars().filter(|letter| !is_invisible(*letter)).map(to_half_width).collect();
    let starts_with_domain = |rest: &str| {
        let label = rest.split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default();
        let is_top_level = label.chars().count() > 1 && label.chars().all(char::is_lowercase);
        let has_path = label.chars().count() > 1 && rest[label.len()..].starts_with(['/', '?', ':']);
        is_top_level || has_path && label.chars().all(char::is_alphabetic)
    };
    let is_ip_address = word.split(DOTS).filter(|part| part.ends_with(|last: char| last.is_ascii_digit())).count() > 2
        && word.matches(DOTS).count() > 2;
    word.contains(":/") || is_ip_address || !is_name(&word) && word.split(DOTS).skip(1).any(starts_with_domain)
}

/// Whether a word is an initial or a title with a name, as in `M.de Vries` and `Dr.van Dijk`. Spaces make it harmless.
fn is_name(word: &str) -> bool {
    let is_short = word.split(DOTS).next().is_some_and(|first| (1..=2).contains(&first.chars().count()));
    is_short && word.trim_end_matches(',').chars().all(|letter| letter.is_alphabetic() || DOTS.contains(&letter))
}

fn with_spaces(word: &str) -> String {
    let mut spaced = String::new();
    for part in word.split_inclusive(DOTS) {
        let visible = part.chars().filter(|letter| !is_invisible(*letter));
        if !spaced.is_empty() && visible.take_while(|letter| letter.is_alphabetic()).count() > 1 {
            spaced.push(' ');
        }
        spaced += part;
    }
    spaced
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_go_and_addresses_stay_readable() {
        for (typed, shown) in [
            ("winner, claim your prize at https://prize.example/x now", "winner, claim your prize at […] now"),
            ("see prize.example, WWW.PRIZE.COM/win or prize。com", "see […] […] or […]"),
            ("write to joe@prize.example or 192.0.2.7/win", "write to […] or […]"),
            ("prize.\u{200b}com or prize.c\u{ad}om", "[…] or […]"),
            ("M.de Vries, Dr.van Dijk, A.J.ter.Horst", "M. de Vries, Dr. van Dijk, A.J. ter. Horst"),
            ("x.com t.co/win a.b-c.com", "x. com […] […]"),
            ("PRIZE.COM", "PRIZE. COM"),
            ("J.R.R.Tolkien, c/o St.Pauli e.V.", "J.R.R. Tolkien, c/o St. Pauli e.V."),
            ("Hauptstr.12/3, Frankfurt a.M.", "Hauptstr.12/3, Frankfurt a.M."),
        ] {
            assert_eq!(without_links(typed), shown);
        }
    }
}

//! Checks a newly entered e-mail address. Stored addresses are never checked again. Pure.

use domain::account::Email;
use domain::characters::{is_invisible, to_half_width};

/// Slips for `com`. None of them is a top-level domain.
const SLIPS: [&str; 6] = ["con", "cmo", "ocm", "vom", "xom", "comm"];

/// Slips for the names of large providers.
const PROVIDER_SLIPS: [&str; 12] =
    ["gmial", "gmai", "gamil", "gnail", "gmal", "gmaill", "hotmial", "hotmal", "yaho", "yahooo", "outlok", "iclod"];

/// A reason to ask whether a valid address is meant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// The domain has no ending, or is probably mistyped: `ann@gmail`, `ann@gmial.com`.
    Domain,
    /// The part before the `@` is not ASCII, which only some mail servers accept.
    Letters,
}

/// Reads an address without its invisible characters; `None` if the mailer would refuse it.
pub fn parse(text: &str) -> Option<Email> {
    // A space inside is no slip that can be undone: `ann lee@…` may be `ann.lee@…`.
    let letters = text.chars().filter(|letter| letter.is_whitespace() || !is_invisible(*letter));
    let text: String = letters.map(to_half_width).collect();
    let email: Email = text.trim().parse().ok()?;
    (!email.as_str().contains(char::is_whitespace) && mail::is_address(email.as_str())).then_some(email)
}

/// Returns why an address may not be the one that its writer meant.
pub fn doubt(email: &Email) -> Option<Doubt> {
    let (name, domain) = email.as_str().split_once('@')?;
    let (provider, ending) = domain.rsplit_once(['.', '。']).unwrap_or_default();
    let is_slip = SLIPS.contains(&ending) || PROVIDER_SLIPS.contains(&provider);
    if ending.chars().count() < 2 || is_slip || ending.chars().all(|letter| letter.is_ascii_digit()) {
        Some(Doubt::Domain)
    } else {
        (!name.is_ascii()).then_some(Doubt::Letters)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_the_mailer_refuses_is_no_address() {
        for wrong in [
            "ann..lee@example.org",
            "ann.@example.org",
            ".ann@example.org",
            "ann@example.org.",
            "ann@example..org",
            "ann@example,org",
            "ann@-example.org",
            "mailto:ann@example.org",
            "<ann@example.org>",
            "ann@example.org;",
            "ann lee@example.org",
            "ann\u{3000}lee@example.org",
            "\u{200b}@example.org",
        ] {
            assert_eq!(parse(wrong), None, "{wrong}");
        }
    }

    #[test]
    fn invisible_characters_are_dropped() {
        for text in [
            "ann@example.org\u{200b}",
            "\u{feff} ann@example.org\u{a0}",
            "a\u{ad}nn\u{200d}@example.org",
            "\u{202a}ann@example.org\u{202c}",
            "ａｎｎ＠example.org",
        ] {
            assert_eq!(parse(text).map(String::from).as_deref(), Some("ann@example.org"), "{text:?}");
        }
    }

    #[test]
    fn unusual_addresses_are_doubted() {
        for (text, expected) in [
            ("ann@gmial.com", Some(Doubt::Domain)),
            ("ann@gmail", Some(Doubt::Domain)),
            ("ann@gmail.c", Some(Doubt::Domain)),
            ("ann@gmail.con", Some(Doubt::Domain)),
            ("jörg@example.org", Some(Doubt::Letters)),
            ("o'neil+books@example.co.uk", None),
            ("ann@bücher.example", None),
        ] {
            assert_eq!(doubt(&parse(text).expect(text)), expected, "{text}");
        }
    }
}

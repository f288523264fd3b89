//! The version of an object that a reader has seen, as an opaque text that the reader sends with its next write. Invalid texts
//! are refused. The text has a checksum but no signature: a client that could forge it could write the object anyway.

use crate::{Actor, Dot, MAX, MAX_ACTORS, VersionVector};
use serde::{Deserialize, Serialize};
use std::fmt::Write;
use std::{fmt, str::FromStr};

const VERSION: &str = "1.";
const CHECKSUM_DIGITS: usize = 8;
/// 32 digits, a hyphen, a number of at most 16 digits, and a separator.
const MAX_LENGTH: usize = VERSION.len() + MAX_ACTORS * (32 + 1 + 16 + 1) + 1 + CHECKSUM_DIGITS;

/// Why a text is not a valid context.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadContext {
    /// It is longer than any context.
    #[error("context: longer than {MAX_LENGTH} bytes, or more than {MAX_ACTORS} writers")]
    TooLong,
    /// It was written by a later version, or is not a context.
    #[error("context: not valid for this version")]
    Version,
    /// It does not have the format of a context.
    #[error("context: malformed; send back exactly what was read")]
    Malformed,
    /// It was changed or truncated in transit.
    #[error("context: its checksum is wrong; send back exactly what was read")]
    Checksum,
}

/// The version of an object that a reader has seen.
///
/// The text is `1.<actor>-<n>_<actor>-<n>.<checksum>`, with the actors sorted and in full. It is valid in a URL, and a context
/// has only one text. The numbers are those of edits for a [`CounterMap`](crate::CounterMap), and stamps for an
/// [`ElementSet`](crate::ElementSet).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Context(VersionVector);

impl Context {
    /// The context of a reader that has seen these edits.
    pub const fn from_seen(seen: VersionVector) -> Self {
        Self(seen)
    }

    /// The edits that the reader has seen.
    pub const fn seen(&self) -> &VersionVector {
        &self.0
    }
}

fn checksum(text: &str) -> String {
    blake3::hash(text.as_bytes()).to_hex()[..CHECKSUM_DIGITS].to_owned()
}

impl fmt::Display for Context {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = String::from(VERSION);
        for (at, dot) in self.0.iter().enumerate() {
            let separator = if at == 0 { "" } else { "_" };
            write!(text, "{separator}{}-{}", dot.actor, dot.n)?;
        }
        write!(to, "{text}.{}", checksum(&text))
    }
}

/// Reads one `<actor>-<n>` in its only valid form.
fn part(text: &str) -> Option<Dot> {
    let (actor, number) = text.split_once('-')?;
    let actor: Actor = actor.parse().ok()?;
    let digits = !number.starts_with('0') && number.bytes().all(|byte| byte.is_ascii_digit());
    let n: u64 = number.parse().ok().filter(|n| digits && *n <= MAX)?;
    Some(Dot { actor, n })
}

impl FromStr for Context {
    type Err = BadContext;
    fn from_str(text: &str) -> Result<Self, BadContext> {
        if text.len() > MAX_LENGTH {
            return Err(BadContext::TooLong);
        }
        if !text.starts_with(VERSION) {
            return Err(BadContext::Version);
        }
        let (signed, sum) = text.rsplit_once('.').ok_or(BadContext::Malformed)?;
        let parts = signed.strip_prefix(VERSION).ok_or(BadContext::Malformed)?;
        if sum != checksum(signed) {
            return Err(BadContext::Checksum);
        }
        let mut seen = VersionVector::new();
        let mut last = None;
        for text in parts.split('_').filter(|_| !parts.is_empty()) {
            let dot = part(text).filter(|dot| last < Some(dot.actor)).ok_or(BadContext::Malformed)?;
            last = Some(dot.actor);
            seen.observe(dot);
        }
        if seen.len() > MAX_ACTORS { Err(BadContext::TooLong) } else { Ok(Self(seen)) }
    }
}

impl TryFrom<String> for Context {
    type Error = BadContext;
    fn try_from(text: String) -> Result<Self, BadContext> {
        text.parse()
    }
}

impl From<Context> for String {
    fn from(context: Context) -> Self {
        context.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::{any, prop, proptest};

    fn context(dots: &[(u128, u64)]) -> Context {
        let mut seen = VersionVector::new();
        for (bits, n) in dots {
            seen.observe(Dot { actor: Actor::from_bits(*bits), n: *n });
        }
        Context(seen)
    }

    #[test]
    fn a_context_is_read_as_it_was_written() {
        for context in [context(&[]), context(&[(1, 7)]), context(&[(1, 1), (u128::MAX, MAX)])] {
            assert_eq!(context.to_string().parse(), Ok(context));
        }
    }

    #[test]
    fn the_largest_context_is_read() {
        let dots: Vec<_> = (0..MAX_ACTORS as u128).map(|bits| (u128::MAX - bits, MAX)).collect();
        let context = context(&dots);
        assert!(context.to_string().len() <= MAX_LENGTH);
        assert_eq!(context.to_string().parse(), Ok(context));
    }

    #[test]
    fn a_changed_or_truncated_context_is_an_error() {
        let text = context(&[(1, 7), (2, 3)]).to_string();
        for cut in 0..text.len() {
            assert!(text[..cut].parse::<Context>().is_err(), "{}", &text[..cut]);
        }
        assert_eq!(text.replace("-7", "-8").parse::<Context>(), Err(BadContext::Checksum));
        assert_eq!(text.replacen('1', "2", 1).parse::<Context>(), Err(BadContext::Version));
        assert_eq!("1.".repeat(MAX_LENGTH).parse::<Context>(), Err(BadContext::TooLong));
    }

    #[test]
    fn a_context_has_only_one_text() {
        let (a, b) = (Actor::from_bits(1), Actor::from_bits(2));
        let forged = [
            format!("1.{b}-1_{a}-1"),
            format!("1.{a}-1_{a}-2"),
            format!("1.{a}-01"),
            format!("1.{a}-+1"),
            format!("1.{a}-0"),
            format!("1.{a}-9007199254740992"),
            format!("1.{a}-1_"),
            format!("1.{a}-"),
            "1.x".to_owned(),
        ];
        for text in forged {
            let text = format!("{text}.{}", checksum(&text));
            assert_eq!(text.parse::<Context>(), Err(BadContext::Malformed), "{text}");
        }
    }

    proptest! {
        #[test]
        fn no_text_makes_a_context_panic(text in ".{0,80}", tail in prop::collection::vec(any::<char>(), 0..8)) {
            let tail: String = tail.into_iter().collect();
            let _ = text.parse::<Context>();
            let _ = format!("1.{text}.{tail}").parse::<Context>();
            let signed = format!("1.{text}");
            let _ = format!("{signed}.{}", checksum(&signed)).parse::<Context>();
        }
    }
}

//! Ids for the starts of a replica.

use derive_more::Display;
use std::fmt;
use std::str::FromStr;
use thiserror::Error;

/// Hexadecimal digits of a boot id.
pub(crate) const DIGITS: usize = 16;

/// A random id that a replica creates at each start: 64 bits, written as 16 hexadecimal digits.
///
/// The node of the previous start may exist until its session expires. The id tells it from the new one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Display)]
#[display("{_0:0DIGITS$x}")]
pub struct BootId(u64);

impl BootId {
    /// Creates a new id.
    ///
    /// # Errors
    /// If the operating system provides no random numbers.
    pub fn random() -> Result<Self, getrandom::Error> {
        getrandom::u64().map(Self)
    }

    pub const fn from_bits(bits: u64) -> Self {
        Self(bits)
    }
}

impl fmt::Debug for BootId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "BootId({self})")
    }
}

impl FromStr for BootId {
    type Err = NotABootId;

    fn from_str(text: &str) -> Result<Self, NotABootId> {
        // Only one format is valid, so that a node has one name. The integer parser would also accept a sign.
        let spelt = text.len() == DIGITS && text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
        if spelt { u64::from_str_radix(text, 16).map(Self).map_err(|_| NotABootId) } else { Err(NotABootId) }
    }
}

/// The text is not a boot id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("a boot id must be 16 lower-case hexadecimal digits")]
pub struct NotABootId;

#[cfg(test)]
mod tests {
    use super::BootId;

    #[test]
    fn a_boot_id_is_equal_after_formatting_and_parsing_and_has_one_format() {
        for bits in [0, 1, 0xfedc_ba98_7654_3210, u64::MAX] {
            let id = BootId::from_bits(bits);
            assert_eq!(id.to_string().parse(), Ok(id));
        }
        for text in ["", "1", "000000000000000g", "FEDCBA9876543210", "+00000000000000f", "00000000000000001"] {
            assert!(text.parse::<BootId>().is_err(), "{text:?}");
        }
    }
}

//! Ids of actors (128 random bits) and hashes (256 bits), both hexadecimal as text.

use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::{fmt, str::FromStr};

const DIGITS: &[u8; 16] = b"0123456789abcdef";

/// The error for a text that is not hexadecimal of the right length.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("expected {expected} hexadecimal digits")]
pub struct InvalidHex {
    /// The expected number of digits.
    pub expected: usize,
}

fn parse<const N: usize>(text: &str) -> Result<[u8; N], InvalidHex> {
    let digits = text.as_bytes();
    let mut bytes = [0; N];
    if digits.len() != 2 * N {
        return Err(InvalidHex { expected: 2 * N });
    }
    for (byte, &[high, low]) in bytes.iter_mut().zip(digits.as_chunks().0) {
        let (Some(high), Some(low)) = (digit_value(high), digit_value(low)) else {
            return Err(InvalidHex { expected: 2 * N });
        };
        *byte = high << 4 | low;
    }
    Ok(bytes)
}

/// Returns the value of a hexadecimal digit. A table is faster than a `match`, whose branches a hash makes unpredictable.
fn digit_value(digit: u8) -> Option<u8> {
    const VALUES: [Option<u8>; 256] = {
        let mut values = [None; 256];
        let mut value = 0;
        while value < 16 {
            let digit = DIGITS[value as usize];
            values[digit as usize] = Some(value);
            values[digit.to_ascii_uppercase() as usize] = Some(value);
            value += 1;
        }
        values
    };
    VALUES[usize::from(digit)]
}

/// Passes the hexadecimal digits of at most 32 bytes to `then`, without allocating: a book's state has a dozen of them.
fn shown<T>(bytes: &[u8], then: impl FnOnce(&str) -> T) -> T {
    let mut text = [0; 64];
    for (pair, byte) in text.as_chunks_mut().0.iter_mut().zip(bytes) {
        *pair = [DIGITS[usize::from(byte >> 4)], DIGITS[usize::from(byte & 15)]];
    }
    then(str::from_utf8(&text[..2 * bytes.len()]).expect("digits are a text"))
}

/// Deserialises `N` bytes from hexadecimal digits.
struct Digits<const N: usize>;

impl<const N: usize> Visitor<'_> for Digits<N> {
    type Value = [u8; N];

    fn expecting(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "{} hexadecimal digits", 2 * N)
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<[u8; N], E> {
        parse(text).map_err(E::custom)
    }
}

macro_rules! hex_text {
    ($name:ident) => {
        impl fmt::Display for $name {
            fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
                shown(&self.0, |text| to.write_str(text))
            }
        }
        impl fmt::Debug for $name {
            fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
                // The first digits distinguish two ids in a trace, and keep the trace readable.
                shown(&self.0[..4], |text| to.write_str(text))
            }
        }
        impl FromStr for $name {
            type Err = InvalidHex;
            fn from_str(text: &str) -> Result<Self, InvalidHex> {
                parse(text).map(Self)
            }
        }
        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
                shown(&self.0, |text| to.serialize_str(text))
            }
        }
        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
                from.deserialize_str(Digits).map(Self)
            }
        }
    };
}

/// The id of one incarnation of a replica's data: 128 random bits.
///
/// Ids are compared to break ties (the larger actor gives way), so their order must be the same everywhere.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ActorId([u8; 16]);

hex_text!(ActorId);

impl ActorId {
    /// The id with these bits. A new id needs random ones.
    pub const fn from_bits(bits: u128) -> Self {
        Self(bits.to_be_bytes())
    }

    /// The bits, most significant byte first.
    pub const fn bytes(&self) -> &[u8; 16] {
        &self.0
    }
}

/// The BLAKE3 hash of an actor's journal up to some entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Hash([u8; 32]);

hex_text!(Hash);

impl Hash {
    pub(crate) const fn from_bytes(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    pub const fn bytes(&self) -> &[u8; 32] {
        &self.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_actor_reads_back_what_it_shows() {
        let actor = ActorId::from_bits(0x0123_4567_89ab_cdef_0011_2233_4455_6677);
        assert_eq!(actor.to_string(), "0123456789abcdef0011223344556677");
        assert_eq!(actor.to_string().parse(), Ok(actor));
    }

    #[test]
    fn anything_but_the_right_number_of_hexadecimal_digits_is_refused() {
        let too_long = "0".repeat(33);
        for text in ["", "12", "é".repeat(16).as_str(), "zz23456789abcdef0011223344556677", too_long.as_str()] {
            assert_eq!(text.parse::<ActorId>(), Err(InvalidHex { expected: 32 }), "{text:?}");
        }
    }
}

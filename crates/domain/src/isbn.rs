//! ISBNs: the number that a publisher gives to one edition of a book. The shop's own id of a book is an `ItemId`.
//!
//! Source: ISBN Users' Manual, 7th edition; the check digits are those of its appendix 1.

use crate::characters::{is_invisible, to_half_width};
use crate::message::ValueError;
use derive_more::Display;
use serde::{Deserialize, Serialize};
use std::str::FromStr;

/// An ISBN of 13 digits with a correct check digit.
///
/// Read from 10 or 13 digits, with or without hyphens or blanks; always written as 13 digits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Display)]
#[serde(try_from = "String", into = "String")]
pub struct Isbn(u64);

impl Isbn {
    /// Returns the ISBN that begins with these twelve digits.
    ///
    /// # Errors
    /// If no ISBN begins with them.
    pub fn of_body(twelve: u64) -> Result<Self, ValueError> {
        // The prefix 979-0 is for printed music (ISMN).
        match twelve {
            978_000_000_000..=978_999_999_999 | 979_100_000_000..=979_999_999_999 => {
                Ok(Self(twelve * 10 + check_digit(twelve)))
            }
            _ => Err(ValueError::Isbn),
        }
    }

    /// The ISBN as a number of 13 digits.
    pub const fn number(self) -> u64 {
        self.0
    }
}

/// Returns the number in a pasted text such as `ISBN-10: 0-14-143951-3 (pbk)`, without the label, the remark, and the invisible
/// marks that web pages put around it. The result need not be an ISBN.
pub(crate) fn without_remarks(pasted: &str) -> String {
    const REMARKS: [&str; 6] = ["(", "[", "pbk", "hbk", "paperback", "hardback"];
    let is_shown = |letter: &char| letter.is_whitespace() || !is_invisible(*letter);
    let text = pasted.chars().filter(is_shown).map(to_half_width).collect::<String>().to_ascii_lowercase();
    let end = REMARKS.into_iter().filter_map(|remark| text.find(remark)).min().unwrap_or(text.len());
    let text = text[..end].trim();
    let number = text.strip_prefix("isbn").map_or(text, |rest| {
        // `-10` is only a part of the label if no digits follow.
        let after_kind = |kind| rest.strip_prefix(kind).filter(|rest| rest.starts_with([':', ' ']));
        ["-10", "-13", "10", "13"].into_iter().find_map(after_kind).unwrap_or(rest)
    });
    number.trim_matches(|letter: char| letter.is_whitespace() || matches!(letter, ':' | '-' | '.' | ',')).to_owned()
}

/// Computes the 13th digit. It makes the weighted sum of all digits a multiple of ten; every second digit has weight 3.
fn check_digit(twelve: u64) -> u64 {
    let mut rest = twelve;
    let mut sum = 0;
    while rest > 0 {
        sum += rest % 10 * 3 + rest / 10 % 10;
        rest /= 100;
    }
    (10 - sum % 10) % 10
}

/// Whether ten digits, the last of which may be 10, have the check digit of an ISBN-10.
fn has_isbn10_check_digit(digits: &[u64]) -> bool {
    let weighted = digits.iter().rev().zip(1_u64..).map(|(digit, weight)| digit * weight);
    weighted.sum::<u64>().is_multiple_of(11)
}

fn number(digits: &[u64]) -> u64 {
    digits.iter().fold(0, |number, digit| number * 10 + digit)
}

impl FromStr for Isbn {
    type Err = ValueError;

    fn from_str(text: &str) -> Result<Self, ValueError> {
        let mut digits = [0; 13];
        let mut count = 0;
        for letter in text.trim().chars() {
            let digit = match letter {
                '0'..='9' => letter.to_digit(10).map(u64::from),
                'x' | 'X' if count == 9 => Some(10),
                // The hyphens, dashes and blanks that word processors write.
                '-' | ' ' | '\u{a0}' | '\u{2009}' | '\u{202f}' | '\u{2010}'..='\u{2013}' | '\u{2212}' => continue,
                _ => None,
            };
            let (Some(digit), Some(place)) = (digit, digits.get_mut(count)) else { return Err(ValueError::Isbn) };
            *place = digit;
            count += 1;
        }
        match &digits[..count] {
            ten @ [nine @ .., _] if ten.len() == 10 => {
                if !has_isbn10_check_digit(ten) {
                    return Err(ValueError::CheckDigit);
                }
                Self::of_body(978_000_000_000 + number(nine))
            }
            // `X`, which stands for 10, is only valid at the end of an ISBN-10.
            thirteen @ [twelve @ .., last] if thirteen.len() == 13 && !thirteen.contains(&10) => {
                let isbn = Self::of_body(number(twelve))?;
                if isbn.0 % 10 == *last { Ok(isbn) } else { Err(ValueError::CheckDigit) }
            }
            _ => Err(ValueError::Isbn),
        }
    }
}

impl TryFrom<String> for Isbn {
    type Error = ValueError;
    fn try_from(text: String) -> Result<Self, ValueError> {
        text.parse()
    }
}

impl From<Isbn> for String {
    fn from(isbn: Isbn) -> Self {
        isbn.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn ten_digits_hyphens_and_blanks_are_read_and_thirteen_digits_are_shown() {
        for text in ["9780306406157", "978-0-306-40615-7", " 978 0 306 40615 7 ", "0-306-40615-2", "0306406152"] {
            assert_eq!(text.parse::<Isbn>().expect(text).to_string(), "9780306406157", "{text}");
        }
        for text in ["080442957X", "0-8044-2957-x", "978\u{2011}0804429573"] {
            assert_eq!(text.parse::<Isbn>().expect(text).to_string(), "9780804429573", "{text}");
        }
        assert_eq!("9791034304776".parse::<Isbn>().expect("a French one").number(), 9_791_034_304_776);
    }

    #[test]
    fn a_wrong_check_digit_has_its_own_error() {
        for text in ["9780306406158", "0306406153", "0804429579", "9790000000001"] {
            let _ = text.parse::<Isbn>().expect_err(text);
        }
        assert_eq!("9780306406158".parse::<Isbn>(), Err(ValueError::CheckDigit));
        for text in ["", "X", "978030640615", "97803064061577", "4006381333931", "9790260000438", "97803064061X7"] {
            assert_eq!(text.parse::<Isbn>(), Err(ValueError::Isbn), "{text}");
        }
        assert_eq!("978030640615７".parse::<Isbn>(), Err(ValueError::Isbn));
        assert_eq!("080442957X000".parse::<Isbn>(), Err(ValueError::Isbn));
    }

    proptest! {
        #[test]
        fn every_isbn_is_read_as_it_was_written_and_every_changed_digit_is_detected(
            body in 978_000_000_000_u64..979_000_000_000, place in 0_usize..13, other in 0_u8..10,
        ) {
            let isbn = Isbn::of_body(body).expect("within the range");
            let text = isbn.to_string();
            prop_assert_eq!(text.parse(), Ok(isbn));
            let mut changed = text.clone().into_bytes();
            changed[place] = b'0' + other;
            let changed = String::from_utf8(changed).expect("digits");
            prop_assert_eq!(changed.parse::<Isbn>().is_ok(), changed == text);
        }

        #[test]
        fn no_text_makes_reading_an_isbn_panic(text in "\\PC{0,20}") {
            if let Ok(isbn) = text.parse::<Isbn>() {
                prop_assert_eq!(isbn.to_string().len(), 13);
            }
        }
    }
}

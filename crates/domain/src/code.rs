//! Reads what a scanner or a person has typed to name a book, and lists the numbers under which the shop may have it.
//!
//! Scanners send one barcode in several forms: with zeros before it, with the small barcode beside it (5 digits for a price,
//! 2 for an issue), and after the name of its kind.

use crate::{Isbn, ItemId};
use std::fmt;

/// Digits of the shortest barcode on goods, EAN-8. A shorter number may be a title, such as "1984".
const MIN_BARCODE_DIGITS: usize = 8;
/// What the row of digits types if scanner and computer differ: in French, Belgian, Czech, Slovak and Lithuanian layouts, and
/// with Shift in English and German ones.
const DIGIT_ROWS: [&str; 7] =
    ["&é\"'(-è_çà", "&é\"'(§è!çà", "+ěščřžýáíé", "+ľščťžýáíé", "ąčęėįšųū90", "!@\"#£$%^&*()", "!\"§$%&/()="];

/// What comes before the id of a book in a [`label_code`]. No shop's own numbers are likely to begin like this.
const LABEL_PREFIX: &str = "BKND";

/// The code on the label of a book whose own number is too long for a barcode, or that has no number.
pub fn label_code(item: ItemId) -> String {
    format!("{LABEL_PREFIX}{item}")
}

/// A scanned or typed code. It is displayed as its ISBN, if it has one. Other codes keep their add-on, which may name an issue.
#[derive(Clone, Copy, Debug)]
pub struct Code<'a>(&'a str);

/// A way to look a book up.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lookup {
    Isbn(Isbn),
    /// The shop's own number.
    Sku(String),
    /// The same in any case of its ASCII letters, if only one book has it.
    SkuInAnyCase(String),
    /// The id in a [`label_code`].
    Id(ItemId),
}

impl<'a> Code<'a> {
    pub fn read(typed: &'a str) -> Self {
        Self(typed.trim())
    }

    /// The text without what the scanner has added.
    pub fn text(self) -> &'a str {
        without_symbology(self.0)
    }

    pub fn isbn(self) -> Option<Isbn> {
        let of_barcode =
            || Some(self.barcode()?.0.trim_start_matches('0')).filter(|digits| digits.len() == 13)?.parse().ok();
        self.text().parse().ok().or_else(of_barcode).or_else(|| self.without_remarks().parse().ok())
    }

    /// The text without what is often pasted with an ISBN: the word "ISBN", a remark such as "(pbk)", and invisible marks.
    pub fn without_remarks(self) -> String {
        crate::isbn::without_remarks(self.text())
    }

    /// Whether it is an ISBN or another barcode, and not words or an item number with letters.
    pub fn is_number(self) -> bool {
        self.barcode().is_some() || self.isbn().is_some()
    }

    /// Whether it is the valid barcode of something other than a book.
    pub fn is_other_barcode(self) -> bool {
        let text = self.text();
        let is_mistyped_isbn = text.len() != 13 && text.starts_with("97");
        matches!(text.len(), 8 | 12..=14)
            && is_digits(text)
            && has_check_digit(text)
            && self.isbn().is_none()
            && !is_mistyped_isbn
    }

    /// Whether it looks like an ISBN, but has a wrong check digit.
    pub fn is_misread_isbn(self) -> bool {
        let has_prefix =
            |digits: &str| digits.starts_with("978") || digits.starts_with("979") && !digits.starts_with("9790");
        self.isbn().is_none() && self.barcode().is_some_and(|(main, _)| main.len() == 13 && has_prefix(&main))
    }

    /// Whether it is a barcode from a scanner with another keyboard layout than the computer.
    pub fn has_other_layout(self) -> bool {
        let is_from = |row: &&str| self.0.chars().all(|letter| row.contains(letter));
        // A German layout has `ß` where an English one has the hyphen.
        let has_wrong_hyphen = self.0.contains('ß')
            && self.0.ends_with(|letter: char| letter.is_ascii_digit())
            && self.0.chars().all(|letter| matches!(letter, 'A'..='Z' | '0'..='9' | 'ß'));
        has_wrong_hyphen
            || self.0.chars().count() >= MIN_BARCODE_DIGITS && !is_digits(self.0) && DIGIT_ROWS.iter().any(is_from)
    }

    /// The other lengths in which scanners send the same barcode.
    pub fn other_forms(self) -> Vec<String> {
        let text = self.text();
        if is_digits(text) && text.len() >= 12 && has_check_digit(text) {
            with_zeros(text).skip(1).collect()
        } else {
            Vec::new()
        }
    }

    /// The ways to find its book. The first one that finds any counts, so an exact match wins.
    pub fn lookups(self) -> Vec<Lookup> {
        let text = self.text();
        let isbn = self.isbn();
        let (main, add_on) = self.barcode().unwrap_or_default();
        let mut lookups = Vec::from_iter(isbn.filter(|isbn| isbn.to_string() == text).map(Lookup::Isbn));
        lookups.extend([self.0, text].map(|sku| Lookup::Sku(sku.into())));
        if !add_on.is_empty() {
            lookups.extend(with_zeros(&main).map(|main| Lookup::Sku(main + &add_on)));
        }
        lookups.extend(isbn.map(Lookup::Isbn));
        if main.is_empty() {
            lookups.extend([text.to_uppercase(), text.to_lowercase()].map(Lookup::SkuInAnyCase));
        } else {
            lookups.extend(with_zeros(&main).map(Lookup::Sku));
        }
        lookups.extend(text.to_uppercase().strip_prefix(LABEL_PREFIX).and_then(|id| id.parse().ok()).map(Lookup::Id));
        lookups.dedup();
        lookups
    }

    /// The digits of the main barcode, and those of the small one.
    fn barcode(self) -> Option<(String, String)> {
        let mut main = self.text().replace([' ', '-'], "");
        if main.len() < MIN_BARCODE_DIGITS || !is_digits(&main) {
            return None;
        }
        let length = match main.len() {
            15 | 18 => 13,
            17 => 12,
            14 if has_check_digit(&main[..12]) && !(main.starts_with('0') && has_check_digit(&main)) => 12,
            16 | 19 if main.starts_with('0') && has_check_digit(&main[..14]) => 14,
            length => length,
        };
        let add_on = main.split_off(length);
        Some((main, add_on))
    }
}

impl fmt::Display for Code<'_> {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.isbn() {
            Some(isbn) => isbn.fmt(to),
            None => self.text().fmt(to),
        }
    }
}

/// A barcode as it is, and then in each length that leading zeros can give it.
fn with_zeros(digits: &str) -> impl Iterator<Item = String> {
    const LENGTHS: [usize; 4] = [8, 12, 13, 14];
    let significant = digits.trim_start_matches('0');
    let others = LENGTHS
        .into_iter()
        .filter(|length| LENGTHS.contains(&digits.len()) && *length != digits.len() && *length >= significant.len());
    std::iter::once(digits.len()).chain(others).map(move |length| format!("{significant:0>length$}"))
}

pub(crate) fn is_digits(text: &str) -> bool {
    text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether ASCII digits end with the check digit of GS1.
pub(crate) fn has_check_digit(digits: &str) -> bool {
    let weighted =
        digits.bytes().rev().zip([1, 3].into_iter().cycle()).map(|(digit, weight)| u32::from(digit - b'0') * weight);
    weighted.sum::<u32>().is_multiple_of(10)
}

/// Removes the name of the kind of barcode, such as `]E0`, which a scanner can be set to send first.
pub(crate) fn without_symbology(text: &str) -> &str {
    match text.as_bytes() {
        [b']', kind, variant, ..] if kind.is_ascii_alphabetic() && variant.is_ascii_alphanumeric() => &text[3..],
        _ => text,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_form_of_an_isbn_is_read() {
        for scan in [
            "9780306406157",
            "0-306-40615-2",
            "978030640615751299",
            "9780306406157 05",
            "09780306406157",
            "]E0978030640615751299\r",
        ] {
            assert_eq!(Code::read(scan).isbn().map(Isbn::number), Some(9_780_306_406_157), "{scan}");
        }
        assert_eq!(Code::read("19780306406154").isbn(), None, "a carton is no copy");
        assert!(Code::read("9780306406158").is_misread_isbn());
        assert!(!Code::read("9790260000438").is_misread_isbn());
    }

    #[test]
    fn a_barcode_is_looked_up_with_its_add_on_first() {
        let skus = [
            "75960608793800111",
            "075960608793800111",
            "0075960608793800111",
            "759606087938",
            "0759606087938",
            "00759606087938",
        ];
        assert_eq!(Code::read(skus[0]).lookups(), skus.map(|sku| Lookup::Sku(sku.into())));
    }

    #[test]
    fn other_keyboard_layouts_are_recognised() {
        let scans = ["çè_à\"à-'à-&(è", "íýáéšéžčéž+řý", "(&*)#)^$)^!%&", "90009000", "été à Paris", "ZYß12"];
        assert_eq!(scans.map(|scan| Code::read(scan).has_other_layout()), [true, true, true, false, false, true]);
    }

    #[test]
    fn a_pasted_isbn_may_have_a_label_a_remark_and_invisible_marks() {
        for pasted in ["\u{200e} 978-0-14-14\u{ad}3951-8", "ISBN-10: 0-14-143951-3 (pbk.)", "9780141439518 hardback"] {
            assert_eq!(Code::read(pasted).to_string(), "9780141439518", "{pasted}");
        }
        assert_eq!(Code::read("9780141439518-U2").isbn(), None);
    }
}

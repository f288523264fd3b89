//! The search for orders. Pure.
//!
//! The data of customers are encrypted, so order replicas find them by *terms*: keyed hashes of the beginnings of their words,
//! of their e-mail address, and of the endings of their phone number. Frontends compute the terms of customers and of queries.

pub mod words;

use domain::code::Code;
use domain::customer::CustomerId;
use domain::{ItemId, OrderNumber};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use words::{fold, query_words, text_words};

/// The start of a search for the orders from one network. Its code follows.
pub const SENDER_PREFIX: &str = "sender:";
/// Maximum terms of a customer.
const MAX_TERMS: usize = 1_000;
/// Maximum characters of a query that count.
const MAX_QUERY_CHARS: usize = 200;
/// Minimum digits by which a phone number is found.
const MIN_DIGITS: usize = 4;
const MAX_EXTENSION_DIGITS: usize = 4;
/// Digits of a national phone number in most countries, without the prefix for long distances.
const NATIONAL_DIGITS: usize = 10;

/// A keyed hash by which a customer is found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Term(pub i64);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CustomerTerms {
    /// The id of the customer's data.
    pub id: CustomerId,
    /// The terms; none if the data can't be read.
    pub terms: BTreeSet<Term>,
}

/// What a search finds: the orders that match any of the fields, in the sequence of the fields.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Search {
    /// The number of an invoice, a credit note, a parcel or an online payment.
    pub document: Option<String>,
    pub number: Option<OrderNumber>,
    /// Customers who have all terms of one of these sets.
    pub customers: Vec<BTreeSet<Term>>,
    /// Books that were sold under a title with these words, or with this ISBN.
    pub title_words: Vec<String>,
    pub books: Vec<ItemId>,
    /// An order that is left out.
    pub except: Option<OrderNumber>,
}

/// The key to the terms of a shop.
pub struct SearchKey([u8; 32]);

impl SearchKey {
    /// The key of the shop with this secret.
    pub fn new(secret: &str) -> Self {
        Self(blake3::derive_key("bookend frontend customer search v1", secret.as_bytes()))
    }

    /// Returns the terms of a customer. An empty text stands for a missing address or number.
    pub fn customer_terms(&self, names: &[&str], email: &str, phone: &str) -> BTreeSet<Term> {
        let mut terms = Vec::new();
        terms.extend((!email.is_empty()).then(|| self.email_term(email)));
        // A hyphen may set an extension apart, or only a group of digits.
        let before_hyphen =
            phone.rsplit_once('-').filter(|(_, end)| end.trim().len() <= MAX_EXTENSION_DIGITS).map(|(start, _)| start);
        let numbers: BTreeSet<&str> = [phone, without_extension(phone)].into_iter().chain(before_hyphen).collect();
        for phone in numbers {
            let digits = significant_digits(phone);
            terms.extend((digits.len() >= MIN_DIGITS).then(|| self.term("phone", &digits)));
            let endings = (MIN_DIGITS..=digits.len()).map(|length| &digits[digits.len() - length..]);
            terms.extend(endings.map(|ending| self.term("ending", ending)));
        }
        for word in names.iter().copied().chain([email]).flat_map(text_words) {
            let ends = word.char_indices().map(|(start, letter)| start + letter.len_utf8());
            terms.extend(ends.map(|end| self.term("word", &word[..end])));
        }
        terms.into_iter().take(MAX_TERMS).collect()
    }

    /// Returns the search for what staff have typed.
    pub fn search(&self, text: &str) -> Search {
        let text: String = text.trim().chars().take(MAX_QUERY_CHARS).collect();
        if let Some(number) = text.strip_prefix('#').and_then(|number| number.parse().ok()) {
            return Search { number: Some(number), ..Search::default() };
        }
        if let Some(code) = text.strip_prefix(SENDER_PREFIX) {
            return Search { customers: vec![BTreeSet::from([self.sender_term(code)])], ..Search::default() };
        }
        if let Some(email) = email_in(&text) {
            return self.search_by_email(email);
        }
        let words = query_words(&text);
        let mut customers: Vec<_> =
            self.phone_terms(without_extension(&text)).into_iter().map(|term| BTreeSet::from([term])).collect();
        let main_line =
            text.rsplit_once('-').filter(|(_, end)| end.len() < MAX_EXTENSION_DIGITS).map(|(start, _)| start);
        customers.extend(
            main_line.into_iter().flat_map(|number| self.phone_terms(number)).map(|term| BTreeSet::from([term])),
        );
        customers.extend((!words.is_empty()).then(|| words.iter().map(|word| self.term("word", word)).collect()));
        Search {
            number: text.parse().ok(),
            customers,
            title_words: Code::read(&text).isbn().map_or(words, |isbn| vec![isbn.to_string()]),
            document: Some(text),
            ..Search::default()
        }
    }

    /// Returns the search for the customers with exactly this address.
    pub fn search_by_email(&self, email: &str) -> Search {
        Search { customers: vec![BTreeSet::from([self.email_term(email)])], ..Search::default() }
    }

    /// Returns the term of the customers who have ordered from the network with this code.
    pub fn sender_term(&self, code: &str) -> Term {
        self.term("sender", code)
    }

    fn email_term(&self, email: &str) -> Term {
        self.term("email", &email.to_lowercase())
    }

    /// The terms that a typed phone number may have. The customer may have left out the code of the country.
    fn phone_terms(&self, text: &str) -> Vec<Term> {
        let digits = significant_digits(text);
        if digits.len() < MIN_DIGITS || text.chars().any(char::is_alphabetic) {
            return Vec::new();
        }
        let mut terms = vec![self.term("ending", &digits)];
        if text.contains('+')
            || text.starts_with("00")
            || !text.starts_with(['0', '(']) && digits.len() > NATIONAL_DIGITS
        {
            terms.extend((1..=3).map(|code| self.term("phone", digits[code..].trim_start_matches('0'))));
        }
        // Not every country's prefix for long distances is a zero.
        if digits.len() > NATIONAL_DIGITS {
            terms.push(self.term("ending", &digits[digits.len() - NATIONAL_DIGITS..]));
        }
        terms
    }

    fn term(&self, kind: &str, text: &str) -> Term {
        let hash = blake3::keyed_hash(&self.0, format!("{kind}:{text}").as_bytes());
        Term(hash.as_bytes().first_chunk().copied().map_or(0, i64::from_be_bytes))
    }
}

/// Returns the digits of a phone number without the zeros that depend on where the caller is.
fn significant_digits(phone: &str) -> String {
    // Arabic and Persian keyboards have digits of their own.
    let ascii = |letter: char| match letter {
        '0'..='9' => Some(letter),
        '\u{660}'..='\u{669}' | '\u{6f0}'..='\u{6f9}' => char::from_digit(u32::from(letter) % 16, 10),
        _ => None,
    };
    fold(phone).replace("(0)", "").chars().filter_map(ascii).skip_while(|digit| *digit == '0').collect()
}

/// Returns a phone number without an extension such as `ext. 12`, `x12` or `#12`.
fn without_extension(phone: &str) -> &str {
    let is_mark = |letter: char| letter.is_alphabetic() || matches!(letter, '#' | ',' | ';');
    let mut starts = phone.match_indices(is_mark).map(|(position, _)| &phone[..position]);
    // Fewer digits before a word are rather a postal code.
    starts.find(|start| significant_digits(start).len() > MIN_DIGITS + 1).unwrap_or(phone)
}

/// Returns the e-mail address in a text such as `Ann Lee <ann@example.org>`.
fn email_in(text: &str) -> Option<&str> {
    let mut parts = text.rsplit(|letter: char| letter.is_whitespace() || "<>()[],;:\"".contains(letter));
    let is_address =
        |part: &&str| part.split_once('@').is_some_and(|(name, domain)| !name.is_empty() && domain.contains('.'));
    parts.find(is_address).map(|address| address.trim_matches(['\'', '.']))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn finds(name: &str, phone: &str, query: &str) -> bool {
        let key = SearchKey::new("secret");
        let terms = key.customer_terms(&[name], "Post.Box@example.org", phone);
        key.search(query).customers.iter().any(|all| all.is_subset(&terms))
    }

    #[test]
    fn a_name_is_found_by_the_beginnings_of_its_words_in_any_spelling() {
        let cases: [(&str, &[&str]); 10] = [
            ("Jürgen Müller-Weiß", &["muller", "MUELLER juerg", "weiss, J.", "Mu\u{308}ll", "müllerweiß"]),
            ("Juergen Mueller", &["Müller", "jurgen", "mue"]),
            ("Seán O'Brien", &["obrien", "o’brien", "brien sean"]),
            ("Łukasz Ångström Søe", &["lukasz", "aangstroem", "soe"]),
            ("İpek Yılmaz", &["ipek YILMAZ"]),
            ("Οδυσσέας Иванов", &["ΟΔΥΣΣΕΑΣ", "иван"]),
            ("山田 太郎", &["山田太郎", "太郎 山田", "田", "郎"]),
            ("김민수", &["민수", "김"]),
            ("สมชายใจดี", &["ใจดี"]),
            ("Wolfeschlegelsteinhausen", &["Wolfeschlegelsteinhausen"]),
        ];
        for (name, queries) in cases {
            for query in queries {
                assert!(finds(name, "", query), "{name}: {query}");
            }
        }
        for other in ["", "?", "miller", "ller", "jürgen meier", "山本"] {
            assert!(!finds("Jürgen Müller 山田", "", other), "{other}");
        }
    }

    #[test]
    fn a_whole_address_finds_only_itself() {
        for query in ["post.box@EXAMPLE.org", "post.box@", "box", "@example.org"] {
            assert!(finds("Ann", "", query), "{query}");
        }
        assert!(!finds("Ann", "", "post@example.org"));
    }

    #[test]
    fn a_phone_number_is_found_in_any_format() {
        let formats = ["030 1234567", "(030) 123 45-67", "+49 30 1234567", "0049 (0)30/1234567", "٠٣٠١٢٣٤٥٦٧"];
        for phone in formats {
            for query in formats.into_iter().chain(["4567", "49301234567"]) {
                assert!(finds("Ann", phone, query), "{phone}: {query}");
            }
            for other in ["0171 1234567", "+49 171 1234567", "567"] {
                assert!(!finds("Ann", phone, other), "{phone}: {other}");
            }
        }
        assert!(finds("Ann", "8 912 345-67-89", "+7 912 3456789"));
    }

    #[test]
    fn numbers_are_read_as_people_type_them() {
        let key = SearchKey::new("secret");
        for query in ["B1", "#B1", " b1 ", "27", "#27"] {
            assert_eq!(key.search(query).number, Some(OrderNumber(27)), "{query}");
        }
        assert_eq!(key.search("0-306-40615-2").title_words, ["9780306406157"]);
    }

    #[test]
    fn another_shop_has_other_terms() {
        let terms = |secret| SearchKey::new(secret).customer_terms(&["Ann"], "", "");
        assert!(terms("one").is_disjoint(&terms("other")));
    }
}

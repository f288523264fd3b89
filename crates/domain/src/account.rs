//! Accounts: e-mail addresses, passwords and credentials, with their limits. The frontend stores and compares passwords.

use crate::NotValid;
use serde::{Deserialize, Serialize};
use std::fmt;
use std::str::FromStr;

/// An e-mail address as typed, without surrounding blanks and with a lower-case domain. Two different values can still be the
/// same address.
///
/// Valid are 3 to 254 characters with one `@` inside, without blanks and control characters. This does not check whether the
/// address can receive mail.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct Email(String);

impl Email {
    /// Maximum characters, surrounding blanks included.
    pub const MAX: usize = 254;

    pub fn as_str(&self) -> &str {
        &self.0
    }
}

/// Addresses must not appear in logs.
impl fmt::Debug for Email {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("Email(…)")
    }
}

/// Whether a character can be in an address: control characters, blanks and `@` can't.
const fn is_part_of_address(letter: char) -> bool {
    !matches!(letter, '\0'..=' ' | '\x7f'..='\u{a0}' | '@')
}

impl FromStr for Email {
    type Err = NotValid;
    fn from_str(text: &str) -> Result<Self, NotValid> {
        let wrong = NotValid(
            "an email address must have a name, one @ and a domain, with no spaces and at most 254 characters",
        );
        if text.chars().count() > Self::MAX {
            return Err(wrong);
        }
        let trimmed = text.trim_matches([' ', '\t', '\r', '\n']);
        let (name, domain) = trimmed.split_once('@').ok_or(wrong.clone())?;
        let fits = |part: &str| !part.is_empty() && part.chars().all(is_part_of_address);
        if fits(name) && fits(domain) {
            Ok(Self(format!("{name}@{}", domain.to_ascii_lowercase())))
        } else {
            Err(wrong)
        }
    }
}

impl TryFrom<String> for Email {
    type Error = NotValid;
    fn try_from(text: String) -> Result<Self, NotValid> {
        text.parse()
    }
}

impl From<Email> for String {
    fn from(email: Email) -> Self {
        email.0
    }
}

/// A password as typed: 8 to 200 characters, so at most 800 bytes.
///
/// It is never written: it has no `Display`, and its `Debug` hides it.
#[derive(Clone, Deserialize)]
#[serde(try_from = "String")]
pub struct Password(String);

impl Password {
    /// Minimum characters.
    pub const MIN: usize = 8;
    /// Maximum characters.
    pub const MAX: usize = 200;

    /// The text, to be hashed.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Password {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str("Password(…)")
    }
}

impl TryFrom<String> for Password {
    type Error = NotValid;
    fn try_from(text: String) -> Result<Self, NotValid> {
        match text.chars().count() {
            Self::MIN..=Self::MAX => Ok(Self(text)),
            _ => Err(NotValid("a password must have 8 to 200 characters")),
        }
    }
}

/// Credentials, for signing up and signing in.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct Credentials {
    /// The e-mail address.
    pub email: Email,
    /// The password.
    pub password: Password,
}

/// A request to change the password.
#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(deny_unknown_fields)]
pub struct NewPassword {
    /// The current password; omitted if there is none yet.
    #[serde(default)]
    #[cfg_attr(feature = "openapi", schema(required = false))]
    pub old: Option<Password>,
    /// The new password.
    pub new: Password,
}

/// The current visitor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Visitor {
    /// Whether the visitor is signed in. Guests can buy, too.
    pub signed_in: bool,
    /// The e-mail address of the account; `null` for a guest.
    pub email: Option<Email>,
}

impl Visitor {
    pub const GUEST: Self = Self { signed_in: false, email: None };

    /// A visitor with an account.
    pub const fn member(email: Email) -> Self {
        Self { signed_in: true, email: Some(email) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_has_no_surrounding_blanks_and_a_lower_case_domain() {
        for (given, kept) in [
            ("ada@example.org", "ada@example.org"),
            (" Ada@Example.ORG\n", "Ada@example.org"),
            ("o'neil+books@x", "o'neil+books@x"),
            ("ä@bücher.example", "ä@bücher.example"),
        ] {
            assert_eq!(given.parse::<Email>().expect(given).as_str(), kept);
        }
    }

    #[test]
    fn invalid_addresses_are_refused() {
        let long = format!("{}@example.org", "x".repeat(Email::MAX));
        for wrong in
            ["", "ada", "@", "ada@", "@example.org", "a@b@c", "a b@c", "a@b\u{7f}c", "a\0@b", "a@b\u{a0}", &long]
        {
            assert!(wrong.parse::<Email>().is_err(), "{wrong:?}");
        }
    }

    #[test]
    fn a_password_has_8_to_200_characters_of_any_kind() {
        let of = |letter: &str, count| Password::try_from(letter.repeat(count)).is_ok();
        assert!(of("é", 8) && of("本", 200) && of(" ", 8));
        assert!(!of("é", 7) && !of("x", 201));
    }

    #[test]
    fn debug_output_contains_no_secrets() {
        let text = r#"{"email":"ada@example.org","password":"correct horse"}"#;
        let credentials: Credentials = serde_json::from_str(text).expect("credentials");
        let shown = format!("{credentials:?}");
        assert!(!shown.contains("ada") && !shown.contains("horse"), "{shown}");
    }
}

//! The settings that are secrets. They are stored encrypted, and no page, record or log has their texts.
//!
//! A form can't send back what the page did not show. So an empty field keeps a secret, and a box of its own removes it.

use super::{Setting, SettingTexts};
use crate::kind::Kind;

/// How a secret is stored.
pub(super) struct Secret {
    pub(super) setting: Setting,
    /// The item with the encrypted text.
    pub(super) item: &'static str,
    /// The context from which its key is derived.
    pub(super) context: &'static str,
    /// The setting that says who gets the secret. With another text there, the secret can't be decrypted.
    pub(super) recipient: Option<Setting>,
}

pub(super) const SECRETS: [Secret; 4] = [
    Secret {
        setting: Setting::SmtpPassword,
        item: "smtp_password_sealed",
        context: "bookend frontend mail password v1",
        recipient: Some(Setting::Smtp),
    },
    Secret {
        setting: Setting::StripeKey,
        item: "stripe_key_sealed",
        context: "bookend frontend stripe key v1",
        recipient: None,
    },
    Secret {
        setting: Setting::SquareToken,
        item: "square_token_sealed",
        context: "bookend frontend square token v1",
        recipient: None,
    },
    Secret {
        setting: Setting::Offsite,
        item: "offsite_sealed",
        context: "bookend frontend off-site copy v1",
        recipient: None,
    },
];

// A password without an entry would be stored and shown as plain text.
const _: () = {
    let mut index = 0;
    while index < Setting::ALL.len() {
        let setting = Setting::ALL[index];
        assert!(setting.is_secret() || !matches!(setting.kind(), Kind::Password), "a password is missing from SECRETS");
        index += 1;
    }
};

impl Secret {
    /// Returns the text of its recipient among all settings; empty if it has none.
    pub(super) fn recipient_in<'a>(&self, texts: &'a SettingTexts) -> &'a str {
        self.recipient.map_or("", |setting| texts[&setting].as_str())
    }
}

impl Setting {
    /// Whether its text is a secret, which no page shows.
    pub const fn is_secret(self) -> bool {
        let mut index = 0;
        while index < SECRETS.len() && SECRETS[index].setting as usize != self as usize {
            index += 1;
        }
        index < SECRETS.len()
    }
}

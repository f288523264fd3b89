//! The settings that earlier releases have stored.

use crate::SettingsStore;
use crate::cipher::SettingsCipher;
use crate::record::{self, TEXT};
use crate::secret::SECRETS;
use domain::address::AddressFormat;
use domain::customer::Country;
use records::{Contents, Edit};

impl SettingsStore {
    /// Encrypts the secrets that release 0.2 stored as plain text under their setting's name. Until then they are read like any
    /// other setting, unless an encrypted text exists.
    ///
    /// A replica that was away can bring one back at any time, so this follows each read that a quorum has confirmed. Without a
    /// quorum, a plain secret may be one that has been replaced.
    pub(crate) async fn encrypt_plain_secrets(&self, table: &Contents) {
        if SECRETS.iter().any(|secret| table.has(&TEXT, secret.setting.name()))
            && let Err(error) = self.change(|edit| encrypt(edit, &self.cipher)).await
        {
            tracing::warn!(%error, "a secret setting is not encrypted yet");
        }
    }
}

fn encrypt(edit: &mut Edit, cipher: &SettingsCipher) {
    let texts = record::texts(edit, cipher);
    for secret in &SECRETS {
        if edit.remove(&TEXT, secret.setting.name()).is_some() && !edit.has(&TEXT, secret.item) {
            record::write_secret(edit, cipher, secret, &texts);
        }
    }
}

/// Reads a word in a delivery rate that covers no postal code, but that earlier releases have saved. Refusing it would make all
/// settings unreadable.
pub(crate) fn saved_postal_code(country: Country, word: &str) -> Option<String> {
    let is_word = word.trim_end_matches('*').chars().all(|letter| letter.is_ascii_alphanumeric());
    let has_parts = AddressFormat::from_country(country).postal_code?.example.contains(' ');
    let was_saved = is_word && word.len() > 1 && (word.ends_with('*') || has_parts && word.len() <= 4);
    was_saved.then(|| word.to_uppercase())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Setting;

    #[test]
    fn a_plain_password_is_read_before_and_after_two_frontends_encrypt_it() {
        let cipher = SettingsCipher::new("secret");
        let password = |table: &Contents| record::texts(table, &cipher)[&Setting::SmtpPassword].clone();
        let mut one = Contents::default();
        one.edit_as(1, |edit| edit.put(&TEXT, "smtp_password", &"open sesame".into())).expect("room");
        assert_eq!(password(&one), "open sesame");
        let mut other = one.clone();
        one.edit_as(2, |edit| encrypt(edit, &cipher)).expect("room");
        other.edit_as(3, |edit| encrypt(edit, &cipher)).expect("room");
        one.merge(&other);
        assert_eq!(password(&one), "open sesame");
        assert!(!format!("{one:?}").contains("sesame"));
    }
}

//! The stored form of the settings: a long text for each setting. Secrets are encrypted.

use super::cipher::SettingsCipher;
use super::secret::{SECRETS, Secret};
use super::{Setting, SettingTexts};
use records::{Contents, Edit, Kind};

pub(super) const TEXT: Kind<String> = Kind::long_text("");

pub(super) fn texts(table: &Contents, cipher: &SettingsCipher) -> SettingTexts {
    let mut texts: SettingTexts = Setting::ALL.map(|setting| (setting, plain_text(table, setting))).into();
    for secret in &SECRETS {
        if let Some(sealed) = table.get(&TEXT, secret.item) {
            let text = cipher.open(secret.setting, secret.recipient_in(&texts), &sealed);
            texts.insert(secret.setting, text.unwrap_or_default());
        }
    }
    texts
}

pub(super) fn plain_text(table: &Contents, setting: Setting) -> String {
    table.get(&TEXT, setting.name()).unwrap_or_default()
}

/// Writes the settings that differ from the stored ones. `new` has every setting.
pub(super) fn write(edit: &mut Edit, cipher: &SettingsCipher, new: &SettingTexts) {
    let old = texts(edit, cipher);
    let differs = |setting: &Setting| old[setting] != new[setting];
    for setting in Setting::ALL.into_iter().filter(differs).filter(|setting| !setting.is_secret()) {
        edit.put(&TEXT, setting.name(), &new[&setting]);
    }
    for secret in &SECRETS {
        if differs(&secret.setting) || secret.recipient.as_ref().is_some_and(differs) {
            write_secret(edit, cipher, secret, new);
        }
    }
}

pub(super) fn write_secret(edit: &mut Edit, cipher: &SettingsCipher, secret: &Secret, texts: &SettingTexts) {
    edit.put(&TEXT, secret.item, &cipher.seal(secret.setting, secret.recipient_in(texts), &texts[&secret.setting]));
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cipher() -> SettingsCipher {
        SettingsCipher::new("secret")
    }

    fn save(table: &mut Contents, process: u64, changes: &[(Setting, &str)]) {
        let mut new = texts(table, &cipher());
        new.extend(changes.iter().map(|(setting, text)| (*setting, (*text).to_owned())));
        table.edit_as(process, |edit| write(edit, &cipher(), &new)).expect("room");
    }

    fn store(table: &mut Contents, item: &str, text: &str) {
        table.edit_as(1, |edit| edit.put(&TEXT, item, &text.into())).expect("room");
    }

    fn read(table: &Contents, setting: Setting) -> String {
        texts(table, &cipher())[&setting].clone()
    }

    #[test]
    #[ignore = "slow"]
    fn settings_can_be_saved_after_3000_restarts() {
        let mut table = Contents::default();
        save(&mut table, 1, &[(Setting::Name, "Lantern"), (Setting::SmtpPassword, "open sesame")]);
        for process in 2..=3_001 {
            save(&mut table, process, &[(Setting::Phone, &process.to_string())]);
        }
        let saved = [Setting::Name, Setting::SmtpPassword, Setting::Phone].map(|setting| read(&table, setting));
        assert_eq!(saved, ["Lantern", "open sesame", "3001"]);
    }

    #[test]
    fn a_stored_password_opens_with_the_shops_secret_alone() {
        let mut table = Contents::default();
        store(&mut table, "smtp", "a:25");
        let sealed = "7c97f483560740f4b269646e0128b562.3k4zQ12jQqPkoOPjbxESFdrOaKgZNGIxwVYi";
        store(&mut table, "smtp_password_sealed", sealed);
        assert_eq!(read(&table, Setting::SmtpPassword), "open sesame");
        assert_eq!(texts(&table, &SettingsCipher::new("other"))[&Setting::SmtpPassword], "");
    }

    #[test]
    fn a_stripe_key_has_an_encryption_key_of_its_own() {
        let mut table = Contents::default();
        save(&mut table, 1, &[(Setting::StripeKey, "sk_test_sesame")]);
        assert!(!format!("{table:?}").contains("sesame"));
        let sealed = table.get(&TEXT, "stripe_key_sealed").expect("stored");
        store(&mut table, "smtp_password_sealed", &sealed);
        let secrets = [Setting::StripeKey, Setting::SmtpPassword].map(|setting| read(&table, setting));
        assert_eq!(secrets, ["sk_test_sesame", ""]);
    }

    #[test]
    fn a_concurrent_password_does_not_reach_a_new_server() {
        let mut one = Contents::default();
        save(&mut one, 1, &[(Setting::Smtp, "a:25")]);
        let mut other = one.clone();
        save(&mut one, 2, &[(Setting::Smtp, "b:25")]);
        save(&mut other, 3, &[(Setting::SmtpPassword, "for a")]);
        one.merge(&other);
        assert_eq!([read(&one, Setting::Smtp), read(&one, Setting::SmtpPassword)], ["b:25", ""]);
    }
}

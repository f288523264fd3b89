//! The stored form of the settings: an item for each setting, whose numbered fields contain the parts of its text.
//!
//! A field of an object is short, and a legal text is long. All parts of a text are written with one stamp, so of two concurrent
//! changes one wins as a whole.

use super::cipher::SettingsCipher;
use super::secret::{SECRETS, Secret};
use super::{Setting, SettingTexts};
use crdt::{CounterMap, EditError};
use tier_clients::objects::Author;

/// Maximum bytes of a part.
const PART: usize = 1_900;
/// Maximum parts of a text.
const PARTS: usize = 31;
/// Maximum bytes of a text. A part can be a few bytes shorter, because it ends between two characters.
pub(super) const MAX_BYTES: usize = PARTS * (PART - 3);

/// Returns the texts in an object.
pub(super) fn texts(map: &CounterMap, cipher: &SettingsCipher) -> SettingTexts {
    let mut texts: SettingTexts = Setting::ALL.map(|setting| (setting, read_item(map, setting.name()))).into();
    for secret in SECRETS.iter().filter(|secret| map.count(secret.item) > 0) {
        let text = cipher.open(secret.setting, secret.recipient_in(&texts), &read_item(map, secret.item));
        texts.insert(secret.setting, text.unwrap_or_default());
    }
    texts
}

/// Whether the object has a secret that is not encrypted.
pub(super) fn has_plain_secret(map: &CounterMap) -> bool {
    SECRETS.iter().any(|secret| is_plain(map, secret))
}

fn is_plain(map: &CounterMap, secret: &Secret) -> bool {
    map.count(secret.setting.name()) > 0
}

/// Writes the settings that differ from the stored ones, and encrypts plain secrets. `new` has every setting.
pub(super) fn write(
    map: &mut CounterMap,
    author: Author,
    cipher: &SettingsCipher,
    new: &SettingTexts,
) -> Result<(), EditError> {
    let old = texts(map, cipher);
    let differs = |setting: &Setting| old[setting] != new[setting];
    for setting in Setting::ALL.into_iter().filter(differs).filter(|setting| !setting.is_secret()) {
        write_item(map, author, setting.name(), &new[&setting])?;
    }
    for secret in &SECRETS {
        if differs(&secret.setting) || secret.recipient.as_ref().is_some_and(differs) || is_plain(map, secret) {
            map.remove(author.actor, secret.setting.name())?;
            let sealed = cipher.seal(secret.setting, secret.recipient_in(new), &new[&secret.setting]);
            write_item(map, author, secret.item, &sealed)?;
        }
    }
    Ok(())
}

pub(super) fn read_item(map: &CounterMap, item: &str) -> String {
    (0..PARTS).map_while(|part| map.field(item, &part.to_string()).filter(|text| !text.is_empty())).collect()
}

fn write_item(map: &mut CounterMap, Author { actor, stamp }: Author, item: &str, text: &str) -> Result<(), EditError> {
    // Otherwise the item would keep the last text of every process that has written it.
    map.remove(actor, item)?;
    map.add(actor, item, 1)?;
    // The empty part ends the text, also if a concurrent one has more parts.
    for (number, part) in parts(text).chain([""]).enumerate() {
        map.set(actor, item, &number.to_string(), part, stamp)?;
    }
    Ok(())
}

/// Splits a text between characters.
fn parts(mut text: &str) -> impl Iterator<Item = &str> {
    std::iter::from_fn(move || {
        let (part, rest) = text.split_at(text.floor_char_boundary(PART));
        text = rest;
        Some(part).filter(|part| !part.is_empty())
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crdt::{Actor, Limits, Object};

    fn cipher() -> SettingsCipher {
        SettingsCipher::new("secret")
    }

    /// A process that writes once, at the time of its number.
    fn author(number: u64) -> Author {
        Author { actor: Actor::from_bits(number.into()), stamp: number }
    }

    fn save(map: &mut CounterMap, process: u64, changes: &[(Setting, &str)]) {
        let mut new = texts(map, &cipher());
        new.extend(changes.iter().map(|(setting, text)| (*setting, (*text).to_owned())));
        write(map, author(process), &cipher(), &new).expect("written");
    }

    fn read(map: &CounterMap, setting: Setting) -> String {
        texts(map, &cipher())[&setting].clone()
    }

    fn long_text() -> String {
        "é€𝄞a".repeat(MAX_BYTES / 10)
    }

    #[test]
    fn a_text_of_any_length_is_read_as_it_was_written_and_replaces_a_longer_one() {
        let (mut map, long) = (CounterMap::new(), long_text());
        for (process, text) in (1..).zip([long.as_str(), "short", &long, ""]) {
            save(&mut map, process, &[(Setting::Terms, text)]);
            assert!(read(&map, Setting::Terms) == text, "{} bytes", text.len());
        }
    }

    #[test]
    fn texts_of_earlier_processes_do_not_fill_the_object() {
        let mut map = CounterMap::new();
        for process in 1..=20 {
            save(&mut map, process, &[(Setting::Terms, &format!("{process}{}", &long_text()[10..]))]);
        }
        assert_eq!(Object::Counters(map).fits(&Limits::default()), Ok(()));
    }

    #[test]
    fn concurrent_texts_do_not_mix() {
        let (mut one, mut other) = (CounterMap::new(), CounterMap::new());
        save(&mut one, 1, &[(Setting::Terms, &long_text())]);
        save(&mut other, 2, &[(Setting::Terms, "short")]);
        one.merge(&other);
        assert!(read(&one, Setting::Terms) == "short");
    }

    #[test]
    fn a_plain_password_is_read_and_then_encrypted() {
        let mut map = CounterMap::new();
        write_item(&mut map, author(1), "smtp_password", "open sesame").expect("written");
        assert_eq!(read(&map, Setting::SmtpPassword), "open sesame");
        save(&mut map, 2, &[]);
        assert_eq!(read(&map, Setting::SmtpPassword), "open sesame");
        assert!(!serde_json::to_string(&map).expect("JSON").contains("sesame"));
        assert_eq!(texts(&map, &SettingsCipher::new("other"))[&Setting::SmtpPassword], "");
    }

    #[test]
    fn a_password_that_an_earlier_version_encrypted_is_read() {
        let mut map = CounterMap::new();
        write_item(&mut map, author(1), "smtp", "a:25").expect("written");
        let sealed = "7c97f483560740f4b269646e0128b562.3k4zQ12jQqPkoOPjbxESFdrOaKgZNGIxwVYi";
        write_item(&mut map, author(1), "smtp_password_sealed", sealed).expect("written");
        assert_eq!(read(&map, Setting::SmtpPassword), "open sesame");
    }

    #[test]
    fn a_stripe_key_has_an_encryption_key_of_its_own() {
        let mut map = CounterMap::new();
        save(&mut map, 1, &[(Setting::StripeKey, "sk_test_sesame")]);
        assert!(!serde_json::to_string(&map).expect("JSON").contains("sesame"));
        let sealed = read_item(&map, "stripe_key_sealed");
        write_item(&mut map, author(2), "smtp_password_sealed", &sealed).expect("written");
        assert_eq!([read(&map, Setting::StripeKey), read(&map, Setting::SmtpPassword)], ["sk_test_sesame", ""]);
    }

    #[test]
    fn a_concurrent_password_does_not_reach_a_new_server() {
        let mut one = CounterMap::new();
        save(&mut one, 1, &[(Setting::Smtp, "a:25")]);
        let mut other = one.clone();
        save(&mut one, 2, &[(Setting::Smtp, "b:25")]);
        save(&mut other, 3, &[(Setting::SmtpPassword, "for a")]);
        one.merge(&other);
        assert_eq!([read(&one, Setting::Smtp), read(&one, Setting::SmtpPassword)], ["b:25", ""]);
    }
}

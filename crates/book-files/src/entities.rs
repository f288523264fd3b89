//! Resolves the character references of HTML: `&oelig;`, `&#339;`, `&#x153;`.

use encoding_rs::WINDOWS_1252;
use entities::ENTITIES;
use std::borrow::Cow;
use std::collections::HashMap;
use std::sync::LazyLock;

/// The characters of each name, with its semicolon. HTML also has some names without one.
static NAMED: LazyLock<HashMap<&str, &str>> =
    LazyLock::new(|| ENTITIES.iter().map(|entity| (&entity.entity[1..], entity.characters)).collect());

/// Whether a reference needs its semicolon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Semicolon {
    Required,
    /// As in HTML documents, where `&eacute` is a letter too.
    Optional,
}

/// Returns the characters of a reference, given without `&` and `;`.
pub(super) fn resolve(name: &str) -> Option<Cow<'static, str>> {
    let Some(number) = name.strip_prefix('#') else {
        return NAMED.get(format!("{name};").as_str()).map(|characters| Cow::Borrowed(*characters));
    };
    let code = match number.strip_prefix(['x', 'X']) {
        Some(hexadecimal) => u32::from_str_radix(hexadecimal, 16).ok()?,
        None => number.parse().ok()?,
    };
    let characters = match u8::try_from(code) {
        Ok(0) => return None,
        // Browsers read 128 to 159 as Windows-1252, so senders write `&#146;` for an apostrophe.
        Ok(byte) => WINDOWS_1252.decode_without_bom_handling(&[byte]).0.into_owned(),
        Err(_) => char::from_u32(code)?.to_string(),
    };
    Some(Cow::Owned(characters))
}

/// Replaces the references of a text. Any other ampersand stays.
pub(super) fn unescape(text: &str, semicolon: Semicolon) -> Cow<'_, str> {
    let Some((first, others)) = text.split_once('&') else { return Cow::Borrowed(text) };
    let mut plain = first.to_owned();
    for part in others.split('&') {
        if let Some((characters, rest)) = reference(part, semicolon) {
            plain.push_str(&characters);
            plain.push_str(rest);
        } else {
            plain.push('&');
            plain.push_str(part);
        }
    }
    Cow::Owned(plain)
}

/// Splits the text behind an ampersand into the characters of its reference and the rest.
fn reference(text: &str, semicolon: Semicolon) -> Option<(Cow<'static, str>, &str)> {
    let end = text.find(|letter: char| !letter.is_ascii_alphanumeric() && letter != '#').unwrap_or(text.len());
    let (name, rest) = text.split_at(end);
    match (rest.strip_prefix(';'), semicolon) {
        (Some(rest), _) => Some((resolve(name)?, rest)),
        // `&copy=2` is part of an address.
        (None, Semicolon::Optional) if !rest.starts_with('=') => Some((Cow::Borrowed(*NAMED.get(name)?), rest)),
        (None, _) => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn references_become_their_letters() {
        for (text, plain) in [
            ("s&oelig;ur, &OElig;uvre, &Scaron;imon, &Yuml;, &alpha;&Omega;", "sœur, Œuvre, Šimon, Ÿ, αΩ"),
            ("&lstrok;&ccaron;&zhcy; &Afr; &fjlig;", "łčж 𝔄 fj"),
            ("&#339; &#x153; &#146; &#233;", "œ œ ’ é"),
            ("R&D, &nosuch; &eacute;", "R&D, &nosuch; é"),
            ("&amp;lt; &#0; &#xD800; &; &", "&lt; &#0; &#xD800; &; &"),
            ("this &not that", "this &not that"),
        ] {
            assert_eq!(unescape(text, Semicolon::Required), plain);
        }
    }

    #[test]
    fn documents_may_omit_the_semicolon() {
        assert_eq!(unescape("caf&eacute at ?a=1&copy=2", Semicolon::Optional), "café at ?a=1&copy=2");
    }
}

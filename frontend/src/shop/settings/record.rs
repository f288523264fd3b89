//! The stored form of the settings: an item for each setting, whose numbered fields contain the parts of its text.
//!
//! A field of an object is short, and a legal text is long. All parts of a text are written with one stamp, so of two concurrent
//! changes one wins as a whole.

use super::Setting;
use crdt::{Actor, Content, CounterMap, EditError, Object};
use std::collections::BTreeMap;

/// Maximum bytes of a part.
const PART: usize = 1_900;
/// Maximum parts of a text.
const PARTS: usize = 31;
/// Maximum bytes of a text. A part can be a few bytes shorter, because it ends between two characters.
pub(super) const MAX_BYTES: usize = PARTS * (PART - 3);

/// Returns the texts in an object.
pub(super) fn texts(object: Option<&Object>) -> BTreeMap<Setting, String> {
    let Some(Content::Counters { items }) = object.map(Object::content) else { return BTreeMap::new() };
    let text = |(name, line): (&String, &crdt::Line)| {
        let parts: String =
            (0..PARTS).map_while(|part| line.fields.get(&part.to_string())).map(String::as_str).collect();
        Some((Setting::named(name)?, parts))
    };
    items.iter().filter_map(text).collect()
}

/// Writes the text of a setting.
pub(super) fn write(
    map: &mut CounterMap,
    actor: Actor,
    stamp: u64,
    setting: Setting,
    text: &str,
) -> Result<(), EditError> {
    let item = setting.name();
    if map.count(item) == 0 {
        map.add(actor, item, 1)?;
    }
    let mut parts = parts(text);
    // A field can't be removed. Those of a longer text become empty.
    for part in 0..PARTS {
        let (name, text) = (part.to_string(), parts.next());
        if text.is_none() && map.field(item, &name).is_none() {
            break;
        }
        map.set(actor, item, &name, text.unwrap_or_default(), stamp)?;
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
    use crate::tiers::objects::empty_map;

    fn written(texts: &[&str]) -> Object {
        let mut object = empty_map();
        let Object::Counters(map) = &mut object else { unreachable!("it is a map") };
        for (at, text) in texts.iter().enumerate() {
            write(map, Actor::from_bits(7), at as u64, Setting::Terms, text).expect("written");
        }
        object
    }

    #[test]
    fn a_text_of_any_length_is_read_as_it_was_written_and_replaces_a_longer_one() {
        let long: String = std::iter::repeat_n("é€𝄞a", MAX_BYTES / 10).collect();
        assert!(long.len() > MAX_BYTES - 10);
        for text in [long.as_str(), "short", ""] {
            let read = texts(Some(&written(&[&long, text])));
            assert!(read[&Setting::Terms] == text, "{} bytes", text.len());
        }
        let object = written(&[&long]);
        object.fits(&crdt::Limits::default()).expect("a cart replica accepts it");
        assert!(texts(None).is_empty());
    }
}

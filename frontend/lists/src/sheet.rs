//! The readable form of a list: its name, kind and lines, from the counter map that stores it. Pure.

use super::edit::{ABOUT, BY_MOST, Item, Kind};
use crdt::CounterMap;

/// A list to be shown.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sheet {
    /// Its name; empty if not given.
    pub name: String,
    pub kind: Kind,
    /// Its lines: books by id, then texts in alphabetical order.
    pub lines: Vec<SheetLine>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SheetLine {
    /// The book or text.
    pub item: Item,
    /// The quantity, at least 1.
    pub count: i64,
    /// The book's title in the shop at the time when it was added.
    pub title: Option<String>,
    /// The note; empty if there is none.
    pub note: String,
    /// The name of the person who added it; empty if not given.
    pub by: String,
}

impl Sheet {
    /// Reads a list from its map. Leaves out items whose names are not valid lines; API clients can store any name.
    pub fn from_map(map: &CounterMap) -> Self {
        let lines = map.lines();
        let about = |field| lines.get(ABOUT).and_then(|line| line.fields.get(field)).map(String::as_str);
        let line = |(id, line): (&String, &crdt::Line)| {
            let field = |name| line.fields.get(name).filter(|value| !value.is_empty()).cloned();
            let (title, note) = (field("title"), field("note").unwrap_or_default());
            // API clients can store a longer name.
            let by = field("by").unwrap_or_default().chars().take(BY_MOST).collect();
            Some(SheetLine { item: id.parse().ok()?, count: line.count, title, note, by })
        };
        let mut all: Vec<SheetLine> = lines.iter().filter_map(line).collect();
        all.sort_by_key(|line| match &line.item {
            Item::Book(item) => (0, item.0, String::new()),
            Item::Words(words) => (1, 0, words.to_lowercase()),
        });
        Self {
            name: about("name").unwrap_or_default().to_owned(),
            kind: about("kind").and_then(|kind| kind.parse().ok()).unwrap_or_default(),
            lines: all,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crdt::Actor;

    #[test]
    fn a_list_is_read_in_order_without_the_item_that_names_it() {
        let (mut map, actor) = (CounterMap::new(), Actor::from_bits(1));
        for item in ["Zola", "10", "9", "austen", ABOUT, "@else"] {
            map.add(actor, item, 2).expect("an edit");
        }
        map.set(actor, ABOUT, "name", "Mine", 1).expect("it is there");
        map.set(actor, ABOUT, "kind", "reading", 1).expect("it is there");
        map.set(actor, "9", "note", "soon", 1).expect("it is there");
        map.set(actor, "9", "by", &"Ann".repeat(400), 1).expect("it is there");
        let sheet = Sheet::from_map(&map);
        let items: Vec<String> = sheet.lines.iter().map(|line| line.item.to_string()).collect();
        assert_eq!(items, ["9", "10", "austen", "Zola"]);
        assert_eq!((sheet.name.as_str(), sheet.kind, sheet.lines[0].note.as_str()), ("Mine", Kind::Reading, "soon"));
        assert_eq!(sheet.lines[0].by.chars().count(), BY_MOST);
        assert_eq!(Sheet::from_map(&CounterMap::new()), Sheet::default());
    }
}

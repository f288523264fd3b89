//! The form of a page, and how it compares with what is stored by now. Pure.
//!
//! A form sends all its fields, and the *baseline*: a fingerprint of each as the editor showed it. A field that still has that text
//! changes nothing, whatever colleagues have saved since. If both have changed a field, that is a conflict.

use crate::page::slot;
use crate::slots::{Slots, fingerprint};
use crate::{Action, Page};
use domain::ItemId;
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PageField {
    Title,
    Address,
    Picture,
    Text,
    /// Whether the page is in the menu.
    Menu,
    /// Whether it has a row on the home page.
    Home,
    /// The signature of a book's note, and from the second line on the note.
    Note(ItemId),
}

impl PageField {
    pub const FIXED: [Self; 6] = [Self::Title, Self::Address, Self::Picture, Self::Text, Self::Menu, Self::Home];

    /// Its name in forms and in the stored object.
    pub fn name(self) -> String {
        match self {
            Self::Title => "title".into(),
            Self::Address => "address".into(),
            Self::Picture => "picture".into(),
            Self::Text => "text".into(),
            Self::Menu => "menu".into(),
            Self::Home => "home".into(),
            Self::Note(item) => format!("{}{item}", slot::BOOK),
        }
    }

    /// Whether it has words of staff, which must not get lost.
    pub(crate) const fn is_typed(self) -> bool {
        matches!(self, Self::Title | Self::Text | Self::Note(_))
    }
}

/// What an editor has sent.
#[derive(Clone, Debug, Default)]
pub struct PageForm {
    pub(crate) values: BTreeMap<PageField, String>,
    baseline: BTreeMap<String, String>,
    pub action: Action,
}

/// How a sent field compares with the stored one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Comparison {
    Unchanged,
    Changed,
    Conflict,
}

impl PageForm {
    /// Creates a form without fields. With an empty `baseline`, each field replaces whatever is stored.
    pub fn new(action: Action, baseline: &str) -> Self {
        let pairs = baseline.split(' ').filter_map(|pair| pair.split_once(':'));
        let baseline = pairs.map(|(name, shown)| (name.to_owned(), shown.to_owned())).collect();
        Self { values: BTreeMap::new(), baseline, action }
    }

    /// Sets a field other than a note.
    pub fn set(&mut self, field: PageField, text: &str) {
        self.values.insert(field, if field == PageField::Text { paragraphs(text) } else { one_line(text) });
    }

    pub fn set_note(&mut self, item: ItemId, note: &str, signature: &str) {
        let text = format!("{}\n{}", one_line(signature), paragraphs(note));
        self.values.insert(PageField::Note(item), text.trim_end().to_owned());
    }

    pub fn get(&self, field: PageField) -> Option<&str> {
        self.values.get(&field).map(String::as_str)
    }

    pub(crate) fn changes_any(&self, slots: &Slots) -> bool {
        self.values.keys().any(|field| self.compare(*field, slots) != Comparison::Unchanged)
    }

    pub(crate) fn compare(&self, field: PageField, slots: &Slots) -> Comparison {
        let Some(sent) = self.get(field).map(fingerprint) else { return Comparison::Unchanged };
        let stored = fingerprints(field, slots);
        match self.baseline.get(&field.name()) {
            _ if sent == stored => Comparison::Unchanged,
            Some(shown) if *shown == sent => Comparison::Unchanged,
            Some(shown) if *shown != stored => Comparison::Conflict,
            Some(_) | None => Comparison::Changed,
        }
    }
}

/// Identifies the versions of a field that the editor shows. With several, saving the form chooses among them.
fn fingerprints(field: PageField, slots: &Slots) -> String {
    match slots.versions(&field.name()) {
        versions @ [_, _, ..] if field.is_typed() => fingerprint(&format!("\0{}", versions.join("\0"))),
        _ => fingerprint(slots.get(&field.name())),
    }
}

fn one_line(text: &str) -> String {
    paragraphs(text).split_whitespace().collect::<Vec<_>>().join(" ")
}

fn paragraphs(text: &str) -> String {
    let text = text.replace("\r\n", "\n");
    text.replace(|letter: char| letter.is_control() && !matches!(letter, '\n' | '\t'), " ").trim().to_owned()
}

/// Returns the signature and the note in the text of a [`PageField::Note`].
pub(crate) fn split_note(text: &str) -> (&str, &str) {
    text.split_once('\n').unwrap_or((text, ""))
}

/// What the editor shows: the stored page, with the changes of a form that was not saved.
pub struct PageDraft<'a> {
    pub page: &'a Page,
    pub form: &'a PageForm,
}

impl PageDraft<'_> {
    pub fn value(&self, field: PageField) -> &str {
        let is_changed = self.form.compare(field, &self.page.slots) != Comparison::Unchanged;
        self.form.get(field).filter(|_| is_changed).unwrap_or_else(|| self.page.slots.get(&field.name()))
    }

    /// The signature and the note of a book.
    pub fn note(&self, item: ItemId) -> (&str, &str) {
        split_note(self.value(PageField::Note(item)))
    }

    /// What colleagues have saved in this field, and what the next save would replace unseen.
    pub fn other_versions(&self, field: PageField) -> Vec<&str> {
        let versions = self.page.slots.versions(&field.name()).iter().map(String::as_str);
        let seen = match self.form.compare(field, &self.page.slots) {
            Comparison::Conflict => 0,
            _ if field.is_typed() => 1,
            Comparison::Unchanged | Comparison::Changed => usize::MAX,
        };
        versions.skip(seen).filter(|version| *version != self.value(field)).collect()
    }

    /// The baseline for the next form.
    pub fn baseline(&self) -> String {
        let pair = |field: PageField| format!("{}:{}", field.name(), fingerprints(field, &self.page.slots));
        self.page.fields().map(pair).collect::<Vec<_>>().join(" ")
    }
}

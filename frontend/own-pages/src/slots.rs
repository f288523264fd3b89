//! The stored form of a page: named texts, each of which keeps all versions that were written at the same time.
//!
//! If two frontends write a slot without seeing each other, the page has both versions. Customers see the later one, and the desk shows
//! the other until staff have chosen.

use records::{Contents, Edit, Versions};

/// More than the bytes that an object needs for a version besides its name and text.
const VERSION_OVERHEAD: usize = 160;

/// The versions of each slot, the latest first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Slots(Versions);

pub(crate) fn fingerprint(text: &str) -> String {
    blake3::hash(text.as_bytes()).to_hex()[..16].to_owned()
}

impl Slots {
    pub(crate) fn from_table(table: &Contents) -> Self {
        Self(table.versions())
    }

    pub(crate) fn write(&self, edit: &mut Edit, now_ms: u64) {
        edit.put_versions(&self.0, now_ms);
    }

    fn all(&self) -> impl Iterator<Item = (&str, &String)> {
        self.0.iter().flat_map(|(name, versions)| versions.iter().map(move |text| (name.as_str(), text)))
    }

    pub(crate) fn versions(&self, name: &str) -> &[String] {
        self.0.get(name).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// The latest version; empty if there is none.
    pub(crate) fn get(&self, name: &str) -> &str {
        self.versions(name).first().map_or("", String::as_str)
    }

    /// Replaces all versions.
    pub(crate) fn set(&mut self, name: &str, text: impl Into<String>) {
        self.0.insert(name.to_owned(), vec![text.into()]);
    }

    pub(crate) fn remove(&mut self, name: &str) {
        self.0.remove(name);
    }

    pub(crate) fn rename(&mut self, from: &str, to: String) {
        if let Some(versions) = self.0.remove(from) {
            self.0.insert(to, versions);
        }
    }

    /// The rest of each name that begins with `prefix`.
    pub(crate) fn names_after<'a>(&'a self, prefix: &'a str) -> impl Iterator<Item = &'a str> {
        self.0.keys().filter_map(move |name| name.strip_prefix(prefix))
    }

    /// Removes slots that begin with `prefix` until at most `most` are left.
    pub(crate) fn limit(&mut self, prefix: &str, most: usize) {
        let excess: Vec<String> = self.names_after(prefix).skip(most).map(|rest| format!("{prefix}{rest}")).collect();
        for name in excess {
            self.remove(&name);
        }
    }

    /// An upper bound for the bytes of the stored object.
    pub(crate) fn bytes(&self) -> usize {
        self.all().map(|(name, text)| name.len() + text.len() + VERSION_OVERHEAD).sum()
    }
}

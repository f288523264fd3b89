//! Lists the objects of the cart tier, for operators. This asks every replica.
//!
//! Each replica lists its own keys in parts. The merged list contains a key if any replica lists it, so every write that met
//! its quorum is included. A replica that was down may list outdated keys; read the object to be sure.

use super::{Objects, ObjectsError};
use std::collections::BTreeSet;
use wire::calls::{ListKeysOfCategory, ListKeysOfKind};
use wire::cart::{Key, MAX_LISTED};

/// The objects to list.
#[derive(Clone, Copy, Debug)]
pub enum Listing<'a> {
    /// Objects of this kind.
    Kind(&'a str),
    /// Carts with a book of this category.
    Category(&'a str),
}

/// A part of a list of keys.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Page {
    /// The keys in ascending order.
    pub keys: Vec<Key>,
    /// The key after which the next part begins; `None` at the end of the list.
    pub next: Option<Key>,
}

impl Page {
    /// Merges the replicas' parts. A full part may continue with keys that other replicas have listed already, so the result
    /// ends where the first of the full parts ends.
    fn from_parts(parts: Vec<Vec<Key>>, full: usize) -> Self {
        let next = parts.iter().filter(|part| part.len() >= full).filter_map(|part| part.last()).min().cloned();
        let keys: BTreeSet<Key> = parts.into_iter().flatten().collect();
        let keys = keys.into_iter().filter(|key| next.as_ref().is_none_or(|next| key <= next)).collect();
        Self { keys, next }
    }
}

impl Objects {
    /// Returns the part of the list after `after`.
    ///
    /// # Errors
    /// [`ObjectsError`], also if too few replicas answer for the list to be complete.
    pub async fn list(&self, what: Listing<'_>, after: Option<&Key>) -> Result<Page, ObjectsError> {
        if self.replicas.is_empty() {
            return Err(ObjectsError::None);
        }
        let after = after.map_or_default(|key| key.as_str().to_owned());
        let parts = match what {
            Listing::Kind(kind) => self.replicas.listed(&ListKeysOfKind { kind: kind.to_owned(), after }).await,
            Listing::Category(name) => {
                self.replicas.listed(&ListKeysOfCategory { category: name.to_owned(), after }).await
            }
        };
        let parts = parts.ok_or(ObjectsError::Unreachable)?;
        Ok(Page::from_parts(parts, usize::try_from(MAX_LISTED).unwrap_or(usize::MAX)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(names: &[&str]) -> Vec<Key> {
        names.iter().map(|name| Key::from_parts("cart", name).expect("a key")).collect()
    }

    #[test]
    fn a_key_is_listed_once_and_no_key_is_left_out() {
        let page = Page::from_parts(vec![keys(&["a", "c"]), keys(&["b", "c"]), keys(&[])], 3);
        assert_eq!(page, Page { keys: keys(&["a", "b", "c"]), next: None });
        // The first part is full, so its next keys may come before those of the second.
        let page = Page::from_parts(vec![keys(&["a", "b", "c"]), keys(&["b", "d"])], 3);
        assert_eq!((page.keys, page.next), (keys(&["a", "b", "c"]), Some(keys(&["c"])[0].clone())));
    }

    #[test]
    fn all_parts_together_have_every_key() {
        let replicas = [keys(&["a", "b", "e", "f", "g"]), keys(&["a", "c", "d", "g", "h"]), keys(&["h"])];
        let (mut found, mut after) = (Vec::new(), None);
        loop {
            let part =
                |keys: &Vec<Key>| keys.iter().filter(|key| Some(*key) > after.as_ref()).take(2).cloned().collect();
            let page = Page::from_parts(replicas.iter().map(part).collect(), 2);
            found.extend(page.keys);
            after = page.next;
            if after.is_none() {
                break;
            }
        }
        assert_eq!(found, keys(&["a", "b", "c", "d", "e", "f", "g", "h"]));
    }
}

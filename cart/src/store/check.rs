//! Compares every object with its stored digest, its bucket and the category index.
//!
//! Repairs nothing. To repair a replica, restart it with an empty disk: the others refill it.

use super::tables::{self, Stored};
use crate::machine::{categories, stored_limits, unused_since};
use sql::Data;
use std::collections::BTreeSet;
use wire::cart::{Digest, Places};

/// Returns the number of objects, and the differences.
pub(super) fn compare(objects: &dyn Data) -> sql::Result<(usize, Vec<String>)> {
    let (mut count, mut differences) = (0, Vec::new());
    let mut listed: BTreeSet<(String, String)> = tables::every_category(objects)?.into_iter().collect();
    tables::each(objects, |stored| {
        count += 1;
        differences.extend(differences_of(&stored).map(|what| format!("{}: {what}", stored.key)));
        for category in categories(&stored.key, &stored.object) {
            if !listed.remove(&(category.clone(), stored.key.to_string())) {
                differences.push(format!("{}: is not listed under category {category}", stored.key));
            }
        }
    })?;
    differences.extend(listed.into_iter().map(|(category, key)| format!("{key}: is listed under category {category}")));
    // The replicas of shared tables know their layout from env.cfg.
    if !objects.is_shared()
        && let Err(error) = tables::layout_status(objects)
    {
        differences.push(format!("the stored layouts can't be read: {error}"));
    }
    Ok((count, differences))
}

fn differences_of(Stored { key, bucket, object, digest, empty_since }: &Stored) -> impl Iterator<Item = String> {
    let there = Places::bucket_of(key);
    let found = [
        (there != *bucket).then(|| format!("is stored in bucket {bucket} but belongs in {there}")),
        (Digest(object.digest()) != *digest).then(|| "its state does not match its stored digest".to_owned()),
        (unused_since(key, object, 0).is_some() != empty_since.is_some()).then(|| "its empty flag is wrong".to_owned()),
        object.fits(&stored_limits()).err().map(|error| error.to_string()),
    ];
    found.into_iter().flatten()
}

#[cfg(test)]
mod tests {
    use super::compare;
    use crate::machine::Change;
    use crate::store::tables::{self, KIND};
    use crdt::{Actor, CounterMap, Object};
    use replica::Database;
    use wire::cart::{CATEGORY, Key};

    #[test]
    fn the_check_finds_rows_that_were_changed_by_other_programs() {
        let directory = tempfile::tempdir().expect("a directory");
        let database = Database::open(directory.path(), KIND.file, KIND.tables).expect("opens");
        let mut cart = CounterMap::new();
        cart.add(Actor::from_bits(1), "1", 1).expect("an edit");
        cart.set(Actor::from_bits(1), "1", CATEGORY, "poetry", 1).expect("an edit");
        let key = Key::from_parts("cart", "c").expect("a key");
        let change = Change { key, before: None, listed_in: [].into(), after: Some(Object::Counters(cart)) };
        tables::save(&database.writer, &[change], 7).expect("saves");
        assert_eq!(compare(&database.writer).expect("reads"), (1, Vec::new()));
        for (damage, found) in [
            ("update object set bucket = (bucket + 1) % 1024", "bucket"),
            ("update object set bucket = (bucket + 1023) % 1024, digest = zeroblob(32)", "digest"),
            ("update category set category = 'history'", "category"),
            ("update object set empty_since = 5", "empty"),
        ] {
            database.writer.execute(damage, ()).expect("damages");
            let (_, differences) = compare(&database.writer).expect("reads");
            assert!(differences.iter().any(|difference| difference.contains(found)), "{damage}: {differences:?}");
        }
    }
}

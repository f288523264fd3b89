//! The tables of a cart replica, and their SQL as named constants. The crate `crdt` decides what states mean.

use crate::layout_status::LayoutStatus;
use crate::machine::{Change, unused_since};
use config::Tier;
use crdt::Object;
use replica::{Export, Holders, Kind};
use sql::{Data, Row, SharedTables, all, damaged, first, json, of_each, parsed, read_json};
use std::collections::BTreeMap;
use wire::cart::{DeleteRequest, Digest, Key, ObjectDigests, Places};

/// The tables that all cart replicas share in PostgreSQL.
pub(crate) const SHARED: SharedTables = SharedTables {
    schema: "bookend_cart",
    steps: &[
        include_str!("../../tables/postgres/1_objects.sql"),
        replica::FACT_TABLE,
        replica::SHARED_ROW_CHANGE_TABLE,
        include_str!("../../tables/postgres/2_object_changes.sql"),
    ],
};

/// A cart replica's data.
pub const KIND: Kind = Kind {
    tier: Tier::Cart,
    file: "cart.db",
    tables: &[
        include_str!("../../tables/1_objects.sql"),
        include_str!("../../tables/2_standing.sql"),
        include_str!("../../tables/3_emptiness.sql"),
        replica::FACT_TABLE,
        replica::ROW_CHANGE_TABLE,
        include_str!("../../tables/4_object_changes.sql"),
        concat!(include_str!("../../tables/5_appended_objects.sql"), include_str!("../../tables/4_object_changes.sql")),
    ],
    pages: replica::Pages::FOR_PURCHASES,
    shared: Some(SHARED),
    export: Export { table: "object", rows: export, rows_by_key: export_by_key, layout: Some(export_layout) },
    own_table: "object",
    any_row: "select 1 from object limit 1",
    contradicts_secret: None,
    // A replica that starts from a copy may lack later writes.
    identity_table: "standing",
};

const LOAD: &str = "select key, body, digest from object where key = ?1";
const SET: &str = "insert into object (key, bucket, body, digest, empty_since) values (?1, ?2, ?3, ?4, ?5)
    on conflict (key) do update set
        body = excluded.body, digest = excluded.digest, empty_since = excluded.empty_since";
const EMPTY: &str = "select key, digest from object where empty_since <= ?1 order by empty_since limit 1000";
const FORGET: &str = "delete from object where key = ?1";
const DIGESTS: &str = "select key, bucket, digest from object";
const BUCKET: &str = "select key, digest from object where bucket = ?1";
const UNLIST: &str = "delete from category where key = ?1";
const LIST: &str = "insert into category (category, key) values (?1, ?2)";
const STAND: &str = "insert into standing (one, layouts, whole) values (1, ?1, ?2)
    on conflict (one) do update set layouts = excluded.layouts, whole = excluded.whole";
const STANDING: &str = "select layouts, whole from standing";
const PAGE: &str = "select key, bucket, body, digest, empty_since from object where key > ?1 order by key limit 256";
const EXPORT: &str = "select key, body from object where key > ?1 order by key limit 128";
const CATEGORIES: &str = "select category, key from category";
const OF_CATEGORY: &str = "select key from category where category = ?1 and key > ?2 order by key limit ?3";
const OF_KIND: &str = "select key from object where key > ?1 and key < ?2 order by key limit ?3";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
const STATEMENTS: &[&str] = &[
    LOAD,
    SET,
    EMPTY,
    FORGET,
    DIGESTS,
    BUCKET,
    UNLIST,
    LIST,
    STAND,
    STANDING,
    PAGE,
    EXPORT,
    CATEGORIES,
    OF_CATEGORY,
    OF_KIND,
];

/// The object with this key, and its stored digest.
pub(crate) fn load(objects: &dyn Data, key: &Key) -> sql::Result<Option<(Object, Digest)>> {
    first(objects, LOAD, [key.as_str()], |row| Ok((read_json(row, "body")?, Digest(row.get("digest")?))))
}

/// The existing ones of these objects, with their stored digests.
pub(crate) fn load_each<'k>(
    objects: &dyn Data,
    keys: impl IntoIterator<Item = &'k Key>,
) -> sql::Result<BTreeMap<Key, (Object, Digest)>> {
    let keys: Vec<&str> = keys.into_iter().map(Key::as_str).collect();
    let read = |row: &Row<'_>| Ok((parsed(row, "key")?, (read_json(row, "body")?, Digest(row.get("digest")?))));
    Ok(of_each(objects, LOAD, &keys, read)?.into_iter().collect())
}

/// The objects with these keys, in the same order.
pub(crate) fn load_all(objects: &dyn Data, keys: &[Key]) -> sql::Result<Vec<Option<Object>>> {
    let found = load_each(objects, keys)?;
    Ok(keys.iter().map(|key| found.get(key).map(|(object, _)| object.clone())).collect())
}

/// Saves the changes of a batch, and returns the digests of the new states.
pub(crate) fn save(objects: &dyn Data, changes: &[Change], now_ms: u64) -> sql::Result<Vec<Option<Digest>>> {
    let relisted: Vec<_> =
        changes.iter().filter_map(|change| Some((change.key.as_str(), change.new_categories()?))).collect();
    sql::each(objects, UNLIST, relisted.iter().map(|(key, _)| [*key]))?;
    let gone = changes.iter().filter(|change| change.after.is_none());
    sql::each(objects, FORGET, gone.map(|change| [change.key.as_str()]))?;
    let digests: Vec<Option<Digest>> =
        changes.iter().map(|change| change.after.as_ref().map(|object| Digest(object.digest()))).collect();
    let stored = || changes.iter().filter_map(|change| Some((&change.key, change.after.as_ref()?)));
    let rows = stored().zip(digests.iter().flatten()).map(|((key, object), digest)| {
        (key.as_str(), Places::bucket_of(key), json(object), digest.0, unused_since(key, object, now_ms))
    });
    sql::each(objects, SET, rows)?;
    let categories =
        relisted.into_iter().flat_map(|(key, categories)| categories.into_iter().map(move |category| (category, key)));
    sql::each(objects, LIST, categories)?;
    Ok(digests)
}

/// Saves the layout status.
pub(crate) fn stand(objects: &dyn Data, layout_status: &LayoutStatus) -> sql::Result<()> {
    sql::each(objects, STAND, [(json(layout_status.layouts()), layout_status.whole())])
}

/// The layout status; `None` if no layout was saved.
pub(crate) fn layout_status(objects: &dyn Data) -> sql::Result<Option<LayoutStatus>> {
    let found = first(objects, STANDING, (), |row| Ok((read_json(row, "layouts")?, row.get("whole")?)))?;
    found
        .map(|(layouts, whole)| LayoutStatus::restore(layouts, whole).map_err(|error| damaged("layouts", error)))
        .transpose()
}

/// An object with its stored digest and index fields.
pub(crate) struct Stored {
    pub(crate) key: Key,
    pub(crate) bucket: u16,
    pub(crate) object: Object,
    pub(crate) digest: Digest,
    pub(crate) empty_since: Option<u64>,
}

/// Calls `each` with every object.
pub(crate) fn each(objects: &dyn Data, mut each: impl FnMut(Stored)) -> sql::Result<()> {
    let mut after = String::new();
    loop {
        let page = page(objects, &after)?;
        let Some(last) = page.last() else { return Ok(()) };
        after = last.key.to_string();
        page.into_iter().for_each(&mut each);
    }
}

/// The next objects after the key `after`, by key.
pub(crate) fn page(objects: &dyn Data, after: &str) -> sql::Result<Vec<Stored>> {
    all(objects, PAGE, [after], |row| {
        Ok(Stored {
            key: parsed(row, "key")?,
            bucket: row.get("bucket")?,
            object: read_json(row, "body")?,
            digest: Digest(row.get("digest")?),
            empty_since: row.get("empty_since")?,
        })
    })
}

/// The next objects after the key `after`, for a backup.
fn export(objects: &dyn Data, after: &str) -> sql::Result<Vec<backup::Row>> {
    all(objects, EXPORT, [after], backup_row)
}

/// The objects with these keys, for the off-site copy.
fn export_by_key(objects: &dyn Data, keys: &[&str]) -> sql::Result<Vec<backup::Row>> {
    of_each(objects, LOAD, keys, backup_row)
}

fn backup_row(row: &Row<'_>) -> sql::Result<backup::Row> {
    Ok(backup::Row { key: row.get("key")?, value: row.get("body")? })
}

/// The holders of the current layout, for a backup.
fn export_layout(objects: &dyn Data) -> sql::Result<Holders> {
    Ok(layout_status(objects)?.map_or_else(Holders::default, |layout_status| Holders {
        groups: Places::buckets()
            .filter_map(|bucket| layout_status.places().sets(bucket).next())
            .map(|set| set.iter().cloned().collect())
            .collect(),
        is_whole: layout_status.is_whole_now(),
    }))
}

/// The category index: categories with the keys of their carts.
pub(crate) fn every_category(objects: &dyn Data) -> sql::Result<Vec<(String, String)>> {
    all(objects, CATEGORIES, (), |row| Ok((row.get("category")?, row.get("key")?)))
}

/// Calls `each` with every object's bucket, key and digest.
pub(crate) fn each_digest(objects: &dyn Data, mut each: impl FnMut(u16, &Key, &Digest)) -> sql::Result<()> {
    objects.query(DIGESTS, &[], &mut |row| {
        each(row.get("bucket")?, &parsed(row, "key")?, &Digest(row.get("digest")?));
        Ok(())
    })
}

/// The digests of the objects in one bucket.
pub(crate) fn bucket(objects: &dyn Data, bucket: u16) -> sql::Result<ObjectDigests> {
    let row = |row: &Row<'_>| Ok((parsed(row, "key")?, Digest(row.get("digest")?)));
    Ok(all(objects, BUCKET, [bucket], row)?.into_iter().collect())
}

/// Carts that have been empty or expired since `before_ms` or longer, the longest first.
pub(crate) fn empty_since(objects: &dyn Data, before_ms: u64) -> sql::Result<Vec<DeleteRequest>> {
    all(objects, EMPTY, [before_ms], |row| {
        Ok(DeleteRequest { key: parsed(row, "key")?, digest: Digest(row.get("digest")?) })
    })
}

/// At most `limit` keys after `after` of carts that contain a book of the category.
pub(crate) fn of_category(objects: &dyn Data, category: &str, after: &str, limit: u32) -> sql::Result<Vec<Key>> {
    all(objects, OF_CATEGORY, (category, after, limit), |row| parsed(row, "key"))
}

/// At most `limit` keys after `after` of objects of one kind.
pub(crate) fn of_kind(objects: &dyn Data, kind: &str, after: &str, limit: u32) -> sql::Result<Vec<Key>> {
    // `0` is the character after `/`, so the range contains exactly the keys of this kind.
    let (first, end) = (format!("{kind}/"), format!("{kind}0"));
    all(objects, OF_KIND, (after.max(&first), end, limit), |row| parsed(row, "key"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crdt::{Actor, CounterMap};
    use rusqlite::Connection;
    use wire::cart::CATEGORY;

    fn tables() -> Connection {
        let objects = Connection::open_in_memory().expect("opens");
        for tables in KIND.tables {
            objects.execute_batch(tables).expect("makes its tables");
        }
        objects
    }

    #[test]
    fn every_statement_fits_the_tables() {
        let objects = tables();
        for statement in STATEMENTS {
            objects.prepare(statement).unwrap_or_else(|error| panic!("{statement}: {error}"));
        }
    }

    #[test]
    fn the_indexes_of_categories_and_of_empty_carts_follow_the_cart() {
        let (objects, actor) = (tables(), Actor::from_bits(1));
        let key = Key::from_parts("cart", "c").expect("a key");
        let mut cart = CounterMap::new();
        let saved = |cart: &CounterMap| {
            let mut batch = crate::machine::Batch::begin(None);
            batch.load(key.clone(), load(&objects, &key).expect("read"));
            batch.merge(&key, &Object::Counters(cart.clone()), None);
            save(&objects, &batch.changes(), 7).expect("saved");
            let found = |category| of_category(&objects, category, "", 10).expect("read").len();
            (found("poetry"), found("history"))
        };
        for (item, category) in [("1", "poetry"), ("2", "history"), ("3", "history")] {
            cart.add(actor, item, 1).expect("an edit");
            cart.set(actor, item, CATEGORY, category, 1).expect("an edit");
        }
        assert_eq!(saved(&cart), (1, 1));
        cart.remove(actor, "1").expect("an edit");
        cart.remove(actor, "2").expect("an edit");
        assert_eq!(saved(&cart), (0, 1));
        assert_eq!(empty_since(&objects, 7).expect("read"), []);
        cart.add(actor, "3", -1).expect("an edit");
        assert_eq!(saved(&cart), (0, 0));
        assert_eq!(empty_since(&objects, 6).expect("read"), []);
        assert_eq!(empty_since(&objects, 7).expect("read").len(), 1);
    }

    #[test]
    fn objects_of_an_earlier_version_are_kept_and_their_changes_are_noted() {
        let objects = Connection::open_in_memory().expect("opens");
        let (earlier, later) = KIND.tables.split_at(6);
        objects.execute_batch(&earlier.concat()).expect("makes its tables");
        objects.execute("insert into object values ('cart/a', 3, 'old', x'01', 7)", ()).expect("inserts");
        objects.execute_batch(&later.concat()).expect("migrates");

        let text = |query| objects.query_row(query, (), |row| row.get::<_, String>(0)).expect("reads");
        assert_eq!(
            text("select concat_ws(' ', key, bucket, body, hex(digest), empty_since) from object"),
            "cart/a 3 old 01 7"
        );
        objects.execute("insert into object values ('cart/b', 3, 'new', x'02', null)", ()).expect("inserts");
        objects.execute("update object set body = 'new' where key = 'cart/a'", ()).expect("updates");
        assert_eq!(
            text("select group_concat(key, ' ' order by seq) from row_change where key <> ''"),
            "cart/a cart/b cart/a"
        );
    }

    #[test]
    fn the_objects_of_one_kind_are_listed_by_key_page_by_page() {
        let objects = tables();
        for name in ["a/x", "cart/1", "cart/2", "cart/~", "cart0/x", "carts/1", "list/1"] {
            // Not all of these are valid keys: the range must exclude every other prefix.
            let values = (name, 0, "{}", [0_u8; 32]);
            objects
                .execute("insert into object (key, bucket, body, digest) values (?1, ?2, ?3, ?4)", values)
                .expect("in");
        }
        let listed = |after| -> Vec<String> {
            of_kind(&objects, "cart", after, 2).expect("read").into_iter().map(String::from).collect()
        };
        assert_eq!(listed(""), ["cart/1", "cart/2"]);
        assert_eq!(listed("cart/2"), ["cart/~"]);
        assert_eq!(listed("list/1"), [] as [&str; 0]);
    }
}

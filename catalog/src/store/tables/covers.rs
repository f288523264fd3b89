//! The bytes of covers by hash, and the covers whose bytes are missing.

use domain::cover::hash_of;
use journal::Hash;
use sql::{Data, Row, all, each, first, of_each, only, parsed};
use std::collections::BTreeMap;
use stock::Book;
use stock::command::Image;

const NAME: &str = "insert into cover (hash, bytes) values (?1, null) on conflict do nothing";
const KEEP: &str = "insert into cover (hash, bytes) values (?1, ?2)
    on conflict (hash) do update set bytes = excluded.bytes where cover.bytes is null";
const READ: &str = "select hash, bytes from cover where hash = ?1 and bytes is not null";
const MISSING: &str = "select hash from cover where bytes is null and hash > ?1 order by hash limit ?2";
const IS_NAMED: &str = "select exists (select 1 from cover where hash = ?1) as there";
const PAGE: &str = "select hash, bytes from cover where bytes is not null and hash > ?1 order by hash limit 32";
const NUMBER_MISSING: &str = "select count(*) as missing from cover where bytes is null";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[NAME, KEEP, READ, MISSING, IS_NAMED, PAGE, NUMBER_MISSING];

/// Adds rows for the covers of books with changed fields.
pub(super) fn name(to: &dyn Data, described: &[&Book]) -> sql::Result<()> {
    let named = described.iter().filter_map(|book| book.state.cover.value);
    each(to, NAME, named.map(|cover| [cover.hash.to_string()]))
}

/// Stores the bytes of covers. Existing ones stay unchanged.
pub(crate) fn keep(to: &dyn Data, images: &[Image]) -> sql::Result<()> {
    let images: BTreeMap<String, &[u8]> =
        images.iter().map(|image| (image.cover.hash.to_string(), &*image.bytes)).collect();
    each(to, KEEP, images)
}

/// The bytes of a cover, if they exist.
pub(crate) fn cover(from: &dyn Data, hash: Hash) -> sql::Result<Option<Vec<u8>>> {
    first(from, READ, [hash.to_string()], |row| row.get("bytes"))
}

/// At most `most` covers without bytes after `after`, by hash.
pub(crate) fn missing_covers(from: &dyn Data, after: Option<Hash>, most: u32) -> sql::Result<Vec<Hash>> {
    let after = after.map_or_default(|hash| hash.to_string());
    all(from, MISSING, (after, most), |row| parsed(row, "hash"))
}

/// The number of covers without bytes.
pub(crate) fn number_of_missing_covers(from: &dyn Data) -> sql::Result<u64> {
    only(from, NUMBER_MISSING, (), |row| row.get("missing"))
}

/// Whether the table has a row for this cover.
pub(crate) fn is_named(from: &dyn Data, hash: Hash) -> sql::Result<bool> {
    only(from, IS_NAMED, [hash.to_string()], |row| row.get("there"))
}

/// The next covers after the hash `after`, for a backup.
pub(super) fn export(from: &dyn Data, after: &str) -> sql::Result<Vec<backup::Row>> {
    all(from, PAGE, [after], backup_row)
}

/// The covers with these hashes, for the off-site copy.
pub(super) fn export_by_hash(from: &dyn Data, hashes: &[&str]) -> sql::Result<Vec<backup::Row>> {
    of_each(from, READ, hashes, backup_row)
}

fn backup_row(row: &Row<'_>) -> sql::Result<backup::Row> {
    Ok(backup::Row::from_bytes(row.get("hash")?, &row.get::<Vec<u8>>("bytes")?))
}

/// The covers whose bytes have another hash.
pub(crate) fn damaged_covers(from: &dyn Data) -> sql::Result<Vec<String>> {
    let read = |row: &Row<'_>| {
        let (hash, bytes) = (row.get::<String>("hash")?, row.get::<Vec<u8>>("bytes")?);
        let is_damaged = hash_of(&bytes).to_string() != hash;
        Ok((hash, is_damaged))
    };
    let (mut damaged, mut after) = (Vec::new(), String::new());
    loop {
        let page = all(from, PAGE, [&after], read)?;
        let Some((last, _)) = page.last() else { return Ok(damaged) };
        after.clone_from(last);
        damaged.extend(page.into_iter().filter(|(_, is_damaged)| *is_damaged).map(|(hash, _)| hash));
    }
}

//! Numbered pages of the books that are offered and of those that are archived, for staff.

use super::books::{texts, words_as_json};
use sql::{Data, only};

const OFFERED: &str = "select state from item where topic <> '' order by id desc limit ?1 offset ?2";
const ARCHIVED: &str = "select state from item
    where topic = '' and words <> '' and not exists (select 1 from json_each(?1) where instr(item.words, value) = 0)
    order by id desc limit ?2 offset ?3";
const COUNT_ARCHIVED: &str = "select count(*) as titles from item
    where topic = '' and words <> '' and not exists (select 1 from json_each(?1) where instr(item.words, value) = 0)";

/// Every statement. A test prepares them against the tables.
#[cfg(test)]
pub(super) const STATEMENTS: &[&str] = &[OFFERED, ARCHIVED, COUNT_ARCHIVED];

/// The states, as JSON, of a page of the books that are not archived, highest ids first.
pub(crate) fn offered(from: &dyn Data, offset: u32, limit: u32) -> sql::Result<Vec<String>> {
    texts(from, OFFERED, (limit, offset))
}

/// The states, as JSON, of a page of the archived books with every word of `question`, highest ids first.
pub(crate) fn archived(from: &dyn Data, question: &str, offset: u32, limit: u32) -> sql::Result<Vec<String>> {
    texts(from, ARCHIVED, (words_as_json(question), limit, offset))
}

/// The number of archived books with every word of `question`.
pub(crate) fn count_archived(from: &dyn Data, question: &str) -> sql::Result<u64> {
    only(from, COUNT_ARCHIVED, [words_as_json(question)], |row| row.get("titles"))
}

//! Reads the books of an author or a series, and chooses those that a book's page shows beside it.

use super::{Fields, Index, Snapshot};
use crate::ask::{Group, IndexRequest, Sort};
use crate::columns::Sorted;
use crate::rank::{number, number_on_shelf};
use crate::{Document, IndexError, Scope};
use domain::ItemId;
use std::collections::{BTreeSet, HashSet};
use tantivy::schema::IndexRecordOption;
use tantivy::{DocSet as _, SegmentReader, TERMINATED, Term};

/// Maximum other formats of a book.
const MAX_FORMATS: usize = 11;
/// Earlier volumes that are shown before a book, where later ones fill the row.
const VOLUMES_BEFORE: usize = 2;

/// The books that belong with one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RelativeIds {
    /// Its other formats.
    pub formats: Vec<ItemId>,
    /// The volumes around it in their order, with the book itself.
    pub volumes: Vec<ItemId>,
    /// Other works of its first author outside the series. Those in stock come first, and among them the newest.
    pub by_author: Vec<ItemId>,
}

/// A title in a group.
#[derive(Clone, Copy)]
struct Member {
    book: Sorted,
    is_in_stock: bool,
}

impl Member {
    fn id(self) -> ItemId {
        ItemId(self.book.id)
    }

    fn shelf_order(self) -> u64 {
        number_on_shelf(self.is_in_stock, self.book.numbers())
    }

    fn series_order(self) -> (u64, u32) {
        (number(Sort::Volume, 0, || self.book.numbers()), self.book.id)
    }
}

impl Index {
    /// Returns the books of a group, with the further offers of a title.
    pub fn ids_of(&self, group: &Group) -> Result<BTreeSet<ItemId>, IndexError> {
        let snapshot = self.snapshot();
        let mut ids = BTreeSet::new();
        for (segment, columns) in snapshot.searcher.segment_readers().iter().zip(&snapshot.columns) {
            let documents = documents(group, segment, self.0.fields)?;
            ids.extend(documents.into_iter().map(|doc| ItemId(columns.sorted[doc as usize].id)));
        }
        Ok(ids)
    }

    /// Returns the relatives of a book, with at most `limit` volumes and as many other works.
    pub fn relatives(&self, book: &Document, limit: usize) -> Result<RelativeIds, IndexError> {
        let (snapshot, fields) = (self.snapshot(), self.0.fields);
        let author = domain::people::first_author(&book.authors).unwrap_or_default();
        let by_author = snapshot.members(&Group::Author(author.into()), fields)?;
        let series = match book.series.as_str() {
            "" => Vec::new(),
            name => snapshot.members(&Group::Series(name.into()), fields)?,
        };
        let is_own_work = |member: &Member| member.book.work == book.work;
        let formats = by_author.iter().filter(|member| is_own_work(member) && member.id() != book.id);
        let mut formats: Vec<Member> = formats.copied().collect();
        formats.sort_unstable_by_key(|member| member.shelf_order());

        let shown_works: HashSet<u32> = series.iter().map(|member| member.book.work).chain([book.work]).collect();
        let others = by_author.into_iter().filter(|member| !shown_works.contains(&member.book.work));

        let mut volumes = one_per_work(series);
        volumes.sort_unstable_by_key(|member| member.series_order());
        let place = volumes.iter().position(is_own_work).unwrap_or(0);
        let first = place.saturating_sub(VOLUMES_BEFORE).min(volumes.len().saturating_sub(limit));
        let volumes = volumes[first..].iter().take(limit);
        Ok(RelativeIds {
            formats: formats.into_iter().take(MAX_FORMATS).map(Member::id).collect(),
            volumes: volumes.map(|member| if is_own_work(member) { book.id } else { member.id() }).collect(),
            by_author: first_works(others.collect(), limit),
        })
    }
}

/// Keeps the cheapest format of each work that is in stock, or else the cheapest.
fn one_per_work(mut members: Vec<Member>) -> Vec<Member> {
    members.sort_unstable_by_key(|member| (member.book.work, !member.is_in_stock, member.book.price, member.book.id));
    members.dedup_by_key(|member| member.book.work);
    members
}

/// Returns the first works in the order of a shelf. It does not sort all, because an author may have thousands.
fn first_works(mut members: Vec<Member>, limit: usize) -> Vec<ItemId> {
    let enough = limit * (MAX_FORMATS + 1);
    if members.len() > enough {
        members.select_nth_unstable_by_key(enough, |member| member.shelf_order());
        members.truncate(enough);
    }
    let mut works = one_per_work(members);
    works.sort_unstable_by_key(|member| member.shelf_order());
    works.into_iter().take(limit).map(Member::id).collect()
}

/// Returns the documents of a group in ascending order, without deleted ones.
fn documents(group: &Group, segment: &SegmentReader, fields: Fields) -> Result<Vec<u32>, IndexError> {
    let term = Term::from_field_text(fields.words, &group.term());
    let postings = segment.inverted_index(fields.words)?.read_postings(&term, IndexRecordOption::Basic)?;
    let Some(mut postings) = postings else { return Ok(Vec::new()) };
    let all = std::iter::successors(Some(postings.doc()), |_| Some(postings.advance()));
    Ok(all.take_while(|doc| *doc != TERMINATED).filter(|doc| !segment.is_deleted(*doc)).collect())
}

impl Snapshot {
    fn members(&self, group: &Group, fields: Fields) -> Result<Vec<Member>, IndexError> {
        let mut members = Vec::new();
        for (segment, columns) in self.searcher.segment_readers().iter().zip(&self.columns) {
            for doc in documents(group, segment, fields)? {
                let (counted, book) = (columns.counted[doc as usize], columns.sorted[doc as usize]);
                if !counted.has_scope(Scope::Offer) {
                    members.push(Member { book, is_in_stock: counted.available() });
                }
            }
        }
        Ok(members)
    }

    /// Returns for each segment the documents to which the groups limit a search, in ascending order; `None` without groups.
    pub(super) fn group_documents(
        &self,
        ask: &IndexRequest,
        fields: Fields,
    ) -> Result<Option<Vec<Vec<u32>>>, IndexError> {
        let Some((first, others)) = ask.groups.split_first() else { return Ok(None) };
        let works: Option<HashSet<u32>> = if ask.by_title && ask.sort == Sort::Volume {
            Some(one_per_work(self.members(first, fields)?).into_iter().map(|member| member.book.id).collect())
        } else {
            None
        };
        let mut by_segment = Vec::new();
        for (segment, columns) in self.searcher.segment_readers().iter().zip(&self.columns) {
            let mut in_all = documents(first, segment, fields)?;
            for group in others {
                let in_group = documents(group, segment, fields)?;
                in_all.retain(|doc| in_group.binary_search(doc).is_ok());
            }
            if let Some(works) = &works {
                in_all.retain(|doc| works.contains(&columns.sorted[*doc as usize].id));
            }
            by_segment.push(in_all);
        }
        Ok(Some(by_segment))
    }
}

//! What an import at the desk keeps in memory for afterwards: the covers that can be fetched, and the tags. Pure.
//!
//! No replica fetches a cover (decision 13). A frontend starts `catalog fetch-covers`, which asks here for a few at a time and reports
//! its results. So every frontend can show the progress, and another command can go on where one has ended.

use domain::ItemId;
use domain::message::Message;
use std::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};
use std::time::{Duration, Instant};
use wire::import::{CoverProgress, CoverResult, MAX_LISTED, MAX_TAGGED, MissingCover, Tag};

/// Maximum covers of one import.
pub(super) const MAX_COVERS: u64 = 50_000;
/// Covers that the command gets at a time.
const PORTION: usize = 8;
/// A command that has been silent for this time has ended. A cover with three redirects can take 100 seconds, and
/// a busy server 70 more.
const SILENCE: Duration = Duration::from_mins(3);

/// Whether a file names a cover by a web address, and not as another file.
pub(crate) fn is_address(source: &str) -> bool {
    source.contains("://")
}

#[derive(Default)]
pub(super) struct CoverQueue {
    pending: VecDeque<MissingCover>,
    failed: Vec<(MissingCover, String)>,
    fetched: u64,
    /// When the command that is fetching them was last heard of.
    last_report: Option<Instant>,
}

impl CoverQueue {
    pub(super) fn new(covers: Vec<MissingCover>) -> Self {
        Self { pending: covers.into(), ..Self::default() }
    }

    pub(super) fn is_running(&self, now: Instant) -> bool {
        self.last_report.is_some_and(|last| now < last + SILENCE)
    }

    /// Returns whether a command has to be started. It also tries the failed covers again.
    pub(super) fn begin(&mut self, now: Instant) -> bool {
        if self.is_running(now) {
            return false;
        }
        self.pending.extend(self.failed.drain(..).map(|(cover, _)| cover));
        self.last_report = (!self.pending.is_empty()).then_some(now);
        self.last_report.is_some()
    }

    pub(super) fn stop(&mut self) {
        self.last_report = None;
    }

    /// Records results, and returns the next covers; none if the command is to end.
    pub(super) fn next(&mut self, results: Vec<CoverResult>, now: Instant) -> Vec<MissingCover> {
        for CoverResult { item, error } in results {
            let place = self.pending.iter().take(PORTION).position(|cover| cover.item == item);
            match (place.and_then(|place| self.pending.remove(place)), error) {
                (Some(cover), Some(error)) => self.failed.push((cover, error)),
                (Some(_), None) => self.fetched += 1,
                (None, _) => (),
            }
        }
        self.last_report = self.last_report.filter(|_| !self.pending.is_empty()).map(|_| now);
        self.pending.iter().take(if self.last_report.is_some() { PORTION } else { 0 }).cloned().collect()
    }

    pub(super) fn progress(&self, now: Instant) -> CoverProgress {
        let (fetched, pending) = (self.fetched, self.pending.len() as u64);
        let mut progress = CoverProgress { fetched, pending, is_running: self.is_running(now), ..Default::default() };
        for (cover, error) in &self.failed {
            progress.failed.add(|| Message::quoted(&cover.title, Message::text(error)));
        }
        progress
    }
}

/// The tags of a file, by their names in lower case.
#[derive(Default)]
pub(super) struct Tags(BTreeMap<String, Tag>);

impl Tags {
    pub(super) fn add(&mut self, name: String, item: ItemId) {
        let tag = self.0.entry(name.to_lowercase()).or_insert(Tag { name, number: 0, books: Vec::new() });
        if tag.books.last() != Some(&item) {
            tag.number += 1;
            tag.books.extend((tag.books.len() < MAX_TAGGED).then_some(item));
        }
    }

    /// The number of tags that several books share, and the most common of them.
    pub(super) fn into_common(self) -> (u64, Vec<Tag>) {
        let mut tags: Vec<Tag> = self.0.into_values().filter(|tag| tag.number > 1).collect();
        let number = tags.len() as u64;
        tags.sort_by_key(|tag| Reverse(tag.number));
        tags.truncate(MAX_LISTED);
        (number, tags)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_command_begins_only_after_the_first_is_silent_and_goes_on_from_there() {
        let cover = |id| MissingCover { item: ItemId(id), title: format!("Book {id}"), address: String::new() };
        let result = |id, error: Option<&str>| CoverResult { item: ItemId(id), error: error.map(String::from) };
        let (mut queue, now) = (CoverQueue::new((1..=3).map(cover).collect()), Instant::now());
        assert_eq!([queue.begin(now), queue.begin(now)], [true, false]);
        let results = vec![result(2, Some("the server responded with status 404")), result(1, None)];
        assert_eq!(queue.next(results.clone(), now), [cover(3)]);
        assert_eq!(queue.next(results, now), [cover(3)]);
        assert_eq!(queue.progress(now).failed.first[0].to_string(), "\"Book 2\": the server responded with status 404");

        let later = now + SILENCE;
        assert!(queue.begin(later));
        assert_eq!(queue.next(Vec::new(), later), [cover(3), cover(2)]);
        queue.stop();
        assert_eq!(queue.next(vec![result(3, None)], later), []);
        assert_eq!(queue.progress(later), CoverProgress { fetched: 2, pending: 1, ..CoverProgress::default() });
    }
}

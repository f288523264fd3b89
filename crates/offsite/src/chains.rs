//! Decides from the names of the files which ones a restore reads, and which ones are deleted. Pure.

use crate::names::{Chain, FileHash, FileName};
use domain::DAY_MS;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// Orders the states of a shop. All that a restored shop sends is newer than the files of the server that it has replaced.
pub const fn rank(file: &FileName) -> (u64, u64, u32) {
    (file.chain.generation, file.at_ms, file.number)
}

/// Returns the newest of these files, whether it can be restored or not.
pub fn newest<'a>(files: impl IntoIterator<Item = &'a FileName>) -> Option<FileName> {
    files.into_iter().copied().max_by_key(rank)
}

/// Returns the files of the newest state that lacks none, from its base on. Empty if there is no such state.
pub fn newest_whole(files: &BTreeSet<FileName>) -> Vec<FileName> {
    let mut whole: BTreeMap<(Chain, FileHash), FileName> = BTreeMap::new();
    for file in files {
        if file.previous.is_none_or(|previous| whole.contains_key(&(file.chain, previous))) {
            // The first one stays, so that no forged name leads in a circle.
            whole.entry((file.chain, file.hash)).or_insert(*file);
        }
    }
    let before = |file: &FileName| whole.get(&(file.chain, file.previous?)).copied();
    let mut path: Vec<FileName> = std::iter::successors(newest(whole.values()), before).collect();
    path.reverse();
    path
}

/// Returns `last` and the files before it, back to its base or to a gap. Empty if `last` is not there.
pub fn path_to(files: &BTreeSet<FileName>, last: &FileName) -> BTreeSet<FileName> {
    let mut path = BTreeSet::new();
    let mut next = Some(last.hash);
    for file in files.range(last.chain.base()..=*last).rev() {
        if next == Some(file.hash) {
            next = file.previous;
            path.insert(*file);
        }
    }
    path
}

/// Returns the files that no other one follows, latest first. Together, their states have all that the bucket has.
pub fn ends(files: &BTreeSet<FileName>) -> Vec<FileName> {
    let followed: BTreeSet<(Chain, FileHash)> =
        files.iter().filter_map(|file| Some((file.chain, file.previous?))).collect();
    let mut ends: Vec<FileName> =
        files.iter().filter(|file| !followed.contains(&(file.chain, file.hash))).copied().collect();
    ends.sort_by_key(|file| Reverse(file.at_ms));
    ends
}

/// Returns the files that are newer than `reached`, and follow a file that is not there.
pub fn after_gaps(files: &BTreeSet<FileName>, reached: Option<&FileName>) -> Vec<FileName> {
    let present: BTreeSet<(Chain, FileHash)> = files.iter().map(|file| (file.chain, file.hash)).collect();
    let is_after_gap =
        |file: &&FileName| file.previous.is_some_and(|previous| !present.contains(&(file.chain, previous)));
    let newest_of_chain = |chain: Chain| files.iter().filter(|file| file.chain == chain).map(rank).max();
    files.iter().filter(is_after_gap).filter(|file| newest_of_chain(file.chain) > reached.map(rank)).copied().collect()
}

/// Whether a chain is old enough to be deleted. `bases` are the chains that have their base.
///
/// The last chain before a restore may have orders that the restore has left out, so it stays for `keep` days after that restore.
pub fn is_expired(chain: Chain, bases: &[Chain], keep: usize, now_ms: u64) -> bool {
    let is_recent_restore = |next: &Chain| {
        next.generation > chain.generation && now_ms.saturating_sub(next.generation) / DAY_MS < keep as u64
    };
    let next = bases.iter().filter(|base| **base > chain).min();
    chain.began_ms < kept_from_ms(bases, keep, now_ms) && !next.is_some_and(is_recent_restore)
}

/// Returns the first day that stays in the bucket, as its first millisecond: the bases of the last `keep` days on which there was
/// one. Counting days keeps the history when a few restarts or updates each make a base.
fn kept_from_ms(bases: &[Chain], keep: usize, now_ms: u64) -> u64 {
    let days: BTreeSet<u64> =
        bases.iter().filter(|base| base.began_ms <= now_ms).map(|base| base.began_ms / DAY_MS).collect();
    days.into_iter().rev().nth(keep.saturating_sub(1)).map_or(0, |day| day * DAY_MS)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn hash(at_ms: u64) -> FileHash {
        blake3::hash(&at_ms.to_be_bytes()).into()
    }

    /// A base and its increments at these times.
    fn chain(generation: u64, times: &[u64]) -> Vec<FileName> {
        let mut files = vec![FileName::new_base(generation, times[0], hash(times[0]))];
        for at_ms in &times[1..] {
            files.push(files[files.len() - 1].next(*at_ms, hash(*at_ms)));
        }
        files
    }

    fn restored_times(files: &[FileName]) -> Vec<u64> {
        newest_whole(&files.iter().copied().collect()).iter().map(|file| file.at_ms).collect()
    }

    #[test]
    fn the_newest_state_wins_whichever_base_is_newer() {
        assert_eq!(restored_times(&[chain(0, &[1, 4, 6]), chain(0, &[2, 5])].concat()), [1, 4, 6]);
    }

    #[test]
    fn an_old_server_that_comes_back_does_not_win() {
        assert_eq!(restored_times(&[chain(0, &[1, 2, 9]), chain(3, &[4, 5])].concat()), [4, 5]);
    }

    #[test]
    fn an_upload_whose_sender_was_killed_is_passed_over() {
        let files = [chain(0, &[1, 2, 3]), chain(0, &[1, 2, 4, 5])].concat();
        assert_eq!(restored_times(&files), [1, 2, 4, 5]);
    }

    #[test]
    fn a_gap_ends_its_chain_and_is_named_only_if_it_hides_a_newer_state() {
        let (old, new) = (chain(0, &[1, 2, 3]), chain(0, &[4, 5, 6, 7]));
        let files: BTreeSet<FileName> = [old[0], old[2], new[0], new[1], new[3]].into();
        let path = newest_whole(&files);
        assert_eq!(path, new[..2]);
        assert_eq!(after_gaps(&files, path.last()), [new[3]]);
        let without_base: BTreeSet<FileName> = new[1..].iter().copied().collect();
        assert_eq!((newest_whole(&without_base), after_gaps(&without_base, None)), (Vec::new(), vec![new[1]]));
    }

    #[test]
    fn each_branch_has_an_end_and_a_path() {
        let (lost, continued) = (chain(0, &[1, 2, 3, 4]), chain(0, &[1, 2, 5]));
        let files: BTreeSet<FileName> = lost.iter().chain(&continued).copied().collect();
        assert_eq!(ends(&files), [continued[2], lost[3]]);
        assert_eq!(Vec::from_iter(path_to(&files, &lost[3])), lost);
        assert_eq!(path_to(&[lost[0], lost[2], lost[3]].into(), &lost[3]), [lost[2], lost[3]].into());
    }

    #[test]
    fn the_last_chain_before_a_restore_outlasts_its_day() {
        let bases = [(0, 1), (0, 2), (9, 9)].map(|(restored, day)| chain(restored * DAY_MS, &[day * DAY_MS])[0].chain);
        let expired_on = |day: u64| bases.map(|chain| is_expired(chain, &bases, 1, day * DAY_MS));
        assert_eq!([expired_on(9), expired_on(10)], [[true, false, false], [true, true, false]]);
    }

    #[test]
    fn days_with_a_base_are_kept_however_many_bases_they_have() {
        let bases = [1, 5, 9, 9, 9, 99].map(|day| chain(0, &[day * DAY_MS + 7])[0].chain);
        let first_days = [1, 2, 3, 4].map(|keep| kept_from_ms(&bases, keep, 10 * DAY_MS) / DAY_MS);
        assert_eq!(first_days, [9, 5, 1, 0], "a base from the future does not count");
    }
}

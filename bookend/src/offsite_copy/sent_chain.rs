//! What this machine has sent to the bucket, and whether its next file can continue that. Pure.
//!
//! The shop can't read its files in the bucket, so it keeps this record. Each machine has its own, and so its own chain.

use crate::back_up::ChangeCursors;
use backup::{Header, Part, Row};
use domain::{DAY_MS, MINUTE_MS};
use journal::Heads;
use offsite::names::FileName;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A chain with increments gets a new base after this time.
const MAX_AGE_MS: u64 = DAY_MS;
/// A chain with fewer files is compared with the bucket before each upload. The list of a longer one would be most of the traffic.
const SHORT_CHAIN: u32 = 100;
/// Time between two comparisons of a longer chain.
const COMPARE_INTERVAL_MS: u64 = 5 * MINUTE_MS;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct SentChain {
    /// The fingerprint of the bucket and the public keys.
    pub(super) target: String,
    /// The version of the program that has made the base.
    pub(super) version: String,
    pub(super) last: FileName,
    journals: BTreeMap<Part, Heads>,
    /// The hash of the settings and secrets in the last file.
    files: String,
    /// The last changes of rows that the chain has.
    pub(super) sent: ChangeCursors,
    /// Up to these, only carts have changed since.
    pub(super) examined: ChangeCursors,
    /// The size of all its files, if it was recorded.
    #[serde(default)]
    bytes: Option<u64>,
    /// When the record was last compared with the bucket.
    #[serde(default)]
    pub(super) compared_ms: u64,
    /// Whether the bucket lacked one of its files then.
    #[serde(default)]
    pub(super) has_gap: bool,
}

/// How the shop's present journals and files relate to those of a chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Relation {
    Same,
    Ahead,
    /// The chain has entries that the shop does not have, as after a restore or the loss of a disk.
    Diverged,
    /// A tier has none of its journals any more, although the shop was not restored.
    Lost,
}

impl SentChain {
    pub(super) const RECORD: &str = "chain.json";

    /// The record of a base with its size and its header.
    pub(super) fn new(
        target: String,
        version: String,
        (last, bytes): (FileName, u64),
        header: &Header,
        sent: ChangeCursors,
    ) -> Self {
        Self {
            target,
            version,
            last,
            journals: header.journals.clone(),
            files: hash_of_files(header),
            examined: sent.clone(),
            sent,
            bytes: Some(bytes),
            compared_ms: last.at_ms,
            has_gap: false,
        }
    }

    /// Returns the record after one more increment.
    pub(super) fn extended(self, (last, bytes): (FileName, u64), header: &Header, sent: ChangeCursors) -> Self {
        let next = Self::new(self.target, self.version, (last, bytes), header, sent);
        Self { bytes: self.bytes.map(|before| before + bytes), compared_ms: self.compared_ms, ..next }
    }

    pub(super) fn has_size(&self, bytes: u64) -> bool {
        self.bytes.is_none_or(|sent| sent == bytes)
    }

    /// Returns the time up to which this machine has seen all files of the bucket.
    pub(super) fn known_until_ms(&self) -> u64 {
        self.compared_ms.min(self.last.at_ms)
    }

    /// Whether the last file of a long chain was sent without a comparison.
    pub(super) const fn has_uncompared_files(&self) -> bool {
        self.last.number >= SHORT_CHAIN && self.compared_ms < self.last.at_ms
    }

    pub(super) const fn is_due_for_comparison(&self, now_ms: u64) -> bool {
        self.last.number < SHORT_CHAIN || now_ms.abs_diff(self.compared_ms) >= COMPARE_INTERVAL_MS
    }

    pub(super) const fn journals(&self) -> &BTreeMap<Part, Heads> {
        &self.journals
    }

    /// Compares the header of the next file. Whether a longer journal has the same beginning shows only when its entries are read.
    pub(super) fn compare(&self, next: &Header) -> Relation {
        let is_continued = |(part, heads): (&Part, &Heads)| {
            heads.iter().all(|(actor, sent)| {
                let now = next.journals.get(part).and_then(|heads| heads.get(actor));
                now.is_some_and(|now| now == sent || now.seq > sent.seq)
            })
        };
        let is_gone = |(part, heads): (&Part, &Heads)| {
            let is_left = |actor| next.journals.get(part).is_some_and(|now| now.contains_key(actor));
            !heads.is_empty() && !heads.keys().any(is_left)
        };
        let is_restored = next.generation() != self.last.chain.generation;
        if !is_restored && self.journals.iter().any(is_gone) {
            Relation::Lost
        } else if is_restored || !self.journals.iter().all(is_continued) {
            Relation::Diverged
        } else if next.journals == self.journals && hash_of_files(next) == self.files {
            Relation::Same
        } else {
            Relation::Ahead
        }
    }

    /// Whether it is time for a new base. The chain goes on until that is in the bucket.
    pub(super) fn is_due_for_base(&self, version: &str, now_ms: u64) -> bool {
        let has_changed = self.last.number > 0;
        self.version != version || has_changed && now_ms.abs_diff(self.last.chain.began_ms) >= MAX_AGE_MS
    }
}

fn hash_of_files(header: &Header) -> String {
    let json = serde_json::to_vec(&(&header.files, &header.currency)).expect("texts have a JSON form");
    blake3::hash(&json).to_hex().to_string()
}

/// Whether the change of this row alone is worth a request. Every visitor, and every crawler, may fill a cart.
pub(super) fn is_worth_sending(part: Part, row: &Row) -> bool {
    match part {
        Part::Order | Part::Catalog => true,
        Part::Cart => !row.key.starts_with("cart/"),
    }
}

#[cfg(test)]
mod tests {
    use super::{MAX_AGE_MS, Relation, SentChain};
    use backup::{Header, Part};
    use config::Restore;
    use journal::{ActorId, Body, Head};
    use offsite::names::FileName;

    fn header(entries: &[&str]) -> Header {
        let actor = ActorId::from_bits(1);
        let head = entries.iter().fold(Head::genesis(actor), |head, text| head.next(&Body::write(text).expect("JSON")));
        Header { journals: [(Part::Order, [(actor, head)].into())].into(), ..Header::default() }
    }

    fn chain() -> SentChain {
        let base = FileName::new_base(0, 0, blake3::hash(b"").into());
        SentChain::new("target".into(), "1".into(), (base, 9), &header(&["a", "b"]), [].into())
    }

    #[test]
    fn a_chain_is_continued_only_by_the_same_history() {
        let (mut restored, mut edited) = (header(&["a", "b", "c"]), header(&["a", "b"]));
        restored.files.secrets.insert(Restore::FILE.into(), "5 4".into());
        edited.files.env_cfg = "backup_keep=3".into();
        for (next, relation) in [
            (header(&["a", "b"]), Relation::Same),
            (header(&["a", "b", "c"]), Relation::Ahead),
            (edited, Relation::Ahead),
            (header(&["a"]), Relation::Diverged),
            (header(&["a", "x"]), Relation::Diverged),
            (Header::default(), Relation::Lost),
            (restored, Relation::Diverged),
        ] {
            assert_eq!(chain().compare(&next), relation, "{next:?}");
        }
    }

    #[test]
    fn a_base_is_due_after_an_update_and_after_a_day_with_changes() {
        let idle = chain();
        let busy = SentChain { last: idle.last.next(1, blake3::hash(b"1").into()), ..chain() };
        assert!(!idle.is_due_for_base("1", 9 * MAX_AGE_MS) && idle.is_due_for_base("2", 0));
        assert!(!busy.is_due_for_base("1", MAX_AGE_MS - 1) && busy.is_due_for_base("1", MAX_AGE_MS));
    }
}

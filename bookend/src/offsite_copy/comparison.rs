//! Compares a shop with its bucket. The shop's own record can't be trusted alone: files may have been deleted, and a snapshot of
//! the server takes the record back in time together with the data.
//!
//! A file that the record does not have proves nothing. Its sender may have been killed, or run on another machine. But if the
//! file's manifest names a journal entry that no replica has, the shop has lost that entry. The same goes for the record's own last
//! file, because the replicas may be on another disk or machine, and go back in time without the record.

use super::folder::{Chains, Folder};
use super::sent_chain::SentChain;
use crate::back_up::Sources;
use backup::{ManifestKey, Part};
use config::Secrets;
use journal::Heads;
use offsite::names::{Chain, FileName};
use offsite::records::Records;
use offsite::{Failure, chains};
use serde::{Deserialize, Serialize};
use serve::command_line::Fatal;
use std::collections::{BTreeMap, BTreeSet};

/// The record with the [`Doubts`].
const DOUBTS: &str = "doubts.json";
/// How many of the newest chains are listed, and how many of the newest files are tried for a manifest.
const MAX_CANDIDATES: usize = 3;

/// What the bucket has, beside the record.
pub(super) struct Comparison {
    /// Whether every file of the record's chain is there, at its full size.
    pub(super) is_whole: bool,
    /// The newest file that the record does not have.
    pub(super) doubt: Option<Doubt>,
}

/// A file of the bucket whose entries have not been found in the shop yet.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct Doubt {
    pub(super) file: FileName,
    /// The time of the last file that this machine remembered. If the record is newer than the data, the start of its chain.
    pub(super) remembered_ms: Option<u64>,
    journals: BTreeMap<Part, Heads>,
    /// The shop's last restore at that time. The next restore ends the doubt.
    generation: u64,
    /// Whether all replicas were searched in vain.
    is_proven: bool,
}

impl Doubt {
    /// The last file that this machine has sent; `None` if the shop was restored since.
    pub(super) fn from_record(record: &SentChain, secrets: &Secrets) -> Option<Self> {
        let generation = generation(secrets);
        (record.last.chain.generation == generation).then(|| Self {
            file: record.last,
            remembered_ms: Some(record.last.chain.began_ms),
            journals: record.journals().clone(),
            generation,
            is_proven: false,
        })
    }

    /// Whether the file is from a server on which the shop was restored later.
    pub(super) const fn is_from_successor(&self) -> bool {
        self.file.chain.generation > self.generation
    }
}

/// Returns the time of the shop's last restore, as the names of its files have it.
pub(super) fn generation(secrets: &Secrets) -> u64 {
    secrets.restore().map_or(0, |restore| restore.at_ms)
}

/// Lists the record's chain and the later ones. `has_other_senders` adds earlier ones, which another machine may have continued.
pub(super) async fn compare(
    folder: &Folder,
    Chains { bases: mut sizes, all }: Chains,
    record: Option<&SentChain>,
    secrets: &Secrets,
    has_other_senders: bool,
) -> Result<Comparison, Failure> {
    let generation = generation(secrets);
    let record = record.filter(|record| record.last.chain.generation == generation);
    let known = (generation, record.map_or(0, SentChain::known_until_ms));
    let may_have_news = |chain: &Chain| {
        (chain.generation, chain.began_ms) > known || has_other_senders && chain.generation == generation
    };
    let newest = all.into_iter().rev().filter(may_have_news).take(MAX_CANDIDATES);
    for chain in newest.chain(record.map(|record| record.last.chain)).collect::<BTreeSet<_>>() {
        sizes.extend(folder.increments(chain).await?);
    }
    let files: BTreeSet<FileName> = sizes.keys().copied().collect();
    let own = record.map_or_default(|record| chains::path_to(&files, &record.last));
    let bytes = own.iter().map(|file| sizes[file]).sum();
    let is_whole = record.is_some_and(|record| own.contains(&record.last.chain.base()) && record.has_size(bytes));

    let mut news: Vec<FileName> = files.difference(&own).copied().collect();
    news.retain(|file| (file.chain.generation, file.at_ms) > known);
    news.sort_by_key(chains::rank);
    for file in news.into_iter().rev().take(MAX_CANDIDATES) {
        let manifest = ManifestKey::new(secrets.names.expose()).read(&folder.read_start(file).await?);
        // A renamed file must not close the shop.
        let manifest =
            manifest.filter(|manifest| manifest.at_ms == file.at_ms && manifest.generation == file.chain.generation);
        let Some(mut journals) = manifest.map(|manifest| manifest.journals) else { continue };
        // Every restore writes entries about the stock, even one that somebody has only tried on another computer.
        journals.retain(|part, _| file.chain.generation == generation || matches!(part, Part::Order));
        let remembered_ms = record.map(|record| record.last.at_ms);
        return Ok(Comparison {
            is_whole,
            doubt: Some(Doubt { file, remembered_ms, journals, generation, is_proven: false }),
        });
    }
    Ok(Comparison { is_whole, doubt: None })
}

/// The open doubts of this machine. They are stored, because a replica that is down may have the entries, and because a proven
/// loss must not be forgotten while the bucket is down.
pub(super) struct Doubts(Vec<Doubt>);

impl Doubts {
    pub(super) fn read(records: &Records, secrets: &Secrets) -> Self {
        let mut doubts: Vec<Doubt> = records.read(DOUBTS).unwrap_or_default();
        doubts.retain(|doubt| doubt.generation == generation(secrets));
        Self(doubts)
    }

    pub(super) fn forget(records: &Records) {
        records.remove(DOUBTS);
    }

    /// Returns a file with changes that the shop has lost.
    pub(super) fn loss(self) -> Option<Doubt> {
        self.0.into_iter().rfind(|doubt| doubt.is_proven)
    }

    /// Looks for the entries of these doubts and of a `new` one, and stores the doubts that remain. The sources are opened only
    /// now, so that they are not older than the files.
    pub(super) fn settle(
        self,
        new: Option<Doubt>,
        records: &Records,
        open_sources: impl FnOnce() -> Result<Sources, Fatal>,
    ) -> Result<Self, Failure> {
        let new = new.filter(|new| self.0.iter().all(|doubt| doubt.file != new.file));
        if self.0.is_empty() && new.is_none() {
            return Ok(self);
        }
        let sources = open_sources().map_err(Failure::local)?;
        let mut open = Vec::new();
        for doubt in self.0.iter().cloned().chain(new) {
            if !sources.is_restored_after(doubt.file.at_ms)
                && !sources.has_entries(&doubt.journals).map_err(Failure::local)?
            {
                open.push(Doubt { is_proven: doubt.is_proven || sources.has_all_journals(), ..doubt });
            }
        }
        if open != self.0 {
            records.write(DOUBTS, &open)?;
        }
        Ok(Self(open))
    }
}

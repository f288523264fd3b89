//! Writes a base or an increment, checks it, and uploads it. The methods wait, so they need a thread that may, in a runtime.
//!
//! The record of the chain is written only after the upload. So a sender that is killed leaves at most a file that nothing follows,
//! and the next one sends the same changes again.

use super::report;
use super::sent_chain::{Relation, SentChain, is_worth_sending};
use crate::back_up::{ChangeCursors, Sources};
use crate::machine_files::MachineFiles;
use crate::programs::VERSION;
use crate::progress::share;
use crate::shop::{Shop, failed};
use backup::{BackupReader, BackupWriter, FileError, Header, Part, Recipients, Record};
use cluster::{Roster, Secrets};
use futures::{StreamExt as _, TryStreamExt as _, stream};
use journal::Heads;
use offsite::job::{Message, Outcome, Target};
use offsite::names::{self, Chain, FileHash, FileName};
use offsite::{Bucket, Cause, Depth, Failure, Upload, chains};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serve::clock;
use serve::command_line::Fatal;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::io::{self, BufWriter, Seek as _};
use std::time::Duration;
use tokio::runtime::Handle;

/// The files in [`cluster::Paths::offsite`].
const CHAIN_RECORD: &str = "chain.json";
const CHAIN_LOCK: &str = "chain.lock";
const BASE_LOCK: &str = "base.lock";
/// The uploads in parts that were begun last, of a base and of an increment.
const BASE_UPLOAD: &str = "base-upload.json";
const INCREMENT_UPLOAD: &str = "increment-upload.json";
/// Maximum wait for a replica on another machine. While that machine is off, each of its replicas delays the copy by this much.
const PROBE_TIMEOUT: Duration = Duration::from_secs(2);
const CONCURRENT_DELETIONS: usize = 8;
/// The progress of a base when its upload begins.
const WRITTEN_PERCENT: u8 = 40;
const NEEDS_BASE: Outcome = Outcome { stored_ms: None, needs_base: true, lacks_replicas: false };
/// A base of such data would hide the real shop from a restore.
const LOST_DATA: &str = "the shop has lost data that it had confirmed, so its off-site copy has been left untouched. Restore the shop from \
    that copy. To continue with the current data instead, delete the folder data/offsite";

pub(super) struct Sender {
    shop: Shop,
    roster: Roster,
    secrets: Secrets,
    target: Target,
    /// Most increments have nothing to send, and need no client.
    bucket: OnceCell<Bucket>,
}

/// A file that is written and checked. It has no name on the disk, so it is gone however the process ends.
struct Draft {
    file: File,
    hash: FileHash,
}

/// The chains in the shop's folder of the bucket.
struct Chains {
    with_base: Vec<Chain>,
    /// Also those of which only increments are left.
    all: BTreeSet<Chain>,
}

impl Sender {
    pub(super) fn new(shop: Shop, target: Target) -> Result<Self, Failure> {
        if shop.paths.rehearsal().exists() || !shop.has_secrets() || target.recipients.is_empty() {
            return Err(Failure::local("only a live shop with a public key can send an off-site copy"));
        }
        if shop.paths.outdated().exists() {
            return Err(Failure::new(Cause::Outdated, "this machine has data from before the restore"));
        }
        clock::watch(&shop.paths);
        let roster = shop.roster().map_err(Failure::local)?;
        let secrets = Secrets::open(shop.paths.root()).map_err(Failure::local)?;
        let secrets = Secrets { encrypt: roster.spans_machines(), ..secrets };
        let sender = Self { shop, roster, secrets, target, bucket: OnceCell::new() };
        fs::create_dir_all(sender.shop.paths.offsite()).map_err(|error| sender.disk_failure(&error))?;
        Ok(sender)
    }

    /// Sends what has changed since this machine's last file. Makes no request if nothing but carts has.
    pub(super) fn send_increment(&self) -> Result<Outcome, Failure> {
        let lock = self.open_lock(CHAIN_LOCK)?;
        lock.lock().map_err(|error| self.disk_failure(&error))?;
        let chain =
            self.read_record::<SentChain>(CHAIN_RECORD).filter(|chain| chain.target == self.target.fingerprint());
        let Some(chain) = chain else { return Ok(NEEDS_BASE) };
        let now_ms = clock::now_ms();
        let (sources, header) = self.open_sources(now_ms.max(chain.last.at_ms + 1))?;
        let header = Header { previous: Some(chain.last.to_string()), ..header };
        let up_to_date = Outcome {
            stored_ms: Some(now_ms),
            needs_base: chain.is_due_for_base(VERSION, now_ms),
            lacks_replicas: !sources.has_all_replicas(),
        };
        match chain.compare(&header) {
            Relation::Lost => return Err(Failure::local(LOST_DATA)),
            Relation::Diverged => return Ok(NEEDS_BASE),
            Relation::Same if self.has_only_new_carts(&chain, &sources)? => return Ok(up_to_date),
            Relation::Same | Relation::Ahead => (),
        }
        // The base may have been deleted from the bucket.
        if !self.list_chains(header.generation())?.with_base.contains(&chain.last.chain) {
            return Ok(NEEDS_BASE);
        }
        let mut cursors = None;
        let draft = self.write_draft(&header, chain.journals().clone(), |write| {
            sources.read_entries(chain.journals(), |part, run| write(&Record::Entries(part, run)))?;
            cursors = sources.read_changes(&chain.sent, |part, rows| write(&Record::Rows(part, rows)))?;
            Ok(())
        })?;
        // The check fails if a journal has another history than the chain.
        let (Ok(draft), Some(cursors)) = (draft, cursors) else { return Ok(NEEDS_BASE) };
        let name = chain.last.next(header.at_ms, draft.hash);
        self.upload(name, &draft, INCREMENT_UPLOAD)?;
        self.write_record(CHAIN_RECORD, &SentChain::new(chain.target, chain.version, name, &header, cursors))?;
        Ok(up_to_date)
    }

    /// Begins a new chain, and deletes the oldest ones. Increments of the present chain go on meanwhile.
    pub(super) fn send_base(&self) -> Result<Outcome, Failure> {
        let lock = self.open_lock(BASE_LOCK)?;
        if lock.try_lock().is_err() {
            // Another frontend of this machine is sending one.
            return Ok(Outcome::default());
        }
        // First, so that no base is written for a bucket that does not answer.
        let generation = self.secrets.restore().map_or(0, |restore| restore.at_ms);
        self.list_chains(generation)?;
        let (sources, header) = self.open_sources(clock::now_ms())?;
        let mut reported = None;
        let draft = self.write_draft(&header, BTreeMap::new(), |write| {
            sources.export(|record, percent| {
                if reported.replace(percent) != Some(percent) {
                    report(&Message::Progress(share(percent.into(), 100, WRITTEN_PERCENT)));
                }
                write(record)
            })
        })?;
        let draft = draft.map_err(|error| Failure::local(format!("the new file {error}")))?;
        let name = FileName::new_base(header.generation(), header.at_ms, draft.hash);
        self.upload(name, &draft, BASE_UPLOAD)?;
        self.continue_with(name, &header, sources.change_cursors())?;
        // The old chain has what changed during the upload, and must not go before the new one has it too.
        let outcome = self.send_increment()?;
        if outcome.stored_ms.is_some() {
            self.delete_old_chains(generation)?;
        }
        Ok(outcome)
    }

    fn continue_with(&self, base: FileName, header: &Header, cursors: ChangeCursors) -> Result<(), Failure> {
        let lock = self.open_lock(CHAIN_LOCK)?;
        lock.lock().map_err(|error| self.disk_failure(&error))?;
        self.write_record(
            CHAIN_RECORD,
            &SentChain::new(self.target.fingerprint(), VERSION.into(), base, header, cursors),
        )
    }

    /// Whether no row but carts has changed. Remembers how far it has looked, so that the next look does not read them again.
    fn has_only_new_carts(&self, chain: &SentChain, sources: &Sources) -> Result<bool, Failure> {
        let mut has_other_rows = false;
        let examined = sources.read_changes(&chain.examined, |part, rows| {
            has_other_rows |= rows.iter().any(|row| is_worth_sending(part, row));
            Ok(())
        });
        let Some(examined) = examined.map_err(Failure::local)?.filter(|_| !has_other_rows) else { return Ok(false) };
        if examined != chain.examined {
            let mut chain = chain.clone();
            chain.examined = examined;
            self.write_record(CHAIN_RECORD, &chain)?;
        }
        Ok(true)
    }

    fn open_sources(&self, at_ms: u64) -> Result<(Sources, Header), Failure> {
        let sources =
            Sources::open_within(&self.shop, &self.roster, &self.secrets, PROBE_TIMEOUT).map_err(Failure::local)?;
        if sources.has_lost_data() {
            return Err(Failure::local("the database is empty or is missing confirmed changes: see `bookend status`"));
        }
        let files = MachineFiles::read(&self.shop, &self.roster).map_err(Failure::local)?;
        let header = sources.header(at_ms, files.into_backup());
        Ok((sources, header))
    }

    /// Writes the records of `export`, and reads them again. The inner error says why they do not continue these `journals`.
    fn write_draft(
        &self,
        header: &Header,
        journals: BTreeMap<Part, Heads>,
        export: impl FnOnce(&mut dyn FnMut(&Record) -> Result<(), Fatal>) -> Result<(), Fatal>,
    ) -> Result<Result<Draft, FileError>, Failure> {
        let on_disk = |error: io::Error| self.disk_failure(&error);
        let (recipients, check_key) = Recipients::with_check_key(&self.target.recipients).map_err(Failure::local)?;
        let file = tempfile::tempfile_in(self.shop.paths.offsite()).map_err(on_disk)?;
        let mut writer = BackupWriter::new(BufWriter::new(file), &recipients, header).map_err(on_disk)?;
        export(&mut |record| writer.write(record).map_err(|error| failed(on_disk(error).detail)))
            .map_err(Failure::local)?;
        let output = writer.finish().and_then(|output| output.into_inner().map_err(io::IntoInnerError::into_error));
        let mut file = output.map_err(on_disk)?;

        file.rewind().map_err(on_disk)?;
        let hash = blake3::Hasher::new().update_reader(&file).map_err(on_disk)?.finalize().into();
        file.rewind().map_err(on_disk)?;
        let checked = BackupReader::after(&file, &check_key, journals).and_then(BackupReader::check);
        Ok(checked.map(|_| Draft { file, hash }))
    }

    /// Uploads a file. First deletes the parts that a killed sender has left, which the file `record` names.
    fn upload(&self, name: FileName, draft: &Draft, record: &str) -> Result<(), Failure> {
        let (bucket, runtime) = (self.bucket()?, Handle::current());
        if let Some(abandoned) = self.read_record::<Upload>(record) {
            // It may be gone already.
            drop(runtime.block_on(bucket.abort(&abandoned)));
            drop(fs::remove_file(self.shop.paths.offsite().join(record)));
        }
        let size = draft.file.metadata().map_err(|error| self.disk_failure(&error))?.len();
        let on_part = |upload: &Upload, sent: u64| {
            drop(self.write_record(record, upload));
            report(&Message::Progress(WRITTEN_PERCENT + share(sent, size, 100 - WRITTEN_PERCENT)));
        };
        runtime.block_on(bucket.upload(&self.key(name), &draft.file, on_part)).inspect_err(|failure| {
            // So that a lower `backup_keep` makes room.
            if let Cause::NoRoom = failure.cause {
                drop(self.delete_old_chains(name.chain.generation));
            }
        })?;
        drop(fs::remove_file(self.shop.paths.offsite().join(record)));
        Ok(())
    }

    /// Lists the chains with one request. Fails if one is of a later restore than `generation`: that shop has replaced this one.
    fn list_chains(&self, generation: u64) -> Result<Chains, Failure> {
        let listing = Handle::current().block_on(self.bucket()?.list(&self.key(""), Depth::Top))?;
        let bases = listing.files.iter().filter_map(|(name, _)| name.parse::<FileName>().ok());
        let with_base: Vec<Chain> = bases.map(|base| base.chain).collect();
        if let Some(later) = with_base.iter().find(|chain| chain.generation > generation) {
            return Err(Failure::new(Cause::Outdated, format!("it has sent {}", self.key(later.base()))));
        }
        let folders = listing.folders.iter().filter_map(|name| Chain::from_folder(name));
        Ok(Chains { all: folders.chain(with_base.iter().copied()).collect(), with_base })
    }

    /// Deletes the chains before the last `backup_keep` days. Files with other names are not the shop's, and stay.
    fn delete_old_chains(&self, generation: u64) -> Result<(), Failure> {
        if clock::jump().is_some() {
            return Ok(());
        }
        let (bucket, runtime) = (self.bucket()?, Handle::current());
        let Chains { with_base, all } = self.list_chains(generation)?;
        let kept_from_ms = chains::kept_from_ms(&with_base, self.roster.backups().keep, clock::now_ms());
        let own = self.read_record::<SentChain>(CHAIN_RECORD).map(|chain| chain.last.chain);
        for chain in all.into_iter().filter(|chain| chain.began_ms < kept_from_ms && Some(*chain) != own) {
            let listing = runtime.block_on(bucket.list(&self.key(format!("{chain}/")), Depth::All))?;
            let increments =
                listing.files.iter().filter_map(|(name, _)| format!("{chain}/{name}").parse::<FileName>().ok());
            // From its end, so that what an interruption leaves is still whole.
            let deletions = stream::iter(increments.rev()).map(async |name| bucket.delete(&self.key(name)).await);
            runtime.block_on(deletions.buffered(CONCURRENT_DELETIONS).try_collect::<()>())?;
            runtime.block_on(bucket.delete(&self.key(chain.base())))?;
            // Many chains may be due, and the frontend ends a process that is silent for long.
            report(&Message::Progress(100));
        }
        Ok(())
    }

    fn bucket(&self) -> Result<&Bucket, Failure> {
        if let Some(bucket) = self.bucket.get() {
            return Ok(bucket);
        }
        let bucket = Bucket::new(&self.target.bucket, clock::now_ms)?;
        Ok(self.bucket.get_or_init(|| bucket))
    }

    /// Returns the key of a name in the shop's folder.
    fn key(&self, name: impl std::fmt::Display) -> String {
        format!("{}{name}", names::folder(self.secrets.cluster))
    }

    fn open_lock(&self, name: &str) -> Result<File, Failure> {
        let path = self.shop.paths.offsite().join(name);
        File::options().create(true).append(true).open(path).map_err(|error| self.disk_failure(&error))
    }

    /// Reads a record. A missing or damaged one only costs a new base.
    fn read_record<T: DeserializeOwned>(&self, name: &str) -> Option<T> {
        serde_json::from_slice(&fs::read(self.shop.paths.offsite().join(name)).ok()?).ok()
    }

    fn write_record(&self, name: &str, record: &impl Serialize) -> Result<(), Failure> {
        let path = self.shop.paths.offsite().join(name);
        let draft = path.with_extension("new");
        let write = || fs::write(&draft, serde_json::to_vec(record)?).and_then(|()| fs::rename(&draft, &path));
        write().map_err(|error| self.disk_failure(&error))
    }

    fn disk_failure(&self, error: &io::Error) -> Failure {
        Failure::local(format!("{} can't be written: {error}", self.shop.paths.offsite().display()))
    }
}

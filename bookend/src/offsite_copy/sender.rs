//! Writes a base or an increment, checks it, and uploads it. The methods wait, so they need a thread that may, in a runtime.
//!
//! The record of the chain is written only after the upload. So a sender that is killed leaves at most a file that nothing follows,
//! and the next one sends the same changes again.

use super::comparison::{Doubt, Doubts, compare, generation};
use super::folder::{Chains, Folder};
use super::report;
use super::sent_chain::{Relation, SentChain, is_worth_sending};
use crate::back_up::Sources;
use crate::env_cfg_edits::without_keys;
use crate::machine_files::MachineFiles;
use crate::progress::share;
use crate::shop::{Shop, failed, failed_at};
use backup::{BackupReader, BackupWriter, FileError, Header, Manifest, ManifestKey, Part, Recipients, Record};
use config::{Roster, Secrets};
use domain::calendar::utc_text;
use futures::{StreamExt as _, TryStreamExt as _, stream};
use journal::Heads;
use offsite::job::{Message, Outcome, Target};
use offsite::names::{Chain, FileHash, FileName};
use offsite::records::Records;
use offsite::{Cause, Failure, Upload, chains};
use serve::clock;
use serve::command_line::Fatal;
use serve::version::VERSION;
use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, BufWriter, Seek as _};
use std::time::Duration;
use tokio::runtime::Handle;

/// The files in [`config::Paths::offsite`].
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
const NEEDS_BASE: Outcome = Outcome { stored_ms: None, needs_base: true, lacks_replicas: false, has_gap: false };
const HAS_GAP: Outcome = Outcome { has_gap: true, ..NEEDS_BASE };
/// A base of such data would hide the real shop from a restore.
const LOST_DATA: &str = "the shop has lost data that it had confirmed, so its off-site copy has been left untouched. Restore the shop from \
    that copy. To continue with the current data instead, close the shop and run `bookend store accept-loss`";

pub(super) struct Sender {
    shop: Shop,
    env_cfg: String,
    roster: Roster,
    records: Records,
    secrets: Secrets,
    target: Target,
    /// Most increments have nothing to send, and need no client.
    folder: OnceCell<Folder>,
}

/// A file that is written and checked. It has no name on the disk, so it is gone however the process ends.
struct Draft {
    file: File,
    hash: FileHash,
    size: u64,
}

impl Sender {
    pub(super) fn new(shop: Shop, target: Target, env_cfg: Option<String>) -> Result<Self, Failure> {
        if shop.paths.rehearsal().exists() || !shop.has_secrets() || target.recipients.is_empty() {
            return Err(Failure::local("only a live shop with a public key can send an off-site copy"));
        }
        if shop.paths.outdated().exists() {
            return Err(Failure::new(Cause::Outdated, "this machine has data from before the restore"));
        }
        clock::watch(&shop.paths);
        let env_cfg = env_cfg.map_or_else(|| fs::read_to_string(&shop.env_cfg), Ok);
        let env_cfg = env_cfg.map_err(failed_at(&shop.env_cfg)).map_err(Failure::local)?;
        let roster = Roster::parse(&env_cfg, &shop.env_cfg).map_err(Failure::local)?;
        let secrets = Secrets::open(shop.paths.root()).map_err(Failure::local)?;
        let secrets = Secrets { encrypt: roster.spans_machines(), ..secrets };
        let records = Records::new(&shop.paths);
        Ok(Self { shop, env_cfg, roster, records, secrets, target, folder: OnceCell::new() })
    }

    /// Compares the shop with the bucket, and sends an increment.
    pub(super) fn resume(&self) -> Result<Outcome, Failure> {
        self.lock_chain().and_then(|_lock| self.compare_with_bucket())?;
        self.send_increment()
    }

    /// Sends what has changed since this machine's last file. Makes no request if nothing but carts has.
    pub(super) fn send_increment(&self) -> Result<Outcome, Failure> {
        let _lock = self.lock_chain()?;
        self.reject_loss(None)?;
        let Some(mut chain) = self.sent_chain().filter(|chain| chain.target == self.target.fingerprint()) else {
            return Ok(NEEDS_BASE);
        };
        if chain.has_gap {
            return Ok(HAS_GAP);
        }
        let now_ms = clock::now_ms();
        let (sources, header) = self.open_sources(now_ms.max(chain.last.at_ms + 1))?;
        let header = Header { previous: Some(chain.last.to_string()), ..header };
        let up_to_date = Outcome {
            stored_ms: Some(now_ms),
            needs_base: chain.is_due_for_base(VERSION, now_ms),
            lacks_replicas: !sources.has_all_replicas(),
            has_gap: false,
        };
        match chain.compare(&header) {
            Relation::Lost => return Err(Failure::local(LOST_DATA)),
            Relation::Diverged => return Ok(NEEDS_BASE),
            Relation::Same if self.has_only_new_carts(&chain, &sources)? => {
                // Otherwise a gap before the day's last file would go unnoticed until the next change.
                if chain.has_uncompared_files() && chain.is_due_for_comparison(now_ms) {
                    chain = self.compare_with_bucket()?.unwrap_or(chain);
                }
                return Ok(if chain.has_gap { HAS_GAP } else { up_to_date });
            }
            Relation::Same | Relation::Ahead => (),
        }
        if chain.is_due_for_comparison(now_ms) || !self.list_chains()?.bases.contains_key(&chain.last.chain.base()) {
            chain = self.compare_with_bucket()?.unwrap_or(chain);
        }
        if chain.has_gap {
            return Ok(HAS_GAP);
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
        self.records.write(SentChain::RECORD, &chain.extended((name, draft.size), &header, cursors))?;
        Ok(up_to_date)
    }

    /// Begins a new chain, and deletes the oldest ones. Increments of the present chain go on meanwhile.
    pub(super) fn send_base(&self) -> Result<Outcome, Failure> {
        let lock = self.records.open_lock(BASE_LOCK)?;
        if lock.try_lock().is_err() {
            // Another frontend of this machine is sending one.
            return Ok(Outcome::default());
        }
        // First, so that no base is written for a bucket that does not answer.
        self.lock_chain().and_then(|_lock| {
            let record = self.compare_with_bucket()?;
            // Data that can't continue its chain leads here, and must not become the newest state if it has lost changes.
            self.reject_loss(record.and_then(|record| Doubt::from_record(&record, &self.secrets)))
        })?;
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
        let chain = SentChain::new(
            self.target.fingerprint(),
            VERSION.into(),
            (name, draft.size),
            &header,
            sources.change_cursors(),
        );
        self.lock_chain().and_then(|_lock| self.records.write(SentChain::RECORD, &chain))?;
        // The old chain has what changed during the upload, and must not go before the new one has it too.
        let outcome = self.send_increment()?;
        if outcome.stored_ms.is_some() {
            self.delete_old_chains()?;
        }
        Ok(outcome)
    }

    /// Fails if the shop has lost changes, and otherwise returns the updated record. Needs the lock of the chain.
    fn compare_with_bucket(&self) -> Result<Option<SentChain>, Failure> {
        self.reject_loss(None)?;
        let now_ms = clock::now_ms();
        let record = self.sent_chain();
        let comparison =
            compare(self.folder()?, self.list_chains()?, record.as_ref(), &self.secrets, self.roster.spans_machines());
        let comparison = Handle::current().block_on(comparison)?;
        self.reject_loss(comparison.doubt)?;
        let Some(mut record) = record else { return Ok(None) };
        record.compared_ms = now_ms;
        record.has_gap = !comparison.is_whole;
        self.records.write(SentChain::RECORD, &record)?;
        Ok(Some(record))
    }

    /// A file of a shop that has lost changes would become the newest state, and hide them.
    fn reject_loss(&self, new: Option<Doubt>) -> Result<(), Failure> {
        let open_sources = || Sources::open_within(&self.shop, &self.roster, &self.secrets, PROBE_TIMEOUT);
        match Doubts::read(&self.records, &self.secrets).settle(new, &self.records, open_sources)?.loss() {
            Some(loss) => Err(Failure::new(
                Cause::LostChanges,
                format!("the newest copy in the bucket is from {}", utc_text(loss.file.at_ms)),
            )),
            None => Ok(()),
        }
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
            self.records.write(SentChain::RECORD, &chain)?;
        }
        Ok(true)
    }

    fn open_sources(&self, at_ms: u64) -> Result<(Sources, Header), Failure> {
        let sources =
            Sources::open_within(&self.shop, &self.roster, &self.secrets, PROBE_TIMEOUT).map_err(Failure::local)?;
        if sources.has_lost_data() {
            return Err(Failure::local("the database is empty or is missing confirmed changes: see `bookend status`"));
        }
        let header = sources.header(at_ms, self.machine_files().map_err(Failure::local)?.into_backup());
        Ok((sources, header))
    }

    /// A certificate that can't be read must not keep the orders from being copied.
    fn machine_files(&self) -> Result<MachineFiles, Fatal> {
        let read = |roster: &Roster| MachineFiles::with_env_cfg(&self.shop, roster, self.env_cfg.clone());
        read(&self.roster).or_else(|_| {
            let without_https = without_keys(&self.env_cfg, &["frontend_cert", "frontend_key"]);
            read(&Roster::parse(&without_https, &self.shop.env_cfg).map_err(failed)?)
        })
    }

    /// Writes the records of `export`, and reads them again. The inner error says why they do not continue these `journals`.
    fn write_draft(
        &self,
        header: &Header,
        journals: BTreeMap<Part, Heads>,
        export: impl FnOnce(&mut dyn FnMut(&Record) -> Result<(), Fatal>) -> Result<(), Fatal>,
    ) -> Result<Result<Draft, FileError>, Failure> {
        let on_disk = |error: io::Error| self.records.failure(&error);
        let (mut recipients, check_key) =
            Recipients::with_check_key(&self.target.recipients).map_err(Failure::local)?;
        ManifestKey::new(self.secrets.names.expose()).attach(&Manifest::from(header), &mut recipients);
        let file = tempfile::tempfile_in(self.shop.paths.offsite()).map_err(on_disk)?;
        let mut writer = BackupWriter::new(BufWriter::new(file), &recipients, header).map_err(on_disk)?;
        export(&mut |record| writer.write(record).map_err(|error| failed(on_disk(error).detail)))
            .map_err(Failure::local)?;
        let output = writer.finish().and_then(|output| output.into_inner().map_err(io::IntoInnerError::into_error));
        let mut file = output.map_err(on_disk)?;

        let size = file.stream_position().map_err(on_disk)?;
        file.rewind().map_err(on_disk)?;
        let hash = blake3::Hasher::new().update_reader(&file).map_err(on_disk)?.finalize().into();
        file.rewind().map_err(on_disk)?;
        let checked = BackupReader::after(&file, &check_key, journals).and_then(BackupReader::check);
        Ok(checked.map(|_| Draft { file, hash, size }))
    }

    /// Uploads a file. First deletes the parts that a killed sender has left, which the file `record` names.
    fn upload(&self, name: FileName, draft: &Draft, record: &str) -> Result<(), Failure> {
        let (folder, runtime) = (self.folder()?, Handle::current());
        if let Some(abandoned) = self.records.read::<Upload>(record) {
            // It may be gone already.
            drop(runtime.block_on(folder.bucket.abort(&abandoned)));
            self.records.remove(record);
        }
        let on_part = |upload: &Upload, sent: u64| {
            drop(self.records.write(record, upload));
            report(&Message::Progress(WRITTEN_PERCENT + share(sent, draft.size, 100 - WRITTEN_PERCENT)));
        };
        runtime.block_on(folder.bucket.upload(&folder.key(name), &draft.file, on_part)).inspect_err(|failure| {
            // So that a lower `backup_keep` makes room.
            if let Cause::NoRoom = failure.cause {
                drop(self.delete_old_chains());
            }
        })?;
        self.records.remove(record);
        Ok(())
    }

    /// Lists the chains. Fails if one is of a later restore: that shop has replaced this one.
    fn list_chains(&self) -> Result<Chains, Failure> {
        let folder = self.folder()?;
        let chains = Handle::current().block_on(folder.chains())?;
        match chains.bases.keys().find(|base| base.chain.generation > generation(&self.secrets)) {
            Some(later) => Err(Failure::new(Cause::Outdated, format!("it has sent {}", folder.key(later)))),
            None => Ok(chains),
        }
    }

    /// Deletes the chains before the last `backup_keep` days. Files with other names are not the shop's, and stay.
    fn delete_old_chains(&self) -> Result<(), Failure> {
        if clock::jump().is_some() {
            return Ok(());
        }
        let (folder, runtime) = (self.folder()?, Handle::current());
        let Chains { bases, all } = self.list_chains()?;
        let bases: Vec<Chain> = bases.keys().map(|base| base.chain).collect();
        let is_expired = |chain| chains::is_expired(chain, &bases, self.roster.backups().keep, clock::now_ms());
        let own = self.sent_chain().map(|chain| chain.last.chain);
        for chain in all.into_iter().filter(|chain| is_expired(*chain) && Some(*chain) != own) {
            // From its end, so that what an interruption leaves is still whole.
            let increments = runtime.block_on(folder.increments(chain))?.into_keys().rev();
            let deletions = stream::iter(increments).map(async |name| folder.bucket.delete(&folder.key(name)).await);
            runtime.block_on(deletions.buffered(CONCURRENT_DELETIONS).try_collect::<()>())?;
            runtime.block_on(folder.bucket.delete(&folder.key(chain.base())))?;
            // Many chains may be due, and the frontend ends a process that is silent for long.
            report(&Message::Progress(100));
        }
        Ok(())
    }

    fn folder(&self) -> Result<&Folder, Failure> {
        if let Some(folder) = self.folder.get() {
            return Ok(folder);
        }
        let folder = Folder::new(&self.target.bucket, self.secrets.cluster)?;
        Ok(self.folder.get_or_init(|| folder))
    }

    /// A missing or damaged record only costs a new base.
    fn sent_chain(&self) -> Option<SentChain> {
        self.records.read(SentChain::RECORD)
    }

    fn lock_chain(&self) -> Result<File, Failure> {
        let lock = self.records.open_lock(CHAIN_LOCK)?;
        lock.lock().map_err(|error| self.records.failure(&error))?;
        Ok(lock)
    }
}

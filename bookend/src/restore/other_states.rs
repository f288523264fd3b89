//! Finds the states of a shop that have changes which a restore leaves out: later ones, and those that an earlier restore or an
//! old snapshot has abandoned. Each is named with the command that restores it.

use super::history::is_left_out;
use super::input::Summary;
use super::read_recovery_file;
use crate::offsite_copy::folder::{Folder, briefly, bucket_of_desk};
use crate::out::warn;
use crate::shell::quoted_path;
use crate::shop::Shop;
use backup::directory::BackupDirectory;
use backup::{BackupReader, Manifest, ManifestKey, Part, PrivateKeys};
use config::{BucketSettings, ClusterId, Roster};
use domain::calendar::utc_text;
use offsite::names::FileName;
use offsite::{Failure, chains};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Stands for the recovery file in a command, if its name is not known.
pub(super) const RECOVERY_FILE: &str = "recovery.txt";

pub(super) struct OtherState {
    at_ms: u64,
    description: String,
    /// The arguments of `bookend restore`; `None` if a file of the state is missing.
    arguments: Option<String>,
}

/// Prints the states, latest first.
pub(super) fn warn_of(mut states: Vec<OtherState>) {
    if states.is_empty() {
        return;
    }
    states.sort_by_key(|state| Reverse(state.at_ms));
    warn("\nWARNING: the shop has other states, with changes that this one leaves out:");
    for OtherState { at_ms, description, arguments } in states {
        let command = arguments.map(|arguments| format!("bookend restore {arguments}"));
        let command =
            command.as_deref().unwrap_or("It can't be restored, because a file before it is missing or damaged.");
        warn(format_args!("  {}: {description}\n      {command}", utc_text(at_ms)));
    }
    warn(
        "To look at one, run its command with --rehearsal in an empty folder. To use one for the shop, move the data folder away \
         first. States can't be merged, and the shop deletes old ones in time (see `backup_keep`).",
    );
}

/// Returns the arguments that restore the state which ends with this file.
pub(super) fn arguments_for(recovery_file: &str, end: &FileName) -> String {
    format!("{recovery_file} --state {:.12}", end.hash.to_string())
}

/// Reads a file's header, if one of these keys fits.
pub(super) fn decrypt_manifest(start: &[u8], keys: &PrivateKeys) -> Option<Manifest> {
    BackupReader::after(start, keys, BTreeMap::new()).ok().map(|reader| reader.header().into())
}

/// Finds the states among these files of a bucket. `keys` are those of the recovery file with this name.
pub(super) async fn in_bucket(
    folder: &Folder,
    files: &BTreeSet<FileName>,
    Summary { header, history, .. }: &Summary,
    keys: &PrivateKeys,
    recovery_file: &str,
) -> Result<Vec<OtherState>, Failure> {
    let mut states = Vec::new();
    for end in chains::ends(files) {
        let start = folder.read_start(end).await?;
        let decrypted = decrypt_manifest(&start, keys);
        let fits_keys = decrypted.is_some();
        let manifest = decrypted.or_else(|| ManifestKey::new(header.names_secret()).read(&start));
        let lacks = |part| manifest.as_ref().is_some_and(|manifest| history.lacks(part, &manifest.journals));
        let content = if manifest.is_none() {
            "which could not be compared"
        } else if lacks(Part::Order) {
            "with orders or changes to orders"
        } else if lacks(Part::Catalog) {
            "with sales or changes to books"
        } else if is_left_out(header, end.at_ms) {
            "with no other orders, but perhaps changes to settings or accounts"
        } else {
            continue;
        };
        let hint = if fits_keys { "" } else { " (use the recovery file from that time)" };
        let is_whole = chains::path_to(files, &end).contains(&end.chain.base());
        states.push(OtherState {
            at_ms: end.at_ms,
            description: format!("an off-site copy, {content}{hint}"),
            arguments: is_whole.then(|| arguments_for(if fits_keys { recovery_file } else { RECOVERY_FILE }, &end)),
        });
    }
    Ok(states)
}

/// Names the copies that began in other buckets at these times.
pub(super) fn in_other_buckets(summary: &Summary, moves_ms: &[u64]) -> Vec<OtherState> {
    let state = |at_ms: &u64| OtherState {
        at_ms: *at_ms,
        description: "the off-site copy moved to another bucket, which has all later orders".into(),
        arguments: Some("NEWER-RECOVERY-FILE".into()),
    };
    moves_ms.iter().filter(|at_ms| is_left_out(&summary.header, **at_ms)).map(state).collect()
}

/// Finds the states in the bucket of a backup's shop. The restore goes on without an answer, because the bucket may be lost too.
pub(super) async fn in_bucket_of_backup(
    shop: &Shop,
    summary: &Summary,
    keys: &PrivateKeys,
    identity: Option<&Path>,
) -> Vec<OtherState> {
    let Some(id) = summary.header.shop() else { return Vec::new() };
    let of_identity = identity.filter(|path| path.is_file()).and_then(|path| read_recovery_file(path).ok()?);
    let mut buckets: Vec<BucketSettings> = of_identity.map(|(recovery, _)| recovery.bucket).into_iter().collect();
    buckets.extend(rosters(shop, summary).filter_map(|roster| roster.backups().bucket.clone()));
    buckets.extend(bucket_of_desk(&summary.settings, summary.header.names_secret()));
    buckets.dedup();
    let mut states = Vec::new();
    let mut searched = BTreeSet::new();
    let mut failures = BTreeMap::new();
    for bucket in buckets {
        if searched.contains(&bucket.to_string()) {
            continue;
        }
        match search(&bucket, id, summary, keys).await {
            Ok(found) => {
                warn(format_args!("It was compared with the bucket {bucket}."));
                searched.insert(bucket.to_string());
                states.extend(found);
            }
            Err(failure) => drop(failures.insert(bucket.to_string(), failure)),
        }
    }
    // One access key may have been revoked, while another one works.
    for (bucket, failure) in failures.iter().filter(|(bucket, _)| !searched.contains(*bucket)) {
        warn(format_args!("WARNING: it can't be compared with the bucket {bucket}, because {failure}."));
    }
    let condition = if searched.is_empty() { "has an off-site copy" } else { "has used another bucket since" };
    warn(format_args!("If the shop {condition}, look there for later orders: bookend restore --check {RECOVERY_FILE}"));
    states
}

async fn search(
    bucket: &BucketSettings,
    shop: ClusterId,
    summary: &Summary,
    keys: &PrivateKeys,
) -> Result<Vec<OtherState>, Failure> {
    briefly(Folder::impatient(bucket, shop)?.chains()).await?;
    // A bucket that has answered once is worth waiting for.
    let folder = Folder::new(bucket, shop)?;
    let files = folder.files_below("").await?.into_keys().collect();
    in_bucket(&folder, &files, summary, keys, RECOVERY_FILE).await
}

/// Finds the backup files beside `file` and in the shop's folder of backups, by the times in their names.
pub(super) fn in_folders(shop: &Shop, summary: &Summary, file: &Path) -> Vec<OtherState> {
    let Some(id) = summary.header.shop() else { return Vec::new() };
    let beside = std::path::absolute(file).ok().and_then(|file| Some(file.parent()?.to_owned()));
    let usual = rosters(shop, summary)
        .map(|roster| BackupDirectory::from_settings(roster.backups(), &shop.paths, id).path().to_owned());
    let folders: BTreeSet<PathBuf> = usual.chain(beside).collect();
    let mut states = Vec::new();
    for folder in folders {
        let backups = BackupDirectory::new(&folder, id).list().unwrap_or_default();
        for backup in backups.into_iter().filter(|backup| is_left_out(&summary.header, backup.at_ms)) {
            let key = if backup.is_encrypted { " --identity KEY-FILE" } else { "" };
            let arguments = Some(quoted_path(&folder.join(&backup.name)) + key);
            states.push(OtherState { at_ms: backup.at_ms, description: "a backup file".into(), arguments });
        }
    }
    states
}

/// Returns this machine's `env.cfg`, which may have a newer access key, and then the backup's.
fn rosters(shop: &Shop, summary: &Summary) -> impl Iterator<Item = Roster> {
    shop.roster().ok().into_iter().chain(Roster::parse(&summary.header.files.env_cfg, &shop.env_cfg).ok())
}

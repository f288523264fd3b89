//! Downloads the newest whole state of a shop from its bucket, and names each file that keeps it from a newer one.
//!
//! Only the content of a file makes it unusable. If the bucket does not answer, the restore fails, and takes no older state.

use super::input::{Input, Piece, ReadError, Summary};
use super::other_states::{self, OtherState, arguments_for, decrypt_manifest};
use super::{RestoreArgs, moment};
use crate::offsite_copy::folder::Folder;
use crate::out::{say, warn};
use crate::progress::{Progress, share};
use crate::shop::failed;
use backup::{FileError, Header, PrivateKeys};
use config::ClusterId;
use domain::calendar::utc_text;
use futures::{StreamExt as _, stream};
use offsite::names::{self, FileHash, FileName, TEST_FILE};
use offsite::{Bucket, Depth, Failure, RecoveryFile, chains};
use serve::clock;
use serve::command_line::Fatal;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::ops::Range;
use std::os::unix::fs::FileExt as _;
use std::path::Path;

const CONCURRENT_DOWNLOADS: usize = 8;
/// Maximum files with foreign names that are listed one by one.
const MAX_NAMED: usize = 10;

/// A checked state of the shop.
pub(super) struct Download {
    pub(super) input: Input,
    pub(super) summary: Summary,
    /// Whether the bucket has a newer file that can't be restored.
    pub(super) is_behind: bool,
    pub(super) others: Vec<OtherState>,
}

/// Downloads the files of a folder into one local file.
struct Downloader {
    folder: Folder,
    /// The size of each file.
    sizes: BTreeMap<FileName, u64>,
    /// The times at which the copy went on in another bucket.
    moves_ms: Vec<u64>,
    /// The files that have been downloaded, with their places in the local file.
    downloaded: BTreeMap<FileName, Range<u64>>,
    /// The end of the local file.
    end: u64,
}

/// Downloads the newest state, or the one that `arguments` choose, into a file without a name in the directory `scratch`.
pub(super) async fn download(
    recovery: &RecoveryFile,
    keys: PrivateKeys,
    arguments: &RestoreArgs,
    scratch: &Path,
) -> Result<Download, Fatal> {
    let unusable = |failure: Failure| failed(format!("the bucket {} can't be read: {failure}", recovery.bucket));
    let bucket = Bucket::new(&recovery.bucket, clock::now_ms).map_err(unusable)?;
    let shop = match recovery.shop {
        Some(shop) => shop,
        None => only_shop(&bucket.list("", Depth::Top).await.map_err(unusable)?.folders)?,
    };
    let mut downloader = Downloader::list(bucket, shop).await.map_err(unusable)?;
    let mut listed = downloader.files_until(arguments.at)?;
    if let Some(state) = &arguments.state {
        listed = files_of_state(&listed, state)?;
    }
    let mut intact: BTreeSet<FileName> = downloader.sizes.keys().copied().collect();
    let recovery_file = arguments.recovery_file();
    let file = tempfile::tempfile_in(scratch)
        .map_err(|error| failed(format!("{} can't be written: {error}", scratch.display())))?;
    let mut input = Input { file, pieces: Vec::new(), keys };
    let mut usable = listed.clone();
    let found = loop {
        let path = chains::newest_whole(&usable);
        let Some(last) = path.last().copied() else { break None };
        let rejection = match downloader.fetch(&path, &input.file).await.map_err(unusable)? {
            Some(rejection) => rejection,
            None => match downloader.check(&path, &mut input)? {
                Ok(summary) => break Some((last, summary)),
                Err(rejection) => rejection,
            },
        };
        if !rejection.needs_other_key {
            intact.remove(&rejection.file);
        } else if arguments.at.is_none() && rejection.file == path[0] {
            // An old recovery file must not bring back an old state while the right one exists.
            return Err(downloader
                .explain_wrong_key(rejection.file, &input.keys, &recovery_file)
                .await
                .map_err(unusable)?);
        }
        warn(format_args!("{} {}.", downloader.folder.key(rejection.file), rejection.reason));
        usable.remove(&rejection.file);
    };
    let folder = &downloader.folder;
    let reached = found.as_ref().map(|(last, _)| last);
    for file in chains::after_gaps(&listed, reached) {
        let missing = match file.previous {
            Some(hash) if file.number > 1 => format!("{}/{:06}_…_{hash}.age", folder.key(file.chain), file.number - 1),
            _ => folder.key(file.chain.base()),
        };
        warn(format_args!("{missing} is missing from the bucket, so the files after it can't be used."));
    }
    let Some((last, summary)) = found else {
        return Err(failed("nothing can be restored: see the errors above"));
    };
    say(format_args!("The off-site copy is intact up to {}.", moment(last.at_ms)));
    let newest = chains::newest(&listed).filter(|newest| *newest != last);
    if let Some(newest) = newest {
        warn(format_args!(
            "WARNING: that is not the latest data. Without the errors above, the copy would go up to {}.",
            moment(newest.at_ms)
        ));
    }
    let others = other_states::in_bucket(folder, &intact, &summary, &input.keys, &recovery_file).await;
    let mut others = others.unwrap_or_else(|failure| {
        warn(format_args!(
            "WARNING: the bucket may have states with other orders. They can't be listed, because {failure}."
        ));
        Vec::new()
    });
    others.extend(other_states::in_other_buckets(&summary, &downloader.moves_ms));
    Ok(Download { input, summary, is_behind: newest.is_some(), others })
}

/// Returns the files of the state whose last file has a hash that begins with `state`.
fn files_of_state(files: &BTreeSet<FileName>, state: &str) -> Result<BTreeSet<FileName>, Fatal> {
    let state = state.trim().to_lowercase();
    match files.iter().filter(|file| file.hash.to_string().starts_with(&state)).collect::<Vec<_>>()[..] {
        [last] => Ok(chains::path_to(files, last)),
        _ => Err(Fatal::Usage(format!(
            "the bucket has no state {state:?}. To list its states, run this command with --check instead of --state"
        ))),
    }
}

fn only_shop(folders: &[String]) -> Result<ClusterId, Fatal> {
    match folders.iter().filter_map(|name| names::shop_of_folder(name)).collect::<Vec<_>>()[..] {
        [] => Err(failed("the bucket has no copy of any shop")),
        [shop] => Ok(shop),
        ref shops => Err(Fatal::Usage(format!(
            "the bucket has copies of several shops. Add one of these lines to the recovery file:\n{}",
            shops.iter().map(|shop| format!("shop={shop}")).collect::<Vec<_>>().join("\n")
        ))),
    }
}

/// A file that can't be restored.
struct Rejection {
    file: FileName,
    /// Continues a sentence that begins with the file's name.
    reason: String,
    needs_other_key: bool,
}

impl Downloader {
    /// Lists the files, and names those that the shop has not written.
    async fn list(bucket: Bucket, shop: ClusterId) -> Result<Self, Failure> {
        let folder = names::folder(shop);
        let (mut sizes, mut moves_ms, mut foreign) = (BTreeMap::new(), Vec::new(), Vec::new());
        for (name, size) in bucket.list(&folder, Depth::All).await?.files {
            match name.parse::<FileName>() {
                Ok(file) => drop(sizes.insert(file, size)),
                // Some tools store a folder as an empty file.
                Err(_) if name == TEST_FILE || name.is_empty() || name.ends_with('/') => (),
                Err(_) => match names::time_of_move_note(&name) {
                    Some(at_ms) => moves_ms.push(at_ms),
                    None => foreign.push(name),
                },
            }
        }
        for name in foreign.iter().take(MAX_NAMED) {
            warn(format_args!("{folder}{} is not one of the shop's files and was skipped.", name.escape_debug()));
        }
        if foreign.len() > MAX_NAMED {
            warn(format_args!("Other files skipped in that folder: {}.", foreign.len() - MAX_NAMED));
        }
        Ok(Self { folder: Folder { bucket, shop }, sizes, moves_ms, downloaded: BTreeMap::new(), end: 0 })
    }

    /// Returns the files up to a time; at least one.
    fn files_until(&self, until_ms: Option<u64>) -> Result<BTreeSet<FileName>, Fatal> {
        let Some(first_ms) = self.sizes.keys().map(|file| file.at_ms).min() else {
            return Err(failed(format!(
                "the bucket has no copy of this shop: its folder {} is empty",
                names::folder(self.folder.shop)
            )));
        };
        if until_ms.is_some_and(|until_ms| until_ms < first_ms) {
            return Err(Fatal::Usage(format!(
                "the bucket has nothing that old. Its oldest backup is from {}",
                moment(first_ms)
            )));
        }
        Ok(self.sizes.keys().filter(|file| until_ms.is_none_or(|until_ms| file.at_ms <= until_ms)).copied().collect())
    }

    /// Returns the refusal of a base with another key. It names the states that these keys can decrypt.
    async fn explain_wrong_key(
        &self,
        base: FileName,
        keys: &PrivateKeys,
        recovery_file: &str,
    ) -> Result<Fatal, Failure> {
        let mut lines = vec![format!(
            "{} is encrypted with a different key, so the shop was using another recovery file on {}. That file is newer if the \
             off-site copy was set up again, or older if the shop went back to an earlier state. Use that file.",
            self.folder.key(base),
            moment(base.at_ms)
        )];
        for end in chains::ends(&self.sizes.keys().copied().collect()) {
            if decrypt_manifest(&self.folder.read_start(end).await?, keys).is_some() {
                let arguments = arguments_for(recovery_file, &end);
                lines.push(format!(
                    "This file can restore the state of {}: bookend restore {arguments}",
                    utc_text(end.at_ms)
                ));
            }
        }
        Ok(Fatal::Usage(lines.join("\n")))
    }

    /// Downloads those of these files that `local` does not have yet. Returns the first one whose bytes are wrong.
    async fn fetch(&mut self, path: &[FileName], local: &File) -> Result<Option<Rejection>, Failure> {
        let mut places = Vec::new();
        for file in path.iter().filter(|file| !self.downloaded.contains_key(file)) {
            let start = self.end;
            self.end += self.sizes[file];
            places.push((*file, start..self.end));
        }
        let total = places.iter().map(|(_, place)| place.end - place.start).sum();
        let progress = std::cell::RefCell::new((Progress::new("Downloading"), 0));
        let (bucket, folder) = (&self.folder.bucket, names::folder(self.folder.shop));
        let fetch_one = async |(file, place): (FileName, Range<u64>)| {
            let (mut hasher, mut position) = (blake3::Hasher::new(), place.start);
            let take = |bytes: &[u8]| {
                hasher.update(bytes);
                local.write_all_at(bytes, position)?;
                position += bytes.len() as u64;
                let (progress, done) = &mut *progress.borrow_mut();
                *done += bytes.len() as u64;
                progress.report(share(*done, total, 100));
                Ok(())
            };
            bucket.download(&format!("{folder}{file}"), place.end - place.start, take).await?;
            Ok::<_, Failure>((file, place.start..position, FileHash::from(hasher.finalize())))
        };
        let mut results = stream::iter(places).map(fetch_one).buffered(CONCURRENT_DOWNLOADS);
        while let Some(result) = results.next().await {
            let (file, place, hash) = result?;
            if hash != file.hash {
                let reason = if place.is_empty() {
                    "is empty or missing"
                } else {
                    "is damaged, or was replaced by another file"
                };
                return Ok(Some(Rejection { file, reason: reason.into(), needs_other_key: false }));
            }
            self.downloaded.insert(file, place);
        }
        Ok(None)
    }

    /// Makes these downloaded files the input, and checks that each is whole, of this shop, and what its name says.
    fn check(&self, path: &[FileName], input: &mut Input) -> Result<Result<Summary, Rejection>, Fatal> {
        input.pieces = path
            .iter()
            .map(|file| Piece { name: self.folder.key(file), bytes: self.downloaded[file].clone() })
            .collect();
        let is_expected = |index: usize, header: &Header| {
            let (file, previous) = (path[index], index.checked_sub(1).map(|before| path[before].to_string()));
            header.shop() == Some(self.folder.shop)
                && header.generation() == file.chain.generation
                && header.at_ms == file.at_ms
                && header.previous == previous
        };
        match input.check(is_expected) {
            Ok(summary) => Ok(Ok(summary)),
            Err(
                error @ (ReadError::Other(_)
                | ReadError::Piece(_, FileError::LaterFormat(_) | FileError::Unreadable(_))),
            ) => Err(input.describe(error)),
            Err(ReadError::Piece(index, error)) => {
                let needs_other_key = matches!(error, FileError::WrongKey);
                let reason = match error {
                    FileError::WrongKey => {
                        "is encrypted with a different key: add the recovery file from that time with --identity".into()
                    }
                    FileError::Damaged(how) => format!("is damaged ({how})"),
                    _ => FileError::Foreign.to_string(),
                };
                Ok(Err(Rejection { file: path[index], reason, needs_other_key }))
            }
        }
    }
}

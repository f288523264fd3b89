//! `bookend restore`: makes a shop from a backup or from its off-site copy, which `bookend up` opens without a further step.
//!
//! The whole file and the target are checked first, so a refusal changes nothing.

mod batches;
mod from_bucket;
mod history;
mod input;
mod load;
mod machines;
mod other_states;
mod unfinished;

use crate::data_checks::blocking;
use crate::machine_files::MachineFiles;
use crate::out::{say, warn};
use crate::programs::Programs;
use crate::shell::quoted_path;
use crate::shop::{Shop, failed, failed_at};
use crate::store::Location;
use backup::{Header, PrivateKeys};
use catalog::LaterSales;
use clap::Args;
use config::{ClusterId, Restore, Roster, Tier};
use domain::MINUTE_MS;
use domain::calendar::{duration_text, utc_text};
use futures::future::join_all;
use input::{Input, Summary};
use load::{Loaded, Targets};
use machines::Placement;
use offsite::job::Target;
use offsite::{RecoveryFile, RecoveryRecord};
use other_states::OtherState;
use serve::clock;
use serve::command_line::Fatal;
use std::fs::{self, File};
use std::io::{self, Read as _};
use std::path::{Path, PathBuf};
use std::time::Duration;
use unfinished::{TentativeMark, set_flag};

/// The file in the data directory with the backup's `env.cfg`, if the restored shop has another one.
const ORIGINAL_ENV_CFG: &str = "env.cfg.from-backup";
/// Far more than a recovery file has.
const MAX_RECOVERY_BYTES: u64 = 64 << 10;
/// A shop whose last file is younger than this may still be open.
const RECENT_MS: u64 = 5 * MINUTE_MS;

pub(crate) const AFTER_RESTORE: &str = "
Later changes are not in the shop, so it will be checking: customers can order, but their orders wait until you have counted the
titles, and gift cards are frozen. The desk's Today page lists what to do. Its button ends the check, and so does `bookend checked`.
If you have a newer recovery file or the old data folder, the missing orders may be there: see docs/server/restore.md.
Order numbers jump ahead, and invoices start a new series, so that no number is issued twice.

Next: bookend up
To open the shop after each reboot, also run `bookend host autostart on`. The Debian package does not need that.";

const AFTER_REHEARSAL: &str = "
This copy is a rehearsal. It sends no mail and no alarm, moves no money, and makes no backups.

Next: bookend up
When you have seen enough, run `bookend down` and delete this folder: it has your customers' data and the shop's secrets.";

/// The options of the command.
#[derive(Args, Clone, Debug)]
pub(crate) struct RestoreArgs {
    /// The recovery file for the off-site copy (`-` reads it from standard input), or a file made by `bookend backup`
    file: PathBuf,
    /// With a recovery file: restore the last state before this time, such as "2026-12-31 14:30". It is in UTC, unless it ends
    /// with an offset such as +01:00
    #[arg(long, value_name = "TIME", value_parser = offsite::parse_moment)]
    at: Option<u64>,
    /// With a recovery file: restore one of the other states that this command has listed
    #[arg(long, value_name = "ID", conflicts_with = "at")]
    state: Option<String>,
    /// The private key file for an encrypted backup
    #[arg(long, short, value_name = "FILE")]
    identity: Option<PathBuf>,
    /// Only check that the backup or the off-site copy is intact, and show when it was made
    #[arg(long)]
    check: bool,
    /// Make a copy that can run alongside the real shop: on free local ports, with no emails, alarms, payments or backups
    #[arg(long, conflicts_with_all = ["check", "same_machines", "store"])]
    rehearsal: bool,
    /// Keep the addresses in the backup's env.cfg, even if its other machines do not respond over SSH
    #[arg(long)]
    same_machines: bool,
    /// `files`, or the address of an empty PostgreSQL database [default: as set in env.cfg]
    #[arg(long)]
    store: Option<Location>,
}

impl RestoreArgs {
    /// Returns the recovery file as a word of a command that works in any folder.
    fn recovery_file(&self) -> String {
        let path = std::path::absolute(&self.file).ok().filter(|path| path.is_file());
        path.map_or_else(|| other_states::RECOVERY_FILE.to_owned(), |path| quoted_path(&path))
    }
}

/// Runs the command.
pub(crate) async fn restore(mut shop: Shop, arguments: RestoreArgs) -> Result<(), Fatal> {
    if shop.interim_backup().exists() && !arguments.check {
        shop.reject_unfinished_restore()?;
    }
    // A shop that is there must still open if the restore is killed before its refusal.
    let is_empty = !shop.has_secrets() && shop.databases().is_empty();
    let early_mark = if is_empty && !arguments.check { TentativeMark::set(&shop)? } else { TentativeMark::default() };
    let keys = arguments.identity.as_deref().map(PrivateKeys::from_file).transpose();
    let keys = keys.map_err(|error| Fatal::Usage(error.to_string()))?.unwrap_or_default();
    let recovery = read_recovery_file(&arguments.file)?;
    let bucket = recovery.as_ref().map(|(recovery, _)| recovery.bucket.clone());
    let (file, summary, mut others) = match recovery {
        Some((recovery, own_keys)) => open_offsite_copy(&shop, &arguments, &recovery, own_keys, keys).await?,
        None => open_backup(&shop, &arguments, keys).await?,
    };
    others.extend(other_states::in_folders(&shop, &summary, &arguments.file));
    let Summary { header, has_objects, .. } = summary;
    if !header.missing.is_empty() {
        warn(format_args!(
            "However, the backup could not read {}, so any changes held only there are missing.",
            header.missing.join(" and ")
        ));
    }
    if arguments.check {
        other_states::warn_of(others);
        return Ok(());
    }

    let cluster = header.shop().ok_or_else(|| failed("the backup is damaged: it has no cluster.id"))?;
    let placement = Placement::choose(&shop, &header.files, cluster, &arguments).await?;
    if has_objects && placement.roster.in_tier(Tier::Cart).next().is_none() {
        let env_cfg = shop.env_cfg.display();
        return Err(Fatal::Usage(format!(
            "the backup has accounts or settings, but {env_cfg} has no cart replica for them"
        )));
    }
    let original = Roster::parse(&header.files.env_cfg, &shop.env_cfg).ok().filter(|_| !arguments.rehearsal);
    reject_running_shop(&shop, original.iter().chain([&placement.roster]), cluster).await?;
    let targets = Targets::choose(&shop, &placement.roster)?.check_empty().await?;

    let files = files_to_store(&shop, &header, &placement, arguments.rehearsal);
    files.reject_other_shop(&shop)?;

    early_mark.keep();
    TentativeMark::set(&shop)?.keep();
    placement.notes.iter().for_each(say);
    set_flag(&shop.paths.rehearsal(), arguments.rehearsal)?;
    set_flag(&shop.paths.outdated(), false)?;
    Programs::new(&shop).forget_all()?;
    files.store(&mut shop)?;
    if placement.env_cfg != header.files.env_cfg {
        let path = shop.paths.root().join(ORIGINAL_ENV_CFG);
        fs::write(&path, &header.files.env_cfg).map_err(failed_at(&path))?;
    }
    let backups = placement.roster.backups();
    if let Some(bucket) =
        bucket.filter(|bucket| backups.bucket.as_ref() == Some(bucket) && !backups.recipients.is_empty())
    {
        // Otherwise the shop would take an earlier file from the desk for the latest one, and ask for a new file.
        drop(RecoveryRecord::assume(&Target { bucket, recipients: backups.recipients.clone() }).write(&shop.paths));
    }
    let _lock = shop.lock()?;
    let loading = shop.clone();
    let loaded = blocking(move || targets.load(&loading, &file, &LaterSales::default())).await;
    let loaded = loaded.map_err(|error| Fatal::Failed(format!("{error}. The restore is unfinished: run it again")))?;
    placement.add_machines().await;
    report(&shop, &header, &placement, &loaded);
    let has_others = !others.is_empty();
    other_states::warn_of(others);
    say(if arguments.rehearsal { AFTER_REHEARSAL } else { AFTER_RESTORE });
    if has_others && !arguments.rehearsal {
        warn("Before you open the shop, read the WARNING above: another state may be the better one.");
    }
    Ok(())
}

/// Returns the bucket and the keys in a recovery file; `None` for another file.
fn read_recovery_file(path: &Path) -> Result<Option<(RecoveryFile, PrivateKeys)>, Fatal> {
    let mut bytes = Vec::new();
    // If this fails, so does the reading as a backup, which says why.
    drop(if path == Path::new("-") {
        io::stdin().take(MAX_RECOVERY_BYTES).read_to_end(&mut bytes)
    } else {
        File::open(path).and_then(|file| file.take(MAX_RECOVERY_BYTES).read_to_end(&mut bytes))
    });
    // The start of a compressed backup may have the lines of its env.cfg as they are.
    let recovery = RecoveryFile::parse(&bytes).filter(|_| !backup::is_backup(&bytes)).transpose();
    let recovery = recovery.map_err(|error| Fatal::Usage(format!("the recovery file can't be used: {error}")))?;
    Ok(recovery.map(|recovery| (recovery, PrivateKeys::from_bytes(&bytes))))
}

async fn open_backup(
    shop: &Shop,
    arguments: &RestoreArgs,
    keys: PrivateKeys,
) -> Result<(Input, Summary, Vec<OtherState>), Fatal> {
    let name = arguments.file.display();
    let input = Input::from_backup(&arguments.file, keys)?;
    if let Some(option) = arguments.at.map(|_| "--at").or(arguments.state.as_ref().map(|_| "--state")) {
        return Err(Fatal::Usage(format!(
            "{option} needs the recovery file of an off-site copy, and {name} is not one"
        )));
    }
    let summary = input.check(|_, _| true).map_err(|error| input.describe(error))?;
    say(format_args!("{name} is intact. It contains the shop as it was on {}.", moment(summary.header.at_ms)));
    let others = other_states::in_bucket_of_backup(shop, &summary, &input.keys, arguments.identity.as_deref()).await;
    Ok((input, summary, others))
}

async fn open_offsite_copy(
    shop: &Shop,
    arguments: &RestoreArgs,
    recovery: &RecoveryFile,
    mut keys: PrivateKeys,
    further_keys: PrivateKeys,
) -> Result<(Input, Summary, Vec<OtherState>), Fatal> {
    if arguments.at.is_some_and(|at_ms| at_ms > clock::now_ms() + 1000) {
        return Err(Fatal::Usage(
            "the --at time is in the future. It is read as UTC: for local time, add your offset, as in \"2026-12-31 \
             15:30+01:00\""
                .into(),
        ));
    }
    keys.extend(further_keys);
    if keys.is_empty() {
        return Err(Fatal::Usage(
            "the recovery file has no complete AGE-SECRET-KEY-… line: copy it again, or give the private key file \
             with --identity"
                .into(),
        ));
    }
    // The system's folder for temporary files may be small.
    let data = shop.paths.root();
    let scratch = if data.exists() && !arguments.check { data.to_owned() } else { std::env::temp_dir() };
    let download = from_bucket::download(recovery, keys, arguments, &scratch).await?;
    if arguments.check && download.is_behind {
        other_states::warn_of(download.others);
        return Err(failed(
            "the off-site copy is damaged or incomplete. To make the running shop send a new full copy, delete its \
             data/offsite folder",
        ));
    }
    let is_real = !arguments.check && !arguments.rehearsal;
    if is_real && download.summary.header.at_ms + RECENT_MS > clock::now_ms() {
        warn(
            "If the old server is still running, close its shop before you open this one. Otherwise both would sell \
             the same copies.",
        );
    }
    Ok((download.input, download.summary, download.others))
}

/// Returns the files of the backup, with the chosen `env.cfg` and the record of this restore.
fn files_to_store(shop: &Shop, header: &Header, placement: &Placement, is_rehearsal: bool) -> MachineFiles {
    let mut files = backup::ShopFiles { env_cfg: placement.env_cfg.clone(), ..header.files.clone() };
    // A certificate that is there already is newer.
    files.beside.retain(|name, _| !is_rehearsal && !shop.env_cfg.with_file_name(name).exists());
    // A rehearsal must never outdate the real shop.
    if !is_rehearsal {
        let lines = files.secrets.entry(Restore::FILE.into()).or_default();
        *lines = with_restore(lines, header.at_ms);
    }
    MachineFiles::from_backup(files)
}

/// Adds this restore to the lines of [`Restore::FILE`].
fn with_restore(lines: &str, backup_ms: u64) -> String {
    let at_ms = clock::now_ms().max(Restore::last_in(lines).map_or(0, |last| last.at_ms + 1));
    format!("{}\n{}", lines.trim(), Restore { at_ms, backup_ms }).trim().into()
}

/// Checks a backup that is not encrypted, and returns its header.
pub(crate) fn check_backup(path: &Path) -> Result<Header, Fatal> {
    check_backup_with(path, PrivateKeys::default())
}

/// Like [`check_backup`], for a backup that these keys may have to decrypt.
pub(crate) fn check_backup_with(path: &Path, keys: PrivateKeys) -> Result<Header, Fatal> {
    Ok(summarise(path, keys)?.header)
}

/// Returns the states of the shop's settings in a backup that is not encrypted.
pub(crate) fn settings_in_backup(path: &Path) -> Result<Vec<String>, Fatal> {
    Ok(summarise(path, PrivateKeys::default())?.settings)
}

fn summarise(path: &Path, keys: PrivateKeys) -> Result<Summary, Fatal> {
    let input = Input::from_backup(path, keys)?;
    input.check(|_, _| true).map_err(|error| input.describe(error))
}

/// Replaces the data of a closed shop with its own backup. Its secrets stay: one may have been replaced for a reason.
/// `lost_from_ms` is the time from which changes are missing, if that is before the backup.
pub(crate) async fn replace_data(
    shop: Shop,
    path: PathBuf,
    later: LaterSales,
    lost_from_ms: Option<u64>,
) -> Result<(), Fatal> {
    let header = check_backup(&path)?;
    let input = Input::from_backup(&path, PrivateKeys::default())?;
    let targets = Targets::choose(&shop, &shop.roster()?)?;
    let lines = fs::read_to_string(shop.paths.secrets().join(Restore::FILE)).unwrap_or_default();
    let lines = with_restore(&lines, lost_from_ms.unwrap_or(header.at_ms));
    config::write_secret(&shop.paths.secrets(), Restore::FILE, &lines).map_err(failed)?;
    let loaded = blocking(move || targets.load(&shop, &input, &later)).await?;
    for (title, copies) in loaded.catalog.shortfalls {
        warn(format_args!(
            "Count the stock of {title:?} and check its open orders: the lost orders took {copies} more than the \
             backup had for sale."
        ));
    }
    Ok(())
}

/// Rejects a shop of which a replica still answers. Two shops would sell the same copies, and mail the same customers.
async fn reject_running_shop(
    shop: &Shop,
    rosters: impl Iterator<Item = &Roster>,
    cluster: ClusterId,
) -> Result<(), Fatal> {
    let members: Vec<_> = rosters.flat_map(Roster::members).collect();
    let states = join_all(members.iter().map(|member| shop.state(member))).await;
    let is_of_shop = |state: &Result<serve::health::Ready, String>| {
        state.as_ref().is_ok_and(|state| state.cluster == cluster.to_string())
    };
    match members.iter().zip(&states).find(|(_, state)| is_of_shop(state)) {
        None => Ok(()),
        Some((member, _)) => Err(Fatal::Usage(format!(
            "this shop is still running ({} is responding at {}), and a second one would sell the same copies. \
             Close it with `bookend down` first. To just test the file, use --check, or --rehearsal in an empty \
             folder",
            member.name,
            member.address()
        ))),
    }
}

fn report(shop: &Shop, header: &Header, placement: &Placement, loaded: &Loaded) {
    let Loaded { catalog, orders, objects, unusable_objects, warnings } = loaded;
    say(format_args!(
        "Restored. Titles: {}. Copies in stock: {}. Orders: {orders}. Carts, lists, accounts and settings: {objects}.",
        catalog.titles, catalog.units
    ));
    warnings.iter().for_each(warn);
    if *unusable_objects > 0 {
        warn(format_args!(
            "{unusable_objects} of the carts, lists, accounts and settings can't be read, and are missing. If a later version of \
             Bookend made the backup, restore it again with that version."
        ));
    }

    if placement.env_cfg != header.files.env_cfg {
        say(format_args!("The backup's own env.cfg is in {}.", shop.paths.root().join(ORIGINAL_ENV_CFG).display()));
    }
}

/// Returns a time such as `2026-12-26 at 19:34:01 UTC, 3h 5m ago`.
pub(crate) fn moment(at_ms: u64) -> String {
    let time = utc_text(at_ms);
    match clock::now_ms().checked_sub(at_ms) {
        Some(age_ms) if age_ms < MINUTE_MS => format!("{time}, less than a minute ago"),
        Some(age_ms) => format!("{time}, {} ago", duration_text(Duration::from_mins(age_ms / MINUTE_MS))),
        None => format!(
            "{time}, which is in the future. If the clock was wrong when it was made, another backup may be newer. \
             If this machine's clock is behind, correct it, or order numbers may be issued twice"
        ),
    }
}

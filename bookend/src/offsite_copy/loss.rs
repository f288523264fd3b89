//! Refuses to open a shop that is older than its off-site copy, as after a start from an old snapshot. If the loss does not show
//! before the start, the sender finds it and raises an alarm.

use super::comparison::{Doubt, Doubts, compare};
use super::folder::{Folder, briefly, bucket_of_desk};
use super::sent_chain::SentChain;
use crate::back_up::{PARTS, Sources};
use crate::data_checks::blocking;
use crate::out::warn;
use crate::shell::quoted_path;
use crate::shop::{Shop, failed};
use config::{Roster, Secrets};
use domain::calendar::utc_text;
use offsite::records::Records;
use offsite::{Failure, names};
use replica::DataPlace;
use serve::command_line::Fatal;
use tokio::runtime::Handle;

pub(super) const ON_SEVERAL_MACHINES: &str = "run `bookend backup ~/current` while the shop is open. Then close the shop, move the data folder \
    away on every machine, and run `bookend restore` with that backup";

impl Shop {
    /// Refuses to open a shop whose bucket proves that it has lost changes. Anything short of a proof lets it open.
    pub(crate) async fn reject_lost_changes(&self, roster: &Roster) -> Result<(), Fatal> {
        if self.is_running() || self.paths.rehearsal().exists() || !self.has_secrets() || !self.has_all_data(roster) {
            return Ok(());
        }
        let secrets = Secrets::open(self.paths.root()).map_err(failed)?;
        let may_have_copy =
            self.paths.offsite().exists() || roster.backups().bucket.is_some() || secrets.restore().is_some();
        if !may_have_copy {
            return Ok(());
        }
        let (shop, roster) = (self.clone(), roster.clone());
        blocking(move || match find_loss(&shop, &roster, &secrets) {
            Ok(None) => Ok(()),
            Ok(Some(loss)) if loss.is_from_successor() => Err(Fatal::Usage(format!(
                "the shop was not opened, because it was restored on {}, and the restored shop has handled orders since. Two shops \
                 would sell the same copies, so don't open this one while the other is in use.\n\
                 If that restore was only a test, close it, delete everything with _{}_ in its name from the bucket's folder {}, \
                 and run `bookend up` again. Otherwise this server has old data.\n{}",
                utc_text(loss.file.chain.generation),
                loss.file.chain.generation,
                names::folder(secrets.cluster),
                shop.choices_after_loss(&roster)
            ))),
            Ok(Some(loss)) => Err(Fatal::Usage(format!(
                "the shop was not opened, because it has lost changes that are in its off-site copy of {}. This happens when a \
                 server is started from an old snapshot, or a database goes back to older data. The shop would sell copies and \
                 issue order and invoice numbers a second time.\n{}",
                utc_text(loss.file.at_ms),
                shop.choices_after_loss(&roster)
            ))),
            Err(failure) => {
                warn(format_args!("The shop will be compared with its off-site copy later, because {failure}."));
                Ok(())
            }
        })
        .await
    }

    /// Explains the two ways to go on.
    pub(super) fn choices_after_loss(&self, roster: &Roster) -> String {
        let data = quoted_path(self.paths.root());
        let place = if roster.spans_machines() { "    # on every machine" } else { "" };
        let store = if roster.store().is_some() { " --store ADDRESS-OF-AN-EMPTY-DATABASE" } else { "" };
        let go_on = if roster.spans_machines() && roster.store().is_none() {
            format!(" {ON_SEVERAL_MACHINES}.")
        } else {
            "\n    bookend down\n    bookend store accept-loss".to_owned()
        };
        format!(
            "To get the changes back, restore the shop with your recovery file:\n    bookend down\n    mv {data} {data}.old-$(date +%s){place}\n    \
             bookend restore recovery.txt{store}\n\
             To go on without them, with new order and invoice numbers and a stock count:{go_on}\n\
             In both cases, then run `bookend up`."
        )
    }

    /// Whether the data of every replica can be read while the shop is closed.
    fn has_all_data(&self, roster: &Roster) -> bool {
        roster.store().is_some()
            || PARTS.into_iter().all(|(_, kind)| {
                roster.in_tier(kind.tier).all(|member| {
                    self.is_on_this_machine(member) && DataPlace::new(kind, &self.paths, &member.name, None).exists()
                })
            })
    }
}

fn find_loss(shop: &Shop, roster: &Roster, secrets: &Secrets) -> Result<Option<Doubt>, Failure> {
    let records = Records::new(&shop.paths);
    let open_sources = || Sources::open(shop, roster, secrets);
    let settle = |new| Doubts::read(&records, secrets).settle(new, &records, open_sources).map(Doubts::loss);
    // A service repeats a refused start, which must not cost requests each time.
    let known = settle(None)?;
    if known.as_ref().is_some_and(|loss| !loss.is_from_successor()) {
        return Ok(known);
    }
    let of_desk = || {
        let settings = open_sources().and_then(|sources| sources.read_object(frontend::SETTINGS_KEY));
        bucket_of_desk(&settings.ok()?, secrets.names.expose())
    };
    let of_env_cfg = roster.backups().bucket.clone().filter(|_| !roster.backups().recipients.is_empty());
    let Some(bucket) = of_env_cfg.or_else(of_desk) else { return Ok(known) };
    let folder = Folder::impatient(&bucket, secrets.cluster)?;
    if let Some(loss) = known {
        let chains = Handle::current().block_on(briefly(folder.chains()));
        let is_deleted = chains.is_ok_and(|chains| !chains.all.contains(&loss.file.chain));
        if !is_deleted {
            return Ok(Some(loss));
        }
        Doubts::forget(&records);
    }
    let record: Option<SentChain> = records.read(SentChain::RECORD);
    if let Some(loss) = settle(record.as_ref().and_then(|record| Doubt::from_record(record, secrets)))? {
        return Ok(Some(loss));
    }
    let comparison =
        async { compare(&folder, folder.chains().await?, record.as_ref(), secrets, roster.spans_machines()).await };
    settle(Handle::current().block_on(briefly(comparison))?.doubt)
}

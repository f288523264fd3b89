//! `bookend up`: starts the replicas that are not running, and waits until the shop is open.
//!
//! Everything that could keep a replica from starting is checked before the first one starts. Then all start at once.
//!
//! How a shop starts on several machines:
//!
//! 1. `up` requests `/readyz` from the replicas of the other machines. If a replica does not respond, `ssh.rs` copies the program,
//!    `env.cfg` and the secrets to its machine (`machine_files.rs`).
//! 2. `start_here` in `local_start.rs` runs on each machine. In a new shop, the first catalog takes in the opening stock. Each
//!    replica gets a supervisor (`supervise.rs`).
//! 3. `until_open` in `machines.rs` waits until all replicas are ready.
//! 4. `autostart.rs` has systemd or cron start the replicas again at each boot, until `bookend down` is run.

use crate::database::{reject_unsafe_postgres, wait_for_postgres};
use crate::local_start::{Start, prepare_here, start_here};
use crate::machines::{reached, warn_of_needed_machines};
use crate::opener::Opener;
use crate::other_version::{pass_on, warn_of_mixed_versions};
use crate::out::{say, say_of, warn};
use crate::programs::Programs;
use crate::public_address::{self, AddressArgs};
use crate::readiness::READY_WITHIN;
use crate::shop::{Shop, failed_at};
use crate::ssh::Machine;
use crate::update::{self, UpdateArgs};
use crate::{autostart, package, path_command};
use clap::Args;
use config::{Host, Member, ReplicaName, Roster, Secrets, Tier};
use futures::future::join_all;
use serve::clock;
use serve::command_line::Fatal;
use std::fs;
use std::time::Instant;

/// The options of `up` and `run`.
#[derive(Args)]
pub(crate) struct OpenArgs {
    #[command(flatten)]
    pub(crate) start: Start,
    #[command(flatten)]
    address: AddressArgs,
    #[command(flatten)]
    update: UpdateArgs,
}

impl OpenArgs {
    /// Makes the changes that come before the start.
    pub(crate) async fn apply(&self, shop: &mut Shop, opener: Opener) -> Result<(), Fatal> {
        shop.adopt_template()?;
        shop.reject_lost_env_cfg()?;
        shop.wait_for_names(opener).await?;
        update::before_start(shop, self.update, opener).await?;
        public_address::store(shop, &self.address).await
    }
}

/// The result of [`open`].
pub(crate) struct Opening {
    /// The number of replicas that run.
    running: usize,
    /// The other machines that should have been started over SSH, and were not.
    failed_machines: Vec<Host>,
}

/// Opens the shop, on all its machines, and prints its addresses.
///
/// # Errors
/// Also if another machine did not start. The replicas that did start keep running.
pub(crate) async fn up(shop: &mut Shop, arguments: &OpenArgs) -> Result<(), Fatal> {
    let began_ms = clock::now_ms();
    arguments.apply(shop, Opener::Up).await?;
    if package::starts_service() {
        let (roster, may_need_opening_stock) = check(shop, &arguments.start, Opener::Up).await?;
        let _lock = shop.lock()?;
        return prepare_here(shop, &roster, &arguments.start, may_need_opening_stock).map(drop);
    }
    let opening = open(shop, &arguments.start, Opener::Up).await;
    update::after_start(shop, opening.is_ok());
    autostart::renew(shop);
    let Opening { running, failed_machines } = opening.inspect_err(|_| {
        if shop.is_running() && shop.roster().is_ok_and(|roster| roster.spans_machines()) {
            say("The replicas that have started are still running; `bookend down` stops them.");
        }
    })?;
    if running == 0 {
        return Err(Fatal::Failed("none of the machines started: see the errors above".into()));
    }
    let roster = shop.roster()?;
    autostart::suggest(shop, &roster);
    shop.wait_for_certificate(&roster, began_ms).await?;
    shop.show_addresses(&roster).await;
    if failed_machines.is_empty() {
        return Ok(());
    }
    let machines: Vec<String> = failed_machines.iter().map(Host::to_string).collect();
    Err(Fatal::Failed(format!(
        "{} did not start: see the error above. The other replicas are still running; run `bookend up` again to \
         start the rest",
        machines.join(" and ")
    )))
}

/// Starts some replicas of a shop that has been open before, and waits until they are ready.
pub(crate) async fn up_only(shop: &mut Shop, how: &Start) -> Result<(), Fatal> {
    if !shop.has_secrets() {
        return Err(Fatal::Usage("this shop has not been opened yet: run `bookend up` without any names".into()));
    }
    // These replicas need the same program as the others.
    pass_on(shop, std::env::args_os().skip(1))?;
    shop.reject_strangers(&shop.roster()?, &how.only)?;
    let (roster, _) = check(shop, how, Opener::Up).await?;
    let named: Vec<Member> = roster.members().iter().filter(|member| how.includes(member)).cloned().collect();
    if let Some(away) = named.iter().find(|member| shop.only_here && !shop.is_on_this_machine(member)) {
        return Err(Fatal::Usage(format!("{} is on another machine: leave out --here", away.name)));
    }
    let (others, here) = tokio::join!(start_others(shop, &roster, how, false), start_here(shop, &roster, how, false));
    here?;
    let others = others?;
    autostart::renew(shop);
    let is_started = |member: &Member| shop.is_on_this_machine(member) || others.contains(member);
    if !named.iter().all(is_started) || !shop.until_ready(&named, READY_WITHIN).await {
        return Err(Fatal::Failed("not all of these replicas are ready: see the errors above".into()));
    }
    for member in &named {
        say_of(&member.name, "ready");
    }
    Ok(())
}

/// Checks the data, and creates the files of a new shop. Also returns whether the shop may need an opening stock.
async fn check(shop: &mut Shop, how: &Start, opener: Opener) -> Result<(Roster, bool), Fatal> {
    shop.reject_unfinished_restore()?;
    let is_new_on_purpose =
        matches!(opener, Opener::Up) && how.opening_stock.as_ref().is_some_and(|stock| stock.is_file());
    let is_lost = |check: Result<(), Fatal>| if is_new_on_purpose { Ok(check.is_err()) } else { check.map(|()| false) };
    let lacks_data = is_lost(shop.reject_lost_data())?;
    if let Some(text) = shop.new_env_cfg() {
        shop.write_env_cfg(&text)?;
    }
    let roster = shop.roster()?;
    shop.create_directories()?;
    let here = shop.members_here(&roster)?;
    wait_for_postgres(&roster, &here, opener.start_timeout()).await?;
    reject_unsafe_postgres(roster.store()).await?;

    let may_need_opening_stock = shop.may_need_opening_stock(&roster, &here).await?;
    shop.check_data(&roster).await?;
    let lacks_database = is_lost(shop.reject_lost_database(&roster).await)?;
    shop.reject_second_shop(&roster).await?;
    if !lacks_database {
        shop.reject_lost_changes(&roster).await?;
    }
    if may_need_opening_stock && (lacks_data || lacks_database) {
        shop.remove_mark()?;
    }
    if may_need_opening_stock && roster.spans_machines() {
        fs::write(shop.unfinished_stock(), "").map_err(failed_at(&shop.unfinished_stock()))?;
    }
    Ok((roster, may_need_opening_stock))
}

/// Opens the shop. Other machines that don't start are no error.
pub(crate) async fn open(shop: &mut Shop, how: &Start, opener: Opener) -> Result<Opening, Fatal> {
    let (roster, may_need_opening_stock) = check(shop, how, opener).await?;
    let here = shop.members_here(&roster)?;
    let began = Instant::now();
    let (others, done) = tokio::join!(
        start_others(shop, &roster, how, may_need_opening_stock),
        start_here(shop, &roster, how, may_need_opening_stock)
    );
    done?;
    let started = [here, others?].concat();
    let Some(is_complete) = shop.until_open(&roster, &started).await else {
        return Err(Fatal::Failed("not all replicas are ready: see the errors above".into()));
    };
    let is_mixed = roster.spans_machines() && warn_of_mixed_versions(shop, &roster).await;
    let (count, seconds) = (started.len(), began.elapsed().as_secs_f64());
    let is_full = shop.warn_of_full_replicas(&roster, &started).await;
    if is_complete && !is_full && !is_mixed {
        say(format_args!("All {count} replicas are ready after {seconds:.1} s."));
    } else {
        say(format_args!("{count} replicas are running after {seconds:.1} s."));
    }
    if shop.paths.clock_jump().exists() {
        warn("ALARM: The clock has jumped ahead. Correct it, or confirm the date at the desk: System, Alarms.");
    }
    if shop.paths.rehearsal().exists() {
        say("This is a rehearsal: it sends no emails or alarms, and makes no payments or refunds.");
    }
    shop.wait_for_replaced_data(&roster).await;
    shop.warn_of_unfit_certificate(&roster);
    warn_of_needed_machines(&roster);
    let mut failed_machines: Vec<Host> = shop.other_machines(&roster).into_iter().map(|machine| machine.host).collect();
    failed_machines.retain(|host| !started.iter().any(|member| member.host == *host));
    Ok(Opening { running: count, failed_machines })
}

/// The part of `up` and `reload` on a machine that they reach over SSH.
pub(crate) async fn start_over_ssh(shop: &mut Shop, how: &Start, may_need_opening_stock: bool) -> Result<(), Fatal> {
    let roster = shop.roster()?;
    shop.create_directories()?;
    // The machine that has sent the program has made the backup.
    Programs::new(shop).forget_other()?;
    shop.check_data(&roster).await?;
    start_here(shop, &roster, how, may_need_opening_stock).await?;
    autostart::turn_on_by_default(shop)?;
    autostart::renew(shop);
    if let Err(error) = path_command::install(shop).await {
        warn(format_args!("`bookend` is not in this machine's PATH: {error}"));
    }
    Ok(())
}

/// Starts the replicas of the other machines, and returns those of the machines that could be reached.
async fn start_others(
    shop: &Shop,
    roster: &Roster,
    how: &Start,
    may_need_opening_stock: bool,
) -> Result<Vec<Member>, Fatal> {
    if shop.only_here {
        return Ok(Vec::new());
    }
    let mut stopped = Vec::new();
    for machine in shop.other_machines(roster) {
        let members = roster.members().iter().filter(|member| member.host == machine.host && how.includes(member));
        // Concurrently: sequential requests would take long if a machine is off.
        let answers = join_all(members.map(|member| shop.state(member))).await;
        if !answers.iter().all(|answer| answer.as_ref().is_ok_and(|state| !shop.is_from_before_restore(state))) {
            stopped.push(machine);
        }
    }
    let running = |member: &Member| {
        !shop.is_on_this_machine(member) && !stopped.iter().any(|machine| machine.host == member.host)
    };
    let mut started: Vec<Member> = roster.members().iter().filter(|member| running(member)).cloned().collect();
    if stopped.is_empty() {
        return Ok(started);
    }
    // This creates the secrets of a new shop. The directory on the other machines is named after its id.
    Secrets::open(shop.paths.root()).map_err(|error| Fatal::Usage(error.to_string()))?;
    let named =
        shop.other_machines(roster).into_iter().filter(|one| stopped.iter().any(|other| other.host == one.host));
    let installed = shop.install(roster, named.collect(), may_need_opening_stock).await?;
    let first = roster.in_tier(Tier::Catalog).next().map(|first| &first.host);
    let start = async |machine: &Machine| {
        let mut arguments = vec!["__start", "--supervise", how.supervise.as_str()];
        let stock = how.opening_stock.as_deref().filter(|_| may_need_opening_stock && Some(&machine.host) == first);
        let name = stock.and_then(|stock| stock.file_name()).map(|name| format!("stock-{}", name.to_string_lossy()));
        if let (Some(stock), Some(name)) = (stock, &name) {
            machine.copy(stock, name).await?;
            arguments.extend(["--stock", name]);
        }
        if may_need_opening_stock {
            arguments.push("--begins");
        }
        arguments.extend(how.only.iter().map(ReplicaName::as_str));
        machine.bookend(&arguments).await
    };
    let done = join_all(installed.iter().map(start)).await;
    let reached = reached(installed, done);
    if may_need_opening_stock && reached.iter().any(|machine| Some(&machine.host) == first) {
        shop.finish_stock()?;
    }
    let is_started = |member: &&Member| reached.iter().any(|machine| machine.host == member.host);
    started.extend(roster.members().iter().filter(is_started).cloned());
    Ok(started)
}

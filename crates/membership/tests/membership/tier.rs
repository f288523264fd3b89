//! The members of the tested tier, and functions that wait for their views.

use crate::server::WAIT_TIMEOUT;
use config::{ClusterId, ReplicaName, Roster, Tier};
use membership::{BootId, Membership, Settings, Timing, View};
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::timeout;

/// The cluster of these tests. All can use the same one, because each test has its own server.
pub(crate) const CLUSTER: &str = "000000000000000000000000000000aa";

/// The directory of its members.
pub(crate) const DIRECTORY: &str = "/bookend/000000000000000000000000000000aa/order";

/// Returns a shop with three order replicas, the tested tier. Nothing listens on these ports.
pub(crate) fn roster(zookeeper: &str) -> Roster {
    let replicas = [("frontend", 8010), ("catalogA", 8011), ("orderA", 8021), ("orderB", 8022), ("orderC", 8023)];
    let lines = replicas.map(|(name, port)| format!("{name}_ip=127.0.0.1\n{name}_port={port}\n"));
    let text = format!("{}membership=zookeeper\nzookeeper={zookeeper}\n", lines.concat());
    Roster::parse(&text, Path::new("env.cfg")).unwrap_or_else(|mistakes| panic!("{mistakes}"))
}

/// A fake clock that counts its calls.
fn now_ms() -> u64 {
    static ASKED: AtomicU64 = AtomicU64::new(1);
    ASKED.fetch_add(1, Ordering::Relaxed)
}

/// Short pauses and no periodic reads, so that all changes must come from the watch.
pub(crate) fn pace(session: Duration) -> Timing {
    Timing {
        session,
        answer: Duration::from_millis(1500),
        first_pause: Duration::from_millis(20),
        longest_pause: Duration::from_millis(500),
        settle: Duration::from_millis(5),
        refresh: Duration::from_hours(1),
    }
}

/// Returns settings to watch only.
pub(crate) fn observer(zookeeper: &str, session: Duration) -> Settings {
    let cluster: ClusterId = CLUSTER.parse().expect("an id");
    Settings::new(&roster(zookeeper), Tier::Order, cluster, now_ms).at(pace(session))
}

/// Returns settings to register a member, with this boot id.
pub(crate) fn member(zookeeper: &str, session: Duration, name: &str, boot: u64) -> Settings {
    let name: ReplicaName = name.parse().expect("a name");
    observer(zookeeper, session).registering(&name, BootId::from_bits(boot)).expect("it is in the roster")
}

/// Returns the listed members, as `name boot`.
pub(crate) fn there(view: &View) -> Vec<String> {
    let boot = |boot: Option<BootId>| boot.map_or_else(String::new, |boot| format!(" {}", &boot.to_string()[14..]));
    view.members.iter().map(|present| format!("{}{}", present.member.name, boot(present.boot))).collect()
}

/// Waits until the view is healthy and lists these members.
pub(crate) async fn until_there(of: &Membership, expected: &[&str]) -> View {
    let mut views = of.views();
    until(&mut views, &format!("{expected:?}"), |view| view.healthy && there(view) == expected).await
}

/// Waits until the view is not healthy.
pub(crate) async fn until_old(of: &Membership) -> View {
    until(&mut of.views(), "unhealthy", |view| !view.healthy).await
}

/// Waits for a view that `condition` accepts. `what` describes it in the error message.
pub(crate) async fn until(views: &mut watch::Receiver<View>, what: &str, condition: impl Fn(&View) -> bool) -> View {
    let found = async { views.wait_for(condition).await.expect("the membership lives").clone() };
    let found = timeout(WAIT_TIMEOUT, found).await.ok();
    found.unwrap_or_else(|| panic!("not {what} in time, but {:?}", *views.borrow()))
}

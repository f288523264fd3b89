//! The registered replicas of a tier: where they are, not whether they are alive. A listed replica may be dead, a missing one
//! may be alive, and the source may be wrong, outdated or down. So the list only adds replicas that a process can ask.
//!
//! There are two sources. `env.cfg` always names all members. ZooKeeper knows the registered ones: each replica has an
//! ephemeral node there, and all processes watch the list. If ZooKeeper fails, only updates are missing: the last list stays,
//! even after a restart, and the members in `env.cfg` are always known.
//!
//! `supervisor` decides the next step and `listing` validates the list, both without sockets or clocks. `driver` executes the
//! steps with `session`. The results of calls, retries and readiness are in `peers::Fleet`, not here.

mod accepted;
mod boot;
mod driver;
mod listing;
mod node;
mod pace;
mod remembered;
mod session;
mod settings;
mod supervisor;
mod view;

pub use boot::{BootId, NotABootId};
pub use pace::Timing;
pub use settings::{NotInEnvCfg, Settings};
pub use view::{ListedMember, Source, View};

use config::MembershipSetting;
use driver::Driver;
use std::sync::Arc;
use tokio::sync::{oneshot, watch};
use tokio::task::JoinSet;

/// The membership of a tier, as seen by one process.
///
/// [`Membership::close`] deregisters the replica. Dropping also stops the updates, and closes the session without waiting for
/// ZooKeeper.
#[derive(Debug)]
pub struct Membership {
    views: Arc<watch::Sender<View>>,
    running: Option<Running>,
}

/// The task that talks to ZooKeeper. Dropping it aborts the task.
#[derive(Debug)]
struct Running {
    stop: oneshot::Sender<()>,
    task: JoinSet<()>,
}

impl Membership {
    /// Loads the saved list, if there is one, and starts to query the source on the current runtime.
    ///
    /// Does not wait for the source: until it responds, the view is the saved list, or else `env.cfg`.
    ///
    /// # Panics
    /// Outside a tokio runtime, if the source is ZooKeeper.
    pub fn start(settings: Settings) -> Self {
        let MembershipSetting::ZooKeeper(ensemble) = settings.source.clone() else {
            let view = View::of_env_cfg(&settings.accepted.members, (settings.now_ms)(), true);
            return Self { views: Arc::new(watch::Sender::new(view)), running: None };
        };
        let first = settings.remembered().unwrap_or_else(|| {
            // The source has not responded yet.
            View::of_env_cfg(&settings.accepted.members, (settings.now_ms)(), false)
        });
        let views = Arc::new(watch::Sender::new(first));
        let (stop, stopped) = oneshot::channel();
        let mut task = JoinSet::new();
        task.spawn(task::essential(Driver::new(settings, &ensemble, Arc::clone(&views)).run(stopped)));
        Self { views, running: Some(Running { stop, task }) }
    }

    /// Returns the current view, without waiting.
    pub fn view(&self) -> View {
        self.views.borrow().clone()
    }

    /// Returns a channel with the current view and all changes. It stays open after this value is dropped, but then has no
    /// changes.
    pub fn views(&self) -> watch::Receiver<View> {
        self.views.subscribe()
    }

    /// Deregisters this replica and closes the session. Waits for ZooKeeper at most as long as for any response
    /// ([`Timing::answer`]), and not at all if the connection is already lost: then the session expires.
    pub async fn close(mut self) {
        if let Some(mut running) = self.running.take() {
            // This fails only if the task has already ended.
            let _ = running.stop.send(());
            while running.task.join_next().await.is_some() {}
        }
    }
}

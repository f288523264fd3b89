//! Executes the steps of `supervisor` in a background task, and publishes the results.
//!
//! Only [`crate::Membership::close`] waits for this task. A timeout counts as a failed step. So does a panic of the client
//! library, which an invalid response can cause.

use crate::listing::LoggedComplaints;
use crate::node::{self, NodeName};
use crate::remembered;
use crate::session::{Reading, Session, StepError};
use crate::settings::Settings;
use crate::supervisor::{Event, Role, SessionStep, Supervisor};
use crate::view::View;
use config::{Ensemble, ZooKeeperAddress};
use futures::FutureExt as _;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{oneshot, watch};

pub(crate) struct Driver {
    settings: Settings,
    servers: Vec<ZooKeeperAddress>,
    directory: String,
    supervisor: Supervisor,
    session: Option<Session>,
    views: Arc<watch::Sender<View>>,
    logged: LoggedComplaints,
    /// Why the last step failed. It is logged when ZooKeeper stops responding, not for each retry.
    trouble: Option<String>,
    /// The last logged state: whether ZooKeeper responds.
    answering: Option<bool>,
}

impl Driver {
    pub(crate) fn new(settings: Settings, ensemble: &Ensemble, views: Arc<watch::Sender<View>>) -> Self {
        let role = if settings.own.is_some() { Role::Member } else { Role::Observer };
        let supervisor = Supervisor::new(role, settings.pace);
        let directory = node::directory(&ensemble.root, settings.cluster, settings.accepted.tier);
        Self {
            settings,
            servers: ensemble.servers.clone(),
            directory,
            supervisor,
            session: None,
            views,
            logged: LoggedComplaints::default(),
            trouble: None,
            answering: None,
        }
    }

    /// Runs until `stopped`, then deletes the own node and closes the session.
    pub(crate) async fn run(mut self, mut stopped: oneshot::Receiver<()>) {
        let mut step = SessionStep::Connect;
        loop {
            let event = tokio::select! {
                biased;
                _ = &mut stopped => break,
                event = self.execute_catching_panics(step) => event,
            };
            tracing::trace!(?step, ?event, "membership");
            step = self.supervisor.next(event);
            self.publish_health();
        }
        self.close().await;
    }

    async fn execute_catching_panics(&mut self, step: SessionStep) -> Event {
        let event = AssertUnwindSafe(self.take(step)).catch_unwind().await;
        event.unwrap_or_else(|_| {
            // The session may be in an invalid state.
            self.session = None;
            self.trouble = Some("the ZooKeeper client panicked".to_owned());
            Event::Expired
        })
    }

    async fn take(&mut self, step: SessionStep) -> Event {
        let pace = self.settings.pace;
        match (step, &mut self.session) {
            (SessionStep::Connect, _) => self.connect().await,
            (SessionStep::Register, Some(session)) => {
                let done = session.register(self.settings.own.as_ref());
                let done = with_timeout(pace.answer, done).await;
                self.handle_result(done.map(|()| Event::Registered))
            }
            (SessionStep::Read, Some(session)) => {
                let read = session.read(&self.settings.accepted, name_of(&self.settings));
                let read = with_timeout(pace.answer, read).await;
                let read = match read {
                    Ok(reading) => Ok(self.publish(reading).await),
                    Err(trouble) => Err(trouble),
                };
                self.handle_result(read)
            }
            (SessionStep::Listen(time), Some(session)) => session.listen(time).await,
            (SessionStep::Pause(time), Some(session)) => session.pause(time).await,
            (SessionStep::Pause(time) | SessionStep::Listen(time), None) => {
                tokio::time::sleep(time).await;
                Event::Elapsed
            }
            (SessionStep::Register | SessionStep::Read, None) => Event::Expired,
        }
    }

    async fn connect(&mut self) -> Event {
        // Closes the previous session, if possible.
        self.session = None;
        let pace = self.settings.pace;
        let opened = with_timeout(pace.session, Session::open(&self.servers, self.directory.clone(), &pace)).await;
        let opened = opened.map(|session| {
            self.session = Some(session);
            Event::Connected
        });
        self.handle_result(opened)
    }

    fn handle_result(&mut self, done: Result<Event, StepError>) -> Event {
        done.unwrap_or_else(|StepError { event, reason }| {
            tracing::debug!(?event, why = reason, "a ZooKeeper request failed");
            self.trouble = Some(reason);
            if event == Event::Expired {
                self.session = None;
            }
            event
        })
    }

    /// Publishes a list that was read, and saves it.
    async fn publish(&mut self, Reading { members, own, complaints }: Reading) -> Event {
        for complaint in self.logged.news(complaints) {
            tracing::warn!(complaint, "ignored a ZooKeeper node that is not a member");
        }
        let now_ms = (self.settings.now_ms)();
        let changed = self.views.send_if_modified(|view| view.take(members, &self.settings.accepted.members, now_ms));
        if changed {
            let view = self.views.borrow().clone();
            let there: Vec<&str> = view.members.iter().map(|present| present.member.name.as_str()).collect();
            tracing::info!(there = there.join(" "), "received the list of members from ZooKeeper");
            self.save_list(view).await;
        }
        Event::Listed { own }
    }

    async fn save_list(&self, view: View) {
        let Some(file) = self.settings.file.clone() else { return };
        let cluster = self.settings.cluster;
        let (name, saving) = (file.clone(), move || remembered::save(&file, cluster, &view));
        let saved = tokio::task::spawn_blocking(saving).await;
        if let Ok(Err(error)) = saved {
            tracing::warn!(file = %name.display(), %error, "can't store the list of members");
        }
    }

    fn publish_health(&mut self) {
        let healthy = self.supervisor.healthy();
        let health_changed = self.views.send_if_modified(|view| {
            let health_changed = view.healthy != healthy;
            view.healthy = healthy;
            health_changed
        });
        // At the start, `healthy` is false without a failure. This is not logged.
        if self.answering != Some(healthy) && (health_changed || healthy || self.trouble.is_some()) {
            self.answering = Some(healthy);
            match (healthy, self.trouble.take()) {
                (true, _) => tracing::info!("ZooKeeper is responding"),
                (false, reason) => {
                    let reason = reason.as_deref().unwrap_or("the connection was lost");
                    tracing::warn!(why = reason, "ZooKeeper is not responding: keeping the last list of members");
                }
            }
        }
    }

    async fn close(mut self) {
        let Some(session) = self.session.take() else { return };
        if self.supervisor.connected() {
            let closing = AssertUnwindSafe(session.close(name_of(&self.settings))).catch_unwind();
            // After a timeout or an error, the session expires.
            let _ = tokio::time::timeout(self.settings.pace.answer, closing).await;
        }
    }
}

fn name_of(settings: &Settings) -> Option<&NodeName> {
    settings.own.as_ref().map(|(_, name)| name)
}

async fn with_timeout<T>(time: Duration, step: impl Future<Output = Result<T, StepError>>) -> Result<T, StepError> {
    let late = || StepError { event: Event::Failed, reason: format!("no answer within {} ms", time.as_millis()) };
    tokio::time::timeout(time, step).await.unwrap_or_else(|_| Err(late()))
}

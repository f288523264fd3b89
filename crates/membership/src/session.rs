//! A ZooKeeper session: executes the steps of `supervisor` with the client library.
//!
//! It makes no decisions and no retries, and converts errors to events. The library restores a lost connection by itself, and
//! tries all servers in turn, as long as the session can exist.

use crate::accepted::AcceptedReplicas;
use crate::listing::{Complaints, MAX_MEMBERS, MAX_NODES, Node, present, worth_reading};
use crate::node::{Address, MAX_DATA, NodeName};
use crate::pace::Timing;
use crate::supervisor::Event;
use crate::view::ListedMember;
use config::{Member, ZooKeeperAddress};
use futures::future::{join_all, pending, try_join_all};
use std::pin::Pin;
use std::time::Duration;
use zookeeper_client::{Acls, Client, CreateMode, Error, SessionState, StateWatcher, WatchedEvent};

/// A failed step: the event for the supervisor, and the cause for the log.
#[derive(Debug)]
pub(crate) struct StepError {
    pub(crate) event: Event,
    pub(crate) reason: String,
}

impl From<Error> for StepError {
    fn from(error: Error) -> Self {
        let event = match error {
            Error::SessionExpired | Error::SessionMoved | Error::ClientClosed => Event::Expired,
            Error::ConnectionLoss => Event::Lost,
            Error::NoNode => Event::Missing,
            _ => Event::Failed,
        };
        Self { event, reason: error.to_string() }
    }
}

/// The result of reading the list: the registered members, whether the own node is listed, and what was invalid.
pub(crate) struct Reading {
    pub(crate) members: Vec<ListedMember>,
    pub(crate) own: bool,
    pub(crate) complaints: Complaints,
}

/// An open session. Dropping it closes it without waiting for ZooKeeper.
pub(crate) struct Session {
    client: Client,
    states: StateWatcher,
    directory: String,
    /// Completes when the list has changed since it was read.
    change: Option<Pin<Box<dyn Future<Output = WatchedEvent> + Send + Sync>>>,
}

/// Returns the addresses of `servers` in the format of the library. A name without one stays, so that the library reports it.
async fn resolve(servers: &[ZooKeeperAddress]) -> String {
    let addresses = async |server: &ZooKeeperAddress| match resolver::resolve(server.host(), server.port()).await {
        Ok(addresses) => addresses.iter().map(ToString::to_string).collect(),
        Err(_) => vec![server.to_string()],
    };
    join_all(servers.iter().map(addresses)).await.concat().join(",")
}

impl Session {
    /// Opens a session with one of `servers`. Tries each once.
    pub(crate) async fn open(
        servers: &[ZooKeeperAddress],
        directory: String,
        pace: &Timing,
    ) -> Result<Self, StepError> {
        let connector = Client::connector().with_session_timeout(pace.session).with_fail_eagerly();
        // By default, the library waits for a server that does not respond for two fifths of the session timeout.
        let connector = connector.with_connection_timeout(pace.answer);
        let client = connector.connect(&resolve(servers).await).await.map_err(|error| StepError {
            // There is no session yet that could be lost or expired.
            event: Event::Failed,
            reason: error.to_string(),
        })?;
        Ok(Self { states: client.state_watcher(), client, directory, change: None })
    }

    /// Creates the directory, and the own node.
    pub(crate) async fn register(&self, own: Option<&(Member, NodeName)>) -> Result<(), StepError> {
        self.client.mkdir(&self.directory, &CreateMode::Persistent.with_acls(Acls::anyone_all())).await?;
        let Some((member, name)) = own else { return Ok(()) };
        let (path, data) = (self.path(name), Address::from_member(member).to_json());
        let options = CreateMode::Ephemeral.with_acls(Acls::anyone_all());
        match self.client.create(&path, &data, &options).await {
            Ok(_) => Ok(()),
            Err(Error::NodeExists) if self.owns(&path).await? => Ok(()),
            Err(Error::NodeExists) => {
                // Only this process has this boot id, so the node belongs to its earlier session, and would be deleted with
                // that.
                self.remove(&path).await?;
                self.client.create(&path, &data, &options).await?;
                Ok(())
            }
            Err(error) => Err(error.into()),
        }
    }

    /// Whether the node at `path` was created in this session. The response to its creation may have been lost.
    async fn owns(&self, path: &str) -> Result<bool, Error> {
        let stat = self.client.check_stat(path).await?;
        Ok(stat.is_some_and(|stat| stat.ephemeral_owner == self.client.session_id().0))
    }

    async fn remove(&self, path: &str) -> Result<(), Error> {
        match self.client.delete(path, None).await {
            Ok(()) | Err(Error::NoNode) => Ok(()),
            Err(error) => Err(error),
        }
    }

    /// Reads which accepted replicas are registered, and watches the list.
    pub(crate) async fn read(
        &mut self,
        accepted: &AcceptedReplicas,
        own: Option<&NodeName>,
    ) -> Result<Reading, StepError> {
        // ZooKeeper does not limit the list, so the number of nodes is checked before reading it.
        let directory = self.client.check_stat(&self.directory).await?.ok_or(Error::NoNode)?;
        check_count("nodes", usize::try_from(directory.num_children).unwrap_or(usize::MAX), MAX_NODES)?;
        let (names, watcher) = self.client.list_and_watch_children(&self.directory).await?;
        self.change = Some(Box::pin(watcher.changed()));
        check_count("nodes", names.len(), MAX_NODES)?;
        let mut complaints = Complaints::new();
        let names = worth_reading(&names, accepted, &mut complaints);
        check_count("nodes named like members", names.len(), MAX_MEMBERS)?;
        let own = own.is_some_and(|own| names.contains(own));
        let nodes = try_join_all(names.into_iter().map(|name| self.read_node(name))).await?;
        let members = present(nodes.into_iter().flatten().collect(), accepted, &mut complaints);
        Ok(Reading { members, own, complaints })
    }

    /// Reads a node; `None` if it was deleted meanwhile.
    async fn read_node(&self, name: NodeName) -> Result<Option<Node>, Error> {
        let path = self.path(&name);
        let Some(stat) = self.client.check_stat(&path).await? else { return Ok(None) };
        let (made, ephemeral) = (stat.czxid, stat.ephemeral_owner != 0);
        let short = usize::try_from(stat.data_length).is_ok_and(|length| length <= MAX_DATA);
        if !short {
            return Ok(Some(Node { name, made, ephemeral, data: None }));
        }
        match self.client.get_data(&path).await {
            Ok((data, _)) => Ok(Some(Node { name, made, ephemeral, data: Some(data) })),
            Err(Error::NoNode) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Waits for a change of the list or the session, at most this long.
    pub(crate) async fn listen(&mut self, at_most: Duration) -> Event {
        let Self { states, change, .. } = self;
        let changed = async {
            match change {
                Some(change) => change.await,
                None => pending().await,
            }
        };
        tokio::select! {
            state = states.changed() => event_of(state),
            _ = changed => {
                self.change = None;
                // The end of a session also completes it. The state tells them apart.
                event_of_watch(self.states.peek_state())
            }
            () = tokio::time::sleep(at_most) => Event::Elapsed,
        }
    }

    /// Waits this long, or until the session changes.
    pub(crate) async fn pause(&mut self, time: Duration) -> Event {
        tokio::select! {
            state = self.states.changed() => event_of(state),
            () = tokio::time::sleep(time) => Event::Elapsed,
        }
    }

    /// Deletes the own node and closes the session. Returns when ZooKeeper has confirmed it.
    pub(crate) async fn close(self, own: Option<&NodeName>) {
        if let Some(own) = own {
            // If this fails, the node is deleted with the session.
            let _ = self.remove(&self.path(own)).await;
        }
        let Self { mut states, client, change, .. } = self;
        // The library closes the session when all references are dropped.
        drop((client, change));
        while !states.changed().await.is_terminated() {}
    }

    fn path(&self, name: &NodeName) -> String {
        format!("{}/{name}", self.directory)
    }
}

fn check_count(what: &str, count: usize, limit: usize) -> Result<(), StepError> {
    let message = || format!("the directory has {count} {what}, more than {limit}");
    if count > limit { Err(StepError { event: Event::Failed, reason: message() }) } else { Ok(()) }
}

fn event_of(state: SessionState) -> Event {
    match state {
        SessionState::SyncConnected | SessionState::ConnectedReadOnly => Event::Back,
        SessionState::Disconnected => Event::Lost,
        SessionState::Expired | SessionState::AuthFailed | SessionState::Closed => Event::Expired,
    }
}

fn event_of_watch(state: SessionState) -> Event {
    if state.is_terminated() { Event::Expired } else { Event::Changed }
}

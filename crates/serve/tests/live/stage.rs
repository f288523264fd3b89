//! Starts servers for the tests, and simulates faulty replicas.

use actix_web::web::ServiceConfig;
use config::{Member, Secrets};
use peers::Caller;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serve::{Bound, Certificate, Limits, Readiness, ServeError, Server, Stopper};
use std::marker::PhantomData;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinHandle;
use wire::call::{Call, Route};

/// Timeout of the tests, long enough for a busy machine.
pub(crate) const WAIT_TIMEOUT: Duration = Duration::from_secs(20);

/// The secrets of a new cluster.
pub(crate) fn secrets() -> Secrets {
    let dir = tempfile::tempdir().unwrap();
    Secrets::open(dir.path()).unwrap()
}

/// A member on this machine. With port 0, the system chooses the port.
pub(crate) fn member(name: &str, port: u16) -> Member {
    let name: config::ReplicaName = name.parse().unwrap();
    let (tier, letter) = (name.tier(), name.letter());
    Member { name, tier, letter, host: Ipv4Addr::LOCALHOST.into(), port }
}

/// A client without credentials.
pub(crate) fn client() -> reqwest::Client {
    web_client::plain().build().unwrap()
}

/// A client of the cluster with these secrets.
pub(crate) fn caller(secrets: &Secrets) -> Caller {
    Caller::new(secrets, &"orderA".parse().unwrap())
}

/// A GET of any path, with the response `T`.
#[derive(Serialize)]
pub(crate) struct Get<T>(&'static str, PhantomData<fn() -> T>);

pub(crate) fn get<T>(path: &'static str) -> Get<T> {
    Get(path, PhantomData)
}

impl<T: DeserializeOwned + Send + 'static> Call for Get<T> {
    type Response = T;
    const ROUTE: Route = Route::get("/").timeout(WAIT_TIMEOUT);

    fn address(&self) -> String {
        self.0.to_owned()
    }
}

pub(crate) struct Running {
    pub(crate) member: Member,
    pub(crate) readiness: Readiness,
    pub(crate) stopper: Stopper,
    pub(crate) ended: JoinHandle<Result<(), ServeError>>,
}

/// Binds a server without serving.
pub(crate) fn bind<F>(member: &Member, secrets: &Secrets, configure: F) -> Result<(Bound, Readiness), ServeError>
where
    F: Fn(&mut ServiceConfig) + Send + Sync + 'static,
{
    bind_within(Limits { workers: 2, ..Limits::default() }, member, secrets, configure)
}

fn bind_within<F>(
    limits: Limits,
    member: &Member,
    secrets: &Secrets,
    configure: F,
) -> Result<(Bound, Readiness), ServeError>
where
    F: Fn(&mut ServiceConfig) + Send + Sync + 'static,
{
    let readiness = Readiness::new(&member.name);
    let (member, secrets) = (member.clone(), secrets.clone());
    let server = Server { member, secrets, certificate: None, readiness: readiness.clone(), limits };
    Ok((server.bind(configure)?, readiness))
}

/// Starts a server and makes it ready. With port 0, the system chooses the port.
pub(crate) fn start<F>(member: Member, secrets: &Secrets, configure: F) -> Running
where
    F: Fn(&mut ServiceConfig) + Send + Sync + 'static,
{
    start_within(Limits { workers: 2, ..Limits::default() }, member, secrets, configure)
}

/// Like [`start`], with other limits.
pub(crate) fn start_within<F>(limits: Limits, member: Member, secrets: &Secrets, configure: F) -> Running
where
    F: Fn(&mut ServiceConfig) + Send + Sync + 'static,
{
    let (bound, readiness) = bind_within(limits, &member, secrets, configure).unwrap();
    run(bound, readiness, member)
}

/// Like [`start`], with a certificate for customers.
pub(crate) fn start_with<F>(
    certificate: Option<Arc<Certificate>>,
    member: Member,
    secrets: &Secrets,
    configure: F,
) -> Running
where
    F: Fn(&mut ServiceConfig) + Send + Sync + 'static,
{
    let readiness = Readiness::new(&member.name);
    let limits = Limits { workers: 2, ..Limits::default() };
    let (shown, secrets) = (readiness.clone(), secrets.clone());
    let server = Server { member: member.clone(), secrets, certificate, readiness: shown, limits };
    run(server.bind(configure).unwrap(), readiness, member)
}

fn run(bound: Bound, readiness: Readiness, mut member: Member) -> Running {
    member.port = bound.address().port();
    readiness.release("starting");
    let stopper = bound.stopper();
    Running { member, readiness, stopper, ended: tokio::spawn(bound.run()) }
}

impl Running {
    pub(crate) fn url(&self, path: &str) -> String {
        format!("{}{path}", self.member.url())
    }

    /// Stops the server and waits for its end.
    pub(crate) async fn stop(self) {
        self.stopper.stop();
        tokio::time::timeout(WAIT_TIMEOUT, self.ended).await.unwrap().unwrap().unwrap();
    }
}

/// A listener whose connections the test handles itself.
pub(crate) async fn listener() -> (TcpListener, u16) {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
    let port = listener.local_addr().unwrap().port();
    (listener, port)
}

/// A port without a listener.
pub(crate) async fn free_port() -> u16 {
    listener().await.1
}

/// Waits until `address` refuses connections.
pub(crate) async fn refused(address: SocketAddr) {
    let refused = async {
        while TcpStream::connect(address).await.is_ok() {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(WAIT_TIMEOUT, refused).await.unwrap();
}

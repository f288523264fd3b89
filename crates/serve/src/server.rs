//! The HTTP server of a replica: binds, serves within limits, and shuts down gracefully.
//!
//! A tier adds its routes; the rest of the app (credentials, health, error styles, access log) is the same for all. Binding and
//! serving are separate steps, so that a port in use is reported before anything else starts, and tests can let the system
//! choose the port. `main` handles the errors.

mod connection;
mod error;
mod public_port;

pub(crate) use connection::Link;
pub use error::ServeError;
pub use public_port::{PublicPortError, check_public_port};

use crate::access::Access;
use crate::certificate::Certificate;
use crate::connection_slots::{ConnectionSlots, raise_file_limit};
use crate::health::{self, Readiness};
use crate::reply::{ErrorStyle, extractor_config};
use crate::{SharedAddresses, endpoint, input, memory, telemetry, tls};
use actix_web::App;
use actix_web::dev::ServerHandle;
use actix_web::web::{Data, ServiceConfig};
use config::{Member, ReplicaName, Secrets};
use connection::Encryption;
use futures::future::BoxFuture;
use socket2::{Domain, Socket, Type};
use std::net::{SocketAddr, TcpListener};
use std::sync::Arc;
use std::time::Duration;
use tokio::signal::unix::{Signal, SignalKind, signal};
use tokio::sync::Notify;

/// Maximum clients whose connections wait to be accepted.
const BACKLOG: i32 = 1024;

/// The configuration of a replica's server.
#[derive(Debug)]
pub struct Server {
    /// The replica and its address. With port 0, the system chooses one.
    pub member: Member,
    /// The credentials that other replicas must send.
    pub secrets: Secrets,
    /// The certificate for customers, if the server offers HTTPS.
    pub certificate: Option<Arc<Certificate>>,
    /// The state that `/readyz` returns.
    pub readiness: Readiness,
    pub limits: Limits,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// Maximum size of a request body, in bytes. A scope can have its own, see [`extractor_config`].
    pub body_bytes: usize,
    /// Maximum open connections, if the process may open enough files. Further ones wait to be accepted.
    pub connections: usize,
    /// Timeout for the head of a request.
    pub head: Duration,
    /// Timeout for the body of a request, after its head.
    pub body: Duration,
    /// Maximum time that sent data may stay unread, on systems that support this.
    pub unread: Duration,
    /// Timeout of idle connections. It is longer than that of the callers, so that they close first.
    pub keep_alive: Duration,
    /// Timeout for the client's part of closing a connection.
    pub disconnect: Duration,
    /// Timeout for accepted requests at shutdown, in whole seconds.
    pub stop: Duration,
    /// Number of worker threads.
    pub workers: usize,
}

impl Default for Limits {
    fn default() -> Self {
        // Two threads saturate SQLite's single writer, and each one needs memory.
        let workers = std::thread::available_parallelism().map_or(1, usize::from).min(2);
        Self {
            body_bytes: input::BODY_BYTES,
            connections: 4096,
            head: Duration::from_secs(5),
            body: Duration::from_secs(10),
            unread: Duration::from_secs(30),
            keep_alive: Duration::from_secs(75),
            disconnect: Duration::from_secs(1),
            stop: Duration::from_secs(10),
            workers,
        }
    }
}

impl Server {
    /// Listens, and serves the routes of `configure` until shutdown; see [`Bound::run`].
    ///
    /// # Errors
    /// [`ServeError`] if it cannot listen, or fails later.
    pub async fn run<F>(self, configure: F) -> Result<(), ServeError>
    where
        F: Fn(&mut ServiceConfig) + Send + Sync + 'static,
    {
        self.bind(configure)?.run().await
    }

    /// Listens without serving: clients that connect wait until [`Bound::run`].
    ///
    /// # Errors
    /// [`ServeError`] if it cannot listen, with the cause and the remedy.
    pub fn bind<F>(self, configure: F) -> Result<Bound, ServeError>
    where
        F: Fn(&mut ServiceConfig) + Send + Sync + 'static,
    {
        self.bind_also_at(&[], None, Arc::new(configure))
    }

    /// Like [`Self::bind`], with ports that the frontends of a machine share. With `shared_addresses`, every other address has a
    /// limit of connections while the shop is public.
    ///
    /// Not generic, so that the HTTP server is compiled once, with the optimisations of this crate, and not again in each tier.
    pub fn bind_also_at(
        self,
        public_ports: &[u16],
        shared_addresses: Option<Arc<SharedAddresses>>,
        configure: Arc<dyn Fn(&mut ServiceConfig) + Send + Sync>,
    ) -> Result<Bound, ServeError> {
        let Self { member, secrets, certificate, readiness, limits } = self;
        let listens_at = member.listen_address(secrets.encrypt);
        if let Some(certificate) = &certificate {
            readiness.watch_certificate(Arc::clone(certificate));
        }
        let encryption = Encryption {
            cluster: Arc::new(tls::server(&secrets, &member.host)),
            public: certificate.map(|certificate| Arc::new(certificate.server())),
            is_required: secrets.encrypt,
            is_public_port: false,
        };
        let (secrets, shown) = (Data::new(secrets), Data::new(readiness.clone()));
        let limits = Limits { connections: limits.connections.min(raise_file_limit()), ..limits };
        let slots = ConnectionSlots::new(limits.connections, shared_addresses);
        readiness.watch_connections(Arc::clone(&slots));
        let app = move || {
            App::new()
                .app_data(secrets.clone())
                .app_data(shown.clone())
                .configure(extractor_config(ErrorStyle::Problem, limits.body_bytes))
                .configure(|config| endpoint::register(config, health::endpoints(), |resource| resource))
                .configure(&*configure)
                .wrap(Access { body: limits.body })
        };
        let listening = |error| ServeError::listening(&member, error);
        let listener = listen(listens_at).map_err(listening)?;
        let address = listener.local_addr().unwrap_or(listens_at);
        let public = public_ports.iter().map(|port| public_port::listen(*port)).collect::<Result<_, _>>()?;
        let http = connection::serve(app, listener, public, encryption, limits, slots).map_err(listening)?;
        Ok(Bound { replica: member.name, address, readiness, http, stopper: Stopper::default() })
    }
}

/// Listens at `address` with a backlog of [`BACKLOG`]. The standard library uses a smaller one.
fn listen(address: SocketAddr) -> std::io::Result<TcpListener> {
    let socket = Socket::new(Domain::for_address(address), Type::STREAM, None)?;
    socket.set_reuse_address(true)?;
    socket.bind(&address.into())?;
    socket.listen(BACKLOG)?;
    Ok(socket.into())
}

/// A server that listens, but does not serve yet.
pub struct Bound {
    replica: ReplicaName,
    address: SocketAddr,
    readiness: Readiness,
    http: actix_web::dev::Server,
    stopper: Stopper,
}

/// Stops a server from the same process, exactly as SIGTERM does. Clones stop the same server.
#[derive(Clone, Debug, Default)]
pub struct Stopper(Arc<Notify>);

impl Stopper {
    /// Requests a shutdown; [`Bound::run`] returns when it is complete.
    pub fn stop(&self) {
        self.0.notify_one();
    }
}

impl Bound {
    /// Returns the state for `/readyz`.
    pub fn readiness(&self) -> &Readiness {
        &self.readiness
    }

    /// Returns its address, with the port that the system chose if the configured one was 0.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Returns a handle that stops this server.
    pub fn stopper(&self) -> Stopper {
        self.stopper.clone()
    }

    /// Serves until SIGTERM, SIGINT or [`Stopper::stop`]. Then it becomes not ready, accepts no more requests, finishes those
    /// that it accepted (at most [`Limits::stop`]), and returns. After a second signal it returns at once.
    pub async fn run(self) -> Result<(), ServeError> {
        self.run_with_drain(Box::pin(async {})).await
    }

    /// Like [`Self::run`], but goes on serving after the signal until `before_stop` has finished.
    pub async fn run_with_drain(self, before_stop: BoxFuture<'_, ()>) -> Result<(), ServeError> {
        let Self { replica, address, readiness, mut http, stopper } = self;
        let failed = |error| ServeError::Failed { replica: replica.clone(), error };
        let mut stop_signals = StopSignals::listen(stopper).map_err(failed)?;
        let handle = http.handle();
        crate::idle::enable();
        let upkeep = task::spawn(async {
            tokio::join!(telemetry::upkeep(), memory::keep_releasing_free_memory());
        });
        tracing::info!(%address, "listening");

        let outcome = tokio::select! {
            ended = &mut http => ended,
            signal = stop_signals.next() => {
                tracing::info!(why = signal, "stopping");
                finish(&handle, http, &readiness, before_stop, &mut stop_signals).await
            }
        };
        upkeep.abort();
        tracing::info!("stopped");
        outcome.map_err(failed)
    }
}

/// Waits for `before_stop` and then for all accepted requests, or for a second stop signal.
async fn finish(
    handle: &ServerHandle,
    serving: actix_web::dev::Server,
    readiness: &Readiness,
    before_stop: BoxFuture<'_, ()>,
    stop_signals: &mut StopSignals,
) -> std::io::Result<()> {
    let stop = async {
        before_stop.await;
        readiness.hold_for_stop();
        handle.stop(true).await;
    };
    tokio::select! {
        (ended, ()) = futures::future::join(serving, stop) => ended,
        signal = stop_signals.next() => {
            tracing::warn!(why = signal, "second stop signal: dropping unfinished requests");
            Ok(())
        }
    }
}

/// The sources of stop requests.
struct StopSignals {
    terminate: Signal,
    interrupt: Signal,
    stopper: Stopper,
}

impl StopSignals {
    fn listen(stopper: Stopper) -> std::io::Result<Self> {
        let (terminate, interrupt) = (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?);
        Ok(Self { terminate, interrupt, stopper })
    }

    async fn next(&mut self) -> &'static str {
        tokio::select! {
            _ = self.terminate.recv() => "SIGTERM",
            _ = self.interrupt.recv() => "SIGINT",
            () = self.stopper.0.notified() => "requested",
        }
    }
}

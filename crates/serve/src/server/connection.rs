//! The connections of a server. One port accepts plain HTTP, encrypted calls of replicas, and customers' HTTPS.
//!
//! A replica names the protocol of the cluster in its handshake, and needs a certificate of the cluster. In a shop on several
//! machines, other remote clients can only use public endpoints: [`crate::guard`] refuses them even with the right token.

use super::Limits;
use crate::connection_slots::ConnectionSlots;
use crate::head_timeout::HeadTimeout;
use crate::{tls, unread};
use actix_http::error::DispatchError;
use actix_http::{HttpService, Protocol, Request, Response};
use actix_service::{IntoServiceFactory, Service, ServiceFactory, ServiceFactoryExt as _, fn_service, map_config};
use actix_web::body::MessageBody;
use actix_web::dev::{AppConfig, Server};
use rustls::ServerConfig;
use std::fmt::Debug;
use std::io;
use std::net::{SocketAddr, TcpListener};
use std::pin::Pin;
use std::rc::Rc;
use std::sync::Arc;
use std::task::{Context, Poll};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::LazyConfigAcceptor;
use tokio_rustls::server::TlsStream;

/// The first byte of a TLS connection: a handshake record. No HTTP request begins with it.
const HANDSHAKE: u8 = 0x16;

/// The certificates of a server.
#[derive(Clone, Debug)]
pub(super) struct Encryption {
    pub(super) cluster: Arc<ServerConfig>,
    /// For customers, if the server offers HTTPS.
    pub(super) public: Option<Arc<ServerConfig>>,
    /// Whether the shop has several machines, so that calls of replicas have to be encrypted.
    pub(super) is_required: bool,
    /// Whether the port is for customers only, so that this machine is sent to HTTPS too.
    pub(super) is_public_port: bool,
}

/// The properties of the connection of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Link {
    /// Whether the cluster's tokens are accepted here. A shop on several machines refuses them if the sender is on another machine
    /// and has no certificate.
    pub(crate) takes_tokens: bool,
    /// Whether this is customers' HTTPS.
    pub(crate) is_https: bool,
    /// Whether the sender should use HTTPS instead.
    pub(crate) should_be_https: bool,
}

/// A connection, encrypted or not.
enum Transport {
    Plain(TcpStream),
    Encrypted(Box<TlsStream<TcpStream>>),
}

/// An accepted connection and its properties.
struct Accepted {
    transport: Transport,
    link: Link,
    timeout: HeadTimeout,
}

/// Serves `app` at a listener.
pub(super) fn serve<F, I, S, B>(
    app: F,
    listener: TcpListener,
    public: Vec<TcpListener>,
    encryption: Encryption,
    limits: Limits,
    slots: Arc<ConnectionSlots>,
) -> io::Result<Server>
where
    F: Fn() -> I + Send + Clone + 'static,
    I: IntoServiceFactory<S, Request>,
    S: ServiceFactory<Request, Config = AppConfig> + 'static,
    S::Error: Into<actix_web::Error> + 'static,
    S::InitError: Debug,
    S::Response: Into<Response<B>> + 'static,
    S::Service: 'static,
    <S::Service as Service<Request>>::Future: 'static,
    B: MessageBody + 'static,
{
    let workers = limits.workers.max(1);
    let mut server = Server::build()
        .workers(workers)
        .max_concurrent_connections(limits.connections.div_ceil(workers))
        .shutdown_timeout(limits.stop.as_secs())
        // `Bound::run` handles the signals, because the readiness must change before the listener closes.
        .disable_signals();
    // It closes idle connections when the server stops.
    let stopping = server.graceful_shutdown_signal();
    let http = move |is_public_port| {
        let encryption = Encryption { is_public_port, ..encryption.clone() };
        let slots = Arc::clone(&slots);
        let stopping = stopping.clone();
        let stopping_accepts = stopping.clone();
        let accept = fn_service(move |stream: TcpStream| {
            let accepted = encryption.clone().accept(stream, Arc::clone(&slots), limits);
            let stopping = stopping_accepts.clone();
            async move {
                tokio::select! {
                    biased;
                    accepted = accepted => accepted.map_err(DispatchError::Io),
                    // A client that has sent nothing must not delay the stop.
                    () = stopping.notified() => Err(DispatchError::Io(io::ErrorKind::ConnectionAborted.into())),
                }
            }
        });
        let app = app().into_factory().map_err(|error| error.into().error_response());
        let serve = HttpService::build()
            .graceful_shutdown_signal(move || {
                let stopping = stopping.clone();
                async move { stopping.notified().await }
            })
            .client_request_timeout(limits.head)
            .client_disconnect_timeout(limits.disconnect)
            .keep_alive(limits.keep_alive)
            .on_connect_ext(|accepted: &Accepted, kept| {
                kept.insert(accepted.link);
                kept.insert(Rc::clone(accepted.timeout.connection()));
            })
            .finish(map_config(app, |()| AppConfig::default()));
        accept.and_then(serve)
    };
    for listener in public {
        let http = http.clone();
        server = server.listen("public", listener, move || http(true))?;
    }
    Ok(server.listen("http", listener, move || http(false))?.run())
}

impl Encryption {
    /// Waits for the first byte, and for the handshake if it begins one, each for at most [`Limits::head`].
    async fn accept(
        self,
        stream: TcpStream,
        slots: Arc<ConnectionSlots>,
        limits: Limits,
    ) -> io::Result<(Accepted, Protocol, Option<SocketAddr>)> {
        // A listener for both protocols shows IPv4 addresses as IPv6 ones.
        let peer = stream.peer_addr().map(|peer| SocketAddr::new(peer.ip().to_canonical(), peer.port()))?;
        let connection = slots.occupy(peer.ip(), stream.local_addr()?.ip().to_canonical());
        let connection = connection.ok_or(io::ErrorKind::ConnectionRefused)?;
        // Without this, the last packet of a response waits 40 ms for the client's delayed acknowledgement.
        stream.set_nodelay(true)?;
        unread::bound(&stream, limits.unread);
        let mut first = [0];
        let length = timeout(limits.head, stream.peek(&mut first)).await??;
        let (transport, link) = if length == 1 && first[0] == HANDSHAKE {
            // Without the box, every plain connection would reserve the memory of a handshake as long as it is open.
            timeout(limits.head, Box::pin(self.tls_handshake(stream))).await?.inspect_err(|error| {
                tracing::info!(?peer, %error, "an encrypted connection was refused");
            })?
        } else {
            (Transport::Plain(stream), self.plain_link(connection.is_local()))
        };
        let timeout = HeadTimeout::new(Rc::new(connection), limits);
        Ok((Accepted { transport, link, timeout }, Protocol::Http1, Some(peer)))
    }

    async fn tls_handshake(self, stream: TcpStream) -> io::Result<(Transport, Link)> {
        let begun = LazyConfigAcceptor::new(rustls::server::Acceptor::default(), stream).await?;
        let is_replica = begun.client_hello().alpn().is_some_and(|mut names| names.any(|name| name == tls::PROTOCOL));
        let takes_tokens = is_replica || !self.is_required;
        let link = Link { takes_tokens, is_https: !is_replica, should_be_https: false };
        let config = if is_replica { Some(self.cluster) } else { self.public };
        let config = config.ok_or_else(|| io::Error::other("this server has no certificate for it"))?;
        let stream = begun.into_stream(config).await?;
        Ok((Transport::Encrypted(Box::new(stream)), link))
    }

    /// Returns the properties of a plain connection.
    fn plain_link(&self, is_local: bool) -> Link {
        Link {
            takes_tokens: is_local || !self.is_required,
            is_https: false,
            should_be_https: (self.is_public_port || !is_local) && self.public.is_some(),
        }
    }
}

impl AsyncRead for Accepted {
    fn poll_read(self: Pin<&mut Self>, context: &mut Context<'_>, buffer: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let Self { transport, timeout, .. } = self.get_mut();
        let read = match transport {
            Transport::Plain(stream) => Pin::new(stream).poll_read(context, buffer),
            Transport::Encrypted(stream) => Pin::new(stream).poll_read(context, buffer),
        };
        if read.is_ready() {
            timeout.record_read();
        } else if timeout.has_expired(context) {
            return Poll::Ready(Err(io::ErrorKind::TimedOut.into()));
        }
        read
    }
}

impl AsyncWrite for Accepted {
    fn poll_write(self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let Self { transport, timeout, .. } = self.get_mut();
        let written = match transport {
            Transport::Plain(stream) => Pin::new(stream).poll_write(context, bytes),
            Transport::Encrypted(stream) => Pin::new(stream).poll_write(context, bytes),
        };
        if written.is_ready() {
            timeout.record_write();
        }
        written
    }

    fn poll_flush(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.get_mut().transport {
            Transport::Plain(stream) => Pin::new(stream).poll_flush(context),
            Transport::Encrypted(stream) => Pin::new(stream).poll_flush(context),
        }
    }

    fn poll_shutdown(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.get_mut().transport {
            Transport::Plain(stream) => Pin::new(stream).poll_shutdown(context),
            Transport::Encrypted(stream) => Pin::new(stream).poll_shutdown(context),
        }
    }
}

//! The servers of a PostgreSQL cluster, of which one accepts writes.

use crate::tls::{TlsSettings, Transport};
use crate::{Error, Result, Row, parameters, standbys, tunnel};
use sqlx::postgres::{PgConnectOptions, PgConnection, PgRow, PgSslMode};
use sqlx::{ConnectOptions as _, Connection as _, Row as _};
use std::fmt;
use std::net::{IpAddr, SocketAddr};
use std::str::FromStr;
use std::sync::Arc;
use std::time::Duration;

/// Maximum time to connect to one server.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
/// Maximum time for the first lookup of a host. It allows for two silent name servers.
const LOOKUP_TIMEOUT: Duration = Duration::from_secs(12);
/// What to do if a remote server fails the check of its certificate that the address has not asked for.
const CERTIFICATE_ADVICE: &str = "A remote server needs a trusted certificate. Add the parameter sslrootcert=FILE to the \
    address, with the certificate of the authority that has signed it. To connect without this check, add sslmode=require \
    instead, or sslmode=disable if the server has no TLS. Parameters follow the database, as in /shop?sslmode=require";
/// The settings of each connection. They are statements, because a pooler refuses or drops the parameters of a login.
const SETTINGS: &str = concat!(
    // A replica that is paused or lost during a batch loses its locks, whether the server waits for a statement or sends a result.
    "set idle_in_transaction_session_timeout = '2s'; set tcp_user_timeout = '3s'; set lock_timeout = '8s';",
    // A commit waits for the disk and for the synchronous standbys, whatever the default is, and warns if that wait is cancelled.
    "select set_config('synchronous_commit', 'on', false) where current_setting('synchronous_commit') <> 'remote_apply';",
    "set statement_timeout = 0; set client_min_messages = warning;",
    // All frequent statements have an index. The server would read whole tables that were small when it last counted their rows.
    // It would also compile the statements that read small tables whole.
    "set enable_seqscan = off; set jit = off",
);
const DESCRIBE: &str = "select pg_is_in_recovery() as standby, pg_postmaster_start_time()::text as started,
    pg_backend_pid() as process";
/// Whether commits would wait, because no standby is connected. Every user can count the rows of this view.
const LACKS_STANDBY: &str = "select current_setting('synchronous_standby_names') <> ''
    and not exists (select from pg_stat_replication) as lacks_standby";
/// Maximum number of servers.
const MAX_SERVERS: usize = 16;

/// The servers of one cluster.
#[derive(Clone)]
pub struct Servers(Arc<[Server]>);

struct Server {
    options: PgConnectOptions,
    tls: TlsSettings,
    /// The name or IP address to connect to; `None` for a Unix socket.
    host: Option<String>,
}

impl fmt::Debug for Servers {
    /// Without the password.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.0.iter().map(Server::place)).finish()
    }
}

/// A text is not a PostgreSQL address.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadAddress {
    /// The text has another form.
    #[error("use the form postgres://user@host:5432/shop, with commas between hosts")]
    Form,
    /// A part of it can't be read.
    #[error("{0}")]
    Part(String),
    /// A parameter is unknown, or asks for something that is not supported.
    #[error(
        "the parameter {0} is unknown, or not supported with this value: remove it from both the address and the \
         environment"
    )]
    Parameter(String),
    /// There are too many servers.
    #[error("a cluster can have at most {MAX_SERVERS} servers")]
    Many,
}

impl FromStr for Servers {
    type Err = BadAddress;

    /// Reads `postgres://user:password@host:port,host:port/database?option=value`. The driver reads all parts but the hosts
    /// and the parameters of TLS.
    fn from_str(text: &str) -> Result<Self, BadAddress> {
        let rest = ["postgres://", "postgresql://"].into_iter().find_map(|scheme| text.strip_prefix(scheme));
        let (authority, path) = rest.and_then(|rest| rest.split_once('/')).ok_or(BadAddress::Form)?;
        let (user, hosts) = authority.rsplit_once('@').map_or(("", authority), |(user, hosts)| (user, hosts));
        let is_complete = !hosts.is_empty() && !path.is_empty() && !path.starts_with('?');
        if !is_complete || hosts.split(',').any(str::is_empty) {
            return Err(BadAddress::Form);
        }
        if hosts.split(',').count() > MAX_SERVERS {
            return Err(BadAddress::Many);
        }
        let query = path.split_once('?').map_or("", |(_, query)| query);
        let parameters = parameters::read(query, |name| std::env::var(name).ok())?;
        let default_file =
            |name: &str| Some(std::env::home_dir()?.join(".postgresql").join(name)).filter(|path| path.exists());
        let server = |host: &str| {
            let at = if user.is_empty() { "" } else { "@" };
            let options: PgConnectOptions = format!("postgres://{user}{at}{host}/{path}")
                .parse()
                .map_err(|error: sqlx::Error| BadAddress::Part(error.to_string()))?;
            let options = options.ssl_mode(PgSslMode::Disable).extra_float_digits(None);
            let options = options.application_name("bookend").disable_statement_logging();
            let is_unix_socket = options.get_socket().is_some() || options.get_host().starts_with('/');
            let host = parameters.get("hostaddr").map_or(options.get_host(), String::as_str);
            let host = (!is_unix_socket).then(|| host.to_owned());
            let is_remote = host.as_deref().is_some_and(|host| !is_loopback(host));
            Ok(Server { options, tls: TlsSettings::new(&parameters, is_remote, default_file)?, host })
        };
        hosts.split(',').map(server).collect::<Result<_, BadAddress>>().map(Self)
    }
}

fn is_loopback(host: &str) -> bool {
    host.eq_ignore_ascii_case("localhost")
        || host.trim_matches(['[', ']']).parse().is_ok_and(|ip: IpAddr| ip.is_loopback())
}

/// A connection to the server that accepts writes.
pub(crate) struct Primary {
    pub(crate) connection: PgConnection,
    /// The start time of the server, which identifies it.
    pub(crate) started: String,
    /// The server's process for this connection.
    process: i32,
}

impl Servers {
    /// Connects to the server that accepts writes.
    ///
    /// # Errors
    /// The reason of each server: [`Error::Unsafe`] or [`Error::Unusable`] if one of them is, otherwise [`Error::NoServer`].
    pub(crate) async fn connect(&self) -> Result<Primary> {
        let mut errors = Vec::new();
        for server in &*self.0 {
            match server.connect().await {
                Ok(primary) => return Ok(primary),
                Err(error) => errors.push((server.place(), error)),
            }
        }
        let reasons: Vec<String> = errors.iter().map(|(place, error)| format!("{place}: {error}")).collect();
        let message = format!("no PostgreSQL server accepts writes ({})", reasons.join("; "));
        if errors.iter().any(|(_, error)| matches!(error, Error::Unsafe(_))) {
            return Err(Error::Unsafe(format!("{message}. {CERTIFICATE_ADVICE}")));
        }
        let is_permanent = errors.iter().any(|(_, error)| error.is_permanent());
        Err(if is_permanent { Error::Unusable(message) } else { Error::NoServer(message) })
    }

    /// Checks that a server accepts writes now, and that a failover would lose none.
    ///
    /// # Errors
    /// The reason. [`Error::is_permanent`] tells whether waiting can help.
    pub async fn probe(&self) -> Result<()> {
        let mut connection = self.connect().await?.connection;
        let replication = within(CONNECT_TIMEOUT, fetch_row(&mut connection, standbys::REPLICATION)).await?;
        standbys::check(&Row::from(&replication), self.0.len() > 1)?;
        let row = within(CONNECT_TIMEOUT, fetch_row(&mut connection, LACKS_STANDBY)).await?;
        if row.try_get::<bool, _>("lacks_standby")? {
            return Err(Error::NoServer("the primary needs a synchronous standby, and none is connected".into()));
        }
        Ok(connection.close().await?)
    }

    /// Refuses a pooler that gives one connection of the server to several clients. The settings of a session, on which
    /// durability depends, would get lost.
    pub(crate) async fn reject_shared_sessions(&self) -> Result<()> {
        let (first, second) = (self.connect().await?, self.connect().await?);
        if first.process == second.process {
            return Err(Error::Unusable(
                "a pooler shares connections among clients: use pool_mode = session, or the address of PostgreSQL itself".into(),
            ));
        }
        Ok(())
    }

    /// Whether a failover has happened: the current primary has another start time than `started`.
    pub(crate) async fn have_moved(&self, started: &str) -> bool {
        self.connect().await.is_ok_and(|primary| primary.started != started)
    }
}

async fn within<T>(timeout: Duration, work: impl Future<Output = Result<T>>) -> Result<T> {
    let no_answer = |_| Err(Error::NoServer(format!("no answer within {} s", timeout.as_secs())));
    tokio::time::timeout(timeout, work).await.unwrap_or_else(no_answer)
}

async fn fetch_row(connection: &mut PgConnection, query: &'static str) -> Result<PgRow> {
    Ok(sqlx::raw_sql(query).fetch_one(connection).await?)
}

impl Server {
    /// Its host and port.
    fn place(&self) -> String {
        format!("{}:{}", self.options.get_host(), self.options.get_port())
    }

    /// Connects to the server, if it is the primary.
    async fn connect(&self) -> Result<Primary> {
        let addresses = within(LOOKUP_TIMEOUT, self.addresses()).await?;
        within(CONNECT_TIMEOUT, self.connect_at(&addresses)).await
    }

    /// Its IP addresses. A Unix socket has none.
    async fn addresses(&self) -> Result<Vec<SocketAddr>> {
        let Some(host) = &self.host else { return Ok(Vec::new()) };
        Ok(resolver::resolve(host, self.options.get_port()).await.map_err(sqlx::Error::Io)?)
    }

    async fn connect_at(&self, addresses: &[SocketAddr]) -> Result<Primary> {
        let mut connection = self.log_in(addresses).await?;
        let row = fetch_row(&mut connection, DESCRIBE).await?;
        if row.try_get::<bool, _>("standby")? {
            connection.close().await?;
            return Err(Error::NoServer("it is a standby".into()));
        }
        sqlx::raw_sql(SETTINGS).execute(&mut connection).await?;
        Ok(Primary { connection, started: row.try_get("started")?, process: row.try_get("process")? })
    }

    /// Tries the transports that `sslmode` allows.
    async fn log_in(&self, addresses: &[SocketAddr]) -> Result<PgConnection> {
        let transports = if self.host.is_none() { &[Transport::Plain] } else { self.tls.transports() };
        let mut refusals = Vec::new();
        for transport in transports {
            let (name, result) = match transport {
                Transport::Plain => ("without TLS", self.log_in_without_tls(addresses).await),
                Transport::Tls => {
                    // A file that can't be read is no reason to go on without encryption.
                    let config = tunnel::config(&self.tls)?;
                    ("with TLS", Box::pin(tunnel::connect(&self.options, addresses, config)).await)
                }
            };
            match result {
                // A pooler reports a refused login with this code.
                Err(error) if error.code().as_deref() == Some("08P01") && transports.last() != Some(transport) => (),
                Err(Error::Unusable(reason)) if self.tls.is_checked_by_default => return Err(Error::Unsafe(reason)),
                Err(error) if error.is_permanent() => refusals.push(format!("{name}: {error}")),
                result => return result,
            }
        }
        Err(Error::Unusable(refusals.join("; ")))
    }

    /// Logs in at the first of the `addresses` that accepts a connection.
    async fn log_in_without_tls(&self, addresses: &[SocketAddr]) -> Result<PgConnection> {
        let Some((last, others)) = addresses.split_last() else { return Ok(self.options.connect().await?) };
        for address in others {
            match self.options.clone().hostaddr(address.ip()).connect().await {
                Err(sqlx::Error::Io(_)) => (),
                result => return Ok(result?),
            }
        }
        Ok(self.options.clone().hostaddr(last.ip()).connect().await?)
    }
}

#[cfg(test)]
mod tests {
    use super::{BadAddress, Servers};
    use std::assert_matches;

    #[test]
    fn an_address_names_one_server_or_several_and_is_shown_without_its_password() {
        let read = |text: &str| text.parse::<Servers>().map(|servers| format!("{servers:?}"));
        assert_eq!(read("postgres://shop@db/books"), Ok(r#"["db:5432"]"#.into()));
        let several = "postgresql://shop:s%40cret@db1:6432,10.0.0.2/books?sslmode=verify-full&sslrootcert=ca.pem";
        assert_eq!(read(several), Ok(r#"["db1:6432", "10.0.0.2:5432"]"#.into()));
        for wrong in ["", "db:5432", "mysql://shop@db/books", "postgres://db", "postgres://shop@db/", "postgres://a,/b"]
        {
            assert_eq!(read(wrong), Err(BadAddress::Form), "{wrong:?}");
        }
        assert_matches!(read("postgres://db:port/books"), Err(BadAddress::Part(_)));
    }
}

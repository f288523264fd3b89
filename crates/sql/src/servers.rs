//! The servers of a PostgreSQL cluster, of which one accepts writes.

use crate::{Error, Result};
use sqlx::postgres::{PgConnectOptions, PgConnection};
use sqlx::{ConnectOptions as _, Connection as _, Row as _};
use std::fmt;
use std::str::FromStr;
use std::time::Duration;

/// Maximum time to connect to one server.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(3);
/// Limits of the server, so that a replica that hangs or vanishes during a batch, which takes milliseconds, stops the others for a
/// second at most. The time of a statement has no limit: it would end the wait for a standby, and the commit would count as successful.
const LIMITS: [(&str, &str); 2] = [("idle_in_transaction_session_timeout", "1s"), ("lock_timeout", "8s")];
/// All frequent statements have an index. The server would read whole tables that were small when it last counted their rows. It
/// would also compile the statements that read small tables whole.
const PLANS: [(&str, &str); 2] = [("enable_seqscan", "off"), ("jit", "off")];
/// Maximum number of servers.
const MAX_SERVERS: usize = 16;

/// The servers of one cluster.
#[derive(Clone)]
pub struct Servers(Vec<PgConnectOptions>);

impl fmt::Debug for Servers {
    /// Without the password.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.0.iter().map(place)).finish()
    }
}

/// A text is not a PostgreSQL address.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BadAddress {
    /// The text has another form.
    #[error("write it like postgres://user@host:5432/shop, with commas between several hosts")]
    Form,
    /// A part of it can't be read.
    #[error("{0}")]
    Part(String),
    /// There are too many servers.
    #[error("a cluster has at most {MAX_SERVERS} servers")]
    Many,
}

impl FromStr for Servers {
    type Err = BadAddress;

    /// Reads `postgres://user:password@host:port,host:port/database?option=value`. The driver reads all parts but the hosts.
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
        let server = |host: &str| {
            let at = if user.is_empty() { "" } else { "@" };
            let options: PgConnectOptions = format!("postgres://{user}{at}{host}/{path}")
                .parse()
                .map_err(|error: sqlx::Error| BadAddress::Part(error.to_string()))?;
            Ok(options.application_name("bookend").options(LIMITS).options(PLANS).disable_statement_logging())
        };
        Ok(Self(hosts.split(',').map(server).collect::<Result<_, BadAddress>>()?))
    }
}

/// The host and port of a server.
fn place(server: &PgConnectOptions) -> String {
    format!("{}:{}", server.get_host(), server.get_port())
}

/// A connection to the server that accepts writes.
pub(crate) struct Primary {
    pub(crate) connection: PgConnection,
    /// The start time of the server, which identifies it.
    pub(crate) started: String,
}

impl Servers {
    /// Connects to the server that accepts writes.
    ///
    /// # Errors
    /// [`Error::NoServer`] with the reason of each server.
    pub(crate) async fn connect(&self) -> Result<Primary> {
        let mut reasons = Vec::new();
        for server in &self.0 {
            match connect(server).await {
                Ok(Some(primary)) => return Ok(primary),
                Ok(None) => reasons.push(format!("{} is a standby", place(server))),
                Err(why) => reasons.push(format!("{}: {why}", place(server))),
            }
        }
        Err(Error::NoServer(format!("no PostgreSQL server accepts writes ({})", reasons.join("; "))))
    }

    /// Whether a failover has happened: the current primary has another start time than `started`.
    pub(crate) async fn have_moved(&self, started: &str) -> bool {
        self.connect().await.is_ok_and(|primary| primary.started != started)
    }
}

/// Connects to a server; `None` if it is a standby.
async fn connect(server: &PgConnectOptions) -> Result<Option<Primary>> {
    let connected = tokio::time::timeout(CONNECT_TIMEOUT, async {
        let mut connection = server.connect().await?;
        let look = "select pg_is_in_recovery() as standby, pg_postmaster_start_time()::text as started";
        let row = sqlx::raw_sql(look).fetch_one(&mut connection).await?;
        if row.try_get::<bool, _>("standby")? {
            connection.close().await?;
            return Ok(None);
        }
        let started = row.try_get("started")?;
        Ok::<_, sqlx::Error>(Some(Primary { connection, started }))
    });
    match connected.await {
        Ok(connected) => Ok(connected?),
        Err(_) => Err(Error::NoServer(format!("no answer within {} s", CONNECT_TIMEOUT.as_secs()))),
    }
}

#[cfg(test)]
mod tests {
    use super::{BadAddress, Servers};

    #[test]
    fn an_address_names_one_server_or_several_and_is_shown_without_its_password() {
        let read = |text: &str| text.parse::<Servers>().map(|servers| format!("{servers:?}"));
        assert_eq!(read("postgres://shop@db/books"), Ok(r#"["db:5432"]"#.into()));
        let several = "postgresql://shop:s%40cret@db1:6432,10.0.0.2/books?sslmode=verify-full";
        assert_eq!(read(several), Ok(r#"["db1:6432", "10.0.0.2:5432"]"#.into()));
        for wrong in ["", "db:5432", "mysql://shop@db/books", "postgres://db", "postgres://shop@db/", "postgres://a,/b"]
        {
            assert_eq!(read(wrong), Err(BadAddress::Form), "{wrong:?}");
        }
        assert!(matches!(read("postgres://db:port/books"), Err(BadAddress::Part(_))));
    }
}

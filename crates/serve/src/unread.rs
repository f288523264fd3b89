//! Closes connections of clients that do not read their responses, by a limit of the operating system.
//!
//! actix-web waits for such clients without a limit, and each one uses up a connection. The limit is `TCP_USER_TIMEOUT`, which
//! only Linux has.

use std::time::Duration;
use tokio::net::TcpStream;

/// Sets the maximum time that sent data may stay unread or unacknowledged on this connection.
///
/// Idle connections and streams that the client reads are not affected. Linux (tested with 6.18) counts from the moment when
/// the client's buffer is full until it has room for all of the next data. So it may also close the connection of a client that
/// reads a few kilobytes per second into a small buffer.
#[cfg(target_os = "linux")]
pub(crate) fn bound(connection: &TcpStream, most: Duration) {
    if let Err(error) = socket2::SockRef::from(connection).set_tcp_user_timeout(Some(most)) {
        tracing::debug!(%error, "can't set a connection's limit for unread data");
    }
}

/// Other systems have no such limit.
#[cfg(not(target_os = "linux"))]
pub(crate) fn bound(_: &TcpStream, _: Duration) {}

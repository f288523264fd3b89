//! Ports such as 80 and 443, at which all frontends of a machine listen together, at all its addresses.

use super::BACKLOG;
use socket2::{Domain, Socket, Type};
use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener};

#[derive(Debug, thiserror::Error)]
pub enum PublicPortError {
    #[error(
        "port {0} is used by another program, such as a web server. Either stop that program (`sudo ss -ltnp` shows \
         which), or have it forward requests and add --behind-proxy to `bookend up --url`: see docs/server/https.md"
    )]
    Taken(u16),
    #[error(
        "this user is not allowed to listen on port {0}. With the Debian package, put `sudo` before the command. \
         Otherwise allow it: see \"Without the package\" in docs/server/install.md"
    )]
    Forbidden(u16),
    #[error("port {0} can't be used: {1}")]
    Other(u16, io::Error),
}

/// Checks that this process could listen at a port, and that no other does: not even the frontend of another shop.
pub fn check_public_port(port: u16) -> Result<(), PublicPortError> {
    open(port, false).map(drop)
}

pub(super) fn listen(port: u16) -> Result<TcpListener, PublicPortError> {
    open(port, true)
}

fn open(port: u16, is_shared: bool) -> Result<TcpListener, PublicPortError> {
    let open = || -> io::Result<TcpListener> {
        let (socket, address) = match Socket::new(Domain::IPV6, Type::STREAM, None) {
            Ok(socket) if socket.set_only_v6(false).is_ok() => {
                (socket, SocketAddr::from((Ipv6Addr::UNSPECIFIED, port)))
            }
            _ => (Socket::new(Domain::IPV4, Type::STREAM, None)?, SocketAddr::from((Ipv4Addr::UNSPECIFIED, port))),
        };
        socket.set_reuse_address(true)?;
        socket.set_reuse_port(is_shared)?;
        socket.bind(&address.into())?;
        socket.listen(BACKLOG)?;
        Ok(socket.into())
    };
    open().map_err(|error| match error.kind() {
        ErrorKind::AddrInUse => PublicPortError::Taken(port),
        ErrorKind::PermissionDenied => PublicPortError::Forbidden(port),
        _ => PublicPortError::Other(port, error),
    })
}

//! Errors of a server, with messages that state the remedy.

use config::{Member, ReplicaName};
use std::io;

/// Why a server can't start, or has failed.
#[derive(Debug, thiserror::Error)]
pub enum ServeError {
    #[error(
        "{replica} cannot listen on {address}: the port is in use. Stop the program that is using it (`ss -ltnp` \
         shows which), or give {replica} another port in env.cfg"
    )]
    PortInUse { replica: ReplicaName, address: String },
    /// The address belongs to another machine.
    #[error("{replica} cannot listen on {address}: this machine has no such address. Correct {replica}_ip in env.cfg")]
    AddressNotHere { replica: ReplicaName, address: String },
    /// The port needs administrator rights.
    #[error(
        "{replica} cannot listen on {address}: this user is not allowed to use that port. Give {replica} a port above \
         1023 in env.cfg"
    )]
    Forbidden { replica: ReplicaName, address: String },
    /// Another error while it tried to listen.
    #[error("{replica} cannot listen on {address}: {error}")]
    CannotListen {
        replica: ReplicaName,
        address: String,
        /// The error of the operating system. It is part of the message, so it is not the `source`.
        error: io::Error,
    },
    #[error(transparent)]
    PublicPort(#[from] super::PublicPortError),
    /// The server failed while it was serving.
    #[error("the server of {replica} failed: {error}")]
    Failed { replica: ReplicaName, error: io::Error },
}

impl ServeError {
    pub(super) fn listening(member: &Member, error: io::Error) -> Self {
        let (replica, address) = (member.name.clone(), member.address());
        match error.kind() {
            io::ErrorKind::AddrInUse => Self::PortInUse { replica, address },
            io::ErrorKind::AddrNotAvailable => Self::AddressNotHere { replica, address },
            io::ErrorKind::PermissionDenied => Self::Forbidden { replica, address },
            _ => Self::CannotListen { replica, address, error },
        }
    }
}

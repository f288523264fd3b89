//! The notes about access to the shop and its data. `frontend/text/src/catalog_messages.txt` translates them by their wording.

use crate::accounts::staff::Role;
use crate::accounts::tokens::TokenRole;
use domain::{OperatorName, OrderNumber};
use std::fmt;

/// The beginning of [`Note::BackupDownloaded`], by which earlier downloads are found.
pub(super) const DOWNLOAD: &str = "Downloaded the backup ";

/// What a person has done.
#[derive(Clone, Copy, Debug)]
pub enum Note<'a> {
    AccountAdded(&'a OperatorName, Role),
    RoleChanged(&'a OperatorName, Role),
    PasswordChanged(&'a OperatorName),
    AccountRemoved(&'a OperatorName),
    TokenCreated(&'a OperatorName, TokenRole),
    TokenRevoked(&'a OperatorName),
    CustomerErased(OrderNumber),
    ErasedByCustomer(OrderNumber),
    BackupDownloaded(&'a str),
    ClockConfirmed,
    RestoreDismissed,
}

impl fmt::Display for Note<'_> {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::AccountAdded(name, Role::Administrator) => write!(to, "Added the administrator {name}."),
            Self::AccountAdded(name, Role::Seller) => write!(to, "Added the seller {name}."),
            Self::RoleChanged(name, Role::Administrator) => write!(to, "Changed the role of {name} to administrator."),
            Self::RoleChanged(name, Role::Seller) => write!(to, "Changed the role of {name} to seller."),
            Self::PasswordChanged(name) => write!(to, "Set a new password for {name}."),
            Self::AccountRemoved(name) => write!(to, "Removed the account of {name}."),
            Self::TokenCreated(name, TokenRole::Reader) => {
                write!(to, "Created the API token {name}, which reads orders.")
            }
            Self::TokenCreated(name, TokenRole::Seller) => write!(to, "Created the API token {name}, which sells."),
            Self::TokenRevoked(name) => write!(to, "Revoked the API token {name}."),
            Self::CustomerErased(order) => write!(to, "Erased the customer of order {}.", order.short()),
            Self::ErasedByCustomer(order) => write!(to, "The customer of order {} erased their data.", order.short()),
            Self::BackupDownloaded(file) => write!(to, "{DOWNLOAD}{file}."),
            Self::ClockConfirmed => write!(to, "Confirmed the date after a jump of the clock."),
            Self::RestoreDismissed => write!(to, "Dismissed the notice about the restore."),
        }
    }
}

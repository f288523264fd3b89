//! The sessions of staff at the desk.

mod gate;
mod sign_outs;

pub use gate::{COOKIE, DeskSignInError, Gate, OperatorSession};
pub use sign_outs::SignOutRecord;
pub use sign_outs::SignOuts;

use crate::common::watchers::{Most, Watchers};
use config::Secrets;
use serve::Readiness;

/// Maximum desk pages that a frontend keeps up to date at the same time. The limit per address is the same, because all
/// operators may work in one office.
const MAX_WATCHERS: Most = Most { in_all: 16, at_one_address: 16 };

pub struct StaffSessions {
    /// Signs operators in.
    pub gate: Gate,
    /// The sessions that operators have ended.
    pub sign_outs: SignOuts,
    /// The desk pages that are kept up to date.
    pub watchers: Watchers,
}

impl StaffSessions {
    /// `readiness` is that of the server.
    pub fn new(secrets: &Secrets, readiness: Readiness, sign_outs: SignOuts) -> Self {
        let watchers = Watchers::new(MAX_WATCHERS, readiness);
        Self { gate: Gate::new(secrets.operator.expose()), sign_outs, watchers }
    }
}

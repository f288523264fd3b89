//! What can be wrong with a shop. Frontends store these values, and send them to each other.

use super::webhook::CallFailure;
use crate::offsite_copy::OffsiteFault;
use serde::{Deserialize, Serialize};
use serve::clock::ClockJump;
use std::collections::BTreeMap;
use std::net::IpAddr;
use text::Language;
use wire::alarms::AlarmKind;

/// Something that somebody has to put right. It is an alarm once it has lasted for `alarm_after`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Fault {
    /// A replica is down, or not ready for this reason.
    Replica {
        name: String,
        machine: Machine,
        reason: Option<String>,
        /// The catalog that does its work, if it was stopped on purpose.
        #[serde(default)]
        stand_in: Option<String>,
    },
    /// No catalog can sell these units until the command is run.
    Stranded { units: u64, command: String },
    /// These replicas are running out of space: on the disk of their machine, or below `MOST_DATA_MIB`.
    Disk {
        machine: Machine,
        replicas: Vec<String>,
        free_bytes: u64,
        is_limit: bool,
        #[serde(default)]
        is_full: bool,
    },
    /// The mail server can't be used.
    Mail(Translations),
    /// The last backup has failed, or only `backup_command` after it.
    BackupFailed { is_command: bool, reason: String },
    /// A backup has been due for long.
    BackupOverdue { last_ms: Option<u64> },
    /// The off-site copy is too far behind.
    Offsite(OffsiteFault),
    /// The certificate of these frontends ends soon, or they have rejected its successor.
    Certificate {
        frontends: Vec<String>,
        ends_ms: u64,
        ends_soon: bool,
        rejection: Option<String>,
        #[serde(default)]
        is_automatic: bool,
    },
    /// Customers can't pay online.
    Payment(PaymentFault),
    /// The clock of this machine has jumped ahead.
    Clock { machine: Machine, jump: ClockJump },
    /// Unpaid orders hold so many of all copies.
    UnpaidOrders { held: u64, all: u64 },
    /// Several customers have come from this address, which is that of a proxy or a gateway.
    SharedAddress(IpAddr),
    /// A visitor was kept from ordering, because their network or mailbox has reached its limit.
    VisitorLimit,
    /// These frontends can't accept connections.
    Connections { frontends: Vec<String> },
    /// `webhook_url` does not take the changes of orders.
    Webhook(CallFailure),
    /// So many gift cards have paid more than their value.
    OverdrawnCards(u64),
    /// The sales of the till don't arrive.
    Square(shop::till::link::Failure),
}

/// The address of a machine; `None` if the shop has only one.
pub(super) type Machine = Option<String>;

/// A text in each language, by its tag.
pub(super) type Translations = BTreeMap<String, String>;

/// Returns the text in a language, or in its base if it is missing.
pub(super) fn translate(translations: &Translations, language: Language) -> Option<&String> {
    translations.get(language.tag()).or_else(|| translations.get(language.base().language().tag()))
}

/// Why customers can't pay online.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum PaymentFault {
    LiveKeyInSimulation,
    BadKey,
    AccountRefuses,
    ProviderDown,
}

impl Fault {
    /// Whether the shop runs on older data than its off-site copy. That alarm does not wait for `alarm_after`.
    pub(super) const fn is_old_data(&self) -> bool {
        matches!(self, Self::Offsite(OffsiteFault { failure: Some(failure), .. }) if failure.cause.is_old_data())
    }

    pub(super) const fn kind(&self) -> AlarmKind {
        match self {
            Self::Replica { .. } => AlarmKind::ReplicaDown,
            Self::Stranded { .. } => AlarmKind::StrandedUnits,
            Self::Disk { .. } => AlarmKind::Disk,
            Self::Mail(_) => AlarmKind::Mail,
            Self::BackupFailed { .. } => AlarmKind::BackupFailed,
            Self::BackupOverdue { .. } => AlarmKind::BackupOverdue,
            Self::Offsite(_) => AlarmKind::Offsite,
            Self::Certificate { .. } => AlarmKind::Certificate,
            Self::Payment(_) => AlarmKind::Payment,
            Self::Clock { .. } => AlarmKind::Clock,
            Self::UnpaidOrders { .. } => AlarmKind::UnpaidOrders,
            Self::SharedAddress(_) => AlarmKind::SharedAddress,
            Self::VisitorLimit => AlarmKind::VisitorLimit,
            Self::Connections { .. } => AlarmKind::Connections,
            Self::Webhook(_) => AlarmKind::Webhook,
            Self::Square(_) => AlarmKind::Square,
            Self::OverdrawnCards(_) => AlarmKind::OverdrawnCard,
        }
    }

    /// Returns what identifies the fault at all frontends, while its details change.
    pub(super) fn key(&self) -> String {
        // An owner who has heard of a nearly full disk has to hear again when it stops the shop.
        let kind = if matches!(self, Self::Disk { is_full: true, .. }) { "disk_full" } else { self.kind().label() };
        match self {
            Self::Replica { name: place, .. }
            | Self::Disk { machine: Some(place), .. }
            | Self::Clock { machine: Some(place), .. } => format!("{kind} {place}"),
            _ => kind.to_owned(),
        }
    }

    /// Returns the replicas that it concerns; empty if it concerns the whole shop. The addresses of machines are not public.
    pub(super) fn subject(&self) -> String {
        match self {
            Self::Replica { name, .. } => name.clone(),
            Self::Disk { replicas: names, .. }
            | Self::Certificate { frontends: names, .. }
            | Self::Connections { frontends: names } => names.join(", "),
            _ => String::new(),
        }
    }
}

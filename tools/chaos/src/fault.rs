//! The faults of a run: in the connections between the shop's processes, in the processes, in their data, and at the
//! payment provider.
//!
//! This file has only names and texts. `schedule.rs` decides when a fault happens; `inject.rs` and `proxy.rs` carry it out.

use derive_more::Display;
use serde::{Deserialize, Serialize};
use std::fmt;
use strum::{IntoStaticStr, VariantArray};

/// The replicas of the shop under test.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Display, IntoStaticStr)]
#[serde(rename_all = "camelCase")]
#[strum(serialize_all = "camelCase", const_into_str)]
#[display("{}", self.as_str())]
pub enum Replica {
    /// The first catalog, which has the opening stock.
    CatalogA,
    /// The second catalog.
    CatalogB,
    /// The first order replica.
    OrderA,
    /// The second order replica.
    OrderB,
    /// The first cart replica.
    CartA,
    /// The second cart replica.
    CartB,
    /// The third cart replica.
    CartC,
    /// The first frontend.
    Frontend,
    /// The second frontend.
    FrontendB,
}

impl Replica {
    /// All replicas, in the order in which they are started.
    pub const ALL: [Self; 9] = [
        Self::CatalogA,
        Self::CatalogB,
        Self::OrderA,
        Self::OrderB,
        Self::CartA,
        Self::CartB,
        Self::CartC,
        Self::Frontend,
        Self::FrontendB,
    ];
    /// The replicas that take part in a sale.
    pub const SELLERS: [Self; 6] =
        [Self::CatalogA, Self::CatalogB, Self::OrderA, Self::OrderB, Self::Frontend, Self::FrontendB];
    pub const CATALOGS: [Self; 2] = [Self::CatalogA, Self::CatalogB];
    pub const ORDERS: [Self; 2] = [Self::OrderA, Self::OrderB];
    pub const FRONTENDS: [Self; 2] = [Self::Frontend, Self::FrontendB];
    pub const CARTS: [Self; 3] = [Self::CartA, Self::CartB, Self::CartC];
    /// The replicas that keep a journal.
    pub const KEEPERS: [Self; 4] = [Self::CatalogA, Self::CatalogB, Self::OrderA, Self::OrderB];

    /// Returns the name, as in `env.cfg`.
    pub const fn as_str(self) -> &'static str {
        self.into_str()
    }

    /// Returns the program: `catalog`, `order`, `cart` or `frontend`.
    pub const fn program(self) -> &'static str {
        match self {
            Self::CatalogA | Self::CatalogB => "catalog",
            Self::OrderA | Self::OrderB => "order",
            Self::CartA | Self::CartB | Self::CartC => "cart",
            Self::Frontend | Self::FrontendB => "frontend",
        }
    }

    /// Returns the number of its machine, in a shop on three machines.
    pub const fn machine(self) -> u8 {
        match self {
            Self::CatalogA | Self::OrderA | Self::CartA | Self::Frontend => 1,
            Self::CatalogB | Self::OrderB | Self::CartB | Self::FrontendB => 2,
            Self::CartC => 3,
        }
    }

    /// Returns the other replica of its tier, or the next one in a tier of three.
    #[must_use]
    pub const fn peer(self) -> Self {
        match self {
            Self::CatalogA => Self::CatalogB,
            Self::CatalogB => Self::CatalogA,
            Self::OrderA => Self::OrderB,
            Self::OrderB => Self::OrderA,
            Self::CartA => Self::CartB,
            Self::CartB => Self::CartC,
            Self::CartC => Self::CartA,
            Self::Frontend => Self::FrontendB,
            Self::FrontendB => Self::Frontend,
        }
    }
}

/// A process that opens connections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Caller {
    /// The customers, who buy, look titles up and write lists.
    Customers,
    /// The operator, who delivers units.
    Operator,
    #[serde(untagged)]
    Replica(Replica),
}

impl fmt::Display for Caller {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Customers => to.pad("customers"),
            Self::Operator => to.pad("operator"),
            Self::Replica(replica) => replica.fmt(to),
        }
    }
}

/// All connections from one process to another. Requests go from `from` to `to`, answers the other way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Display)]
#[display("{from} → {to}")]
pub struct Link {
    pub from: Caller,
    /// The replica that is called.
    pub to: Replica,
}

impl Link {
    /// Returns the link over which `from` calls `to`.
    pub const fn between(from: Replica, to: Replica) -> Self {
        Self { from: Caller::Replica(from), to }
    }

    /// Whether the link connects a machine with another one, or with customers or the operator.
    pub fn leaves_machine(self, machine: u8) -> bool {
        let is_from = matches!(self.from, Caller::Replica(from) if from.machine() == machine);
        is_from != (self.to.machine() == machine)
    }

    /// Returns every link of the shop: from each replica to each other one, from customers to frontends, and from the
    /// operator to catalogs.
    pub fn all() -> Vec<Self> {
        let pairs = Replica::ALL.into_iter().flat_map(|from| {
            Replica::ALL.into_iter().filter(move |to| *to != from).map(move |to| Self::between(from, to))
        });
        let customers = Replica::FRONTENDS.map(|to| Self { from: Caller::Customers, to });
        let operator = Replica::CATALOGS.map(|to| Self { from: Caller::Operator, to });
        pairs.chain(customers).chain(operator).collect()
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum LinkFault {
    /// New connections are refused, open ones are reset.
    Cut,
    /// Connections are accepted, but no data passes. Held data arrives late, when the fault ends.
    Blackhole,
    /// All data is delayed by `ms`, and by up to `jitter_ms` more.
    Slow {
        ms: u16,
        /// Maximum additional delay.
        jitter_ms: u16,
    },
    /// Requests pass; answers are held and arrive late.
    AnswersHeld,
    /// Connections are accepted; requests are held and arrive late.
    RequestsHeld,
    /// The called replica's connections are reset. The caller is not told, and what it sends is discarded.
    HalfOpen,
}

impl LinkFault {
    /// Whether a caller with the timeouts of a replica can still work over the link.
    pub const fn is_bearable(self) -> bool {
        match self {
            // A probe times out after 400 ms, and both directions count.
            Self::Slow { ms, jitter_ms } => ms as u32 + jitter_ms as u32 <= 100,
            Self::Cut | Self::Blackhole | Self::AnswersHeld | Self::RequestsHeld | Self::HalfOpen => false,
        }
    }
}

impl fmt::Display for LinkFault {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Cut => to.write_str("cut"),
            Self::Blackhole => to.write_str("blackhole"),
            Self::Slow { ms, jitter_ms } => write!(to, "{ms} to {} ms slower", ms + jitter_ms),
            Self::AnswersHeld => to.write_str("answers held"),
            Self::RequestsHeld => to.write_str("requests held"),
            Self::HalfOpen => to.write_str("half open"),
        }
    }
}

/// A fault of the payment provider.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, Display, VariantArray)]
#[serde(rename_all = "kebab-case")]
pub enum ProviderFault {
    /// It does the work, and its answers are lost.
    #[display("answers lost")]
    LostAnswers,
    /// It does the work, answers 500, and stores that error for the idempotency key.
    #[display("errors stored after the work")]
    ErrorsAfterWork,
    /// It stores a 500 in place of one session, whose order can then never be paid.
    #[display("an error stored in place of a session")]
    SessionError,
    /// It stores a 500 in place of each refund.
    #[display("errors stored in place of refunds")]
    RefundErrors,
    /// It answers 429.
    #[display("rate limit")]
    RateLimit,
    /// It accepts connections, and does nothing.
    #[display("silent")]
    Silence,
    /// It does the work some seconds late.
    #[display("slow")]
    Delay,
    /// It refuses the shop's key.
    #[display("key revoked")]
    RevokedKey,
    /// It makes refunds that fail.
    #[display("refunds fail")]
    FailedRefunds,
    /// It refuses refunds.
    #[display("refunds refused")]
    RefusedRefunds,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Fault {
    Links {
        links: Vec<Link>,
        trouble: LinkFault,
    },
    /// `kill -9`; the supervisor restarts the replica.
    Kill(Replica),
    /// SIGTERM, and a start at the end. A catalog hands over.
    Stop(Replica),
    /// SIGSTOP, then SIGCONT at the end.
    Pause(Replica),
    /// An older state of the data is restored, while the witness is kept.
    OldData {
        /// The replica that loses data.
        replica: Replica,
        /// Age of the restored data.
        age_ms: u64,
    },
    /// A second process is started on the same data. It must refuse to run.
    Twice(Replica),
    /// A copy of the replica is started elsewhere and writes as the same actor. This must be noticed.
    Copied(Replica),
    FullDisk(Replica),
    /// A replica's clock is an hour ahead.
    Clock(Replica),
    /// A fault of the payment provider.
    Provider(ProviderFault),
}

impl Fault {
    /// Returns the replica whose process or data the fault concerns; none for faults of links and of the provider.
    pub const fn replica(&self) -> Option<Replica> {
        match self {
            Self::Links { .. } | Self::Provider(_) => None,
            Self::Kill(replica)
            | Self::Stop(replica)
            | Self::Pause(replica)
            | Self::OldData { replica, .. }
            | Self::Twice(replica)
            | Self::Copied(replica)
            | Self::FullDisk(replica)
            | Self::Clock(replica) => Some(*replica),
        }
    }

    /// Whether the replica loses data. One that keeps a journal then comes back as a new actor, without its units.
    pub const fn loses_data(&self) -> bool {
        matches!(self, Self::OldData { .. } | Self::Copied(_))
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Links { links, trouble } => {
                let names: Vec<String> = links.iter().map(ToString::to_string).collect();
                match names.as_slice() {
                    few @ ([] | [_] | [_, _]) => write!(to, "{}: {trouble}", few.join(", ")),
                    [first, others @ ..] => write!(to, "{first} and {} more links: {trouble}", others.len()),
                }
            }
            Self::Kill(replica) => write!(to, "{replica} killed"),
            Self::Stop(replica) => write!(to, "{replica} stopped"),
            Self::Pause(replica) => write!(to, "{replica} paused"),
            Self::OldData { replica, age_ms } => {
                write!(to, "{replica}: data from {} s before restored", age_ms.div_ceil(1000))
            }
            Self::Twice(replica) => write!(to, "{replica} started twice"),
            Self::Copied(replica) => write!(to, "{replica}: a copy writes with the same identity"),
            Self::FullDisk(replica) => write!(to, "{replica}: disk full"),
            Self::Clock(replica) => write!(to, "{replica}: clock an hour ahead"),
            Self::Provider(fault) => write!(to, "payment provider: {fault}"),
        }
    }
}

/// A fault and its time, planned or actual, in milliseconds since the run began.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedFault {
    pub fault: Fault,
    /// When it begins.
    pub from_ms: u64,
    /// When it ends. The shop may take longer to recover, see `path.rs`.
    pub to_ms: u64,
}

//! The common parts of all servers: telemetry, health, limits, authentication between tiers, graceful shutdown, the clock.
//!
//! A tier adds its routes and decisions. Nothing here depends on books or orders. The messages are in `wire`, the list of
//! replicas is in `config`, and their client is in `peers`.
//!
//! Servers: [`Server`] with [`call`], [`reply`], [`input`], [`params`], [`intent`], [`origin`], [`forwarded`], [`guard`], [`health`],
//! [`request_id`], [`telemetry`]. Command lines: [`command_line`].

mod access;
mod arriving;
pub mod call;
pub mod certificate;
pub mod clock;
pub mod command_line;
mod connection_slots;
pub mod disk;
pub mod endpoint;
pub mod expiry;
pub mod fence;
pub mod forwarded;
mod framing;
pub mod guard;
mod handler;
mod head_timeout;
pub mod health;
pub mod idle;
pub mod input;
pub mod intent;
pub mod keyed_lock;
mod memory;
pub mod origin;
mod paged;
pub mod params;
pub mod purchase_log;
pub mod recent;
pub mod reply;
pub mod request_id;
pub mod server;
mod shared_addresses;
mod shared_volume;
pub mod telemetry;
pub mod tls;
mod unread;
pub mod version;

pub use access::LogOnlyFailures;
pub use arriving::arrives_within;
pub use call::{CallResult, RawResponse, handle};
pub use certificate::{Certificate, CertificateError};
pub use config::ShopUrl;
pub use connection_slots::is_crowded;
pub use guard::{Insider, Operator, OwnMachine};
pub use handler::get_or_head;
pub use health::Readiness;
pub use keyed_lock::KeyedLock;
pub use paged::{Page, paged};
pub use reply::{ClassicRefusal, ErrorStyle, Refusal, extractor_config};
pub use server::{Bound, Limits, PublicPortError, ServeError, Server, Stopper};
pub use shared_addresses::SharedAddresses;
pub use task;

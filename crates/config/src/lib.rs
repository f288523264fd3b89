//! The configuration of a cluster: its replicas in `env.cfg`, the paths of their data, and the secrets by which they
//! authenticate.
//!
//! Each process reads the file only at its start, so this crate needs no clock and no runtime. It uses the network only to
//! look up names, and to check whether an address belongs to this machine. It does not know which members are *alive*, and an
//! address proves nothing: safety depends on the journals alone.

mod atomic_file;
mod bucket;
mod host;
mod line;
mod machines;
mod membership;
mod mistakes;
mod name;
mod nearest;
mod parse;
mod paths;
mod public;
mod restore;
mod roster;
mod secrets;
mod settings;
mod shop_mark;
mod shop_url;
mod unattended;

pub use atomic_file::{create_file_if_missing, replace_file};
pub use bucket::{BucketField, BucketSettings, InvalidBucketField};
pub use host::{Host, NotAHost};
pub use machines::{Machine, machines};
pub use membership::{Ensemble, MembershipSetting, ZooKeeperAddress};
pub use mistakes::{EnvCfgErrors, excerpt};
pub use name::{InvalidReplicaName, ReplicaName, Tier};
pub use paths::{Paths, path_error};
pub use public::AcmeSettings;
pub use restore::Restore;
pub use roster::{Member, Roster};
pub use secrets::{ClusterId, NotAClusterId, Replaceable, SECRET_FILES, Secrets, SecretsError, Token, write_secret};
pub use settings::{CertificateFiles, NotAStore, Ssh, StoreAddress};
pub use shop_mark::ShopMark;
pub use shop_url::{InvalidShopUrl, ShopUrl};
pub use unattended::{AlarmSettings, BackupSettings, Confidential, TrustedProxies, WebhookSettings};

//! The frontend tier: pages and JSON APIs over the same use cases.
//!
//! A frontend stores nothing that could be lost: what it knows of books is a cache, the session is in the browser's signed
//! cookie, and orders are in the order tier. So there may be any number of frontends, and each may fail.
//!
//! This crate starts a frontend and wires its layers. From the outside in: [`storefront`] and [`desk`] read requests and write
//! responses, with what [`web`] has for both. [`shop`] has the services, [`tier_clients`] asks the other tiers, and the crate `text`
//! has all texts. There is no SQL here and no decision about stock: a frontend never says "sold out" by itself.

mod api;
mod cli;
pub mod start;

pub use cli::{execute, run};
pub use desk_system::DEMO_SIGN_IN_PATH;
pub use operations::lost_machine::DONE as MACHINE_IS_OUT;
pub use settings::{SETTINGS_KEY, ShopSettings, stored_backup_key, stored_offsite_setting};
pub use start::endpoints;

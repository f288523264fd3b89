//! The frontend tier: pages and JSON APIs over the same use cases.
//!
//! A frontend stores nothing that could be lost: what it knows of books is a cache, the session is in the browser's signed
//! cookie, and orders are in the order tier. So there may be any number of frontends, and each may fail.
//!
//! From the outside in: [`http`] reads requests and writes responses, [`shop`] has the use cases, [`clients`] asks the other
//! tiers. [`session`] identifies visitors, and [`text`] has all texts in each language. There is no SQL here and no decision
//! about stock: a frontend never says "sold out" by itself.

mod cli;
pub mod http;
pub mod session;
pub mod shop;
pub mod start;
pub mod text;

pub use cli::run;
pub use start::endpoints;

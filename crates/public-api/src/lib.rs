//! The messages of the public APIs: the classic API and `/api/v1`.

pub mod classic;
#[cfg(feature = "openapi")]
mod schema;
pub mod shop;
pub mod tax;
pub mod v1;
pub mod waiting;
mod whole;

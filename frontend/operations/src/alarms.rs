//! The alarms of the shop.

/// The alarms of the shop.
pub struct Alarms {}

//! Fields that a request may omit, but not set to `null`.

use serde::{Deserialize, Deserializer};

/// Reads a field that may be omitted but not `null`.
pub fn given<'de, T: Deserialize<'de>, D: Deserializer<'de>>(from: D) -> Result<Option<T>, D::Error> {
    T::deserialize(from).map(Some)
}

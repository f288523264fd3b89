//! The condition of a book's copies.

use serde::{Deserialize, Serialize};
use strum::{Display, EnumIter, EnumString, IntoStaticStr};

/// The condition of a book's copies. `used` has no grade, and `damaged` is a new copy with a marked flaw.
#[derive(
    Clone,
    Copy,
    Debug,
    Default,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    Display,
    EnumIter,
    EnumString,
    IntoStaticStr,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Condition {
    #[default]
    New,
    LikeNew,
    VeryGood,
    Good,
    Acceptable,
    Used,
    Damaged,
}

impl Condition {
    /// Maximum characters of the note that describes a copy to customers.
    pub const MAX_NOTE: usize = 300;

    /// Its name in files, forms and the API.
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub fn from_name(name: &str) -> Option<Self> {
        name.parse().ok()
    }

    pub const fn is_new(&self) -> bool {
        matches!(self, Self::New)
    }
}

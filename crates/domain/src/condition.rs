//! The condition of a book's copies.

use serde::{Deserialize, Serialize};
use std::fmt;

/// The condition of a book's copies. `used` has no grade, and `damaged` is a new copy with a marked flaw.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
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
    pub const ALL: [Self; 7] =
        [Self::New, Self::LikeNew, Self::VeryGood, Self::Good, Self::Acceptable, Self::Used, Self::Damaged];
    /// Maximum characters of the note that describes a copy to customers.
    pub const MAX_NOTE: usize = 300;

    /// Its name in files, forms and the API.
    pub const fn name(self) -> &'static str {
        match self {
            Self::New => "new",
            Self::LikeNew => "like-new",
            Self::VeryGood => "very-good",
            Self::Good => "good",
            Self::Acceptable => "acceptable",
            Self::Used => "used",
            Self::Damaged => "damaged",
        }
    }

    pub fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|condition| condition.name() == name)
    }

    pub const fn is_new(&self) -> bool {
        matches!(self, Self::New)
    }
}

impl fmt::Display for Condition {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(self.name())
    }
}

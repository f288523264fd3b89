//! The shop's appearance.

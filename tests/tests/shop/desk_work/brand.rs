//! The shop's logo and name.

mod logo;
mod name;

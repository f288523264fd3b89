//! A shop's logo and accent colour: turns what an owner uploads and chooses into pictures and shades that work everywhere.
//! Also reduces photos for covers and pages, and removes their metadata.
//!
//! This crate does no I/O. Reading a large picture takes seconds, so async code calls it on a blocking thread.

mod accent;
mod logo;
mod metadata;
mod photo;
mod picture;

pub use accent::{Accent, Rgb};
pub use logo::{Logo, LogoHash, Rendition};
pub use metadata::{jpeg_length, without_metadata};
pub use photo::{Photo, fit_cover};
pub use picture::{Picture, PictureError};

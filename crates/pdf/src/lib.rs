//! Sets text in any script, and writes pages of text, shapes and images as a PDF file.
//!
//! A [`Typesetter`] turns texts into [`Paragraph`]s with the [`Fonts`] of the program and of the machine. The caller arranges them in
//! a [`Drawing`] for each page, and [`Typesetter::write`] returns the file. The same input and fonts give the same bytes.
//!
//! Positions and lengths are in millimetres from the top left corner, and font sizes are in points. The first text that needs a font
//! of the machine reads the disk, so async code calls this crate on a blocking thread.

mod drawing;
mod embedding;
mod file;
mod fonts;
mod installed;
mod typesetter;

pub use drawing::{Align, Color, Drawing, Image};
pub use file::Metadata;
pub use fonts::{Fonts, MissingCharacters, Typeface};
pub use installed::font_folders;
pub use typesetter::{Paragraph, Style, Typesetter};

/// One point in millimetres.
pub const POINT: f32 = 25.4 / 72.0;

#[cfg(test)]
mod tests;

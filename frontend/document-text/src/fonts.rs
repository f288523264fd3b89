//! The fonts of PDF files.

use pdf::{Fonts, Typeface};
use std::sync::LazyLock;

pub static FONTS: LazyLock<Fonts> = LazyLock::new(|| {
    let file = |typeface| match typeface {
        Typeface::Sans => include_bytes!("../../fonts/DejaVuSans.ttf").as_slice(),
        Typeface::Bold => include_bytes!("../../fonts/DejaVuSans-Bold.ttf").as_slice(),
        Typeface::Serif => text::FONT_FILE,
    };
    Fonts::new(file, pdf::font_folders()).expect("the fonts are part of the program")
});

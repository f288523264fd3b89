//! A link as a QR code (ISO/IEC 18004), for the camera of a phone.

use qrcode::{Color, EcLevel, QrCode};
use std::fmt::Write as _;

/// Width of the light margin that the standard requires, in squares.
const MARGIN: usize = 4;

/// A QR code as a drawing. Each of its squares has sides of length 1.
pub(super) struct Code {
    /// Squares per side, including the margins.
    pub(super) size: usize,
    /// The dark squares, as an SVG path.
    pub(super) dark: String,
}

impl Code {
    /// Returns the code of this text; `None` if the text is too long.
    pub(super) fn encode(text: &str) -> Option<Self> {
        let code = QrCode::with_error_correction_level(text, EcLevel::M).ok()?;
        let mut dark = String::new();
        for (row, squares) in code.to_colors().chunks(code.width()).enumerate() {
            let mut column = MARGIN;
            for run in squares.chunk_by(|one, next| one == next) {
                if run[0] == Color::Dark {
                    // Writing to a string can't fail.
                    let _ = write!(dark, "M{column} {}h{1}v1h-{1}z", row + MARGIN, run.len());
                }
                column += run.len();
            }
        }
        Some(Self { size: code.width() + 2 * MARGIN, dark })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_dark_square_is_drawn_exactly_once() {
        let text = "https://shop.example/lists/00000000-0000-4000-8000-000000000001";
        let code = Code::encode(text).expect("short enough");
        let drawn: Vec<[usize; 3]> = code
            .dark
            .split('M')
            .skip(1)
            .map(|run| {
                let mut numbers = run.split([' ', 'h', 'v']).map(|number| number.parse().expect("a number"));
                [(); 3].map(|()| numbers.next().expect("column, row and length"))
            })
            .collect();
        let expected = QrCode::with_error_correction_level(text, EcLevel::M).expect("short enough");
        assert_eq!(code.size, expected.width() + 8);
        for row in 0..expected.width() {
            for column in 0..expected.width() {
                let (x, y) = (column + MARGIN, row + MARGIN);
                let times = drawn.iter().filter(|[from, at, length]| *at == y && (*from..from + length).contains(&x));
                assert_eq!(times.count(), usize::from(expected[(column, row)] == Color::Dark), "{column}, {row}");
            }
        }
        assert!(Code::encode(&"long ".repeat(1_000)).is_none());
    }
}

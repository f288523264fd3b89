//! Price labels with a barcode (Code 128), as a PDF file for rolls or sheets. Lengths are in millimetres.

use crate::FONTS;
use barcoders::sym::code128::Code128;
use domain::ItemState;
use domain::code::label_code;
use pdf::{Align, Color, Drawing, Metadata, MissingCharacters, Paragraph, Style, Typeface, Typesetter};
use text::Texts;

const LABEL: (f32, f32) = (62.0, 29.0);
const MARGIN: f32 = 3.0;
const A4: (f32, f32) = (210.0, 297.0);
const COLUMNS: u8 = 3;
const ROWS: u8 = 8;
/// The narrowest bar: three dots at 300 dpi, and two at 203 dpi.
const MODULE: f32 = 0.254;
/// The bars of a longer number leave no quiet zone of ten modules on each side.
const MAX_NUMBER: usize = 16;
/// More characters than fit into a line.
const MAX_LINE: usize = 80;
const BLACK: Color = Color(0, 0, 0);
const TEXT: Style = Style { typeface: Typeface::Sans, size: 7.0, color: BLACK };
const PRICE: Style = Style { typeface: Typeface::Bold, size: 12.0, color: BLACK };

#[derive(Clone, Copy, Debug)]
pub enum Paper {
    Roll,
    /// An A4 sheet, and the number of its first free label, from 1.
    Sheet(u8),
}

/// The bars of a number, in modules.
#[derive(Clone, Debug, Default)]
pub struct Barcode {
    pub width: u16,
    /// The left edge and the width of each.
    pub bars: Vec<(u16, u16)>,
}

impl Barcode {
    /// `None` if the number is too long for a label, or has characters that Code 128 lacks.
    pub fn new(number: &str) -> Option<Self> {
        if !(1..=MAX_NUMBER).contains(&number.len()) || !number.is_ascii() {
            return None;
        }
        // The prefix chooses the character set with both cases of letters.
        let modules = Code128::new(format!("Ɓ{number}")).ok()?.encode();
        let mut barcode = Self::default();
        for run in modules.chunk_by(PartialEq::eq) {
            let width = u16::try_from(run.len()).ok()?;
            barcode.bars.extend((run[0] == 1).then_some((barcode.width, width)));
            barcode.width += width;
        }
        Some(barcode)
    }
}

#[derive(Clone, Debug)]
pub struct Label {
    title: String,
    pub number: String,
    condition: &'static str,
    pub price: String,
    barcode: Barcode,
}

impl Label {
    /// A label with the book's own number, or else its ISBN. If that makes no [`Barcode`], the label has the book's id.
    pub fn new(texts: Texts, currency: &str, book: &ItemState) -> Self {
        let own = Some(book.sku.value.clone()).filter(|sku| !sku.is_empty()).or(book.isbn.value.map(String::from));
        let number = own.filter(|number| Barcode::new(number).is_some()).unwrap_or_else(|| label_code(book.id));
        Self {
            title: book.full_title(),
            barcode: Barcode::new(&number).unwrap_or_default(),
            number,
            condition: if book.is_new() { "" } else { texts.condition(book.condition.value) },
            // The regular price, because a label outlasts a sale.
            price: texts.money(book.cost.value.cents().into(), currency),
        }
    }

    fn draw(&self, typesetter: &mut Typesetter<'_>) -> Drawing {
        let width = LABEL.0 - 2.0 * MARGIN;
        let mut label = Drawing::default();
        label.text(one_line(typesetter, &self.title, width), Align::Left, MARGIN, 2.5);
        let left = (LABEL.0 - f32::from(self.barcode.width) * MODULE) / 2.0;
        for &(x, width) in &self.barcode.bars {
            label.rectangle(left + f32::from(x) * MODULE, 7.0, f32::from(width) * MODULE, 11.0, BLACK);
        }
        let price = typesetter.set(&self.price, PRICE, width);
        let room = width - price.width() - 1.0;
        let y = label.text(one_line(typesetter, &self.number, room), Align::Left, MARGIN, 19.0);
        label.text(one_line(typesetter, self.condition, room), Align::Left, MARGIN, y);
        label.text(price, Align::Right, LABEL.0 - MARGIN, 20.0);
        label
    }
}

/// Sets as much of a text as fits.
fn one_line(typesetter: &mut Typesetter<'_>, text: &str, width: f32) -> Paragraph {
    let mut start: String = text.chars().take(MAX_LINE).collect();
    loop {
        let ellipsis = if start.len() < text.len() { "…" } else { "" };
        let line = typesetter.set(&format!("{start}{ellipsis}"), TEXT, f32::MAX);
        if line.width() <= width || start.pop().is_none() {
            return line;
        }
    }
}

/// Writes the file. Blocks, because it may read the fonts of the machine.
pub fn write_pdf(texts: Texts, labels: &[Label], paper: Paper) -> Result<Vec<u8>, MissingCharacters> {
    let mut typesetter = Typesetter::new(&FONTS);
    let labels = labels.iter().map(|label| label.draw(&mut typesetter));
    let (pages, page_size) = match paper {
        Paper::Roll => (labels.collect(), LABEL),
        Paper::Sheet(first) => (sheets(labels, first), A4),
    };
    typesetter.write(&pages, Metadata { title: texts.used_books().labels(), language: texts.language.tag(), page_size })
}

fn sheets(labels: impl Iterator<Item = Drawing>, first: u8) -> Vec<Drawing> {
    let cell = (A4.0 / f32::from(COLUMNS), A4.1 / f32::from(ROWS));
    let mut pages: Vec<Drawing> = Vec::new();
    for (label, place) in labels.zip((0..COLUMNS * ROWS).cycle().skip(first.saturating_sub(1).into())) {
        let mut page = pages.pop_if(|_| place > 0).unwrap_or_default();
        let x = f32::from(place % COLUMNS) * cell.0 + (cell.0 - LABEL.0) / 2.0;
        let y = f32::from(place / COLUMNS) * cell.1 + (cell.1 - LABEL.1) / 2.0;
        page.place(label, x, y);
        pages.push(page);
    }
    pages
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_barcode_keeps_its_quiet_zones() {
        let widest = Barcode::new(&"W".repeat(MAX_NUMBER)).expect("bars");
        assert!(f32::from(widest.width + 20) * MODULE < LABEL.0);
        for number in ["", "Ü1", "12345678901234567"] {
            assert!(Barcode::new(number).is_none(), "{number}");
        }
    }

    #[test]
    fn a_begun_sheet_is_filled_first() {
        let pages = |labels, first| sheets(std::iter::repeat_n(Drawing::default(), labels), first).len();
        assert_eq!([pages(24, 1), pages(25, 1), pages(1, 24), pages(2, 24)], [1, 2, 1, 2]);
    }
}

//! Writes letters as PDF: rows of text on A4 pages, in one embedded TrueType font.
//!
//! Text runs from left to right without shaping. A character that the font lacks becomes a question mark. Lengths are in points.

mod font;

use font::Font;
use pdf_writer::{Content, Finish as _, Name, Pdf, Rect, Ref, Str, TextStr};

const PAGE_WIDTH: f32 = 595.0;
const PAGE_HEIGHT: f32 = 842.0;
const MARGIN: f32 = 62.0;
/// Distance between two lines, as a multiple of the font size.
const LEADING: f32 = 1.45;
/// Width of a column of numbers.
const COLUMN: f32 = 80.0;
const FONT: Name<'_> = Name(b"F");

/// A document that is written from top to bottom.
pub struct Sheets<'a> {
    font: Font<'a>,
    full: Vec<Content>,
    page: Content,
    /// Height of the last line above the bottom edge.
    y: f32,
}

impl<'a> Sheets<'a> {
    /// Starts a document; `None` if `font` is no TrueType file.
    pub fn new(font: &'a [u8]) -> Option<Self> {
        Some(Self { font: Font::parse(font)?, full: Vec::new(), page: Content::new(), y: PAGE_HEIGHT - MARGIN })
    }

    /// Leaves vertical space.
    pub fn skip(&mut self, height: f32) {
        self.y -= height;
    }

    /// Draws a horizontal line.
    pub fn rule(&mut self) {
        self.skip(6.0);
        self.page.set_line_width(0.5).move_to(MARGIN, self.y).line_to(PAGE_WIDTH - MARGIN, self.y).stroke();
    }

    /// Writes a text, wrapped, with right-aligned `numbers` beside its first line. Starts new pages as needed.
    pub fn row(&mut self, size: f32, text: &str, mut numbers: &[&str]) {
        let right = numbers.iter().fold(PAGE_WIDTH - MARGIN, |right, _| right - COLUMN);
        for line in self.font.wrap(text, (right - MARGIN) / size) {
            if self.y - size * LEADING < MARGIN {
                self.full.push(std::mem::replace(&mut self.page, Content::new()));
                self.y = PAGE_HEIGHT - MARGIN;
            }
            self.skip(size * LEADING);
            self.show(MARGIN, size, line);
            let mut edge = right;
            for number in std::mem::take(&mut numbers) {
                edge += COLUMN;
                self.show(edge - self.font.width(number) * size, size, number);
            }
        }
    }

    fn show(&mut self, x: f32, size: f32, text: &str) {
        let glyphs = self.font.encode(text);
        self.page.begin_text().set_font(FONT, size).next_line(x, self.y).show(Str(&glyphs)).end_text();
    }

    /// Returns the file. `language` is a tag such as `de`.
    pub fn finish(self, title: &str, language: &str) -> Vec<u8> {
        let (mut pdf, mut next, mut pages) = (Pdf::new(), Ref::new(1), Vec::new());
        let (tree, font) = (next.bump(), self.font.embed(&mut pdf, &mut next));
        pdf.catalog(next.bump()).pages(tree).lang(TextStr(language));
        pdf.document_info(next.bump()).title(TextStr(title));
        for content in self.full.into_iter().chain([self.page]) {
            let (id, stream) = (next.bump(), next.bump());
            let mut page = pdf.page(id);
            page.parent(tree).media_box(Rect::new(0.0, 0.0, PAGE_WIDTH, PAGE_HEIGHT)).contents(stream);
            page.resources().fonts().pair(FONT, font);
            page.finish();
            pdf.stream(stream, &content.finish());
            pages.push(id);
        }
        pdf.pages(tree).count(i32::try_from(pages.len()).unwrap_or(i32::MAX)).kids(pages);
        pdf.finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_text_is_wrapped_without_loss_and_continues_on_the_next_page() {
        let mut sheets =
            Sheets::new(include_bytes!("../../../frontend/fonts/DejaVuSerifCondensed.ttf")).expect("a font");
        let text = format!("{} {}", "Война и 平和 ".repeat(400), "ö".repeat(300));
        let lines = sheets.font.wrap(&text, 20.0);
        assert!(lines.iter().all(|line| sheets.font.width(line) <= 20.0));
        assert_eq!(lines.concat().replace(' ', ""), text.replace(' ', ""));
        sheets.row(10.0, &text, &["1"]);
        assert!(String::from_utf8_lossy(&sheets.finish("A title", "en")).contains("/Count 2"));
    }
}

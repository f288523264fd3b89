//! Lays out a document on the pages of a PDF file. It adds no words of its own. Lengths are in millimetres.
//!
//! The address is where a window envelope shows it: DL with A4 (DIN 5008, form B), and No. 10 with Letter.

use super::sheet::Sheet;
use domain::billing::content::{Field, Paper, PaymentBox, Row, TaxTable};
use pdf::{Align, Color, Drawing, Fonts, Image, Metadata, MissingCharacters, Style, Typeface, Typesetter};
use settings::appearance::{Picture, Rgb};
use std::sync::Arc;

const INK: Color = Color(0x26, 0x21, 0x1c);
const FAINT: Color = Color(0x66, 0x5c, 0x4f);
const EDGE: Color = Color(0x9c, 0x8d, 0x75);
const RULE: Color = Color(0xd9, 0xcd, 0xb6);
const HAIR: Color = Color(0xe9, 0xe1, 0xd1);
const PAPER: Color = Color(0xf7, 0xf2, 0xe7);
const RED: Color = Color(0x8f, 0x2d, 0x2a);

const fn style(typeface: Typeface, size: f32, color: Color) -> Style {
    Style { typeface, size, color }
}

const TITLE: Style = style(Typeface::Serif, 21.0, INK);
const HEADING: Style = style(Typeface::Serif, 12.0, INK);
const ARTICLE: Style = style(Typeface::Serif, 11.0, INK);
const ADDRESS: Style = style(Typeface::Sans, 10.0, INK);
const TEXT: Style = style(Typeface::Sans, 9.0, INK);
const STRONG: Style = style(Typeface::Bold, 9.0, INK);
const LABEL: Style = style(Typeface::Sans, 9.0, FAINT);
const SMALL: Style = style(Typeface::Sans, 7.5, FAINT);
const COLUMN_HEAD: Style = style(Typeface::Bold, 7.5, FAINT);

const LEFT_MARGIN: f32 = 25.0;
const RIGHT_MARGIN: f32 = 20.0;
const TOP_MARGIN: f32 = 17.0;
const BOTTOM_MARGIN: f32 = 11.0;
const WINDOW_TOP: f32 = 56.0;
const WINDOW_WIDTH: f32 = 80.0;
const TITLE_TOP: f32 = 98.0;
/// The width of the facts and of the sums, unless they need more.
const SIDE_WIDTH: f32 = 65.0;
const RULE_WIDTH: f32 = 0.25;
/// The box of a logo, in heights of the mark.
const LOGO_WIDTH: f32 = 6.0;
const LOGO_HEIGHT: f32 = 1.2;
/// The space between two columns.
const GUTTER: f32 = 6.0;

/// The shapes of the mark of a shop without a logo, on a square of 32 units, as in `templates/parts/mark.html`.
const MARK: [(&[(f32, f32)], Color); 5] = [
    (&[(2.0, 28.0), (2.0, 6.0), (5.0, 6.0), (5.0, 25.0), (10.0, 25.0), (10.0, 28.0)], INK),
    (&[(30.0, 28.0), (30.0, 6.0), (27.0, 6.0), (27.0, 25.0), (22.0, 25.0), (22.0, 28.0)], INK),
    (&[(7.5, 9.0), (11.5, 9.0), (11.5, 24.0), (7.5, 24.0)], RED),
    (&[(12.5, 6.0), (16.0, 6.0), (16.0, 24.0), (12.5, 24.0)], RED),
    (&[(17.5, 8.6), (20.9, 7.7), (24.9, 23.3), (21.5, 24.2)], RED),
];

/// Returns the PDF file of a document.
pub(super) fn write_pdf(sheet: &Sheet, fonts: &Fonts) -> Result<Vec<u8>, MissingCharacters> {
    let (page_size, folds) = match sheet.content.paper {
        Paper::A4 => ((210.0, 297.0), [105.0, 210.0]),
        Paper::Letter => ((215.9, 279.4), [93.1, 186.3]),
    };
    let width = page_size.0 - LEFT_MARGIN - RIGHT_MARGIN;
    let Rgb([red, green, blue]) = sheet.accent().unwrap_or_default().0;
    let logo = sheet.logo.as_ref().and_then(|(logo, png)| {
        let picture = Picture::decode(png).ok()?;
        let size = (picture.size().0.try_into().ok()?, picture.size().1.try_into().ok()?);
        Some((Arc::new(Image { size, samples: picture.to_rgb() }), logo.has_name))
    });
    let mut layout = Layout { sheet, typesetter: Typesetter::new(fonts), width, accent: Color(red, green, blue), logo };
    let footer = layout.footer();
    let page_number_top = page_size.1 - BOTTOM_MARGIN - SMALL.line_height();
    let footer_top = page_number_top - footer.height();
    let bodies = layout.bodies(footer_top - 3.0);

    let [page_word, of_word] = &sheet.content.page_words;
    let count = bodies.len();
    let mut pages = Vec::new();
    for (number, mut body) in (1..).zip(bodies) {
        body.place(footer.clone(), 0.0, footer_top);
        let label = format!("{} · {page_word} {number} {of_word} {count}", sheet.title());
        body.text(layout.typesetter.set(&label, SMALL, width), Align::Right, width, page_number_top);
        let mut page = Drawing::default();
        page.place(body, LEFT_MARGIN, 0.0);
        for fold in folds {
            page.rectangle(4.0, fold, 4.0, RULE_WIDTH, EDGE);
        }
        pages.push(page);
    }
    layout.typesetter.write(&pages, Metadata { title: &sheet.title(), language: &sheet.content.language, page_size })
}

/// A column of a table.
#[derive(Clone, Copy)]
struct Column {
    align: Align,
    /// The position of the aligned edge.
    x: f32,
    width: f32,
}

/// Draws the parts of one document. Positions start at the left margin.
struct Layout<'a> {
    sheet: &'a Sheet,
    typesetter: Typesetter<'a>,
    /// The width between the margins.
    width: f32,
    accent: Color,
    /// The logo, and whether it shows the shop's name.
    logo: Option<(Arc<Image>, bool)>,
}

impl Layout<'_> {
    /// Returns the pages without their footers. Their content ends above `bottom`.
    fn bodies(&mut self, bottom: f32) -> Vec<Drawing> {
        let content = &self.sheet.content;
        let columns = self.item_columns();
        let heads = self.column_heads(&content.columns, &columns, self.width);
        let mut page = self.first_head();
        page.append(heads.clone());
        let mut next_page = self.running_head();
        next_page.append(heads);

        let mut blocks: Vec<Drawing> = (1..).zip(&content.rows).map(|(at, row)| self.row(at, row, &columns)).collect();
        // The total does not stand on a page without a row.
        let mut end = if blocks.len() > 1 { blocks.pop().unwrap_or_default() } else { Drawing::default() };
        end.append(self.closing());
        let payment = content.payment.as_ref().map(|payment| self.payment_box(payment));
        if let Some(payment) = payment.as_ref().filter(|it| next_page.height() + end.height() + it.height() <= bottom) {
            end.append(payment.clone());
            blocks.push(end);
        } else {
            blocks.extend(std::iter::once(end).chain(payment));
        }

        let mut pages = Vec::new();
        for block in blocks {
            if page.height() + block.height() > bottom {
                pages.push(std::mem::replace(&mut page, next_page.clone()));
            }
            page.append(block);
        }
        pages.push(page);
        pages
    }

    fn measure(&mut self, text: &str, style: Style) -> f32 {
        // A little more, so that rounding does not wrap a text that is given its own width.
        self.typesetter.set(text, style, f32::MAX).width() + 0.01
    }

    /// Returns the style, made smaller if the text needs that to fit into one line, but not below `min_size`.
    fn fit(&mut self, text: &str, style: Style, width: f32, min_size: f32) -> Style {
        let size = style.size * width / (self.measure(text, style) + 0.1);
        Style { size: size.clamp(min_size, style.size), ..style }
    }

    /// Returns the logo or the mark, centred in a row of this height, and where the shop's name begins, if it is needed.
    fn emblem(&self, height: f32, gap: f32) -> (Drawing, Option<f32>) {
        let mut drawing = Drawing::default();
        let Some((image, has_name)) = &self.logo else {
            for (corners, color) in MARK {
                let corners = corners.iter().map(|(x, y)| (x * height / 32.0, y * height / 32.0));
                drawing.polygon(corners.collect(), if color == RED { self.accent } else { color });
            }
            return (drawing, Some(height + gap));
        };
        let (pixels_across, pixels_down) = (f32::from(image.size.0), f32::from(image.size.1));
        let scale = (LOGO_HEIGHT * height / pixels_down).min(LOGO_WIDTH * height / pixels_across);
        let size = (pixels_across * scale, pixels_down * scale);
        drawing.image(Arc::clone(image), 0.0, (height - size.1) / 2.0, size);
        (drawing, (!has_name).then_some(size.0 + 1.5 * gap))
    }

    fn first_head(&mut self) -> Drawing {
        let sheet = self.sheet;
        let content = &sheet.content;
        let mut head = Drawing::default();
        let (emblem, name_x) = self.emblem(11.6, 2.4);
        head.place(emblem, 0.0, TOP_MARGIN);
        let contact = self.typesetter.set(&content.contact, SMALL, 55.0);
        if let Some(x) = name_x {
            let name_width = self.width - x - contact.width() - GUTTER;
            let name_style = self.fit(&content.shop, style(Typeface::Serif, 20.0, INK), name_width, 12.0);
            let name = self.typesetter.set(&content.shop, name_style, name_width);
            head.text(name, Align::Left, x, TOP_MARGIN + 8.4 - name_style.ascent());
        }
        head.text(contact, Align::Right, self.width, TOP_MARGIN + 2.0);
        head.pad(5.5);
        self.double_rule(&mut head);

        let top = WINDOW_TOP.max(head.height() + 3.0);
        let sender_style = self.fit(&content.sender, Style { size: 6.5, ..SMALL }, WINDOW_WIDTH, 5.0);
        let y = head.text(self.typesetter.set(&content.sender, sender_style, WINDOW_WIDTH), Align::Left, 0.0, top);
        head.text(self.typesetter.set(sheet.addressee.address(), ADDRESS, WINDOW_WIDTH), Align::Left, 0.0, y + 2.5);
        let (facts, facts_width) = self.facts();
        head.place(facts, self.width - facts_width, top - 0.8);

        let top = TITLE_TOP.max(head.height() + 3.0);
        let mut y = head.text(self.typesetter.set(&content.title, TITLE, self.width), Align::Left, 0.0, top);
        if let Some(void) = &sheet.void {
            y = head.text(self.typesetter.set(void, Style { color: RED, ..STRONG }, self.width), Align::Left, 0.0, y);
        }
        head.text(self.typesetter.set(&content.introduction, LABEL, self.width), Align::Left, 0.0, y);
        head.pad(4.0);
        head
    }

    /// Returns the top of the second and later pages.
    fn running_head(&mut self) -> Drawing {
        let mut head = Drawing::default();
        let (emblem, name_x) = self.emblem(7.0, 2.0);
        head.place(emblem, 0.0, TOP_MARGIN);
        let title = self.typesetter.set(&self.sheet.title(), STRONG, self.width / 2.0);
        let baseline = TOP_MARGIN + 5.2;
        if let Some(x) = name_x {
            let name = self.typesetter.set(&self.sheet.content.shop, HEADING, self.width - x - title.width() - GUTTER);
            head.text(name, Align::Left, x, baseline - HEADING.ascent());
        }
        head.text(title, Align::Right, self.width, baseline - STRONG.ascent());
        head.pad(3.0);
        self.double_rule(&mut head);
        head.pad(6.0);
        head
    }

    fn double_rule(&self, drawing: &mut Drawing) {
        rule(drawing, self.width, RULE);
        drawing.pad(RULE_WIDTH);
        rule(drawing, self.width, RULE);
    }

    /// Returns the facts and their width.
    fn facts(&mut self) -> (Drawing, f32) {
        let facts = self.sheet.facts();
        let value_style = |is_stressed: bool| if is_stressed { STRONG } else { TEXT };
        let widths = facts.iter().map(|(Field(label, value), is_stressed)| {
            self.measure(label, LABEL) + 3.0 + self.measure(value, value_style(*is_stressed))
        });
        let width = widths.fold(SIDE_WIDTH, f32::max).min(self.width - WINDOW_WIDTH - 3.0);
        let mut drawing = Drawing::default();
        for (field, is_stressed) in &facts {
            drawing.append(self.field(field, [LABEL, value_style(*is_stressed)], width));
            drawing.pad(1.5);
        }
        (drawing, width)
    }

    /// Returns a label at the left and its value at the right, on one baseline.
    fn field(&mut self, Field(label, value): &Field, [label_style, value_style]: [Style; 2], width: f32) -> Drawing {
        let baseline = label_style.ascent().max(value_style.ascent());
        let label = self.typesetter.set(label, label_style, width * 0.65);
        let value = self.typesetter.set(value, value_style, width - label.width() - 2.0);
        let mut drawing = Drawing::default();
        drawing.text(label, Align::Left, 0.0, baseline - label_style.ascent());
        drawing.text(value, Align::Right, width, baseline - value_style.ascent());
        drawing
    }

    /// Returns the columns of the table. The figures get the width that they need, and the item gets the rest.
    fn item_columns(&mut self) -> Vec<Column> {
        let content = &self.sheet.content;
        let mut columns = Vec::new();
        let mut x = self.width;
        for (index, head) in content.columns[2..].iter().enumerate().rev() {
            let head_width = self.measure(head, COLUMN_HEAD);
            let widths = content.rows.iter().map(|row| self.measure(&row.figures[index], TEXT));
            let width = widths.fold(head_width, f32::max);
            columns.push(Column { align: Align::Right, x, width });
            x -= if head.is_empty() { 0.0 } else { width + GUTTER };
        }
        columns.push(Column { align: Align::Left, x: 10.0, width: x - 10.0 });
        columns.push(Column { align: Align::Left, x: 0.0, width: 9.0 });
        columns.reverse();
        columns
    }

    fn cells(&mut self, texts: &[String], columns: &[Column], style: Style) -> Drawing {
        let mut drawing = Drawing::default();
        for (text, column) in texts.iter().zip(columns) {
            drawing.text(self.typesetter.set(text, style, column.width), column.align, column.x, 1.2);
        }
        drawing.pad(1.0);
        drawing
    }

    fn column_heads(&mut self, heads: &[String], columns: &[Column], width: f32) -> Drawing {
        let mut drawing = self.cells(heads, columns, COLUMN_HEAD);
        rule(&mut drawing, width, INK);
        drawing
    }

    fn row(&mut self, position: usize, row: &Row, columns: &[Column]) -> Drawing {
        let item_style = if row.is_article() { ARTICLE } else { TEXT };
        let baseline = 1.6 + item_style.ascent();
        let position = position.to_string();
        let figures = row.figures.iter().map(|figure| (figure, TEXT));
        let cells = [(&position, TEXT), (&row.item, item_style)].into_iter().chain(figures);
        let mut drawing = Drawing::default();
        for ((text, style), column) in cells.zip(columns) {
            let text = self.typesetter.set(text, style, column.width);
            drawing.text(text, column.align, column.x, baseline - style.ascent());
        }
        let detail = self.typesetter.set(&row.detail, SMALL, columns[1].width);
        drawing.text(detail, Align::Left, columns[1].x, drawing.height());
        drawing.pad(1.4);
        rule(&mut drawing, self.width, HAIR);
        drawing
    }

    /// Returns the tax and the sums side by side, and the notes below them.
    fn closing(&mut self) -> Drawing {
        let content = &self.sheet.content;
        let total_styles = [style(Typeface::Bold, 12.0, INK), style(Typeface::Bold, 16.0, self.accent)];
        let total_width =
            self.measure(&content.total.0, total_styles[0]) + self.measure(&content.total.1, total_styles[1]);
        let width = (total_width + 9.0).clamp(SIDE_WIDTH, self.width);
        let mut sums = Drawing::default();
        for sum in &content.sums {
            sums.append(self.field(sum, [TEXT, TEXT], width));
            sums.pad(1.5);
        }
        let total = self.field(&content.total, total_styles, width - 6.0);
        let top = sums.height() + 1.0;
        sums.rectangle(0.0, top, width, total.height() + 5.0, PAPER);
        sums.rectangle(0.0, top, width, 2.0 * RULE_WIDTH, self.accent);
        sums.place(total, 3.0, top + 2.7);

        let mut drawing = Drawing::default();
        let mut top = 5.5;
        if let Some(taxes) = &content.taxes {
            let room = self.width - width - 2.0 * GUTTER;
            let (table, table_width) = self.tax_table(taxes, room);
            let bottom = drawing.place(table, 0.0, top - 0.7);
            if table_width > room {
                top = bottom + 4.0;
            }
        }
        drawing.place(sums, self.width - width, top);
        for note in &content.notes {
            drawing.text(self.typesetter.set(note, TEXT, self.width), Align::Left, 0.0, drawing.height() + 3.0);
        }
        drawing
    }

    /// Returns the table and its width, which is more than `room` only if its amounts need that.
    fn tax_table(&mut self, taxes: &TaxTable, room: f32) -> (Drawing, f32) {
        let [plain, strong] = [TEXT, STRONG].map(|style| Style { size: 8.0, ..style });
        let widths: [f32; 4] = std::array::from_fn(|index| {
            let rows = taxes.rows.iter().chain(&taxes.sums).chain([&taxes.columns]);
            rows.map(|row| self.measure(&row[index], strong)).fold(0.0, f32::max)
        });
        let used: f32 = widths.iter().sum();
        let width = room.max(used + 9.0);
        let mut columns = vec![Column { align: Align::Left, x: 0.0, width: widths[0] }];
        let mut x = widths[0];
        for column_width in &widths[1..] {
            x += (width - used) / 3.0 + column_width;
            columns.push(Column { align: Align::Right, x, width: *column_width });
        }
        let mut table = self.column_heads(&taxes.columns, &columns, width);
        for row in &taxes.rows {
            table.append(self.cells(row, &columns, plain));
            rule(&mut table, width, HAIR);
        }
        if let Some(sums) = &taxes.sums {
            table.append(self.cells(sums, &columns, strong));
        }
        (table, width)
    }

    fn payment_box(&mut self, payment: &PaymentBox) -> Drawing {
        let (top, padding) = (6.0, 5.0);
        let inner_width = self.width - 2.0 * padding;
        let mut drawing = Drawing::default();
        let title = self.typesetter.set(&payment.title, HEADING, inner_width);
        let y = drawing.text(title, Align::Left, padding, top + 3.5) + 2.0;
        let bank = payment.bank.as_ref().map(|Field(label, value)| (label, value, TEXT));
        let reference = payment.reference_label.as_ref().map(|label| (label, &self.sheet.number, STRONG));
        let places = [(padding, inner_width - SIDE_WIDTH), (self.width - SIDE_WIDTH, SIDE_WIDTH - padding)];
        for ((label, value, style), (x, width)) in bank.into_iter().chain(reference).zip(places) {
            let y = drawing.text(self.typesetter.set(label, SMALL, width), Align::Left, x, y);
            drawing.text(self.typesetter.set(value, style, width), Align::Left, x, y + 0.3);
        }
        drawing.pad(3.5);
        let height = drawing.height() - top;
        drawing.rectangle(0.0, top, self.width, RULE_WIDTH, RULE);
        drawing.rectangle(0.0, top, RULE_WIDTH, height, RULE);
        drawing.rectangle(self.width - RULE_WIDTH, top, RULE_WIDTH, height, RULE);
        rule(&mut drawing, self.width, RULE);
        drawing
    }

    fn footer(&mut self) -> Drawing {
        let content = &self.sheet.content;
        let style = Style { size: 7.0, ..SMALL };
        let width = (self.width - 2.0 * GUTTER) / 3.0;
        let name = self.typesetter.set(&content.shop, Style { typeface: Typeface::Bold, ..style }, width);
        let [address, contact, numbers] = content.footer.each_ref().map(|text| self.typesetter.set(text, style, width));
        let numbers_x = self.width - numbers.width();
        let contact_x = (name.width().max(address.width()) + numbers_x - contact.width()) / 2.0;
        let mut footer = Drawing::default();
        rule(&mut footer, self.width, RULE);
        let y = footer.text(name, Align::Left, 0.0, 3.0);
        footer.text(address, Align::Left, 0.0, y);
        footer.text(contact, Align::Left, contact_x, 3.0);
        footer.text(numbers, Align::Left, numbers_x, 3.0);
        footer.pad(2.0);
        footer
    }
}

/// Adds a horizontal line below the content.
fn rule(drawing: &mut Drawing, width: f32, color: Color) {
    drawing.rectangle(0.0, drawing.height(), width, RULE_WIDTH, color);
}

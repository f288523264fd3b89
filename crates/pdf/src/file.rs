//! Writes drawings as the pages of a PDF file.

use crate::POINT;
use crate::drawing::{Color, Drawing, Image, Item};
use crate::embedding::{Subset, UNITS};
use crate::fonts::{FontId, MissingCharacters};
use crate::typesetter::{Cluster, Glyph, Line, Typesetter};
use flate2::Compression;
use flate2::write::ZlibEncoder;
use pdf_writer::{Content, Filter, Finish as _, Name, Pdf, Rect, Ref, Str, TextStr};
use std::collections::BTreeMap;
use std::io::Write as _;

type Subsets<'s> = BTreeMap<FontId, Subset<'s>>;

/// What a file says about itself.
#[derive(Clone, Copy, Debug)]
pub struct Metadata<'a> {
    pub title: &'a str,
    /// The language, as a tag such as `de`.
    pub language: &'a str,
    /// The width and the height of each page.
    pub page_size: (f32, f32),
}

impl Typesetter<'_> {
    /// Returns the file with these pages, whose texts this typesetter has set.
    ///
    /// # Errors
    /// If no usable font has one of the characters. A file never has boxes or gaps in their place.
    pub fn write(self, pages: &[Drawing], metadata: Metadata<'_>) -> Result<Vec<u8>, MissingCharacters> {
        if !self.missing.0.is_empty() {
            return Err(self.missing);
        }
        let mut pdf = Pdf::new();
        let mut next = Ref::new(1);
        let tree = next.bump();
        pdf.catalog(next.bump()).pages(tree).lang(TextStr(metadata.language));
        pdf.document_info(next.bump()).title(TextStr(metadata.title));
        let mut subsets: Subsets<'_> =
            self.shapers.iter().map(|(font, shaper)| (*font, Subset::new(shaper, next.bump()))).collect();

        let images = write_images(&mut pdf, &mut next, pages);

        let (width, height) = metadata.page_size;
        let mut page_ids = Vec::new();
        for drawing in pages {
            let (id, stream) = (next.bump(), next.bump());
            pdf.stream(stream, &compress(&paint(drawing, height, &mut subsets, &images))).filter(Filter::FlateDecode);
            let mut page = pdf.page(id);
            page.parent(tree).media_box(Rect::new(0.0, 0.0, points(width), points(height))).contents(stream);
            let mut resources = page.resources();
            if !images.is_empty() {
                let mut objects = resources.x_objects();
                for (_, id) in &images {
                    objects.pair(Name(image_name(*id).as_bytes()), *id);
                }
            }
            let mut fonts = resources.fonts();
            for subset in subsets.values() {
                fonts.pair(Name(subset.resource_name().as_bytes()), subset.id);
            }
            page_ids.push(id);
        }
        pdf.pages(tree).count(i32::try_from(page_ids.len()).unwrap_or(i32::MAX)).kids(page_ids);
        for subset in subsets.values() {
            subset.embed(&mut pdf, &mut next).ok_or_else(|| MissingCharacters(subset.characters().collect()))?;
        }
        Ok(pdf.finish())
    }
}

/// Writes each image of these pages once, and returns them with their objects.
fn write_images<'p>(pdf: &mut Pdf, next: &mut Ref, pages: &'p [Drawing]) -> Vec<(&'p Image, Ref)> {
    let mut images: Vec<(&Image, Ref)> = Vec::new();
    for item in pages.iter().flat_map(|page| &page.items) {
        let Item::Image { image, .. } = item else { continue };
        if images.iter().all(|(written, _)| **written != **image) {
            let (id, samples) = (next.bump(), compress(&image.samples));
            let mut object = pdf.image_xobject(id, &samples);
            object.filter(Filter::FlateDecode);
            object.width(image.size.0.into()).height(image.size.1.into()).bits_per_component(8);
            object.color_space().device_rgb();
            images.push((image.as_ref(), id));
        }
    }
    images
}

fn image_name(id: Ref) -> String {
    format!("Im{}", id.get())
}

pub(crate) fn compress(content: &[u8]) -> Vec<u8> {
    let mut encoder = ZlibEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(content).and_then(|()| encoder.finish()).expect("a Vec never fails")
}

/// Converts millimetres to points with two decimals.
fn points(length: f32) -> f32 {
    (length / POINT * 100.0).round() / 100.0
}

/// Returns the content stream of a page.
fn paint(drawing: &Drawing, page_height: f32, subsets: &mut Subsets<'_>, images: &[(&Image, Ref)]) -> Vec<u8> {
    let mut content = Content::new();
    for item in &drawing.items {
        match item {
            Item::Text { line, style, x, y } => {
                set_color(&mut content, style.color);
                content.begin_text().next_line(points(*x), points(page_height - y));
                show_line(&mut content, line, style.size, subsets);
                content.end_text();
            }
            Item::Polygon { corners, color } => {
                let mut corners = corners.iter().map(|(x, y)| (points(*x), points(page_height - y)));
                let Some((x, y)) = corners.next() else { continue };
                set_color(&mut content, *color);
                content.move_to(x, y);
                for (x, y) in corners {
                    content.line_to(x, y);
                }
                content.close_path().fill_nonzero();
            }
            Item::Image { image, x, y, size: (width, height) } => {
                let Some((_, id)) = images.iter().find(|(written, _)| **written == **image) else { continue };
                let bottom = points(page_height - y - height);
                content.save_state().transform([points(*width), 0.0, 0.0, points(*height), points(*x), bottom]);
                content.x_object(Name(image_name(*id).as_bytes())).restore_state();
            }
        }
    }
    content.finish().into_vec()
}

fn set_color(content: &mut Content, Color(red, green, blue): Color) {
    let [red, green, blue] = [red, green, blue].map(|part| f32::from(part) / 255.0);
    content.set_fill_rgb(red, green, blue);
}

fn show_line(content: &mut Content, line: &Line, size: f32, subsets: &mut Subsets<'_>) {
    for run in line.0.chunk_by(|left, right| left.font == right.font) {
        let Some(subset) = subsets.get_mut(&run[0].font) else { continue };
        content.set_font(Name(subset.resource_name().as_bytes()), size);
        let mut plain = Vec::new();
        for Cluster { glyphs, text, .. } in run {
            if matches!(glyphs[..], [glyph] if subset.assign_text(glyph.id, text)) {
                plain.extend(glyphs);
                continue;
            }
            // The font's table can't tell a reader which characters these glyphs stand for.
            show_glyphs(content, &std::mem::take(&mut plain), size, subset);
            content.begin_marked_content_with_properties(Name(b"Span")).properties().actual_text(TextStr(text));
            show_glyphs(content, glyphs, size, subset);
            content.end_marked_content();
        }
        show_glyphs(content, &plain, size, subset);
    }
}

fn show_glyphs(content: &mut Content, glyphs: &[Glyph], size: f32, subset: &mut Subset<'_>) {
    for glyphs in glyphs.chunk_by(|left, right| left.y_offset.total_cmp(&right.y_offset).is_eq()) {
        let rise = glyphs[0].y_offset * size;
        if rise != 0.0 {
            content.set_rise(rise);
        }
        let mut operation = content.show_positioned();
        let mut items = operation.items();
        // An adjustment moves the next glyph to the left.
        let mut adjustment = 0.0;
        for glyph in glyphs {
            adjustment -= glyph.x_offset * UNITS;
            if adjustment.abs() > 0.01 {
                items.adjust(adjustment);
            }
            items.show(Str(&subset.encode(glyph.id).to_be_bytes()));
            adjustment = subset.width(glyph.id) - (glyph.advance - glyph.x_offset) * UNITS;
        }
        if adjustment.abs() > 0.01 {
            items.adjust(adjustment);
        }
        items.finish();
        operation.finish();
        if rise != 0.0 {
            content.set_rise(0.0);
        }
    }
}

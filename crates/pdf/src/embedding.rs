//! Embeds the glyphs that a document uses, with their characters, so that its text can be searched and copied.

use crate::file::compress;
use crate::typesetter::Shaper;
use pdf_writer::types::{CidFontType, FontFlags, SystemInfo, UnicodeCmap};
use pdf_writer::{Filter, Finish as _, Name, Pdf, Rect, Ref, Str};
use std::collections::BTreeMap;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};
use subsetter::GlyphRemapper;
use ttf_parser::{GlyphId, RawFace, Tag, name_id};

const IDENTITY: SystemInfo<'_> = SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"Identity"), supplement: 0 };
/// PDF measures glyphs in thousandths of the font size.
pub(crate) const UNITS: f32 = 1000.0;

/// The used part of a font.
pub(crate) struct Subset<'s> {
    font: &'s Shaper<'s>,
    pub(crate) id: Ref,
    glyphs: GlyphRemapper,
    /// The characters of each code.
    texts: BTreeMap<u16, String>,
}

impl<'s> Subset<'s> {
    pub(crate) fn new(font: &'s Shaper<'s>, id: Ref) -> Self {
        Self { font, id, glyphs: GlyphRemapper::new(), texts: BTreeMap::new() }
    }

    /// The name by which pages select it.
    pub(crate) fn resource_name(&self) -> String {
        format!("F{}", self.id.get())
    }

    /// Adds a glyph, and returns its code.
    pub(crate) fn encode(&mut self, glyph: u16) -> u16 {
        self.glyphs.remap(glyph)
    }

    /// Lets a glyph stand for a text. Returns `false` if it already stands for another one.
    pub(crate) fn assign_text(&mut self, glyph: u16, text: &str) -> bool {
        let code = self.encode(glyph);
        self.texts.entry(code).or_insert_with(|| text.to_owned()) == text
    }

    /// The width of a glyph in [`UNITS`].
    pub(crate) fn width(&self, glyph: u16) -> f32 {
        self.scale(self.font.face.glyph_hor_advance(GlyphId(glyph)).unwrap_or(0).into())
    }

    fn scale(&self, length: f32) -> f32 {
        length * UNITS / f32::from(self.font.face.tables().head.units_per_em)
    }

    /// Returns the name of the font after six capitals, which tell subsets apart.
    fn name(&self) -> String {
        let glyphs: Vec<u16> = self.glyphs.remapped_gids().collect();
        let hash = BuildHasherDefault::<DefaultHasher>::new().hash_one(glyphs);
        let tag: String = hash.to_le_bytes()[..6].iter().map(|byte| char::from(b'A' + byte % 26)).collect();
        let names = self.font.face.names().into_iter().filter(|name| name.name_id == name_id::POST_SCRIPT_NAME);
        let name = names.filter_map(|name| name.to_string()).find(|name| name.is_ascii());
        format!("{tag}+{}", name.as_deref().unwrap_or("Font"))
    }

    /// Writes the font to the file. Returns `None` if the font is damaged.
    pub(crate) fn embed(&self, pdf: &mut Pdf, next: &mut Ref) -> Option<()> {
        let [glyphs, descriptor, characters] = std::array::from_fn(|_| next.bump());
        let name = self.name();
        let name = Name(name.as_bytes());
        let is_true_type = self.font.face.tables().glyf.is_some();
        pdf.type0_font(self.id)
            .base_font(name)
            .encoding_predefined(Name(b"Identity-H"))
            .descendant_font(glyphs)
            .to_unicode(characters);

        let mut font = pdf.cid_font(glyphs);
        font.base_font(name).system_info(IDENTITY).font_descriptor(descriptor);
        if is_true_type {
            font.subtype(CidFontType::Type2).cid_to_gid_map_predefined(Name(b"Identity"));
        } else {
            font.subtype(CidFontType::Type0);
        }
        font.widths().consecutive(0, self.glyphs.remapped_gids().map(|glyph| self.width(glyph)));
        font.finish();

        let mut map = UnicodeCmap::new(Name(b"Custom"), IDENTITY);
        for (code, text) in &self.texts {
            map.pair_with_multiple(*code, text.chars());
        }
        pdf.cmap(characters, &compress(&map.finish())).filter(Filter::FlateDecode);
        self.embed_outlines(pdf, name, descriptor, next.bump())
    }

    fn embed_outlines(&self, pdf: &mut Pdf, name: Name<'_>, descriptor: Ref, file: Ref) -> Option<()> {
        let face = &self.font.face;
        let scale = |length: i16| self.scale(length.into());
        let bounds = face.global_bounding_box();
        let subset = subsetter::subset(self.font.file, self.font.index, &self.glyphs).ok()?;
        let mut descriptor = pdf.font_descriptor(descriptor);
        descriptor
            .name(name)
            .flags(FontFlags::SYMBOLIC)
            .bbox(Rect::new(scale(bounds.x_min), scale(bounds.y_min), scale(bounds.x_max), scale(bounds.y_max)))
            .italic_angle(0.0)
            .ascent(scale(face.ascender()))
            .descent(scale(face.descender()))
            .cap_height(scale(face.capital_height().unwrap_or(face.ascender())))
            .stem_v(0.0);
        if let Some(outlines) = RawFace::parse(&subset, 0).ok()?.table(Tag::from_bytes(b"CFF ")) {
            descriptor.font_file3(file);
            descriptor.finish();
            let content = compress(outlines);
            pdf.stream(file, &content).filter(Filter::FlateDecode).pair(Name(b"Subtype"), Name(b"CIDFontType0C"));
        } else {
            descriptor.font_file2(file);
            descriptor.finish();
            let length = i32::try_from(subset.len()).ok()?;
            pdf.stream(file, &compress(&subset)).filter(Filter::FlateDecode).pair(Name(b"Length1"), length);
        }
        Some(())
    }

    /// The characters that its glyphs stand for.
    pub(crate) fn characters(&self) -> impl Iterator<Item = char> {
        self.texts.values().flat_map(|text| text.chars())
    }
}

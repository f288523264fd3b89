//! Measures text in a TrueType font, and embeds the font so that the text can be searched and copied.

use flate2::Compression;
use flate2::write::ZlibEncoder;
use pdf_writer::types::{CidFontType, FontFlags, SystemInfo, UnicodeCmap};
use pdf_writer::{Filter, Finish as _, Name, Pdf, Rect, Ref, Str};
use std::collections::BTreeMap;
use std::io::Write as _;
use ttf_parser::{Face, GlyphId};

const NAME: Name<'_> = Name(b"Embedded");
const IDENTITY: SystemInfo<'_> = SystemInfo { registry: Str(b"Adobe"), ordering: Str(b"Identity"), supplement: 0 };
/// PDF measures glyphs in thousandths of the font size.
const UNITS: f32 = 1000.0;

pub(crate) struct Font<'a> {
    file: &'a [u8],
    face: Face<'a>,
    /// The character of each glyph in the document.
    used: BTreeMap<u16, char>,
}

impl<'a> Font<'a> {
    pub(crate) fn parse(file: &'a [u8]) -> Option<Self> {
        Some(Self { file, face: Face::parse(file, 0).ok()?, used: BTreeMap::new() })
    }

    fn glyph(&self, letter: char) -> (GlyphId, char) {
        let letter = if letter.is_whitespace() { ' ' } else { letter };
        [letter, '?'].into_iter().find_map(|letter| Some((self.face.glyph_index(letter)?, letter))).unwrap_or_default()
    }

    fn advance(&self, letter: char) -> f32 {
        f32::from(self.face.glyph_hor_advance(self.glyph(letter).0).unwrap_or(0)) / f32::from(self.face.units_per_em())
    }

    /// The width of a text, as a multiple of the font size.
    pub(crate) fn width(&self, text: &str) -> f32 {
        text.chars().map(|letter| self.advance(letter)).sum()
    }

    /// Splits a text into lines of at most `width` times the font size, at spaces where possible.
    pub(crate) fn wrap<'t>(&self, text: &'t str, width: f32) -> Vec<&'t str> {
        let overflow = |line: &str| {
            let mut used = 0.0;
            line.char_indices().find_map(|(at, letter)| {
                used += self.advance(letter);
                (used > width && at > 0).then_some(at)
            })
        };
        let mut lines = Vec::new();
        for mut rest in text.split('\n') {
            while let Some(at) = overflow(rest) {
                let (line, after) = rest.split_at(rest[..at].rfind(' ').unwrap_or(at));
                lines.push(line);
                rest = after.trim_start();
            }
            lines.push(rest);
        }
        lines
    }

    /// Returns the glyph numbers of a text, two bytes each.
    pub(crate) fn encode(&mut self, text: &str) -> Vec<u8> {
        let encode = |letter| {
            let (GlyphId(glyph), letter) = self.glyph(letter);
            self.used.insert(glyph, letter);
            glyph.to_be_bytes()
        };
        text.chars().flat_map(encode).collect()
    }

    /// Writes the font to the file, and returns its reference.
    pub(crate) fn embed(&self, pdf: &mut Pdf, next: &mut Ref) -> Ref {
        let [font, glyphs, descriptor, characters, file] = std::array::from_fn(|_| next.bump());
        pdf.type0_font(font)
            .base_font(NAME)
            .encoding_predefined(Name(b"Identity-H"))
            .descendant_font(glyphs)
            .to_unicode(characters);
        let mut cid = pdf.cid_font(glyphs);
        cid.subtype(CidFontType::Type2).base_font(NAME).system_info(IDENTITY).font_descriptor(descriptor);
        let mut widths = cid.cid_to_gid_map_predefined(Name(b"Identity")).widths();
        let mut map = UnicodeCmap::new(NAME, IDENTITY);
        for (glyph, letter) in &self.used {
            widths.consecutive(*glyph, [self.advance(*letter) * UNITS]);
            map.pair(*glyph, *letter);
        }
        widths.finish();
        cid.finish();
        pdf.cmap(characters, &map.finish());
        self.describe(pdf, descriptor, file);
        font
    }

    fn describe(&self, pdf: &mut Pdf, descriptor: Ref, file: Ref) {
        let scale = |length: i16| f32::from(length) * UNITS / f32::from(self.face.units_per_em());
        let (bounds, ascent) = (self.face.global_bounding_box(), scale(self.face.ascender()));
        pdf.font_descriptor(descriptor)
            .name(NAME)
            .flags(FontFlags::SYMBOLIC)
            .bbox(Rect::new(scale(bounds.x_min), scale(bounds.y_min), scale(bounds.x_max), scale(bounds.y_max)))
            .italic_angle(0.0)
            .ascent(ascent)
            .descent(scale(self.face.descender()))
            .cap_height(ascent)
            .stem_v(0.0)
            .font_file2(file);
        let mut encoder = ZlibEncoder::new(Vec::new(), Compression::fast());
        let packed = encoder.write_all(self.file).and_then(|()| encoder.finish()).expect("a Vec never fails");
        let length = i32::try_from(self.file.len()).unwrap_or(i32::MAX);
        pdf.stream(file, &packed).filter(Filter::FlateDecode).pair(Name(b"Length1"), length);
    }
}

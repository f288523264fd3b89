//! Draws a cover as a PNG. `templates/parts/cover.svg` is the same drawing for browsers: change both together.

use super::typeset::Setting;
use super::{Drawing, PARCEL};
use brand::Rgb;
use kurbo::{BezPath, PathEl, Point};
use std::sync::LazyLock;
use tiny_skia::{Color, FillRule, LineCap, Paint, Path, PathBuilder, Pixmap, Shader, Stroke, Transform};
use ttf_parser::{Face, OutlineBuilder};

/// Width and height of a PNG in pixels: twice those of the drawing. Link previews need at least 200 pixels.
pub const PNG_SIZE: (u16, u16) = (480, 720);
const SCALE: f32 = 2.0;
/// The centre of each line of text, and its maximum width.
const MIDDLE: f32 = 120.0;
const MAX_WIDTH: f32 = 200.0;
/// The slant of the authors' letters. The font has no italics.
const SLANT: f32 = 0.2;

const GROUND: &str = "M0 0h240v360H0z";
const FRAME: &str = "M12.5 12.5h215v335h-215zM16.5 16.5h207v327h-207z";
const SPINE: [(&str, u8, f32); 2] = [("M0 0h7v360H0z", 0, 0.18), ("M7 0h1.5v360H7z", 255, 0.16)];

/// The font of all text: Latin, Greek, Cyrillic, Armenian and Georgian. Letters of other scripts are left out. System fonts are
/// not used, so that every frontend draws the same picture.
static FONT: LazyLock<Option<Face<'static>>> = LazyLock::new(|| Face::parse(text::FONT_FILE, 0).ok());

/// Returns the drawing as a PNG; `None` if a path or the font is invalid, which is a bug.
pub(super) fn png(drawing: &Drawing<'_>) -> Option<Vec<u8>> {
    let mut canvas = Canvas(Pixmap::new(PNG_SIZE.0.into(), PNG_SIZE.1.into())?);
    let palette = &drawing.palette;
    let [cloth, ink, ornament] = [palette.cloth, palette.ink, palette.ornament].map(colour);
    canvas.fill(&path(GROUND)?, cloth);
    canvas.stroke(drawing.pattern.lines, 1.6, ornament);
    // A pattern may have no areas.
    if let Some(areas) = path(drawing.pattern.areas) {
        canvas.fill(&areas, ornament);
    }
    canvas.stroke(FRAME, 1.0, ornament);
    canvas.write(&Line { text: &drawing.topic, size: 8.5, baseline: 36.0, spacing: 1.6, slant: 0.0 }, ink);
    canvas.set(&drawing.title, drawing.title_top(), 0.0, ink);
    canvas.set(&drawing.authors, drawing.authors_top(), SLANT, ink);
    for (shade, grey, opacity) in SPINE {
        let grey = f32::from(grey) / 255.0;
        canvas.fill(&path(shade)?, Color::from_rgba(grey, grey, grey, opacity)?);
    }
    canvas.0.encode_png().ok()
}

/// Returns the picture of an item that is not a book.
pub(super) fn parcel_png() -> Option<Vec<u8>> {
    let mut canvas = Canvas(Pixmap::new(PNG_SIZE.0.into(), PNG_SIZE.1.into())?);
    canvas.0.fill(Color::WHITE);
    for (area, hex) in PARCEL {
        canvas.fill(&path(area)?, colour(hex.parse().ok()?));
    }
    canvas.0.encode_png().ok()
}

struct Canvas(Pixmap);

/// A centred line of text.
struct Line<'a> {
    text: &'a str,
    size: f32,
    baseline: f32,
    /// Extra space after each letter.
    spacing: f32,
    slant: f32,
}

impl Canvas {
    fn fill(&mut self, path: &Path, colour: Color) {
        let scale = Transform::from_scale(SCALE, SCALE);
        self.0.fill_path(path, &paint(colour), FillRule::Winding, scale, None);
    }

    fn stroke(&mut self, lines: &str, width: f32, colour: Color) {
        if let Some(path) = path(lines) {
            let stroke = Stroke { width, line_cap: LineCap::Round, ..Stroke::default() };
            self.0.stroke_path(&path, &paint(colour), &stroke, Transform::from_scale(SCALE, SCALE), None);
        }
    }

    fn set(&mut self, setting: &Setting, top: f32, slant: f32, ink: Color) {
        for line in &setting.lines {
            let baseline = top + line.baseline;
            self.write(&Line { text: &line.text, size: setting.size, baseline, spacing: 0.0, slant }, ink);
        }
    }

    fn write(&mut self, line: &Line<'_>, ink: Color) {
        if let Some(letters) = FONT.as_ref().and_then(|font| letters(font, line)) {
            self.fill(&letters, ink);
        }
    }
}

fn paint(colour: Color) -> Paint<'static> {
    Paint { shader: Shader::SolidColor(colour), ..Paint::default() }
}

fn colour(Rgb([red, green, blue]): Rgb) -> Color {
    Color::from_rgba8(red, green, blue, u8::MAX)
}

/// Returns the outlines of a line; `None` if it has no visible letter. Compresses a line that is too wide.
fn letters(font: &Face<'_>, line: &Line<'_>) -> Option<Path> {
    let scale = line.size / f32::from(font.units_per_em());
    let glyphs = line.text.chars().filter_map(|letter| font.glyph_index(letter));
    let glyphs: Vec<_> = glyphs
        .map(|glyph| (glyph, f32::from(font.glyph_hor_advance(glyph).unwrap_or_default()) * scale + line.spacing))
        .collect();
    let width: f32 = glyphs.iter().map(|(_, advance)| advance).sum();
    let narrowed = (MAX_WIDTH / width).min(1.0);
    let (mut left, mut whole) = (MIDDLE - width * narrowed / 2.0, PathBuilder::new());
    for (glyph, advance) in glyphs {
        let mut outline = Outline(PathBuilder::new());
        font.outline_glyph(glyph, &mut outline);
        // The y axis of a font points up.
        let place = Transform::from_row(scale * narrowed, 0.0, scale * line.slant, -scale, left, line.baseline);
        if let Some(path) = outline.0.finish().and_then(|path| path.transform(place)) {
            whole.push_path(&path);
        }
        left += advance * narrowed;
    }
    whole.finish()
}

struct Outline(PathBuilder);

impl OutlineBuilder for Outline {
    fn move_to(&mut self, x: f32, y: f32) {
        self.0.move_to(x, y);
    }

    fn line_to(&mut self, x: f32, y: f32) {
        self.0.line_to(x, y);
    }

    fn quad_to(&mut self, x1: f32, y1: f32, x: f32, y: f32) {
        self.0.quad_to(x1, y1, x, y);
    }

    fn curve_to(&mut self, x1: f32, y1: f32, x2: f32, y2: f32, x: f32, y: f32) {
        self.0.cubic_to(x1, y1, x2, y2, x, y);
    }

    fn close(&mut self) {
        self.0.close();
    }
}

/// Parses an SVG path; returns `None` for an empty or invalid one.
fn path(svg: &str) -> Option<Path> {
    #[expect(clippy::cast_possible_truncation, reason = "the drawing is 360 high")]
    let at = |point: &Point| (point.x as f32, point.y as f32);
    let mut path = PathBuilder::new();
    for element in BezPath::from_svg(svg).ok()?.elements() {
        match element {
            PathEl::MoveTo(to) => path.move_to(at(to).0, at(to).1),
            PathEl::LineTo(to) => path.line_to(at(to).0, at(to).1),
            PathEl::QuadTo(by, to) => path.quad_to(at(by).0, at(by).1, at(to).0, at(to).1),
            PathEl::CurveTo(one, two, to) => {
                path.cubic_to(at(one).0, at(one).1, at(two).0, at(two).1, at(to).0, at(to).1);
            }
            PathEl::ClosePath => path.close(),
        }
    }
    path.finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::genre::{GENERAL, GENRES};
    use fixtures::{register, state};

    fn drawn(title: &str) -> Pixmap {
        let mut book = state(1, &[]);
        book.title = register(title.into(), 2);
        Pixmap::decode_png(&png(&Drawing::from_state(&book)).expect("drawn")).expect("a PNG")
    }

    #[test]
    fn every_title_gets_a_cover() {
        for title in ["", "</text><script>\u{0}&\"", "紅樓夢", "Ἀθῆναι Čapek Ђорђе", &"word ".repeat(500)]
        {
            let cover = drawn(title);
            assert_eq!((cover.width(), cover.height()), (PNG_SIZE.0.into(), PNG_SIZE.1.into()), "{title}");
        }
    }

    #[test]
    fn every_pattern_can_be_drawn_and_letters_can_be_seen() {
        assert!(parcel_png().is_some());
        for pattern in GENRES.iter().chain([&GENERAL]).flat_map(|genre| genre.patterns) {
            assert!(path(pattern.lines).is_some() && (pattern.areas.is_empty() || path(pattern.areas).is_some()));
        }
        let font = FONT.as_ref().expect("a font");
        let line = |text| Line { text, size: 20.0, baseline: 100.0, spacing: 0.0, slant: 0.0 };
        let bounds = letters(font, &line("Čapek")).expect("letters").bounds();
        assert!(bounds.top() > 75.0 && bounds.bottom() < 110.0, "{bounds:?}");
        assert!((f32::midpoint(bounds.left(), bounds.right()) - MIDDLE).abs() < 2.0, "{bounds:?}");
        let wide = letters(font, &line(&"W".repeat(50))).expect("letters").bounds();
        assert!(wide.width() <= MAX_WIDTH, "{wide:?}");
    }
}

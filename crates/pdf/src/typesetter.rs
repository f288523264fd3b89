//! Turns text into lines of glyphs: splits it by direction, script and font, shapes each run, and breaks lines.

use crate::POINT;
use crate::drawing::Color;
use crate::fonts::{FontId, Fonts, MissingCharacters, Typeface};
use rustybuzz::{BufferFlags, Direction, Face, ShapePlan, UnicodeBuffer};
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::ops::Range;
use unicode_bidi::{Level, ParagraphBidiInfo};
use unicode_script::{Script, UnicodeScript as _};
use unicode_segmentation::UnicodeSegmentation as _;

/// Distance between two lines, as a multiple of the font size.
const LEADING: f32 = 1.42;

/// How a text is set.
#[derive(Clone, Copy, Debug)]
pub struct Style {
    pub typeface: Typeface,
    /// The font size in points.
    pub size: f32,
    pub color: Color,
}

impl Style {
    /// The distance between two lines.
    pub fn line_height(self) -> f32 {
        self.size * POINT * LEADING
    }
}

/// A glyph. Its lengths are multiples of the font size.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Glyph {
    pub(crate) id: u16,
    pub(crate) advance: f32,
    pub(crate) x_offset: f32,
    pub(crate) y_offset: f32,
}

/// The smallest group of glyphs that stands for whole characters.
#[derive(Clone, Debug)]
pub(crate) struct Cluster {
    pub(crate) font: FontId,
    pub(crate) glyphs: Vec<Glyph>,
    pub(crate) text: String,
    /// The position of the text in its line, in bytes.
    start: usize,
}

impl Cluster {
    fn advance(&self) -> f32 {
        self.glyphs.iter().map(|glyph| glyph.advance).sum()
    }
}

/// Clusters from left to right.
#[derive(Clone, Debug)]
pub(crate) struct Line(pub(crate) Vec<Cluster>);

impl Line {
    pub(crate) fn width(&self, style: Style) -> f32 {
        self.0.iter().map(Cluster::advance).sum::<f32>() * style.size * POINT
    }
}

/// A text that is set in lines. An empty text has none.
#[derive(Clone, Debug)]
pub struct Paragraph {
    pub(crate) lines: Vec<Line>,
    pub(crate) style: Style,
}

impl Paragraph {
    /// The width of its longest line.
    pub fn width(&self) -> f32 {
        self.lines.iter().map(|line| line.width(self.style)).fold(0.0, f32::max)
    }

    /// The height of all lines.
    pub fn height(&self) -> f32 {
        self.lines.iter().map(|_| self.style.line_height()).sum()
    }
}

/// A part of a line in one font and one script.
struct Run {
    range: Range<usize>,
    font: FontId,
    script: Script,
}

/// A font that a document uses.
pub(crate) struct Shaper<'f> {
    pub(crate) face: Face<'f>,
    pub(crate) file: &'f [u8],
    pub(crate) index: u32,
    /// Making a plan takes longer than shaping a line with it.
    plans: Vec<((rustybuzz::Script, Direction), ShapePlan)>,
}

impl Shaper<'_> {
    fn shape(&mut self, line: &str, run: &Run, direction: Direction) -> Vec<Cluster> {
        let text = &line[run.range.clone()];
        let mut buffer = UnicodeBuffer::new();
        buffer.push_str(text);
        buffer.set_direction(direction);
        buffer.set_flags(BufferFlags::REMOVE_DEFAULT_IGNORABLES);
        buffer.guess_segment_properties();
        let key = (buffer.script(), direction);
        buffer.set_script(key.0);
        let plan = self.plans.iter().position(|(other, _)| *other == key).unwrap_or_else(|| {
            self.plans.push((key, ShapePlan::new(&self.face, direction, Some(key.0), None, &[])));
            self.plans.len() - 1
        });
        let output = rustybuzz::shape_with_plan(&self.face, &self.plans[plan].1, buffer);

        #[expect(clippy::cast_precision_loss, reason = "font units have 16 bits")]
        let scale = |length: i32| length as f32 / self.face.units_per_em() as f32;
        let mut glyphs: BTreeMap<usize, Vec<Glyph>> = BTreeMap::new();
        for (info, position) in output.glyph_infos().iter().zip(output.glyph_positions()) {
            glyphs.entry(info.cluster as usize).or_default().push(Glyph {
                id: info.glyph_id.try_into().unwrap_or_default(),
                advance: scale(position.x_advance),
                x_offset: scale(position.x_offset),
                y_offset: scale(position.y_offset),
            });
        }
        let ends: Vec<usize> = glyphs.keys().copied().skip(1).chain([text.len()]).collect();
        let cluster = |((start, glyphs), end): ((usize, Vec<Glyph>), usize)| Cluster {
            font: run.font,
            glyphs,
            text: text[start..end].to_owned(),
            start: run.range.start + start,
        };
        glyphs.into_iter().zip(ends).map(cluster).collect()
    }
}

/// Sets the texts of one document, and remembers the characters that no font has.
pub struct Typesetter<'f> {
    fonts: &'f Fonts,
    pub(crate) shapers: BTreeMap<FontId, Shaper<'f>>,
    pub(crate) missing: MissingCharacters,
}

impl<'f> Typesetter<'f> {
    /// Starts a document.
    pub fn new(fonts: &'f Fonts) -> Self {
        Self { fonts, shapers: BTreeMap::new(), missing: MissingCharacters::default() }
    }

    /// Sets a text in lines of at most this width. Each of its own lines runs in the direction of its first letter.
    pub fn set(&mut self, text: &str, style: Style, width: f32) -> Paragraph {
        let mut lines = Vec::new();
        for text in text.lines() {
            let is_blank = |character: char| character.is_control() || matches!(character, '\u{2028}' | '\u{2029}');
            let text = text.replace(is_blank, " ");
            let level = ParagraphBidiInfo::new(&text, None).paragraph_level;
            let line = self.shape_line(&text, style.typeface, level);
            if line.width(style) <= width {
                lines.push(line);
            } else {
                let parts = break_line(&text, &line, width / (style.size * POINT));
                lines.extend(parts.into_iter().map(|part| self.shape_line(part, style.typeface, level)));
            }
        }
        Paragraph { lines, style }
    }

    fn shape_line(&mut self, text: &str, typeface: Typeface, level: Level) -> Line {
        let mut clusters = Vec::new();
        if text.is_empty() {
            return Line(clusters);
        }
        let (levels, ranges) = ParagraphBidiInfo::new(text, Some(level)).visual_runs(0..text.len());
        for range in ranges {
            let is_rtl = levels[range.start].is_rtl();
            let direction = if is_rtl { Direction::RightToLeft } else { Direction::LeftToRight };
            let first = clusters.len();
            for run in self.split_into_runs(text, range, typeface) {
                clusters.extend(self.shape_run(text, &run, direction));
            }
            if is_rtl {
                clusters[first..].reverse();
            }
        }
        Line(clusters)
    }

    /// Returns the clusters in the order of their text.
    fn shape_run(&mut self, line: &str, run: &Run, direction: Direction) -> Vec<Cluster> {
        let clusters = self.shaper(run.font).map(|shaper| shaper.shape(line, run, direction));
        let Some(clusters) = clusters else {
            self.missing.0.extend(line[run.range.clone()].chars());
            return Vec::new();
        };
        // Glyph 0 is the box that a font shows for what it lacks.
        let boxes = clusters.iter().filter(|cluster| cluster.glyphs.iter().any(|glyph| glyph.id == 0));
        self.missing.0.extend(boxes.flat_map(|cluster| cluster.text.chars()));
        clusters
    }

    fn shaper(&mut self, font: FontId) -> Option<&mut Shaper<'f>> {
        match self.shapers.entry(font) {
            Entry::Occupied(entry) => Some(entry.into_mut()),
            Entry::Vacant(entry) => {
                let (file, index) = self.fonts.file(font)?;
                Some(entry.insert(Shaper { face: Face::from_slice(file, index)?, file, index, plans: Vec::new() }))
            }
        }
    }

    fn split_into_runs(&mut self, line: &str, range: Range<usize>, typeface: Typeface) -> Vec<Run> {
        let mut runs = Vec::new();
        for (offset, letter) in line[range.clone()].grapheme_indices(true) {
            let start = range.start + offset;
            if self.extend_runs(&mut runs, start, letter, typeface) {
                continue;
            }
            // No font has the letter with all its marks, but each may have a part.
            for (offset, character) in letter.char_indices() {
                if !self.extend_runs(&mut runs, start + offset, character.encode_utf8(&mut [0; 4]), typeface) {
                    self.missing.0.insert(character);
                }
            }
        }
        runs
    }

    /// Adds a letter to the last run or to a new one. Returns whether a font has it.
    fn extend_runs(&self, runs: &mut Vec<Run>, start: usize, letter: &str, typeface: Typeface) -> bool {
        let previous = runs.iter().map(|run| run.font).rfind(|font| matches!(font, FontId::Installed(_)));
        let Some(font) = self.fonts.choose(letter, typeface, previous) else { return false };
        let script = letter.chars().next().map_or(Script::Common, |character| character.script());
        let is_neutral = |script| matches!(script, Script::Common | Script::Inherited);
        let end = start + letter.len();
        match runs.last_mut().filter(|run| run.font == font && run.range.end == start) {
            Some(run) if is_neutral(script) || run.script == script => run.range.end = end,
            Some(run) if is_neutral(run.script) => *run = Run { range: run.range.start..end, font, script },
            _ => runs.push(Run { range: start..end, font, script }),
        }
        true
    }
}

/// Splits the text of a line into parts of at most `width` times the font size: where Unicode allows a break, and between the
/// clusters of a longer word.
fn break_line<'t>(text: &'t str, line: &Line, width: f32) -> Vec<&'t str> {
    let advances: BTreeMap<usize, f32> = line.0.iter().map(|cluster| (cluster.start, cluster.advance())).collect();
    let breaks: Vec<usize> = unicode_linebreak::linebreaks(text).map(|(position, _)| position).collect();
    let mut parts = Vec::new();
    let mut start = 0;
    loop {
        let mut used = 0.0;
        let overflow = advances.range(start..).find(|&(&position, advance)| {
            used += advance;
            used > width && position > start && !text[position..].starts_with(' ')
        });
        let Some((&overflow, _)) = overflow else { break };
        let end = breaks.iter().copied().rfind(|position| (start + 1..=overflow).contains(position));
        let end = end.unwrap_or(overflow);
        parts.push(text[start..end].trim_end());
        start = end;
    }
    parts.push(text[start..].trim_end());
    parts
}

//! The last writes of the catalogs as timelines. They show when each catalog received a write, and which catalogs lack it. This
//! module does no I/O and reads no clock.

use crate::trail::Trail;
use std::fmt::Write as _;
use text::Texts;

/// Width of the drawing, in SVG units.
const WIDTH: u32 = 720;
/// Distance between lines.
const ROW: u32 = 40;
/// Start and end of the lines. The writer's name is to the left.
const LINE_ENDS: (u32, u32) = (170, 400);
/// Start of the text about the duration. Catalogs are drawn only to the left of it.
const DURATION_X: u32 = 530;
const RADIUS: u32 = 13;
/// Minimum and maximum length of a line, in milliseconds.
const SPAN_MS: (u64, u64) = (1_000, domain::MINUTE_MS);
/// Shorter delays, in milliseconds, can't be measured, because the frontend does not ask the catalogs often enough.
const MIN_DELAY_MS: u64 = 300;

/// The last writes, and when each catalog received them.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Spread {
    pub(super) width: u32,
    pub(super) height: u32,
    pub(super) from: u32,
    pub(super) to: u32,
    pub(super) took: u32,
    pub(super) radius: u32,
    /// The length of the lines: `1.0 s`.
    pub(super) span: String,
    /// A description for screen readers.
    pub(super) words: String,
    pub(super) lines: Vec<Line>,
}

/// A write and its timeline.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Line {
    /// `catalogA, 2 s ago`.
    pub(super) who: String,
    /// How long it took until all catalogs had the write, or which ones lack it.
    pub(super) took: String,
    /// The vertical position of the line.
    pub(super) y: u32,
    /// The baseline of its text.
    pub(super) base: u32,
    pub(super) marks: Vec<Mark>,
}

/// A catalog on a line.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Mark {
    pub(super) x: u32,
    pub(super) letter: String,
    /// `wrote`, `had` or `waits`.
    pub(super) style: &'static str,
}

impl Spread {
    /// Returns the timelines of these writes at `now_ms`. `catalogs` are all that should receive them.
    pub(super) fn from_trails(texts: Texts, trails: &[Trail], catalogs: &[String], now_ms: u64) -> Self {
        let took = |trail: &Trail| {
            let last = trail.had_ms.values().copied().max().unwrap_or(trail.at_ms);
            let until = if missing(trail, catalogs).next().is_some() { now_ms } else { last };
            until.saturating_sub(trail.at_ms)
        };
        let span_ms = trails.iter().map(took).max().unwrap_or(0).clamp(SPAN_MS.0, SPAN_MS.1);
        let mut words = String::from(texts.desk_system().spread());
        let lines = (0..).zip(trails).map(|(nth, trail)| {
            let line = Line::from_trail(texts, trail, catalogs, now_ms, span_ms, nth);
            // Writing to a string can't fail.
            let _ = write!(words, " {}: {}.", line.who, line.took);
            line
        });
        let lines: Vec<Line> = lines.collect();
        let height = ROW * u32::try_from(lines.len()).unwrap_or(u32::MAX);
        Self {
            width: WIDTH,
            height,
            from: LINE_ENDS.0,
            to: LINE_ENDS.1,
            took: DURATION_X,
            radius: RADIUS,
            span: seconds(texts, span_ms),
            words,
            lines,
        }
    }
}

impl Line {
    fn from_trail(texts: Texts, trail: &Trail, catalogs: &[String], now_ms: u64, span_ms: u64, nth: u32) -> Self {
        let mut had: Vec<(u64, &str)> = catalogs
            .iter()
            .filter_map(|name| Some((trail.had_ms.get(name)?.saturating_sub(trail.at_ms), name.as_str())))
            .collect();
        had.sort_unstable();
        let missing: Vec<&str> = missing(trail, catalogs).collect();
        let waited = now_ms.saturating_sub(trail.at_ms);
        let took = match (missing.as_slice(), had.last()) {
            ([], None) => texts.desk_system().no_other_replica().to_owned(),
            ([], Some((last, _))) if *last <= MIN_DELAY_MS => texts.desk_system().everywhere_at_once().to_owned(),
            ([], Some((last, _))) => texts.desk_system().everywhere_after(seconds(texts, *last)),
            ([one], _) => texts.desk_system().not_at(one),
            (many, _) => texts.desk_system().not_at_several(many.len(), catalogs.len()),
        };
        let on = had.into_iter().map(|(after, name)| (after, name, "had"));
        let on = on.chain(missing.into_iter().map(|name| (waited, name, "waits")));
        let mut marks = vec![Mark { x: LINE_ENDS.0, letter: letter(&trail.writer), style: "wrote" }];
        for (after, name, style) in on {
            // Catalogs that received the write at the same time are drawn side by side.
            let x = at(after, span_ms).max(marks.last().map_or(0, |mark| mark.x + 2 * RADIUS + 2));
            if x + RADIUS < DURATION_X {
                marks.push(Mark { x, letter: letter(name), style });
            }
        }
        let y = ROW * nth + ROW / 2;
        Self { who: format!("{}, {}", trail.writer, ago(texts, waited)), took, y, base: y + 5, marks }
    }
}

/// Returns the catalogs that lack the write.
fn missing<'a>(trail: &'a Trail, catalogs: &'a [String]) -> impl Iterator<Item = &'a str> {
    let lacks = |name: &&String| **name != trail.writer && !trail.had_ms.contains_key(*name);
    catalogs.iter().filter(lacks).map(String::as_str)
}

/// Returns the horizontal position of a moment.
fn at(after_ms: u64, span_ms: u64) -> u32 {
    let length = u64::from(LINE_ENDS.1 - LINE_ENDS.0);
    let along = after_ms.min(span_ms) * length / span_ms.max(1);
    LINE_ENDS.0 + u32::try_from(along).unwrap_or(0)
}

/// `B` for `catalogB`.
fn letter(name: &str) -> String {
    name.chars().next_back().map_or_default(String::from)
}

fn seconds(texts: Texts, ms: u64) -> String {
    format!("{}{}{} s", ms / 1_000, texts.formats().decimal_separator(), ms % 1_000 / 100)
}

fn ago(texts: Texts, ms: u64) -> String {
    match ms / 1_000 {
        0 => texts.desk_system().now().to_owned(),
        seconds => texts.desk_system().ago(texts.duration(seconds)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn trail(at_ms: u64, had: &[(&str, u64)]) -> Trail {
        Trail::seen("catalogA", at_ms, had)
    }

    fn catalogs() -> Vec<String> {
        ["catalogA", "catalogB", "catalogC"].map(str::to_owned).to_vec()
    }

    fn marks(line: &Line) -> Vec<(u32, &str, &str)> {
        line.marks.iter().map(|mark| (mark.x, mark.letter.as_str(), mark.style)).collect()
    }

    #[test]
    fn catalogs_that_had_a_write_at_once_are_next_to_its_writer() {
        let spread = Spread::from_trails(
            text::ENGLISH,
            &[trail(5_000, &[("catalogC", 5_100), ("catalogB", 5_000)])],
            &catalogs(),
            8_000,
        );
        assert_eq!(marks(&spread.lines[0]), [(170, "A", "wrote"), (198, "B", "had"), (226, "C", "had")]);
        assert_eq!((spread.lines[0].took.as_str(), spread.span.as_str()), ("synced instantly", "1.0 s"));
        assert_eq!(
            spread.words,
            "The latest writes, and which catalogs have received them. catalogA, 3 s ago: synced instantly."
        );
    }

    #[test]
    fn late_catalogs_are_further_right_and_those_that_lack_the_write_at_the_end() {
        let late = trail(5_000, &[("catalogB", 5_000), ("catalogC", 7_000)]);
        let lacks = trail(1_000, &[("catalogC", 2_000)]);
        let spread = Spread::from_trails(text::ENGLISH, &[late, lacks], &catalogs(), 9_000);
        assert_eq!(marks(&spread.lines[0]), [(170, "A", "wrote"), (198, "B", "had"), (227, "C", "had")]);
        assert_eq!(marks(&spread.lines[1]), [(170, "A", "wrote"), (198, "C", "had"), (400, "B", "waits")]);
        let took: Vec<&str> = spread.lines.iter().map(|line| line.took.as_str()).collect();
        assert_eq!(took, ["synced after 2.0 s", "missing on catalogB"]);
        assert_eq!((spread.span.as_str(), spread.height), ("8.0 s", 80));
    }

    #[test]
    fn nothing_is_drawn_outside_of_the_picture() {
        let many: Vec<String> = ('A'..='Z').map(|letter| format!("catalog{letter}")).collect();
        let spread = Spread::from_trails(text::ENGLISH, &[trail(0, &[])], &many, u64::MAX);
        assert!(spread.lines[0].marks.iter().all(|mark| mark.x + RADIUS < DURATION_X), "{spread:?}");
        assert_eq!(spread.lines[0].took, "missing on 25 of 26");
        assert_eq!(Spread::from_trails(text::ENGLISH, &[], &many, 0).height, 0);
        assert_eq!(
            Spread::from_trails(text::ENGLISH, &[trail(9, &[])], &["catalogA".to_owned()], 0).lines[0].took,
            "no other replica stores it"
        );
    }
}

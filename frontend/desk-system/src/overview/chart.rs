//! The last two minutes as a chart with two lines, on which events are marked. Pure.

use crate::event_list::tone;
use crate::events::Event;
use askama::Template;
use serve::recent::HISTORY_S;
use std::fmt::Write as _;
use text::Texts;

/// The plot within the drawing, in SVG units. A second is two units wide.
const LEFT: u64 = 42;
const RIGHT: u64 = LEFT + 2 * (HISTORY_S - 1);
const TOP: u64 = 30;
const BOTTOM: u64 = 150;
/// The distance of marks that would cover each other.
const MARK_WIDTH: u64 = 17;

/// A line. Values are in tenths, one for each second, the latest last. A second without a value is a gap.
pub(super) struct Series {
    pub(super) label: String,
    pub(super) style: &'static str,
    pub(super) tenths: Vec<Option<u64>>,
}

#[derive(Template)]
#[template(path = "parts/desk/system/chart.html")]
pub(super) struct Chart {
    title: &'static str,
    lines: Vec<Line>,
    /// The heights of the grid lines, with their values.
    levels: Vec<(u64, String)>,
    /// The places of the times below the plot.
    times: [(u64, &'static str); 3],
    marks: Vec<Mark>,
}

struct Line {
    label: String,
    style: &'static str,
    path: String,
}

#[derive(Debug, PartialEq, Eq)]
struct Mark {
    number: u64,
    tone: &'static str,
    x: u64,
    label_x: u64,
}

impl Chart {
    /// `events` has the newest first. The last value of each series is that of the second before `now_s`.
    pub(super) fn new(texts: Texts, title: &'static str, series: [Series; 2], events: &[Event], now_s: u64) -> Self {
        let highest = series.iter().flat_map(|series| series.tenths.iter().flatten()).max().copied().unwrap_or(0);
        let step = grid_step(highest);
        let steps = highest.div_ceil(step).max(1);
        let y = |tenths: u64| BOTTOM - tenths * (BOTTOM - TOP) / (steps * step);
        let line = |Series { label, style, tenths }| Line { label, style, path: path(&tenths, y) };
        let words = texts.desk_overview();
        Self {
            title,
            lines: series.into_iter().map(line).collect(),
            levels: (0..=steps).map(|level| (y(level * step), texts.number(level * step / 10))).collect(),
            times: [
                (LEFT, words.two_minutes_ago()),
                (LEFT.midpoint(RIGHT), words.one_minute_ago()),
                (RIGHT, words.now()),
            ],
            marks: marks(events, now_s),
        }
    }
}

/// Returns the distance of the grid lines in tenths: 1, 2 or 5 times a power of ten, so that four steps reach `highest`.
fn grid_step(highest: u64) -> u64 {
    let steps = (1..18).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_u64.pow(power)));
    steps.into_iter().find(|step| highest <= 4 * step).unwrap_or(highest)
}

fn path(tenths: &[Option<u64>], y: impl Fn(u64) -> u64) -> String {
    let mut path = String::new();
    let mut is_drawing = false;
    for (x, value) in (LEFT..).step_by(2).zip(tenths) {
        // Writing to a string can't fail. A line of no length shows a single value as a dot.
        let _ = match value {
            Some(value) if is_drawing => write!(path, "L{x} {}", y(*value)),
            Some(value) => write!(path, "M{x} {}h0", y(*value)),
            None => Ok(()),
        };
        is_drawing = value.is_some();
    }
    path
}

fn marks(events: &[Event], now_s: u64) -> Vec<Mark> {
    let mut marks: Vec<Mark> = Vec::new();
    for event in events {
        let ago = now_s.saturating_sub(event.at_ms / 1000 + 1);
        let Some(number) = event.number.filter(|_| ago < HISTORY_S) else { continue };
        let x = RIGHT - 2 * ago;
        let label_x = marks.last().map_or(x, |later| x.min(later.label_x.saturating_sub(MARK_WIDTH)));
        marks.push(Mark { number, tone: tone(&event.kind), x, label_x });
    }
    marks.retain(|mark| mark.label_x >= MARK_WIDTH);
    marks
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::events::EventKind;

    #[test]
    fn the_axis_has_round_numbers_and_a_line_has_its_gaps() {
        let series = |tenths| Series { label: String::new(), style: "", tenths };
        let lines = [series(vec![Some(0), Some(1_250), None, Some(500)]), series(Vec::new())];
        let chart = Chart::new(text::ENGLISH, "", lines, &[], 0);
        assert_eq!(chart.levels, [(150, "0".into()), (110, "50".into()), (70, "100".into()), (30, "150".into())]);
        assert_eq!(chart.lines[0].path, "M42 150h0L44 50M48 110h0");
    }

    #[test]
    fn marks_of_one_moment_stand_side_by_side_and_old_ones_are_left_out() {
        let event =
            |number, at_ms| Event { number: Some(number), at_ms, replica: String::new(), kind: EventKind::Restart };
        let marks = marks(&[event(3, 490_500), event(2, 490_000), event(1, 379_000)], 500);
        let places: Vec<_> = marks.iter().map(|mark| (mark.number, mark.x, mark.label_x)).collect();
        assert_eq!(places, [(3, 262, 262), (2, 262, 245)]);
    }
}

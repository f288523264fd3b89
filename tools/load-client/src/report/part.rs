//! The parts that other reports use: the stylesheet, charts as HTML, dates, and the writing of files.

use super::chart::{self, Chart, Columns};
use super::date::Moment;
use crate::outcome::Outcome;
use askama::Template;

pub use super::chart::Bar;
pub use super::files::keep;

/// The stylesheet of reports, to be placed between `<style>` and `</style>`.
pub const STYLE: &str = include_str!("../../templates/report/style.css");

/// A chart as HTML.
#[derive(Template)]
#[template(path = "report/chart.html")]
struct ChartTemplate<'a> {
    chart: &'a Chart,
    id: &'a str,
}

fn render_chart(chart: &Chart, id: &str) -> String {
    // Rendering to a string can't fail.
    ChartTemplate { chart, id }.render().unwrap_or_default()
}

/// Returns the chart of answers and failures per second, with the run's faults as flags; nothing if the run has no
/// timeline.
///
/// `id` is the chart's id in its page.
pub fn rate(outcome: &Outcome, id: &str) -> Option<String> {
    Columns::from_outcome(outcome).map(|columns| render_chart(&chart::rate(outcome, &columns), id))
}

/// Returns the chart of time spans in a run of `seconds` seconds, with one lane for each name. `meanings` has the styles of
/// the bars from back to front, with their meanings.
///
/// `id` is the chart's id in its page.
pub fn lanes(title: &str, bars: &[Bar], meanings: &[(&'static str, &'static str)], seconds: f64, id: &str) -> String {
    render_chart(&chart::lanes(title, bars, meanings, seconds), id)
}

/// Formats Unix milliseconds as text, and as the `datetime` of `<time>`.
pub fn date(ms: u64) -> (String, String) {
    let Moment { shown, machine } = Moment::from_ms(ms);
    (shown, machine)
}

//! The report as a page: a single HTML file that loads no others, with the most important results at the top.

use super::audit::{self, Verdict};
use super::chart::{self, Chart, Columns};
use super::date::Moment;
use super::rows::{self, COLUMNS, Row};
use super::words;
use crate::outcome::{Finding, Load, Outcome, Series};
use askama::Template;

/// Maximum faults, findings, reasons and checks in the lists; the JSON file has all of them.
const MAX_LINES: usize = 50;
/// Maximum characters of an external text, such as an error message.
const MAX_CHARACTERS: usize = 200;

/// The data for the template, as text or numbers. The template escapes it.
#[derive(Template)]
#[template(path = "report.html")]
struct Page<'a> {
    scenario: String,
    target: String,
    began: Moment,
    load: String,
    seconds: String,
    seed: u64,
    verdict: Verdict,
    sentence: String,
    purchases: String,
    figures: Vec<Figure>,
    findings: Vec<Line>,
    histograms: Vec<Chart>,
    timelines: Vec<Chart>,
    /// Seconds in one point of a timeline.
    point: u32,
    columns: &'static [&'static str],
    rows: Vec<Row>,
    faults: Vec<Line>,
    failures: Vec<Line>,
    checks: Vec<Line>,
    /// Whether a list was truncated.
    cut: bool,
    json: &'a str,
}

/// A key figure.
struct Figure {
    name: &'static str,
    value: String,
    /// A second value for comparison.
    note: String,
    style: &'static str,
}

/// A line of a list: its heading, text and detail.
struct Line {
    head: String,
    says: String,
    detail: String,
    style: &'static str,
}

impl Line {
    fn new(head: String, says: &str, detail: &str) -> Self {
        Self { head, says: words::clip(says, MAX_CHARACTERS), detail: words::clip(detail, MAX_CHARACTERS), style: "" }
    }
}

/// Renders the page of `outcome`, with a link to the file `json`.
///
/// # Errors
/// None in practice: the page is written to a string.
pub(super) fn render(outcome: &Outcome, json: &str) -> Result<String, askama::Error> {
    let all = rows::together(outcome);
    let columns = Columns::from_outcome(outcome);
    let timelines = columns
        .iter()
        .flat_map(|columns| chart::latency(outcome, columns).into_iter().chain([chart::rate(outcome, columns)]));
    let reasons: usize = outcome.series.iter().map(|series| series.failures.len()).sum();
    let longest =
        [outcome.faults.len(), outcome.findings.len(), reasons, outcome.audit.checks.len(), outcome.series.len()];
    let page = Page {
        scenario: words::clip(&outcome.scenario, MAX_CHARACTERS),
        target: words::clip(&outcome.target, MAX_CHARACTERS),
        began: Moment::from_ms(outcome.began_ms),
        load: words::load(outcome.load),
        seconds: words::seconds(outcome.seconds),
        seed: outcome.seed,
        verdict: Verdict::from_audit(&outcome.audit),
        sentence: audit::sentence(&outcome.audit),
        purchases: audit::purchases(&outcome.audit),
        figures: figures(outcome, &all),
        findings: outcome.findings.iter().take(MAX_LINES).map(finding).collect(),
        histograms: chart::histograms(outcome),
        timelines: timelines.collect(),
        point: columns.as_ref().map_or(1, |columns| columns.seconds),
        columns: &COLUMNS,
        rows: table(outcome),
        faults: faults(outcome),
        failures: failures(outcome),
        checks: checks(outcome),
        cut: longest.into_iter().any(|long| long > MAX_LINES),
        json,
    };
    page.render()
}

/// Returns the key figures.
fn figures(outcome: &Outcome, all: &Series) -> Vec<Figure> {
    let total = all.answered.saturating_add(all.failed);
    let note = match outcome.load {
        Load::Rate(rate) => format!("of {} a second", words::counted(rate.into(), "arrival", "arrivals")),
        Load::Clients(_) => words::counted(all.answered, "answer", "answers"),
    };
    let failed = if all.failed == 0 { "none" } else { "failed" };
    vec![
        Figure { name: "answers a second", value: words::figure(all.per_second), note, style: "" },
        Figure {
            name: "median (p50)",
            value: rows::took(all, all.latency.p50),
            note: format!("p90 {}", rows::took(all, all.latency.p90)),
            style: "",
        },
        Figure {
            name: "p99",
            value: rows::took(all, all.latency.p99),
            note: format!("longest {}", rows::took(all, all.latency.max)),
            style: "",
        },
        Figure {
            name: "failed",
            value: words::whole(all.failed),
            note: format!("{} of {}", words::percent(all.failed, total), words::counted(total, "request", "requests")),
            style: failed,
        },
    ]
}

fn finding(finding: &Finding) -> Line {
    Line::new(words::times(finding.ratio), &finding.says, "")
}

/// Returns the rows of the table with shortened names. The total is included even if some rows are left out.
fn table(outcome: &Outcome) -> Vec<Row> {
    let mut rows = rows::rows(outcome);
    let total = rows.pop_if(|row| row.total);
    rows.truncate(MAX_LINES);
    rows.extend(total);
    for row in &mut rows {
        row.name = words::clip(&row.name, MAX_CHARACTERS);
    }
    rows
}

fn faults(outcome: &Outcome) -> Vec<Line> {
    let faults = outcome.faults.iter().take(MAX_LINES);
    faults.map(|fault| Line::new(words::seconds(fault.at), &fault.what, "")).collect()
}

fn failures(outcome: &Outcome) -> Vec<Line> {
    let reasons = outcome.series.iter().flat_map(|series| series.failures.iter().map(move |reason| (series, reason)));
    let lines = reasons.map(|(series, (reason, count))| Line::new(words::whole(*count), reason, &series.name));
    lines.take(MAX_LINES).collect()
}

fn checks(outcome: &Outcome) -> Vec<Line> {
    let checks = audit::ordered(&outcome.audit).into_iter().take(MAX_LINES);
    let lines = checks.map(|check| Line {
        style: if check.held { Verdict::Holds } else { Verdict::Broken }.style(),
        ..Line::new(audit::word(check).to_owned(), &check.says, &check.detail)
    });
    lines.collect()
}

#[cfg(test)]
mod tests;

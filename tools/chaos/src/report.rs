//! The report of a run: an HTML page and a JSON file, in the style of the load client's report.
//!
//! All content comes from an [`Outcome`].

use crate::error::{ChaosError, While as _};
use crate::fault::{Fault, Replica};
use crate::inject::{InjectedFault, Outcome as Became};
use crate::operator::Retirement;
use crate::outcome::Outcome;
use askama::Template;
use load_client::outcome::{Audit, Load, Outcome as Drawn};
use load_client::report::part::{self, Bar};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The meaning of the bars' styles, from the back to the front.
const MEANINGS: [(&str, &str); 3] =
    [("away", "not ready"), ("link", "link fault"), ("process", "fault of a process or its data")];
/// The lane of the payment provider.
const PROVIDER_LANE: &str = "payment provider";

/// Number of bars that can be told apart across the chart's width.
const MAX_BARS_ACROSS: f64 = 1_000.0;
/// Suffix for the text of a bar that stands for several.
const MORE_SUFFIX: &str = ", and more";
/// Maximum faults in the table. A longer run lists only those that failed or went unnoticed.
const MAX_ROWS: usize = 2_000;

#[derive(Template)]
#[template(path = "chaos.html")]
struct Page<'a> {
    outcome: &'a Outcome,
    look: &'static str,
    /// The beginning, as text and in machine-readable form.
    began: (String, String),
    lasted: String,
    minutes: String,
    sentence: String,
    promise: String,
    figures: Vec<Figure>,
    charts: Vec<String>,
    deeds: Vec<Row>,
}

struct Figure {
    name: &'static str,
    value: String,
    note: String,
}

struct Row {
    from: String,
    to: String,
    fault: String,
    result: String,
    style: &'static str,
}

/// Writes `chaos.html` and `chaos.json` to `directory`. Returns the path of the page.
///
/// # Errors
/// A file can't be written.
pub(crate) fn write(directory: &Path, outcome: &Outcome) -> Result<PathBuf, ChaosError> {
    let page = render(outcome).during("rendering the report")?;
    part::keep(directory, "chaos", outcome, &page).map(|written| written.page).during("writing the report")
}

fn render(outcome: &Outcome) -> Result<String, askama::Error> {
    let page = Page {
        outcome,
        look: part::STYLE,
        began: part::date(outcome.began_ms),
        lasted: seconds(outcome.seconds),
        minutes: format!("{:.3}", outcome.planned_s / 60.0).trim_end_matches('0').trim_end_matches('.').to_owned(),
        sentence: sentence(outcome),
        promise: promise(outcome),
        figures: figures(outcome),
        charts: charts(outcome),
        deeds: rows(outcome),
    };
    page.render()
}

/// Returns the faults and the operator's retirements, in order of time.
fn rows(outcome: &Outcome) -> Vec<Row> {
    let is_long = outcome.deeds.len() > MAX_ROWS;
    let is_listed = |deed: &&InjectedFault| !is_long || matches!(deed.result, Became::Failed(_) | Became::Unnoticed(_));
    let done = outcome.deeds.iter().filter(is_listed).map(|deed| (deed.spell.from_ms, row(deed)));
    let retired = outcome.retirements.iter().map(|retirement| (retirement.from_ms, retirement_row(retirement)));
    let mut rows: Vec<(u64, Row)> = done.chain(retired).collect();
    rows.sort_by_key(|(from_ms, _)| *from_ms);
    rows.into_iter().map(|(_, row)| row).collect()
}

fn sentence(outcome: &Outcome) -> String {
    let broken = outcome.verdict.checks.iter().filter(|check| !check.held).count();
    match broken {
        0 => format!("All promises held under {} faults.", outcome.deeds.len()),
        1 => "One promise was broken.".to_owned(),
        many => format!("{many} promises were broken."),
    }
}

fn promise(Outcome { tally, lists, payments, .. }: &Outcome) -> String {
    format!(
        "{} requests of customers and the operator: {} purchases, {} lookups, {} deliveries; {} refused, {} temporary \
         errors, {} without an answer. {} requests about lists: {} writes, {} reads; {} refused, {} without a definite \
         answer. {payments}.",
        tally.requests,
        tally.bought,
        tally.looked_up,
        tally.delivered,
        tally.refused,
        tally.not_now,
        tally.silent,
        lists.requests,
        lists.stored,
        lists.shown,
        lists.refused,
        lists.unknown
    )
}

fn figures(outcome: &Outcome) -> Vec<Figure> {
    let Outcome { tally, payments, agreement, .. } = outcome;
    let silent = outcome.timeline.iter().filter(|second| second.answered == 0).count();
    #[expect(clippy::cast_precision_loss, reason = "far below 2^52")]
    let rate = tally.bought as f64 / outcome.seconds.max(1.0);
    let agreed = agreement.agreed_ms.map(|agreed| agreed.saturating_sub(agreement.repaired_ms));
    vec![
        Figure { name: "purchases a second", value: format!("{rate:.0}"), note: format!("{} in all", tally.bought) },
        Figure { name: "failed", value: tally.failed().to_string(), note: format!("of {} requests", tally.requests) },
        Figure {
            name: "seconds without a purchase",
            value: silent.to_string(),
            note: format!("of {}", outcome.timeline.len()),
        },
        Figure {
            name: "online orders",
            value: payments.orders.to_string(),
            note: format!("{} paid, {} lapsed, {} refunded", payments.paid, payments.lapsed, payments.refunded),
        },
        Figure {
            name: "replicas equal after",
            value: agreed.map_or("never".to_owned(), |ms| format!("{ms} ms")),
            note: "from the end of the last fault".to_owned(),
        },
    ]
}

fn charts(outcome: &Outcome) -> Vec<String> {
    let drawn = Drawn {
        scenario: "chaos".to_owned(),
        target: String::new(),
        load: Load::Clients(crate::customer::CUSTOMERS),
        seed: outcome.seed,
        began_ms: outcome.began_ms,
        seconds: outcome.seconds,
        series: Vec::new(),
        timeline: outcome.timeline.clone(),
        faults: Vec::new(),
        findings: Vec::new(),
        audit: Audit::default(),
    };
    let bars = merged_bars(bars(outcome), outcome.seconds);
    let lanes = (!bars.is_empty()).then(|| {
        part::lanes("Faults, and replicas that were not ready", &bars, &MEANINGS, outcome.seconds.max(1.0), "lanes")
    });
    part::rate(&drawn, "rate").into_iter().chain(lanes).collect()
}

/// Returns the bars of replicas in their order, then those of the provider, then those of links in the order of their first fault.
fn bars(outcome: &Outcome) -> Vec<Bar> {
    let mut bars = Vec::new();
    for replica in Replica::ALL {
        let away = outcome.absences.iter().filter(|absence| absence.replica == replica);
        bars.extend(away.map(|absence| {
            let (from, to) = (to_seconds(absence.from_ms), to_seconds(absence.to_ms));
            Bar { lane: replica.to_string(), style: "away", from, to, says: format!("{replica} is not ready") }
        }));
        let done = outcome.deeds.iter().filter(|deed| deed.spell.fault.replica() == Some(replica));
        bars.extend(done.filter(|deed| !is_skipped(deed)).map(|deed| {
            let (from, to) = (to_seconds(deed.spell.from_ms), to_seconds(deed.spell.to_ms));
            Bar { lane: replica.to_string(), style: "process", from, to, says: deed.spell.fault.to_string() }
        }));
    }
    for deed in outcome.deeds.iter().filter(|deed| matches!(deed.spell.fault, Fault::Provider(_))) {
        let (from, to) = (to_seconds(deed.spell.from_ms), to_seconds(deed.spell.to_ms));
        bars.push(Bar {
            lane: PROVIDER_LANE.to_owned(),
            style: "process",
            from,
            to,
            says: deed.spell.fault.to_string(),
        });
    }
    for deed in &outcome.deeds {
        if let Fault::Links { links, trouble } = &deed.spell.fault {
            let (from, to) = (to_seconds(deed.spell.from_ms), to_seconds(deed.spell.to_ms));
            let bar = |says: String, lane: String| Bar { lane, style: "link", from, to, says };
            bars.extend(links.iter().map(|link| bar(format!("{link}: {trouble}"), link.to_string())));
        }
    }
    bars
}

/// Merges bars of one kind that are too close to be told apart, which limits the size of a long run's page.
fn merged_bars(bars: Vec<Bar>, seconds: f64) -> Vec<Bar> {
    let mut last: BTreeMap<(String, &'static str), usize> = BTreeMap::new();
    let mut merged_bars: Vec<Bar> = Vec::new();
    for bar in bars {
        let kind = (bar.lane.clone(), bar.style);
        match last.get(&kind).and_then(|index| merged_bars.get_mut(*index)) {
            Some(before) if bar.from - before.to < seconds / MAX_BARS_ACROSS => {
                before.to = before.to.max(bar.to);
                if !before.says.ends_with(MORE_SUFFIX) {
                    before.says.push_str(MORE_SUFFIX);
                }
            }
            _ => {
                last.insert(kind, merged_bars.len());
                merged_bars.push(bar);
            }
        }
    }
    merged_bars
}

fn is_skipped(deed: &InjectedFault) -> bool {
    matches!(deed.result, Became::Skipped(_))
}

fn row(deed: &InjectedFault) -> Row {
    let (result, style) = match &deed.result {
        Became::Done => (String::new(), ""),
        Became::Skipped(reason) => (format!("skipped: {reason}"), "skipped"),
        Became::Failed(reason) => (format!("failed: {reason}"), "skipped"),
        Became::Noticed(words) => (words.clone(), "holds"),
        Became::Unnoticed(words) => (words.clone(), "broken"),
    };
    let (from, to) = (seconds(to_seconds(deed.spell.from_ms)), seconds(to_seconds(deed.spell.to_ms)));
    Row { from, to, fault: deed.spell.fault.to_string(), result, style }
}

fn retirement_row(retirement: &Retirement) -> Row {
    let names: Vec<&str> = retirement.replicas.iter().map(|replica| replica.as_str()).collect();
    let (from, to) = (seconds(to_seconds(retirement.from_ms)), seconds(to_seconds(retirement.to_ms)));
    let style = if retirement.done { "" } else { "skipped" };
    let fault = format!("operator: catalog retire {}", names.join(" "));
    Row { from, to, fault, result: retirement.says.clone(), style }
}

fn seconds(seconds: f64) -> String {
    format!("{seconds:.1} s")
}

/// Converts milliseconds to seconds.
#[expect(clippy::cast_precision_loss, reason = "a run is far shorter than 2^52 milliseconds")]
fn to_seconds(ms: u64) -> f64 {
    ms as f64 / 1000.0
}

#[cfg(test)]
mod tests;

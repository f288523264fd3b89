//! Finds the lines of one request in the logs of all replicas. Pure.
//!
//! Most of them have the request's id. A peer that receives a purchase as a journal entry doesn't know that id, so its line is found by
//! the number of the entry: see [`serve::purchase_log`].

use super::line::{LogLine, parse_step};
use serde::Deserialize;

/// The fields that connect lines.
#[derive(Deserialize)]
struct Links {
    request_id: Option<String>,
    journal: Option<String>,
    entry: Option<u64>,
    first: Option<u64>,
    last: Option<u64>,
}

/// Returns the lines of a log that contain `text`, which spares parsing all others.
fn lines_with<'a>(log: &'a str, text: &'a str) -> impl Iterator<Item = (Links, &'a str)> {
    log.lines()
        .filter(move |line| line.contains(text))
        .filter_map(|line| Some((serde_json::from_str(line).ok()?, line)))
}

/// Returns the lines of a request in the order of time. `logs` has the name of each replica with the text of its log.
pub(super) fn follow(request_id: &str, logs: &[(String, String)]) -> Vec<LogLine> {
    let mut lines = Vec::new();
    let mut commits = Vec::new();
    for (name, log) in logs {
        for (links, text) in
            lines_with(log, request_id).filter(|(links, _)| links.request_id.as_deref() == Some(request_id))
        {
            // Entries that a replica has pulled for this request are found below, if they are about it.
            let Some(line) = parse_step(name, text).filter(|_| links.first.is_none()) else { continue };
            commits.extend(links.journal.zip(links.entry).map(|(journal, entry)| (journal, entry, line.time)));
            lines.push((line.time, line));
        }
    }
    for (journal, entry, committed) in commits {
        let has_entry =
            |links: &Links| links.first.zip(links.last).is_some_and(|(first, last)| (first..=last).contains(&entry));
        for (name, log) in logs {
            let line = lines_with(log, &journal)
                .find(|(links, _)| has_entry(links))
                .and_then(|(_, text)| parse_step(name, text));
            // A peer may be quicker to log the entry than its writer.
            lines.extend(line.map(|line| (line.time.max(committed), line)));
        }
    }
    lines.sort_by_key(|(time, _)| *time);
    lines.into_iter().map(|(_, line)| line).collect()
}

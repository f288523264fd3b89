//! Turns the JSON lines of a log into lines for people. Pure.

use domain::calendar::Timestamp;
use serde::Deserialize;
use serde_json::{Map, Value};
use std::fmt::{self, Write as _};
use std::time::Duration;

pub(super) struct LogLine {
    /// Since 1970.
    pub(super) time: Duration,
    text: String,
}

/// A line as replicas and supervisors write it.
#[derive(Deserialize)]
struct JsonLine {
    timestamp: String,
    level: String,
    message: String,
    #[serde(flatten)]
    fields: Map<String, Value>,
}

/// Reads the end of the log `name`, which was last written at `modified`.
///
/// Plain text, such as the error with which a replica exits, has no time. It gets that of the next line, because the supervisor
/// reports the exit at once, whereas the line before may be days old.
pub(super) fn read_lines(name: &str, log: &str, modified: Duration) -> Vec<LogLine> {
    let parsed: Vec<_> = log.lines().map(|line| parse(name, line).ok_or(line)).collect();
    // The time of a file is less exact than the times in it.
    let mut next_time = parsed.iter().flatten().map(|line| line.time).fold(modified, Duration::max);
    let mut lines = Vec::new();
    for line in parsed.into_iter().rev() {
        let line = line.unwrap_or_else(|text| LogLine { time: next_time, text: format!("{name:<15} {text}") });
        next_time = line.time;
        lines.push(line);
    }
    lines.reverse();
    lines
}

fn parse(name: &str, line: &str) -> Option<LogLine> {
    describe(name, serde_json::from_str(line).ok()?)
}

/// Reads one of the lines of a request, which need not repeat its id. The first digits of a journal's id tell it from the others.
pub(super) fn parse_step(name: &str, line: &str) -> Option<LogLine> {
    let mut line: JsonLine = serde_json::from_str(line).ok()?;
    line.fields.remove("request_id");
    if let Some(Value::String(journal)) = line.fields.get_mut("journal") {
        *journal = journal.chars().take(8).collect();
    }
    describe(name, line)
}

fn describe(name: &str, JsonLine { timestamp, level, message, mut fields }: JsonLine) -> Option<LogLine> {
    let time = timestamp.parse::<Timestamp>().ok()?.as_duration().try_into().ok()?;
    fields.retain(|key, value| key != "target" && !(key == "replica" && value == name));
    let is_word = |text: &&str| !text.is_empty() && !text.contains([' ', '"']);
    let mut text = format!("{name:<9} {level:<5} {message}");
    for (key, value) in &fields {
        match value.as_str().filter(is_word) {
            Some(word) => write!(text, " {key}={word}").ok()?,
            None => write!(text, " {key}={value}").ok()?,
        }
    }
    Some(LogLine { time, text })
}

impl fmt::Display for LogLine {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = Timestamp::UNIX_EPOCH.checked_add(self.time).unwrap_or_default();
        write!(to, "{} ", time.strftime("%F %T%.3fZ"))?;
        // A log can quote what a visitor typed, which must neither control the terminal nor begin a line.
        self.text.chars().try_for_each(|letter| {
            if letter.is_control() { write!(to, "{}", letter.escape_default()) } else { to.write_char(letter) }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn json_and_plain_text_become_readable_lines() {
        let log = r#"{"replica":"cartA","timestamp":"2027-01-01T09:00:00.123456Z","level":"WARN","message":"a peer is down","ms":3,"peer":"cartB","why":"no response","target":"serve"}
cart: the disk is full
{"timestamp":"2027-01-02T10:00:00.000Z","level":"ERROR","message":"one\ntwo\u001b[2J"}
the end"#;
        let lines: Vec<String> = read_lines("cartA", log, Duration::ZERO).iter().map(ToString::to_string).collect();
        let expected = [
            r#"2027-01-01 09:00:00.123Z cartA     WARN  a peer is down ms=3 peer=cartB why="no response""#,
            r"2027-01-02 10:00:00.000Z cartA           cart: the disk is full",
            r"2027-01-02 10:00:00.000Z cartA     ERROR one\ntwo\u{1b}[2J",
            r"2027-01-02 10:00:00.000Z cartA           the end",
        ];
        assert_eq!(lines, expected);
    }
}

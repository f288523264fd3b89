//! The progress output of a run: one changing line on a terminal, plain lines elsewhere.

use crate::drive::RunContext;
use crate::outcome::Second;
use anstream::eprintln;
use indicatif::{ProgressBar, ProgressStyle};
use std::io::IsTerminal;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Minimum time between two plain lines.
const PLAIN_INTERVAL: Duration = Duration::from_secs(5);

/// Whether a run prints its progress. It uses stderr, because the report is printed to stdout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Silent,
    /// One line every second.
    Shown,
}

impl Progress {
    /// Prints a message.
    pub(crate) fn says(self, doing: &str) {
        if self == Self::Shown {
            eprintln!("{doing}");
        }
    }

    /// Prints the progress until the run is over.
    pub(crate) async fn follow(self, run_context: &Arc<RunContext>) {
        if self == Self::Silent {
            return;
        }
        let terminal = std::io::stderr().is_terminal();
        let span = run_context.ends.saturating_duration_since(run_context.starts);
        let bar = if terminal { bar(span) } else { ProgressBar::hidden() };
        let mut last_printed = Instant::now();
        if run_context.starts > Instant::now() {
            bar.set_message("warming up");
            run_context.until(run_context.starts).await;
        }
        for at in 0_u32.. {
            // Waits slightly longer than a second, so that the last answers are recorded.
            let next = run_context.starts + Duration::from_secs(u64::from(at) + 1) + Duration::from_millis(20);
            if run_context.is_over() || next > run_context.ends + Duration::from_secs(1) {
                break;
            }
            run_context.until(next).await;
            let line = line(run_context.recorder().of_second(at));
            bar.set_position(u64::from(at) + 1);
            if !terminal && (at == 0 || last_printed.elapsed() >= PLAIN_INTERVAL) {
                last_printed = Instant::now();
                eprintln!("{:>4} s  {line}", at + 1);
            }
            bar.set_message(line);
        }
        bar.finish_and_clear();
    }
}

fn bar(span: Duration) -> ProgressBar {
    let style = ProgressStyle::with_template("{pos:>4}/{len} s {bar:20} {msg}");
    ProgressBar::new(span.as_secs()).with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
}

/// Formats the results of one second.
fn line(second: Second) -> String {
    use crate::report::words::{duration, whole};
    let failed = if second.failed > 0 { format!("  {} FAILED", whole(second.failed)) } else { String::new() };
    format!("{:>8}/s  p50 {:>8}  p99 {:>8}{failed}", whole(second.answered), duration(second.p50), duration(second.p99))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_second_is_one_line_that_names_failures_only_when_there_are_some() {
        let second = Second { at: 1, answered: 12_345, failed: 0, p50: 800, p99: 2_500, max: 9_000 };
        assert_eq!(line(second), "  12,345/s  p50   800 µs  p99  2.50 ms");
        assert!(line(Second { failed: 3, ..second }).ends_with("  3 FAILED"));
    }
}

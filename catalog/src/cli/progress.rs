//! Shows the progress of a command: a bar on a terminal, otherwise a line from time to time.

use anstream::eprintln;
use indicatif::{ProgressBar, ProgressStyle};
use std::io::{IsTerminal as _, stderr};
use std::time::{Duration, Instant};

/// Time before the first line, and the first interval between lines, without a terminal.
const PACE: Duration = Duration::from_secs(2);

pub(crate) struct Progress {
    what: &'static str,
    unit: &'static str,
    /// `None` without a terminal.
    bar: Option<ProgressBar>,
    length: u64,
    done: u64,
    printed_at: Instant,
    pace: Duration,
}

impl Progress {
    /// Starts the display for a task of `length` units.
    pub(crate) fn new(what: &'static str, unit: &'static str, length: u64) -> Self {
        let bar = stderr().is_terminal().then(|| {
            let template = format!("{{msg}} [{{bar:30}}] {{pos}}/{{len}} {unit}  {{per_sec}}  {{eta}} left");
            let style = ProgressStyle::with_template(&template);
            ProgressBar::new(length)
                .with_message(what)
                .with_style(style.unwrap_or_else(|_| ProgressStyle::default_bar()))
        });
        Self { what, unit, bar, length, done: 0, printed_at: Instant::now(), pace: PACE }
    }

    /// Sets the number of finished units.
    pub(crate) fn set(&mut self, done: u64) {
        self.done = done;
        match &self.bar {
            Some(bar) => bar.set_position(done),
            None if self.printed_at.elapsed() >= self.pace => {
                eprintln!("{}: {done} of {} {}", self.what, self.length, self.unit);
                self.printed_at = Instant::now();
                // Double the interval, so that a long task does not fill the log.
                self.pace = (self.pace * 2).min(Duration::from_mins(1));
            }
            None => (),
        }
    }

    /// Like [`Self::set`], for work that asks whether to go on. It does: Ctrl-C ends a command.
    pub(crate) fn report(&mut self, done: u64) -> bool {
        self.set(done);
        true
    }

    /// Adds finished units.
    pub(crate) fn add(&mut self, more: u64) {
        self.set(self.done + more);
    }

    /// Ends the display and removes the bar.
    pub(crate) fn done(&self) {
        if let Some(bar) = &self.bar {
            bar.finish_and_clear();
        }
    }
}

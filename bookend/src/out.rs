//! Lines for the terminal. A closed terminal or pipe must not end a command that runs a shop.

use std::fmt::Display;
use std::io::{self, Write as _};

/// Prints a line.
pub(crate) fn say(line: impl Display) {
    drop(writeln!(io::stdout(), "{line}"));
}

/// Prints a line about one replica.
pub(crate) fn say_of(replica: impl Display, line: impl Display) {
    say(format_args!("{:<10} {line}", replica.to_string()));
}

/// Prints a warning.
pub(crate) fn warn(line: impl Display) {
    drop(writeln!(io::stderr(), "{line}"));
}

/// Reads a line from standard input, and returns whether it says yes.
pub(crate) fn reads_yes() -> bool {
    io::stdin().lines().next().and_then(Result::ok).is_some_and(|line| line.trim().eq_ignore_ascii_case("yes"))
}

//! Runs the commands of `docs/design/how-it-works.md` in a sandbox, and compares their output with the page.

use std::fs;
use std::process::Command;
use tests::{programs, repository};

/// Precedes the output of each command.
const SEPARATOR: &str = "--- next command ---\n";

/// Returns the commands of the page's `console` blocks, each with its output.
fn steps(page: &str) -> Vec<(&str, String)> {
    let blocks = page.split("```console\n").skip(1).filter_map(|rest| rest.split("```").next());
    let mut steps: Vec<(&str, String)> = Vec::new();
    for line in blocks.flat_map(str::lines) {
        match line.strip_prefix("$ ") {
            Some(command) => steps.push((command, String::new())),
            None => steps.last_mut().expect("a block starts with a command").1.extend([line, "\n"]),
        }
    }
    steps
}

/// Whether a line is the expected one, in which `…` stands for any text.
fn line_matches(expected: &str, line: &str) -> bool {
    match expected.split_once('…') {
        None => expected == line,
        Some((start, expected)) => line.strip_prefix(start).is_some_and(|rest| {
            (1..=rest.len()).any(|at| rest.get(at..).is_some_and(|rest| line_matches(expected, rest)))
        }),
    }
}

#[test]
fn the_commands_print_what_the_page_shows_with_curl() {
    let page = fs::read_to_string(repository().join("docs/design/how-it-works.md")).expect("it is in the repository");
    let steps = steps(&page);
    let script: Vec<_> = steps.iter().map(|(command, _)| format!("printf %s '{SEPARATOR}'\n{command}\n")).collect();
    let mut sandbox = Command::new(repository().join("runme.sh"));
    sandbox.args(["sandbox", "--", "bash", "-c", &script.concat()]).current_dir(repository());
    // The page opens its shop with this log level.
    let level = page.split_once("\nRUST_LOG=").and_then(|(_, rest)| rest.split(' ').next()).expect("a log level");
    sandbox.env("RUST_LOG", level);
    let output = sandbox.env("BIN_DIR", programs()).env("NO_PROXY", "*").output().expect("runme.sh can be run");
    let (stdout, stderr) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));

    // The sandbox itself writes before the first command, and after the last one.
    let commands_output = stdout.rsplit_once("frontend   stopped\n").map_or("", |(before, _)| before);
    let outputs: Vec<_> = commands_output.split(SEPARATOR).skip(1).collect();
    assert!(steps.len() > 15 && outputs.len() == steps.len(), "{stdout}{stderr}");
    for ((command, expected), output) in steps.iter().zip(outputs) {
        let is_same = expected.lines().count() == output.lines().count()
            && expected.lines().zip(output.lines()).all(|(expected, line)| line_matches(expected.trim(), line.trim()));
        assert!(is_same, "$ {command}\n{output}\nThe page has:\n{expected}\n{stderr}");
    }
}

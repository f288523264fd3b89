//! Writes the files of a report. Each appears completely or not at all.

use super::page;
use crate::outcome::Outcome;
use serde::Serialize;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// The paths of a written report.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Written {
    /// The outcome as JSON.
    pub json: PathBuf,
    /// The page: a single HTML file that loads no others.
    pub page: PathBuf,
}

/// Writes the outcome to `<scenario>.json` and its page to `<scenario>.html`. Creates `directory` if necessary, and
/// replaces older files.
///
/// # Errors
/// The directory can't be created, or a file can't be written. The error names the path, and the older file is unchanged.
pub fn write(directory: &Path, outcome: &Outcome) -> io::Result<Written> {
    let stem = stem(&outcome.scenario);
    let page = page::render(outcome, &format!("{stem}.json")).map_err(io::Error::other)?;
    keep(directory, &stem, outcome, &page)
}

/// Writes `figures` to `<stem>.json` and `page` to `<stem>.html`. Creates `directory` if necessary, and replaces older
/// files.
///
/// # Errors
/// The same as for [`write()`].
pub fn keep(directory: &Path, stem: &str, figures: &impl Serialize, page: &str) -> io::Result<Written> {
    fs::create_dir_all(directory).map_err(|error| with_path(directory, &error))?;
    let written =
        Written { json: directory.join(format!("{stem}.json")), page: directory.join(format!("{stem}.html")) };
    let mut json = serde_json::to_string_pretty(figures)?;
    json.push('\n');
    replace(&written.json, json.as_bytes())?;
    replace(&written.page, page.as_bytes())?;
    Ok(written)
}

/// Converts a scenario to a file name that can't lead out of the directory and is no hidden file.
fn stem(scenario: &str) -> String {
    let plain: String = scenario
        .chars()
        .take(100)
        .map(|letter| if letter.is_ascii_alphanumeric() || letter == '_' { letter } else { '-' })
        .collect();
    if plain.is_empty() { "run".to_owned() } else { plain }
}

fn replace(path: &Path, content: &[u8]) -> io::Result<()> {
    config::replace_file(path, content, 0o666).map_err(|error| with_path(path, &error))
}

/// Adds the path to an error.
fn with_path(path: &Path, error: &io::Error) -> io::Error {
    let says = format!("cannot write the report to {}: {error}; choose a writable directory", path.display());
    io::Error::new(error.kind(), says)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::testing::{Scratch, failover};

    #[test]
    fn the_json_file_is_the_outcome_again() {
        let scratch = Scratch::new();
        let written = write(&scratch.path().join("not/there/yet"), &failover()).expect("a directory to write to");
        let json = fs::read(&written.json).expect("the file was written");
        assert_eq!(serde_json::from_slice::<Outcome>(&json).expect("JSON"), failover());
        let page = fs::read_to_string(&written.page).expect("the file was written");
        assert!(page.starts_with("<!doctype html>") && page.trim_end().ends_with("</html>"));
    }

    #[test]
    fn a_second_run_replaces_the_first_and_leaves_nothing_beside_it() {
        let scratch = Scratch::new();
        let mut outcome = failover();
        write(scratch.path(), &outcome).expect("the first report");
        outcome.seed = 99;
        let written = write(scratch.path(), &outcome).expect("the second report");
        let json = fs::read(&written.json).expect("the file was written");
        assert_eq!(serde_json::from_slice::<Outcome>(&json).expect("JSON").seed, 99);
        assert_eq!(fs::read_dir(scratch.path()).expect("the directory").count(), 2);
    }

    #[test]
    fn a_scenario_cannot_lead_out_of_the_directory() {
        let scratch = Scratch::new();
        for (scenario, name) in [("../../etc/x", "------etc-x.json"), ("", "run.json"), ("cache_1", "cache_1.json")] {
            let written = write(scratch.path(), &Outcome { scenario: scenario.to_owned(), ..failover() });
            assert_eq!(written.expect("a report").json, scratch.path().join(name));
        }
    }

    #[test]
    fn a_directory_that_cannot_be_made_is_named_in_the_error() {
        let scratch = Scratch::new();
        let file = scratch.path().join("file");
        fs::write(&file, "in the way").expect("a file in the scratch directory");
        let error = write(&file, &failover()).expect_err("a file is no directory");
        assert!(error.to_string().contains(&file.display().to_string()), "{error}");
    }
}

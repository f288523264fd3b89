//! Checks that rewording a shared message does not silently change the classic API.

use crate::crates;
use crate::source::sources;
use public_api::classic::wording::PHRASES;
use std::path::Path;
use tests::repository;

/// Parts of the paths of files that may repeat a phrase, but are not where a classic message gets it from.
const IGNORED_PATHS: [&str; 6] = ["classic/wording.rs", "openapi", "desk-api/", "frontend/text/", "tests", "tools/"];

fn is_ignored(path: &Path) -> bool {
    let path = path.strip_prefix(repository()).expect("in the repository").to_string_lossy();
    IGNORED_PATHS.iter().any(|part| path.contains(*part))
}

/// Removes the unit tests, and joins strings that continue on the next line.
fn product_code(code: &str) -> String {
    let code = code.split("mod tests {").next().unwrap_or_default();
    code.split("\\\n").map(str::trim_start).collect()
}

#[test]
fn every_phrase_that_the_classic_api_replaces_is_still_in_use() {
    let files = crates().into_values().flat_map(|member| sources(&member.directory));
    let code: String = files.filter(|(path, _)| !is_ignored(path)).map(|(_, code)| product_code(&code)).collect();
    let missing: Vec<_> = PHRASES.iter().filter(|(current, _)| !code.contains(*current)).collect();
    assert!(missing.is_empty(), "update these rows in crates/public-api/src/classic/wording.rs: {missing:#?}");
}

//! Checks what the shortcuts of the test build rely on: `.ci/rustc`, the profiles in `Cargo.toml`, and `tools/scripts/test.sh`.

use super::{cargo, crates, sources};
use std::collections::BTreeSet;
use std::fs;
use tests::repository;

/// Returns the sources of all crates that meet a condition.
fn sources_where(condition: impl Fn(&str) -> bool) -> Vec<String> {
    let all = crates().into_values().flat_map(|member| sources(&member.directory));
    let paths = all.filter(|(_, text)| condition(text)).map(|(path, _)| path);
    paths.map(|path| path.strip_prefix(repository()).expect("in the repository").display().to_string()).collect()
}

/// Returns the packages that Cargo compiles for this selection, each with its features.
fn packages_with_features(selection: &str) -> BTreeSet<String> {
    let tree = cargo(&format!("tree --locked --prefix=none --format={{p}}|{{f}} {selection}"));
    tree.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

/// A package whose features differ is compiled again, and so is everything that depends on it.
#[test]
#[ignore = "may download packages"]
fn tests_and_tools_change_no_feature_of_the_shop() {
    let shop = packages_with_features("--package=bookend --edges=no-dev");
    assert!(shop.iter().any(|package| package.starts_with("tantivy ")), "{shop:#?}");
    let all = packages_with_features("--workspace --edges=normal,build,dev");
    let changed: Vec<_> = shop.difference(&all).collect();
    assert!(changed.is_empty(), "`cargo tree --workspace -e features -i NAME` shows who changes these: {changed:#?}");
}

/// Clippy sees a crate only together with its unit tests, and allows wildcard imports there.
#[test]
fn no_code_escapes_the_lints() {
    assert_eq!(sources_where(|text| text.contains("not(test)")), [""; 0], "this code would not be linted");
    let is_wildcard =
        |line: &str| line.ends_with("::*;") && !line.ends_with("prelude::*;") && !line.ends_with(" super::*;");
    assert_eq!(sources_where(|text| text.lines().any(is_wildcard)), [""; 0], "import each name");
}

/// The slow suite runs the test programs that have `test = false`. Nothing would run the unit tests of such a library or program.
#[test]
fn all_unit_tests_are_in_a_suite() {
    for (name, member) in crates() {
        let manifest = fs::read_to_string(member.directory.join("Cargo.toml")).expect("a manifest can be read");
        let mut sections = manifest.split("\n[").filter(|section| !section.starts_with("[test]]"));
        assert!(!sections.any(|section| section.contains("\ntest = false")), "{name}: use #[ignore] instead");
    }
}

#[test]
fn no_debug_assertion_is_switched_off() {
    let mut files = sources_where(|text| ["debug_assert!", "debug_assert_"].iter().any(|name| text.contains(name)));
    files.retain(|path| !path.starts_with("crates/stock/"));
    assert_eq!(files, [""; 0], "use assert!, or set debug-assertions for the crate in Cargo.toml and name it here");
}

/// No suite runs the examples in comments: looking for them takes Cargo longer than most test programs run.
#[test]
fn comments_have_no_untested_examples() {
    let has_example = |text: &str| {
        let fences =
            text.lines().map(str::trim).filter(|line| line.starts_with("/// ```") || line.starts_with("//! ```"));
        fences.step_by(2).any(|opening| !opening.ends_with("```text"))
    };
    assert_eq!(sources_where(has_example), [""; 0], "write the example as a test, or mark the block as text");
}

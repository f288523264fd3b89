//! Checks that the tests share the build of the shop, and that every test is in a suite.

use super::{cargo, crates};
use std::collections::BTreeSet;
use std::fs;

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

/// The slow suite runs the test programs that have `test = false`. Nothing would run the unit tests of such a library or program.
#[test]
fn all_unit_tests_are_in_a_suite() {
    for (name, member) in crates() {
        let manifest = fs::read_to_string(member.directory.join("Cargo.toml")).expect("a manifest can be read");
        let mut sections = manifest.split("\n[").filter(|section| !section.starts_with("[test]]"));
        assert!(!sections.any(|section| section.contains("\ntest = false")), "{name}: use #[ignore] instead");
    }
}

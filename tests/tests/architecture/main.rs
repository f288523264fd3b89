//! Checks the dependencies between the crates, and what pure crates may not use. Reads the manifests with cargo.

mod build;
mod docs;
mod layers;

use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use tests::repository;

const TIERS: [&str; 4] = ["catalog", "order", "cart", "frontend"];
const PURE: [&str; 10] =
    ["crdt", "domain", "journal", "order-rules", "placement", "pricing", "public-api", "quorum", "stock", "wire"];

/// A crate of this workspace: its directory and its dependencies, without those for tests only.
struct Crate {
    directory: PathBuf,
    needs: BTreeSet<String>,
}

/// Runs cargo in the repository, and returns its output. No argument may contain a space.
fn cargo(arguments: &str) -> String {
    let mut command = Command::new(std::env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
    let output = command.args(arguments.split(' ')).current_dir(repository()).output().expect("cargo can be run");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("cargo writes UTF-8")
}

fn crates() -> BTreeMap<String, Crate> {
    let metadata = cargo("metadata --no-deps --format-version 1 --offline");
    let metadata: Value = serde_json::from_str(&metadata).expect("cargo writes JSON");
    let packages = metadata["packages"].as_array().expect("a list of packages");
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    packages
        .iter()
        .map(|package| {
            let needs = package["dependencies"].as_array().expect("a list");
            let needs = needs.iter().filter(|need| need["kind"] != "dev").map(|need| text(&need["name"])).collect();
            let manifest = PathBuf::from(text(&package["manifest_path"]));
            let directory = manifest.parent().expect("a manifest is in a directory").to_owned();
            (text(&package["name"]), Crate { directory, needs })
        })
        .collect()
}

/// Returns the path and the text of each Rust file in a directory and below it.
fn sources(directory: &Path) -> Vec<(PathBuf, String)> {
    let mut found = Vec::new();
    for entry in fs::read_dir(directory).expect("the directory can be read") {
        let path = entry.expect("an entry").path();
        if path.is_dir() {
            found.extend(sources(&path));
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            let text = fs::read_to_string(&path).expect("a source can be read");
            found.push((path, text));
        }
    }
    found
}

/// Leaves out the comments, which may name what the code must not use.
fn code_lines(source: &str) -> impl Iterator<Item = &str> {
    source.lines().filter(|line| !line.trim_start().starts_with("//"))
}

#[test]
fn no_crate_but_the_program_depends_on_a_tier() {
    for (name, member) in crates() {
        // `bookend` contains all tiers, and `tests` starts it.
        if ["bookend", "tests"].contains(&name.as_str()) {
            continue;
        }
        let tiers: Vec<_> = TIERS.iter().filter(|tier| member.needs.contains(**tier)).collect();
        assert!(tiers.is_empty(), "{name} depends on {tiers:?}");
        assert!(!member.needs.contains("tests"), "{name} depends on the tests");
    }
}

#[test]
fn the_pure_crates_know_no_runtime_database_web_or_random_source() {
    const FORBIDDEN: [&str; 9] =
        ["tokio", "rusqlite", "actix-web", "reqwest", "getrandom", "rand", "serve", "peers", "replica"];
    let crates = crates();
    for name in PURE {
        let needs = &crates[name].needs;
        let wrong: Vec<_> = FORBIDDEN.iter().filter(|other| needs.contains(**other)).collect();
        assert!(wrong.is_empty(), "{name} depends on {wrong:?}");
    }
}

#[test]
fn the_pure_crates_read_no_clock_disk_socket_or_random_number() {
    const FORBIDDEN: [&str; 11] = [
        "SystemTime",
        "Instant",
        "std::net",
        "std::fs",
        "std::io",
        "std::env",
        "std::thread",
        "std::process",
        "new_v4",
        "now_v7",
        "thread_rng",
    ];
    let crates = crates();
    for name in PURE {
        for (path, text) in sources(&crates[name].directory.join("src")) {
            for line in code_lines(&text) {
                let wrong: Vec<_> = FORBIDDEN.iter().filter(|word| line.contains(**word)).collect();
                assert!(wrong.is_empty(), "{} uses {wrong:?}: {line}", path.display());
            }
        }
    }
}

#[test]
fn the_double_of_stripe_shares_no_code_with_the_shop() {
    let crates = crates();
    let shared: Vec<_> = crates["stripe-double"].needs.iter().filter(|name| crates.contains_key(*name)).collect();
    assert!(shared.is_empty(), "stripe-double depends on {shared:?}");
}

#[test]
fn only_membership_depends_on_zookeeper() {
    let crates = crates();
    let speakers = crates.iter().filter(|(_, member)| member.needs.contains("zookeeper-client"));
    assert_eq!(speakers.map(|(name, _)| name.as_str()).collect::<Vec<_>>(), ["membership"]);
    for wrong in ["serve", "peers", "replica", "actix-web"] {
        assert!(!crates["membership"].needs.contains(wrong), "membership depends on {wrong}");
    }
}

#[test]
fn only_search_knows_its_engine_and_it_knows_no_shop() {
    let crates = crates();
    let users = crates.iter().filter(|(_, member)| member.needs.contains("tantivy"));
    assert_eq!(users.map(|(name, _)| name.as_str()).collect::<Vec<_>>(), ["search"]);
    for wrong in ["tokio", "actix-web", "serve", "peers", "replica", "stock", "journal", "rusqlite"] {
        assert!(!crates["search"].needs.contains(wrong), "search depends on {wrong}");
    }
}

//! Checks the dependencies between the crates, and what pure crates may not use. Reads the manifests with cargo.

mod build;
mod docs;
mod layers;
mod source;

use serde_json::Value;
use source::{code_of, sources};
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
fn every_tier_and_every_pure_crate_exists() {
    let names: BTreeSet<String> = crates().into_keys().collect();
    for name in TIERS.iter().chain(&PURE).chain(&["bookend", "cluster", "launch", "membership", "serve", "tests"]) {
        assert!(names.contains(*name), "{name} is not in {names:?}");
    }
}

#[test]
fn the_pure_crates_know_no_runtime_database_web_or_random_source() {
    const FORBIDDEN: [&str; 8] = ["tokio", "rusqlite", "actix-web", "reqwest", "getrandom", "rand", "serve", "replica"];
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
        for (path, text) in sources(&crates[name].directory) {
            for line in text.lines() {
                let wrong: Vec<_> = FORBIDDEN.iter().filter(|word| line.contains(**word)).collect();
                assert!(wrong.is_empty(), "{} uses {wrong:?}: {line}", path.display());
            }
        }
    }
}

#[test]
fn what_judges_and_plans_chaos_touches_nothing_but_its_arguments() {
    const PURE: [&str; 8] =
        ["fault.rs", "lists.rs", "path.rs", "path/", "schedule.rs", "schedule/", "judge.rs", "judge/"];
    const FORBIDDEN: [&str; 7] = ["Instant", "std::fs", "std::net", "std::process", "tokio", "reqwest", "rand::random"];
    let source = crates()["chaos"].directory.join("src");
    let pure = |path: &Path| PURE.iter().any(|name| path.to_string_lossy().starts_with(name));
    let mut seen = 0;
    for (path, text) in sources(&crates()["chaos"].directory) {
        if pure(path.strip_prefix(&source).expect("under src")) {
            seen += 1;
            let wrong: Vec<_> = FORBIDDEN.iter().filter(|word| text.contains(**word)).collect();
            assert!(wrong.is_empty(), "{} uses {wrong:?}", path.display());
        }
    }
    assert!(seen >= 18, "{seen} files");
}

#[test]
fn what_decides_about_a_checkout_touches_nothing_but_its_arguments() {
    const FORBIDDEN: [&str; 6] = ["async", "Instant", "clock", "Objects", "tokio", "new_v4"];
    let source = crates()["shop"].directory.join("src/buying/cart");
    for file in ["cart_orders.rs", "purchase.rs"] {
        let text = code_of(&source.join(file));
        let wrong: Vec<_> = FORBIDDEN.iter().filter(|word| text.contains(**word)).collect();
        assert!(wrong.is_empty(), "{file} uses {wrong:?}");
    }
}

#[test]
fn what_an_operator_is_told_about_replicas_that_come_and_go_follows_from_what_was_seen() {
    const FORBIDDEN: [&str; 6] = ["async", "Instant", "clock", "Caller", "tokio", "tracing"];
    let source = crates()["desk-system"].directory.join("src");
    for file in ["plan.rs", "plan/joining.rs", "plan/leaving.rs"] {
        let text = code_of(&source.join(file));
        let wrong: Vec<_> = FORBIDDEN.iter().filter(|word| text.contains(**word)).collect();
        assert!(wrong.is_empty(), "{file} uses {wrong:?}");
    }
}

#[test]
fn what_decides_about_membership_touches_nothing_but_its_arguments() {
    const PURE: [&str; 5] = ["supervisor.rs", "listing.rs", "node.rs", "pace.rs", "view.rs"];
    const FORBIDDEN: [&str; 7] =
        ["Instant", "std::fs", "std::thread", "tokio", "zookeeper_client", "getrandom", "tracing"];
    let source = crates()["membership"].directory.join("src");
    for file in PURE {
        let text = code_of(&source.join(file));
        let wrong: Vec<_> = FORBIDDEN.iter().filter(|word| text.contains(**word)).collect();
        assert!(wrong.is_empty(), "{file} uses {wrong:?}");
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
    for wrong in ["serve", "replica", "actix-web"] {
        assert!(!crates["membership"].needs.contains(wrong), "membership depends on {wrong}");
    }
}

#[test]
fn only_the_stores_of_the_tiers_know_their_database() {
    let crates = crates();
    let sources = ["catalog", "order", "cart"].iter().flat_map(|tier| sources(&crates[*tier].directory));
    let outside = sources.filter(|(path, _)| !path.components().any(|part| part.as_os_str() == "store"));
    let wrong: Vec<_> = outside.filter(|(_, text)| text.contains("rusqlite")).map(|(path, _)| path).collect();
    assert!(wrong.is_empty(), "these files use SQLite: {wrong:?}");
}

#[test]
fn only_search_knows_its_engine_and_it_knows_no_shop() {
    let crates = crates();
    let users = crates.iter().filter(|(_, member)| member.needs.contains("tantivy"));
    assert_eq!(users.map(|(name, _)| name.as_str()).collect::<Vec<_>>(), ["search"]);
    for wrong in ["tokio", "actix-web", "serve", "replica", "stock", "journal", "rusqlite"] {
        assert!(!crates["search"].needs.contains(wrong), "search depends on {wrong}");
    }
    // These modules of the search work only on their arguments.
    for file in ["text", "query", "document", "rank", "spelling", "facets", "ask", "cursor", "oracle"] {
        let text = code_of(&crates["search"].directory.join(format!("src/{file}.rs")));
        let wrong: Vec<_> = ["tantivy", "std::fs", "std::thread", "Instant", "Mutex"]
            .into_iter()
            .filter(|word| text.contains(word))
            .collect();
        assert!(wrong.is_empty(), "{file}.rs uses {wrong:?}");
    }
}

#[test]
fn the_time_of_day_is_read_in_one_place() {
    let readers: Vec<PathBuf> = crates()
        .into_iter()
        .filter(|(name, _)| name != "tests")
        .flat_map(|(_, member)| sources(&member.directory))
        .filter(|(_, text)| text.contains("SystemTime") || text.contains("now_utc("))
        .map(|(path, _)| path.strip_prefix(repository()).expect("in the repository").to_owned())
        .collect();
    // The load client reads the clock only to record when a run began. The double of Stripe shares no code with the shop.
    let readers: BTreeSet<PathBuf> = readers.into_iter().collect();
    let expected = ["crates/serve/src/clock.rs", "crates/stripe-double/src/clock.rs", "tools/load-client/src/run.rs"];
    assert_eq!(readers, expected.map(PathBuf::from).into());
}

#[test]
fn every_source_says_first_why_it_exists() {
    for (_, member) in crates() {
        for (path, _) in sources(&member.directory) {
            let text = fs::read_to_string(&path).expect("a source can be read");
            assert!(text.starts_with("//! "), "{} does not begin with a header", path.display());
        }
    }
}

#[test]
fn every_crate_follows_the_lints_of_the_workspace() {
    for (name, member) in crates() {
        let manifest = fs::read_to_string(member.directory.join("Cargo.toml")).expect("a manifest can be read");
        assert!(manifest.contains("[lints]\nworkspace = true"), "{name} has lints of its own");
        // A macro can't expect a lint that only some of its uses raise.
        let has_allow = |text: &str| text.contains("#[allow(") && !text.contains("macro_rules!");
        let allows = sources(&member.directory).into_iter().filter(|(_, text)| has_allow(text));
        let allows: Vec<_> = allows.map(|(path, _)| path).collect();
        assert!(allows.is_empty(), "write #[expect(…, reason = \"…\")] instead: {allows:?}");
    }
}

/// All other tasks and threads are started by `serve::task`, which ends the process if they panic.
#[test]
fn only_work_for_one_request_may_fail_alone() {
    let is_bare = |text: &str| {
        let code = text.split("mod tests {").next().unwrap_or_default();
        ["tokio::spawn(", "thread::spawn(", "thread::Builder"].iter().any(|call| code.contains(call))
            || code.contains("JoinSet::new") && !code.contains("essential(")
    };
    let servers =
        crates().into_iter().filter(|(_, member)| member.needs.contains("task") || member.needs.contains("serve"));
    let files = servers.flat_map(|(_, member)| sources(&member.directory)).filter(|(_, text)| is_bare(text));
    let files: BTreeSet<PathBuf> = files
        .map(|(path, _)| path.strip_prefix(repository()).expect("in the repository").to_owned())
        .filter(|path| !path.starts_with("tools") && !path.starts_with("tests"))
        .collect();
    let expected = [
        "bookend/src/join.rs",
        "catalog/src/imports/importer.rs",
        "crates/serve/src/batch_queue.rs",
        "crates/sql/src/tunnel.rs",
        "frontend/tier-clients/src/cache/single_flight.rs",
        "frontend/tier-clients/src/objects.rs",
        "frontend/desk-office/src/settings/backups.rs",
        "frontend/desk-system/src/demo.rs",
        "frontend/operations/src/backups/child.rs",
    ];
    assert_eq!(files, expected.map(PathBuf::from).into());
}

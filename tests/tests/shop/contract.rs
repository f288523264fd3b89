//! Schemathesis checks a shop's answers against its OpenAPI document. The rules that the document can't state are in
//! `tools/scripts/contract_hooks.py`.
//!
//! `SCHEMATHESIS` names the program; `./runme.sh test --slow` installs it.

use std::process::Command;
use tests::commands::output_text;
use tests::{Cluster, repository};

/// Runs these phases of Schemathesis.
async fn assert_api_keeps_its_contract(phases: &str) {
    let shop = Cluster::start().await;
    let origin = shop.url("frontend");
    let mut command = Command::new(std::env::var_os("SCHEMATHESIS").unwrap_or_else(|| "st".into()));
    command.args(["--no-color", "run", &format!("{origin}/api/openapi.json"), "--seed", "677", "--checks", "all"]);
    command.args(["--phases", phases, "--max-examples", "50"]);
    command.args(["--continue-on-failure", "--request-timeout", "10", "--no-shrink"]);
    command.env("SCHEMATHESIS_HOOKS", repository().join("tools/scripts/contract_hooks.py"));
    command.env("SHOP_ORIGIN", &origin).env("DATA_DIR", shop.paths().root()).env("NO_PROXY", "*");
    let output = command.current_dir(shop.paths().root()).output().expect("Schemathesis is installed");
    assert!(output.status.success(), "{}", output_text(&output));
}

/// Sends each operation the examples of the document.
#[tokio::test]
async fn api_keeps_its_contract_with_schemathesis() {
    assert_api_keeps_its_contract("examples").await;
}

/// Also sends the boundaries of each value, random values, and sequences of requests.
#[tokio::test]
async fn api_keeps_its_contract_at_full_bounds_with_schemathesis() {
    assert_api_keeps_its_contract("examples,coverage,fuzzing,stateful").await;
}

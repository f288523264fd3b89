//! Checks the layers of the frontend.

use super::{crates, sources};
use std::path::{Path, PathBuf};
use tests::repository;

/// The crates of the frontend from the top down, each with those of them that it may use.
const LAYERS: [(&str, &[&str]); 18] = [
    (
        "frontend",
        &["storefront", "desk-system", "desk-office", "desk-api", "desk", "web", "operations", "shop", "tier-clients"],
    ),
    ("storefront", &["web", "shop", "text"]),
    ("desk-system", &["desk", "web", "operations", "shop", "text", "tier-clients"]),
    ("desk-api", &["desk", "web", "shop", "text"]),
    ("desk-office", &["desk", "web", "operations", "shop", "text"]),
    ("desk", &["web", "operations", "shop", "text"]),
    ("web", &["shop", "text"]),
    ("operations", &["shop", "text", "tier-clients"]),
    (
        "shop",
        &["document-text", "lists", "session", "own-pages", "settings", "covers", "store", "tier-clients", "text"],
    ),
    ("own-pages", &["settings", "store", "tier-clients", "text"]),
    ("settings", &["store", "text"]),
    ("store", &["tier-clients"]),
    ("document-text", &["settings", "text"]),
    ("lists", &["session", "text", "tier-clients"]),
    ("session", &[]),
    ("covers", &["text"]),
    ("tier-clients", &[]),
    ("text", &[]),
];

/// The crates whose types appear in the services of `shop`. A crate that may use `shop` may use these too.
const BESIDE_SHOP: [&str; 6] = ["covers", "document-text", "lists", "own-pages", "session", "settings"];

/// The groups of `shop` from the top down. Each may use only those after it.
const SHOP_GROUPS: [&str; 12] = [
    "admin",
    "till",
    "buying",
    "orders",
    "gift_cards",
    "stock",
    "order_reader",
    "mails",
    "people",
    "books",
    "system",
    "common",
];

/// Returns the paths and texts of a crate's sources, without tests.
fn product_sources(directory: &Path) -> Vec<(PathBuf, String)> {
    let is_test = |path: &Path| {
        let below_src = path.strip_prefix(directory).expect("in its crate");
        below_src.iter().any(|part| ["tests", "tests.rs", "testing.rs"].iter().any(|name| part == *name))
    };
    let without_tests = |(path, text): (PathBuf, String)| {
        (path, text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default().to_owned())
    };
    sources(directory).into_iter().filter(|(path, _)| !is_test(path)).map(without_tests).collect()
}

/// Returns the files of these crates that contain a text outside their tests.
fn files_with(names: &[&str], text: &str) -> Vec<String> {
    let crates = crates();
    let sources = names.iter().flat_map(|name| product_sources(&crates[*name].directory));
    let relative = |path: PathBuf| path.strip_prefix(repository()).expect("in the repository").display().to_string();
    sources.filter(|(_, source)| source.contains(text)).map(|(path, _)| relative(path)).collect()
}

#[test]
fn imports_run_downwards() {
    let crates = crates();
    assert!(LAYERS.iter().all(|(layer, _)| crates.contains_key(*layer)));
    for (name, member) in &crates {
        let allowed = match LAYERS.iter().find(|(layer, _)| layer == name) {
            Some((_, below)) => *below,
            None if name == "bookend" => &["frontend"],
            None => &[],
        };
        for (layer, _) in LAYERS {
            let is_allowed = allowed.contains(&layer) || allowed.contains(&"shop") && BESIDE_SHOP.contains(&layer);
            assert!(!member.needs.contains(layer) || is_allowed, "{name} depends on {layer}");
        }
    }
}

#[test]
fn no_two_groups_of_the_shop_use_each_other() {
    let directory = &crates()["shop"].directory;
    for (path, source) in sources(directory) {
        let module = path.strip_prefix(directory.join("src")).expect("in its crate").with_extension("");
        if module == Path::new("lib") || module == Path::new("start") {
            continue;
        }
        let file = path.display();
        let rank = SHOP_GROUPS.iter().position(|group| module.starts_with(group));
        let rank = rank.unwrap_or_else(|| panic!("{file} is in no group"));
        let code: String = source.split_whitespace().collect();
        // `use crate::{a, b::c};` counts as `crate::a` and `crate::b::c`.
        let lists = code.split("usecrate::{").skip(1).filter_map(|rest| rest.split(';').next());
        let code = lists.fold(code.clone(), |code, list| code + ";crate::" + &list.replace(',', ";crate::"));
        for group in &SHOP_GROUPS[..rank] {
            // A function that takes the whole `Shop` could reach a group without importing it.
            let field = if *group == "mails" { "mailer" } else { group };
            for usage in [format!("crate::{group}"), format!("super::{group}::"), format!("shop.{field}")] {
                assert!(!code.contains(&usage), "{file} uses {usage}");
            }
        }
    }
}

#[test]
fn no_handler_calls_a_tier_by_itself() {
    // A handler that had a `Caller` could reach the tiers without the crate of their clients.
    assert_eq!(files_with(&["storefront", "desk-system", "desk-office", "desk-api", "desk", "web"], "Caller"), [""; 0]);
}

#[test]
fn no_service_hands_out_a_tier_client() {
    let is_client = |word: &str| ["Clients", "Catalogs", "Orders", "Objects", "Cache", "Caller"].contains(&word);
    for (path, source) in product_sources(&crates()["shop"].directory) {
        for item in source.split("pub ").skip(1) {
            let exposed = if item.split('(').next().is_some_and(|start| start.contains("fn ") && !start.contains('\n'))
            {
                item.split('{').next().and_then(|signature| signature.split_once("->")).map_or("", |(_, result)| result)
            } else {
                item.lines().next().unwrap_or_default()
            };
            assert!(
                !exposed.split(|letter: char| !letter.is_alphanumeric()).any(is_client),
                "{}: {exposed}",
                path.display()
            );
        }
    }
}

#[test]
fn a_frontend_has_no_database_and_no_search_index() {
    let crates = crates();
    for (layer, _) in LAYERS {
        for wrong in ["rusqlite", "sql", "replica", "stock", "search"] {
            assert!(!crates[layer].needs.contains(wrong), "{layer} depends on {wrong}");
        }
    }
}

#[test]
fn only_carts_lists_and_the_store_use_crdts() {
    const USERS: [&str; 7] = [
        "frontend/lists/",
        "frontend/session/src/contexts.rs",
        "frontend/shop/src/buying/cart",
        "frontend/store/",
        "frontend/storefront/src/api/openapi/",
        "frontend/storefront/src/pages/list.rs",
        "frontend/tier-clients/src/objects",
    ];
    let mut files = files_with(&LAYERS.map(|(layer, _)| layer), "crdt::");
    files.retain(|path| !USERS.iter().any(|user| path.starts_with(user)));
    assert_eq!(files, [""; 0]);
}

#[test]
fn only_one_module_decides_by_payment() {
    let crates = crates();
    let is_product =
        |directory: &Path| !["tools", "tests"].iter().any(|top| directory.starts_with(repository().join(top)));
    let product: Vec<&str> =
        crates.iter().filter(|(_, member)| is_product(&member.directory)).map(|(name, _)| name.as_str()).collect();
    let mut files = files_with(&product, "Payment::");
    // The tests that both databases have to pass.
    files.retain(|path| !path.ends_with("conformance.rs"));
    assert_eq!(files, ["frontend/settings/src/payment_method.rs"]);
}

#[test]
fn commands_print_with_macros_that_survive_a_closed_pipe() {
    let programs = ["bookend", "catalog", "order", "cart", "frontend", "replica", "serve", "load-client"];
    let safe = files_with(&programs, "use anstream::");
    let mut files = [files_with(&programs, "println!("), files_with(&programs, "print!(")].concat();
    files.retain(|path| !safe.contains(path));
    assert_eq!(files, [""; 0]);
}

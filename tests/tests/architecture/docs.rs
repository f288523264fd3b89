//! Checks that the documentation names only files and sections that exist.

use std::fs;
use std::path::{Path, PathBuf};
use tests::repository;

/// Returns the paths and texts of the manual, the decisions and the pages at the top of the repository.
fn pages() -> Vec<(PathBuf, String)> {
    let root = repository();
    let folders = [
        "",
        "docs",
        "docs/shop",
        "docs/server",
        "docs/reference",
        "docs/design",
        "docs/design/decisions",
        "tools/bench",
    ]
    .map(|folder| root.join(folder));
    let entries = folders.into_iter().flat_map(|folder| fs::read_dir(folder).expect("a folder of the repository"));
    let paths =
        entries.flatten().map(|entry| entry.path()).filter(|path| path.extension().is_some_and(|kind| kind == "md"));
    paths.map(|path| (path.clone(), fs::read_to_string(path).expect("a page can be read"))).collect()
}

/// Returns the paths in backquotes that start in a folder of the repository.
fn paths_in(page: &str) -> impl Iterator<Item = &str> {
    const FOLDERS: [&str; 10] =
        ["bookend", "cart", "catalog", "crates", "docs", "frontend", "order", "templates", "tests", "tools"];
    let is_path = |text: &&str| {
        let is_plain = text.chars().all(|one| one.is_ascii_alphanumeric() || "/._-".contains(one));
        is_plain && text.split_once('/').is_some_and(|(folder, _)| FOLDERS.contains(&folder))
    };
    page.split('`').skip(1).step_by(2).filter(is_path)
}

/// Whether a page has a heading with this anchor, as GitHub forms it.
fn has_anchor(page: &Path, anchor: &str) -> bool {
    let text = fs::read_to_string(page).expect("a page can be read");
    text.lines().filter(|line| line.starts_with('#')).any(|heading| {
        let mut name = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
        name.retain(|letter| letter.is_alphanumeric() || "-_".contains(letter));
        name == anchor
    })
}

#[test]
fn every_path_exists() {
    let (mut seen, mut missing) = (0, Vec::new());
    for (page, text) in pages() {
        for path in paths_in(&text) {
            seen += 1;
            if !repository().join(path).exists() {
                missing.push(format!("{}: {path}", page.display()));
            }
        }
    }
    assert!(seen > 20 && missing.is_empty(), "{missing:#?}");
}

#[test]
fn every_link_has_its_target() {
    let (mut seen, mut broken) = (0, Vec::new());
    for (page, text) in pages() {
        let links = text.split("](").skip(1).filter_map(|rest| rest.split(')').next());
        for link in links.filter(|link| !link.contains(':')) {
            seen += 1;
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { page.clone() } else { page.with_file_name(file) };
            if !(target.exists() && (anchor.is_empty() || has_anchor(&target, anchor))) {
                broken.push(format!("{}: {link}", page.display()));
            }
        }
    }
    assert!(seen > 100 && broken.is_empty(), "{broken:#?}");
}

#[test]
fn every_page_that_the_code_names_exists() {
    let (mut seen, mut missing) = (0, Vec::new());
    for (file, text) in super::crates().values().flat_map(|member| super::sources(&member.directory.join("src"))) {
        let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && !"/._-".contains(letter));
        for page in words.filter(|word| word.starts_with("docs/") && word.contains(".md")) {
            seen += 1;
            if !repository().join(page.trim_end_matches('.')).exists() {
                missing.push(format!("{}: {page}", file.display()));
            }
        }
    }
    assert!(seen > 20 && missing.is_empty(), "{missing:#?}");
}

//! Reads source files without their comments, so that a comment may name what the code must not use.

use std::fs;
use std::path::{Path, PathBuf};

/// Returns the path and the code of each file under a crate's `src`.
pub(crate) fn sources(directory: &Path) -> Vec<(PathBuf, String)> {
    let mut found = Vec::new();
    let mut open = vec![directory.join("src")];
    while let Some(directory) = open.pop() {
        for entry in fs::read_dir(directory).expect("the directory can be read") {
            let path = entry.expect("an entry").path();
            if path.is_dir() {
                open.push(path);
            } else if path.extension().is_some_and(|extension| extension == "rs") {
                let code = code_of(&path);
                found.push((path, code));
            }
        }
    }
    found
}

pub(crate) fn code_of(path: &Path) -> String {
    without_comments(&fs::read_to_string(path).expect("a source can be read"))
}

fn without_comments(source: &str) -> String {
    let bytes = source.as_bytes();
    let find = |from: usize, end: &str| source[from..].find(end).map_or(source.len(), |offset| from + offset);
    let mut code = String::new();
    let mut copied = 0;
    let mut at = 0;
    let mut is_in_string = false;
    while at < bytes.len() {
        match bytes[at] {
            b'\\' => at += 1,
            b'"' if is_in_string => is_in_string = false,
            _ if is_in_string => (),
            b'\'' if source[at..].starts_with("'\"'") => at += 2,
            b'"' => match source[..at].trim_end_matches('#') {
                // A raw string ends at a quote with as many hashes as it began with.
                before if before.ends_with('r') => at = find(at + 1, &format!("\"{}", &source[before.len()..at])),
                _ => is_in_string = true,
            },
            b'/' if source[at + 1..].starts_with(['/', '*']) => {
                code.push_str(&source[copied..at]);
                copied = if bytes[at + 1] == b'/' { find(at, "\n") } else { find(at + 2, "*/") + 2 };
                at = copied - 1;
            }
            _ => (),
        }
        at += 1;
    }
    code + &source[copied..]
}

#[test]
fn comments_are_removed_and_strings_are_kept() {
    let code = r##"f("http://a/*", '"', "\"//", r"\", r#""//"#, 1 / 2); "##;
    assert_eq!(without_comments(&format!("//! tokio\n{code}// \"Instant\n/* clock */g();")), format!("\n{code}\ng();"));
}

//! Removes what only readers of a script need: documentation, whole-line comments and indentation. This module does no I/O.
//!
//! It is not a minifier: names and lines stay, so that errors in a browser can be traced. It relies on how the scripts of this
//! shop are written, which a test checks: no string contains the start of a documentation comment, and none spans several
//! lines.

pub(super) fn script(text: &str) -> String {
    let mut code = String::with_capacity(text.len());
    let mut rest = text;
    while let Some(from) = rest.find("/**") {
        code.push_str(&rest[..from]);
        // A comment without an end is an error in a browser too.
        rest = rest[from..].find("*/").map_or("", |upto| &rest[from + upto + 2..]);
    }
    code.push_str(rest);
    let lines = code.lines().map(str::trim).filter(|line| !line.is_empty() && !line.starts_with("//"));
    let mut lean = lines.collect::<Vec<_>>().join("\n");
    lean.push('\n');
    lean
}

#[cfg(test)]
mod tests {
    use super::script;

    #[test]
    fn only_comments_and_indentation_are_removed() {
        let text = "// @ts-check\n/** @param {string} a\n * more */\nexport function f(/** @type {any} */ a) {\n\n  // why\n  return 'https://x'; // stays\n}\n";
        assert_eq!(script(text), "export function f( a) {\nreturn 'https://x'; // stays\n}\n");
        assert_eq!(script("a;\n/** no end"), "a;\n");
    }

    #[test]
    fn no_script_has_a_string_that_spans_several_lines() {
        let directory = concat!(env!("CARGO_MANIFEST_DIR"), "/../static");
        let mut seen = 0;
        for file in std::fs::read_dir(directory).expect("the scripts are there") {
            let path = file.expect("a file").path();
            if path.extension().is_none_or(|extension| extension != "js") {
                continue;
            }
            seen += 1;
            let text = std::fs::read_to_string(&path).expect("a script can be read");
            for line in text.lines() {
                let outside = line.split("/**").next().unwrap_or_default();
                for quote in ['\'', '"', '`'] {
                    let quotes = outside.matches(quote).count();
                    let is_prose = outside.trim_start().starts_with(['/', '*']);
                    assert!(is_prose || quotes % 2 == 0, "{}: a text that does not end: {line}", path.display());
                }
            }
        }
        assert!(seen >= 8, "{seen} scripts");
    }
}

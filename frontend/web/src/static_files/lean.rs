//! Removes what only readers of a script or a style sheet need: documentation, whole-line comments and most spaces. This module does no I/O.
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
    let mut lean = lines.map(without_spaces).collect::<Vec<_>>().join("\n");
    lean.push('\n');
    lean
}

/// Removes the spaces beside punctuation, outside of strings. A line stays as it is unless its only quotes are plain ones: it may
/// have a regular expression or a template.
fn without_spaces(line: &str) -> String {
    if line.contains(['"', '`', '/', '\\']) {
        return line.into();
    }
    // `a - -b` needs its spaces as much as `let a` does.
    let is_word = |letter: char| letter.is_alphanumeric() || "_$+-".contains(letter);
    let join = |code: String, word: &str| {
        let space = if code.ends_with(is_word) && word.starts_with(is_word) { " " } else { "" };
        code + space + word
    };
    let squeeze = |(at, part): (usize, &str)| {
        if at % 2 == 0 { part.split_whitespace().fold(String::new(), join) } else { part.to_owned() }
    };
    line.split('\'').enumerate().map(squeeze).collect::<Vec<_>>().join("'")
}

/// No string of a style sheet contains the start of a comment, or a space beside a brace or a semicolon.
pub(super) fn style_sheet(text: &str) -> String {
    let mut parts = text.split("/*");
    let first = parts.next().unwrap_or_default();
    let code: String = [first].into_iter().chain(parts.filter_map(|part| Some(part.split_once("*/")?.1))).collect();
    let lines: Vec<&str> = code.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    let spaces = [(" { ", "{"), ("; }", "}"), ("; ", ";"), (" {", "{")];
    spaces.into_iter().fold(lines.join("\n"), |text, (wide, narrow)| text.replace(wide, narrow))
}

#[cfg(test)]
mod tests {
    use super::{script, style_sheet};

    #[test]
    fn a_style_sheet_loses_comments_and_spaces_between_declarations() {
        let text = "/* Why. */\n@layer a {\n  p :is(b, i) { margin: 0 1px; content: \" · \"; } /* More\n why. */\n}\n";
        assert_eq!(style_sheet(text), "@layer a{\np :is(b, i){margin: 0 1px;content: \" · \"}\n}");
    }

    #[test]
    fn only_comments_and_spaces_are_removed() {
        let text = "// @ts-check\n/** @param {string} a\n * more */\nexport function f(/** @type {any} */ a) {\n\n  // why\n  return 'https://x'; // stays\n}\n";
        assert_eq!(script(text), "export function f(a){\nreturn 'https://x'; // stays\n}\n");
        assert_eq!(script("let a = b - -c ? ', ' : [d, e];"), "let a=b - -c?', ':[d,e];\n");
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

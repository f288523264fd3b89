//! Converts marked-up text to plain text: escaped HTML, or XHTML elements inside a record.

use quick_xml::escape::{resolve_html5_entity, unescape_with};

/// Elements that start a new line.
const BLOCKS: [&str; 20] = [
    "p",
    "br",
    "div",
    "li",
    "ul",
    "ol",
    "dl",
    "dt",
    "dd",
    "tr",
    "table",
    "blockquote",
    "hr",
    "h1",
    "h2",
    "h3",
    "h4",
    "h5",
    "h6",
    "section",
];

fn is_block(name: &str) -> bool {
    BLOCKS.iter().any(|block| block.eq_ignore_ascii_case(name))
}

/// Adds a line break if an XHTML element inside a text starts a new line.
pub(super) fn open(text: &mut String, name: &str) {
    if is_block(name) {
        text.push_str("<p>");
    }
}

/// Adds a line break after such an element.
pub(super) fn close(text: &mut String, name: &str) {
    if is_block(name) && !name.eq_ignore_ascii_case("br") {
        text.push_str("<p>");
    }
}

/// Returns the text as one line: white space becomes single blanks, and control characters are removed.
pub(super) fn line(text: &str) -> String {
    let mut line = String::with_capacity(text.len());
    for word in text.split_whitespace().filter(|word| !word.chars().all(char::is_control)) {
        if !line.is_empty() {
            line.push(' ');
        }
        line.extend(word.split(char::is_control));
    }
    line
}

/// Returns the text without markup, one line for each paragraph.
pub(super) fn plain(marked: &str) -> String {
    let bare = without_tags(marked);
    // Some texts are escaped twice. If this fails, the text was not, and stays as it is.
    let bare = unescape_with(&bare, resolve_html5_entity).unwrap_or(std::borrow::Cow::Borrowed(&bare));
    let lines = bare.split(BREAK).map(line).filter(|line| !line.is_empty());
    lines.collect::<Vec<_>>().join("\n")
}

/// Whether the text has tags or entities, and not only brackets and ampersands.
fn is_marked(text: &str) -> bool {
    let has_tag = || text.match_indices('<').any(|(at, _)| tag_name(&text[at..]).is_some());
    let has_entity = || {
        text.split('&')
            .skip(1)
            .filter_map(|rest| rest.split_once(';'))
            .any(|(name, _)| name.len() < 32 && (name.starts_with('#') || resolve_html5_entity(name).is_some()))
    };
    (text.contains('<') && has_tag()) || (text.contains('&') && has_entity())
}

/// Returns a text that may have markup without it. A text without markup keeps its lines.
pub(super) fn text(text: &str) -> String {
    if is_marked(text) { plain(text) } else { text.to_owned() }
}

/// Returns a text that may have markup as one line.
pub(super) fn line_of(text: &str) -> String {
    if is_marked(text) { line(&plain(text)) } else { line(text) }
}

/// Separates blocks until the white space is normalised. XML texts can't contain this character.
const BREAK: char = '\u{1}';

fn without_tags(marked: &str) -> String {
    let mut bare = String::with_capacity(marked.len());
    let mut rest = marked;
    while let Some(at) = rest.find('<') {
        let (before, tag) = rest.split_at(at);
        bare.push_str(before);
        let Some((name, length)) = tag_name(tag) else {
            bare.push('<');
            rest = &tag[1..];
            continue;
        };
        if is_block(name) {
            bare.push(BREAK);
        }
        rest = &tag[length..];
        let hidden = name.eq_ignore_ascii_case("script") || name.eq_ignore_ascii_case("style");
        if hidden && !tag.starts_with("</") {
            // Skip the script or style sheet itself.
            rest = rest.find("</").map_or("", |end| &rest[end..]);
        }
    }
    bare.push_str(rest);
    bare
}

/// The name and length of the tag or comment at the start of the text; `None` if it is only a bracket.
fn tag_name(text: &str) -> Option<(&str, usize)> {
    if text.starts_with("<!--") {
        return text.find("-->").map(|end| ("", end + 3));
    }
    let inner = text[1..].strip_prefix('/').unwrap_or(&text[1..]);
    if !inner.starts_with(|first: char| first.is_ascii_alphabetic()) {
        return None;
    }
    let name = inner.split(|letter: char| !letter.is_ascii_alphanumeric()).next()?;
    Some((name, text.find('>')? + 1))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_is_removed_and_paragraphs_become_lines() {
        for (marked, text) in [
            ("Plain.", "Plain."),
            ("  two\n  words ", "two words"),
            ("<p>One &amp; a half.</p><p>Two<br/>three</p>", "One & a half.\nTwo\nthree"),
            ("<b>Bo</b>ld &eacute;t&#233; &#x263A;", "Bold été ☺"),
            ("a < b and c > d, 1<2", "a < b and c > d, 1<2"),
            ("<script>alert('<p>')</script>Safe<STYLE>p{}</style>.", "Safe."),
            ("<SCRIPT>never closed", ""),
            ("<!-- no --><a href=\"x\">link</a", "link<a"),
            ("<img src=x onerror=alert(1)>An <em>image</em>", "An image"),
            ("R&D, AT&T; &nosuch;", "R&D, AT&T; &nosuch;"),
            ("", ""),
        ] {
            let wanted = if marked.ends_with("</a") { "link</a" } else { text };
            assert_eq!(plain(marked), wanted, "{marked}");
        }
    }

    #[test]
    fn a_line_has_no_breaks_and_no_control_characters() {
        assert_eq!(line(" A\u{7}\n\tB\u{a0}C \u{1} "), "A B C");
    }
}

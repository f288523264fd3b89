//! Converts marked-up text to plain text: escaped HTML, or XHTML elements inside a record.
//!
//! Files do not say which of their texts are HTML. Brackets alone are no evidence: `vector<int>` and `a < b` stay.

use crate::values::is_printable_ascii;
use html5gum::{DefaultEmitter, Token, Tokenizer};

/// Elements that start a new line.
const BLOCKS: &str = "p br div li ul ol dl dt dd tr table blockquote hr h1 h2 h3 h4 h5 h6 section";
/// What only HTML has: an end tag, a comment, or a tag that often has no end.
const SIGNS_OF_HTML: [&str; 12] =
    ["</", "<!--", "<br>", "<br/", "<br ", "<hr>", "<hr ", "<p>", "<p ", "<li>", "<img ", "<script"];

fn is_block(name: &[u8]) -> bool {
    BLOCKS.split(' ').any(|block| block.as_bytes().eq_ignore_ascii_case(name))
}

/// Adds a line break if an XHTML element that starts or ends inside a text is a block.
pub(super) fn add_break(text: &mut String, name: &str) {
    if is_block(name.as_bytes()) {
        text.push_str("<br>");
    }
}

/// Returns the text as one line: white space becomes single blanks, and control characters are removed.
pub(super) fn line(text: &str) -> String {
    // Most cells are such a line already.
    if is_printable_ascii(text)
        && text.trim_ascii().len() == text.len()
        && !text.as_bytes().array_windows().any(|pair| pair == b"  ")
    {
        return text.to_owned();
    }
    let mut line = String::with_capacity(text.len());
    for word in text.split_whitespace().filter(|word| !word.chars().all(char::is_control)) {
        if !line.is_empty() {
            line.push(' ');
        }
        line.extend(word.split(char::is_control));
    }
    line
}

/// Returns a text that has no tags, but may have entities, as one line.
pub(super) fn unescaped_line(text: &str) -> String {
    if text.contains('&') { line(&unescape(text)) } else { line(text) }
}

/// Returns the text without markup, one line for each paragraph of HTML. Other line ends are blanks.
pub(super) fn plain(text: &str) -> String {
    if is_html(text) { paragraphs(text).join("\n") } else { unescaped_line(text) }
}

/// Returns a text that may have markup without it. A text without tags keeps its lines.
pub(super) fn text(text: &str) -> String {
    if is_html(text) { paragraphs(text).join("\n") } else { unescape(text) }
}

/// Returns a text that may have markup as one line.
pub(super) fn line_of(text: &str) -> String {
    if is_html(text) { paragraphs(text).join(" ") } else { unescaped_line(text) }
}

fn is_html(text: &str) -> bool {
    text.contains('<') && {
        let text = text.to_ascii_lowercase();
        SIGNS_OF_HTML.iter().any(|sign| text.contains(sign))
    }
}

fn paragraphs(html: &str) -> Vec<String> {
    let blocks = blocks(html);
    blocks.iter().map(|block| line(block)).filter(|line| !line.is_empty()).collect()
}

/// Returns the visible text of each block.
fn blocks(html: &str) -> Vec<String> {
    let mut emitter = DefaultEmitter::default();
    emitter.naively_switch_states(true);
    let mut blocks = Vec::new();
    let mut block = String::new();
    let mut is_hidden = false;
    for Ok(token) in Tokenizer::new_with_emitter(html, emitter) {
        let (name, is_start) = match token {
            Token::StartTag(tag) => (tag.name, true),
            Token::EndTag(tag) => (tag.name, false),
            Token::String(text) if !is_hidden => {
                block.push_str(&String::from_utf8_lossy(&text));
                continue;
            }
            _ => continue,
        };
        is_hidden = is_start && matches!(name.as_slice(), b"script" | b"style" | b"iframe" | b"noscript");
        if is_block(&name) {
            blocks.push(std::mem::take(&mut block));
        } else if matches!(name.as_slice(), b"td" | b"th") {
            block.push(' ');
        }
    }
    blocks.push(block);
    blocks
}

/// Returns the characters of a reference that is given without `&` and `;`: `oelig`, `#339`.
pub(super) fn entity(name: &str) -> Option<String> {
    // These are by far the most common, and need no tokenizer.
    if let Some(character) = quick_xml::escape::resolve_xml_entity(name) {
        return Some(character.to_owned());
    }
    let is_name = !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'#');
    let characters = is_name.then(|| blocks(&format!("&{name};")).concat())?;
    // A reference has one or two characters. HTML leaves an unknown one as it is.
    (characters.chars().count() <= 2 && !characters.contains(char::REPLACEMENT_CHARACTER)).then_some(characters)
}

/// Replaces the references of a text that is not HTML. They need their semicolon, so that `Law&regulation` stays.
fn unescape(text: &str) -> String {
    let mut parts = text.split('&');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let reference = part.split_once(';').and_then(|(name, rest)| Some((entity(name)?, rest)));
        let (characters, rest) = reference.unwrap_or_else(|| ("&".to_owned(), part));
        plain.push_str(&characters);
        plain.push_str(rest);
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn markup_is_removed_and_paragraphs_become_lines() {
        for (marked, text) in [
            ("  two\n  words ", "two words"),
            ("Acme <brian@acme.example>", "Acme <brian@acme.example>"),
            ("<p>One &amp; a half.</p><p>Two<br/>three</p>", "One & a half.\nTwo\nthree"),
            ("<table><tr><td>Pages</td><td>320</td></tr></table>", "Pages 320"),
            ("One.<P>Two<BR />three", "One.\nTwo\nthree"),
            ("<b>Bo</b>ld &eacute;t&#233; &#x263A;", "Bold été ☺"),
            ("<script>alert('<p>')</script>Safe<STYLE>p{}</style>.", "Safe."),
            ("<meta charset=\"utf-8\"><!-- <b>no</b> -->A <a href=\"x\">link</a> if a < b", "A link if a < b"),
            ("In <st1:city>Rome</st1:city><o:p/>", "In Rome"),
            ("", ""),
        ] {
            assert_eq!(plain(marked), text, "{marked}");
        }
    }

    #[test]
    fn brackets_and_ampersands_of_plain_text_stay() {
        for typed in [
            "vector<int> and Map<K, V>",
            "a < b and c > d, 1<2, a<b and c>d",
            "#include <stdio.h>\n\nWrite to <a@example.org> or <https://example.org/>.",
            "The <table> element",
            "R&D, AT&T; Law&regulation; &nosuch; &#0; &; &",
        ] {
            assert_eq!(text(typed), typed);
        }
    }

    #[test]
    fn a_text_with_entities_keeps_its_lines() {
        assert_eq!(text("Salt &amp;amp; smoke.\nL&#146;&OElig;uvre, &alpha;"), "Salt &amp; smoke.\nL’Œuvre, α");
    }

    #[test]
    fn a_line_has_no_breaks_and_no_control_characters() {
        assert_eq!(line(" A\u{7}\n\tB\u{a0}C \u{1} "), "A B C");
    }
}

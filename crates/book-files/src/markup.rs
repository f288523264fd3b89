//! Converts marked-up text to plain text: escaped HTML, or XHTML elements inside a record.
//!
//! Files do not say which of their texts are HTML. Brackets alone are no evidence: `vector<int>` and `a < b` stay.

use super::entities::{Semicolon, unescape};
use crate::values::is_printable_ascii;
use std::collections::HashSet;

/// Elements that start a new line.
const BLOCKS: &str = "p br div li ul ol dl dt dd tr table blockquote hr h1 h2 h3 h4 h5 h6 section";
/// The other elements that texts about books have.
const INLINE: &str = "a abbr b big body center cite code em font html i img link meta pre q s script small span strike strong \
                      style sub sup tbody td th thead tt u wbr";
/// Separates blocks until the white space is normalised. XML texts can't contain this character.
const BREAK: char = '\u{1}';

fn is_among(names: &str, name: &str) -> bool {
    names.split(' ').any(|candidate| candidate.eq_ignore_ascii_case(name))
}

/// Adds a line break if an XHTML element inside a text starts a new line.
pub(super) fn open(text: &mut String, name: &str) {
    if is_among(BLOCKS, name) {
        text.push_str("<br>");
    }
}

/// Adds a line break after such an element.
pub(super) fn close(text: &mut String, name: &str) {
    if !name.eq_ignore_ascii_case("br") {
        open(text, name);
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
    line(&unescape(text, Semicolon::Required))
}

/// Returns the text without markup, one line for each paragraph of HTML. Other line ends are blanks.
pub(super) fn plain(text: &str) -> String {
    from_html(text).unwrap_or_else(|| unescaped_line(text))
}

/// Returns a text that may have markup without it. A text without tags keeps its lines.
pub(super) fn text(text: &str) -> String {
    if !may_have_markup(text) {
        return text.to_owned();
    }
    from_html(text).unwrap_or_else(|| unescape(text, Semicolon::Required).into_owned())
}

/// Returns a text that may have markup as one line.
pub(super) fn line_of(text: &str) -> String {
    if !may_have_markup(text) {
        return line(text);
    }
    from_html(text).map_or_else(|| unescaped_line(text), |plain| line(&plain))
}

/// Whether the text has a `<` or an `&`. Most cells have neither.
fn may_have_markup(text: &str) -> bool {
    memchr::memchr2(b'<', b'&', text.as_bytes()).is_some()
}

/// Returns the paragraphs of a text as lines; `None` if it is not HTML.
fn from_html(text: &str) -> Option<String> {
    if !text.contains('<') {
        return None;
    }
    let tags = tags(text);
    if !tags.iter().any(|tag| tag.proves_html(text)) {
        return None;
    }
    let bare = without_tags(text, &tags);
    let bare = unescape(&bare, Semicolon::Optional);
    let lines = bare.split(BREAK).map(line).filter(|line| !line.is_empty());
    Some(lines.collect::<Vec<_>>().join("\n"))
}

fn without_tags(text: &str, tags: &[Tag<'_>]) -> String {
    let mut bare = String::with_capacity(text.len());
    let mut from = 0;
    let mut is_hidden = false;
    for tag in tags {
        if !is_hidden {
            bare.push_str(&text[from..tag.start]);
        }
        if is_among(BLOCKS, tag.name) && !is_hidden {
            bare.push(BREAK);
        }
        if is_among("script style", tag.name) {
            is_hidden = tag.form != Form::End;
        }
        from = tag.end;
    }
    if !is_hidden {
        bare.push_str(&text[from..]);
    }
    bare
}

/// A part of a text that is written like a tag.
struct Tag<'a> {
    name: &'a str,
    form: Form,
    start: usize,
    end: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Form {
    /// `<b>`, `<br/>`
    Bare,
    /// `<a href="…">`
    Attributes,
    /// `<td nowrap>`, but also the middle of `a<b and c>d`.
    Words,
    /// `</b>`
    End,
    Comment,
}

impl<'a> Tag<'a> {
    /// Parses the tag whose `<` is at `start`.
    fn parse(text: &'a str, start: usize) -> Option<Self> {
        let rest = &text[start + 1..];
        let length = rest.find(['<', '>']).filter(|length| rest[*length..].starts_with('>'))?;
        let inner = rest[..length].trim_end_matches('/');
        let is_end = inner.starts_with('/');
        let inner = inner.trim_start_matches('/');
        let (name, words) = inner.split_once(char::is_whitespace).unwrap_or((inner, ""));
        let form = match words.split_once('=') {
            _ if is_end => Form::End,
            Some((attribute, _)) if is_name(attribute.trim()) => Form::Attributes,
            _ if words.trim().is_empty() => Form::Bare,
            _ => Form::Words,
        };
        is_name(name).then_some(Self { name, form, start, end: start + length + 2 })
    }

    fn is_known(&self) -> bool {
        is_among(BLOCKS, self.name) || is_among(INLINE, self.name)
    }

    /// Whether plain text would not have this tag.
    fn proves_html(&self, text: &str) -> bool {
        match self.form {
            Form::End | Form::Comment => true,
            Form::Attributes => self.is_known(),
            // These are often not closed. `<P>` directly behind a word is rather the parameter of a type.
            Form::Bare if self.name == "P" => !text[..self.start].ends_with(char::is_alphanumeric),
            Form::Bare => is_among("p br hr li", self.name) || (self.start == 0 && self.is_known()),
            Form::Words => false,
        }
    }
}

fn is_name(text: &str) -> bool {
    text.starts_with(|first: char| first.is_ascii_alphabetic())
        && text.chars().all(|letter| letter.is_ascii_alphanumeric() || matches!(letter, ':' | '-'))
}

/// Returns what would be tags if the text is HTML. An unknown element such as `<int>` is one only if it is closed.
fn tags(text: &str) -> Vec<Tag<'_>> {
    let last_comment_end = text.rfind("-->").unwrap_or(0);
    let mut tags: Vec<Tag<'_>> = Vec::new();
    for (start, _) in text.match_indices('<') {
        if tags.last().is_some_and(|last| start < last.end) {
            continue;
        }
        let rest = &text[start..];
        tags.extend(if rest.starts_with("<!--") && start < last_comment_end {
            rest.find("-->").map(|length| Tag { name: "", form: Form::Comment, start, end: start + length + 3 })
        } else {
            Tag::parse(text, start)
        });
    }
    let ends = tags.iter().filter(|tag| tag.form == Form::End);
    let closed: HashSet<String> = ends.map(|tag| tag.name.to_ascii_lowercase()).collect();
    tags.retain(|tag| match tag.form {
        Form::End | Form::Comment | Form::Attributes => true,
        _ if closed.contains(&tag.name.to_ascii_lowercase()) => true,
        Form::Bare => tag.is_known() || tag.name == "o:p",
        Form::Words => tag.is_known() && tag.name.len() > 1,
    });
    tags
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
            ("One.<P>Two<BR />three", "One.\nTwo\nthree"),
            ("<b>Bo</b>ld &eacute;t&#233; &#x263A;", "Bold été ☺"),
            ("<script>alert('<p>')</script>Safe<STYLE>p{}</style>.", "Safe."),
            ("<SCRIPT>never closed", ""),
            ("<!-- <b>no</b> --><a href=\"x\">link</a", "link</a"),
            ("<img src=x onerror=alert(1)>An <em>image</em>", "An image"),
            ("In <st1:city>Rome</st1:city><o:p/>", "In Rome"),
            ("<p>Use vector<int> if a<b and c>d.</p>", "Use vector<int> if a<b and c>d."),
            ("R&D, AT&T; &nosuch;", "R&D, AT&T; &nosuch;"),
            ("", ""),
        ] {
            assert_eq!(plain(marked), text, "{marked}");
        }
    }

    #[test]
    fn brackets_of_plain_text_stay() {
        for typed in [
            "vector<int>",
            "a < b and c > d, 1<2",
            "a<b and c>d",
            "Map<K, V>, Option<S> and Props<P>",
            "#include <stdio.h>\n\nWrite to <a@example.org> or <https://example.org/>.",
            "The <table> element",
            "<Untitled>",
        ] {
            assert_eq!(text(typed), typed);
        }
    }

    #[test]
    fn a_text_with_entities_keeps_its_lines() {
        assert_eq!(text("Salt &amp; smoke.\nMa s&oelig;ur."), "Salt & smoke.\nMa sœur.");
    }

    #[test]
    fn a_line_has_no_breaks_and_no_control_characters() {
        assert_eq!(line(" A\u{7}\n\tB\u{a0}C \u{1} "), "A B C");
    }
}

//! Translates the messages of the catalogs for staff: errors in files, refusals, and notes in the record of changes.
//!
//! Catalogs write them in English, for the command line too, and journals store them that way. So they are recognised by their
//! wording, which `catalog_messages.txt` lists. Tests compare that list with the sources.

use crate::{Language, Texts};
use std::sync::LazyLock;

/// Maximum depth of messages within messages. It limits the work for a text from a file that imitates one.
const MAX_DEPTH: usize = 8;

static MESSAGES: LazyLock<Vec<Message>> = LazyLock::new(|| {
    let mut messages: Vec<Message> = Vec::new();
    for line in include_str!("catalog_messages.txt").lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        match (line.strip_prefix("  "), messages.last_mut()) {
            (Some(form), Some(message)) => message.forms.extend(form.split_once(' ')),
            _ => messages.push(Message { pattern: line, forms: Vec::new() }),
        }
    }
    messages
});

/// A message as a catalog writes it, and its forms by the tags of their languages.
struct Message {
    pattern: &'static str,
    forms: Vec<(&'static str, &'static str)>,
}

/// A variable part of a message.
struct Value<'a> {
    name: &'static str,
    text: &'a str,
    /// Whether it is a message itself.
    is_message: bool,
}

impl Texts {
    /// Returns a message of a catalog in the words of the desk. Unknown parts stay as they are.
    pub fn catalog_message(self, message: &str) -> String {
        translate(message, self.language, MAX_DEPTH)
    }
}

fn translate(text: &str, language: Language, depth: usize) -> String {
    let mut candidates = MESSAGES.iter().filter(|_| depth > 0);
    let Some((message, values)) = candidates.find_map(|message| Some((message, values(message.pattern, text)?))) else {
        return text.to_owned();
    };
    let form = message.forms.iter().find(|(tag, _)| *tag == language.tag()).map_or(message.pattern, |(_, form)| form);
    let (start, parts) = split(form);
    let mut translation = start.to_owned();
    for (placeholder, literal) in parts {
        match values.iter().find(|value| value.name == name_of(placeholder)) {
            Some(value) if value.is_message => translation.push_str(&translate(value.text, language, depth - 1)),
            Some(value) => translation.push_str(value.text),
            None => (),
        }
        translation.push_str(literal);
    }
    translation
}

/// Returns the text before the first placeholder, and each placeholder with the text after it.
fn split(pattern: &str) -> (&str, impl Iterator<Item = (&str, &str)>) {
    let mut pieces = pattern.split('{');
    (pieces.next().unwrap_or_default(), pieces.filter_map(|piece| piece.split_once('}')))
}

fn name_of(placeholder: &str) -> &str {
    placeholder.trim_start_matches(['#', '"', '*'])
}

/// Returns the variable parts of a text, if it has this pattern.
fn values<'a>(pattern: &'static str, text: &'a str) -> Option<Vec<Value<'a>>> {
    let (start, parts) = split(pattern);
    let mut rest = text.strip_prefix(start)?;
    let mut parts = parts.peekable();
    let mut values = Vec::new();
    while let Some((placeholder, literal)) = parts.next() {
        let length = match placeholder.chars().next() {
            Some('#') => Some(rest.bytes().take_while(u8::is_ascii_digit).count()).filter(|digits| *digits > 0)?,
            Some('"') => quoted_length(rest)?,
            _ if parts.peek().is_none() => rest.strip_suffix(literal)?.len(),
            _ => rest.find(literal)?,
        };
        let (text, after) = rest.split_at(length);
        rest = after.strip_prefix(literal)?;
        values.push(Value { name: name_of(placeholder), text, is_message: placeholder.starts_with('*') });
    }
    rest.is_empty().then_some(values)
}

/// Returns the length of the quotation at the start of a text, in which a backslash escapes a quote.
fn quoted_length(text: &str) -> Option<usize> {
    let mut is_escaped = false;
    let end = text.strip_prefix('"')?.bytes().position(|byte| {
        let is_end = byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
        is_end
    })?;
    Some(end + 2)
}

#[cfg(test)]
mod tests;

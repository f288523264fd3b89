//! Keeps Markdown from changing what staff did not mean as Markdown: the day in `18. September`, the star in `Schüler*innen`, and
//! the underscores in a web address.
//!
//! The parser gets a stand-in for each such sign, which is replaced again in its results.

use linkify::{LinkFinder, LinkKind};
use pulldown_cmark::{CowStr, Event, Parser, Tag, TagEnd, TextMergeStream};
use std::collections::BTreeSet;

const SIGNS: [char; 4] = ['*', '_', '.', ')'];
/// Unicode keeps these for a program's own use.
const STAND_INS: [char; 4] = ['\u{fdd0}', '\u{fdd1}', '\u{fdd2}', '\u{fdd3}'];

/// Parses a text. Neighbouring pieces of text are one event.
pub(super) fn events(text: &str) -> Vec<Event<'static>> {
    let places: BTreeSet<usize> =
        dates(text).into_iter().chain(stars_in_words(text)).chain(in_addresses(text)).chain(in_handles(text)).collect();
    let hide = |(at, sign)| if places.contains(&at) { swapped(sign, SIGNS, STAND_INS) } else { sign };
    let hidden: String = text.char_indices().map(hide).collect();
    TextMergeStream::new(Parser::new(&hidden)).map(|event| restored(event).into_static()).collect()
}

fn swapped(sign: char, from: [char; 4], to: [char; 4]) -> char {
    from.iter().position(|other| *other == sign).map_or(sign, |place| to[place])
}

fn restored(mut event: Event<'_>) -> Event<'_> {
    if let Event::Text(text)
    | Event::Code(text)
    | Event::Html(text)
    | Event::InlineHtml(text)
    | Event::Start(Tag::Link { dest_url: text, .. }) = &mut event
    {
        *text = CowStr::from(text.chars().map(|sign| swapped(sign, STAND_INS, SIGNS)).collect::<String>());
    }
    event
}

/// Returns the places of the signs after the numbers of lists that don't count 1, 2, 3. Markdown would number them again.
fn dates(text: &str) -> Vec<usize> {
    let number_at = |start: usize| {
        let rest = text[start..].trim_start();
        let digits = rest.find(|sign: char| !sign.is_ascii_digit())?;
        Some((rest[..digits].parse::<usize>().ok()?, text.len() - rest.len() + digits))
    };
    let (mut places, mut lists) = (Vec::new(), Vec::<Vec<(usize, usize)>>::new());
    for (event, range) in Parser::new(text).into_offset_iter() {
        match (event, lists.last_mut()) {
            (Event::Start(Tag::List(_)), _) => lists.push(Vec::new()),
            (Event::Start(Tag::Item), Some(items)) => items.extend(number_at(range.start)),
            (Event::End(TagEnd::List(_)), _) => {
                let items = lists.pop().unwrap_or_default();
                // In `1. 5. 2027`, a second list would begin.
                let has_month =
                    |sign: usize| number_at(sign + 1).is_some_and(|(_, next)| text[next..].starts_with(". "));
                if (1..).zip(&items).any(|(count, (number, sign))| count != *number || has_month(*sign)) {
                    places.extend(items.into_iter().map(|(_, sign)| sign));
                }
            }
            _ => (),
        }
    }
    places
}

/// Returns the places of stars between letters or digits, apart from the end of bold letters as in `**B**ookend`.
fn stars_in_words(text: &str) -> Vec<usize> {
    let (mut places, mut start) = (Vec::new(), 0);
    for word in text.split_inclusive(char::is_whitespace) {
        let mut at = start;
        let parts: Vec<&str> = word.split_inclusive(|sign| sign != '*').collect();
        for (number, part) in parts.iter().enumerate() {
            let count = part.len() - part.trim_start_matches('*').len();
            let follows_letter = number > 0 && parts[number - 1].ends_with(char::is_alphanumeric);
            if follows_letter && part.ends_with(char::is_alphanumeric) && !(count == 2 && word.starts_with("**")) {
                places.extend(at..at + count);
            }
            at += part.len();
        }
        start += word.len();
    }
    places
}

/// Returns the places of underscores in web addresses, apart from one that ends italics around the address.
fn in_addresses(text: &str) -> Vec<usize> {
    let mut places = Vec::new();
    for link in LinkFinder::new().kinds(&[LinkKind::Url]).url_must_have_scheme(false).links(text) {
        let is_in_italics = has_open_italics(&text[..link.start()]);
        let address = if is_in_italics { link.as_str().trim_end_matches('_') } else { link.as_str() };
        // The name of a host has no underscore.
        let path = address.find('/').unwrap_or(address.len());
        places.extend(address.match_indices('_').filter(|(at, _)| *at > path).map(|(at, _)| link.start() + at));
    }
    places.retain(|at| !text[..*at].ends_with('\\'));
    places
}

/// Whether the last line has an underscore that begins a word, and none after it that ends one.
fn has_open_italics(before: &str) -> bool {
    let words = before.rsplit('\n').next().unwrap_or_default().split(' ').rev();
    let mut marks = words.map(|word| word.trim_matches(['(', ')', '.', ',', '!', '?', ':', '*'])).filter_map(|word| {
        let is_closed = word.len() > 1 && word.ends_with('_');
        (is_closed || word.starts_with('_')).then_some(!is_closed)
    });
    marks.next().unwrap_or(false)
}

/// Returns the places of underscores in names such as `@_buchladen_`.
fn in_handles(text: &str) -> Vec<usize> {
    let names = text.match_indices("@_").map(|(at, _)| at + 1);
    let signs = names.flat_map(|start| {
        let name = text[start..].char_indices().take_while(|(_, sign)| sign.is_alphanumeric() || "_.".contains(*sign));
        name.filter(|(_, sign)| *sign == '_').map(move |(at, _)| start + at)
    });
    signs.collect()
}

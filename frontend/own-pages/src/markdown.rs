//! Turns the Markdown of a page into HTML. Pure.
//!
//! Only the elements that this module writes itself can appear. Raw HTML stays text, and so does a link or a picture whose address
//! is not allowed.

mod as_typed;

use brand::Photo;
use linkify::{LinkFinder, LinkKind};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use std::fmt::Write as _;

/// The beginning of an uploaded picture's address in a text.
const PICTURE: &str = "picture:";
const SCHEMES: [&str; 4] = ["http://", "https://", "mailto:", "tel:"];
/// Maximum characters of a summary.
const MAX_SUMMARY: usize = 200;
const END_OF_LINK: &str = "</a>";

pub fn to_html(text: &str) -> String {
    let mut writer = HtmlWriter::default();
    let mut events = as_typed::events(text).into_iter();
    while let Some(event) = events.next() {
        match event {
            Event::Start(Tag::Image { dest_url, .. }) => writer.picture(&dest_url, &inner_text(&mut events)),
            Event::Start(tag) => writer.open(&tag),
            Event::End(_) => writer.close(),
            Event::Text(text) | Event::Code(text) | Event::Html(text) | Event::InlineHtml(text) => writer.text(&text),
            Event::SoftBreak | Event::HardBreak => writer.html.push_str("<br>"),
            Event::Rule => writer.html.push_str("<hr>"),
            // The parser's extensions are off.
            _ => (),
        }
    }
    writer.html
}

/// Returns plain text as HTML in which web and e-mail addresses are links.
pub fn with_links(text: &str) -> String {
    let mut writer = HtmlWriter::default();
    writer.text(text);
    writer.html
}

/// Returns the first paragraph that has words, without markup.
pub(crate) fn summary(text: &str) -> String {
    let mut events = as_typed::events(text).into_iter();
    let mut words = String::new();
    while words.trim().is_empty() && events.any(|event| event == Event::Start(Tag::Paragraph)) {
        while let Some(event) = events.next().filter(|event| *event != Event::End(TagEnd::Paragraph)) {
            match event {
                Event::Start(Tag::Image { .. }) => drop(inner_text(&mut events)),
                other => words.push_str(words_of(&other)),
            }
        }
    }
    let words = words.trim();
    let Some((end, _)) = words.char_indices().nth(MAX_SUMMARY) else { return words.to_owned() };
    format!("{} …", &words[..words[..end].rfind(' ').unwrap_or(end)])
}

/// Returns the addresses of links and pictures that customers don't get.
pub fn unusable_addresses(text: &str) -> Vec<String> {
    let unusable = |event| match event {
        Event::Start(Tag::Link { dest_url, .. }) if link_target(&dest_url).is_none() => Some(dest_url.to_string()),
        Event::Start(Tag::Image { dest_url, .. }) if photo(&dest_url).is_none() => Some(dest_url.to_string()),
        _ => None,
    };
    Parser::new(text).filter_map(unusable).collect()
}

/// Returns the addresses of the shop's own pages to which a text links, such as `events` for `/pages/events#friday`.
pub fn linked_pages(text: &str) -> Vec<String> {
    let linked = |event| match event {
        Event::Start(Tag::Link { dest_url, .. }) => {
            Some(dest_url.strip_prefix("/pages/")?.split(['?', '#']).next()?.into())
        }
        _ => None,
    };
    Parser::new(text).filter_map(linked).collect()
}

/// Returns the Markdown that shows an uploaded picture.
pub fn picture(photo: Photo, description: &str) -> String {
    format!("![{}]({PICTURE}{photo})", escape_markdown(&description.split_whitespace().collect::<Vec<_>>().join(" ")))
}

/// Returns the attributes of an `img` element. The browser loads the smaller file if that is sharp enough.
pub fn picture_attributes(photo: Photo) -> String {
    let (width, height) = photo.size();
    let [small, large] = [true, false].map(|is_small| format!("/static/brand/{}", photo.file_name(is_small)));
    let mut attributes = format!(r#"src="{large}" width="{width}" height="{height}""#);
    if width > Photo::SMALL_WIDTH {
        let sources = format!("{small} {}w, {large} {width}w", Photo::SMALL_WIDTH);
        let _ = write!(attributes, r#" srcset="{sources}" sizes="min(92vw, 42rem)""#);
    }
    attributes
}

pub(crate) fn escape_markdown(text: &str) -> String {
    let mut escaped = String::new();
    // Some signs count only at the beginning of a line, or after the number there.
    let mut is_at_beginning = true;
    for letter in text.chars() {
        if "\\`*_[]<&#".contains(letter) || is_at_beginning && "-+=~>.)".contains(letter) {
            escaped.push('\\');
        }
        escaped.push(letter);
        is_at_beginning = letter == '\n' || is_at_beginning && letter.is_ascii_digit();
    }
    escaped
}

pub(crate) fn words_of<'a>(event: &'a Event<'_>) -> &'a str {
    match event {
        Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) => text,
        Event::SoftBreak | Event::HardBreak => " ",
        _ => "",
    }
}

/// Reads up to the end of the element that has just begun, and returns its words.
fn inner_text<'a>(events: &mut impl Iterator<Item = Event<'a>>) -> String {
    let (mut text, mut depth) = (String::new(), 0_usize);
    for event in events {
        match event {
            Event::Start(_) => depth += 1,
            Event::End(_) if depth == 0 => break,
            Event::End(_) => depth -= 1,
            other => text.push_str(words_of(&other)),
        }
    }
    text
}

fn photo(address: &str) -> Option<Photo> {
    address.strip_prefix(PICTURE)?.parse().ok()
}

/// Returns where a link leads, if that is allowed.
fn link_target(address: &str) -> Option<String> {
    // Browsers read a backslash as a slash, and drop tabs and line ends, which could turn a path into another host.
    if address.contains(|letter: char| letter.is_control() || letter == '\\') {
        return None;
    }
    let begins_with = |start: &str| address.get(..start.len()).is_some_and(|head| head.eq_ignore_ascii_case(start));
    if SCHEMES.into_iter().any(begins_with) || begins_with("/") && !begins_with("//") {
        Some(address.to_owned())
    } else if begins_with("www.") {
        Some(format!("https://{address}"))
    } else {
        let email = LinkFinder::new().kinds(&[LinkKind::Email]).links(address).next();
        email.filter(|email| email.as_str() == address).map(|_| format!("mailto:{address}"))
    }
}

fn escape_html(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}

#[derive(Default)]
struct HtmlWriter {
    html: String,
    /// The end tags of the open elements.
    end_tags: Vec<&'static str>,
    is_in_link: bool,
    /// The levels of the headings above the current place.
    headings: Vec<usize>,
}

impl HtmlWriter {
    fn open(&mut self, tag: &Tag<'_>) {
        let (start, end): (String, _) = match tag {
            Tag::Paragraph | Tag::CodeBlock(_) | Tag::HtmlBlock => (r#"<p dir="auto">"#.into(), "</p>"),
            Tag::Heading { level, .. } if self.is_subheading(*level as usize) => (r#"<h3 dir="auto">"#.into(), "</h3>"),
            Tag::Heading { .. } => (r#"<h2 dir="auto">"#.into(), "</h2>"),
            Tag::BlockQuote(_) => ("<blockquote>".into(), "</blockquote>"),
            Tag::List(Some(_)) => ("<ol>".into(), "</ol>"),
            Tag::List(None) => ("<ul>".into(), "</ul>"),
            Tag::Item => (r#"<li dir="auto">"#.into(), "</li>"),
            Tag::Emphasis => ("<em>".into(), "</em>"),
            Tag::Strong => ("<strong>".into(), "</strong>"),
            Tag::Link { dest_url, .. } => match link_target(dest_url).filter(|_| !self.is_in_link) {
                Some(target) => (format!(r#"<a href="{}">"#, escape_html(&target)), END_OF_LINK),
                None => (String::new(), ""),
            },
            _ => (String::new(), ""),
        };
        self.html.push_str(&start);
        self.is_in_link |= end == END_OF_LINK;
        self.end_tags.push(end);
    }

    fn close(&mut self) {
        let end = self.end_tags.pop().unwrap_or_default();
        self.is_in_link &= end != END_OF_LINK;
        self.html.push_str(end);
    }

    /// Notes a heading, and returns whether a higher one comes before it. The page's title is its only `h1`, and screen readers
    /// expect no level to be skipped.
    fn is_subheading(&mut self, level: usize) -> bool {
        self.headings.retain(|above| *above < level);
        self.headings.push(level);
        self.headings.len() > 1
    }

    fn text(&mut self, text: &str) {
        for span in LinkFinder::new().url_must_have_scheme(false).spans(text) {
            let shown = escape_html(span.as_str()).replace('\n', "<br>");
            match span.kind().filter(|_| !self.is_in_link).and_then(|_| link_target(span.as_str())) {
                Some(target) => self.html.extend([r#"<a href=""#, &escape_html(&target), r#"">"#, &shown, END_OF_LINK]),
                None => self.html.push_str(&shown),
            }
        }
    }

    fn picture(&mut self, address: &str, description: &str) {
        let Some(photo) = photo(address) else { return self.text(description) };
        let attributes = picture_attributes(photo);
        let _ = write!(self.html, r#"<img {attributes} alt="{}" loading="lazy">"#, escape_html(description));
    }
}

#[cfg(test)]
mod tests;

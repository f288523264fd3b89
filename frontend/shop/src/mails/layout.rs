//! Arranges a draft as HTML and as plain text. This module does no I/O.
//!
//! In a paragraph, a line that starts with `# ` is a heading, and a line with a tab is a row of a table: a label and an amount.
//! The link comes right after the greeting and the first paragraph.

use super::Draft;
use askama::Template;
use settings::appearance::{Logo, Rgb};
use text::Link;

/// A part of a mail.
#[derive(Debug, PartialEq, Eq)]
enum Block<'a> {
    /// The title of an appendix.
    Title(&'a str),
    Heading(&'a str),
    /// Lines, each with the link into the shop at its end; that is empty if it has none.
    Text(Vec<(&'a str, &'a str)>),
    Table(Vec<(&'a str, &'a str)>),
    Button(&'a Link),
    Link(&'a Link),
}

#[derive(Template)]
#[template(path = "mail.html")]
struct MailPage<'a> {
    language: &'static str,
    subject: &'a str,
    shop: &'a str,
    logo: Option<Logo>,
    accent: Rgb,
    blocks: Vec<Block<'a>>,
    signature: &'a str,
}

impl Draft {
    pub(super) fn to_html(&self) -> String {
        let page = MailPage {
            language: self.language.tag(),
            subject: &self.heading,
            shop: &self.shop,
            logo: self.logo,
            accent: self.accent.on_light(),
            blocks: self.blocks(),
            signature: &self.signature,
        };
        page.to_string()
    }

    pub(super) fn to_text(&self) -> String {
        let underlined = |text: &str, mark: &str| format!("{text}\n{}", mark.repeat(text.chars().count()));
        let lines = |pairs: &[(&str, &str)], between: &str| {
            pairs.iter().map(|(start, end)| format!("{start}{between}{end}")).collect::<Vec<_>>().join("\n")
        };
        let mut text = String::new();
        for block in self.blocks() {
            let content = match &block {
                Block::Title(title) => underlined(title, "="),
                Block::Heading(heading) => underlined(heading, "-"),
                Block::Text(pairs) => lines(pairs, ""),
                Block::Table(rows) => lines(rows, ": "),
                Block::Button(link) | Block::Link(link) => format!("{}:\n{}", link.label, link.href),
            };
            text += &content;
            text += if matches!(block, Block::Heading(_)) { "\n" } else { "\n\n" };
        }
        format!("{text}-- \n{}\n", self.signature)
    }

    fn blocks(&self) -> Vec<Block<'_>> {
        let has_greeting = self.paragraphs.first().is_some_and(|first| first.ends_with(','));
        let (opening, rest) = self.paragraphs.split_at(self.paragraphs.len().min(1 + usize::from(has_greeting)));
        let mut blocks: Vec<Block<'_>> = opening.iter().flat_map(|paragraph| parse(paragraph, &self.home)).collect();
        blocks.push(Block::Button(&self.link));
        blocks.extend(self.second_link.iter().map(Block::Link));
        blocks.extend(rest.iter().flat_map(|paragraph| parse(paragraph, &self.home)));
        for (title, paragraphs) in &self.appendices {
            blocks.push(Block::Title(title));
            for paragraph in paragraphs {
                let lines = paragraph.lines.iter().map(String::as_str);
                if paragraph.is_heading {
                    blocks.extend(lines.map(Block::Heading));
                } else {
                    blocks.push(Block::Text(lines.map(|line| (line, "")).collect()));
                }
            }
        }
        blocks
    }
}

/// Splits a paragraph into blocks. Only addresses that start with `home` become links, because customers write some of the lines.
fn parse<'a>(paragraph: &'a str, home: &str) -> Vec<Block<'a>> {
    let mut blocks = Vec::new();
    let mut continues = false;
    for line in paragraph.lines() {
        let last = blocks.last_mut().filter(|_| continues);
        continues = !line.trim().is_empty();
        if let Some(heading) = line.strip_prefix("# ") {
            blocks.push(Block::Heading(heading.trim()));
        } else if let Some(row) = line.trim().rsplit_once('\t') {
            match last {
                Some(Block::Table(rows)) => rows.push(row),
                _ => blocks.push(Block::Table(vec![row])),
            }
        } else if continues {
            let line = line.trim();
            let href = line.rsplit(' ').next().filter(|word| word.starts_with(home)).unwrap_or_default();
            let pair = line.split_at(line.len() - href.len());
            match last {
                Some(Block::Text(lines)) => lines.push(pair),
                _ => blocks.push(Block::Text(vec![pair])),
            }
        }
    }
    blocks
}

#[cfg(test)]
mod tests {
    use super::*;
    use settings::{ShopSettings, legal_text};

    #[test]
    fn a_paragraph_has_headings_tables_and_links_into_the_shop() {
        let paragraph =
            "# Books\n1 × Emma\t€9\nTotal\t€9\nSee https://shop.example/x\n # 5 https://other.example/\n\nEnd";
        let expected = [
            Block::Heading("Books"),
            Block::Table(vec![("1 × Emma", "€9"), ("Total", "€9")]),
            Block::Text(vec![("See ", "https://shop.example/x"), ("# 5 https://other.example/", "")]),
            Block::Text(vec![("End", "")]),
        ];
        assert_eq!(parse(paragraph, "https://shop.example/"), expected);
    }

    #[test]
    fn the_link_follows_the_first_sentence() {
        let draft = Draft {
            paragraphs: ["Dear <Ada>,", "Thank you.", "# Books\n1 × Emma\t€9"].map(String::from).into(),
            appendices: vec![("Terms", legal_text::paragraphs("## Prices\nThey include tax."))],
            ..Draft::new(&ShopSettings::default(), text::ENGLISH, "Order", Link::new("/orders/1", "Your order"))
        };
        let expected = "Dear <Ada>,\n\nThank you.\n\nYour order:\n/orders/1\n\nBooks\n-----\n1 × Emma: €9\n\n\
            Terms\n=====\n\nPrices\n------\nThey include tax.\n\n-- \nBookend\n";
        assert_eq!(draft.to_text(), expected);
        assert!(!draft.to_html().contains("<Ada>"));
    }
}

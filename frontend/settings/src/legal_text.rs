//! The paragraphs of a legal text, for its page and for mails.

/// A paragraph, or a heading: a line that starts with `#`.
#[derive(Debug, PartialEq, Eq)]
pub struct Paragraph {
    /// Its lines; a heading has one, without the `#`.
    pub lines: Vec<String>,
    pub is_heading: bool,
}

/// Splits a text at its empty lines and around its headings.
pub fn paragraphs(text: &str) -> Vec<Paragraph> {
    let mut found: Vec<Paragraph> = Vec::new();
    let mut continues = false;
    for line in text.lines().map(str::trim) {
        let heading = line.strip_prefix('#').map(|heading| heading.trim_start_matches('#').trim());
        match (heading, found.last_mut()) {
            _ if line.is_empty() => continues = false,
            (Some(heading), _) => {
                found.push(Paragraph { lines: vec![heading.to_owned()], is_heading: true });
                continues = false;
            }
            (None, Some(last)) if continues => last.lines.push(line.to_owned()),
            (None, _) => {
                found.push(Paragraph { lines: vec![line.to_owned()], is_heading: false });
                continues = true;
            }
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_split_into_headings_and_paragraphs() {
        let found = paragraphs("# Who we are\nAda Lovelace\nBerlin\n\n\nCall us.\n## Tax\nnone");
        let shown: Vec<(bool, String)> = found.into_iter().map(|one| (one.is_heading, one.lines.join("/"))).collect();
        let expected =
            [(true, "Who we are"), (false, "Ada Lovelace/Berlin"), (false, "Call us."), (true, "Tax"), (false, "none")];
        assert_eq!(shown, expected.map(|(is_heading, text)| (is_heading, text.to_owned())));
    }
}

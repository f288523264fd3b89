//! The shop's own texts in mails as rows.

use super::{CellErrors, Column, Row};
use crate::MailTexts;
use std::collections::BTreeSet;
use text::{Language, Texts};

pub(super) fn to_rows(text: &str) -> Option<Vec<Row>> {
    let mails: MailTexts = text.parse().ok()?;
    let row = |(name, language, text): &(&str, Language, String)| {
        Row::default().with(Column::Mail, name).with(Column::Language, language.tag()).with(Column::Text, text)
    };
    Some(mails.in_force().map(row).collect())
}

pub(super) fn to_lines(rows: &[(usize, &Row)], texts: Texts, errors: &mut CellErrors) -> Vec<String> {
    let words = texts.setup();
    let mut seen = BTreeSet::new();
    let mut lines = Vec::new();
    for &(index, row) in rows {
        let name = MailTexts::parse_name(row.get(Column::Mail));
        let name = errors.require(name, index, Column::Mail, words.choose_from_list());
        let language = row.get(Column::Language).parse().ok().map(Language::tag);
        let language = errors.require(language, index, Column::Language, words.choose_from_list());
        let text = row.get(Column::Text);
        if text.lines().any(|line| line.starts_with('#')) {
            errors.add(index, Column::Text, words.hash_in_mail());
        }
        let (Some(name), Some(language)) = (name, language) else { continue };
        if !seen.insert((name, language)) {
            errors.add(index, Column::Mail, words.second_mail_text());
        }
        lines.push(format!("# {name} {language}\n{text}"));
    }
    lines
}

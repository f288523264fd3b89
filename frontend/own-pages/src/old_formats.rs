//! Moves the settings `picks` and `about`, which releases up to 0.4 had in place of pages, to the two built-in pages.
//!
//! A page records the setting that it has taken over, in the same write. So a repetition, also at another frontend, replaces nothing
//! that staff have edited since.

use crate::markdown::{escape_markdown, words_of};
use crate::page::{book_order, set_book_order, with_defaults};
use crate::slots::{Slots, fingerprint};
use crate::{PageField, PageId, PageStore};
use domain::ItemId;
use pulldown_cmark::Parser;
use records::{Edit, Kind, ObjectsError, StoreError};
use serve::clock;
use settings::legal_text::{Paragraph, paragraphs};

/// A setting, by the id of its page.
const SETTING: Kind<String> = Kind::long_text("");
/// The slot with the fingerprint of the setting.
const SOURCE: &str = "setting";

impl PageStore {
    /// Writes the pages, and then removes the settings.
    pub async fn take_over_settings(&self) -> Result<(), StoreError> {
        let settings = self.settings.certain_contents().await.ok_or(ObjectsError::Unreachable)?;
        for id in [PageId::picks(), PageId::about()] {
            let Some(text) = settings.get(&SETTING, &id.to_string()) else { continue };
            let table = self.table(&id).with_quorum();
            // A single replica may have missed that the page has taken the setting over.
            table.certain().await?;
            table.change(|edit| take_over(edit, &id, &text)).await?;
            self.announce_edit(&id).await?;
            self.settings.change(|edit| edit.remove(&SETTING, &id.to_string())).await?;
        }
        Ok(())
    }

    /// Makes sure that no setting will replace what staff are about to save.
    pub(crate) async fn finish_takeover(&self, id: &PageId) -> Result<(), StoreError> {
        let is_due = self.settings.contents().is_some_and(|settings| settings.has(&SETTING, &id.to_string()));
        if is_due { self.take_over_settings().await } else { Ok(()) }
    }
}

fn take_over(page: &mut Edit, id: &PageId, text: &str) {
    let mut slots = with_defaults(id, Slots::from_table(page));
    if text.is_empty() || slots.versions(SOURCE).contains(&fingerprint(text)) {
        return;
    }
    slots.set(SOURCE, fingerprint(text));
    if id.is_picks() {
        take_picks(&mut slots, text);
    } else {
        let escaped = Some(from_plain(text)).filter(|escaped| escaped.len() <= records::MAX_TEXT_BYTES);
        slots.set(&PageField::Text.name(), escaped.unwrap_or_else(|| text.into()));
    }
    slots.write(page, clock::now_ms());
}

fn take_picks(slots: &mut Slots, ids: &str) {
    let picks: Vec<ItemId> = ids.split(' ').filter_map(|id| id.parse().ok()).collect();
    for item in book_order(slots).into_iter().filter(|item| !picks.contains(item)) {
        slots.remove(&PageField::Note(item).name());
    }
    for name in picks.iter().map(|item| PageField::Note(*item).name()) {
        if !slots.has(&name) {
            slots.set(&name, "");
        }
    }
    set_book_order(slots, &picks);
}

/// Returns Markdown that looks like a text by the rules of legal texts, in which only `#` has a meaning.
fn from_plain(text: &str) -> String {
    let block = |paragraph: &Paragraph| {
        let plain = paragraph.lines.join("\n");
        let prefix = if paragraph.is_heading { "# " } else { "" };
        let as_typed = format!("{prefix}{plain}");
        let shown: String = Parser::new(&as_typed).map(|event| words_of(&event).to_owned()).collect();
        if shown == plain.replace('\n', " ") { as_typed } else { format!("{prefix}{}", escape_markdown(&plain)) }
    };
    paragraphs(text).iter().map(block).collect::<Vec<_>>().join("\n\n")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::markdown::to_html;
    use records::Contents;

    #[test]
    fn an_about_text_looks_as_it_did() {
        assert_eq!(from_plain("#Story\nFounded in 1921.\nStill here."), "# Story\n\nFounded in 1921.\nStill here.");
        let plain = "1921. A *good* year\n- or so\n===\n\n[a](/b) &amp; <i>";
        let expected = "<p>1921. A *good* year<br>- or so<br>===</p><p>[a](/b) &amp;amp; &lt;i&gt;</p>";
        assert_eq!(to_html(&from_plain(plain)).replace(r#" dir="auto""#, ""), expected);
    }

    #[test]
    fn a_repeated_takeover_keeps_the_edits_of_staff() {
        let (mut page, text) = (Contents::default(), PageField::Text.name());
        let take = |edit: &mut Edit| take_over(edit, &PageId::about(), "Founded in 1921.");
        page.edit_as(1, take).expect("room");
        let mut slots = Slots::from_table(&page);
        slots.set(&text, "Founded in 1912.");
        page.edit_as(2, |edit| slots.write(edit, 2)).expect("room");
        page.edit_as(3, take).expect("room");
        assert_eq!(Slots::from_table(&page).versions(&text), ["Founded in 1912."]);
    }
}

//! Stores what a new shop has done of its checklist.

use crate::Shop;
use settings::checklist::Mark;
use settings::{SaveError, Setting, SettingsForm};
use text::{ENGLISH, Texts};

/// Sets or removes a mark. Marks change nothing in the shop, so the record of changes omits them.
///
/// # Errors
/// [`SaveError`] if the settings can't be read or stored.
pub async fn set_mark(shop: &Shop, mark: Mark, is_set: bool, texts: Texts) -> Result<(), SaveError> {
    // Another frontend may have set a mark a moment ago.
    shop.settings.refresh().await;
    let settings = shop.settings.loaded().await.map_err(|error| SaveError::Store(error.into()))?;
    let marks = settings.checklist_marks().text_with(mark, is_set);
    let change = SettingsForm { texts: [(Setting::Checklist, marks)].into(), ..SettingsForm::default() };
    shop.settings.save(&change, &shop.currency, texts).await.map(drop)
}

/// Sets a mark for something that the shop has seen itself. After a failure, the owner can still set it.
pub async fn add_mark(shop: &Shop, mark: Mark) {
    let is_set = shop.settings.current().checklist_marks().has(mark);
    if !is_set && set_mark(shop, mark, true, ENGLISH).await.is_err() {
        tracing::info!(?mark, "a checklist tick was not saved");
    }
}

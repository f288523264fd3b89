//! Fills the two built-in pages from the settings `picks` and `about`, which earlier releases had in their place. Pure.
//!
//! A page remembers the setting that it has taken over. Programs may still save these settings, and a new value replaces the page's
//! books or text.

use crate::page::{YES, book_order, set_book_order, slot};
use crate::slots::{Slots, fingerprint};
use crate::{PageField, PageId, markdown};
use settings::{Setting, ShopSettings};

/// The slot with the fingerprint of the setting.
const SOURCE: &str = "setting";

/// Returns the slots of a page with what the settings add to them.
pub(crate) fn with_settings(id: &PageId, mut slots: Slots, settings: &ShopSettings) -> Slots {
    if !id.is_built_in() {
        return slots;
    }
    if !slots.has(slot::CREATED) {
        slots.set(slot::CREATED, "0");
        slots.set(slot::PUBLISHED, YES);
        slots.set(&PageField::Menu.name(), YES);
        if id.is_picks() {
            slots.set(&PageField::Address.name(), "staff-picks");
            slots.set(&PageField::Home.name(), YES);
        }
    }
    let text = settings.text(if id.is_picks() { Setting::Picks } else { Setting::About });
    // An empty setting replaces nothing, because a frontend that could not read the settings yet has only empty ones.
    if text.is_empty() || slots.versions(SOURCE).contains(&fingerprint(text)) {
        return slots;
    }
    slots.set(SOURCE, fingerprint(text));
    if id.is_picks() {
        take_picks(&mut slots, settings);
    } else {
        let escaped = Some(markdown::from_plain(text)).filter(|escaped| escaped.len() <= store::MAX_TEXT_BYTES);
        slots.set(&PageField::Text.name(), escaped.unwrap_or_else(|| text.into()));
    }
    slots
}

fn take_picks(slots: &mut Slots, settings: &ShopSettings) {
    let picks = settings.picks();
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

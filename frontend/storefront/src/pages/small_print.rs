//! The notes beside a button that orders or pays.

use settings::{Setting, ShopSettings};
use shop::Shop;
use text::{MarkedText, Texts};

/// A sentence with a link to one of the shop's legal pages.
pub(super) struct LegalNote {
    pub(super) href: String,
    pub(super) sentence: MarkedText,
}

/// Returns how to pay in test mode.
pub(super) fn test_mode_note(shop: &Shop, texts: Texts) -> &'static str {
    if shop.orders.payments.is_simulated() { texts.payments().simulation() } else { texts.payments().test_card() }
}

/// Returns the legal pages that the owner has written, each with the sentence around its link.
pub(super) fn legal_notes(settings: &ShopSettings, texts: Texts) -> Vec<LegalNote> {
    let sentences = [
        (Setting::Terms, texts.checkout().terms_apply()),
        (Setting::Withdrawal, settings.withdrawal_wording(texts).checkout_note),
        (Setting::Privacy, texts.checkout().see_privacy()),
    ];
    let written = sentences.into_iter().filter(|(page, _)| !settings.text(*page).is_empty());
    let guarantee = settings.guarantee_notice(texts.language).map(|_| LegalNote {
        href: "/shop/guarantee".into(),
        sentence: MarkedText { before: "", marked: texts.duties().guarantee(), after: "." },
    });
    let notes = written.map(|(page, sentence)| LegalNote { href: format!("/shop/{}", page.name()), sentence });
    notes.chain(guarantee).collect()
}

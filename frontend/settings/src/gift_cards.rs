//! Whether the shop takes and sells gift cards.

use crate::{Setting, ShopSettings, payment_method};
use domain::customer::{Handover, Payment};

impl ShopSettings {
    /// Whether the checkout asks for a gift card.
    pub fn has_gift_cards(&self) -> bool {
        !self.text(Setting::HasGiftCards).is_empty()
    }

    /// The amounts that the owner suggests, in cents and ascending. Customers can also type one between the first and the last.
    pub fn gift_card_amounts(&self) -> Vec<u64> {
        self.text(Setting::GiftCardAmounts).split(' ').filter_map(|cents| cents.parse().ok()).collect()
    }

    /// The ways to pay for a card. It is as good as money, so it is never given on credit.
    pub fn gift_card_methods(&self) -> Vec<Payment> {
        let mut methods = self.payment_methods(Handover::Collection);
        methods.retain(|method| payment_method::is_in_advance(*method));
        methods
    }

    pub fn sells_gift_cards(&self) -> bool {
        !self.text(Setting::GiftCardAmounts).is_empty() && !self.gift_card_methods().is_empty()
    }
}

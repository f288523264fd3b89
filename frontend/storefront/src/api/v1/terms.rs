//! Compares the terms in a request with the order that its key has made. Pure.

use domain::customer::Customer;
use domain::discount::DiscountName;
use domain::draw::DrawKind;
use domain::gift_card::CardCode;
use domain::order::Order;

/// What a request chooses besides its books.
pub(super) struct RequestedTerms<'a> {
    pub(super) customer: Option<&'a Customer>,
    pub(super) discount_code: Option<&'a str>,
    pub(super) gift_cards: &'a [String],
}

impl RequestedTerms<'_> {
    /// Whether the order has these terms. A payment method or a delivery rate that the request leaves out matches any.
    pub(super) fn are_those_of(&self, order: &Order) -> bool {
        let payment = self.customer.and_then(|customer| customer.payment);
        let rate =
            self.customer.filter(|customer| customer.address.is_some()).and_then(|one| one.delivery_rate.as_ref());
        let sold_rate = order.sold_rate().map(|rate| rate.name.to_lowercase()).filter(|name| !name.is_empty());
        payment.is_none_or(|payment| order.terms.as_ref().is_some_and(|terms| terms.payment == payment))
            && rate.zip(sold_rate).is_none_or(|(rate, sold)| rate.as_str().to_lowercase() == sold)
            && self.has_code_of(order)
            && self.has_cards_of(order)
    }

    fn has_code_of(&self, order: &Order) -> bool {
        let code = self.discount_code.map(|code| code.parse().map(DiscountName::Code)).transpose();
        code.is_ok_and(|code| code.as_ref() == order.discount().map(|discount| &discount.name))
    }

    /// An order takes only the cards that it needs, so the request may name more.
    fn has_cards_of(&self, order: &Order) -> bool {
        let named: Vec<_> =
            self.gift_cards.iter().flat_map(|code| code.parse().map(|code: CardCode| code.ending())).collect();
        let draws = order.terms.iter().flat_map(|terms| &terms.draws);
        let taken: Vec<_> = draws
            .filter_map(|draw| match draw.kind {
                DrawKind::Card { ending, .. } => Some(ending),
                DrawKind::Use { .. } => None,
            })
            .collect();
        let needs_card = !self.gift_cards.is_empty() && order.first_total_cents() > 0;
        taken.is_empty() != needs_card && taken.iter().all(|ending| named.contains(ending))
    }
}

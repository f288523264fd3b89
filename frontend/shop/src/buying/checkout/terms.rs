//! Turns an offer into the purchase that the other tiers get, with the terms that its order keeps: delivery, payment and deadlines.

use super::offer::{Offer, OfferedOrder, sells_gift_card};
use super::request::{Channel, OrderRequest, Source};
use domain::billing::SoldRate;
use domain::customer::{Customer, CustomerId, Handover, SealedCustomer, Terms};
use domain::delay::LaterOrder;
use domain::discount::SoldDiscount;
use domain::follow_up::{DEFAULT_CUSTOMER_WEEKS, FollowUp};
use domain::order::Purchase;
use domain::sale::{Basket, Line};
use domain::{Money, OrderId};
use settings::returns::STATUTORY_DAYS;
use text::Language;

impl Offer {
    /// Returns the purchase of the first order. Its terms name the later one, which is a task from then on, so a crash loses neither.
    pub(super) fn purchase(
        &self,
        order: OrderId,
        basket: Basket,
        request: &OrderRequest,
        (customer, sealed): (&Customer, SealedCustomer),
    ) -> Purchase {
        let first_lines = self.first.lines.iter().map(|one| Line { item: one.line.item, quantity: one.line.quantity });
        let first_basket = self.later.as_ref().and_then(|_| first_lines.collect::<Vec<_>>().try_into().ok());
        let is_gift = matches!(request.source, Source::Gift(..));
        Purchase {
            quote: if request.needs_quote() { self.first.lines.clone() } else { Vec::new() },
            terms: Some(Box::new(Terms { is_gift, ..self.terms(sealed.id, customer, request.language) })),
            customer: Some(Box::new(sealed)),
            taxes: Some(Box::new(self.taxes.clone())),
            ..Purchase::new(order, request.buyer.clone(), first_basket.unwrap_or(basket))
        }
    }

    pub(super) fn terms(&self, id: CustomerId, customer: &Customer, language: Language) -> Terms {
        let (settings, shipment, discount) = (&self.settings, self.delivery(), self.granted_discount());
        let awaited = self.first_awaited();
        let has_payment_link = self.channel == Channel::Phone && self.payment.is_online();
        Terms {
            customer: id,
            handover: self.handover(),
            payment: self.payment,
            pay_by_ms: self.pay_by_ms().filter(|_| awaited.is_empty() || self.is_prepaid(self.payment)),
            payment_link_ms: has_payment_link.then(serve::clock::trusted_ms),
            follow_up: self.follow_up(),
            delivery: self.delivery_price(&self.first),
            tariff: shipment.map(|shipment| shipment.tariff.clone()).filter(|tariff| !tariff.steps.is_empty()),
            rate: shipment.map(|one| one.rate.clone()).filter(|rate| *rate != SoldRate::default()).map(Box::new),
            language: language.in_country(settings.country()).tag().into(),
            no_mail: customer.email.is_none(),
            awaited,
            later: self.later.as_ref().map(|later| Box::new(self.later_order(later))),
            draws: self.cards.draws(self.first.total()).chain(discount.and_then(|discount| discount.draw)).collect(),
            discount: discount
                .map(|one| Box::new(SoldDiscount { name: one.name.clone(), usual_tariff: self.usual_tariff.clone() })),
            return_days: Some(settings.own_return_policy().days).filter(|days| *days != STATUTORY_DAYS),
            buys_gift_card: sells_gift_card(&self.quote),
            is_gift: false,
            books: Vec::new(),
            limited: Vec::new(),
            origin: None,
        }
    }

    fn later_order(&self, later: &OfferedOrder) -> LaterOrder {
        LaterOrder {
            lines: later.lines.clone(),
            awaited: self.awaited.iter().filter(|line| later.has(line)).copied().collect(),
            delivery: self.delivery_price(later),
            pay_by_ms: self.settings.advance_deadline_ms(self.payment).filter(|_| self.is_prepaid(self.payment)),
        }
    }

    fn pay_by_ms(&self) -> Option<u64> {
        match self.channel {
            Channel::Page | Channel::Program => self.settings.pay_by_ms(self.payment),
            // The link to pay online comes by email, so it lasts as long as the time for a payment in advance.
            Channel::Phone => self.settings.advance_deadline_ms(self.payment),
        }
    }

    fn delivery_price(&self, order: &OfferedOrder) -> Money {
        self.delivery().map_or_default(|shipment| shipment.tariff.price_for(order.goods().cents()))
    }

    fn follow_up(&self) -> FollowUp {
        let is_collected = self.handover() == Handover::Collection && !sells_gift_card(&self.quote);
        FollowUp {
            mails_shop: self.settings.mails_the_shop(),
            reminder_days: self.settings.reminder_days().filter(|_| is_collected),
            lapse_days: self.settings.lapse_days().filter(|_| is_collected),
            customer_weeks: Some(self.settings.customer_weeks()).filter(|weeks| *weeks != DEFAULT_CUSTOMER_WEEKS),
        }
    }
}

impl OrderRequest {
    /// Whether the order needs the offer's prices: the customer has seen them, a discount has lowered them, or gift cards share
    /// their total. Any other order gets the prices that the catalog has at the sale.
    pub(super) const fn needs_quote(&self) -> bool {
        self.shown.is_some()
            || self.choices.discount.is_some()
            || !self.choices.cards.is_empty()
            || matches!(self.source, Source::GiftCard(_))
    }
}

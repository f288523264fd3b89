//! The terms under which the shop takes a customer's order: delivery, tax, the way to pay, and deadlines.

use super::ShopSettings;
use crate::returns::STATUTORY_DAYS;
use crate::{ChosenCards, accepted_payments, payment_method};
use domain::billing::{SoldRate, Tariff, goods_cents};
use domain::customer::{Customer, CustomerId, Handover, Payment, PersonalText, Terms};
use domain::delay::LaterOrder;
use domain::discount::SoldDiscount;
use domain::draw::Draw;
use domain::follow_up::DEFAULT_CUSTOMER_WEEKS;
use domain::follow_up::FollowUp;
use domain::sale::{Basket, Line, QuoteLine, SoldLine};
use domain::tax::Taxes;
use domain::waiting::AwaitedLine;
use domain::{Money, Problem, ProblemKind};
use pricing::{Contents, Destination, Discount, Inapplicable, NoDelivery, Shipment};
use text::Language;

impl ShopSettings {
    /// Returns the customer with the shop's terms. `contents` decides only which delivery rates apply.
    ///
    /// # Errors
    /// If the shop does not deliver this parcel, or does not offer the customer's rate or way to pay.
    pub fn recipient(
        &self,
        mut customer: Customer,
        contents: Contents,
        language: Language,
        currency: &str,
    ) -> Result<Recipient, RecipientError> {
        let destination = Destination::from_customer(&customer);
        let taxes = self.pricing.taxes(destination.as_ref(), self.today(), currency);
        let rate = customer.delivery_rate.take();
        let choose =
            |destination| self.delivery().choose(destination, contents, rate.as_ref().map(PersonalText::as_str));
        let shipment = destination.map(choose).transpose()?;
        let handover = if shipment.is_some() { Handover::Delivery } else { Handover::Collection };
        let payment = self.decide_payment(customer.payment, handover);
        let payment = payment.map_err(|choice| RecipientError::PaymentNotOffered(choice, handover))?;
        let customer = Customer { payment: Some(payment), ..customer };
        Ok(Recipient {
            customer,
            shipment,
            taxes,
            language: language.in_country(self.country()),
            payment,
            pay_by_ms: self.pay_by_ms(payment),
            payment_link_ms: None,
            prepay_by_ms: self.prepay_by_ms(payment),
            discount: None,
            usual_tariff: None,
            return_days: Some(self.own_return_policy().days).filter(|days| *days != STATUTORY_DAYS),
            follow_up: self.follow_up(handover),
            is_gift: false,
            buys_gift_card: false,
            cards: ChosenCards::default(),
            awaited: Vec::new(),
            later: Vec::new(),
        })
    }

    /// The ways to pay an order that staff enter, of which there is at least one. Online payment comes last, because it needs an
    /// email with a link. A shop that takes only online payments also gets the default ways.
    pub fn phone_payment_methods(&self, handover: Handover) -> Vec<Payment> {
        let (online, mut methods): (Vec<Payment>, Vec<Payment>) =
            self.payment_methods(handover).into_iter().partition(|method| method.is_online());
        if methods.is_empty() {
            methods = accepted_payments::methods_in("", handover);
            methods.retain(|method| !method.is_online());
        }
        methods.extend(payment_method::CHOICES.into_iter().filter(|method| self.is_for_staff(*method)));
        methods.dedup();
        methods.extend(online.into_iter().filter(|_| self.sender().is_some()));
        methods
    }

    /// Like [`Self::recipient`], for one of the [`Self::phone_payment_methods`]. A link to pay online lasts as long as the time
    /// for a payment in advance.
    ///
    /// # Errors
    /// If the shop does not deliver this parcel.
    pub fn phone_recipient(
        &self,
        customer: Customer,
        contents: Contents,
        payment: Payment,
        language: Language,
        currency: &str,
    ) -> Result<Recipient, RecipientError> {
        let mut recipient = self.recipient(Customer { payment: None, ..customer }, contents, language, currency)?;
        recipient.customer.payment = Some(payment);
        let payment_link_ms = payment.is_online().then(serve::clock::trusted_ms);
        let (pay_by_ms, prepay_by_ms) = (self.advance_deadline_ms(payment), self.prepay_by_ms(payment));
        Ok(Recipient { payment, pay_by_ms, payment_link_ms, prepay_by_ms, ..recipient })
    }

    /// Fails if the customer waits for books, and the shop wants them paid in another way than the customer's.
    pub fn check_prepayment(&self, recipient: &Recipient) -> Result<(), Problem> {
        let methods = self.checkout_methods(
            recipient.handover(),
            recipient.awaited.iter().any(|line| !line.expectation.is_unconfirmed()),
        );
        if methods == self.payment_methods(recipient.handover()) || methods.contains(&recipient.payment) {
            return Ok(());
        }
        let names: Vec<_> = methods.into_iter().map(payment_method::form_value).collect();
        let detail = format!(
            "Preorders and special orders are paid at once: nothing was bought. Pay with {}.",
            names.join(" or ")
        );
        Err(Problem::definite(ProblemKind::PaymentNotOffered, detail).at("customer.payment"))
    }

    fn prepay_by_ms(&self, payment: Payment) -> Option<u64> {
        self.advance_deadline_ms(payment).filter(|_| self.is_prepaid(payment))
    }

    fn follow_up(&self, handover: Handover) -> FollowUp {
        let is_collected = handover == Handover::Collection;
        FollowUp {
            mails_shop: self.mails_the_shop(),
            reminder_days: self.reminder_days().filter(|_| is_collected),
            lapse_days: self.lapse_days().filter(|_| is_collected),
            customer_weeks: Some(self.customer_weeks()).filter(|weeks| *weeks != DEFAULT_CUSTOMER_WEEKS),
        }
    }
}

/// Why the shop does not take a customer's order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RecipientError {
    /// It does not deliver their parcel.
    #[error(transparent)]
    NoDelivery(#[from] NoDelivery),
    /// It does not offer this way to pay with this handover.
    #[error("the shop does not offer this payment method")]
    PaymentNotOffered(Payment, Handover),
}

impl From<RecipientError> for Problem {
    fn from(error: RecipientError) -> Self {
        let (payment, handover) = match error {
            RecipientError::NoDelivery(error) => return error.into(),
            RecipientError::PaymentNotOffered(payment, Handover::Collection) => (payment, "collection"),
            RecipientError::PaymentNotOffered(payment, Handover::Delivery) => (payment, "delivery"),
        };
        let detail = format!(
            "The shop does not offer the payment method “{}” for a {handover}: nothing was bought. GET /api/v1/shop lists the payment methods.",
            payment_method::form_value(payment)
        );
        Self::definite(ProblemKind::PaymentNotOffered, detail).at("customer.payment")
    }
}

/// A customer with the shop's terms at the time of the order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipient {
    pub customer: Customer,
    /// `None` for a collection.
    pub shipment: Option<Shipment>,
    /// How the order is taxed.
    pub taxes: Taxes,
    language: Language,
    payment: Payment,
    pay_by_ms: Option<u64>,
    payment_link_ms: Option<u64>,
    /// The deadline of a later order; `None` if orders that wait are paid only when their books have come.
    prepay_by_ms: Option<u64>,
    discount: Option<Discount>,
    /// The prices of the delivery, if the discount has changed those of `shipment`.
    usual_tariff: Option<Tariff>,
    return_days: Option<u16>,
    follow_up: FollowUp,
    is_gift: bool,
    buys_gift_card: bool,
    /// They pay for the first order of the checkout.
    pub cards: ChosenCards,
    /// The lines for which the customer has agreed to wait.
    pub awaited: Vec<AwaitedLine>,
    /// The awaited copies that get a later order of their own.
    pub later: Vec<Line>,
}

impl Recipient {
    #[must_use]
    pub const fn pays_online(&self) -> bool {
        self.payment.is_online()
    }

    const fn handover(&self) -> Handover {
        if self.shipment.is_some() { Handover::Delivery } else { Handover::Collection }
    }

    pub const fn discount(&self) -> Option<&Discount> {
        self.discount.as_ref()
    }

    /// Gives the order a discount. The checkout applies it to the books.
    ///
    /// # Errors
    /// If it gives free delivery, but not for this order.
    pub fn grant(&mut self, discount: Discount) -> Result<(), Inapplicable> {
        let minimum = discount.free_delivery_from(self.shipment.as_ref().map(|shipment| &shipment.destination))?;
        // A cancellation applies the tariff again, so the tariff has to change, and not only the price.
        if let Some((shipment, minimum)) = self.shipment.as_mut().zip(minimum) {
            let free = shipment.tariff.free_for(minimum);
            self.usual_tariff = Some(std::mem::replace(&mut shipment.tariff, free));
        }
        self.discount = Some(discount);
        Ok(())
    }

    /// The same customer, who orders from a gift list. A gift does not wait.
    #[must_use]
    pub fn for_gift(&self) -> Self {
        Self { is_gift: true, awaited: Vec::new(), later: Vec::new(), ..self.clone() }
    }

    /// The same customer, who buys a gift card. It has no tax, and nothing to collect.
    #[must_use]
    pub fn for_gift_card(self) -> Self {
        let follow_up = FollowUp { reminder_days: None, lapse_days: None, ..self.follow_up };
        Self { buys_gift_card: true, taxes: Taxes::default(), follow_up, ..self }
    }

    pub const fn has_cards(&self) -> bool {
        !self.cards.cards.is_empty()
    }

    /// The cents that the gift cards leave of this total.
    pub fn left_to_pay(&self, total_cents: u64) -> u64 {
        total_cents - self.cards.cents(total_cents)
    }

    /// What an order with this total takes from the gift cards, and from a limited code.
    pub fn draws(&self, total_cents: impl FnOnce() -> u64) -> Vec<Draw> {
        let total_cents = if self.has_cards() { total_cents() } else { 0 };
        self.cards.draws(total_cents).chain(self.discount.as_ref().and_then(|discount| discount.draw)).collect()
    }

    /// The later order of these lines.
    pub fn later_order(&self, lines: Vec<QuoteLine>) -> LaterOrder {
        let mut awaited = self.awaited.clone();
        awaited.retain(|awaited| lines.iter().any(|one| one.line.item == awaited.item));
        let goods: Vec<SoldLine> = lines.iter().map(|one| one.line).collect();
        LaterOrder {
            lines,
            awaited,
            delivery: self.delivery_price(goods_cents(&goods)),
            pay_by_ms: self.prepay_by_ms(),
        }
    }

    /// Nothing is charged for a copy that may be sold already, even in a shop that takes payment for pre-orders at once.
    fn prepay_by_ms(&self) -> Option<u64> {
        self.prepay_by_ms.filter(|_| self.awaited.iter().all(|line| !line.expectation.is_unconfirmed()))
    }

    fn delivery_price(&self, goods_cents: u64) -> Money {
        self.shipment.as_ref().map_or(Money::default(), |shipment| shipment.tariff.price_for(goods_cents))
    }

    /// The terms of an order whose goods cost this many cents. Of a book that is also in its `later` order, it has only the copies
    /// from the shelf.
    pub fn terms(&self, id: CustomerId, goods_cents: u64, basket: &Basket, later: Option<LaterOrder>) -> Terms {
        let mut awaited = self.awaited.clone();
        awaited.retain(|awaited| basket.lines().iter().any(|line| line.item == awaited.item));
        awaited.retain(|awaited| later.as_ref().is_none_or(|later| !later.awaited.contains(awaited)));
        let rate = self.shipment.as_ref().map(|shipment| shipment.rate.clone());
        Terms {
            customer: id,
            handover: self.handover(),
            payment: self.payment,
            pay_by_ms: self.pay_by_ms.filter(|_| awaited.is_empty() || self.prepay_by_ms().is_some()),
            follow_up: self.follow_up,
            delivery: self.delivery_price(goods_cents),
            tariff: self
                .shipment
                .as_ref()
                .map(|shipment| shipment.tariff.clone())
                .filter(|tariff| !tariff.steps.is_empty()),
            language: self.language.tag().into(),
            books: Vec::new(),
            no_mail: self.customer.email.is_none(),
            is_gift: self.is_gift,
            awaited,
            limited: Vec::new(),
            draws: Vec::new(),
            buys_gift_card: self.buys_gift_card,
            origin: None,
            later: later.map(Box::new),
            rate: rate.filter(|rate| *rate != SoldRate::default()).map(Box::new),
            payment_link_ms: self.payment_link_ms,
            return_days: self.return_days,
            discount: self.discount.as_ref().map(|discount| {
                Box::new(SoldDiscount { name: discount.name.clone(), usual_tariff: self.usual_tariff.clone() })
            }),
        }
    }
}

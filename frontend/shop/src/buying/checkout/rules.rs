//! The shop's rules about an order, and their words for customers, staff and programs. Pure.
//!
//! To add a rule, add an [`Obstacle`] and its check to [`Offer::check`]. Every entrance then obeys it for every order with a customer.

use super::offer::{Offer, OfferedOrder, sells_gift_card};
use super::request::{Channel, Choices};
use crate::buying::codes::CodeError;
use crate::gift_cards::CardError;
use crate::orders::payment_provider::unmet_minimum;
use domain::customer::{Customer, Handover, Payment};
use domain::{Problem, ProblemKind, Total};
use pricing::NoDelivery;
use settings::payment_method::{default_of, form_value};
use text::Texts;

/// Why the shop does not take an order.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Obstacle {
    NoDelivery(NoDelivery),
    PaymentNotOffered(Payment, Handover),
    /// The order waits for books, so it has to be paid in one of these ways.
    NeedsPrepayment(Vec<Payment>),
    Code(CodeError),
    Card(CardError),
    /// The invoice for this total needs the customer's address.
    NeedsAddress,
    /// The payment provider refuses the shop's account.
    OnlineUnavailable,
    /// The payment provider takes no less than this.
    OnlineMinimum(Total),
}

impl Offer {
    /// Checks that the shop takes this offer as an order for this customer.
    pub(super) fn check(&self, choices: &Choices, customer: &Customer) -> Result<(), Obstacle> {
        self.check_delivery(choices).map_err(Obstacle::NoDelivery)?;
        self.check_payment_method(choices)?;
        if let Some(refusal) = self.discount.as_ref().and_then(|entered| entered.refusal) {
            return Err(Obstacle::Code(refusal));
        }
        for card in &self.cards.entered {
            card.result.map_err(Obstacle::Card)?;
        }
        self.check_invoice_address(customer)?;
        if self.payment.is_online() && !self.is_covered() {
            self.check_online_payment()?;
        }
        Ok(())
    }

    fn check_delivery(&self, choices: &Choices) -> Result<(), NoDelivery> {
        match (self.shipment.as_ref().map_err(|error| *error)?, &choices.rate) {
            (Some(shipment), Some(chosen)) if !shipment.rate.is_named(chosen) => Err(NoDelivery::Rate),
            _ => Ok(()),
        }
    }

    fn check_payment_method(&self, choices: &Choices) -> Result<(), Obstacle> {
        let usual_methods = self.settings.payment_methods(self.handover());
        let chosen = match choices.channel {
            // A program that names no way to pay relies on the default in `GET /api/v1/shop`.
            Channel::Program => choices.payment.unwrap_or_else(|| default_of(&usual_methods)),
            Channel::Page | Channel::Phone => choices.payment.unwrap_or(self.payment),
        };
        if self.methods.contains(&chosen) {
            Ok(())
        } else if self.has_books_to_come() && usual_methods.contains(&chosen) {
            Err(Obstacle::NeedsPrepayment(self.methods.clone()))
        } else {
            Err(Obstacle::PaymentNotOffered(chosen, self.handover()))
        }
    }

    fn check_invoice_address(&self, customer: &Customer) -> Result<(), Obstacle> {
        // A program can't be asked for more, so staff add the address. A gift card gets no invoice.
        let is_exempt = self.channel == Channel::Program || sells_gift_card(&self.quote);
        let total = self.total().unwrap_or_default();
        if !is_exempt && self.settings.lacks_buyer_address(customer, total.cents()) {
            return Err(Obstacle::NeedsAddress);
        }
        Ok(())
    }

    /// Checks that what the gift cards leave could be paid online.
    pub fn check_online_payment(&self) -> Result<(), Obstacle> {
        if self.is_provider_refusing {
            return Err(Obstacle::OnlineUnavailable);
        }
        let first = self.first.total().less(self.card_share());
        let payments = std::iter::once(first).chain(self.later.iter().map(OfferedOrder::total));
        let minimum = payments.filter(|_| self.total().is_some()).find_map(|due| unmet_minimum(due, &self.currency));
        minimum.map_or(Ok(()), |minimum| Err(Obstacle::OnlineMinimum(minimum)))
    }
}

impl Obstacle {
    /// Returns the form's field that is to be changed, and what a page says about it. `None` if the offer on the page already shows
    /// the reason, beside the code, the card or the ways to pay.
    pub fn describe(&self, texts: Texts, currency: &str) -> Option<(&'static str, String)> {
        Some(match self {
            Self::NoDelivery(NoDelivery::Country(_)) => ("country", texts.checkout().no_delivery().into()),
            Self::NoDelivery(NoDelivery::Parcel) => ("postal_code", texts.rates().none_applies().into()),
            Self::NoDelivery(NoDelivery::Rate) => ("delivery_rate", texts.rates().not_offered().into()),
            Self::NeedsAddress => ("billing_street", texts.duties().needs_address().into()),
            Self::OnlineUnavailable => ("payment", texts.payments().online_unavailable().into()),
            Self::OnlineMinimum(minimum) => {
                ("payment", texts.payments().online_minimum(texts.money(minimum.cents(), currency)))
            }
            Self::PaymentNotOffered(..) | Self::NeedsPrepayment(_) | Self::Code(_) | Self::Card(_) => return None,
        })
    }
}

impl From<Obstacle> for Problem {
    fn from(obstacle: Obstacle) -> Self {
        let about_payment = |reason: String, advice: &str| {
            let detail = format!("{reason}: nothing was bought. {advice}");
            Self::definite(ProblemKind::PaymentNotOffered, detail).at("customer.payment")
        };
        let choose_another = "Choose another way to pay.";
        match obstacle {
            Obstacle::NoDelivery(error) => error.into(),
            Obstacle::Code(error) => error.into(),
            Obstacle::Card(error) => error.into(),
            Obstacle::NeedsAddress => Self::missing("customer.billing_address", "The invoice needs an address."),
            Obstacle::PaymentNotOffered(payment, handover) => {
                let handover = match handover {
                    Handover::Collection => "collection",
                    Handover::Delivery => "delivery",
                };
                about_payment(
                    format!("The shop does not offer the payment method “{}” for a {handover}", form_value(payment)),
                    "GET /api/v1/shop lists the payment methods.",
                )
            }
            Obstacle::NeedsPrepayment(methods) => {
                let names: Vec<_> = methods.into_iter().map(form_value).collect();
                let advice = format!("Pay with {}.", names.join(" or "));
                about_payment("Preorders and special orders are paid at once".into(), &advice)
            }
            Obstacle::OnlineUnavailable => {
                about_payment("The shop can't take online payments at the moment".into(), choose_another)
            }
            Obstacle::OnlineMinimum(minimum) => {
                about_payment(format!("An online payment needs a total of at least {minimum} cents"), choose_another)
            }
        }
    }
}

//! Prices a basket, and compares the total that a customer saw with what a purchase would cost now.

use super::Checkout;
use crate::books::browse::BrowseError;
use crate::common::currency::smallest_payment;
use crate::orders::payment_provider::{Payments, unmet_minimum};
use domain::billing::Amounts;
use domain::sale::{Basket, Line};
use domain::{ItemId, Problem, ProblemKind};
use futures::future::join_all;
use order_rules::long_waits::divide;
use pricing::{Contents, Discount, Inapplicable, QuoteLine};
use serve::clock;
use session::Seen;
use settings::{CardOffer, ChosenCards, Recipient};

impl Checkout {
    /// Returns the lines with their prices and tax classes, as far as this frontend knows them; `None` if a book can't be
    /// loaded, or is archived.
    pub async fn quote_lines(&self, lines: &[Line], seen: &Seen) -> Option<Vec<QuoteLine>> {
        self.quote_with(lines, None, seen).await?.ok()
    }

    /// Like [`Self::quote_lines`], at the prices that a discount leaves.
    pub async fn quote_with(
        &self,
        lines: &[Line],
        discount: Option<&Discount>,
        seen: &Seen,
    ) -> Option<Result<Vec<QuoteLine>, Inapplicable>> {
        let load = async |line: &Line| self.browse.offered_book(line.item, seen).await.ok();
        let books: Vec<_> = join_all(lines.iter().map(load)).await.into_iter().collect::<Option<_>>()?;
        let now_ms = clock::now_ms();
        let articles = books.iter().zip(lines).map(|(found, line)| {
            let book = found.value.state();
            (book, QuoteLine::new(book, line.quantity, now_ms))
        });
        Some(match discount {
            Some(discount) => discount.apply(&articles.collect::<Vec<_>>()),
            None => Ok(articles.map(|(_, line)| line).collect()),
        })
    }

    /// Returns the lines at this customer's prices; `None` also if their discount does not apply.
    pub async fn quote_for(
        &self,
        lines: &[Line],
        recipient: Option<&Recipient>,
        seen: &Seen,
    ) -> Option<Vec<QuoteLine>> {
        self.quote_with(lines, recipient.and_then(Recipient::discount), seen).await?.ok()
    }

    /// Returns what a parcel with these articles contains.
    pub async fn contents(&self, items: impl Iterator<Item = ItemId>, seen: &Seen) -> Result<Contents, Problem> {
        for result in join_all(items.map(|item| self.browse.book(item, seen))).await {
            match result {
                Ok(found) if !found.value.state().tax_class().is_books() || !found.value.state().is_book() => {
                    return Ok(Contents::OtherGoods);
                }
                // The catalog's refusal says which article is unknown.
                Ok(_) | Err(BrowseError::NoSuchItem(_)) => (),
                Err(error) => return Err(error.into()),
            }
        }
        Ok(Contents::OnlyBooks)
    }

    /// Returns the quote with which a purchase has this total in cents, with delivery and tax; `None` if the total is another one
    /// now, or unknown. Without a total, the quote may be empty.
    pub async fn confirm(
        &self,
        basket: &Basket,
        recipient: Option<&Recipient>,
        total_cents: Option<u64>,
        seen: &Seen,
    ) -> Option<Vec<QuoteLine>> {
        let lines = self.quote_for(basket.lines(), recipient, seen).await;
        let Some(total_cents) = total_cents else { return Some(lines.unwrap_or_default()) };
        let lines = lines?;
        let settings = self.settings.current();
        let cents = match recipient {
            Some(recipient) => order_totals(recipient, &lines).sum(),
            None => settings.pricing.quote(None, &lines, settings.today(), &self.currency).total_cents(),
        };
        (cents == total_cents).then_some(lines)
    }

    /// Returns these cards as a way to pay. What they leave is never too little for an online payment.
    pub fn card_payment(&self, cards: Vec<CardOffer>) -> ChosenCards {
        let takes_online = self.settings.current().stripe_key().is_some();
        ChosenCards { cards, smallest_rest: if takes_online { smallest_payment(&self.currency) } else { 0 } }
    }

    /// Fails with 409 if the order is to be paid online, and the provider would refuse the account or so small an amount.
    pub async fn check_online_payment(
        &self,
        payments: &Payments,
        lines: &[Line],
        recipient: Option<&Recipient>,
        seen: &Seen,
    ) -> Result<(), Problem> {
        let Some(recipient) = recipient.filter(|recipient| recipient.pays_online() && !lines.is_empty()) else {
            return Ok(());
        };
        let refusal = |reason: &str| {
            let detail = format!("{reason}: nothing was bought. Choose another way to pay.");
            Err(Problem::definite(ProblemKind::PaymentNotOffered, detail).at("customer.payment"))
        };
        let lines = self.quote_for(lines, Some(recipient), seen).await;
        let due_cents = lines.map(|lines| recipient.left_to_pay(amounts(recipient, &lines).total_cents()));
        if payments.is_refusing() && !(recipient.has_cards() && due_cents == Some(0)) {
            return refusal("The shop can't take online payments at the moment");
        }
        let Some(cents) = due_cents.and_then(|cents| unmet_minimum(cents, &self.currency)) else { return Ok(()) };
        refusal(&format!("An online payment needs a total of at least {cents} cents"))
    }
}

/// Returns the total in cents of each order that a checkout of these lines makes.
pub fn order_totals(recipient: &Recipient, lines: &[QuoteLine]) -> impl Iterator<Item = u64> {
    let parts: [Vec<QuoteLine>; 2] = divide(lines, &recipient.later).into();
    parts.into_iter().filter(|part| !part.is_empty()).map(|part| amounts(recipient, &part).total_cents())
}

/// Uses the terms that the order gets, not the settings, which may have changed since.
pub(super) fn amounts(recipient: &Recipient, lines: &[QuoteLine]) -> Amounts {
    pricing::amounts(recipient.taxes.clone(), recipient.shipment.as_ref(), lines)
}

//! [`Checkout`]: the one way to an order with a customer. The checkout page, the API and the desk's phone order only translate their
//! form or JSON into a request, and render the result.
//!
//! 1. [`Checkout::offer`] reads the books, the code and the gift cards. `offer.rs` works out from them what the shop would sell, and at
//!    what price. The basket, the checkout page and the phone order show that [`Offer`].
//! 2. Their form sends back the customer's choices, and what the page has [`Shown`].
//! 3. [`Checkout::place`] makes the offer again. It goes on only if the offer meets the shop's rules (`rules.rs`), and is the one shown.
//! 4. `terms.rs` turns the offer into a purchase, which [`super::purchases`] sends to the order tier like that of `/buy`.
//!
//! A repeated request gets its order, whatever has changed since. `place.rs` sees to that, so no entrance has to.

#[cfg(test)]
mod agreement;
mod cards;
mod offer;
mod place;
mod repeat;
mod request;
mod rules;
mod shown;
mod terms;

pub use cards::{EnteredCard, GiftCardPayment};
pub use offer::{EnteredDiscount, Offer, OfferedOrder};
pub use place::{PlaceError, Placed};
pub use request::{Channel, Choices, DiscountChoice, OrderRequest, Source};
pub use rules::Obstacle;
pub use shown::Shown;

use super::cart::Carts;
use super::codes::Codes;
use super::purchases::Purchases;
use crate::books::browse::Book;
use crate::books::sourcing::Sourcing;
use crate::orders::OrderService;
use domain::sale::{Line, QuoteLine};
use futures::future::join_all;
use offer::{Article, Facts};
use serve::clock;
use session::Seen;
use std::sync::Arc;

pub struct Checkout {
    pub(crate) purchases: Arc<Purchases>,
    pub(crate) carts: Arc<Carts>,
    pub(crate) codes: Arc<Codes>,
    pub(crate) orders: Arc<OrderService>,
    pub(crate) sourcing: Sourcing,
}

impl Checkout {
    /// Returns what the shop would sell these lines for. It is an offer also if something stands in the way of an order.
    pub async fn offer(&self, lines: &[Line], choices: &Choices, seen: &Seen) -> Offer {
        Offer::new(Box::pin(self.read_facts(lines, choices, seen)).await, choices)
    }

    async fn read_facts(&self, lines: &[Line], choices: &Choices, seen: &Seen) -> Facts {
        let OrderService { browse, settings, currency, payments, gift_cards, queues, .. } = &*self.orders;
        let find_card = async |typed: String| {
            let card = gift_cards.find(&typed, choices.guesser).await;
            (typed, card)
        };
        let (books, discount, cards, outage) = futures::join!(
            join_all(lines.iter().map(|line| browse.offered_book(line.item, seen))),
            self.read_discount(choices),
            join_all(choices.distinct_cards().into_iter().map(find_card)),
            queues.outage(if choices.may_wait.is_empty() { &[] } else { lines }),
        );
        let mut facts = Facts {
            settings: settings.current(),
            currency: currency.to_string(),
            now_ms: clock::now_ms(),
            ..Facts::default()
        };
        for (line, book) in lines.iter().zip(books) {
            match book {
                Ok(found) => {
                    facts.quote.push(QuoteLine::new(found.value.state(), line.quantity, facts.now_ms));
                    facts.articles.push(self.article(*line, found.value, choices));
                }
                Err(problem) => facts.missing_books.push(problem),
            }
        }
        Facts { discount, cards, outage, is_provider_refusing: payments.is_refusing(), ..facts }
    }

    fn article(&self, line: Line, book: Arc<Book>, choices: &Choices) -> Article {
        let expectation = match choices.channel {
            _ if !choices.may_wait.contains(&line.item) => None,
            Channel::Phone => Some(self.sourcing.staff_expectation(book.state())),
            Channel::Page | Channel::Program => self.sourcing.supply(book.state()).expectation(),
        };
        Article { line, for_sale: self.sourcing.copies_for_sale(book.state()), expectation, book }
    }

    async fn read_discount(&self, choices: &Choices) -> Option<EnteredDiscount> {
        let discount = match choices.discount.as_ref()? {
            DiscountChoice::Code(typed) => self.codes.discount(typed, choices.guesser).await,
            DiscountChoice::Staff(discount) => Ok(discount.clone()),
        };
        Some(EnteredDiscount { refusal: discount.as_ref().err().copied(), discount: discount.ok() })
    }
}

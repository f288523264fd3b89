//! What a checkout says about books that have to come first: their dates, and the copies that get a later order of their own.
//!
//! The form sends both back, so that no order is placed for a date, or in a division, that the customer has not seen.

use super::form::CheckoutForm;
use domain::sale::{Basket, Line};
use domain::waiting::{AwaitedLine, Expectation};
use domain::{ItemId, Problem};
use order_rules::long_waits::{CartLine, later_lines};
use public_api::v1::Cart;
use shop::Shop;

/// The name of [`Expectation::Unconfirmed`] in the field `dates`.
const UNCONFIRMED: &str = "unconfirmed";

#[derive(Debug, Default)]
pub(super) struct Waits {
    pub(super) awaited: Vec<AwaitedLine>,
    pub(super) later: Vec<Line>,
}

impl Waits {
    /// Decides for a cart whose customer waits for these lines.
    pub(super) async fn new(shop: &Shop, cart: &Cart, mut awaited: Vec<AwaitedLine>) -> Result<Self, Problem> {
        let lines = cart.offered_lines().unwrap_or_default();
        awaited.retain(|awaited| lines.iter().any(|line| line.item == awaited.item));
        let books = shop.books.browse.known_books(awaited.iter().map(|line| line.item).collect()).await?;
        let to_come = || awaited.iter().filter(|awaited| !awaited.expectation.is_unconfirmed());
        // The first order can't take the copies on the shelf if a catalog that holds some does not respond.
        let outage = shop.buying.checkout.outage(if to_come().next().is_some() { &lines } else { &[] }).await;
        let within_reach = |item| books.get(&item).filter(|_| !outage.is_short(item));
        let cart_line = |line: Line| CartLine {
            line,
            for_sale: within_reach(line.item).map_or(0, |book| shop.books.sourcing.copies_for_sale(book.state())),
            is_limited: books.get(&line.item).is_some_and(|book| book.state().stock_only.value),
            expectation: to_come().find(|awaited| awaited.item == line.item).map(|awaited| awaited.expectation),
        };
        let later = later_lines(&lines.into_iter().map(cart_line).collect::<Vec<_>>(), shop.settings.current().today());
        Ok(Self { awaited, later })
    }

    /// Whether a book has yet to come. An unconfirmed one is in the shop.
    pub(super) fn has_books_to_come(&self) -> bool {
        self.awaited.iter().any(|line| !line.expectation.is_unconfirmed())
    }

    pub(super) fn has_unconfirmed_lines(&self) -> bool {
        self.awaited.iter().any(|line| line.expectation.is_unconfirmed())
    }

    /// Whether the first order, or the only one, waits for nothing but a confirmation.
    pub(super) fn needs_only_confirmation(&self) -> bool {
        let is_later = |awaited: &AwaitedLine| self.later.iter().any(|line| line.item == awaited.item);
        self.awaited.iter().all(|awaited| awaited.expectation.is_unconfirmed() || is_later(awaited))
    }

    /// Whether the first order, or the only one, waits for a book.
    pub(super) fn is_first_order_waiting(&self) -> bool {
        self.awaited.iter().any(|awaited| self.later.iter().all(|line| line.item != awaited.item))
    }

    /// The value of the field `dates`, such as `4:by-2027-01-04 7:none`.
    pub(super) fn dates_field(&self) -> String {
        let date = |line: &AwaitedLine| format!("{}:{}", line.item, date_name(line.expectation));
        self.awaited.iter().map(date).collect::<Vec<_>>().join(" ")
    }

    /// The value of the field `later`, such as `4:1 7:2`.
    pub(super) fn later_field(&self) -> String {
        self.later.iter().map(|line| format!("{}:{}", line.item, line.quantity.units())).collect::<Vec<_>>().join(" ")
    }

    /// The lines for which the form has shown another date.
    pub(super) fn new_dates<'a>(&'a self, form: &'a CheckoutForm) -> impl Iterator<Item = &'a AwaitedLine> {
        self.awaited
            .iter()
            .filter(|line| shown_date(form, line.item).is_some_and(|date| date != date_name(line.expectation)))
    }

    /// Whether the form has shown other copies as coming later. A form without dates has shown no wait at all.
    pub(super) fn has_other_division(&self, form: &CheckoutForm) -> bool {
        !form.dates.is_empty() && !self.awaited.is_empty() && form.later != self.later_field()
    }

    pub(super) fn is_as_shown(&self, form: &CheckoutForm) -> bool {
        let has_its_date = |line: &AwaitedLine| shown_date(form, line.item) == Some(&date_name(line.expectation));
        self.awaited.iter().all(has_its_date) && !self.has_other_division(form)
    }
}

/// Whether the checkout will make two orders of this cart. If its books can't be read now, the checkout says so later.
pub(in crate::pages) async fn makes_two_orders(shop: &Shop, cart: &Cart, awaited: Vec<AwaitedLine>) -> bool {
    Waits::new(shop, cart, awaited).await.is_ok_and(|waits| !waits.later.is_empty())
}

/// Whether the form has said that the copies of this book can't be confirmed.
pub(super) fn is_shown_as_unconfirmed(form: &CheckoutForm, item: ItemId) -> bool {
    shown_date(form, item) == Some(UNCONFIRMED)
}

fn shown_date(form: &CheckoutForm, item: ItemId) -> Option<&str> {
    let mut dates = form.dates.split(' ').take(Basket::MAX_LINES).filter_map(|entry| entry.split_once(':'));
    dates.find(|(id, _)| id.parse().ok() == Some(item)).map(|(_, date)| date)
}

/// Returns a name that differs exactly if the customer reads other words.
fn date_name(expectation: Expectation) -> String {
    match expectation {
        Expectation::By(day) => format!("by-{day}"),
        Expectation::Usually(days, _) => format!("usually-{days}"),
        Expectation::Month(day) => format!("in-{}", day.last_of_month()),
        Expectation::OnSale(day) => format!("from-{day}"),
        Expectation::NoDate => "none".into(),
        Expectation::Unconfirmed => UNCONFIRMED.into(),
    }
}

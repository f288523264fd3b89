//! Places the order of the checkout's form, and decides what the customer sees if nothing was bought.

use super::cards::EnteredCards;
use super::customer::DetailsError;
use super::form::YES;
use super::notice::Occasion;
use super::waits::{Waits, is_shown_as_unconfirmed};
use super::{CheckoutVisit, FOUND, GiftSource, Source};
use crate::pages::cart::{in_words, with_alert};
use crate::pages::discount;
use crate::pages::give::{self, GiftRefusal};
use crate::pages::newsletter::ask_for_consent;
use crate::pages::obstacles::recent_orders;
use crate::pages::order::EARLIER;
use crate::pages::order::forwarding;
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use domain::account::Email;
use domain::order::{Order, Receipt};
use domain::sale::{Basket, Line, Refused};
use domain::{Fulfilment, IdempotencyKey, ItemId, OrderId, Problem, Quantity, Shortfall, VisitorLimit};
use futures::future::join_all;
use pricing::Contents;
use settings::{Recipient, ShopSettings};
use shop::ObjectsError;
use shop::buying::cart::{CartError, CartPurchase, CheckoutError};
use shop::buying::checkout::{KeyedPurchase, PurchaseError, order_totals};
use shop::buying::gifts::{GiftError, Giver};
use shop::orders::progress::cards::refusal_note;
use shop::people::subscribers::SignUpForm;
use std::collections::BTreeSet;
use web::failure::{PageRefusal, PageResult, RetrySafety, of_purchase};
use web::form_error::Error;
use web::payment_choice::online_obstacle;
use web::visitor;

/// Why a purchase has no receipt.
enum Failure {
    /// The lines or the total are not those that the customer saw.
    NotAsSeen,
    /// These lines have too little stock.
    Short(Vec<Shortfall>),
    /// The visitor may not order this today.
    OverLimit(VisitorLimit),
    /// The cart exceeds the limits of an order.
    CartFull,
    /// The key has already made this order, of other books or for another customer.
    OtherOrder(OrderId),
    /// The list has nothing to give.
    Gift(GiftSource, Box<GiftRefusal>),
    /// A catalog that does not respond holds the copies of this book.
    HeldElsewhere(ItemId, Problem),
    /// The same request may succeed later.
    Temporary(Problem),
}

impl From<PurchaseError> for Failure {
    fn from(error: PurchaseError) -> Self {
        match error {
            PurchaseError::Refused(Refused::Short { lines }) => Self::Short(lines),
            PurchaseError::Refused(Refused::OtherBasket { order }) => Self::OtherOrder(order),
            PurchaseError::Refused(Refused::HeldElsewhere { item, .. }) => {
                Self::HeldElsewhere(item, of_purchase(&error))
            }
            PurchaseError::OverLimit(limit) => Self::OverLimit(limit),
            error => Self::Temporary(of_purchase(&error)),
        }
    }
}

impl From<CheckoutError> for Failure {
    fn from(error: CheckoutError) -> Self {
        match error {
            CheckoutError::Empty | CheckoutError::NotAsSeen => Self::NotAsSeen,
            CheckoutError::Cart(CartError::TooMuch(_)) => Self::CartFull,
            CheckoutError::Unsure | CheckoutError::Cart(CartError::Objects(ObjectsError::Uncertain)) => {
                Self::Temporary(CheckoutError::Unsure.into())
            }
            CheckoutError::Cart(error) => Self::Temporary(in_words(error)),
            CheckoutError::Purchase(error) => error.into(),
        }
    }
}

impl CheckoutVisit<'_> {
    /// Buys, and redirects to the order, so that a reload buys nothing.
    pub(super) async fn order(mut self, key: IdempotencyKey) -> PageResult {
        let settings = match self.shop.settings.loaded().await {
            Ok(settings) => settings,
            Err(error) => return Err(self.retry_page(in_words(error.into()))),
        };
        let texts = visitor::texts(self.request);
        // For such a collection, the page shows the billing fields without their checkbox.
        if !self.form.is_delivery() && self.form.shown_total().is_some_and(|cents| settings.needs_buyer_address(cents))
        {
            self.form.customer.has_billing = YES.into();
        }
        let contents = self.contents(&settings).await?;
        let mut recipient = match self.form.recipient(&settings, contents, texts, &self.shop.currency) {
            Ok(recipient) => recipient,
            Err(DetailsError::Fields(errors)) => return self.show(Occasion::Errors(errors)).await,
            Err(DetailsError::ChoiceNotOffered) => return self.show(Occasion::Review).await,
        };
        let has_new_rate = self.form.is_delivery()
            && self
                .form
                .rate_choice(&settings, contents, self.form.total)
                .is_some_and(|choice| choice.has_new_default());
        if self.form.has_unchecked_code() || self.form.has_unchecked_card() || has_new_rate {
            return self.show(Occasion::Review).await;
        }
        if !self.form.is_code_applied.is_empty() {
            self.grant_code(&mut recipient).await;
        }
        let Some(total) = self.form.shown_total() else { return self.show(Occasion::Review).await };
        if settings.lacks_buyer_address(&recipient.customer, total) {
            let error = Error::in_field("billing_street", texts.duties().needs_address());
            return self.show(Occasion::Errors(vec![error])).await;
        }
        if !self.agree_on_waits(&mut recipient, &key).await? {
            return self.show(Occasion::Review).await;
        }
        let from = visitor::address(self.request);
        recipient.cards =
            EnteredCards::check(self.shop, texts, &self.form, &recipient.awaited, from, false).await.payment;
        let totals = self.order_totals(&recipient, total).await?;
        let has_cards_as_shown = recipient.cards.cents(totals.first().copied().unwrap_or(0)) == self.form.card_cents;
        let is_covered = self.form.card_cents > 0 && total == self.form.card_cents;
        if recipient.pays_online()
            && !is_covered
            && let Some(text) = online_obstacle(self.shop, texts, totals.into_iter().min())
        {
            return self.show(Occasion::Errors(vec![Error { field: "payment", text }])).await;
        }
        visitor::limit_orders(self.request, self.shop).map_err(|error| self.retry_page(error.into()))?;
        // No basket has this total. So nothing is bought, but a repeated form still finds the order that has emptied its cards.
        let total = if has_cards_as_shown { total } else { u64::MAX };
        Box::pin(self.buy(key, recipient, total)).await
    }

    /// Buys at this total in cents, and shows the order or the reason why there is none.
    async fn buy(mut self, key: IdempotencyKey, recipient: Recipient, total: u64) -> PageResult {
        let email = recipient.customer.email.clone();
        let outcome = match self.source.clone() {
            Source::Cart => self.buy_cart(key, recipient, total).await,
            Source::Book(line) => self.buy_book(line, key, recipient, total).await,
            Source::Gift(gift) => self.buy_gift(gift, &recipient, total).await,
        };
        let order = match outcome {
            Ok(receipt) => receipt.order,
            Err(failure) => return self.explain(failure).await,
        };
        match refusal_note(visitor::texts(self.request), &order) {
            Some(reason) => self.start_again(&order, reason).await,
            None => Ok(self.show_order(&order, email).await),
        }
    }

    /// Shows the checkout again after its order has lost the race for a gift card or a code.
    async fn start_again(self, order: &Order, reason: String) -> PageResult {
        let refill = async || self.shop.buying.carts.refill(&self.session.buyer(), order, &self.session.seen).await;
        // The order's page says the same, and offers to fill the cart.
        let is_shown = order.fulfilment() == Fulfilment::Cancelled
            && (self.source != Source::Cart || refill().await.is_ok_and(|refill| !refill.cart.lines.is_empty()));
        if !is_shown {
            return Ok(self.redirect(&order.page_path()));
        }
        join_all(order.lines.iter().map(|line| self.shop.books.browse.refill(line.item))).await;
        self.show(Occasion::LostRace(reason)).await
    }

    async fn show_order(&self, order: &Order, email: Option<Email>) -> HttpResponse {
        let order = self.shop.orders.place_later_order(order).await;
        let is_findable = match &email {
            Some(email) => self.shop.orders.make_findable(&order, email).await,
            None => false,
        };
        if let Some(email) = email.filter(|_| !self.form.newsletter.is_empty()) {
            ask_for_consent(self.shop, self.request, email, SignUpForm::Checkout);
        }
        let response = self.redirect(&format!("{}{}", order.page_path(), if is_findable { FOUND } else { "" }));
        forwarding::request(
            self.request,
            &order,
            discount::remember_cards(self.request, "", discount::remember(self.request, None, response)),
        )
    }

    /// Gives the order the discount that the page has shown. If the code no longer applies, the total differs from the one on the
    /// button. Then nothing is bought, but a repeated form still finds its order.
    async fn grant_code(&self, recipient: &mut Recipient) {
        let from = visitor::address(self.request);
        let discount = self.shop.buying.codes.discount(&self.form.code, Some(from), &self.shop.pages).await;
        if let Err(error) = discount.and_then(|discount| Ok(recipient.grant(discount)?)) {
            tracing::debug!(%error, "a discount code no longer applies");
        }
    }

    /// Returns what the parcel contains. The cart is read only if a delivery rate depends on that.
    async fn contents(&self, settings: &ShopSettings) -> Result<Contents, PageRefusal> {
        if !self.form.is_delivery() || !settings.delivery().depend_on_contents() {
            return Ok(Contents::OnlyBooks);
        }
        let cart = self.source.load(self.shop, &self.session).await?;
        let contents = self.shop.buying.checkout.contents(cart.lines.iter().map(|line| line.item), &self.session.seen);
        contents.await.map_err(|problem| self.retry_page(problem))
    }

    /// Gives the recipient the lines that wait, and those that come later. Returns whether the customer has seen them like that.
    async fn agree_on_waits(&self, recipient: &mut Recipient, key: &IdempotencyKey) -> Result<bool, PageRefusal> {
        // The form says which lines wait, not the stock, so that a repetition asks for the same sale.
        let items = self.form.awaited_items();
        if items.is_empty() || matches!(self.source, Source::Gift(_)) {
            return Ok(true);
        }
        let shop = self.shop;
        let (unconfirmed, to_come): (BTreeSet<_>, _) =
            items.into_iter().partition(|item| is_shown_as_unconfirmed(&self.form, *item));
        let books = shop.books.browse.known_books(to_come).await.map_err(|problem| self.retry_page(problem))?;
        recipient.awaited = books.values().filter_map(|book| shop.books.sourcing.awaited_line(book.state())).collect();
        let cart = self.source.load(shop, &self.session).await?;
        // If the catalog is back by now, these lines are sold at once.
        let outage = shop.buying.checkout.outage(&cart.offered_lines().unwrap_or_default()).await;
        recipient.awaited.extend(outage.unconfirmed.into_iter().filter(|line| unconfirmed.contains(&line.item)));
        let waits =
            Waits::new(shop, &cart, recipient.awaited.clone()).await.map_err(|problem| self.retry_page(problem))?;
        recipient.later.clone_from(&waits.later);
        if waits.is_as_shown(&self.form) {
            return Ok(true);
        }
        // A repeated purchase of one book returns its order, whatever has changed since. A cart is empty by then.
        let order = shop.buying.checkout.order_of_key(&self.session.buyer(), key).await;
        Ok(order.map_err(|error| self.retry_page(of_purchase(&error)))?.is_some())
    }

    /// Returns the cents of each order that the checkout makes; none if they are not known.
    async fn order_totals(&self, recipient: &Recipient, total: u64) -> Result<Vec<u64>, PageRefusal> {
        if recipient.later.is_empty() {
            return Ok(vec![total]);
        }
        let cart = self.source.load(self.shop, &self.session).await?;
        let lines = cart.offered_lines().unwrap_or_default();
        let lines = self.shop.buying.checkout.quote_for(&lines, Some(recipient), &self.session.seen).await;
        Ok(lines.map_or_default(|lines| order_totals(recipient, &lines).collect()))
    }

    async fn buy_cart(&mut self, key: IdempotencyKey, recipient: Recipient, total: u64) -> Result<Receipt, Failure> {
        let from = visitor::limited_buyer(self.request).await;
        let purchase = CartPurchase {
            key,
            snapshot: self.form.snapshot(),
            total_cents: Some(total),
            recipient: Some(recipient),
            from,
        };
        let bought = self.shop.buying.carts.checkout(&mut self.session, &purchase).await?;
        self.shop.buying.checkout.check_repeat(&bought, purchase.recipient.as_ref()).await?;
        Ok(bought.receipt)
    }

    async fn buy_book(
        &mut self,
        line: Line,
        key: IdempotencyKey,
        recipient: Recipient,
        total: u64,
    ) -> Result<Receipt, Failure> {
        let checkout = &self.shop.buying.checkout;
        let basket = Basket::single(line.item, line.quantity);
        let quote = checkout.confirm(&basket, Some(&recipient), Some(total), &self.session.seen).await;
        let is_as_seen = quote.is_some();
        let quote = quote.unwrap_or_default();
        let from = visitor::limited_buyer(self.request).await;
        let purchase =
            KeyedPurchase { basket, buyer: self.session.buyer(), key, recipient: Some(recipient), quote, from };
        // A repeated purchase returns its order, whatever that would cost now.
        if !is_as_seen && !checkout.has_order(&purchase).await? {
            return Err(Failure::NotAsSeen);
        }
        Ok(checkout.buy(&purchase, &mut self.session.seen).await?.receipt)
    }

    async fn buy_gift(&mut self, source: GiftSource, recipient: &Recipient, total: u64) -> Result<Receipt, Failure> {
        let (shop, texts) = (self.shop, visitor::texts(self.request));
        let refuse = |refusal| match refusal {
            GiftRefusal::Failed(problem) => Failure::Temporary(problem),
            refusal @ GiftRefusal::WithMessage(..) => Failure::Gift(source.clone(), Box::new(refusal)),
        };
        let (gift, marked) = give::load_gift(shop, texts, &source).await.map_err(refuse)?;
        let giver = self.session.buyer();
        let basket = Basket::single(source.item, Quantity::ONE);
        let quote = shop.buying.checkout.confirm(&basket, Some(recipient), Some(total), &self.session.seen).await;
        if quote.is_none() && gift.order_of(&shop.buying.checkout, &giver).await?.is_none() {
            return Err(Failure::NotAsSeen);
        }
        let quote = quote.unwrap_or_default();
        let giver = Giver { buyer: &giver, recipient, from: visitor::limited_buyer(self.request).await };
        let result = gift.give(&shop.buying.checkout, &marked, giver, &quote, &mut self.session.seen).await;
        result.map_err(|error| match error {
            GiftError::Purchase(error) => error.into(),
            GiftError::AllGiven | GiftError::Order(_) | GiftError::Mark(_) => {
                refuse(GiftRefusal::from_error(texts, error, texts.gifts().all_given()))
            }
        })
    }

    async fn explain(mut self, failure: Failure) -> PageResult {
        match failure {
            Failure::NotAsSeen => self.show(Occasion::Review).await,
            Failure::Short(lines) => {
                join_all(lines.iter().map(|line| self.shop.books.browse.refill(line.item))).await;
                self.orders = recent_orders(self.shop, &self.session).await;
                self.show(Occasion::Shortage(lines)).await
            }
            Failure::OverLimit(limit) => {
                self.orders = recent_orders(self.shop, &self.session).await;
                self.show(Occasion::OverLimit(limit)).await
            }
            Failure::CartFull => {
                let cart = self.source.load(self.shop, &self.session).await?;
                let text = visitor::texts(self.request).cart().full();
                Ok(with_alert(self.shop, self.request, &mut self.session, StatusCode::CONFLICT, &cart, text).await)
            }
            Failure::OtherOrder(order) => Ok(self.redirect(&format!("/orders/{order}?{EARLIER}"))),
            Failure::Gift(gift, refusal) => {
                let response = refusal.show(self.shop, self.request, gift.list, &self.session).await?;
                Ok(self.with_session(response))
            }
            // The outage has begun while the form was open. The page comes back, and offers to wait.
            Failure::HeldElsewhere(item, _) if self.can_offer_to_wait(item).await? => self.show(Occasion::Review).await,
            Failure::HeldElsewhere(_, problem) | Failure::Temporary(problem) => Err(self.retry_page(problem)),
        }
    }

    /// Whether the page would now say something new about the copies of this book.
    async fn can_offer_to_wait(&self, item: ItemId) -> Result<bool, PageRefusal> {
        let cart = self.source.load(self.shop, &self.session).await?;
        let outage = self.shop.buying.checkout.outage(&cart.offered_lines().unwrap_or_default()).await;
        let is_affected = !outage.unconfirmed.is_empty() || !outage.shortfalls.is_empty();
        Ok(is_affected && !matches!(self.source, Source::Gift(_)) && !self.form.awaited_items().contains(&item))
    }

    /// Returns an error page that retries with the same key. Whatever happened, there is only one order.
    fn retry_page(&self, problem: Problem) -> PageRefusal {
        PageRefusal::from(problem).with_retry(self.retry(RetrySafety::BuysOnce)).with_way_back(self.source.origin())
    }
}

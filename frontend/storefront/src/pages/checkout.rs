//! `/checkout`: one page that buys the cart, a single book or a gift, for guests and members.
//!
//! Its form has a key that was created with the page. A double click, a reload or the Back button sends the same key, and the
//! same key never creates a second order. The form also sends the total that it shows, and buys at no other.

mod cards;
mod choices;
mod customer;
mod form;
mod notice;
mod page;
mod purchase;
mod source;
mod summary;
pub(super) mod waits;

use super::cart::in_words;
use super::discount;
use super::form::{owner, signed_out, verify_form_session};
use super::give;
use super::obstacles::{LOOKUP_TIMEOUT, recent_orders};
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::order::Order;
use domain::sale::Line;
use domain::{ItemId, Quantity};
use form::CheckoutForm;
use notice::Occasion;
use serve::input::Form;
use session::Session;
use shop::Shop;
use shop::buying::cart::CartError;
use shop::orders::progress::online::invites_payment;
use tokio::time::timeout;
use web::failure::{PageRefusal, PageResult, Retry, RetrySafety};
use web::page::{no_store, see_other};
use web::visitor;

pub(super) use page::{LegalNote, legal_notes, test_mode_note};
pub(super) use source::{GiftSource, Source, parse_quantity};
pub(super) use summary::price_or_free;

/// Query in the address of an order that can be found by its number and an e-mail address.
pub(super) const FOUND: &str = "?found=1";

struct CheckoutVisit<'a> {
    shop: &'a Shop,
    request: &'a HttpRequest,
    session: Session,
    source: Source,
    form: CheckoutForm,
    /// The visitor's latest orders, if the page offers to finish their payments.
    orders: Vec<Order>,
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    let source = Source::from_request(&shop, &request)?;
    let session = visitor::owner_or_new(&request, &shop).await;
    if let Source::Gift(gift) = &source
        && let Some(response) = give::instead_of_checkout(&shop, &request, gift, &session).await?
    {
        return Ok(visitor::with_session(&shop, &request, &session, response));
    }
    let orders = recent_orders(&shop, &session).await;
    if let Some(order) = orders.first().filter(|order| invites_payment(order) && is_same_purchase(&source, order)) {
        return Ok(no_store(visitor::with_session(&shop, &request, &session, see_other(&order.page_path()))));
    }
    let form = timeout(LOOKUP_TIMEOUT, prefilled_form(&shop, &session, &orders)).await;
    let mut form = form.unwrap_or_else(|_| CheckoutForm::from_customer(None, &shop.settings.current()));
    form.code = discount::remembered(&request);
    form.gift_cards = discount::remembered_cards(&request);
    if matches!(source, Source::Gift(_)) {
        form.is_gift = form::YES.into();
    }
    CheckoutVisit { shop: &shop, request: &request, session, source, form, orders }.show(Occasion::Arrival).await
}

/// Whether a checkout would only repeat this order, as after the browser's Back button on the payment page. A cart is empty by
/// then, and its page offers the order.
fn is_same_purchase(source: &Source, order: &Order) -> bool {
    let lines = order.open_lines().map(|line| (line.item, line.quantity));
    matches!(source, Source::Book(line) if lines.eq([(line.item, line.quantity)]))
}

/// Returns the form with the details of the visitor's latest order. A member without one gets the account's e-mail address, and
/// the details of an order that they placed as a guest with that address. Another address may be another person's.
async fn prefilled_form(shop: &Shop, session: &Session, orders: &[Order]) -> CheckoutForm {
    let settings = shop.settings.current();
    let latest = orders.iter().find(|order| order.buyer == session.buyer()).or(orders.first());
    let customer = match latest {
        Some(order) => shop.orders.customer_for_next_order(order).await,
        None => None,
    };
    let is_own = customer.is_some() && latest.is_some_and(|order| order.buyer == session.buyer());
    let Some(member) = session.member().filter(|_| !is_own) else {
        return CheckoutForm::from_customer(customer.as_ref(), &settings);
    };
    let email = shop.people.accounts.who(member).await.ok().and_then(|visitor| visitor.email);
    let email = email.map_or_default(String::from);
    let customer = customer.filter(|customer| customer.email_text().eq_ignore_ascii_case(&email));
    let mut form = CheckoutForm::from_customer(customer.as_ref(), &settings);
    form.customer.email = email;
    form
}

/// Handles the buttons of the form.
pub(super) async fn submit(
    shop: Data<Shop>,
    Form(fields): Form<Vec<(String, String)>>,
    request: HttpRequest,
) -> PageResult {
    let mut form = CheckoutForm::from_fields(fields)?;
    let source = Source::from_request(&shop, &request)?;
    let token = Some(form.token.as_str());
    let session = match source {
        Source::Cart => owner(&shop, &request, token, &source.href()).await?,
        Source::Book(_) | Source::Gift(_) => {
            let session = verify_form_session(&shop, &request, token, &source.href())?;
            if !shop.people.accounts.session_is_valid_or_unknown(session.member()).await {
                return Ok(signed_out(&shop, &request, session, &source.href()));
            }
            session
        }
    };
    let key = form.key()?;
    let entry = std::mem::take(&mut form.entry);
    if !form.remove_code.is_empty() {
        form.code.clear();
    } else if discount::is_card(&shop, &request, &entry).await {
        form.gift_card = entry;
    } else if !entry.trim().is_empty() {
        form.code = entry;
    }
    let visit = CheckoutVisit { shop: &shop, request: &request, session, source, form, orders: Vec::new() };
    match visit.form.change()? {
        Some((item, quantity)) => visit.change_line(item, quantity).await,
        None if visit.form.is_update() => visit.show(Occasion::Update).await,
        None => Box::pin(visit.order(key)).await,
    }
}

impl CheckoutVisit<'_> {
    /// Changes a line, and shows the checkout again with everything that was typed. No quantity removes the line.
    async fn change_line(mut self, item: ItemId, quantity: Option<Quantity>) -> PageResult {
        match (&mut self.source, quantity) {
            (Source::Cart, _) => self.change_cart(item, quantity).await?,
            (Source::Book(line), Some(quantity)) => *line = Line { quantity, ..*line },
            (Source::Book(_), None) | (Source::Gift(_), _) => return Ok(self.redirect(&self.source.origin())),
        }
        self.show(Occasion::QuantityChange).await
    }

    async fn change_cart(&self, item: ItemId, quantity: Option<Quantity>) -> Result<(), PageRefusal> {
        match self.shop.buying.carts.set(&self.session.buyer(), item, quantity, &self.session.seen).await {
            // Another tab may have removed it.
            Ok(_) | Err(CartError::NotInIt(_)) => Ok(()),
            Err(error) => Err(PageRefusal::from(in_words(error)).with_retry(self.retry(RetrySafety::NothingChanged))),
        }
    }

    /// Returns a form that sends this request again, with the same key.
    fn retry(&self, hint: RetrySafety) -> Retry {
        let form = CheckoutForm { token: self.shop.people.signer.form_token(&self.session), ..self.form.clone() };
        Retry { action: self.source.href(), fields: form.into_fields(), hint }
    }

    fn redirect(&self, to: &str) -> HttpResponse {
        self.with_session(see_other(to))
    }

    fn with_session(&self, response: HttpResponse) -> HttpResponse {
        visitor::with_session(self.shop, self.request, &self.session, response)
    }
}

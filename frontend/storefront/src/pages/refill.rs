//! `/orders/{uuid}/cart`: puts the books of an order that was not paid online back into the visitor's cart. The order's link is
//! the permission, because the visitor may come from a mail, without a session.

use super::cart::{in_words, with_alert};
use super::checkout::CheckoutForm;
use super::order::linked_order;
use super::{discount, draft};
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::Problem;
use domain::discount::DiscountName;
use domain::fulfilment::Remainder;
use domain::order::Order;
use order_rules::{balances, online_payment};
use serde::Deserialize;
use serve::input::Form;
use session::Session;
use shop::Shop;
use shop::buying::cart::CartError;
use shop::orders::progress::online::is_abandoned;
use web::draft::Draft;
use web::failure::{PageRefusal, PageResult};
use web::page::{no_store, see_other};
use web::visitor;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct RefillForm {
    /// Present if an order that still waits for its payment is to be cancelled first.
    cancel: Option<String>,
}

/// Redirects a reload to the order.
pub(super) async fn back(shop: Data<Shop>, id: Path<String>, request: HttpRequest) -> PageResult {
    let order = linked_order(&shop, &request, &id).await?;
    Ok(no_store(see_other(&order.page_path())))
}

pub(super) async fn submit(
    shop: Data<Shop>,
    id: Path<String>,
    Form(form): Form<RefillForm>,
    request: HttpRequest,
) -> PageResult {
    serve::intent::reject_cross_site(&request)?;
    let order = linked_order(&shop, &request, &id).await?;
    let page = order.page_path();
    let refusal = |problem: Problem| PageRefusal::from(problem).with_way_back(page.clone());
    let mut session = visitor::owner_or_new(&request, &shop).await;
    visitor::newcomer_with_cart(&request, &shop, &session).map_err(|error| refusal(error.into()))?;
    // The customer may have paid in another tab.
    let (mut order, _) = shop.orders.follow_money(order).await;
    if form.cancel.is_some()
        && (online_payment::is_awaited(&order) || balances::awaits_draws(&order))
        && may_cancel(&order)
    {
        order = cancel(&shop, &order).await.map_err(refusal)?;
    }
    let placed = draft::load(&shop, &request, &session).await.placed.filter(|placed| placed.link == order.link());
    if let Some(checkout) = placed.and_then(|placed| placed.checkout).filter(|_| form.cancel.is_some()) {
        return Ok(no_store(see_other(&checkout)));
    }
    // The list would not learn of a gift that is ordered from the cart.
    if !is_abandoned(&order) || order.is_gift() || order.buys_gift_card() {
        return Ok(no_store(see_other(&page)));
    }
    let refill = match shop.buying.carts.refill(&session.buyer(), &order, &session.seen).await {
        Ok(refill) => refill,
        Err(CartError::TooMuch(_)) => {
            let cart = super::cart::load_cart(&shop, &session, "/cart").await?;
            let text = visitor::texts(&request).cart().full();
            return Ok(with_alert(&shop, &request, &mut session, StatusCode::CONFLICT, &cart, text).await);
        }
        Err(error) => return Err(refusal(in_words(error))),
    };
    session.saw_in_cart(refill.cart.units());
    let short: Vec<String> = refill.short.iter().map(ToString::to_string).collect();
    let response =
        restore_entries(&shop, &request, &session, &order, format!("/cart?refilled={}", short.join("."))).await;
    Ok(visitor::with_session(&shop, &request, &session, no_store(response)))
}

/// Redirects to the cart with what the customer had entered for the order. The browser that has placed it still has all of that in its
/// draft. Any other gets the details and the code from the order, which does not know the codes of its gift cards.
async fn restore_entries(
    shop: &Shop,
    request: &HttpRequest,
    session: &Session,
    order: &Order,
    cart: String,
) -> HttpResponse {
    let draft = draft::load(shop, request, session).await;
    let had_card = order.checkout_card_cents() > 0 && balances::checkout_refusal(order).is_none();
    let mut response = see_other(&if had_card && draft.cards.is_empty() { cart + "&card=1" } else { cart });
    if let Some(DiscountName::Code(name)) = order.discount().map(|discount| &discount.name) {
        response = discount::with_cookie(request, name.as_str(), response);
    }
    if draft.fields.is_empty()
        && let Some(customer) = shop.orders.customer_for_next_order(order).await
    {
        let restored = CheckoutForm::from_same_order(&customer, &shop.settings.current()).to_draft(String::new());
        let cookie = draft::cookie(shop, request, session, Draft { cards: draft.cards, ..restored });
        response = visitor::with_cookie(response, &cookie);
    }
    response
}

/// Whether an unpaid order may be cancelled without a question. After a split, that could raise the price of the other part.
pub(super) fn may_cancel(order: &Order) -> bool {
    order.split_lines().is_empty()
}

/// Cancels the whole order, and returns it.
async fn cancel(shop: &Shop, order: &Order) -> Result<Order, Problem> {
    let lines: Vec<Remainder> = order.open_lines().map(|line| Remainder::nothing(line.item)).collect();
    shop.orders.cancel_copies(order, &lines).await?;
    Ok(shop.order_reader.by_link(&order.link(), None).await?.order)
}

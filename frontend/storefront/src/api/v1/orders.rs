//! `/api/v1/orders`: purchases of several books, all or nothing; one order by its id; and the orders of the session's visitor.
//!
//! The buyer is the visitor whose session comes with the request, as on the pages. Without a session the order has no buyer, as
//! in the classic API. These endpoints never start a session: the new buyer would turn a retry with the same key into another
//! order.

use super::terms::RequestedTerms;
use crate::anonymous::check_anonymous_purchase;
use crate::api::keyed::keyed;
use actix_web::http::header::LOCATION;
use actix_web::web::{Bytes, Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::customer::Customer;
use domain::draw::MAX_CARDS;
use domain::order::Receipt;
use domain::sale::Line;
use domain::waiting::AwaitedLine;
use domain::{IdempotencyKey, Problem, ProblemKind};
use futures::future::{join, join_all};
use order_rules::balances::checkout_refusal;
use pricing::Contents;
use public_api::v1::{NewOrder, Order, Orders};
use public_api::waiting::NewLines;
use serve::input::Json;
use serve::params::Params;
use serve::{ErrorStyle, Refusal};
use session::{Seen, Session};
use settings::{CardOffer, Recipient};
use shop::Shop;
use shop::buying::cart::basket_problem;
use shop::buying::checkout::{Bought, KeyedPurchase, other_order};
use shop::buying::codes::CodeError;
use shop::order_reader::{LinkError, OrderLookupError};
use shop::people::customers::request::check_customer;
use web::cursor::OrderCursor;
use web::headers::{NOT_KEPT, SERVED_BY};
use web::visitor;

/// Error for a purchase by a member whose session has ended.
const SESSION_ENDED: &str = "This session ended because the password was changed. Nothing was bought. Sign in again, \
    then retry with the same key.";

/// Buys all lines or none.
pub(super) async fn create(shop: Data<Shop>, request: HttpRequest, order: Json<NewOrder>) -> HttpResponse {
    let Json(order) = order;
    keyed(&request, ErrorStyle::Problem, async |key| create_order(&shop, &request, order, key).await).await
}

async fn create_order(
    shop: &Shop,
    request: &HttpRequest,
    order: NewOrder,
    key: IdempotencyKey,
) -> Result<HttpResponse, Problem> {
    serve::intent::reject_cross_site(request)?;
    let mut session = visitor::session(request, &shop.people.signer);
    // The purchase must not continue as a guest's: the order's id depends on the customer, so a retry as another guest would
    // create a second order.
    if !shop.people.accounts.session_is_valid_or_unknown(session.as_ref().and_then(Session::member)).await {
        return Err(Problem::definite(ProblemKind::NotSignedIn, SESSION_ENDED));
    }
    let buyer = session.as_ref().map_or_default(Session::buyer);
    let mut unseen = Seen::default();
    let seen = session.as_mut().map_or(&mut unseen, |session| &mut session.seen);
    let contents =
        async || shop.buying.checkout.contents(order.lines.basket.lines().iter().map(|line| line.item), seen).await;
    let requested = RequestedTerms {
        customer: order.customer.as_ref(),
        discount_code: order.discount_code.as_deref(),
        gift_cards: &order.gift_cards,
    };
    let terms = async {
        let mut recipient = recipient(shop, request, order.customer.clone(), contents).await?;
        if let Some(recipient) = &mut recipient {
            recipient.awaited = awaited_lines(shop, &order.lines).await?;
            shop.settings.current().check_prepayment(recipient)?;
        }
        if let Some(code) = &order.discount_code {
            grant_code(shop, request, recipient.as_mut(), code, order.lines.basket.lines(), seen).await?;
        }
        add_cards(shop, request, recipient.as_mut(), &order.gift_cards).await?;
        Ok::<_, Problem>(recipient)
    };
    let recipient = match Box::pin(terms).await {
        // The owner may have changed the rate, the ways to pay or the code since the first request, which may have emptied a card.
        Err(problem)
            if order.discount_code.is_some()
                || !order.gift_cards.is_empty()
                || matches!(problem.kind, ProblemKind::NoDelivery | ProblemKind::PaymentNotOffered) =>
        {
            let customer = order.customer.clone().map(|customer| check_customer(customer, false)).transpose()?;
            let earlier = shop.buying.checkout.earlier_purchase(&buyer, &key, &order.lines.basket, customer.as_ref());
            let bought = earlier.await.map_err(|error| basket_problem(&error))?.ok_or(problem)?;
            check_same_terms(&bought, &requested)?;
            return created_response(shop, request, bought, session.as_ref()).await;
        }
        result => result?,
    };

    let from = visitor::limited_buyer(request).await;
    let purchase = KeyedPurchase { basket: order.lines.basket, buyer, key, recipient, quote: Vec::new(), from };
    let check = shop
        .buying
        .checkout
        .check_online_payment(&shop.orders.payments, purchase.basket.lines(), purchase.recipient.as_ref(), seen)
        .await;
    // A repeated purchase returns its order.
    if check.is_err() && !shop.buying.checkout.has_order(&purchase).await.map_err(|error| basket_problem(&error))? {
        check?;
    }
    let bought = shop.buying.checkout.buy(&purchase, seen).await.map_err(|error| basket_problem(&error))?;
    check_same_terms(&bought, &requested)?;
    created_response(shop, request, bought, session.as_ref()).await
}

/// Refuses a request whose key has made an order with other terms.
pub(super) fn check_same_terms(bought: &Bought, requested: &RequestedTerms<'_>) -> Result<(), Problem> {
    let order = &bought.receipt.order;
    if !bought.may_be_repeat() || requested.are_those_of(order) { Ok(()) } else { Err((&other_order(order)).into()) }
}

/// Lets the customer pay with these gift cards.
pub(super) async fn add_cards(
    shop: &Shop,
    request: &HttpRequest,
    recipient: Option<&mut Recipient>,
    codes: &[String],
) -> Result<(), Problem> {
    if codes.is_empty() {
        return Ok(());
    }
    if codes.len() > MAX_CARDS {
        return Err(Problem::invalid("gift_cards", format!("An order takes at most {MAX_CARDS} gift cards.")));
    }
    let needs_customer =
        || Problem::definite(ProblemKind::GiftCardRefused, "A gift card needs a customer: nothing was bought.");
    let recipient = recipient.ok_or_else(|| needs_customer().at("gift_cards"))?;
    let mut cards = Vec::new();
    for code in codes {
        let card = shop.gift_cards.find(code, visitor::guesser(request).await).await?.offer(&recipient.awaited)?;
        if cards.iter().all(|other: &CardOffer| other.balance != card.balance) {
            cards.push(card);
        }
    }
    recipient.cards = shop.buying.checkout.card_payment(cards);
    Ok(())
}

/// Gives the customer the discount of a code, if it applies to these lines.
pub(super) async fn grant_code(
    shop: &Shop,
    request: &HttpRequest,
    recipient: Option<&mut Recipient>,
    code: &str,
    lines: &[Line],
    seen: &Seen,
) -> Result<(), Problem> {
    let needs_customer = || Problem::definite(ProblemKind::CodeRefused, "A code needs a customer: nothing was bought.");
    let recipient = recipient.ok_or_else(|| needs_customer().at("discount_code"))?;
    let discount = shop.buying.codes.discount(code, visitor::guesser(request).await, &shop.pages).await?;
    for line in lines {
        shop.books.browse.offered_book(line.item, seen).await?;
    }
    let quote = shop.buying.checkout.quote_with(lines, Some(&discount), seen).await.ok_or(CodeError::Unavailable)?;
    Ok(quote.and_then(|_| recipient.grant(discount)).map_err(CodeError::from)?)
}

/// Returns the lines that may wait, and have to.
async fn awaited_lines(shop: &Shop, lines: &NewLines) -> Result<Vec<AwaitedLine>, Problem> {
    let books = shop.books.browse.known_books(lines.may_wait.clone()).await?;
    if books.is_empty() {
        return Ok(Vec::new());
    }
    let outage = shop.buying.checkout.outage(lines.basket.lines()).await;
    let awaited = lines.basket.lines().iter().filter_map(|line| {
        let book = books.get(&line.item)?.state();
        let is_short = shop.books.sourcing.copies_for_sale(book) < line.quantity.into() || outage.is_short(line.item);
        if is_short {
            shop.books.sourcing.awaited_line(book)
        } else {
            outage.unconfirmed.iter().find(|awaited| awaited.item == line.item).copied()
        }
    });
    Ok(awaited.collect())
}

/// Returns the customer with the shop's terms, or checks that the caller may order without one. Mails and invoices are in the
/// language of the request. `contents` is called only if a delivery rate depends on it.
pub(super) async fn recipient(
    shop: &Shop,
    request: &HttpRequest,
    customer: Option<Customer>,
    contents: impl AsyncFnOnce() -> Result<Contents, Problem>,
) -> Result<Option<Recipient>, Problem> {
    let Some(customer) = customer else { return check_anonymous_purchase(shop, request).await.map(|()| None) };
    if visitor::guesser(request).await.is_some() {
        visitor::limit_orders(request, shop)?;
    }
    let settings = shop.settings.loaded().await?;
    let customer = check_customer(customer, settings.adds_tax())?;
    let depends_on_contents = customer.address.is_some() && settings.delivery().depend_on_contents();
    let contents = if depends_on_contents { contents().await? } else { Contents::OnlyBooks };
    Ok(Some(settings.recipient(customer, contents, visitor::language(request), &shop.currency)?))
}

/// Returns the response to the buyer of a new order, with the updated session cookie. Fails if the order has lost the race for
/// a gift card or a code.
pub(super) async fn created_response(
    shop: &Shop,
    request: &HttpRequest,
    Bought { receipt, customer }: Bought,
    session: Option<&Session>,
) -> Result<HttpResponse, Problem> {
    if let Some((_, refusal)) = checkout_refusal(&receipt.order) {
        let detail = format!("{refusal}, so the order was cancelled. Use a new key to order again.");
        return Err(Problem { detail, ..refusal.into() });
    }
    let answer = HttpResponse::Created()
        .insert_header((LOCATION, format!("/api/v1/orders/{}", receipt.order.id)))
        .insert_header((SERVED_BY, shop.system.served_by.header_value(false)))
        .json(with_customer(shop, receipt, customer).await);
    Ok(session.into_iter().fold(answer, |answer, session| visitor::with_session(shop, request, session, answer)))
}

/// Orders per page when the request has no limit.
const DEFAULT_LIMIT: u32 = 20;

/// Lists the orders of the session's visitor. There are none without a session.
pub(super) async fn list(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, Refusal> {
    let params = Params::read(&request, &Bytes::new())?;
    params.only(&["limit", "cursor"])?;
    let limit = params.limit()?.map_or(DEFAULT_LIMIT, |limit| u32::try_from(limit).unwrap_or(u32::MAX));
    let after = params.parsed("cursor")?.map(|OrderCursor(place)| place);
    let mut answer = HttpResponse::Ok();
    answer.insert_header(NOT_KEPT);
    let Some(session) =
        visitor::certain_owner(&request, &shop).await.map_err(|_| Problem::from(OrderLookupError::Unreachable))?
    else {
        return Ok(answer.json(Orders { orders: Vec::new(), next: None }));
    };
    let part = shop.order_reader.by_buyer(session.buyer(), after, limit).await.map_err(Problem::from)?;
    visitor::mark_stale(&mut answer, part.stale);
    let orders = join_all(part.receipts.iter().map(|receipt| body(&shop, receipt))).await;
    let answer = answer.json(Orders { orders, next: part.next.map(|place| OrderCursor(place).to_string()) });
    Ok(visitor::with_session(&shop, &request, &session, answer))
}

/// Returns an order by its id, which only its buyer knows. A link that has been replaced shows nothing personal.
pub(super) async fn show(shop: Data<Shop>, link: Path<String>, request: HttpRequest) -> HttpResponse {
    let session = visitor::session(&request, &shop.people.signer);
    let mut answer = match shop.order_reader.by_link(&link, session.as_ref()).await {
        Ok(receipt) => HttpResponse::Ok().json(with_customer(&shop, receipt, None).await),
        Err(LinkError::Replaced(receipt)) => {
            HttpResponse::Ok().json(Order { payment_url: None, tracking: None, ..body(&shop, &receipt).await })
        }
        Err(LinkError::Lookup(error)) => ErrorStyle::Problem.answer(&error.into()),
    };
    let (name, value) = NOT_KEPT;
    answer.headers_mut().insert(name, value);
    answer
}

/// Returns the order with its customer and the latest state of its payment, for clients that know its id. The customer
/// is read unless the caller has them.
async fn with_customer(shop: &Shop, receipt: Receipt, customer: Option<Customer>) -> Order {
    // A failure of the provider only leaves out `payment_url`: the books are sold.
    let (order, _) = shop.orders.follow_money(receipt.order).await;
    let receipt = &Receipt { order, ..receipt };
    let customer =
        async { if customer.is_some() { customer } else { shop.order_reader.customer(&receipt.order).await } };
    let (order, customer) = join(body(shop, receipt), customer).await;
    Order { customer, ..order }
}

async fn body(shop: &Shop, receipt: &Receipt) -> Order {
    let books = shop.order_reader.books(&receipt.order).await;
    let titles = books.into_iter().map(|book| Some(book?.state().title.value.clone()));
    let payment_url = shop.orders.payments.page_url(&receipt.order).map(str::to_owned);
    Order { payment_url, ..Order::new(receipt, titles) }
}

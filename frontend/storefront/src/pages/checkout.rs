//! `/checkout`: one page that buys the cart, for guests and members.
//!
//! Its form has a key that was created with the page. A double click, a reload or the Back button sends the same key, and the
//! same key never creates a second order.

mod form;

use super::cart::{in_words, load_cart, with_alert};
use super::form::owner;
use super::line::{CartWords, MergeWords};
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::customer::Handover;
use domain::sale::Refused;
use domain::{IdempotencyKey, ItemId, Problem, Quantity, Shortfall};
use futures::future::join_all;
use public_api::customer::Customer;
use public_api::v1::Cart;
use serve::input::Form;
use shop::cart::{CartError, CartPurchase, CartSnapshot, CheckoutError};
use shop::checkout::PurchaseError;
use shop::customers::with_single_lines;
use shop::session::Session;
use shop::settings::{DeliveryCost, Recipient, RecipientError, ShopSettings};
use shop::{ObjectsError, Shop};
use std::time::Duration;
use text::{Texts, countries};
use tokio::time::timeout;
use uuid::Uuid;
use web::failure::{PageRefusal, Retry, RetrySafety, of_purchase};
use web::form_error::Error;
use web::page::{Frame, private_page, see_other};
use web::visitor;

pub(super) use form::CheckoutForm;

/// Timeout for loading the customer's earlier details. After it, the form is shown empty.
const MAX_LOOK: Duration = Duration::from_millis(300);
/// Query in the address of an order that can be found by its number and an e-mail address.
pub(super) const FOUND: &str = "?found=1";

#[derive(Template)]
#[template(path = "pages/checkout.html")]
struct CheckoutPage {
    frame: Frame,
    cart: CartWords,
    /// The idempotency key of the form.
    key: String,
    /// Heading about lines with too little stock: `2 books fall short`; empty if there are none.
    trouble: String,
    /// The cart as shown here, which the form sends back; and whether its lines have changed since the customer last looked.
    snapshot: CartSnapshot,
    other_lines: bool,
    /// The former total, if it has changed since the customer last saw it, and the new one.
    before: Option<(String, String)>,
    /// The form's values and their validation errors.
    form: CheckoutForm,
    errors: Vec<Error>,
    /// The lines of the shop's address.
    shop_address: Vec<String>,
    /// The countries to which the shop delivers; empty if it does not.
    countries: Vec<Choice>,
    /// A short hash of the prices of deliveries.
    prices: String,
    /// Another message.
    notice: Option<&'static str>,
    /// Books that were in both carts, if a guest's cart has just been merged into a member's.
    merged: Vec<MergeWords>,
}

impl CheckoutPage {
    fn is_wrong(&self, field: &str) -> bool {
        self.errors.iter().any(|error| error.field == field)
    }

    /// Returns the attributes of a field that is wrong.
    fn wrong(&self, field: &str) -> String {
        if self.is_wrong(field) {
            format!(" aria-invalid=\"true\" aria-describedby=\"why-{field}\"")
        } else {
            String::new()
        }
    }
}

/// A country to which the shop delivers.
struct Choice {
    code: String,
    /// `Germany: delivery €3.90, total €23.90`.
    text: String,
    chosen: bool,
}

impl Choice {
    /// `books` is the price of the books in cents, if it is known.
    fn from_cost(shop: &Shop, texts: Texts, cost: &DeliveryCost, books: Option<u64>, chosen: &str) -> Self {
        let code = cost.country.to_string();
        let price = cost.tariff.price_for(books.unwrap_or_default()).cents().into();
        let total = books.map(|books| texts.money(books + price, &shop.currency));
        let country = countries::name(cost.country, texts.language);
        let price = texts.money(price, &shop.currency);
        let text = match total {
            Some(total) => texts.checkout().country_with_total(country, price, total),
            None => texts.checkout().country_with_price(country, price),
        };
        Self { chosen: code == chosen, code, text }
    }
}

/// Why the cart can't be bought as it was shown.
#[derive(Default)]
struct CheckoutProblem<'a> {
    /// Lines with too little stock.
    refused: &'a [Shortfall],
    /// Whether the lines have changed since the customer saw them.
    other_lines: bool,
    /// The total that the customer has seen, in cents, if it has changed.
    before: Option<u64>,
    /// Validation errors of the form.
    errors: Vec<Error>,
    /// Whether the customer has just changed a line here.
    corrected: bool,
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> Result<HttpResponse, PageRefusal> {
    let mut session = visitor::owner_or_new(&request, &shop).await;
    let cart = load_cart(&shop, &session, "/checkout").await?;
    session.saw_in_cart(cart.units());
    if cart.lines.is_empty() {
        return Ok(visitor::with_session(&shop, &request, &session, see_other("/cart")));
    }
    let before = timeout(MAX_LOOK, shop.orders.last_customer(session.buyer())).await.ok().flatten();
    let form = CheckoutForm::from_customer(before);
    Ok(render_page(&shop, &request, &session, StatusCode::OK, &cart, &form, CheckoutProblem::default()).await)
}

/// Buys the cart and redirects to the order, so that a reload buys nothing.
pub(super) async fn check_out(
    shop: Data<Shop>,
    Form(form): Form<CheckoutForm>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let mut session = owner(&shop, &request, form.token.as_deref(), "/checkout").await?;
    let key: Result<IdempotencyKey, _> = form.key.as_deref().unwrap_or_default().parse();
    let missing =
        |_| Problem::missing("key", "The form has no key: open the checkout again and press the button there.");
    let key = key.map_err(missing)?;
    if let Some((item, quantity)) = form.change()? {
        return change_line(&shop, &request, session, &form, (item, quantity)).await;
    }
    let texts = visitor::texts(&request);
    let settings = match shop.settings.loaded().await {
        Ok(settings) => settings,
        Err(error) => return Err(retry_page(CartError::from(error).into(), &shop, &session, &key, &form)),
    };
    let read = recipient(&shop, &settings, texts, &form).and_then(|recipient| Ok((form.email(texts)?, recipient)));
    let (email, recipient) = match read {
        Ok(read) => read,
        Err(errors) => {
            let cart = load_cart(&shop, &session, "/checkout").await?;
            let wrong = CheckoutProblem { errors, ..CheckoutProblem::default() };
            return Ok(
                render_page(&shop, &request, &session, StatusCode::UNPROCESSABLE_ENTITY, &cart, &form, wrong).await
            );
        }
    };
    if recipient.is_some() {
        visitor::limit_orders(&request, &shop)
            .map_err(|error| with_retry(error.into(), &shop, &session, &key, &form))?;
    }
    let purchase = CartPurchase { key, snapshot: form.snapshot(), recipient };
    match shop.carts.checkout(&session.buyer(), &purchase, &mut session.seen).await {
        Ok(receipt) => {
            session.bought_of_cart(&receipt.order);
            let found = match &email {
                Some(email) => shop.orders.make_findable(&receipt.order, email).await,
                None => false,
            };
            let to = format!("/orders/{}{}", receipt.order.id, if found { FOUND } else { "" });
            Ok(visitor::with_session(&shop, &request, &session, see_other(&to)))
        }
        Err(error) => not_bought(&shop, &request, &mut session, &purchase.key, &form, error).await,
    }
}

/// Changes a line of the cart, and shows the checkout again with everything that was typed.
async fn change_line(
    shop: &Shop,
    request: &HttpRequest,
    mut session: Session,
    form: &CheckoutForm,
    (item, quantity): (ItemId, Option<Quantity>),
) -> Result<HttpResponse, PageRefusal> {
    let cart = match shop.carts.set(&session.buyer(), item, quantity, &session.seen).await {
        Ok(cart) => cart,
        // Another tab has removed it.
        Err(CartError::NotInIt(_)) => load_cart(shop, &session, "/checkout").await?,
        Err(error) => {
            let mut fields = vec![("token", shop.signer.form_token(&session)), ("mend", form.correction.clone())];
            fields.extend(form.key.iter().map(|key| ("key", key.clone())).chain(form.again()));
            let retry = Retry { action: "/checkout".into(), fields, hint: RetrySafety::NothingChanged };
            return Err(PageRefusal::from(in_words(error)).with_retry(retry));
        }
    };
    session.saw_in_cart(cart.units());
    if cart.lines.is_empty() {
        return Ok(visitor::with_session(shop, request, &session, see_other("/cart")));
    }
    let corrected = CheckoutProblem { corrected: true, ..CheckoutProblem::default() };
    Ok(render_page(shop, request, &session, StatusCode::OK, &cart, form, corrected).await)
}

/// Returns the customer with the terms that the page has shown.
fn recipient(
    shop: &Shop,
    settings: &ShopSettings,
    texts: Texts,
    form: &CheckoutForm,
) -> Result<Option<Recipient>, Vec<Error>> {
    let Some(customer) = form.customer(texts)? else { return Ok(None) };
    if form.is_delivery() && form.prices != settings.delivery().fingerprint() {
        return Err(vec![Error::in_field("country", texts.checkout().delivery_price_changed())]);
    }
    let handover = if form.is_delivery() { Handover::Delivery } else { Handover::Collection };
    let customer = Customer { payment: settings.payment_from_form(handover, &form.payment), ..customer };
    let recipient = settings.recipient(with_single_lines(customer), texts.language, &shop.currency);
    recipient.map(Some).map_err(|error| match error {
        RecipientError::NoDelivery(_) => vec![Error::in_field("country", texts.checkout().no_delivery())],
        RecipientError::PaymentNotOffered(choice, handover) => {
            let text = texts.payments().not_offered(shop::payment::label(choice, handover, texts));
            vec![Error::in_field("payment", text)]
        }
    })
}

async fn not_bought(
    shop: &Shop,
    request: &HttpRequest,
    session: &mut Session,
    key: &IdempotencyKey,
    form: &CheckoutForm,
    error: CheckoutError,
) -> Result<HttpResponse, PageRefusal> {
    match error {
        CheckoutError::Empty => Ok(visitor::with_session(shop, request, session, see_other("/cart"))),
        CheckoutError::NotAsSeen => {
            let cart = load_cart(shop, session, "/checkout").await?;
            if cart.lines.is_empty() {
                return Ok(visitor::with_session(shop, request, session, see_other("/cart")));
            }
            let (was, now) = (form.snapshot(), CartSnapshot::from(&cart));
            let before = was.total.filter(|_| was.has_other_total(&now));
            // The cart may look the same again by now, but it was different during the checkout.
            let other_lines = was.has_other_lines(&now) || before.is_none();
            let cart_problem = CheckoutProblem { other_lines, before, ..CheckoutProblem::default() };
            Ok(render_page(shop, request, session, StatusCode::CONFLICT, &cart, form, cart_problem).await)
        }
        CheckoutError::Cart(CartError::TooMuch(_)) => {
            let cart = load_cart(shop, session, "/checkout").await?;
            let text = visitor::texts(request).cart().full();
            Ok(with_alert(shop, request, session, StatusCode::CONFLICT, &cart, text).await)
        }
        CheckoutError::Purchase(PurchaseError::Refused(Refused::Short { lines })) => {
            join_all(lines.iter().map(|line| shop.browse.refill(line.item))).await;
            let cart = load_cart(shop, session, "/checkout").await?;
            let cart_problem = CheckoutProblem { refused: &lines, ..CheckoutProblem::default() };
            Ok(render_page(shop, request, session, StatusCode::CONFLICT, &cart, form, cart_problem).await)
        }
        error => Err(retry_page(error, shop, session, key, form)),
    }
}

/// Returns an error page that retries with the same key. Whatever happened, there is only one order.
fn retry_page(
    error: CheckoutError,
    shop: &Shop,
    session: &Session,
    key: &IdempotencyKey,
    form: &CheckoutForm,
) -> PageRefusal {
    let problem = match error {
        CheckoutError::Cart(CartError::Objects(ObjectsError::Uncertain)) => Problem::from(CheckoutError::Unsure),
        CheckoutError::Cart(error) => in_words(error),
        CheckoutError::Purchase(error) => of_purchase(&error),
        error => error.into(),
    };
    with_retry(problem, shop, session, key, form)
}

fn with_retry(
    problem: Problem,
    shop: &Shop,
    session: &Session,
    key: &IdempotencyKey,
    form: &CheckoutForm,
) -> PageRefusal {
    let mut fields = vec![("token", shop.signer.form_token(session)), ("key", key.to_string())];
    fields.extend(form.again());
    let retry = Retry { action: "/checkout".into(), fields, hint: RetrySafety::BuysOnce };
    PageRefusal::from(problem).with_retry(retry).with_way_back("/cart".into())
}

async fn render_page(
    shop: &Shop,
    request: &HttpRequest,
    session: &Session,
    status: StatusCode,
    cart: &Cart,
    form: &CheckoutForm,
    cart_problem: CheckoutProblem<'_>,
) -> HttpResponse {
    let texts = visitor::texts(request);
    let joined = request.query_string().split('&').find_map(|pair| pair.strip_prefix("joined="));
    let words = CartWords::from_cart(shop, texts, cart, cart_problem.refused).await;
    let (merged, snapshot, cart) =
        (words.describe_merge(texts, cart, joined.unwrap_or_default()), CartSnapshot::from(cart), words);
    let settings = shop.settings.current();
    let choice = |cost| Choice::from_cost(shop, texts, cost, snapshot.total, &form.country);
    let short = cart.short().count() as u64;
    let shortage = if status == StatusCode::OK {
        texts.checkout().not_enough_copies()
    } else {
        texts.checkout().not_enough_copies_refused()
    };
    let trouble = if short == 0 { String::new() } else { shortage.format(short) };
    let CheckoutProblem { other_lines, before, errors, corrected, refused: _ } = cart_problem;
    let is_wrong = short > 0 || other_lines || before.is_some() || !errors.is_empty();
    let title = texts.checkout().title();
    let title = if is_wrong { texts.layout().check_form_title(title) } else { title.to_owned() };
    let mut frame = Frame::titled(request, title).unlisted().with_session(shop, session);
    if corrected {
        frame.here = "/checkout?mended".into();
    }
    let answer = private_page(
        status,
        &CheckoutPage {
            frame,
            before: before.map(|cents| {
                let cost = texts.checkout().previous_total(texts.money(cents, &shop.currency));
                let rest = match &cart.total {
                    Some(now) => texts.checkout().when_last_seen_and_now(now),
                    None => texts.checkout().when_last_seen().into(),
                };
                (cost, rest)
            }),
            cart,
            key: Uuid::new_v4().to_string(),
            trouble,
            countries: settings.delivery().all().iter().map(choice).collect(),
            snapshot,
            other_lines,
            form: form.clone(),
            errors,
            shop_address: settings.address().map(str::to_owned).collect(),
            prices: settings.delivery().fingerprint(),
            notice: joined.map(|_| texts.cart().merged()),
            merged,
        },
    );
    visitor::with_session(shop, request, session, answer)
}

//! `/gift-cards`: customers buy a gift card, check its balance, and print it.

mod form;

use super::form::{Visit, signed_out, verify_form_session};
use super::obstacles::{Obstacles, recent_orders};
use super::order::{FOUND, forwarding, linked_order};
use super::small_print::{LegalNote, legal_notes, test_mode_note};
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::balance::BalanceRefusal;
use domain::draw::MAX_CARDS;
use domain::gift_card::{CardKey, OrderCard};
use domain::order::Order;
use domain::{OrderNumber, Problem, ProblemKind};
use form::{CardFields, CardForm};
use order_rules::balances::{is_ready, is_revoked};
use serde::Deserialize;
use serve::clock;
use serve::input::{Form, parse_pairs};
use session::Session;
use shop::Shop;
use shop::buying::checkout::{Choices, OrderRequest, PlaceError, Source};
use shop::buying::purchases::PurchaseError;
use shop::gift_cards::{CardError, FoundCard};
use text::{Link, Texts};
use web::dialog::Dialog;
use web::failure::{PageRefusal, PageResult, Retry, RetrySafety};
use web::form_error::Error;
use web::gift_card::PrintedCard;
use web::page::{Frame, private_page, see_other};
use web::static_files::CHECKOUT_STYLE_HREF;
use web::visitor;

const PATH: &str = "/gift-cards";

#[derive(Template)]
#[template(path = "pages/gift_cards.html")]
struct GiftCardsPage {
    frame: Frame,
    token: String,
    errors: Vec<Error>,
    obstacles: Option<Obstacles>,
    /// `None` if the shop sells no cards online.
    sale: Option<CardFields>,
    /// The notice that no real money moves; empty if it does.
    test_note: &'static str,
    legal: Vec<LegalNote>,
    /// The code whose balance was asked for, and the answer.
    checked: Option<(String, Result<String, String>)>,
}

impl GiftCardsPage {
    fn new(shop: &Shop, request: &HttpRequest, session: &Session, form: &CardForm, errors: Vec<Error>) -> Self {
        let (texts, settings) = (visitor::texts(request), shop.settings.current());
        let frame = Frame::titled(request, texts.gift_cards().title()).with_session(shop, session);
        let here = if frame.here.is_empty() { String::new() } else { PATH.into() };
        Self {
            frame: Frame { here, style: &CHECKOUT_STYLE_HREF, ..frame },
            token: shop.people.signer.form_token(session),
            sale: settings.sells_gift_cards().then(|| form.fields(&settings, texts, &shop.currency, &errors)),
            errors,
            obstacles: None,
            test_note: if settings.is_payment_test() { test_mode_note(shop, texts) } else { "" },
            legal: legal_notes(&settings, texts),
            checked: None,
        }
    }
}

pub(super) async fn show(shop: Data<Shop>, request: HttpRequest) -> HttpResponse {
    let visit = Visit::begin(&shop, &request);
    let mut page = GiftCardsPage::new(&shop, &request, &visit.session, &CardForm::default(), Vec::new());
    // Back from the payment page leads here, where the same card would be ordered again.
    page.obstacles =
        Some(Obstacles::new(&shop, page.frame.texts, None, &recent_orders(&shop, &visit.session).await).await);
    visit.answered(&shop, &request, private_page(StatusCode::OK, &page))
}

pub(super) async fn buy(
    shop: Data<Shop>,
    Form(fields): Form<Vec<(String, String)>>,
    request: HttpRequest,
) -> PageResult {
    let form: CardForm =
        parse_pairs(form_urlencoded::Serializer::new(String::new()).extend_pairs(&fields).finish().as_bytes())?;
    let mut session = verify_form_session(&shop, &request, Some(&form.token), PATH)?;
    if !shop.people.accounts.session_is_valid_or_unknown(session.member()).await {
        return Ok(signed_out(&shop, &request, session, PATH));
    }
    let retry_page = |problem: Problem| {
        let retry = Retry { action: PATH.into(), fields: fields.clone(), hint: RetrySafety::BuysOnce };
        PageRefusal::from(problem).with_retry(retry).with_way_back(PATH.to_owned())
    };
    let key = form.key.parse().map_err(|_| Problem::missing("key", "The form's key is missing. Reload the page."))?;
    let settings = shop.settings.loaded().await.map_err(|error| retry_page(error.into()))?;
    let texts = visitor::texts(&request);
    let with_errors = |session: &Session, errors| {
        Ok(private_page(StatusCode::UNPROCESSABLE_ENTITY, &GiftCardsPage::new(&shop, &request, session, &form, errors)))
    };
    let (amount, customer) = match form.read(&shop, &settings, texts) {
        Ok(choices) => choices,
        Err(errors) => return with_errors(&session, errors),
    };
    visitor::limit_orders(&request, &shop).map_err(|error| retry_page(error.into()))?;
    let email = customer.email.clone();
    let order = OrderRequest {
        source: Source::GiftCard(amount),
        customer: Some(customer),
        language: texts.language,
        choices: Choices::default(),
        shown: None,
        buyer: session.buyer(),
        key,
        from: visitor::limited_buyer(&request).await,
    };
    let order = match shop.buying.checkout.place(&order, Some(&mut session)).await {
        Ok(placed) => placed.receipt.order,
        Err(PlaceError::Refused(obstacle)) => {
            let other_payment = || ("payment", texts.gift_cards().payment_changed().into());
            let (field, text) = obstacle.describe(texts, &shop.currency).unwrap_or_else(other_payment);
            return with_errors(&session, vec![Error { field, text }]);
        }
        Err(PlaceError::Purchase(PurchaseError::OverLimit(limit))) => {
            let orders = recent_orders(&shop, &session).await;
            let obstacles = Some(Obstacles::new(&shop, texts, Some(limit), &orders).await.after_refusal());
            let page = GiftCardsPage { obstacles, ..GiftCardsPage::new(&shop, &request, &session, &form, Vec::new()) };
            return Ok(private_page(StatusCode::FORBIDDEN, &page));
        }
        Err(error) => return Err(retry_page(error.into())),
    };
    let is_findable = match &email {
        Some(email) => shop.orders.make_findable(&order, email).await,
        None => false,
    };
    let response = see_other(&format!("{}{}", order.page_path(), if is_findable { FOUND } else { "" }));
    Ok(forwarding::request(&request, &order, visitor::with_session(&shop, &request, &session, response)))
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct BalanceForm {
    token: String,
    gift_card: String,
}

pub(super) async fn back() -> HttpResponse {
    see_other(PATH)
}

/// Shows the balance of a card. This is a POST, so that the code is in no address.
pub(super) async fn check(shop: Data<Shop>, Form(form): Form<BalanceForm>, request: HttpRequest) -> PageResult {
    let session = verify_form_session(&shop, &request, Some(&form.token), PATH)?;
    let texts = visitor::texts(&request);
    let found = shop.gift_cards.find(&form.gift_card, Some(visitor::address(&request))).await;
    let answer = found.and_then(|card| describe_balance(&shop, texts, card));
    let status = match answer {
        Ok(_) => StatusCode::OK,
        Err(CardError::Refused(_) | CardError::TooMany) => StatusCode::UNPROCESSABLE_ENTITY,
        Err(CardError::TooManyGuesses(_)) => StatusCode::TOO_MANY_REQUESTS,
        Err(CardError::Unavailable) => StatusCode::SERVICE_UNAVAILABLE,
    };
    let checked = Some((form.gift_card, answer.map_err(|error| explain(texts, error))));
    let page =
        GiftCardsPage { checked, ..GiftCardsPage::new(&shop, &request, &session, &CardForm::default(), Vec::new()) };
    Ok(private_page(status, &page))
}

fn describe_balance(shop: &Shop, texts: Texts, card: FoundCard) -> Result<String, CardError> {
    let words = texts.gift_cards();
    let cents = card.balance.spendable_cents(clock::now_ms())?;
    let last_day = card.balance.expires_ms().map(|end_ms| shop.settings.current().zone().day(end_ms - 1));
    let sentences = [
        Some(words.balance(card.ending, texts.money(cents, &shop.currency))),
        last_day.map(|day| words.valid_until(texts.day(day))),
        (!card.is_available).then(|| words.unavailable().into()),
    ];
    Ok(sentences.into_iter().flatten().collect::<Vec<_>>().join(" "))
}

/// Tells a customer why they can't use a card.
pub(super) fn explain(texts: Texts, error: CardError) -> String {
    let words = texts.gift_cards();
    match error {
        CardError::Refused(BalanceRefusal::Unknown) => texts.discounts().unknown().into(),
        CardError::Refused(BalanceRefusal::Blocked) => words.blocked().into(),
        CardError::Refused(BalanceRefusal::Expired) => words.expired().into(),
        CardError::Refused(_) => words.empty().into(),
        CardError::TooManyGuesses(limited) => {
            texts.discounts().too_many_guesses(texts.duration(limited.after_s.get().into()))
        }
        CardError::Unavailable => words.unavailable().into(),
        CardError::TooMany => words.too_many_cards(MAX_CARDS),
    }
}

/// Shows a card to the browser that placed its order. The order's link is not enough, because the payment provider has it too.
pub(super) async fn print(shop: Data<Shop>, path: Path<(String, String)>, request: HttpRequest) -> PageResult {
    let (id, key) = path.into_inner();
    let order = linked_order(&shop, &request, &id).await?;
    let card = ready_card(&order, &key)?;
    let texts = visitor::texts(&request);
    let back = Link::new(order.page_path(), texts.orders().back_to_order());
    let session = visitor::session(&request, &shop.people.signer);
    if !session.is_some_and(|session| session.buyers().any(|buyer| buyer == order.buyer)) {
        return Ok(show_notice(&request, texts.gift_cards().other_browser(), back));
    }
    Ok(show_card(&shop, &request, &order, card, back).await)
}

/// Shows a card to anyone with the link in its mail. That link can be passed on, because it gives no access to the order.
pub(super) async fn print_from_mail(
    shop: Data<Shop>,
    path: Path<(String, String, String)>,
    request: HttpRequest,
) -> PageResult {
    let (number, key, proof) = path.into_inner();
    let number = OrderNumber(number.parse().map_err(|_| no_card())?);
    let order = shop.order_reader.by_number(number).await.map_err(Problem::from);
    let order = order.map_err(|problem| if problem.status == 404 { no_card() } else { problem })?;
    let card = ready_card(&order, &key)?;
    // Hashes are compared in constant time.
    if blake3::hash(proof.as_bytes()) != blake3::hash(shop.gift_cards.keys.link_proof(order.id, card.key).as_bytes()) {
        return Err(no_card().into());
    }
    let back = Link::new("/", visitor::texts(&request).orders().back_to_shop());
    Ok(show_card(&shop, &request, &order, card, back).await)
}

fn no_card() -> Problem {
    Problem::definite(ProblemKind::NoSuchGiftCard, "There is no such gift card.")
}

fn ready_card(order: &Order, key: &str) -> Result<OrderCard, Problem> {
    let key = key.parse().map(CardKey).ok();
    order.cards().into_iter().find(|card| Some(card.key) == key && is_ready(order, card.key)).ok_or_else(no_card)
}

async fn show_card(shop: &Shop, request: &HttpRequest, order: &Order, card: OrderCard, back: Link) -> HttpResponse {
    if is_revoked(order, card.key) {
        return show_notice(request, visitor::texts(request).gift_cards().was_revoked(), back);
    }
    PrintedCard::from_order(shop, order, card).await.show(shop, request, back)
}

fn show_notice(request: &HttpRequest, text: &str, back: Link) -> HttpResponse {
    let dialog = Dialog::new(request, visitor::texts(request).gift_cards().gift_card(), back);
    Dialog { paragraphs: vec![text.into()], ..dialog }.show()
}

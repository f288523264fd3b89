//! The discount code of a basket or a checkout: what it takes off, or why it does not.
//!
//! A cookie carries the code from a newsletter's link or the basket to the checkout. It is checked again on each page. Customers type
//! gift cards into the same field. A second cookie carries those, but only for a short while, because the browser may be shared.

use actix_web::cookie::time::Duration;
use actix_web::cookie::{Cookie, SameSite};
use actix_web::{HttpRequest, HttpResponse};
use domain::Money;
use domain::balance::BalanceRefusal;
use domain::discount::{CodeName, discount_cents};
use domain::gift_card::CardCode;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use pricing::{Benefit, Destination, Discount, Inapplicable, QuoteLine, Scope};
use public_api::v1::Cart;
use session::Seen;
use shop::Shop;
use shop::buying::codes::CodeError;
use shop::gift_cards::CardError;
use shop::orders::totals::TotalsRow;
use text::{Texts, countries};
use web::visitor;

const COOKIE: &str = "bookend-code";
const LIFETIME: Duration = Duration::days(7);
const CARD_COOKIE: &str = "bookend-card";
const CARD_LIFETIME: Duration = Duration::minutes(20);

/// A code that a customer has entered.
pub(super) struct EnteredCode {
    /// As the field shows it.
    pub(super) name: String,
    discount: Option<Discount>,
    /// The lines at their reduced prices.
    result: Result<Vec<QuoteLine>, CodeError>,
    /// From which price of the goods the delivery is free.
    pub(super) free_delivery_from: Option<Money>,
}

/// The field for a code, and the answer below it.
#[derive(Default)]
pub(super) struct CodeField {
    pub(super) name: String,
    pub(super) answer: String,
    pub(super) is_refused: bool,
    pub(super) is_applied: bool,
}

impl EnteredCode {
    /// Applies a code to a cart; `None` if nothing was typed.
    pub(super) async fn check(
        shop: &Shop,
        request: &HttpRequest,
        typed: &str,
        cart: &Cart,
        seen: &Seen,
    ) -> Option<Self> {
        let name = Some(normal_name(typed)).filter(|name| !name.is_empty())?;
        let discount = shop.buying.codes.discount(typed, Some(visitor::address(request)), &shop.pages).await;
        let result = match (&discount, cart.offered_lines()) {
            (Err(error), _) => Err(*error),
            (Ok(_), Some(lines)) if lines.is_empty() => Ok(Vec::new()),
            (Ok(discount), Some(lines)) => match shop.buying.checkout.quote_with(&lines, Some(discount), seen).await {
                Some(result) => result.map_err(CodeError::from),
                None => Err(CodeError::Unavailable),
            },
            (Ok(_), None) => Err(CodeError::Unavailable),
        };
        Some(Self { name, discount: discount.ok(), result, free_delivery_from: None })
    }

    /// Applies it to the delivery too. `destination` is `None` for a collection.
    pub(super) fn with_destination(self, destination: Option<&Destination>) -> Self {
        let Some(discount) = self.discount.as_ref().filter(|_| self.result.is_ok()) else { return self };
        match discount.free_delivery_from(destination) {
            Ok(free_delivery_from) => Self { free_delivery_from, ..self },
            Err(reason) => Self { result: Err(reason.into()), ..self },
        }
    }

    /// The lines at their reduced prices; `None` if the code is refused.
    pub(super) fn lines(&self) -> Option<&[QuoteLine]> {
        self.result.as_deref().ok()
    }

    pub(super) fn gives_free_delivery(&self) -> bool {
        self.result.is_ok() && self.discount.as_ref().is_some_and(|discount| discount.benefit == Benefit::FreeDelivery)
    }

    /// What it takes off the goods, in cents.
    pub(super) fn cents(&self) -> u64 {
        discount_cents(self.lines().unwrap_or_default().iter().map(|one| &one.line))
    }

    /// Its row among the sums.
    pub(super) fn row(&self, texts: Texts, currency: &str) -> Option<TotalsRow> {
        let amount = texts.signed_money(-domain::billing::signed(self.cents()), currency);
        (self.cents() > 0).then(|| TotalsRow { label: texts.discounts().discount(&self.name), amount })
    }

    pub(super) fn field(&self, shop: &Shop, texts: Texts, cart: &Cart) -> CodeField {
        let answer = match (&self.result, &self.discount) {
            (Ok(lines), Some(discount)) => self.confirmation(shop, texts, discount, lines, cart),
            (Ok(_), None) => String::new(),
            (Err(error), discount) => refusal(shop, texts, *error, discount.as_ref()),
        };
        CodeField { name: self.name.clone(), answer, is_refused: self.result.is_err(), is_applied: self.result.is_ok() }
    }

    fn confirmation(&self, shop: &Shop, texts: Texts, discount: &Discount, lines: &[QuoteLine], cart: &Cart) -> String {
        let words = texts.discounts();
        // A basket can become two orders, and a cancellation can leave less.
        let offer = if discount.benefit == Benefit::FreeDelivery && !discount.minimum.is_zero() {
            words.free_delivery_over(texts.money(discount.minimum.cents().into(), &shop.currency))
        } else {
            texts.benefit(discount.benefit, &shop.currency)
        };
        if lines.is_empty() {
            return words.kept(&self.name, offer);
        }
        let mut sentences = vec![words.applied(&self.name, offer)];
        if discount.benefit != Benefit::FreeDelivery {
            let is_left_out = |item| lines.iter().any(|one| one.line.item == item && !one.line.is_discounted());
            let books = cart.lines.iter().filter(|line| is_left_out(line.item)).filter_map(|line| line.book.as_ref());
            let titles: Vec<&str> = books.map(|book| book.title.as_str()).collect();
            sentences.extend((!titles.is_empty()).then(|| words.not_for(titles.join("; "))));
        }
        if let Benefit::Percent(percent) = discount.benefit {
            let cap =
                shop.settings.current().discount_rules(&shop.currency).cap.0.filter(|cap| (1..percent).contains(cap));
            sentences.extend(cap.map(|cap| words.capped(cap)));
        }
        sentences.join(" ")
    }

    /// Returns the page with the books that a valid code is for.
    pub(super) fn books_href(&self, shop: &Shop) -> Option<String> {
        let site = shop.pages.current();
        Some(match &self.discount.as_ref()?.scope {
            Scope::Everything => "/".into(),
            Scope::Topic(topic) => super::topic_href(topic),
            Scope::Page(id) => {
                site.public().find(|page| page.id.to_string() == *id).map_or("/".into(), own_pages::Page::href)
            }
        })
    }

    /// Whether it may apply later, with other books or on another day.
    pub(super) fn is_worth_keeping(&self) -> bool {
        self.name.parse::<CodeName>().is_ok() && !matches!(self.result, Err(CodeError::Unknown | CodeError::Expired(_)))
    }
}

/// Returns the label of the field for codes; `None` in a shop that has neither kind.
pub(super) async fn field_label(shop: &Shop, texts: Texts) -> Option<&'static str> {
    match (shop.buying.codes.are_offered().await, shop.settings.current().has_gift_cards()) {
        (true, true) => Some(texts.gift_cards().code_or_card()),
        (true, false) => Some(texts.discounts().code()),
        (false, true) => Some(texts.gift_cards().card_code()),
        (false, false) => None,
    }
}

/// Whether a typed text is to be tried as a gift card, because it is no discount code. So a typo does not replace a code that applies.
pub(super) async fn is_card(shop: &Shop, request: &HttpRequest, typed: &str) -> bool {
    if typed.trim().is_empty() {
        return false;
    }
    let from = Some(visitor::address(request));
    match shop.buying.codes.discount(typed, from, &shop.pages).await {
        Err(CodeError::Unknown) => true,
        Err(CodeError::TooManyGuesses(_)) => typed.parse::<CardCode>().is_ok(),
        Err(CodeError::Unavailable) => {
            !matches!(shop.gift_cards.find(typed, from).await, Err(CardError::Refused(BalanceRefusal::Unknown)))
        }
        Ok(_) | Err(_) => false,
    }
}

/// Returns a code as the shop writes it, or else the text without its outer spaces.
pub(super) fn normal_name(typed: &str) -> String {
    typed.parse::<CodeName>().map_or_else(|_| typed.trim().chars().take(60).collect(), String::from)
}

fn refusal(shop: &Shop, texts: Texts, error: CodeError, discount: Option<&Discount>) -> String {
    let words = texts.discounts();
    let money = |amount: Money| texts.money(amount.cents().into(), &shop.currency);
    match error {
        CodeError::Unknown => words.unknown().into(),
        CodeError::NotYet(day) => words.not_yet(texts.day(day)),
        CodeError::Expired(day) => words.expired(texts.day(day)),
        CodeError::TooManyGuesses(limited) => words.too_many_guesses(texts.duration(limited.after_s.get().into())),
        CodeError::UsedUp => words.used_up().into(),
        CodeError::Unavailable => words.unavailable().into(),
        CodeError::Inapplicable(Inapplicable::OutOfScope) => out_of_scope(shop, texts, discount),
        CodeError::Inapplicable(Inapplicable::OnSale) => words.not_on_sale_books().into(),
        CodeError::Inapplicable(Inapplicable::FixedPrices) => words.fixed_prices().into(),
        CodeError::Inapplicable(Inapplicable::BelowMinimum { minimum, goods }) => {
            words.below_minimum(money(minimum), money(minimum.less(goods.cents().into())))
        }
        CodeError::Inapplicable(Inapplicable::NoDelivery) => words.needs_delivery().into(),
        CodeError::Inapplicable(Inapplicable::Abroad(home)) => {
            words.only_at_home(countries::name(home, texts.language))
        }
    }
}

fn out_of_scope(shop: &Shop, texts: Texts, discount: Option<&Discount>) -> String {
    let site = shop.pages.current();
    let name = match discount.map(|discount| &discount.scope) {
        Some(Scope::Topic(topic)) => Some(text::topic_label(texts, topic)),
        Some(Scope::Page(id)) => site.public().find(|page| page.id.to_string() == *id).map(|page| page.title(texts)),
        Some(Scope::Everything) | None => None,
    };
    name.map_or_else(|| texts.discounts().other_books().into(), |name| texts.discounts().only_for(name))
}

/// Returns the code that this browser has entered before; empty if there is none.
pub(super) fn remembered(request: &HttpRequest) -> String {
    request.cookie(COOKIE).map_or_default(|cookie| cookie.value().to_owned())
}

/// Makes the browser remember this code, or forget the one that it has.
pub(super) fn remember(request: &HttpRequest, code: Option<&EnteredCode>, response: HttpResponse) -> HttpResponse {
    let name = code.filter(|code| code.is_worth_keeping()).map_or("", |code| code.name.as_str());
    // A typo must not cost the customer the code that they had.
    let is_typo = name.is_empty() && code.is_some_and(|code| code.name != remembered(request));
    if is_typo || name == remembered(request) {
        return response;
    }
    with_cookie(request, (COOKIE, LIFETIME), name, response)
}

/// Returns the gift cards that this browser has entered in the basket, with spaces between them.
pub(super) fn remembered_cards(request: &HttpRequest) -> String {
    request.cookie(CARD_COOKIE).map_or_default(|cookie| cookie.value().to_owned())
}

pub(super) fn remember_cards(request: &HttpRequest, codes: &str, response: HttpResponse) -> HttpResponse {
    if codes == remembered_cards(request) {
        response
    } else {
        with_cookie(request, (CARD_COOKIE, CARD_LIFETIME), codes, response)
    }
}

/// An empty value removes the cookie.
fn with_cookie(
    request: &HttpRequest,
    (name, lifetime): (&'static str, Duration),
    value: &str,
    response: HttpResponse,
) -> HttpResponse {
    let cookie = Cookie::build(name, utf8_percent_encode(value, NON_ALPHANUMERIC).to_string()).path("/");
    let cookie = cookie.max_age(if value.is_empty() { Duration::ZERO } else { lifetime });
    visitor::with_cookie(
        response,
        &cookie.http_only(true).same_site(SameSite::Lax).secure(visitor::is_https(request)).finish(),
    )
}

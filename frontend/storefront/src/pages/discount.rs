//! The discount code of a basket or a checkout: what it takes off, or why it does not.
//!
//! A cookie carries the code from a newsletter's link or the basket to the checkout. It is checked again on each page. Customers type
//! gift cards into the same field. Those are part of the checkout's draft.

use actix_web::cookie::time::Duration;
use actix_web::cookie::{Cookie, SameSite};
use actix_web::{HttpRequest, HttpResponse};
use domain::Money;
use domain::balance::BalanceRefusal;
use domain::discount::CodeName;
use domain::gift_card::CardCode;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use pricing::{Benefit, Discount, Inapplicable, Scope};
use public_api::v1::Cart;
use shop::Shop;
use shop::buying::checkout::{Choices, DiscountChoice, Offer};
use shop::buying::codes::CodeError;
use shop::gift_cards::CardError;
use shop::orders::totals::TotalsRow;
use text::{Texts, countries};
use web::visitor;

const COOKIE: &str = "bookend-code";
const LIFETIME: Duration = Duration::days(7);

/// A code that a customer has entered.
pub(super) struct EnteredCode<'a> {
    /// As the field shows it.
    pub(super) name: String,
    offer: &'a Offer,
    discount: Option<&'a Discount>,
    refusal: Option<CodeError>,
}

/// The field for a code, and the answer below it.
#[derive(Default)]
pub(super) struct CodeField {
    pub(super) name: String,
    pub(super) answer: String,
    pub(super) is_refused: bool,
}

/// Returns the choices of a customer who has entered this code and these gift cards.
pub(super) fn choices(request: &HttpRequest, code: &str, cards: Vec<String>) -> Choices {
    let discount = (!code.trim().is_empty()).then(|| DiscountChoice::Code(code.into()));
    Choices { discount, cards, guesser: Some(visitor::address(request)), ..Choices::default() }
}

impl<'a> EnteredCode<'a> {
    /// Returns what has become of the typed code in an offer; `None` if nothing was typed.
    pub(super) fn from_offer(typed: &str, offer: &'a Offer) -> Option<Self> {
        let entered = offer.discount.as_ref()?;
        Some(Self { name: normal_name(typed), offer, discount: entered.discount.as_ref(), refusal: entered.refusal })
    }

    /// The same code in the basket, where the customer may still choose a delivery.
    pub(super) fn before_handover(self) -> Self {
        Self { refusal: self.refusal.filter(|error| *error != Inapplicable::NoDelivery.into()), ..self }
    }

    pub(super) fn gives_free_delivery(&self) -> bool {
        self.refusal.is_none() && self.discount.is_some_and(|discount| discount.benefit == Benefit::FreeDelivery)
    }

    /// Its row among the sums.
    pub(super) fn row(&self, texts: Texts) -> Option<TotalsRow> {
        let cents = Some(self.offer.saving().cents()).filter(|cents| *cents > 0)?;
        let amount = texts.signed_money(-domain::billing::signed(cents), &self.offer.currency);
        Some(TotalsRow { label: texts.discounts().discount(&self.name), amount })
    }

    pub(super) fn field(&self, shop: &Shop, texts: Texts, cart: &Cart) -> CodeField {
        let answer = match self.refusal {
            Some(error) => refusal(shop, texts, error, self.discount),
            None => self.discount.map_or_default(|discount| self.confirmation(shop, texts, discount, cart)),
        };
        CodeField { name: self.name.clone(), answer, is_refused: self.refusal.is_some() }
    }

    fn confirmation(&self, shop: &Shop, texts: Texts, discount: &Discount, cart: &Cart) -> String {
        let (words, lines) = (texts.discounts(), &self.offer.quote);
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
        Some(match &self.discount?.scope {
            Scope::Everything => "/".into(),
            Scope::Topic(topic) => super::topic_href(topic),
            Scope::Page(id) => {
                site.public().find(|page| page.id.to_string() == *id).map_or("/".into(), own_pages::Page::href)
            }
        })
    }

    /// Whether it may apply later, with other books or on another day.
    pub(super) fn is_worth_keeping(&self) -> bool {
        self.name.parse::<CodeName>().is_ok()
            && !matches!(self.refusal, Some(CodeError::Unknown | CodeError::Expired(_)))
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
    match shop.buying.codes.discount(typed, from).await {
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
pub(super) fn remember(request: &HttpRequest, code: Option<&EnteredCode<'_>>, response: HttpResponse) -> HttpResponse {
    let name = code.filter(|code| code.is_worth_keeping()).map_or("", |code| code.name.as_str());
    // A typo must not cost the customer the code that they had.
    let is_typo = name.is_empty() && code.is_some_and(|code| code.name != remembered(request));
    if is_typo || name == remembered(request) {
        return response;
    }
    with_cookie(request, name, response)
}

/// Makes the browser remember the code with this name. An empty name removes the cookie.
pub(super) fn with_cookie(request: &HttpRequest, name: &str, response: HttpResponse) -> HttpResponse {
    let cookie = Cookie::build(COOKIE, utf8_percent_encode(name, NON_ALPHANUMERIC).to_string()).path("/");
    let cookie = cookie.max_age(if name.is_empty() { Duration::ZERO } else { LIFETIME });
    visitor::with_cookie(
        response,
        &cookie.http_only(true).same_site(SameSite::Lax).secure(visitor::is_https(request)).finish(),
    )
}

//! A gift card as a page to print, for its customer and for staff.

use crate::page::{Frame, private_page};
use crate::static_files::GIFT_CARD_STYLE_HREF;
use crate::visitor;
use actix_web::http::StatusCode;
use actix_web::http::header::{HeaderValue, REFERRER_POLICY};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use document_text::labels::Barcode;
use domain::balance::CardOrigin;
use domain::customer::Customer;
use domain::draw::BalanceEvent;
use domain::gift_card::{CardCode, OrderCard};
use domain::order::Order;
use order_rules::balances::is_specimen;
use shop::Shop;
use text::Link;

/// What a card shows.
pub struct PrintedCard {
    pub cents: u64,
    pub origin: CardOrigin,
    /// `None` for a specimen.
    pub code: Option<CardCode>,
    /// In Unix milliseconds.
    pub issued_ms: u64,
    /// The buyer, whose dedication it has.
    pub buyer: Option<Customer>,
}

#[derive(Template)]
#[template(path = "pages/gift_card.html")]
struct CardPage {
    frame: Frame,
    title: &'static str,
    amount: String,
    code: Option<String>,
    barcode: Option<Barcode>,
    recipient: Option<String>,
    message: Option<String>,
    issued: String,
    /// The shop's web address and street address.
    places: Vec<String>,
    back: Link,
}

impl PrintedCard {
    pub async fn from_order(shop: &Shop, order: &Order, OrderCard { key, cents, origin }: OrderCard) -> Self {
        let issue = order.events.iter().find(|event| event.kind == BalanceEvent::Issued(key).into());
        Self {
            cents,
            origin,
            code: (!is_specimen(order, key)).then(|| shop.gift_cards.keys.order_code(order.id, key)),
            issued_ms: issue.map_or(order.created_ms, |event| order.clock_ms(event.at_ms)),
            buyer: if order.buys_gift_card() { shop.order_reader.customer(order).await } else { None },
        }
    }

    pub fn show(self, shop: &Shop, request: &HttpRequest, back: Link) -> HttpResponse {
        let (texts, settings) = (visitor::texts(request), shop.settings.current());
        let words = texts.gift_cards();
        let title = if self.origin == CardOrigin::StoreCredit { words.store_credit() } else { words.gift_card() };
        let (recipient, message) = self.buyer.map_or_default(|buyer| (buyer.delivery_name, buyer.gift_message));
        let url = Some(settings.url().to_owned()).filter(|url| !url.is_empty()).or_else(|| visitor::origin(request));
        let address = settings.address().collect::<Vec<_>>().join(", ");
        let page = CardPage {
            frame: Frame { style: &GIFT_CARD_STYLE_HREF, ..Frame::titled(request, title).unlisted() },
            title,
            amount: texts.money(self.cents, &shop.currency),
            code: self.code.as_ref().map(CardCode::reveal),
            barcode: self.code.as_ref().and_then(|code| Barcode::new(&code.canonical())),
            recipient: recipient.map(|name| words.for_whom(name.as_str())),
            message: message.map(String::from),
            issued: words.issued_on(texts.day(settings.zone().day(self.issued_ms))),
            places: url.into_iter().chain([address]).filter(|place| !place.is_empty()).collect(),
            back,
        };
        let mut response = private_page(StatusCode::OK, &page);
        // The page's address leads to the code.
        response.headers_mut().insert(REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
        response
    }
}

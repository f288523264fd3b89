//! The driver of each entrance: a browser without JavaScript, or a program.

use super::Outcome;
use crate::counter::Clerk;
use crate::gift_cards::GiftCard;
use crate::service::{Service, until_available, until_status};
use crate::trade::EMAIL;
use crate::{Answer, Customer, Form, new_gift_list, plain_text};
use reqwest::header::ACCEPT;
use reqwest::{Method, RequestBuilder};
use serde_json::{Value, json};
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Entrance {
    Basket,
    BuyNow,
    Gift,
    Phone,
    OrdersApi,
    CartApi,
}

impl Entrance {
    pub const ALL: &[Self] = &[Self::Basket, Self::BuyNow, Self::Gift, Self::Phone, Self::OrdersApi, Self::CartApi];

    pub(super) const fn book_id(self, book: Book) -> u32 {
        10 * (self as u32 + 1) + book as u32
    }

    const fn is_api(self) -> bool {
        matches!(self, Self::OrdersApi | Self::CartApi)
    }
}

/// A kind of book. Each entrance has one of each.
#[derive(Clone, Copy, Debug)]
pub enum Book {
    InStock,
    /// It is second-hand, so not even staff can order another.
    LastCopy,
    LastCopyWithSupplier,
    ToOrder,
    Cheap,
}

impl Book {
    pub(super) const ALL: [Self; 5] =
        [Self::InStock, Self::LastCopy, Self::LastCopyWithSupplier, Self::ToOrder, Self::Cheap];

    pub(super) const fn copies(self) -> u64 {
        match self {
            Self::InStock | Self::Cheap => 5,
            Self::LastCopy | Self::LastCopyWithSupplier => 1,
            Self::ToOrder => 0,
        }
    }

    /// Returns these columns of the stock file.
    pub(super) const fn price_condition_and_supplier(self) -> &'static str {
        match self {
            Self::InStock => "10.00,,",
            Self::LastCopy => "10.00,good,",
            Self::LastCopyWithSupplier | Self::ToOrder => "10.00,,Example Wholesale",
            Self::Cheap => "0.30,,",
        }
    }
}

/// The visitor's own code or gift card. It is unknown to the shop unless a step has created it.
#[derive(Clone, Copy, Debug)]
pub enum Voucher {
    Code,
    Card,
}

/// What a visitor wants to order.
#[derive(Clone, Copy, Debug)]
pub struct Wish {
    pub books: &'static [Book],
    /// The copies of each book.
    pub copies: u32,
    pub name: &'static str,
    pub email: &'static str,
    /// The street in Berlin to which the books go by the rate "Post"; `None` for a pickup.
    pub street: Option<&'static str>,
    pub payment: &'static str,
    pub voucher: Option<Voucher>,
    /// A program's consent to wait. A person consents by sending a form that shows the wait.
    pub may_wait: bool,
}

impl Wish {
    pub const PICKUP: Self = Self {
        books: &[Book::InStock],
        copies: 1,
        name: "Ann Lee",
        email: EMAIL,
        street: None,
        payment: "invoice",
        voucher: None,
        may_wait: false,
    };
}

pub(super) struct Visitor<'a> {
    pub(super) service: &'a Service,
    pub(super) entrance: Entrance,
    pub(super) client: Customer,
    pub(super) wish: Wish,
    pub(super) card: Option<GiftCard>,
    /// The confirmed lines with this visitor's books: the path of the order, the book and its copies.
    pub(super) sales: BTreeSet<(String, u32, u64)>,
    form: Form,
    last_response: Option<Answer>,
    /// The order that the current request has made, as the API shows it.
    order: Option<Value>,
}

impl<'a> Visitor<'a> {
    pub(super) fn new(service: &'a Service, entrance: Entrance) -> Self {
        Self {
            service,
            entrance,
            client: if entrance == Entrance::Phone { service.desk.clone() } else { service.shop.customer() },
            wish: Wish::PICKUP,
            card: None,
            sales: BTreeSet::new(),
            form: Form::default(),
            last_response: None,
            order: None,
        }
    }

    pub(super) fn code(&self) -> String {
        format!("FOR-{:?}", self.entrance).to_uppercase()
    }

    pub(super) const fn card(&self) -> &GiftCard {
        self.card.as_ref().expect("a step has issued the card")
    }

    fn card_code(&self) -> String {
        self.card.as_ref().map_or_else(|| "AAAA-BBBB-CCCC-DDDD".into(), |card| card.code.clone())
    }

    fn book_ids(&self) -> Vec<u32> {
        self.wish.books.iter().map(|book| self.entrance.book_id(*book)).collect()
    }

    pub(super) async fn open(&mut self, wish: Wish) {
        self.wish = wish;
        let Some(path) = self.choose_books().await else { return };
        self.form = Form::order(&until_status(200, async || self.client.opens(&path).await).await);
        self.fill_in(wish);
        self.form.set("update", "1");
        self.form = Form::order(&self.submit(&self.form, 200).await);
    }

    pub(super) async fn choose_again(&mut self, books: &'static [Book]) {
        let earlier = self.form.clone();
        self.open(Wish { books, ..self.wish }).await;
        match self.entrance {
            // The form in the first tab is sent again.
            Entrance::Basket => self.form = earlier,
            Entrance::BuyNow | Entrance::Gift => self.form.set("key", &earlier.fields["key"]),
            Entrance::Phone | Entrance::OrdersApi | Entrance::CartApi => (),
        }
    }

    /// Does what comes before the order. Returns the path of the order's form; `None` for a program.
    async fn choose_books(&self) -> Option<String> {
        let ids = self.book_ids();
        let copies = self.wish.copies;
        let redirect = match self.entrance {
            Entrance::Basket => {
                for id in ids {
                    let mut form = self.load_book_form(id).await;
                    form.action = "/cart/items".into();
                    form.set("item", &id.to_string());
                    self.submit(&form, 303).await;
                }
                return Some("/checkout".into());
            }
            Entrance::BuyNow => self.submit(&self.load_book_form(ids[0]).await, 303).await,
            Entrance::Gift => {
                let (_, list) = new_gift_list(&self.service.shop.customer(), &ids[0].to_string()).await;
                self.submit(&self.load_form(&list, "value=\"review\"").await, 303).await
            }
            Entrance::Phone => {
                let clerk = Clerk::new(self.client.clone(), "phone").await;
                let skus: Vec<_> = ids.iter().flat_map(|id| vec![format!("X-{id}"); copies as usize]).collect();
                let scans: Vec<_> = skus.iter().map(|sku| ("code", sku.as_str())).collect();
                // The key is part of the list, so a second choice continues the first list.
                let list = self.form.fields.get("list").map_or("", String::as_str);
                clerk.presses(&clerk.sends(list, &scans).await, "book").await
            }
            Entrance::OrdersApi => return None,
            Entrance::CartApi => {
                for id in ids {
                    self.client.adds_to_cart(id, copies).await;
                }
                return None;
            }
        };
        Some(redirect.has_status(303).header("location").to_owned())
    }

    async fn load_book_form(&self, id: u32) -> Form {
        let mut form = self.load_form(&format!("/books/{id}"), "id=\"buy\"").await;
        form.set("quantity", &self.wish.copies.to_string());
        form
    }

    async fn load_form(&self, path: &str, marker: &str) -> Form {
        Form::from_page(&until_status(200, async || self.client.opens(path).await).await, marker)
    }

    async fn submit(&self, form: &Form, status: u16) -> Answer {
        until_status(status, async || self.client.send(self.form_request(form)).await).await
    }

    pub(super) fn fill_in(&mut self, wish: Wish) {
        self.wish = wish;
        self.form.set("name", wish.name);
        self.form.set("email", wish.email);
        self.form.set("payment", wish.payment);
        if let Some(street) = wish.street {
            self.form.set("handover", "delivery");
            self.form.set("street", street);
            self.form.set("postal_code", "10115");
            self.form.set("city", "Berlin");
            self.form.set("country", "DE");
        }
        match wish.voucher {
            Some(Voucher::Code) => self.form.set("entry", &self.code()),
            Some(Voucher::Card) => self.form.set("entry", &self.card_code()),
            None => (),
        }
    }

    pub(super) fn take_new_form(&mut self) {
        self.form = Form::order(self.last_response.as_ref().expect("a request was sent"));
        self.order = None;
    }

    /// Each visitor has an address of their own, because the guesses at codes are limited by address.
    fn post(&self, path: &str) -> RequestBuilder {
        self.client.request(Method::POST, path).header("X-Forwarded-For", format!("203.0.113.{}", self.entrance as u8))
    }

    fn form_request(&self, form: &Form) -> RequestBuilder {
        self.post(&form.action).header(ACCEPT, "text/html").form(&form.fields)
    }

    fn order_request(&self) -> RequestBuilder {
        let Wish { copies, name, email, street, payment, voucher, may_wait, .. } = self.wish;
        let mut body = json!({"customer": {"name": name, "email": email, "payment": payment}});
        if let Some(street) = street {
            let address = json!({"street": street, "postal_code": "10115", "city": "Berlin", "country": "DE"});
            body["customer"]["address"] = address;
            body["customer"]["delivery_rate"] = json!("Post");
        }
        match voucher {
            Some(Voucher::Code) => body["discount_code"] = json!(self.code()),
            Some(Voucher::Card) => body["gift_cards"] = json!([self.card_code()]),
            None => (),
        }
        let path = match self.entrance {
            Entrance::Basket | Entrance::BuyNow | Entrance::Gift | Entrance::Phone => {
                return self.form_request(&self.form);
            }
            Entrance::OrdersApi => {
                let line = |id| json!({"item": id, "quantity": copies, "wait": may_wait});
                body["lines"] = self.book_ids().into_iter().map(line).collect();
                "/api/v1/orders"
            }
            Entrance::CartApi => "/api/v1/cart/checkout",
        };
        self.post(path).header("Idempotency-Key", "first").json(&body)
    }

    /// Sends the order. A busy machine may cause a 503, so the request is repeated unless the case expects one.
    pub(super) async fn send(&self, expected: Outcome) -> Answer {
        let request = async || self.client.send(self.order_request()).await;
        if expected == Outcome::Unavailable { request().await } else { until_available(request).await }
    }

    /// Compares a response with the expected outcome, and records its order.
    pub(super) async fn check(&mut self, response: Answer, expected: Outcome) -> Result<(), String> {
        let order = self.load_order(&response).await;
        let outcome = match &order {
            Some(order) => Some(Outcome::from_order(order)),
            None if self.entrance.is_api() => Outcome::from_problem(&response),
            None => Outcome::from_page(&response, self.wish.voucher),
        };
        if outcome != Some(expected) {
            let text: String = plain_text(&response.text).chars().take(400).collect();
            return Err(format!("{outcome:?}, from {} {}{text}", response.status, response.header("location")));
        }
        self.last_response = Some(response);
        order.map_or(Ok(()), |order| self.record_order(&order))
    }

    /// Returns the order that a response confirms, as the API shows it.
    async fn load_order(&self, response: &Answer) -> Option<Answer> {
        let location = response.header("location");
        let path = match (response.status, location.split_once("placed=")) {
            (201, _) => return Some(response.clone()),
            (303, Some((_, number))) => {
                let rows = self.service.shop.orders("orderA").await.expect("the order replica responds");
                format!("/orders/{}", rows.iter().find(|row| row.number.to_string() == number)?.uuid)
            }
            (303, None) if location.starts_with("/orders/") && Outcome::from_page(response, None).is_none() => {
                location.split('?').next()?.to_owned()
            }
            _ => return None,
        };
        Some(until_status(200, async || self.client.get(&format!("/api/v1{path}")).await).await)
    }

    fn record_order(&mut self, response: &Answer) -> Result<(), String> {
        let json = response.json();
        let order = json!(["uuid", "number", "lines", "discount", "delivery_rate", "customer"].map(|name| &json[name]));
        if let Some(first) = &self.order {
            return if *first == order { Ok(()) } else { Err(format!("first {first}, and now {order}")) };
        }
        let Wish { copies, name, email, street, .. } = self.wish;
        let customer = &json["customer"];
        let details = json!([customer["name"], customer["email"], customer["address"]["street"]]);
        if details != json!([name, email, street]) {
            return Err(format!("the order is for {customer}"));
        }
        let path = format!("/orders/{}", response.string("/uuid"));
        self.sales.extend(self.book_ids().into_iter().map(|id| (path.clone(), id, copies.into())));
        self.order = Some(order);
        Ok(())
    }
}

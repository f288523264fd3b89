//! `/desk/customers`: a customer asks for their data or for their erasure. Staff find the orders, tick them, and act on all.

use super::recipient::all_facts;
use super::row::OrderRow;
use super::{account, load, order_numbers, payments};
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use actix_web::http::header::ContentDisposition;
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, Desk, Pairs};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section};
use domain::event::EventKind;
use domain::order::Order;
use domain::{OperatorName, OrderNumber, Problem};
use futures::{StreamExt, TryStreamExt, stream};
use order_rules::tasks::is_completed;
use serde::Deserialize;
use serde_json::json;
use shop::Shop;
use shop::order_reader::listing::ListedOrder;
use shop::order_reader::person::{MAX_ORDERS, PersonOrders};
use shop::orders::totals::Totals;
use shop::people::customers::email;
use shop::people::subscribers::Subscriber;
use std::collections::BTreeSet;
use text::Texts;
use web::copies_form::value;
use web::order_lines::OrderLine;
use web::page::{no_store, private_page};

/// Maximum orders that are read or erased at once.
const CONCURRENCY: usize = 8;

#[derive(Template)]
#[template(path = "pages/desk/person.html")]
pub(super) struct PersonPage {
    frame: DeskFrame,
    query: String,
    /// Each order, and whether it is ticked.
    rows: Vec<(OrderRow, bool)>,
    warnings: Vec<String>,
    pub(super) notice: Option<Notice>,
    /// Whether the query is the address of an account.
    has_account: bool,
    /// The email addresses that may be the person's. They are collected before an erasure, which takes them from the orders.
    addresses: BTreeSet<String>,
    /// The addresses that are on the newsletter's list, each with a sentence about it.
    subscriptions: Vec<(String, String)>,
    /// What the page asks about before it is erased.
    question: Option<Question>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Question {
    Orders,
    Account,
}

impl PersonPage {
    pub(super) fn new(desk: &Desk, query: &str) -> Self {
        Self {
            frame: desk.frame(Section::Orders, desk.texts.desk_person().title()),
            query: query.trim().into(),
            rows: Vec::new(),
            warnings: Vec::new(),
            notice: None,
            has_account: false,
            addresses: BTreeSet::new(),
            subscriptions: Vec::new(),
            question: None,
        }
    }

    pub(super) fn ask_about_account(self) -> HttpResponse {
        private_page(StatusCode::OK, &Self { question: Some(Question::Account), ..self })
    }

    pub(super) async fn search(&self, shop: &Shop) -> Result<PersonOrders, Problem> {
        if self.query.is_empty() { Ok(PersonOrders::default()) } else { shop.order_reader.of_person(&self.query).await }
    }

    pub(super) async fn show(mut self, desk: &Desk, found: PersonOrders, status: StatusCode) -> HttpResponse {
        self.warnings.extend(found.is_cut.then(|| desk.texts.desk_person().too_many().into()));
        self.warnings.extend(found.stale.then(|| desk.texts.desk_person().stale().into()));
        if self.question.is_none() {
            match account::find(&desk.shop, &self.query).await {
                Ok(member) => self.has_account = member.is_some(),
                Err(_) => self.warnings.push(desk.texts.desk_person().account_unknown().into()),
            }
        }
        self.addresses.extend(addresses(&self.query, &found));
        match subscriptions(desk, &self.addresses).await {
            Ok(subscriptions) => self.subscriptions = subscriptions,
            Err(_) => self.warnings.push(desk.texts.newsletter().unknown().into()),
        }
        let rows = OrderRow::all(desk, &found.orders.into_values().rev().collect::<Vec<_>>()).await;
        self.rows = rows
            .into_iter()
            .map(|row| {
                let is_ticked = found.certain.contains(&row.number);
                (row, is_ticked)
            })
            .collect();
        private_page(status, &self)
    }
}

/// Returns the query and the email addresses of the orders that it has found.
fn addresses(query: &str, found: &PersonOrders) -> BTreeSet<String> {
    let customers = found.orders.values().filter_map(|listed| listed.customer.as_ref());
    customers.map(|customer| customer.email_text().to_lowercase()).chain([query.to_lowercase()]).collect()
}

async fn subscriptions(desk: &Desk, addresses: &BTreeSet<String>) -> Result<Vec<(String, String)>, Problem> {
    let find = async |email| desk.shop.people.subscribers.find(&email).await;
    let emails = addresses.iter().filter_map(|address| email::parse(address));
    let found: Vec<_> = stream::iter(emails).map(find).buffered(CONCURRENCY).try_collect().await?;
    let describe = |subscriber: Subscriber| {
        let day = desk.texts.day(desk.settings().zone().day(subscriber.confirmed_ms));
        let address = String::from(subscriber.sign_up.email);
        (address.clone(), desk.texts.newsletter().is_subscribed(address, day))
    };
    Ok(found.into_iter().flatten().map(describe).collect())
}

#[derive(Deserialize)]
struct PersonQuery {
    #[serde(default)]
    q: String,
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    let PersonQuery { q } = desk.query()?;
    let page = PersonPage::new(&desk, &q);
    let found = page.search(&desk.shop).await?;
    Ok(page.show(&desk, found, StatusCode::OK).await)
}

pub(crate) async fn submit(AdministratorForm(desk, form): AdministratorForm<Pairs>) -> PageResult {
    let shop = &desk.shop;
    let words = desk.texts.desk_person();
    let mut page = PersonPage::new(&desk, value(&form, "q").unwrap_or_default());
    // After an erasure, nothing would lead to the orders that remain.
    let mut found = page.search(shop).await?;
    page.addresses = addresses(&page.query, &found);
    let numbers: BTreeSet<&str> =
        form.iter().filter(|(name, _)| name == "order").map(|(_, number)| number.as_str()).collect();
    if !(1..=MAX_ORDERS).contains(&numbers.len()) {
        page.notice = Some(Notice::refusal(words.none_ticked()));
        return Ok(page.show(&desk, found, StatusCode::UNPROCESSABLE_ENTITY).await);
    }
    let orders: Vec<Order> =
        stream::iter(numbers).map(|number| load(shop, number)).buffered(CONCURRENCY).try_collect().await?;
    let chosen: BTreeSet<OrderNumber> = orders.iter().map(|order| order.number).collect();
    if let Some(format) = value(&form, "download") {
        return Ok(download(shop, &orders, desk.who(), format == "text").await?);
    }
    if value(&form, "sure").is_some() {
        stream::iter(&orders)
            .map(|order| shop.orders.erase_customer(order, desk.who()))
            .buffered(CONCURRENCY)
            .try_collect::<()>()
            .await
            .map_err(|problem| Problem { definite: false, ..problem })?;
        found.orders.retain(|number, listed| !chosen.contains(number) && !listed.order.has_event(&EventKind::Erased));
        found.certain.clear();
        page.notice = order_numbers(orders.iter()).map(|numbers| Notice::done(words.erased(numbers)));
        page.warnings.extend((!found.orders.is_empty()).then(|| words.others_remain().into()));
    } else {
        page.question = Some(Question::Orders);
        let orders = with_other_parts(shop, orders).await?;
        found.certain = orders.iter().filter(|order| is_completed(order)).map(|order| order.number).collect();
        page.warnings.extend(
            order_numbers(orders.iter().filter(|order| !is_completed(order))).map(|numbers| words.still_open(numbers)),
        );
        let listed = stream::iter(orders).map(async |order| {
            (order.number, ListedOrder { customer: shop.order_reader.customer(&order).await, order })
        });
        found.orders = listed.buffered(CONCURRENCY).collect().await;
    }
    Ok(page.show(&desk, found, StatusCode::OK).await)
}

/// Adds the other parts of split orders, unless their data are erased already.
async fn with_other_parts(shop: &Shop, mut orders: Vec<Order>) -> Result<Vec<Order>, Problem> {
    let parts: Vec<Vec<Order>> = stream::iter(&orders)
        .map(|order| shop.order_reader.other_parts(order))
        .buffered(CONCURRENCY)
        .try_collect()
        .await?;
    for part in parts.into_iter().flatten() {
        if !part.has_event(&EventKind::Erased) && orders.iter().all(|order| order.id != part.id) {
            orders.push(part);
        }
    }
    Ok(orders)
}

/// The text is for reading, and ends with the complete record.
async fn download(shop: &Shop, orders: &[Order], by: &OperatorName, is_text: bool) -> Result<HttpResponse, Problem> {
    let records: Vec<_> = stream::iter(orders)
        .map(|order| shop.orders.export_for_staff(order.number, by))
        .buffered(CONCURRENCY)
        .try_collect()
        .await?;
    let settings = shop.settings.current();
    let data = json!({"shop": settings.name(), "day": settings.today(), "orders": records});
    let (name, media, body) = if is_text {
        let parts: Vec<String> = stream::iter(orders).then(|order| describe(shop, order)).try_collect().await?;
        let file_words = Texts::for_order(&orders[0]).desk_person();
        let title = file_words.file_title();
        let record = file_words.file_record_heading();
        (
            "personal-data.txt",
            "text/plain; charset=utf-8",
            format!("{}: {title}\n\n{}\n\n{record}\n{data}\n", settings.name(), parts.join("\n\n")),
        )
    } else {
        ("personal-data.json", "application/json", format!("{data:#}"))
    };
    Ok(file(name, media, body))
}

pub(super) fn file(name: &str, media: &str, body: String) -> HttpResponse {
    no_store(HttpResponse::Ok().content_type(media).insert_header(ContentDisposition::attachment(name)).body(body))
}

/// Returns an order in its customer's language.
async fn describe(shop: &Shop, order: &Order) -> Result<String, Problem> {
    let texts = Texts::for_order(order);
    let day = |ms| texts.day(shop.settings.current().zone().day(ms));
    let mut lines = vec![format!("{}, {}", texts.order_name(order), day(order.created_ms))];
    if let Some(customer) = shop.order_reader.customer(order).await {
        lines.extend(all_facts(texts, &customer).into_iter().map(|fact| format!("{}: {}", fact.label, fact.value)));
    }
    lines.extend(
        OrderLine::all(shop, texts, order)
            .await
            .iter()
            .map(|line| format!("{}: {} {}", line.counted(), line.sum, line.remark)),
    );
    lines.extend(Totals::from_order(texts, &shop.currency, order).lines().map(|line| line.replace('\t', ": ")));
    lines.extend(
        order
            .bookings()
            .into_iter()
            .filter(|one| one.reversed_ms.is_none())
            .map(|one| format!("{}, {}", payments::describe(texts, &shop.currency, one.booking), day(one.at_ms))),
    );
    let notes = shop.order_reader.notes(order).await.into_iter().filter_map(|note| note.text);
    lines.extend(notes.map(|text| format!("{}: {}", texts.desk_order_page().notes(), text.as_str())));
    for document in order.valid_documents() {
        let recipient = shop.orders.documents.recipient(document.letterhead.address).await?;
        let code = recipient.taxed_zip_code.as_ref().filter(|code| !recipient.address().contains(*code));
        let code = code.map_or_default(|code| format!(" ({}: {code})", texts.zip_tax().title()));
        lines.push(format!("{}: {}{code}", document_text::title(texts, document), recipient.address()));
    }
    Ok(lines.iter().map(|line| line.trim().replace('\n', ", ")).collect::<Vec<_>>().join("\n  "))
}

/// Returns the warning about other orders that may be the same person's; `None` only if there are certainly none.
pub(super) async fn other_orders(desk: &Desk, order: &Order) -> Option<String> {
    let found = desk
        .shop
        .order_reader
        .of_person(&format!("#{}", order.number.short()))
        .await
        .unwrap_or(PersonOrders { stale: true, ..PersonOrders::default() });
    let parts = desk.shop.order_reader.other_parts(order).await.unwrap_or_default();
    let is_separate = |other: &&Order| parts.iter().chain([order]).all(|part| part.id != other.id);
    let numbers = order_numbers(found.orders.values().map(|listed| &listed.order).filter(is_separate));
    numbers
        .map(|numbers| desk.texts.desk_person().also_in(numbers))
        .or_else(|| found.stale.then(|| desk.texts.desk_person().others_unknown().into()))
}

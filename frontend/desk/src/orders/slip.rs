//! Sheets to print for parcels: packing slips and address labels, of one order or of several, one on each page.

pub(crate) mod pick;

use super::bulk::selection::{self, Omission, OmissionCause, SelectionQuery};
use super::{href, load};
use actix_web::web::Path;
use askama::Template;
use desk_frame::access::{Desk, Seller};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use domain::Fulfilment;
use domain::customer::Country;
use domain::event::EventKind;
use futures::future::join_all;
use order_rules::advance_payment;
use order_rules::step_obstacle::has_test_money;
use settings::ShopSettings;
use shop::order_reader::listing::ListedOrder;
use shop::orders::packing::cents_on_delivery;
use text::{Language, Link, Texts, countries};
use web::order_lines::OrderLine;
use web::page::see_other;

/// Addresses with more characters get smaller letters, so that they fit their label.
const LONG_ADDRESS: usize = 160;

#[derive(Clone, Copy)]
enum Sheet {
    Slip,
    Label,
}

#[derive(Template)]
#[template(path = "pages/desk/slip.html")]
struct SheetsPage {
    frame: DeskFrame,
    title: &'static str,
    back: Link,
    are_labels: bool,
    parcels: Vec<Parcel>,
    omissions: Vec<Omission>,
}

/// The content of a slip or a label. It has no prices, because the parcel may be a gift.
struct Parcel {
    /// The texts in the customer's language. Addresses are in that of the staff, who take the parcel to the post.
    texts: Texts,
    /// The shop's name and address.
    sender: String,
    /// The customer's name and address, with line breaks.
    address: String,
    is_address_long: bool,
    /// `Order B17 · 17 May 2027 · Media Mail`, and the number of a purchase order.
    reference: String,
    lines: Vec<OrderLine>,
    gift_message: Option<String>,
    /// Why the books must not leave the shop.
    warning: Option<&'static str>,
    /// The amount to collect on delivery, which only the label shows.
    cash_on_delivery: Option<String>,
}

impl Parcel {
    async fn new(desk: &Desk, ListedOrder { order, customer }: ListedOrder) -> Self {
        let settings = desk.settings();
        let texts = if order.terms.is_some() { Texts::for_order(&order) } else { desk.texts };
        let address = match &customer {
            Some(customer) => desk.texts.address_label(customer).join("\n"),
            None if order.is_counter_sale() => desk.texts.desk_lists().walk_in().into(),
            None if order.terms.is_none() => desk.texts.desk_bulk().by_number(order.number.short()),
            None if order.has_event(&EventKind::Erased) => desk.texts.desk_orders().erased().into(),
            None => desk.texts.desk_orders().data_missing().into(),
        };
        let warning = if advance_payment::is_awaited(&order) {
            Some(desk.texts.desk_online().unpaid_warning())
        } else {
            has_test_money(&order).then(|| desk.texts.desk_online().test_warning())
        };
        let destination = customer.as_ref().and_then(|customer| Some(customer.address.as_ref()?.country));
        let mut lines = OrderLine::for_slip(&desk.shop, texts, &order).await;
        if order.fulfilment() != Fulfilment::Shipped {
            for line in &mut lines {
                line.quantity = order.wanted_units(line.item);
            }
        }
        let mut reference = vec![texts.order_name(&order), texts.day(settings.zone().day(order.created_ms))];
        reference.extend(order.rate_name().map(str::to_owned));
        let purchase_order = customer.as_ref().and_then(|customer| customer.purchase_order.as_ref());
        reference.extend(purchase_order.map(|number| texts.addresses().purchase_order_line(number.as_str())));
        Self {
            texts,
            sender: sender(&settings, desk.texts, destination),
            is_address_long: address.chars().count() > LONG_ADDRESS,
            address,
            reference: reference.join(" · "),
            lines,
            gift_message: customer.and_then(|customer| customer.gift_message).map(String::from),
            warning,
            cash_on_delivery: cents_on_delivery(&order)
                .map(|cents| desk.texts.desk_bulk().cash_on_delivery(desk.texts.money(cents, &desk.shop.currency))),
        }
    }
}

/// Returns the shop's name and address in one line. A parcel that goes abroad can only come back with the country.
fn sender(settings: &ShopSettings, texts: Texts, destination: Option<Country>) -> String {
    let mut lines: Vec<String> =
        std::iter::once(settings.name()).chain(settings.address()).map(str::to_owned).collect();
    if let Some(home) = settings.country().filter(|home| destination.is_some_and(|country| country != *home)) {
        let last_line = settings.address().last().unwrap_or_default().to_lowercase();
        let is_named = |language: &Language| last_line.ends_with(&countries::name(home, *language).to_lowercase());
        if !Language::ALL.iter().any(is_named) {
            lines.push(countries::name(home, texts.language));
        }
    }
    lines.join(" · ")
}

/// Shows the sheet of one order.
async fn show_one(desk: &Desk, number: &str, sheet: Sheet) -> PageResult {
    let texts = desk.texts;
    let order = load(&desk.shop, number).await?;
    if order.is_undeliverable() {
        return Ok(see_other(&format!("/desk/orders/{}", order.number)));
    }
    let title = match sheet {
        Sheet::Slip => texts.desk_bulk().slip(),
        Sheet::Label => texts.desk_bulk().label(),
    };
    let page = SheetsPage {
        frame: desk.frame(Section::Orders, format!("{title} · {}", texts.order_name(&order))),
        title,
        back: Link::new(href(&order), texts.orders().back_to_order()),
        are_labels: matches!(sheet, Sheet::Label),
        parcels: vec![
            Parcel::new(desk, ListedOrder { customer: desk.shop.order_reader.customer(&order).await, order }).await,
        ],
        omissions: Vec::new(),
    };
    ok_page(&page)
}

/// Shows the sheets of the orders in the address.
async fn show_several(desk: &Desk, sheet: Sheet) -> PageResult {
    let texts = desk.texts;
    let SelectionQuery { numbers, back } = SelectionQuery::parse(texts, desk.request.query_string())?;
    let (orders, omissions) = selection::load(&desk.shop, &numbers, OmissionCause::for_printing).await;
    let title = match sheet {
        Sheet::Slip => texts.desk_bulk().slips(),
        Sheet::Label => texts.desk_bulk().labels(),
    };
    let page = SheetsPage {
        frame: desk.frame(Section::Orders, title),
        title,
        back: Link::new(back.href(), texts.desk_bulk().back()),
        are_labels: matches!(sheet, Sheet::Label),
        parcels: join_all(orders.into_iter().map(|listed| Parcel::new(desk, listed))).await,
        omissions,
    };
    ok_page(&page)
}

pub(crate) async fn slip(Seller(desk): Seller, number: Path<String>) -> PageResult {
    show_one(&desk, &number, Sheet::Slip).await
}

pub(crate) async fn label(Seller(desk): Seller, number: Path<String>) -> PageResult {
    show_one(&desk, &number, Sheet::Label).await
}

pub(crate) async fn slips(Seller(desk): Seller) -> PageResult {
    show_several(&desk, Sheet::Slip).await
}

pub(crate) async fn labels(Seller(desk): Seller) -> PageResult {
    show_several(&desk, Sheet::Label).await
}

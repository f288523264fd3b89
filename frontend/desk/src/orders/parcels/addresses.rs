//! `/desk/orders/parcels.csv`: a row for each parcel, as label services import them.
//!
//! Royal Mail's Click & Drop and Pirate Ship both let their user match columns to fields. Click & Drop needs a name, an address
//! line, a city and a postcode, and takes a country by its full name and a phone number as digits.

use crate::orders::bulk::selection::{OmissionCause, SelectionQuery};
use desk_frame::access::Seller;
use desk_frame::csv;
use desk_frame::csv::decimal;
use desk_frame::page::PageResult;
use domain::billing::{goods_cents, signed};
use domain::csv::Dialect;
use domain::customer::PersonalText;
use domain::money::currency_code;
use domain::{Problem, ProblemKind};
use futures::stream;
use shop::order_reader::listing::ListedOrder;
use shop::orders::packing::{cents_on_delivery, copies_to_pack};
use text::{Language, countries};

const COLUMNS: [&str; 18] = [
    "Order ID",
    "Full Name",
    "Company",
    "Address Line 1",
    "Address Line 2",
    "City",
    "State",
    "Postal Code",
    "Country",
    "Country Code",
    "Email",
    "Phone",
    "Service",
    "Items",
    "Value",
    "Currency",
    "Gift",
    "Cash on Delivery",
];

pub(crate) async fn download(Seller(desk): Seller) -> PageResult {
    let SelectionQuery { numbers, .. } = SelectionQuery::parse(desk.texts, desk.request.query_string())?;
    let (orders, omissions) = super::load(&desk.shop, &numbers).await;
    // A file that silently lacks a parcel looks complete.
    if let Some(omission) = omissions.first() {
        let is_temporary = matches!(omission.cause, OmissionCause::Unavailable | OmissionCause::NoAddress);
        let detail = format!("{}: {}", omission.number.short(), omission.explain(desk.texts));
        let kind = if is_temporary { ProblemKind::NotNow } else { ProblemKind::StepNotAllowed };
        return Err(Problem::definite(kind, detail).into());
    }
    let rows = orders.iter().filter_map(|listed| row(listed, &desk.shop.currency));
    let table: String = std::iter::once(Dialect::Comma.row(COLUMNS)).chain(rows).collect();
    Ok(csv::file("parcels.csv", stream::iter([Ok(table.into())])))
}

fn row(ListedOrder { order, customer }: &ListedOrder, currency: &str) -> Option<String> {
    let customer = customer.as_ref()?;
    let address = customer.address.as_ref()?;
    let mut lines = address.street.as_str().lines().chain(address.line2.as_ref().map(PersonalText::as_str));
    let phone = customer.phone.as_ref().map_or("", PersonalText::as_str).replace("(0)", "");
    let cells: [&str; COLUMNS.len()] = [
        &order.number.short(),
        customer.name_on_parcel(),
        customer.company_on_parcel().unwrap_or_default(),
        lines.next().unwrap_or_default(),
        &lines.collect::<Vec<_>>().join(", "),
        address.town(),
        address.written_region().unwrap_or_default(),
        &address.written_postal_code().unwrap_or_default(),
        &countries::name(address.country, Language::English),
        address.country.as_str(),
        customer.email_text(),
        &phone.chars().take_while(|sign| !sign.is_alphabetic()).filter(char::is_ascii_digit).collect::<String>(),
        order.rate_name().unwrap_or_default(),
        &copies_to_pack(order).to_string(),
        &decimal(signed(goods_cents(&order.ordered().lines)), currency),
        currency_code(currency).unwrap_or(currency),
        csv::flag(customer.orders_gift()),
        &cents_on_delivery(order).map_or_default(|cents| decimal(signed(cents), currency)),
    ];
    Some(Dialect::Comma.row(cells))
}

//! What the payment page of an order shows. This module does no I/O.
//!
//! The provider compares a repeated request with the first one, so everything comes from the sale and the release, and nothing
//! from later steps.

use domain::billing::goods_cents;
use domain::customer::Customer;
use domain::order::Order;
use domain::sale::SoldLine;
use order_rules::online_payment::reference;
use order_rules::online_payment::rounds::session_end_ms;
use payments::{Item, SessionRequest};
use text::Texts;

/// Returns the request for an order's page. `currency` is a code, and `shop_url` has no trailing slash.
pub(super) fn session_request(
    order: &Order,
    customer: Option<&Customer>,
    currency: &str,
    shop_url: &str,
    shop_id: &str,
) -> SessionRequest {
    let texts = Texts::for_order(order);
    let order_url = format!("{shop_url}{}", order.page_path());
    SessionRequest {
        reference: reference(order),
        shop_id: shop_id.to_owned(),
        description: texts.orders().title(order.number.short()),
        items: items(order, texts),
        currency: currency.to_owned(),
        expires_ms: session_end_ms(order).unwrap_or(order.created_ms),
        language: texts.language.tag().to_owned(),
        email: customer.map(|customer| customer.email_text().to_owned()).filter(|email| !email.is_empty()),
        success_url: format!("{order_url}?paid"),
        cancel_url: format!("{order_url}?unpaid"),
    }
}

/// The books, the delivery, and tax that is added to them. Their sum is [`Order::sold_cents`].
fn items(order: &Order, texts: Texts) -> Vec<Item> {
    // A release records its amount, but not the lines that were left by then. Nor can a page subtract a gift card.
    if order.sold_cents() != order.first_total_cents() {
        return vec![Item { name: texts.orders().title(order.number.short()), cents: order.sold_cents(), quantity: 1 }];
    }
    let book = |line: &SoldLine| Item {
        name: texts.sold_title(order, line.item),
        cents: line.cost.cents().into(),
        quantity: line.quantity.units(),
    };
    let delivery_cents = order.terms.as_ref().map_or(0, |terms| terms.delivery.cents().into());
    let tax_cents = order.sold_cents().saturating_sub(goods_cents(&order.lines) + delivery_cents);
    let extras = [(texts.orders().delivery(), delivery_cents), (texts.documents().sales_tax(), tax_cents)];
    let extras = extras.into_iter().filter(|(_, cents)| *cents > 0);
    let extras = extras.map(|(name, cents)| Item { name: name.to_owned(), cents, quantity: 1 });
    order.lines.iter().map(book).chain(extras).collect()
}

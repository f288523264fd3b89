//! Sale prices, discount codes and discounts by staff. `../life/sales.rs` has the shop's midnight.

mod bulk_sales;
mod codes;
mod money;
mod promotions;

use crate::small_shop;
use tests::Customer;
use tests::desk::sends_from;
use tests::service::{Service, until_available};
use tests::trade::PlacedOrder;

/// Two new novels, a used one, a mug and a book of poems.
pub(crate) const STOCK: &str = "id,isbn,title,topic,price,units,condition,tax_class\n\
    1,9780306406157,Emma,novels,24.00,50,,\n\
    2,,Kim,novels,19.99,50,,\n\
    3,,Persuasion,novels,7.99,5,good,\n\
    4,,Mug,gifts,14.90,50,,standard\n\
    5,,Odes,poetry,1.99,50,,\n";

/// Starts a German shop, in which book prices are fixed unless `settings` say otherwise.
async fn start(settings: &[(&str, &str)]) -> Service {
    let usual = [("vat", "DE 7\nDE standard 19"), ("delivery", "DE 4.90")];
    let usual = usual.into_iter().filter(|(name, _)| settings.iter().all(|(other, _)| other != name));
    Service::start_with_settings(small_shop(), STOCK, &usual.chain(settings.iter().copied()).collect::<Vec<_>>()).await
}

/// Returns a new customer with these copies in their cart.
pub(crate) async fn with_cart(service: &Service, lines: &[(u32, u32)]) -> Customer {
    let customer = service.shop.customer();
    for (item, copies) in lines {
        let fields = [("item", &*item.to_string()), ("quantity", &copies.to_string())];
        sends_from(&customer, &format!("/books/{item}"), "/cart/items", &fields).await.has_status(303);
    }
    customer
}

/// Cancels copies as the customer does, who agrees if that ends free delivery. `keep` is a book and its copies, such as `1:2`.
pub(crate) async fn cancel_copies(service: &Service, order: &PlacedOrder, keep: &str) {
    let action = format!("{}/cancel", order.link);
    let answer = until_available(async || service.shop.customer().posts(&action, &[("keep", keep)]).await).await;
    if answer.status != 303 {
        let total = tests::hidden(&answer.text, "total").unwrap_or_else(|| panic!("no question: {answer}"));
        service.posts_as_guest(303, &action, &[("keep", keep), ("total", &total)]).await;
    }
}

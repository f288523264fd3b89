//! Gift cards, store credit and codes with limited uses. `../shop/gift_cards.rs` has races and faults.

pub(crate) mod chargebacks;
mod counter;
mod paying;
mod second_orders;
pub(crate) mod selling;

use crate::small_shop;
use tests::online::PayingShop;
use tests::service::Service;
use tests::trade::PlacedOrder;

/// Starts a German shop with the books of the tests of discounts, which takes payments in advance and online.
async fn start() -> PayingShop {
    let settings = [
        ("vat", "DE 7\nDE standard 19"),
        ("delivery", "DE 4.90"),
        ("collection_payments", "on-receipt in-advance online"),
        ("stripe_key", stripe_double::KEY),
    ];
    PayingShop::start_with_settings(small_shop(), crate::discounts::STOCK, &settings).await
}

async fn hand_over(service: &Service, order: &PlacedOrder) {
    for state in ["packed", "shipped"] {
        order.advance(service, state).await;
    }
}

/// The form that credits the first returned copy of a line.
fn return_form(item: &str) -> Vec<(&str, &str)> {
    vec![
        ("what", "returned"),
        ("item", item),
        ("before", "0"),
        ("quantity", "1"),
        ("disposal", "kept"),
        ("credit", "true"),
    ]
}

/// Returns the amounts of each card in `gift-cards.csv`, from `opening` to `outstanding`.
async fn reported_amounts(service: &Service) -> Vec<String> {
    let rows = service.report("gift-cards.csv", 4).await;
    rows.iter().map(|row| row.split(',').take(7).collect::<Vec<_>>().join(" ")).collect()
}

/// Returns the first code in a text.
fn code_in(text: &str) -> String {
    let pattern = regex::Regex::new("([0-9A-Z]{4}-){3}[0-9A-Z]{4}").expect("a pattern");
    pattern.find(text).unwrap_or_else(|| panic!("no code: {text}")).as_str().to_owned()
}

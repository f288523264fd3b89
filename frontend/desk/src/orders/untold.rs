//! Tells staff how customers learn of a change about which no mail leaves now.

use super::order_numbers;
use desk_frame::access::Desk;
use domain::order::Order;
use std::collections::BTreeMap;

/// Why no mail leaves now.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Silence {
    /// The shop has no mail for this change.
    NoSuchMail,
    /// The mail waits, because the customer has just had one about another date.
    Held,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Advice {
    MailIsHeld,
    Call,
    Write,
    Unreachable,
}

/// Returns a sentence for each way in which customers are not mailed at once. Orders whose mail leaves as usual have none.
pub(crate) async fn advice(desk: &Desk, orders: &[(&Order, Option<Silence>)]) -> Vec<String> {
    let has_server = desk.settings().sender().is_some();
    let mut groups: BTreeMap<Advice, Vec<&Order>> = BTreeMap::new();
    for &(order, silence) in orders {
        let advice = match silence {
            _ if !has_server || !order.has_email_address() => by_hand(desk, order).await,
            Some(Silence::NoSuchMail) => by_hand(desk, order).await,
            Some(Silence::Held) => Advice::MailIsHeld,
            None => continue,
        };
        groups.entry(advice).or_default().push(order);
    }
    let words = desk.texts.desk_supply();
    let sentence = |(advice, orders): (Advice, Vec<&Order>)| {
        let numbers = order_numbers(orders.into_iter())?;
        Some(match advice {
            Advice::MailIsHeld => words.mail_is_held(numbers),
            Advice::Call => words.ring(numbers),
            Advice::Write => words.write_yourself(numbers),
            Advice::Unreachable => words.unreachable(numbers),
        })
    };
    groups.into_iter().filter_map(sentence).collect()
}

async fn by_hand(desk: &Desk, order: &Order) -> Advice {
    match desk.shop.order_reader.customer(order).await {
        Some(customer) if customer.phone.is_some() => Advice::Call,
        _ if order.has_email_address() => Advice::Write,
        _ => Advice::Unreachable,
    }
}

//! `/desk/orders/{number}/split`: "Split the order" moves the copies that have yet to come into a second order.
//! `/desk/orders/{number}/replace` does the same with copies that are damaged or not there.

use super::detail::show_result;
use super::outcome::{Done, Rejection};
use super::question::ask;
use super::{href, load};
use actix_web::web::Path;
use desk_frame::access::{Desk, Pairs, Seller, SellerForm};
use desk_frame::page::PageResult;
use domain::delay::Reduction;
use domain::order::Order;
use domain::{FulfilmentStep, ItemId, OrderNumber};
use order_rules::delays::replacement;
use serde::Deserialize;
use std::collections::BTreeMap;
use text::{Link, Texts};
use web::dialog::Dialog;
use web::page::see_other;

/// What the page of an order shows of this.
pub(super) struct SplitPart {
    pub(super) is_possible: bool,
    /// Whether its books are here, and it waits until the first part has been refunded.
    pub(super) awaits_refund: bool,
    /// The books of which copies can be ordered again.
    pub(super) replaceable: Vec<ItemId>,
    /// The other parts of the same purchase, each with the text of its link.
    pub(super) relatives: Vec<(OrderNumber, String)>,
}

impl SplitPart {
    pub(super) async fn load(desk: &Desk, order: &Order) -> Self {
        let words = desk.texts.waiting();
        let mut relatives =
            Vec::from_iter(order.split_origin().map(|origin| (origin.number, words.rest_of(origin.number.short()))));
        for second in desk.shop.order_reader.second_orders(order).await {
            let name = if second.id == order.later_id() { words.later_link() } else { words.second_order() };
            relatives.push((second.number, format!("{name}: {}", second.number.short())));
        }
        let replaceable = order
            .awaited_lines()
            .iter()
            .map(|line| line.item)
            .filter(|item| replacement(order, &[(*item, 1)].into()).is_some())
            .collect();
        Self {
            replaceable,
            is_possible: desk.shop.orders.split_proposal(order).await.is_some(),
            awaits_refund: desk.shop.orders.awaits_refund_of_first_part(order).await,
            relatives,
        }
    }
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct SplitForm {
    /// The number of copies that the question has named.
    copies: u32,
}

fn copies(lines: &[Reduction]) -> u32 {
    lines.iter().map(|line| line.copies.units()).sum()
}

pub(crate) async fn confirm(Seller(desk): Seller, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let Some(lines) = desk.shop.orders.split_proposal(&order).await else { return Ok(see_other(&href(&order))) };
    let words = desk.texts.desk_waiting();
    let moved =
        lines.iter().map(|line| format!("{} × {}", line.copies.units(), desk.texts.sold_title(&order, line.item)));
    let refund = order_rules::delays::is_paid_ahead(&order).then(|| words.split_refunds().to_owned());
    let dialog = Dialog {
        paragraphs: std::iter::once(words.send_ahead_effect().into()).chain(moved).chain(refund).collect(),
        action: format!("{}/split", href(&order)),
        hidden: vec![
            ("token", desk.shop.people.staff.gate.form_token(&desk.session)),
            ("copies", copies(&lines).to_string()),
        ],
        button: words.send_ahead().into(),
        ..Dialog::new(&desk.request, words.send_ahead(), Link::new(href(&order), words.keep_together()))
    };
    Ok(ask(&desk, &order, dialog))
}

pub(crate) async fn submit(SellerForm(desk, form): SellerForm<SplitForm>, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let result = match desk.shop.orders.split_proposal(&order).await.filter(|lines| copies(lines) == form.copies) {
        Some(lines) => desk.shop.orders.split(&order, lines, desk.who()).await.map_err(Into::into),
        None if !order.split_lines().is_empty() => Ok(order),
        None => Err(Rejection::conflict(desk.texts.desk_waiting().nothing_to_split())),
    };
    show_result(&desk, &number, result, Done::Split).await
}

/// The form has the number of copies under the id of each book.
pub(crate) async fn replace(SellerForm(desk, fields): SellerForm<Pairs>, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let typed = fields.iter().filter(|(_, copies)| !copies.is_empty());
    let copies =
        typed.filter_map(|(item, copies)| Some((item.parse().ok()?, copies.parse().unwrap_or(u32::MAX)))).collect();
    let result = match replacement(&order, &copies) {
        Some(lines) => desk.shop.orders.split(&order, lines, desk.who()).await.map_err(Into::into),
        None if is_replaced(&order, &copies) => Ok(order),
        None if !order.split_lines().is_empty() => {
            Err(Rejection::conflict(desk.texts.desk_waiting().replaced_before()))
        }
        None => Err(Rejection::invalid(desk.texts.desk_waiting().replace_refused())),
    };
    show_result(&desk, &number, result, Done::Split).await
}

/// Whether the order has replaced exactly these copies, so that their form is a repetition.
fn is_replaced(order: &Order, copies: &BTreeMap<ItemId, u32>) -> bool {
    // Copies that had not arrived have moved too, but the form does not count them.
    let written_off = |line: &Reduction| {
        let fills = order.advances.iter().filter_map(FulfilmentStep::fill).filter(|fill| fill.item == line.item);
        let arrived = fills.map(|fill| fill.total).max().unwrap_or(u32::MAX);
        line.copies.units().min(arrived.saturating_sub(line.remaining))
    };
    let replaced = order.split_lines().iter().filter(|line| line.is_written_off);
    let replaced: BTreeMap<ItemId, u32> = replaced.map(|line| (line.item, written_off(line))).collect();
    !replaced.is_empty() && replaced.iter().eq(copies.iter().filter(|(_, copies)| **copies > 0))
}

/// The warning before a change of the customer's data.
pub(super) fn other_part_note(texts: Texts, order: &Order) -> Option<String> {
    (order.split_origin().is_some() || order.second_orders().next().is_some())
        .then(|| texts.desk_waiting().other_part().into())
}

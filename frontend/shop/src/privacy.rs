//! Exports and erases the account of a member, with its cart, lists and orders.

use crate::Shop;
use crate::session::{Member, Seen};
use domain::order::{Order, Receipt};
use domain::{Buyer, OperatorName, OrderNumber, Problem};
use order_rules::tasks::is_completed;
use serde_json::{Value, json};
use tier_clients::orders::OrderLookupError;

/// Orders per request.
const PAGE: u32 = 200;

pub enum Deletion {
    /// The account is deleted.
    Done,
    /// Nothing was deleted, because the shop needs the customer's data for this order.
    OpenOrder(OrderNumber),
}

/// Fails while an order replica is down, because it may be the only one with an order.
async fn all_orders(shop: &Shop, buyer: &Buyer) -> Result<Vec<Receipt>, Problem> {
    let (mut all, mut after) = (Vec::new(), None);
    loop {
        let part = shop.order_reader.by_buyer(buyer.clone(), after, PAGE).await?;
        if part.stale {
            return Err(OrderLookupError::Unreachable.into());
        }
        all.extend(part.receipts);
        after = part.next;
        if after.is_none() {
            return Ok(all);
        }
    }
}

/// Returns everything that the shop stores about a member, in the forms of the JSON API.
///
/// # Errors
/// 503 if a part of it can't be read now.
pub async fn export_account(shop: &Shop, member: &Member, buyer: &Buyer) -> Result<Value, Problem> {
    let email = shop.accounts.who(member).await?.email;
    let (mut orders, mut lists) = (Vec::new(), Vec::new());
    for receipt in all_orders(shop, buyer).await? {
        orders.push(shop.orders.export_order(&receipt).await?);
    }
    for id in shop.lists.of_account(member.account).await? {
        match shop.lists.show(id).await.map_err(Problem::from) {
            Ok(list) => lists.push(json!({"id": id, "content": list.object})),
            Err(problem) if problem.status == 404 => (),
            Err(problem) => return Err(problem),
        }
    }
    let cart = shop.carts.show(buyer, &Seen::default()).await?;
    Ok(json!({"email": email, "cart": cart, "lists": lists, "orders": orders}))
}

/// Deletes a member's data. The account goes last, so that the member can try again after a failure.
///
/// # Errors
/// 503 if a part of the data can't be deleted now.
pub async fn delete_account(
    shop: &Shop,
    member: &Member,
    buyer: &Buyer,
    empties_lists: bool,
) -> Result<Deletion, Problem> {
    let orders: Vec<Order> = all_orders(shop, buyer).await?.into_iter().map(|receipt| receipt.order).collect();
    if let Some(open) = orders.iter().find(|order| order.terms.is_some() && !is_completed(order)) {
        return Ok(Deletion::OpenOrder(open.number));
    }
    for order in &orders {
        shop.orders.erase_customer(order, &OperatorName::default()).await?;
    }
    shop.lists.forget_account(member.account, empties_lists).await?;
    shop.carts.erase(buyer).await?;
    shop.accounts.delete(member).await?;
    Ok(Deletion::Done)
}

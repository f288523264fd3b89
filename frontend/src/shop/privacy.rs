//! Exports and erases the data of customers.

use crate::session::{Member, Seen};
use crate::shop::Shop;
use clients::orders::OrderLookupError;
use domain::event::EventKind;
use domain::order::{Order, Receipt};
use domain::{Buyer, OperatorName, OrderNumber, Problem};
use order_rules::events::EventRequest;
use order_rules::tasks::is_completed;
use serde_json::{Value, json};

/// Orders per request.
const PAGE: u32 = 200;

/// The result of a deletion.
pub(crate) enum Deletion {
    /// The account is deleted.
    Done,
    /// Nothing was deleted, because the shop needs the customer's data for this order.
    OpenOrder(OrderNumber),
}

/// Fails while an order replica is down, because it may be the only one with an order.
async fn all_orders(shop: &Shop, buyer: &Buyer) -> Result<Vec<Receipt>, Problem> {
    let (mut all, mut after) = (Vec::new(), None);
    loop {
        let part = shop.checkout.made_by(buyer.clone(), after, PAGE).await?;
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
pub(crate) async fn export_account(shop: &Shop, member: &Member, buyer: &Buyer) -> Result<Value, Problem> {
    let email = shop.accounts.who(member).await?.email;
    let (mut orders, mut lists) = (Vec::new(), Vec::new());
    for receipt in all_orders(shop, buyer).await? {
        orders.push(export_order(shop, &receipt).await?);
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

async fn export_order(shop: &Shop, receipt: &Receipt) -> Result<Value, Problem> {
    let order = &receipt.order;
    let titles = shop.checkout.books(order).await.into_iter().map(|book| Some(book?.state().title.value.clone()));
    let mut exported = json!(public_api::v1::Order::new(receipt, titles));
    let customer = order.terms.as_ref().filter(|_| !order.has_event(&EventKind::Erased)).map(|terms| terms.customer);
    let address = order.valid_document(0).and_then(|invoice| invoice.letterhead.address);
    for (field, id) in [("customer", customer), ("invoice_address", address)] {
        if let Some(id) = id {
            exported[field] = shop.checkout.load_personal(id).await?.unwrap_or_default();
        }
    }
    // Without the names of staff.
    exported["events"] = order.events.iter().map(|event| json!({"at_ms": event.at_ms, "event": event.kind})).collect();
    Ok(exported)
}

/// Erases the customer of an order on all replicas. An invoice keeps its address.
pub(crate) async fn erase_customer(shop: &Shop, order: &Order, by: &OperatorName) -> Result<(), Problem> {
    shop.lookups.forget(order).await?;
    if order.terms.is_some() {
        shop.checkout.orders().record(order.number, EventRequest::Record(EventKind::Erased, by.clone())).await?;
    }
    Ok(())
}

/// Deletes a member's data. The account goes last, so that the member can try again after a failure.
pub(crate) async fn delete_account(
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
        erase_customer(shop, order, &OperatorName::default()).await?;
    }
    shop.lists.forget_account(member.account, empties_lists).await?;
    shop.objects.clear(&super::cart::key(buyer)).await?;
    shop.accounts.delete(member).await?;
    Ok(Deletion::Done)
}

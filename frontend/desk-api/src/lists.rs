//! Lists and searches of orders, and the orders that have changed since a cursor.

use super::bodies::{DeskOrder, DeskOrders, OrderChanges};
use super::counter::{Purpose, find_book};
use super::respond;
use crate::ApiResult;
use domain::calendar::{Date, parse_day};
use domain::{Fulfilment, ItemId, NotValid, Problem};
use futures::{StreamExt as _, stream};
use order_rules::report::Period;
use serde::Deserialize;
use serve::input::Query;
use shop::Shop;
use shop::order_reader::listing::{
    ChangeCursor, HandoverFilter, ListedOrder, OrderFilter, OrderPage, Page, PaymentFilter, Tab, WorkPosition,
};
use strum::VariantArray as _;
use web::bearer::ReaderToken;

/// Orders of a page when the request has no limit.
pub(super) const DEFAULT_LIMIT: u32 = 50;
/// Maximum orders of a page.
pub(super) const MAX_LIMIT: u32 = 200;
/// Maximum characters of a search.
pub(super) const MAX_QUERY_LENGTH: usize = 200;
/// Orders whose books are loaded at once.
const CONCURRENT_ORDERS: usize = 16;
/// The first day of a period without `from`.
const FIRST_DAY: &str = "2020-01-01";

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct OrdersQuery {
    list: Option<String>,
    from: Option<String>,
    to: Option<String>,
    handover: Option<HandoverFilter>,
    payment: Option<PaymentFilter>,
    isbn: Option<String>,
    sku: Option<String>,
    item: Option<u32>,
    q: Option<String>,
    limit: Option<u32>,
    cursor: Option<String>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct ChangesQuery {
    limit: Option<u32>,
    #[serde(default)]
    cursor: String,
}

fn tabs() -> impl Iterator<Item = Tab> {
    Tab::MAIN.into_iter().chain(Fulfilment::VARIANTS.iter().copied().map(Tab::State))
}

/// The values of `list`.
pub(super) fn list_names() -> Vec<&'static str> {
    tabs().map(Tab::name).collect()
}

impl OrdersQuery {
    async fn filter(&self, shop: &Shop) -> Result<OrderFilter, Problem> {
        let name = self.list.as_deref().unwrap_or(Tab::All.name());
        let tab = tabs().find(|tab| tab.name() == name);
        let tab =
            tab.ok_or_else(|| Problem::invalid("list", format!("list must be one of {}.", list_names().join(", "))))?;
        let book = match (self.isbn.as_deref(), self.sku.as_deref(), self.item) {
            (None, None, None) => None,
            (isbn, sku, item) => Some(find_book(shop, isbn, sku, item.map(ItemId), "", Purpose::Filter).await?),
        };
        Ok(OrderFilter {
            tab,
            period: self.period(shop)?,
            handover: self.handover,
            payment: self.payment,
            book,
            is_without_counter: false,
        })
    }

    fn period(&self, shop: &Shop) -> Result<Option<Period>, Problem> {
        if self.from.is_none() && self.to.is_none() {
            return Ok(None);
        }
        let settings = shop.settings.current();
        let first = day("from", self.from.as_deref().unwrap_or(FIRST_DAY))?;
        let last = self.to.as_deref().map_or(Ok(settings.today().max(first)), |to| day("to", to))?;
        if self.from.is_some() && last < first {
            return Err(Problem::invalid("to", "The `to` date is before the `from` date."));
        }
        Ok(Some(Period { first: first.min(last), last, zone: settings.zone().clone() }))
    }
}

pub(super) fn day(field: &str, text: &str) -> Result<Date, Problem> {
    parse_day(text).ok_or_else(|| Problem::invalid(field, format!("{field} must be a date such as 2027-01-31.")))
}

pub(super) fn limit(limit: Option<u32>) -> Result<u32, Problem> {
    let limit = Some(limit.unwrap_or(DEFAULT_LIMIT)).filter(|limit| (1..=MAX_LIMIT).contains(limit));
    limit.ok_or_else(|| Problem::invalid("limit", format!("limit must be a whole number from 1 to {MAX_LIMIT}.")))
}

pub(super) fn wrong_cursor() -> Problem {
    Problem::invalid("cursor", "cursor must be the `next` value from the previous page of the same query.")
}

/// Lists or searches orders.
pub(super) async fn orders(ReaderToken(shop): ReaderToken, Query(query): Query<OrdersQuery>) -> ApiResult {
    let size = limit(query.limit)?;
    let filter = query.filter(&shop).await?;
    let cursor = query.cursor.as_deref();
    let (page, next) = match query.q.as_deref() {
        None => list(&shop, &filter, size, cursor).await?,
        Some(text) if filter == OrderFilter::default() => search(&shop, text, size, cursor).await?,
        Some(_) => {
            return Err(Problem::invalid("q", "q searches all orders and can't be combined with filters.").into());
        }
    };
    Ok(respond(&DeskOrders { orders: bodies(&shop, page.orders).await, total: page.total, next }, page.stale))
}

/// The cursor of a list is a position, so no order is skipped while a program packs those before it.
async fn list(
    shop: &Shop,
    filter: &OrderFilter,
    size: u32,
    cursor: Option<&str>,
) -> Result<(OrderPage, Option<String>), Problem> {
    let parse = |cursor: &str| {
        let (since_ms, number) = cursor.split_once('-')?;
        Some(WorkPosition { since_ms: since_ms.parse().ok()?, number: number.parse().ok()? })
    };
    let after = cursor.map(|cursor| parse(cursor).ok_or_else(wrong_cursor)).transpose()?;
    let page = shop.order_reader.list(filter, Page { after, ..Page::first(size) }).await?;
    let next = page.next.map(|position| format!("{}-{}", position.since_ms, position.number));
    Ok((page, next))
}

/// The cursor of a search is the number of a page.
async fn search(
    shop: &Shop,
    text: &str,
    size: u32,
    cursor: Option<&str>,
) -> Result<(OrderPage, Option<String>), Problem> {
    if text.trim().is_empty() || text.chars().count() > MAX_QUERY_LENGTH {
        return Err(Problem::invalid("q", format!("q must be 1 to {MAX_QUERY_LENGTH} characters long.")));
    }
    let number = cursor.map_or(Some(1), |cursor| cursor.parse::<u16>().ok().filter(|number| *number > 0));
    let number = u32::from(number.ok_or_else(wrong_cursor)?);
    let page = shop.order_reader.search(text, Page::new(number, size)).await?;
    let has_more = page.is_total_capped || u64::from(number * size) < page.total;
    Ok((page, has_more.then(|| (number + 1).to_string())))
}

/// Lists the orders that are new or have changed since a cursor.
pub(super) async fn changes(ReaderToken(shop): ReaderToken, Query(query): Query<ChangesQuery>) -> ApiResult {
    let cursor: ChangeCursor = query
        .cursor
        .parse()
        .map_err(|error: NotValid| Problem::invalid("cursor", format!("cursor is wrong: {error}.")))?;
    let changes = shop.order_reader.changed_since(&cursor, limit(query.limit)?).await?;
    let orders = bodies(&shop, changes.orders).await;
    Ok(respond(&OrderChanges { orders, cursor: changes.cursor.to_string(), has_more: changes.has_more }, changes.stale))
}

async fn bodies(shop: &Shop, orders: Vec<ListedOrder>) -> Vec<DeskOrder> {
    stream::iter(orders).map(|listed| DeskOrder::from_listed(shop, listed)).buffered(CONCURRENT_ORDERS).collect().await
}

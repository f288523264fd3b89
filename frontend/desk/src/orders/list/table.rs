//! A page of orders with their checkboxes and actions, as lists and the search show it in `parts/desk/orders/table.html`.

use super::pager::Pager;
use super::query::{ListQuery, PAGE_SIZE};
use crate::orders::bulk::selection::OmissionCause;
use crate::orders::row::OrderRow;
use crate::orders::{fakes, parcels};
use desk_frame::access::Desk;
use domain::Fulfilment;
use domain::Problem;
use order_rules::unpaid::may_be_fake;
use shop::order_reader::listing::{OrderPage, Page};

#[expect(clippy::struct_excessive_bools, reason = "each shows a button or a notice")]
pub(crate) struct OrderTable {
    pub(crate) rows: Vec<OrderRow>,
    pub(crate) pager: Pager,
    /// Whether any of the orders can be packed.
    pub(crate) can_pack: bool,
    /// Whether any of the orders can be cancelled.
    pub(crate) can_cancel: bool,
    /// Whether any of the orders has a parcel that is still in the shop.
    pub(crate) has_parcels: bool,
    /// The address at which all orders of a search or a filter are cancelled as fakes.
    pub(crate) fakes_href: Option<String>,
    /// Whether the latest orders may be missing.
    pub(crate) stale: bool,
}

impl OrderTable {
    pub(crate) async fn new(desk: &Desk, query: &ListQuery, part: &OrderPage) -> Self {
        let may_have_fakes = part.orders.iter().any(|listed| may_be_fake(&listed.order));
        let has_other_pages = part.total > part.orders.len() as u64;
        let is_narrowed = !query.search.is_empty() || query.has_filters();
        Self {
            rows: OrderRow::all(desk, &part.orders).await,
            pager: Pager::new(desk.texts, query, part, part.orders.len()),
            can_pack: part
                .orders
                .iter()
                .any(|listed| OmissionCause::for_step(&listed.order, Fulfilment::Packed).is_none()),
            can_cancel: part
                .orders
                .iter()
                .any(|listed| OmissionCause::for_step(&listed.order, Fulfilment::Cancelled).is_none()),
            has_parcels: part.orders.iter().any(|listed| parcels::obstacle_to_label(&listed.order).is_none()),
            fakes_href: (is_narrowed && (may_have_fakes || has_other_pages)).then(|| fakes::href(query)),
            stale: part.stale,
        }
    }
}

/// Reads the page of a query. If that is past the end, as it is when staff have worked it off, reads the last one.
pub(crate) async fn read_page(
    query: &mut ListQuery,
    read: impl AsyncFn(Page) -> Result<OrderPage, Problem>,
) -> Result<OrderPage, Problem> {
    let part = read(query.part()).await?;
    if !part.orders.is_empty() || part.total == 0 {
        return Ok(part);
    }
    *query = query.at_page(part.total.div_ceil(PAGE_SIZE.into()));
    read(query.part()).await
}

//! The routes of the lists of orders, and their printed sheets.

use crate::orders;
use serve::endpoint::{Endpoint, page_at};

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![
        page_at("/desk/orders").read(orders::list),
        page_at("/desk/orders.csv").get(orders::table),
        page_at("/desk/orders/pick").read(orders::slip::pick),
        page_at("/desk/orders/{id}/slip").read(orders::slip::show),
        page_at("/desk/orders/{id}/label").read(orders::slip::label),
    ]
}

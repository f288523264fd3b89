//! Pages of the desk in a shop with many orders, compared with a new shop.
//!
//! Nearly all orders wait to be packed, so no list and no sum can leave them out.

use super::Setting;
use crate::error::BenchError;
use crate::figures::Figure;
use crate::shop_pair::{DeskPage, RARE_NAME, ShopPair};

/// The beginning of a link to an order.
const ORDER_LINK: &str = "href=\"/desk/orders/";

const PAGES: [DeskPage; 7] = [
    DeskPage { name: "Today", path: "/desk/today", expected: ORDER_LINK },
    DeskPage { name: "all orders", path: "/desk/orders", expected: ORDER_LINK },
    DeskPage { name: "orders to pack", path: "/desk/orders?tab=to-pack", expected: ORDER_LINK },
    DeskPage { name: "orders to pack, page 3", path: "/desk/orders?tab=to-pack&page=3", expected: ORDER_LINK },
    DeskPage { name: "an empty tab", path: "/desk/orders?tab=to-ship", expected: "/desk/orders" },
    DeskPage { name: "search for a rare name", path: "/desk/orders?q=quatern", expected: RARE_NAME },
    DeskPage { name: "search for a common name", path: "/desk/orders?q=mill", expected: "Miller" },
];

pub(super) async fn measure(setting: &Setting, shops: &ShopPair) -> Result<Vec<Figure>, BenchError> {
    shops.time_pages(setting, &PAGES).await
}

//! A shop with work in every list of its desk, for tests that visit all pages.

use crate::Builder;
use crate::endpoints::{Style, endpoints};
use crate::online::PayingShop;
use crate::service::Service;
use crate::trade::{PlacedOrder, address};
use reqwest::Method;
use serde_json::json;
use std::collections::BTreeSet;
use stripe_double::{Double, Fault, KEY, Operation, Times};

/// Its books. Titles and names have one word, so that no sentence on a page is the shop's own.
const STOCK: &str = "id,isbn,title,authors,topic,price,units\n\
                     1,9780306406157,Emma,Austen,novels,10.70,20\n\
                     2,,Kim,Kipling,novels,21.40,1\n";

/// The shop and its orders.
pub struct BusyDesk {
    pub service: Service,
    /// An order to pack, one to ship, one to collect, and one that was collected and paid.
    pub orders: [PlacedOrder; 4],
    online_orders: Vec<PlacedOrder>,
    stripe: Double,
}

impl BusyDesk {
    /// Starts the shop, and places the orders. The first has the last copy of book 2.
    pub async fn start(builder: Builder) -> Self {
        let PayingShop { service, stripe } = PayingShop::start_with_settings(builder, STOCK, &[]).await;
        let place = async |lines, to| PlacedOrder::place(&service, lines, to).await;
        let to_pack = place(&[(1, 1), (2, 1)], None).await;
        let to_ship = place(&[(1, 2)], Some(address("10115", "DE"))).await;
        let to_collect = place(&[(1, 1)], None).await;
        let customer = json!({"name": "Bo", "email": "bo@example.org"});
        let closed = PlacedOrder::place_for(&service, &[(1, 1)], Some(customer)).await;
        for order in [&to_ship, &to_collect, &closed] {
            order.advance(&service, "packed").await;
        }
        let payment = [("what", "handed-over"), ("before", "0"), ("form", "7"), ("cents", "1070"), ("method", "card")];
        service.submits(&format!("{}/bookings", closed.desk), &payment).await;
        Self { service, orders: [to_pack, to_ship, to_collect, closed], online_orders: Vec::new(), stripe }
    }

    /// Adds orders with online payment: one awaits it, one has a refunded copy, and the refund of one has failed.
    pub async fn with_online_orders(self) -> Self {
        let shop = PayingShop { service: self.service, stripe: self.stripe };
        shop.save_key(KEY).await;
        let awaiting = shop.order(&[(1, 1)]).await;
        shop.session(&awaiting).await;

        let reduced = shop.order(&[(1, 2)]).await;
        shop.pay(&reduced).await;
        let customer = shop.service.shop.customer();
        let cancellation = customer.request(Method::POST, &format!("{}/cancel", reduced.link));
        customer.send(cancellation.form(&[("keep", "1:1")])).await.has_status(303);
        shop.service.shows(&reduced.desk, "<code>re_").await;

        let stopped = shop.order(&[(1, 1)]).await;
        shop.pay(&stopped).await;
        shop.stripe.inject(Fault::FailedRefund, Operation::CreateRefund, Times::UntilCleared);
        shop.service.submits(&stopped.desk, &[("to", "cancelled"), ("sure", "yes")]).await;
        shop.service.shows(&stopped.desk, "/retry-refund").await;

        let PayingShop { service, stripe } = shop;
        Self { service, orders: self.orders, online_orders: vec![awaiting, reduced, stopped], stripe }
    }

    /// Returns the paths of all pages of the desk's route table that this shop has, and of their main variants.
    pub async fn pages(&self) -> BTreeSet<String> {
        let routes = endpoints().iter().filter(|route| route.style == Style::Page && !route.is_stream());
        let routes = routes.filter(|route| route.path.starts_with("/desk") && route.methods.contains(&"HEAD".into()));
        let mut paths = BTreeSet::new();
        for route in routes {
            let path = match route.path.split_once("/desk/orders/{id}") {
                Some((_, rest)) => format!("{}{rest}", self.orders[1].desk),
                None => route.filled(if route.path.contains("/replicas/") { "cartA" } else { "1" }),
            };
            // Some routes need what this shop lacks, and the forms of an order show its page again.
            let answer = self.service.desk.opens(&path).await;
            if answer.status == 200
                && answer.text.starts_with("<!doctype html>")
                && !answer.text.contains("order-history")
            {
                paths.insert(path);
            }
        }
        let variants = [
            "/desk?book=1",
            "/desk/books?q=nowhere",
            "/desk/customers?q=example",
            "/desk/orders?q=emma",
            "/desk/orders?q=nowhere",
            "/desk/orders?tab=to-pack",
            "/desk/orders?tab=withdrawals",
            "/desk/replicas/catalogC",
            "/desk/replicas/orderA/leave",
            "/desk/scan?mode=count",
            "/desk/scan?mode=phone",
            "/desk/scan?mode=receive",
        ];
        paths.extend(variants.map(str::to_owned));
        paths.extend(self.orders.iter().chain(&self.online_orders).map(|order| order.desk.clone()));
        paths
    }
}

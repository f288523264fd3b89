//! `/about`: the shop's guarantees and the current state of its replicas.

use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use shop::Shop;
use shop::about::{MachineText, Replica, TierReplicas};
use web::page::{Frame, page};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/about.html")]
struct AboutPage {
    frame: Frame,
    name: String,
    /// `, up for 4 min.`
    up_for: String,
    tiers: Vec<Tier>,
    machines: Vec<MachineText>,
    /// The size, hits and misses of the cache, in words.
    remembers: String,
}

/// The replicas of one tier.
struct Tier {
    id: &'static str,
    name: &'static str,
    replicas: Vec<Replica>,
}

impl AboutPage {
    /// Returns how long a replica has been in its state: `for 4 min`.
    fn since(&self, replica: &Replica) -> String {
        self.frame.texts.status().since(&replica.since)
    }
}

pub(super) async fn about(shop: Data<Shop>, request: HttpRequest) -> HttpResponse {
    let texts = visitor::texts(&request);
    let TierReplicas { catalogs, orders, carts } = shop.about.tiers(texts);
    let tally = shop.about.cache_tally();
    let tiers = [
        ("catalogs", texts.status().catalogs(), catalogs),
        ("orders", texts.status().order_replicas(), orders),
        ("carts", texts.status().cart_replicas(), carts),
    ];
    let tiers = tiers.into_iter().filter(|(_, _, replicas)| !replicas.is_empty());
    page(
        StatusCode::OK,
        &AboutPage {
            frame: Frame::titled(&request, texts.status().title()),
            name: shop.about.name().to_owned(),
            up_for: texts.status().uptime(texts.duration(shop.about.up_s())),
            tiers: tiers.map(|(id, name, replicas)| Tier { id, name, replicas }).collect(),
            machines: shop.about.machines(texts),
            remembers: texts.status().cache_summary(
                texts.number(tally.items),
                texts.number(tally.hits),
                texts.number(tally.misses),
            ),
        },
    )
}

//! `/about`: the owner's text about the shop and its address, and the state of its replicas if that is public.

use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use shop::Shop;
use shop::about::{MachineText, Replica, TierReplicas};
use shop::settings::Setting;
use shop::settings::appearance::PublicStatus;
use shop::settings::legal_text::{Paragraph, paragraphs};
use text::Texts;
use web::page::{Frame, page};
use web::static_files::ABOUT_STYLE_HREF;
use web::visitor;

#[derive(Template)]
#[template(path = "pages/about.html")]
struct AboutPage {
    frame: Frame,
    paragraphs: Vec<Paragraph>,
    status: Option<Status>,
}

/// The state of the replicas.
struct Status {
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
    let (texts, settings) = (visitor::texts(&request), shop.settings.current());
    let is_public = match settings.public_status() {
        PublicStatus::WithSamples => {
            !settings.deployment().is_public && shop.inventory.samples().await.is_ok_and(|samples| samples > 0)
        }
        PublicStatus::Always => true,
        PublicStatus::Never => false,
    };
    let standard_text = texts.layout().app_description(settings.name());
    let mut own_texts = [Setting::About, Setting::Introduction].into_iter().map(|setting| settings.text(setting));
    let about = AboutPage {
        frame: Frame { style: &ABOUT_STYLE_HREF, ..Frame::titled(&request, texts.layout().about()) },
        paragraphs: paragraphs(own_texts.find(|text| !text.is_empty()).unwrap_or(&standard_text)),
        status: is_public.then(|| status(&shop, texts)),
    };
    page(StatusCode::OK, &about)
}

fn status(shop: &Shop, texts: Texts) -> Status {
    let TierReplicas { catalogs, orders, carts } = shop.about.tiers(texts);
    let tally = shop.about.cache_tally();
    let tiers = [
        ("catalogs", texts.status().catalogs(), catalogs),
        ("orders", texts.status().order_replicas(), orders),
        ("carts", texts.status().cart_replicas(), carts),
    ];
    let tiers = tiers.into_iter().filter(|(_, _, replicas)| !replicas.is_empty());
    Status {
        name: shop.about.name().to_owned(),
        up_for: texts.status().uptime(texts.duration(shop.about.up_s())),
        tiers: tiers.map(|(id, name, replicas)| Tier { id, name, replicas }).collect(),
        machines: shop.about.machines(texts),
        remembers: texts.status().cache_summary(
            texts.number(tally.items),
            texts.number(tally.hits),
            texts.number(tally.misses),
        ),
    }
}

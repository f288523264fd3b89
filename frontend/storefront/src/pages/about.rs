//! `/about`: the owner's page about the shop with its address, and the state of its replicas if that is public.

use super::form::Visit;
use super::own_page::{PageQuery, Shelf};
use super::picks::PickedTitles;
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use askama::Template;
use own_pages::{Page, PageId};
use settings::Setting;
use settings::appearance::PublicStatus;
use settings::legal_text::{Paragraph, paragraphs};
use shop::Shop;
use shop::system::health::{MachineText, Replica, TierReplicas};
use text::Texts;
use web::failure::PageResult;
use web::page::{Frame, page};
use web::static_files::ABOUT_STYLE_HREF;
use web::visitor;

#[derive(Template)]
#[template(path = "pages/about.html")]
struct AboutPage<'a> {
    frame: Frame,
    page: &'a Page,
    /// What stands in for a page without a text.
    paragraphs: Vec<Paragraph>,
    shelf: Shelf<'a>,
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

impl AboutPage<'_> {
    /// Returns how long a replica has been in its state: `for 4 min`.
    fn since(&self, replica: &Replica) -> String {
        self.frame.texts.status().since(&replica.since)
    }
}

pub(super) async fn about(shop: Data<Shop>, request: HttpRequest) -> PageResult {
    let (texts, settings) = (visitor::texts(&request), shop.settings.current());
    let is_public = match settings.public_status() {
        PublicStatus::WithSamples => {
            !settings.is_public() && shop.stock.inventory.samples().await.is_ok_and(|samples| samples > 0)
        }
        PublicStatus::Always => true,
        PublicStatus::Never => false,
    };
    let standard_text = texts.layout().app_description(settings.name());
    let stand_in = Some(settings.text(Setting::Introduction)).filter(|text| !text.is_empty()).unwrap_or(&standard_text);
    let (site, query) = (shop.pages.current(), PageQuery::from_request(&request)?);
    let own = site.page(&PageId::about()).expect("every shop has this page");
    let mut frame = Frame { style: &ABOUT_STYLE_HREF, ..Frame::titled(&request, own.title(texts)) };
    // Only the buttons of books need a session.
    let visit = (!own.books.is_empty()).then(|| Visit::begin(&shop, &request));
    let mut titles = PickedTitles::none();
    if let Some(visit) = &visit {
        frame = frame.with_session(&shop, &visit.session);
        // This page also has to say that no catalog answers.
        titles = query.titles(&shop, own, &visit.session.seen).await.unwrap_or(titles);
    }
    let about = AboutPage {
        shelf: query.shelf(&shop, &frame, own, &titles),
        frame,
        page: own,
        paragraphs: if own.html.is_empty() { paragraphs(stand_in) } else { Vec::new() },
        status: is_public.then(|| status(&shop, texts)),
    };
    let answer = page(StatusCode::OK, &about);
    Ok(match visit {
        Some(visit) => visit.answered(&shop, &request, answer),
        None => answer,
    })
}

fn status(shop: &Shop, texts: Texts) -> Status {
    let TierReplicas { catalogs, orders, carts } = shop.system.health.tiers(texts);
    let tally = shop.system.health.cache_tally();
    let tiers = [
        ("catalogs", texts.status().catalogs(), catalogs),
        ("orders", texts.status().order_replicas(), orders),
        ("carts", texts.status().cart_replicas(), carts),
    ];
    let tiers = tiers.into_iter().filter(|(_, _, replicas)| !replicas.is_empty());
    Status {
        name: shop.system.health.name().to_owned(),
        up_for: texts.status().uptime(texts.duration(shop.system.health.up_s())),
        tiers: tiers.map(|(id, name, replicas)| Tier { id, name, replicas }).collect(),
        machines: shop.system.health.machines(texts),
        remembers: texts.status().cache_summary(
            texts.number(tally.items),
            texts.number(tally.hits),
            texts.number(tally.misses),
        ),
    }
}

//! `/shop/{page}`: the shop's own pages, such as the imprint. Their texts are settings of the desk. The page about
//! shipping also lists the costs of a delivery and the ways to pay.

use super::delivery_costs::{self, CostRow};
use super::old_address;
use super::price_note::tax_sentence;
use actix_web::HttpRequest;
use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use askama::Template;
use domain::customer::Handover;
use domain::{Problem, ProblemKind};
use settings::appearance::Rendition;
use settings::legal_text::{Paragraph, paragraphs};
use settings::{Setting, ShopSettings, payment_method};
use shop::Shop;
use text::Texts;
use web::brand::logo_href;
use web::failure::PageResult;
use web::page::{Frame, page};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/legal.html")]
struct LegalPage {
    frame: Frame,
    title: &'static str,
    /// The costs of a delivery, and whether they include tax. Only the page about shipping has them.
    costs: Vec<CostRow>,
    tax: &'static str,
    payments: Vec<PaymentList>,
    paragraphs: Vec<Paragraph>,
}

/// The ways to pay that the checkout offers for one kind of handover.
struct PaymentList {
    heading: &'static str,
    methods: Vec<&'static str>,
}

impl PaymentList {
    fn new(settings: &ShopSettings, handover: Handover, texts: Texts) -> Self {
        let heading = match handover {
            Handover::Collection => texts.payments().methods_for_collection(),
            Handover::Delivery => texts.payments().methods_for_delivery(),
        };
        let label = |method| payment_method::label(method, handover, texts);
        Self { heading, methods: settings.payment_methods(handover).into_iter().map(label).collect() }
    }
}

#[derive(Template)]
#[template(path = "pages/guarantee.html")]
struct GuaranteePage {
    frame: Frame,
    picture: String,
}

pub(super) async fn show(shop: Data<Shop>, name: Path<String>, request: HttpRequest) -> PageResult {
    let settings = shop.settings.current();
    let none = || Problem::definite(ProblemKind::NoSuchPage, "The shop has no such page.");
    let texts = visitor::texts(&request);
    if let Some(picture) = settings.guarantee_notice(texts.language).filter(|_| *name == "guarantee") {
        let notice = GuaranteePage {
            frame: Frame::titled(&request, texts.duties().guarantee()),
            picture: logo_href(picture, Rendition::Print),
        };
        return Ok(page(StatusCode::OK, &notice));
    }
    let Some(shown) = settings.pages().find(|page| page.name() == *name) else {
        return Ok(old_address::moved(&old_address::in_shop(&shop, &request).await.ok_or_else(none)?));
    };
    let title = settings.page_title(shown, texts);
    let is_shipping = matches!(shown, Setting::Shipping);
    let legal = LegalPage {
        frame: Frame::titled(&request, title),
        title,
        costs: if is_shipping { delivery_costs::rows(&settings, texts, &shop.currency) } else { Vec::new() },
        tax: tax_sentence(
            settings.pricing.tax_in_prices(&settings.tax_classes(), settings.today(), &shop.currency),
            texts,
        ),
        payments: settings
            .handovers()
            .filter(|_| is_shipping)
            .map(|handover| PaymentList::new(&settings, handover, texts))
            .collect(),
        paragraphs: paragraphs(settings.text(shown)),
    };
    Ok(page(StatusCode::OK, &legal))
}

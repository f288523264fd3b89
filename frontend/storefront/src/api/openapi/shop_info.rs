//! Description of `/api/v1/shop`.

use domain::ProblemKind;
use public_api::shop::{DeliveryOption, DeliveryPrice, DeliveryStep, ShopInfo};
use settings::ShopSettings;
use web::openapi::{Described, V1};

pub(in crate::api) fn show() -> Described {
    let germany = DeliveryPrice {
        country: "DE".parse().expect("a country"),
        price_cents: 390,
        steps: vec![DeliveryStep { from_cents: 3000, price_cents: 0 }],
    };
    let standard = DeliveryOption {
        name: "Standard".into(),
        price: germany.clone(),
        working_days: vec![2, 4],
        books_only: false,
        postal_codes: Vec::new(),
    };
    let shop = ShopInfo {
        delivery_rates: vec![standard],
        name: "Lantern & Quay".into(),
        address: "Kurfürstendamm 1\n10719 Berlin".into(),
        hours: "Monday to Saturday, 10 to 18".into(),
        email: "books@example.org".into(),
        phone: "+49 30 000000".into(),
        currency: "€".into(),
        adds_tax: false,
        time_zone: "Europe/Berlin".into(),
        delivery: vec![germany],
        payments: ShopSettings::default().listed_payments(),
    };
    Described::new(
        V1,
        "shop",
        "Show the shop",
        "The shop's address, opening hours, delivery countries and payment methods.",
    )
    .answers(200, "The shop.", &shop)
    .refuses(&[(ProblemKind::TooLarge, "The body is larger than this route allows.")])
}

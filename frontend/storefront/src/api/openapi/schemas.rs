//! The schemas of the OpenAPI document, and examples that several operations share.

use domain::account::{Credentials, Email, NewPassword, Password, Visitor};
use domain::customer::{Address, Country, Customer, Payment};
use domain::order::OrderState;
use domain::{
    Format, Fulfilment, IdempotencyKey, Isbn, ItemId, Money, OrderId, OrderNumber, Problem, Published, Quantity,
    Shortfall,
};
use public_api::classic::carts::{
    CartLines, Done, InCart, ListedUser, Owners, Product, Products, Stocked, User, UserState, Users,
};
use public_api::classic::{Bought, BoughtOrder, Failure, Item, Items, Nothing};
use public_api::shop::{DeliveryOption, DeliveryPrice, DeliveryStep, PaymentMethods, ShopInfo};
use public_api::tax::OrderTax;
use public_api::v1::{
    Book, Books, Cart, CartLine, CartOrder, List, ListDeleted, ListPut, ListSync, ListSynced, ListWritten, NewOrder,
    Order, OrderDiscount, OrderLine, OrderTracking, Orders, Suggestions,
};
use public_api::waiting::{AwaitedBook, BookSupply, NewLine, SupplyState};
use serde_json::{Value, json};
use serve::certificate::{CertificateFault, CertificateStatus};
use serve::clock::ClockJump;
use serve::disk::{DiskStatus, Space};
use serve::fence::RestoreProof;
use serve::health::{Ready, Reason, Up};
use utoipa::openapi::security::{Http, HttpAuthScheme, SecurityScheme};
use utoipa::openapi::{Components, ComponentsBuilder};
use web::openapi::{NamedSchema, TOKEN, named_schema};
use wire::search::{Choice, Facets, PriceBand, Suggestion};

/// The schemas that the document refers to, each derived from the type that is sent.
pub(super) fn components(more: &[fn() -> NamedSchema]) -> Components {
    let schemas: &[fn() -> NamedSchema] = &[
        named_schema::<Bought>,
        named_schema::<BoughtOrder>,
        named_schema::<OrderId>,
        named_schema::<OrderNumber>,
        named_schema::<Failure>,
        named_schema::<Items>,
        named_schema::<Item>,
        named_schema::<Nothing>,
        named_schema::<ItemId>,
        named_schema::<Money>,
        named_schema::<Quantity>,
        named_schema::<IdempotencyKey>,
        named_schema::<Books>,
        named_schema::<Book>,
        named_schema::<public_api::v1::Offer>,
        named_schema::<Isbn>,
        named_schema::<Published>,
        named_schema::<Format>,
        named_schema::<Facets>,
        named_schema::<Choice>,
        named_schema::<PriceBand>,
        named_schema::<Suggestions>,
        named_schema::<Suggestion>,
        named_schema::<Cart>,
        named_schema::<CartLine>,
        named_schema::<NewOrder>,
        named_schema::<CartOrder>,
        named_schema::<Customer>,
        named_schema::<Address>,
        named_schema::<Country>,
        named_schema::<Payment>,
        named_schema::<ShopInfo>,
        named_schema::<PaymentMethods>,
        named_schema::<DeliveryOption>,
        named_schema::<DeliveryPrice>,
        named_schema::<DeliveryStep>,
        named_schema::<NewLine>,
        named_schema::<BookSupply>,
        named_schema::<SupplyState>,
        named_schema::<AwaitedBook>,
        named_schema::<Order>,
        named_schema::<OrderLine>,
        named_schema::<OrderTax>,
        named_schema::<OrderDiscount>,
        named_schema::<OrderTracking>,
        named_schema::<Orders>,
        named_schema::<OrderState>,
        named_schema::<Fulfilment>,
        named_schema::<Done>,
        named_schema::<CartLines>,
        named_schema::<InCart>,
        named_schema::<Products>,
        named_schema::<Product>,
        named_schema::<Stocked>,
        named_schema::<User>,
        named_schema::<UserState>,
        named_schema::<Owners>,
        named_schema::<Users>,
        named_schema::<ListedUser>,
        named_schema::<Credentials>,
        named_schema::<NewPassword>,
        named_schema::<Visitor>,
        named_schema::<Email>,
        named_schema::<Password>,
        named_schema::<List>,
        named_schema::<ListPut>,
        named_schema::<ListWritten>,
        named_schema::<ListDeleted>,
        named_schema::<ListSync>,
        named_schema::<ListSynced>,
        named_schema::<Problem>,
        named_schema::<Shortfall>,
        named_schema::<Up>,
        named_schema::<Ready>,
        named_schema::<Reason>,
        named_schema::<DiskStatus>,
        named_schema::<ClockJump>,
        named_schema::<RestoreProof>,
        named_schema::<Space>,
        named_schema::<CertificateStatus>,
        named_schema::<CertificateFault>,
    ];
    ComponentsBuilder::new()
        .schemas_from_iter(schemas.iter().chain(more).map(|of| of()))
        .security_scheme(TOKEN, SecurityScheme::Http(Http::new(HttpAuthScheme::Bearer)))
        .build()
}

/// Example of a book in the classic API.
pub(super) fn item() -> Item {
    Item {
        id: ItemId(1),
        title: "How to get a good grade in 677 in 20 minutes a day.".into(),
        topic: "distributed systems".into(),
        cost: Money::from_cents(1000).expect("a price"),
        count: 20,
        tax_class: None,
    }
}

/// Example of a purchase.
pub(super) fn wish() -> Value {
    json!({"id": 1, "quantity": 1})
}

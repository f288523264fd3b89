//! The use cases of the shop, for pages and JSON APIs alike, and [`Shop`], which gives handlers access to them.

pub mod about;
pub mod accounts;
pub mod browse;
pub mod cart;
pub mod checkout;
mod claim;
pub mod cover;
pub mod currency;
pub mod customers;
pub mod desk;
pub(crate) mod documents;
pub mod gifts;
pub mod lists;
pub mod lookups;
pub(crate) mod mails;
pub(crate) mod outbox;
pub(crate) mod privacy;
pub mod settings;
pub mod topics;

use crate::http::watchers::Watchers;
use crate::session::Signer;
use crate::session::contexts::Contexts;
use crate::session::rate_limiter::RateLimiter;
use crate::shop::about::About;
use crate::shop::accounts::Accounts;
use crate::shop::browse::Browse;
use crate::shop::cart::Carts;
use crate::shop::checkout::Checkout;
use crate::shop::cover::PngCovers;
use crate::shop::currency::Currency;
use crate::shop::desk::Desk;
use crate::shop::gifts::Marks;
use crate::shop::lists::Lists;
use crate::shop::lookups::Lookups;
use crate::shop::settings::SettingsStore;
use actix_web::http::header::HeaderValue;
use clients::objects::Objects;
use std::sync::Arc;
use uuid::Uuid;

/// The use cases and everything they share.
pub struct Shop {
    /// Browsing and search.
    pub browse: Browse,
    /// Purchases.
    pub checkout: Arc<Checkout>,
    /// Carts.
    pub carts: Carts,
    /// Lists.
    pub lists: Lists,
    /// Marks on gift lists for books that were bought elsewhere.
    pub marks: Marks,
    /// The client of the cart tier, for requests of operators.
    pub objects: Objects,
    /// Signs the contexts of carts and lists.
    pub contexts: Contexts,
    /// Accounts.
    pub accounts: Accounts,
    /// Finds orders by number and e-mail address.
    pub lookups: Lookups,
    /// The settings that staff change at the desk.
    pub settings: SettingsStore,
    /// Sends mails.
    pub(crate) mailer: mails::Mailer,
    /// The rate limit for new lists, carts and accounts of guests.
    pub newcomers: RateLimiter,
    /// The state of the replicas.
    pub about: About,
    /// Open pages with live updates.
    pub watchers: Watchers,
    /// The operator's desk.
    pub desk: Desk,
    /// Sessions and forms.
    pub signer: Signer,
    /// The currency sign after prices: `€`.
    pub currency: Currency,
    /// Namespace of the ids in feeds. It belongs to the cluster, so an id stays when the shop's address changes.
    pub feed_ids: Uuid,
    /// Drawn covers as PNG.
    pub png_covers: PngCovers,
    /// The values of the header `X-Served-By`.
    pub served_by: ServedBy,
}

/// The values of the header `X-Served-By`.
#[derive(Clone, Debug)]
pub struct ServedBy {
    /// For a response from the cache.
    pub hit: HeaderValue,
    /// For a response from a catalog.
    pub miss: HeaderValue,
}

impl ServedBy {
    /// Creates the header's values for the frontend `name`.
    pub fn new(name: &str) -> Self {
        let value = |cache: &str| {
            let text = format!("{name}; cache={cache}");
            // Names of replicas contain only letters.
            HeaderValue::from_str(&text).unwrap_or_else(|_| HeaderValue::from_static("frontend"))
        };
        Self { hit: value("hit"), miss: value("miss") }
    }

    /// Returns the value for an answer that came from the cache, or not.
    pub fn of(&self, hit: bool) -> HeaderValue {
        if hit { self.hit.clone() } else { self.miss.clone() }
    }
}

//! The services of the shop, for the storefront, the JSON APIs and the desk alike. [`Shop`] gives handlers access to them.
//!
//! Each service is created with the clients and services that it needs, and does not hand them out.

pub mod about;
pub mod accounts;
pub mod browse;
pub mod cart;
pub mod change_record;
pub mod checklist_marks;
pub mod checkout;
mod claim;
pub mod counter;
pub mod currency;
pub mod currency_lock;
pub mod customers;
pub mod desk;
pub mod publishers;

pub mod gifts;
pub mod imports;
pub mod inventory;
pub mod mails;
pub mod orders;
pub mod payment_provider;
pub mod privacy;
pub mod purchasing;
pub mod queues;
pub mod restore_notice;
pub mod sample_shop;
mod served_by;
pub mod set_aside;
mod shop_object;
pub mod sourcing;
mod start;
pub mod topics;
pub mod totals;
pub mod visitor_limits;
pub mod watchers;

pub use covers as cover;
pub use document_text::labels;
pub use lists;
pub use own_pages;
pub use served_by::ServedBy;
pub use session;
pub use settings::{self, payment_method};
pub use start::ShopConfig;
pub use tier_clients::objects::ObjectsError;

use crate::about::About;
use crate::accounts::Accounts;
use crate::browse::Browse;
use crate::cart::Carts;
use crate::change_record::ChangeRecord;
use crate::checkout::Checkout;
use crate::counter::Counter;
use crate::cover::PngCovers;
use crate::currency::Currency;
use crate::desk::Desk;
use crate::gifts::Marks;
use crate::imports::Imports;
use crate::inventory::Inventory;
use crate::lists::Lists;
use crate::mails::Mailer;
use crate::orders::{Documents, OnlinePayments, OrderReader, OrderService};
use crate::payment_provider::Payments;
use crate::restore_notice::RestoreNotice;
use crate::session::Signer;
use crate::session::contexts::Contexts;
use crate::session::rate_limiter::RateLimiter;
use crate::settings::SettingsStore;
use crate::visitor_limits::VisitorLimits;
use crate::watchers::Watchers;
use std::sync::Arc;
use uuid::Uuid;

/// The services and what they share.
pub struct Shop {
    /// Browsing and search.
    pub browse: Browse,
    pub carts: Carts,
    pub checkout: Arc<Checkout>,
    pub order_reader: Arc<OrderReader>,
    pub documents: Arc<Documents>,
    pub online_payments: Arc<OnlinePayments>,
    pub orders: Arc<OrderService>,
    /// The payment provider.
    pub payments: Arc<Payments>,
    /// Sales, deliveries and counts in the shop itself.
    pub counter: Counter,
    /// Prices and stock.
    pub inventory: Inventory,
    /// Imports of files with books.
    pub imports: Imports,
    pub sourcing: sourcing::Sourcing,
    pub purchasing: purchasing::Purchasing,
    pub on_order: purchasing::OnOrder,
    pub libraries: isbn_lookup::Libraries,
    pub publishers: publishers::Publishers,
    pub set_aside: set_aside::SetAside,
    /// The record of changes to prices, stock and settings.
    pub changes: ChangeRecord,
    /// The notice about the last restore, if there was one.
    pub restore: Option<RestoreNotice>,
    pub lists: Lists,
    /// Marks on gift lists for books that were bought elsewhere.
    pub marks: Marks,
    /// Signs the contexts of carts and lists.
    pub contexts: Contexts,
    pub accounts: Accounts,
    /// The settings that staff change at the desk.
    pub settings: Arc<SettingsStore>,
    pub pages: own_pages::PageStore,
    pub mailer: Arc<Mailer>,
    /// The rate limit for new lists, carts and accounts of guests.
    pub newcomers: RateLimiter,
    pub visitor_limits: Arc<VisitorLimits>,
    /// The state of the replicas.
    pub about: About,
    /// Open pages with live updates.
    pub watchers: Watchers,
    /// The sessions of staff.
    pub desk: Desk,
    /// Sessions and forms.
    pub signer: Signer,
    /// The currency sign after prices: `€`.
    pub currency: Arc<Currency>,
    /// Namespace of the ids in feeds. It belongs to the cluster, so an id stays when the shop's address changes.
    pub feed_ids: Uuid,
    /// Drawn covers as PNG.
    pub png_covers: PngCovers,
    /// The values of the headers `X-Served-By` and `X-Replica`.
    pub served_by: ServedBy,
}

//! [`OrderService`]: the changes of an order after its purchase, with a module for each job.
//!
//! The crate `order-rules` decides what an order accepts, and which tasks follow from it.

#[cfg(test)]
mod agreement;
pub mod balance;
pub mod corrections;
pub mod customer_edits;
mod delays;
mod documents;
pub mod fakes;
pub mod listing;
pub(crate) mod lookups;
pub mod notes;
mod online_payment;
mod order_mails;
mod outbox;
pub mod packing;
mod payments;
pub mod person;
mod personal_data;
pub mod progress;
mod reader;
mod reports;
mod second_orders;
mod shop_mails;
pub(crate) mod split_delivery;
pub mod withdrawals;
pub mod without_link;

pub use document_text;
pub use documents::Documents;
pub use online_payment::OnlinePayments;
pub(crate) use outbox::UnfinishedMails;
pub use reader::OrderReader;
pub use tier_clients::orders::{OrderLookupError, OrdersPart};

use crate::browse::Browse;
use crate::change_record::ChangeRecord;
use crate::currency::Currency;
use crate::customers::Customers;
use crate::inventory::Inventory;
use crate::mails::Mailer;
use crate::queues::Queues;
use crate::restore_notice::RestoreNotice;
use crate::settings::SettingsStore;
use lookups::Lookups;
use std::sync::Arc;
use tier_clients::orders::Orders;

/// Packs and cancels orders, records their payments and returns, and mails their customers.
///
/// A method fails with the refusal of the order tier, or with 503 if no replica answers. Every call can be repeated.
pub struct OrderService {
    pub(crate) changes: ChangeRecord,
    pub(crate) restore: Option<RestoreNotice>,
    pub(crate) orders: Arc<Orders>,
    pub(crate) customers: Arc<Customers>,
    pub(crate) lookups: Lookups,
    pub(crate) browse: Browse,
    pub(crate) inventory: Inventory,
    pub(crate) queues: Arc<Queues>,
    pub(crate) settings: Arc<SettingsStore>,
    pub(crate) currency: Arc<Currency>,
    pub(crate) mailer: Arc<Mailer>,
    pub(crate) unfinished_mails: UnfinishedMails,
    pub(crate) reader: Arc<OrderReader>,
    pub(crate) documents: Arc<Documents>,
    pub(crate) online_payments: Arc<OnlinePayments>,
}

//! A shop that is set up for real purchases: with carts, delivery, tax, invoices and a mail server.
//!
//! It uses only requests that a baseline understands too.

mod guests;

pub(crate) use guests::{Channel, Order};

use crate::error::{BenchError, While};
use crate::load::{self, Ask, Load};
use crate::shop::{CARTS, Shop, ShopPaths};
use smtp_sink::SmtpSink;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
use user_agent::{DeskError, DeskSession};

/// Guests who buy at the same time in a busy shop.
pub(crate) const CLIENTS: u32 = 32;
/// Orders that are shipped at the same time.
const SHIPPING_BATCH: usize = 8;
/// A shop is idle after this time without a commit. It is longer than the pauses of the shop's background work.
const IDLE_AFTER: Duration = Duration::from_secs(9);
/// Maximum time between two mails that are due. It outlasts a lease and a retry.
const MAIL_TIMEOUT: Duration = Duration::from_mins(2);

/// A running shop with its mail server.
pub(crate) struct RetailShop {
    pub(crate) shop: Shop,
    http: reqwest::Client,
    mail_server: SmtpSink,
    /// The mails that the orders so far have to cause.
    due_mails: AtomicU64,
}

impl RetailShop {
    /// Starts a shop with its data in SQLite.
    pub(crate) async fn open(place: &ShopPaths) -> Result<Self, BenchError> {
        Self::open_days_ago(place, 0).await
    }

    /// Like [`Self::open`], with the shop's clock set back.
    pub(crate) async fn open_days_ago(place: &ShopPaths, days: u32) -> Result<Self, BenchError> {
        let shop = Shop::create(place, &CARTS)?;
        shop.up_days_ago(days).await?;
        let http = user_agent::client().timeout(Duration::from_secs(30)).build().during("making an HTTP client")?;
        let mail_server = SmtpSink::start_counting().during("starting a mail server")?;
        let retail = Self { shop, http, mail_server, due_mails: AtomicU64::new(0) };
        let settings = [
            ("address", "Example Street 1\n10115 Berlin"),
            ("country", "DE"),
            ("name", "Corner Books"),
            ("tax_number", "DE123456789"),
            ("vat", "DE 7"),
            ("delivery", "DE 3.90"),
            ("bank", "IBAN DE02 1203 0000 0000 2020 51"),
            ("invoice_for", "everyone"),
            ("email", "shop@example.org"),
            ("url", &retail.shop.origin()),
            ("smtp", &retail.mail_server.address()),
        ];
        retail.sign_in().await?.submit("/desk/settings", &settings).await?;
        retail.shop.wait_for_search().await?;
        Ok(retail)
    }

    /// Returns a new session at the desk.
    pub(crate) async fn sign_in(&self) -> Result<DeskSession, BenchError> {
        self.shop.sign_in(&self.http).await
    }

    /// Returns the purchases a second of [`CLIENTS`] clients of the load client, which audits them.
    pub(crate) async fn measure_rate(&self, span: Duration) -> Result<f64, BenchError> {
        let outcome = load::run(&self.shop.origin(), Ask::Delivery, Load::Clients(CLIENTS), span).await?;
        self.due_mails.fetch_add(outcome.audit.orders, Ordering::Relaxed);
        let rate = load::all_answered(&outcome)?.per_second;
        eprintln!("    {rate:.0} purchases/s; {} of {} mails wait", self.waiting_mails(), outcome.audit.orders);
        Ok(rate)
    }

    /// Places so many orders, each for a new guest.
    pub(crate) async fn place_orders(
        &self,
        channel: Channel,
        count: u32,
        clients: u32,
    ) -> Result<Vec<Order>, BenchError> {
        self.due_mails.fetch_add(count.into(), Ordering::Relaxed);
        guests::place_orders(&self.http, &self.shop.origin(), channel, count, clients).await
    }

    /// Places a direct order for a guest with this name.
    pub(crate) async fn place_order_for(&self, name: &str) -> Result<Order, BenchError> {
        self.due_mails.fetch_add(1, Ordering::Relaxed);
        guests::place_order(&self.http, &self.shop.origin(), Channel::Direct, Some(name)).await
    }

    /// Records the payment of these orders, packs and ships them.
    pub(crate) async fn ship(&self, orders: &[Order]) -> Result<(), BenchError> {
        let session = self.sign_in().await?;
        for batch in orders.chunks(SHIPPING_BATCH) {
            let mut tasks = JoinSet::new();
            for &order in batch {
                let session = session.clone();
                tasks.spawn(async move { ship(&session, order).await });
            }
            for result in tasks.join_all().await {
                result?;
                self.due_mails.fetch_add(1, Ordering::Relaxed);
            }
        }
        Ok(())
    }

    /// Returns the number of mails that the shop has sent.
    pub(crate) fn sent_mails(&self) -> u64 {
        self.mail_server.mail_count()
    }

    /// Returns the number of mails that are still to come.
    pub(crate) fn waiting_mails(&self) -> u64 {
        self.due_mails.load(Ordering::Relaxed).saturating_sub(self.sent_mails())
    }

    /// Waits until the mails of all orders have arrived.
    pub(crate) async fn wait_for_mails(&self) -> Result<(), BenchError> {
        let mut last_mail = (self.sent_mails(), Instant::now());
        while self.waiting_mails() > 0 {
            if self.sent_mails() != last_mail.0 {
                last_mail = (self.sent_mails(), Instant::now());
            } else if last_mail.1.elapsed() > MAIL_TIMEOUT {
                return Err(BenchError::new(format!("the shop has not sent {} mails", self.waiting_mails())));
            }
            tokio::time::sleep(Duration::from_millis(10)).await;
        }
        Ok(())
    }

    /// Waits until the shop has sent its mails and finished its background work, such as the index of customers.
    pub(crate) async fn wait_until_idle(&self) -> Result<(), BenchError> {
        self.wait_for_mails().await?;
        self.shop.wait_for_last_commit(IDLE_AFTER).await
    }
}

/// Records the payment of an order, packs and ships it.
async fn ship(desk: &DeskSession, order: Order) -> Result<(), DeskError> {
    let path = format!("/desk/orders/{}", order.number);
    let amount = format!("{}.{:02}", order.total_cents / 100, order.total_cents % 100);
    let payment = [("what", "paid"), ("before", "0"), ("form", "1"), ("amount", &amount), ("method", "transfer")];
    desk.submit(&format!("{path}/bookings"), &payment).await?;
    desk.submit(&path, &[("to", "packed")]).await?;
    desk.submit(&path, &[("to", "shipped")]).await
}

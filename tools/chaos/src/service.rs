//! Orders with a customer: one client places them, and staff mark them paid, which issues invoices, and erase some customers.
//! At the end, the orders, the mails and the files are read for `judge/service.rs`.

use crate::cards::CardView;
use crate::clerk::Clerk;
use crate::customer::CUSTOMERS;
use crate::error::{ChaosError, While as _};
use crate::fault::Replica;
use crate::ledger::{Answer, Who};
use crate::run_context::{Asker, REQUEST_TIMEOUT, RunContext};
use crate::shop::{Shop, client};
use crate::waiting::WaitingView;
use crate::wares;
use domain::order::{Order, Receipt};
use order_rules::calls::{ReadCustomer, ReadReceipt};
use serde_json::{Value, json};
use smtp_sink::SmtpSink;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::Mutex;
use user_agent::DeskSession;
use uuid::Uuid;
use wire::call::Call as _;

/// A word in the name and the e-mail address of each customer.
pub(crate) const MARK: &str = "personaldata";
/// Pause between two orders, and between two attempts.
const PAUSE: Duration = Duration::from_millis(400);
/// Time limit for the settings at the start, and for the outbox at the end.
const TIMEOUT: Duration = Duration::from_secs(45);
/// The customer of one in this many orders is erased.
const ERASED_SHARE: u64 = 4;

/// A confirmed order with a customer.
#[derive(Clone, Debug, Default)]
pub struct HandledOrder {
    pub id: Uuid,
    /// The customer's address.
    pub email: String,
    /// The time of the request, in milliseconds since the run began.
    pub at_ms: u64,
    /// Whether the desk confirmed the payment.
    pub is_paid: bool,
    /// Whether the desk confirmed the erasure; `None` if staff did not ask for one.
    pub is_erased: Option<bool>,
    /// The number of order replicas that have the customer's data at the end.
    pub data_copies: usize,
    /// The series and serial of its invoices, at any order replica.
    pub invoices: BTreeSet<(String, u64)>,
    /// The Message-IDs of the mails to the customer.
    pub mails: Vec<String>,
}

/// The state at the end.
#[derive(Clone, Debug, Default)]
pub struct ServiceView {
    pub orders: Vec<HandledOrder>,
    /// The files in which a customer's name or address can be read.
    pub revealing_files: Vec<String>,
    pub waiting: WaitingView,
    pub cards: CardView,
}

/// A session at the desk, the shop's mail server, and the orders so far.
pub(crate) struct Service {
    http: reqwest::Client,
    desk: DeskSession,
    smtp: SmtpSink,
    orders: Mutex<Vec<HandledOrder>>,
}

impl Service {
    /// Signs in at the desk and sets the mail server and the key of the payment provider.
    pub(crate) async fn open(shop: &Shop) -> Result<Self, ChaosError> {
        let http = client()?;
        let url = shop.url(Replica::FRONTENDS[0]);
        let desk =
            DeskSession::sign_in(&http, &url, "chaos", shop.secrets.operator.expose()).await.during("signing in")?;
        let smtp = SmtpSink::start().during("starting a mail server")?;
        let service = Self { http, desk, smtp, orders: Mutex::default() };
        let settings = [
            ("address", "1 Example Street"),
            ("name", "Corner Books"),
            ("country", "IE"),
            ("vat", "IE 0\nIE standard 23"),
            ("tax_number", "IE1234567T"),
            ("email", "shop@example.org"),
            ("url", &url),
            ("smtp", &service.smtp.address()),
            ("suppliers", &format!("{}; ; ; 2", wares::SUPPLIER)),
            ("stripe_key", stripe_double::KEY),
        ];
        let began = Instant::now();
        for frontend in Replica::FRONTENDS {
            while !service.submit(format!("{}/desk/settings", shop.url(frontend)), &settings).await {
                if began.elapsed() > TIMEOUT {
                    return Err(ChaosError::new("the desk does not accept the settings".to_owned()));
                }
                tokio::time::sleep(PAUSE).await;
            }
        }
        Ok(service)
    }

    /// Returns the session for a clerk at the counter.
    pub(crate) fn clerk(&self, shop: &Shop) -> Clerk {
        let namespace = domain::ids::shop_namespace(shop.secrets.names.expose());
        Clerk { desk: self.desk.clone(), namespace }
    }

    /// Returns the request for a form of the desk.
    pub(crate) fn form(&self, url: String, fields: &[(&str, &str)]) -> reqwest::RequestBuilder {
        self.desk.add_form(self.http.post(url), fields)
    }

    /// Sends a form of the desk, and returns whether it was accepted.
    pub(crate) async fn submit(&self, url: String, fields: &[(&str, &str)]) -> bool {
        self.form(url, fields).timeout(REQUEST_TIMEOUT).send().await.is_ok_and(|answer| answer.status() == 303)
    }

    /// Places and handles orders until the shop closes.
    pub(crate) async fn handle_orders(self: Arc<Self>, run_context: RunContext, seed: u64) -> Result<(), ChaosError> {
        let mut asker = Asker::new(run_context.clone(), Who::Customer(CUSTOMERS))?;
        let (item, mut frontend, mut nth) =
            (wares::own(CUSTOMERS).next().unwrap_or_default(), Replica::FRONTENDS[0], 0);
        let mut at_ms = run_context.now_ms();
        while !run_context.is_closing() {
            let email = format!("{MARK}{nth}@example.org");
            let answer = asker
                .orders(frontend, item, 1, Uuid::from_u64_pair(seed, nth), &json!({"name": MARK, "email": email}))
                .await;
            if let Answer::Bought { uuid: id, number, .. } = answer {
                let url = run_context.frontend(frontend);
                let is_paid = self.pay(url, id, number).await.unwrap_or(false);
                let erase = format!("{url}/desk/orders/{number}/erase");
                let is_erased = if nth % ERASED_SHARE == 0 { Some(self.submit(erase, &[]).await) } else { None };
                self.orders.lock().await.push(HandledOrder {
                    id,
                    email,
                    at_ms,
                    is_paid,
                    is_erased,
                    ..HandledOrder::default()
                });
                (nth, at_ms) = (nth + 1, run_context.now_ms());
            }
            frontend = frontend.peer();
            tokio::time::sleep(PAUSE).await;
        }
        Ok(())
    }

    async fn pay(&self, url: &str, id: Uuid, number: u64) -> reqwest::Result<bool> {
        let order: Value =
            self.http.get(format!("{url}/api/v1/orders/{id}")).timeout(REQUEST_TIMEOUT).send().await?.json().await?;
        let Some(cents) = order["total_cents"].as_u64() else { return Ok(false) };
        let amount = format!("{}.{:02}", cents / 100, cents % 100);
        let form = [("what", "paid"), ("before", "0"), ("form", "1"), ("amount", &amount), ("method", "transfer")];
        Ok(self.submit(format!("{url}/desk/orders/{number}/bookings"), &form).await)
    }

    /// Waits until the tasks of the orders are done, and reads the result.
    pub(crate) async fn view(
        &self,
        shop: &Shop,
        waiting: WaitingView,
        cards: CardView,
    ) -> Result<ServiceView, ChaosError> {
        let (mut orders, deadline) = (self.orders.lock().await.clone(), Instant::now() + TIMEOUT);
        for handled in &mut orders {
            for order in settled(shop, handled.id, deadline).await?.iter().zip(Replica::ORDERS) {
                handled.read(shop, order).await;
            }
        }
        let mut mails = BTreeMap::<String, Vec<String>>::new();
        self.smtp.mails().into_iter().for_each(|mail| mails.entry(mail.to).or_default().push(mail.id));
        for handled in &mut orders {
            handled.mails = mails.remove(&handled.email).unwrap_or_default();
        }
        Ok(ServiceView { orders, waiting, cards, revealing_files: revealing_files(shop.directory()) })
    }
}

impl HandledOrder {
    async fn read(&mut self, shop: &Shop, (order, replica): (&Order, Replica)) {
        self.invoices.extend(order.documents().map(|(_, document)| (document.series.clone(), document.serial)));
        if let Some(terms) = &order.terms {
            self.data_copies +=
                usize::from(shop.get(replica, &ReadCustomer { id: terms.customer }.address()).await.is_ok());
        }
    }
}

/// Returns an order as each replica has it, once one of them has no task for it that is due.
async fn settled(shop: &Shop, id: Uuid, deadline: Instant) -> Result<Vec<Order>, ChaosError> {
    loop {
        let mut copies = Vec::new();
        for replica in Replica::ORDERS {
            let text = shop.get(replica, &ReadReceipt { id: id.to_string() }.address()).await?;
            copies.push(serde_json::from_str::<Receipt>(&text).during("reading an order")?.order);
        }
        let is_done = |order| order_rules::tasks::tasks(order).iter().all(|(_, due_ms)| *due_ms > 0);
        if copies.iter().any(is_done) || Instant::now() > deadline {
            return Ok(copies);
        }
        tokio::time::sleep(PAUSE).await;
    }
}

fn revealing_files(path: &Path) -> Vec<String> {
    if let Ok(entries) = fs::read_dir(path) {
        return entries.flatten().flat_map(|entry| revealing_files(&entry.path())).collect();
    }
    let mut lines =
        fs::File::open(path).into_iter().flat_map(|file| BufReader::new(file).split(b'\n').map_while(Result::ok));
    if lines.any(|line| String::from_utf8_lossy(&line).contains(MARK)) {
        vec![path.display().to_string()]
    } else {
        Vec::new()
    }
}

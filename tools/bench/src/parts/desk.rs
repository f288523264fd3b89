//! Pages of the desk in a shop with many orders, compared with a shop that has a tenth of them.
//!
//! All orders have a customer, were placed today, and wait to be packed: no list and no sum can leave any of them out.

use super::Setting;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Goal, Unit};
use crate::shop::{Shop, TITLES};
use crate::stats::percentile;
use cluster::Secrets;
use reqwest::StatusCode;
use reqwest::header::{COOKIE, SET_COOKIE};
use reqwest::redirect::Policy;
use serde_json::json;
use std::net::Ipv4Addr;
use std::time::{Duration, Instant};
use tokio::task::JoinSet;

/// Customers who buy at the same time.
const CLIENTS: u32 = 32;
/// Minimum requests of a measurement.
const MIN_REQUESTS: usize = 9;
/// Maximum time until all customers are indexed.
const INDEX_TIMEOUT: Duration = Duration::from_mins(10);
/// The name of the first customer alone, who is indexed last.
const RARE_NAME: &str = "Quaternion";
/// The name of every tenth customer.
const COMMON_NAME: &str = "Miller";

/// The name and the address of each page, and a text that shows that it has its orders.
const PAGES: [(&str, &str, &str); 7] = [
    ("Today", "/desk/today", COMMON_NAME),
    ("all orders", "/desk/orders", COMMON_NAME),
    ("orders to pack", "/desk/orders?tab=to-pack", COMMON_NAME),
    ("orders to pack, page 3", "/desk/orders?tab=to-pack&page=3", COMMON_NAME),
    ("an empty tab", "/desk/orders?tab=to-ship", "/desk/orders"),
    ("search for a rare name", "/desk/orders?q=quatern", RARE_NAME),
    ("search for a common name", "/desk/orders?q=mill", COMMON_NAME),
];

/// A shop with a session at its desk.
struct Desk {
    shop: Shop,
    http: reqwest::Client,
    cookies: String,
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let (many, few) = (setting.sizes.orders, setting.sizes.orders / 10);
    let (small, large) = (Desk::open(setting, few).await?, Desk::open(setting, many).await?);
    let mut medians = vec![(Vec::new(), Vec::new()); PAGES.len()];
    for _ in setting.rounds() {
        for ((_, path, expected), (with_many, with_few)) in PAGES.into_iter().zip(&mut medians) {
            // The requests alternate, so that other work on the machine slows both shops alike.
            let (began, mut of_large, mut of_small) = (Instant::now(), Vec::new(), Vec::new());
            while began.elapsed() < setting.span / 2 || of_large.len() < MIN_REQUESTS {
                of_large.push(large.time(path, expected).await?);
                of_small.push(small.time(path, expected).await?);
            }
            with_many.extend(percentile(&of_large, 50));
            with_few.extend(percentile(&of_small, 50));
        }
    }
    small.shop.close();
    large.shop.close();
    let mut figures = Vec::new();
    for ((name, ..), (with_many, with_few)) in PAGES.into_iter().zip(medians) {
        let (what, reference) = (format!("{name} with {many} orders, p50"), format!("with {few}"));
        figures.push(Figure::beside(what, Unit::Milliseconds, with_many, reference, with_few).aims(Goal::AtMost(2.0)));
    }
    Ok(figures)
}

impl Desk {
    /// Starts a shop, places orders, signs in, and waits until all customers are found.
    async fn open(setting: &Setting, orders: u32) -> Result<Self, BenchError> {
        let shop = Shop::open_with(&setting.place, &["cartA", "cartB", "cartC"]).await?;
        let http = web_client::plain().redirect(Policy::none()).timeout(Duration::from_secs(30));
        let http = http.build().during("making an HTTP client")?;
        place_orders(&http, &shop, orders).await?;
        let cookies = sign_in(&http, &shop).await?;
        let desk = Self { shop, http, cookies };
        desk.wait_for_index().await?;
        Ok(desk)
    }

    /// Waits until no order replica has a customer without search terms.
    async fn wait_for_index(&self) -> Result<(), BenchError> {
        let began = Instant::now();
        for replica in ["orderA", "orderB"] {
            let path = self.shop.data().join(replica).join("order.db");
            let flags = rusqlite::OpenFlags::SQLITE_OPEN_READ_ONLY;
            let database = rusqlite::Connection::open_with_flags(path, flags).during("opening the orders")?;
            let waiting = "select exists (select 1 from customer where is_searched = true and terms is null)";
            while database.query_row(waiting, (), |row| row.get::<_, bool>(0)).during("reading the orders")? {
                if began.elapsed() > INDEX_TIMEOUT {
                    return Err(BenchError::new(format!("the customers at {replica} are not indexed")));
                }
                tokio::time::sleep(Duration::from_millis(500)).await;
            }
        }
        Ok(())
    }

    /// Loads a page, and returns its latency in milliseconds.
    async fn time(&self, path: &str, expected: &str) -> Result<f64, BenchError> {
        let began = Instant::now();
        let request = self.http.get(format!("{}{path}", self.shop.origin())).header(COOKIE, &self.cookies);
        let response = request.send().await.during(path)?;
        let status = response.status();
        let page = response.text().await.during(path)?;
        let latency = began.elapsed().as_secs_f64() * 1000.0;
        if status == StatusCode::OK && page.contains(expected) {
            Ok(latency)
        } else {
            Err(BenchError::new(format!("{path} answered {status} without {expected:?}")))
        }
    }
}

/// Returns the cookies of a new session at the desk.
async fn sign_in(http: &reqwest::Client, shop: &Shop) -> Result<String, BenchError> {
    let secrets = Secrets::open(&shop.data()).during("reading the token of the shop")?;
    let form = [("name", "Bench"), ("token", secrets.token.expose())];
    let response =
        http.post(format!("{}/desk/sign-in", shop.origin())).form(&form).send().await.during("signing in")?;
    let cookies = response.headers().get_all(SET_COOKIE).iter();
    Ok(cookies.filter_map(|cookie| cookie.to_str().ok()?.split(';').next()).collect::<Vec<_>>().join("; "))
}

/// Places orders, each for a customer of their own.
pub(super) async fn place_orders(http: &reqwest::Client, shop: &Shop, orders: u32) -> Result<(), BenchError> {
    eprintln!("  placing {orders} orders");
    let mut clients = JoinSet::new();
    for first in 0..CLIENTS {
        let (http, origin) = (http.clone(), shop.origin());
        clients.spawn(async move {
            for number in (first..orders).step_by(CLIENTS as usize) {
                place_order(&http, &origin, number).await?;
            }
            Ok::<(), BenchError>(())
        });
    }
    clients.join_all().await.into_iter().collect()
}

async fn place_order(http: &reqwest::Client, origin: &str, number: u32) -> Result<(), BenchError> {
    // The first orders all have the common name, because Today shows only a few.
    let family = match number {
        0 => RARE_NAME.to_owned(),
        _ if number < CLIENTS || number.is_multiple_of(10) => COMMON_NAME.to_owned(),
        _ => name(number),
    };
    let given = name(number % 300);
    let customer = json!({
        "name": format!("{given} {family}"),
        "email": format!("{given}.{number}@example.org"),
        "phone": format!("030 {number:07}"),
    });
    let body = json!({"lines": [{"item": 1 + number * 7 % TITLES, "quantity": 1}], "customer": customer});
    let mut status = StatusCode::SERVICE_UNAVAILABLE;
    for _ in 0..50 {
        let request = http.post(format!("{origin}/api/v1/orders")).header("Idempotency-Key", format!("order-{number}"));
        // This program stands for the shop's proxy, and each customer has an address of their own.
        let request = request.header("X-Forwarded-For", Ipv4Addr::from_bits(0x7f01_0000 + number).to_string());
        status = request.json(&body).send().await.during("placing an order")?.status();
        if status != StatusCode::SERVICE_UNAVAILABLE {
            break;
        }
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
    if status.is_success() { Ok(()) } else { Err(BenchError::new(format!("an order was answered with {status}"))) }
}

/// Returns a name of four syllables.
fn name(number: u32) -> String {
    const SYLLABLES: [&str; 16] =
        ["ba", "cho", "de", "fi", "gu", "han", "jo", "ka", "lin", "no", "pe", "ri", "so", "ta", "vi", "wen"];
    (0..4).map(|place| SYLLABLES[(number >> (4 * place)) as usize % SYLLABLES.len()]).collect()
}

//! A small test server with the APIs that the client uses, and with at most one fault.

use actix_web::dev::ServerHandle;
use actix_web::web::{Data, Query};
use actix_web::{App, HttpRequest, HttpResponse, HttpServer, web};
use domain::{ItemId, Money, OrderId, OrderNumber};
use parking_lot::Mutex;
use public_api::classic::{Bought, BoughtOrder, Failure, Item, Items};
use public_api::v1::{Book, Books};
use serde::Deserialize;
use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddr, TcpListener};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;
use uuid::Uuid;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    /// It also sells titles that are sold out.
    SellsTooMuch,
    /// Sold units remain in its stock.
    KeepsTheUnits,
    /// It confirms the previous order to every tenth buyer.
    TellsOneOrderTwice,
    /// It creates a new order for a repeated key.
    ForgetsKeys,
    /// It sells, but answers every tenth buyer with an error.
    LosesAnswers,
    /// It pauses once, after the tenth request, for this time.
    HangsOnce(Duration),
}

/// A running test server. Dropping it stops it.
pub(crate) struct Shop {
    address: SocketAddr,
    books: Arc<Shelf>,
    server: ServerHandle,
}

struct Shelf {
    fault: Option<Fault>,
    left: Mutex<BTreeMap<u32, u64>>,
    orders: Mutex<BTreeMap<String, u64>>,
    requests: AtomicU64,
    hung: AtomicBool,
    hanging: tokio::sync::RwLock<()>,
}

#[derive(Deserialize)]
struct LookupQuery {
    id: u32,
}

#[derive(Deserialize)]
struct Listed {
    topic: String,
}

impl Shop {
    /// Starts a shop of ten titles with `units` of each.
    pub(crate) fn open(units: u64, fault: Option<Fault>) -> Self {
        let shelf = Arc::new(Shelf {
            fault,
            left: Mutex::new((1..=10).map(|id| (id, units)).collect()),
            orders: Mutex::default(),
            requests: AtomicU64::new(0),
            hung: AtomicBool::new(false),
            hanging: tokio::sync::RwLock::default(),
        });
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port is free");
        let address = listener.local_addr().expect("it is bound");
        let (books, data) = (Arc::clone(&shelf), Data::from(shelf));
        let (ready, server) = std::sync::mpsc::channel();
        std::thread::spawn(move || {
            actix_web::rt::System::new().block_on(async move {
                let app = move || {
                    App::new()
                        .app_data(data.clone())
                        .route("/api/v1/books", web::get().to(list))
                        .route("/lookup", web::get().to(lookup))
                        .route("/search", web::get().to(search))
                        .route("/buy", web::post().to(buy))
                };
                let server = HttpServer::new(app).workers(1).tcp_nodelay(true).disable_signals();
                let server = server.listen(listener).expect("it listens").run();
                ready.send(server.handle()).expect("the test waits for the handle");
                server.await.expect("it serves");
            });
        });
        let server = server.recv().expect("it starts");
        Self { address, books, server }
    }

    /// Returns its URL.
    pub(crate) fn origin(&self) -> String {
        format!("http://{}", self.address)
    }

    /// Returns the number of its orders.
    pub(crate) fn sold(&self) -> u64 {
        self.books.orders.lock().len() as u64
    }
}

impl Drop for Shop {
    fn drop(&mut self) {
        // There is no need to wait until the server has stopped.
        drop(self.server.stop(false));
    }
}

impl Shelf {
    /// Counts a request and returns its number. Waits while the shop pauses.
    async fn count_request(&self) -> u64 {
        let number = self.requests.fetch_add(1, Ordering::Relaxed);
        if let Some(Fault::HangsOnce(time)) = self.fault {
            if number >= 10 && !self.hung.swap(true, Ordering::Relaxed) {
                let _closed = self.hanging.write().await;
                tokio::time::sleep(time).await;
            }
            drop(self.hanging.read().await);
        }
        number
    }

    fn book(&self, id: u32) -> Item {
        let count = self.left.lock().get(&id).copied().unwrap_or(0);
        Item {
            id: ItemId(id),
            title: format!("Book {id}"),
            topic: "measuring".into(),
            cost: Money::default(),
            count,
            tax_class: None,
        }
    }
}

async fn list(shelf: Data<Shelf>) -> HttpResponse {
    let left = shelf.left.lock().clone();
    let book = |(id, available): (u32, u64)| Book {
        title: format!("Book {id}"),
        topic: Some("measuring".to_owned()),
        price_cents: 100,
        available,
        ..Book::new(&domain::ItemState::unknown(ItemId(id)), 0)
    };
    HttpResponse::Ok().json(Books { books: left.into_iter().map(book).collect(), ..Books::default() })
}

async fn lookup(shelf: Data<Shelf>, query: Query<LookupQuery>) -> HttpResponse {
    shelf.count_request().await;
    HttpResponse::Ok().insert_header(("x-served-by", "shop; cache=hit")).json(Items::found(vec![shelf.book(query.id)]))
}

async fn search(shelf: Data<Shelf>, listed: Query<Listed>) -> HttpResponse {
    shelf.count_request().await;
    assert_eq!(listed.topic, "measuring");
    HttpResponse::Ok().json(Items::found((1..=10).map(|id| shelf.book(id)).collect()))
}

async fn buy(shelf: Data<Shelf>, query: Query<LookupQuery>, request: HttpRequest) -> HttpResponse {
    let number = shelf.count_request().await;
    let key = request.headers().get("idempotency-key").and_then(|key| key.to_str().ok()).expect("a key").to_owned();
    let mut orders = shelf.orders.lock();
    let fresh = orders.len() as u64 + 1;
    let tenth = number % 10 == 9;
    let existing = orders.get(&key).copied().filter(|_| shelf.fault != Some(Fault::ForgetsKeys));
    let (order, first) = if let Some(order) = existing {
        (order, false)
    } else {
        let mut left = shelf.left.lock();
        let left = left.entry(query.id).or_default();
        if *left == 0 && shelf.fault != Some(Fault::SellsTooMuch) {
            let gone = format!("The item with id {} is no longer present in the catalog server", query.id);
            return HttpResponse::NotFound().json(Failure::new(404, gone));
        }
        if shelf.fault != Some(Fault::KeepsTheUnits) {
            *left = left.saturating_sub(1);
        }
        // Known keys stay in the map, so that new orders get new numbers.
        let key = if orders.contains_key(&key) { Uuid::new_v4().to_string() } else { key };
        orders.insert(key, fresh);
        (fresh, true)
    };
    if first && tenth && shelf.fault == Some(Fault::LosesAnswers) {
        return HttpResponse::ServiceUnavailable().json(Failure::new(503, "Ask again with the same key."));
    }
    let reported = if first && tenth && shelf.fault == Some(Fault::TellsOneOrderTwice) { order - 1 } else { order };
    let order = BoughtOrder { id: OrderNumber(reported), uuid: OrderId(Uuid::from_u128(reported.into())), copies: 2 };
    let message = format!("Item with id {} bought successfully.", query.id);
    HttpResponse::Ok().json(Bought { message, order, status: "Success".into(), validation_code: 200 })
}

//! Fake catalogs and order replicas. They share one stock in memory, and each can be told to fail.

mod carts;
mod retirement;
mod search;

pub(crate) use carts::{Held, cart, merged};

use actix_web::web::{Data, Json, Path, Query, ServiceConfig};
use actix_web::{HttpResponse, web};
use domain::customer::Terms;
use domain::item::TopicCount;
use domain::order::{ListPosition, Order, OrderState, OrdersOf, Outcome, Purchase, Receipt};
use domain::sale::{Line, Refused, SaleRef, SoldLine};
use domain::{ItemId, ItemState, Money, OrderId, OrderNumber, Part, Problem, ProblemKind, Register, Shortfall, Stamp};
use journal::ActorId;
use parking_lot::Mutex;
use serde::Deserialize;
use serve::{Insider, Refusal};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::AtomicUsize;

/// The only actor of this shop.
fn actor() -> ActorId {
    ActorId::from_bits(1)
}

pub(crate) fn register<T>(value: T, at: u64) -> Register<T> {
    Register { value, stamp: Stamp(at, actor()) }
}

/// Returns a book with `units` in stock.
pub(crate) fn book(id: u32, title: &str, topic: &str, cents: u64, units: i64) -> ItemState {
    ItemState {
        title: register(title.into(), 1),
        authors: register("Somebody; Else".into(), 1),
        year: register(Some(1899), 1),
        language: register("en".into(), 1),
        topic: register(topic.into(), 1),
        cost: register(Money::from_cents(cents).expect("a price"), 1),
        parts: [(actor(), Part { seq: 1, net: units })].into(),
        ..ItemState::unknown(ItemId(id))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ReplicaBehaviour {
    Well,
    /// Executes the request, but closes the connection before the answer.
    DiesMidway,
    /// Never answers.
    Silent,
    /// Answers that it can't execute the request.
    Refuses,
    /// Shows the stock from before all sales.
    Lags,
    /// Has no search index yet; otherwise works normally.
    Builds,
    /// Has no disk space for new orders; otherwise works normally.
    Full,
}

/// The shared state of all replicas.
pub(crate) struct World {
    pub(crate) books: Mutex<BTreeMap<ItemId, ItemState>>,
    opening: Mutex<BTreeMap<ItemId, ItemState>>,
    orders: Mutex<BTreeMap<OrderId, Receipt>>,
    behaviours: Mutex<BTreeMap<String, ReplicaBehaviour>>,
    /// The refusals of purchases, by book.
    pub(crate) refusals: Mutex<BTreeMap<ItemId, Refused>>,
    /// Books that can only be sold with the help of other replicas.
    pub(crate) alone: Mutex<BTreeSet<ItemId>>,
    /// All received purchases: the replica's name and the order.
    pub(crate) purchases: Mutex<Vec<(String, OrderId)>>,
    /// The terms in all received purchases.
    pub(crate) terms: Mutex<Vec<Option<Box<Terms>>>>,
    /// All books that were requested from a catalog, with the catalog's name.
    pub(crate) reads: Mutex<Vec<(String, ItemId)>>,
    /// All objects that were requested from a cart replica.
    pub(crate) object_reads: Mutex<Vec<wire::cart::Key>>,
    /// The units of each book by holder.
    pub(crate) holders: Mutex<BTreeMap<ItemId, BTreeMap<String, u64>>>,
    /// Units that a retired catalog has left.
    pub(crate) left_behind: Mutex<u64>,
    /// The encrypted data of customers, by id.
    customers: Mutex<BTreeMap<String, Vec<u8>>>,
    /// Number of further writes that cart replicas neither store nor answer.
    pub(crate) stalled_writes: AtomicUsize,
    /// The object whose writes wait at all cart replicas.
    pub(crate) paused_object: Mutex<Option<wire::cart::Key>>,
    /// The objects of each cart replica.
    objects: Mutex<BTreeMap<String, Held>>,
}

impl World {
    pub(crate) fn new(books: Vec<ItemState>) -> Self {
        let books: BTreeMap<_, _> = books.into_iter().map(|book| (book.id, book)).collect();
        Self {
            opening: Mutex::new(books.clone()),
            books: Mutex::new(books),
            orders: Mutex::default(),
            behaviours: Mutex::default(),
            refusals: Mutex::default(),
            alone: Mutex::default(),
            purchases: Mutex::default(),
            terms: Mutex::default(),
            reads: Mutex::default(),
            object_reads: Mutex::default(),
            holders: Mutex::default(),
            left_behind: Mutex::default(),
            customers: Mutex::default(),
            stalled_writes: AtomicUsize::new(0),
            paused_object: Mutex::default(),
            objects: Mutex::default(),
        }
    }

    pub(crate) fn set_mood(&self, replica: &str, behaviour: ReplicaBehaviour) {
        self.behaviours.lock().insert(replica.into(), behaviour);
    }

    fn behaviour(&self, replica: &str) -> ReplicaBehaviour {
        self.behaviours.lock().get(replica).copied().unwrap_or(ReplicaBehaviour::Well)
    }

    pub(crate) fn refuse(&self, refused: Refused) {
        let item = match &refused {
            Refused::Short { lines } => lines[0].item,
            Refused::HeldElsewhere { item, .. } | Refused::NeedsPatience { item, .. } => *item,
            Refused::OtherBasket { .. } | Refused::NotNow { .. } | Refused::Unsure { .. } => ItemId(1),
        };
        self.refusals.lock().insert(item, refused);
    }

    pub(crate) fn orders(&self) -> usize {
        self.orders.lock().len()
    }

    /// Returns the number of sold units of a book.
    pub(crate) fn sold(&self, item: u32) -> u64 {
        let count = |books: &Mutex<BTreeMap<_, ItemState>>| books.lock()[&ItemId(item)].count();
        count(&self.opening) - count(&self.books)
    }

    fn shown(&self, replica: &str) -> BTreeMap<ItemId, ItemState> {
        let books = if self.behaviour(replica) == ReplicaBehaviour::Lags { &self.opening } else { &self.books };
        books.lock().clone()
    }

    pub(crate) fn has_cart(&self, replica: &str) -> bool {
        let objects = self.objects.lock();
        objects.get(replica).is_some_and(|held| held.keys().any(|key| key.kind() == "cart"))
    }

    fn sell(&self, purchase: &Purchase) -> Outcome {
        let requested = purchase.basket.lines();
        let mut orders = self.orders.lock();
        if let Some(receipt) = orders.get(&purchase.order) {
            let same = receipt.order.lines.iter().map(|line| (line.item, line.quantity));
            return if same.eq(requested.iter().map(|line| (line.item, line.quantity))) {
                Ok(receipt.clone())
            } else {
                Err(Refused::OtherBasket { order: purchase.order })
            };
        }
        if let Some(customer) = &purchase.customer {
            self.customers.lock().insert(customer.id.to_string(), customer.sealed.clone());
        }
        let refusals = self.refusals.lock();
        if let Some(refused) = requested.iter().find_map(|line| refusals.get(&line.item)) {
            return Err(refused.clone());
        }
        let mut books = self.books.lock();
        let short = requested.iter().filter_map(|line| {
            let left = books.get(&line.item).map(ItemState::count);
            let short = left.is_none_or(|left| left < line.quantity.units().into());
            short.then_some(Shortfall { item: line.item, requested: line.quantity, left, on_sale: None })
        });
        let short: Vec<_> = short.collect();
        if !short.is_empty() {
            return Err(Refused::Short { lines: short });
        }
        // A sale is one entry of one journal, so its number is higher than any that a book has seen.
        let seq = 1 + books.values().map(|book| book.parts[&actor()].seq).max().unwrap_or_default();
        let (mut lines, mut items) = (Vec::new(), Vec::new());
        for Line { item, quantity } in requested {
            let book = books.get_mut(item).expect("it is not short");
            let part = book.parts.get_mut(&actor()).expect("every book has a part");
            *part = Part { seq, net: part.net - i64::from(quantity.units()) };
            lines.push(SoldLine {
                item: *item,
                quantity: *quantity,
                cost: book.cost.value,
                condition: domain::Condition::New,
                regular: None,
            });
            items.push(book.clone());
        }
        let order = Order {
            id: purchase.order,
            number: OrderNumber(196 + orders.len() as u64),
            also: Vec::new(),
            other_sales: Vec::new(),
            buyer: purchase.buyer.clone(),
            lines,
            created_ms: 1_763_695_929_123 + orders.len() as u64,
            sale: SaleRef { actor: actor(), seq },
            confirmed: true,
            advances: Vec::new(),
            terms: purchase.terms.clone(),
            sold_taxes: purchase.taxes.clone(),
            draws: Vec::new(),
            events: Vec::new(),
        };
        let receipt = Receipt { order, copies: 2, state: OrderState::Settled, items };
        // The receipt of a repeated purchase has no book states.
        orders.insert(purchase.order, Receipt { items: Vec::new(), ..receipt.clone() });
        Ok(receipt)
    }
}

struct Replica {
    name: String,
    world: Data<World>,
}

impl Replica {
    /// Sends the answer, or fails in the way that the replica was told.
    async fn answer(&self, body: HttpResponse) -> HttpResponse {
        match self.world.behaviour(&self.name) {
            ReplicaBehaviour::Well | ReplicaBehaviour::Lags | ReplicaBehaviour::Builds | ReplicaBehaviour::Full => body,
            ReplicaBehaviour::DiesMidway => panic!("told to die midway"),
            ReplicaBehaviour::Silent => std::future::pending().await,
            ReplicaBehaviour::Refuses => {
                HttpResponse::ServiceUnavailable().json(Problem::definite(ProblemKind::NotNow, "told to refuse"))
            }
        }
    }

    /// Whether the replica executes a request, even if its answer fails.
    fn stores(&self) -> bool {
        matches!(
            self.world.behaviour(&self.name),
            ReplicaBehaviour::Well | ReplicaBehaviour::DiesMidway | ReplicaBehaviour::Lags | ReplicaBehaviour::Builds
        )
    }
}

fn json(value: &impl serde::Serialize) -> HttpResponse {
    HttpResponse::Ok().json(value)
}

/// Registers the routes of a catalog.
pub(crate) fn catalog(name: &str, world: &Data<World>) -> impl Fn(&mut ServiceConfig) + Send + Sync + 'static {
    let (name, world) = (name.to_owned(), world.clone());
    move |config| {
        config
            .app_data(Data::new(Replica { name: name.clone(), world: world.clone() }))
            .route("/internal/items/read", web::post().to(read))
            .route("/internal/topics", web::get().to(topics))
            .route("/internal/books", web::get().to(books))
            .route("/internal/books/samples", web::get().to(samples))
            .route("/internal/newest", web::get().to(newest))
            .route("/internal/related", web::get().to(related))
            .route("/internal/items/{id}/holders", web::get().to(holders))
            .route("/internal/find", web::get().to(find))
            .route("/internal/search", web::post().to(search::search))
            .route("/internal/retire", web::post().to(retirement::retire));
    }
}

async fn read(replica: Data<Replica>, _: Insider, ids: Json<Vec<ItemId>>) -> HttpResponse {
    let reads = ids.iter().map(|id| (replica.name.clone(), *id));
    replica.world.reads.lock().extend(reads);
    let books = replica.world.shown(&replica.name);
    replica.answer(json(&ids.iter().map(|id| books.get(id)).collect::<Vec<_>>())).await
}

/// A fake shop is one that somebody tries out.
async fn samples(replica: Data<Replica>, _: Insider) -> HttpResponse {
    replica.answer(json(&wire::item::SampleCounts { on_sale: 4, archived: 0 })).await
}

async fn topics(replica: Data<Replica>, _: Insider) -> HttpResponse {
    let mut counts = BTreeMap::<String, u64>::new();
    for book in replica.world.shown(&replica.name).into_values() {
        *counts.entry(book.topic.value).or_default() += 1;
    }
    let counts: Vec<_> = counts.into_iter().map(|(topic, titles)| TopicCount { topic, titles }).collect();
    replica.answer(json(&counts)).await
}

#[derive(Deserialize)]
struct FakeBooksQuery {
    topic: Option<String>,
    #[serde(default)]
    below: bool,
    item: Option<ItemId>,
    #[serde(default)]
    q: String,
    after: Option<ItemId>,
    limit: Option<usize>,
}

async fn listed(replica: &Replica, query: &FakeBooksQuery, matches: impl Fn(&ItemState) -> bool) -> HttpResponse {
    let books = replica.world.shown(&replica.name).into_values();
    let after = books.filter(|book| query.after.is_none_or(|after| book.id > after) && matches(book));
    let found: Vec<_> = after.take(query.limit.unwrap_or(usize::MAX)).collect();
    replica.answer(json(&found)).await
}

async fn books(replica: Data<Replica>, _: Insider, query: Query<FakeBooksQuery>) -> HttpResponse {
    let within = |topic: &String, of: &str| of == topic || query.below && domain::topic::child(topic, of).is_some();
    listed(&replica, &query, |book| query.topic.as_ref().is_none_or(|topic| within(topic, &book.topic.value))).await
}

/// Returns the other books of the same topic.
async fn related(replica: Data<Replica>, _: Insider, query: Query<FakeBooksQuery>) -> HttpResponse {
    let books = replica.world.shown(&replica.name);
    let of = query.item.and_then(|item| books.get(&item)).map(|book| (book.id, book.topic.value.clone()));
    listed(&replica, &query, |book| of.as_ref().is_some_and(|(id, topic)| book.id != *id && book.topic.value == *topic))
        .await
}

/// Returns the holders that the test has set.
async fn holders(replica: Data<Replica>, _: Insider, item: Path<ItemId>) -> HttpResponse {
    let holders = replica.world.holders.lock().get(&item).cloned().unwrap_or_default();
    replica.answer(json(&holders)).await
}

async fn find(replica: Data<Replica>, _: Insider, query: Query<FakeBooksQuery>) -> HttpResponse {
    let text = |book: &ItemState| format!("{} {}", book.title.value, book.authors.value).to_lowercase();
    let words: Vec<String> = query.q.split_whitespace().map(str::to_lowercase).collect();
    listed(&replica, &query, |book| words.iter().all(|word| text(book).contains(word))).await
}

async fn newest(replica: Data<Replica>, _: Insider, query: Query<FakeBooksQuery>) -> HttpResponse {
    let books = replica.world.shown(&replica.name);
    let found: Vec<_> = books.into_values().rev().take(query.limit.unwrap_or(usize::MAX)).collect();
    replica.answer(json(&found)).await
}

/// Registers the routes of an order replica.
pub(crate) fn order(name: &str, world: &Data<World>) -> impl Fn(&mut ServiceConfig) + Send + Sync + 'static {
    let (name, world) = (name.to_owned(), world.clone());
    move |config| {
        config
            .app_data(Data::new(Replica { name: name.clone(), world: world.clone() }))
            .route("/internal/orders", web::post().to(buy))
            .route("/internal/orders/alone", web::post().to(buy_patiently))
            .route("/internal/orders/of", web::post().to(of_buyer))
            .route("/internal/orders/{id}", web::get().to(find_order))
            .route("/internal/customers/{id}", web::get().to(customer));
    }
}

async fn buy(replica: Data<Replica>, _: Insider, purchases: Json<Vec<Purchase>>) -> HttpResponse {
    let world = &replica.world;
    let noted = purchases.iter().map(|purchase| (replica.name.clone(), purchase.order));
    world.purchases.lock().extend(noted);
    world.terms.lock().extend(purchases.iter().map(|purchase| purchase.terms.clone()));
    // A replica that refuses does nothing. One that dies midway has bought.
    if world.behaviour(&replica.name) == ReplicaBehaviour::Refuses {
        return replica.answer(HttpResponse::Ok().finish()).await;
    }
    let outcome = |purchase: &Purchase| -> Outcome {
        let item = purchase.basket.first();
        if world.behaviour(&replica.name) == ReplicaBehaviour::Full {
            return Err(Refused::NotNow { status: 507, reason: "the disk is full; nothing was bought".into() });
        }
        if world.alone.lock().contains(&item) {
            return Err(Refused::NeedsPatience { item, unsure: false });
        }
        world.sell(purchase)
    };
    let outcomes: Vec<Outcome> = purchases.iter().map(outcome).collect();
    replica.answer(json(&outcomes)).await
}

async fn buy_patiently(replica: Data<Replica>, _: Insider, purchase: Json<Purchase>) -> HttpResponse {
    let outcome = replica.world.sell(&purchase);
    replica.answer(json(&outcome)).await
}

async fn of_buyer(replica: Data<Replica>, _: Insider, query: Json<OrdersOf>) -> HttpResponse {
    let mut listed: Vec<Receipt> = replica.world.orders.lock().values().cloned().collect();
    let place = |receipt: &Receipt| ListPosition::from_order(&receipt.order);
    listed
        .retain(|receipt| receipt.order.buyer == query.buyer && query.after.is_none_or(|after| place(receipt) < after));
    listed.sort_by_key(|receipt| std::cmp::Reverse(place(receipt)));
    listed.truncate(query.limit as usize);
    replica.answer(json(&listed)).await
}

async fn customer(replica: Data<Replica>, _: Insider, id: Path<String>) -> HttpResponse {
    match replica.world.customers.lock().get(&*id) {
        Some(sealed) => HttpResponse::Ok().body(sealed.clone()),
        None => HttpResponse::NotFound().json(Problem::definite(ProblemKind::NoSuchCustomer, "no such customer")),
    }
}

async fn find_order(replica: Data<Replica>, _: Insider, id: Path<String>) -> Result<HttpResponse, Refusal> {
    let unknown = || Problem::definite(ProblemKind::NoSuchOrder, "no such order");
    let is_named = |receipt: &&Receipt| [receipt.order.id.to_string(), receipt.order.number.to_string()].contains(&id);
    let found = replica.world.orders.lock().values().find(is_named).cloned().ok_or_else(unknown)?;
    Ok(replica.answer(json(&found)).await)
}

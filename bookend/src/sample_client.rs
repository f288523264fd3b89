//! The sample client of `./runme.sh`. It shows the cache, round robin and propagation, by the shop's real answers.

use crate::out::{say, warn};
use crate::shop::Shop;
use config::{Member, Roster, Tier};
use domain::ItemId;
use public_api::classic::{Bought, Item, Items};
use reqwest::Method;
use serde::de::DeserializeOwned;
use serde_json::Value;
use std::time::{Duration, Instant};
use wire::call::Call;
use wire::calls::IsSampleShop;

/// One for each order replica of a new shop.
const PURCHASES: u64 = 2;
/// Maximum wait until the frontend has seen all replicas, and until a catalog has the sales of its peer.
const MAX_WAIT: Duration = Duration::from_secs(3);
const POLL_INTERVAL: Duration = Duration::from_millis(20);

/// Why the client stops early.
type Failure = String;

struct SampleClient<'a> {
    shop: &'a Shop,
    roster: &'a Roster,
    frontend: &'a Member,
}

/// An answer of the frontend.
struct Response<T> {
    body: T,
    /// The header `X-Replica`.
    replica: String,
    /// `hit` or `miss`, from the header `X-Served-By`.
    cache: String,
}

wire::calls! {
    struct ListClassicItems -> Items = get("/item");
    struct ReadClassicItem { id: ItemId } -> Items = get("/item/{id}");
}

/// Runs the client, unless the shop has its own books, staff or settings.
pub(crate) async fn run(shop: &Shop, roster: &Roster, frontend: &Member) {
    match shop.ask_frontend(roster, frontend, &IsSampleShop).await {
        Some(true) => {
            if let Err(failure) = (SampleClient { shop, roster, frontend }).show_design().await {
                warn(format_args!("The sample client has stopped: {failure}"));
            }
        }
        Some(false) => {
            say("\nThis shop has its own books, staff or settings, so the sample client will not buy anything.");
        }
        None => say("\nThe shop's books and settings can't be read yet, so the sample client will not buy anything."),
    }
}

impl SampleClient<'_> {
    async fn show_design(&self) -> Result<(), Failure> {
        self.wait_for_probes().await;
        let book = self.choose_book().await?;
        say(format_args!("\nA sample client buys book {}, \"{}\"", book.id, book.title));

        say("  Reads go to the catalogs by round robin, unless the cache has the answer:");
        self.look_up(&book).await?;
        self.look_up(&book).await?;
        self.search(&book.topic).await?;

        say("  Purchases go to the order replicas by round robin:");
        for _ in 0..PURCHASES {
            self.buy(&book).await?;
        }

        say("  The new count, in the cache and at each catalog:");
        let count = self.look_up(&book).await?;
        for catalog in self.roster.in_tier(Tier::Catalog) {
            self.show_count_at(catalog, &book, count).await?;
        }
        say("To try each step yourself, see docs/design/how-it-works.md.");
        Ok(())
    }

    /// Waits until the frontend has noticed that all catalogs and order replicas are ready. Before that, they don't all get a turn.
    async fn wait_for_probes(&self) {
        let is_ready = |detail: &Value, tier: &str| {
            detail[tier].as_object().is_some_and(|states| states.values().all(|state| state == "ready"))
        };
        let began = Instant::now();
        while began.elapsed() < MAX_WAIT {
            let state = self.shop.state(self.frontend).await;
            if state.is_ok_and(|state| is_ready(&state.detail, "catalogs") && is_ready(&state.detail, "orders")) {
                return;
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    /// Returns the first book with enough copies. It asks a catalog, so that the frontend's cache stays empty.
    async fn choose_book(&self) -> Result<Item, Failure> {
        let catalog = self.roster.in_tier(Tier::Catalog).next().ok_or("the shop has no catalog")?;
        let books = self.ask_catalog(catalog, &ListClassicItems).await?;
        books.into_iter().find(|book| book.count >= PURCHASES).ok_or_else(|| "the sample books are sold out".into())
    }

    /// Returns the number of copies.
    async fn look_up(&self, book: &Item) -> Result<u64, Failure> {
        let path = format!("/lookup?id={}", book.id);
        let Response { body, replica, cache } = self.ask_frontend::<Items>(Method::GET, &path).await?;
        let count = count_of_first(&body.item)?;
        print_step(&format!("GET {path}"), &replica, &format!("{count} in stock, cache {cache}"));
        Ok(count)
    }

    async fn search(&self, topic: &str) -> Result<(), Failure> {
        // The topics of the sample books need no other escaping.
        let path = format!("/search?topic={}", topic.replace(' ', "+"));
        let Response { body, replica, cache } = self.ask_frontend::<Items>(Method::GET, &path).await?;
        print_step(&format!("GET {path}"), &replica, &format!("{} found, cache {cache}", body.item.len()));
        Ok(())
    }

    async fn buy(&self, book: &Item) -> Result<(), Failure> {
        let path = format!("/buy?id={}", book.id);
        let Response { body, replica, .. } = self.ask_frontend::<Bought>(Method::POST, &path).await?;
        let holders = match body.order.copies {
            1 => "1 replica".to_owned(),
            copies => format!("{copies} replicas"),
        };
        print_step(&format!("POST {path}"), &replica, &format!("order {}, stored at {holders}", body.order.id));
        Ok(())
    }

    /// Prints a catalog's count of the book. Sales are pushed in the background, so it first waits a moment for the expected one.
    async fn show_count_at(&self, catalog: &Member, book: &Item, expected: u64) -> Result<(), Failure> {
        let query = ReadClassicItem { id: book.id };
        let began = Instant::now();
        loop {
            let count = count_of_first(&self.ask_catalog(catalog, &query).await?)?;
            if count == expected || began.elapsed() > MAX_WAIT {
                print_step(&format!("GET {}", query.address()), catalog.name.as_str(), &format!("{count} in stock"));
                return Ok(());
            }
            tokio::time::sleep(POLL_INTERVAL).await;
        }
    }

    async fn ask_frontend<T: DeserializeOwned>(&self, method: Method, path: &str) -> Result<Response<T>, Failure> {
        let failure = |error: reqwest::Error| format!("{path} failed: {error}");
        let request = self.shop.http.request(method, format!("{}{path}", self.frontend.url()));
        let response = request.send().await.and_then(reqwest::Response::error_for_status).map_err(failure)?;
        let header = |name| response.headers().get(name).and_then(|value| value.to_str().ok()).unwrap_or("unknown");
        let replica = header("x-replica").to_owned();
        let cache = header("x-served-by").rsplit('=').next().unwrap_or_default().to_owned();
        Ok(Response { body: response.json().await.map_err(failure)?, replica, cache })
    }

    async fn ask_catalog(&self, catalog: &Member, query: &impl Call<Response = Items>) -> Result<Vec<Item>, Failure> {
        let caller = self.shop.caller(self.roster, catalog).ok_or("the shop's secrets can't be read")?;
        Ok(caller.call(catalog, query).await.map_err(|error| error.to_string())?.item)
    }
}

fn count_of_first(books: &[Item]) -> Result<u64, Failure> {
    books.first().map(|book| book.count).ok_or_else(|| "the response contains no book".into())
}

fn print_step(request: &str, replica: &str, answer: &str) {
    say(format_args!("    {request:<38} {replica:<9} {answer}"));
}

//! A shop for tests: one or more frontends, two catalogs, two order replicas and three cart replicas, on ports that the system
//! chooses.

use crate::fakes::{self, World, book};
use actix_web::rt;
use actix_web::web::{Data, ServiceConfig};
use config::{Member, ReplicaName, Secrets};
use frontend::start::{Settings, Tiers, bind};
use reqwest::{Client, Method, RequestBuilder, Response, StatusCode};
use serde_json::{Value, json};
use serve::{Limits, Readiness, Server, Stopper};
use shop::Shop;
use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::Arc;
use std::time::Duration;
use tempfile::TempDir;
use tier_clients::cache::CacheMode;
use tokio::task::JoinHandle;

/// Timeout for anything that a test waits for, even on a busy machine.
pub(crate) const WAIT_TIMEOUT: Duration = Duration::from_secs(20);

/// A running shop.
pub(crate) struct Stage {
    pub(crate) world: Data<World>,
    pub(crate) secrets: Secrets,
    replicas: BTreeMap<String, Running>,
    frontends: Vec<SocketAddr>,
    /// The services of each frontend.
    pub(crate) shops: Vec<Arc<Shop>>,
    tiers: Tiers,
    client: Client,
    _dir: TempDir,
}

struct Running {
    member: Member,
    stopper: Stopper,
    ended: JoinHandle<()>,
}

/// The status, the headers and the body of an answer.
#[derive(Debug)]
pub(crate) struct Answer {
    pub(crate) status: u16,
    pub(crate) body: String,
    headers: reqwest::header::HeaderMap,
}

impl Answer {
    pub(crate) fn header(&self, name: &str) -> &str {
        self.headers.get(name).and_then(|value| value.to_str().ok()).unwrap_or_default()
    }

    /// Returns the body as JSON.
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.body).unwrap_or_else(|error| panic!("{error}: {self:?}"))
    }

    /// Returns the session cookie as a browser sends it back.
    pub(crate) fn cookie(&self) -> String {
        self.header("set-cookie").split(';').next().unwrap_or_default().to_owned()
    }

    /// Returns all cookies that the answer sets, as a browser sends them back. Deleted cookies have an empty value.
    pub(crate) fn cookies(&self) -> impl Iterator<Item = &str> {
        let set = self.headers.get_all("set-cookie").iter().filter_map(|value| value.to_str().ok());
        set.filter_map(|value| value.split(';').next())
    }

    /// Returns the value of the hidden field `name` in the page's form.
    pub(crate) fn field(&self, name: &str) -> String {
        let start = format!("name=\"{name}\" value=\"");
        let rest = self.body.split(&start).nth(1).unwrap_or_else(|| panic!("no field {name} in {}", self.body));
        rest.split('"').next().unwrap_or_default().to_owned()
    }
}

fn member(name: &str) -> Member {
    let name: ReplicaName = name.parse().expect("a name");
    let (tier, letter) = (name.tier(), name.letter());
    Member { name, tier, letter, host: Ipv4Addr::LOCALHOST.into(), port: 0 }
}

fn start(
    mut member: Member,
    secrets: &Secrets,
    configure: impl Fn(&mut ServiceConfig) + Send + Sync + 'static,
) -> Running {
    let readiness = Readiness::new(&member.name);
    readiness.release("starting");
    let server = Server {
        certificate: None,
        member: member.clone(),
        secrets: secrets.clone(),
        readiness,
        limits: Limits { workers: 1, stop: Duration::ZERO, ..Limits::default() },
    };
    let bound = server.bind(configure).expect("a port");
    member.port = bound.address().port();
    let stopper = bound.stopper();
    let ended = rt::spawn(async move { bound.run().await.expect("it serves") });
    Running { member, stopper, ended }
}

pub(crate) fn frontend_settings(cache: CacheMode) -> Settings {
    Settings {
        cache,
        currency: Some("€".into()),
        url: None,
        certificate: None,
        is_public: false,
        renewer: None,
        public_ports: Vec::new(),
        stripe_api: payments::stripe::StripeApi::official(),
        library_api_url: None,
        square_api_url: None,
    }
}

/// Returns the books that most tests use.
pub(crate) fn books() -> Vec<domain::ItemState> {
    vec![
        book(1, "How to get a good grade in 677 in 20 minutes a day.", "distributed systems", 1000, 15),
        book(2, "RPCs for Dummies.", "distributed systems", 2000, 15),
        book(3, "Xen and the Art of Surviving Graduate School.", "graduate school", 1000, 10),
        book(4, "Cooking for the Impatient Graduate Student.", "graduate school", 800, 1),
        book(5, "Nothing left", "novels", 1250, 0),
    ]
}

impl Stage {
    /// Starts a shop with the usual books.
    pub(crate) async fn open() -> Self {
        Self::open_with(books()).await
    }

    pub(crate) async fn open_with(books: Vec<domain::ItemState>) -> Self {
        let dir = tempfile::tempdir().expect("a directory");
        let secrets = Secrets::open(dir.path()).expect("a new cluster");
        let world = Data::new(World::new(books));
        let mut replicas = BTreeMap::new();
        for name in ["catalogA", "catalogB", "orderA", "orderB", "cartA", "cartB", "cartC"] {
            replicas.insert(name.to_owned(), start(member(name), &secrets, fakes::routes(name, &world)));
        }
        let of = |prefix: &str| {
            replicas
                .values()
                .map(|running| running.member.clone())
                .filter(|member| member.name.as_str().starts_with(prefix))
                .collect()
        };
        let tiers = Tiers {
            frontends: Vec::new(),
            catalogs: of("catalog"),
            orders: of("order"),
            carts: of("cart"),
            share_database: false,
            trusted_proxies: config::TrustedProxies::default(),
            env_cfg: None,
            own_folder: None,
            paths: config::Paths::new(dir.path()),
        };
        let client = web_client::plain().redirect(reqwest::redirect::Policy::none()).build().expect("a client");
        let mut stage =
            Self { world, secrets, replicas, frontends: Vec::new(), shops: Vec::new(), tiers, client, _dir: dir };
        stage.add_frontend("frontend", CacheMode::Join).await;
        stage
    }

    /// Adds a frontend to the shop.
    pub(crate) async fn add_frontend(&mut self, name: &str, cache: CacheMode) {
        self.add_frontend_with(name, frontend_settings(cache)).await;
    }

    /// Adds a frontend with its own settings.
    pub(crate) async fn add_frontend_with(&mut self, name: &str, settings: Settings) {
        let bound = bind(member(name), self.secrets.clone(), self.tiers.clone(), settings, None).expect("a port");
        let at = self.frontends.len();
        self.frontends.push(bound.address());
        self.shops.push(bound.shop());
        rt::spawn(bound.run());
        self.eventually(async || self.get_from(at, "/readyz").await.status == 200).await;
        // Wait until both tiers have been probed, so that no test runs before that.
        self.eventually(async || !self.get_from(at, "/readyz").await.body.contains("unknown")).await;
    }

    /// Waits until the condition holds.
    pub(crate) async fn eventually(&self, condition: impl AsyncFn() -> bool) {
        let asking = async {
            while !condition().await {
                tokio::time::sleep(Duration::from_millis(10)).await;
            }
        };
        tokio::time::timeout(WAIT_TIMEOUT, asking).await.expect("the condition holds in time");
    }

    /// Stops a replica. Its port refuses connections from then on.
    pub(crate) async fn stop(&mut self, name: &str) {
        let running = self.replicas.get_mut(name).expect("it runs");
        running.stopper.stop();
        (&mut running.ended).await.expect("no panic");
    }

    /// Starts a stopped replica again, at the same address.
    pub(crate) fn restart(&mut self, name: &str) {
        let member = self.replicas[name].member.clone();
        self.replicas.insert(name.into(), start(member, &self.secrets, fakes::routes(name, &self.world)));
    }

    /// Waits until the frontend reports this state of a replica: `ready`, `down`.
    pub(crate) async fn until(&self, name: &str, state: &str) {
        let expected = format!("\"{name}\":\"{state}\"");
        self.eventually(async || self.get("/readyz").await.body.contains(&expected)).await;
    }

    /// Returns the address of the first frontend, as in a browser's `Host` header.
    pub(crate) fn host(&self) -> String {
        self.host_of(0)
    }

    /// Like [`host`](Self::host), for this frontend.
    pub(crate) fn host_of(&self, frontend: usize) -> String {
        self.frontends[frontend].to_string()
    }

    /// Creates a request to a frontend, for [`Self::send`].
    pub(crate) fn request_to(&self, frontend: usize, method: Method, path: &str) -> RequestBuilder {
        self.client.request(method, format!("http://{}{path}", self.frontends[frontend]))
    }

    pub(crate) fn request(&self, method: Method, path: &str) -> RequestBuilder {
        self.request_to(0, method, path)
    }

    pub(crate) async fn send(request: RequestBuilder) -> Answer {
        let response: Response = request.send().await.expect("an answer");
        let status: StatusCode = response.status();
        let headers = response.headers().clone();
        Answer { status: status.as_u16(), headers, body: response.text().await.expect("a text") }
    }

    pub(crate) async fn get(&self, path: &str) -> Answer {
        self.get_from(0, path).await
    }

    pub(crate) async fn get_from(&self, frontend: usize, path: &str) -> Answer {
        Self::send(self.request_to(frontend, Method::GET, path)).await
    }

    /// Buys one unit with this key through the classic API.
    pub(crate) async fn buy(&self, item: u32, key: &str) -> Answer {
        Self::send(self.request(Method::POST, &format!("/buy?id={item}")).header("Idempotency-Key", key)).await
    }

    /// Orders these lines (item and quantity) with this key through the API v1.
    pub(crate) async fn order(&self, lines: &[(u32, u32)], key: &str) -> Answer {
        let lines: Vec<_> = lines.iter().map(|(item, units)| json!({"item": item, "quantity": units})).collect();
        let request = self.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", key);
        Self::send(request.json(&json!({"lines": lines}))).await
    }

    /// Pushes states to the frontend, as catalogs do.
    pub(crate) async fn push(&self, states: &[domain::ItemState]) -> Answer {
        let request = self
            .request(Method::POST, "/internal/items")
            .header("bookend-cluster", self.secrets.cluster.to_string())
            .bearer_auth(self.secrets.token.expose())
            .json(states);
        Self::send(request).await
    }
}

/// Changes the price of book 1 at the catalogs and in the frontend, with a newer stamp than all earlier prices.
pub(crate) async fn set_price(stage: &Stage, cents: u64) {
    let dearer = {
        let mut books = stage.world.books.lock();
        let book = books.get_mut(&domain::ItemId(1)).expect("a book");
        (book.cost.value, book.cost.stamp.0) = (domain::Money::from_cents(cents).expect("a price"), cents);
        book.clone()
    };
    assert_eq!(stage.push(&[dearer]).await.status / 100, 2);
}

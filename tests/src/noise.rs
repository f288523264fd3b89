//! Random invalid requests, generated from a seed.
//!
//! Each request records whether it is valid HTTP and whether it still matches its endpoint: the required answer depends on
//! both.

use crate::endpoints::{Bodies, Endpoint, Guard, Style};
use crate::raw;
use journal::{ActorId, Body, Head, Run};
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};

/// The secrets of a cluster.
#[derive(Clone, Debug)]
pub struct Credentials {
    pub cluster: String,
    pub token: String,
}

/// A generated request.
#[derive(Clone, Debug)]
pub struct Noise {
    pub bytes: Vec<u8>,
    pub method: String,
    /// Whether it is valid HTTP. If not, the answer does not need the endpoint's error format.
    pub is_http: bool,
    /// Whether its target still matches the endpoint.
    pub is_routed: bool,
    /// Whether it asks for an HTML page.
    pub wants_page: bool,
}

/// A generator of requests.
#[derive(Debug)]
pub struct Source {
    rng: SmallRng,
    /// The secrets to send; without them, the generator sends invalid ones or none.
    credentials: Option<Credentials>,
    bodies: Bodies,
}

const METHODS: [&str; 12] =
    ["GET", "HEAD", "POST", "PUT", "DELETE", "PATCH", "OPTIONS", "TRACE", "PROPFIND", "BREW", "get", "X"];
const PLACES: [&str; 26] = [
    "0",
    "7",
    "4294967000",
    "4294967295",
    "4294967296",
    "18446744073709551615",
    "18446744073709551616",
    "-1",
    "1.5",
    "abc",
    "%00",
    "%ff",
    "..%2f..%2fetc%2fpasswd",
    "%E6%9C%AC",
    "a%20b",
    "'%22%3Cscript%3E",
    "%25%25",
    "null",
    "+1",
    "00000000-0000-4000-8000-000000000001",
    "00000000000000000000000000000001",
    "shop.css",
    "7.svg",
    "x.js",
    "%0d%0aX:%20y",
    "9223372036854775808",
];
const NAMES: [&str; 14] = [
    "id", "topic", "q", "limit", "cursor", "quantity", "after", "actor", "force", "item", "token", "key", "id[]", "%00",
];
const MEDIA: [&str; 9] = [
    "application/json",
    "application/x-www-form-urlencoded",
    "text/plain",
    "multipart/form-data; boundary=x",
    "application/json; charset=utf-16",
    "application/problem+json",
    "",
    "*/*",
    "application/octet-stream",
];
const ODD_HEADERS: [(&str, &str); 16] = [
    ("Cookie", "bookend=AAAA"),
    ("Cookie", "bookend=%00; bookend=;;=;"),
    ("X-Request-Id", "a b\"c"),
    ("X-Forwarded-Proto", "https"),
    ("Origin", "http://evil.example"),
    ("Sec-Fetch-Site", "cross-site"),
    ("Sec-Purpose", "prefetch"),
    ("Range", "bytes=0-1"),
    ("If-None-Match", "*"),
    ("Idempotency-Key", ""),
    ("Idempotency-Key", "two words"),
    ("Accept", "text/html"),
    // This excludes compression: the tests read the body as text.
    ("Accept-Encoding", "zstd, br;q=0, gzip;q=0.0"),
    ("Bookend-Replica", "a\tb"),
    ("Expect", "100-continue"),
    ("Upgrade", "websocket"),
];

impl Source {
    /// Returns a generator of requests, from a stranger or with the cluster's secrets.
    pub fn new(seed: u64, credentials: Option<Credentials>, bodies: Bodies) -> Self {
        Self { rng: SmallRng::seed_from_u64(seed), credentials, bodies }
    }

    fn one<T: Copy>(&mut self, of: &[T]) -> T {
        of[self.rng.random_range(0..of.len())]
    }

    fn often(&mut self, percent: u32) -> bool {
        self.rng.random_ratio(percent, 100)
    }

    fn bytes(&mut self, most: usize) -> Vec<u8> {
        let length = self.rng.random_range(0..=most);
        (0..length).map(|_| self.rng.random()).collect()
    }

    /// Returns a request based on `endpoint`.
    pub fn request(&mut self, endpoint: &Endpoint) -> Noise {
        let methods: Vec<&str> = endpoint.methods.iter().map(String::as_str).collect();
        let method = if self.often(75) { self.one(&methods) } else { self.one(&METHODS) };
        let (target, is_routed, mut is_http) = self.target(endpoint);
        let mut headers: Vec<(String, Vec<u8>)> = self.credentials_headers(endpoint.guard);
        let body = self.body(endpoint);
        if !body.is_empty() && self.often(90) {
            let media =
                if self.often(70) { MEDIA[usize::from(endpoint.style == Style::Page)] } else { self.one(&MEDIA) };
            headers.push(("Content-Type".into(), media.into()));
        }
        while self.often(25) {
            let (name, value) = self.one(&ODD_HEADERS);
            headers.push((name.into(), value.into()));
        }
        if self.often(2) {
            // This is neither a valid header name nor a valid value.
            is_http = false;
            headers.push(("Bad Name".into(), b"\x00\x01".to_vec()));
        }
        let wants_page = headers.iter().any(|(name, value)| name == "Accept" && value == b"text/html");
        let borrowed: Vec<(&str, &[u8])> =
            headers.iter().map(|(name, value)| (name.as_str(), value.as_slice())).collect();
        let mut bytes = raw::request(method, &target, &borrowed, &body);
        if self.often(2) {
            is_http = false;
            let at = self.rng.random_range(0..bytes.len().min(40));
            bytes[at] ^= self.rng.random_range(1..=255);
        }
        Noise { bytes, method: method.into(), is_http, is_routed, wants_page }
    }

    /// Returns the target, whether it still matches the endpoint, and whether it is valid HTTP.
    fn target(&mut self, endpoint: &Endpoint) -> (Vec<u8>, bool, bool) {
        let place = self.one(&PLACES);
        let mut path = endpoint.filled(place).into_bytes();
        let (mut is_routed, mut is_http) = (true, true);
        if self.often(10) {
            is_routed = false;
            match self.rng.random_range(0..5) {
                0 => path.extend(b"/"),
                1 => path = [b"//", path.as_slice()].concat(),
                2 => path.extend(b"/../healthz"),
                3 => path = path.to_ascii_uppercase(),
                _ => {
                    is_http = false;
                    path.extend(self.bytes(6));
                }
            }
        }
        if self.often(60) {
            path.push(b'?');
            path.extend(self.query());
        }
        (path, is_routed, is_http)
    }

    fn query(&mut self) -> Vec<u8> {
        if self.often(5) {
            return "%&=;?".repeat(self.rng.random_range(1..40)).into_bytes();
        }
        if self.often(3) {
            return [b"q=".as_slice(), &b"x".repeat(self.rng.random_range(400..20_000))].concat();
        }
        let pairs = self.rng.random_range(0..4);
        let pairs: Vec<String> = (0..pairs).map(|_| format!("{}={}", self.one(&NAMES), self.one(&PLACES))).collect();
        pairs.join("&").into_bytes()
    }

    /// Returns the headers for authentication, sometimes invalid.
    fn credentials_headers(&mut self, guard: Guard) -> Vec<(String, Vec<u8>)> {
        let bearer = |token: &str| ("Authorization".to_owned(), format!("Bearer {token}").into_bytes());
        let cluster = |id: &str| ("Bookend-Cluster".to_owned(), id.as_bytes().to_vec());
        match self.credentials.clone() {
            // Most requests have valid credentials.
            Some(credentials) if self.often(95) => match guard {
                Guard::Open => Vec::new(),
                Guard::Operator => vec![bearer(&credentials.token)],
                Guard::Insider => vec![bearer(&credentials.token), cluster(&credentials.cluster)],
            },
            Some(credentials) => vec![bearer(&credentials.token[1..]), cluster(&credentials.cluster)],
            None if self.often(30) => vec![bearer(&"0".repeat(64)), cluster(&"0".repeat(32))],
            None if self.often(30) => vec![bearer("")],
            None => Vec::new(),
        }
    }

    fn body(&mut self, endpoint: &Endpoint) -> Vec<u8> {
        let valid = self.bodies.get(endpoint);
        match self.rng.random_range(0..20) {
            0..=2 => Vec::new(),
            3 => self.bytes(200),
            4 => vec![b'['; self.rng.random_range(1..30_000)],
            5 => "{\"a\":".repeat(self.rng.random_range(1..5_000)).into_bytes(),
            6 => format!("{{\"id\":{}}}", "9".repeat(self.rng.random_range(1..5_000))).into_bytes(),
            7 => b"{\"id\":\"\xff\xfe\"}".to_vec(),
            // This is larger than any limit for requests without the token.
            8 if self.often(10) => vec![b' '; self.rng.random_range(20_000..400_000)],
            9 => {
                format!("{}={}&{}={}", self.one(&NAMES), self.one(&PLACES), self.one(&NAMES), self.one(&PLACES)).into()
            }
            10..=14 if valid.contains("runs") => self.push(endpoint),
            _ => self.change_body(&valid),
        }
    }

    /// Returns a valid run of journal entries of an unknown actor, with extreme numbers.
    fn push(&mut self, endpoint: &Endpoint) -> Vec<u8> {
        let actor = ActorId::from_bits(self.rng.random());
        let count = self.rng.random_range(1..6);
        let bodies = (0..count).map(|_| {
            let op = if endpoint.path == "/update" { self.placement(actor) } else { self.operation() };
            Body::write(&op).expect("JSON")
        });
        let run = Run::following(actor, Head::genesis(actor), bodies.collect());
        json!({"runs": [run]}).to_string().into_bytes()
    }

    fn number(&mut self) -> Value {
        const MAX: u64 = domain::range::MAX;
        let odd =
            [json!(MAX), json!(MAX + 1), json!(i64::MAX), json!(u64::MAX), json!(-1), json!(domain::range::LAST_MS)];
        match self.rng.random_range(0..10) {
            at @ 0..=5 => odd[at].clone(),
            _ => json!(self.rng.random_range(0..200)),
        }
    }

    /// Returns an operation of a catalog's journal, about books that do not exist.
    fn operation(&mut self) -> Value {
        let item = self.rng.random_range(4_294_967_000_u32..=u32::MAX);
        let number = self.number();
        match self.rng.random_range(0..7) {
            0 => json!({"op": "mint", "item": item, "n": number, "ref": format!("fuzz-{number}")}),
            1 => json!({"op": "burn", "item": item, "n": number, "ref": ""}),
            2 => json!({"op": "give", "item": item, "to": "00000000000000000000000000000001", "cum": number}),
            3 => {
                json!({"op": "set", "item": item, "hlc": number, "fields": {"title": "\u{202e}<b>", "cost": self.number()}})
            }
            4 => json!({"op": "void", "order": uuid::Uuid::from_u128(self.rng.random())}),
            5 => json!({"op": "open", "replica": "catalogZ"}),
            _ => {
                let mut sale = self.sale();
                sale["op"] = json!("sell");
                sale
            }
        }
    }

    /// Returns an operation of an order replica's journal.
    fn placement(&mut self, actor: ActorId) -> Value {
        let seq = self.number();
        json!({"op": "place", "sale": self.sale(), "at": {"actor": actor, "seq": seq}, "told": self.often(50)})
    }

    fn sale(&mut self) -> Value {
        let item = self.rng.random_range(4_294_967_000_u32..=u32::MAX);
        let line = json!({"item": item, "quantity": self.rng.random_range(0..102), "cost": 12.5});
        let order = uuid::Uuid::from_u128(self.rng.random());
        // Two sales with one number are a fault that `check` rightly reports, so ordinary numbers come from a wide range.
        let number = match self.number() {
            ordinary if ordinary.as_u64().is_some_and(|number| number < 200) => json!(self.rng.random::<u32>()),
            extreme => extreme,
        };
        json!({"order": order, "number": number, "buyer": "", "lines": [line], "at_ms": self.number()})
    }

    /// Returns the body `right` with few or no changes.
    fn change_body(&mut self, right: &str) -> Vec<u8> {
        let Ok(mut value) = serde_json::from_str::<Value>(right) else { return right.into() };
        for _ in 0..self.rng.random_range(0..3) {
            let mut places = Vec::new();
            pointers(&value, String::new(), &mut places);
            let place = places[self.rng.random_range(0..places.len())].clone();
            let new = self.value();
            if let Some(old) = value.pointer_mut(&place) {
                *old = new;
            }
        }
        if let (true, Some(object)) = (self.often(10), value.as_object_mut()) {
            object.insert("colour".into(), json!("red"));
        }
        let mut text = value.to_string().into_bytes();
        if self.often(5) {
            text.truncate(self.rng.random_range(0..=text.len()));
        }
        text
    }

    fn value(&mut self) -> Value {
        match self.rng.random_range(0..12) {
            0 => json!(self.rng.random::<u64>()),
            1 => json!(self.rng.random::<i64>()),
            2 => json!(u64::MAX),
            3 => json!(i64::MIN),
            4 => json!(1.5),
            5 => json!(null),
            6 => json!([]),
            7 => json!({}),
            8 => json!("x".repeat(self.rng.random_range(0..400))),
            9 => json!("\u{0}\u{1f4da}\u{202e}"),
            10 => json!(true),
            _ => json!(self.rng.random_range(0..3)),
        }
    }
}

/// Collects the JSON pointers (RFC 6901) of all parts of a value, including the value itself.
fn pointers(value: &Value, here: String, found: &mut Vec<String>) {
    match value {
        Value::Object(fields) => fields.iter().for_each(|(name, one)| pointers(one, format!("{here}/{name}"), found)),
        Value::Array(list) => (0..).zip(list).for_each(|(at, one)| pointers(one, format!("{here}/{at}"), found)),
        _ => (),
    }
    found.push(here);
}

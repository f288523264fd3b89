//! All HTTP operations of all tiers, as listed by `bookend routes`, for tests that call every address.

use crate::{Cluster, bookend};
use config::Tier;
use serde_json::Value;
use std::sync::LazyLock;

/// The callers that an operation allows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Guard {
    Open,
    /// Callers with the cluster's token.
    Operator,
    /// Replicas of the cluster: callers with its token and its id.
    Insider,
}

/// The form of error responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Style {
    /// The envelope of the classic API.
    Classic,
    /// Problems of RFC 9457.
    Problem,
    Page,
}

/// One operation of one tier.
#[derive(Clone, Debug)]
pub struct Endpoint {
    pub tier: Tier,
    /// The address. A part in braces is a parameter.
    pub path: String,
    pub methods: Vec<String>,
    /// The callers that it allows.
    pub guard: Guard,
    /// The form of its error responses.
    pub style: Style,
}

/// Returns all operations.
pub fn endpoints() -> &'static [Endpoint] {
    static ALL: LazyLock<Vec<Endpoint>> = LazyLock::new(|| {
        let listed = bookend().command().arg("routes").output().expect("the program can be run");
        let listed: Value = serde_json::from_slice(&listed.stdout).expect("it prints JSON");
        let of = |tier: Tier| {
            let operations = listed[tier.as_str()].as_array().expect("a list for each tier").iter();
            operations.map(move |operation| Endpoint::from_listing(tier, operation)).collect::<Vec<_>>()
        };
        Tier::START_ORDER.into_iter().flat_map(of).collect()
    });
    &ALL
}

impl Endpoint {
    fn from_listing(tier: Tier, listed: &Value) -> Self {
        let text = |value: &Value| value.as_str().expect("a text").to_owned();
        Self {
            tier,
            path: text(&listed["path"]),
            methods: listed["methods"].as_array().expect("a list").iter().map(text).collect(),
            guard: match text(&listed["access"]).as_str() {
                // Tests call from the machine of the shop.
                "open" | "own-machine" => Guard::Open,
                "operator" => Guard::Operator,
                _ => Guard::Insider,
            },
            style: match text(&listed["errors"]).as_str() {
                "classic" => Style::Classic,
                "page" => Style::Page,
                _ => Style::Problem,
            },
        }
    }

    /// Returns its name in `request_bodies.txt`, such as `catalog PUT /item/{id}`.
    fn name(&self) -> String {
        format!("{} {} {}", self.tier.as_str(), self.methods[0], self.path)
    }

    /// Returns the address with `with` in place of each parameter.
    pub fn filled(&self, with: &str) -> String {
        let mut address = self.path.clone();
        while let (Some(from), Some(to)) = (address.find('{'), address.find('}')) {
            address.replace_range(from..=to, with);
        }
        address
    }

    /// Whether its response is an endless stream.
    pub fn is_stream(&self) -> bool {
        self.path.ends_with("/events")
    }

    /// Whether a call may change data.
    pub fn writes(&self) -> bool {
        self.methods.iter().any(|method| !matches!(method.as_str(), "GET" | "HEAD"))
    }
}

/// A valid request body for each operation that takes one.
#[derive(Clone, Debug)]
pub struct Bodies {
    openapi: Value,
}

impl Bodies {
    /// Takes the examples of the shop's OpenAPI document, and those in `request_bodies.txt` for all other operations.
    ///
    /// # Panics
    /// If that file names an operation that does not exist.
    pub async fn from_shop(shop: &Cluster) -> Self {
        for (operation, _) in listed_bodies() {
            assert!(endpoints().iter().any(|endpoint| endpoint.name() == operation), "no route is {operation}");
        }
        Self { openapi: shop.get("frontend", "/api/openapi.json").await.has_status(200).json() }
    }

    /// Returns the body for an operation; empty if it takes none.
    pub fn get(&self, endpoint: &Endpoint) -> String {
        let described = &self.openapi["paths"][&endpoint.path][endpoint.methods[0].to_lowercase()];
        let example = &described["requestBody"]["content"]["application/json"]["example"];
        if endpoint.tier == Tier::Frontend && !example.is_null() {
            return example.to_string();
        }
        match listed_bodies().find(|(operation, _)| *operation == endpoint.name()) {
            Some((_, body)) => body.into(),
            // The other forms check their token before they look at any other field.
            None if endpoint.style == Style::Page && endpoint.writes() => "token=x".into(),
            None => String::new(),
        }
    }
}

fn listed_bodies() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("request_bodies.txt").lines().filter_map(|line| line.split_once(": "))
}

const ACTOR: &str = "00000000000000000000000000000001";
const UUID: &str = "00000000-0000-4000-8000-000000000001";

/// Returns the address of an endpoint with a valid id in place of each parameter.
pub fn example_path(endpoint: &Endpoint) -> String {
    let address = &endpoint.path;
    let with = if address.contains("{actor}") {
        ACTOR
    } else if address.contains("/orders/{id}") || address.contains("/lists/{id}") {
        UUID
    } else if address.contains("{bucket}") {
        "7"
    } else if address.contains("{kind}") {
        "fuzz"
    } else if address.contains("/replicas/{name}") {
        "catalogA"
    } else {
        "4294967000"
    };
    endpoint.filled(with)
}

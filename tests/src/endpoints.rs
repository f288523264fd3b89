//! All HTTP operations of all tiers, as listed by `bookend routes`, for tests that call every address.

use crate::bookend;
use cluster::Tier;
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
    /// A valid request body, about books that do not exist. Empty if the operation takes none.
    pub body: String,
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
            body: text(&listed["example"]),
        }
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

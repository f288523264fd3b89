//! Looks an ISBN up in public library catalogues, to fill the form of a new book. Prices age and the rights of covers are
//! unclear, so neither is taken.

mod dnb;
mod open_library;
mod record;
mod service;

pub use record::{Library, Record};

use domain::Isbn;
use moka::sync::Cache;
use service::Service;
use std::time::Duration;
use url::{Host, Url};

/// Open Library asks its users to cache.
const CACHED_RECORDS: u64 = 1000;
const CACHE_TIME: Duration = Duration::from_hours(24);

/// The address of a program on this machine that plays both libraries.
#[derive(Clone, Debug)]
pub struct SimulationUrl(Url);

impl SimulationUrl {
    pub fn origin(&self) -> String {
        self.0.origin().ascii_serialization()
    }
}

impl std::str::FromStr for SimulationUrl {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let is_local = |url: &Url| {
            url.scheme() == "http" && matches!(url.host(), Some(Host::Ipv4(address)) if address.is_loopback())
        };
        Url::parse(text)
            .ok()
            .filter(is_local)
            .map(Self)
            .ok_or("write an address on this machine, such as http://127.0.0.1:12112")
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Lookup {
    Found(Library, Box<Record>),
    Unknown,
    /// A library has failed, and the other does not know the ISBN.
    Unavailable,
}

pub struct Libraries {
    dnb: Service,
    open_library: Service,
    cache: Cache<Isbn, Lookup>,
}

impl Libraries {
    /// Does not connect.
    pub fn new(simulation: Option<&SimulationUrl>) -> Self {
        let service = |official: &str| Service::new(simulation.map_or(official.into(), SimulationUrl::origin));
        Self {
            dnb: service("https://services.dnb.de"),
            open_library: service("https://openlibrary.org"),
            cache: Cache::builder().max_capacity(CACHED_RECORDS).time_to_live(CACHE_TIME).build(),
        }
    }

    /// Asks the likelier library, and then the other. `contact` tells them who asks.
    pub async fn look_up(&self, isbn: Isbn, contact: &str) -> Lookup {
        if let Some(cached) = self.cache.get(&isbn) {
            return cached;
        }
        let is_german = isbn.number().to_string().starts_with("9783");
        let mut outcome = Lookup::Unknown;
        for library in
            if is_german { [Library::Dnb, Library::OpenLibrary] } else { [Library::OpenLibrary, Library::Dnb] }
        {
            let record = match library {
                Library::Dnb => dnb::look_up(&self.dnb, isbn, contact).await,
                Library::OpenLibrary => open_library::look_up(&self.open_library, isbn, contact).await,
            };
            match record {
                Ok(Some(record)) => {
                    outcome = Lookup::Found(library, record.into());
                    self.cache.insert(isbn, outcome.clone());
                    break;
                }
                Ok(None) => (),
                Err(error) => {
                    tracing::warn!(?library, %error, "can't look up an ISBN");
                    outcome = Lookup::Unavailable;
                }
            }
        }
        outcome
    }
}

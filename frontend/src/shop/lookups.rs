//! Finds orders by their number and the e-mail address that the customer left with them.
//!
//! The address is not stored. Each of these orders has an object in the cart tier, named by a hash of the order's number.
//! The object stores the order's id under a hash of number and address. Both hashes use a key of the cluster. So a customer
//! who knows both finds the order, and an object does not reveal the address.

use crate::session::rate_limiter::{Address, GuessLimiter, RateLimited};
use crate::shop::accounts::comparison_form;
use crate::tiers::objects::{Author, Objects, ObjectsError, counters, empty_map};
use crdt::{Line, Object};
use domain::account::Email;
use domain::order::Order;
use domain::{OrderId, OrderNumber, Problem};
use serve::clock;
use std::time::Duration;
use wire::cart::Key;

/// Rate limit of lookups from one network address: burst, and interval of one more lookup. Order numbers are easy to guess.
const LOOKUPS_PER_ADDRESS: (u32, Duration) = (30, Duration::from_secs(10));
/// Rate limit of lookups with one e-mail address from one network address.
const LOOKUPS_PER_EMAIL_AND_ADDRESS: (u32, Duration) = (10, Duration::from_mins(1));
/// Rate limit of lookups with one e-mail address from all network addresses.
const LOOKUPS_PER_EMAIL: (u32, Duration) = (100, Duration::from_secs(10));
/// The field with the order's id.
const ORDER: &str = "order";

/// Why a lookup failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LookupError {
    /// Too many attempts.
    #[error(transparent)]
    RateLimited(#[from] RateLimited),
    /// The cart tier does not answer, or no quorum of it, so the order may exist.
    #[error(transparent)]
    Objects(#[from] ObjectsError),
}

impl From<LookupError> for Problem {
    fn from(why: LookupError) -> Self {
        match why {
            LookupError::RateLimited(why) => why.into(),
            LookupError::Objects(ObjectsError::None) => ObjectsError::None.into(),
            LookupError::Objects(_) => Self::definite(
                503,
                "order-out-of-reach",
                "Orders can't be looked up at the moment. Try again in a moment.",
            ),
        }
    }
}

/// Finds orders by number and e-mail address.
pub struct Lookups {
    objects: Objects,
    names: [u8; 32],
    guesses: GuessLimiter,
}

impl Lookups {
    /// Creates the lookups of the cluster with this token, stored in `objects`.
    pub fn new(objects: Objects, token: &str) -> Self {
        Self {
            objects,
            names: blake3::derive_key("bookend frontend order lookup v1", token.as_bytes()),
            guesses: GuessLimiter::new(LOOKUPS_PER_ADDRESS, LOOKUPS_PER_EMAIL_AND_ADDRESS, LOOKUPS_PER_EMAIL),
        }
    }

    /// Makes an order findable by this e-mail address, in place of an earlier one: a checkout that is sent again with
    /// another address creates no second entry. Returns whether the order can certainly be found. The order is valid without
    /// it, so there is only one try.
    pub async fn keep(&self, order: &Order, email: &Email) -> bool {
        let edit = |object: &mut Object, Author { actor, stamp }: Author| {
            let line = Line { fields: [(ORDER.to_owned(), order.id.to_string())].into(), ..Line::of(1) };
            let lines = self.names(order.number, email).map(|name| (name, line.clone())).into();
            let before = object.context();
            let put = counters(object)?.put(actor, &before, &lines, stamp);
            put.map(drop).map_err(|_| ObjectsError::Unreachable)
        };
        let kept = self.objects.change(&self.key(order.number), empty_map, edit).await;
        kept.is_ok_and(|kept| kept.quorum)
    }

    /// Returns the order with this number and e-mail address.
    ///
    /// # Errors
    /// [`LookupError`].
    pub async fn find(
        &self,
        number: OrderNumber,
        email: &Email,
        from: Address,
    ) -> Result<Option<OrderId>, LookupError> {
        self.guesses.take(&comparison_form(email), from, clock::now_ms())?;
        let seen = self.objects.see(&self.key(number)).await?;
        let found = match &seen.object {
            Some(Object::Counters(map)) => {
                self.names(number, email).iter().find_map(|name| map.field(name, ORDER)?.parse().ok())
            }
            _ => None,
        };
        if found.is_none() && !seen.quorum {
            return Err(ObjectsError::Unreachable.into());
        }
        Ok(found)
    }

    /// Makes an order unfindable by any e-mail address.
    pub(crate) async fn forget(&self, order: &Order) -> Result<(), ObjectsError> {
        for number in order.also.iter().chain([&order.number]).filter(|_| !self.objects.is_none()) {
            self.objects.clear(&self.key(*number)).await?;
        }
        Ok(())
    }

    fn key(&self, number: OrderNumber) -> Key {
        // A kind and 64 hexadecimal digits always form a valid key.
        Key::of("lookup", self.hash(&number.to_string()))
            .unwrap_or_else(|_| unreachable!("a hash is short and visible"))
    }

    /// Returns the names of an order's line: for the address in its comparison form, and for the form that the first release
    /// writes and reads. They are the same for most addresses.
    fn names(&self, number: OrderNumber, email: &Email) -> [String; 2] {
        let as_before = email.as_str().to_lowercase();
        [comparison_form(email), as_before].map(|address| self.hash(&format!("{number}/{address}")))
    }

    fn hash(&self, text: &str) -> String {
        blake3::keyed_hash(&self.names, text.as_bytes()).to_string()
    }
}

//! Finds orders by their number and the e-mail address that the customer left with them.
//!
//! An order with a customer has the address in its encrypted data. The checkout page also accepts an address without a customer,
//! and a corrected one. It is not stored: each order of that page has a table in the cart tier, named by a hash of the order's
//! number. The table stores the order's id under a hash of number and address. Both hashes use a key of the cluster, so a table
//! does not reveal the address.

use crate::people::accounts::comparison_form;
use domain::account::Email;
use domain::customer::Customer;
use domain::fold::folded;
use domain::order::Order;
use domain::{OrderId, OrderNumber};
use records::{Kind, Store, StoreError, Table};
use session::rate_limiter::GuessLimiter;
use std::time::Duration;

/// Rate limit of lookups from one network address: burst, and interval of one more lookup. Order numbers are easy to guess.
const LOOKUPS_PER_ADDRESS: (u32, Duration) = (30, Duration::from_secs(10));
/// Rate limit of lookups with one e-mail address from one network address.
const LOOKUPS_PER_EMAIL_AND_ADDRESS: (u32, Duration) = (10, Duration::from_mins(1));
/// Rate limit of lookups with one e-mail address from all network addresses.
const LOOKUPS_PER_EMAIL: (u32, Duration) = (100, Duration::from_secs(10));
const ORDER: Kind<OrderId> = Kind::text("", "order");

/// An order whose number and e-mail address a visitor knows. That does not make the visitor its customer.
pub(crate) struct FoundOrder {
    pub(crate) order: Order,
    /// The address for a mail about it. It is never the visitor's spelling, which may be another mailbox.
    pub(crate) mailbox: String,
    pub(super) customer: Option<Customer>,
}

impl FoundOrder {
    /// Whether this is the customer's name. An anonymous order has none to compare, and its page shows no personal data.
    pub(crate) fn has_name(&self, name: &str) -> bool {
        self.order.terms.is_none() || self.customer.as_ref().is_some_and(|own| is_same_name(own.name.as_str(), name))
    }
}

/// Compares names without regard to case, accents, punctuation and the sequence of words.
fn is_same_name(one: &str, other: &str) -> bool {
    let words = |name: &str| {
        let letters = folded(name);
        let words = letters.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
        let mut words: Vec<String> = words.map(str::to_owned).collect();
        words.sort_unstable();
        words
    };
    one == other.trim() || (!words(one).is_empty() && words(one) == words(other))
}

/// Finds orders by number and e-mail address.
pub(crate) struct Lookups {
    store: Store,
    names: [u8; 32],
    pub(super) guesses: GuessLimiter,
}

impl Lookups {
    /// Creates the lookups of the cluster with this token.
    pub(crate) fn new(store: &Store, token: &str) -> Self {
        Self {
            store: store.clone(),
            names: blake3::derive_key("bookend frontend order lookup v1", token.as_bytes()),
            guesses: GuessLimiter::new(LOOKUPS_PER_ADDRESS, LOOKUPS_PER_EMAIL_AND_ADDRESS, LOOKUPS_PER_EMAIL),
        }
    }

    /// Makes an order findable by this e-mail address, in place of an earlier one: a checkout that is sent again with
    /// another address creates no second entry. Returns whether the order can certainly be found. The order is valid without
    /// it, so there is only one try.
    pub(crate) async fn keep(&self, order: &Order, email: &Email) -> bool {
        let record = [(self.name(order.number, &comparison_form(email)), order.id)].into();
        self.table(order.number).change(|edit| edit.put_all(&ORDER, &record)).await.is_ok()
    }

    /// Whether [`keep`](Self::keep) has stored this address for the order; `None` without a quorum.
    pub(super) async fn is_kept(&self, order: &Order, number: OrderNumber, email: &Email) -> Option<bool> {
        if self.store.is_none() {
            return Some(false);
        }
        let table = self.table(number).certain().await.ok()?;
        let addresses = [comparison_form(email), crate::old_formats::lookup_address(email)];
        let id = addresses.iter().find_map(|address| table.get(&ORDER, &self.name(number, address)));
        Some(id == Some(order.id))
    }

    /// Makes an order unfindable by any e-mail address.
    pub(crate) async fn forget(&self, order: &Order) -> Result<(), StoreError> {
        for number in order.also.iter().chain([&order.number]).filter(|_| !self.store.is_none()) {
            self.table(*number).clear().await?;
        }
        Ok(())
    }

    fn table(&self, number: OrderNumber) -> Table {
        self.store.table("lookup", self.hash(&number.to_string())).with_quorum()
    }

    fn name(&self, number: OrderNumber, address: &str) -> String {
        self.hash(&format!("{number}/{address}"))
    }

    fn hash(&self, text: &str) -> String {
        blake3::keyed_hash(&self.names, text.as_bytes()).to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_matches_in_any_spelling_but_not_in_part() {
        for same in ["José Núñez", " jose  NUNEZ ", "Núñez, José"] {
            assert!(is_same_name("José Núñez", same), "{same}");
        }
        for other in ["", "José", "José Núñez Díaz"] {
            assert!(!is_same_name("José Núñez", other), "{other}");
        }
        assert!(is_same_name("Clara Weiß", "clara weiss") && is_same_name("?", "?") && !is_same_name("?", ""));
    }
}

//! Tidies the data of customers, and stores it encrypted, so that databases, backups and logs contain no name or address.

pub mod email;
mod index;
pub mod request;

use domain::customer::{Customer, CustomerId, PersonalText, SealedCustomer};
use order_rules::CustomerKey;
use order_rules::search::SearchKey;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::sync::Arc;
use tier_clients::orders::{OrderLookupError, Orders};
use uuid::Uuid;

/// Returns a text with a space in place of each run of line breaks.
pub fn one_line(text: &str) -> String {
    let lines = text.split(['\n', '\u{2028}', '\u{2029}']).map(str::trim).filter(|line| !line.is_empty());
    lines.collect::<Vec<_>>().join(" ")
}

/// Joins the lines of every field that has room for one only. The street, the note and the gift message keep theirs.
fn with_single_lines(mut customer: Customer) -> Customer {
    join_lines(&mut customer.name);
    customer.phone.iter_mut().for_each(join_lines);
    customer.company.iter_mut().for_each(join_lines);
    customer.vat_number.iter_mut().for_each(join_lines);
    customer.purchase_order.iter_mut().for_each(join_lines);
    customer.delivery_name.iter_mut().for_each(join_lines);
    customer.billing_name.iter_mut().for_each(join_lines);
    for address in customer.address.iter_mut().chain(&mut customer.billing_address) {
        address.line2.iter_mut().for_each(join_lines);
        address.postal_code.iter_mut().for_each(join_lines);
        join_lines(&mut address.city);
        address.region.iter_mut().for_each(join_lines);
    }
    customer
}

fn join_lines<const MAX: usize>(text: &mut PersonalText<MAX>) {
    if let Ok(line) = one_line(text.as_str()).parse() {
        *text = line;
    }
}

/// The personal data of customers, at the order replicas.
pub(crate) struct Customers {
    orders: Arc<Orders>,
    cipher: CustomerCipher,
    pub(crate) search_key: SearchKey,
}

impl Customers {
    /// Creates the store of the shop with this secret.
    pub(crate) fn new(orders: Arc<Orders>, secret: &str) -> Self {
        Self { orders, cipher: CustomerCipher::new(secret), search_key: SearchKey::new(secret) }
    }

    /// Encrypts personal data under a new id.
    pub(crate) fn seal(&self, data: &impl Serialize) -> SealedCustomer {
        self.seal_with_sender(data, None)
    }

    /// Like [`Self::seal`], with the code of the network from which the customer has ordered. So that is erased with them.
    pub(crate) fn seal_with_sender(&self, data: &impl Serialize, sender: Option<&str>) -> SealedCustomer {
        let id = CustomerId(Uuid::new_v4());
        SealedCustomer { id, sealed: self.cipher.seal(id, data, sender) }
    }

    /// Encrypts personal data, stores them, and returns their id.
    pub(crate) async fn store(&self, data: &impl Serialize) -> Result<CustomerId, OrderLookupError> {
        let customer = self.seal(data);
        self.orders.keep_customer(&customer).await.map(|()| customer.id)
    }

    /// Like [`Self::store`], under an id that is used for no other data.
    pub(crate) async fn store_as(&self, id: CustomerId, data: &impl Serialize) -> Result<(), OrderLookupError> {
        self.orders.keep_customer(&SealedCustomer { id, sealed: self.cipher.seal(id, data, None) }).await
    }

    /// Returns personal data; `None` if they are erased or lost.
    pub(crate) async fn load<T: DeserializeOwned>(&self, id: CustomerId) -> Result<Option<T>, OrderLookupError> {
        Ok(self.orders.customer(id).await?.and_then(|sealed| self.open(id, &sealed)))
    }

    /// Returns the code of [`Self::seal_with_sender`], if the data have one.
    pub(crate) async fn load_sender(&self, id: CustomerId) -> Result<Option<String>, OrderLookupError> {
        Ok(self.orders.customer(id).await?.and_then(|sealed| self.cipher.open_sender(id, &sealed)))
    }

    /// Decrypts personal data; `None` if they are damaged.
    pub(crate) fn open<T: DeserializeOwned>(&self, id: CustomerId, sealed: &[u8]) -> Option<T> {
        self.cipher.open(id, sealed)
    }
}

/// Encrypts and decrypts the data of customers.
struct CustomerCipher(CustomerKey);

impl CustomerCipher {
    /// The cipher of the shop with this secret.
    fn new(secret: &str) -> Self {
        Self(CustomerKey::new(secret))
    }

    /// Encrypts the data with this id. Each id is used once. The text is one line of JSON, and the sender is a second line.
    fn seal(&self, id: CustomerId, customer: &impl Serialize, sender: Option<&str>) -> Vec<u8> {
        let mut text = serde_json::to_vec(customer).expect("its fields have a JSON form");
        if let Some(sender) = sender {
            text.extend(format!("\n{sender}").bytes());
        }
        self.0.seal(id, &text)
    }

    /// Decrypts data with this id; `None` if they were changed, or encrypted by another shop.
    fn open<T: DeserializeOwned>(&self, id: CustomerId, sealed: &[u8]) -> Option<T> {
        serde_json::from_slice(self.0.open(id, sealed)?.split(|byte| *byte == b'\n').next()?).ok()
    }

    fn open_sender(&self, id: CustomerId, sealed: &[u8]) -> Option<String> {
        String::from_utf8(self.0.open(id, sealed)?.split(|byte| *byte == b'\n').nth(1)?.to_vec()).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_same_shop_reads_the_data_and_only_under_their_id() {
        let customer: Customer =
            serde_json::from_str(r#"{"name":"Ada Lovelace","email":"ada@example.org"}"#).expect("a customer");
        let (cipher, id) = (CustomerCipher::new("secret"), CustomerId(Uuid::from_u128(1)));
        let sealed = cipher.seal(id, &customer, Some("0123456789ab"));
        assert!(!sealed.windows(3).any(|bytes| bytes == b"Ada"));
        assert_eq!(cipher.open(id, &sealed), Some(customer));
        assert_eq!(cipher.open::<Customer>(CustomerId(Uuid::from_u128(2)), &sealed), None);
        assert_eq!(CustomerCipher::new("other").open::<Customer>(id, &sealed), None);
        assert_eq!(cipher.open::<Customer>(id, &sealed[1..]), None);
    }
}

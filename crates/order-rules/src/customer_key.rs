//! The encryption of customers' data. Frontends use it; order replicas only check with it that they have the right secret.

use aes_gcm::aead::Aead as _;
use aes_gcm::{Aes256Gcm, KeyInit as _, Nonce};
use domain::customer::CustomerId;

/// The key to the data of all customers of a shop.
pub struct CustomerKey([u8; 32]);

impl CustomerKey {
    /// The key of the shop with this secret.
    pub fn new(secret: &str) -> Self {
        Self(blake3::derive_key("bookend frontend customer data v1", secret.as_bytes()))
    }

    /// Encrypts the data with this id. Each id is used once.
    pub fn seal(&self, id: CustomerId, data: &[u8]) -> Vec<u8> {
        self.cipher(id).encrypt(&Nonce::default(), data).expect("the data is short")
    }

    /// Decrypts data with this id; `None` if they were changed, or encrypted by another shop.
    pub fn open(&self, id: CustomerId, sealed: &[u8]) -> Option<Vec<u8>> {
        self.cipher(id).decrypt(&Nonce::default(), sealed).ok()
    }

    /// Each id has a key of its own, so the nonce can be the same.
    fn cipher(&self, id: CustomerId) -> Aes256Gcm {
        Aes256Gcm::new(blake3::keyed_hash(&self.0, id.0.as_bytes()).as_bytes().into())
    }
}

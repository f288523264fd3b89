//! Encrypts the password of the mail server, and computes fingerprints of settings. Only frontends have the keys.

use aes_gcm::aead::{Aead as _, Payload};
use aes_gcm::{Aes256Gcm, KeyInit as _, Nonce};
use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use uuid::Uuid;

/// The keys of the settings.
pub(super) struct SettingsCipher {
    passwords: [u8; 32],
    fingerprints: [u8; 32],
}

impl SettingsCipher {
    /// The cipher of the shop with this secret.
    pub(super) fn new(secret: &str) -> Self {
        Self {
            passwords: blake3::derive_key("bookend frontend mail password v1", secret.as_bytes()),
            fingerprints: blake3::derive_key("bookend frontend setting fingerprint v1", secret.as_bytes()),
        }
    }

    /// Encrypts the password of this server.
    pub(super) fn seal(&self, server: &str, password: &str) -> String {
        let salt = Uuid::new_v4();
        let payload = Payload { msg: password.as_bytes(), aad: server.as_bytes() };
        let sealed = self.with_salt(salt).encrypt(&Nonce::default(), payload).expect("the text is short");
        format!("{}.{}", salt.simple(), URL_SAFE_NO_PAD.encode(sealed))
    }

    /// Decrypts a password; `None` if it is that of another server or shop. So a server never gets the password of another one,
    /// even if both settings were changed concurrently.
    pub(super) fn open(&self, server: &str, text: &str) -> Option<String> {
        let (salt, sealed) = text.split_once('.')?;
        let sealed = URL_SAFE_NO_PAD.decode(sealed).ok()?;
        let payload = Payload { msg: &sealed, aad: server.as_bytes() };
        String::from_utf8(self.with_salt(salt.parse().ok()?).decrypt(&Nonce::default(), payload).ok()?).ok()
    }

    /// A short hash of a text. It is keyed, because pages contain that of the password.
    pub(super) fn fingerprint(&self, text: &str) -> String {
        blake3::keyed_hash(&self.fingerprints, text.as_bytes()).to_hex()[..16].to_owned()
    }

    /// Each salt has a key of its own, so the nonce can be the same.
    fn with_salt(&self, salt: Uuid) -> Aes256Gcm {
        Aes256Gcm::new(blake3::keyed_hash(&self.passwords, salt.as_bytes()).as_bytes().into())
    }
}

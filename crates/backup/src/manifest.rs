//! The one part of an encrypted file that the shop itself can read: how far the file's journals go.
//!
//! The shop has no private key, but it must notice a file with orders that it has lost. So the manifest is encrypted with one of
//! the shop's own secrets, and stored as an extra stanza in the header of age. Other readers skip stanzas that they don't know.

use crate::{Header, Part, Recipients};
use aes_gcm::aead::Aead as _;
use aes_gcm::{Aes256Gcm, KeyInit as _, Nonce};
use age::{DecryptError, EncryptError, Identity, Recipient};
use age_core::format::{FileKey, Stanza};
use journal::Heads;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::cell::Cell;
use std::collections::{BTreeMap, HashSet};

const TAG: &str = "bookend-manifest";

/// The fields of a [`Header`] that identify a state of the shop.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Manifest {
    pub at_ms: u64,
    pub generation: u64,
    pub journals: BTreeMap<Part, Heads>,
}

impl From<&Header> for Manifest {
    fn from(header: &Header) -> Self {
        Self { at_ms: header.at_ms, generation: header.generation(), journals: header.journals.clone() }
    }
}

/// The key to the manifests of one shop.
pub struct ManifestKey {
    salts: [u8; 32],
    ciphers: [u8; 32],
}

impl ManifestKey {
    pub fn new(secret: &str) -> Self {
        let derive = |context| blake3::derive_key(context, secret.as_bytes());
        Self { salts: derive("bookend manifest salt v1"), ciphers: derive("bookend manifest v1") }
    }

    /// Adds a manifest to the file that is encrypted for these recipients.
    pub fn attach(&self, manifest: &Manifest, recipients: &mut Recipients) {
        self.attach_value(manifest, recipients);
    }

    pub(crate) fn attach_value(&self, value: &impl Serialize, recipients: &mut Recipients) {
        let Some(recipient) = recipients.0.pop() else { return };
        let json = serde_json::to_vec(value).expect("texts and numbers have a JSON form");
        let salt = blake3::keyed_hash(&self.salts, &json);
        let sealed = self.cipher(salt.as_bytes()).encrypt(&Nonce::default(), &*json).expect("the text is short");
        recipients.0.push(Box::new(WithManifest { recipient, body: [salt.as_bytes(), &*sealed].concat() }));
    }

    /// Reads the manifest from the start of a file; `None` if the file has none, is damaged, or is another shop's.
    pub fn read(&self, start: &[u8]) -> Option<Manifest> {
        self.read_value(start)
    }

    pub(crate) fn read_value<T: DeserializeOwned>(&self, start: &[u8]) -> Option<T> {
        let finder = Finder::default();
        drop(age::Decryptor::new_buffered(start).ok()?.decrypt([&finder as &dyn Identity].into_iter()));
        let body = finder.0.take();
        let (salt, sealed) = body.split_at_checked(blake3::OUT_LEN)?;
        serde_json::from_slice(&self.cipher(salt).decrypt(&Nonce::default(), sealed).ok()?).ok()
    }

    /// Each text has a salt and so a key of its own, so the nonce can be the same.
    fn cipher(&self, salt: &[u8]) -> Aes256Gcm {
        Aes256Gcm::new(blake3::keyed_hash(&self.ciphers, salt).as_bytes().into())
    }
}

/// Wraps a real recipient, because age demands that all recipients are of one kind.
struct WithManifest {
    recipient: Box<dyn Recipient>,
    body: Vec<u8>,
}

impl Recipient for WithManifest {
    fn wrap_file_key(&self, file_key: &FileKey) -> Result<(Vec<Stanza>, HashSet<String>), EncryptError> {
        let (mut stanzas, labels) = self.recipient.wrap_file_key(file_key)?;
        stanzas.push(Stanza { tag: TAG.into(), args: Vec::new(), body: self.body.clone() });
        Ok((stanzas, labels))
    }
}

/// An identity that decrypts nothing, and keeps the body of the manifest's stanza.
#[derive(Default)]
struct Finder(Cell<Vec<u8>>);

impl Identity for Finder {
    fn unwrap_stanza(&self, stanza: &Stanza) -> Option<Result<FileKey, DecryptError>> {
        if stanza.tag == TAG {
            self.0.set(stanza.body.clone());
        }
        None
    }
}

#[cfg(test)]
mod tests {
    use super::{Header, Manifest, ManifestKey, Recipients};
    use crate::{BackupReader, BackupWriter, KeyPair};

    #[test]
    fn only_its_shop_reads_a_manifest_and_the_file_stays_readable() {
        for public in [KeyPair::generate().public, age::pq::Identity::generate().to_public().to_string()] {
            let header = Header { at_ms: 7, ..Header::default() };
            let (mut recipients, key) = Recipients::with_check_key(&[public]).expect("a valid key");
            ManifestKey::new("ours").attach(&Manifest::from(&header), &mut recipients);
            let file =
                BackupWriter::new(Vec::new(), &recipients, &header).and_then(BackupWriter::finish).expect("written");
            assert_eq!(ManifestKey::new("ours").read(&file), Some(Manifest::from(&header)));
            assert_eq!(ManifestKey::new("theirs").read(&file), None);
            assert_eq!(BackupReader::new(&*file, &key).and_then(BackupReader::check).ok(), Some(header));
        }
    }
}

//! The keys of encrypted backups, in the formats of the program `age`: post-quantum ones, and classic X25519.

#![expect(deprecated, reason = "the `age-keygen` of Debian and Ubuntu makes only classic keys")]

use age::secrecy::ExposeSecret as _;
use age::stream::StreamWriter;
use age::{Identity, Recipient, pq, x25519};
use serde::{Deserialize, Serialize};
use std::fs::File;
use std::io::{self, Read as _, Write};
use std::path::{Path, PathBuf};
use std::str::FromStr;

/// Far more than any file of keys.
const MAX_BYTES: u64 = 1 << 20;

/// A key can't be used. No message repeats it.
#[derive(Debug, thiserror::Error)]
pub enum KeyError {
    /// A public key has a wrong checksum, or is of another kind than the first.
    #[error(
        "`backup_recipient` in env.cfg has a typing error, or mixes post-quantum and classic keys: copy the public key again"
    )]
    Recipient,
    /// The file with the private key can't be read.
    #[error("{} can't be read: {}", .0.display(), .1)]
    Unreadable(PathBuf, io::Error),
    /// The file has something else.
    #[error("{} is not a private key: choose the file made by `age-keygen`, which has an AGE-SECRET-KEY-… line", .0.display())]
    NotAKey(PathBuf),
}

/// The public keys for which a backup is encrypted.
pub struct Recipients(pub(crate) Vec<Box<dyn Recipient>>);

/// The private keys with which a backup is tried.
#[derive(Default)]
pub struct PrivateKeys(pub(crate) Vec<Box<dyn Identity + Send + Sync>>);

impl Recipients {
    /// Parses the public keys, and adds one whose private key is returned. The shop has no other private key, so only that lets
    /// it read its file again to check it. Without any keys, the backup is not encrypted.
    pub fn with_check_key(keys: &[String]) -> Result<(Self, PrivateKeys), KeyError> {
        let (recipients, check_key) = Self::with_new_key(keys)?;
        Ok((recipients, PrivateKeys::from_bytes(check_key.as_bytes())))
    }

    /// Like [`Self::with_check_key`], but returns the text of the private key.
    pub(crate) fn with_new_key(keys: &[String]) -> Result<(Self, String), KeyError> {
        match keys.first() {
            None => Ok((Self(Vec::new()), String::new())),
            Some(key) if key.parse::<pq::Recipient>().is_ok() => {
                let key = pq::Identity::generate();
                Ok((Self::parse(keys, key.to_public())?, key.to_string().expose_secret().to_owned()))
            }
            Some(_) => {
                let key = x25519::Identity::generate();
                Ok((Self::parse(keys, key.to_public())?, key.to_string().expose_secret().to_owned()))
            }
        }
    }

    /// Returns a writer that encrypts for these keys, of which there must be one.
    pub(crate) fn encrypt<W: Write>(&self, output: W) -> io::Result<StreamWriter<W>> {
        let encryptor = age::Encryptor::with_recipients(self.0.iter().map(AsRef::as_ref));
        encryptor.map_err(|error| io::Error::other(format!("{error:?}")))?.wrap_output(output)
    }

    /// Parses keys of the same kind as `last`. One classic key would take the protection from post-quantum ones.
    fn parse<R: Recipient + FromStr + 'static>(keys: &[String], last: R) -> Result<Self, KeyError> {
        let keys: Vec<R> =
            keys.iter().map(|key| key.parse().map_err(|_| KeyError::Recipient)).collect::<Result<_, _>>()?;
        Ok(Self(keys.into_iter().chain([last]).map(|key| Box::new(key) as Box<dyn Recipient>).collect()))
    }
}

impl PrivateKeys {
    /// Reads a file of `age-keygen`, also after a detour through a password manager or an editor.
    ///
    /// # Errors
    /// If it can't be read, or has no key.
    pub fn from_file(path: &Path) -> Result<Self, KeyError> {
        let mut bytes = Vec::new();
        let read = File::open(path).and_then(|file| file.take(MAX_BYTES).read_to_end(&mut bytes));
        read.map_err(|error| KeyError::Unreadable(path.to_owned(), error))?;
        let keys = Self::from_bytes(&bytes);
        if keys.is_empty() { Err(KeyError::NotAKey(path.to_owned())) } else { Ok(keys) }
    }

    /// Returns the keys in the content of a file, which may have none.
    pub fn from_bytes(bytes: &[u8]) -> Self {
        let text = readable_text(bytes);
        let words = text.split(|character: char| !character.is_ascii_alphanumeric() && character != '-');
        let key = |word: &str| identity::<x25519::Identity>(word).or_else(|| identity::<pq::Identity>(word));
        Self(words.filter_map(key).collect())
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }
}

/// A new key, in the classic form that every version of the program `age` reads.
#[derive(Serialize, Deserialize)]
pub struct KeyPair {
    pub private: String,
    pub public: String,
}

impl KeyPair {
    pub fn generate() -> Self {
        let identity = x25519::Identity::generate();
        Self { private: identity.to_string().expose_secret().to_owned(), public: identity.to_public().to_string() }
    }
}

/// Returns the text of a file in UTF-8, or the ASCII characters of one in UTF-16, where every other byte is zero.
pub fn readable_text(bytes: &[u8]) -> String {
    let bytes: Vec<u8> = bytes.iter().copied().filter(|byte| *byte != 0).collect();
    String::from_utf8_lossy(&bytes).replace(['\u{feff}', char::REPLACEMENT_CHARACTER], "")
}

fn identity<I: Identity + FromStr + Send + Sync + 'static>(text: &str) -> Option<Box<dyn Identity + Send + Sync>> {
    Some(Box::new(text.parse::<I>().ok()?))
}

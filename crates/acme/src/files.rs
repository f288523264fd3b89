//! The files in `acme/AUTHORITY` of the data directory. Each is replaced in one step, and only its owner can read it.

use crate::schedule::History;
use config::{AcmeSettings, CertificateFiles, Paths, path_error};
use rcgen::{CertificateParams, KeyPair};
use serve::Certificate;
use std::fs::{self, File};
use std::io;
use std::ops::Range;
use std::path::PathBuf;

const ACCOUNT_KEY: &str = "account.key";
const CHALLENGE: &str = "challenge";

#[derive(Clone, Debug)]
pub(crate) struct Files {
    directory: PathBuf,
    host: String,
}

impl Files {
    pub(crate) fn new(settings: &AcmeSettings, paths: &Paths) -> Self {
        Self {
            directory: paths.root().join("acme").join(settings.directory.host_str().unwrap_or_default()),
            host: settings.url.host().into(),
        }
    }

    /// Waits until no other process works on the files. The lock ends with the result.
    pub(crate) async fn lock(&self) -> io::Result<File> {
        let directory = fs::create_dir_all(&self.directory)
            .and_then(|()| File::open(&self.directory))
            .map_err(|error| path_error(&self.directory, &error))?;
        tokio::task::spawn_blocking(move || directory.lock().map(|()| directory)).await?
    }

    /// The file with both the chain and its key, so that no reader sees one without the other.
    pub(crate) fn certificate_path(&self) -> PathBuf {
        self.directory.join(format!("{}.pem", self.host))
    }

    pub(crate) fn certificate(&self) -> io::Result<Certificate> {
        Certificate::open(CertificateFiles { certificate: self.certificate_path(), key: self.certificate_path() })
            .map_err(io::Error::other)
    }

    pub(crate) fn validity(&self) -> Option<Range<u64>> {
        self.certificate().ok().map(|certificate| certificate.status()).map(|status| status.starts_ms..status.ends_ms)
    }

    pub(crate) fn write_certificate(&self, pem: &str) -> io::Result<()> {
        self.write(&format!("{}.pem", self.host), pem)
    }

    /// Writes a certificate that ended in 1970, unless there is one.
    pub(crate) fn write_placeholder(&self) -> io::Result<()> {
        if self.certificate().is_ok() {
            return Ok(());
        }
        let key = new_key()?;
        let mut params = CertificateParams::new([self.host.clone()]).map_err(io::Error::other)?;
        params.not_before = rcgen::date_time_ymd(1970, 1, 1);
        params.not_after = params.not_before;
        self.write_certificate(&(params.self_signed(&key).map_err(io::Error::other)?.pem() + &key.serialize_pem()))
    }

    pub(crate) fn history(&self, now_ms: u64) -> History {
        serde_json::from_str::<History>(&self.read(&format!("{}.json", self.host)))
            .unwrap_or_default()
            .without_future(now_ms)
    }

    pub(crate) fn write_history(&self, history: &History) -> io::Result<()> {
        self.write(&format!("{}.json", self.host), &serde_json::to_string(history)?)
    }

    /// Returns the key by which the authority knows the shop. Creates it if necessary.
    pub(crate) fn account_key(&self) -> io::Result<KeyPair> {
        KeyPair::from_pem(&self.read(ACCOUNT_KEY)).or_else(|_| {
            let key = new_key()?;
            self.write(ACCOUNT_KEY, &key.serialize_pem()).map(|()| key)
        })
    }

    /// Returns the answer to the challenge with this token.
    pub(crate) fn challenge(&self, token: &str) -> Option<String> {
        let answer = self.read(CHALLENGE);
        (answer.split_once('.')?.0 == token).then(|| answer.trim().into())
    }

    pub(crate) fn write_challenge(&self, answer: &str) -> io::Result<()> {
        self.write(CHALLENGE, answer)
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.directory.join(name)).unwrap_or_default()
    }

    fn write(&self, name: &str, text: &str) -> io::Result<()> {
        config::write_secret(&self.directory, name, text).map_err(io::Error::other)
    }
}

/// Accounts need P-256, and handshakes are faster with it than with the default of `rcgen`, P-384.
pub(crate) fn new_key() -> io::Result<KeyPair> {
    KeyPair::generate_for(&rcgen::PKCS_ECDSA_P256_SHA256).map_err(io::Error::other)
}

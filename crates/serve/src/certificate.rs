//! The certificate that a server shows to customers. Its files are read again regularly, so that a renewal needs no restart.
//!
//! Unfit files never replace a valid certificate: `pair` decides that. A copy of the certificate in use makes this hold across
//! a restart too. Without a valid one, the server starts with an expired one: that is an alarm, but no reason to close the shop.

mod fields;
mod pair;
mod status;
#[cfg(test)]
mod tests;

pub use status::{CertificateFault, CertificateStatus};

use crate::clock;
use config::CertificateFiles;
use pair::{Defect, Pair};
use parking_lot::Mutex;
use rustls::ServerConfig;
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fmt, fs};
use web_client::cryptography;

/// The paths at which an authority checks that a name leads to this server, by plain HTTP (RFC 8555, section 8.3).
pub const CHALLENGE_PREFIX: &str = "/.well-known/acme-challenge/";

/// The name of the file with the chain and the key that are in use.
const COPY_FILE: &str = "certificate-in-use.pem";

/// A certificate and its files.
#[derive(Debug)]
pub struct Certificate {
    files: CertificateFiles,
    /// The directory of [`COPY_FILE`].
    copy_directory: Option<PathBuf>,
    current: Mutex<Current>,
    is_automatic: bool,
}

#[derive(Debug)]
struct Current {
    pair: Pair,
    /// Whether the last check rejected the files.
    was_rejected: bool,
    /// The fault, from the second check that rejects the files: during a renewal, only one of them may be new yet.
    rejection: Option<CertificateFault>,
}

/// Why a certificate can't be used.
#[derive(Debug, thiserror::Error)]
pub struct CertificateError {
    file: PathBuf,
    defect: Defect,
}

impl CertificateError {
    fn new(files: &CertificateFiles, defect: Defect) -> Self {
        let file = if defect.fault.is_about_key() { &files.key } else { &files.certificate };
        Self { file: file.clone(), defect }
    }
}

impl fmt::Display for CertificateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.file.display(), self.defect.fault)?;
        self.defect.detail.as_ref().map_or(Ok(()), |detail| write!(f, " ({detail})"))
    }
}

impl Certificate {
    /// Reads the files. It accepts a certificate that is not valid now.
    ///
    /// # Errors
    /// [`CertificateError`] with the file and the cause.
    pub fn open(files: CertificateFiles) -> Result<Self, CertificateError> {
        Self::open_at(files, None, clock::now_ms())
    }

    /// Reads the files, and keeps a copy of what it uses in `directory`. If the files are unfit, it uses that copy.
    ///
    /// # Errors
    /// [`CertificateError`] with the file and the cause, if there is no copy.
    pub fn open_with_copy(files: CertificateFiles, directory: PathBuf) -> Result<Self, CertificateError> {
        Self::open_at(files, Some(directory), clock::now_ms())
    }

    /// Checks that the files have a certificate that is valid now, and its key.
    ///
    /// # Errors
    /// [`CertificateError`] with the file and the cause.
    pub fn check(files: &CertificateFiles) -> Result<(), CertificateError> {
        let result = Contents::read(files).and_then(|contents| contents.pair.check_dates(clock::now_ms()));
        result.map_err(|defect| CertificateError::new(files, defect))
    }

    /// Whether the files have a certificate that browsers refuse for this host, because it is for other names.
    pub fn is_for_other_names(files: &CertificateFiles, host: &str) -> bool {
        Contents::read(files).is_ok_and(|contents| !contents.pair.covers(host.trim_matches(['[', ']'])))
    }

    fn open_at(
        files: CertificateFiles,
        copy_directory: Option<PathBuf>,
        now_ms: u64,
    ) -> Result<Self, CertificateError> {
        let copy = copy_directory.as_deref().and_then(|directory| read_copy(directory, &files));
        // The names may differ: a restart is how a shop gets a new name.
        let contents = Contents::read(&files).and_then(|contents| {
            copy.as_ref().map_or(Ok(()), |copy| contents.pair.check_replaces(copy, now_ms))?;
            Ok(contents)
        });
        let (pair, was_rejected) = match (contents, copy) {
            (Ok(contents), _) => {
                contents.write_copy(copy_directory.as_deref(), &files);
                (contents.pair, false)
            }
            (Err(_), Some(copy)) => (copy, true),
            (Err(defect), None) => return Err(CertificateError::new(&files, defect)),
        };
        Ok(Self {
            files,
            copy_directory,
            is_automatic: false,
            current: Mutex::new(Current { pair, was_rejected, rejection: None }),
        })
    }

    /// Marks it as one that the shop renews by itself.
    #[must_use]
    pub fn automatic(self) -> Self {
        Self { is_automatic: true, ..self }
    }

    /// Returns the state of the certificate in use.
    pub fn status(&self) -> CertificateStatus {
        let current = self.current.lock();
        let Current { pair, rejection, .. } = &*current;
        CertificateStatus {
            starts_ms: pair.starts_ms(),
            ends_ms: pair.ends_ms(),
            rejection: *rejection,
            automatic: self.is_automatic,
        }
    }

    /// Logs a warning if the certificate in use is not valid.
    pub(crate) fn warn_if_invalid(&self, now_ms: u64) {
        let dates = self.current.lock().pair.check_dates(now_ms);
        if let Err(defect) = dates {
            let error = CertificateError::new(&self.files, defect);
            tracing::warn!(%error, "browsers will reject the shop's certificate");
        }
    }

    /// Reads the files again, uses them if they are fit, and publishes the metrics. It blocks.
    pub(crate) fn refresh(&self, now_ms: u64) {
        let result = self.renew(now_ms);
        let mut current = self.current.lock();
        match result {
            Ok(()) => {
                current.was_rejected = false;
                current.rejection = None;
            }
            Err(_) if !current.was_rejected => current.was_rejected = true,
            Err(defect) => {
                if current.rejection.replace(defect.fault) != Some(defect.fault) {
                    let error = CertificateError::new(&self.files, defect);
                    tracing::warn!(%error, "the new certificate can't be used: keeping the old one");
                }
            }
        }
        drop(current);
        self.status().publish_metrics();
    }

    /// Replaces the certificate if the files have another one. Unchanged files count too: they may have become valid.
    fn renew(&self, now_ms: u64) -> Result<(), Defect> {
        let contents = Contents::read(&self.files)?;
        let present = self.current.lock().pair.clone();
        if contents.pair.has_same_chain(&present) {
            return Ok(());
        }
        contents.pair.check_replaces(&present, now_ms)?;
        contents.pair.check_names(&present, now_ms)?;
        contents.write_copy(self.copy_directory.as_deref(), &self.files);
        self.current.lock().pair = contents.pair;
        tracing::info!("reloaded the shop's certificate");
        self.warn_if_invalid(now_ms);
        Ok(())
    }

    /// Returns the TLS configuration of a server that presents this certificate to all clients.
    pub(crate) fn server(self: Arc<Self>) -> ServerConfig {
        let builder = ServerConfig::builder_with_provider(cryptography()).with_safe_default_protocol_versions();
        let builder = builder.expect("the provider knows the default versions").with_no_client_auth();
        let mut config = builder.with_cert_resolver(self);
        config.alpn_protocols = vec![b"http/1.1".to_vec()];
        config
    }
}

impl ResolvesServerCert for Certificate {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(Arc::clone(&self.current.lock().pair.key))
    }
}

/// The contents of both files.
struct Contents {
    pair: Pair,
    /// The chain and the key as one PEM text.
    text: String,
}

impl Contents {
    fn read(files: &CertificateFiles) -> Result<Self, Defect> {
        let read = |file: &Path, fault| fs::read(file).map_err(|error| Defect::new(fault, error));
        let chain = read(&files.certificate, CertificateFault::UnreadableCertificate)?;
        let key = read(&files.key, CertificateFault::UnreadableKey)?;
        let pair = Pair::from_pem(&chain, &key)?;
        let text = format!("{}\n{KEY_HEADING}{}", String::from_utf8_lossy(&chain), String::from_utf8_lossy(&key));
        Ok(Self { pair, text })
    }

    /// Writes [`COPY_FILE`], readable for its owner only. The server works without it.
    fn write_copy(&self, directory: Option<&Path>, files: &CertificateFiles) {
        let Some(directory) = directory else { return };
        let text = copy_heading(files) + &self.text;
        let result = fs::create_dir_all(directory)
            .map_err(|error| error.to_string())
            .and_then(|()| config::write_secret(directory, COPY_FILE, &text).map_err(|error| error.to_string()));
        if let Err(error) = result {
            tracing::warn!(%error, "can't save a copy of the certificate");
        }
    }
}

/// The line before the key in [`COPY_FILE`]. Either file may have both the chain and the key, so the copy keeps them apart.
const KEY_HEADING: &str = "# The key's file\n";

/// Returns the first line of [`COPY_FILE`]. If `env.cfg` names other files, the copy must not hide a mistake in their paths.
fn copy_heading(files: &CertificateFiles) -> String {
    format!("# A copy of {} and {}\n", files.certificate.display(), files.key.display())
}

fn read_copy(directory: &Path, files: &CertificateFiles) -> Option<Pair> {
    let text = fs::read_to_string(directory.join(COPY_FILE)).ok()?;
    let (chain, key) = text.strip_prefix(&copy_heading(files))?.split_once(KEY_HEADING)?;
    Pair::from_pem(chain.as_bytes(), key.as_bytes()).ok()
}

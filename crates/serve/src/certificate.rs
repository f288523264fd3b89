//! The certificate that a server shows to customers. Its files are read again when they change, so that a renewed certificate
//! needs no restart.

use cluster::CertificateFiles;
use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use std::fs;
use std::os::unix::fs::MetadataExt as _;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use web_client::cryptography;

/// The inode of a file and the time of its last change, which together differ after each change.
type Change = (u64, i64, i64);

/// Interval between checks for changed files.
const INTERVAL: Duration = Duration::from_secs(5);

/// A certificate and its files.
#[derive(Debug)]
pub struct Certificate {
    files: CertificateFiles,
    current: Mutex<Current>,
}

#[derive(Debug)]
struct Current {
    key: Arc<CertifiedKey>,
    changed: [Option<Change>; 2],
    looked_at: Instant,
}

/// Why a certificate can't be used.
#[derive(Debug, thiserror::Error)]
#[error("{}: {reason}", file.display())]
pub struct CertificateError {
    file: PathBuf,
    reason: String,
}

impl Certificate {
    /// Reads the files.
    ///
    /// # Errors
    /// [`CertificateError`] with the file and the cause.
    pub fn open(files: CertificateFiles) -> Result<Self, CertificateError> {
        let (changed, key) = (changes(&files), load(&files)?);
        Ok(Self { files, current: Mutex::new(Current { key, changed, looked_at: Instant::now() }) })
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
        Some(self.current())
    }
}

impl Certificate {
    /// Returns the certificate, from new files if they have changed.
    fn current(&self) -> Arc<CertifiedKey> {
        let mut current = self.current.lock().unwrap_or_else(PoisonError::into_inner);
        if current.looked_at.elapsed() > INTERVAL {
            current.looked_at = Instant::now();
            let changed = changes(&self.files);
            if changed != current.changed {
                current.changed = changed;
                match load(&self.files) {
                    Ok(key) => {
                        tracing::info!("the certificate of the shop was read again");
                        current.key = key;
                    }
                    // During a renewal, only one of the two files may have been replaced yet.
                    Err(error) => tracing::warn!(%error, "the new certificate can't be used: the old one stays"),
                }
            }
        }
        Arc::clone(&current.key)
    }
}

/// Returns the inode and the time of the last change of each file.
fn changes(files: &CertificateFiles) -> [Option<Change>; 2] {
    let change = |file: fs::Metadata| (file.ino(), file.mtime(), file.mtime_nsec());
    [&files.certificate, &files.key].map(|file| fs::metadata(file).map(change).ok())
}

fn load(files: &CertificateFiles) -> Result<Arc<CertifiedKey>, CertificateError> {
    let wrong = |file: &Path, reason: String| CertificateError { file: file.to_owned(), reason };
    let CertificateFiles { certificate, key } = files;
    let chain = CertificateDer::pem_file_iter(certificate).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let chain = chain.map_err(|error| wrong(certificate, error.to_string()))?;
    if chain.is_empty() {
        return Err(wrong(certificate, "it has no certificate in PEM format".to_owned()));
    }
    let private = PrivateKeyDer::from_pem_file(key).map_err(|error| wrong(key, error.to_string()))?;
    let loaded = CertifiedKey::from_der(chain, private, &cryptography());
    loaded.map(Arc::new).map_err(|error| wrong(key, format!("it does not fit the certificate: {error}")))
}

#[cfg(test)]
mod tests {
    use super::{Certificate, INTERVAL};
    use cluster::CertificateFiles;
    use std::fs;
    use std::time::Instant;

    #[test]
    fn a_renewed_certificate_is_used_and_a_damaged_one_is_not() {
        let folder = tempfile::tempdir().expect("a folder");
        let [certificate, key] = ["a", "b"].map(|name| folder.path().join(name));
        let files = CertificateFiles { certificate, key };
        let write_new = || {
            let new = rcgen::generate_simple_self_signed(["shop.example".to_owned()]).expect("a certificate");
            fs::write(&files.certificate, new.cert.pem()).expect("written");
            fs::write(&files.key, new.signing_key.serialize_pem()).expect("written");
            new.cert.der().clone()
        };
        let first = write_new();
        let opened = Certificate::open(files.clone()).expect("a certificate");
        let shown = || {
            let mut current = opened.current.lock().expect("no panic");
            current.looked_at = Instant::now().checked_sub(2 * INTERVAL).expect("the machine has run for a while");
            // Forces a reload, because two quick writes may get the same timestamp.
            current.changed = [None; 2];
            drop(current);
            opened.current().cert[0].clone()
        };
        assert_eq!(shown(), first);
        let second = write_new();
        assert_eq!(shown(), second);
        fs::write(&files.key, "damaged").expect("written");
        assert_eq!(shown(), second);
    }
}

//! The files of a shop's certificate for HTTPS, which a test can renew or spoil.

use config::CertificateFiles;
use rcgen::{CertificateParams, KeyPair, date_time_ymd};
use std::fs;
use std::ops::Range;
use std::time::{Duration, UNIX_EPOCH};
use tempfile::TempDir;

/// A self-signed certificate for `shop.example` and its key, in a directory of their own.
#[derive(Debug)]
pub struct ShopCertificate(TempDir);

impl ShopCertificate {
    /// Writes a certificate that is valid in these days from now. `-1..90` is a fresh one, and `-90..-1` has expired.
    pub fn new(days: Range<i64>) -> Self {
        let certificate = Self(TempDir::with_prefix("bookend-certificate-").expect("a directory"));
        certificate.renew(days);
        certificate
    }

    /// Returns the paths of its files.
    pub fn files(&self) -> CertificateFiles {
        CertificateFiles { certificate: self.0.path().join("shop.pem"), key: self.0.path().join("shop.key") }
    }

    /// Replaces both files with a certificate that is valid in these days from now. Returns its end in Unix milliseconds.
    pub fn renew(&self, days: Range<i64>) -> u64 {
        let now = UNIX_EPOCH.elapsed().expect("it is after 1970").as_secs();
        let [starts, ends] = [days.start, days.end].map(|days| now.saturating_add_signed(days * 86_400));
        let mut params = CertificateParams::new(["shop.example".to_owned()]).expect("a name");
        params.not_before = date_time_ymd(1970, 1, 1) + Duration::from_secs(starts);
        params.not_after = date_time_ymd(1970, 1, 1) + Duration::from_secs(ends);
        let key = KeyPair::generate().expect("a key");
        let files = self.files();
        fs::write(files.certificate, params.self_signed(&key).expect("signed").pem()).expect("it can be written");
        fs::write(files.key, key.serialize_pem()).expect("it can be written");
        ends * 1000
    }
}

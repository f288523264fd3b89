//! Decides whether a chain of certificates and its key can be used, and whether they may replace the present ones. It reads
//! neither files nor the clock.

use super::fields::Fields;
use super::status::CertificateFault;
use domain::calendar::timestamp;
use rustls::pki_types::pem::{self, PemObject as _};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::sign::CertifiedKey;
use std::fmt::Display;
use std::sync::Arc;
use web_client::cryptography;
use webpki::EndEntityCert;

/// A fault, and the details for the log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Defect {
    pub(super) fault: CertificateFault,
    pub(super) detail: Option<String>,
}

impl Defect {
    pub(super) fn new(fault: CertificateFault, detail: impl Display) -> Self {
        Self { fault, detail: Some(detail.to_string()) }
    }
}

impl From<CertificateFault> for Defect {
    fn from(fault: CertificateFault) -> Self {
        Self { fault, detail: None }
    }
}

/// A chain of certificates, and the key of the first one.
#[derive(Clone, Debug)]
pub(super) struct Pair {
    pub(super) key: Arc<CertifiedKey>,
    own: Fields,
    /// The certificate that has signed the first one, if the chain has it. Browsers find their own way from there.
    issuer: Option<Fields>,
}

impl Pair {
    /// Parses the contents of the two files. It does not check the dates.
    pub(super) fn from_pem(chain: &[u8], key: &[u8]) -> Result<Self, Defect> {
        let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(chain).collect();
        let chain = chain.map_err(|_| CertificateFault::DamagedCertificate)?;
        let fields: Result<Vec<_>, _> = chain.iter().map(|certificate| Fields::from_der(certificate)).collect();
        let mut fields = fields.map_err(|_| CertificateFault::DamagedCertificate)?.into_iter();
        let own = fields.next().ok_or(CertificateFault::NoCertificate)?;
        let issuer = fields.filter(|other| other.subject == own.issuer).max_by_key(|issuer| issuer.ends_ms);

        let key = cryptography().key_provider.load_private_key(parse_key(key)?);
        let key = CertifiedKey::new(chain, key.map_err(|_| CertificateFault::UnsupportedKey)?);
        let has_key = |certificate: &CertificateDer<'static>| {
            CertifiedKey::new(vec![certificate.clone()], Arc::clone(&key.key)).keys_match().is_ok()
        };
        match key.keys_match() {
            Ok(()) => {}
            Err(_) if key.cert.iter().any(has_key) => return Err(CertificateFault::WrongOrder.into()),
            Err(rustls::Error::InconsistentKeys(_)) => return Err(CertificateFault::KeyMismatch.into()),
            Err(error) => return Err(Defect::new(CertificateFault::UnsupportedCertificate, error)),
        }
        Ok(Self { key: Arc::new(key), own, issuer })
    }

    pub(super) fn starts_ms(&self) -> u64 {
        self.own.starts_ms
    }

    pub(super) fn ends_ms(&self) -> u64 {
        self.issuer.as_ref().map_or(self.own.ends_ms, |issuer| issuer.ends_ms.min(self.own.ends_ms))
    }

    pub(super) fn has_same_chain(&self, other: &Self) -> bool {
        self.key.cert == other.key.cert
    }

    pub(super) fn check_dates(&self, now_ms: u64) -> Result<(), Defect> {
        let (fault, word, time_ms) = if now_ms > self.own.ends_ms {
            (CertificateFault::Expired, "ended", self.own.ends_ms)
        } else if now_ms > self.ends_ms() {
            (CertificateFault::ExpiredIssuer, "ended", self.ends_ms())
        } else if now_ms < self.own.starts_ms {
            (CertificateFault::NotYetValid, "starts", self.own.starts_ms)
        } else {
            return Ok(());
        };
        Err(Defect::new(
            fault,
            format!("it {word} at {:.0}, and it is now {:.0}", timestamp(time_ms), timestamp(now_ms)),
        ))
    }

    /// Checks that customers lose nothing if this pair replaces `present`. Any pair may replace one that is not valid.
    pub(super) fn check_replaces(&self, present: &Self, now_ms: u64) -> Result<(), Defect> {
        if present.check_dates(now_ms).is_err() {
            return Ok(());
        }
        self.check_dates(now_ms)?;
        let needs_intermediate = self.own.issuer == present.own.issuer
            && present.issuer.as_ref().is_some_and(|issuer| !issuer.is_self_signed());
        if needs_intermediate && self.issuer.is_none() {
            return Err(CertificateFault::MissingIssuer.into());
        }
        Ok(())
    }

    /// Checks that this pair is for the same site as `present`, unless that is not valid or only a placeholder.
    pub(super) fn check_names(&self, present: &Self, now_ms: u64) -> Result<(), Defect> {
        let is_placeholder = present.own.is_self_signed() && !self.own.is_self_signed();
        let (names, present_names) = (self.names(), present.names());
        if is_placeholder || present_names.is_empty() || present.check_dates(now_ms).is_err() {
            return Ok(());
        }
        // In both directions, because either may have a wildcard.
        if present_names.iter().any(|name| self.covers(name)) || names.iter().any(|name| present.covers(name)) {
            return Ok(());
        }
        let detail = format!("it is for [{}], not for [{}]", names.join(", "), present_names.join(", "));
        Err(Defect::new(CertificateFault::OtherNames, detail))
    }

    fn own_certificate(&self) -> Option<EndEntityCert<'_>> {
        EndEntityCert::try_from(self.key.cert.first()?).ok()
    }

    /// Returns its host names, with wildcards.
    fn names(&self) -> Vec<String> {
        let Some(certificate) = self.own_certificate() else { return Vec::new() };
        certificate.valid_dns_names().map(str::to_ascii_lowercase).collect()
    }

    pub(super) fn covers(&self, name: &str) -> bool {
        match (ServerName::try_from(name), self.own_certificate()) {
            (Ok(name), Some(certificate)) => certificate.verify_is_valid_for_subject_name(&name).is_ok(),
            // A wildcard is not the name of a server.
            _ => self.names().iter().any(|own| own == name),
        }
    }
}

fn parse_key(text: &[u8]) -> Result<PrivateKeyDer<'static>, CertificateFault> {
    PrivateKeyDer::from_pem_slice(text).map_err(|error| {
        let text = String::from_utf8_lossy(text);
        // The markers of PKCS #8 and of OpenSSL's older format.
        if text.contains("BEGIN ENCRYPTED PRIVATE KEY") || text.contains("Proc-Type: 4,ENCRYPTED") {
            CertificateFault::EncryptedKey
        } else if matches!(error, pem::Error::NoItemsFound) {
            CertificateFault::NoKey
        } else {
            CertificateFault::DamagedKey
        }
    })
}

//! What `/readyz` and the metrics show of the certificate. It is public, so it has no paths.

use serde::{Deserialize, Serialize};

/// The time before the end of a certificate in which it should have been renewed: two weeks.
const RENEWAL_MS: u64 = 14 * domain::DAY_MS;

/// The certificate that customers get.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct CertificateStatus {
    /// When it becomes valid, in Unix milliseconds.
    pub starts_ms: u64,
    /// When it or its issuer's certificate expires, whichever is earlier, in Unix milliseconds.
    pub ends_ms: u64,
    /// Why the current certificate and key files were rejected.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rejection: Option<CertificateFault>,
    /// Whether the shop renews it automatically.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub automatic: bool,
}

impl CertificateStatus {
    /// Whether browsers accept its dates.
    pub fn is_valid(&self, now_ms: u64) -> bool {
        (self.starts_ms..=self.ends_ms).contains(&now_ms)
    }

    /// Whether it ends within two weeks and within a sixth of its lifetime, or has ended. Renewals are due at a third.
    pub fn ends_soon(&self, now_ms: u64) -> bool {
        self.ends_ms.saturating_sub(now_ms) <= RENEWAL_MS.min(self.ends_ms.saturating_sub(self.starts_ms) / 6)
    }

    /// Whether it is not valid, ends soon, or its renewal was rejected.
    pub fn needs_attention(&self, now_ms: u64) -> bool {
        !self.is_valid(now_ms) || self.ends_soon(now_ms) || self.rejection.is_some()
    }

    #[expect(clippy::cast_precision_loss, reason = "exact for all dates")]
    pub(super) fn publish_metrics(&self) {
        metrics::gauge!("certificate_end_timestamp_seconds").set(self.ends_ms as f64 / 1000.0);
        metrics::gauge!("certificate_rejected").set(f64::from(u8::from(self.rejection.is_some())));
    }
}

/// Why a certificate and its key can't be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum CertificateFault {
    /// The certificate's file is missing or forbidden.
    #[error("the certificate file can't be read")]
    UnreadableCertificate,
    /// The certificate's file is empty, or has something else.
    #[error("the certificate file has no certificate in PEM format")]
    NoCertificate,
    /// The certificate's file can't be decoded.
    #[error("the certificate file is incomplete or damaged")]
    DamagedCertificate,
    /// The TLS library does not accept the certificate.
    #[error("the certificate is not a well-formed X.509 version 3 certificate")]
    UnsupportedCertificate,
    /// The key belongs to a later certificate of the chain.
    #[error("the chain is in the wrong order: the shop's own certificate has to come first")]
    WrongOrder,
    /// The intermediate certificate that browsers need is missing.
    #[error("the issuer's certificate is missing: use the file with the full chain")]
    MissingIssuer,
    /// The certificate has ended.
    #[error("the certificate has expired")]
    Expired,
    /// The intermediate certificate has ended.
    #[error("the issuer's certificate in the chain has expired")]
    ExpiredIssuer,
    /// The certificate starts in the future, by this machine's clock.
    #[error("the certificate is not valid yet")]
    NotYetValid,
    /// The certificate is that of another site.
    #[error(
        "the certificate covers none of the current certificate's names: if the shop has a new name, restart the frontend"
    )]
    OtherNames,
    /// The key's file is missing or forbidden.
    #[error("the key file can't be read")]
    UnreadableKey,
    /// The key's file is empty, or has something else.
    #[error("the key file has no private key in PEM format")]
    NoKey,
    /// The key's file can't be decoded.
    #[error("the key file is incomplete or damaged")]
    DamagedKey,
    /// The key needs a passphrase.
    #[error("the key is encrypted: store it without a passphrase")]
    EncryptedKey,
    /// The TLS library can't sign with the key.
    #[error("the key is not supported: use RSA with 2048 to 4096 bits, ECDSA with P-256 or P-384, or Ed25519")]
    UnsupportedKey,
    /// The key is that of another certificate.
    #[error("the key does not belong to the certificate")]
    KeyMismatch,
    /// A fault that this program doesn't know.
    #[error("the certificate can't be used")]
    #[serde(other)]
    Other,
}

impl CertificateFault {
    /// Whether the fault is in the key's file, not in that of the certificate.
    pub(super) fn is_about_key(self) -> bool {
        match self {
            Self::UnreadableKey
            | Self::NoKey
            | Self::DamagedKey
            | Self::EncryptedKey
            | Self::UnsupportedKey
            | Self::KeyMismatch => true,
            Self::UnreadableCertificate
            | Self::NoCertificate
            | Self::DamagedCertificate
            | Self::UnsupportedCertificate
            | Self::WrongOrder
            | Self::MissingIssuer
            | Self::Expired
            | Self::ExpiredIssuer
            | Self::NotYetValid
            | Self::OtherNames
            | Self::Other => false,
        }
    }
}

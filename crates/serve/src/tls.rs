//! Certificates for calls between replicas on different machines.
//!
//! Every process derives the same certificate authority from the cluster's token, and makes a certificate for itself when it
//! starts. So there are no certificate files to copy or to renew, and only a process with the token can call a replica or
//! answer as one. Only TLS 1.3 is used: recorded traffic stays unreadable even if the token is lost later.

use config::{Host, Secrets};
use rcgen::{
    BasicConstraints, CertificateParams, DnType, ExtendedKeyUsagePurpose, IsCa, Issuer, KeyPair, KeyUsagePurpose,
    PKCS_ED25519, SanType,
};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, PrivatePkcs8KeyDer};
use rustls::server::WebPkiClientVerifier;
use rustls::{ClientConfig, RootCertStore, ServerConfig};
use std::sync::Arc;
use web_client::cryptography;

/// Purpose of the derived key. Another text means another authority, so that replicas of two versions can't talk.
const KEY_PURPOSE: &str = "bookend 2026-12-23 key of the cluster's certificate authority";
/// The name by which replicas ask for the cluster's certificate. Others get the one for customers (ALPN, RFC 7301).
pub(crate) const PROTOCOL: &[u8] = b"bookend";
/// The PKCS #8 header of an Ed25519 key (RFC 8410, section 7). The 32 bytes of the key follow.
const PKCS8_HEADER: [u8; 16] =
    [0x30, 0x2e, 0x02, 0x01, 0x00, 0x30, 0x05, 0x06, 0x03, 0x2b, 0x65, 0x70, 0x04, 0x22, 0x04, 0x20];

/// The certificate authority of a cluster.
struct Authority {
    issuer: Issuer<'static, KeyPair>,
    roots: Arc<RootCertStore>,
}

/// A certificate and its key.
struct Identity {
    chain: Vec<CertificateDer<'static>>,
    key: PrivateKeyDer<'static>,
}

impl Authority {
    fn from_secrets(secrets: &Secrets) -> Self {
        // A machine that has missed a restore has another authority.
        let restore = secrets.restore().map_or_default(|restore| restore.to_string());
        let seed = blake3::derive_key(KEY_PURPOSE, [secrets.token.expose(), &restore].concat().as_bytes());
        let key = PrivatePkcs8KeyDer::from([PKCS8_HEADER.as_slice(), &seed].concat());
        let key = KeyPair::from_pkcs8_der_and_sign_algo(&key, &PKCS_ED25519).expect("any 32 bytes are an Ed25519 key");
        let mut params = CertificateParams::default();
        params.distinguished_name.push(DnType::CommonName, format!("Bookend cluster {}", secrets.cluster));
        params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        params.key_usages = vec![KeyUsagePurpose::KeyCertSign];
        let certificate = params.self_signed(&key).expect("an Ed25519 key signs");
        let mut roots = RootCertStore::empty();
        roots.add(certificate.der().clone()).expect("a certificate authority");
        Self { issuer: Issuer::new(params, key), roots: Arc::new(roots) }
    }

    /// Makes a certificate for a process, which others reach at `address`.
    fn issue(&self, address: Option<&Host>) -> Identity {
        let key = KeyPair::generate_for(&PKCS_ED25519).expect("the system gives random numbers");
        let mut params = CertificateParams::default();
        let subject = |host: &Host| match host {
            Host::Ip(ip) => SanType::IpAddress(*ip),
            Host::Name(name) => SanType::DnsName((**name).try_into().expect("a host name is ASCII")),
        };
        params.subject_alt_names = address.map(subject).into_iter().collect();
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth, ExtendedKeyUsagePurpose::ClientAuth];
        let certificate = params.signed_by(&key, &self.issuer).expect("an Ed25519 key signs");
        let key = PrivatePkcs8KeyDer::from(key.serialize_der());
        Identity { chain: vec![certificate.der().clone()], key: key.into() }
    }
}

/// The configuration of a replica's server, which others reach at `address`. It accepts only clients with a certificate of the
/// cluster.
pub(crate) fn server(secrets: &Secrets, address: &Host) -> ServerConfig {
    let authority = Authority::from_secrets(secrets);
    let verifier = WebPkiClientVerifier::builder_with_provider(authority.roots.clone(), cryptography());
    let Identity { chain, key } = authority.issue(Some(address));
    let mut config = ServerConfig::builder_with_provider(cryptography())
        .with_protocol_versions(&[&rustls::version::TLS13])
        .expect("the provider knows TLS 1.3")
        .with_client_cert_verifier(verifier.build().expect("there is a certificate authority"))
        .with_single_cert(chain, key)
        .expect("the key belongs to the certificate");
    config.alpn_protocols = vec![PROTOCOL.to_vec()];
    config
}

/// The configuration of a client, which accepts only servers of the cluster.
pub fn client(secrets: &Secrets) -> ClientConfig {
    let authority = Authority::from_secrets(secrets);
    let Identity { chain, key } = authority.issue(None);
    let mut config = ClientConfig::builder_with_provider(cryptography())
        .with_protocol_versions(&[&rustls::version::TLS13])
        .expect("the provider knows TLS 1.3")
        .with_root_certificates(authority.roots)
        .with_client_auth_cert(chain, key)
        .expect("the key belongs to the certificate");
    config.alpn_protocols = vec![PROTOCOL.to_vec()];
    config
}

//! Builders of HTTP clients that take from the system only what they need.
//!
//! `reqwest::Client::new()` reads the certificate authorities of the system, uses its proxy, and fails where it finds neither
//! authorities nor a cryptography provider. Most clients of a shop talk to its own replicas only.

use reqwest::ClientBuilder;
use reqwest::dns::{Addrs, Name, Resolve, Resolving};
use rustls::crypto::CryptoProvider;
use rustls::{ClientConfig, RootCertStore};
use std::sync::Arc;

/// The cryptography of all TLS connections.
#[expect(deprecated, reason = "the other provider takes a minute to build")]
pub fn cryptography() -> Arc<CryptoProvider> {
    Arc::new(rustls::crypto::ring::default_provider())
}

/// A client for plain HTTP. It trusts no certificate, so it refuses HTTPS.
pub fn plain() -> ClientBuilder {
    let builder = ClientConfig::builder_with_provider(cryptography());
    let builder = builder.with_protocol_versions(&[&rustls::version::TLS13]).expect("the provider knows TLS 1.3");
    with_tls(builder.with_root_certificates(RootCertStore::empty()).with_no_client_auth())
}

/// A client for HTTPS that trusts the certificate authorities of the system. Reads their files, so it blocks.
///
/// # Errors
/// If the system has no certificate authorities, with what to do.
pub fn with_system_roots() -> Result<ClientBuilder, &'static str> {
    let mut roots = RootCertStore::empty();
    roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
    if roots.is_empty() {
        return Err("this machine has no certificates for HTTPS: install the package ca-certificates");
    }
    let builder = ClientConfig::builder_with_provider(cryptography());
    let builder = builder.with_protocol_versions(rustls::ALL_VERSIONS).expect("the provider knows TLS 1.3");
    Ok(with_tls(builder.with_root_certificates(roots).with_no_client_auth()))
}

/// A client with this TLS configuration.
#[expect(clippy::disallowed_methods, reason = "every other client is built from this one")]
pub fn with_tls(tls: ClientConfig) -> ClientBuilder {
    reqwest::Client::builder().no_proxy().dns_resolver(Resolver).tls_backend_preconfigured(tls)
}

/// Looks names up with the crate [`resolver`].
struct Resolver;

impl Resolve for Resolver {
    fn resolve(&self, name: Name) -> Resolving {
        Box::pin(async move {
            // Port 0 stands for the URL's port.
            let addresses: Addrs = Box::new(resolver::resolve(name.as_str(), 0).await?.into_iter());
            Ok(addresses)
        })
    }
}

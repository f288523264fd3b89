//! An encrypted connection to a server.
//!
//! The driver's own TLS always trusts the public authorities, can't use a certificate of version 1, and takes no stream from its
//! caller. So the handshake happens here, and the driver reaches the stream through a Unix socket in a private directory.

use crate::tls::{Roots, TlsSettings};
use crate::{Error, Result};
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::client::{verify_server_cert_signed_by_trust_anchor, verify_server_name};
use rustls::crypto::{WebPkiSupportedAlgorithms, ring, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::pem::PemObject;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::ParsedCertificate;
use rustls::{CertificateError, ClientConfig, DigitallySignedStruct, RootCertStore, SignatureScheme};
use sqlx::ConnectOptions as _;
use sqlx::postgres::{PgConnectOptions, PgConnection};
use std::fmt::Display;
use std::fs::Permissions;
use std::io;
use std::net::SocketAddr;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::sync::Arc;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, copy_bidirectional_with_sizes};
use tokio::net::{TcpStream, UnixListener};
use tokio_rustls::TlsConnector;
use tokio_rustls::client::TlsStream;

/// The message `SSLRequest` of PostgreSQL's protocol: its length and its code.
const SSL_REQUEST: [u8; 8] = [0, 0, 0, 8, 4, 210, 22, 47];
/// Size of the buffer for each direction.
const BUFFER: usize = 32 << 10;

/// Connects to `server` with TLS, at the first of its `addresses` that accepts.
pub(crate) async fn connect(
    server: &PgConnectOptions,
    addresses: &[SocketAddr],
    config: ClientConfig,
) -> Result<PgConnection> {
    let mut encrypted = handshake(server, addresses, config).await?;
    let no_socket = |error| Error::Unusable(format!("TLS needs a socket in the temporary directory (TMPDIR): {error}"));
    let directory = tempfile::Builder::new().prefix("bookend-").permissions(Permissions::from_mode(0o700)).tempdir();
    let directory = directory.map_err(no_socket)?;
    let listener = UnixListener::bind(directory.path().join(format!(".s.PGSQL.{}", server.get_port())));
    let listener = listener.map_err(no_socket)?;
    let forward = async {
        let (mut plain, _) = listener.accept().await?;
        // It ends when either side closes, and the driver reports that.
        tokio::spawn(async move { copy_bidirectional_with_sizes(&mut plain, &mut encrypted, BUFFER, BUFFER).await });
        Ok::<_, sqlx::Error>(())
    };
    let local = server.clone().socket(directory.path());
    Ok(tokio::try_join!(local.connect(), forward)?.0)
}

async fn handshake(
    server: &PgConnectOptions,
    addresses: &[SocketAddr],
    config: ClientConfig,
) -> Result<TlsStream<TcpStream>> {
    let host = server.get_host().trim_matches(['[', ']']);
    let name = ServerName::try_from(host.to_owned()).map_err(|error| Error::Unusable(format!("{host}: {error}")))?;
    let request = async {
        let mut stream = TcpStream::connect(addresses).await?;
        stream.set_nodelay(true)?;
        stream.write_all(&SSL_REQUEST).await?;
        Ok::<_, io::Error>((stream.read_u8().await?, stream))
    };
    match request.await.map_err(sqlx::Error::Io)? {
        (b'S', stream) => TlsConnector::from(Arc::new(config)).connect(name, stream).await.map_err(handshake_error),
        (b'N', _) => Err(Error::Unusable("the server does not offer TLS".into())),
        _ => Err(Error::NoServer("the server answered the request for TLS with an error".into())),
    }
}

fn handshake_error(error: io::Error) -> Error {
    match error.get_ref().and_then(|cause| cause.downcast_ref::<rustls::Error>()) {
        Some(cause @ rustls::Error::InvalidCertificate(_)) => Error::Unusable(format!(
            "{cause}. The server's certificate must have X.509 version 3 and the signature of an authority in sslrootcert; \
             for verify-full, its subjectAltName must name the host"
        )),
        Some(cause) => Error::Unusable(format!("TLS failed: {cause}")),
        None => sqlx::Error::Io(error).into(),
    }
}

/// Reads the files of the settings. Each connection does so, because they may have been renewed.
pub(crate) fn config(settings: &TlsSettings) -> Result<ClientConfig> {
    #[expect(deprecated, reason = "the other provider takes a minute to build")]
    let provider = ring::default_provider();
    let verifier = Verifier {
        trusted: Trusted::load(&settings.roots)?,
        checks_host: settings.checks_host(),
        algorithms: provider.signature_verification_algorithms,
    };
    let builder = ClientConfig::builder_with_provider(Arc::new(provider)).with_safe_default_protocol_versions();
    let builder = builder.expect("ring has the default versions").dangerous();
    let builder = builder.with_custom_certificate_verifier(Arc::new(verifier));
    let Some((certificate, key)) = &settings.identity else { return Ok(builder.with_no_client_auth()) };
    let key = read_pem::<PrivateKeyDer<'_>>("sslkey", key)?.swap_remove(0);
    builder
        .with_client_auth_cert(read_pem("sslcert", certificate)?, key)
        .map_err(|error| Error::Unusable(format!("sslcert and sslkey can't be used: {error}")))
}

/// Reads the items of a PEM file, at least one. The text itself may stand in place of the path.
fn read_pem<T: PemObject>(parameter: &str, path: &Path) -> Result<Vec<T>> {
    let text = path.to_str().map(str::trim).filter(|text| text.starts_with("-----BEGIN"));
    let name = if text.is_some() { parameter.to_owned() } else { format!("{parameter} {}", path.display()) };
    let unusable = |reason: &dyn Display| Error::Unusable(format!("{name} can't be read: {reason}"));
    let bytes = text.map_or_else(|| std::fs::read(path), |text| Ok(text.into())).map_err(|error| unusable(&error))?;
    let items: Vec<T> = T::pem_slice_iter(&bytes).collect::<Result<_, _>>().map_err(|error| unusable(&error))?;
    if items.is_empty() { Err(unusable(&"it needs the format PEM, without a passphrase")) } else { Ok(items) }
}

/// The certificates of `sslrootcert`.
#[derive(Debug)]
struct Trusted {
    certificates: Vec<CertificateDer<'static>>,
    roots: RootCertStore,
}

impl Trusted {
    fn load(roots: &Roots) -> Result<Option<Self>> {
        let certificates = match roots {
            Roots::Unchecked => return Ok(None),
            Roots::File(path) => read_pem("sslrootcert", path)?,
            Roots::System => rustls_native_certs::load_native_certs().certs,
        };
        let mut roots = RootCertStore::empty();
        roots.add_parsable_certificates(certificates.iter().cloned());
        Ok(Some(Self { certificates, roots }))
    }
}

#[derive(Debug)]
struct Verifier {
    /// `None` if every certificate is accepted. Its signature of the handshake then proves nothing, and is not checked either.
    trusted: Option<Trusted>,
    checks_host: bool,
    algorithms: WebPkiSupportedAlgorithms,
}

impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        certificate: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        host: &ServerName<'_>,
        _ocsp_response: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, rustls::Error> {
        let Some(Trusted { certificates, roots }) = &self.trusted else { return Ok(ServerCertVerified::assertion()) };
        let parsed = ParsedCertificate::try_from(certificate)?;
        match verify_server_cert_signed_by_trust_anchor(&parsed, roots, intermediates, now, self.algorithms.all) {
            // OpenSSL marks a self-signed certificate as an authority, which rustls refuses for a server after it has checked
            // the dates. This very certificate is trusted, though.
            Err(rustls::Error::InvalidCertificate(CertificateError::Other(_)))
                if certificates.iter().any(|trusted| trusted.as_ref() == certificate.as_ref()) => {}
            result => result?,
        }
        if self.checks_host {
            verify_server_name(&parsed, host)?;
        }
        Ok(ServerCertVerified::assertion())
    }

    fn verify_tls12_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        match self.trusted {
            Some(_) => verify_tls12_signature(message, certificate, signature, &self.algorithms),
            None => Ok(HandshakeSignatureValid::assertion()),
        }
    }

    fn verify_tls13_signature(
        &self,
        message: &[u8],
        certificate: &CertificateDer<'_>,
        signature: &DigitallySignedStruct,
    ) -> Result<HandshakeSignatureValid, rustls::Error> {
        match self.trusted {
            Some(_) => verify_tls13_signature(message, certificate, signature, &self.algorithms),
            None => Ok(HandshakeSignatureValid::assertion()),
        }
    }

    fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
        self.algorithms.supported_schemes()
    }
}

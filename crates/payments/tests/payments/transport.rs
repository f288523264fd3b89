//! Tests the adapter for Stripe against a scripted server, for what the double does not do: TLS, redirects and permissions.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use payments::stripe::{Stripe, StripeApi};
use payments::{Failure, Provider as _};
use rustls::pki_types::PrivateKeyDer;
use rustls::{ServerConfig, ServerConnection, StreamOwned};
use std::io::{self, BufRead as _, BufReader, Read, Write};
use std::net::TcpListener;
use std::process::Command;
use std::sync::Arc;
use std::{env, fs, thread};

const EMPTY_LIST: &str = r#"{"data": [], "has_more": false}"#;
const MISSING: &str = r#"{"error": {"type": "invalid_request_error", "code": "resource_missing"}}"#;
const FORBIDDEN: &str = r#"{"error": {"type": "invalid_request_error", "message": "'rk_test_***a1' may not."}}"#;

/// Returns the response to the first line of a request.
type Script = fn(&str) -> String;

fn response(head: &str, body: &str) -> String {
    format!("HTTP/1.1 {head}\r\nConnection: close\r\nContent-Length: {}\r\n\r\n{body}", body.len())
}

/// Starts a server, and returns its address.
fn serve(tls: Option<Arc<ServerConfig>>, script: Script) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let scheme = if tls.is_some() { "https" } else { "http" };
    let url = format!("{scheme}://{}", listener.local_addr().expect("its address"));
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            // Some clients are meant to leave early.
            let _result = match tls.clone().map(|tls| ServerConnection::new(tls).expect("a TLS connection")) {
                Some(connection) => respond(StreamOwned::new(connection, stream), script),
                None => respond(stream, script),
            };
        }
    });
    url
}

fn respond(stream: impl Read + Write, script: Script) -> io::Result<()> {
    let mut reader = BufReader::new(stream);
    let head: Vec<String> = (&mut reader).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
    let length = head.iter().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
    reader.read_exact(&mut vec![0; length.unwrap_or(0)])?;
    let request = head.first().ok_or(io::ErrorKind::UnexpectedEof)?;
    reader.get_mut().write_all(script(request).as_bytes())?;
    reader.get_mut().flush()
}

async fn check(url: &str, key: &str) -> Result<(), Failure> {
    Stripe::new(&StripeApi::from_override(url).expect("a loopback address"), key).check().await
}

#[tokio::test]
async fn redirect_is_not_followed() {
    let url = serve(None, |request| {
        if request.contains("/moved") {
            response("200 OK", EMPTY_LIST)
        } else {
            response("307 Moved\r\nLocation: /moved", "")
        }
    });
    let expected = Failure::Unreadable("status 307 without a Stripe error message".into());
    assert_eq!(check(&url, "sk_test_a1").await, Err(expected));
}

#[tokio::test]
async fn response_has_a_size_limit() {
    let url = serve(None, |_| response("200 OK", &(" ".repeat(5 << 20) + EMPTY_LIST)));
    assert_eq!(check(&url, "sk_test_a1").await, Err(Failure::Unreadable("Stripe sent too large a response".into())));
}

#[tokio::test]
async fn restricted_key_has_to_write_sessions_and_refunds() {
    fn forbid(request: &str, path: &str) -> String {
        if request.starts_with("GET") {
            response("200 OK", EMPTY_LIST)
        } else if request.contains(path) {
            response("403 Forbidden", FORBIDDEN)
        } else {
            response("404 Not Found", MISSING)
        }
    }
    let check_with = async |script: Script| check(&serve(None, script), "rk_test_a1").await;
    let refusal = Err(Failure::BadKey("'[key]' may not.".into()));
    assert_eq!(check_with(|request| forbid(request, "/v1/customers")).await, Ok(()));
    assert_eq!(check_with(|request| forbid(request, "/v1/checkout")).await, refusal);
    assert_eq!(check_with(|request| forbid(request, "/v1/refunds")).await, refusal);
}

/// The system's certificates depend on the environment, so the test starts itself again as the client.
#[tokio::test]
async fn https_trusts_only_the_systems_certificates() {
    const SERVER: &str = "TEST_SERVER_URL";
    if let Ok(url) = env::var(SERVER) {
        println!("result: {:?}", check(&url, "sk_test_a1").await);
    } else {
        let (tls, certificate) = self_signed_server();
        let url = serve(Some(tls), |_| response("200 OK", EMPTY_LIST));
        let result_with = |certificates: &str| {
            let file = tempfile::NamedTempFile::new().expect("a file");
            fs::write(&file, certificates).expect("room for it");
            let output = Command::new(env::current_exe().expect("this program"))
                .args(["--exact", "transport::https_trusts_only_the_systems_certificates", "--nocapture"])
                .env(SERVER, &url)
                .env("SSL_CERT_FILE", file.path())
                .env_remove("SSL_CERT_DIR")
                .output()
                .expect("the client runs");
            let output = String::from_utf8_lossy(&output.stdout).into_owned();
            output.lines().find_map(|line| line.split_once("result: ")).expect("a result").1.to_owned()
        };
        assert_eq!(result_with(&certificate), "Ok(())");
        let result = result_with(&self_signed_server().1);
        assert!(result.contains("invalid peer certificate"), "{result}");
        let result = result_with("");
        assert!(result.contains("install the package ca-certificates"), "{result}");
    }
}

/// Returns the configuration of a server, and its certificate as PEM.
fn self_signed_server() -> (Arc<ServerConfig>, String) {
    let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).expect("a certificate");
    let key = PrivateKeyDer::Pkcs8(identity.signing_key.serialize_der().into());
    let builder = ServerConfig::builder_with_provider(web_client::cryptography());
    let builder = builder.with_protocol_versions(rustls::ALL_VERSIONS).expect("the provider knows TLS 1.3");
    let tls = builder.with_no_client_auth().with_single_cert(vec![identity.cert.der().clone()], key);
    let pem =
        format!("-----BEGIN CERTIFICATE-----\n{}\n-----END CERTIFICATE-----\n", STANDARD.encode(identity.cert.der()));
    (Arc::new(tls.expect("a valid certificate")), pem)
}

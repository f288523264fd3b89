//! Tests calls between replicas on different machines. Other loopback addresses stand for the other machines.

use crate::stage::{self, Running, caller, member, secrets, start, start_with};
use actix_web::web;
use config::{CertificateFiles, Secrets};
use peers::Caller;
use serve::{Certificate, Insider, Operator, OwnMachine};
use std::net::{IpAddr, Ipv4Addr};
use std::sync::Arc;
use std::time::Duration;

async fn replicas_only(_: Insider) -> &'static str {
    "\"for replicas\""
}

async fn operators_only(_: Operator) -> &'static str {
    "for operators"
}

async fn own_machine_only(_: OwnMachine) -> &'static str {
    "for this machine"
}

async fn public() -> &'static str {
    "for everybody"
}

fn secrets_of_several_machines() -> Secrets {
    Secrets { encrypt: true, ..secrets() }
}

fn shop(secrets: &Secrets) -> Running {
    start(member("catalogA", 0), secrets, |config| {
        config.route("/replicas", web::get().to(replicas_only));
        config.route("/own-machine", web::get().to(own_machine_only));
        config.route("/operators", web::get().to(operators_only));
        config.route("/public", web::get().to(public));
    })
}

/// Sends a GET over plain HTTP with the token, from this address.
async fn get_from(source: [u8; 4], shop: &Running, path: &str, secrets: &Secrets) -> (u16, String) {
    let client = web_client::plain().local_address(IpAddr::V4(Ipv4Addr::from(source))).build().unwrap();
    let request = client.get(shop.url(path)).bearer_auth(secrets.token.expose());
    let answer = request.header("bookend-cluster", secrets.cluster.to_string()).send().await.unwrap();
    (answer.status().as_u16(), answer.text().await.unwrap())
}

#[tokio::test]
async fn replicas_call_each_other_with_certificates_of_their_cluster_only() {
    let ours = secrets_of_several_machines();
    let shop = shop(&ours);
    let ask = async |caller: Caller| caller.call(&shop.member, &stage::get::<String>("/replicas")).await;
    assert_eq!(ask(caller(&ours)).await.unwrap(), "for replicas");
    let stranger = ask(caller(&secrets_of_several_machines())).await.unwrap_err();
    assert!(stranger.definite() && stranger.shows_it_is_down(), "nothing was sent: {stranger}");
    shop.stop().await;
}

#[tokio::test]
async fn a_replica_sends_nothing_to_a_server_without_a_certificate_of_its_cluster() {
    let ours = secrets_of_several_machines();
    for other in [secrets_of_several_machines(), secrets()] {
        let shop = shop(&other);
        let refused = caller(&ours).call(&shop.member, &stage::get::<String>("/public")).await.unwrap_err();
        assert!(refused.definite(), "{refused}");
        shop.stop().await;
    }
}

/// Writes a new certificate for 127.0.0.1, and returns a client that trusts it alone.
fn new_certificate(files: &CertificateFiles, source: [u8; 4]) -> reqwest::Client {
    let certificate = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
    std::fs::write(&files.certificate, certificate.cert.pem()).unwrap();
    std::fs::write(&files.key, certificate.signing_key.serialize_pem()).unwrap();
    let mut roots = rustls::RootCertStore::empty();
    roots.add(certificate.cert.der().clone()).unwrap();
    let tls = rustls::ClientConfig::builder_with_provider(web_client::cryptography());
    let tls = tls.with_protocol_versions(&[&rustls::version::TLS13]).unwrap().with_root_certificates(roots);
    let client = web_client::with_tls(tls.with_no_client_auth()).local_address(IpAddr::V4(Ipv4Addr::from(source)));
    client.redirect(reqwest::redirect::Policy::none()).build().unwrap()
}

#[tokio::test]
async fn customers_use_https_while_replicas_use_the_certificates_of_their_cluster() {
    let folder = tempfile::tempdir().unwrap();
    let [certificate, key] = ["shop.pem", "shop.key"].map(|name| folder.path().join(name));
    let files = CertificateFiles { certificate, key };
    assert!(Certificate::open(files.clone()).unwrap_err().to_string().contains("shop.pem: "));
    let customer = new_certificate(&files, [127, 0, 0, 2]);
    let ours = secrets_of_several_machines();
    let certificate = Some(Arc::new(Certificate::open(files.clone()).unwrap()));
    let shop = start_with(certificate, member("frontend", 0), &ours, |config| {
        config.route("/public", web::get().to(public));
        config.route("/replicas", web::get().to(replicas_only));
    });
    let get = async |url: String| customer.get(url).bearer_auth(ours.token.expose()).send().await.unwrap();
    let secure = shop.url("/public?a=b").replace("http:", "https:");
    assert_eq!(get(secure.clone()).await.text().await.unwrap(), "for everybody");
    assert_eq!(get(shop.url("/replicas").replace("http:", "https:")).await.status(), 403);
    let plain = get(shop.url("/public?a=b")).await;
    assert_eq!((plain.status().as_u16(), plain.headers()["location"].to_str().unwrap()), (308, secure.as_str()));
    assert_eq!(get(shop.url("/healthz")).await.status(), 200);
    assert_eq!(get_from([127, 0, 0, 1], &shop, "/public", &ours).await.0, 200, "the same machine");
    let replica: String = caller(&ours).call(&shop.member, &stage::get("/replicas")).await.unwrap();
    assert_eq!(replica, "for replicas");

    let later_customer = new_certificate(&files, [127, 0, 0, 2]);
    let renewal = async {
        while later_customer.get(&secure).send().await.is_err() {
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(20), renewal).await.expect("the renewed certificate is shown");
    shop.stop().await;
}

#[tokio::test]
async fn from_another_machine_the_token_opens_nothing_without_encryption() {
    let ours = secrets_of_several_machines();
    let shop = shop(&ours);
    for (path, text) in [("/replicas", "\"for replicas\""), ("/operators", "for operators")] {
        assert_eq!(get_from([127, 0, 0, 1], &shop, path, &ours).await, (200, text.to_owned()), "the same machine");
        let (status, body) = get_from([127, 0, 0, 2], &shop, path, &ours).await;
        assert!(status == 403 && body.contains("not-encrypted"), "{body}");
    }
    assert_eq!(get_from([127, 0, 0, 2], &shop, "/public", &ours).await, (200, "for everybody".to_owned()));
    shop.stop().await;
}

#[tokio::test]
async fn only_the_own_machine_needs_no_token() {
    let ours = secrets();
    let shop = shop(&ours);
    let request = |source: [u8; 4]| {
        web_client::plain().local_address(IpAddr::from(source)).build().unwrap().get(shop.url("/own-machine"))
    };
    let (own, other) = ([127, 0, 0, 1], [127, 0, 0, 2]);
    for (request, status) in [
        (request(own), 200),
        (request(own).header("X-Forwarded-For", "192.0.2.7"), 401),
        (request(other), 401),
        (request(other).bearer_auth(ours.operator.expose()), 200),
    ] {
        assert_eq!(request.send().await.unwrap().status(), status);
    }
    shop.stop().await;
}

#[tokio::test]
async fn replicas_from_before_and_after_a_restore_refuse_each_other() {
    for old in [secrets(), secrets_of_several_machines()] {
        let new = Secrets { restores: vec![config::Restore { at_ms: 2, backup_ms: 1 }], ..old.clone() };
        for (server, client) in [(&old, &new), (&new, &old)] {
            let shop = shop(server);
            let ask = async |secrets| caller(secrets).call(&shop.member, &stage::get::<String>("/replicas")).await;
            assert!(ask(server).await.is_ok());
            // Between machines, the handshake fails already.
            assert_eq!(matches!(ask(client).await.unwrap_err(), peers::CallError::Refused { .. }), !old.encrypt);
            shop.stop().await;
        }
    }
}

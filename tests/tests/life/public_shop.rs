//! `bookend up --url`: the address, the safe defaults, and certificates from an authority.

mod authority;

use crate::installation::Installation;
use crate::shop_backups::add_to_env_cfg;
use authority::Authority;
use reqwest::Method;
use rustls::pki_types::{CertificateDer, pem::PemObject as _};
use std::collections::BTreeSet;
use std::fs;
use std::process::Stdio;
use std::time::Instant;
use tests::commands::beside;
use tests::service::{Service, TASK_TIMEOUT, until_status};
use tests::special_orders::{ORDERABLE_STOCK, waits_for};
use tests::{Answer, Cluster, ShopCertificate, assert_has, assert_lacks};
use tokio::net::TcpStream;

#[tokio::test]
async fn a_stored_address_is_in_links_and_keeps_strangers_out() {
    const URL: &str = "https://xn--bcher-kva.example";
    let service = Service::start_with_stock(Cluster::builder().in_files(), ORDERABLE_STOCK).await;
    let shop = &service.shop;
    shop.closes().await;
    let mut bookend = Installation::new(shop);
    bookend.variables.push(("SHOP_URL", "https://old.example".into()));
    assert_has(&bookend.run("up", 0).await, &["https://old.example/desk/welcome?code="]);
    for path in ["/metrics", "/buy?id=1"] {
        until_status(401, async || shop.get("frontend", path).await).await;
    }

    bookend.variables.clear();
    assert_has(
        &bookend.run("up --url https://Bücher.example/ --behind-proxy", 0).await,
        &[&format!("{URL}/desk/welcome?code=")],
    );
    assert_eq!(shop.get("frontend", "/readyz").await.has_status(200).text, r#"{"ready":true}"#);
    shop.get("frontend", "/metrics").await.has_status(401);
    Answer::to(shop.operator().request(Method::GET, "frontend", "/metrics")).await.has_status(200);
    service.desk.wait_for_text("/desk/today", &["links in emails go to a different address"]).await;
    service.submits("/desk/settings", &[("url", "")]).await;
    waits_for(&service, "elif", 1, "on-receipt", 201).await;
    service.mail("elif@example.org", &format!("{URL}/orders/")).await;

    shop.get("frontend", "/buy?id=1").await.has_status(401);
    service.submits("/desk/settings", &[("open_purchases", "everyone")]).await;
    until_status(200, async || shop.get("frontend", "/buy?id=1").await).await;
    // A frontend that can't read the settings remembers this choice, so the purchase fails only for lack of replicas.
    bookend.run("down", 0).await;
    shop.restart("frontend").await;
    assert_lacks(&shop.get("frontend", "/buy?id=1").await.has_status(503).text, &["settings"]);
}

#[tokio::test]
async fn a_refused_address_changes_nothing() {
    let shop = Cluster::builder().in_files().bare();
    let taken = std::net::TcpListener::bind("127.0.0.1:0").expect("a port");
    let port = taken.local_addr().expect("an address").port();
    add_to_env_cfg(&shop, &format!("acme_http_port={port}\n"));
    let env_cfg = || fs::read_to_string(beside(&shop, "env.cfg")).expect("read");
    let before = env_cfg();
    let bookend = Installation::new(&shop);
    for (url, words) in [
        ("shop.example.org", "give the full address"),
        ("https://example.org/shop", "only scheme, host and port"),
        ("https://a;b.example.org", "letters, digits and hyphens"),
        ("https://192.0.2.1", "your own domain"),
        ("https://shop.example", "your own domain"),
        ("https://shop.example.org", &format!("port {port} is used by another program")),
    ] {
        assert_has(&bookend.run(&format!("up --url {url}"), 2).await, &[words]);
        assert_eq!(env_cfg(), before);
    }
}

#[tokio::test]
async fn an_own_certificate_is_served_at_the_address_that_up_prints() {
    let certificate = ShopCertificate::new(-1..90);
    let shop = Cluster::builder().in_files().carts(0).certificate(&certificate).prepare().await;
    let free = std::net::TcpListener::bind("127.0.0.1:0").and_then(|socket| socket.local_addr()).expect("a port");
    let url = format!("https://shop.example:{}", free.port());
    let bookend = Installation::new(&shop);
    add_to_env_cfg(&shop, &format!("url={url}\n"));
    let advice = format!("Run `bookend up --url {url}`");
    assert_has(&bookend.run("up", 0).await, &[&advice]);
    assert_has(&bookend.run("status", 1).await, &[&advice]);

    assert_has(&bookend.run(&format!("up --url {url}"), 0).await, &[&format!("The shop:     {url}/")]);
    bookend.run("status", 0).await;
    let mut roots = rustls::RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(certificate.files().certificate).expect("a file")).expect("a certificate");
    let tls = rustls::ClientConfig::builder_with_provider(web_client::cryptography());
    let tls = tls.with_safe_default_protocol_versions().expect("TLS").with_root_certificates(roots);
    let browser = web_client::with_tls(tls.with_no_client_auth()).resolve("shop.example", free).build();
    Answer::to(browser.expect("a client").get(format!("{url}/lookup?id=1"))).await.has_status(200);

    let other = url.replace("shop.example", "www.shop.example");
    assert_has(&bookend.run(&format!("up --url {other}"), 0).await, &["is not a certificate for www.shop.example"]);
    bookend.run("status", 1).await;

    bookend.run(&format!("up --url {url} --behind-proxy"), 0).await;
    assert!(TcpStream::connect(free).await.is_err(), "the port is left to the proxy");
}

/// Returns the shop's program, and its future address.
fn install<'a>(shop: &'a Cluster, authority: &Authority, directory: &str) -> (Installation<'a>, String) {
    let [http, https, _] = authority.free_ports();
    add_to_env_cfg(shop, &format!("acme_directory={directory}\nacme_http_port={http}\nalarm_after=1s\n"));
    let mut bookend = Installation::new(shop);
    bookend.variables.push(("SSL_CERT_FILE", authority.certificate_file()));
    (bookend, format!("https://localhost:{https}"))
}

#[tokio::test]
async fn two_frontends_renew_once_and_lose_no_request_with_pebble() {
    let mut authority = Authority::new();
    let [http, ..] = authority.free_ports();
    authority.start(http).await;
    let (advice, is_due) = tokio::sync::watch::channel(false);
    let shop = Cluster::builder().frontends(2).in_files().prepare().await;
    let (bookend, url) = install(&shop, &authority, &authority.with_renewal_information(is_due).await);
    let output = bookend.run(&format!("up --url {url}"), 0).await;
    let browser = authority.browser().await;
    Answer::to(browser.get(output.split_whitespace().find(|word| word.contains("welcome")).expect(&output)))
        .await
        .has_status(200);
    let moved = browser.get(format!("http://localhost:{http}/lookup?id=1")).send().await.expect("an answer");
    assert_eq!(moved.url().as_str(), format!("{url}/lookup?id=1"));

    // Without their history, the frontends ask for advice at their start, and not after half a day.
    bookend.run("down", 0).await;
    let folder = shop.paths().root().join("acme/127.0.0.1");
    fs::remove_file(folder.join("localhost.json")).expect("removed");
    let lock = fs::File::open(folder).expect("a folder");
    lock.lock().expect("locked");
    advice.send_replace(true);
    let began = Instant::now();
    let visit = async || {
        let response = browser
            .get(format!("{url}/lookup?id=1"))
            .send()
            .await
            .and_then(reqwest::Response::error_for_status)
            .expect("a book");
        response
            .extensions()
            .get::<reqwest::tls::TlsInfo>()
            .and_then(|info| info.peer_certificate())
            .expect("a certificate")
            .to_vec()
    };
    bookend.kill_at("up", "replicas are ready").await;
    let old = visit().await;
    let customer = async |_| {
        let mut last = vec![old.clone()];
        while last.contains(&old) {
            assert!(began.elapsed() < TASK_TIMEOUT * 2, "no renewal");
            last.insert(0, visit().await);
            last.truncate(20);
        }
        last
    };
    drop(lock);
    let certificates: BTreeSet<_> =
        futures::future::join_all((0..8).map(customer)).await.into_iter().flatten().collect();
    assert_eq!((certificates.len(), authority.count("Issued certificate")), (1, 2));
}

#[tokio::test]
async fn failures_name_their_cause_and_stay_within_the_limits_with_pebble() {
    let mut authority = Authority::new();
    let [http, _, elsewhere] = authority.free_ports();
    let shop = Cluster::builder().carts(0).in_files().prepare().await;
    let (bookend, url) = install(&shop, &authority, &authority.directory());
    assert_has(&bookend.run(&format!("up --url {url}"), 1).await, &["can't be reached: Connection refused"]);
    tests::desk::at_desk(&shop, "Ann").await.wait_for_text("/desk/alarms", &["No certificate", "bookend up"]).await;

    authority.start(elsewhere).await;
    assert_has(
        &bookend.run("up", 1).await,
        &["connection refused", "localhost points to", &format!("port {http} through")],
    );
    for _ in 0..4 {
        bookend.run("reload frontend", 0).await;
        bookend.run("up", 1).await;
    }
    assert!(authority.count("Added order") <= 3);
    assert_has(&bookend.run("status --ignore-alarms", 0).await, &["Because of the authority's limits"]);

    // As after an hour.
    authority.start(http).await;
    fs::remove_file(shop.paths().root().join("acme/127.0.0.1/localhost.json")).expect("removed");
    bookend.run("up", 0).await;
    Answer::to(authority.browser().await.get(url)).await.has_status(200);
}

#[tokio::test]
async fn a_container_s_settings_outlast_its_template() {
    let shop = Cluster::builder().carts(0).in_files().prepare().await;
    let env_cfg = beside(&shop, "env.cfg");
    let template = format!("# Template: of a test\n{}", fs::read_to_string(&env_cfg).expect("read"));
    fs::write(&env_cfg, &template).expect("written");
    let bookend = Installation::new(&shop);
    bookend.run("up --url https://shop.example --behind-proxy", 0).await;
    assert_eq!(fs::read_to_string(&env_cfg).expect("read"), template);
    bookend.run("down", 0).await;
    assert_has(&bookend.run("up", 0).await, &["https://shop.example"]);
    shop.get("frontend", "/metrics").await.has_status(401);
}

/// Starts the frontend with these limits of open files, and opens connections that send nothing.
async fn hold_connections(shop: &Cluster, limits: &str, count: usize) -> (tokio::process::Child, Vec<TcpStream>) {
    let mut command = shop.files().direct(std::process::Command::new("sh"));
    command
        .args(["-c", &format!("{limits} && exec \"$0\" frontend serve --name frontend")])
        .arg(tests::bookend().path());
    let frontend =
        tokio::process::Command::from(command).stdout(Stdio::null()).kill_on_drop(true).spawn().expect("it runs");
    let address = shop.roster().member("frontend").expect("a frontend").listen_address(false);
    let connect = async || TcpStream::connect(address).await.map_err(|error| error.to_string());
    let mut streams = vec![tests::wait_until(TASK_TIMEOUT, "the frontend listens", connect).await];
    for _ in 1..count {
        streams.push(connect().await.expect("room in the backlog"));
    }
    (frontend, streams)
}

#[tokio::test]
async fn a_frontend_raises_its_limit_of_files_and_reports_when_it_has_no_connection_left() {
    let shop = Cluster::builder().in_files().env_cfg("alarm_after=1s\n").start().await;
    shop.stop("frontend").await;
    let (mut frontend, streams) = hold_connections(&shop, "ulimit -Sn 128", 200).await;
    let limits = fs::read_to_string(format!("/proc/{}/limits", frontend.id().expect("it runs"))).expect("read");
    let soft: u32 = tests::between(&limits, "Max open files", "files")
        .split_whitespace()
        .next()
        .and_then(|soft| soft.parse().ok())
        .expect(&limits);
    assert!(soft > 128, "{limits}");
    frontend.kill().await.expect("it ends");
    drop(streams);

    // With 512 files, it takes 128 connections.
    let (_frontend, mut streams) = hold_connections(&shop, "ulimit -n 512", 600).await;
    let record = shop.paths().root().join("frontend/alarms.json");
    tests::wait_until(TASK_TIMEOUT, "the alarm is recorded", async || {
        let text = fs::read_to_string(&record).unwrap_or_default();
        if text.contains("connections") { Ok(()) } else { Err(text) }
    })
    .await;
    streams.clear();
    until_status(200, async || shop.get("frontend", "/lookup?id=1").await).await;
}

//! Host names, in `env.cfg` and in the addresses of covers.

use super::{CATCH_UP_TIMEOUT, CUSTOMERS, Shop, TWO, four_machines};
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use rustls::{ServerConfig, ServerConnection, StreamOwned};
use std::fs;
use std::io::{self, BufRead as _, BufReader, Write as _};
use std::net::{Ipv4Addr, TcpListener, UdpSocket};
use std::process::Stdio;
use std::sync::Arc;
use std::thread;
use tempfile::TempDir;
use tests::commands::output_text;
use tests::{Customer, ShopCertificate, assert_has, repository, wait_until};

impl Shop {
    /// Gives the machines the names `one` and `two` in `env.cfg`.
    fn use_names(&self) {
        let file = self.folder.path().join("env.cfg");
        let text = fs::read_to_string(&file).expect("read");
        fs::write(file, text.replace("10.77.0.1", "one").replace("10.77.0.2", "two")).expect("written");
    }

    /// Waits until the first frontend finds all catalogs and order replicas ready.
    fn wait_until_connected(&self) {
        self.machines.run(CUSTOMERS, async || {
            let frontend = Customer::from_address(self.url("frontend"));
            wait_until(CATCH_UP_TIMEOUT * 2, "the frontend reaches all replicas", async || {
                let metrics = frontend.get("/metrics").await.text;
                let states: Vec<&str> = metrics.lines().filter(|line| line.starts_with("peer_ready")).collect();
                if states.iter().all(|line| line.ends_with(" 1")) { Ok(()) } else { Err(states.join("\n")) }
            })
            .await;
        });
    }
}

#[test]
fn a_name_is_waited_for_and_may_move_to_another_address_with_namespaces() {
    let shop = Shop::new(four_machines(), &TWO, TempDir::with_prefix("bookend-names-").expect("a folder"));
    shop.use_names();
    let [one, two, moved] = [1, 2, 22].map(|number| shop.machines.address(number));
    shop.machines.set_names(&[("one", one)]);
    let stock = shop.write_stock([(1, 100)]);
    assert_has(
        &shop.succeeds(1, &["--here", "up", "--stock", &stock]),
        &["No address was found for two (catalogB_ip)"],
    );
    assert_has(&shop.bookend(1, &["status"]).1, &["the name two has no address"]);
    assert_eq!(shop.sells("frontend"), 1);

    shop.copy_secrets();
    let mut up = shop.command(2, &["--here", "up"]).stdout(Stdio::piped()).spawn().expect("it can be run");
    let mut lines = BufReader::new(up.stdout.take().expect("piped")).lines().map_while(Result::ok);
    assert_eq!(lines.next().as_deref(), Some("Waiting for the address of two (catalogB_ip)."));
    shop.machines.set_names(&[("one", one), ("two", two)]);
    assert_has(&lines.collect::<String>(), &["All 3 replicas are ready"]);
    assert!(up.wait().expect("it ends").success());
    shop.wait_until_connected();

    // The first machine's connections are not even closed.
    shop.machines.lose(2);
    shop.machines.change_address(2, moved);
    shop.machines.set_names(&[("one", one), ("two", moved)]);
    assert_eq!(shop.sells("frontend"), 1);
    shop.machines.reconnect(2);
    shop.succeeds(2, &["--here", "up"]);
    shop.wait_until_connected();
    assert_has(&shop.succeeds(1, &["status"]), &["http://two:8014"]);
}

#[test]
fn a_shop_keeps_its_data_when_its_addresses_become_names_with_namespaces_with_ssh() {
    let mut machines = four_machines();
    machines.set_names(&[("one", machines.address(1)), ("two", machines.address(2))]);
    let folder = TempDir::with_prefix("bookend-names-").expect("a folder");
    machines.open_ssh([2], folder.path());
    let shop = Shop::new(machines, &TWO, folder);
    shop.succeeds(1, &["up", "--stock", &shop.write_stock([(1, 2)])]);
    shop.sells("frontend");
    shop.succeeds(1, &["down"]);
    shop.use_names();
    assert_has(&shop.succeeds(1, &["up"]), &["All 6 replicas are ready"]);
    shop.sells("frontendB");
    shop.has_orders("orderB", 2);
}

#[test]
fn a_silent_name_server_delays_no_new_connection_with_namespaces() {
    let shop = Shop::new(four_machines(), &TWO, TempDir::with_prefix("bookend-names-").expect("a folder"));
    shop.use_names();
    shop.machines.set_names(&[("one", shop.machines.address(1)), ("two", shop.machines.address(2))]);
    shop.machines.ask_own_name_server(1);
    shop.succeeds(1, &["--here", "up", "--stock", &shop.write_stock([(1, 100)])]);
    shop.copy_secrets();

    // So far its port was closed, which the system notices at once.
    let _silent = shop.machines.run(1, async || UdpSocket::bind("127.0.0.1:53").expect("a free port"));
    shop.succeeds(2, &["--here", "up"]);
    shop.wait_until_connected();
    shop.sells("frontend");
}

/// Answers every request with a picture, over TLS.
fn serve_picture(listener: &TcpListener, certificate: &ShopCertificate) -> impl FnOnce() + use<> {
    let files = certificate.files();
    let chain = vec![CertificateDer::from_pem_file(files.certificate).expect("a certificate")];
    let config = ServerConfig::builder_with_provider(web_client::cryptography()).with_safe_default_protocol_versions();
    let key = PrivateKeyDer::from_pem_file(files.key).expect("a key");
    let config = Arc::new(config.expect("TLS").with_no_client_auth().with_single_cert(chain, key).expect("a pair"));
    let picture = fs::read(repository().join("frontend/static/icon-192.png")).expect("an icon of the shop");
    let listener = listener.try_clone().expect("a socket");
    let respond = move |stream| -> io::Result<()> {
        let mut stream = StreamOwned::new(ServerConnection::new(Arc::clone(&config)).expect("a session"), stream);
        BufReader::new(&mut stream)
            .lines()
            .find(|line| !line.as_ref().is_ok_and(|line| !line.is_empty()))
            .transpose()?;
        write!(stream, "HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n", picture.len())?;
        stream.write_all(&picture)
    };
    // A client that distrusts the certificate breaks off.
    move || listener.incoming().flatten().for_each(|stream| drop(respond(stream)))
}

#[test]
fn a_cover_is_downloaded_over_tls_from_a_trusted_server_with_namespaces() {
    const REPLICAS: [(&str, u8); 3] = [("frontend", 1), ("catalogA", 1), ("orderA", 1)];
    // Covers come only from public addresses. This one exists inside the machine's namespace, which has no way out.
    const PUBLIC: Ipv4Addr = Ipv4Addr::new(93, 184, 216, 34);
    let shop = Shop::new(four_machines(), &REPLICAS, TempDir::with_prefix("bookend-covers-").expect("a folder"));
    let mut add = shop.machines.command(1, "ip".as_ref());
    assert!(add.args(["address", "add", &PUBLIC.to_string(), "dev", "lo"]).status().expect("it runs").success());
    shop.machines.set_names(&[("shop.example", PUBLIC)]);
    let (certificate, other) = (ShopCertificate::new(-1..1), ShopCertificate::new(-1..1));
    let listener = shop.machines.run(1, async || TcpListener::bind((PUBLIC, 443)).expect("a free port"));
    thread::spawn(serve_picture(&listener, &certificate));
    shop.succeeds(1, &["up", "--stock", &shop.write_stock([(1, 1)])]);

    let file = shop.folder.path().join("books.csv");
    fs::write(&file, "isbn,title,topic,price,cover\n9780306406157,First,pictures,10,https://shop.example/7.png\n")
        .expect("written");
    let import = |trusted: &ShopCertificate| {
        let mut command = shop.command(1, &["catalog", "import", &file.to_string_lossy(), "--covers"]);
        output_text(&command.env("SSL_CERT_FILE", trusted.files().certificate).output().expect("it runs"))
    };
    assert_has(&import(&other), &["invalid peer certificate", "Covers imported: 0. Not imported: 1."]);
    assert_has(&import(&certificate), &["Covers imported: 1."]);
}

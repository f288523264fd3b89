//! A shop on one machine behind nginx. Other loopback addresses stand for the visitors.

use super::{TIMEOUT, assert_own_rate_limit, exhaust_rate_limit, nginx_arguments, server_program};
use reqwest::Method;
use std::net::IpAddr;
use std::process::Command;
use tempfile::TempDir;
use tests::{Cluster, Customer, Ports, Process, seed, wait_until};

#[tokio::test]
async fn a_shop_sells_at_one_address_while_a_frontend_is_stopped_with_nginx() {
    let stock = format!("{}\n1,Title,Author,1900,en,either/or,12.50,100000\n", seed::HEADER);
    let shop = Cluster::replicated().frontends(2).stock(stock).start().await;
    let ports = Ports::reserve(1).expect("a free port");
    let url = format!("http://127.0.0.1:{}", ports.port(0));
    let config = String::from_utf8(shop.bookend(&["proxy", "nginx", "--url", &url]).await.stdout).expect("text");
    let folder = TempDir::new().expect("a folder");
    let mut command = Command::new(server_program("nginx"));
    let nginx = Process::from_command(command.args(nginx_arguments(folder.path(), &config)));
    let _nginx = nginx.expect("nginx is installed (Debian: apt-get install nginx)");
    let customer = Customer::from_address(url.clone());
    wait_until(TIMEOUT, "nginx answers", async || customer.looks_up(1).await.map_err(|answer| answer.to_string()))
        .await;

    customer.opens("/topics/either%2For").await.has_status(200);
    customer.presses_buy(1).await.has_status(303);
    let mut events = customer.request(Method::GET, "/books/1/events").send().await.expect("a stream");
    assert!(events.chunk().await.expect("an event arrives while the stream is open").is_some());
    drop(events);
    let keyed = customer.buys_with_key(1, 1, "mine").await.expect("sold");
    assert_eq!(keyed.answer.header("idempotency-key"), "mine");
    let key = customer.get("/buy?id=1").await.has_status(200).header("idempotency-key").to_owned();
    assert!(key.len() == 32 && !key.contains('-'), "a purchase that nginx may repeat has nginx's key: {key}");

    // One after the other, as `bookend reload` restarts them. The customer is at one of them.
    for frontend in ["frontend", "frontendB"] {
        shop.stop(frontend).await;
        for _ in 0..5 {
            customer.buys(1, 1).await.unwrap_or_else(|answer| panic!("without {frontend}: {answer}"));
        }
        shop.launch(frontend);
        shop.wait_until_ready(frontend).await;
    }

    // Each frontend counts for itself, so both visitors have to use the same one.
    shop.stop("frontendB").await;
    let visitor = |number| {
        web_client::plain().local_address(IpAddr::from([127, 0, 0, number])).timeout(TIMEOUT).build().expect("a client")
    };
    exhaust_rate_limit(&visitor(2), &url).await;
    assert_own_rate_limit(&visitor(3), &url).await;
}

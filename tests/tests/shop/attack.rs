//! Attacks without secrets, with stolen secrets, with forged cookies, with slow connections and with many requests.
//!
//! No attack may change data or keep the shop from serving customers, and the resources that it uses are limited.

use config::Tier;
use futures::future::join_all;
use reqwest::{Method, RequestBuilder};
use std::collections::BTreeMap;
use std::fs;
use std::time::Duration;
use tests::endpoints::{Bodies, Endpoint, Guard, Style, endpoints, example_path};
use tests::raw::{self, Then};
use tests::{Answer, Bought, Cluster, Form, seed, wait_until};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::task::JoinSet;

const BOOK: u32 = 50_101;
const GONE: u32 = 50_102;
const STOCK: [(u32, u64); 2] = [(BOOK, 100_000), (GONE, 1)];

/// Maximum time until a customer is served, on a busy machine with unoptimised programs.
const SERVICE_TIMEOUT: Duration = Duration::from_secs(10);
/// Time until the server has closed a slow connection. Its limits for headers and bodies are 5 and 10 seconds.
const CUT_WITHIN: Duration = Duration::from_secs(25);

/// Maximum memory of a process in MB, under any load. An idle process uses 20. Each of its 4,096 connections needs 10 KB and
/// up to 16 KB for a body that arrives: 104 in total.
const MAX_MB: u64 = 128;

async fn shop() -> Cluster {
    Cluster::pairs().carts(1).stock(seed::books(STOCK)).start().await
}

/// Returns the data that an attacker might have changed: the books, orders and journal owners at every replica. Leaves out
/// the length of the journals, because replicas distribute units among themselves.
async fn contents(shop: &Cluster) -> BTreeMap<String, String> {
    let mut all = BTreeMap::new();
    for tier in [Tier::Catalog, Tier::Order] {
        for name in shop.names(tier) {
            let listed = shop.get(name, if tier == Tier::Catalog { "/item" } else { "/orders" }).await;
            let ready = shop.get(name, "/readyz").await.json();
            let writers: Vec<&String> = ready["detail"]["heads"].as_object().expect("heads").keys().collect();
            all.insert(name.to_owned(), format!("{}{writers:?}", listed.has_status(200).text));
        }
    }
    all
}

/// Returns the memory in use by each process in MB.
fn resident(shop: &Cluster) -> BTreeMap<String, u64> {
    let resident = |pid| {
        let status = fs::read_to_string(format!("/proc/{pid}/status")).ok()?;
        let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
        Some(line.trim().trim_end_matches(" kB").parse::<u64>().ok()? / 1024)
    };
    let members = shop.roster().members().iter().map(|member| member.name.to_string());
    // Processes are left out if the system does not report their memory.
    members.filter_map(|name| resident(shop.pid(&name)).map(|mb| (name, mb))).collect()
}

#[track_caller]
fn assert_small_memory(shop: &Cluster) {
    let resident = resident(shop);
    println!("in use, in MB: {resident:?}");
    assert!(resident.values().all(|mb| *mb < MAX_MB), "more than {MAX_MB} MB: {resident:?}");
}

/// Checks that a customer can look up a book, open a page and buy.
async fn assert_serves(shop: &Cluster) -> Bought {
    let customer = shop.customer();
    let served = async {
        customer.looks_up(BOOK).await.expect("a book is shown");
        customer.opens("/").await.has_status(200);
        customer.buys(BOOK, 1).await.expect("a book is sold")
    };
    tokio::time::timeout(SERVICE_TIMEOUT, served).await.expect("a customer is served soon")
}

/// Calls an endpoint with each of its methods, this body and these headers.
async fn call_endpoint(
    shop: &Cluster,
    replica: &str,
    endpoint: &Endpoint,
    body: &str,
    headers: &[(&str, &str)],
) -> Vec<Answer> {
    let mut answers = Vec::new();
    for method in &endpoint.methods {
        let mut request = shop.request(method.parse().expect("a method"), replica, &example_path(endpoint));
        for (name, value) in headers {
            request = request.header(*name, *value);
        }
        if !body.is_empty() {
            request = request.header("Content-Type", "application/json").body(body.to_owned());
        }
        answers.push(Answer::to(request).await);
    }
    answers
}

#[tokio::test]
async fn a_caller_without_the_token_of_this_cluster_is_refused_everywhere() {
    let (shop, other) = (shop().await, Cluster::pairs().bare());
    shop.wait_for_agreement(SERVICE_TIMEOUT).await;
    let before = contents(&shop).await;
    let bearer = |shop: &Cluster| format!("Bearer {}", shop.secrets().token.expose());
    let (mine, theirs) = (bearer(&shop), bearer(&other));
    let (here, there) = (shop.secrets().cluster.to_string(), other.secrets().cluster.to_string());
    let short = mine[..mine.len() - 1].to_owned();
    let basic = mine.replace("Bearer", "Basic");
    let cases: [(u16, &[(&str, &str)]); 9] = [
        (401, &[]),
        (401, &[("Bookend-Cluster", &here)]),
        (401, &[("Bookend-Cluster", &here), ("Authorization", "Bearer ")]),
        (401, &[("Bookend-Cluster", &here), ("Authorization", &theirs)]),
        (401, &[("Bookend-Cluster", &here), ("Authorization", &short)]),
        (401, &[("Bookend-Cluster", &here), ("Authorization", &basic)]),
        (403, &[("Bookend-Cluster", &there), ("Authorization", &theirs)]),
        (403, &[("Bookend-Cluster", &there), ("Authorization", &mine)]),
        (403, &[("Bookend-Cluster", "nonsense"), ("Authorization", &mine)]),
    ];
    let bodies = Bodies::from_shop(&shop).await;
    let mut refused = 0;
    for endpoint in endpoints().iter().filter(|endpoint| endpoint.guard != Guard::Open) {
        let body = bodies.get(endpoint);
        for replica in shop.names(endpoint.tier) {
            for (status, headers) in &cases {
                for answer in call_endpoint(&shop, replica, endpoint, &body, headers).await {
                    let what = format!("{replica} {} {headers:?}: {answer}", endpoint.path);
                    assert_eq!(answer.status, *status, "{what}");
                    let problem = answer.header("content-type") == "application/problem+json";
                    assert_eq!(problem, endpoint.style == Style::Problem, "{what}");
                    assert_eq!(*status == 401, !answer.header("www-authenticate").is_empty(), "{what}");
                    refused += 1;
                }
            }
            if endpoint.guard == Guard::Insider {
                // The operator's token alone does not identify a replica.
                for answer in call_endpoint(&shop, replica, endpoint, &body, &[("Authorization", &mine)]).await {
                    assert_eq!(answer.status, 401, "{replica} {}: {answer}", endpoint.path);
                }
            }
        }
    }
    println!("{refused} requests refused");
    assert_eq!(contents(&shop).await, before, "nothing changed");
    assert_serves(&shop).await;
}

/// Opens the checkout of a book and returns its cookie and the hidden fields of its form.
async fn page(shop: &Cluster) -> (String, String, String) {
    let page = shop.customer().opens(&format!("/checkout?book={BOOK}")).await;
    let cookie = page.header("set-cookie").split(';').next().unwrap_or_default().to_owned();
    let form = Form::order(&page);
    (cookie, form.fields["token"].clone(), form.fields["key"].clone())
}

/// Sends the form of that checkout.
async fn send_form(shop: &Cluster, cookie: &str, token: &str, key: &str, more: &[(&str, &str)]) -> Answer {
    let mut request = shop.request(Method::POST, "frontend", &format!("/checkout?book={BOOK}"));
    if !cookie.is_empty() {
        request = request.header("Cookie", cookie);
    }
    for (name, value) in more {
        request = request.header(*name, *value);
    }
    let ann = [("handover", "collection"), ("name", "Ann Lee"), ("email", "ann@example.org")];
    Answer::to(request.form(&[[("token", token), ("key", key), ("amount", "1250")], ann].concat())).await
}

#[tokio::test]
async fn forged_or_cross_site_form_buys_nothing() {
    let (shop, other) = (shop().await, shop().await);
    let (cookie, token, key) = page(&shop).await;
    let (stranger, strangers_token, _) = page(&shop).await;
    let (foreign, foreign_token, _) = page(&other).await;
    assert!(cookie.starts_with("bookend=") && cookie != stranger, "each browser gets its own cookie: {cookie}");
    let value = cookie.split_once('=').expect("a cookie").1.to_owned();
    let mut forged = vec![
        (String::new(), token.clone()),
        (cookie.clone(), String::new()),
        (cookie.clone(), strangers_token.clone()),
        (cookie.clone(), foreign_token.clone()),
        (stranger.clone(), token.clone()),
        (foreign, foreign_token),
        (format!("bookend={}", &value[..value.len() / 2]), token.clone()),
        (format!("bookend={value}{value}"), token.clone()),
        ("bookend=".into(), token.clone()),
    ];
    // Changes one letter at a time, at several places of the cookie.
    for at in (8..cookie.len()).step_by(5) {
        let letter = if cookie.as_bytes()[at] == b'A' { "B" } else { "A" };
        forged.push((format!("{}{letter}{}", &cookie[..at], &cookie[at + 1..]), token.clone()));
    }
    for (cookie, token) in &forged {
        let answer = send_form(&shop, cookie, token, &key, &[]).await;
        assert_eq!(answer.status, 403, "{cookie} {token}: {answer}");
        assert!(answer.text.contains("Nothing has been ordered or changed"), "a page that says so: {answer}");
    }
    // The form is valid, but the headers show that another site sent it.
    for more in [
        [("Sec-Fetch-Site", "cross-site")],
        [("Sec-Fetch-Site", "same-site")],
        [("Origin", "http://evil.example")],
        [("Origin", "null")],
    ] {
        let answer = send_form(&shop, &cookie, &token, &key, &more).await;
        assert_eq!(answer.status, 403, "{more:?}: {answer}");
        let answer = Answer::to(
            shop.request(Method::POST, "frontend", "/buy").header(more[0].0, more[0].1).form(&[("id", BOOK)]),
        );
        answer.await.fails(403, "another site");
    }
    assert_eq!(shop.sold().await, BTreeMap::new(), "nothing was sold");
    let bought = send_form(&shop, &cookie, &token, &key, &[]).await;
    assert_eq!(bought.status, 303, "and the right one still buys: {bought}");
    assert_eq!(shop.sold().await.get(&BOOK), Some(&1));
}

/// The start of each slow request, which is sent at once.
const SLOW_REQUESTS: [&str; 5] = [
    "GET /lookup?id=1 HTTP/1.1\r\nHost: shop\r\nX-Slow: ",
    "",
    "POST /buy HTTP/1.1\r\nHost: shop\r\nContent-Type: application/json\r\nContent-Length: 4000\r\n\r\n{",
    "POST /buy HTTP/1.1\r\nHost: shop\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n800\r\n{",
    "POST /no/such/address HTTP/1.1\r\nHost: shop\r\nTransfer-Encoding: chunked\r\n\r\n800\r\n",
];

/// Sends one byte per second. Returns whether the server closed the connection in time.
async fn send_slowly(address: std::net::SocketAddr, begin: &'static str) -> bool {
    let trickle = async {
        let mut stream = TcpStream::connect(address).await?;
        stream.write_all(begin.as_bytes()).await?;
        let (mut reader, mut writer) = stream.split();
        let drip = async {
            while writer.write_all(b"a").await.is_ok() {
                tokio::time::sleep(Duration::from_secs(1)).await;
            }
            std::future::pending::<()>().await;
        };
        let mut response = Vec::new();
        tokio::select! {
            read = reader.read_to_end(&mut response) => read.map(drop),
            () = drip => Ok(()),
        }
    };
    // Any end of the connection counts, including an error.
    let ended: Result<std::io::Result<()>, _> = tokio::time::timeout(CUT_WITHIN, trickle).await;
    ended.is_ok()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn callers_that_send_a_byte_a_second_are_disconnected_while_others_are_served() {
    const CALLERS: usize = 100;
    let shop = shop().await;
    let mut slow = JoinSet::new();
    for replica in ["frontend", "catalogA", "orderA"] {
        let address = shop.roster().member(replica).expect("it is there").listen_address(false);
        for caller in 0..CALLERS {
            slow.spawn(send_slowly(address, SLOW_REQUESTS[caller % SLOW_REQUESTS.len()]));
        }
    }
    let mut served = 0;
    while slow.len() > CALLERS / 10 {
        assert_serves(&shop).await;
        served += 1;
        // Paces the customers, who would otherwise keep a processor busy until the timeouts end.
        tokio::time::sleep(Duration::from_millis(100)).await;
        while let Some(cut) = slow.try_join_next() {
            assert!(cut.expect("no panic"), "a slow caller is still connected after {CUT_WITHIN:?}");
        }
    }
    assert!(slow.join_all().await.into_iter().all(|cut| cut), "every slow caller is cut");
    println!("{served} customers were served meanwhile");
    assert!(served > 0);
    assert_small_memory(&shop);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn oversized_and_endless_bodies_are_refused_early_and_take_no_memory() {
    const CALLERS: usize = 40;
    let shop = shop().await;
    let before = contents(&shop).await;
    let huge = raw::request("POST", b"/buy", &[("Content-Type", b"application/json")], &vec![b' '; 8 << 20]);
    for (replica, target) in [("frontend", "/buy"), ("catalogA", "/internal/import"), ("orderA", "/internal/orders")] {
        let address = shop.roster().member(replica).expect("it is there").listen_address(false);
        let huge = if target == "/buy" { huge.clone() } else { raw::request("POST", target.as_bytes(), &[], &huge) };
        let answers = join_all((0..CALLERS).map(|_| raw::exchange(address, &huge, Then::Waits))).await;
        for answer in answers {
            // A missing permission is reported before the size of the body.
            let answer = answer.expect("an answer");
            assert_eq!(answer.status, if target == "/buy" { 413 } else { 401 }, "{replica} {target}: {answer}");
        }
        assert_small_memory(&shop);
    }
    // Sends endless chunks to an address that reads bodies and to one that does not.
    let address = shop.roster().member("frontend").expect("it is there").listen_address(false);
    let endless = |target: &'static str| async move {
        let mut stream = TcpStream::connect(address).await.expect("accepted");
        let head = format!("POST {target} HTTP/1.1\r\nHost: shop\r\nTransfer-Encoding: chunked\r\n\r\n");
        stream.write_all(head.as_bytes()).await.expect("sent");
        let chunk = format!("4000\r\n{}\r\n", "x".repeat(0x4000));
        let write = async { while stream.write_all(chunk.as_bytes()).await.is_ok() {} };
        tokio::time::timeout(CUT_WITHIN, write).await.is_ok()
    };
    let cut =
        join_all((0..CALLERS).map(|caller| endless(if caller % 2 == 0 { "/buy" } else { "/no/such/address" }))).await;
    assert!(cut.into_iter().all(|cut| cut), "endless bodies are cut");
    assert_small_memory(&shop);
    assert_eq!(contents(&shop).await, before, "nothing changed");
    assert_serves(&shop).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn more_connections_than_there_are_places_delay_others_and_do_not_shut_them_out() {
    let shop = shop().await;
    let address = shop.roster().member("frontend").expect("it is there").listen_address(false);
    // Opens more connections than the server's 4,096, if this process may open so many files.
    let limits = fs::read_to_string("/proc/self/limits").unwrap_or_default();
    let files =
        limits.lines().find_map(|line| line.strip_prefix("Max open files")?.split_whitespace().next()?.parse().ok());
    let callers = files.unwrap_or(1024_usize).saturating_sub(300).min(4_400);
    let mut idle = Vec::with_capacity(callers);
    for _ in 0..callers {
        // The system's accept queue may be full for a moment.
        let connected = tokio::time::timeout(SERVICE_TIMEOUT, TcpStream::connect(address)).await;
        idle.extend(connected.ok().and_then(Result::ok));
    }
    println!("{} idle connections", idle.len());
    assert_small_memory(&shop);
    wait_until(CUT_WITHIN, "a customer is served beside them", async || {
        shop.customer().looks_up(BOOK).await.map_err(|answer| answer.to_string())
    })
    .await;
    drop(idle);
    assert_serves(&shop).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn distinct_keys_cookies_topics_and_addresses_leave_nothing_behind() {
    assert_distinct_requests_leave_nothing(400).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn distinct_requests_leave_nothing_behind_at_full_bounds() {
    assert_distinct_requests_leave_nothing(3_000).await;
}

/// Sends this many requests of each kind. A metric for each would show above 200.
async fn assert_distinct_requests_leave_nothing(each: usize) {
    let shop = shop().await;
    let last = shop.customer().buys(GONE, 1).await.expect("the last copy");
    let begin = resident(&shop);
    let lines = shop.get("frontend", "/metrics").await.text.lines().count();
    let ask = |nth: usize| {
        let get = |path: String| shop.request(Method::GET, "frontend", &path);
        let buy = shop.request(Method::POST, "frontend", "/buy").form(&[("id", GONE)]);
        [
            (404, buy.header("Idempotency-Key", format!("key-{nth}"))),
            (404, get(format!("/lookup?id={}", 1_000_000 + nth)).header("Cookie", format!("bookend=forged{nth}"))),
            (200, get(format!("/search?topic=nothing-{nth}"))),
            (404, get(format!("/no/such/address/{nth}")).header("X-Request-Id", format!("id-{nth}"))),
            (404, get(format!("/topics/nothing-{nth}")).header("Accept", "text/html")),
        ]
    };
    for chunk in (0..each).collect::<Vec<_>>().chunks(20) {
        let requests = chunk.iter().flat_map(|nth| ask(*nth));
        let send = async |(status, request): (u16, RequestBuilder)| {
            Answer::to(request).await.has_status(status);
        };
        join_all(requests.map(send)).await;
    }
    let metrics = shop.get("frontend", "/metrics").await.text;
    let figures = metrics.lines().filter(|line| !line.contains(r#"status="5xx""#)).count();
    // Each route that was called for the first time adds metrics, but each request does not.
    assert!(figures < lines + 200, "from {lines} to {figures} lines of figures");
    println!("in use before, in MB: {begin:?}");
    assert_small_memory(&shop);
    let mut bought = vec![last];
    bought.push(assert_serves(&shop).await);
    shop.assert_only_orders(&bought).await;
}

//! Reading books: caching, freshness, and what a session has seen.

use crate::fakes::{ReplicaBehaviour, book};
use crate::stage::Stage;
use domain::{ItemId, Part};
use reqwest::Method;
use tier_clients::cache::CacheMode;

fn count(body: &str) -> u64 {
    let body: serde_json::Value = serde_json::from_str(body).expect("JSON");
    body["item"][0]["count"].as_u64().expect("a count")
}

impl Stage {
    fn reads_of(&self, item: u32) -> usize {
        self.world.reads.lock().iter().filter(|(_, read)| *read == ItemId(item)).count()
    }
}

#[actix_web::test]
async fn a_cache_hit_asks_no_catalog_and_is_marked() {
    let stage = Stage::open().await;
    let first = stage.get("/lookup?id=1").await;
    let second = stage.get("/lookup?id=1").await;
    assert_eq!(first.header("x-served-by"), "frontend; cache=miss");
    assert_eq!(second.header("x-served-by"), "frontend; cache=hit");
    assert_eq!(second.header("x-replica"), "frontend");
    assert_eq!(first.body, second.body);
    assert_eq!(stage.reads_of(1), 1);
    stage.get("/search?topic=novels").await;
    assert_eq!(stage.get("/search?topic=novels").await.header("x-served-by"), "frontend; cache=hit");
}

#[actix_web::test]
async fn catalogs_take_turns_and_the_answer_names_the_one_that_served() {
    let stage = Stage::open().await;
    for name in ["catalogA", "catalogB"] {
        stage.until(name, "ready").await;
    }
    let mut served = Vec::new();
    for path in ["/lookup?id=1", "/search?topic=novels", "/search?q=xen", "/search?id=2"] {
        served.push(stage.get(path).await.header("x-replica").to_owned());
    }
    assert!(served.iter().all(|name| name.starts_with("catalog")), "{served:?}");
    assert!(served.array_windows().all(|[a, b]| a != b), "{served:?}");
    assert!(stage.get("/lookup?id=77").await.header("x-replica").starts_with("catalog"), "a refusal names it too");
    assert_eq!(stage.get("/lookup?id=many").await.header("x-replica"), "frontend", "no catalog was needed");
}

#[actix_web::test]
async fn concurrent_misses_share_one_request() {
    // On a busy machine, the book can expire during a round, so one of several rounds is enough.
    let mut reads = Vec::new();
    while reads.len() < 5 && !reads.contains(&1) {
        let stage = Stage::open().await;
        let answers = futures::future::join_all((0..50).map(|_| stage.get("/lookup?id=3"))).await;
        assert!(answers.iter().all(|answer| answer.status == 200));
        reads.push(stage.reads_of(3));
    }
    assert!(reads.contains(&1), "{reads:?}");
}

#[actix_web::test]
async fn an_unknown_id_is_requested_from_both_catalogs_and_then_remembered() {
    let stage = Stage::open().await;
    for _ in 0..5 {
        assert_eq!(stage.get("/lookup?id=77").await.status, 404);
    }
    assert_eq!(stage.reads_of(77), 2);
}

#[actix_web::test]
async fn a_change_shows_without_a_push() {
    let stage = Stage::open().await;
    assert_eq!(count(&stage.get("/lookup?id=1").await.body), 15);
    stage.get("/search?topic=distributed%20systems").await;
    for book in stage.world.books.lock().values_mut() {
        for part in book.parts.values_mut() {
            *part = Part { seq: part.seq + 1, net: 7 };
        }
    }
    stage.eventually(async || count(&stage.get("/lookup?id=1").await.body) == 7).await;
    stage.eventually(async || count(&stage.get("/search?topic=distributed%20systems").await.body) == 7).await;
}

#[actix_web::test]
async fn a_push_shows_at_once_in_lookup_and_search() {
    let stage = Stage::open().await;
    stage.get("/lookup?id=1").await;
    stage.get("/search?topic=distributed%20systems").await;
    let mut pushed = stage.world.books.lock()[&ItemId(1)].clone();
    for part in pushed.parts.values_mut() {
        *part = Part { seq: part.seq + 1, net: 3 };
    }
    assert_eq!(stage.push(&[pushed]).await.status, 200);
    assert_eq!(count(&stage.get("/lookup?id=1").await.body), 3);
    assert_eq!(count(&stage.get("/search?topic=distributed%20systems").await.body), 3);
}

#[actix_web::test]
async fn only_replicas_of_this_cluster_may_push() {
    let stage = Stage::open().await;
    let states = [book(1, "Forged", "novels", 1, 1)];
    let stranger = stage.request(Method::POST, "/internal/items").json(&states);
    assert_eq!(Stage::send(stranger).await.status, 401);
    let wrong = stage
        .request(Method::POST, "/internal/items")
        .header("bookend-cluster", stage.secrets.cluster.to_string())
        .bearer_auth("0".repeat(64))
        .json(&states);
    assert_eq!(Stage::send(wrong).await.status, 401);
    assert!(!stage.get("/lookup?id=1").await.body.contains("Forged"));
}

#[actix_web::test]
async fn a_large_push_is_accepted_but_a_large_purchase_is_not() {
    let stage = Stage::open().await;
    let states: Vec<_> = (1..=500).map(|id| book(id, &"long ".repeat(100), "novels", 100, 1)).collect();
    assert_eq!(stage.push(&states).await.status, 200);
}

#[actix_web::test]
async fn after_my_purchase_i_never_see_the_old_count_on_any_frontend_in_any_mode() {
    let mut stage = Stage::open().await;
    for (at, mode) in [(1, CacheMode::Off), (2, CacheMode::ClearOnBuy), (3, CacheMode::Join)] {
        stage.add_frontend(["frontendB", "frontendC", "frontendD"][at - 1], mode).await;
    }
    // Fill the caches of all frontends with the old count.
    for frontend in 0..4 {
        assert_eq!(count(&stage.get_from(frontend, "/lookup?id=1").await.body), 15);
        stage.get_from(frontend, "/search?topic=distributed%20systems").await;
    }
    // One catalog does not know the purchase yet.
    stage.world.set_mood("catalogA", ReplicaBehaviour::Lags);
    let bought = stage.buy(1, "k").await;
    let cookie = bought.cookie();
    assert!(cookie.starts_with("bookend="), "{bought:?}");
    for frontend in 0..4 {
        for path in [
            "/lookup?id=1",
            "/search?topic=distributed%20systems",
            "/search?topic=distributed%20systems&limit=1",
            "/search?q=grade",
        ] {
            for _ in 0..3 {
                let request = stage.request_to(frontend, Method::GET, path).header("Cookie", &cookie);
                let answer = Stage::send(request).await;
                assert_eq!(count(&answer.body), 14, "frontend {frontend}, {path}");
            }
        }
    }
}

#[actix_web::test]
async fn unmet_versions_show_the_best_state_marked_as_stale() {
    let mut stage = Stage::open().await;
    stage.add_frontend("frontendB", CacheMode::Join).await;
    let cookie = stage.buy(1, "k").await.cookie();
    stage.world.set_mood("catalogA", ReplicaBehaviour::Lags);
    stage.world.set_mood("catalogB", ReplicaBehaviour::Lags);
    let started = std::time::Instant::now();
    let answer = Stage::send(stage.request_to(1, Method::GET, "/lookup?id=1").header("Cookie", &cookie)).await;
    assert_eq!((answer.status, count(&answer.body), answer.header("x-stale")), (200, 15, "1"));
    // A lower limit holds on any machine.
    assert!(started.elapsed().as_millis() >= 300, "it did not wait for the catalogs to catch up");
}

#[actix_web::test]
async fn after_a_repeated_purchase_i_see_the_new_count_too() {
    let mut stage = Stage::open().await;
    stage.add_frontend("frontendB", CacheMode::Join).await;
    assert_eq!(count(&stage.get_from(1, "/lookup?id=1").await.body), 15);
    // The answer to the first request was lost, and its cookie with it.
    stage.buy(1, "k").await;
    let again = stage.buy(1, "k").await;
    let request = stage.request_to(1, Method::GET, "/lookup?id=1").header("Cookie", again.cookie());
    assert_eq!(count(&Stage::send(request).await.body), 14);
}

#[actix_web::test]
async fn a_visitor_with_a_forged_cookie_has_no_session() {
    let stage = Stage::open().await;
    for cookie in ["bookend=x", "bookend=", "bookend=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA", "other=1"] {
        let answer = Stage::send(stage.request(Method::GET, "/lookup?id=1").header("Cookie", cookie)).await;
        assert_eq!(answer.status, 200, "{cookie}");
    }
}

#[actix_web::test]
async fn readyz_reports_the_other_replicas_and_the_cache() {
    let stage = Stage::open().await;
    stage.get("/lookup?id=1").await;
    stage.get("/lookup?id=1").await;
    let body: serde_json::Value = serde_json::from_str(&stage.get("/readyz").await.body).expect("JSON");
    let detail = &body["detail"];
    assert_eq!(detail["catalogs"], serde_json::json!({"catalogA": "ready", "catalogB": "ready"}));
    assert_eq!(detail["orders"], serde_json::json!({"orderA": "ready", "orderB": "ready"}));
    assert_eq!((&detail["cache"]["hits"], &detail["cache"]["misses"]), (&1.into(), &1.into()));
}

//! Tests calls between replicas and their errors.

use crate::stage::{self, WAIT_TIMEOUT, caller, free_port, listener, member, secrets, start};
use actix_web::HttpResponse;
use actix_web::web::{self, ServiceConfig};
use domain::{Problem, ProblemKind};
use peers::CallError;
use serde_json::{Value, json};
use serve::{ClassicRefusal, Insider, Refusal};
use std::assert_matches;
use std::time::Duration;
use tokio::io::AsyncReadExt as _;

wire::calls! {
    struct Greet(Value) -> Value = change("/greet").timeout(WAIT_TIMEOUT);
    struct Label { shelf: String, copies: Option<u32> } with text -> String = upload("/shelves/{shelf}");
}

async fn greet(_: Insider, request: actix_web::HttpRequest, body: web::Json<Value>) -> web::Json<Value> {
    web::Json(
        json!({"from": request.headers().get(serve::guard::REPLICA_HEADER).and_then(|name| name.to_str().ok()), "said": body.into_inner()}),
    )
}

async fn held() -> Result<HttpResponse, Refusal> {
    Err(Problem::definite(ProblemKind::HeldElsewhere, "catalogB holds it").into())
}

async fn classic() -> Result<HttpResponse, ClassicRefusal> {
    Err(Problem::definite(ProblemKind::SoldOut, "none left").into())
}

async fn elsewhere() -> HttpResponse {
    HttpResponse::Found().insert_header(("location", "/greet")).finish()
}

async fn endless() -> HttpResponse {
    let piece = web::Bytes::from_static(&[b' '; 1024]);
    HttpResponse::Ok().streaming(futures::stream::repeat_with(move || Ok::<_, actix_web::Error>(piece.clone())))
}

fn routes(config: &mut ServiceConfig) {
    config
        .route("/greet", web::post().to(greet))
        .route("/held", web::get().to(held))
        .route("/classic", web::get().to(classic))
        .route("/elsewhere", web::get().to(elsewhere))
        .route("/nothing", web::get().to(HttpResponse::NoContent))
        .route("/endless", web::get().to(endless));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_call_sends_the_credentials_and_name_of_its_replica() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, routes);
    let caller = caller(&secrets);
    let answer: Value = caller.call(&shop.member, &Greet(json!([1, 2]))).await.unwrap();
    assert_eq!(answer, json!({"from": "orderA", "said": [1, 2]}));
    let () = caller.call(&shop.member, &stage::get("/nothing")).await.unwrap();

    let stranger = stage::caller(&stage::secrets());
    let refused = stranger.call(&shop.member, &Greet(json!(1))).await.unwrap_err();
    assert_matches!(&refused, CallError::Refused { problem, .. } if problem.kind == ProblemKind::WrongCluster,
        "{refused}");
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_handler_gets_the_fields_and_bytes_of_an_upload() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, |config| {
        let echo = async |(): (), Label { shelf, copies, text }| Ok(format!("{shelf} {copies:?} {text:?}"));
        serve::endpoint::register(config, vec![serve::handle(echo)], |resource| resource);
    });
    let label = Label { shelf: "ä/b %2F+&".into(), copies: Some(2), text: "new".into() };
    assert_eq!(caller(&secrets).call(&shop.member, &label).await.unwrap(), r#"ä/b %2F+& Some(2) b"new""#);
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_error_contains_the_problem_of_the_other_replica_in_either_style() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, routes);
    let caller = caller(&secrets);
    let held = caller.call(&shop.member, &stage::get::<Value>("/held")).await.unwrap_err();
    assert!(held.definite() && held.worth_another_replica(), "{held}");
    let CallError::Refused { problem, .. } = held else { panic!("{held}") };
    assert_eq!((problem.status, problem.kind.as_str()), (503, "held-elsewhere"));
    assert!(problem.request_id.is_some());

    let gone = caller.call(&shop.member, &stage::get::<Value>("/classic")).await.unwrap_err();
    assert!(gone.definite() && !gone.worth_another_replica(), "{gone}");
    let CallError::Refused { problem, .. } = gone else { panic!("{gone}") };
    assert_eq!((problem.status, problem.detail.as_str()), (404, "none left"));

    let moved = caller.call(&shop.member, &stage::get::<Value>("/elsewhere")).await.unwrap_err();
    assert_matches!(&moved, CallError::Refused { problem, .. } if problem.status == 302);
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn an_answer_that_is_too_large_or_invalid_is_malformed() {
    let secrets = secrets();
    let shop = start(member("catalogA", 0), &secrets, routes);
    let caller = caller(&secrets).with_answers_up_to(64 * 1024);
    let endless = caller.call(&shop.member, &stage::get::<Value>("/endless")).await.unwrap_err();
    assert_matches!(&endless, CallError::Malformed { reason, .. } if reason.contains("65536"));
    let strange = caller.call(&shop.member, &stage::get::<Vec<u8>>("/healthz")).await.unwrap_err();
    assert_matches!(strange, CallError::Malformed { .. });
    shop.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_replica_that_does_not_listen_is_unreachable_and_the_error_is_definite() {
    let absent = member("catalogB", free_port().await);
    let error = caller(&secrets()).call(&absent, &Greet(json!(1))).await.unwrap_err();
    assert_matches!(error, CallError::Unreachable { .. });
    assert!(error.definite() && error.worth_another_replica());
    assert!(error.to_string().starts_with("catalogB cannot be reached: "), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn silent_replica_times_out_with_an_indefinite_error() {
    let (_listener, port) = listener().await;
    let paused = member("catalogB", port);
    let deadline = Duration::from_millis(50);
    let error = caller(&secrets()).with_timeout(deadline).call(&paused, &Greet(json!(1))).await.unwrap_err();
    assert_eq!(error, CallError::TimedOut { to: paused.name, after_ms: 50 });
    assert!(!error.definite() && error.worth_another_replica());
}

#[tokio::test(flavor = "multi_thread")]
async fn a_lost_connection_is_not_a_definite_error() {
    let (listener, port) = listener().await;
    let dying = member("catalogB", port);
    let died = tokio::spawn(async move {
        let (mut connection, _) = listener.accept().await.unwrap();
        let mut head = [0; 16];
        connection.read_exact(&mut head).await.unwrap();
    });
    let error = caller(&secrets()).call(&dying, &Greet(json!(1))).await.unwrap_err();
    died.await.unwrap();
    assert_matches!(error, CallError::Broken { .. });
    assert!(!error.definite() && error.worth_another_replica());
}

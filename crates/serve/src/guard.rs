//! Authenticates callers of the inner tiers by the cluster's token.
//!
//! A handler with an argument [`Insider`] accepts only replicas of this cluster; one with [`Operator`] also accepts people with
//! the token. The cluster's id is checked before the token, so that a replica with a wrong address in env.cfg gets an error
//! about the cluster, not the token. Errors have the style of the route (see [`ErrorStyle`]). The secrets come from
//! `web::Data<Secrets>`, which [`crate::Server`] registers.

use crate::connection_slots::Connection;
use crate::reply::ErrorStyle;
use crate::server::Link;
use crate::version::{self, VERSION};
use crate::{forwarded, request_id};
use actix_web::dev::Payload;
use actix_web::http::header::{AUTHORIZATION, HeaderMap};
use actix_web::{FromRequest, HttpRequest, web};
use config::{Secrets, Token};
use domain::{Problem, ProblemKind};
use std::future::{Ready, ready};
use std::net::Ipv4Addr;
use std::rc::Rc;
use subtle::ConstantTimeEq;

/// The header with the cluster's id, in each call between tiers. A replica appends its [`version`].
pub const CLUSTER_HEADER: &str = "bookend-cluster";

/// The header with the name of the calling replica. It gives no rights.
pub const REPLICA_HEADER: &str = "bookend-replica";

/// The header with the time of the last restore that the calling replica knows.
pub const RESTORE_HEADER: &str = "bookend-restore";

/// Proof that the caller sent the cluster's id and token, as its replicas do.
#[derive(Clone, Copy, Debug)]
pub struct Insider(());

/// Proof that the caller sent the cluster's token. An operator with curl needs nothing else.
#[derive(Clone, Copy, Debug)]
pub struct Operator(());

/// Proof that the caller is on the server's machine, or sent the cluster's token.
#[derive(Clone, Copy, Debug)]
pub struct OwnMachine(());

impl FromRequest for OwnMachine {
    type Error = actix_web::Error;
    type Future = Ready<Result<Self, Self::Error>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let verdict = if is_from_own_machine(request) { Ok(()) } else { authenticate(request, Audience::Operator) };
        ready(verdict.map(|()| Self(())))
    }
}

/// Whether a program on this machine sent the request for itself, and not as a proxy.
fn is_from_own_machine(request: &HttpRequest) -> bool {
    let is_local = request.conn_data::<Rc<Connection>>().is_some_and(|connection| connection.is_local());
    // A connection to any loopback address comes from this one.
    let is_loopback = request.peer_addr().is_some_and(|peer| peer.ip() == Ipv4Addr::LOCALHOST);
    (is_local || is_loopback) && !forwarded::has_proxy_header(request)
}

impl FromRequest for Insider {
    type Error = actix_web::Error;
    type Future = Ready<Result<Self, Self::Error>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        ready(authenticate(request, Audience::Replica).map(|()| Self(())))
    }
}

impl FromRequest for Operator {
    type Error = actix_web::Error;
    type Future = Ready<Result<Self, Self::Error>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        ready(authenticate(request, Audience::Operator).map(|()| Self(())))
    }
}

/// The callers that an endpoint accepts.
#[derive(Clone, Copy)]
pub(crate) enum Audience {
    /// Only replicas, which send the cluster's id too.
    Replica,
    /// Also people.
    Operator,
}

pub(crate) fn authenticate(request: &HttpRequest, audience: Audience) -> Result<(), actix_web::Error> {
    if request.conn_data::<Link>().is_some_and(|link| !link.takes_tokens) {
        let detail = "In a shop on several machines, this works only on one of its machines.";
        return Err(ErrorStyle::from_request(request).refuse(Problem::definite(ProblemKind::NotEncrypted, detail)));
    }
    let verdict = request
        .app_data::<web::Data<Secrets>>()
        .map_or_else(no_secrets, |secrets| check_headers(request.headers(), secrets, audience));
    verdict.map_err(|problem| ErrorStyle::from_request(request).refuse(problem))
}

/// Checks for the token of the operator or of a replica, on any connection.
pub(crate) fn check_token(headers: &HeaderMap, secrets: &Secrets) -> Result<(), Problem> {
    check_headers(headers, secrets, Audience::Operator)
}

fn no_secrets() -> Result<(), Problem> {
    tracing::error!("a route needs the cluster's token, but the server was started without one");
    Err(Problem::definite(ProblemKind::Internal, "This server does not know its cluster's token."))
}

fn check_headers(headers: &HeaderMap, secrets: &Secrets, audience: Audience) -> Result<(), Problem> {
    let named = same_cluster(headers, secrets)?;
    if !named && matches!(audience, Audience::Replica) {
        let detail = "Only replicas of this cluster may call this: the Bookend-Cluster header is missing.";
        return Err(Problem::definite(ProblemKind::MissingCluster, detail));
    }
    let Some(token) = bearer(headers) else {
        let detail = "A token is required. Send Authorization: Bearer followed by the content of operator.token.";
        return Err(Problem::definite(ProblemKind::MissingToken, detail));
    };
    // The comparison takes constant time, so that an attacker can't guess the token piece by piece.
    let is = |right: &Token| bool::from(token.as_bytes().ct_eq(right.expose().as_bytes()));
    if is(&secrets.token) || (matches!(audience, Audience::Operator) && is(&secrets.operator)) {
        Ok(())
    } else {
        Err(Problem::definite(ProblemKind::WrongToken, "That token is not valid for this cluster."))
    }
}

/// Whether the caller sent the cluster's id.
///
/// # Errors
/// 403 `another-cluster` if it sent another one, or is a replica with another restore.
pub(crate) fn same_cluster(headers: &HeaderMap, secrets: &Secrets) -> Result<bool, Problem> {
    let ours = &secrets.cluster;
    let Some(named) = headers.get(CLUSTER_HEADER) else { return Ok(false) };
    let same = named.to_str().is_ok_and(|value| version::split(value).0 == Some(*ours));
    let restore_ms = headers.get(RESTORE_HEADER).and_then(|value| value.to_str().ok()?.parse().ok());
    if same && headers.contains_key(REPLICA_HEADER) && restore_ms != secrets.restore().map(|restore| restore.at_ms) {
        let detail = "The shop was restored from a backup, and one of these two replicas is from before that.";
        return Err(Problem::definite(ProblemKind::WrongCluster, detail));
    }
    if same {
        return Ok(true);
    }
    let detail =
        format!("This is a replica of cluster {ours}, not the one you specified. Compare the two env.cfg files.");
    Err(Problem::definite(ProblemKind::WrongCluster, detail))
}

/// Refuses a replica of this cluster that has another version. The status makes the caller try another replica.
pub(crate) fn check_version(request: &HttpRequest) -> Result<(), Problem> {
    let headers = request.headers();
    let Some(value) = headers.get(CLUSTER_HEADER) else { return Ok(()) };
    let (cluster, version) = version::split(value.to_str().unwrap_or_default());
    let is_peer = peer(headers).is_some()
        && request.app_data::<web::Data<Secrets>>().is_some_and(|secrets| cluster == Some(secrets.cluster));
    if !is_peer || version == VERSION || request.path() == "/readyz" {
        return Ok(());
    }
    let detail = format!("This replica has version {VERSION}, and its caller {version}. Both need the same version.");
    Err(Problem::definite(ProblemKind::OtherVersion, detail))
}

/// Returns the name that the calling replica states, if it is safe to log.
pub(crate) fn peer(headers: &HeaderMap) -> Option<&str> {
    headers.get(REPLICA_HEADER)?.to_str().ok().filter(|name| request_id::is_sane(name))
}

fn bearer(headers: &HeaderMap) -> Option<&str> {
    let (scheme, token) = headers.get(AUTHORIZATION)?.to_str().ok()?.split_once(' ')?;
    let token = token.trim();
    (scheme.eq_ignore_ascii_case("bearer") && !token.is_empty()).then_some(token)
}

#[cfg(test)]
mod tests {
    use super::{Insider, Operator};
    use crate::reply::ErrorStyle;
    use actix_web::http::header::WWW_AUTHENTICATE;
    use actix_web::test::TestRequest;
    use actix_web::{FromRequest, web};
    use config::Secrets;
    use serde_json::Value;

    const OTHER: &str = "0123456789abcdef0123456789abcdef";

    fn secrets() -> Secrets {
        let dir = tempfile::tempdir().expect("a directory for the secrets");
        Secrets::open(dir.path()).expect("a new cluster")
    }

    fn request(secrets: &Secrets, cluster: Option<&str>, authorization: Option<&str>) -> TestRequest {
        let mut request = TestRequest::post().uri("/item/1").app_data(web::Data::new(secrets.clone()));
        if let Some(cluster) = cluster {
            request = request.insert_header(("Bookend-Cluster", cluster));
        }
        if let Some(authorization) = authorization {
            request = request.insert_header(("Authorization", authorization));
        }
        request
    }

    /// Returns the status and type of the error, such as `401 no-token`, or `let in`.
    async fn outcome<T: FromRequest<Error = actix_web::Error>>(request: TestRequest) -> String {
        let Err(error) = T::extract(&request.to_http_request()).await else { return "let in".to_owned() };
        let answer = error.error_response();
        let status = answer.status().as_u16();
        assert_eq!(status == 401, answer.headers().contains_key(WWW_AUTHENTICATE));
        let bytes = actix_web::body::to_bytes(answer.into_body()).await.expect("a body in memory");
        let body: Value = serde_json::from_slice(&bytes).expect("JSON");
        format!("{status} {}", body["type"].as_str().unwrap_or_default())
    }

    #[actix_web::test]
    async fn a_replica_of_this_cluster_with_the_token_is_let_in() {
        let secrets = secrets();
        let bearer = format!("Bearer {}", secrets.token.expose());
        let cluster = secrets.cluster.to_string();
        let request = request(&secrets, Some(&cluster), Some(&bearer)).insert_header(("Bookend-Replica", "orderB"));
        Insider::extract(&request.to_http_request()).await.expect("let in");
    }

    #[actix_web::test]
    async fn a_caller_without_the_right_token_is_refused_with_401() {
        let secrets = secrets();
        let cluster = secrets.cluster.to_string();
        let right = secrets.token.expose();
        let no_token = "401 no-token";
        assert_eq!(outcome::<Insider>(request(&secrets, Some(&cluster), None)).await, no_token);
        assert_eq!(outcome::<Insider>(request(&secrets, Some(&cluster), Some("Bearer "))).await, no_token);
        let basic = format!("Basic {right}");
        assert_eq!(outcome::<Insider>(request(&secrets, Some(&cluster), Some(&basic))).await, no_token);
        for wrong in ["x".to_owned(), OTHER.repeat(2), format!("{right}0"), right[1..].to_owned()] {
            let bearer = format!("Bearer {wrong}");
            let guess = request(&secrets, Some(&cluster), Some(&bearer));
            assert_eq!(outcome::<Insider>(guess).await, "401 wrong-token", "{wrong}");
        }
    }

    #[actix_web::test]
    async fn a_replica_of_another_cluster_is_refused_as_such_whatever_its_token() {
        let secrets = secrets();
        let bearer = format!("Bearer {}", secrets.token.expose());
        for token in [None, Some("Bearer x"), Some(bearer.as_str())] {
            for cluster in [OTHER, "nonsense", ""] {
                let expected = "403 another-cluster";
                assert_eq!(outcome::<Insider>(request(&secrets, Some(cluster), token)).await, expected);
                assert_eq!(outcome::<Operator>(request(&secrets, Some(cluster), token)).await, expected);
            }
        }
    }

    #[actix_web::test]
    async fn an_operator_needs_only_the_token_but_a_replica_also_the_cluster_id() {
        let secrets = secrets();
        let bearer = format!("bearer {}", secrets.token.expose());
        assert_eq!(outcome::<Operator>(request(&secrets, None, Some(&bearer))).await, "let in");
        assert_eq!(outcome::<Insider>(request(&secrets, None, Some(&bearer))).await, "401 no-cluster");
        let operator = format!("Bearer {}", secrets.operator.expose());
        let cluster = secrets.cluster.to_string();
        assert_eq!(outcome::<Operator>(request(&secrets, None, Some(&operator))).await, "let in");
        assert_eq!(outcome::<Insider>(request(&secrets, Some(&cluster), Some(&operator))).await, "401 wrong-token");
        assert_eq!(outcome::<Operator>(request(&secrets, None, None)).await, "401 no-token");
    }

    #[actix_web::test]
    async fn the_refusal_has_the_style_of_its_route() {
        let request = request(&secrets(), None, None).app_data(ErrorStyle::Classic).to_http_request();
        let error = Operator::extract(&request).await.expect_err("no token");
        let bytes = actix_web::body::to_bytes(error.error_response().into_body()).await.expect("a body in memory");
        let body: Value = serde_json::from_slice(&bytes).expect("JSON");
        assert_eq!((&body["status"], &body["validation_code"]), (&"Failed".into(), &401.into()));
    }

    #[actix_web::test]
    async fn a_server_without_secrets_refuses_all_callers() {
        let error = Operator::extract(&TestRequest::default().to_http_request()).await.expect_err("no secrets");
        assert_eq!(error.error_response().status(), 500);
    }
}

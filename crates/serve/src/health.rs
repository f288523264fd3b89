//! The endpoints `/healthz`, `/readyz` and `/metrics` of every server, for other tiers, operators and Prometheus.
//!
//! `/healthz` responds while the process runs. `/readyz` states whether the replica is ready for traffic. Each topic that
//! prevents this (`starting`, `catching-up`, `stopping`) is held and released by the code that knows its state. If a request
//! names a cluster, `/readyz` checks it, so that no replica mistakes a replica of another cluster for a peer. `peers` schedules
//! the probes. `/readyz` also shows the disk space and the certificate, which never make a replica not ready.

use crate::certificate::{Certificate, CertificateStatus};
use crate::clock::{self, ClockJump};
use crate::connection_slots::ConnectionSlots;
use crate::disk::{DiskProbe, DiskStatus};
use crate::endpoint::{Endpoint, at};
use crate::fence::RestoreProof;
use crate::guard::same_cluster;
use crate::reply::Refusal;
use crate::{telemetry, version};
use actix_web::{HttpRequest, HttpResponse, web};
use config::{ReplicaName, Roster, Secrets};
use parking_lot::Mutex;
use rustix::io::Errno;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fs::File;
use std::sync::Arc;
use std::time::{Duration, Instant};
use std::{fmt, thread};

/// Interval between checks of the disk space and of the certificate's files.
const CHECK_INTERVAL: Duration = Duration::from_secs(2);

/// Returns the tier's part of `/readyz`. It runs for each probe, so it must not block.
pub type Detail = Arc<dyn Fn() -> Value + Send + Sync>;

/// Whether this replica is ready for traffic, and the reasons if not.
///
/// It starts with the topic `starting`, which the tier releases when it can serve. Clones share the state.
#[derive(Clone)]
pub struct Readiness(Arc<Inner>);

struct Inner {
    replica: ReplicaName,
    started: Instant,
    held: Mutex<BTreeMap<&'static str, String>>,
    detail: Mutex<Option<Detail>>,
    roster: Mutex<String>,
    disk: Mutex<Option<DiskStatus>>,
    certificate: Mutex<Option<CertificateStatus>>,
    connections: Mutex<Option<Arc<ConnectionSlots>>>,
}

/// A reason why a replica is not ready for traffic.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Reason {
    /// A short, stable name, such as `catching-up`.
    pub topic: String,
    /// One sentence for operators.
    #[serde(rename = "why")]
    pub message: String,
}

/// The body of `/healthz`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Up {
    /// The name of the replica.
    pub replica: String,
    /// Always `up`.
    #[cfg_attr(feature = "openapi", schema(pattern = "^up$"))]
    pub status: String,
}

/// The body of `/readyz`.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
pub struct Ready {
    /// Whether the replica is ready for traffic. If not, the HTTP status is 503.
    pub ready: bool,
    /// The name of the replica.
    pub replica: String,
    /// The version of its program.
    #[serde(default = "version::unnamed")]
    pub version: String,
    /// The id of its cluster.
    pub cluster: String,
    /// The digest of the env.cfg that it read at its start, see [`config::Roster::digest`]; empty if unknown.
    #[serde(default)]
    pub roster: String,
    /// Time since it started, in milliseconds.
    pub uptime_ms: u64,
    /// Why it is not ready, by topic; empty if it is.
    pub reasons: Vec<Reason>,
    /// The space for its data, once it is measured.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub disk: Option<DiskStatus>,
    /// The certificate that it shows to customers, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub certificate: Option<CertificateStatus>,
    /// A clock jump that has not been corrected or confirmed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub clock_jump: Option<ClockJump>,
    /// The last restore, if the shop was restored from a backup.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restore: Option<RestoreProof>,
    /// Details that depend on its tier; `{}` if there are none.
    #[cfg_attr(feature = "openapi", schema(value_type = Object))]
    pub detail: Value,
}

/// The part of [`Ready`] that everybody gets. A machine from before a restore has to see the proof, and has no valid token.
#[derive(Serialize, Deserialize)]
pub(crate) struct PublicReady {
    ready: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) restore: Option<RestoreProof>,
}

impl Readiness {
    /// The readiness of `replica` at its start.
    pub fn new(replica: &ReplicaName) -> Self {
        let held = BTreeMap::from([("starting", "the replica is starting".to_owned())]);
        let inner = Inner {
            replica: replica.clone(),
            started: Instant::now(),
            held: Mutex::new(held),
            detail: Mutex::new(None),
            roster: Mutex::default(),
            disk: Mutex::default(),
            certificate: Mutex::default(),
            connections: Mutex::default(),
        };
        Self(Arc::new(inner))
    }

    /// Makes the replica not ready until `topic` is released. `message` is one sentence for operators.
    pub fn hold(&self, topic: &'static str, message: impl Into<String>) {
        let message = message.into();
        let before = self.0.held.lock().insert(topic, message.clone());
        if before.is_none() {
            tracing::info!(topic, why = message, "not ready for traffic");
        }
    }

    /// Makes the replica not ready for the rest of its life.
    pub(crate) fn hold_for_stop(&self) {
        self.hold("stopping", "the replica is stopping");
    }

    /// Becomes not ready for good, and gives the probes of all callers time to notice. A connection that closes under a purchase
    /// would leave its outcome uncertain until this replica is back.
    pub async fn drain(&self, round_trip: Duration) {
        self.hold_for_stop();
        tokio::time::sleep(domain::timeouts::drain_time(round_trip)).await;
    }

    /// Releases `topic`, if it is held.
    pub fn release(&self, topic: &'static str) {
        let mut held = self.0.held.lock();
        let released = held.remove(topic).is_some();
        let ready = held.is_empty();
        drop(held);
        if released {
            tracing::info!(topic, ready, "a condition for accepting traffic is now met");
        }
    }

    /// Whether no topic is held.
    pub fn is_ready(&self) -> bool {
        self.0.held.lock().is_empty()
    }

    /// Returns why the replica is not ready, by topic; empty if it is.
    pub fn reasons(&self) -> Vec<Reason> {
        let held = self.0.held.lock();
        held.iter().map(|(topic, message)| Reason { topic: (*topic).to_owned(), message: message.clone() }).collect()
    }

    /// Sets the function that returns the tier's part of `/readyz`.
    pub fn set_detail(&self, detail: Detail) {
        *self.0.detail.lock() = Some(detail);
    }

    /// Sets the list of replicas whose digest `/readyz` shows.
    pub fn set_roster(&self, roster: &Roster) {
        *self.0.roster.lock() = roster.digest();
    }

    /// Measures the space for the replica's data from now on.
    pub fn watch_disk(&self, probe: DiskProbe) {
        self.check_regularly("disk", move |inner| {
            let previous = *inner.disk.lock();
            let status = probe.measure(previous);
            *inner.disk.lock() = status;
        });
    }

    /// Returns the last measurement of [`Self::watch_disk`].
    pub fn disk(&self) -> Option<DiskStatus> {
        *self.0.disk.lock()
    }

    /// Reads the certificate's files again from now on.
    pub(crate) fn watch_certificate(&self, certificate: Arc<Certificate>) {
        certificate.warn_if_invalid(clock::now_ms());
        self.check_regularly("certificate", move |inner| {
            certificate.refresh(clock::now_ms());
            *inner.certificate.lock() = Some(certificate.status());
        });
    }

    /// Returns the state of the certificate for customers, if the server has one.
    pub fn certificate(&self) -> Option<CertificateStatus> {
        *self.0.certificate.lock()
    }

    pub(crate) fn watch_connections(&self, slots: Arc<ConnectionSlots>) {
        *self.0.connections.lock() = Some(slots);
    }

    /// Whether the server can't accept connections: it has too many, or the process can't open another file.
    pub fn is_out_of_connections(&self) -> bool {
        let lacks_files = |error| matches!(Errno::from_io_error(&error), Some(Errno::MFILE | Errno::NFILE));
        self.0.connections.lock().as_ref().is_some_and(|slots| slots.is_exhausted())
            || File::open("/").is_err_and(lacks_files)
    }

    /// Runs `check` now, and then regularly until the last clone is dropped. It gets a thread of its own, so that a disk that
    /// hangs delays neither requests nor the shutdown.
    fn check_regularly(&self, name: &str, check: impl Fn(&Inner) + Send + 'static) {
        check(&self.0);
        let weak = Arc::downgrade(&self.0);
        let result = task::spawn_thread(name, move || {
            loop {
                thread::sleep(CHECK_INTERVAL);
                let Some(inner) = weak.upgrade() else { return };
                check(&inner);
            }
        });
        if let Err(error) = result {
            tracing::error!(%error, check = name, "the check will not be repeated: no thread could be started");
        }
    }

    /// Returns the time since the start of the process, in milliseconds.
    pub(crate) fn uptime_ms(&self) -> u64 {
        u64::try_from(self.0.started.elapsed().as_millis()).unwrap_or(u64::MAX)
    }

    fn state(&self, secrets: &Secrets) -> Ready {
        let reasons = self.reasons();
        // The tier's function must run without this lock, because it may call methods that take it.
        let detail = self.0.detail.lock().clone();
        Ready {
            ready: reasons.is_empty(),
            replica: self.0.replica.to_string(),
            version: version::VERSION.to_owned(),
            cluster: secrets.cluster.to_string(),
            roster: self.0.roster.lock().clone(),
            uptime_ms: self.uptime_ms(),
            reasons,
            disk: self.disk(),
            certificate: self.certificate(),
            clock_jump: clock::jump(),
            restore: RestoreProof::from_secrets(secrets),
            detail: detail.map_or_else(|| json!({}), |detail| detail()),
        }
    }
}

impl fmt::Debug for Readiness {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Readiness").field("replica", &self.0.replica).field("reasons", &self.reasons()).finish()
    }
}

/// The media type of `/metrics`, the text format of Prometheus.
pub const METRICS: &str = "text/plain; version=0.0.4; charset=utf-8";

wire::calls! {
    pub struct ReadHealth -> Up = get("/healthz");
    /// Fails with 503 if the replica is not ready.
    pub struct ReadReadiness -> Ready = get("/readyz");
}

/// The endpoints of every server.
pub fn endpoints() -> Vec<Endpoint> {
    vec![at("/healthz").read(healthz), at("/readyz").read(readyz), at("/metrics").read(render), clock::endpoint()]
}

async fn healthz(readiness: web::Data<Readiness>) -> HttpResponse {
    HttpResponse::Ok().json(Up { status: "up".to_owned(), replica: readiness.0.replica.to_string() })
}

async fn readyz(
    request: HttpRequest,
    readiness: web::Data<Readiness>,
    secrets: web::Data<Secrets>,
) -> Result<HttpResponse, Refusal> {
    same_cluster(request.headers(), &secrets)?;
    let answer = |ready| if ready { HttpResponse::Ok() } else { HttpResponse::ServiceUnavailable() };
    if check_access(&request, &secrets).is_err() {
        let ready = readiness.is_ready();
        return Ok(answer(ready).json(PublicReady { ready, restore: RestoreProof::from_secrets(&secrets) }));
    }
    let state = readiness.state(&secrets);
    Ok(answer(state.ready).json(state))
}

async fn render(request: HttpRequest, secrets: web::Data<Secrets>) -> Result<HttpResponse, Refusal> {
    check_access(&request, &secrets)?;
    Ok(HttpResponse::Ok().content_type(METRICS).body(telemetry::render_metrics()))
}

/// In a public shop, a frontend's `/metrics` and the details of its `/readyz` need a token. No address is exempt: behind a proxy or
/// in a container, strangers can have any.
fn check_access(request: &HttpRequest, secrets: &Secrets) -> Result<(), domain::Problem> {
    if crate::SharedAddresses::if_public(request).is_some() {
        crate::guard::check_token(request.headers(), secrets)
    } else {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::{Readiness, Reason};
    use serde_json::json;
    use std::sync::Arc;

    fn readiness() -> Readiness {
        Readiness::new(&"catalogA".parse().expect("a name"))
    }

    fn topics(readiness: &Readiness) -> Vec<String> {
        readiness.reasons().into_iter().map(|Reason { topic, .. }| topic).collect()
    }

    #[test]
    fn a_replica_is_ready_when_all_topics_are_released() {
        let readiness = readiness();
        assert_eq!(topics(&readiness), ["starting"]);
        readiness.hold("catching-up", "40 entries behind catalogB");
        readiness.release("starting");
        assert!(!readiness.is_ready());
        readiness.release("catching-up");
        readiness.release("catching-up");
        assert!(readiness.is_ready());
        assert_eq!(readiness.reasons(), []);
    }

    #[test]
    fn holding_a_topic_again_replaces_its_reason_and_needs_one_release() {
        let readiness = readiness();
        readiness.release("starting");
        readiness.hold("catching-up", "40 entries behind");
        readiness.hold("catching-up", "2 entries behind");
        assert_eq!(readiness.reasons()[0].message, "2 entries behind");
        readiness.release("catching-up");
        assert!(readiness.is_ready());
    }

    #[test]
    fn the_detail_of_the_tier_is_read_for_each_request() {
        let readiness = readiness();
        let secrets = config::Secrets::of_code("any");
        assert_eq!(readiness.state(&secrets).detail, json!({}));
        let inner = readiness.clone();
        readiness.set_detail(Arc::new(move || json!({"topics": inner.reasons().len()})));
        assert_eq!(readiness.state(&secrets).detail, json!({"topics": 1}));
        readiness.release("starting");
        let state = readiness.state(&secrets);
        assert_eq!((state.ready, state.detail), (true, json!({"topics": 0})));
    }
}

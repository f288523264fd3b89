//! Descriptions of the health endpoints.

use serde_json::json;
use serve::disk::{DiskStatus, Space};
use serve::health::{METRICS, Ready, Reason, Up};
use utoipa::openapi::PathsBuilder;
use web::openapi::{Described, HEALTH, path};

pub(super) fn paths(paths: PathsBuilder) -> PathsBuilder {
    let paths = path(paths, "/healthz", [("GET", healthz().into())]);
    let paths = path(paths, "/readyz", [("GET", readyz().into())]);
    path(paths, "/metrics", [("GET", metrics().into())])
}

fn healthz() -> Described {
    Described::new(HEALTH, "healthz", "Liveness", "Responds as long as the process is running.").answers(
        200,
        "The process is running.",
        &Up { status: "up".into(), replica: "frontend".into() },
    )
}

fn readyz() -> Described {
    let ready = Ready {
        ready: true,
        replica: "frontend".into(),
        version: serve::version::VERSION.into(),
        cluster: "0123456789abcdef0123456789abcdef".into(),
        uptime_ms: 61_000,
        roster: "1f3a9c5e7b2d4f60".into(),
        reasons: Vec::new(),
        disk: Some(DiskStatus {
            file_system: Space {
                free_bytes: 31_000_000_000,
                total_bytes: 40_000_000_000,
                nearly_full: false,
                full: false,
            },
            limit: None,
        }),
        clock_jump: None,
        restore: None,
        certificate: None,
        detail: json!({"cache": {"items": 48}}),
    };
    let reasons = vec![Reason { topic: "starting".into(), message: "the replica is starting".into() }];
    let starting = Ready { ready: false, reasons, ..ready.clone() };
    Described::new(
        HEALTH,
        "readyz",
        "Readiness",
        "Whether this frontend is accepting requests and, if not, why. If \
        env.cfg sets `url`, only `ready` and `restore` are shown, unless the request includes the operator's token.",
    )
    .answers(200, "Ready.", &ready)
    .answers(503, "Not ready, with the reasons.", &starting)
}

fn metrics() -> Described {
    let example = "http_requests_total{route=\"/lookup\",status=\"2xx\"} 7\n";
    Described::new(
        HEALTH,
        "metrics",
        "Metrics",
        "In the Prometheus text format. If env.cfg sets `url`, requests without the operator's token get 401.",
    )
    .answers_text(METRICS, "The metrics.", example)
}

//! Logs and metrics for operators.
//!
//! A log line is a JSON object on stdout. It starts with the replica's name and, during a request, the request id, so that an
//! operator can merge the logs of a cluster and follow one request. Metrics stay in the process; `health` serves them to
//! Prometheus.

use crate::expiry;
use crate::request_id;
use metrics_exporter_prometheus::{BuildError, Matcher, PrometheusBuilder, PrometheusHandle};
use std::fmt;
use std::sync::OnceLock;
use std::time::{Duration, Instant};
use tracing::{Event, Subscriber};
use tracing_subscriber::fmt::format::{Format, Json, JsonFields, Writer};
use tracing_subscriber::fmt::{FmtContext, FormatEvent, FormatFields, MakeWriter};
use tracing_subscriber::registry::LookupSpan;
use tracing_subscriber::{EnvFilter, fmt as log};

/// Bucket limits of histograms in seconds: a cached page takes 0.1 ms, a purchase that waits for its peer 250 ms.
const SECONDS_BUCKETS: [f64; 12] = [0.0005, 0.001, 0.002, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 5.0];

/// Bucket limits of histograms of batch sizes.
const SIZE_BUCKETS: [f64; 7] = [1.0, 2.0, 5.0, 10.0, 50.0, 200.0, 512.0];

/// Interval in which samples are merged into their histograms. Without it they would accumulate until the next scrape.
const UPKEEP_INTERVAL: Duration = Duration::from_secs(5);

/// The log filter if `RUST_LOG` is not set. It hides actix's messages about its threads.
const DEFAULT_FILTER: &str = "info,actix_server=warn";

/// The crates of a frontend that write logs. A filter matches the beginning of a name, so `desk` also covers `desk_office`.
const FRONTEND_CRATES: [&str; 10] = [
    "storefront",
    "desk",
    "web",
    "shop",
    "tier_clients",
    "operations",
    "settings",
    "own_pages",
    "covers",
    "document_text",
];

static METRICS: OnceLock<(PrometheusHandle, Instant)> = OnceLock::new();

/// Starts logs and metrics for the process of `replica`. A second call in one process does nothing.
///
/// `RUST_LOG` sets the filter. The default is `info`, and `warn` for actix-server.
pub fn start(replica: &str) {
    let filter =
        std::env::var(EnvFilter::DEFAULT_ENV).ok().and_then(|text| EnvFilter::try_new(expand_frontend(&text)).ok());
    let filter = filter.unwrap_or_else(|| EnvFilter::new(DEFAULT_FILTER));
    if tracing::subscriber::set_global_default(subscriber(replica, filter, std::io::stdout)).is_err() {
        return;
    }
    match recorder(replica) {
        Ok(handle) => METRICS.set((handle, Instant::now())).unwrap_or_default(),
        Err(error) => tracing::error!(why = %error, "no metrics: the recorder could not be installed"),
    }
}

/// Returns all metrics in the text format of Prometheus; empty if [`start`] was not called.
pub fn render_metrics() -> String {
    let Some((handle, started)) = METRICS.get() else { return String::new() };
    metrics::gauge!("process_uptime_seconds").set(started.elapsed().as_secs_f64());
    if let Some(kilobytes) = resident_kilobytes() {
        metrics::gauge!("process_resident_memory_bytes").set(f64::from(kilobytes) * 1024.0);
    }
    handle.render()
}

/// Merges samples into their histograms regularly. Never returns.
pub(crate) async fn upkeep() {
    let Some((handle, _)) = METRICS.get() else { return std::future::pending().await };
    loop {
        tokio::time::sleep(UPKEEP_INTERVAL).await;
        handle.run_upkeep();
    }
}

fn recorder(replica: &str) -> Result<PrometheusHandle, BuildError> {
    let handle = PrometheusBuilder::new()
        .add_global_label("replica", replica)
        .set_buckets_for_metric(Matcher::Suffix("_seconds".into()), &SECONDS_BUCKETS)?
        .set_buckets_for_metric(Matcher::Suffix("_size".into()), &SIZE_BUCKETS)?
        .install_recorder()?;
    // Shown from the start, so that a dashboard finds it.
    metrics::counter!(expiry::METRIC).increment(0);
    metrics::describe_gauge!("process_uptime_seconds", "How long the process has been running.");
    metrics::describe_gauge!("process_resident_memory_bytes", "Memory of the process that is in RAM.");
    metrics::describe_gauge!("disk_free_bytes", "Space that is left for the replica's data.");
    metrics::describe_gauge!("disk_total_bytes", "Size of the file system, or the size limit of the database.");
    metrics::describe_gauge!("disk_nearly_full", "1 when little space is left.");
    metrics::describe_gauge!("certificate_end_timestamp_seconds", "When the certificate for customers ends.");
    metrics::describe_gauge!(
        "certificate_rejected",
        "1 when the certificate's files are unfit and an older one is in use."
    );
    metrics::describe_counter!("http_requests_total", "Requests answered, by route and class of status.");
    metrics::describe_histogram!("http_request_seconds", "Time from a request's head to its answer's head.");
    metrics::describe_gauge!("peer_ready", "1 when this replica believes the other one may take traffic.");
    metrics::describe_histogram!("lane_batch_size", "Requests sent together in one call.");
    Ok(handle)
}

/// Returns the resident memory in units of 1024 bytes, on Linux. `status` has a fixed unit; `statm` counts pages, whose size
/// needs a call to the C library.
fn resident_kilobytes() -> Option<u32> {
    let status = std::fs::read_to_string("/proc/self/status").ok()?;
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:"))?;
    line.trim().strip_suffix("kB")?.trim().parse().ok()
}

/// Applies a directive for `frontend` to all crates of that tier. Directives that name one of them follow, and so override it.
fn expand_frontend(filter: &str) -> String {
    let rests = filter.split(',').filter_map(|directive| directive.strip_prefix("frontend"));
    let levels = rests.filter(|rest| rest.is_empty() || rest.starts_with('='));
    let added = levels.flat_map(|level| FRONTEND_CRATES.map(|name| format!("{name}{level}")));
    added.chain([filter.to_owned()]).collect::<Vec<_>>().join(",")
}

fn subscriber<W>(replica: &str, filter: EnvFilter, to: W) -> impl Subscriber + Send + Sync
where
    W: for<'w> MakeWriter<'w> + Send + Sync + 'static,
{
    // serde escapes the name, once for all lines.
    let prefix = format!("{{\"replica\":{},", serde_json::Value::from(replica));
    log()
        // It would report a line that it can't write on stderr, which is on the same full disk, and panic.
        .log_internal_errors(false)
        .json()
        .event_format(LineFormat { prefix, rest: Format::default().json().flatten_event(true).with_span_list(false) })
        .with_env_filter(filter)
        .with_writer(to)
        .finish()
}

/// The JSON format of `tracing`, with the replica and the request id in front.
struct LineFormat {
    /// `{"replica":"catalogA",`
    prefix: String,
    rest: Format<Json>,
}

impl<S> FormatEvent<S, JsonFields> for LineFormat
where
    S: Subscriber + for<'s> LookupSpan<'s>,
    JsonFields: for<'w> FormatFields<'w> + 'static,
{
    fn format_event(
        &self,
        context: &FmtContext<'_, S, JsonFields>,
        mut writer: Writer<'_>,
        event: &Event<'_>,
    ) -> fmt::Result {
        let mut line = String::with_capacity(256);
        self.rest.format_event(context, Writer::new(&mut line), event)?;
        writer.write_str(&self.prefix)?;
        if let Some(id) = request_id::current() {
            // A request id has no characters that need escaping.
            write!(writer, "\"request_id\":\"{id}\",")?;
        }
        writer.write_str(line.strip_prefix('{').unwrap_or(&line))
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use super::{DEFAULT_FILTER, resident_kilobytes, subscriber};
    use crate::request_id;
    use parking_lot::Mutex;
    use serde_json::Value;
    use std::io;
    use std::sync::{Arc, OnceLock};
    use tracing::Dispatch;
    use tracing::subscriber::DefaultGuard;
    use tracing_subscriber::EnvFilter;

    #[derive(Clone, Default)]
    struct LogBuffer(Arc<Mutex<Vec<u8>>>);

    impl io::Write for LogBuffer {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.lock().write(bytes)
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    /// Captures the log of this thread until it is dropped.
    pub(crate) struct Captured {
        buffer: LogBuffer,
        _until: DefaultGuard,
    }

    impl Captured {
        pub(crate) fn start() -> Self {
            // With only one dispatcher, `tracing` switches a log statement off if another test's thread reaches it first.
            static SECOND: OnceLock<Dispatch> = OnceLock::new();
            SECOND.get_or_init(|| Dispatch::new(subscriber("", EnvFilter::new(DEFAULT_FILTER), io::sink)));
            let buffer = LogBuffer::default();
            let writer = buffer.clone();
            let subscriber = subscriber("catalogA", EnvFilter::new(DEFAULT_FILTER), move || writer.clone());
            Self { buffer, _until: tracing::subscriber::set_default(subscriber) }
        }

        pub(crate) fn lines(&self) -> Vec<Value> {
            let bytes = self.buffer.0.lock().clone();
            let text = String::from_utf8(bytes).expect("log lines are text");
            text.lines().map(|line| serde_json::from_str(line).expect("every line is JSON")).collect()
        }
    }

    #[test]
    fn a_filter_for_the_frontend_covers_its_crates() {
        let expanded = "storefront=debug,desk=debug,web=debug,shop=debug,tier_clients=debug,operations=debug,settings=debug,\
                        own_pages=debug,covers=debug,document_text=debug,warn,frontend=debug";
        assert_eq!(super::expand_frontend("warn,frontend=debug"), expanded);
        assert_eq!(super::expand_frontend("info,frontend::start=debug"), "info,frontend::start=debug");
    }

    #[test]
    fn every_line_names_its_replica_and_keeps_its_fields() {
        let captured = Captured::start();
        tracing::info!(item = 7, "sold \"Momo\"");
        tracing::debug!("not shown at info");
        let lines = captured.lines();
        assert_eq!(lines.len(), 1);
        assert_eq!(lines[0]["replica"], "catalogA");
        assert_eq!(lines[0]["message"], "sold \"Momo\"");
        assert_eq!(lines[0]["item"], 7);
        assert_eq!(lines[0]["level"], "INFO");
        assert!(lines[0]["timestamp"].is_string());
        assert!(lines[0].get("request_id").is_none());
    }

    #[test]
    fn a_line_inside_a_request_carries_its_id() {
        let captured = Captured::start();
        futures::executor::block_on(request_id::with_request_id("r-1".parse().expect("sane"), async {
            tracing::info!("deep inside");
        }));
        assert_eq!(captured.lines()[0]["request_id"], "r-1");
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn resident_memory_is_available_on_linux() {
        let kilobytes = resident_kilobytes().expect("Linux reports it");
        assert!(kilobytes > 500, "{kilobytes} kB");
    }
}

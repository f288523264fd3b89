//! The minimum latency of a purchase: its disk writes and calls without any other work.
//!
//! It consists of two appends of 4 KiB, each synced, on the disk of the shop's data, and of four small calls to the bare
//! server over one open connection. A sale needs at least one write to the logs of the catalog and of the order replica,
//! and four calls. There is one client, which continues as soon as it has its answer.

use crate::bare::Bare;
use crate::error::{BenchError, While};
use crate::stats::percentile;
use std::fs::File;
use std::io::Write;
use std::path::Path;
use std::time::{Duration, Instant};

const WRITES: usize = 2;
const CALLS: usize = 4;
const BLOCK: [u8; 4096] = [b'.'; 4096];

/// The measured latencies, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Floor {
    /// Median of all writes and calls of one purchase.
    pub(crate) p50: f64,
    /// 99th percentile of the same.
    pub(crate) p99: f64,
    /// Median of one append with its sync.
    pub(crate) write: f64,
    /// Median of one call.
    pub(crate) call: f64,
}

/// Measures for the time `span`. The file is created in `directory`, and the calls request `path` from the bare server.
pub(crate) async fn measure(directory: &Path, bare: &Bare, path: &str, span: Duration) -> Result<Floor, BenchError> {
    let mut file = tempfile::tempfile_in(directory).during("making a file to write to")?;
    let http = client()?;
    let url = format!("{}{path}", bare.origin());
    let (mut whole, mut writes, mut calls) = (Vec::new(), Vec::new(), Vec::new());
    call(&http, &url).await?;
    let began = Instant::now();
    while began.elapsed() < span {
        let start = Instant::now();
        for _ in 0..WRITES {
            let start = Instant::now();
            // The writer of a replica blocks in the same way. This process has nothing else to do meanwhile.
            tokio::task::block_in_place(|| append(&mut file))?;
            writes.push(ms(start));
        }
        for _ in 0..CALLS {
            let start = Instant::now();
            call(&http, &url).await?;
            calls.push(ms(start));
        }
        whole.push(ms(start));
    }
    let of = |values: &[f64], percent| {
        percentile(values, percent).ok_or_else(|| BenchError::new("the measurement was too short for one purchase"))
    };
    Ok(Floor { p50: of(&whole, 50)?, p99: of(&whole, 99)?, write: of(&writes, 50)?, call: of(&calls, 50)? })
}

/// Creates an HTTP client that keeps its connections, like those of the replicas.
pub(crate) fn client() -> Result<reqwest::Client, BenchError> {
    let builder = web_client::plain().http1_only().tcp_nodelay(true);
    builder.timeout(Duration::from_secs(10)).build().during("making an HTTP client")
}

fn append(file: &mut File) -> Result<(), BenchError> {
    file.write_all(&BLOCK).and_then(|()| file.sync_data()).during("writing to the disk")
}

async fn call(http: &reqwest::Client, url: &str) -> Result<(), BenchError> {
    http.get(url).send().await.during("calling the bare server")?.bytes().await.map(drop).during("reading its answer")
}

fn ms(since: Instant) -> f64 {
    since.elapsed().as_secs_f64() * 1000.0
}

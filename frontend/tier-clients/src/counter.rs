//! A counter that the shop's own pages and Prometheus read.

use std::sync::atomic::{AtomicU64, Ordering};

pub(crate) struct Counter {
    total: AtomicU64,
    metric: metrics::Counter,
}

impl Counter {
    pub(crate) fn new(metric: metrics::Counter) -> Self {
        Self { total: AtomicU64::new(0), metric }
    }

    pub(crate) fn increment(&self) {
        self.total.fetch_add(1, Ordering::Relaxed);
        self.metric.increment(1);
    }

    pub(crate) fn total(&self) -> u64 {
        self.total.load(Ordering::Relaxed)
    }
}

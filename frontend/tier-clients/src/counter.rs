//! A counter that the shop's own pages and Prometheus read.

use serve::recent::{Count, RecentCounter};

pub(crate) struct Counter {
    own: RecentCounter,
    metric: metrics::Counter,
}

impl Counter {
    pub(crate) fn new(metric: metrics::Counter) -> Self {
        Self { own: RecentCounter::default(), metric }
    }

    pub(crate) fn increment(&self) {
        self.own.increment();
        self.metric.increment(1);
    }

    pub(crate) fn read(&self) -> Count {
        self.own.read()
    }
}

//! The calls that the replicas of a shop have answered and the commits that they have made, by their `/metrics`.

use std::collections::BTreeMap;

/// Routes that watch a process.
const PROBES: [&str; 3] = ["/healthz", "/readyz", "/metrics"];

fn is_for_customers(route: &str) -> bool {
    route.starts_with("/api/") || route == "/buy"
}

/// Counts of calls and commits.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Activity {
    /// Calls from other replicas, by the tier that answered and its route.
    pub(crate) calls: BTreeMap<String, f64>,
    /// Requests for `/readyz`.
    pub(crate) probes: f64,
    /// Commits by tier.
    pub(crate) commits: BTreeMap<String, f64>,
    /// Those of the commits that catalogs and order replicas made.
    journal_commits: f64,
}

impl Activity {
    pub(super) fn add_metrics(&mut self, replica: &str, text: &str) {
        let tier = replica.trim_end_matches(char::is_uppercase);
        for line in text.lines() {
            let Some((series, Ok(count))) = line.rsplit_once(' ').map(|(series, count)| (series, count.parse::<f64>()))
            else {
                continue;
            };
            let (name, labels) = series.split_once('{').unwrap_or((series, ""));
            match name {
                "http_requests_total" => {
                    let route = labels.split("route=\"").nth(1).and_then(|rest| rest.split('"').next());
                    if route == Some("/readyz") {
                        self.probes += count;
                    }
                    if let Some(route) = route.filter(|route| !PROBES.contains(route) && !is_for_customers(route)) {
                        *self.calls.entry(format!("{tier} {route}")).or_default() += count;
                    }
                }
                "journal_batch_size_count" => {
                    *self.commits.entry(tier.to_owned()).or_default() += count;
                    self.journal_commits += count;
                }
                "cart_batch_size_count" => *self.commits.entry(tier.to_owned()).or_default() += count,
                _ => {}
            }
        }
    }

    /// Returns these counts less `factor` times those of `other`.
    pub(crate) fn subtract(&self, other: &Self, factor: f64) -> Self {
        let subtract = |counts: &BTreeMap<String, f64>, others: &BTreeMap<String, f64>| {
            let mut counts = counts.clone();
            for (name, count) in others {
                *counts.entry(name.clone()).or_default() -= count * factor;
            }
            counts
        };
        Self {
            calls: subtract(&self.calls, &other.calls),
            probes: self.probes - other.probes * factor,
            commits: subtract(&self.commits, &other.commits),
            journal_commits: self.journal_commits - other.journal_commits * factor,
        }
    }

    /// Whether a catalog or an order replica has committed since `before`. Cart replicas commit in an idle shop too.
    pub(crate) fn has_journal_commits_since(&self, before: &Self) -> bool {
        self.journal_commits > before.journal_commits
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const METRICS: &str = r#"# TYPE http_requests_total counter
http_requests_total{replica="orderA",route="/readyz",status="2xx"} 40
http_requests_total{replica="orderA",route="/api/v1/cart/items",status="2xx"} 9
http_requests_total{replica="orderA",route="/internal/orders/{id}",status="2xx"} 5
http_requests_total{replica="orderA",route="/internal/orders/{id}",status="4xx"} 1
journal_batch_size_sum{replica="orderA"} 30
journal_batch_size_count{replica="orderA"} 4
"#;

    #[test]
    fn counts_by_tier_without_probes_and_customers() {
        let mut activity = Activity::default();
        activity.add_metrics("orderA", METRICS);
        let before = activity.clone();
        activity.add_metrics("orderB", METRICS);
        assert!(activity.has_journal_commits_since(&before));
        let rest = activity.subtract(&before, 0.5);
        assert_eq!(rest.calls, BTreeMap::from([("order /internal/orders/{id}".to_owned(), 9.0)]));
        assert_eq!(rest.commits, BTreeMap::from([("order".to_owned(), 6.0)]));
    }
}

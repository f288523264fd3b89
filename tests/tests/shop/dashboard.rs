//! Compares `docs/grafana/bookend.json` with the metrics of all tiers: the dashboard uses only existing metrics, and shows
//! all of them. The same for the alerting rules beside it, which also have to cover each kind of alarm.

use futures::future::join_all;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::process::Command;
use std::time::Duration;
use strum::IntoEnumIterator as _;
use tests::{Cluster, ShopCertificate, new_list, repository, wait_until};
use wire::alarms::AlarmKind;

/// The labels of each metric.
type MetricLabels = BTreeMap<String, BTreeSet<String>>;

/// Keywords of the query language that are followed by labels in parentheses.
const GROUPING: [&str; 3] = ["by", "without", "on"];

fn dashboard() -> Value {
    let text = fs::read_to_string(repository().join("docs/grafana/bookend.json")).expect("it is in the repository");
    serde_json::from_str(&text).expect("JSON")
}

fn alerting_rules() -> String {
    fs::read_to_string(repository().join("docs/grafana/alerts.yml")).expect("it is in the repository")
}

/// Returns the metrics and labels in the alerting rules that no replica exports.
fn unknown_names_in_rules(exported: &MetricLabels) -> Vec<String> {
    // Prometheus adds these itself.
    let scrape_names = ["up", "job", "instance"];
    let rules = alerting_rules();
    let queries: Vec<&str> = rules.lines().filter_map(|line| line.trim().strip_prefix("expr: ")).collect();
    assert_eq!(queries.len(), rules.matches("- alert: ").count());
    let mut unknown = Vec::new();
    for query in queries {
        let (metrics, labels) = names(query);
        let exported_labels: BTreeSet<_> = metrics.iter().filter_map(|metric| exported.get(metric)).flatten().collect();
        unknown.extend(labels.into_iter().filter(|label| !exported_labels.contains(label)));
        unknown.extend(metrics.into_iter().filter(|metric| !exported.contains_key(metric)));
    }
    unknown.retain(|name| !scrape_names.contains(&name.as_str()));
    unknown
}

/// Returns all queries of the dashboard with their legends.
fn queries(dashboard: &Value) -> Vec<(String, String)> {
    let text = |value: &Value, name: &str| value[name].as_str().unwrap_or_default().to_owned();
    let panels = dashboard["panels"].as_array().expect("panels");
    let targets = panels.iter().filter_map(|panel| panel["targets"].as_array()).flatten();
    let mut all: Vec<_> = targets.map(|target| (text(target, "expr"), text(target, "legendFormat"))).collect();
    let variables = dashboard["templating"]["list"].as_array().expect("variables");
    for query in variables.iter().filter_map(|variable| variable["query"]["query"].as_str()) {
        let of = query.strip_prefix("label_values(").and_then(|rest| rest.strip_suffix(')')).expect("label_values");
        let (metric, label) = of.split_once(", ").expect("a metric and a label");
        all.push((metric.to_owned(), format!("{{{{{label}}}}}")));
    }
    all
}

/// Returns the names of the metrics and labels in a query. Supports only the syntax that the dashboard uses.
fn names(query: &str) -> (BTreeSet<String>, BTreeSet<String>) {
    let (mut metrics, mut labels) = (BTreeSet::new(), BTreeSet::new());
    let is_word = |letter: char| letter.is_ascii_alphanumeric() || letter == '_' || letter == ':';
    let mut rest = query;
    let mut grouping = false;
    while let Some(next) = rest.chars().next() {
        let (from, to) = match next {
            '{' => ('{', '}'),
            '[' => ('[', ']'),
            '(' if grouping => ('(', ')'),
            _ if is_word(next) => {
                let end = rest.find(|letter| !is_word(letter)).unwrap_or(rest.len());
                let word = &rest[..end];
                rest = rest[end..].trim_start();
                grouping = GROUPING.contains(&word);
                let is_number = word.starts_with(|letter: char| letter.is_ascii_digit());
                if !grouping
                    && !is_number
                    && !rest.starts_with('(')
                    && !GROUPING.iter().any(|word| rest.starts_with(word))
                {
                    metrics.insert(word.to_owned());
                }
                continue;
            }
            _ => {
                rest = &rest[next.len_utf8()..];
                continue;
            }
        };
        let (inside, behind) = rest[1..].split_once(to).unwrap_or_else(|| panic!("{from} is not closed: {query}"));
        if from != '[' {
            let named = inside.split(',').map(|part| part.split(['=', '!']).next().unwrap_or_default().trim());
            labels.extend(named.filter(|name| !name.is_empty()).map(str::to_owned));
        }
        (rest, grouping) = (behind, false);
    }
    (metrics, labels)
}

/// Returns the metrics and labels on a metrics page.
fn parse_metrics(figures: &str) -> MetricLabels {
    let mut exported = MetricLabels::new();
    for line in figures.lines().filter(|line| !line.starts_with('#') && !line.is_empty()) {
        let (name, rest) = line.split_at(line.find(['{', ' ']).expect("a name ends"));
        let labels = rest.strip_prefix('{').and_then(|rest| rest.rsplit_once('}')).map(|(labels, _)| labels);
        let labels =
            labels.unwrap_or_default().split("\",").filter_map(|label| label.split_once('=').map(|(name, _)| name));
        exported.entry(name.to_owned()).or_default().extend(labels.map(str::to_owned));
    }
    exported
}

/// Returns the metrics and labels of all replicas.
async fn collect_metrics(shop: &Cluster) -> MetricLabels {
    let mut all = MetricLabels::new();
    for member in shop.roster().members() {
        let figures = shop.operator().request(reqwest::Method::GET, member.name.as_str(), "/metrics").send().await;
        let Ok(figures) = figures else { continue };
        for (name, labels) in parse_metrics(&figures.text().await.expect("a text")) {
            all.entry(name).or_default().extend(labels);
        }
    }
    all
}

#[tokio::test]
async fn the_dashboard_asks_for_what_the_tiers_tell_and_for_all_of_it() {
    let certificate = ShopCertificate::new(-1..90);
    let shop = Cluster::replicated().in_files().certificate(&certificate).start().await;
    new_list(&shop, "frontend").await;
    shop.customer().opens("/").await.has_status(200);
    // This metric exists only after a retry, which happens if a replica has just died and its failure is not yet known.
    wait_until(Duration::from_secs(30), "a request is retried", async || {
        shop.kill("orderA").await;
        let customers: Vec<_> = (0..12).map(|_| shop.customer()).collect();
        join_all(customers.iter().map(|customer| customer.buys(1, 1))).await;
        shop.restart("orderA").await;
        if collect_metrics(&shop).await.contains_key("frontend_retries_total") {
            Ok(())
        } else {
            Err("none was".to_owned())
        }
    })
    .await;
    let exported = collect_metrics(&shop).await;
    let (mut wrong, mut queried) = (Vec::new(), BTreeSet::new());
    for (query, legend) in queries(&dashboard()) {
        let (metrics, mut labels) = names(&query);
        labels.extend(legend.split("{{").skip(1).filter_map(|rest| rest.split("}}").next()).map(str::to_owned));
        let exported_labels: BTreeSet<_> = metrics.iter().filter_map(|metric| exported.get(metric)).flatten().collect();
        wrong.extend(
            metrics.iter().filter(|metric| !exported.contains_key(*metric)).map(|metric| format!("{metric}: {query}")),
        );
        wrong.extend(
            labels
                .iter()
                .filter(|label| !exported_labels.contains(label))
                .map(|label| format!("label {label}: {query}")),
        );
        queried.extend(metrics);
    }
    let stem = |name: &str| {
        let ends = ["_bucket", "_sum", "_count"];
        ends.iter().find_map(|end| name.strip_suffix(end)).unwrap_or(name).to_owned()
    };
    let shown: BTreeSet<String> = queried.iter().map(|name| stem(name)).collect();
    let hidden: BTreeSet<String> =
        exported.keys().map(|name| stem(name)).filter(|name| !shown.contains(name)).collect();
    assert!(queried.len() > 15, "{queried:?}");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(hidden.is_empty(), "the dashboard does not show {hidden:?}");
    assert_eq!(unknown_names_in_rules(&exported), Vec::<String>::new());
}

#[test]
fn each_kind_of_alarm_has_an_alerting_rule() {
    let rules = alerting_rules();
    for kind in AlarmKind::iter().map(AlarmKind::label) {
        assert!(rules.contains(&format!("kind=\"{kind}\"")) || rules.contains(&format!("kind: {kind} ")), "{kind}");
    }
}

#[test]
fn alerts_fire_and_end_with_promtool() {
    let tests = repository().join("tests/tests/shop/dashboard/alerts.test.yml");
    let output = Command::new("promtool").args(["test", "rules"]).arg(tests).output().expect("promtool is installed");
    let text = [output.stdout, output.stderr].concat();
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&text));
}

#[test]
fn query_names_are_distinguished_from_keywords() {
    let query = "histogram_quantile(0.99, sum by (le, to) (rate(a_bucket{replica=~\"$r\", status=\"5xx\"}[$__rate_interval]))) / b_total";
    let (metrics, labels) = names(query);
    assert_eq!(metrics.iter().collect::<Vec<_>>(), ["a_bucket", "b_total"]);
    assert_eq!(labels.iter().collect::<Vec<_>>(), ["le", "replica", "status", "to"]);
    let exported = parse_metrics(
        "# TYPE a histogram\na_bucket{replica=\"x\",le=\"+Inf\"} 3\nb 1\n\nc{path=\"/a,b=c\",to=\"y\"} 1\n",
    );
    let labels = |name: &str| exported[name].iter().map(String::as_str).collect::<Vec<_>>();
    assert_eq!((labels("a_bucket"), labels("b"), labels("c")), (vec!["le", "replica"], vec![], vec!["path", "to"]));
}

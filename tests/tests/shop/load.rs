//! The load client with a shop of real processes, some of which crash.

use load_client::outcome::{Load, Outcome};
use load_client::{Plan, Progress, Scenario};
use std::time::Duration;
use tests::Cluster;

#[tokio::test(flavor = "multi_thread")]
async fn classic_mix_notices_no_crash_and_passes_the_audit() {
    let shop = Cluster::pairs().all_samples().start().await;
    let plan = plan(&shop, Scenario::Mixed, Load::Clients(8));
    let customers = load_client::run(&plan, Progress::Silent, std::future::pending());
    let crashes = async {
        for name in ["catalogA", "orderA"] {
            shop.crashes(name, Duration::from_millis(300)).await;
        }
    };
    let (outcome, ()) = tokio::join!(customers, crashes);
    let outcome = outcome.expect("the shop is there");
    assert!(outcome.audit.holds(), "{:#?}", outcome.audit);
    assert!(outcome.audit.orders > 0 && outcome.audit.unsure == 0, "{:#?}", outcome.audit);
    assert_all_answered(&outcome);
}

#[tokio::test(flavor = "multi_thread")]
async fn list_writers_read_their_own_writes_and_notice_no_crash_of_a_cart_replica() {
    let shop = Cluster::builder().carts(3).start().await;
    let plan = plan(&shop, Scenario::Lists, Load::Rate(40));
    let customers = load_client::run(&plan, Progress::Silent, std::future::pending());
    let crashes = async {
        for name in ["cartA", "cartC"] {
            shop.crashes(name, Duration::from_millis(300)).await;
        }
    };
    let (outcome, ()) = tokio::join!(customers, crashes);
    let outcome = outcome.expect("the shop is there");
    let kinds: Vec<&str> = outcome.series.iter().map(|series| series.name.as_str()).collect();
    assert_eq!(kinds, ["write", "read"]);
    assert_all_answered(&outcome);
}

#[tokio::test(flavor = "multi_thread")]
async fn guests_buy_each_unit_once_through_their_carts() {
    let shop = Cluster::builder().carts(3).stock(tests::seed::books([(1, 3)])).start().await;
    let plan = Plan { span: Duration::from_secs(1), ..plan(&shop, Scenario::Checkout, Load::Clients(4)) };
    let outcome = load_client::run(&plan, Progress::Silent, std::future::pending()).await.expect("the shop is there");
    assert!(outcome.audit.holds() && outcome.audit.orders == 3, "{:#?}", outcome.audit);
    assert_eq!(outcome.series[0].failures, []);
}

fn plan(shop: &Cluster, scenario: Scenario, load: Load) -> Plan {
    Plan {
        scenario,
        target: shop.url("frontend"),
        load,
        warm_up: Duration::ZERO,
        span: Duration::from_secs(4),
        seed: 11,
        titles: 1000,
        title: None,
        topic: None,
        faults: None,
    }
}

fn assert_all_answered(outcome: &Outcome) {
    for series in &outcome.series {
        assert!(series.answered > 0 && series.failed == 0, "{}: {:?}", series.name, series.failures);
    }
}

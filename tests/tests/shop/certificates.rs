//! The certificate of a running shop through its end, its renewals and restarts. `crates/serve` tests each kind of fault.

use serde_json::{Value, json};
use std::fs;
use std::time::Duration;
use tests::{Cluster, ShopCertificate, wait_until};

const DEADLINE: Duration = Duration::from_secs(30);

/// Waits until the frontend shows a certificate with this end, and gives this reason for rejecting its files.
async fn wait_for_certificate(shop: &Cluster, ends_ms: u64, rejection: Value) {
    wait_until(DEADLINE, "/readyz shows the certificate", async || {
        let state = shop.get("frontend", "/readyz").await.json();
        let certificate = &state["certificate"];
        let is_shown = certificate["ends_ms"] == ends_ms && certificate["rejection"] == rejection;
        if is_shown { Ok(()) } else { Err(certificate.to_string()) }
    })
    .await;
}

/// Waits until `bookend status` ends with this code, and returns its warnings.
async fn wait_for_status(shop: &Cluster, code: i32) -> String {
    wait_until(DEADLINE, "`bookend status` has the exit status", async || {
        let output = shop.bookend(&["status"]).await;
        let warnings = String::from_utf8_lossy(&output.stderr).into_owned();
        if output.status.code() == Some(code) { Ok(warnings) } else { Err(format!("{output:?}")) }
    })
    .await
}

#[tokio::test]
async fn expired_certificate_is_an_alarm_and_never_replaces_a_valid_one() {
    let certificate = ShopCertificate::new(-90..-1);
    let files = certificate.files();
    let shop = Cluster::builder().carts(0).certificate(&certificate).prepare().await;
    let env_cfg = shop.paths().root().with_file_name("env.cfg");
    let settings = fs::read_to_string(&env_cfg).expect("env.cfg is there") + "alarm_after=1s\n";
    fs::write(&env_cfg, settings).expect("it can be written");
    shop.opens().await;
    shop.customer().opens("/").await.has_status(200);
    let warnings = wait_for_status(&shop, 1).await;
    let expired = format!("{}: the certificate has expired (it ended at ", files.certificate.display());
    assert!(warnings.contains("ALARM: ") && warnings.contains(&expired), "{warnings}");
    assert_eq!(shop.bookend(&["status", "--here"]).await.status.code(), Some(0), "containers stay healthy");
    assert_eq!(shop.bookend(&["status", "--ignore-alarms"]).await.status.code(), Some(0));

    let ends_ms = certificate.renew(-1..90);
    wait_for_certificate(&shop, ends_ms, Value::Null).await;
    assert!(!wait_for_status(&shop, 0).await.contains("ALARM"));

    certificate.renew(-90..-1);
    wait_for_certificate(&shop, ends_ms, json!("expired")).await;
    assert!(shop.log_of("frontend").contains(&expired));

    fs::write(&files.key, "").expect("it can be written");
    shop.kill("frontend").await;
    shop.restart("frontend").await;
    wait_for_certificate(&shop, ends_ms, json!("no_key")).await;
    let warnings = wait_for_status(&shop, 1).await;
    let no_key = format!("{}: the key file has no private key in PEM format", files.key.display());
    assert!(warnings.contains(&no_key), "{warnings}");
}

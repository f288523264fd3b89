//! The space for the data of each tier, in `/readyz` and in the metrics.

use std::time::Duration;
use tests::{Cluster, wait_until};

#[tokio::test]
async fn each_tier_reports_its_space_and_a_limit_that_is_nearly_reached() {
    let shop = Cluster::builder().in_files().start().await;
    for name in ["catalogA", "orderA", "cartA", "frontend"] {
        let state = shop.get(name, "/readyz").await;
        let free_bytes = state.integer("/disk/file_system/free_bytes");
        assert!((1..=state.integer("/disk/file_system/total_bytes")).contains(&free_bytes), "{name}");
        assert_eq!(state.json()["disk"].get("limit"), None, "{name}");
    }
    for name in ["catalogA", "orderA", "cartA"] {
        for (mib, nearly_full) in [("0.01", true), ("100", false)] {
            shop.stop(name).await;
            shop.launch_with(name, &["--most-data-mib", mib]);
            shop.wait_until_ready(name).await;
            wait_until(Duration::from_secs(10), "the limit is measured", async || {
                let disk = shop.get(name, "/readyz").await.json()["disk"].take();
                if disk["limit"]["nearly_full"] == nearly_full { Ok(()) } else { Err(format!("{name}: {disk}")) }
            })
            .await;
            let gauge = format!("disk_nearly_full{{replica=\"{name}\",space=\"limit\"}} {}\n", u8::from(nearly_full));
            let metrics = shop.get(name, "/metrics").await;
            assert!(metrics.text.contains(&gauge), "{}", metrics.text);
        }
    }
}

//! A backup from the desk.

use crate::goes_to_the_desk;
use crate::pages::assert_pages_accessible;
use std::fs;
use tests::{Cluster, Driver, Engine};

const PAGE: &str = "/desk/settings/backups";

#[tokio::test]
async fn the_page_follows_a_backup_to_its_end_with_chromium() {
    let driver = Driver::new(Engine::Chromium);
    let shop = Cluster::builder().prepare().await;
    let folder = shop.paths().root().parent().expect("the folder of the shop");
    let release = folder.join("release");
    let command = format!("backup_command='until test -e {}; do sleep 0.1; done; false'\n", release.display());
    let settings = fs::read_to_string(folder.join("env.cfg")).expect("env.cfg can be read");
    fs::write(folder.join("env.cfg"), settings + &command + tests::commands::RECIPIENT)
        .expect("env.cfg can be written");
    shop.opens().await;

    let browser = driver.browser().await;
    goes_to_the_desk(&browser, &shop).await;
    browser.opens(&format!("{}{PAGE}", shop.url("frontend"))).await;
    browser.clicks("#picture .primary").await;
    browser.shows("#picture .primary", &[]).await;
    assert_eq!(browser.texts(".backup-progress").await.len(), 1);
    fs::write(release, "").expect("the file can be written");
    browser.says("#picture .primary", "Back up now").await;
    let fault = browser.texts("#fault strong").await.concat();
    assert!(fault.starts_with("Copying the backup to another location failed on"), "{fault}");
    assert_eq!(browser.texts(".backup-files a").await.len(), 1);
    assert_pages_accessible(&browser, &shop, &[PAGE.to_owned()].into()).await;
}

//! Frontends rewrite the records that earlier releases have left in the cart tier.

use crate::stage::Stage;
use domain::ItemId;
use own_pages::PageId;
use records::{Edit, Kind};
use tier_clients::cache::CacheMode;

const SETTING: Kind<String> = Kind::long_text("");

#[actix_web::test]
async fn the_settings_picks_and_about_become_pages_once_a_quorum_is_back() {
    let mut stage = Stage::open().await;
    let store_settings = |edit: &mut Edit| {
        edit.put(&SETTING, "picks", &"2 1".into());
        edit.put(&SETTING, "about", &"# Our story\nBooks *and* tea.".into());
    };
    stage.shops[0].settings.change(store_settings).await.expect("stored");
    stage.stop("cartB").await;
    stage.stop("cartC").await;
    stage.add_frontend("frontendB", CacheMode::Join).await;
    stage.add_frontend("frontendC", CacheMode::Join).await;
    stage.restart("cartB");

    let shop = &stage.shops[1];
    stage.eventually(async || shop.settings.certain_contents().await.is_some_and(|table| table.is_empty())).await;
    let site = shop.pages.latest().await.expect("the pages");
    let picks = &site.page(&PageId::picks()).expect("a page").books;
    assert_eq!(picks.iter().map(|pick| pick.item).collect::<Vec<_>>(), [ItemId(2), ItemId(1)]);
    let about = stage.get_from(1, "/about").await.body;
    assert!(about.contains(">Our story</h2>") && about.contains("Books *and* tea."), "{about}");
}

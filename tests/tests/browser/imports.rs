//! A CSV file of books is imported at the desk, and its page shows the progress.

use crate::pages::assert_pages_accessible;
use crate::{Way, goes_to_the_desk, shop};
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::fs;
use tests::Engine;

in_each_way! {
    a_file_is_sent_and_its_page_says_by_itself_that_it_is_in_or_what_is_wrong_with_it: WithScript,
}

async fn a_file_is_sent_and_its_page_says_by_itself_that_it_is_in_or_what_is_wrong_with_it(engine: Engine, way: Way) {
    let (shop, driver) = shop(engine).await;
    let mut rows = "id,title,topic,price\n".to_owned();
    for id in 5_000..6_000 {
        writeln!(rows, "{id},Book {id},many,1").expect("written");
    }
    let (good, bad) = (shop.paths().root().join("good.csv"), shop.paths().root().join("bad.csv"));
    fs::write(&good, &rows).expect("a file");
    fs::write(&bad, format!("{rows}9000,,many,1\n9001,Dear,many,a lot\n")).expect("a file");
    let imports = format!("{}/desk/imports", shop.url("frontend"));
    let browser = way.browser(&driver).await;
    goes_to_the_desk(&browser, &shop).await;
    let mut paths = BTreeSet::from(["/desk/imports".to_owned(), "/desk/changes".to_owned()]);
    for (file, what, expected) in [
        (&bad, "check", "Checked: 1,000 valid rows and 2 with errors. Nothing has been imported"),
        (&good, "import", "Imported 1,000 books"),
    ] {
        browser.opens(&imports).await;
        browser.clicks("#upload summary").await;
        browser.clicks(&format!("input[value={what}]")).await;
        browser.chooses("input[type=file]", file).await;
        browser.clicks("#upload .primary").await;
        browser.says("#picture p", expected).await;
        browser.keeps_picture(&format!("desk-import-{what}-{}", way.name())).await;
        paths.insert(browser.address().await.replace(&shop.url("frontend"), ""));
    }
    if way == Way::WithScript && engine == Engine::Chromium {
        assert_pages_accessible(&browser, &shop, &paths).await;
    }
}

//! The languages of all pages of the desk.

use std::collections::BTreeSet;
use tests::Cluster;
use tests::busy_desk::BusyDesk;

/// Returns the texts between tags that have two words in lower case. Names have none; commands and what staff have typed are
/// left out.
fn phrases(page: &str) -> BTreeSet<&str> {
    let is_word =
        |word: &&str| word.len() > 1 && word.trim_end_matches(['.', ',']).bytes().all(|byte| byte.is_ascii_lowercase());
    let texts = page
        .split('<')
        .filter(|part| !["code", "pre", "ins", "textarea", "script", "option"].iter().any(|tag| part.starts_with(tag)));
    let texts = texts.filter_map(|part| Some(part.split_once('>')?.1.trim()));
    texts.filter(|text| text.split_whitespace().filter(is_word).count() >= 2).collect()
}

#[tokio::test]
async fn no_page_of_the_desk_has_english_for_a_german_reader() {
    let busy = BusyDesk::start(Cluster::builder()).await.with_online_orders().await;
    let pages = busy.pages().await;
    assert!(pages.len() >= 35, "{pages:?}");
    let mut untranslated = Vec::new();
    for path in &pages {
        let open = async |language| {
            busy.service.desk.chooses_language(language);
            let page = busy.service.desk.opens(path).await;
            assert_eq!(page.status, 200, "{path}");
            page.text
        };
        let (english, german) = (open("en").await, open("de").await);
        // A slip and a label are for the customer.
        if !path.ends_with("/slip") && !path.ends_with("/label") {
            untranslated
                .extend(phrases(&english).intersection(&phrases(&german)).map(|text| format!("{path}: {text}")));
        }
    }
    assert_eq!(untranslated, [""; 0]);
}

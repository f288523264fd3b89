//! The first administrator.

mod api;

use futures::future::join_all;
use reqwest::Method;

use tests::service::until_status;
use tests::{Answer, Cluster, Customer, assert_has};

const PASSWORD: &str = "correct horse";

/// Asks for the link of the first administrator, as `bookend up` does.
async fn invitation(shop: &Cluster) -> Option<String> {
    let request =
        async || Answer::to(shop.operator().as_replica(Method::GET, "frontend", "/internal/invitation")).await;
    until_status(200, request).await.json().as_str().map(str::to_owned)
}

/// Asks whether the sample client may buy, as `./runme.sh` does.
async fn is_sample_shop(shop: &Cluster) -> bool {
    let request =
        async || Answer::to(shop.operator().as_replica(Method::GET, "frontend", "/internal/sample-shop")).await;
    until_status(200, request).await.json() == true
}

async fn accepts(browser: &Customer, link: &str, name: &str, repeat: &str) -> Answer {
    let (path, code) = link.split_once("?code=").expect("a link with a code");
    let form = [("code", code), ("name", name), ("password", PASSWORD), ("repeat", repeat)];
    browser.posts(path, &form).await
}

#[tokio::test]
async fn all_links_together_admit_one_administrator() {
    let shop = Cluster::replicated().frontends(2).start().await;
    let link = invitation(&shop).await.expect("a new shop has no administrator");
    assert!(is_sample_shop(&shop).await);
    let visitor = shop.customer();
    assert_eq!(visitor.opens(&link).await.status_and_heading(), (200, "Welcome to your shop"));
    let second_link = invitation(&shop).await.expect("each `bookend up` prints one");
    let forged = format!("{}{}", &link[..link.len() - 1], if link.ends_with('0') { '1' } else { '0' });
    for wrong in [&forged, &link[..link.len() - 1], "/desk/welcome?code="] {
        assert_eq!(visitor.opens(wrong).await.status_and_heading(), (404, "This link doesn’t work"), "{wrong}");
        accepts(&visitor, wrong, "Eve", PASSWORD).await.has_status(404);
    }
    assert_has(&accepts(&visitor, &link, "Ann", "a slip").await.has_status(422).text, &["passwords don’t match"]);

    let frontends = shop.names(config::Tier::Frontend);
    let names = ["Ann", "Bo", "Cy", "Di"];
    let browsers: Vec<Customer> = frontends.iter().cycle().take(4).map(|name| shop.customer_at(name)).collect();
    let answers = join_all(
        browsers
            .iter()
            .zip(names)
            .zip([&link, &second_link].repeat(2))
            .map(|((browser, name), link)| accepts(browser, link, name, PASSWORD)),
    )
    .await;
    let mut statuses: Vec<u16> = answers.iter().map(|answer| answer.status).collect();
    let winner =
        statuses.iter().position(|status| *status == 303).unwrap_or_else(|| panic!("nobody gets in: {statuses:?}"));
    statuses.sort_unstable();
    assert_eq!((statuses, answers[winner].header("location")), (vec![303, 410, 410, 410], "/desk/today"));
    assert!(!is_sample_shop(&shop).await);
    let staff = browsers[winner].opens("/desk/staff").await;
    assert_eq!(staff.has_status(200).text.matches("/desk/staff?name=").count(), 1, "{staff}");
    accepts(&shop.customer(), &link, names[winner], PASSWORD).await.has_status(303);
    assert_eq!(visitor.opens(&link).await.status_and_heading(), (410, "This link has already been used"));
    assert_eq!(invitation(&shop).await, None);
}

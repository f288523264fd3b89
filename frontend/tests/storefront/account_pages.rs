//! The pages for signing up, in and out in a browser without JavaScript, and their redirects.

use crate::browser::Browser;
use crate::cart_pages::quantities;
use crate::fakes::ReplicaBehaviour;
use crate::stage::{Answer, Stage};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use reqwest::Method;

const GOOD: [(&str, &str); 2] = [("email", "ada@example.org"), ("password", "correct horse")];

impl Browser<'_> {
    /// Sends the form of the sign-up or sign-in page with these fields.
    async fn enters(&mut self, path: &str, fields: &[(&str, &str)]) -> Answer {
        let page = self.opens(path).await;
        self.posts(path, &page, fields).await
    }
}

#[actix_web::test]
async fn a_new_member_has_an_account_page_and_can_sign_out_and_in_again() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    assert_eq!(browser.opens("/account").await.header("location"), "/sign-in?next=%2Faccount");
    let page = browser.opens("/sign-up").await;
    for words in ["autocomplete=\"email\"", "autocomplete=\"new-password\"", "minlength=\"8\""] {
        assert!(page.body.contains(words), "{words}: {}", page.body);
    }
    let guest = browser.cookie.clone();
    let made = browser.enters("/sign-up", &GOOD).await;
    let account = browser.follows(&made).await;
    assert!(account.body.contains("ada@example.org"));
    let link = account.body.split(" href=\"/account\">").nth(1).and_then(|rest| rest.split("</a>").next());
    assert!(link == Some("Account"), "{link:?}");
    assert_eq!(account.header("cache-control"), "private, no-store");
    let member = browser.cookie.clone();
    let out = browser.posts("/sign-out", &account, &[]).await;
    let page = browser.follows(&out).await;
    assert!(page.body.contains("You’ve been signed out") && page.body.contains("autocomplete=\"current-password\""));
    assert!(browser.cookie != member && browser.cookie != guest, "each sign-in or sign-out starts a new session");
    let signed_in = browser.enters("/sign-in", &GOOD).await;
    assert_eq!((signed_in.status, signed_in.header("location")), (303, "/account"));
}

#[actix_web::test]
async fn a_form_that_was_open_while_another_tab_signed_in_leads_back_to_its_page() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let page = browser.opens("/books/1").await;
    browser.enters("/sign-up", &GOOD).await;
    let fields = [("token", page.field("token")), ("item", "1".into())];
    let request = stage.request(Method::POST, "/cart/items").header("Cookie", &browser.cookie).form(&fields);
    let refused = Stage::send(request.header("Referer", format!("http://{}/books/1", stage.host()))).await;
    assert_eq!((refused.status, refused.body.contains("href=\"/books/1\">")), (403, true), "{refused:?}");
    assert_eq!(browser.puts_in(1, 1).await.status, 200);
}

#[actix_web::test]
async fn a_page_that_arrives_after_signing_out_does_not_sign_the_member_in_again() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    browser.enters("/sign-up", &GOOD).await;
    browser.puts_in(1, 1).await;
    for path in ["/cart", "/checkout", "/orders", "/api/v1/cart", "/api/v1/orders"] {
        let late = browser.opens(path).await;
        assert_eq!((late.status, late.cookie()), (200, String::new()), "{path}");
    }
}

#[actix_web::test]
async fn a_guests_cart_is_merged_into_the_members_and_the_page_says_so() {
    let stage = Stage::open().await;
    let mut home = Browser::new(&stage);
    home.enters("/sign-up", &GOOD).await;
    home.puts_in(1, 2).await;
    home.puts_in(2, 1).await;
    let mut guest = Browser::new(&stage);
    guest.puts_in(1, 1).await;
    guest.puts_in(3, 1).await;
    let page = guest.opens("/sign-in?next=/checkout").await;
    assert!(page.body.contains("We’ll keep what’s in your basket"), "{}", page.body);
    let fields = [GOOD[0], GOOD[1], ("next", "/checkout")];
    let signed_in = guest.posts("/sign-in", &page, &fields).await;
    assert_eq!(signed_in.header("location"), "/checkout?joined=1-1-2");
    let checkout = guest.follows(&signed_in).await;
    assert!(checkout.body.contains("are now in your account’s basket") && checkout.body.contains("5 items"));
    let merge_notice = "You added 1 as a guest and had 2 in your account, so you now have 3.";
    assert!(
        checkout.body.contains(merge_notice) && checkout.body.contains("href=\"/cart#quantity-1\""),
        "{}",
        checkout.body
    );
    let cart = guest.opens("/cart?joined=1-1-2.3-1-1.nonsense").await;
    assert!(!cart.body.contains(" in your account, so "), "a malformed query shows no merge notice");
    let cart = guest.opens("/cart?joined=1-1-2.3-1-1").await;
    assert!(cart.body.contains(merge_notice) && cart.body.contains("href=\"#quantity-1\""), "{}", cart.body);
    assert_eq!(cart.body.matches(" in your account, so ").count(), 1, "only notices that match the cart are shown");
    assert_eq!(quantities(&guest.opens("/cart").await), [(1, 3), (2, 1), (3, 1)]);
    assert_eq!(quantities(&home.opens("/cart").await), [(1, 3), (2, 1), (3, 1)]);
    let bought = guest.orders("/checkout", &checkout, &[]).await;
    assert_eq!((bought.status, stage.world.orders()), (303, 1));
    assert_eq!(quantities(&home.opens("/cart").await), []);
    assert!(
        home.opens("/orders").await.body.contains(bought.header("location").trim_end_matches("?found=1")),
        "the member sees the order on every device"
    );
}

#[actix_web::test]
async fn a_member_with_a_book_in_both_carts_is_shown_the_sum_until_they_change_it() {
    let stage = Stage::open().await;
    let mut home = Browser::new(&stage);
    home.enters("/sign-up", &GOOD).await;
    home.puts_in(1, 3).await;
    let mut guest = Browser::new(&stage);
    guest.puts_in(1, 2).await;
    let signed_in = guest.enters("/sign-in", &GOOD).await;
    assert_eq!(signed_in.header("location"), "/cart?joined=1-2-3");
    let cart = guest.follows(&signed_in).await;
    assert!(
        cart.body.contains("You added 2 as a guest and had 3 in your account, so you now have 5."),
        "{}",
        cart.body
    );
    guest.posts("/cart/items/1", &cart, &[("quantity", "3")]).await;
    let cart = guest.opens("/cart?joined=1-2-3").await;
    assert!(!cart.body.contains("You added 2 as a guest"), "{}", cart.body);
}

#[actix_web::test]
async fn signing_in_leads_back_within_the_shop_and_nowhere_else() {
    let stage = Stage::open().await;
    Browser::new(&stage).enters("/sign-up", &GOOD).await;
    for (next, to) in [
        ("/topics/novels?cursor=1", "/topics/novels?cursor=1"),
        ("/orders", "/orders"),
        ("", "/account"),
        ("//evil.example", "/account"),
        ("/\\evil.example", "/account"),
        ("/\t/evil.example", "/account"),
        ("https://evil.example/", "/account"),
        ("javascript:alert(1)", "/account"),
        ("evil.example", "/account"),
    ] {
        let mut browser = Browser::new(&stage);
        let address = format!("/sign-in?next={}", utf8_percent_encode(next, NON_ALPHANUMERIC));
        let page = browser.opens(&address).await;
        assert!(page.status == 200 && !page.body.contains("evil.example"), "{next}: {}", page.body);
        let signed_in = browser.posts("/sign-in", &page, &[GOOD[0], GOOD[1], ("next", next)]).await;
        assert_eq!((signed_in.status, signed_in.header("location")), (303, to), "{next}");
    }
}

#[actix_web::test]
async fn errors_are_in_a_focused_summary_with_links_to_the_fields() {
    let stage = Stage::open().await;
    Browser::new(&stage).enters("/sign-up", &GOOD).await;
    let mut browser = Browser::new(&stage);
    for (path, fields, status, words) in [
        (
            "/sign-in",
            [("email", "ada"), ("password", "short")],
            422,
            "href=\"#password\">Your password must be between 8",
        ),
        ("/sign-in", [("email", "ada"), ("password", "correct horse")], 422, "href=\"#email\">Enter an email address"),
        (
            "/sign-in",
            [GOOD[0], ("password", "battery staple")],
            401,
            "href=\"#email\">The email address or password is incorrect",
        ),
        (
            "/sign-in",
            [("email", "bob@example.org"), GOOD[1]],
            401,
            "href=\"#email\">The email address or password is incorrect",
        ),
        (
            "/sign-up",
            [GOOD[0], ("password", "battery staple")],
            409,
            "href=\"#email\">There’s already an account with this email address",
        ),
        ("/sign-up", [("email", ""), ("password", "")], 422, "href=\"#email\">Enter an email address"),
    ] {
        let answer = browser.enters(path, &fields).await;
        assert_eq!(answer.status, status, "{path} {fields:?}");
        assert!(answer.body.contains(words), "{path} {fields:?}: {}", answer.body);
        assert!(
            answer.body.contains("<title>Please check the details")
                && answer.body.contains("tabindex=\"-1\" autofocus")
        );
        assert!(!answer.body.contains(fields[1].1) || fields[1].1.is_empty(), "a password is never shown again");
        assert_eq!(answer.cookie(), "", "no session was started");
    }
}

#[actix_web::test]
async fn after_too_many_guesses_the_page_asks_the_visitor_to_wait() {
    let stage = Stage::open().await;
    Browser::new(&stage).enters("/sign-up", &GOOD).await;
    let mut browser = Browser::new(&stage);
    let page = browser.opens("/sign-in").await;
    let wrong = [GOOD[0], ("password", "battery staple")];
    crate::accounts::guess_until_stopped(async || browser.posts("/sign-in", &page, &wrong).await).await;
    let slow = browser.posts("/sign-in", &page, &GOOD).await;
    assert_eq!((slow.status, slow.body.contains("There have been too many attempts")), (429, true), "{slow:?}");
    assert!(slow.header("retry-after").parse::<u64>().is_ok_and(|seconds| seconds >= 1), "{slow:?}");
}

#[actix_web::test]
async fn another_password_ends_other_sessions_and_a_wrong_one_changes_nothing() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let made = browser.enters("/sign-up", &GOOD).await;
    let page = browser.follows(&made).await;
    for (fields, status, words) in [
        ([("old", "battery staple"), ("new", "battery staple")], 401, "href=\"#old\">That isn’t your current password"),
        ([("old", "correct horse"), ("new", "short")], 422, "href=\"#new\">Your password must be between 8"),
        ([("old", ""), ("new", "battery staple")], 401, "href=\"#old\""),
    ] {
        let answer = browser.posts("/account/password", &page, &fields).await;
        assert_eq!((answer.status, answer.body.contains(words)), (status, true), "{fields:?}: {}", answer.body);
    }
    let before = browser.cookie.clone();
    let fields = [("old", "correct horse"), ("new", "battery staple")];
    let changed = browser.posts("/account/password", &page, &fields).await;
    assert!(browser.follows(&changed).await.body.contains("Your password has been changed"));
    let old = Browser::with_cookie(&stage, &before).opens("/account").await;
    assert_eq!(old.header("location"), "/sign-in?next=%2Faccount", "the session from before is over");
    assert_eq!(Browser::new(&stage).enters("/sign-in", &GOOD).await.status, 401);
}

#[actix_web::test]
async fn a_form_of_another_session_or_site_signs_no_visitor_in_or_out() {
    let stage = Stage::open().await;
    let mut mine = Browser::new(&stage);
    let made = mine.enters("/sign-up", &GOOD).await;
    let account = mine.follows(&made).await;
    let theirs = Browser::new(&stage).opens("/sign-in").await;
    for path in ["/sign-in", "/sign-up", "/sign-out", "/account/password"] {
        let fields: &[(&str, &str)] = match path {
            "/sign-out" => &[],
            "/account/password" => &[("old", "correct horse"), ("new", "battery staple")],
            _ => &GOOD,
        };
        assert_eq!(mine.posts(path, &theirs, fields).await.status, 403, "{path}: another's token");
        assert_eq!(mine.posts_as_it_is(path, fields).await.status, 403, "{path}: no token");
        let token = account.field("token");
        let form: Vec<(&str, &str)> = [("token", token.as_str())].into_iter().chain(fields.iter().copied()).collect();
        let request = stage.request(Method::POST, path).header("Cookie", &mine.cookie);
        let foreign = Stage::send(request.header("Sec-Fetch-Site", "cross-site").form(&form)).await;
        assert_eq!((foreign.status, foreign.cookie().as_str()), (403, ""), "{path}");
    }
    assert!(mine.opens("/account").await.body.contains("ada@example.org"));
}

#[actix_web::test]
async fn without_the_cart_tier_the_sign_in_page_explains_and_shopping_works() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let page = browser.opens("/sign-in").await;
    for name in ["cartA", "cartB", "cartC"] {
        stage.world.set_mood(name, ReplicaBehaviour::Refuses);
    }
    let answer = browser.posts("/sign-in", &page, &GOOD).await;
    assert_eq!((answer.status, answer.body.contains("Accounts are unavailable")), (503, true), "{answer:?}");
    assert_eq!(browser.opens("/").await.status, 200);
}

//! The cart and its forms in a browser without JavaScript.

use crate::browser::Browser;
use crate::fakes::{ReplicaBehaviour, book};
use crate::stage::{Answer, Stage, books};
use domain::ItemId;
use reqwest::Method;

const CARTS: [&str; 3] = ["cartA", "cartB", "cartC"];

/// Returns the quantity of each item on a cart's page.
pub(crate) fn quantities(page: &Answer) -> Vec<(u32, u32)> {
    let lines = page.body.split("id=\"quantity-").skip(1);
    let number = |text: Option<&str>| text.and_then(|text| text.parse().ok()).expect("a number");
    lines
        .map(|line| {
            let value = line.split("value=\"").nth(1).and_then(|rest| rest.split('"').next());
            (number(line.split('"').next()), number(value))
        })
        .collect()
}

#[actix_web::test]
async fn a_cart_is_filled_changed_and_emptied_and_each_change_can_be_undone() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let empty = browser.opens("/cart").await;
    assert!(empty.status == 200 && empty.body.contains("Your basket is empty"), "{}", empty.body);
    let cart = browser.puts_in(1, 2).await;
    for words in ["Added to your basket", "€20.00", "Subtotal (2 items)", "class=\"count\">2<"] {
        assert!(cart.body.contains(words), "{words}: {}", cart.body);
    }
    assert_eq!(cart.header("cache-control"), "private, no-store");
    let cart = browser.puts_in(3, 1).await;
    assert_eq!(quantities(&cart), [(1, 2), (3, 1)]);
    let changed = browser.posts("/cart/items/1", &cart, &[("quantity", "5"), ("was", "2")]).await;
    let cart = browser.follows(&changed).await;
    assert_eq!(quantities(&cart), [(1, 5), (3, 1)]);
    assert!(cart.body.contains("Change back to 2"), "{}", cart.body);
    let before = cart.field("quantity");
    let undone = browser.posts("/cart/items/1", &cart, &[("item", "1"), ("quantity", &before)]).await;
    let cart = browser.follows(&undone).await;
    assert_eq!(quantities(&cart), [(1, 2), (3, 1)]);
    let changed = browser.posts("/cart/items/1", &cart, &[("quantity", "5"), ("was", "2")]).await;
    let cart = browser.follows(&changed).await;
    let gone = browser.posts("/cart/items/1/remove", &cart, &[("quantity", "5"), ("was", "5")]).await;
    let cart = browser.follows(&gone).await;
    assert_eq!(quantities(&cart), [(3, 1)]);
    assert!(cart.body.contains("Removed from your basket") && cart.body.contains("Undo"), "{}", cart.body);
    let (item, copies) = ("1", cart.field("quantity"));
    let undone = browser.posts("/cart/items", &cart, &[("item", item), ("quantity", &copies)]).await;
    assert_eq!(quantities(&browser.follows(&undone).await), [(1, 5), (3, 1)]);
}

#[actix_web::test]
async fn changed_quantities_are_saved_by_the_checkout_and_every_other_button() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    browser.puts_in(1, 2).await;
    let cart = browser.puts_in(3, 1).await;
    let typed = [("was-1", "2"), ("quantity-1", "4"), ("was-3", "1"), ("quantity-3", "1")];
    let with = |button| [&typed[..], &[button]].concat();
    let gone_on = browser.posts("/cart", &cart, &with(("next", "/checkout"))).await;
    assert_eq!(gone_on.header("location"), "/checkout");
    let checkout = browser.follows(&gone_on).await;
    for words in ["5 items", "Place order (€50.00 to pay)"] {
        assert!(checkout.body.contains(words), "{words}: {}", checkout.body);
    }
    let typed = [("was-1", "4"), ("quantity-1", "5"), ("was-3", "1"), ("quantity-3", "2")];
    let with = |button| [&typed[..], &[button]].concat();
    let gone = browser.posts("/cart", &cart, &with(("remove", "1"))).await;
    assert_eq!(gone.header("location"), "/cart?removed=1&copies=4");
    let cart = browser.follows(&gone).await;
    assert_eq!(quantities(&cart), [(3, 2)]);
    let wrong = browser.posts("/cart", &cart, &[("was-3", "2"), ("quantity-3", "0"), ("next", "/checkout")]).await;
    assert_eq!((wrong.status, wrong.body.contains("a whole number from 1 to 100")), (422, true), "{wrong:?}");
    for name in CARTS {
        stage.world.set_mood(name, ReplicaBehaviour::DiesMidway);
    }
    let lost = browser.posts("/cart", &cart, &[("was-3", "2"), ("quantity-3", "3"), ("update", "3")]).await;
    assert_eq!(lost.status, 503, "{lost:?}");
    for name in CARTS {
        stage.world.set_mood(name, ReplicaBehaviour::Well);
        stage.until(name, "ready").await;
    }
    let again = browser.posts("/cart", &lost, &[("again", &lost.field("again").replace("&#38;", "&"))]).await;
    assert_eq!(again.header("location"), "/cart?changed=3&copies=2", "{again:?}");
    assert_eq!(quantities(&browser.follows(&again).await), [(3, 3)]);
}

#[actix_web::test]
async fn a_script_gets_the_carts_message_and_the_data_to_undo_the_change() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let token = browser.opens("/books/1").await.field("token");
    let mut messages = Vec::new();
    for (path, fields) in [
        ("/cart/items", [("quantity", "2"), ("item", "1")]),
        ("/cart/items", [("quantity", "3"), ("item", "1")]),
        ("/cart/items/1", [("quantity", "2"), ("was", "5")]),
        ("/cart/items/1/remove", [("quantity", "2"), ("was", "2")]),
    ] {
        let form: Vec<_> = [("token", token.as_str())].into_iter().chain(fields).collect();
        let request = stage.request(Method::POST, path).header("Cookie", &browser.cookie);
        let response = Stage::send(request.header("Accept", "text/html;part=toast").form(&form)).await;
        browser.cookie = response.cookie();
        assert_eq!((response.status, response.header("cache-control")), (200, "private, no-store"), "{response:?}");
        assert!(!response.body.contains("<html"), "{response:?}");
        let undo = response.body.split("action=\"").nth(1).and_then(|rest| rest.split('"').next()).unwrap_or_default();
        messages.push((undo.to_owned(), response.field("quantity"), response.field("was")));
        let count = response.body.split("class=\"count\">").nth(1).and_then(|rest| rest.split('<').next());
        assert_eq!(count.is_some(), path != "/cart/items/1/remove", "{response:?}");
    }
    let [added, more, fewer, gone] = &messages[..] else { panic!("{messages:?}") };
    let is = |(undo, copies, now): &(String, String, String), expected: [&str; 3]| {
        assert_eq!([undo.as_str(), copies.as_str(), now.as_str()], expected);
    };
    is(added, ["/cart/items/1/remove", "2", "2"]);
    is(more, ["/cart/items/1", "2", "5"]);
    is(fewer, ["/cart/items/1", "5", "2"]);
    is(gone, ["/cart/items", "2", "0"]);
}

#[actix_web::test]
async fn every_list_of_books_offers_to_put_them_into_the_cart_and_leads_back_to_it() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    for path in ["/", "/topics/graduate%20school", "/find?q=xen"] {
        let page = browser.opens(path).await;
        let button = "name=\"item\" value=\"3\">Add to basket<span class=\"hidden\">: Xen and the Art";
        assert!(page.body.contains(button), "{path}: {}", page.body);
        let (token, from) = (page.field("token"), format!("http://{}{path}", stage.host()));
        let request = stage.request(Method::POST, "/cart/items").header("Cookie", &browser.cookie);
        let added =
            Stage::send(request.header("Referer", from).form(&[("token", token.as_str()), ("item", "3")])).await;
        browser.cookie = added.cookie();
        let cart = browser.follows(&added).await;
        assert!(cart.body.contains(&format!("href=\"{path}\">Continue shopping")), "{path}: {}", cart.body);
    }
    assert_eq!(quantities(&browser.opens("/cart").await), [(3, 3)]);
    assert!(!browser.opens("/").await.body.contains("value=\"5\">Add"), "a sold-out book is not offered");
}

#[actix_web::test]
async fn missing_stock_and_changed_prices_are_shown_before_the_customer_pays() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    browser.puts_in(1, 1).await;
    let cart = browser.puts_in(4, 1).await;
    let notice = "Something has changed since you added these books:";
    assert!(!cart.body.contains(notice), "{}", cart.body);
    let mut dearer = book(1, "How to get a good grade in 677 in 20 minutes a day.", "distributed systems", 1100, 15);
    dearer.cost.stamp.0 = 2;
    stage.push(&[dearer]).await;
    let changed = browser.posts("/cart/items/4", &cart, &[("quantity", "3")]).await;
    let cart = browser.follows(&changed).await;
    for words in [notice, "Was €10.00 when you added it", "€11.00 each", "Only 1 left, but you’ve chosen 3"] {
        assert!(cart.body.contains(words), "{words}: {}", cart.body);
    }
    // A customer who sets the quantity has seen the current price.
    let seen = browser.posts("/cart/items/1", &cart, &[("quantity", "1")]).await;
    assert!(!browser.follows(&seen).await.body.contains("when you added it"));
}

#[actix_web::test]
async fn a_change_that_cannot_be_made_says_why_above_the_cart() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let cart = browser.puts_in(1, 1).await;
    for (path, fields, status, words) in [
        ("/cart/items/1", [("quantity", "0")], 422, "from 1 to 100"),
        ("/cart/items/1", [("quantity", "x")], 422, "from 1 to 100"),
        ("/cart/items/2", [("quantity", "1")], 404, "no longer in your basket"),
        ("/cart/items/2/remove", [("was", "1")], 404, "no longer in your basket"),
        ("/cart/items", [("item", "5")], 409, "Sorry, the last copy has just been sold"),
        ("/cart/items", [("item", "999")], 404, "Page not found"),
    ] {
        let answer = browser.posts(path, &cart, &fields).await;
        assert_eq!((answer.status, answer.body.contains(words)), (status, true), "{path} {fields:?}: {answer:?}");
    }
    let most = browser.posts("/cart/items", &cart, &[("item", "1"), ("quantity", "100")]).await;
    assert_eq!((most.status, most.body.contains("up to 100 copies of each")), (409, true), "{most:?}");
    assert_eq!(quantities(&browser.opens("/cart").await), [(1, 1)]);
}

#[actix_web::test]
async fn a_form_of_another_session_or_site_or_without_a_token_changes_no_cart() {
    let stage = Stage::open().await;
    let (mut mine, mut theirs) = (Browser::new(&stage), Browser::new(&stage));
    let cart = mine.puts_in(1, 1).await;
    let their_page = theirs.opens("/").await;
    let token = cart.field("token");
    for path in ["/cart/items", "/cart/items/1", "/cart/items/1/remove"] {
        let fields = [("item", "1"), ("quantity", "7")];
        assert_eq!(mine.posts(path, &their_page, &fields).await.status, 403, "{path}");
        assert_eq!(mine.posts_as_it_is(path, &fields).await.status, 403, "{path}: no token");
        for (name, value) in [("Sec-Fetch-Site", "cross-site"), ("Origin", "http://evil.example")] {
            let request = stage.request(Method::POST, path).header("Cookie", &mine.cookie).header(name, value);
            let form = [("token", token.as_str()), ("item", "1"), ("quantity", "7")];
            let answer = Stage::send(request.form(&form)).await;
            assert_eq!((answer.status, answer.body.contains("<!doctype html>")), (403, true), "{path} {value}");
        }
        assert_eq!(mine.opens(path).await.header("location"), "/cart", "reloading a form's address changes nothing");
    }
    assert_eq!(quantities(&mine.opens("/cart").await), [(1, 1)]);
}

#[actix_web::test]
#[ignore = "slow"]
async fn without_the_cart_tier_all_other_pages_work_and_the_cart_explains() {
    let stage = Stage::open().await;
    let mut browser = Browser::new(&stage);
    let page = browser.puts_in(1, 3).await;
    for name in CARTS {
        stage.world.set_mood(name, ReplicaBehaviour::Silent);
    }
    let cart_reads = || stage.world.object_reads.lock().iter().filter(|key| key.kind() == "cart").count();
    for path in ["/", "/books/1", "/topics/novels", "/find?q=xen", "/about", "/orders"] {
        let before = cart_reads();
        let page = browser.opens(path).await;
        // A page that waited for the cart would ask all replicas. One of them may still be receiving earlier reads.
        assert!(cart_reads() < before + CARTS.len(), "{path} asked for the cart");
        assert_eq!(page.status, 200, "{path}");
        assert!(
            path == "/about" || page.body.contains("class=\"count\">3<"),
            "{path} knows of the cart: {}",
            page.body
        );
    }
    let cart = browser.opens("/cart").await;
    assert_eq!((cart.status, cart.header("retry-after")), (503, "1"));
    assert!(
        cart.body.contains("Your basket is unavailable right now") && cart.body.contains("href=\"/cart\">Try again"),
        "{cart:?}"
    );
    let added = browser.posts("/cart/items", &page, &[("item", "2")]).await;
    assert_eq!(added.status, 503, "{added:?}");
}

#[actix_web::test]
async fn a_hostile_title_is_text_in_the_cart_too() {
    let title = "</title><script>alert('x')</script>\"><img src=x onerror=1>";
    let mut all = books();
    all.push(book(6, title, "novels", 100, 3));
    let stage = Stage::open_with(all).await;
    let mut browser = Browser::new(&stage);
    let cart = browser.puts_in(6, 1).await;
    let checkout = browser.opens("/checkout").await;
    let gone = browser.posts("/cart/items/6/remove", &cart, &[("was", "1")]).await;
    for page in [&cart, &checkout, &browser.follows(&gone).await] {
        assert_eq!(page.status, 200);
        assert!(!page.body.contains("<script>") && !page.body.contains("<img src=x"), "{}", page.body);
    }
    let odd = browser.opens("/cart?added=6&from=%2F%2Fevil.example&removed=x&copies=-1").await;
    assert!(odd.status == 200 && !odd.body.contains("\"//evil.example"), "{odd:?}");
    assert_eq!(stage.world.books.lock()[&ItemId(6)].count(), 3);
}

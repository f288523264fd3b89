//! Customers and programs use discount codes, and staff give discounts.

use super::{cancel_copies, start, with_cart};
use crate::trade::checkout::submit;
use reqwest::Method;
use serde_json::json;
use tests::counter::{Clerk, list_of};
use tests::desk::{sends_from, signs_in_as};
use tests::discounts::{FREE_PRICES, order_with_code, put_on_sale, save_code};
use tests::service::{Service, ada};
use tests::special_orders::{LEDGER, in_days, orders_for};
use tests::trade::{EMAIL, PlacedOrder};
use tests::{Answer, assert_has, assert_lacks, plain_text};

const ANN: [(&str, &str); 3] = [("name", "Ann Lee"), ("email", EMAIL), ("handover", "collection")];

async fn placed(service: &Service, answer: &Answer) -> PlacedOrder {
    PlacedOrder::from_link(service, &format!("/orders/{}", answer.string("/uuid"))).await
}

/// Cancels copies as the customer does, and returns what remains to pay.
async fn due_after_cancelling(service: &Service, order: &PlacedOrder, keep: &str) -> u64 {
    cancel_copies(service, order, keep).await;
    PlacedOrder::from_link(service, &order.link).await.json["due_cents"].as_u64().expect("an amount")
}

#[tokio::test]
async fn a_newsletters_link_carries_its_code_to_the_order() {
    let service = start(&[FREE_PRICES]).await;
    let customer = with_cart(&service, &[(5, 25), (4, 1)]).await;
    assert_lacks(&customer.opens("/checkout").await.text, &["Discount code"]);
    put_on_sale(&service, &[("books", "4"), ("percent", "40")]).await;
    let saved = save_code(&service, "Spring-15", "percent", "15", &[]).await;
    assert_has(&saved.text, &["/cart?code=SPRING-15"]);

    let cart = customer.opens("/cart?code=spring-15.").await;
    cart.has_text(&["Discount (SPRING-15) -€7.50", "After discount €51.19", "It doesn’t apply to: Mug."]);
    customer.opens("/cart?code=sprint").await.has_text(&["We can’t find this code"]);
    let page = customer.opens("/checkout").await;
    page.has_text(&["Discount (SPRING-15) -€7.50", "Total to pay €51.19"]);
    let bought = submit(&customer, &page, &[&ANN, &[("code", "SPRING-15")]]).await;
    let order = PlacedOrder::from_link(&service, bought.has_status(303).header("location")).await;
    assert_eq!(order.json["discount"], json!({"code": "SPRING-15", "cents": 750}));
    assert_eq!([&order.json["total_cents"], &order.json["lines"][0]["regular_price_cents"]], [5119, 1490]);
    service.mail(EMAIL, "Saved with code SPRING-15").await;

    // Two copies keep their price, and so does the mug.
    assert_eq!(due_after_cancelling(&service, &order, "5:2").await, 2 * 169 + 894);
    assert_has(&order.pack_and_read_invoice(&service).await, &["a discount of €0.60 (code SPRING-15)", "€12.32"]);
    let report = service.desk.opens("/desk/reports").await;
    report.has_text(&["SPRING-15 €0.60 off 1 order, with sales of €12.32", "Sale reductions: €5.96"]);
}

#[tokio::test]
async fn the_customer_sees_what_a_new_or_withdrawn_code_does_before_the_order() {
    let service = start(&[FREE_PRICES]).await;
    save_code(&service, "FIVE", "amount", "5", &[]).await;
    let customer = with_cart(&service, &[(1, 1)]).await;
    let page = customer.opens("/checkout").await;
    let page = submit(&customer, &page, &[&ANN, &[("code", "fiv")]]).await;
    page.has_status(409).has_text(&["We can’t find this code"]);
    let typed = [&ANN[..], &[("code", "five")]];
    let page = submit(&customer, &page, &typed).await;
    page.has_status(409).has_text(&["Code FIVE applied: €5.00 off.", "Total to pay €19.00"]);

    let deleted = service.follows("/desk/discounts", &[("delete", "FIVE")]).await;
    let page = submit(&customer, &page, &typed).await;
    page.has_status(409).has_text(&["We can’t find this code", "Total to pay €24.00"]);
    tests::Form::from_page(&deleted, "name=\"confirmed\"").send(&service.desk).await.has_status(303);
    let page = submit(&customer, &page, &[&ANN, &[("code", "five"), ("update", "1")]]).await;
    let bought = submit(&customer, &page, &typed).await;
    let order = PlacedOrder::from_link(&service, bought.has_status(303).header("location")).await;
    assert_eq!(order.json["total_cents"], 1900);
}

#[tokio::test]
async fn a_refused_code_says_why_and_buys_nothing() {
    let service = start(&[]).await;
    let [yesterday, tomorrow] = [-1, 1].map(in_days);
    save_code(&service, "SOON", "percent", "10", &[("first_day", &tomorrow)]).await;
    save_code(&service, "OVER", "percent", "10", &[("former", "OVER"), ("last_day", &yesterday)]).await;
    save_code(&service, "VERSE", "percent", "10", &[("scope", "topic:poetry")]).await;
    save_code(&service, "BIG", "amount", "5", &[("minimum", "20")]).await;
    save_code(&service, "POST", "free-delivery", "", &[]).await;
    let ann = json!({"name": "Ann Lee", "email": EMAIL});
    for (code, item, for_people, for_programs) in [
        ("NONE", 4, "We can’t find this code", "no such code"),
        ("SOON", 4, "This code is valid from", "valid from"),
        ("OVER", 4, "was only valid until", "valid until"),
        ("VERSE", 4, "only for the books in “poetry”", "does not apply to these"),
        ("BIG", 4, "Add €5.10 more", "minimum spend of 20"),
        ("BIG", 1, "By law, we can’t give this discount", "fixed price"),
        ("POST", 4, "Choose delivery to use it", "has no address"),
    ] {
        let customer = with_cart(&service, &[(item, 1)]).await;
        let page = customer.opens("/checkout").await;
        submit(&customer, &page, &[&ANN, &[("code", code)]]).await.has_status(409).has_text(&[for_people]);
        let refusal = order_with_code(&service, 409, &[(item, 1)], &ann, code).await;
        assert_has(&refusal.is_problem(409, "code-refused").text, &[for_programs]);
    }
    assert_eq!(service.report("titles.csv", 0).await, [""; 0]);
    let twin = [("name", "big"), ("benefit", "percent"), ("value", "30")];
    service
        .posts("/desk/discounts/code", &twin)
        .await
        .has_status(422)
        .has_text(&["already have a code with this name"]);
}

#[tokio::test]
async fn a_visitor_can_try_only_ten_codes_at_once() {
    let shop = crate::small_shop().env_cfg("url=http://shop.example\n");
    let service = Service::start_with_settings(shop, super::STOCK, &[("url", "")]).await;
    save_code(&service, "REAL", "free-delivery", "", &[]).await;
    let guess = async |from: &str, code: &str| {
        let visitor = service.shop.customer();
        let request = visitor.request(Method::GET, &format!("/cart?code={code}"));
        visitor.send(request.header("X-Forwarded-For", from)).await
    };
    for nth in 0..10 {
        guess("203.0.113.7", &format!("GUESS{nth}")).await.has_text(&["We can’t find this code"]);
    }
    guess("203.0.113.7", "REAL").await.has_text(&["You’ve tried too many codes"]);
    assert_eq!(guess("203.0.113.8", "REAL").await.has_status(303).header("location"), "/?code-saved");
}

#[tokio::test]
async fn a_return_is_credited_at_its_reduced_price() {
    let service = start(&[]).await;
    save_code(&service, "FIVE", "amount", "5", &[]).await;
    let answer = order_with_code(&service, 201, &[(1, 1), (3, 3), (4, 1)], &ada(EMAIL), "five").await;
    let order = placed(&service, &answer).await;
    assert_eq!(order.json["total_cents"], 6277);
    order.mark_paid(&service).await;
    for state in ["packed", "shipped"] {
        order.advance(&service, state).await;
    }
    let copy = [("item", "3"), ("before", "0"), ("quantity", "1"), ("disposal", "damaged"), ("credit", "true")];
    order.submit(&service, "/record", &[&copy[..], &[("what", "returned")]].concat()).await;
    order.document(&service, 1).await.has_text(&["-€6.51 -€0.45 -€6.96"]);
}

#[tokio::test]
async fn free_delivery_lasts_while_the_order_reaches_its_minimum() {
    let service = start(&[("delivery", "DE 4.90; 0 from 50")]).await;
    save_code(&service, "POST", "free-delivery", "", &[]).await;
    save_code(&service, "POST20", "free-delivery", "", &[("minimum", "20")]).await;
    // The postage is dearer than the book, or free already.
    for (lines, total, saved) in [((5, 1), 199, 490), ((1, 3), 7200, 0)] {
        let order = order_with_code(&service, 201, &[lines], &ada(EMAIL), "POST").await;
        assert_eq!(["/total_cents", "/discount/cents"].map(|name| order.integer(name)), [total, saved]);
    }
    let order = placed(&service, &order_with_code(&service, 201, &[(4, 3)], &ada(EMAIL), "POST20").await).await;
    assert_eq!(due_after_cancelling(&service, &order, "4:2").await, 2980);
    assert_eq!(due_after_cancelling(&service, &order, "4:1").await, 1490 + 490);
}

#[tokio::test]
async fn staff_give_a_discount_with_its_reason() {
    let service = start(&[]).await;
    let list = list_of(&Clerk::new(service.desk.clone(), "phone").await.scans(&[LEDGER]).await);
    for (discount, reason, cause) in [
        ("10", "library", "Do you mean 10% or an amount?"),
        ("500", "damaged", "Do you mean 500% or an amount?"),
        ("5.00", "library", "These books have fixed prices"),
        ("10%", "", "Choose the reason"),
        ("10%", "teacher", "These books have fixed prices"),
    ] {
        let form = [("list", &*list), ("name", "Ann Lee"), ("discount", discount), ("discount_reason", reason)];
        let page = service.posts("/desk/scan/phone", &[&form[..], &[("amount", "2400")]].concat()).await;
        page.has_status(422).has_text(&[cause]);
    }
    let order = orders_for(&service, "ann", &[LEDGER], &[("discount", "10 %"), ("discount_reason", "library")]).await;
    assert_has(&plain_text(&service.desk.opens(&order).await.text), &["€21.60", "Saved with discount (Library) €2.40"]);
    service.desk.wait_for_text("/desk/reports", &["By staff: Library €2.40 off 1 order, with sales of €21.60"]).await;
    service.desk.wait_for_text("/desk/changes", &["Gave a discount on order"]).await;

    let (seller, password) = (service.shop.customer(), "correct horse battery");
    service.submits("/desk/staff", &[("name", "Bo"), ("password", password), ("role", "seller")]).await;
    signs_in_as(&seller, "Bo", password).await.has_status(303);
    let list = list_of(&Clerk::new(seller.clone(), "phone").await.scans(&[LEDGER]).await);
    for (discount, amount, status) in [("12.50", "1150", 422), ("50%", "1200", 303)] {
        let customer = [("list", &*list), ("name", "Ann Lee"), ("email", EMAIL), ("payment", "on-receipt")];
        let form =
            [&customer[..], &[("discount", discount), ("discount_reason", "damaged"), ("amount", amount)]].concat();
        sends_from(&seller, "/desk/today", "/desk/scan/phone", &form).await.has_status(status);
    }
}

#[tokio::test]
async fn each_reason_has_its_own_cap() {
    let service = start(&[]).await;
    let list = list_of(&Clerk::new(service.desk.clone(), "phone").await.scans(&[LEDGER]).await);
    let total = async |reason| {
        let form = [("list", &*list), ("discount", "45%"), ("discount_reason", reason), ("update", "1")];
        tests::hidden(&service.posts("/desk/scan/phone", &form).await.text, "amount").unwrap_or_default()
    };
    assert_eq!([total("library").await, total("school").await, total("staff").await], ["2160", "2040", "1320"]);
    let form = [("list", &*list), ("discount", "45%"), ("discount_reason", "library"), ("update", "1")];
    let page = service.posts("/desk/scan/phone", &form).await;
    page.has_text(&["(Library) €2.40 Books with a fixed price get only 10% off for this reason."]);
    service.submits("/desk/settings", &[("cap_library", "5"), ("cap_teacher", "20")]).await;
    assert_eq!([total("library").await, total("teacher").await], ["2280", "1920"]);
}

#[tokio::test]
async fn a_form_that_was_opened_earlier_undoes_no_edit_of_a_code() {
    let service = start(&[]).await;
    save_code(&service, "MAY", "percent", "40", &[]).await;
    let shown = tests::hidden(&service.desk.opens("/desk/discounts/code?edit=MAY").await.text, "shown").expect("shown");
    let shown = shown.replace("&#34;", "\"");
    let form = [("name", "MAY"), ("benefit", "percent"), ("value", "40"), ("minimum", "3"), ("shown", &shown)];
    let edit = [&form[..], &[("former", "MAY")]].concat();
    save_code(&service, "MAY", "percent", "10", &[("former", "MAY")]).await;
    service.follows("/desk/discounts/code", &edit).await.has_text(&["10% off", "€3.00"]);

    let deleted = service.follows("/desk/discounts", &[("delete", "MAY")]).await;
    service.posts("/desk/discounts/code", &edit).await.has_status(422).has_text(&["Someone has deleted"]);
    save_code(&service, "MAY", "percent", "5", &[]).await;
    let former = tests::hidden(&deleted.text, "former").expect("the form of Undo");
    let undo = [&form[..], &[("former", &former)]].concat();
    service.posts("/desk/discounts/code", &undo).await.has_status(422).has_text(&["already have a code"]);
}

#[tokio::test]
async fn the_uses_of_a_code_follow_the_code_and_not_its_name() {
    let service = start(&[FREE_PRICES]).await;
    let once = ("max_uses", "1");
    let orders = async |status, name| order_with_code(&service, status, &[(1, 1)], &ada(EMAIL), name).await;
    save_code(&service, "SPRING", "percent", "10", &[once]).await;
    orders(201, "SPRING").await;
    save_code(&service, "SUMMER", "percent", "10", &[once, ("former", "SPRING")]).await;
    orders(409, "SUMMER").await;
    save_code(&service, "SPRING", "percent", "20", &[once]).await;
    orders(201, "SPRING").await;

    // Undo brings the uses back too.
    let deleted = service.follows("/desk/discounts", &[("delete", "SUMMER")]).await;
    let shown = tests::hidden(&deleted.text, "shown").expect("a form").replace("&#34;", "\"");
    save_code(&service, "SUMMER", "percent", "10", &[once, ("shown", &shown)]).await;
    orders(409, "SUMMER").await;
}

#[tokio::test]
async fn a_link_with_a_code_opens_its_books_unless_it_is_refused() {
    let service = start(&[FREE_PRICES]).await;
    save_code(&service, "ALL", "percent", "15", &[]).await;
    save_code(&service, "GIFTS", "percent", "10", &[("scope", "topic:gifts")]).await;
    let customer = service.shop.customer();
    for (code, page) in [("ALL", "/?code-saved"), ("gifts&utm_source=news", "/topics/gifts?code-saved")] {
        assert_eq!(customer.opens(&format!("/cart?code={code}")).await.has_status(303).header("location"), page);
        customer.opens(page).await.has_status(200).has_text(&["We’ve saved your discount code."]);
    }
    customer.opens("/cart").await.has_text(&["We’ve saved the code GIFTS"]);
    customer.opens("/cart?code=NONE").await.has_status(200).has_text(&["We can’t find this code"]);
}

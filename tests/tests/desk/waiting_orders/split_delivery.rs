//! The delivery charge of split orders: €3.90, free from €30. Each step is done in the shop and in a model of the purchase, which knows
//! the copies and the charge of each part. Who gets which copy is the subject of `model.rs`, so this model reads that from the shop.

use crate::small_shop;
use futures::{StreamExt as _, stream};
use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};
use reqwest::Method;
use serde_json::{Value, json};
use std::time::Duration;
use tests::online::PayingShop;
use tests::service::{Service, TASK_TIMEOUT, ada, until_status};
use tests::special_orders::{SUPPLIERS, cancels, in_days};
use tests::trade::{PlacedOrder, payment, typed_amount};
use tests::{ApiClient, assert_lacks_wording, hidden, wait_until};
use uuid::Uuid;

const SEED: u64 = 92;
const STEPS: usize = 6;
/// Each purchase has two books of its own, at these prices in cents.
const PRICES: [u64; 2] = [2500, 1000];
const DEAR: usize = 0;
const CHEAP: usize = 1;
const WAYS: [Way; 5] = [Way::Desk, Way::Bulk, Way::Api, Way::Customer, Way::Letter];

type Copies = [u64; 2];

/// A way to cancel a whole part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Way {
    Desk,
    Bulk,
    Api,
    Customer,
    /// The customer withdraws by letter, and staff then cancel.
    Letter,
    Overdue,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Payment {
    Invoice,
    InAdvance,
    Online,
}

/// Splits and replacements apply to the last part. Every request is sent twice.
#[derive(Clone, Copy, Debug)]
enum Step {
    Receive(usize),
    Split,
    Replace(usize),
    Cancel(usize, Way),
    CustomerCancelsCopy { part: usize, book: usize },
    StaffCancelCopy { part: usize, book: usize },
    PayAndPack(usize),
}

struct Part {
    order: PlacedOrder,
    /// A cancelled part has none.
    copies: Copies,
    missing: Copies,
    charge: u64,
    is_packed: bool,
}

impl Part {
    fn is_open(&self) -> bool {
        self.copies != [0, 0]
    }

    fn is_complete(&self) -> bool {
        self.is_open() && self.missing == [0, 0]
    }

    fn total(&self) -> u64 {
        value(self.copies) + self.charge
    }

    fn api(&self, action: &str) -> String {
        format!("/orders/{}{action}", self.order.short_number())
    }
}

const fn value(copies: Copies) -> u64 {
    copies[DEAR] * PRICES[DEAR] + copies[CHEAP] * PRICES[CHEAP]
}

const fn tariff(cents: u64) -> u64 {
    if cents < 3000 { 390 } else { 0 }
}

fn euros(cents: u64) -> String {
    format!("€{}.{:02}", cents / 100, cents % 100)
}

async fn start(purchases: usize) -> PayingShop {
    let row = |nth: usize| format!("{},Book {nth},novels,{},0,Example Wholesale\n", nth + 1, PRICES[nth % 2] / 100);
    let stock =
        format!("id,title,topic,price,units,supply\n{}", (0..2 * purchases).map(row).collect::<Vec<_>>().concat());
    let settings = [
        SUPPLIERS,
        ("delivery", "DE 3.90; 0.00 from 30.00; name Book post; books only\nDE 9; name Express"),
        ("delivery_payments", "invoice in-advance online"),
        ("advance_days", "1"),
        ("stripe_key", stripe_double::KEY),
    ];
    PayingShop::start_with_settings(small_shop(), &stock, &settings).await
}

struct Purchase<'a> {
    shop: &'a PayingShop,
    till: &'a ApiClient<'a>,
    items: [usize; 2],
    email: String,
    payment: Payment,
    parts: Vec<Part>,
    in_building: Copies,
    /// The value at the checkout, less what the customer has cancelled of the original order.
    qualifying_cents: u64,
    steps: Vec<Step>,
    /// The cancellations that have moved a charge.
    moves: Vec<Way>,
}

impl<'a> Purchase<'a> {
    async fn place(
        shop: &'a PayingShop,
        till: &'a ApiClient<'a>,
        nth: usize,
        copies: Copies,
        payment: Payment,
    ) -> Self {
        let items = [2 * nth + 1, 2 * nth + 2];
        let email = format!("ada{nth}@example.org");
        let mut customer = ada(&email);
        customer["payment"] = json!(match payment {
            Payment::Invoice => "invoice",
            Payment::InAdvance => "in-advance",
            Payment::Online => "online",
        });
        let lines = items.into_iter().zip(copies).filter(|(_, copies)| *copies > 0);
        let lines: Vec<_> =
            lines.map(|(item, copies)| json!({"item": item, "quantity": copies, "wait": true})).collect();
        let body = json!({"lines": lines, "customer": customer});
        let buyer = shop.service.shop.customer();
        let request = || buyer.request(Method::POST, "/api/v1/orders").header("Idempotency-Key", &email).json(&body);
        let answer = until_status(201, async || buyer.send(request()).await).await;
        let order = PlacedOrder::from_link(&shop.service, &format!("/orders/{}", answer.string("/uuid"))).await;
        let qualifying_cents = value(copies);
        let parts = vec![Part { order, copies, missing: copies, charge: tariff(qualifying_cents), is_packed: false }];
        Self {
            shop,
            till,
            items,
            email,
            payment,
            parts,
            in_building: [0, 0],
            qualifying_cents,
            steps: Vec::new(),
            moves: Vec::new(),
        }
    }

    const fn service(&self) -> &'a Service {
        &self.shop.service
    }

    /// Receives one copy, and sends it ahead.
    async fn splits(&mut self) {
        let book = if self.shortfall(DEAR) > 0 { DEAR } else { CHEAP };
        self.plays(&[Step::Receive(book), Step::Split]).await;
    }

    async fn plays(&mut self, steps: &[Step]) {
        for step in steps {
            assert!(self.tries(*step).await, "{step:?} can't happen after {:?}", self.steps);
        }
    }

    /// Does a step if it can happen, and checks the shop.
    async fn tries(&mut self, step: Step) -> bool {
        if Box::pin(self.act(step)).await.is_none() {
            return false;
        }
        self.steps.push(step);
        let story = format!("{}, {:?}: {:?}", self.email, self.payment, self.steps);
        let orders = wait_until(TASK_TIMEOUT, &story, async || self.settled_orders().await).await;
        for (part, (json, missing)) in self.parts.iter_mut().zip(orders).filter(|(part, _)| part.is_open()) {
            part.missing = missing;
            assert_eq!(
                [&json["delivery_cents"], &json["total_cents"]],
                [&json!(part.charge), &json!(part.total())],
                "{story}"
            );
        }
        assert!(self.parts.iter().map(|part| part.charge).sum::<u64>() <= tariff(self.qualifying_cents), "{story}");
        true
    }

    /// Returns each part with its missing copies, once the shop has given out all copies and released the complete parts.
    async fn settled_orders(&self) -> Result<Vec<(Value, Copies)>, String> {
        let mut orders = Vec::new();
        for part in &self.parts {
            let json = until_status(200, async || self.till.get(&part.api("")).await).await.json();
            let missing = self.items.map(|item| {
                let line = json["awaited"].as_array().into_iter().flatten().find(|line| line["item"] == item);
                line.and_then(|line| line["missing"].as_u64()).unwrap_or(0)
            });
            let is_settled = if part.is_open() {
                json["copies"] == part.copies.iter().sum::<u64>() && json["is_waiting"] == (missing != [0, 0])
            } else {
                json["fulfilment"] == "cancelled"
            };
            if !is_settled {
                return Err(json.to_string());
            }
            orders.push((json, missing));
        }
        let is_given_out =
            |book: usize| orders.iter().map(|(_, missing)| missing[book]).sum::<u64>() == self.shortfall(book);
        if is_given_out(DEAR) && is_given_out(CHEAP) { Ok(orders) } else { Err(format!("{orders:?}")) }
    }

    fn shortfall(&self, book: usize) -> u64 {
        self.parts.iter().map(|part| part.copies[book]).sum::<u64>().saturating_sub(self.in_building[book])
    }

    async fn act(&mut self, step: Step) -> Option<()> {
        match step {
            Step::Receive(book) => {
                (self.shortfall(book) > 0).then_some(())?;
                let key = Uuid::new_v4().to_string();
                let lines = json!([{"item": self.items[book], "quantity": 1}]);
                until_status(200, async || self.till.post_with_key("/deliveries", &key, &lines).await).await;
                self.in_building[book] += 1;
                Some(())
            }
            Step::Split => {
                let last = self
                    .parts
                    .last()
                    .filter(|last| last.is_open() && !last.is_complete() && last.missing != last.copies)?;
                let moved = last.missing;
                self.split_off(moved, "split", ("copies", &moved.iter().sum::<u64>().to_string())).await
            }
            Step::Replace(book) => {
                let last =
                    self.parts.last().filter(|last| !last.is_packed && last.missing[book] < last.copies[book])?;
                let mut moved = [0, 0];
                moved[book] = last.missing[book] + 1;
                self.in_building[book] -= 1;
                self.split_off(moved, "replace", (&self.items[book].to_string(), "1")).await
            }
            Step::Cancel(part, way) => self.cancel(part, way).await,
            Step::CustomerCancelsCopy { part, book } => self.customer_cancels_copy(part, book).await,
            Step::StaffCancelCopy { part: position, book } => {
                let part = self.parts.get_mut(position).filter(|part| !part.is_packed)?;
                part.copies[book] = part.copies[book].checked_sub(1)?;
                let body = json!({"item": self.items[book], "remaining": part.copies[book], "reason": "customer-wish"});
                self.till.repeats(&part.api("/cancel-line"), &body).await;
                if !part.is_open() {
                    self.move_charge(position);
                }
                Some(())
            }
            Step::PayAndPack(part) => self.pay_and_pack(part).await,
        }
    }

    async fn split_off(&mut self, moved: Copies, form: &str, field: (&str, &str)) -> Option<()> {
        let service = self.service();
        let last = self.parts.last_mut()?;
        for _ in 0..2 {
            service.submits(&format!("{}/{form}", last.order.desk), &[field]).await;
        }
        let id: Uuid = last.order.json["uuid"].as_str()?.parse().expect("an id");
        let link = format!("/orders/{}", Uuid::new_v5(&id, b"split"));
        service.shop.customer().wait_for_text(&link, &["Ada Lovelace"]).await;
        last.copies = [DEAR, CHEAP].map(|book| last.copies[book] - moved[book]);
        let charge = if last.is_open() { 0 } else { std::mem::take(&mut last.charge) };
        let order = PlacedOrder::from_link(service, &link).await;
        self.parts.push(Part { order, copies: moved, missing: moved, charge, is_packed: false });
        Some(())
    }

    /// Only the customer's own cancellations in the original order can end free delivery.
    fn reprice(&mut self, position: usize, cancelled_cents: u64) {
        if position == 0 {
            self.qualifying_cents -= cancelled_cents;
            self.parts[0].charge = tariff(self.qualifying_cents);
        }
    }

    /// Returns the number and the new total of the part that gets the charge of a cancelled one.
    fn move_charge(&mut self, position: usize) -> Option<(String, String)> {
        let charge = std::mem::take(&mut self.parts[position].charge);
        let is_final = |part: &Part| part.is_packed || part.is_complete() && self.payment != Payment::Invoice;
        let heir = self.parts.iter_mut().find(|part| charge > 0 && part.is_open() && !is_final(part))?;
        heir.charge += charge;
        Some((heir.order.short_number().to_owned(), euros(heir.total())))
    }

    async fn cancel(&mut self, position: usize, way: Way) -> Option<()> {
        let part =
            self.parts.get_mut(position).filter(|part| part.is_open() && !(part.is_packed && way == Way::Customer))?;
        let copies = std::mem::take(&mut part.copies);
        if matches!(way, Way::Customer | Way::Letter) {
            self.reprice(position, value(copies));
        }
        let heir = self.move_charge(position);
        let service = self.service();
        let order = &self.parts[position].order;
        let items = self.items.map(|item| item.to_string());
        let items = [("item", items[DEAR].as_str()), ("item", items[CHEAP].as_str())];
        if way == Way::Letter {
            service
                .submits(&format!("{}/withdrawal", order.desk), &[items[DEAR], items[CHEAP], ("date", &in_days(0))])
                .await;
        }
        let question = format!("{}/cancel", if way == Way::Customer { &order.link } else { &order.desk });
        let (mut split, mut wanted) = (String::new(), String::new());
        if way != Way::Overdue {
            let page = until_status(200, async || service.desk.opens(&question).await).await;
            split = hidden(&page.text, "split").expect("a form");
            wanted = hidden(&page.text, "copies").unwrap_or_default();
            if let Some((number, total)) = &heir {
                page.has_text(&[&format!("will cost €3.90, so order {number} will come to {total}.")]);
            } else {
                assert_lacks_wording(&page.text, &["delivery of the remaining books"]);
            }
        }
        let bulk = [("do", "cancel"), ("sure", "yes"), ("order", order.short_number())];
        for _ in 0..2 {
            match way {
                Way::Desk => {
                    let form = [("to", "cancelled"), ("sure", "yes"), ("split", &split), ("copies", &wanted)];
                    service.submits(&order.desk, &form).await;
                }
                Way::Letter => cancels(service, &order.desk).await,
                Way::Bulk => drop(service.submits("/desk/orders/bulk", &bulk).await),
                Way::Api => drop(self.till.repeats(&self.parts[position].api("/cancel"), &json!({})).await),
                Way::Customer => {
                    service.posts_as_guest(303, &question, &[items[DEAR], items[CHEAP], ("split", &split)]).await;
                }
                Way::Overdue => {
                    self.shop.wait_for_order(order, "it lapses", |json| json["fulfilment"] == "cancelled").await;
                }
            }
        }
        if let Some((number, total)) = heir {
            let sentence = format!("now costs €3.90, so order {number} comes to {total}.");
            service.desk.wait_for_text(&order.link, &[&sentence]).await;
            service.mail(&self.email, &sentence).await;
            let heir = self.parts.iter().find(|part| part.charge > 0)?;
            let page = service
                .desk
                .wait_for_text(&heir.order.link, &["now includes the delivery charge of €3.90", &total])
                .await;
            assert_lacks_wording(page.text.split("The other books will follow").next()?, &["at no extra cost"]);
            self.moves.push(way);
        } else {
            assert_lacks_wording(&self.shop.page(order).await, &["Delivery of the remaining books"]);
        }
        Some(())
    }

    async fn customer_cancels_copy(&mut self, position: usize, book: usize) -> Option<()> {
        let part =
            self.parts.get_mut(position).filter(|part| !part.is_packed && part.copies.iter().sum::<u64>() > 1)?;
        part.copies[book] = part.copies[book].checked_sub(1)?;
        self.reprice(position, PRICES[book]);
        let part = &self.parts[position];
        let keep = format!("{}:{}", self.items[book], part.copies[book]);
        let action = format!("{}/cancel", part.order.link);
        for _ in 0..2 {
            self.service().posts_as_guest(303, &action, &[("keep", &keep), ("total", &part.total().to_string())]).await;
        }
        Some(())
    }

    async fn pay_and_pack(&mut self, position: usize) -> Option<()> {
        let service = self.service();
        let part = self.parts.get_mut(position).filter(|part| part.is_complete() && !part.is_packed)?;
        match self.payment {
            Payment::Invoice => (),
            Payment::InAdvance => {
                part.order.submit(service, "/bookings", &payment(&typed_amount(part.total()))).await;
            }
            // These are left to become overdue.
            Payment::Online => return None,
        }
        part.order.advance(service, "packed").await;
        part.order.document(service, 0).await;
        assert_eq!(
            self.till.repeats(&part.api("/pack"), &json!({})).await["documents"][0]["gross_cents"],
            part.total()
        );
        part.is_packed = true;
        Some(())
    }

    /// The positions of the parts that the customer has been asked to pay online.
    fn payable_online(&self) -> Vec<usize> {
        (0..self.parts.len())
            .filter(|part| self.payment == Payment::Online && self.parts[*part].is_complete())
            .collect()
    }

    fn random_step(&self, rng: &mut SmallRng) -> Step {
        let book = rng.random_range(DEAR..=CHEAP);
        let part = rng.random_range(0..self.parts.len());
        match rng.random_range(0..20) {
            0..4 => Step::Receive(book),
            4..11 => Step::Replace(book),
            11 => Step::CustomerCancelsCopy { part, book },
            12 => Step::StaffCancelCopy { part, book },
            13 => Step::PayAndPack(part),
            14..17 => Step::Cancel(part, WAYS[rng.random_range(0..WAYS.len())]),
            _ => Step::Split,
        }
    }

    /// Gets all missing books, and checks the invoices. Returns the totals of the parts that remain.
    async fn finish(&mut self) -> Vec<u64> {
        while self.tries(Step::Receive(DEAR)).await || self.tries(Step::Receive(CHEAP)).await {}
        for part in 0..self.parts.len() {
            self.tries(Step::PayAndPack(part)).await;
        }
        self.parts.iter().filter(|part| part.is_open()).map(Part::total).collect()
    }
}

#[tokio::test]
#[ignore = "slow"]
async fn random_splits_and_cancellations_agree_with_the_model() {
    let (steps, moves) = play_random_purchases(9).await;
    assert!(steps.iter().any(|step| matches!(step, Step::Split)) && !moves.is_empty(), "choose another seed");
}

#[tokio::test]
#[ignore = "slow"]
async fn random_splits_and_cancellations_agree_with_the_model_at_full_bounds() {
    const PURCHASES: usize = 45;
    let (steps, moves) = play_random_purchases(PURCHASES).await;
    let splits = steps.iter().filter(|step| matches!(step, Step::Split)).count();
    let replacements = steps.iter().filter(|step| matches!(step, Step::Replace(_))).count();
    assert!(
        splits > PURCHASES && replacements >= 5,
        "choose another seed: {splits} splits, {replacements} replacements"
    );
    assert!(WAYS.iter().chain(&[Way::Overdue]).all(|way| moves.contains(way)), "choose another seed: {moves:?}");
}

/// Compares random purchases with the model. Returns their steps, and the ways in which their charges moved.
async fn play_random_purchases(count: usize) -> (Vec<Step>, Vec<Way>) {
    let shop = start(count).await;
    let till = ApiClient::new(&shop.service, "Till", "seller").await;
    let play = async |nth: usize| {
        let mut rng = SmallRng::seed_from_u64(SEED + nth as u64);
        let copies = [[0, 2], [0, 2], [0, 2], [0, 3], [1, 1], [1, 2], [2, 1]][rng.random_range(0..7)];
        let payment = [Payment::Invoice, Payment::InAdvance, Payment::Online][nth % 3];
        let mut purchase = Purchase::place(&shop, &till, nth, copies, payment).await;
        purchase.splits().await;
        let steps = rng.random_range(2..=STEPS);
        for _ in 0..100 {
            if purchase.steps.len() < steps {
                purchase.tries(purchase.random_step(&mut rng)).await;
            }
        }
        if payment != Payment::Online {
            let first_open = purchase.parts.iter().position(Part::is_open).unwrap_or(0);
            purchase.tries(Step::Cancel(first_open, WAYS[nth % WAYS.len()])).await;
        }
        // The model can't know which of two parts would lapse first.
        while let Some(&part) = purchase.payable_online().get(1) {
            purchase.plays(&[Step::Cancel(part, Way::Desk)]).await;
        }
        purchase
    };
    let mut purchases: Vec<_> =
        stream::iter(0..count).map(|nth| Box::pin(play(nth))).buffer_unordered(4).collect().await;

    // Parts that are released from now on must not be overdue too.
    shop.service.submits("/desk/settings", &[("advance_days", "7")]).await;
    shop.stripe.advance_clock(Duration::from_hours(50));
    for purchase in &mut purchases {
        for part in purchase.payable_online() {
            purchase.plays(&[Step::Cancel(part, Way::Overdue)]).await;
        }
        purchase.finish().await;
    }
    let steps = purchases.iter().flat_map(|purchase| purchase.steps.clone()).collect();
    (steps, purchases.into_iter().flat_map(|purchase| purchase.moves).collect())
}

/// Splits a purchase whose first book has arrived and whose rate is no longer offered. Returns the totals that remain after these steps.
async fn totals_after(copies: Copies, steps: &[Step]) -> Vec<u64> {
    let shop = start(1).await;
    let till = ApiClient::new(&shop.service, "Till", "seller").await;
    let mut purchase = Purchase::place(&shop, &till, 0, copies, Payment::InAdvance).await;
    shop.service.submits("/desk/settings", &[("delivery", "DE 9; name Express")]).await;
    purchase.splits().await;
    purchase.plays(steps).await;
    purchase.finish().await
}

#[tokio::test]
#[ignore = "slow"]
async fn the_charge_moves_before_the_freed_copy_does() {
    assert_eq!(totals_after([0, 2], &[Step::Cancel(0, Way::Desk)]).await, [1390]);
}

#[tokio::test]
#[ignore = "slow"]
async fn the_charge_follows_a_replacement() {
    let steps = [Step::Receive(CHEAP), Step::Replace(CHEAP), Step::Cancel(0, Way::Api)];
    assert_eq!(totals_after([0, 2], &steps).await, [1390]);
}

#[tokio::test]
async fn an_amount_that_was_asked_for_stays() {
    assert_eq!(totals_after([0, 2], &[Step::Receive(CHEAP), Step::Cancel(0, Way::Desk)]).await, [1000]);
}

#[tokio::test]
async fn staff_do_not_end_free_delivery() {
    assert_eq!(totals_after([1, 1], &[Step::Cancel(0, Way::Desk)]).await, [1000]);
}

#[tokio::test]
#[ignore = "slow"]
async fn a_customer_who_ends_free_delivery_is_told_the_price() {
    assert_eq!(totals_after([1, 1], &[Step::Cancel(0, Way::Customer)]).await, [1390]);
}

/// Opens the pages that cancel an order whose first book has arrived, and sends their forms after the step.
async fn assert_earlier_forms_cancel_nothing(copies: Copies, step: Step, second_order: &str) {
    let shop = start(1).await;
    let service = &shop.service;
    let till = ApiClient::new(service, "Till", "seller").await;
    let mut purchase = Purchase::place(&shop, &till, 0, copies, Payment::InAdvance).await;
    purchase.plays(&[Step::Receive(DEAR)]).await;
    let field = async |path: &str, name: &str| {
        let page = until_status(200, async || service.desk.opens(path).await).await;
        hidden(&page.text, name).expect("a form")
    };
    let order = &purchase.parts[0].order;
    let action = format!("{}/cancel", order.link);
    let of_customer = field(&action, "split").await;
    let of_desk = field(&format!("{}/cancel", order.desk), "split").await;
    let question = service.submits("/desk/orders/bulk", &[("do", "cancel"), ("order", order.short_number())]).await;
    let of_bulk = field(question.header("location"), "shown").await;
    purchase.plays(&[step]).await;

    let order = &purchase.parts[0].order;
    let form = [("split", of_customer.as_str()), ("item", "1"), ("item", "2")];
    for fields in [&form[..], &form[..2]] {
        service.posts_as_guest(409, &action, fields).await.has_text(&["Your order has changed", second_order]);
    }
    let form = [("to", "cancelled"), ("sure", "yes"), ("split", &of_desk)];
    let page = until_status(409, async || service.posts(&order.desk, &form).await).await;
    page.has_text(&["The order has changed", "Second order"]);
    let form = [("do", "cancel"), ("sure", "yes"), ("order", order.short_number()), ("shown", &of_bulk)];
    service.submits("/desk/orders/bulk", &form).await;
    assert_eq!(purchase.finish().await.iter().sum::<u64>(), value(copies) + tariff(value(copies)));
}

#[tokio::test]
#[ignore = "slow"]
async fn a_page_from_before_a_split_cancels_nothing() {
    assert_earlier_forms_cancel_nothing([1, 1], Step::Split, "1 × Book 1, for €10.00.").await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_page_from_before_a_replacement_cancels_nothing() {
    assert_earlier_forms_cancel_nothing([1, 1], Step::Replace(DEAR), "1 × Book 0, for €25.00.").await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_page_from_before_a_whole_replacement_names_the_new_order() {
    assert_earlier_forms_cancel_nothing([1, 0], Step::Replace(DEAR), "for €28.90 including €3.90 delivery.").await;
}

#[tokio::test]
#[ignore = "slow"]
async fn a_page_that_named_no_charge_causes_none() {
    let shop = start(1).await;
    let till = ApiClient::new(&shop.service, "Till", "seller").await;
    let mut purchase = Purchase::place(&shop, &till, 0, [1, 1], Payment::InAdvance).await;
    purchase.plays(&[Step::Receive(DEAR), Step::Split, Step::Receive(CHEAP)]).await;
    let action = format!("{}/cancel", purchase.parts[0].order.link);
    let page = until_status(200, async || shop.service.desk.opens(&action).await).await;
    let [split, other_parts] = ["split", "other_parts"].map(|name| hidden(&page.text, name).expect("a field"));

    // The replacement has not been asked for, so it would get the charge.
    purchase.plays(&[Step::Replace(CHEAP)]).await;
    let form = [("split", split.as_str()), ("other_parts", &other_parts), ("item", "1")];
    shop.service.posts_as_guest(409, &action, &form).await.has_text(&["Your order has changed", "will come to €13.90"]);
    assert_eq!(purchase.finish().await, [2500, 1000]);
}

#[tokio::test]
async fn a_withdrawal_announces_the_charge_and_outdates_the_desks_form() {
    let shop = start(1).await;
    let service = &shop.service;
    let till = ApiClient::new(service, "Till", "seller").await;
    let mut purchase = Purchase::place(&shop, &till, 0, [1, 1], Payment::Invoice).await;
    purchase.splits().await;
    let order = &purchase.parts[0].order;
    let page = until_status(200, async || service.desk.opens(&format!("{}/cancel", order.desk)).await).await;
    let copies = hidden(&page.text, "copies").expect("a form");

    service.submits(&format!("{}/withdrawal", order.desk), &[("item", "1"), ("date", &in_days(0))]).await;
    service.desk.wait_for_text(&order.link, &["will come to €13.90"]).await;
    service.mail(&purchase.email, "will come to €13.90").await;
    let form = [("to", "cancelled"), ("sure", "yes"), ("copies", &copies)];
    until_status(409, async || service.posts(&order.desk, &form).await).await.has_text(&["The order has changed"]);
}

#[tokio::test]
async fn staff_see_the_charge_move_however_they_cancel() {
    let shop = start(1).await;
    let service = &shop.service;
    let till = ApiClient::new(service, "Till", "seller").await;
    let mut purchase = Purchase::place(&shop, &till, 0, [0, 2], Payment::Invoice).await;
    purchase.splits().await;
    let order = &purchase.parts[0].order;
    let question = service.submits("/desk/orders/bulk", &[("do", "cancel"), ("order", order.short_number())]).await;
    service.desk.wait_for_text(question.header("location"), &["will come to €13.90"]).await;
    let action = format!("{}/cancel-line", order.desk);
    let page = until_status(200, async || service.desk.opens(&action).await).await;
    let basis = hidden(&page.text, "basis").expect("a form");
    let form = [("basis", basis.as_str()), ("keep", "2:0"), ("reason", "customer-wish")];
    until_status(200, async || service.posts(&action, &form).await).await.has_text(&["will come to €13.90"]);
}

#[tokio::test]
async fn paying_another_way_does_not_end_free_delivery() {
    let shop = start(1).await;
    let till = ApiClient::new(&shop.service, "Till", "seller").await;
    let mut purchase = Purchase::place(&shop, &till, 0, [1, 1], Payment::Online).await;
    purchase.splits().await;
    let link = &purchase.parts[0].order.link;
    let response = shop.service.posts_as_guest(303, &format!("{link}/cart"), &[("cancel", "yes")]).await;
    assert_eq!(response.header("location"), link);
    assert_eq!(purchase.finish().await, [2500, 1000]);
}

#[tokio::test]
async fn an_order_with_a_withdrawn_book_keeps_its_charge_alone() {
    let shop = start(1).await;
    let service = &shop.service;
    service.submits("/desk/settings", &[("delivery", "DE 3.90")]).await;
    let till = ApiClient::new(service, "Till", "seller").await;
    let mut purchase = Purchase::place(&shop, &till, 0, [1, 1], Payment::Invoice).await;
    (purchase.parts[0].charge, purchase.qualifying_cents) = (390, 0);
    purchase.plays(&[Step::Receive(CHEAP)]).await;
    let letter = [("item", "1"), ("date", &in_days(0))];
    service.submits(&format!("{}/withdrawal", purchase.parts[0].order.desk), &letter).await;
    // The model knows no withdrawn copies, so it can't check this step.
    purchase.act(Step::Replace(CHEAP)).await.expect("a copy to replace");
    for (part, cents) in purchase.parts.iter().zip([390, 0]) {
        let order = until_status(200, async || till.get(&part.api("")).await).await.json();
        assert_eq!(order["delivery_cents"], cents);
    }
}

#[tokio::test]
async fn a_moved_charge_that_was_refunded_is_not_due_again() {
    let shop = start(1).await;
    let till = ApiClient::new(&shop.service, "Till", "seller").await;
    let mut purchase = Purchase::place(&shop, &till, 0, [0, 2], Payment::Online).await;
    purchase.plays(&[Step::Receive(CHEAP), Step::Split, Step::Cancel(0, Way::Bulk)]).await;
    let rest = &purchase.parts[1];
    let payment = shop.pay(&rest.order).await;
    assert_eq!(shop.money(&rest.order).charged, 1390);
    shop.stripe.refund_in_dashboard(&payment, 390).expect("a refund");
    let order = wait_until(TASK_TIMEOUT, "the shop knows the refund", async || {
        // Before packing, the shop asks the provider.
        till.post(&rest.api("/pack"), &json!({})).await;
        let order = till.get(&rest.api("")).await.json();
        if order["refunded_cents"] == 390 { Ok(order) } else { Err(order.to_string()) }
    });
    assert_eq!(order.await["due_cents"], 0);
}

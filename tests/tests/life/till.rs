//! A week in a shop that imports its till's sales, from files or through the link to Square, against a model of what is really on the shelves.

use domain::calendar::Zone;
use domain::{DAY_MS, HOUR_MS, Isbn, MINUTE_MS};
use rand::rngs::SmallRng;
use rand::{RngExt as _, SeedableRng as _};
use reqwest::Method;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use tests::commands::{back_up, beside, restore, succeeds};
use tests::desk::at_desk;
use tests::service::{Service, TASK_TIMEOUT, until_status};
use tests::square::{self, Fault, SquareDouble};
use tests::till::{LONG_AGO, PAGE, Question, SQUARE, import, square_row};
use tests::{ApiClient, Cluster, Customer, ShiftedClock, assert_has, wait_until};

const SEED: u64 = 99;
/// Books 1 to 5 have few copies. The last one is that of a signing.
const BOOKS: usize = 6;
const SIGNED_COPIES: u64 = 250;

fn isbn(book: usize) -> String {
    let with_check = |digit| format!("97803064061{book}{digit}").parse::<Isbn>().ok();
    (0..10).find_map(with_check).expect("a check digit").to_string()
}

struct Week<'a> {
    service: &'a Service,
    api: ApiClient<'a>,
    clock: &'a ShiftedClock,
    /// `None` in a shop that imports files.
    square: Option<&'a SquareDouble>,
    /// The orders that Square has not heard of yet.
    offline: Vec<Value>,
    rng: SmallRng,
    now_ms: u64,
    /// The copies that are really on the shelf, by book.
    shelves: BTreeMap<usize, u64>,
    /// The till's rows, with their times.
    rows: Vec<(u64, String)>,
    /// The order that a receipt is really the same sale as.
    twins: BTreeMap<String, String>,
    /// The book and the number of each order that is not collected.
    open_orders: Vec<(usize, String)>,
    /// How often each answer was given.
    answers: BTreeMap<&'static str, u32>,
}

impl Week<'_> {
    fn set_clock(&mut self, to_ms: u64) {
        self.now_ms = to_ms;
        self.clock.set((to_ms.cast_signed() - tests::now_ms().cast_signed()) / 1000);
    }

    /// Rings copies up at the till, and returns the receipt.
    fn ring_up(&mut self, book: usize, copies: i64) -> String {
        self.ring_up_all(&[(book, copies)])
    }

    fn ring_up_all(&mut self, books: &[(usize, i64)]) -> String {
        let receipt = format!("R{}", self.rows.len());
        for (book, copies) in books {
            let on_shelf = self.shelves.entry(*book).or_default();
            *on_shelf = on_shelf.checked_add_signed(-copies).expect("a copy on the shelf");
        }
        let codes: Vec<_> = books.iter().map(|(book, copies)| (isbn(*book), *copies)).collect();
        let articles: Vec<_> = codes.iter().map(|(code, copies)| (&**code, *copies)).chain([("COFFEE", 1)]).collect();
        let rows = articles.iter().map(|(code, copies)| square_row(self.now_ms, &receipt, code, *copies));
        self.rows.push((self.now_ms, rows.collect()));
        if let Some(square) = self.square {
            let order = square::order(&receipt, self.now_ms, &articles);
            match self.rng.random_range(0..4) {
                0 => self.offline.push(order),
                // Square first shows a ticket with other lines.
                1 => {
                    square.put(square::open_ticket(&receipt, self.now_ms, &[(&isbn(1), 3)]), self.now_ms);
                    self.offline.push(order);
                }
                _ => square.put(order, self.now_ms),
            }
        }
        receipt
    }

    /// Lets the link fetch, perhaps in vain.
    async fn fetch_with_faults(&mut self, square: &SquareDouble, desk: &Customer) {
        let faults = [Fault::RateLimit, Fault::ExpiredCursor, Fault::Outage];
        square.state().faults.extend(faults.get(self.rng.random_range(0..6)));
        square::fetch(desk).await;
    }

    /// Brings the till online, and fetches everything.
    async fn fetch_all(&mut self, square: &SquareDouble, desk: &Customer) {
        for order in self.offline.drain(..) {
            square.put(order, self.now_ms);
        }
        square.state().faults = [Fault::ExpiredCursor].into();
        square::fetch(desk).await;
    }

    fn file_since(&self, since_ms: u64) -> String {
        self.rows.iter().rev().filter(|(at_ms, _)| *at_ms >= since_ms).map(|(_, rows)| rows.as_str()).collect()
    }

    async fn act(&mut self) {
        let book = self.rng.random_range(1..BOOKS);
        let (on_shelf, key) = (self.shelves[&book], self.now_ms.to_string());
        match self.rng.random_range(0..20) {
            0..=6 if on_shelf > 0 => drop(self.ring_up(book, 1)),
            7 if on_shelf > 1 => drop(self.ring_up(book, 2)),
            8 | 9 if on_shelf > 0 => {
                let receipt = self.ring_up(book, 1);
                let scan = self.api.post_with_key("/counter-sales", &key, &json!([{"item": book}])).await;
                self.twins.extend((scan.status == 200).then(|| (receipt, scan.string("/short_number"))));
            }
            10..=13 => {
                let customer = self.service.shop.customer();
                let body = json!({"lines": [{"item": book, "quantity": 1}], "customer": {"name": "Ann", "email": "ann@example.org"}});
                let order = customer.send(customer.request(Method::POST, "/api/v1/orders").json(&body)).await;
                self.open_orders.extend((order.status == 201).then(|| (book, order.string("/short_number"))));
            }
            14 | 15 => self.collect().await,
            16 | 17 => {
                let count = json!({"counted": on_shelf});
                until_status(200, async || {
                    self.api.send(Method::POST, &format!("/books/{book}/counts"), &key, &count).await
                })
                .await;
            }
            18 if self.square.is_some() && self.shelves[&BOOKS] > 0 => {
                self.ring_up_all(&[(book, -1), (BOOKS, 1)]);
            }
            18 => drop(self.ring_up(book, -1)),
            _ => {
                let lines = json!([{"item": book, "quantity": 2}]);
                until_status(200, async || self.api.post_with_key("/deliveries", &key, &lines).await).await;
                self.shelves.insert(book, on_shelf + 2);
            }
        }
    }

    /// A customer collects an order and pays at the till. Staff sometimes forget to mark it as collected.
    async fn collect(&mut self) {
        let Some(place) = self.open_orders.iter().position(|(book, _)| self.shelves[book] > 0) else { return };
        let (book, order) = self.open_orders[place].clone();
        if self.api.post(&format!("/orders/{order}/pack"), &json!({})).await.status == 409 {
            return;
        }
        self.api.repeats(&format!("/orders/{order}/pack"), &json!({})).await;
        if self.rng.random_bool(0.7) {
            self.api.repeats(&format!("/orders/{order}/ship"), &json!({})).await;
        }
        self.open_orders.remove(place);
        let receipt = self.ring_up(book, 1);
        self.twins.insert(receipt, order);
    }

    /// Answers every question truthfully.
    async fn answer(&mut self, desk: &Customer) {
        let mut page = desk.opens(PAGE).await;
        while let Some(question) = Question::all(&page).into_iter().next() {
            let has = |words| question.text.contains(words);
            let twin = self.twins.get(&question.receipt);
            let answer = match twin {
                Some(_) => "Yes, it was",
                None if has("Yes, it was") => "No, it’s another sale",
                None if has("counted or loaded after") => "Yes, leave the stock alone",
                None if has("counted or loaded later") => "Leave the stock alone",
                None if has("Put it back") => "Put it back on sale",
                None if has("Reserved for") => "The reserved copy is gone",
                None => "Record it",
            };
            *self.answers.entry(answer).or_default() += 1;
            page = question.answer(desk, &twin.map_or(answer.into(), |order| format!("{answer} {order}"))).await;
        }
    }

    async fn stock(&self, book: usize) -> u64 {
        let book = until_status(200, async || self.api.get(&format!("/books/{book}")).await).await;
        book.integer("/available") + book.integer("/reserved")
    }

    async fn assert_exact(&self) {
        wait_until(TASK_TIMEOUT, "the stock is exact", async || {
            let mut stock = BTreeMap::new();
            for book in 1..=BOOKS {
                stock.insert(book, self.stock(book).await);
            }
            if stock == self.shelves {
                Ok(())
            } else {
                Err(format!("seed {SEED}: {stock:?}, but really {:?}", self.shelves))
            }
        })
        .await;
    }

    /// Sells most signed copies, and kills the frontend while it imports them.
    async fn kill_an_import(&mut self, desk: &Customer) {
        for _ in 0..SIGNED_COPIES - 10 {
            self.ring_up(BOOKS, 1);
        }
        let file = format!("{SQUARE}{}", self.file_since(0));
        let before = self.stock(BOOKS).await;
        let request = if let Some(square) = self.square {
            self.offline.drain(..).for_each(|order| square.put(order, self.now_ms));
            square.state().faults.clear();
            square.state().page_size = Some(100);
            self.set_clock(self.now_ms + 5 * MINUTE_MS);
            None
        } else {
            Some(tokio::spawn(self.api.request(Method::PUT, "/till-sales").body(file).send()))
        };
        let shop = &self.service.shop;
        let left = async || shop.get("catalogA", &format!("/item/{BOOKS}")).await.integer("/item/0/count");
        let has_begun = async || (left().await < before).then_some(()).ok_or_else(String::new);
        wait_until(TASK_TIMEOUT, "the import has begun", has_begun).await;
        shop.kill("frontend").await;
        assert!(left().await > 10, "the import had ended");
        let Some(request) = request else {
            shop.restart("frontend").await;
            // The link resumes by itself. On a busy machine, the rest takes longer than one request of the desk may.
            self.set_clock(self.now_ms + 5 * MINUTE_MS);
            let has_ended = async || (left().await == self.shelves[&BOOKS]).then_some(()).ok_or_else(String::new);
            return wait_until(TASK_TIMEOUT, "the link has fetched the rest", has_ended).await;
        };
        request.await.expect("no panic").expect_err("the import was killed");
        shop.restart("frontend").await;
        assert!(self.stock(BOOKS).await > 10, "the import had ended");
        desk.wait_for_text("/desk/today", &["The last import didn’t finish"]).await;
    }
}

/// Plays a week with this many events each day, and a restore. Returns how often each answer was given.
async fn assert_exact_after_a_week(events: u64, square: Option<&SquareDouble>) -> BTreeMap<&'static str, u32> {
    let clock = ShiftedClock::new(0).expect("a clock");
    let shelves: BTreeMap<usize, u64> = (1..BOOKS).map(|book| (book, 3)).chain([(BOOKS, SIGNED_COPIES)]).collect();
    let mut stock = String::from("id,isbn,title,topic,price,units\n");
    for (book, copies) in &shelves {
        writeln!(stock, "{book},{},Book {book},novels,10,{copies}", isbn(*book)).expect("written");
    }
    let builder = Cluster::pairs().carts(1).in_files().clock(&clock);
    let builder = square.into_iter().fold(builder, |builder, square| builder.variable(square::API_URL, &square.url));
    let service = Service::start_with_settings(builder, &stock, &[("time_zone", "UTC")]).await;
    let (shop, api) = (&service.shop, ApiClient::new(&service, "Till", "manager").await);
    let rng = SmallRng::seed_from_u64(SEED);
    let (rows, twins, open_orders, answers, offline) = Default::default();
    let mut week = Week {
        service: &service,
        api,
        clock: &clock,
        square,
        offline,
        rng,
        now_ms: 0,
        shelves,
        rows,
        twins,
        open_orders,
        answers,
    };

    let first_ms = Zone::UTC.end_ms(Zone::UTC.day(tests::now_ms()));
    if let Some(square) = square {
        square.state().page_size = Some(3);
        square::switch_on(&service.desk, square::LOCATION, tests::now_ms()).await.has_status(303);
    }
    for day in 0..7 {
        let midnight_ms = first_ms + day * DAY_MS;
        for step in 0..events {
            week.set_clock(midnight_ms + (9 * 60 + step * 30) * MINUTE_MS);
            if let Some(square) = square {
                week.fetch_with_faults(square, &at_desk(shop, "Ann").await).await;
            }
            week.act().await;
        }
        week.set_clock(week.now_ms + 30 * MINUTE_MS);
        let desk = at_desk(shop, "Ann").await;
        if day == 3 {
            week.kill_an_import(&desk).await;
        } else if day != 1 {
            import(&desk, &week.file_since(midnight_ms - 36 * HOUR_MS)).await;
        }
        // Some questions stay open overnight.
        if day % 2 == 0 && day > 0 {
            if let Some(square) = square {
                week.fetch_all(square, &desk).await;
            }
            week.answer(&desk).await;
            week.assert_exact().await;
        }
    }

    if let Some(square) = square {
        let backup = back_up(shop).await;
        week.ring_up(BOOKS, 1);
        week.fetch_all(square, &at_desk(shop, "Ann").await).await;
        week.assert_exact().await;
        shop.closes().await;
        restore(shop, &[&backup]).await;
        week.set_clock(week.now_ms + 30 * MINUTE_MS);
        shop.opens().await;
        week.assert_exact().await;
        return week.answers;
    }
    // The restore loses the last import, which the command repeats with the whole week.
    let backup = back_up(shop).await;
    week.ring_up(BOOKS, 1);
    let file = beside(shop, "week.csv");
    std::fs::write(&file, format!("{SQUARE}{}", week.file_since(0))).expect("written");
    assert_has(&succeeds(shop, &["till-sales", &file, "--from", LONG_AGO]).await, &["New sales: 1\n"]);
    shop.closes().await;
    restore(shop, &[&backup]).await;
    shop.opens().await;
    until_status(200, async || week.api.get("/books").await).await;
    let output = succeeds(shop, &["till-sales", &file]).await;
    assert!(output.starts_with("New sales: 1\nOther goods: 1\nAlready imported:"), "{output}");
    week.assert_exact().await;
    week.answers
}

#[tokio::test]
async fn after_a_week_and_a_restore_the_stock_is_exact() {
    let answers = Box::pin(assert_exact_after_a_week(6, None)).await;
    assert!(answers.len() >= 3, "seed {SEED} leads to few kinds of questions: {answers:?}");
}

#[tokio::test]
async fn after_a_week_and_a_restore_the_stock_is_exact_at_full_bounds() {
    let answers = Box::pin(assert_exact_after_a_week(18, None)).await;
    assert!(answers.len() >= 6, "seed {SEED} leaves out a kind of question: {answers:?}");
}

#[tokio::test]
async fn after_a_week_through_the_link_the_stock_is_exact() {
    let answers = Box::pin(assert_exact_after_a_week(8, Some(&SquareDouble::start()))).await;
    assert!(answers.len() >= 3, "seed {SEED} leads to few kinds of questions: {answers:?}");
}

#[tokio::test]
async fn after_a_week_through_the_link_the_stock_is_exact_at_full_bounds() {
    let answers = Box::pin(assert_exact_after_a_week(18, Some(&SquareDouble::start()))).await;
    assert!(answers.len() >= 5, "seed {SEED} leaves out a kind of question: {answers:?}");
}

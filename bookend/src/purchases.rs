//! A few purchases of a client of the classic API, to show that the shop sells.

use crate::out::say;
use rand::seq::IndexedRandom as _;
use serde_json::Value;
use std::time::Instant;

const PURCHASES: usize = 10;
const TOPICS: [&str; 2] = ["distributed systems", "graduate school"];

/// The outcome of a purchase.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Outcome {
    Bought,
    SoldOut,
    /// The shop has closed purchases without a customer.
    Refused,
    Failed,
}

/// Searches, looks up and buys, a few times, and prints each step.
pub(crate) async fn make(http: &reqwest::Client, shop: &str) {
    say(format_args!("\nA client searches, looks up and buys, {PURCHASES} times:"));
    let (began, mut outcomes) = (Instant::now(), Vec::new());
    for _ in 0..PURCHASES {
        let topic = TOPICS.choose(&mut rand::rng()).copied().unwrap_or(TOPICS[0]);
        let (line, outcome) = buy_one(http, shop, topic).await;
        say(format_args!("  {line}"));
        if outcome == Outcome::Refused {
            return;
        }
        outcomes.push(outcome);
    }
    let count = |expected| outcomes.iter().filter(|outcome| **outcome == expected).count();
    let (bought, sold_out, failed) = (count(Outcome::Bought), count(Outcome::SoldOut), count(Outcome::Failed));
    let seconds = began.elapsed().as_secs_f64();
    say(format_args!("{bought} bought, {sold_out} sold out, {failed} failed, in {seconds:.1} s."));
}

async fn buy_one(http: &reqwest::Client, shop: &str, topic: &str) -> (String, Outcome) {
    let failed = |step: &str, reason: String| (format!("{step}: failed ({reason})"), Outcome::Failed);
    let found = match get(http, &format!("{shop}/search"), &[("topic", topic)]).await {
        Ok((_, found)) => found["item"].as_array().cloned().unwrap_or_default(),
        Err(error) => return failed(&format!("search \"{topic}\""), error),
    };
    let Some(id) = found.choose(&mut rand::rng()).map(|item| item["id"].to_string()) else {
        return failed(&format!("search \"{topic}\""), "nothing found".into());
    };
    let searched = format!("search \"{topic}\": {} found; lookup {id}", found.len());
    let book = match get(http, &format!("{shop}/lookup"), &[("id", &id)]).await {
        Ok((_, book)) => book["item"][0].clone(),
        Err(error) => return failed(&searched, error),
    };
    let seen = format!("{searched}: {}, costs {}, {} left; buy", book["title"], book["cost"], book["count"]);
    match get(http, &format!("{shop}/buy"), &[("id", &id)]).await {
        Ok((200, bought)) => (format!("{seen}: order {}", bought["order"]["id"]), Outcome::Bought),
        Ok((401, _)) => {
            (format!("{seen}: refused, because this shop sells to programs only with a token"), Outcome::Refused)
        }
        Ok((404, _)) => (format!("{seen}: sold out"), Outcome::SoldOut),
        Ok((status, _)) => failed(&seen, format!("status {status}")),
        Err(error) => failed(&seen, error),
    }
}

/// Returns the status and the body of an answer.
async fn get(http: &reqwest::Client, url: &str, query: &[(&str, &str)]) -> Result<(u16, Value), String> {
    let answer = http.get(url).query(query).send().await.map_err(|error| error.to_string())?;
    let status = answer.status().as_u16();
    let body = answer.json().await.map_err(|error| format!("status {status}: {error}"))?;
    Ok((status, body))
}

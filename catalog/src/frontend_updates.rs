//! Sends changed books to the frontends, so that pages show price changes and other frontends' sales at once.
//!
//! Best effort: a frontend that does not answer gets the next changes, and its cache expires.

use crate::followers::Follower;
use config::Member;
use domain::ItemState;
use peers::{Caller, Fleet};
use std::time::Duration;
use wire::calls::PushItems;

/// Maximum time that changes are kept for a frontend that is down. Its cached states are too old by then.
const MAX_DOWNTIME: Duration = Duration::from_secs(1);
/// Time between two requests. A popular title is reported twenty times a second, not for each batch.
const REQUEST_INTERVAL: Duration = Duration::from_millis(50);
/// Maximum books per request. With the longest descriptions, the body stays below the frontend's limit.
const MAX_BOOKS: usize = 400;

/// Sends changes to one frontend as long as the process runs.
pub(crate) async fn push_to_frontend(follower: Follower<ItemState>, frontend: Member, caller: Caller, fleet: Fleet) {
    loop {
        follower.wait().await;
        loop {
            let news: Vec<ItemState> = follower.take(MAX_BOOKS).into_values().collect();
            if news.is_empty() {
                break;
            }
            // A frontend that counts as down may just have started and cached the old state, so wait a moment before the change is
            // dropped.
            if fleet.is_down(&frontend.name) && !fleet.until_ready(&frontend.name, MAX_DOWNTIME).await {
                while !follower.take(MAX_BOOKS).is_empty() {}
                break;
            }
            let is_full = news.len() >= MAX_BOOKS;
            if let Err(error) = caller.call(&frontend, &PushItems(news)).await {
                tracing::debug!(frontend = %frontend.name, %error, "can't push a change to a frontend");
            }
            // After a full request, more books are waiting.
            tokio::time::sleep(if is_full { REQUEST_INTERVAL / 5 } else { REQUEST_INTERVAL }).await;
        }
    }
}

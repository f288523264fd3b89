//! Stores how far the changes of orders have been sent to `webhook_url`, so that any frontend can go on from there.

use super::listing::ChangeCursor;
use domain::Problem;
use records::{Store, Table};

const CURSOR: &str = "read ";
const SKIP: &str = "skip ";
const RESTORE: &str = "restore ";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WebhookPosition {
    pub cursor: ChangeCursor,
    /// Until the cursor has first reached the end, orders that have not changed since this time are skipped. Unix milliseconds.
    pub skip_before_ms: Option<u64>,
    /// The time of the last restore of which the receiver has heard; 0 if there was none.
    pub restore_ms: Option<u64>,
}

pub struct WebhookCursor(Table);

impl WebhookCursor {
    pub(crate) fn new(store: &Store) -> Self {
        Self(store.table("shop", "webhook"))
    }

    /// Returns `None` if the shop has never had the address. An outdated position would do, but a missing one would skip orders.
    pub async fn load(&self) -> Result<Option<WebhookPosition>, Problem> {
        let texts = self.0.certain().await?.set("");
        let cursor = texts.iter().filter_map(|text| text.strip_prefix(CURSOR)).collect::<Vec<_>>().join(".");
        let skip_before_ms = texts.iter().find_map(|text| text.strip_prefix(SKIP)?.parse().ok());
        let restore_ms = texts.iter().filter_map(|text| text.strip_prefix(RESTORE)?.parse().ok()).max();
        // A cursor that can't be read begins with the first order.
        Ok((!texts.is_empty()).then(|| WebhookPosition {
            cursor: cursor.parse().unwrap_or_default(),
            skip_before_ms,
            restore_ms,
        }))
    }

    /// The cursor has a part for each journal. If two frontends store theirs at once, any mix of the parts is a valid one.
    pub async fn store(&self, position: &WebhookPosition) -> Result<(), Problem> {
        let cursor = position.cursor.to_string();
        let parts = cursor.split_terminator('.').map(|part| format!("{CURSOR}{part}"));
        let skip = format!("{SKIP}{}", position.skip_before_ms.map_or("nothing".into(), |at_ms| at_ms.to_string()));
        let restore = position.restore_ms.map(|at_ms| format!("{RESTORE}{at_ms}"));
        Ok(self.0.change(|edit| edit.put_set("", &parts.chain([skip]).chain(restore).collect())).await?)
    }
}

//! What the catalogs report while the shop is checking; see [`domain::check`].

use domain::ItemId;
use domain::calendar::utc_text;
use domain::check::{Check, Loss, LossId, LossKind};
use serde::{Deserialize, Serialize};

/// Maximum titles that a report names.
pub const MAX_NAMED_TITLES: u32 = 50;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckReport {
    pub check: Check,
    /// The number of titles that are in doubt one by one. After a restore, all others are in doubt too.
    pub evident_titles: u64,
    /// The first of those titles.
    pub named_titles: Vec<ItemId>,
    /// The number of titles that were counted or added since.
    pub confirmed_titles: u64,
}

/// An open check. It is the field `check` in the `detail` of a catalog's `/readyz`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CheckStatus {
    pub id: LossId,
    /// Whether the orders for some titles wait.
    pub holds_titles: bool,
    pub freezes_cards: bool,
}

impl CheckStatus {
    /// Whether customers notice the check.
    pub const fn holds_sales(self) -> bool {
        self.holds_titles || self.freezes_cards
    }
}

impl CheckReport {
    /// `None` unless the shop is checking.
    pub fn status(&self) -> Option<CheckStatus> {
        Some(CheckStatus {
            id: self.check.open_id()?,
            holds_titles: self.evident_titles > 0 || self.check.loss_of_all_titles().is_some(),
            freezes_cards: self.check.freezes_cards(),
        })
    }

    /// Describes an open check for the output of a command.
    pub fn describe(&self) -> Option<String> {
        let status = self.status()?;
        let mut lines: Vec<String> = self.check.open_losses().map(describe_loss).collect();
        lines.dedup();
        if self.check.loss_of_all_titles().is_some() {
            lines.push("Orders wait for a confirmation until their titles are counted, and /buy answers 503.".into());
        } else if status.holds_titles {
            let titles = self.evident_titles;
            lines.push(format!("Titles in doubt: {titles}. Their orders wait until they are counted."));
        }
        lines.extend(status.freezes_cards.then(|| "Gift cards and codes with limited uses are frozen.".into()));
        lines.push("Follow the steps on the desk's Today page. Then press its button, or run: bookend checked".into());
        Some(format!("The shop is checking.\n  {}", lines.join("\n  ")))
    }
}

fn describe_loss(loss: &Loss) -> String {
    let replicas = Vec::from_iter(loss.replicas.iter().map(String::as_str)).join(", ");
    let event = match loss.kind {
        LossKind::Restore => "It has gone back to older data.".into(),
        LossKind::Disk | LossKind::LastDisk => format!("The data of {replicas} was lost."),
        LossKind::Machine => format!("The machine of {replicas} was lost."),
        LossKind::TwoHistories => "A replica has kept working without the others.".into(),
    };
    let since = loss.since.map_or_default(|since| format!(" Changes after {} may be missing.", utc_text(since.0)));
    event + &since
}

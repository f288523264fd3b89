//! The alarms that a frontend reports in the details of `/readyz`, as other frontends and `bookend status` read them.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use strum::{EnumIter, IntoStaticStr};

/// What an alarm is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, EnumIter, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum AlarmKind {
    /// A replica has not been ready for a while.
    ReplicaDown,
    /// There are units that no catalog can sell.
    StrandedUnits,
    /// A disk is full or nearly so, or a database has nearly reached its size limit.
    Disk,
    /// Mail can't be sent.
    Mail,
    /// The last backup failed.
    BackupFailed,
    /// A scheduled backup was not made.
    BackupOverdue,
    /// The certificate for customers ends soon, or a renewed one was rejected.
    Certificate,
    /// Online payment does not work.
    Payment,
    /// The clock of a machine has jumped ahead.
    Clock,
    /// Unpaid orders hold an unusual share of the stock.
    UnpaidOrders,
    /// Customers share one network address, so that it has no limits.
    SharedAddress,
    /// A frontend can't accept connections.
    Connections,
    /// The off-site copy is 15 minutes behind.
    Offsite,
    /// A visitor was kept from ordering, because their network or mailbox has reached its limit.
    VisitorLimit,
    /// `webhook_url` does not take the changes of orders.
    Webhook,
    Square,
    /// A gift card has paid more than its value.
    OverdrawnCard,
}

impl AlarmKind {
    /// Returns its name in JSON, and in the label `kind` of the metric `frontend_alarms`.
    pub fn label(self) -> &'static str {
        self.into()
    }
}

/// An alarm that lasts. `/readyz` is public, so it has no secrets, no data of customers and no paths.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlarmReport {
    /// What it is about.
    pub kind: AlarmKind,
    /// The replica or machine that it concerns; empty if it concerns the whole shop.
    #[serde(default)]
    pub subject: String,
    /// Its start, in Unix milliseconds.
    pub since_ms: u64,
    /// A short description in English.
    pub text: String,
}

impl AlarmReport {
    /// Reads the field `alarms` of a frontend's details. It skips the kinds that this program doesn't know.
    pub fn from_detail(detail: &Value) -> Vec<Self> {
        let alarms = detail.get("alarms").and_then(Value::as_array).into_iter().flatten();
        alarms.filter_map(|alarm| Self::deserialize(alarm).ok()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;
    use strum::IntoEnumIterator as _;

    #[test]
    fn labels_equal_the_names_in_json() {
        for kind in AlarmKind::iter() {
            assert_eq!(json!(kind), kind.label());
        }
    }

    #[test]
    fn unknown_kind_leaves_the_other_alarms_readable() {
        let disk = json!({"kind": "disk", "subject": "cartA", "since_ms": 7, "text": "nearly full"});
        let later = json!({"kind": "flood", "subject": "", "since_ms": 8, "text": "wet"});
        assert_eq!(json!(AlarmReport::from_detail(&json!({"alarms": [later, disk]}))), json!([disk]));
        assert_eq!(AlarmReport::from_detail(&json!({})), []);
    }
}

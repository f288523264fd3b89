//! The messages `order.changed` and `shop.restored`, and their signature by the Standard Webhooks specification (<https://www.standardwebhooks.com>).
//!
//! They name no person, and lack the order's secret id. A receiver that needs more asks the API, with a token. This module does no I/O.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use config::Restore;
use domain::order::Order;
use hmac::{Hmac, KeyInit as _, Mac as _};
use order_rules::listing::{HandoverFilter, PaymentFilter};
use order_rules::tasks::last_activity_ms;
use serde_json::json;
use sha2::Sha256;

pub(super) struct Message {
    /// A hash of the order, so it is the same whenever and wherever the same change is sent again.
    pub(super) id: String,
    pub(super) body: String,
}

fn timestamp(ms: u64) -> String {
    format!("{:.3}", domain::calendar::timestamp(ms))
}

impl Message {
    pub(super) fn new(order: &Order) -> Self {
        let body = json!({
            "type": "order.changed",
            "timestamp": timestamp(last_activity_ms(order)),
            "data": {
                "number": order.number,
                "short_number": order.number.short(),
                "fulfilment": order.fulfilment(),
                "handover": HandoverFilter::from_order(order),
                "payment": PaymentFilter::from_order(order),
                "is_test": order.has_test_payment(),
            },
        });
        let hash = blake3::hash(json!(order).to_string().as_bytes()).to_hex();
        Self { id: format!("msg_{}", &hash[..32]), body: body.to_string() }
    }

    /// Says that the shop has lost what happened between the two times of a restore.
    pub(super) fn from_restore(Restore { at_ms, backup_ms }: Restore) -> Self {
        let body = json!({"type": "shop.restored", "timestamp": timestamp(at_ms), "data": {"restored_to": timestamp(backup_ms)}});
        Self { id: format!("msg_restore_{at_ms}"), body: body.to_string() }
    }

    /// The headers of an attempt at this time, in Unix seconds.
    pub(super) fn headers(&self, key: &[u8], now_s: u64) -> [(&'static str, String); 3] {
        let mut mac = Hmac::<Sha256>::new_from_slice(key).expect("HMAC takes a key of any length");
        mac.update(format!("{}.{now_s}.{}", self.id, self.body).as_bytes());
        let signature = format!("v1,{}", BASE64_STANDARD.encode(mac.finalize().into_bytes()));
        [("webhook-id", self.id.clone()), ("webhook-timestamp", now_s.to_string()), ("webhook-signature", signature)]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The signature is the one that the Python package `standardwebhooks` makes.
    #[test]
    fn signs_as_the_reference_library_does() {
        let message = Message { id: "msg_1".into(), body: r#"{"type":"order.changed"}"#.into() };
        assert_eq!(message.headers(&[7; 32], 1_799_053_200)[2].1, "v1,+8PgX5sDr1aWtMP1esiMM+JDUy2l/3xSj8mSGYp6ee0=");
    }
}

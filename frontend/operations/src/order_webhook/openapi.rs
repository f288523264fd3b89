//! Describes the messages for the section `webhooks` of the OpenAPI document.

use serde_json::{Value, json};

/// Returns that section. Its operations have this `tag`.
pub fn webhooks(tag: &str) -> Value {
    let order = json!({
        "number": {"type": "integer", "description": "The number by which `/api/v1/desk/orders/{number}` has the order."},
        "short_number": {"type": "string", "description": "The number that customers and staff see."},
        "fulfilment": {"$ref": "#/components/schemas/Fulfilment"},
        "handover": {"type": "string", "enum": ["collection", "delivery", "counter"]},
        "payment": {"type": "string", "enum": ["paid", "due", "refund-due", "refunded"]},
        "is_test": {"type": "boolean", "description": "Whether it has a payment in Stripe's test mode, which is no real money."},
    });
    let restore = json!({
        "restored_to": {"type": "string", "format": "date-time", "description": "The moment to which the shop went back."},
    });
    json!({
        "order.changed": webhook(
            [tag, "order.changed", "orderChanged", "Webhook: an order was placed or has changed"],
            "Each order's last change arrives at least once. If `is_test` is `true`, no real money was paid.",
            &order,
            &json!({
                "number": 196, "short_number": "B17", "fulfilment": "packed", "handover": "delivery", "payment": "paid", "is_test": false,
            }),
        ),
        "shop.restored": webhook(
            [tag, "shop.restored", "shopRestored", "Webhook: the shop was restored from a backup"],
            "The shop may have lost orders and changes since `restored_to`. Read those orders again.",
            &restore,
            &json!({"restored_to": "2027-01-04T03:00:00.000Z"}),
        ),
    })
}

fn webhook([tag, kind, id, summary]: [&str; 4], description: &str, fields: &Value, example: &Value) -> Value {
    let object = |fields: &Value| {
        let names: Vec<&String> = fields.as_object().into_iter().flat_map(|fields| fields.keys()).collect();
        json!({"type": "object", "required": names, "properties": fields})
    };
    let header = |name: &str, description: &str, example: &str| json!({"name": name, "in": "header", "required": true, "schema": {"type": "string"}, "description": description, "example": example});
    let schema = object(&json!({
        "type": {"type": "string", "const": kind},
        "timestamp": {"type": "string", "format": "date-time"},
        "data": object(fields),
    }));
    let example = json!({"type": kind, "timestamp": "2027-01-04T09:00:00.000Z", "data": example});
    json!({"post": {
        "tags": [tag],
        "operationId": id,
        "summary": summary,
        "description": format!("The shop sends this to `webhook_url` in `env.cfg`. {description}"),
        "parameters": [
            header("webhook-id", "The same for each attempt at one message.", "msg_9f3a61c2d04b7e15"),
            header("webhook-timestamp", "The time of this attempt, in Unix seconds.", "1799053200"),
            header("webhook-signature", "The signature with `webhook_secret`, by the Standard Webhooks specification.", "v1,+8PgX5sDr1aW"),
        ],
        "requestBody": {"required": true, "description": "The message.", "content": {"application/json": {"schema": schema, "example": example}}},
        "responses": {
            "2XX": {"description": "The message has arrived. After any other response, the shop sends it again."},
            "410": {"description": "The shop sends nothing more until it restarts, or the settings of the webhook change."},
        },
    }})
}

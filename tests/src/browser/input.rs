//! Clicks elements and fills in fields.
//!
//! `WebDriver`'s own commands for these take Chromium ten times the processor time of the input itself. So Chromium gets the input
//! directly where the element is plainly usable, and `WebDriver` handles the other cases, such as an option or a date.

use super::{Browser, Engine, SHOWN_WITHIN};
use crate::wait_until;
use serde_json::{Value, json};
use std::path::Path;

/// The key of an element's id in the protocol.
const ELEMENT: &str = "element-6066-11e4-a52e-4f735466cecf";

/// Scrolls to an element, and returns its centre. Returns null if it is missing, or a click there would hit something else.
const FIND_CENTRE: &str = "
    const element = document.querySelector(arguments[0]);
    const centre = () => {
        const [box] = element.getClientRects();
        const [x, y] = box ? [box.x + box.width / 2, box.y + box.height / 2] : [-1, -1];
        return element.contains(document.elementFromPoint(x, y)) ? { x, y } : null;
    };
    if (element && !centre()) element.scrollIntoView({ block: 'center', inline: 'center', behavior: 'instant' });
    return element && centre();";

/// Gives a text field the focus, and selects its text. Returns whether that has worked.
const SELECT_TEXT: &str = "
    const field = document.querySelector(arguments[0]);
    if (!['text', 'textarea', 'email', 'password', 'search', 'tel'].includes(field?.type)) return false;
    field.focus();
    field.select();
    return document.activeElement === field;";

/// The characters that stand for keys such as Enter in a text for `WebDriver`.
const SPECIAL_KEYS: std::ops::RangeInclusive<char> = '\u{e000}'..='\u{e05d}';

impl Browser<'_> {
    /// Clicks an element.
    pub async fn clicks(&self, selector: &str) {
        let Some(centre) = self.prepare_direct_input(FIND_CENTRE, selector).await else {
            return self.send_to(selector, "click", &json!({})).await;
        };
        for kind in ["mousePressed", "mouseReleased"] {
            let event = json!({"type": kind, "x": centre["x"], "y": centre["y"], "button": "left", "clickCount": 1});
            self.cdp("Input.dispatchMouseEvent", event).await;
        }
    }

    /// Replaces the text of a field. Chromium gets it in one piece, as from the clipboard; [`Self::writes`] presses each key.
    pub async fn types(&self, selector: &str, text: &str) {
        if self.prepare_direct_input(SELECT_TEXT, selector).await.is_some() {
            let (letters, keys) = text.split_at(text.find(|key| SPECIAL_KEYS.contains(&key)).unwrap_or(text.len()));
            self.cdp("Input.insertText", json!({"text": letters})).await;
            if !keys.is_empty() {
                self.writes(keys).await;
            }
            return;
        }
        // Selects the text with Control and A, as people do. Clearing the field would take its focus away, and the page
        // might fill the field again.
        self.send_to(selector, "value", &json!({"text": "\u{e009}a"})).await;
        self.send_to(selector, "value", &json!({"text": text})).await;
    }

    /// Selects a local file in a file field.
    pub async fn chooses(&self, selector: &str, file: &Path) {
        self.send_to(selector, "value", &json!({"text": file.to_string_lossy()})).await;
    }

    /// Runs one of the scripts above in Chromium, and returns its result if it has succeeded.
    async fn prepare_direct_input(&self, script: &str, selector: &str) -> Option<Value> {
        if self.driver.engine() != Engine::Chromium {
            return None;
        }
        let request = json!({"script": script, "args": [selector]});
        let result = self.session.tried("POST", "/execute/sync", Some(&request)).await.ok()?;
        (!matches!(result, Value::Null | Value::Bool(false))).then_some(result)
    }

    /// Sends a command to the first matching element. Repeats it until it succeeds, because the page may be about to change.
    async fn send_to(&self, selector: &str, command: &str, body: &Value) {
        wait_until(SHOWN_WITHIN, &format!("{selector} is there"), async || {
            let locator = json!({"using": "css selector", "value": selector});
            let found = self.session.tried("POST", "/element", Some(&locator)).await?;
            let element = found[ELEMENT].as_str().ok_or("it has no name")?;
            self.session.tried("POST", &format!("/element/{element}/{command}"), Some(body)).await
        })
        .await;
    }
}

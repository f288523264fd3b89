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

/// The common start of the two scripts below. They return null if the element is not ready yet, and false if they can't use it.
const FIND_ELEMENT: &str = "
    const element = document.querySelector(arguments[0]);
    if (!element) return null;";

const CLICK: &str = include_str!("click.js");

/// Gives a text field the focus, and selects its text.
const SELECT_TEXT: &str = "
    if (!['text', 'textarea', 'email', 'password', 'search', 'tel'].includes(element.type)) return false;
    element.focus();
    element.select();
    return document.activeElement === element;";

/// The characters that stand for keys such as Enter in a text for `WebDriver`.
const SPECIAL_KEYS: std::ops::RangeInclusive<char> = '\u{e000}'..='\u{e05d}';

impl Browser<'_> {
    /// Clicks an element. Chromium waits for the page that an uncovered link or button leads to, but not for one that a script opens.
    /// For a link to a file, use [`Self::downloads`].
    pub async fn clicks(&self, selector: &str) {
        match self.try_in_chromium(CLICK, selector).await {
            Some(click) if click["leaves"] == true => self.wait_for_page_after(&click["page"]).await,
            Some(_) => {}
            None => self.send_to(selector, "click", &json!({})).await,
        }
    }

    /// Clicks a link to a file, which leaves the page as it is.
    pub async fn downloads(&self, selector: &str) {
        self.send_to(selector, "click", &json!({})).await;
    }

    /// Replaces the text of a field. Chromium gets it in one piece, as from the clipboard; [`Self::writes`] presses each key.
    pub async fn types(&self, selector: &str, text: &str) {
        if self.try_in_chromium(SELECT_TEXT, selector).await.is_some() {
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

    /// Runs one of the scripts above in Chromium, as soon as the element is ready. Returns its result if it has succeeded.
    async fn try_in_chromium(&self, script: &str, selector: &str) -> Option<Value> {
        if self.driver.engine() != Engine::Chromium {
            return None;
        }
        let script = format!("{FIND_ELEMENT}\n{script}");
        let result = wait_until(SHOWN_WITHIN, &format!("{selector} is ready"), async || {
            let result = self.try_sync(&script, &[json!(selector)]).await?;
            if result.is_null() { Err(self.address().await) } else { Ok(result) }
        })
        .await;
        (result != false).then_some(result)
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

//! Tests with the keyboard: the focus must be visible, reach every control, and be able to leave it.

use super::Browser;
use super::engine::Engine;
use serde_json::{Value, json};

/// Maximum key presses on one page. No page has this many tab stops.
const MAX_PRESSES: usize = 400;

/// Returns the focused element and whether its focus is visible, or null if no element has the focus. The element needs an
/// outline, and a part of it must be in the window and not covered: browsers do not always scroll to show all of it.
/// `arguments[0]` is a selector that the element may match.
const FOCUS: &str = "
    const at = document.activeElement;
    if (!at || at === document.body || at === document.documentElement) return null;
    const { outlineStyle, outlineWidth } = getComputedStyle(at);
    const shows = (line) => {
        const [left, top] = [Math.max(line.left, 0), Math.max(line.top, 0)];
        const [right, bottom] = [Math.min(line.right, innerWidth), Math.min(line.bottom, innerHeight)];
        if (right - left < 1 || bottom - top < 1) return false;
        const above = document.elementFromPoint((left + right) / 2, (top + bottom) / 2);
        return above !== null && (at.contains(above) || above.contains(at));
    };
    return {
        what: at.cloneNode(false).outerHTML + (at.textContent ?? '').trim().slice(0, 40),
        place: [...document.querySelectorAll('*')].indexOf(at),
        rim: outlineStyle !== 'none' && parseFloat(outlineWidth) >= 1,
        isTarget: at.matches(arguments[0]),
        inView: [...at.getClientRects()].some(shows),
    };";

/// A key that the tests press.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Key {
    /// Moves to the next control.
    Tab,
    /// Moves to the previous control: Tab with Shift.
    TabBack,
    /// Follows a link, presses a button or sends a form.
    Enter,
    /// Presses a button or ticks a box.
    Space,
    /// Selects the next option.
    Down,
}

/// The element that has the focus.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Focus {
    /// Its opening tag and the start of its text.
    pub what: String,
    /// Its index among all elements of the page.
    pub place: u64,
    /// Whether it is the element that the test is looking for.
    is_target: bool,
}

impl Browser<'_> {
    pub async fn presses(&self, key: Key) {
        let down = |value: &str| json!({"type": "keyDown", "value": value});
        let up = |value: &str| json!({"type": "keyUp", "value": value});
        let actions = match key {
            Key::Tab => json!([down("\u{e004}"), up("\u{e004}")]),
            Key::TabBack => json!([down("\u{e008}"), down("\u{e004}"), up("\u{e004}"), up("\u{e008}")]),
            Key::Enter => json!([down("\u{e007}"), up("\u{e007}")]),
            Key::Space => json!([down(" "), up(" ")]),
            Key::Down => json!([down("\u{e015}"), up("\u{e015}")]),
        };
        self.keyboard(actions).await;
    }

    /// Types a text into the focused field. If Tab moved the focus there, the field's text is selected, so the new text
    /// replaces it.
    pub async fn writes(&self, text: &str) {
        let letters = text.chars().flat_map(|letter| ["keyDown", "keyUp"].map(|what| (what, letter.to_string())));
        self.keyboard(letters.map(|(what, letter)| json!({"type": what, "value": letter})).collect()).await;
    }

    async fn keyboard(&self, actions: Value) {
        self.post("/actions", json!({"actions": [{"type": "key", "id": "keyboard", "actions": actions}]})).await;
    }

    /// Without a screen, Chromium treats its window as inactive once another page has loaded, and then shows no outline.
    async fn activate_window(&self) {
        if self.driver.engine() == Engine::Chromium {
            self.cdp("Emulation.setFocusEmulationEnabled", json!({"enabled": true})).await;
        }
    }

    /// Returns the focused element of an active window, or `None` if no element has the focus.
    ///
    /// # Panics
    /// If the focus is not visible.
    async fn focus(&self, target: &str) -> Option<Focus> {
        let result = self.runs_sync(FOCUS, &[json!(target)]).await;
        if result.is_null() {
            return None;
        }
        assert!(
            result["rim"] == true && result["inView"] == true,
            "the focus can't be seen at {}: {result}",
            self.address().await
        );
        let what = result["what"].as_str().unwrap_or_default().to_owned();
        Some(Focus { what, place: result["place"].as_u64().unwrap_or_default(), is_target: result["isTarget"] == true })
    }

    /// Whether an element that matches has the focus.
    pub async fn has_focus(&self, selector: &str) -> bool {
        let asks = "return document.activeElement !== null && document.activeElement.matches(arguments[0])";
        self.runs_sync(asks, &[json!(selector)]).await == true
    }

    /// Waits until an element that matches has the focus, and checks that the focus is visible.
    pub async fn wait_for_focus(&self, selector: &str) {
        crate::wait_until(super::SHOWN_WITHIN, &format!("{selector} has the focus"), async || {
            if self.has_focus(selector).await { Ok(()) } else { Err(self.address().await) }
        })
        .await;
        self.activate_window().await;
        self.focus(selector).await;
    }

    /// Presses Tab, or Shift and Tab, until the first matching element has the focus. The focus must be visible at every
    /// stop.
    ///
    /// # Panics
    /// If the focus does not reach the element.
    pub async fn walks_to(&self, selector: &str) {
        let Some(key) = self.key_towards(selector).await else { return };
        self.activate_window().await;
        let mut stops = Vec::new();
        for _ in 0..MAX_PRESSES {
            self.presses(key).await;
            let Some(focus) = self.focus(selector).await else { break };
            if focus.is_target {
                return;
            }
            stops.push(focus.what);
        }
        panic!("{key:?} does not lead to {selector} at {}, only to\n  {}", self.address().await, stops.join("\n  "));
    }

    /// Waits for the first matching element. Returns the key that moves towards it, or `None` if it has the focus.
    async fn key_towards(&self, selector: &str) -> Option<Key> {
        let asks = "
            const to = document.querySelector(arguments[0]);
            const at = document.activeElement ?? document.body;
            return to && { there: to === at, behind: Boolean(at.compareDocumentPosition(to) & Node.DOCUMENT_POSITION_PRECEDING) };";
        let result = crate::wait_until(super::SHOWN_WITHIN, &format!("{selector} is there"), async || {
            let result = self.runs_sync(asks, &[json!(selector)]).await;
            if result.is_null() { Err(self.address().await) } else { Ok(result) }
        })
        .await;
        let key = if result["behind"] == true { Key::TabBack } else { Key::Tab };
        (result["there"] != true).then_some(key)
    }

    /// Presses a key that sends a form or follows a link, and waits until the next page has loaded.
    pub async fn sends(&self, key: Key) {
        self.wait_for_next_page(async || self.presses(key).await).await;
    }

    /// Returns all elements at which `key` stops, from the current one until the focus leaves the page.
    ///
    /// # Panics
    /// If the focus does not leave the page or is not visible.
    pub async fn stops(&self, key: Key) -> Vec<Focus> {
        self.activate_window().await;
        let begin = self.focus("*").await;
        let mut stops: Vec<Focus> = Vec::new();
        loop {
            self.presses(key).await;
            let Some(focus) = self.focus("*").await else { break };
            // A browser that shows only the page continues at the page's other end.
            if begin.as_ref().or(stops.first()) == Some(&focus) {
                break;
            }
            let caught = stops.len() > MAX_PRESSES || stops.last() == Some(&focus);
            assert!(!caught, "{key:?} is caught at {}: {focus:?}", self.address().await);
            stops.push(focus);
        }
        self.returns().await;
        stops
    }
}

//! Functions that each kind of browser does in its own way: reload, colour scheme, page size and console errors.

use super::Browser;
use super::engine::Engine;
use serde_json::{Value, json};

/// Sets the size of the page in Firefox. The window keeps its size, because it can't be as narrow as a phone.
const SET_SIZE: &str = "
    const { style } = gBrowser.selectedBrowser;
    for (const [name, value] of [['width', arguments[0]], ['height', arguments[1]]])
        for (const what of [name, `min-${name}`, `max-${name}`]) style.setProperty(what, `${value}px`);";

/// The end of Firefox's message about a connection that was closed because the page was left.
const INTERRUPTED: &str = "was interrupted while the page was loading.";

/// What precedes the address in Firefox's message about an event stream that did not open.
const NOT_OPENED: &str = "establish a connection to the server at ";

/// Returns whether an address answers with an event stream.
const IS_STREAM: &str = "
    const answer = await fetch(arguments[0]).catch(() => undefined);
    await answer?.body?.cancel();
    return answer?.status === 200 && answer.headers.get('content-type').startsWith('text/event-stream');";

/// Returns and clears the errors of pages in Firefox's console.
const ERRORS: &str = "
    const { warningFlag, infoFlag } = Ci.nsIScriptError;
    const all = Services.console.getMessageArray().filter((one) => one instanceof Ci.nsIScriptError);
    const errors = all.filter(({ flags, sourceName }) => !(flags & (warningFlag | infoFlag)) && /^https?:/.test(sourceName));
    Services.console.reset();
    return errors.map(({ sourceName, lineNumber, errorMessage }) => `${sourceName} ${lineNumber} ${errorMessage}`);";

/// A colour scheme that the visitor prefers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scheme {
    /// Dark text on a light page.
    Light,
    /// Light text on a dark page.
    Dark,
}

impl Browser<'_> {
    /// Reloads the page, as F5 does, and waits until it has loaded.
    pub async fn reloads(&self) {
        if self.driver.engine() == Engine::Chromium {
            self.post("/refresh", json!({})).await;
            return;
        }
        // In Firefox, WebDriver's refresh command bypasses the service worker.
        self.wait_for_next_page(async || {
            self.within("gBrowser.reload()", json!([])).await;
        })
        .await;
    }

    /// Sets the preferred colour scheme.
    pub async fn set_scheme(&self, scheme: Scheme) {
        let (name, firefox_code) = match scheme {
            Scheme::Dark => ("dark", 0),
            Scheme::Light => ("light", 1),
        };
        match self.driver.engine() {
            Engine::Chromium => {
                let features = json!([{"name": "prefers-color-scheme", "value": name}]);
                self.cdp("Emulation.setEmulatedMedia", json!({"features": features})).await;
            }
            Engine::Firefox => {
                let sets =
                    "Services.prefs.setIntPref('layout.css.prefers-color-scheme.content-override', arguments[0])";
                self.within(sets, json!([firefox_code])).await;
            }
        }
    }

    /// Sets the size of the page in CSS pixels.
    pub async fn resize(&self, width: u32, height: u32) {
        match self.driver.engine() {
            Engine::Chromium => {
                let size = json!({"width": width, "height": height, "deviceScaleFactor": 1, "mobile": false});
                self.cdp("Emulation.setDeviceMetricsOverride", size).await;
            }
            Engine::Firefox => {
                self.within(SET_SIZE, json!([width, height])).await;
                crate::wait_until(super::SHOWN_WITHIN, &format!("the page is {width} x {height} px"), async || {
                    let now = self.runs_sync("return [innerWidth, innerHeight]", &[]).await;
                    if now == json!([width, height]) { Ok(()) } else { Err(format!("it is {now}")) }
                })
                .await;
            }
        }
    }

    /// Returns the errors in the browser's console since the last call. Firefox reports only script errors and policy
    /// violations, not calls of `console.error` or addresses that could not be loaded.
    pub async fn errors(&self) -> Vec<String> {
        let texts: Vec<Value> = match self.driver.engine() {
            Engine::Chromium => {
                let entries = self.post("/se/log", json!({"type": "browser"})).await;
                let entries = entries.as_array().expect("a list").iter();
                entries.filter(|entry| entry["level"] == "SEVERE").map(|entry| entry["message"].clone()).collect()
            }
            Engine::Firefox => {
                let mut texts = Vec::new();
                for text in self.within(ERRORS, json!([])).await.as_array().expect("a list") {
                    if !self.is_about_leaving(text.as_str().unwrap_or_default()).await {
                        texts.push(text.clone());
                    }
                }
                texts
            }
        };
        texts.iter().map(|text| text.as_str().unwrap_or_default().to_owned()).collect()
    }

    /// Whether Firefox only reports that a page with an event stream was left. If the stream was not yet open, the words are those
    /// for a broken one, so its address is tried.
    async fn is_about_leaving(&self, error: &str) -> bool {
        match error.split_once(NOT_OPENED) {
            Some((_, url)) => self.runs(IS_STREAM, &[json!(url.trim_end_matches('.'))]).await == true,
            None => error.ends_with(INTERRUPTED),
        }
    }

    /// Moves the focus back to the page. In Firefox, it can move to the browser's toolbars.
    pub(super) async fn returns(&self) {
        if self.driver.engine() == Engine::Firefox {
            self.within("gBrowser.selectedBrowser.focus()", json!([])).await;
        }
    }

    /// Runs a command of the Chrome `DevTools` protocol.
    pub async fn cdp(&self, command: &str, parameters: Value) -> Value {
        self.post("/goog/cdp/execute", json!({"cmd": command, "params": parameters})).await
    }

    /// Runs a script in Firefox itself instead of in the page, and returns its result.
    async fn within(&self, script: &str, arguments: Value) -> Value {
        self.post("/moz/context", json!({"context": "chrome"})).await;
        let answer =
            self.session.tried("POST", "/execute/sync", Some(&json!({"script": script, "args": arguments}))).await;
        self.post("/moz/context", json!({"context": "content"})).await;
        answer.unwrap_or_else(|error| panic!("{error} in {script}"))
    }
}

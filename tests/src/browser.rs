//! Controls a real browser with its own profile, to test pages with and without JavaScript.
//!
//! The tests use `WebDriver`, a W3C protocol with HTTP and JSON; this module has the commands that they need. The browsers
//! must be installed: `./runme.sh test --slow` does that if it can. Differences between browsers are in `engine`, `input` and `looks`.

mod audit;
mod driver;
mod engine;
mod input;
mod keys;
mod looks;
mod session;

pub use driver::Driver;
pub use engine::Engine;
pub use keys::{Focus, Key};
pub use looks::Scheme;

use crate::wait_until;
use base64::Engine as _;
use parking_lot::Mutex;
use serde_json::{Value, json};
use session::Session;
use std::fs;
use std::time::Duration;

/// Time limit until a page shows the expected content.
const SHOWN_WITHIN: Duration = Duration::from_secs(20);

/// A browser, which starts with one tab.
#[derive(Debug)]
pub struct Browser<'a> {
    driver: &'a Driver,
    session: Session,
    /// The capabilities of its session.
    capabilities: Value,
    has_scripts: bool,
    /// The looks of texts whose contrast has been checked, as `audit.js` describes them.
    checked_looks: Mutex<Vec<String>>,
}

impl Browser<'_> {
    async fn get(&self, command: &str) -> Value {
        self.session.call("GET", command, None).await
    }

    async fn post(&self, command: &str, body: Value) -> Value {
        self.session.call("POST", command, Some(&body)).await
    }

    /// Restarts the browser with the same profile.
    pub async fn restarts(&mut self) {
        self.session.ends().await;
        self.session.begins(&self.capabilities).await;
    }

    /// Opens an address and waits until the page has loaded.
    pub async fn opens(&self, url: &str) {
        self.post("/url", json!({"url": url})).await;
    }

    /// Returns the address of the page.
    pub async fn address(&self) -> String {
        self.get("/url").await.as_str().expect("a text").to_owned()
    }

    /// Opens another tab and switches to it. Returns the handles of the new and the previous tab.
    pub async fn opens_tab(&self) -> (String, String) {
        let before = self.get("/window").await.as_str().expect("a text").to_owned();
        let made = self.post("/window/new", json!({"type": "tab"})).await;
        let tab = made["handle"].as_str().expect("a text").to_owned();
        self.goes_to(&tab).await;
        (tab, before)
    }

    /// Switches to a tab.
    pub async fn goes_to(&self, tab: &str) {
        self.post("/window", json!({"handle": tab})).await;
    }

    /// Runs the body of an async function in the page, with `arguments`, and returns its result.
    ///
    /// # Panics
    /// If the function throws.
    pub async fn runs(&self, body: &str, arguments: &[Value]) -> Value {
        let script = format!(
            "const done = arguments[arguments.length - 1];\n\
             const at = () => `at ${{location.href}}: ${{document.body?.innerText.slice(0, 500)}}`;\n\
             (async (...given) => {{ {body} }})(...[...arguments].slice(0, -1))\n\
             .then((value) => done({{ value: value ?? null }}), (error) => done({{ error: `${{error}} ${{at()}}` }}));"
        );
        let mut answer = self.post("/execute/async", json!({"script": script, "args": arguments})).await;
        assert!(answer.get("error").is_none(), "{answer} in {body}");
        answer["value"].take()
    }

    /// Runs `does`, which must load another page, and waits until that page has loaded.
    async fn wait_for_next_page(&self, does: impl AsyncFnOnce()) {
        let page = self.runs_sync("return performance.timeOrigin", &[]).await;
        does().await;
        self.wait_for_page_after(&page).await;
    }

    /// Waits until a page with a different `performance.timeOrigin` has loaded.
    async fn wait_for_page_after(&self, page: &Value) {
        wait_until(SHOWN_WITHIN, "the next page has loaded", async || {
            let now = self.try_sync("return [performance.timeOrigin, document.readyState]", &[]).await?;
            if now[0] != *page && now[1] == "complete" { Ok(()) } else { Err(self.address().await) }
        })
        .await;
    }

    /// Runs a synchronous script in the page, with `arguments`, and returns its result. This also works if JavaScript is
    /// disabled for pages.
    ///
    /// # Panics
    /// If the script throws.
    pub async fn runs_sync(&self, script: &str, arguments: &[Value]) -> Value {
        self.try_sync(script, arguments).await.unwrap_or_else(|error| panic!("{error} in {script}"))
    }

    /// Like [`Browser::runs_sync`], but returns an error if the script throws or the page is just being replaced.
    async fn try_sync(&self, script: &str, arguments: &[Value]) -> Result<Value, String> {
        if self.driver.engine() != Engine::Chromium {
            return self
                .session
                .tried("POST", "/execute/sync", Some(&json!({"script": script, "args": arguments})))
                .await;
        }
        // With `WebDriver`'s command, the page would have to compile chromedriver's own script each time.
        let expression = format!("(function () {{ {script}\n}})(...{})", json!(arguments));
        let parameters = json!({"expression": expression, "returnByValue": true, "userGesture": true});
        let request = json!({"cmd": "Runtime.evaluate", "params": parameters});
        let mut answer = self.session.tried("POST", "/goog/cdp/execute", Some(&request)).await?;
        match answer.get("exceptionDetails") {
            Some(error) => Err(error.to_string()),
            None => Ok(answer["result"]["value"].take()),
        }
    }

    /// Waits until the page's script is ready.
    pub async fn wait_for_script(&self) {
        // The page of a list has two scripts. That of the search box is ready first, while the list is still being read.
        let ready = "html[data-ready]:not([data-ready=search]:has(#lines):has(#what))";
        self.shows_where(ready, |found| !found.is_empty(), "the page is ready").await;
    }

    /// Returns the text of each matching element, including hidden ones, with single spaces.
    pub async fn texts(&self, selector: &str) -> Vec<String> {
        wait_until(SHOWN_WITHIN, &format!("{selector} can be read"), async || self.try_texts(selector).await).await
    }

    /// Like [`Browser::texts`], but returns an error if the page is just being replaced.
    async fn try_texts(&self, selector: &str) -> Result<Vec<String>, String> {
        let asks = "return Array.from(document.querySelectorAll(arguments[0]), (one) => one.textContent)";
        let found = self.try_sync(asks, &[json!(selector)]).await?;
        let found = found.as_array().ok_or("no list")?.iter();
        let texts =
            found.map(|text| text.as_str().unwrap_or_default().split_whitespace().collect::<Vec<_>>().join(" "));
        Ok(texts.collect())
    }

    /// Waits until the first matching element has exactly this text.
    pub async fn says(&self, selector: &str, text: &str) {
        self.shows_where(selector, |texts| texts.first().is_some_and(|first| first == text), text).await;
    }

    /// Waits until the main part of the page contains this text.
    pub async fn wait_for_text(&self, text: &str) {
        self.shows_where("main", |texts| texts.concat().contains(text), text).await;
    }

    /// Waits until the matching elements have exactly these texts, in any order.
    pub async fn shows(&self, selector: &str, expected: &[&str]) {
        let mut expected: Vec<&str> = expected.to_vec();
        expected.sort_unstable();
        let is_it = |texts: &[String]| {
            let mut texts: Vec<&str> = texts.iter().map(String::as_str).collect();
            texts.sort_unstable();
            texts == expected
        };
        self.shows_where(selector, is_it, &format!("{expected:?}")).await;
    }

    async fn shows_where(&self, selector: &str, is_it: impl Fn(&[String]) -> bool, what: &str) {
        wait_until(SHOWN_WITHIN, &format!("{selector} shows {what}"), async || {
            let texts = self.try_texts(selector).await?;
            if is_it(&texts) { Ok(()) } else { Err(format!("{texts:?} at {}", self.address().await)) }
        })
        .await;
    }

    /// Saves a screenshot under `target/browser/`, or `target/browser/firefox/` for Firefox. Does so only if `PICTURES`
    /// is set, because screenshots take a tenth of the run time of these tests.
    ///
    /// # Panics
    /// If the file can't be written.
    pub async fn keeps_picture(&self, name: &str) {
        if std::env::var_os("PICTURES").is_none() {
            return;
        }
        let picture = self.get("/screenshot").await;
        let bytes = base64::engine::general_purpose::STANDARD.decode(picture.as_str().expect("a text"));
        let directory = crate::programs().parent().expect("programs are in target/<profile>").join("browser");
        let directory = if self.driver.engine() == Engine::Firefox { directory.join("firefox") } else { directory };
        fs::create_dir_all(&directory).expect("target/ can be written");
        let name = name.replace(|letter: char| !letter.is_ascii_alphanumeric(), "-");
        let path = directory.join(format!("{name}.png"));
        fs::write(&path, bytes.expect("a picture in base64")).expect("target/ can be written");
    }
}

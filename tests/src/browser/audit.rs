//! Checks the accessibility of the open page with axe-core, and that the page fits the window.
//!
//! A state of a page needs all rules once. Another width or colour scheme needs only those that depend on styles.

use super::{Browser, Engine, SHOWN_WITHIN, Scheme};
use crate::wait_until;
use serde_json::json;

const AXE: &str = include_str!("../../axe/axe.min.js");
const AUDIT: &str = include_str!("audit.js");

/// The rules that another width or colour scheme can break: styles change colours, hide labels and make tables scroll.
const STYLE_RULES: [&str; 6] =
    ["color-contrast", "link-in-text-block", "scrollable-region-focusable", "button-name", "link-name", "label"];

/// Loads axe into the page, or returns null if the page lacks its source.
const LOAD_AXE: &str = "
    if (!('loadAxe' in window)) return null;
    if (!('axe' in window)) loadAxe();";

/// Waits until no colour or size of the page changes any more.
const WAIT_FOR_TRANSITIONS: &str = "
    const changes = document.getAnimations().filter((one) => one instanceof CSSTransition);
    await Promise.allSettled(changes.map((one) => one.finished));";

const IS_TOO_WIDE: &str = "return document.documentElement.scrollWidth > document.documentElement.clientWidth";

impl Browser<'_> {
    /// Returns the violations of the open page, wide and light as well as narrow and dark. The window is wide and light afterwards.
    /// `state` names the page in messages and screenshots, and `wide` is the larger width.
    pub async fn violations(&self, state: &str, wide: u32) -> Vec<String> {
        let mut violations = Vec::new();
        for (scheme, width, rules) in [(Scheme::Dark, 320, Some(&STYLE_RULES[..])), (Scheme::Light, wide, None)] {
            self.set_scheme(scheme).await;
            self.resize(width, 900).await;
            let view = format!("{state}, {scheme:?}, {width} px");
            violations.extend(self.run_axe(rules).await.iter().map(|violation| format!("{view}: {violation}")));
            if self.scrolls_sideways().await {
                violations.push(format!("{view}: it scrolls sideways"));
            }
            self.keeps_picture(&format!("{state}-{width}")).await;
        }
        violations
    }

    /// Fails if the open page has [`Self::violations`], or does not fit a usual phone.
    pub async fn assert_accessible(&self, state: &str) {
        let violations = self.violations(state, 1280).await;
        assert!(violations.is_empty(), "{}", violations.join("\n"));
        self.resize(360, 900).await;
        self.assert_fits(&format!("{state}-360")).await;
        self.resize(1280, 900).await;
    }

    /// Fails unless the open page fits the window as it is, and breaks no rule there. axe needs scripts, so a browser without them
    /// checks only the width.
    pub async fn assert_usable(&self, state: &str) {
        self.assert_fits(state).await;
        if self.has_scripts {
            assert_eq!(self.run_axe(None).await, [""; 0], "{state}");
        }
    }

    /// Fails if the open page is wider than the window. That is enough for a state whose rules another test checks.
    pub async fn assert_fits(&self, state: &str) {
        self.keeps_picture(state).await;
        assert!(!self.scrolls_sideways().await, "{state} scrolls sideways");
    }

    /// Fails unless the page's summary of errors has the focus, the title mentions it, and each of its links has a target.
    pub async fn assert_error_summary(&self) {
        let script = "
            const summary = document.querySelector('.errors');
            const links = [...summary.querySelectorAll('a')].map((link) => link.getAttribute('href'));
            return [document.title.startsWith('Please check the details'),
                links.length > 0 && links.every((href) => document.querySelector(href) !== null)];";
        // A browser moves the focus when it first draws the page.
        wait_until(SHOWN_WITHIN, "the summary of errors has the focus", async || {
            if self.has_focus(".errors").await { Ok(()) } else { Err(self.address().await) }
        })
        .await;
        assert_eq!(self.runs(script, &[]).await, json!([true, true]), "title and links at {}", self.address().await);
    }

    async fn scrolls_sideways(&self) -> bool {
        self.runs_sync(IS_TOO_WIDE, &[]).await == true
    }

    /// Returns the violations of these rules, or of all.
    async fn run_axe(&self, rules: Option<&[&str]>) -> Vec<String> {
        let script = format!("{LOAD_AXE}\n{WAIT_FOR_TRANSITIONS}\n{AUDIT}");
        let arguments = [json!(rules), json!(*self.checked_looks.lock())];
        let mut result = self.runs(&script, &arguments).await;
        if result.is_null() {
            self.install_axe().await;
            result = self.runs(&script, &arguments).await;
        }
        let (violations, looks): (Vec<String>, Vec<String>) =
            serde_json::from_value(result).expect("two lists of texts");
        self.checked_looks.lock().extend(looks);
        violations
    }

    /// Gives the open page the function `loadAxe`. Chromium also gives it to the tab's later pages, and then reuses the code that it
    /// has compiled.
    async fn install_axe(&self) {
        let source = format!("window.loadAxe = () => {{ {AXE}\n}};");
        match self.driver.engine() {
            Engine::Chromium => {
                let script = json!({"source": source, "runImmediately": true});
                self.cdp("Page.addScriptToEvaluateOnNewDocument", script).await
            }
            Engine::Firefox => self.runs(&source, &[]).await,
        };
    }
}

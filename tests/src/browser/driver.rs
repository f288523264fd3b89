//! Starts the browsers of a test, each with a new profile in a temporary directory.

use super::Browser;
use super::engine::{Engine, headless_shell};
use super::session::Session;
use parking_lot::Mutex;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use tempfile::TempDir;

/// Starts browsers of one kind.
#[derive(Debug)]
pub struct Driver {
    engine: Engine,
    shell: Option<PathBuf>,
    directory: TempDir,
    made: AtomicU32,
}

impl Driver {
    /// Returns a driver for this kind of browser.
    ///
    /// # Panics
    /// If the browser is not installed.
    pub fn new(engine: Engine) -> Self {
        engine.assert_installed();
        let directory = TempDir::with_prefix("bookend-browser-").expect("a directory");
        Self { engine, shell: headless_shell(), directory, made: AtomicU32::new(0) }
    }

    /// Starts whole browsers instead of Chromium's headless shell, for tests of tabs, restarts and installed apps.
    #[must_use]
    pub fn whole_browsers(self) -> Self {
        Self { shell: None, ..self }
    }

    /// Returns the kind of browser.
    pub fn engine(&self) -> Engine {
        self.engine
    }

    /// Starts a browser with a new profile.
    pub async fn browser(&self) -> Browser<'_> {
        self.with(true).await
    }

    /// Starts a browser with a new profile and JavaScript disabled.
    pub async fn without_script(&self) -> Browser<'_> {
        self.with(false).await
    }

    /// Starts a browser, and tries a second time if the first does not open: this happens once in some hundred starts.
    async fn with(&self, scripts: bool) -> Browser<'_> {
        match self.tries(scripts).await {
            Ok(browser) => browser,
            Err(error) => {
                eprintln!("a browser did not open, so another one is tried: {error}");
                self.tries(scripts).await.unwrap_or_else(|error| panic!("no browser: {error}"))
            }
        }
    }

    async fn tries(&self, scripts: bool) -> Result<Browser<'_>, String> {
        // Each browser and its driver write to a home directory of their own.
        let home = self.directory.path().join(self.made.fetch_add(1, Ordering::Relaxed).to_string());
        let profile = home.join("profile");
        std::fs::create_dir_all(&profile).expect("a directory can be made in a new one");
        let capabilities = self.engine.capabilities(&profile, scripts, self.shell.as_deref());
        let session = Session::start(self.engine, &home.join("log"), &capabilities).await?;
        Ok(Browser { driver: self, session, capabilities, has_scripts: scripts, checked_looks: Mutex::default() })
    }

    /// Returns the command lines of the running browsers of this driver, found by its directory.
    pub fn processes(&self) -> Vec<String> {
        let directory = self.directory.path().to_string_lossy().into_owned();
        let all = std::fs::read_dir("/proc").into_iter().flatten().flatten();
        let lines = all.filter_map(|process| std::fs::read(process.path().join("cmdline")).ok());
        let lines = lines.map(|line| String::from_utf8_lossy(&line).replace('\0', " "));
        lines.filter(|line| line.contains(&directory)).collect()
    }
}

//! The kinds of browsers: their programs, start options and settings.

use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::Command;

/// Start options of Chromium. They also stop its background requests to other hosts.
const FLAGS: [&str; 17] = [
    "--headless",
    "--accept-lang=en",
    // Connects Chromium with chromedriver by a pipe, so that it exits if chromedriver does.
    "--remote-debugging-pipe",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--disable-dev-shm-usage",
    "--window-size=1000,1000",
    // The browser's own toolbars and popups take a third of its processor time.
    "--kiosk",
    "--screen-info={1000x1000}",
    // Without `RenderDocument`, the next page reuses the frame of the last one, which saves a fifth of its load time.
    "--disable-features=InitialWebUI,WebUIReloadButton,WebUIOmniboxPopup,WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,\
     PreloadTopChromeWebUI,SpareRendererForSitePerProcess,RenderDocument",
    // Each of these saves a process.
    "--in-process-gpu",
    "--enable-features=NetworkServiceInProcess2",
];

/// Host of a proxy that does not exist. Firefox uses it for all requests to hosts other than the shop, so they fail.
const PROXY_HOST: &str = "127.0.0.1";
/// Port of that proxy: the discard port, on which no program listens.
const PROXY_PORT: u16 = 9;

/// Chromium without its windows, tabs and apps. It shows pages in the same way, with a third less processor time.
const HEADLESS_SHELL: &str = "chromium-headless-shell";

/// A kind of browser.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Engine {
    /// Chromium, driven by chromedriver.
    Chromium,
    /// Firefox, driven by geckodriver.
    Firefox,
}

impl Engine {
    /// Fails with the command that installs the browser, unless it is installed.
    pub(super) fn assert_installed(self) {
        let hint = match self {
            Self::Chromium => "Debian: apt-get install chromium chromium-driver",
            Self::Firefox => "Debian: apt-get install firefox-esr; cargo install --locked geckodriver",
        };
        if let Some(program) = self.missing() {
            panic!("{program} is missing ({hint})");
        }
    }

    fn missing(self) -> Option<&'static str> {
        match self {
            Self::Chromium => ["chromedriver", "chromium"].into_iter().find(|program| in_path(program).is_none()),
            Self::Firefox if in_path("geckodriver").is_none() => Some("geckodriver"),
            Self::Firefox => firefox().is_none().then_some("firefox-esr"),
        }
    }

    /// Returns the command that starts the driver on the first of these ports.
    pub(super) fn driver(self, ports: [u16; 2], home: &Path) -> Command {
        let mut command = match self {
            Self::Chromium => {
                let mut command = at_normal_priority("chromedriver");
                command.arg(format!("--port={}", ports[0])).arg("--allowed-ips=127.0.0.1");
                command
            }
            Self::Firefox => {
                let mut command = Command::new("geckodriver");
                command.arg("--port").arg(ports[0].to_string()).arg("--websocket-port").arg(ports[1].to_string());
                // Lets the tests read the browser's console and change the page's size and colour scheme.
                command.arg("--allow-system-access");
                command.env("MOZ_HEADLESS_WIDTH", "1000").env("MOZ_HEADLESS_HEIGHT", "1000");
                if let Some(program) = firefox() {
                    command.arg("--binary").arg(program);
                }
                command
            }
        };
        command.env("HOME", home);
        for other_home in ["XDG_CONFIG_HOME", "XDG_CACHE_HOME", "XDG_DATA_HOME", "XDG_RUNTIME_DIR"] {
            command.env_remove(other_home);
        }
        command
    }

    /// Returns the capabilities of a new session, with this profile and with or without JavaScript. `shell` replaces
    /// the whole browser.
    pub(super) fn capabilities(self, profile: &Path, scripts: bool, shell: Option<&Path>) -> Value {
        let profile = profile.to_string_lossy();
        let mut capabilities = match self {
            Self::Chromium => {
                let mut arguments = FLAGS.map(str::to_owned).to_vec();
                arguments.push(format!("--user-data-dir={profile}"));
                if !scripts {
                    arguments.push("--blink-settings=scriptEnabled=false".to_owned());
                }
                let (name, options) = match shell {
                    Some(shell) => ("chrome-headless-shell", json!({"args": arguments, "binary": shell})),
                    None => ("chrome", json!({"args": arguments})),
                };
                json!({"browserName": name, "goog:loggingPrefs": {"browser": "ALL"}, "goog:chromeOptions": options})
            }
            Self::Firefox => json!({
                "browserName": "firefox",
                "moz:firefoxOptions": {
                    "args": ["-headless", "-profile", profile],
                    "prefs": preferences(scripts),
                },
            }),
        };
        // The accessibility checks of one page can take half a minute.
        capabilities["timeouts"] = json!({"script": 150_000});
        json!({"capabilities": {"alwaysMatch": capabilities}})
    }
}

/// Returns a command that can't raise its priority. As root, Chromium raises it, which causes timeouts in the shops of
/// other tests.
fn at_normal_priority(program: &str) -> Command {
    let limited = |program: &str| {
        let mut command = Command::new("setpriv");
        command.args(["--bounding-set=-sys_nice", "--inh-caps=-sys_nice", program]);
        command
    };
    if limited("true").output().is_ok_and(|output| output.status.success()) {
        limited(program)
    } else {
        Command::new(program)
    }
}

/// Returns the settings of Firefox. They stop its background requests to other hosts. Geckodriver itself disables updates
/// and reports.
fn preferences(scripts: bool) -> Value {
    json!({
        "javascript.enabled": scripts,
        "intl.accept_languages": "en",
        "ui.systemUsesDarkTheme": 0,
        // Grants the shop persistent storage without a prompt.
        "dom.storageManager.prompt.testing": true,
        "dom.storageManager.prompt.testing.allow": true,
        // Lets Tab stop at links on every desktop.
        "accessibility.tabfocus": 7,
        "app.normandy.enabled": false,
        "app.update.auto": false,
        "browser.safebrowsing.blockedURIs.enabled": false,
        "browser.safebrowsing.downloads.enabled": false,
        "browser.safebrowsing.malware.enabled": false,
        "browser.safebrowsing.phishing.enabled": false,
        "browser.search.update": false,
        "datareporting.policy.dataSubmissionEnabled": false,
        "dom.push.connection.enabled": false,
        "extensions.getAddons.cache.enabled": false,
        "messaging-system.rsexperimentloader.enabled": false,
        "network.captive-portal-service.enabled": false,
        "network.connectivity-service.enabled": false,
        "toolkit.telemetry.enabled": false,
        "toolkit.telemetry.unified": false,
        // All other requests use a proxy that does not exist. The shop runs on this machine, which needs no proxy.
        "network.proxy.type": 1,
        "network.proxy.http": PROXY_HOST,
        "network.proxy.http_port": PROXY_PORT,
        "network.proxy.ssl": PROXY_HOST,
        "network.proxy.ssl_port": PROXY_PORT,
        "network.proxy.allow_bypass": false,
        "network.proxy.failover_direct": false,
    })
}

/// Returns Chromium's headless shell, if it is installed.
pub(super) fn headless_shell() -> Option<PathBuf> {
    in_path(HEADLESS_SHELL)
}

fn firefox() -> Option<PathBuf> {
    ["firefox-esr", "firefox"].into_iter().find_map(in_path)
}

fn in_path(program: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path).map(|directory| directory.join(program)).find(|program| program.is_file())
}

//! `bookend proxy`: the configurations that it prints, and shops behind the real programs. These tests follow `docs/server/https.md`.

mod configs;
mod nginx;
#[cfg(target_os = "linux")]
mod one_address;

use reqwest::{Client, RequestBuilder};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tests::{Answer, wait_until};

/// Time limit for what takes a few seconds on an idle machine.
const TIMEOUT: Duration = Duration::from_mins(1);

/// Returns the path of a server's program. Only root has `/usr/sbin` on its path.
fn server_program(name: &str) -> PathBuf {
    let in_sbin = Path::new("/usr/sbin").join(name);
    if in_sbin.exists() { in_sbin } else { name.into() }
}

/// Returns the variables that keep Caddy's files in `folder`.
fn caddy_home(folder: &Path) -> [(&'static str, &Path); 3] {
    ["HOME", "XDG_CONFIG_HOME", "XDG_DATA_HOME"].map(|name| (name, folder))
}

/// Writes an `nginx.conf` that includes `config` as Debian's does, and keeps nginx in one process and in `folder`. Returns the
/// arguments that select it.
fn nginx_arguments(folder: &Path, config: &str) -> [String; 4] {
    let temporary =
        ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map(|name| format!("{name}_temp_path {name};"));
    let main = format!(
        "daemon off; master_process off; pid nginx.pid; error_log stderr; events {{}}\n\
         http {{ access_log off; {} include bookend.conf; }}\n",
        temporary.join(" ")
    );
    let path = folder.join("nginx.conf");
    fs::write(&path, main).expect("written");
    fs::write(folder.join("bookend.conf"), config).expect("written");
    ["-p".to_owned(), folder.display().to_string(), "-c".to_owned(), path.display().to_string()]
}

/// Returns a request that counts for the rate limit of new carts. It is quick, because its quantity is then refused with 422.
fn limited_request(visitor: &Client, url: &str) -> RequestBuilder {
    visitor.post(format!("{url}/api/v1/cart/items?item=1&quantity=none"))
}

/// Sends requests until the rate limit refuses one, each under another forged address.
async fn exhaust_rate_limit(visitor: &Client, url: &str) {
    let mut forged = 0_u16;
    wait_until(TIMEOUT, "a forged address does not lift the rate limit", async || {
        for _ in 0..100 {
            forged = forged.wrapping_add(1);
            let request = limited_request(visitor, url).header("X-Forwarded-For", format!("2001:db8:{forged:x}::1"));
            if Answer::to(request).await.status == 429 {
                return Ok(());
            }
        }
        Err(format!("{forged} requests have passed"))
    })
    .await;
}

/// Fails unless a visitor may send more requests at once than an exhausted rate limit allows.
async fn assert_own_rate_limit(visitor: &Client, url: &str) {
    for _ in 0..30 {
        Answer::to(limited_request(visitor, url)).await.has_status(422);
    }
}

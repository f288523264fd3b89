//! Commands of `bookend` that must succeed, among them backup and restore.

use crate::service::until_status;
use crate::{Answer, Cluster};
use reqwest::Method;
use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::process::Output;
use uuid::Uuid;

/// A line of `env.cfg` that encrypts backups, for tests that restore none.
pub const RECIPIENT: &str = "backup_recipient=age15sq7nxvj7ssv6pzt0w0vjqth5qu8nsdswwl0gtnplnh7g4u8jsgstgzpm6";

/// Returns the stdout and stderr of a command.
pub fn output_text(output: &Output) -> String {
    format!("{}{}", String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr))
}

/// Runs a command of a tier that must succeed, and returns its output.
pub async fn done(shop: &Cluster, tier: &str, arguments: &[&str]) -> String {
    let output = shop.command(tier, arguments).await;
    assert!(output.status.success(), "{tier} {arguments:?}: {}", output_text(&output));
    output_text(&output)
}

/// Runs a command of the launcher that must succeed, and returns its output.
pub async fn succeeds(shop: &Cluster, arguments: &[&str]) -> String {
    let output = shop.bookend(arguments).await;
    assert!(output.status.success(), "{arguments:?}: {}", output_text(&output));
    output_text(&output)
}

/// Returns a path beside the data directory.
pub fn beside(shop: &Cluster, name: &str) -> String {
    shop.paths().root().with_file_name(name).display().to_string()
}

/// Makes a backup, and returns its file.
pub async fn back_up(shop: &Cluster) -> String {
    let output = succeeds(shop, &["backup", &beside(shop, "copies")]).await;
    output.split(' ').find(|word| word.contains(".bookend")).expect("the file is named").to_owned()
}

/// Deletes the data directory of a closed shop, with its secrets.
pub fn lose_data(shop: &Cluster) {
    fs::remove_dir_all(shop.paths().root()).expect("removed");
}

/// Restores a backup in place of all data of a closed shop.
pub async fn restore(shop: &Cluster, arguments: &[&str]) -> String {
    lose_data(shop);
    succeeds(shop, &[&["restore"], arguments].concat()).await
}

/// Ends the check after a loss without counting, so that everything is on sale.
pub async fn finish_checking(shop: &Cluster) {
    succeeds(shop, &["checked"]).await;
}

/// Saves a count of a book, which also confirms it after a loss, and returns the book.
pub async fn count_book(shop: &Cluster, item: u32, counted: u64) -> Value {
    let (path, key) = (format!("/api/v1/desk/books/{item}/counts"), Uuid::new_v4().to_string());
    let request = || shop.operator().request(Method::POST, "frontend", &path).header("Idempotency-Key", &key);
    until_status(200, async || Answer::to(request().json(&json!({"counted": counted}))).await).await.json()
}

/// Copies a replica's files, as an operator does who uses no command for it.
pub fn copy_files(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a directory can be made");
    for entry in fs::read_dir(from).expect("the directory can be read") {
        let entry = entry.expect("an entry");
        // The directory is the search index, which the catalog rebuilds from its data.
        if entry.path().is_dir() {
            continue;
        }
        fs::copy(entry.path(), to.join(entry.file_name())).expect("a file can be copied");
    }
}

//! Tests of a fresh installation: only the program, in an empty folder. `tests/tests/shop/operator.rs` tests the commands on an
//! existing shop.

use std::fs;
use std::path::Path;
use std::process::{Command, Output};
use tempfile::TempDir;

/// `bookend`, started in this folder without any settings.
fn bookend(folder: &Path) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_bookend"));
    command.current_dir(folder);
    for setting in ["ENV_CFG", "DATA_DIR", "SEED", "SUPERVISE"] {
        command.env_remove(setting);
    }
    command
}

/// Runs a command, asserts that it succeeds, and returns its output.
fn output_of(command: &mut Command) -> String {
    let Output { status, stdout, stderr } = command.output().expect("the program can be run");
    let text = format!("{}{}", String::from_utf8_lossy(&stdout), String::from_utf8_lossy(&stderr));
    assert!(status.success(), "{status}: {text}");
    text
}

/// Closes the shop at the end of a test, whatever happens.
struct Folder(TempDir);

impl Drop for Folder {
    fn drop(&mut self) {
        drop(bookend(self.0.path()).arg("down").output());
    }
}

#[tokio::test]
async fn a_new_shop_opens_in_an_empty_folder_and_sells() {
    let folder = Folder(tempfile::tempdir().expect("a folder"));
    let up = output_of(bookend(folder.0.path()).arg("up"));
    let url = up.lines().find_map(|line| line.strip_prefix("The shop:")).expect(&up).trim();
    assert!(up.contains("This is a new shop") && up.contains("On a phone:") && up.contains("/desk"), "{up}");
    let link = up.lines().map(str::trim).find(|line| line.starts_with(&format!("{url}desk/welcome?code="))).expect(&up);
    let welcome = web_client::plain().build().expect("a client").get(link).send().await.expect("an answer");
    assert_eq!(welcome.status(), 200);
    let bought =
        web_client::plain().build().expect("a client").get(format!("{url}buy?id=1")).send().await.expect("an answer");
    assert_eq!(bought.status(), 200);
    assert_eq!(output_of(bookend(folder.0.path()).arg("status")).matches(" ready").count(), 8);
    output_of(bookend(folder.0.path()).args(["down"]));

    // If data exists but env.cfg is missing, `up` must not guess the configuration.
    fs::remove_file(folder.0.path().join("env.cfg")).expect("it was written");
    let up = bookend(folder.0.path()).arg("up").output().expect("the program can be run");
    assert_eq!(up.status.code(), Some(2));
    assert!(!folder.0.path().join("env.cfg").exists());
}

#[test]
fn the_programs_of_the_tiers_go_on_under_their_old_names() {
    let folder = tempfile::tempdir().expect("a folder");
    fs::write(folder.path().join("env.cfg"), include_str!("../../env.cfg")).expect("written");
    for (name, arguments) in
        [("catalog", ["roster"].as_slice()), ("order", &["serve", "--help"]), ("cart", &["map", "--help"])]
    {
        let link = folder.path().join(name);
        std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_bookend"), &link).expect("a link");
        let old = output_of(Command::new(link).args(arguments).current_dir(folder.path()));
        assert!(old.contains("catalogA catalog 127.0.0.1 8011") || old.contains(&format!("Usage: {name} ")), "{old}");
        output_of(bookend(folder.path()).arg(name).args(arguments));
    }
    assert!(
        output_of(bookend(folder.path()).args(["serve", "catalog", "--help"])).contains("Usage: bookend catalog serve")
    );
}

#[test]
fn a_sandbox_lives_as_long_as_its_command() {
    let folder = tempfile::tempdir().expect("a folder");
    let note = folder.path().join("note");
    let script = format!("printf %s \"$DATA_DIR\" > '{}'; test -n \"$SHOP_ORIGIN\" && exit 7", note.display());
    let ended = bookend(folder.path()).args(["sandbox", "--", "sh", "-c", &script]).output().expect("it can be run");
    assert_eq!(ended.status.code(), Some(7), "{ended:?}");
    let data = fs::read_to_string(note).expect("the command was run");
    assert!(!data.is_empty() && !Path::new(&data).exists(), "{data}");
}

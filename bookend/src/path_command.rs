//! The command `bookend` on a machine that is started over SSH.
//!
//! `bookend.sh` beside the shop's `env.cfg` runs the program for that shop. `~/.local/bin/bookend` is the same for all shops of
//! the user, and chooses among those scripts.

use crate::environment::{SETTINGS, Variables};
use crate::out::say;
use crate::shell::{quoted, quoted_path, write_script};
use crate::shop::Shop;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use tokio::process::Command;

const COMMAND: &str = include_str!("path_command.sh");
/// The beginning of the command, which must not change. A file with another one is not ours.
const HEADER: &str = "#!/bin/sh\n# Written by Bookend:";
const PROFILE_LINE: &str = "export PATH=\"$PATH:$HOME/.local/bin\" # added by Bookend";
/// Maximum time for the user's login scripts.
const LOGIN_TIMEOUT: Duration = Duration::from_secs(5);

/// Writes both scripts, and puts the command on the path of the user's logins. Another program of that name is neither replaced
/// nor hidden.
pub(crate) async fn install(shop: &Shop) -> io::Result<()> {
    let script = shop.env_cfg.with_file_name("bookend.sh");
    let mut settings = shop.running_environment();
    settings.retain(|name, _| SETTINGS.contains(&name.as_str()));
    write_script(&script, &shop_script(shop.program.path(), &shop.location(), &settings))?;

    let home = std::env::home_dir().ok_or_else(|| io::Error::other("the user has no home directory"))?;
    let command = home.join(".local/bin/bookend");
    if fs::read_to_string(&command).is_ok_and(|text| text.starts_with(HEADER)) {
        return write_script(&command, COMMAND);
    }
    let other = if command.symlink_metadata().is_ok() { Some(command.clone()) } else { find_at_login().await };
    if let Some(other) = other {
        say(format_args!("{} is another program. For this shop, use {}.", other.display(), script.display()));
        return Ok(());
    }
    write_script(&command, COMMAND)?;
    // Many profiles add the directory once it exists.
    if find_at_login().await.is_none() {
        add_to_profile(&home)?;
    }
    Ok(())
}

/// The script of one shop. The caller's settings come before those that the replicas run with.
fn shop_script(program: &Path, location: &Variables, settings: &Variables) -> String {
    let mut lines =
        vec!["#!/bin/sh".to_owned(), "# Runs a command for this shop. `bookend up` writes this file.".to_owned()];
    let export = |(name, value): (&String, &String)| format!("export {name}={}", quoted(value));
    lines.extend(location.iter().map(export));
    lines.extend(settings.iter().map(|setting| format!("[ -n \"${{{}+set}}\" ] || {}", setting.0, export(setting))));
    lines.push(format!("exec {} \"$@\"\n", quoted_path(program)));
    lines.join("\n")
}

fn login_shell() -> PathBuf {
    std::env::var_os("SHELL").map_or_else(|| "/bin/sh".into(), PathBuf::from)
}

/// Returns the program that `bookend` is for the user after a login.
async fn find_at_login() -> Option<PathBuf> {
    let mut shell = Command::new(login_shell());
    shell.args(["-l", "-c", "echo; command -v bookend"]).stdin(Stdio::null()).kill_on_drop(true);
    let output = tokio::time::timeout(LOGIN_TIMEOUT, shell.output()).await.ok()?.ok()?;
    let lines = String::from_utf8_lossy(&output.stdout);
    let found = lines.lines().rfind(|line| line.ends_with("/bookend"));
    found.filter(|_| output.status.success()).map(PathBuf::from)
}

/// Appends a line to the file that the user's shell reads at a login.
fn add_to_profile(home: &Path) -> io::Result<()> {
    let name = match login_shell().file_name().and_then(|name| name.to_str()) {
        Some("bash") => [".bash_profile", ".bash_login"].into_iter().find(|name| home.join(name).exists()),
        Some("zsh") => Some(".zprofile"),
        Some("sh" | "ash" | "dash" | "ksh") => None,
        _ => return Err(io::Error::other("add ~/.local/bin to your shell's PATH")),
    };
    let profile = home.join(name.unwrap_or(".profile"));
    if !fs::read_to_string(&profile).is_ok_and(|text| text.contains(PROFILE_LINE)) {
        writeln!(File::options().create(true).append(true).open(&profile)?, "\n{PROFILE_LINE}")?;
        say(format_args!("{} now adds ~/.local/bin to PATH, so that you can run `bookend`.", profile.display()));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::{COMMAND, HEADER, shop_script};
    use crate::environment::Variables;
    use crate::ssh::SHOPS;
    use std::path::{Path, PathBuf};
    use std::process::Command;

    /// Lets another process write a script. A child of another test could inherit this one's open file, which then can't be run.
    fn write_script(path: &Path, text: &str) {
        std::fs::create_dir_all(path.parent().expect("a folder")).expect("created");
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", r#"printf %s "$1" > "$0" && chmod 700 "$0""#]).arg(path).arg(text);
        assert!(shell.status().expect("sh").success());
    }

    /// Creates a shop whose program prints its environment and its argument.
    fn create_shop(home: &Path, name: &str) -> PathBuf {
        let shop = home.join(SHOPS).join(name);
        let program = shop.join("bookend");
        write_script(&program, "#!/bin/sh\necho \"$ENV_CFG,$SHOP_URL,$1\"");
        let location = Variables::from([("ENV_CFG".into(), name.into())]);
        let settings = Variables::from([("SHOP_URL".into(), "it's $URL".into())]);
        write_script(&shop.join("bookend.sh"), &shop_script(&program, &location, &settings));
        std::fs::write(shop.join("env.cfg"), "").expect("written");
        shop
    }

    #[test]
    fn the_command_finds_the_shop_that_is_meant() {
        assert!(COMMAND.starts_with(HEADER));
        let folder = tempfile::tempdir().expect("a directory");
        let home = folder.path();
        let run = |folder: &Path, variables: &[(&str, &str)]| {
            let mut command = Command::new("/bin/sh");
            command.args(["-c", COMMAND, "bookend", "a b"]).current_dir(folder);
            let output = command.env_clear().env("HOME", home).envs(variables.iter().copied()).output().expect("sh");
            output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
        };
        assert_eq!(run(home, &[]), None);
        let one = create_shop(home, "one");
        assert_eq!(run(home, &[]).as_deref(), Some("one,it's $URL,a b"));
        assert_eq!(run(home, &[("SHOP_URL", "own")]).as_deref(), Some("one,own,a b"));
        assert_eq!(run(home, &[("ENV_CFG", "named")]).as_deref(), Some("named,,a b"));
        let two = create_shop(home, "two");
        assert_eq!(run(home, &[]), None);
        assert_eq!(run(&one, &[]).as_deref(), Some("one,it's $URL,a b"));
        assert_eq!(run(&two, &[]).as_deref(), Some("two,it's $URL,a b"));
        std::fs::write(home.join("env.cfg"), "").expect("written");
        assert_eq!(run(home, &[]).as_deref(), Some(",,a b"));
    }
}

//! A unit of the user's own systemd. That starts at boot, and not only at a login, if the user *lingers*.

use super::{Entry, run};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

/// Lets the user linger, and enables the unit for the next boot. Returns its name.
pub(super) fn install(entry: &Entry) -> Result<String, String> {
    let user = rustix::process::geteuid().as_raw().to_string();
    if let Err(refusal) = run(Command::new("loginctl").args(["--no-ask-password", "enable-linger", &user]), &[]) {
        // Root may have done it for a user who is not allowed to.
        let state = run(Command::new("loginctl").args(["show-user", "--property=Linger", &user]), &[]);
        if !state.is_ok_and(|state| state.trim_ascii() == b"Linger=yes") {
            return Err(refusal);
        }
    }
    let directory = directory().ok_or("the user has no home directory")?;
    let name = unit_name(entry);
    fs::create_dir_all(&directory)
        .and_then(|()| fs::write(directory.join(&name), unit(entry)))
        .map_err(|error| format!("{} can't be written: {error}", directory.display()))?;
    systemctl("enable", &name)?;
    Ok(name)
}

/// Removes the unit, if there is one. Its processes keep running, and the user keeps lingering: other units may need that.
pub(super) fn remove(entry: &Entry) {
    let name = unit_name(entry);
    if let Some(file) = directory().map(|directory| directory.join(&name)).filter(|file| file.exists()) {
        // What remains after a failure starts nothing: a link without a unit, or a unit without its script.
        drop(systemctl("disable", &name));
        drop(fs::remove_file(file));
    }
}

fn systemctl(verb: &str, unit: &str) -> Result<(), String> {
    let mut command = Command::new("systemctl");
    if std::env::var_os("XDG_RUNTIME_DIR").is_none() {
        // It finds the user's systemd there. Logins without PAM don't set it.
        command.env("XDG_RUNTIME_DIR", format!("/run/user/{}", rustix::process::geteuid().as_raw()));
    }
    run(command.args(["--user", verb, unit]), &[]).map(drop)
}

fn directory() -> Option<PathBuf> {
    Some(std::env::home_dir()?.join(".config/systemd/user"))
}

fn unit_name(entry: &Entry) -> String {
    format!("{}.service", entry.name)
}

fn unit(entry: &Entry) -> String {
    let script = entry.script.to_string_lossy().replace('"', "\\\"").replace('%', "%%").replace('$', "$$");
    format!(
        "# `bookend up` writes this file, and `bookend down` removes it.\n\
         [Unit]\n\
         Description=Bookend, a bookshop\n\
         \n\
         [Service]\n\
         ExecStart=/bin/sh \"{script}\"\n\
         # The script ends when the replicas run. Each has a supervisor that restarts it.\n\
         RemainAfterExit=yes\n\
         OOMPolicy=continue\n\
         LimitNOFILE=65536\n\
         \n\
         [Install]\n\
         WantedBy=default.target\n"
    )
}

#[cfg(test)]
mod tests {
    use super::{Entry, unit};

    #[test]
    fn a_path_is_quoted_for_systemd() {
        let unit = unit(&Entry { name: "bookend-1".into(), script: r#"/100% "$books"/autostart.sh"#.into() });
        let command = unit.lines().find(|line| line.starts_with("ExecStart="));
        assert_eq!(command, Some(r#"ExecStart=/bin/sh "/100%% \"$$books\"/autostart.sh""#));
    }
}

//! A line with `@reboot` in the user's crontab. All other lines stay as they are.

use super::{Entry, run};
use crate::out::warn;
use crate::shell::quoted_path;
use std::process::Command;

/// Adds the line, or updates it.
pub(super) fn install(entry: &Entry) -> Result<(), String> {
    let old = read()?;
    let new = with_entry(&old, entry);
    if new == old { Ok(()) } else { write(&new) }
}

/// Removes the line, if there is one.
pub(super) fn remove(entry: &Entry) {
    let Ok(old) = read() else { return };
    let new = without_entry(&old, entry);
    if new != old
        && let Err(error) = write(&new)
    {
        warn(format_args!("Use `crontab -e` to remove the line containing {}: {error}", entry.name));
    }
}

/// Reads the crontab. Only a missing one counts as empty: one that can't be read must not be replaced.
fn read() -> Result<Vec<u8>, String> {
    match run(Command::new("crontab").arg("-l"), &[]) {
        // The second message is that of BusyBox.
        Err(error)
            if error.contains("no crontab for") || (error.contains("can't open") && error.contains("No such")) =>
        {
            Ok(Vec::new())
        }
        crontab => crontab,
    }
}

fn write(crontab: &[u8]) -> Result<(), String> {
    run(Command::new("crontab").arg("-"), crontab).map(drop)
}

fn without_entry(crontab: &[u8], entry: &Entry) -> Vec<u8> {
    let comment = format!(" # {}", entry.name);
    let lines = crontab.split_inclusive(|byte| *byte == b'\n');
    lines.filter(|line| !line.trim_ascii_end().ends_with(comment.as_bytes())).flatten().copied().collect()
}

fn with_entry(crontab: &[u8], entry: &Entry) -> Vec<u8> {
    // For cron, a plain `%` is a line break.
    let script = quoted_path(&entry.script).replace('%', r"\%");
    let line = format!("@reboot /bin/sh {script} # {}\n", entry.name);
    if crontab.split_inclusive(|byte| *byte == b'\n').any(|other| other == line.as_bytes()) {
        return crontab.to_vec();
    }
    let mut crontab = without_entry(crontab, entry);
    if crontab.last().is_some_and(|byte| *byte != b'\n') {
        crontab.push(b'\n');
    }
    crontab.extend_from_slice(line.as_bytes());
    crontab
}

#[cfg(test)]
mod tests {
    use super::{Entry, with_entry, without_entry};

    fn entry(name: &str, script: &str) -> Entry {
        Entry { name: name.into(), script: script.into() }
    }

    #[test]
    fn other_lines_and_other_shops_stay() {
        let (one, other) = (entry("bookend-1", "/a/autostart.sh"), entry("bookend-2", "/b/autostart.sh"));
        let own = b"# caf\xe9\n\n0 3 * * * tidy";
        let both = with_entry(&with_entry(own, &one), &other);
        assert_eq!(with_entry(&both, &one), both);
        let left = without_entry(&both, &one);
        assert_eq!(left, [own.as_slice(), b"\n@reboot /bin/sh /b/autostart.sh # bookend-2\n"].concat());
    }

    #[test]
    fn a_path_is_quoted_for_the_shell_and_for_cron() {
        let line = with_entry(b"", &entry("bookend-1", "/100% books/autostart.sh"));
        assert_eq!(String::from_utf8_lossy(&line), "@reboot /bin/sh '/100\\% books/autostart.sh' # bookend-1\n");
    }
}

//! How `packaging/debian/as-root` passes root's files on, with stand-ins for the user `bookend` and the program.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Output};
use tempfile::TempDir;

/// A user who can't see the current folder. Prints the arguments, with the content in place of each file, and lists the files on
/// standard error.
const SETPRIV: &str = r#"cd /
while [ "$1" != test ] && [ "$1" != /usr/bin/bookend ]; do shift; done
[ "$1" != test ] || exec "$@"
shift
for word; do
    if [ "$word" = - ] || [ -f "$word" ]; then cat "$word" && echo "$word" >&2; else printf '%s ' "$word"; fi
done
exit 3"#;

fn roots_home() -> TempDir {
    let home = tempfile::tempdir().expect("a directory");
    for (program, script) in [("setpriv", SETPRIV), ("chgrp", "")] {
        let path = home.path().join(program);
        fs::write(&path, format!("#!/bin/sh\n{script}\n")).expect("written");
        fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).expect("executable");
    }
    home
}

/// Runs `restore` with arguments that are separated by commas.
fn restore(home: &TempDir, arguments: &str) -> Output {
    Command::new("sh")
        .args([concat!(env!("CARGO_MANIFEST_DIR"), "/../packaging/debian/as-root"), "restore"])
        .args(arguments.split(','))
        .env("PATH", format!("{}:/usr/bin:/bin", home.path().display()))
        .current_dir(home)
        .output()
        .expect("it runs")
}

#[test]
fn restore_names_later_backups_in_roots_home() {
    let home = roots_home();
    let names = [("aaaaaaaa", 1), ("aaaaaaaa", 2), ("aaaaaaaa", 3), ("bbbbbbbb", 4)]
        .map(|(shop, day)| format!("shop-{shop}-2027-01-0{day}-120000Z.bookend"));
    for name in &names {
        fs::write(home.path().join(name), "BACKUP").expect("written");
    }
    let errors = String::from_utf8(restore(&home, &names[1]).stderr).expect("text");
    let later: Vec<_> = errors.lines().filter_map(|line| Some(line.split_once("bookend restore ")?.1)).collect();
    assert_eq!(later, [&names[2]]);
}

#[test]
fn restore_reads_files_in_roots_home_and_leaves_no_copy() {
    let home = roots_home();
    for (name, content) in [("my key", "KEY "), ("a.bookend", "BACKUP "), ("recovery.txt", "backup_s3_bucket=a ")] {
        fs::write(home.path().join(name), content).expect("written");
    }
    for (arguments, expected) in [
        ("a.bookend,--identity,my key", "BACKUP --identity KEY"),
        ("--identity=my key,--check,a.bookend", "-i KEY --check BACKUP"),
        ("-imy key,recovery.txt", "-i KEY backup_s3_bucket=a"),
        ("-i,recovery.txt,missing", "-i backup_s3_bucket=a missing"),
    ] {
        let output = restore(&home, arguments);
        assert_eq!(String::from_utf8_lossy(&output.stdout), format!("restore {expected} "));
        assert_eq!(output.status.code(), Some(3));
        assert!(String::from_utf8_lossy(&output.stderr).lines().all(|copy| !Path::new(copy).exists()), "{output:?}");
    }
}

//! Shell quoting, and the files of scripts.

use std::path::Path;
use std::{fs, io};

/// Quotes a text as one word of a shell command.
pub(crate) fn quoted(text: &str) -> String {
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b"/._-+,:@%".contains(&byte);
    if !text.is_empty() && text.bytes().all(is_plain) {
        text.to_owned()
    } else {
        format!("'{}'", text.replace('\'', r"'\''"))
    }
}

/// Quotes a path as one word of a shell command.
pub(crate) fn quoted_path(path: &Path) -> String {
    quoted(&path.to_string_lossy())
}

/// Writes a script that only its owner can read and run. It replaces an older one in one step, which may be running.
pub(crate) fn write_script(path: &Path, text: &str) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    cluster::replace_file(path, text.as_bytes(), 0o700)
}

#[cfg(test)]
mod tests {
    use super::quoted;

    #[test]
    fn a_text_reaches_the_command_whole() {
        for text in ["/srv/shop", "/srv/my shop", "/srv/it's $HOME`x`", "/srv/löwe", "", "€"] {
            let script = format!("printf %s {}", quoted(text));
            let output = std::process::Command::new("sh").args(["-c", &script]).output().expect("sh can be run");
            assert_eq!(String::from_utf8_lossy(&output.stdout), text);
        }
    }
}

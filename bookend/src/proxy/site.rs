//! What a web server offers to customers. These types hold only text that means nothing in the syntax of a configuration.

use serve::ShopUrl;

use std::path::Path;

/// The characters that end a quoted string, or begin a variable in it, for Caddy or nginx.
const SPECIAL_IN_QUOTES: [char; 5] = ['"', '\\', '$', '{', '}'];

/// The shop as a web server offers it.
pub(super) struct Site {
    pub(super) url: ShopUrl,
    /// `None` for plain HTTP, and for a web server that gets a certificate by itself.
    pub(super) certificate: Option<CertificatePaths>,
    /// Whether the web server calls the frontends by HTTPS.
    pub(super) encrypts_to_frontends: bool,
}

/// The paths of a certificate and its key, each in quotes.
pub(super) struct CertificatePaths {
    pub(super) certificate: String,
    pub(super) key: String,
}

impl CertificatePaths {
    pub(super) fn new(certificate: &Path, key: &Path) -> Result<Self, String> {
        Ok(Self { certificate: quote(certificate)?, key: quote(key)? })
    }
}

fn quote(path: &Path) -> Result<String, String> {
    let is_special = |character: char| character.is_control() || SPECIAL_IN_QUOTES.contains(&character);
    match path.to_str() {
        Some(text) if !text.contains(is_special) => Ok(format!("\"{text}\"")),
        _ => Err(format!(
            "{} can't be used in a configuration file: choose a path without quotes, braces, \\, $ or control characters",
            path.to_string_lossy().escape_debug()
        )),
    }
}

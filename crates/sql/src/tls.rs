//! The TLS parameters of an address, with the meaning that libpq gives them. `tunnel.rs` applies them.
//!
//! Only the default differs: without `sslmode`, a remote server must have a valid certificate for its name.

use crate::BadAddress;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// The values of `sslmode`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mode {
    Disable,
    Allow,
    Prefer,
    Require,
    VerifyCa,
    VerifyFull,
}

/// One attempt to connect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Transport {
    Plain,
    Tls,
}

/// The authorities of which one must have signed the server's certificate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Roots {
    /// Every certificate is accepted.
    Unchecked,
    /// Only those in this file.
    File(PathBuf),
    /// Those of the operating system.
    System,
}

/// How connections are encrypted, and what is checked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TlsSettings {
    mode: Mode,
    /// Whether the certificate is checked although the address has no `sslmode`.
    pub(crate) is_checked_by_default: bool,
    pub(crate) roots: Roots,
    /// The files with the client's certificate and its key.
    pub(crate) identity: Option<(PathBuf, PathBuf)>,
}

impl TlsSettings {
    /// Reads the `parameters` of an address for one server. `default_file` returns a file of `~/.postgresql` if it exists.
    ///
    /// # Errors
    /// If they ask for a check that can't be made.
    pub(crate) fn new(
        parameters: &BTreeMap<String, String>,
        is_remote: bool,
        default_file: impl Fn(&str) -> Option<PathBuf>,
    ) -> Result<Self, BadAddress> {
        let refuse = |reason: &str| Err(BadAddress::Part(reason.to_owned()));
        let file =
            |parameter: &str, name: &str| parameters.get(parameter).map(PathBuf::from).or_else(|| default_file(name));
        let is_checked_by_default = is_remote && !parameters.contains_key("sslmode");
        let roots = match file("sslrootcert", "root.crt") {
            Some(path) if path == Path::new("system") => Roots::System,
            Some(path) => Roots::File(path),
            None if is_checked_by_default => Roots::System,
            None => Roots::Unchecked,
        };
        let mode = match parameters.get("sslmode").map(|mode| mode.to_lowercase()).as_deref() {
            None if is_checked_by_default || roots == Roots::System => Mode::VerifyFull,
            Some("disable") => {
                return Ok(Self {
                    mode: Mode::Disable,
                    is_checked_by_default,
                    roots: Roots::Unchecked,
                    identity: None,
                });
            }
            Some("allow") => Mode::Allow,
            None | Some("prefer") => Mode::Prefer,
            Some("require") => Mode::Require,
            Some("verify-ca") => Mode::VerifyCa,
            Some("verify-full") => Mode::VerifyFull,
            Some(_) => return refuse("sslmode must be disable, allow, prefer, require, verify-ca or verify-full"),
        };
        match (&roots, mode) {
            (Roots::Unchecked, Mode::VerifyCa | Mode::VerifyFull) => {
                return refuse(
                    "this sslmode needs sslrootcert: your certificate authority's certificate file, or `system` for \
                     public authorities",
                );
            }
            (Roots::System, Mode::Allow | Mode::Prefer | Mode::Require | Mode::VerifyCa) => {
                return refuse("sslrootcert=system needs sslmode=verify-full: anyone can get a public certificate");
            }
            (Roots::File(_), _) if default_file("root.crl").is_some() => {
                return refuse("~/.postgresql/root.crl exists, but certificate revocation lists are not supported");
            }
            _ => (),
        }
        let identity = match (file("sslcert", "postgresql.crt"), file("sslkey", "postgresql.key")) {
            (Some(certificate), Some(key)) => Some((certificate, key)),
            (Some(_), None) => return refuse("a client certificate needs its key: set sslkey to its file"),
            (None, _) => None,
        };
        Ok(Self { mode, is_checked_by_default, roots, identity })
    }

    /// The attempts to connect, in their order.
    pub(crate) fn transports(&self) -> &'static [Transport] {
        match self.mode {
            Mode::Disable => &[Transport::Plain],
            Mode::Allow => &[Transport::Plain, Transport::Tls],
            Mode::Prefer => &[Transport::Tls, Transport::Plain],
            Mode::Require | Mode::VerifyCa | Mode::VerifyFull => &[Transport::Tls],
        }
    }

    /// Whether the certificate must name the host.
    pub(crate) fn checks_host(&self) -> bool {
        self.mode == Mode::VerifyFull
    }
}

#[cfg(test)]
mod tests {
    use super::{Roots, TlsSettings};

    fn read(query: &str, default_files: &[&str]) -> Result<TlsSettings, String> {
        let parameters = url::form_urlencoded::parse(query.as_bytes()).into_owned().collect();
        TlsSettings::new(&parameters, true, |name| default_files.contains(&name).then(|| name.into()))
            .map_err(|error| error.to_string())
    }

    #[test]
    fn the_default_root_file_is_used_if_it_exists() {
        let roots = |query, files| read(query, files).expect("valid").roots;
        assert_eq!(roots("sslmode=require", &[]), Roots::Unchecked);
        assert_eq!(roots("sslmode=require", &["root.crt"]), Roots::File("root.crt".into()));
        assert_eq!(roots("sslmode=require&sslrootcert=ca.pem", &["root.crt"]), Roots::File("ca.pem".into()));
    }

    #[test]
    fn public_authorities_count_only_on_request_and_with_the_host() {
        assert!(read("sslmode=verify-full", &[]).expect_err("no roots").contains("needs sslrootcert"));
        assert!(read("sslrootcert=system", &[]).expect("valid").checks_host());
        assert!(read("sslrootcert=system&sslmode=require", &[]).expect_err("weak").contains("verify-full"));
    }

    #[test]
    fn a_revocation_list_is_not_ignored() {
        assert!(read("sslmode=verify-ca", &["root.crt", "root.crl"]).expect_err("a list").contains("root.crl"));
    }
}

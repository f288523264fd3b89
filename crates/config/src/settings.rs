//! The keys of `env.cfg` that belong neither to a replica nor to the membership: how commands reach other machines, the
//! certificate of the frontends, and a database that replicas share. `unattended.rs` and `public.rs` have further ones.

use crate::mistakes::{Mistake, excerpt};
use crate::public::{self, ACME, PublicSettings};
use crate::unattended::{self, BACKUP_DIR, UnattendedSettings, WEBHOOK_SECRET, WEBHOOK_URL};
use std::collections::BTreeMap;
use std::fmt;
use std::path::{Path, PathBuf};
use std::str::FromStr;

const PEM_FILE: &str = "pem_file";
const SSH_USER: &str = "ssh_user";
const CERTIFICATE: &str = "frontend_cert";
const CERTIFICATE_KEY: &str = "frontend_key";
const STORE: &str = "store";

pub(crate) fn keys() -> impl Iterator<Item = &'static str> {
    [PEM_FILE, SSH_USER, CERTIFICATE, CERTIFICATE_KEY, STORE].into_iter().chain(unattended::KEYS).chain(public::KEYS)
}

/// How commands log in to the other machines of the shop.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Ssh {
    /// The private key; without it, `ssh` uses its own settings.
    pub pem_file: Option<PathBuf>,
    /// The user; without it, `ssh` uses its own settings.
    pub user: Option<String>,
}

/// The certificate that frontends show to customers, and its private key, both in PEM.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CertificateFiles {
    /// The certificate, followed by those of its authorities.
    pub certificate: PathBuf,
    /// The private key.
    pub key: PathBuf,
}

/// The address of a PostgreSQL cluster in which the replicas keep their data. It may contain a password.
#[derive(Clone, PartialEq, Eq)]
pub struct StoreAddress(String);

impl StoreAddress {
    /// Returns the address, such as `postgres://user@host:5432/shop`.
    pub fn expose(&self) -> &str {
        &self.0
    }

    /// Returns the address without its password and its options, which may contain one too.
    pub fn public(&self) -> String {
        let options = self.0.rsplit_once('?').filter(|(_, options)| options.contains('='));
        let address = options.map_or(self.0.as_str(), |(address, _)| address);
        let Some((before, after)) = address.rsplit_once('@') else { return address.to_owned() };
        let (scheme, user) = before.split_once("://").unwrap_or(("", before));
        let user = user.split(':').next().unwrap_or_default();
        format!("{scheme}://{user}@{after}")
    }
}

/// The text is not the address of a PostgreSQL.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("use an address such as postgres://user@host:5432/shop")]
pub struct NotAStore;

impl FromStr for StoreAddress {
    type Err = NotAStore;

    fn from_str(text: &str) -> Result<Self, NotAStore> {
        let is_store = ["postgres://", "postgresql://"].iter().any(|scheme| text.starts_with(scheme));
        if is_store { Ok(Self(text.to_owned())) } else { Err(NotAStore) }
    }
}

impl fmt::Debug for StoreAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("StoreAddress")
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Settings {
    pub(crate) ssh: Ssh,
    pub(crate) certificate: Option<CertificateFiles>,
    pub(crate) store: Option<StoreAddress>,
    pub(crate) unattended: UnattendedSettings,
    pub(crate) public: PublicSettings,
}

/// The values that were read so far, with their lines.
#[derive(Default)]
pub(crate) struct Draft {
    values: BTreeMap<&'static str, (usize, String)>,
    unattended: UnattendedSettings,
    public: PublicSettings,
}

impl Draft {
    /// Takes the value of a key. Returns `None` for a key that is not in [`keys`].
    pub(crate) fn take(&mut self, line: usize, key: &str, value: &str) -> Option<Result<(), Mistake>> {
        let key = keys().find(|candidate| *candidate == key)?;
        if let Some((first, _)) = self.values.get(key) {
            return Some(Err(Mistake::Twice { key: key.to_owned(), first: *first }));
        }
        self.values.insert(key, (line, value.to_owned()));
        if value.is_empty() {
            return Some(Err(Mistake::Empty { key: key.to_owned() }));
        }
        let is_user = |name: &str| {
            !name.starts_with('-') && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte))
        };
        Some(match key {
            SSH_USER if !is_user(value) => Err(Mistake::NotAUser { value: excerpt(value) }),
            STORE => value.parse::<StoreAddress>().map(drop).map_err(|NotAStore| Mistake::NotAStore),
            _ => self.unattended.set(key, value).and_then(|()| self.public.set(key, value)),
        })
    }

    /// Returns the mistake in the combination of the keys, with its line.
    pub(crate) fn check(
        &self,
        spans_machines: impl FnOnce() -> bool,
        ports: &[u16],
    ) -> Option<(Option<usize>, Mistake)> {
        if let Some(advice) = self.public.acme_obstacle(self.values.contains_key(CERTIFICATE), spans_machines, ports) {
            return Some((Some(self.values[ACME].0), Mistake::Invalid { key: ACME, value: "on".into(), advice }));
        }
        // A value that is given but wrong has its own mistake.
        if let Some(Err(missing)) = self.unattended.backups.bucket.as_ref().map(crate::BucketSettings::check_complete)
            && !self.values.contains_key(missing.0.key())
        {
            return Some((None, missing.into()));
        }
        if let (Some((line, _)), None) = (self.values.get(WEBHOOK_URL), self.values.get(WEBHOOK_SECRET)) {
            return Some((Some(*line), Mistake::NotAWebhookSecret));
        }
        let (given, missing) = match (self.values.get(CERTIFICATE), self.values.get(CERTIFICATE_KEY)) {
            (Some((line, _)), None) => ((*line, CERTIFICATE), CERTIFICATE_KEY),
            (None, Some((line, _))) => ((*line, CERTIFICATE_KEY), CERTIFICATE),
            _ => return None,
        };
        Some((Some(given.0), Mistake::Incomplete { given: given.1, missing }))
    }

    /// Returns the settings. Relative paths begin in the directory of `env_cfg`.
    pub(crate) fn into_settings(mut self, env_cfg: &Path) -> Settings {
        let directory = env_cfg.parent().unwrap_or(Path::new(""));
        let mut value = |key| self.values.remove(key).map(|(_, value)| value);
        let (user, store) = (value(SSH_USER), value(STORE).and_then(|address| address.parse().ok()));
        let mut path = |key| value(key).map(|path| in_directory(directory, &path));
        let ssh = Ssh { pem_file: path(PEM_FILE), user };
        let certificate = path(CERTIFICATE).zip(path(CERTIFICATE_KEY));
        let certificate = certificate.map(|(certificate, key)| CertificateFiles { certificate, key });
        self.unattended.backups.directory = path(BACKUP_DIR);
        Settings { ssh, certificate, store, unattended: self.unattended, public: self.public }
    }
}

/// The path that a shell in this directory would use.
fn in_directory(directory: &Path, path: &str) -> PathBuf {
    match (path.strip_prefix("~/"), std::env::home_dir()) {
        (Some(rest), Some(home)) => home.join(rest),
        _ => directory.join(path),
    }
}

#[cfg(test)]
mod tests {
    use super::StoreAddress;

    #[test]
    fn public_address_has_no_password() {
        for (address, public) in [
            ("postgres://ann:secret@db:5432/shop?sslmode=require", "postgres://ann@db:5432/shop"),
            ("postgres://db/shop?user=ann&password=secret", "postgres://db/shop"),
            ("postgres://db/shop?password=secret@home", "postgres://db/shop"),
        ] {
            assert_eq!(address.parse::<StoreAddress>().expect("an address").public(), public);
        }
    }
}

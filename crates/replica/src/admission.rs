//! Decides whether a replica may start with its data.
//!
//! Data is refused if the shop was moved away from it, if it is an unfinished copy or restore, or if it belongs to other secrets. Data
//! without a fingerprint adopts the secrets with which it is first opened.

use crate::facts::{CopyMark, Fact, has_table};
use crate::place::OpenData;
use crate::{DataPlace, Kind, make_new_files_private, restrict_files};
use config::{Paths, Restore, Secrets, Token};
use serve::command_line::{Fatal, ReplicaConfig};
use sql::{Data, first};
use std::cmp::Ordering;

/// The files from which the secret of customers' data is read.
const NAME_SECRETS: [&str; 2] = ["names.token", "cluster.token"];

/// What the data says about itself.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub(crate) struct Standing {
    pub(crate) moved: Option<CopyMark>,
    pub(crate) unfinished_copy: Option<CopyMark>,
    pub(crate) is_unfinished_restore: bool,
    pub(crate) fingerprint: Option<String>,
    /// See [`Fact::Generation`].
    pub(crate) generation: Option<u64>,
    /// Whether it has books, orders or objects.
    pub(crate) has_rows: bool,
    pub(crate) is_shared: bool,
    /// Whether its content shows that it was written with another secret.
    pub(crate) contradicts_secret: bool,
}

/// Why data must not be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Objection {
    Moved(CopyMark),
    UnfinishedCopy(CopyMark),
    UnfinishedRestore,
    OtherSecrets,
}

impl Standing {
    /// Reads the standing of data, whose tables may be missing or not migrated yet.
    pub(crate) fn read(kind: Kind, data: &dyn Data, secret: Option<&Token>) -> sql::Result<Self> {
        let fingerprint = Fact::Secret.read(data)?;
        let has_rows = has_table(data, kind.own_table)? && first(data, kind.any_row, (), |_| Ok(()))?.is_some();
        let contradicts_secret = match (&fingerprint, kind.contradicts_secret, secret) {
            (None, Some(contradicts), Some(secret)) => contradicts(data, secret)?,
            _ => false,
        };
        Ok(Self {
            moved: Fact::Moved.read(data)?,
            unfinished_copy: Fact::UnfinishedCopy.read(data)?,
            is_unfinished_restore: Fact::UnfinishedRestore.read(data)?.unwrap_or(false),
            fingerprint,
            generation: Fact::Generation.read(data)?,
            has_rows,
            is_shared: data.is_shared(),
            contradicts_secret,
        })
    }

    /// Checks that a file belongs to the restore that the data directory names.
    pub(crate) fn check_generation(&self, place: &DataPlace) -> Result<(), Fatal> {
        if self.is_shared || !self.has_rows {
            return Ok(());
        }
        let file = place.paths.secrets().join(Restore::FILE);
        match self.generation.cmp(&generation(&place.paths)?) {
            Ordering::Equal => Ok(()),
            Ordering::Less => Err(Fatal::Usage(format!(
                "the data in {place} is from before the restore recorded in {}, so the same copies could be sold \
                 twice. Move the data away, or see \"An old machine returns\" in docs/server/restore.md. If you only \
                 restored to recover lost secrets, delete that file",
                file.display()
            ))),
            Ordering::Greater => Err(Fatal::Usage(format!(
                "the data in {place} is from a restore that is not recorded in {}: copy that file from another of the \
                 shop's machines, or from a backup",
                file.display()
            ))),
        }
    }

    /// The reason to refuse the data on a machine whose secret has this fingerprint, or which has no secrets.
    pub(crate) fn objection(&self, own: Option<&str>) -> Option<Objection> {
        let moved = self.moved.clone().map(Objection::Moved);
        let unfinished = self.unfinished_copy.clone().map(Objection::UnfinishedCopy);
        let unfinished = unfinished.or(self.is_unfinished_restore.then_some(Objection::UnfinishedRestore));
        let has_other_secrets = match (&self.fingerprint, own) {
            // An empty file may be from a start with the wrong secrets, and must not prevent the start with the right ones.
            (Some(recorded), own) => Some(recorded.as_str()) != own && (self.has_rows || self.is_shared),
            (None, Some(_)) => self.contradicts_secret,
            (None, None) => self.has_rows,
        };
        moved.or(unfinished).or(has_other_secrets.then_some(Objection::OtherSecrets))
    }
}

impl Objection {
    /// The error, with what the operator has to do.
    pub(crate) fn at(&self, place: &DataPlace) -> Fatal {
        let location = |mark: &CopyMark| mark.store.clone().unwrap_or_else(|| "files".into());
        Fatal::Usage(match self {
            Self::Moved(target) => format!(
                "the data in {place} is outdated, so copies could be sold twice: `bookend store copy` moved the shop \
                 to {}. To open it there, {}. If that copy did not finish, run it again. If the new store is lost, \
                 see `bookend store reopen --help`",
                location(target),
                advice_to_open(target.store.as_deref())
            ),
            Self::UnfinishedCopy(source) => format!(
                "the data in {place} is an unfinished copy: run `bookend store copy --from {}` again, with the same --to. To \
                 open the shop where it was, {}",
                location(source),
                advice_to_open(source.store.as_deref())
            ),
            Self::UnfinishedRestore => {
                format!("the data in {place} is only part of a backup: run `bookend restore` again")
            }
            Self::OtherSecrets => format!(
                "the data in {place} needs secrets that are not in {}. Without them, customers can't sign in and \
                 addresses can't be read. Move any .token files out of that directory. Copy cluster.id, cluster.token and \
                 all other .token files there from a backup or another of the shop's machines. If they are lost \
                 for good, see `bookend secrets accept --help`",
                place.paths.secrets().display()
            ),
        })
    }
}

/// The change of env.cfg that opens the shop in the PostgreSQL at this address, or in files.
pub(crate) fn advice_to_open(store: Option<&str>) -> String {
    match store {
        Some(address) => format!("set store={address} in env.cfg, with its password and options if it has any"),
        None => "remove the line store=… from env.cfg".into(),
    }
}

/// The fingerprint of a secret. The derivation is one-way, and no key is derived in the same way.
pub(crate) fn fingerprint(secret: &Token) -> String {
    let bytes = blake3::derive_key("bookend fingerprint of the names secret v1", secret.expose().as_bytes());
    blake3::Hash::from_bytes(bytes).to_hex().to_string()
}

/// Reads the secret on which the data of customers depends. Creates no secrets if it is missing: they would be wrong ones.
pub(crate) fn existing_secret(paths: &Paths) -> Result<Option<Token>, Fatal> {
    if !NAME_SECRETS.iter().any(|name| paths.secrets().join(name).exists()) {
        return Ok(None);
    }
    let secrets = Secrets::open(paths.root()).map_err(|error| Fatal::Usage(error.to_string()))?;
    Ok(Some(secrets.names))
}

fn generation(paths: &Paths) -> Result<Option<u64>, Fatal> {
    let restore = Secrets::last_restore(paths.root()).map_err(|error| Fatal::Usage(error.to_string()))?;
    Ok(restore.map(|restore| restore.at_ms))
}

impl Kind {
    /// Prepares the start of a replica: makes the data directory private, checks the data, and records the secret in it.
    ///
    /// # Errors
    /// [`Fatal::Usage`] if the replica must not start with this data, or the error of opening it.
    pub fn admit(self, config: &ReplicaConfig) -> Result<(), Fatal> {
        make_new_files_private();
        restrict_files(&config.paths);
        let place = self.place(config);
        let own = fingerprint(&config.secrets.names);
        let data = place.open()?;
        data.with(sql::reject_asynchronous_standby)?;
        place.expire_migration_backups();
        let standing = data.with(|data| Standing::read(self, data, Some(&config.secrets.names)))?;
        if let Some(objection) = standing.objection(Some(&own)) {
            return Err(objection.at(&place));
        }
        standing.check_generation(&place)?;
        if standing.fingerprint.as_ref() == Some(&own) && standing.generation == generation(&config.paths)? {
            return Ok(());
        }
        place.record_owner(&data, &own)
    }
}

impl DataPlace {
    /// Checks the data as [`Kind::admit`] does, but changes nothing.
    ///
    /// # Errors
    /// [`Fatal::Usage`] if no replica may start with it, [`Fatal::Failed`] if it can't be read.
    pub fn check(&self) -> Result<(), Fatal> {
        let secret = existing_secret(&self.paths)?;
        let standing = self.read(|data| Standing::read(self.kind, data, secret.as_ref()))?;
        let objection = standing.objection(secret.as_ref().map(fingerprint).as_deref());
        objection.map_or_else(|| standing.check_generation(self), |objection| Err(objection.at(self)))
    }

    /// Whether the data is known to have no books, orders or objects.
    pub fn is_empty(&self) -> bool {
        self.read(|data| Standing::read(self.kind, data, None)).is_ok_and(|standing| !standing.has_rows)
    }

    /// Records that the data belongs to the secret with this fingerprint, and to the last restore.
    pub(crate) fn record_owner(&self, data: &OpenData, fingerprint: &str) -> Result<(), Fatal> {
        let generation = generation(&self.paths)?;
        data.with(|data| {
            Fact::Secret.write(data, &fingerprint)?;
            generation.map_or_else(|| Fact::Generation.remove(data), |at_ms| Fact::Generation.write(data, &at_ms))
        })
    }

    /// Records that the data belongs to these secrets, whichever it had before.
    ///
    /// # Errors
    /// If the data can't be changed, or is from before a restore that the secrets name.
    pub fn accept_secrets(&self, secrets: &Secrets) -> Result<(), Fatal> {
        let data = self.open()?;
        // Secrets with a restore are no new ones: they are those of a shop that has gone on without this data.
        if secrets.restore().is_some() {
            data.with(|data| Standing::read(self.kind, data, None))?.check_generation(self)?;
        }
        self.record_owner(&data, &fingerprint(&secrets.names))
    }

    /// Removes the mark that the shop was moved away from this data. Returns whether it had one.
    pub fn reopen(&self) -> Result<bool, Fatal> {
        if self.read(|data| Fact::Moved.read::<CopyMark>(data))?.is_none() {
            return Ok(false);
        }
        self.open()?.with(|data| Fact::Moved.remove(data)).map(|()| true)
    }
}

#[cfg(test)]
mod tests {
    use super::{Objection, Standing};

    fn is_refused(standing: &Standing, own: Option<&str>) -> bool {
        standing.objection(own) == Some(Objection::OtherSecrets)
    }

    #[test]
    fn data_is_opened_only_with_its_secret() {
        let standing = Standing { fingerprint: Some("a".into()), has_rows: true, ..Standing::default() };
        assert_eq!([Some("a"), Some("b"), None].map(|own| is_refused(&standing, own)), [false, true, true]);
    }

    #[test]
    fn an_empty_file_adopts_another_secret_but_shared_tables_do_not() {
        let file = Standing { fingerprint: Some("a".into()), ..Standing::default() };
        let shared = Standing { is_shared: true, ..file.clone() };
        assert_eq!([file, shared].map(|standing| is_refused(&standing, Some("b"))), [false, true]);
    }

    #[test]
    fn data_without_a_fingerprint_adopts_a_secret_unless_it_is_missing_or_wrong() {
        let standing = Standing { has_rows: true, ..Standing::default() };
        assert!(!is_refused(&standing, Some("a")));
        assert!(is_refused(&standing, None));
        assert!(is_refused(&Standing { contradicts_secret: true, ..standing }, Some("a")));
        assert!(!is_refused(&Standing::default(), None), "a new shop");
    }
}

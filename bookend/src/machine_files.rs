//! The files that every machine of a shop needs: `env.cfg`, the secrets, and a certificate beside `env.cfg`.

use crate::out::warn;
use crate::shop::{Shop, failed, failed_at};
use config::{CertificateFiles, Restore, Roster, SECRET_FILES, Secrets, write_secret};
use replica::DataPlace;
use serde::{Deserialize, Serialize};
use serve::command_line::Fatal;
use serve::{Certificate, fence};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::io::{ErrorKind, Read};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Component, Path};

const OUTDATED_SENDER: &str = "the shop was restored from a backup, but the machine sending these files has data from before the restore: \
    see \"An old machine returns\" in docs/server/restore.md";

/// The files, by name.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct MachineFiles {
    env_cfg: String,
    secrets: BTreeMap<String, String>,
    /// Files with a path that is relative to `env.cfg`.
    beside: BTreeMap<String, String>,
    /// Whether these files have an expired or otherwise unfit certificate, which must not replace a valid one.
    is_certificate_unfit: bool,
}

impl MachineFiles {
    /// Reads the files of this shop, and creates its secrets if they are missing.
    pub(crate) fn read(shop: &Shop, roster: &Roster) -> Result<Self, Fatal> {
        Self::with_env_cfg(shop, roster, fs::read_to_string(&shop.env_cfg).map_err(failed_at(&shop.env_cfg))?)
    }

    /// Like [`Self::read`], with this text in place of the file `env.cfg`.
    pub(crate) fn with_env_cfg(shop: &Shop, roster: &Roster, env_cfg: String) -> Result<Self, Fatal> {
        let data = &shop.paths.secrets();
        Secrets::open(data).map_err(|error| Fatal::Usage(error.to_string()))?;
        let secrets = SECRET_FILES.into_iter().filter_map(|name| {
            let text = fs::read_to_string(data.join(name)).ok()?;
            Some((name.to_owned(), text))
        });
        let folder = shop.env_cfg.parent().unwrap_or(Path::new("/"));
        let mut beside = BTreeMap::new();
        if let Some(CertificateFiles { certificate, key }) = roster.certificate() {
            for file in [certificate, key] {
                let name = file.strip_prefix(folder).ok().filter(|name| is_beside(name));
                let Some(name) = name else { continue };
                let text =
                    fs::read_to_string(file).map_err(|error| Fatal::Usage(format!("{}: {error}", file.display())))?;
                beside.insert(name.to_string_lossy().into_owned(), text);
            }
        }
        let error =
            roster.certificate().filter(|_| !beside.is_empty()).and_then(|files| Certificate::check(files).err());
        if let Some(error) = &error {
            warn(format_args!("{error}. Other machines that have a valid certificate will keep it."));
        }
        Ok(Self { env_cfg, secrets: secrets.collect(), beside, is_certificate_unfit: error.is_some() })
    }

    /// Reads the files as another machine sends them.
    pub(crate) fn from_reader(from: impl Read) -> Result<Self, Fatal> {
        serde_json::from_reader(from).map_err(failed)
    }

    /// Takes the files of a backup.
    pub(crate) fn from_backup(backup::ShopFiles { env_cfg, secrets, beside }: backup::ShopFiles) -> Self {
        Self { env_cfg, secrets, beside, ..Self::default() }
    }

    pub(crate) fn into_backup(self) -> backup::ShopFiles {
        backup::ShopFiles { env_cfg: self.env_cfg, secrets: self.secrets, beside: self.beside }
    }

    /// Lets the files of another machine in, unless one of the two has missed a restore of the shop.
    pub(crate) fn admit(&self, shop: &Shop) -> Result<(), Fatal> {
        self.reject_other_shop(shop)?;
        let own = Secrets::last_restore(shop.paths.root()).map_err(failed)?;
        let theirs = self.secrets.get(Restore::FILE).and_then(|text| Restore::last_in(text));
        let has_own_data = || {
            shop.roster()
                .is_ok_and(|roster| roster.store().is_none() && !shop.places(&roster).iter().all(DataPlace::is_empty))
        };
        match own.cmp(&theirs) {
            Ordering::Equal => Ok(()),
            Ordering::Less if has_own_data() => Err(fence::mark_outdated(&shop.paths)),
            Ordering::Less => {
                // There may be no such mark.
                drop(fs::remove_file(shop.paths.outdated()));
                Ok(())
            }
            Ordering::Greater => Err(Fatal::Usage(OUTDATED_SENDER.into())),
        }
    }

    pub(crate) fn reject_other_shop(&self, shop: &Shop) -> Result<(), Fatal> {
        let data = &shop.paths.secrets();
        let id = "cluster.id";
        let own = fs::read_to_string(data.join(id)).ok();
        if own.is_some_and(|own| self.secrets.get(id).is_none_or(|new| own.trim() != new.trim())) {
            let data = data.display();
            return Err(Fatal::Usage(format!(
                "{data} contains another shop: choose another directory with DATA_DIR. If starting without the \
                 shop's secrets created new ones there, move cluster.id and the .token files elsewhere"
            )));
        }
        Ok(())
    }

    /// Stores the files on this machine, readable only by their owner: `env.cfg` may contain passwords.
    /// An `env.cfg` with another text is kept as `env.cfg.old`.
    ///
    /// # Errors
    /// If this machine has data of another shop; then nothing is changed.
    pub(crate) fn store(&self, shop: &mut Shop) -> Result<(), Fatal> {
        let data = shop.paths.secrets();
        self.reject_other_shop(shop)?;
        if let Some(name) = self.beside.keys().find(|name| !is_beside(Path::new(name))) {
            return Err(Fatal::Failed(format!("{name} is not in the same folder as env.cfg")));
        }
        let folder = shop.env_cfg.parent().unwrap_or(Path::new("/")).to_owned();
        let write = |path: &Path, text: &str| {
            path.parent()
                .map_or(Ok(()), fs::create_dir_all)
                .and_then(|()| fs::write(path, text))
                .map_err(|error| Fatal::Failed(format!("{} can't be written: {error}", path.display())))
        };
        // New files are private, but one that is overwritten keeps its permissions.
        for file in [shop.env_cfg.clone(), shop.env_cfg.with_extension("cfg.old")] {
            if let Err(error) = fs::set_permissions(&file, Permissions::from_mode(0o600))
                && error.kind() != ErrorKind::NotFound
            {
                warn(format_args!("Other users may be able to read {}: {error}", file.display()));
            }
        }
        let old = fs::read_to_string(&shop.env_cfg).ok();
        if old.as_deref() != Some(self.env_cfg.as_str()) {
            if let Some(old) = old {
                write(&shop.env_cfg.with_extension("cfg.old"), &old)?;
            }
            write(&shop.env_cfg, &self.env_cfg)?;
        }
        shop.create_directories()?;
        // The id comes last, because it shows that the other secrets are there.
        for name in SECRET_FILES.into_iter().rev() {
            match self.secrets.get(name) {
                Some(text) => write_secret(&data, name, text).map_err(failed)?,
                // This shop has no such secret, so the file is left over from the interrupted creation of another.
                None if !shop.has_secrets() => drop(fs::remove_file(data.join(name))),
                None => (),
            }
        }
        if self.is_certificate_unfit && has_valid_certificate(shop) {
            return Ok(());
        }
        for (name, text) in &self.beside {
            let name = Path::new(name);
            let (file, directory) = (name.file_name().unwrap_or_default().to_string_lossy(), folder.join(name));
            let directory = directory.parent().unwrap_or(&folder);
            fs::create_dir_all(directory).map_err(failed_at(directory))?;
            write_secret(directory, &file, text).map_err(failed)?;
        }
        Ok(())
    }
}

/// Whether the files that `env.cfg` names on this machine have a valid certificate and its key.
fn has_valid_certificate(shop: &Shop) -> bool {
    shop.roster().is_ok_and(|roster| roster.certificate().is_some_and(|files| Certificate::check(files).is_ok()))
}

/// Whether a relative path stays in its directory.
fn is_beside(name: &Path) -> bool {
    name.components().all(|part| matches!(part, Component::Normal(_)))
}

#[cfg(test)]
mod tests {
    use super::{MachineFiles, Shop, fs};
    use rcgen::{CertificateParams, KeyPair, date_time_ymd};
    use serve::command_line::ShopArgs;

    #[test]
    fn expired_certificate_is_copied_only_to_machines_without_a_valid_one() {
        let folder = tempfile::tempdir().expect("a folder");
        let machine = |name: &str| {
            let home = folder.path().join(name);
            fs::create_dir_all(home.join("data")).expect("created");
            Shop::new(&ShopArgs { env: home.join("env.cfg"), data: home.join("data") }, None, false).expect("a shop")
        };
        let (first, mut second) = (machine("first"), machine("second"));
        let replicas = launch::env_cfg("A shop.", [("catalogA", 8011), ("orderA", 8012), ("frontend", 8010)]);
        fs::write(&first.env_cfg, replicas + "frontend_cert=shop.pem\nfrontend_key=shop.key\n").expect("written");
        let mut is_copied = |last_year| {
            let mut params = CertificateParams::new(["shop.example".to_owned()]).expect("a name");
            params.not_after = date_time_ymd(last_year, 1, 1);
            let key = KeyPair::generate().expect("a key");
            let texts = [params.self_signed(&key).expect("signed").pem(), key.serialize_pem()];
            let names = ["shop.pem", "shop.key"];
            for (name, text) in names.iter().zip(&texts) {
                fs::write(first.env_cfg.with_file_name(name), text).expect("written");
            }
            let files = MachineFiles::read(&first, &first.roster().expect("a roster")).expect("read");
            files.store(&mut second).expect("stored");
            let stored = names.map(|name| fs::read_to_string(second.env_cfg.with_file_name(name)).expect("a file"));
            [0, 1].map(|file| stored[file].trim() == texts[file].trim())
        };
        assert_eq!(is_copied(2001), [true, true], "the machine has none");
        assert_eq!(is_copied(2901), [true, true]);
        assert_eq!(is_copied(2001), [false, false]);
        assert_eq!(is_copied(2902), [true, true]);
    }
}

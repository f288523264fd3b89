//! The files that every machine of a shop needs: `env.cfg`, the secrets, and a certificate beside `env.cfg`.

use crate::shop::{Shop, failed};
use cluster::{CertificateFiles, Roster, SECRET_FILES, Secrets, write_secret};
use serde::{Deserialize, Serialize};
use serve::command_line::Fatal;
use std::collections::BTreeMap;
use std::fs;
use std::io::Read;
use std::path::{Component, Path};

/// The files, by name.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct MachineFiles {
    env_cfg: String,
    secrets: BTreeMap<String, String>,
    /// Files with a path that is relative to `env.cfg`.
    beside: BTreeMap<String, String>,
}

impl MachineFiles {
    /// Reads the files of this shop, and creates its secrets if they are missing.
    pub(crate) fn read(shop: &Shop, roster: &Roster) -> Result<Self, Fatal> {
        let data = shop.paths.root();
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
        let env_cfg = fs::read_to_string(&shop.env_cfg).map_err(failed)?;
        Ok(Self { env_cfg, secrets: secrets.collect(), beside })
    }

    /// Reads the files as another machine sends them.
    pub(crate) fn from_reader(from: impl Read) -> Result<Self, Fatal> {
        serde_json::from_reader(from).map_err(failed)
    }

    /// Stores the files on this machine. An `env.cfg` with another text is kept as `env.cfg.old`.
    ///
    /// # Errors
    /// If this machine has data of another shop; then nothing is changed.
    pub(crate) fn store(&self, shop: &mut Shop) -> Result<(), Fatal> {
        let data = shop.paths.root().to_owned();
        let id = "cluster.id";
        let own = fs::read_to_string(data.join(id)).ok();
        if own.is_some_and(|own| self.secrets.get(id).is_none_or(|new| own.trim() != new.trim())) {
            let data = data.display();
            return Err(Fatal::Usage(format!(
                "{data} has another shop: choose another directory with DATA_DIR. If a start without the shop's secrets \
                 has created new ones there, move cluster.id and the .token files away"
            )));
        }
        if let Some(name) = self.beside.keys().find(|name| !is_beside(Path::new(name))) {
            return Err(Fatal::Failed(format!("{name} is not beside env.cfg")));
        }
        let folder = shop.env_cfg.parent().unwrap_or(Path::new("/")).to_owned();
        let write = |path: &Path, text: &str| {
            path.parent()
                .map_or(Ok(()), fs::create_dir_all)
                .and_then(|()| fs::write(path, text))
                .map_err(|error| Fatal::Failed(format!("{} can't be written: {error}", path.display())))
        };
        let old = fs::read_to_string(&shop.env_cfg).ok();
        if old.as_deref() != Some(self.env_cfg.as_str()) {
            if let Some(old) = old {
                write(&shop.env_cfg.with_extension("cfg.old"), &old)?;
            }
            write(&shop.env_cfg, &self.env_cfg)?;
        }
        shop.create_directories()?;
        for (name, text) in self.secrets.iter().filter(|(name, _)| SECRET_FILES.contains(&name.as_str())) {
            write_secret(&data, name, text).map_err(failed)?;
        }
        for (name, text) in &self.beside {
            let name = Path::new(name);
            let (file, directory) = (name.file_name().unwrap_or_default().to_string_lossy(), folder.join(name));
            let directory = directory.parent().unwrap_or(&folder);
            fs::create_dir_all(directory).map_err(failed)?;
            write_secret(directory, &file, text).map_err(failed)?;
        }
        Ok(())
    }
}

/// Whether a relative path stays in its directory.
fn is_beside(name: &Path) -> bool {
    name.components().all(|part| matches!(part, Component::Normal(_)))
}

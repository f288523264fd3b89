//! The files and ports of a shop that exists for one command, test or measurement.

use crate::{Ports, env_cfg};
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;
use tempfile::TempDir;

/// A temporary folder with an `env.cfg` whose replicas have free ports on the loopback address.
///
/// It starts no process. Dropping it deletes the folder and releases the ports, so stop the replicas first.
#[derive(Debug)]
pub struct TemporaryShop {
    replicas: Vec<String>,
    ports: Ports,
    folder: TempDir,
}

impl TemporaryShop {
    /// Variables of the caller that are meant for another shop.
    pub const INHERITED_SETTINGS: [&'static str; 6] =
        ["FRONTEND_CACHE", "MOST_DATA_MIB", "SEED", "SHOP_URL", "STRIPE_API_URL", "SUPERVISE"];

    /// Creates the folder in the system's temporary directory. `settings` are further lines of `env.cfg`.
    pub fn new(replicas: &[&str], settings: &str) -> io::Result<Self> {
        Self::new_in(&std::env::temp_dir(), replicas, settings)
    }

    /// Like [`Self::new`], with the folder in `parent`.
    pub fn new_in(parent: &Path, replicas: &[&str], settings: &str) -> io::Result<Self> {
        let shop = Self {
            replicas: replicas.iter().map(ToString::to_string).collect(),
            ports: Ports::reserve(replicas.len())?,
            folder: TempDir::with_prefix_in("bookend-shop-", parent)?,
        };
        let addresses = replicas.iter().map(|name| (name, shop.port(name)));
        fs::write(shop.env_cfg(), env_cfg("A temporary shop.", addresses) + settings)?;
        Ok(shop)
    }

    /// Adds a replica to `env.cfg`. Running replicas do not read the change.
    ///
    /// # Panics
    /// When no reserved port is left. There are at least 16.
    pub fn add_replica(&mut self, name: &str) -> io::Result<()> {
        self.replicas.push(name.to_owned());
        let lines = env_cfg("Added later.", [(name, self.port(name))]);
        fs::write(self.env_cfg(), format!("{}\n{lines}", fs::read_to_string(self.env_cfg())?.trim_end()))
    }

    /// Returns the names of the replicas, in the order of `env.cfg`.
    pub fn replicas(&self) -> impl Iterator<Item = &str> {
        self.replicas.iter().map(String::as_str)
    }

    /// Returns the port of a replica.
    ///
    /// # Panics
    /// When the shop has no such replica.
    pub fn port(&self, replica: &str) -> u16 {
        let index = self.replicas().position(|name| name == replica);
        self.ports.port(index.unwrap_or_else(|| panic!("the shop has no replica {replica}")))
    }

    /// Returns the address of a replica, without a slash at the end.
    pub fn url(&self, replica: &str) -> String {
        format!("http://127.0.0.1:{}", self.port(replica))
    }

    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    pub fn env_cfg(&self) -> PathBuf {
        self.folder().join("env.cfg")
    }

    /// Returns the data directory, which does not exist at first.
    pub fn data(&self) -> PathBuf {
        self.folder().join("data")
    }

    /// Returns the environment variables by which `bookend` finds this shop.
    pub fn variables(&self) -> [(&'static str, PathBuf); 2] {
        [("ENV_CFG", self.env_cfg()), ("DATA_DIR", self.data())]
    }

    /// Directs a command of `bookend` at this shop, whatever the environment of this process says.
    pub fn direct(&self, mut command: Command) -> Command {
        for name in Self::INHERITED_SETTINGS {
            command.env_remove(name);
        }
        command.envs(self.variables());
        command
    }
}

#[cfg(test)]
mod tests {
    use super::TemporaryShop;
    use config::Roster;

    #[test]
    fn env_cfg_has_the_addresses_of_first_and_added_replicas() {
        let mut shop = TemporaryShop::new(&["frontend", "catalogA", "orderA"], "alarm_after=1s").expect("created");
        shop.add_replica("orderB").expect("added");
        let roster = Roster::load(shop.env_cfg()).expect("a valid env.cfg");
        assert_eq!(roster.members().len(), 4);
        for member in roster.members() {
            assert_eq!(member.url(), shop.url(member.name.as_str()));
        }
    }
}

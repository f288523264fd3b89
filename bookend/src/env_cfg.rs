//! Creates and writes `env.cfg`, and keeps a copy of it with the data.

use crate::out::{say, warn};
use crate::shell::quoted_path;
use crate::shop::{Shop, failed_at};
use serve::command_line::{Fatal, TEMPLATE_MARK};
use std::fs;
use std::io::Write;
use std::net::{Ipv4Addr, TcpListener};

/// The default `env.cfg`, with ports from [`FIRST_PORT`] upwards.
pub(crate) const DEFAULT: &str = include_str!("../../env.cfg");
/// The file in the data directory with the `env.cfg` of the last start. The Debian package's scripts name it too.
const COPY: &str = "env.cfg.copy";
const FIRST_PORT: u16 = 8010;
/// Number of ports in the default `env.cfg`.
const PORTS: u16 = 8;
/// Distance between the ports of two shops on one machine.
const STEP: u16 = 10;
const MAX_SHOPS: usize = 99;

impl Shop {
    /// Returns the `env.cfg` for a new shop, if neither that file nor any data exists.
    pub(crate) fn new_env_cfg(&self) -> Option<String> {
        let has_data = fs::read_dir(self.paths.root()).is_ok_and(|mut entries| entries.next().is_some());
        (!self.env_cfg.exists() && !has_data).then(|| with_free_ports(FIRST_PORT))
    }

    /// Copies a template into the data directory, and uses it there. So a container's settings are in its volume.
    pub(crate) fn adopt_template(&mut self) -> Result<(), Fatal> {
        let text = fs::read_to_string(&self.env_cfg).unwrap_or_default();
        let Some((_, settings)) = text.strip_prefix(TEMPLATE_MARK).and_then(|rest| rest.split_once('\n')) else {
            return Ok(());
        };
        fs::create_dir_all(self.paths.root()).map_err(failed_at(self.paths.root()))?;
        // The last start had a file of its own, which a template must not replace.
        let copy = fs::read_to_string(self.paths.root().join(COPY)).ok().filter(|copy| !copy.trim().is_empty());
        let settings = copy.as_deref().unwrap_or(settings);
        config::write_secret(self.paths.root(), "env.cfg", settings).map_err(crate::shop::failed)?;
        self.env_cfg = self.paths.env_cfg();
        if copy.is_some() {
            warn(format_args!("Note: {} now has the settings from the shop's last start.", self.env_cfg.display()));
        }
        Ok(())
    }

    /// Keeps the settings with the data, so that a shop whose `env.cfg` is lost can open with HTTPS, backups and alarms as before.
    pub(crate) fn keep_copy_of_env_cfg(&self) {
        let Ok(text) = fs::read_to_string(&self.env_cfg) else { return };
        let copy = fs::read_to_string(self.paths.root().join(COPY)).unwrap_or_default();
        if copy.trim_end() != text.trim_end()
            && self.env_cfg != self.paths.env_cfg()
            && let Err(error) = config::write_secret(self.paths.root(), COPY, &text)
        {
            warn(format_args!("Warning: the data directory has no current copy of env.cfg: {error}."));
        }
    }

    /// Refuses a start without `env.cfg`, if the data has its copy.
    pub(crate) fn reject_lost_env_cfg(&self) -> Result<(), Fatal> {
        let copy = self.paths.root().join(COPY);
        if self.env_cfg.exists() || !copy.exists() {
            return Ok(());
        }
        let (copy, env_cfg) = (quoted_path(&copy), quoted_path(&self.env_cfg));
        Err(Fatal::Usage(format!(
            "this shop's env.cfg is missing. To restore the one it last started with, run: cp {copy} {env_cfg}"
        )))
    }

    /// Writes `env.cfg` in place, because its folder may be another user's. It is cut last, so a full disk does not empty it.
    pub(crate) fn write_env_cfg(&self, text: &str) -> Result<(), Fatal> {
        let is_new = !self.env_cfg.exists();
        let write = || {
            self.env_cfg.parent().map_or(Ok(()), fs::create_dir_all)?;
            let mut file = fs::File::options().create(true).write(true).truncate(false).open(&self.env_cfg)?;
            file.write_all(text.as_bytes())?;
            file.set_len(text.len() as u64)?;
            file.sync_all()
        };
        write().map_err(|error| Fatal::Failed(format!("{} can't be written: {error}", self.env_cfg.display())))?;
        if is_new {
            say(format_args!(
                "This is a new shop. Its replicas and their addresses are in {}.",
                self.env_cfg.display()
            ));
        }
        Ok(())
    }
}

/// Returns the default `env.cfg` with the first free ports from this one on.
pub(crate) fn with_free_ports(lowest: u16) -> String {
    let is_free =
        |port: &u16| (*port..*port + PORTS).all(|port| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok());
    with_ports_from((lowest..).step_by(STEP.into()).take(MAX_SHOPS).find(is_free).unwrap_or(lowest))
}

/// Returns the default `env.cfg` with other ports.
fn with_ports_from(first: u16) -> String {
    let shifted = |line: &str| {
        let (key, port) = line.split_once("_port=")?;
        let port: u16 = port.parse().ok()?;
        Some(format!("{key}_port={}\n", port - FIRST_PORT + first))
    };
    DEFAULT.lines().map(|line| shifted(line).unwrap_or_else(|| format!("{line}\n"))).collect()
}

#[cfg(test)]
mod tests {
    use super::{DEFAULT, FIRST_PORT, PORTS, with_ports_from};
    use config::Roster;
    use std::path::Path;

    #[test]
    fn a_second_shop_differs_in_its_ports_only() {
        assert_eq!(with_ports_from(FIRST_PORT), DEFAULT);
        let roster = Roster::parse(&with_ports_from(8020), Path::new("env.cfg")).expect("a correct file");
        let mut ports: Vec<u16> = roster.members().iter().map(|member| member.port).collect();
        ports.sort_unstable();
        assert_eq!(ports, (8020..8020 + PORTS).collect::<Vec<_>>());
    }
}

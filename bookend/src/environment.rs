//! The environment variables of a shop: those that other machines get, and those that a later start needs.

use crate::shop::Shop;
use std::collections::BTreeMap;
use std::fs;

/// The settings of replicas that other machines get. `STRIPE_API_URL` is left out on purpose: a simulation is for one machine.
pub(crate) const SETTINGS: [&str; 7] =
    ["FRONTEND_CACHE", "MOST_DATA_MIB", "SHOP_COUNTRY", "SHOP_CURRENCY", "SHOP_URL", "SUPERVISE", "RUST_LOG"];
/// The settings that hold for one machine, beside those of PostgreSQL.
const MACHINE_SETTINGS: [&str; 6] =
    ["LIBRARY_API_URL", "SQUARE_API_URL", "SSL_CERT_DIR", "SSL_CERT_FILE", "STRIPE_API_URL", "XDG_DATA_DIRS"];

/// Environment variables, by name.
pub(crate) type Variables = BTreeMap<String, String>;

impl Shop {
    /// The variables by which a command finds this shop and its machine.
    pub(crate) fn location(&self) -> Variables {
        let mut location = Variables::from([
            ("ENV_CFG".into(), self.env_cfg.display().to_string()),
            ("DATA_DIR".into(), self.paths.root().display().to_string()),
        ]);
        // Only a translated address is named. A replica that starts before its machine has a named one listens at all addresses.
        let translated = self.address.as_ref().filter(|host| !host.is_here());
        location.extend(translated.map(|host| ("MACHINE_IP".to_owned(), host.to_string())));
        location
    }

    /// The variables that the replicas of this machine run with, or those of this command where the system does not tell.
    ///
    /// A later command, such as `reload`, may be typed without the settings of `up`.
    pub(crate) fn running_environment(&self) -> Variables {
        let pids = self.run_dir.replicas().into_iter().filter_map(|name| self.run_dir.replica(&name));
        pids.filter_map(environment_of).find(|variables| variables.contains_key("DATA_DIR")).unwrap_or_else(|| {
            let variables = std::env::vars_os();
            variables.filter_map(|(name, value)| name.into_string().ok().zip(value.into_string().ok())).collect()
        })
    }

    pub(crate) fn inherit_settings(&mut self) {
        let running = self.running_environment().into_iter();
        self.inherited.extend(running.filter(|(name, _)| is_setting(name) && std::env::var_os(name).is_none()));
    }
}

fn environment_of(pid: u32) -> Option<Variables> {
    let bytes = fs::read(format!("/proc/{pid}/environ")).ok()?;
    let variables =
        bytes.split(|byte| *byte == 0).filter_map(|variable| str::from_utf8(variable).ok()?.split_once('='));
    Some(variables.map(|(name, value)| (name.to_owned(), value.to_owned())).collect())
}

/// Whether replicas read this variable.
pub(crate) fn is_setting(name: &str) -> bool {
    let is_of_postgres = name.starts_with("PG") && name.bytes().all(|byte| byte.is_ascii_uppercase());
    is_of_postgres || SETTINGS.contains(&name) || MACHINE_SETTINGS.contains(&name)
}

//! Changes lines of an `env.cfg`, and leaves all others as they are. Pure.

use config::{ReplicaName, StoreAddress, Tier};
use std::collections::BTreeSet;

/// Gives all replicas an address of this machine, and ports that differ. The first frontend listens at all addresses.
pub(crate) fn on_one_machine(text: &str) -> String {
    let replica = |key: &str, suffix: &str| key.strip_suffix(suffix)?.parse::<ReplicaName>().ok();
    let port = |line: &str| {
        let (key, value) = setting(line)?;
        let digits = value.trim_start_matches(['"', '\'', ' ', '\t']).split(|c: char| !c.is_ascii_digit()).next()?;
        Some((replica(key, "_port")?, digits.parse::<u16>().ok()?))
    };
    let ports: Vec<(ReplicaName, u16)> = lines(text).filter_map(port).collect();
    let frontends = ports.iter().map(|(name, _)| name).filter(|name| name.tier() == Tier::Frontend);
    let first_frontend = frontends.min_by_key(|name| name.as_str()).cloned().unwrap_or_else(|| Tier::Frontend.first());
    let mut named: BTreeSet<u16> = ports.iter().map(|(_, port)| *port).collect();
    // Customers know the port of the first frontend.
    let mut taken: BTreeSet<u16> =
        ports.iter().filter(|(name, _)| *name == first_frontend).map(|(_, port)| *port).collect();
    edit(text, |line| {
        if let Some(name) = replica(setting(line)?.0, "_ip") {
            return Some(format!("{name}_ip={}", if name == first_frontend { "0.0.0.0" } else { "127.0.0.1" }));
        }
        let (name, port) = port(line).filter(|(name, port)| *name != first_frontend && !taken.insert(*port))?;
        let free = (port.max(1024)..=u16::MAX).find(|port| named.insert(*port))?;
        Some(format!("{name}_port={free}"))
    })
}

/// Names this PostgreSQL as the store, or none.
pub(crate) fn with_store(text: &str, store: Option<&StoreAddress>) -> String {
    let line = store.map(|address| format!("store={}\n", address.expose()));
    without_keys(text, &["store"]) + &line.unwrap_or_default()
}

/// Adds the address and the settings for backups and alarms that only the `original` has, if the file `can_change`. Also returns
/// notes that name them, and all other settings that are not as they were.
pub(crate) fn with_unattended_settings(text: &str, original: &str, can_change: bool) -> (String, Vec<String>) {
    let mut merged = text.to_owned();
    let mut additions = Vec::new();
    let mut differences = Vec::new();
    for (line, (key, value)) in lines(original).filter_map(|line| Some((line, setting(line)?))) {
        let own: Vec<&str> =
            lines(text).filter_map(setting).filter(|(own, _)| *own == key).map(|(_, value)| value).collect();
        let is_unattended =
            ["backup_", "alarm_", "heartbeat_", "url", "listen_at_url"].iter().any(|prefix| key.starts_with(prefix));
        let longer = format!("{}\n{line}\n", merged.trim_end());
        // These don't fit every shop.
        let is_fitting_acme = key.starts_with("acme") && config::Roster::parse(&longer, "".as_ref()).is_ok();
        if own.is_empty() && (is_unattended || is_fitting_acme) && can_change {
            merged = longer;
            additions.push(key);
        } else if !own.contains(&value) && !key.ends_with("_ip") && !key.ends_with("_port") {
            differences.push(key);
        }
    }
    let notes = [
        ("These settings from the backup were added to your env.cfg", additions),
        ("These settings from the backup are missing or different in your env.cfg", differences),
    ];
    let notes =
        notes.iter().filter(|(_, keys)| !keys.is_empty()).map(|(words, keys)| format!("{words}: {}.", keys.join(", ")));
    (merged, notes.collect())
}

/// Sets a key in its line, or in a new last one.
pub(crate) fn with_setting(text: &str, key: &str, value: &str) -> String {
    let mut new_line = Some(format!("{key}={value}"));
    let text = edit(text, |line| if setting(line)?.0 == key { new_line.take() } else { None });
    text + &new_line.map_or_default(|line| line + "\n")
}

/// Turns the lines with these keys into comments.
pub(crate) fn without_keys(text: &str, keys: &[&str]) -> String {
    edit(text, |line| keys.contains(&setting(line)?.0).then(|| format!("#{line}")))
}

fn edit(text: &str, mut change: impl FnMut(&str) -> Option<String>) -> String {
    lines(text).map(|line| change(line).unwrap_or_else(|| line.to_owned()) + "\n").collect()
}

fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.trim_start_matches('\u{feff}').lines()
}

/// Returns the key of a line and what follows it.
fn setting(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.split_once('=').filter(|_| !line.trim_start().starts_with('#'))?;
    Some((key.split_whitespace().last()?, value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replicas_of_three_machines_get_ports_of_their_own() {
        let three = "\u{feff}# Shop\r\nfrontendB_ip=192.0.2.2\r\nfrontendB_port=8010\r\nexport frontend_ip = 192.0.2.1\r\n\
            frontend_port='8010'\r\ncatalogA_port=8011 # books\r\ncatalogB_port=\"8011\"\r\n#cartA_ip=192.0.2.1\r\nbackup_keep=3";
        let one = "# Shop\nfrontendB_ip=127.0.0.1\nfrontendB_port=8012\nfrontend_ip=0.0.0.0\nfrontend_port='8010'\n\
            catalogA_port=8011 # books\ncatalogB_port=8013\n#cartA_ip=192.0.2.1\nbackup_keep=3\n";
        assert_eq!(on_one_machine(three), one);
    }

    #[test]
    fn the_store_is_replaced_or_removed() {
        let address = "postgres://new/shop".parse().expect("an address");
        assert_eq!(with_store("store=postgres://old/shop", None), "#store=postgres://old/shop\n");
        assert_eq!(with_store("backup_keep=3\n", Some(&address)), "backup_keep=3\nstore=postgres://new/shop\n");
    }

    #[test]
    fn settings_of_the_backup_are_kept_or_named() {
        let original = "orderA_port=1\nbackup_keep=3\n#alarm_after=1m\nheartbeat_url='https://a.example/?b=c'\ntrusted_proxies=192.0.2.1\n";
        let (text, notes) = with_unattended_settings("orderA_port=2\r\nbackup_keep=9", original, true);
        assert_eq!(text, "orderA_port=2\r\nbackup_keep=9\nheartbeat_url='https://a.example/?b=c'\n");
        assert_eq!(
            notes,
            [
                "These settings from the backup were added to your env.cfg: heartbeat_url.",
                "These settings from the backup are missing or different in your env.cfg: backup_keep, trusted_proxies."
            ]
        );
        assert_eq!(with_unattended_settings(original, original, true), (original.to_owned(), Vec::new()));
    }
}

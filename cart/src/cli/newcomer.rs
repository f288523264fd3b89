//! A cart replica that env.cfg does not name. It registers in ZooKeeper, where the others find it.

use config::{Ensemble, Member, MembershipSetting, Paths, ReplicaName, Roster, Secrets, Tier};
use serve::command_line::{Fatal, ReplicaConfig, ShopArgs};
use std::fs::{self, File};
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, TcpListener, UdpSocket};

/// The value of `--name` for the first free name.
pub(super) const AUTO: &str = "auto";

/// A replica outside env.cfg.
pub(super) struct Newcomer {
    pub(super) config: ReplicaConfig,
    /// While this file is open, no other replica with the same data directory gets the name.
    pub(super) name: File,
}

impl Newcomer {
    /// Returns the replica `name`. ZooKeeper names the others, so env.cfg is only needed if the shop keeps its data in PostgreSQL.
    ///
    /// # Errors
    /// [`Fatal::Usage`] if it can't have this name, or the secrets of the shop are missing.
    pub(super) fn named(shop: &ShopArgs, name: &str, address: SocketAddr, zookeeper: Ensemble) -> Result<Self, Fatal> {
        let name: ReplicaName =
            name.parse().map_err(|error: config::InvalidReplicaName| Fatal::Usage(error.to_string()))?;
        if name.tier() != Tier::Cart {
            return Err(Fatal::Usage(format!("{name} is not a cart replica")));
        }
        let secrets = secrets(shop)?;
        let paths = Paths::new(&shop.data);
        let (name, file) = take_name(&paths, [name])?;
        let member = member(name, address);
        let roster = match shop.roster() {
            Ok(others) if others.store().is_some() => others.with(member.clone()),
            _ => Roster::alone(member.clone(), MembershipSetting::ZooKeeper(zookeeper)),
        };
        Ok(Self { config: ReplicaConfig { roster, paths, secrets, member }, name: file })
    }

    /// Returns a replica with the first name that neither env.cfg nor another process uses. By default, it listens at a free
    /// port of this machine.
    ///
    /// Beyond the first `limit` names, it takes only one that has data already. Compose passes the number of replicas that its
    /// next `up` will keep, and the keys of any further replica would then lose a copy.
    ///
    /// # Errors
    /// [`Fatal`] if env.cfg has no ZooKeeper, all names are taken, or the secrets of the shop are missing.
    pub(super) fn auto(shop: &ShopArgs, address: Option<SocketAddr>, limit: Option<usize>) -> Result<Self, Fatal> {
        let roster = shop.roster()?;
        if !matches!(roster.membership(), MembershipSetting::ZooKeeper(_)) {
            let env = shop.env_cfg();
            let env = env.display();
            return Err(Fatal::Usage(format!(
                "`--name {AUTO}` needs `membership=zookeeper` in {env}: the other replicas find this one in ZooKeeper"
            )));
        }
        let secrets = secrets(shop)?;
        let paths = Paths::new(&shop.data);
        let (name, file) = take_name(&paths, roster.free_names(Tier::Cart))?;
        let position = roster.free_names(Tier::Cart).take_while(|free| *free != name).count();
        let has_data = |paths: &Paths| paths.replica_dir(&name).exists();
        let is_new = !has_data(&paths) && !paths.shared().is_some_and(|shared| has_data(&Paths::new(shared)));
        if is_new && limit.is_some_and(|limit| position >= limit) {
            return Err(Fatal::Usage(format!(
                "{name} has not joined the shop, because the next `docker compose up` would remove it. Instead of using --scale, \
                 put EXTRA_CARTS={} in the file .env beside compose.yaml, and run `docker compose up -d`",
                position + 1
            )));
        }
        let no_address = |error| Fatal::Failed(format!("no free port for {name}: {error}"));
        let address = address.map_or_else(|| free_address(&roster), Ok).map_err(no_address)?;
        let member = member(name, address);
        let roster = roster.with(member.clone());
        Ok(Self { config: ReplicaConfig { roster, paths, secrets, member }, name: file })
    }
}

fn member(name: ReplicaName, address: SocketAddr) -> Member {
    Member { tier: name.tier(), letter: name.letter(), name, host: address.ip().into(), port: address.port() }
}

/// Reads the secrets of the shop. New ones would belong to another shop.
fn secrets(shop: &ShopArgs) -> Result<Secrets, Fatal> {
    if !Paths::new(&shop.data).has_secrets() {
        let data = shop.data.display();
        return Err(Fatal::Usage(format!(
            "{data} does not contain the shop's secrets. Fetch them with `bookend host join`"
        )));
    }
    Secrets::open(&shop.data).map_err(|error| Fatal::Usage(error.to_string()))
}

/// Takes the first of these names that no other process has taken for the same data directory.
fn take_name(paths: &Paths, names: impl IntoIterator<Item = ReplicaName>) -> Result<(ReplicaName, File), Fatal> {
    let run = paths.run();
    let failed = |error: io::Error| Fatal::Failed(format!("can't write to {}: {error}", run.display()));
    fs::create_dir_all(&run).map_err(failed)?;
    let mut taken = Vec::new();
    for name in names {
        let file = File::create(run.join(format!("{name}.name"))).map_err(failed)?;
        if file.try_lock().is_ok() {
            return Ok((name, file));
        }
        taken.push(name.to_string());
    }
    Err(Fatal::Failed(format!("already running with {}: {}", paths.root().display(), taken.join(", "))))
}

/// Returns a free port at the address from which this machine reaches the other replicas.
fn free_address(roster: &Roster) -> io::Result<SocketAddr> {
    let address = |member: &Member| Some(SocketAddr::new(*member.host.addresses().first()?, member.port));
    let others = roster.members().iter().find_map(address);
    let others = others.ok_or_else(|| io::Error::other("no name in env.cfg has an address yet"))?;
    let any = if others.is_ipv4() { IpAddr::V4(Ipv4Addr::UNSPECIFIED) } else { IpAddr::V6(Ipv6Addr::UNSPECIFIED) };
    let route = UdpSocket::bind((any, 0))?;
    // Selects the route. Nothing is sent.
    route.connect(others)?;
    TcpListener::bind((route.local_addr()?.ip(), 0))?.local_addr()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::Path;

    fn shop(directory: &Path, more: &str) -> ShopArgs {
        let env = directory.join("env.cfg");
        let members = ["catalogA", "orderA", "frontend", "cartA", "cartC"].into_iter().zip(8010..);
        let lines = members.map(|(name, port)| format!("{name}_ip=127.0.0.1\n{name}_port={port}\n"));
        fs::write(&env, lines.collect::<String>() + more).expect("written");
        ShopArgs { env, data: directory.join("data") }
    }

    const ZOOKEEPER: &str = "membership=zookeeper\nzookeeper=127.0.0.1:2181\n";

    #[test]
    fn each_replica_gets_a_free_name_and_port_and_a_name_is_free_again_after_its_end() {
        let directory = tempfile::tempdir().expect("a directory");
        let shop = shop(directory.path(), ZOOKEEPER);
        Secrets::open(&shop.data).expect("created");
        let start = || Newcomer::auto(&shop, None, None).map_err(|error| error.to_string()).expect("a name is free");
        let (first, second) = (start(), start());
        assert_eq!([&first, &second].map(|one| one.config.member.name.as_str()), ["cartB", "cartD"]);
        assert_ne!(first.config.member.port, second.config.member.port);
        assert!(first.config.member.host.is_local_only(), "the others are on this machine");
        assert_eq!(first.config.roster.in_tier(Tier::Cart).map(|one| one.letter).collect::<String>(), "ABC");
        drop(first);
        assert_eq!(start().config.member.name.as_str(), "cartB");

        let zookeeper = "127.0.0.1:2181".parse().expect("an address");
        let again = Newcomer::named(&shop, "cartD", "127.0.0.1:8099".parse().expect("an address"), zookeeper);
        let refusal = again.map(|_| ()).map_err(|error| error.to_string()).expect_err("the name is taken");
        assert!(refusal.starts_with("already running") && refusal.ends_with("cartD"), "{refusal}");
    }

    #[test]
    fn only_a_replica_with_data_starts_beyond_the_limit() {
        let directory = tempfile::tempdir().expect("a directory");
        let shop = shop(directory.path(), ZOOKEEPER);
        Secrets::open(&shop.data).expect("created");
        let start = || Newcomer::auto(&shop, None, Some(1)).map_err(|error| error.to_string());
        let _first = start().expect("it is within the limit");
        let refusal = start().map(drop).expect_err("it is beyond the limit");
        assert!(refusal.contains("put EXTRA_CARTS=2 in the file .env"), "{refusal}");
        fs::create_dir(shop.data.join("cartD")).expect("created");
        assert_eq!(start().expect("it has data").config.member.name.as_str(), "cartD");
    }

    #[test]
    fn a_free_name_needs_zookeeper_and_the_secrets_of_the_shop() {
        let directory = tempfile::tempdir().expect("a directory");
        let refusal = |more| {
            let refused = Newcomer::auto(&shop(directory.path(), more), None, None).map(|_| ());
            refused.map_err(|error| error.to_string()).expect_err("refused")
        };
        assert!(refusal("").contains("needs `membership=zookeeper`"), "{}", refusal(""));
        assert!(refusal(ZOOKEEPER).contains("bookend host join"), "{}", refusal(ZOOKEEPER));
    }
}

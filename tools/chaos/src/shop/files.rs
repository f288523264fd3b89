//! The files of a shop: each replica's `env.cfg`, the opening stock, and copies of data.

use crate::fault::{Caller, Link, Replica};
use crate::wares::PRICE_CENTS;
use crate::wares::{PREORDERED, SUPPLIER};
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{self, Read};
use std::path::Path;

/// Bytes of a copy that are written before a sync.
const BYTES_PER_SYNC: u64 = 8 << 20;

/// Returns the `env.cfg` of replica `me`: its own port, and the ports of proxies for all others.
pub(super) fn seen_by(me: Replica, mine: u16, links: &BTreeMap<Link, u16>) -> String {
    let port = |other| {
        let link = Link { from: Caller::Replica(me), to: other };
        links.get(&link).copied().filter(|_| other != me).unwrap_or(mine)
    };
    let comment = format!("The addresses for {me}: those of all other replicas are proxies, which can cause faults.");
    launch::env_cfg(&comment, Replica::ALL.map(|replica| (replica, port(replica))))
}

/// Returns the opening stock as a CSV file for `catalog init`.
pub(crate) fn books(stock: &BTreeMap<u32, u64>) -> String {
    let price = format!("{}.{:02}", PRICE_CENTS / 100, PRICE_CENTS % 100);
    let rows = stock.iter().map(|(id, units)| {
        let on_sale = if *id == PREORDERED { "2099-01-01" } else { "" };
        format!("{id},Title {id},Author {id},1900,en,topic {},{price},{units},T-{id},{SUPPLIER},{on_sale}\n", id % 10)
    });
    format!("id,title,authors,year,language,topic,price,units,sku,supply,on_sale\n{}", rows.collect::<String>())
}

/// Copies the database in the directory `from` to `to`, and removes the files that were there.
pub(crate) fn copy(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(to)? {
        let path = entry?.path();
        if path.is_file() {
            fs::remove_file(path)?;
        }
    }
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        if entry.path().is_file() && entry.file_name().to_string_lossy().contains(".db") {
            copy_file(&entry.path(), &to.join(entry.file_name()))?;
        }
    }
    Ok(())
}

/// Appends each log in the directory `from` to the file of the same name in `to`.
pub(crate) fn append_logs(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for log in fs::read_dir(from)? {
        let log = log?;
        let mut target = File::options().create(true).append(true).open(to.join(log.file_name()))?;
        io::copy(&mut File::open(log.path())?, &mut target)?;
    }
    Ok(())
}

/// Copies a file with a sync after every few megabytes: writing hundreds of megabytes at once would delay the commits of
/// all other replicas.
fn copy_file(from: &Path, to: &Path) -> io::Result<()> {
    let (mut from, mut to) = (File::open(from)?, File::create(to)?);
    while io::copy(&mut Read::by_ref(&mut from).take(BYTES_PER_SYNC), &mut to)? > 0 {
        to.sync_data()?;
    }
    Ok(())
}

/// Returns the size of the database files in a directory, in bytes.
pub(crate) fn size(directory: &Path) -> u64 {
    let files = fs::read_dir(directory).into_iter().flatten().flatten();
    let databases = files.filter(|file| file.file_name().to_string_lossy().ends_with(".db"));
    databases.filter_map(|file| file.metadata().ok()).map(|file| file.len()).sum()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_replica_has_its_real_address_and_a_proxy_for_each_other_replica() {
        let links: BTreeMap<Link, u16> = Link::all().into_iter().zip(20_000..).collect();
        let mut seen = std::collections::BTreeSet::new();
        for me in Replica::ALL {
            let text = seen_by(me, 9_000, &links);
            assert!(text.contains(&format!("{me}_port=9000\n")), "{text}");
            let ports: Vec<&str> = text.lines().filter(|line| line.contains("_port=2")).collect();
            assert_eq!(ports.len(), Replica::ALL.len() - 1, "{text}");
            assert!(ports.iter().all(|port| seen.insert(port.split('=').nth(1).map(str::to_owned))), "{text}");
        }
    }

    #[test]
    fn a_copy_replaces_what_was_there_and_is_of_the_database_alone() {
        let (from, to) = (tempfile::tempdir().expect("a directory"), tempfile::tempdir().expect("a directory"));
        let write = |directory: &Path, name: &str| fs::write(directory.join(name), name).expect("written");
        write(from.path(), "order.db");
        write(from.path(), "lock");
        write(to.path(), "order.db-wal");
        copy(from.path(), to.path()).expect("copied");
        let names: Vec<_> = fs::read_dir(to.path()).expect("read").flatten().map(|file| file.file_name()).collect();
        assert_eq!(names, ["order.db"]);
        assert_eq!(size(to.path()), 8);
    }
}

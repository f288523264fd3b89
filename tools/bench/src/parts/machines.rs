//! A shop on three machines, compared with one on a single machine: the cost of encrypted calls.
//!
//! The machines are network namespaces, so they share the processors and the disk, and their network is as fast as memory.

use super::Setting;
use crate::error::{BenchError, While};
use crate::figures::{Figure, Unit};
use crate::load::{self, Ask, Load};
use crate::shop::{Shop, ShopPaths, write_stock};
use namespaces::Machines;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use tempfile::TempDir;

/// The replicas and their machines.
const REPLICAS: [(&str, u8); 5] = [("frontend", 3), ("catalogA", 1), ("orderA", 1), ("catalogB", 2), ("orderB", 2)];
const PORT: u16 = 8010;
const CLIENTS: u32 = 64;

/// A shop on three machines. Dropping it stops it.
struct Spread {
    place: ShopPaths,
    machines: Machines,
    directory: TempDir,
}

impl Spread {
    fn open(place: &ShopPaths) -> Result<Self, BenchError> {
        let machines = Machines::create(3).filter(Machines::connect_this);
        let machines =
            machines.ok_or_else(|| BenchError::new("the machines can't be created: this part needs root"))?;
        let directory = tempfile::Builder::new().prefix("machines-").tempdir_in(&place.scratch);
        let shop = Self { place: place.clone(), machines, directory: directory.during("making a directory")? };
        let replica = |(name, machine): (&str, u8)| {
            format!("{name}_ip={}\n{name}_port={}\n", shop.machines.address(machine), port(name))
        };
        let env_cfg: String = REPLICAS.into_iter().map(replica).collect();
        fs::write(shop.path("env.cfg"), env_cfg).during("writing env.cfg")?;
        write_stock(&shop.path("books.csv"))?;
        for machine in 1..=3 {
            // The first machine creates the secrets; the others need a copy.
            if machine > 1 {
                copy_secrets(&shop.data(1), &shop.data(machine))?;
            }
            shop.bookend(machine, "up")?;
        }
        Ok(shop)
    }

    fn origin(&self) -> String {
        format!("http://{}:{}", self.machines.address(REPLICAS[0].1), port(REPLICAS[0].0))
    }

    fn path(&self, name: &str) -> PathBuf {
        self.directory.path().join(name)
    }

    fn data(&self, machine: u8) -> PathBuf {
        self.path(&format!("data{machine}"))
    }

    fn bookend(&self, machine: u8, command: &str) -> Result<(), BenchError> {
        let mut bookend = self.machines.command(machine, self.place.program.path());
        bookend.args(["--here", command]).env("ENV_CFG", self.path("env.cfg")).env("DATA_DIR", self.data(machine));
        bookend.env("SEED", self.path("books.csv")).env_remove("SUPERVISE").stdin(Stdio::null());
        let output = bookend.output().during("bookend")?;
        let stderr = || String::from_utf8_lossy(&output.stderr).trim().to_owned();
        if output.status.success() { Ok(()) } else { Err(BenchError::new(format!("bookend {command}: {}", stderr()))) }
    }
}

impl Drop for Spread {
    fn drop(&mut self) {
        for machine in [3, 2, 1] {
            if let Err(error) = self.bookend(machine, "down") {
                eprintln!("  {error}");
            }
        }
    }
}

fn port(replica: &str) -> u16 {
    let index = REPLICAS.iter().position(|(name, _)| *name == replica).unwrap_or_default();
    PORT + u16::try_from(index).unwrap_or_default()
}

fn copy_secrets(from: &Path, to: &Path) -> Result<(), BenchError> {
    fs::create_dir_all(to).during("making a data directory")?;
    for name in cluster::SECRET_FILES.into_iter().filter(|name| from.join(name).exists()) {
        fs::copy(from.join(name), to.join(name)).during("copying the secrets")?;
    }
    Ok(())
}

pub(super) async fn measure(setting: &Setting) -> Result<Vec<Figure>, BenchError> {
    let (three, one) = (Spread::open(&setting.place)?, Shop::open(&setting.place).await?);
    let mut rates = [Vec::new(), Vec::new()];
    for round in setting.rounds() {
        // The order alternates, so that neither shop is always measured after the other.
        let mut turns = [(three.origin(), 0), (one.origin(), 1)];
        turns.rotate_left(usize::from(round % 2 == 0));
        for (origin, index) in turns {
            let outcome = load::run(&origin, Ask::AnyTitle, Load::Clients(CLIENTS), setting.span).await?;
            rates[index].push(load::all_answered(&outcome)?.per_second);
        }
    }
    one.close();
    let [on_three, on_one] = rates;
    let what = format!("{}, {CLIENTS} clients", Ask::AnyTitle);
    Ok(vec![Figure::beside(what, Unit::PerSecond, on_three, "one machine", on_one)])
}

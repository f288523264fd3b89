//! The shop of a run, with its own ports, data and processes, and with a proxy between any two of them.
//!
//! Each replica has an `env.cfg` of its own. It has the replica's real address, and the addresses of proxies for all
//! others. `inject.rs` carries out the faults, `closing.rs` reads the state of the replicas.

mod disk;
pub(crate) mod files;
mod supervisor;

pub(crate) use disk::Disk;
pub(crate) use supervisor::{Start, Supervised};

use crate::error::{ChaosError, While as _};
use crate::fault::{Caller, Link, Replica};
use crate::payments::provider::Provider;
use crate::proxy::Proxies;
use config::{Paths, ReplicaName, Secrets};
use launch::{Ports, Program, TemporaryShop};
use std::collections::BTreeMap;
use std::fs;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::process::{Output, Stdio};
use std::sync::Arc;
use std::time::Duration;
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::Command;

/// Time limit for an operator's command. Those that read all data take long after a long run.
const COMMAND_TIMEOUT: Duration = Duration::from_mins(30);

/// A running shop. Dropping it ends its processes and removes its data.
pub(crate) struct Shop {
    replicas: BTreeMap<Replica, Supervised>,
    pub(crate) proxies: Proxies,
    pub(crate) provider: Arc<Provider>,
    pub(crate) secrets: Secrets,
    pub(crate) http: reqwest::Client,
    program: Program,
    logs: PathBuf,
    disk: Option<Disk>,
    spare: u16,
    files: TemporaryShop,
    _other_ports: Ports,
}

impl Shop {
    /// Starts a shop with this stock for a run of this length: two catalogs, two order replicas, three cart replicas and
    /// two frontends. Does not wait until they are ready.
    pub(crate) async fn open(
        programs: &Path,
        logs: &Path,
        stock: &BTreeMap<u32, u64>,
        length: Duration,
    ) -> Result<Self, ChaosError> {
        let program = Program::in_directory(programs).during("looking for the program of the shop")?;
        let files =
            TemporaryShop::new(&Replica::ALL.map(Replica::as_str), "").during("making the files of the shop")?;
        fs::create_dir_all(logs).during(format!("making {}", logs.display()))?;
        let all = Link::all();
        let other_ports = Ports::reserve(all.len() + 1).during("looking for free ports")?;
        let links: BTreeMap<_, _> = all.iter().copied().zip((0..).map(|index| other_ports.port(index))).collect();
        let routes: Vec<_> =
            links.iter().map(|(link, port)| (*link, *port, address(files.port(link.to.as_str())))).collect();
        let proxies = Proxies::open(&routes).await.during("listening for the links")?;
        let data = files.data();
        fs::create_dir_all(&data).during("making the data directory")?;
        let secrets = Secrets::open(&data).during("making the secrets")?;
        let write =
            |name: &str, text: String| fs::write(files.folder().join(name), text).during(format!("writing {name}"));
        write("books.csv", files::books(stock))?;
        for replica in Replica::ALL {
            write(&format!("{replica}.cfg"), files::seen_by(replica, files.port(replica.as_str()), &links))?;
        }
        let disk = Disk::under(&data.join(Replica::OrderB.as_str()), length).await;
        let mut shop = Self {
            replicas: BTreeMap::new(),
            proxies,
            provider: Arc::new(Provider::start()?),
            secrets,
            http: client()?,
            program,
            logs: logs.to_owned(),
            disk,
            spare: other_ports.port(all.len()),
            files,
            _other_ports: other_ports,
        };
        shop.import_stock().await?;
        for replica in Replica::ALL {
            shop.replicas.insert(replica, Supervised::start(replica, shop.start_of(replica)));
        }
        Ok(shop)
    }

    /// Imports the opening stock.
    async fn import_stock(&self) -> Result<(), ChaosError> {
        let csv = self.files.folder().join("books.csv");
        let init = self.command(Replica::CatalogA, &["init", "--seed", &csv.to_string_lossy()]).await?;
        if init.status.success() {
            return Ok(());
        }
        Err(ChaosError::new(format!("importing the opening stock: {}", String::from_utf8_lossy(&init.stderr).trim())))
    }

    /// Returns the parameters for the start of a replica.
    pub(crate) fn start_of(&self, replica: Replica) -> Start {
        Start {
            program: self.program.clone(),
            config: self.files.folder().join(format!("{replica}.cfg")),
            data: self.files.data(),
            log: self.logs.join(format!("{replica}.log")),
            provider_url: self.provider.double.url().to_owned(),
        }
    }

    /// Returns the supervisor of a replica.
    pub(crate) fn replica(&self, replica: Replica) -> &Supervised {
        &self.replicas[&replica]
    }

    /// Returns the address of a replica itself, without a proxy.
    pub(crate) fn url(&self, replica: Replica) -> String {
        self.files.url(replica.as_str())
    }

    /// Returns the address of a replica for a caller from outside, which is that of a proxy.
    pub(crate) fn behind(&self, from: Caller, to: Replica) -> String {
        format!("http://{}", address(self.proxies.port(Link { from, to }).unwrap_or_default()))
    }

    /// Returns an unused port, for an additional process that a fault starts.
    pub(crate) fn spare_port(&self) -> u16 {
        self.spare
    }

    /// Returns the directory of the run, which contains the data.
    pub(crate) fn directory(&self) -> &Path {
        self.files.folder()
    }

    /// Returns the paths of the shop's data.
    pub(crate) fn paths(&self) -> Paths {
        Paths::new(self.files.data())
    }

    /// Returns the data directory of a replica.
    pub(crate) fn data_of(&self, replica: Replica) -> PathBuf {
        self.paths().replica_dir(&name(replica))
    }

    /// Returns the small disk of `replica`, if it has one.
    pub(crate) fn disk_of(&self, replica: Replica) -> Option<&Disk> {
        self.disk.as_ref().filter(|_| replica == Replica::OrderB)
    }

    /// Runs an operator's command for a replica and waits for its end, such as `catalog check --name catalogA`.
    pub(crate) async fn command(&self, replica: Replica, arguments: &[&str]) -> Result<Output, ChaosError> {
        self.operate(replica.program(), &[arguments, &["--name", replica.as_str()]].concat()).await
    }

    /// Runs an operator's command and waits for its end, such as `catalog retire catalogA`.
    pub(crate) async fn operate(&self, program: &str, arguments: &[&str]) -> Result<Output, ChaosError> {
        let doing = format!("{program} {}", arguments.join(" "));
        let ended = tokio::time::timeout(COMMAND_TIMEOUT, self.operator_command(program, arguments).output()).await;
        ended.during(&doing)?.during(&doing)
    }

    /// Runs an operator's command for a replica, and passes each line of its output to `take`.
    pub(crate) async fn lines(
        &self,
        replica: Replica,
        command: &str,
        mut take: impl FnMut(&str) -> Result<(), ChaosError>,
    ) -> Result<(), ChaosError> {
        let doing = || format!("{} {command}", replica.program());
        let mut child = self.operator_command(replica.program(), &[command, "--name", replica.as_str()]);
        let mut child = child.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().during(doing())?;
        let printed = child.stdout.take().ok_or_else(|| ChaosError::new(doing()))?;
        let mut lines = BufReader::new(printed).lines();
        while let Some(line) = lines.next_line().await.during(doing())? {
            take(&line)?;
        }
        let status = child.wait().await.during(doing())?;
        if status.success() { Ok(()) } else { Err(ChaosError::new(format!("{}: {status}", doing()))) }
    }

    fn operator_command(&self, program: &str, arguments: &[&str]) -> Command {
        let mut command = Command::from(self.files.direct(self.program.command()));
        command.arg(program).args(arguments).kill_on_drop(true);
        command
    }

    /// Stops all replicas: callers before those that they call.
    pub(crate) async fn close(mut self) {
        for replica in Replica::ALL.into_iter().rev() {
            if let Some(supervised) = self.replicas.remove(&replica) {
                supervised.end().await;
            }
        }
    }
}

/// Returns the name of a replica as the `config` crate has it.
pub(crate) fn name(replica: Replica) -> ReplicaName {
    replica.as_str().parse().expect("these names are those of env.cfg")
}

fn address(port: u16) -> SocketAddr {
    (Ipv4Addr::LOCALHOST, port).into()
}

/// Creates an HTTP client without proxies and redirects.
pub(crate) fn client() -> Result<reqwest::Client, ChaosError> {
    user_agent::client().connect_timeout(Duration::from_secs(1)).build().during("making an HTTP client")
}

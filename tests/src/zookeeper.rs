//! A real ZooKeeper server on a free port with its own directory, killed when it is dropped.
//!
//! This module only starts and stops the server. Tests that read its nodes need their own client.

use crate::process::Process;
use crate::{Ports, wait_until};
use std::fs;
use std::io::{Read as _, Write as _};
use std::net::{Ipv4Addr, SocketAddr, TcpStream};
use std::path::Path;
use std::process::Command;
use std::time::Duration;
use tempfile::TempDir;

/// Time limit until the server is ready. A Java program starts slowly on a busy machine.
const SERVES_WITHIN: Duration = Duration::from_secs(40);
/// Timeout of a status request.
const ANSWERS_WITHIN: Duration = Duration::from_secs(1);

/// A standalone server.
#[derive(Debug)]
pub struct ZooKeeper {
    process: Process,
    directory: TempDir,
    ports: Ports,
}

impl ZooKeeper {
    /// Starts a server and waits until it is ready.
    ///
    /// # Panics
    /// If ZooKeeper is not installed, or does not become ready.
    pub async fn start() -> Self {
        let directory = TempDir::with_prefix("bookend-zookeeper-").expect("a directory");
        let mut command =
            program(directory.path()).unwrap_or_else(|missing| panic!("{missing} (Debian: apt-get install zookeeper)"));
        let ports = Ports::reserve(1).expect("free ports");
        fs::write(directory.path().join("zoo.cfg"), config(directory.path(), ports.port(0))).expect("it is written");
        let process = start_process(&mut command, directory.path());
        let server = Self { process, directory, ports };
        server.serves().await;
        server
    }

    /// Kills the server with SIGKILL.
    pub fn kill(&mut self) {
        self.process.kill();
    }

    /// Restarts the server with the same port and data, and waits until it is ready.
    ///
    /// # Panics
    /// If it does not become ready.
    pub async fn restart(&mut self) {
        self.process.kill();
        let mut command = program(self.directory.path()).expect("it was started before");
        self.process = start_process(&mut command, self.directory.path());
        self.serves().await;
    }

    /// Pauses the process: its connections stay open, but it does not answer.
    pub fn pause(&self) {
        self.process.pause();
    }

    /// Resumes the process.
    pub fn resume(&self) {
        self.process.resume();
    }

    /// Returns its address, such as `127.0.0.1:2181`.
    pub fn address(&self) -> String {
        self.socket().to_string()
    }

    fn socket(&self) -> SocketAddr {
        (Ipv4Addr::LOCALHOST, self.ports.port(0)).into()
    }

    async fn serves(&self) {
        wait_until(SERVES_WITHIN, "ZooKeeper serves", async || {
            let socket = self.socket();
            let status = tokio::task::spawn_blocking(move || read_status(socket))
                .await
                .expect("the status request does not panic");
            let log = || fs::read_to_string(self.directory.path().join("log")).unwrap_or_default();
            if status.contains("Mode: standalone") {
                Ok(())
            } else {
                Err(format!("it says {status:?}; its log:\n{}", log()))
            }
        })
        .await;
    }
}

/// Returns the server's status report, or an empty text if it does not answer.
fn read_status(socket: SocketAddr) -> String {
    let query_status = || {
        let mut connection = TcpStream::connect_timeout(&socket, ANSWERS_WITHIN)?;
        connection.set_read_timeout(Some(ANSWERS_WITHIN))?;
        connection.write_all(b"srvr")?;
        let mut response = String::new();
        connection.read_to_string(&mut response).map(|_| response)
    };
    query_status().unwrap_or_default()
}

fn start_process(command: &mut Command, directory: &Path) -> Process {
    Process::start(command, &directory.join("log")).unwrap_or_else(|error| panic!("{command:?} can't start: {error}"))
}

fn config(directory: &Path, port: u16) -> String {
    let data = directory.join("data");
    fs::create_dir_all(&data).expect("a directory");
    format!(
        "tickTime=250\ndataDir={}\nclientPort={port}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n\
         minSessionTimeout=500\nmaxSessionTimeout=60000\nmaxClientCnxns=0\n4lw.commands.whitelist=srvr\n",
        data.display()
    )
}

/// Returns the command that runs the server in the foreground, so that the child process is the server itself.
fn program(directory: &Path) -> Result<Command, &'static str> {
    const JAR: &str = "/usr/share/java/zookeeper.jar";
    const SMALL: [&str; 3] = ["-Xmx64m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"];
    if !in_path("java") {
        return Err("java is missing, which runs ZooKeeper");
    }
    let mut command = if Path::new("/usr/share/zookeeper").is_dir() && Path::new(JAR).is_file() {
        // Debian's script would write its log to a system directory.
        let mut command = Command::new("java");
        command.args(SMALL).args(["-cp", JAR, "-Dzookeeper.jmx.log4j.disable=true"]);
        command.arg("org.apache.zookeeper.server.quorum.QuorumPeerMain");
        command
    } else if in_path("zkServer.sh") {
        let mut command = Command::new("zkServer.sh");
        command.env("SERVER_JVMFLAGS", SMALL.join(" ")).env("ZOO_LOG_DIR", directory).env("JMXDISABLE", "true");
        command.arg("start-foreground");
        command
    } else {
        return Err("zookeeper is missing: neither /usr/share/zookeeper nor zkServer.sh is there");
    };
    command.arg(directory.join("zoo.cfg")).current_dir(directory);
    Ok(command)
}

fn in_path(program: &str) -> bool {
    let path = std::env::var_os("PATH").unwrap_or_default();
    std::env::split_paths(&path).any(|directory| directory.join(program).is_file())
}

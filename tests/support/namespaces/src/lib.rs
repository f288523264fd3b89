//! Machines for tests and measurements: network namespaces with an address each, connected by a bridge that nothing else can
//! reach. Only Linux has them.
//!
//! They share the file system, so each needs a data directory of its own.
#![cfg(target_os = "linux")]

mod distance;

pub use distance::Distance;

use rustix::process::{Pid, Signal, kill_process};
use std::fs::{self, File, Permissions};
use std::io::Read as _;
use std::net::{Ipv4Addr, TcpStream};
use std::os::fd::AsFd as _;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::thread;
use std::time::{Duration, Instant};

/// Some machines in a network of their own. They disappear when this is dropped; their processes have to end before.
#[derive(Debug)]
pub struct Machines {
    name: String,
    count: u8,
    ssh_servers: Vec<Child>,
}

impl Machines {
    /// Creates this many machines, numbered from 1. Returns `None` without root or the command `ip`.
    pub fn create(count: u8) -> Option<Self> {
        // `cargo test` runs several tests in one process.
        static NETWORKS: AtomicUsize = AtomicUsize::new(0);
        let name = format!("bookend-{}-{}", std::process::id(), NETWORKS.fetch_add(1, Ordering::Relaxed));
        let machines = Self { name, count, ssh_servers: Vec::new() };
        let are_there = machines.connect_switch() && (1..=count).all(|number| machines.connect_machine(number));
        are_there.then_some(machines)
    }

    fn connect_switch(&self) -> bool {
        let switch = self.switch();
        ip(&["netns", "add", &switch])
            && ip(&["-n", &switch, "link", "add", "bridge", "type", "bridge"])
            && ip(&["-n", &switch, "link", "set", "bridge", "up"])
    }

    fn connect_machine(&self, number: u8) -> bool {
        let (switch, machine, port) = (self.switch(), self.machine(number), format!("port{number}"));
        let address = format!("{}/24", self.address(number));
        ip(&["netns", "add", &machine])
            && ip(&["-n", &switch, "link", "add", &port, "type", "veth", "peer", "name", "eth0", "netns", &machine])
            && ip(&["-n", &switch, "link", "set", &port, "master", "bridge", "up"])
            && ip(&["-n", &machine, "address", "add", &address, "dev", "eth0"])
            && ip(&["-n", &machine, "link", "set", "lo", "up"])
            && ip(&["-n", &machine, "link", "set", "eth0", "up"])
            && ip(&["netns", "exec", &machine, "true"])
    }

    fn switch(&self) -> String {
        format!("{}-switch", self.name)
    }

    fn machine(&self, number: u8) -> String {
        format!("{}-{number}", self.name)
    }

    pub fn address(&self, number: u8) -> Ipv4Addr {
        Ipv4Addr::new(10, 77, 0, number)
    }

    /// Sets the `/etc/hosts` of all machines: each name leads to a machine. Only programs that start after the first call read it.
    ///
    /// # Panics
    /// If the files can't be written.
    pub fn set_names(&self, names: &[(&str, Ipv4Addr)]) {
        let lines = names.iter().map(|(name, address)| format!("{address} {name}\n"));
        let hosts: String = lines.chain(["127.0.0.1 localhost\n".into()]).collect();
        for directory in (1..=self.count).map(|number| self.settings(number)) {
            fs::create_dir_all(&directory).expect("root may");
            fs::write(directory.join("hosts"), &hosts).expect("written");
            // No name server is asked.
            fs::write(directory.join("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: files\n").expect("written");
        }
    }

    /// Makes programs on a machine ask a name server at its own loopback address before they read [its names](Self::set_names).
    ///
    /// # Panics
    /// If the files can't be written.
    pub fn ask_own_name_server(&self, number: u8) {
        let directory = self.settings(number);
        fs::write(directory.join("resolv.conf"), "nameserver 127.0.0.1\n").expect("written");
        fs::write(directory.join("nsswitch.conf"), "passwd: files\ngroup: files\nhosts: dns files\n").expect("written");
    }

    /// The directory whose files `ip netns exec` puts over those in `/etc`.
    fn settings(&self, number: u8) -> PathBuf {
        Path::new("/etc/netns").join(self.machine(number))
    }

    /// Replaces a machine's address. Connections to the old one get no answer.
    ///
    /// # Panics
    /// If it can't be changed.
    pub fn change_address(&self, number: u8, address: Ipv4Addr) {
        let (machine, address) = (self.machine(number), format!("{address}/24"));
        assert!(ip(&["-n", &machine, "-4", "address", "flush", "dev", "eth0"]), "the machine exists");
        assert!(ip(&["-n", &machine, "address", "add", &address, "dev", "eth0"]), "{address} is an address");
    }

    /// Returns the command that runs `program` on a machine.
    pub fn command(&self, number: u8, program: &Path) -> Command {
        let mut command = Command::new("ip");
        command.args(["netns", "exec", &self.machine(number)]).arg(program);
        command
    }

    /// Starts an SSH server on these machines, each with a home of its own in `folder`. The key for them is `folder/key`, and
    /// `folder/bin` has an `ssh` that keeps what it learns in `folder`; see `ssh.sh`.
    ///
    /// `folder/bin` also has stand-ins for `crontab`, `systemctl` and `loginctl`, which come first on the path of each login, so
    /// that nothing reaches the real ones. `stand-in.sh` describes them. Each login first runs `login.sh` of its home.
    ///
    /// # Panics
    /// If dropbear or OpenSSH's client is not installed, or `folder` can't be written.
    pub fn open_ssh(&mut self, numbers: impl IntoIterator<Item = u8>, folder: &Path) {
        let path = |name: &str| folder.join(name).display().to_string();
        let create_key = |command: &str, arguments: &[&str]| {
            let created = Command::new(command).args(arguments).output().is_ok_and(|output| output.status.success());
            assert!(created, "{command} is missing or failed (Debian: apt-get install openssh-client dropbear-bin)");
        };
        create_key("ssh-keygen", &["-q", "-t", "ed25519", "-N", "", "-f", &path("key")]);
        create_key("dropbearkey", &["-t", "ed25519", "-f", &path("host")]);
        let write = |name: &str, text: &str, mode: u32| {
            let file = folder.join(name);
            fs::create_dir_all(file.parent().expect("a folder")).expect("created");
            fs::write(&file, text).expect("written");
            fs::set_permissions(file, Permissions::from_mode(mode)).expect("changed");
        };
        write("bin/ssh", include_str!("ssh.sh"), 0o755);
        write("bin/config", &format!("UserKnownHostsFile {}\n", path("known")), 0o644);
        for program in ["crontab", "systemctl", "loginctl"] {
            write(&format!("bin/{program}"), include_str!("stand-in.sh"), 0o755);
        }
        write("bin/log-in", include_str!("log-in.sh"), 0o755);
        write("ssh-server.sh", include_str!("ssh-server.sh"), 0o644);
        let key = fs::read_to_string(folder.join("key.pub")).expect("a key");
        let key = format!("command=\"{}\" {key}", path("bin/log-in"));
        for number in numbers {
            write(&format!("home{number}/.ssh/authorized_keys"), &key, 0o600);
            let home = path(&format!("home{number}"));
            let mut server = self.command(number, Path::new("sh"));
            server.args([&path("ssh-server.sh"), &home, &path("host")]).stdin(Stdio::null()).stderr(Stdio::null());
            self.ssh_servers.push(server.spawn().expect("a shell"));
            self.wait_for_ssh(number);
        }
    }

    fn wait_for_ssh(&self, number: u8) {
        let deadline = Instant::now() + Duration::from_secs(30);
        while let Err(error) = self.run(number, async || TcpStream::connect((self.address(number), 22))) {
            assert!(Instant::now() < deadline, "the SSH server of machine {number} does not listen: {error}");
            thread::sleep(Duration::from_millis(10));
        }
    }

    /// Simulates the loss of a machine: disconnects it and kills its processes, except for the SSH server, which starts with
    /// the machine.
    ///
    /// # Panics
    /// If its processes can't be listed.
    pub fn lose(&self, number: u8) {
        self.disconnect(number);
        let listed = Command::new("ip").args(["netns", "pids", &self.machine(number)]).output().expect("ip can be run");
        let servers: Vec<u32> = self.ssh_servers.iter().map(Child::id).collect();
        for pid in String::from_utf8_lossy(&listed.stdout).lines().filter_map(|pid| pid.parse::<u32>().ok()) {
            let pid = i32::try_from(pid).ok().and_then(Pid::from_raw).filter(|_| !servers.contains(&pid));
            // It may have ended with its supervisor.
            pid.map(|pid| kill_process(pid, Signal::KILL).ok());
        }
    }

    /// Drops everything that a machine sends to another one.
    ///
    /// # Panics
    /// If the route can't be changed.
    pub fn block(&self, from: u8, to: u8) {
        self.route("add", from, to);
    }

    /// Ends [`Self::block`].
    ///
    /// # Panics
    /// If the route can't be changed.
    pub fn unblock(&self, from: u8, to: u8) {
        self.route("delete", from, to);
    }

    fn route(&self, change: &str, from: u8, to: u8) {
        let address = self.address(to).to_string();
        assert!(ip(&["-n", &self.machine(from), "route", change, "blackhole", &address]), "a route to {address}");
    }

    /// Runs `task`, and returns the packets that the machines 1 to `last` sent to each other meanwhile.
    ///
    /// # Panics
    /// If packets can't be read.
    pub fn record(&self, last: u8, task: impl FnOnce()) -> Vec<u8> {
        let is_over = AtomicBool::new(false);
        let is_between = |packet: &[u8]| {
            // An Ethernet header has 14 bytes, and IPv4 has the addresses 12 bytes after it.
            let address = |at: usize| packet.get(at..at + 4).map(|ip| (&ip[..3], ip[3]));
            let is_machine = |at| address(at).is_some_and(|(net, host)| net == [10, 77, 0] && host <= last);
            is_machine(26) && is_machine(30)
        };
        thread::scope(|scope| {
            let listener = scope.spawn(|| {
                Self::enter(&self.switch());
                // ETH_P_ALL in network byte order.
                let protocol = socket2::Protocol::from(i32::from(3_u16.to_be()));
                let socket = socket2::Socket::new(socket2::Domain::PACKET, socket2::Type::RAW, Some(protocol));
                let mut socket = socket.expect("root may read packets");
                socket.set_read_timeout(Some(Duration::from_millis(50))).expect("a timeout");
                let (mut all, mut packet) = (Vec::new(), vec![0; 1 << 16]);
                while !is_over.load(Ordering::Relaxed) {
                    let length = socket.read(&mut packet).unwrap_or(0);
                    if is_between(&packet[..length]) {
                        all.extend_from_slice(&packet[..length]);
                    }
                }
                all
            });
            task();
            is_over.store(true, Ordering::Relaxed);
            listener.join().expect("it listens to the end")
        })
    }

    /// Cuts a machine off from the others.
    ///
    /// # Panics
    /// If the link can't be changed.
    pub fn disconnect(&self, number: u8) {
        self.set_link(number, &["down"]);
    }

    /// Connects a machine with the others again.
    ///
    /// # Panics
    /// If the link can't be changed.
    pub fn reconnect(&self, number: u8) {
        self.set_link(number, &["master", "bridge", "up"]);
    }

    /// Drops all packets from and to a machine. Its link stays up, so it can't tell that from the loss of all others.
    ///
    /// # Panics
    /// If the link can't be changed.
    pub fn isolate(&self, number: u8) {
        self.set_link(number, &["nomaster"]);
    }

    /// Whether a machine has this address at the moment.
    ///
    /// # Panics
    /// If its addresses can't be listed.
    pub fn has_address(&self, number: u8, address: Ipv4Addr) -> bool {
        let arguments = ["-n", &self.machine(number), "address", "show", "to", &address.to_string()];
        !Command::new("ip").args(arguments).output().expect("ip can be run").stdout.is_empty()
    }

    fn set_link(&self, number: u8, change: &[&str]) {
        let (switch, port) = (self.switch(), format!("port{number}"));
        assert!(ip(&[&["-n", &switch, "link", "set", &port], change].concat()), "the link exists");
    }

    /// Runs `task` on a machine: its connections begin there.
    ///
    /// # Panics
    /// If the task panics.
    pub fn run<T: Send>(&self, number: u8, task: impl AsyncFnOnce() -> T + Send) -> T {
        let enter_and_run = || {
            Self::enter(&self.machine(number));
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
            runtime.block_on(task())
        };
        // Only this thread enters the namespace.
        thread::scope(|scope| scope.spawn(enter_and_run).join()).expect("the task succeeds")
    }
}

impl Machines {
    /// Moves this thread into a namespace.
    fn enter(name: &str) {
        let namespace = File::open(format!("/run/netns/{name}")).expect("it is there");
        let network = Some(rustix::thread::LinkNameSpaceType::Network);
        rustix::thread::move_into_link_name_space(namespace.as_fd(), network).expect("root may");
    }
}

impl Drop for Machines {
    fn drop(&mut self) {
        for server in &mut self.ssh_servers {
            // It may have ended.
            drop(server.kill().and_then(|()| server.wait()));
        }
        for number in 1..=self.count {
            ip(&["netns", "delete", &self.machine(number)]);
            // Most machines have none.
            drop(fs::remove_dir_all(self.settings(number)));
        }
        ip(&["netns", "delete", &self.switch()]);
    }
}

/// Runs the command `ip`, and returns whether it succeeded.
fn ip(arguments: &[&str]) -> bool {
    Command::new("ip").args(arguments).output().is_ok_and(|output| output.status.success())
}

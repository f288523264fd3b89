//! Shops on several machines, with customers on another one.

mod far_apart;
mod lost;
mod names;
mod over_ssh;

use reqwest::Method;
use serde_json::json;
use std::fs;
use std::io::{BufRead as _, BufReader};
use std::panic::{self, AssertUnwindSafe};
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc;
use std::thread;
use std::time::Duration;
use tempfile::TempDir;
use tests::{Answer, Crowd, Customer, Machines, bookend, seed, wait_until};

/// Time limit until a reconnected machine has caught up.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(10);
const CUSTOMERS: u8 = 4;

/// The replicas of a shop on two machines.
const TWO: [(&str, u8); 6] =
    [("frontend", 1), ("catalogA", 1), ("orderA", 1), ("frontendB", 2), ("catalogB", 2), ("orderB", 2)];
/// The replicas of a shop on three machines, so that accounts survive the loss of any one machine.
const THREE: [(&str, u8); 9] = {
    let [a, b, c, d, e, f] = TWO;
    [a, b, c, d, e, f, ("cartA", 1), ("cartB", 2), ("cartC", 3)]
};

struct Shop {
    machines: Machines,
    replicas: &'static [(&'static str, u8)],
    folder: TempDir,
}

impl Shop {
    fn new(machines: Machines, replicas: &'static [(&'static str, u8)], folder: TempDir) -> Self {
        let line = |(port, (name, machine)): (u16, &(&str, u8))| {
            format!("{name}_ip={}\n{name}_port={port}\n", machines.address(*machine))
        };
        let env_cfg: String = (8010..).zip(replicas).map(line).collect();
        fs::write(folder.path().join("env.cfg"), format!("{env_cfg}pem_file=key\n")).expect("written");
        Self { machines, replicas, folder }
    }

    fn data(&self, machine: u8) -> PathBuf {
        self.folder.path().join(format!("machine{machine}"))
    }

    fn home(&self, machine: u8) -> PathBuf {
        self.folder.path().join(format!("home{machine}"))
    }

    fn command(&self, machine: u8, arguments: &[&str]) -> Command {
        let mut command = self.machines.command(machine, bookend().path());
        let path = format!("{}:{}", self.folder.path().join("bin").display(), std::env::var("PATH").expect("a path"));
        command.env("ENV_CFG", self.folder.path().join("env.cfg")).env("DATA_DIR", self.data(machine));
        command.env("HOME", self.home(machine)).env("PATH", path).args(arguments);
        command
    }

    /// Runs a command of `bookend` on a machine. Returns its exit status and what it printed.
    fn bookend(&self, machine: u8, arguments: &[&str]) -> (Option<i32>, String) {
        let Output { status, stdout, stderr } = self.command(machine, arguments).output().expect("it can be run");
        (status.code(), format!("{}{}", String::from_utf8_lossy(&stdout), String::from_utf8_lossy(&stderr)))
    }

    /// Runs a command that must succeed, and returns what it printed.
    fn succeeds(&self, machine: u8, arguments: &[&str]) -> String {
        let (status, output) = self.bookend(machine, arguments);
        assert_eq!(status, Some(0), "{arguments:?}: {output}");
        output
    }

    /// Writes an opening stock, and returns its path.
    fn write_stock(&self, stock: impl IntoIterator<Item = (u32, u64)>) -> String {
        let file = self.folder.path().join("stock.csv");
        fs::write(&file, seed::books(stock)).expect("written");
        file.display().to_string()
    }

    /// Gives the second machine the secrets of the first.
    fn copy_secrets(&self) {
        fs::create_dir_all(self.data(2)).expect("created");
        for file in config::SECRET_FILES.into_iter().filter(|file| self.data(1).join(file).exists()) {
            fs::copy(self.data(1).join(file), self.data(2).join(file)).expect("copied");
        }
    }

    fn machine_of(&self, replica: &str) -> u8 {
        self.replicas.iter().find(|(name, _)| *name == replica).expect("a replica").1
    }

    fn url(&self, replica: &str) -> String {
        let index = self.replicas.iter().position(|(name, _)| *name == replica).expect("a replica");
        format!("http://{}:{}", self.machines.address(self.replicas[index].1), 8010 + index)
    }

    /// Buys a copy of book 1 from the customers' machine, and returns how many order replicas have the order.
    fn sells(&self, frontend: &str) -> u64 {
        let url = self.url(frontend);
        let bought = self.machines.run(CUSTOMERS, async || Customer::from_address(url).buys(1, 1).await);
        bought.unwrap_or_else(|refused| panic!("{frontend} sells: {refused}")).copies
    }

    fn get(&self, replica: &str, path: &str, token: Option<&str>) -> Answer {
        let url = format!("{}{path}", self.url(replica));
        self.machines.run(CUSTOMERS, async || {
            let request = web_client::plain().build().expect("a client").get(url);
            Answer::to(if let Some(token) = token { request.bearer_auth(token) } else { request }).await
        })
    }

    /// Waits until an order replica has this many orders.
    fn has_orders(&self, replica: &str, count: usize) {
        self.machines.run(self.machine_of(replica), async || {
            wait_until(CATCH_UP_TIMEOUT, &format!("{replica} has all orders"), async || {
                let client = web_client::plain().timeout(Duration::from_secs(2)).build().expect("a client");
                let answer = client.get(format!("{}/orders", self.url(replica))).send().await;
                let text = answer.map_err(|error| error.to_string())?.text().await.unwrap_or_default();
                let found = text.matches("\"uuid\"").count();
                if found == count { Ok(()) } else { Err(format!("{found} of {count}")) }
            })
            .await;
        });
    }

    /// Lets customers buy at a frontend before, during and after `task`, and returns how many orders they have. No purchase may
    /// fail.
    fn sells_during(&self, frontend: &str, task: impl FnOnce()) -> usize {
        let (begun, is_begun) = mpsc::channel();
        let is_over = AtomicBool::new(false);
        let customers = || {
            self.machines.run(CUSTOMERS, async || {
                let crowd =
                    Crowd::start_with((0..4).map(|_| Customer::from_address(self.url(frontend))), &[1, 2, 3, 4]);
                crowd.buys(20).await;
                begun.send(()).expect("it is waited for");
                while !is_over.load(Ordering::Relaxed) {
                    crowd.buys(1).await;
                }
                crowd.buys(20).await;
                crowd.stop().await
            })
        };
        let ledger = thread::scope(|scope| {
            let customers = scope.spawn(customers);
            is_begun.recv().expect("customers buy");
            let ended = panic::catch_unwind(AssertUnwindSafe(task));
            // Stops the customers even if the task failed.
            is_over.store(true, Ordering::Relaxed);
            if let Err(failure) = ended {
                panic::resume_unwind(failure);
            }
            customers.join().expect("customers buy to the end")
        });
        ledger.has_no_refusals();
        ledger.bought.len()
    }
}

impl Drop for Shop {
    fn drop(&mut self) {
        for machine in [1, 2, 3] {
            self.machines.reconnect(machine);
        }
        self.bookend(1, &["down"]);
        self.bookend(2, &["--here", "down"]);
        // A test that has failed may have left the first machine unable to stop the others.
        for machine in [1, 2, 3] {
            self.machines.lose(machine);
        }
    }
}

fn four_machines() -> Machines {
    Machines::create(4).expect("network namespaces need root and the command ip (Debian: apt-get install iproute2)")
}

#[test]
fn a_code_admits_one_machine_and_no_stranger_with_namespaces() {
    let machines = four_machines();
    let shop = Shop::new(machines, &TWO, TempDir::with_prefix("bookend-machines-").expect("a folder"));

    let (status, says) = shop.bookend(2, &["--here", "up"]);
    assert!(
        status == Some(2) && says.contains("a new shop must be created on the machine that hosts catalogA, 10.77.0.1"),
        "{says}"
    );
    let (status, says) = shop.bookend(1, &["--here", "up"]);
    assert!(status == Some(0) && says.contains("The shop is incomplete until all its machines are running"), "{says}");
    let (status, says) = shop.bookend(2, &["--here", "up"]);
    assert!(status == Some(2) && says.contains("run `bookend host invite` there"), "{says}");

    let mut invitation = shop.command(1, &["host", "invite"]).stdout(Stdio::piped()).spawn().expect("it can be run");
    let mut lines = BufReader::new(invitation.stdout.take().expect("piped")).lines().map_while(Result::ok);
    let command = lines.find(|line| line.contains("bookend host join")).expect("a code");
    let code = command.split_whitespace().last().expect("a code");
    let (address, key) = code.split_once('/').expect("a code");
    let wrong = format!("{address}/{}", key.chars().rev().collect::<String>());
    let (status, says) = shop.bookend(2, &["host", "join", &wrong]);
    assert!(status == Some(1) && says.contains("can't be fetched"), "{says}");
    let (status, says) = shop.bookend(2, &["host", "join", code]);
    assert!(status == Some(0) && says.contains("has joined the shop"), "{says}");
    assert!(invitation.wait().expect("it ends").success());
    let (status, says) = shop.bookend(2, &["host", "join", code]);
    assert!(status == Some(1), "a code works once: {says}");

    let (status, says) = shop.bookend(2, &["--here", "up"]);
    assert!(status == Some(0) && says.contains("All 3 replicas are ready"), "{says}");
    assert_eq!((shop.sells("frontend"), shop.sells("frontendB")), (2, 2));

    let token = fs::read_to_string(shop.data(1).join("cluster.token")).expect("a token");
    let refused = shop.get("catalogA", "/internal/stranded", Some(token.trim()));
    assert!(refused.status == 403 && refused.text.contains("not-encrypted"), "{refused}");
    shop.has_orders("orderA", 2);
    for path in ["/orders", "/orders/1"] {
        shop.get("orderA", path, None).fails(403, "only on one of its machines");
    }
}

#[test]
fn three_machines_sell_while_one_is_lost_with_namespaces_with_ssh() {
    let mut machines = four_machines();
    let folder = TempDir::with_prefix("bookend-machines-").expect("a folder");
    machines.open_ssh(1..=3, folder.path());
    fs::write(folder.path().join("bin/real-copies"), "").expect("written");
    let shop = Shop::new(machines, &THREE, folder);
    let stock = shop.folder.path().join("stock.csv");
    fs::write(&stock, seed::books((1..=4).map(|item| (item, 100_000)))).expect("written");
    let (status, says) = shop.bookend(1, &["up", "--stock", &stock.display().to_string()]);
    assert!(status == Some(0) && says.contains("All 9 replicas are ready"), "{says}");
    assert!(says.contains("10.77.0.3  cartC      started"), "each machine is named: {says}");

    // Secrets are encrypted on the network.
    let password = "correct horse battery";
    let traffic = shop.machines.record(3, || {
        let customer = Customer::from_address(shop.url("frontend"));
        shop.machines.run(CUSTOMERS, async || {
            let account = json!({"email": "ada@example.org", "password": password});
            customer.send(customer.request(Method::POST, "/api/v1/accounts").json(&account)).await.has_status(201);
        });
        shop.sells("frontend");
        shop.bookend(1, &["status"]);
    });
    let shows = |text: &str| traffic.windows(text.len()).any(|bytes| bytes == text.as_bytes());
    assert!(shows("GET /readyz"), "the capture contains the unencrypted public requests");
    let secrets = ["cluster.token", "operator.token"].map(|name| fs::read_to_string(shop.data(1).join(name)));
    let secrets = secrets.map(|secret| secret.expect("a token").trim().to_owned());
    for secret in [secrets[0].as_str(), secrets[1].as_str(), "ada@example.org", password, "uuid", "Set-Cookie"] {
        assert!(!shows(secret), "{secret} was sent unencrypted");
    }

    // The shop survives the loss of machine 1, which has the first replicas, like that of another machine.
    let mut orders = 1;
    for (lost, left) in [(2, "frontend"), (1, "frontendB")] {
        orders += shop.sells_during(left, || shop.machines.lose(lost));
        shop.machines.reconnect(lost);
        let (status, says) = shop.bookend(1, &["up"]);
        assert!(status == Some(0) && says.contains("All 9 replicas are ready"), "{says}");
        shop.has_orders(if lost == 1 { "orderA" } else { "orderB" }, orders);
    }

    // One-way partition: machine 1 receives from machine 2, but its packets to machine 2 are dropped.
    orders += shop.sells_during("frontendB", || {
        shop.machines.block(1, 2);
        orders += shop.sells_during("frontend", || {});
    });
    shop.machines.unblock(1, 2);
    for replica in ["orderA", "orderB"] {
        shop.has_orders(replica, orders);
    }

    let (status, says) = shop.bookend(1, &["kill", "cartC"]);
    assert!(status == Some(0) && says.contains("10.77.0.3  cartC      killed"), "{says}");
    let (status, says) = shop.bookend(1, &["down"]);
    assert!(status == Some(0) && says.matches(" stopped").count() == 9 && !says.contains("killing"), "{says}");
    let log = fs::read_to_string(shop.data(1).join("logs/cartC.log")).expect("logs are collected");
    assert!(log.contains("and will be restarted in"), "{log}");
}

mod total_loss;

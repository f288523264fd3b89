//! A shop on three machines, each with Caddy and keepalived, and a customer who knows only the shared address.

use super::{TIMEOUT, assert_own_rate_limit, caddy_home, exhaust_rate_limit, server_program};
use crate::TITLES;
use parking_lot::Mutex;
use reqwest::{Client, Method};
use serde_json::json;
use std::fs::{self, File};
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};
use tempfile::TempDir;
use tests::commands::output_text;
use tests::{Answer, Customer, Machines, Process, bookend, seed, wait_until};

const SERVERS: [u8; 3] = [1, 2, 3];
const CUSTOMER: u8 = 4;
const OTHER_VISITOR: u8 = 5;
/// The number of the shared address in the network.
const SHARED: u8 = 80;
const REPLICAS: [(&str, u8); 10] = [
    ("frontend", 1),
    ("frontendB", 2),
    ("frontendC", 3),
    ("catalogA", 1),
    ("catalogB", 2),
    ("orderA", 1),
    ("orderB", 3),
    ("cartA", 1),
    ("cartB", 2),
    ("cartC", 3),
];
/// The customer repeats a purchase that has no answer after this time.
const PURCHASE_TIMEOUT: Duration = Duration::from_secs(1);
/// The pause after each request of the customer.
const PAUSE: Duration = Duration::from_millis(50);
/// The limit for the time between two purchases: three times the ten seconds that the manual promises, for slow machines.
const MAX_GAP: Duration = Duration::from_secs(30);

struct Shop {
    machines: Machines,
    folder: TempDir,
    /// When each purchase was confirmed.
    purchases: Mutex<Vec<Instant>>,
}

/// The programs in front of a machine's frontend.
struct Proxy {
    caddy: Process,
    _keepalived: Process,
}

impl Shop {
    fn open() -> Self {
        let machines = Machines::create(OTHER_VISITOR).expect("network namespaces need root and the command ip");
        let folder = TempDir::with_prefix("bookend-proxy-").expect("a folder");
        let shop = Self { machines, folder, purchases: Mutex::default() };
        let ip = |machine| shop.machines.address(machine).to_string();
        let lines =
            (8010..).zip(REPLICAS).map(|(port, (name, at))| format!("{name}_ip={}\n{name}_port={port}\n", ip(at)));
        let env_cfg = format!("{}trusted_proxies={}\n", lines.collect::<String>(), SERVERS.map(ip).join(","));
        for machine in SERVERS {
            fs::create_dir_all(shop.path(machine, "data")).expect("created");
            fs::write(shop.path(machine, "env.cfg"), &env_cfg).expect("written");
        }
        fs::write(shop.path(1, "stock.csv"), seed::books(crate::stock(100_000))).expect("written");
        shop.bookend(1, &["up", "--stock", "stock.csv"]);
        for machine in [2, 3] {
            for entry in fs::read_dir(shop.path(1, "data")).expect("data").map_while(Result::ok) {
                let path = entry.path();
                if path.extension().is_some_and(|extension| extension == "token" || extension == "id") {
                    fs::copy(path, shop.path(machine, "data").join(entry.file_name())).expect("copied");
                }
            }
            shop.bookend(machine, &["up"]);
        }
        shop.wait("both catalogs have units", || {
            shop.bookend(2, &["catalog", "dump", "--name", "catalogB"]).matches(r#""op":"give""#).count()
                >= TITLES.len()
        });
        shop
    }

    fn path(&self, machine: u8, name: &str) -> PathBuf {
        self.folder.path().join(machine.to_string()).join(name)
    }

    fn address(&self) -> Ipv4Addr {
        self.machines.address(SHARED)
    }

    fn url(&self) -> String {
        format!("http://{}", self.address())
    }

    /// Runs a command of `bookend` for one machine, and returns its stdout.
    fn bookend(&self, machine: u8, arguments: &[&str]) -> String {
        let home = self.path(machine, "");
        let mut command = self.machines.command(machine, bookend().path());
        command.current_dir(&home).env("HOME", &home);
        // Only the proxies get the address, because a public shop would refuse the customer's anonymous purchases.
        command.envs((arguments[0] == "proxy").then(|| ("SHOP_URL", self.url())));
        command.env("ENV_CFG", "env.cfg").env("DATA_DIR", "data").args(arguments);
        if arguments[0] != "catalog" {
            command.arg("--here");
        }
        let output = command.output().expect("it can be run");
        assert!(output.status.success(), "{arguments:?} on machine {machine}: {}", output_text(&output));
        String::from_utf8_lossy(&output.stdout).into()
    }

    fn start_proxy(&self, machine: u8) -> Proxy {
        let caddy = self.start_caddy(machine);
        let config = self.bookend(machine, &["proxy", "keepalived", "--address", &self.address().to_string()]);
        fs::write(self.path(machine, "keepalived.conf"), config).expect("written");
        let mut command = self.machines.command(machine, &server_program("keepalived"));
        command.args(["--dont-fork", "--vrrp", "--log-console", "--no-syslog"]);
        command.arg("--use-file").arg(self.path(machine, "keepalived.conf"));
        for (option, name) in [("--pid", "keepalived.pid"), ("--vrrp_pid", "vrrp.pid")] {
            // A machine that boots has no such files.
            drop(fs::remove_file(self.path(machine, name)));
            command.arg(option).arg(self.path(machine, name));
        }
        Proxy { caddy, _keepalived: self.spawn(machine, &mut command) }
    }

    fn start_caddy(&self, machine: u8) -> Process {
        fs::write(self.path(machine, "Caddyfile"), self.bookend(machine, &["proxy", "caddy"])).expect("written");
        let home = self.path(machine, "");
        let mut command = self.machines.command(machine, &server_program("caddy"));
        self.spawn(machine, command.current_dir(&home).envs(caddy_home(&home)).arg("run"))
    }

    fn spawn(&self, machine: u8, command: &mut Command) -> Process {
        let log = File::options().create(true).append(true).open(self.path(machine, "proxy.log")).expect("a log");
        Process::from_command(command.stdout(log.try_clone().expect("a log")).stderr(log)).expect("ip can be run")
    }

    fn wait(&self, what: &str, condition: impl Fn() -> bool + Sync) {
        let probe = async || if condition() { Ok(()) } else { Err(String::new()) };
        self.machines.run(CUSTOMER, async || wait_until(TIMEOUT, what, probe).await);
    }

    /// Waits until exactly one of these machines has the shared address, and returns it.
    fn holder(&self, among: &[u8]) -> u8 {
        self.machines.run(CUSTOMER, async || {
            wait_until(TIMEOUT, "one machine has the address", async || {
                let holders: Vec<_> =
                    among.iter().filter(|at| self.machines.has_address(**at, self.address())).collect();
                if let [holder] = holders[..] { Ok(*holder) } else { Err(format!("these have it: {holders:?}")) }
            })
            .await
        })
    }

    /// Buys until `is_over`. A purchase is repeated with its key until it is confirmed, as a browser's reload does.
    async fn buy_until(&self, is_over: &AtomicBool) {
        let customer = Customer::from_address(self.url());
        for (key, item) in TITLES.into_iter().cycle().enumerate().take_while(|_| !is_over.load(Ordering::Relaxed)) {
            wait_until(TIMEOUT, "the shop sells", async || {
                tokio::time::sleep(PAUSE).await;
                let request = customer.request(Method::POST, "/buy").header("Idempotency-Key", key);
                let answer = customer.send(request.json(&json!({"id": item})).timeout(PURCHASE_TIMEOUT)).await;
                if answer.status == 200 { Ok(()) } else { Err(answer.to_string()) }
            })
            .await;
            self.purchases.lock().push(Instant::now());
        }
    }

    fn purchase_count(&self) -> usize {
        self.purchases.lock().len()
    }

    /// Waits until the customer has bought each title several times more.
    fn sells(&self) {
        let target = self.purchase_count() + 4 * TITLES.len();
        self.wait("the customer buys", || self.purchase_count() >= target);
    }

    /// Causes an event, waits until one of the `capable` machines has the address and sells, and prints the longest time without
    /// a purchase.
    fn survives(&self, event: &str, capable: &[u8], cause: impl FnOnce()) {
        let last_before = self.purchase_count() - 1;
        cause();
        let holder = self.holder(capable);
        self.sells();
        let times = self.purchases.lock()[last_before..].to_vec();
        let gap = times.array_windows().map(|[earlier, later]| *later - *earlier).max().expect("purchases");
        eprintln!("{event}: at most {gap:.1?} without a purchase; machine {holder} has the address");
        assert!(gap < MAX_GAP, "{event}: {gap:?} without a purchase");
    }
}

impl Drop for Shop {
    fn drop(&mut self) {
        for machine in SERVERS {
            self.machines.lose(machine);
            if thread::panicking() {
                let log = fs::read_to_string(self.path(machine, "proxy.log")).unwrap_or_default();
                let lines: Vec<_> = log.lines().filter(|line| !line.contains("health_checker")).collect();
                eprintln!("machine {machine}:\n{}", lines[lines.len().saturating_sub(20)..].join("\n"));
            }
        }
    }
}

/// Stops the customer, also if the test fails.
struct ClosingTime<'a>(&'a AtomicBool);

impl Drop for ClosingTime<'_> {
    fn drop(&mut self) {
        self.0.store(true, Ordering::Relaxed);
    }
}

fn client() -> Client {
    web_client::plain().timeout(TIMEOUT).build().expect("a client")
}

#[test]
fn customers_buy_at_one_address_while_any_machine_is_lost_with_namespaces_with_caddy_with_keepalived() {
    let shop = Shop::open();
    let (machines, url) = (&shop.machines, shop.url());
    let mut first = shop.start_proxy(1);
    shop.holder(&[1]);
    let mut second = shop.start_proxy(2);
    let _third = shop.start_proxy(3);

    let is_over = AtomicBool::new(false);
    thread::scope(|scope| {
        let _closing_time = ClosingTime(&is_over);
        scope.spawn(|| machines.run(CUSTOMER, async || shop.buy_until(&is_over).await));
        shop.sells();
        // It keeps the address, so two machines have it when it returns.
        shop.survives("all packets of machine 1 are dropped", &[2, 3], || machines.isolate(1));
        shop.survives("machine 1 returns", &SERVERS, || machines.reconnect(1));
        shop.survives("Caddy ends on machine 1", &[2, 3], || first.caddy.kill());
        shop.survives("Caddy returns", &SERVERS, || first.caddy = shop.start_caddy(1));
        shop.survives("machine 2 loses its power", &[1, 3], || machines.lose(2));
        shop.survives("machine 2 boots", &SERVERS, || {
            second = shop.start_proxy(2);
            // keepalived removes the address at its start, as the loss of power would have.
            shop.wait("machine 2 has booted without the address", || !machines.has_address(2, shop.address()));
            machines.reconnect(2);
            shop.bookend(2, &["up"]);
        });
        shop.survives("the link of machine 3 is down", &[1, 2], || machines.disconnect(3));
        shop.survives("machine 3 returns", &SERVERS, || machines.reconnect(3));
        let holder = shop.holder(&SERVERS);
        let (frontend, _) = REPLICAS.into_iter().find(|(_, machine)| *machine == holder).expect("a frontend");
        shop.survives("the frontend at the address stops", &SERVERS, || {
            shop.bookend(holder, &["down", frontend]);
        });
    });

    // Now Caddy uses the frontend of another machine, which has to trust it.
    machines.run(CUSTOMER, async || exhaust_rate_limit(&client(), &url).await);
    machines.run(OTHER_VISITOR, async || assert_own_rate_limit(&client(), &url).await);

    let port = 8010 + REPLICAS.iter().position(|(name, _)| *name == "orderA").expect("a replica");
    let orders = format!("http://{}:{port}/orders", machines.address(1));
    machines.run(1, async || {
        wait_until(TIMEOUT, "each confirmed purchase is one order", async || {
            let count = Answer::to(client().get(&orders)).await.text.matches("\"uuid\"").count();
            if count == shop.purchase_count() { Ok(()) } else { Err(format!("{count} of {}", shop.purchase_count())) }
        })
        .await;
    });
}

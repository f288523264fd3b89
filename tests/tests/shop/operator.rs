//! Tests of `./runme.sh` as an operator uses it: up, status, down, and automatic restarts.

use std::fs;
use std::net::TcpListener;
use std::process::{Command, Output};
use std::time::Duration;
use tests::{Answer, Builder, Cluster, Customer, TemporaryShop, programs, repository, seed, wait_until};

/// A shop run by `runme.sh`. Dropping it stops the shop.
struct Site {
    files: TemporaryShop,
}

/// The output and exit status of a command.
struct CommandOutput {
    code: Option<i32>,
    text: String,
}

impl Site {
    fn new() -> Self {
        Self::with_replicas(&Cluster::pairs())
    }

    fn with_replicas(replicas: &Builder) -> Self {
        Self { files: replicas.files() }
    }

    /// Runs `./runme.sh` with these arguments and additional environment variables.
    fn runs(&self, arguments: &[&str], more: &[(&str, &str)]) -> CommandOutput {
        let mut command = self.files.direct(Command::new(repository().join("runme.sh")));
        command.args(arguments).env("BIN_DIR", programs()).envs(more.iter().copied());
        let Output { status, stdout, stderr } = command.output().expect("runme.sh can be run");
        let text = format!("{}{}", String::from_utf8_lossy(&stdout), String::from_utf8_lossy(&stderr));
        CommandOutput { code: status.code(), text }
    }

    /// Runs a subcommand of `catalog`.
    fn catalog(&self, arguments: &[&str]) -> CommandOutput {
        self.runs(&[&["catalog"], arguments].concat(), &[])
    }

    fn pid(&self, name: &str) -> Option<u32> {
        fs::read_to_string(self.files.data().join("run").join(format!("{name}.pid"))).ok()?.trim().parse().ok()
    }

    fn kills(&self, name: &str) -> u32 {
        let pid = self.pid(name).expect("it runs");
        let killed = Command::new("kill").arg("-9").arg(pid.to_string()).status().expect("`kill` can be run");
        assert!(killed.success());
        pid
    }

    async fn get(&self, replica: &str, path: &str) -> Answer {
        Customer::from_address(self.files.url(replica)).get(path).await
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        let output = self.runs(&["down"], &[]);
        if std::thread::panicking() {
            eprintln!("{}", output.text);
        }
    }
}

impl CommandOutput {
    #[track_caller]
    fn ended_with(&self, code: i32) -> &Self {
        assert_eq!(self.code, Some(code), "{}", self.text);
        self
    }

    #[track_caller]
    fn says(&self, times: usize, words: &str) -> &Self {
        assert_eq!(self.text.matches(words).count(), times, "{words:?} in: {}", self.text);
        self
    }
}

/// Waits until the two catalogs together hold the whole opening stock, and each holds some units.
async fn can_sell_all(site: &Site) {
    let stocked = seed::units(seed::SAMPLES).values().sum::<u64>();
    wait_until(Duration::from_secs(20), &format!("{stocked} units can be sold"), async || {
        let mut held = [0; 2];
        for (catalog, held) in ["catalogA", "catalogB"].into_iter().zip(&mut held) {
            *held = site.get(catalog, "/readyz").await.integer("/detail/units_held");
        }
        let all = held.iter().sum::<u64>() == stocked && held.iter().all(|held| *held > 0);
        if all { Ok(()) } else { Err(format!("{held:?} can be sold")) }
    })
    .await;
}

const NAMES: [&str; 5] = ["catalogA", "catalogB", "orderA", "orderB", "frontend"];

#[tokio::test]
async fn up_and_down_are_idempotent_and_keep_the_data() {
    let site = Site::new();
    site.runs(&["status"], &[]).ended_with(1).says(5, "stopped");
    site.runs(&["up"], &[]).ended_with(0).says(5, "started (pid").says(1, "All 5 replicas are ready");
    let pids = NAMES.map(|name| site.pid(name));
    site.runs(&["up"], &[]).ended_with(0).says(5, "already running");
    assert_eq!(NAMES.map(|name| site.pid(name)), pids, "nothing was started twice");
    site.runs(&["status"], &[]).ended_with(0).says(5, " ready").says(0, "unsupervised");

    let bought = site.get("frontend", "/buy?id=1").await;
    let number = bought.has_status(200).integer("/order/id");
    site.runs(&["down"], &[]).ended_with(0).says(5, "stopped");
    site.runs(&["down"], &[]).ended_with(0).says(1, "Nothing is running.");
    assert_eq!(site.get("frontend", "/healthz").await.status, 0, "the frontend no longer answers");

    site.runs(&["up"], &[]).ended_with(0).says(5, "started (pid").says(0, "opening stock");
    for order in ["orderA", "orderB"] {
        site.get(order, &format!("/orders/{number}")).await.has_status(200);
    }
    let left = site.get("frontend", "/lookup?id=1").await;
    assert_eq!(left.integer("/item/0/count"), seed::units(seed::SAMPLES)[&1] - 1, "{left}");
}

#[tokio::test]
async fn up_and_down_take_several_names_and_status_names_the_stand_in() {
    let site = Site::new();
    site.runs(&["up", "catalogB"], &[]).ended_with(2).says(1, "has not been opened yet");
    site.runs(&["up"], &[]).ended_with(0);
    site.runs(&["down", "catalogB", "orderB"], &[]).ended_with(0).says(1, "catalogA stands in for catalogB");
    site.runs(&["status"], &[]).ended_with(1).says(1, "stopped, and catalogA stands in").says(3, " ready");
    site.runs(&["up", "catalogB", "catalogQ"], &[]).ended_with(2).says(1, "has no catalogQ");
    site.runs(&["up", "catalogB"], &[]).ended_with(0).says(1, "started (pid");
    site.runs(&["status"], &[]).ended_with(1).says(0, "stands in").says(4, " ready");

    site.runs(&["down", "catalogA", "catalogB"], &[]).ended_with(0).says(1, "nothing can be sold");
    site.runs(&["up", "orderB", "catalogA"], &[]).ended_with(0).says(2, "started (pid");
    site.runs(&["status"], &[]).says(1, "stopped, and no catalog stands in");
    site.get("frontend", "/buy?id=1").await.has_status(200);
}

#[tokio::test]
async fn a_killed_replica_is_started_again_by_itself_within_a_second() {
    let site = Site::new();
    site.runs(&["up"], &[]).ended_with(0);
    for name in NAMES {
        let killed = site.kills(name);
        wait_until(Duration::from_secs(1), &format!("{name} runs again"), async || match site.pid(name) {
            Some(pid) if pid != killed && site.get(name, "/healthz").await.status == 200 => Ok(()),
            pid => Err(format!("its process is {pid:?}, killed was {killed}")),
        })
        .await;
    }
    wait_until(Duration::from_secs(10), "everything is ready", async || {
        let status = site.runs(&["status"], &[]);
        if status.code == Some(0) { Ok(()) } else { Err(status.text) }
    })
    .await;
    site.get("frontend", "/buy?id=1").await.has_status(200);
}

#[tokio::test]
async fn without_supervision_a_killed_replica_stays_dead_until_the_next_up() {
    let site = Site::new();
    let alone = [("SUPERVISE", "off")];
    site.runs(&["up"], &alone).ended_with(0);
    site.runs(&["status"], &[]).ended_with(0).says(5, "unsupervised");
    site.kills("orderB");
    wait_until(Duration::from_secs(5), "the status says so", async || {
        let status = site.runs(&["status"], &[]);
        if status.code == Some(1) && status.text.contains("stopped") { Ok(()) } else { Err(status.text) }
    })
    .await;
    site.get("frontend", "/buy?id=1").await.has_status(200);
    site.runs(&["up"], &alone).ended_with(0).says(4, "already running").says(1, "started (pid");
    site.runs(&["status"], &[]).ended_with(0);
    let logs = site.runs(&["logs", "orderB"], &[]);
    assert!(logs.ended_with(0).text.contains("listening"), "{}", logs.text);
}

#[tokio::test]
async fn failed_start_is_explained_and_leaves_nothing_running() {
    let site = Site::new();
    let busy = TcpListener::bind(("127.0.0.1", site.files.port("catalogB"))).expect("the port is free");
    site.runs(&["up"], &[]).ended_with(1).says(1, &format!("Port {}", site.files.port("catalogB"))).says(0, "started");
    drop(busy);
    let good = fs::read_to_string(site.files.env_cfg()).expect("it is there");
    fs::write(site.files.env_cfg(), good.replace("orderB_port=", "orderB_prt=")).expect("it can be written");
    let wrong = site.runs(&["up"], &[]);
    assert!(wrong.ended_with(2).text.contains("orderB_prt"), "{}", wrong.text);
    site.runs(&["nonsense"], &[]).ended_with(2).says(1, "unrecognized subcommand 'nonsense'");
    site.runs(&["up"], &[("BIN_DIR", "/no/such/directory")]).ended_with(1).says(1, "/no/such/directory");
    fs::write(site.files.env_cfg(), good).expect("it can be written");
    site.runs(&["status"], &[]).ended_with(1).says(5, "stopped");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn reload_restarts_outdated_replicas_in_turn_while_selling() {
    let mut site = Site::new();
    // The stock must not run out: while a replica restarts, the shop can't give a definite "sold out".
    let stock = site.files.folder().join("plenty.csv");
    fs::write(&stock, seed::books((1..=7).map(|id| (id, 100_000)))).expect("it can be written");
    site.runs(&["up"], &[("SEED", &stock.to_string_lossy())]).ended_with(0);
    site.runs(&["reload"], &[]).ended_with(0).says(0, "restarted").says(5, "already running");
    let before = NAMES.map(|name| site.pid(name));
    for name in ["catalogC", "orderC"] {
        site.files.add_replica(name).expect("env.cfg can be written");
    }
    let over = std::sync::atomic::AtomicBool::new(false);
    let buying = async {
        let mut bought = 0;
        while !over.load(std::sync::atomic::Ordering::Relaxed) {
            let answer = site.get("frontend", &format!("/buy?id={}", 1 + bought % 7)).await;
            assert_eq!(answer.status, 200, "{answer}");
            bought += 1;
        }
        bought
    };
    let (bought, output) = std::thread::scope(|scope| {
        let runtime = tokio::runtime::Handle::current();
        let buyer = scope.spawn(move || runtime.block_on(buying));
        let output = tokio::task::block_in_place(|| site.runs(&["reload"], &[]));
        over.store(true, std::sync::atomic::Ordering::Relaxed);
        (buyer.join().expect("no purchase was refused"), output)
    });
    output.ended_with(0).says(4, "restarted (pid").says(2, " started (pid").says(1, "is the only frontend");
    assert!(bought > 0, "purchases succeeded during the reload");
    let after = NAMES.map(|name| site.pid(name));
    let same: Vec<_> =
        NAMES.iter().zip(before.iter().zip(&after)).filter(|(_, (a, b))| a == b).map(|(n, _)| *n).collect();
    assert_eq!(same, ["frontend"]);
    site.runs(&["status"], &[]).ended_with(0).says(7, " ready");
    site.runs(&["reload", "frontend"], &[]).ended_with(0).says(1, "restarted (pid");
    site.runs(&["reload", "catalogQ"], &[]).ended_with(2).says(1, "has no catalogQ");
    site.runs(&["reload"], &[]).ended_with(0).says(0, "restarted (pid");
    site.runs(&["down", "orderC"], &[]).ended_with(0).says(1, "stopped");
    site.runs(&["down", "orderC"], &[]).ended_with(0).says(1, "orderC is not running");
    site.runs(&["status"], &[]).ended_with(1).says(6, " ready").says(1, "stopped");
}

#[tokio::test]
async fn a_catalog_is_taken_away_and_nothing_of_the_stock_goes_with_it() {
    let site = Site::with_replicas(&Cluster::pairs().catalogs(3));
    site.runs(&["up"], &[]).ended_with(0);
    site.get("frontend", "/buy?id=1").await.has_status(200);
    wait_until(Duration::from_secs(30), "catalogC has its share", async || {
        let ready = site.get("catalogC", "/readyz").await;
        if ready.integer("/detail/units_held") > 200 { Ok(()) } else { Err(ready.to_string()) }
    })
    .await;
    site.runs(&["down", "catalogC"], &[]).ended_with(0).says(1, "stopped");
    site.catalog(&["retire", "catalogC"]).ended_with(0).says(1, "took over");
    let config = fs::read_to_string(site.files.env_cfg()).expect("it is there");
    let without: Vec<&str> = config.lines().filter(|line| !line.starts_with("catalogC")).collect();
    fs::write(site.files.env_cfg(), without.join("\n")).expect("it can be written");
    site.runs(&["reload"], &[]).ended_with(0).says(4, "restarted (pid").says(1, "is the only frontend");
    site.runs(&["reload", "frontend"], &[]).ended_with(0).says(1, "restarted (pid");
    site.runs(&["status"], &[]).ended_with(0).says(5, " ready");
    let list = site.catalog(&["retire", "--list"]);
    list.ended_with(0).says(1, ": 0 units of 0 titles (it was retired at entry");
    let left = site.get("frontend", "/lookup?id=1").await.has_status(200).integer("/item/0/count");
    for _ in 0..left {
        site.get("frontend", "/buy?id=1").await.has_status(200);
    }
    site.get("frontend", "/buy?id=1").await.has_status(404);
    // Its data still exists. When added again, it joins as a new replica.
    fs::write(site.files.env_cfg(), config).expect("it can be written");
    site.catalog(&["join", "--name", "catalogC"]).ended_with(0).says(1, "catalogC has read");
}

#[tokio::test]
async fn restore_recovers_all_units_and_alerts_on_lost_data() {
    let site = Site::new();
    site.runs(&["up"], &[]).ended_with(0).says(0, "ALARM");
    can_sell_all(&site).await;
    let (backup, lost) = (site.files.folder().join("backup"), site.files.data().join("catalogB"));
    let (directory, file) = (backup.to_string_lossy(), backup.join("catalogB.db"));
    let file = file.to_string_lossy();
    site.catalog(&["backup", "--name", "catalogB", &directory]).ended_with(0);

    site.runs(&["down", "catalogB"], &[]).ended_with(0);
    site.catalog(&["restore", "--name", "catalogB", &file, "--replace"]).ended_with(0).says(1, "Next: bookend up");
    site.runs(&["up"], &[]).ended_with(0).says(0, "ALARM");
    can_sell_all(&site).await;

    // Stopped together, the catalogs hand nothing over.
    site.runs(&["down", "catalogA", "catalogB"], &[]).ended_with(0);
    fs::remove_dir_all(lost).expect("the disk is lost");
    site.catalog(&["restore", "--name", "catalogB", &file]).ended_with(0).says(1, "catalog retire catalogB");
    let up = site.runs(&["up"], &[]);
    up.ended_with(0).says(1, "ALARM");
    site.runs(&["status"], &[]).ended_with(1).says(1, "ALARM").says(5, " ready");
    let command = up.text.lines().find(|line| line.ends_with("retire catalogB")).expect("the command is named");
    let pasted = Command::new("bash").args(["-c", command]).output().expect("bash can be run");
    assert!(pasted.status.success(), "{command}: {pasted:?}");
    can_sell_all(&site).await;
    wait_until(Duration::from_secs(10), "the alarm is over", async || {
        let status = site.runs(&["status"], &[]);
        if status.text.contains("ALARM") { Err(status.text) } else { Ok(()) }
    })
    .await;
}

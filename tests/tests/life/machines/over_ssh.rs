//! Machines that are started over SSH: reboots, failures, commands for their replicas, and the loss of the first machine.

use super::{CUSTOMERS, Shop, THREE, four_machines};
use crate::shop_backups::names_in;
use std::fs::{self, Permissions};
use std::io::{BufRead as _, BufReader};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};
use std::time::Duration;
use tempfile::TempDir;
use tests::commands::output_text;
use tests::{assert_has, wait_until};

const TIMEOUT: Duration = Duration::from_secs(30);
/// A login script that prints to both streams, also when it ends, and leaves the home.
const NOISY_LOGIN: &str = "printf 'NOISE\\nNOISE'; printf NOISE >&2; trap 'echo NOISE' EXIT; cd /\n";
const OWN_CRONTAB: &str = "# Mine.\n0 3 * * * tidy\n";
const SHOP_URL: &str = "https://books.example.org";

impl Shop {
    fn on_three_machines() -> Self {
        let mut machines = four_machines();
        let folder = TempDir::with_prefix("bookend-machines-").expect("a folder");
        machines.open_ssh(1..=3, folder.path());
        Self::new(machines, &THREE, folder)
    }

    fn write(&self, machine: u8, file: &str, text: &str) {
        let path = self.home(machine).join(file);
        fs::create_dir_all(path.parent().expect("a folder")).expect("created");
        fs::write(path, text).expect("written");
    }

    fn read(&self, machine: u8, file: &str) -> String {
        fs::read_to_string(self.home(machine).join(file)).unwrap_or_default()
    }

    /// The shop's directory on a machine that is started over SSH.
    fn directory(&self, machine: u8) -> PathBuf {
        names_in(&self.home(machine).join(".local/share/bookend")).pop().expect("a shop")
    }

    /// Runs a command on the first machine, checks its exit status, and returns what it printed.
    #[track_caller]
    fn exits(&self, status: i32, arguments: &[&str]) -> String {
        let (code, output) = self.bookend(1, arguments);
        assert!(code == Some(status) && !output.contains("NOISE"), "{arguments:?} ends with {code:?}: {output}");
        output
    }

    /// The command with which the owner runs a script after a login on a machine.
    fn login(&self, machine: u8, script: &str) -> std::process::Command {
        let folder = self.folder.path();
        let mut ssh = self.machines.command(CUSTOMERS, &folder.join("bin/ssh"));
        ssh.env("PATH", format!("{}:{}", folder.join("bin").display(), std::env::var("PATH").expect("a path")));
        ssh.args(["-o", "StrictHostKeyChecking=accept-new", "-i"]).arg(folder.join("key"));
        ssh.arg(self.machines.address(machine).to_string()).arg(format!("exec $SHELL -l -c '{script}'"));
        ssh.stdin(Stdio::null());
        ssh
    }

    #[track_caller]
    fn run_on(&self, machine: u8, script: &str) -> String {
        let output = self.login(machine, script).output().expect("ssh can be run");
        assert!(output.status.success(), "{script}: {}", output_text(&output));
        output_text(&output)
    }

    /// The commands that the cron and the systemd of a machine would run at boot.
    fn boot_commands(&self, machine: u8) -> Vec<String> {
        let units = names_in(&self.home(machine).join("enabled"));
        let mut texts: Vec<String> = units.iter().map(|unit| fs::read_to_string(unit).expect("a unit")).collect();
        texts.push(self.read(machine, "crontab"));
        let commands = texts.iter().flat_map(|text| text.lines());
        let commands = commands.filter_map(|line| line.strip_prefix("@reboot ").or(line.strip_prefix("ExecStart=")));
        commands.map(str::to_owned).collect()
    }

    /// Runs a command as cron does: in the user's home, and with nearly no environment.
    fn boot(&self, machine: u8, command: &str) -> Child {
        // The first machine uses the program of the tests, which the mount could hide.
        let home = if machine == 1 { "cd \"$0\"" } else { "mount --bind \"$0\" ~ && cd" };
        let script = format!("{home} && exec env -i HOME=\"$PWD\" PATH=/usr/bin:/bin sh -c \"$1\"");
        let mut shell = self.machines.command(machine, Path::new("sh"));
        shell.args(["-c", &script]).arg(self.home(machine)).arg(command).stderr(Stdio::null());
        shell.spawn().expect("a shell")
    }

    fn change_address(&self, machine: u8, change: &str) {
        let address = format!("{}/24", self.machines.address(machine));
        let mut ip = self.machines.command(machine, Path::new("ip"));
        assert!(ip.args(["address", change, &address, "dev", "eth0"]).status().expect("ip can be run").success());
    }

    fn wait_for(&self, what: &str, condition: impl Fn() -> Result<(), String> + Sync) {
        self.machines.run(CUSTOMERS, async || wait_until(TIMEOUT, what, async || condition()).await);
    }

    /// Waits until a command succeeds on the first machine.
    fn wait_for_success(&self, arguments: &[&str]) {
        self.wait_for(&arguments.join(" "), || match self.bookend(1, arguments) {
            (Some(0), _) => Ok(()),
            (_, output) => Err(output),
        });
    }
}

fn mode_of(file: &Path) -> u32 {
    fs::metadata(file).expect("the file exists").permissions().mode() & 0o777
}

#[test]
fn an_open_shop_returns_after_a_power_cut_and_a_closed_one_does_not_with_namespaces_with_ssh() {
    let shop = Shop::on_three_machines();
    shop.write(2, "has-systemd", "");
    shop.write(3, "crontab", OWN_CRONTAB);
    let up = shop.command(1, &["up"]).env("SHOP_URL", SHOP_URL).output().expect("it can be run");
    assert!(up.status.success(), "{}", output_text(&up));
    assert_has(&output_text(&up), &["To change that, run `bookend host autostart on`"]);
    assert_eq!(shop.boot_commands(1), [""; 0], "the first machine waits for its owner's choice");

    // These commands are typed without the settings of `up`.
    shop.exits(0, &["host", "autostart", "on"]);
    shop.exits(0, &["host", "autostart", "on"]);
    shop.exits(0, &["reload"]);
    let commands = [1, 2, 3].map(|machine| match shop.boot_commands(machine).as_slice() {
        [command] => (machine, command.clone()),
        commands => panic!("machine {machine} has {commands:?}"),
    });
    assert!(shop.home(2).join("lingers").exists() && shop.read(2, "crontab").is_empty());
    assert!(shop.read(3, "crontab").starts_with(OWN_CRONTAB));
    // The address makes the shop public, so a purchase without a customer needs a token.
    let token = fs::read_to_string(shop.data(1).join("operator.token")).expect("a token");
    let sells = || {
        shop.get("frontendB", "/buy?id=1", None).has_status(401);
        shop.machines.run(2, async || {
            let customer = tests::Customer::from_address(shop.url("frontendB"));
            let request = customer.request(reqwest::Method::GET, "/buy?id=1").bearer_auth(token.trim());
            customer.send(request).await.has_status(200);
        });
    };
    sells();

    // The files with the process ids stay, and machine 2 gets its address late.
    for machine in 1..=3 {
        shop.machines.lose(machine);
        shop.machines.reconnect(machine);
    }
    shop.change_address(2, "delete");
    let boots = commands.each_ref().map(|(machine, command)| shop.boot(*machine, command));
    shop.wait_for("machine 2 waits for its address", || {
        let log = fs::read_to_string(shop.directory(2).join("data/logs/autostart.log")).unwrap_or_default();
        if log.contains("has no replica at any of this machine's addresses") { Ok(()) } else { Err(log) }
    });
    shop.change_address(2, "add");
    for mut boot in boots {
        assert!(boot.wait().expect("it ends").success());
    }
    shop.wait_for_success(&["status"]);
    sells();
    shop.has_orders("orderA", 2);
    for pid_file in [shop.data(1).join("run/frontend.pid"), shop.directory(2).join("data/run/frontendB.pid")] {
        let pid = fs::read_to_string(pid_file).expect("a process id");
        let environment = fs::read_to_string(format!("/proc/{}/environ", pid.trim())).expect("it runs");
        assert_has(&environment, &[&format!("SHOP_URL={SHOP_URL}\0")]);
    }

    shop.exits(0, &["down"]);
    assert_eq!(shop.read(3, "crontab"), OWN_CRONTAB);
    assert_eq!(names_in(&shop.home(2).join(".config/systemd/user")), Vec::<PathBuf>::new());
    for (machine, command) in &commands {
        assert_eq!(shop.boot_commands(*machine), [""; 0]);
        assert!(!shop.boot(*machine, command).wait().expect("it ends").success(), "a forgotten entry starts nothing");
    }

    // Choices outlast `down`.
    shop.run_on(3, "bookend host autostart off");
    shop.exits(0, &["up"]);
    assert_eq!([1, 2, 3].map(|machine| shop.boot_commands(machine).len()), [1, 1, 0]);
}

#[test]
fn commands_reach_other_machines_and_fail_if_they_cannot_with_namespaces_with_ssh() {
    let shop = Shop::on_three_machines();
    for machine in [2, 3] {
        shop.write(machine, "login.sh", NOISY_LOGIN);
    }
    shop.write(2, "no-cron", "");
    shop.write(3, ".local/bin/bookend", "another program");
    // The home is a mount that only this machine's SSH server sees.
    shop.run_on(3, "mount -o remount,bind,noexec ~");
    let output = shop.exits(1, &["up"]);
    assert_has(&output, &["the program does not run on 10.77.0.3: programs in the user's .local/share/bookend can't"]);
    assert_has(&output, &["10.77.0.3 did not start: see the error above. The other replicas are still running"]);
    assert_has(&output, &["10.77.0.2  Warning: this machine's replicas will not start at boot"]);
    shop.sells("frontendB");
    shop.exits(0, &["up", "--here"]);

    shop.run_on(3, "mount -o remount,bind,exec ~");
    assert_has(&shop.exits(0, &["up"]), &[".local/bin/bookend is another program"]);
    assert_eq!(shop.read(3, ".local/bin/bookend"), "another program");
    assert_has(&shop.run_on(2, "cd /tmp && bookend status"), &["cartC"]);
    assert_eq!(mode_of(&shop.directory(2).join("env.cfg")), 0o600);

    let backups = shop.folder.path().join("backups");
    let directory = backups.to_str().expect("a plain path");
    for (tier, name) in [("catalog", "catalogB"), ("order", "orderB"), ("cart", "cartC")] {
        assert_has(&shop.exits(0, &[tier, "check", "--name", name]), &["10.77.0."]);
        shop.exits(0, &[tier, "backup", "--name", name, directory]);
        let file = backups.join(format!("{name}.db"));
        assert_eq!(mode_of(&file), 0o600);
        // `restore` checks the whole file.
        let mut restore = shop.command(1, &[tier, "restore", "--name", name]);
        let restored = restore.arg(&file).env("DATA_DIR", shop.data(4)).output().expect("it can be run");
        assert!(restored.status.success(), "{}", output_text(&restored));
    }
    assert_has(&shop.exits(1, &["cart", "backup", "--name", "cartC", directory]), &["cartC.db already exists"]);
    let left = names_in(&shop.directory(3).join("data"));
    assert!(!left.iter().any(|file| file.to_string_lossy().contains("/backup-")), "{left:?}");
    assert_has(&shop.exits(0, &["logs", "cartC"]), &["\"timestamp\""]);

    // A login that runs no command fails at once, where a lost machine takes the time of a timeout.
    shop.write(3, "login.sh", "echo 'This account is not available.'; exit 0\n");
    let other = backups.join("other");
    for command in [
        &["cart", "backup", "--name", "cartC", other.to_str().expect("a plain path")][..],
        &["cart", "check", "--name", "cartC"],
        &["host", "add", "10.77.0.3"],
        &["kill", "cartC"],
        &["logs"],
        &["reload"],
        &["down"],
    ] {
        assert_has(&shop.exits(1, command), &["ended without running the command (This account is not available.)"]);
    }
    assert_eq!(names_in(&other), Vec::<PathBuf>::new());
    shop.write(3, "login.sh", "");

    let env_cfg = shop.folder.path().join("env.cfg");
    let correct = fs::read_to_string(&env_cfg).expect("a file");
    fs::write(&env_cfg, format!("{correct}mistake\n")).expect("written");
    assert_has(&shop.exits(1, &["down"]), &["the shop may still be running on other machines"]);
    fs::write(&env_cfg, correct).expect("written");
}

/// Follows the steps of `docs/server/machines.md`.
#[test]
fn the_first_machine_is_replaced_with_namespaces_with_ssh() {
    let shop = Shop::on_three_machines();
    shop.exits(0, &["up"]);
    shop.sells("frontend");
    shop.machines.lose(1);
    fs::remove_dir_all(shop.data(1)).expect("removed");
    shop.machines.reconnect(1);
    shop.wait_for("the new machine is in the network", || {
        let (_, output) = shop.bookend(1, &["status"]);
        let is_ready = |line: &str| line.starts_with("frontendB") && !line.contains("not ready");
        if output.lines().any(is_ready) { Ok(()) } else { Err(output) }
    });
    let env_cfg = shop.folder.path().join("env.cfg");
    let (old, new) = (fs::read_to_string(&env_cfg).expect("a file"), "# The file of a new installation.\n");
    fs::write(&env_cfg, new).expect("written");
    fs::set_permissions(&env_cfg, Permissions::from_mode(0o644)).expect("changed");

    let mut invitation = shop.login(2, "bookend host invite").stdout(Stdio::piped()).spawn().expect("ssh can be run");
    let mut lines = BufReader::new(invitation.stdout.take().expect("piped")).lines().map_while(Result::ok);
    let command = lines.find(|line| line.contains("bookend host join")).expect("a code");
    shop.exits(0, &command.split_whitespace().skip(1).collect::<Vec<_>>());
    assert!(invitation.wait().expect("it ends").success());
    assert_eq!((fs::read_to_string(&env_cfg).expect("a file"), mode_of(&env_cfg)), (old, 0o600));
    shop.exits(0, &["up"]);
    shop.exits(0, &["catalog", "retire", "catalogA"]);
    shop.exits(0, &["checked"]);
    shop.exits(0, &["host", "autostart", "on"]);
    shop.wait_for_success(&["status"]);

    shop.sells("frontend");
    shop.has_orders("orderA", 2);
    assert_eq!(shop.exits(0, &["down"]).matches(" stopped").count(), 9);
}

#[test]
fn an_update_backs_up_and_restarts_all_machines_with_namespaces_with_ssh() {
    let shop = Shop::on_three_machines();
    assert_has(
        &shop.exits(0, &["up", "--url", SHOP_URL]),
        &["A proxy has to pass", &format!("{SHOP_URL}/desk/welcome")],
    );
    shop.get("frontendB", "/metrics", None).has_status(401);
    // With one more byte, the kept program is another version.
    let kept = shop.data(1).join("program/1/bookend");
    fs::File::options()
        .append(true)
        .open(&kept)
        .and_then(|file| file.set_len(file.metadata()?.len() + 1))
        .expect("written");
    let output = shop.exits(0, &["up"]);
    assert_eq!((output.matches("verified").count(), output.matches(" stopped").count()), (1, THREE.len()), "{output}");
    assert_has(&shop.exits(2, &["rollback"]), &[&kept.display().to_string(), ".bookend"]);
    shop.exits(0, &["down"]);
}

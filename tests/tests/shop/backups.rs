//! Scheduled backups, and the desk's page about them.

use reqwest::Method;
use reqwest::header::{ACCEPT_ENCODING, COOKIE};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tests::commands::{RECIPIENT, beside, output_text, succeeds};
use tests::desk::{at_desk, saves_backup_key, sends_form, sends_from, signs_in_as};
use tests::service::until_status;
use tests::{Answer, Builder, Cluster, Customer, assert_has, assert_lacks, hidden, wait_until};

const PAGE: &str = "/desk/settings/backups";
const TIMEOUT: Duration = Duration::from_secs(40);

fn shop_with_few_books() -> Builder {
    Cluster::builder().stock("id,title,topic,price,units\n1,Emma,novels,10,5\n")
}

/// Returns the folder with `env.cfg`.
fn folder(shop: &Cluster) -> &Path {
    shop.paths().root().parent().expect("the folder of the shop")
}

/// Replaces the settings of backups in `env.cfg`, and has them encrypted.
fn configure(shop: &Cluster, lines: &[&str]) {
    let path = folder(shop).join("env.cfg");
    let text = fs::read_to_string(&path).expect("env.cfg can be read");
    let all: Vec<&str> = text
        .lines()
        .filter(|line| !line.starts_with("backup_"))
        .chain([RECIPIENT])
        .chain(lines.iter().copied())
        .collect();
    let draft = path.with_extension("new");
    fs::write(&draft, all.join("\n")).expect("env.cfg can be written");
    fs::rename(draft, path).expect("env.cfg can be replaced");
}

/// Returns the names of the encrypted backups in a directory, newest first.
fn backups_in(directory: &Path) -> Vec<String> {
    let paths = fs::read_dir(directory).into_iter().flatten().map(|entry| entry.expect("a file").path());
    let paths = paths.filter(|path| path.extension().is_some_and(|extension| extension == "age"));
    let mut names: Vec<String> = paths.filter_map(|path| Some(path.file_name()?.to_str()?.to_owned())).collect();
    names.sort_by(|one, other| other.cmp(one));
    names
}

/// Returns the names of the backups that a page offers.
fn downloads(page: &Answer) -> Vec<String> {
    let links = page.text.split("<a href=\"/desk/settings/backups/").skip(1);
    links.filter_map(|rest| Some(rest.split('"').next()?.to_owned())).collect()
}

async fn wait_for(what: &str, is_true: impl Fn() -> bool) {
    wait_until(TIMEOUT, what, async || is_true().then_some(()).ok_or_else(String::new)).await;
}

async fn is_step_open(desk: &Customer) -> bool {
    desk.opens("/desk/settings/checklist").await.has_status(200).text.contains("<li data-step=\"backups\"")
}

async fn wait_for_finished_step(desk: &Customer) {
    let is_done = async || (!is_step_open(desk).await).then_some(()).ok_or_else(String::new);
    wait_until(TIMEOUT, "the checklist's step is done", is_done).await;
}

async fn back_up(desk: &Customer) {
    sends_from(desk, PAGE, PAGE, &[]).await.has_status(303);
}

/// Restarts `frontendB` with a data directory of its own, as it has on another machine.
async fn move_second_frontend(shop: &Cluster) -> PathBuf {
    let data = folder(shop).join("other-data");
    fs::create_dir(&data).expect("the directory can be made");
    for entry in fs::read_dir(shop.paths().root()).expect("the data directory").flatten() {
        if entry.path().is_file() {
            fs::copy(entry.path(), data.join(entry.file_name())).expect("a secret can be copied");
        }
    }
    shop.stop("frontendB").await;
    shop.launch_in("frontendB", &[("DATA_DIR", &data)]);
    shop.wait_until_ready("frontendB").await;
    data
}

#[tokio::test]
async fn backups_are_daily_without_a_setting() {
    let shop = shop_with_few_books().start().await;
    at_desk(&shop, "Ann").await.opens(PAGE).await.has_text(&["Schedule Every day", "Next backup"]);
}

#[tokio::test]
async fn a_backup_is_downloaded_only_with_a_saved_key() {
    const KEY_PAGE: &str = "/desk/settings/backup-key";
    let shop = shop_with_few_books().start().await;
    let desk = at_desk(&shop, "Ann").await;
    back_up(&desk).await;
    let page = desk.wait_for_text(&format!("{PAGE}?started=yes"), &["is ready."]).await;
    let plain = fs::read_dir(shop.paths().backups()).expect("a folder").flatten().next().expect("a backup").file_name();
    desk.get(&format!("{PAGE}/{}", plain.display())).await.has_status(303);
    assert_eq!(downloads(&page), [""; 0]);

    let page = desk.opens(KEY_PAGE).await;
    let entry = hidden(&page.text, "entry").expect("a key");
    sends_form(&desk, &page, KEY_PAGE, &[("entry", &entry), ("do", "confirm"), ("code", "")]).await.has_status(422);
    desk.opens(PAGE).await.has_text(&["File encryption Off", "Create a backup key"]);

    let key = beside(&shop, "key.txt");
    fs::write(&key, saves_backup_key(&desk).await).expect("written");
    let name = downloads(&desk.wait_for_text(PAGE, &["File encryption On", "Download :"]).await).remove(0);
    let cookie = format!("bookend-desk={}", desk.cookie("bookend-desk").expect("a session"));
    let response = desk.request(Method::GET, &format!("{PAGE}/{name}")).header(COOKIE, cookie).send().await;
    let file = beside(&shop, &name);
    fs::write(&file, response.expect("sent").bytes().await.expect("the whole file")).expect("written");
    assert_has(&output_text(&shop.bookend(&["restore", "--check", &file]).await), &["is encrypted"]);
    assert_has(&succeeds(&shop, &["restore", "--check", &file, "--identity", &key]).await, &["is intact"]);
    desk.get(&format!("{PAGE}/{}", plain.display())).await.has_status(303);
}

#[tokio::test]
async fn the_backup_command_waits_for_a_saved_key() {
    let shop = shop_with_few_books().env_cfg("backup_command='cp \"$1\" far-away/'\n").start().await;
    let copies = folder(&shop).join("far-away");
    fs::create_dir(&copies).expect("the directory can be made");
    let count_files = |directory: &Path| fs::read_dir(directory).expect("a folder").count();
    let output = output_text(&shop.bookend(&["backup"]).await);
    assert_eq!([count_files(&shop.paths().backups()), count_files(&copies)], [1, 0]);
    assert_has(&output, &["Create a backup key"]);
    let desk = at_desk(&shop, "Ann").await;
    desk.wait_for_text("/desk/today", &["Create a backup key, and copying starts again."]).await;

    saves_backup_key(&desk).await;
    let page = desk.wait_for_text(PAGE, &["Last sent on", "Back up now"]).await;
    assert_lacks(&page.text, &["id=\"fault\"", "copying starts again"]);
    assert_eq!([backups_in(&copies).len(), count_files(&copies)], [1, 1]);
}

#[tokio::test]
async fn two_frontends_make_one_series_and_keep_the_newest() {
    let shop = shop_with_few_books().frontends(2).start().await;
    let desk = at_desk(&shop, "Ann").await.at(shop.url("frontendB"));
    desk.wait_for_text(PAGE, &["Last backup None yet", "Schedule Every day"]).await;
    assert!(is_step_open(&desk).await);

    let copies = folder(&shop).join("far-away");
    fs::create_dir(&copies).expect("the directory can be made");
    let command = format!("backup_command='cp \"$1\" {}'", copies.display());
    configure(&shop, &["backup_every=2s", "backup_keep=2", &command]);
    wait_for("three backups are copied", || backups_in(&copies).len() >= 3).await;
    let page = desk
        .wait_for_text(PAGE, &["Every 2 seconds", "After each backup Last sent on", "The latest 2 backups are kept"])
        .await;
    assert!(!page.text.contains("far-away"), "the page shows the command: {page}");
    wait_for_finished_step(&desk).await;
    let count_backups = |name| shop.log_of(name).matches("backup finished").count();
    assert_eq!(count_backups("frontendB"), 0);

    shop.kill("frontend").await;
    wait_for("the second frontend takes over", || count_backups("frontendB") >= 2).await;
    configure(&shop, &["backup_every=off", "backup_keep=2", &command]);
    let page = desk.wait_for_text(PAGE, &["The shop isn’t backed up automatically.", "Back up now"]).await;
    let kept = backups_in(&shop.paths().backups());
    assert_eq!(kept, backups_in(&copies)[..2]);
    assert_eq!(downloads(&page), kept);
    let read = |directory: &Path| fs::read(directory.join(&kept[0])).expect("the backup can be read");
    assert!(read(&copies) == read(&shop.paths().backups()), "the command got an unfinished file");
}

#[tokio::test]
async fn only_administrators_download_a_backup_at_any_frontend() {
    let shop = shop_with_few_books().frontends(2).start().await;
    let other_data = move_second_frontend(&shop).await;
    let desk = at_desk(&shop, "Ann").await;
    let other_desk = desk.at(shop.url("frontendB"));
    configure(&shop, &[]);

    // A name has the time in seconds, so the log shows better than the files that the form counts once.
    let page = other_desk.opens(PAGE).await;
    let form = ["token", "key"].map(|name| (name, hidden(&page.text, name).expect("a field of the form")));
    for browser in [&desk, &other_desk] {
        let answer = browser.send(browser.request(Method::POST, PAGE).form(&form)).await;
        let words = ["is ready.", "Encrypted"];
        browser.wait_for_text(answer.has_status(303).header("location"), &words).await;
    }
    assert_eq!(shop.log_of("frontend").matches("backup finished").count(), 1);
    let directory = shop.paths().backups();
    let made = backups_in(&directory).remove(0);
    assert_eq!(backups_in(&other_data.join("backups")), [""; 0]);

    // This one is sent in several parts.
    let large = format!("{}2020-01-01-000000Z.bookend.age", &made[.."shop-00000000-".len()]);
    let content: Vec<u8> = (0..700_000_u32).flat_map(u32::to_le_bytes).collect();
    fs::write(directory.join(&large), content).expect("the file can be written");
    assert_eq!(downloads(&other_desk.opens(PAGE).await), [made.as_str(), large.as_str()]);
    assert!(is_step_open(&desk).await);
    let cookie = format!("bookend-desk={}", desk.cookie("bookend-desk").expect("a session"));
    for (browser, name) in [(&desk, &large), (&other_desk, &large), (&other_desk, &made)] {
        let request = browser.request(Method::GET, &format!("{PAGE}/{name}"));
        let response = request.header(COOKIE, &cookie).header(ACCEPT_ENCODING, "br, gzip").send().await.expect("sent");
        let expected = fs::read(directory.join(name)).expect("the backup can be read");
        let header = |name| response.headers().get(name).map(|value| value.to_str().expect("ASCII").to_owned());
        assert_eq!(header("content-length"), Some(expected.len().to_string()));
        assert_eq!(header("content-disposition"), Some(format!("attachment; filename=\"{name}\"")));
        assert_eq!((header("cache-control").as_deref(), header("content-encoding")), (Some("no-store"), None));
        assert!(response.bytes().await.expect("the whole file") == expected, "{name} differs");
    }
    wait_for_finished_step(&desk).await;
    desk.wait_for_text("/desk/changes", &["Ann", &format!("Downloaded the backup {made}.")]).await;
    let log = shop.log_of("frontendB");
    assert!(log.lines().any(|line| line.contains("a backup is being downloaded") && line.contains("Ann")), "{log}");

    for name in ["..%2Foperator.token", &large.replace("2020-01", "2020-02")] {
        other_desk.opens(&format!("{PAGE}/{name}")).await.has_status(404);
    }
    assert_others_are_refused(&shop, &desk, &format!("{PAGE}/{made}")).await;
}

async fn assert_others_are_refused(shop: &Cluster, desk: &Customer, download: &str) {
    let account = [("name", "Bo"), ("password", "correct horse"), ("role", "seller"), ("new", "true")];
    until_status(303, async || sends_from(desk, "/desk/staff", "/desk/staff", &account).await).await;
    let seller = shop.customer();
    signs_in_as(&seller, "Bo", "correct horse").await.has_status(303);
    for path in [PAGE, download] {
        seller.opens(path).await.has_status(403);
    }
    seller.opens(&format!("{PAGE}/events")).await.has_status(401);
    sends_from(&seller, "/desk/today", PAGE, &[]).await.has_status(403);

    let page = sends_from(desk, "/desk/tokens", "/desk/tokens", &[("name", "Till"), ("role", "seller")]).await;
    let token = page.has_status(200).text.split("<code>").nth(1).and_then(|rest| rest.split('<').next());
    let program = shop.customer();
    let answer = program.send(program.request(Method::GET, download).bearer_auth(token.expect("a token"))).await;
    assert!(answer.has_status(303).header("location").starts_with("/desk/sign-in"), "{answer}");
}

#[tokio::test]
async fn a_failure_is_shown_at_all_frontends_until_a_backup_succeeds() {
    let shop = shop_with_few_books().frontends(2).start().await;
    move_second_frontend(&shop).await;
    let desk = at_desk(&shop, "Ann").await;
    let other_desk = desk.at(shop.url("frontendB"));
    // The number of kept files shows when the frontend has read the change.
    let fail_with = async |keep: u32, line: &str| {
        configure(&shop, &[&format!("backup_keep={keep}"), line]);
        for browser in [&desk, &other_desk] {
            browser.wait_for_text(PAGE, &[&format!("The latest {keep} backups are kept")]).await;
        }
        back_up(&desk).await;
    };

    fail_with(5, "backup_dir=env.cfg/backups\nbackup_every=off").await;
    other_desk.wait_for_text(PAGE, &["The backup failed on", "env.cfg/backups", "Back up now"]).await;
    fail_with(6, "backup_command='kill -9 $PPID'").await;
    other_desk
        .wait_for_text(PAGE, &["Copying the backup to another location failed on", "SIGKILL", "Back up now"])
        .await;

    let pid_file = folder(&shop).join("pid");
    fail_with(7, &format!("backup_command='echo $$ > {}; exec sleep 100'", pid_file.display())).await;
    let read_pid = || fs::read_to_string(&pid_file).ok()?.trim().parse::<u32>().ok();
    wait_for("the command runs", || read_pid().is_some()).await;
    let page = other_desk.wait_for_text(PAGE, &["You can leave this page."]).await;
    assert_has(&page.text, &["<noscript><meta http-equiv=\"refresh\""]);
    shop.kill("frontend").await;
    // A process that has ended has no arguments, also before it is reaped.
    let arguments = format!("/proc/{}/cmdline", read_pid().expect("an id"));
    wait_for("the command ends with the frontend", || fs::read(&arguments).unwrap_or_default().is_empty()).await;

    shop.restart("frontend").await;
    let desk = at_desk(&shop, "Ann").await;
    configure(&shop, &["backup_every=2s", "backup_command=false"]);
    desk.wait_for_text(PAGE, &["Copying the backup to another location failed on", "Next attempt"]).await;
    configure(&shop, &["backup_every=2s", "backup_command=true"]);
    for browser in [desk.at(shop.url("frontendB")), desk] {
        let page = browser.wait_for_text(PAGE, &["Last sent on", "Next backup"]).await;
        assert_lacks(&page.text, &["id=\"fault\""]);
    }
}

//! Provokes each kind of alarm in a shop with two frontends. Its beginning and its end have to reach the owner once.

mod receiver;
mod webhook;

use mailparse::MailHeaderMap as _;
use receiver::{Receiver, SECRET};
use serde_json::Value;
use std::fs::{self, File};
use std::path::PathBuf;
use stripe_double::KEY;
use tests::online::PayingShop;
use tests::service::{STOCK, Service, TASK_TIMEOUT, files_with, orders};
use tests::{Cluster, ShopCertificate, assert_has, plain_text, wait_until};
use wire::alarms::AlarmReport;

const OWNER: &str = "shop@example.org";
const FRONTENDS: [&str; 2] = ["frontend", "frontendB"];
const ENGLISH: &[(&str, &str)] = &[("language", "en")];
const ONCE: [&str; 2] = ["begins", "ends"];

/// The mailbox and the phone of a shop's owner.
struct Owner<'a> {
    service: &'a Service,
    receiver: Receiver,
    /// `env.cfg` with the settings of alarms.
    env_cfg: String,
}

impl<'a> Owner<'a> {
    /// Sets the alarms up in the running shop, and waits for its first heartbeat.
    async fn watch(service: &'a Service) -> Self {
        let receiver = Receiver::start();
        let replicas = fs::read_to_string(service.shop.paths().root().with_file_name("env.cfg")).expect("env.cfg");
        let env_cfg = format!("{replicas}alarm_after=1s\n{}", receiver.settings());
        let owner = Self { service, receiver, env_cfg };
        owner.configure("");
        owner.hears_heartbeat().await;
        owner
    }

    /// Replaces the further lines of `env.cfg`.
    fn configure(&self, lines: &str) {
        let path = self.service.shop.paths().root().with_file_name("env.cfg");
        let draft = path.with_extension("new");
        fs::write(&draft, format!("{}{lines}\n", self.env_cfg)).expect("a file");
        fs::rename(draft, path).expect("env.cfg can be replaced");
    }

    async fn hears_heartbeat(&self) {
        let before = self.receiver.inbox().heartbeats;
        let has_grown = async || (self.receiver.inbox().heartbeats > before).then_some(()).ok_or_else(String::new);
        wait_until(TASK_TIMEOUT, "a heartbeat", has_grown).await;
    }

    /// Returns all that `alarm_url` was told about a kind of alarm, or about one such as `replica_down orderB`.
    fn states(&self, alarm: &str) -> Vec<String> {
        let text = |alarm: &Value, field: &str| alarm[field].as_str().expect("a text").to_owned();
        let inbox = self.receiver.inbox();
        let all = inbox.posts.iter().flat_map(|post| post["alarms"].as_array().expect("alarms"));
        let named = all
            .filter(|one| one["kind"] == alarm || format!("{} {}", text(one, "kind"), text(one, "subject")) == alarm);
        named.map(|one| text(one, "state")).collect()
    }

    /// Waits until `alarm_url` was told exactly this about an alarm.
    async fn is_told(&self, alarm: &str, states: &[&str]) {
        wait_until(TASK_TIMEOUT, &format!("{alarm}: {states:?}"), async || {
            if self.states(alarm) == states { Ok(()) } else { Err(format!("{:#?}", self.receiver.inbox().posts)) }
        })
        .await;
    }

    /// Waits until the second frontend has stored that an alarm was announced. A frontend that dies earlier has its notice sent again.
    async fn is_on_record(&self, alarm: &str) {
        let path = self.service.shop.data_of(FRONTENDS[1]).join("alarms.json");
        wait_until(TASK_TIMEOUT, &format!("{alarm} is on record"), async || {
            let record: Value = serde_json::from_slice(&fs::read(&path).unwrap_or_default()).unwrap_or_default();
            let is_announced =
                ["mail", "url"].iter().all(|channel| record[alarm]["announcements"][channel].is_object());
            if is_announced { Ok(()) } else { Err(record.to_string()) }
        })
        .await;
    }

    /// Returns the plain text of each mail to the shop, after its subject.
    fn mails(&self) -> Vec<String> {
        let mails = self.service.smtp.mails().into_iter().filter(|mail| mail.to == OWNER);
        let texts = mails.map(|mail| {
            let parsed = mailparse::parse_mail(mail.raw.as_bytes()).expect("a mail");
            let subject = parsed.headers.get_first_value("Subject").expect("a subject");
            format!("{subject}\n{}", parsed.subparts[0].get_body().expect("a text").replace('\r', ""))
        });
        texts.collect()
    }

    /// Waits for the mail with a heading that starts like this, and checks that there is no second one.
    async fn reads(&self, heading: &str) -> String {
        let mut mails = wait_until(TASK_TIMEOUT, heading, async || {
            let all = self.mails();
            let found: Vec<String> =
                all.iter().filter(|mail| mail.contains(&format!("\n\n{heading}"))).cloned().collect();
            if found.is_empty() { Err(all.join("\n")) } else { Ok(found) }
        })
        .await;
        assert_eq!(mails.len(), 1, "{mails:#?}");
        mails.remove(0)
    }

    /// Checks that the beginning and the end of an alarm have come once on both ways.
    async fn was_told_once(&self, alarm: &str, title: &str) {
        self.is_told(alarm, &ONCE).await;
        self.reads(&format!("Alarm over: {title}")).await;
        self.reads(title).await;
    }

    /// Waits until `/readyz` of both frontends has these alarms.
    async fn sees(&self, texts: &[&str]) {
        for frontend in FRONTENDS {
            wait_until(TASK_TIMEOUT, &format!("{frontend} reports {texts:?}"), async || {
                let ready = self.service.shop.get(frontend, "/readyz").await;
                let reports = AlarmReport::from_detail(&ready.json()["detail"]);
                let is_equal = reports.iter().map(|report| report.text.as_str()).eq(texts.iter().copied());
                if is_equal { Ok(()) } else { Err(ready.to_string()) }
            })
            .await;
        }
    }
}

#[tokio::test]
async fn an_outage_is_announced_once_though_frontends_fail_meanwhile() {
    let service = Service::start_with_settings(Cluster::replicated().frontends(2), STOCK, ENGLISH).await;
    let shop = &service.shop;
    let owner = Owner::watch(&service).await;

    tokio::join!(shop.kill("orderB"), shop.kill("cartC"));
    let mail = owner.reads("Outage of cartC, orderB").await;
    assert!(
        mail.starts_with("Alarm: Outage of cartC, orderB - Corner Books\nThe shop is open and selling.\n"),
        "{mail}"
    );
    assert_has(&mail, &["cartC, orderB aren’t responding.", "bookend up\n", "/desk/alarms"]);
    owner.is_told("replica_down orderB", &["begins"]).await;
    owner.sees(&["Outage of orderB", "Outage of cartC"]).await;
    assert_has(&shop.get("frontendB", "/metrics").await.text, &["kind=\"replica_down\"} 2", "kind=\"disk\"} 0"]);
    service.shows("/desk/today", "cartC, orderB aren’t responding.").await;
    for page in ["/desk", "/desk/alarms"] {
        service.shows(page, "Outage of cartC, orderB").await;
    }
    let heartbeats = owner.receiver.inbox().heartbeats;

    // The first frontend is lost with its disk, and the second one takes over.
    owner.is_on_record("replica_down orderB").await;
    shop.kill("frontend").await;
    shop.wipe("frontend");
    assert_has(
        &owner.reads("Outage of frontend\n").await,
        &["These alarms are still active: Outage of cartC, orderB."],
    );
    owner.is_told("replica_down frontend", &["begins"]).await;
    // The second one restarts alone, so it has only its file.
    owner.is_on_record("replica_down frontend").await;
    shop.stop("frontendB").await;
    shop.restart("frontendB").await;
    shop.restart("frontend").await;
    owner.was_told_once("replica_down frontend", "Outage of frontend\n").await;
    assert_eq!(owner.receiver.inbox().heartbeats, heartbeats, "the heartbeat has stopped");

    // A receiver that fails holds up no mail, and gets its message later.
    owner.receiver.inbox().refusal = Some(500);
    tokio::join!(shop.restart("orderB"), shop.restart("cartC"));
    owner.hears_heartbeat().await;
    service.mail(OWNER, "There are no other alarms.").await;
    service.shows("/desk/alarms", "The service returned error 500.").await;
    owner.receiver.inbox().refusal = None;
    for name in ["orderB", "cartC"] {
        owner.is_told(&format!("replica_down {name}"), &ONCE).await;
        let is_end =
            |mail: &&String| mail.lines().next().is_some_and(|line| line.contains("over") && line.contains(name));
        assert_eq!(owner.mails().iter().filter(is_end).count(), 1, "{:#?}", owner.mails());
    }
    owner.reads("Outage of cartC, orderB").await;
    let statuses: Vec<Value> = owner.receiver.inbox().posts.iter().map(|post| post["status"].clone()).collect();
    assert_eq!((&statuses[0], statuses.last()), (&"firing".into(), Some(&"resolved".into())));
    assert_eq!(files_with(shop.paths().root(), SECRET), Vec::<PathBuf>::new());
}

#[tokio::test]
async fn faults_of_stock_disk_certificate_payment_and_mail_are_announced_once() {
    let certificate = ShopCertificate::new(-1..90);
    let builder = Cluster::replicated().in_files().frontends(2).certificate(&certificate);
    let paying = PayingShop::start_with_settings(builder, STOCK, ENGLISH).await;
    paying.save_key(KEY).await;
    let service = &paying.service;
    let shop = &service.shop;
    let owner = Owner::watch(service).await;

    certificate.renew(-85..5);
    paying.stripe.revoke_key(KEY);
    tokio::join!(shop.kill("catalogB"), shop.kill("orderB"));
    shop.wipe("catalogB");
    shop.launch("catalogB");
    shop.launch_with("orderB", &["--most-data-mib", "0.01"]);
    service.shows("/desk/today", "Stripe isn’t accepting the shop’s key").await;
    let alarms = [
        ("stranded_units", "Copies that can’t be sold", "bookend catalog retire catalogB"),
        ("disk orderB", "Data at its size limit", "Raise or remove MOST_DATA_MIB"),
        ("certificate", "Certificate expiring", "Renew the certificate"),
        ("payment", "Online payment failing", "/desk/settings/payment#stripe_key"),
    ];
    for (_, title, remedy) in alarms {
        assert_has(&owner.reads(title).await, &[remedy]);
        service.shows("/desk/alarms", title).await;
    }

    certificate.renew(-1..90);
    paying.stripe.restore_key(KEY);
    shop.kill("orderB").await;
    shop.restart("orderB").await;
    wait_until(TASK_TIMEOUT, "catalogB is retired", async || {
        let output = shop.command("catalog", &["retire", "catalogB"]).await;
        if output.status.success() { Ok(()) } else { Err(format!("{output:?}")) }
    })
    .await;
    for (alarm, title, _) in alarms {
        owner.was_told_once(alarm, title).await;
    }

    service.smtp.refuse("MAIL", "550 5.7.1 Sender refused");
    orders(&shop.customer(), "ada@example.org").await;
    owner.is_told("mail", &["begins"]).await;
    owner.sees(&["Emails not being sent"]).await;
    service.smtp.stop_refusing();
    // A change of the settings ends the pause of the mail server.
    service.submits("/desk/settings", &[("name", "Corner Bookshop")]).await;
    owner.is_told("mail", &ONCE).await;
    owner.reads("Alarm over: Emails not being sent").await;
    owner.sees(&[]).await;
}

#[tokio::test]
async fn a_failed_and_an_overdue_backup_are_announced_once() {
    let service = Service::start_with_settings(Cluster::builder().frontends(2), STOCK, ENGLISH).await;
    let owner = Owner::watch(&service).await;

    let lock = File::create(service.shop.paths().root().join("backup.lock")).expect("a file");
    lock.lock().expect("no backup runs");
    owner.configure(&format!("backup_every=2s\nbackup_command=false\n{}", tests::commands::RECIPIENT));
    assert_has(&owner.reads("Backup overdue").await, &["The first backup is overdue.", "bookend backup\n"]);

    drop(lock);
    let mail = owner.reads("Backup failed").await;
    assert_has(&mail, &["the command that copies it to another location failed", "Cause: ", "/desk/settings/backups"]);
    owner.sees(&["Backup failed"]).await;

    owner.configure(&format!("backup_every=2s\nbackup_command=true\n{}", tests::commands::RECIPIENT));
    owner.was_told_once("backup_overdue", "Backup overdue").await;
    owner.was_told_once("backup_failed", "Backup failed").await;
}

#[tokio::test]
async fn the_desk_shows_where_alarms_go_and_sends_a_test() {
    let service = Service::start_with_settings(Cluster::builder().orders(2), STOCK, &[("smtp", "")]).await;
    // The frontend learns a moment after the test that all replicas are ready.
    service.shows("/desk/alarms", "All is well").await;
    let send_test = async || plain_text(&service.posts("/desk/alarms", &[]).await.has_status(200).text);
    assert_has(&send_test().await, &["Nothing was sent", "All is well", "Email Not set up", "Heartbeat Not set up"]);

    // A shop without a mail server has no alarm, so it has a heartbeat.
    let owner = Owner::watch(&service).await;
    service.submits("/desk/settings", &[("smtp", &service.smtp.address()), ("language", "de")]).await;
    let page = send_test().await;
    assert_has(&page, &["accepted the test alarm for shop@example.org", "alarm_url accepted", "Heartbeat Set up"]);
    assert!(!page.contains(SECRET), "{page}");
    let sentence =
        "Ann hat diesen Probealarm aus der Verwaltung gesendet. Echte Alarme erreichen Sie auf demselben Weg.";
    assert_has(&owner.mails().concat(), &[&format!("Probealarm - Corner Books\n{sentence}")]);
    let post = owner.receiver.inbox().posts.iter().find(|post| post["status"] == "test").cloned().expect("a test");
    assert_eq!(post["text"], format!("Corner Books · Probealarm\n{sentence}"));

    owner.receiver.inbox().refusal = Some(307);
    service.smtp.refuse("RCPT", "550 5.1.1 No such mailbox");
    assert_has(
        &send_test().await,
        &["rejected the recipient’s address (550 5.1.1)", "redirects to another address (307)"],
    );

    service.shop.kill("orderB").await;
    service.shows("/desk/alarms", "rejected the recipient’s address (550 5.1.1)").await;
}

//! Tests members with a real ZooKeeper that is killed, paused, and filled with invalid nodes.
//!
//! Each test has its own server. `liar.rs` tests fake servers.

use crate::server::{self, SESSION, WAIT_TIMEOUT, stranger};
use crate::tier::{self, DIRECTORY, member, observer, there, until_old, until_there};
use membership::{Membership, Source};
use std::time::{Duration, Instant};
use tests::{Process, ZooKeeper};
use tokio::time::timeout;
use zookeeper_client::{Acls, Client, CreateMode, CreateOptions};

/// A session timeout that is longer than each test, so that no node disappears by its expiry.
const LONG_SESSION: Duration = Duration::from_secs(50);
const EPHEMERAL: CreateOptions<'static> = CreateMode::Ephemeral.with_acls(Acls::anyone_all());
const PERSISTENT: CreateOptions<'static> = CreateMode::Persistent.with_acls(Acls::anyone_all());

/// Returns the session that owns the node of the first start of orderA.
async fn owner(stranger: &Client) -> Option<i64> {
    let stat = stranger.check_stat(&format!("{DIRECTORY}/orderA-0000000000000001")).await.expect("an answer");
    stat.map(|stat| stat.ephemeral_owner)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn members_see_each_other_and_a_closed_one_disappears_before_its_session_expires() {
    let zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1));
    let b = Membership::start(member(&at, LONG_SESSION, "orderB", 2));
    let watching = Membership::start(observer(&at, LONG_SESSION));
    for viewer in [&a, &b, &watching] {
        let view = until_there(viewer, &["orderA 01", "orderB 02"]).await;
        assert_eq!((view.source, view.others.len()), (Source::ZooKeeper, 1));
    }
    b.close().await;
    until_there(&a, &["orderA 01"]).await;
    until_there(&watching, &["orderA 01"]).await;
    a.close().await;
    let view = until_there(&watching, &[]).await;
    let names: Vec<&str> = view.in_order().map(|member| member.name.as_str()).collect();
    assert_eq!(names, ["orderA", "orderB", "orderC"], "an empty list removes no member");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn a_dropped_member_disappears_too() {
    let zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1));
    let b = Membership::start(member(&at, LONG_SESSION, "orderB", 2));
    until_there(&a, &["orderA 01", "orderB 02"]).await;
    drop(b);
    until_there(&a, &["orderA 01"]).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn a_server_that_is_down_is_skipped() {
    let zookeeper = ZooKeeper::start().await;
    let at = format!("127.0.0.1:{},[::1]:{},{}", server::free_port(), server::free_port(), zookeeper.address());
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1));
    until_there(&a, &["orderA 01"]).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn the_list_stays_while_zookeeper_is_down() {
    let mut zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1));
    let b = Membership::start(member(&at, LONG_SESSION, "orderB", 2));
    let before = until_there(&a, &["orderA 01", "orderB 02"]).await;
    zookeeper.kill();
    let old = until_old(&a).await;
    assert_eq!((there(&old), old.since_ms), (there(&before), before.since_ms));
    zookeeper.restart().await;
    until_there(&a, &["orderA 01", "orderB 02"]).await;
    until_there(&b, &["orderA 01", "orderB 02"]).await;
    b.close().await;
    until_there(&a, &["orderA 01"]).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn a_member_registers_in_a_new_session_after_zookeeper_has_hung_too_long() {
    let zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let a = Membership::start(member(&at, SESSION, "orderA", 1));
    let b = Membership::start(member(&at, SESSION, "orderB", 2));
    let before = until_there(&a, &["orderA 01", "orderB 02"]).await;
    let first = owner(&stranger(&zookeeper).await).await.expect("orderA is registered");
    zookeeper.pause();
    until_old(&a).await;
    // The client gives up a session after 7/5 of its timeout, so the test has to wait for this time.
    tokio::time::sleep(SESSION * 2).await;
    let view = a.view();
    assert_eq!((there(&view), view.since_ms, view.healthy), (there(&before), before.since_ms, false));
    zookeeper.resume();
    until_there(&a, &["orderA 01", "orderB 02"]).await;
    until_there(&b, &["orderA 01", "orderB 02"]).await;
    let stranger = stranger(&zookeeper).await;
    let again = timeout(WAIT_TIMEOUT, async {
        // The old node may still exist until the server has noticed the end of its session.
        loop {
            match owner(&stranger).await {
                Some(session) if session != first => return session,
                _ => tokio::task::yield_now().await,
            }
        }
    });
    assert_ne!(again.await.expect("in time"), first);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn a_paused_process_leaves_the_list_until_it_resumes_and_a_killed_one_leaves_it() {
    if let Ok(arguments) = std::env::var("MEMBER_PROCESS") {
        return member_process(&arguments).await;
    }
    let zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let a = Membership::start(member(&at, SESSION, "orderA", 1));
    let mut b = start_process(&at, "orderB", 2);
    until_there(&a, &["orderA 01", "orderB 02"]).await;
    b.pause();
    until_there(&a, &["orderA 01"]).await;
    b.resume();
    until_there(&a, &["orderA 01", "orderB 02"]).await;
    b.kill();
    until_there(&a, &["orderA 01"]).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn nodes_of_earlier_starts_are_ignored() {
    let zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let earlier = stranger(&zookeeper).await;
    earlier.mkdir(DIRECTORY, &PERSISTENT).await.expect("made");
    let data = br#"{"address":"127.0.0.1","port":8021}"#;
    // One node of another start, and one of this start, as after a session whose end the server has not noticed.
    for name in ["orderA-0000000000000099", "orderA-0000000000000001"] {
        earlier.create(&format!("{DIRECTORY}/{name}"), data, &EPHEMERAL).await.expect("made");
    }
    let watching = Membership::start(observer(&at, LONG_SESSION));
    until_there(&watching, &["orderA 01"]).await;
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1));
    until_there(&a, &["orderA 01"]).await;
    let own = owner(&earlier).await.expect("orderA is registered");
    assert_ne!(own, earlier.session_id().0, "a node of another session would go with that");
    drop(earlier);
    let stranger = stranger(&zookeeper).await;
    let gone = async {
        while stranger.list_children(DIRECTORY).await.expect("a list") != ["orderA-0000000000000001"] {
            tokio::task::yield_now().await;
        }
    };
    timeout(WAIT_TIMEOUT, gone).await.expect("the earlier session ends and deletes only its own nodes");
    assert_eq!(there(&a.view()), ["orderA 01"]);
    assert_eq!(there(&watching.view()), ["orderA 01"]);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn invalid_nodes_are_ignored() {
    let zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1));
    until_there(&a, &["orderA 01"]).await;
    let stranger = stranger(&zookeeper).await;
    let put = async |name: &str, data: &[u8], options: &CreateOptions<'_>| {
        stranger.create(&format!("{DIRECTORY}/{name}"), data, options).await.expect("made");
    };
    let good = br#"{"address":"127.0.0.1","port":8023}"#;
    put("x", b"", &PERSISTENT).await;
    put("<b>orderC", b"", &PERSISTENT).await;
    put(&"y".repeat(5000), b"", &PERSISTENT).await;
    put("orderC", good, &EPHEMERAL).await;
    put("orderC-", good, &EPHEMERAL).await;
    put("orderC-0000000000000003", good, &PERSISTENT).await;
    put("orderC-0000000000000004", b"\xff{", &EPHEMERAL).await;
    put("orderC-0000000000000005", &vec![b' '; 500_000], &EPHEMERAL).await;
    put("orderC-0000000000000006", br#"{"address":"10.0.0.1","port":8023}"#, &EPHEMERAL).await;
    put("orderC-0000000000000007", br#"{"address":"127.0.0.1","port":1}"#, &EPHEMERAL).await;
    put("orderZ-0000000000000008", good, &EPHEMERAL).await;
    put("catalogA-0000000000000009", br#"{"address":"127.0.0.1","port":8011}"#, &EPHEMERAL).await;
    put("orderB-000000000000000b", br#"{"address":"127.0.0.1","port":8022}"#, &EPHEMERAL).await;
    // The last node is valid. A view that lists it was made after all others were written.
    let view = until_there(&a, &["orderA 01", "orderB 0b"]).await;
    assert_eq!(view.others.iter().map(|member| member.name.as_str()).collect::<Vec<_>>(), ["orderC"]);
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn a_directory_with_too_many_nodes_is_not_read_and_the_list_stays() {
    let zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1));
    let before = until_there(&a, &["orderA 01"]).await;
    let stranger = stranger(&zookeeper).await;
    for part in 0..11 {
        let mut batch = stranger.new_multi_writer();
        for number in 0..100 {
            batch.add_create(&format!("{DIRECTORY}/flood-{part}-{number}"), b"", &EPHEMERAL).expect("a request");
        }
        batch.commit().await.expect("made");
    }
    let old = until_old(&a).await;
    assert_eq!((there(&old), old.since_ms), (there(&before), before.since_ms));
    drop(stranger);
    until_there(&a, &["orderA 01"]).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn a_deleted_node_and_directory_are_created_again() {
    let zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1));
    let stranger = stranger(&zookeeper).await;
    until_there(&a, &["orderA 01"]).await;
    let node = format!("{DIRECTORY}/orderA-0000000000000001");
    for _ in 0..3 {
        stranger.delete(&node, None).await.expect("removed");
        let back = async {
            while stranger.check_stat(&node).await.expect("an answer").is_none() {
                tokio::task::yield_now().await;
            }
        };
        timeout(WAIT_TIMEOUT, back).await.expect("it is made again");
    }
    until_there(&a, &["orderA 01"]).await;
    let mut both = stranger.new_multi_writer();
    both.add_delete(&node, None).expect("a request");
    both.add_delete(DIRECTORY, None).expect("a request");
    both.commit().await.expect("removed");
    let back = async {
        while stranger.check_stat(&node).await.expect("an answer").is_none() {
            tokio::task::yield_now().await;
        }
    };
    timeout(WAIT_TIMEOUT, back).await.expect("both are made again");
    until_there(&a, &["orderA 01"]).await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn a_start_without_zookeeper_uses_the_saved_list() {
    let mut zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let directory = tempfile::tempdir().expect("a directory");
    let file = directory.path().join("membership.json");
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1).remembering(file.clone()));
    let b = Membership::start(member(&at, LONG_SESSION, "orderB", 2));
    let before = until_there(&a, &["orderA 01", "orderB 02"]).await;
    zookeeper.kill();
    until_old(&a).await;
    a.close().await;
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 3).remembering(file));
    let remembered = a.view();
    assert_eq!((there(&remembered), remembered.source), (there(&before), Source::Remembered));
    assert!(!remembered.healthy);
    zookeeper.restart().await;
    until_there(&a, &["orderA 03", "orderB 02"]).await;
    b.close().await;
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs ZooKeeper"]
async fn closing_waits_for_a_paused_zookeeper_only_until_the_timeout() {
    let zookeeper = ZooKeeper::start().await;
    let at = zookeeper.address();
    let a = Membership::start(member(&at, LONG_SESSION, "orderA", 1));
    until_there(&a, &["orderA 01"]).await;
    zookeeper.pause();
    let begin = Instant::now();
    a.close().await;
    let took = begin.elapsed();
    assert!(took < tier::pace(LONG_SESSION).answer * 4, "{took:?}");
    zookeeper.resume();
}

/// Starts a member in a separate process: this program, in which the calling test runs [`member_process`] instead.
fn start_process(zookeeper: &str, name: &str, boot: u64) -> Process {
    let program = std::env::current_exe().expect("the path of this program");
    let mut command = std::process::Command::new(program);
    let test = "with_zookeeper::a_paused_process_leaves_the_list_until_it_resumes_and_a_killed_one_leaves_it";
    command.args(["--exact", test, "--ignored", "--nocapture"]);
    command.env("MEMBER_PROCESS", format!("{zookeeper} {name} {boot}"));
    command.stdin(std::process::Stdio::piped()).stdout(std::process::Stdio::null());
    Process::from_command(&mut command).expect("this program starts")
}

async fn member_process(arguments: &str) {
    let words: Vec<&str> = arguments.split(' ').collect();
    let boot = words[2].parse().expect("a number");
    let membership = Membership::start(member(words[0], SESSION, words[1], boot));
    // Waits for the end of the test process, even if that crashes.
    let waiting = tokio::task::spawn_blocking(|| std::io::copy(&mut std::io::stdin(), &mut std::io::sink()));
    waiting.await.expect("no panic").expect("the end of the input");
    membership.close().await;
}

//! Tests valid files and all mistakes in `env.cfg`.

mod membership;

use std::error::Error as _;
use std::net::{IpAddr, Ipv6Addr, UdpSocket};
use std::path::Path;

use config::{Roster, Tier};

/// The smallest shop: six lines, with one replica of each required tier.
const SMALLEST: &str = "\
frontend_ip=127.0.0.1
frontend_port=8010
catalogA_ip=127.0.0.1
catalogA_port=8011
orderA_ip=127.0.0.1
orderA_port=8012
";

fn read(text: &str) -> Roster {
    Roster::parse(text, Path::new("env.cfg")).unwrap_or_else(|mistakes| panic!("{mistakes}"))
}

/// Returns the message for a text with mistakes.
fn mistakes_in(text: &str) -> String {
    Roster::parse(text, Path::new("env.cfg")).expect_err("a text with mistakes").to_string()
}

/// Returns the message for the smallest shop with these additional lines, which start at line 7.
fn mistakes_after_smallest(lines: &str) -> String {
    mistakes_in(&format!("{SMALLEST}{lines}"))
}

fn names(roster: &Roster) -> Vec<&str> {
    roster.members().iter().map(|member| member.name.as_str()).collect()
}

#[test]
fn the_default_file_has_eight_replicas() {
    let roster = Roster::load(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../env.cfg")).expect("the default file");
    let members: Vec<String> =
        roster.members().iter().map(|member| format!("{} {}", member.name, member.url())).collect();
    assert_eq!(
        members,
        [
            "catalogA http://127.0.0.1:8011",
            "catalogB http://127.0.0.1:8012",
            "orderA http://127.0.0.1:8013",
            "orderB http://127.0.0.1:8014",
            "cartA http://127.0.0.1:8015",
            "cartB http://127.0.0.1:8016",
            "cartC http://127.0.0.1:8017",
            "frontend http://127.0.0.1:8010",
        ]
    );
}

#[test]
fn members_are_in_start_order_for_any_order_of_the_lines() {
    let more = "frontendB_port=1\nfrontendB_ip=127.0.0.1\ncatalogZ_port=2\ncatalogZ_ip=127.0.0.1\n\
                catalogC_ip=127.0.0.1\ncatalogC_port=3\n";
    let roster = read(&format!("{more}{SMALLEST}"));
    assert_eq!(names(&roster), ["catalogA", "catalogC", "catalogZ", "orderA", "frontend", "frontendB"]);
}

#[test]
fn a_member_knows_its_tier_letter_and_peers() {
    let roster = read(&format!("{SMALLEST}catalogC_ip=127.0.0.1\ncatalogC_port=8020\n"));
    let catalog = roster.member("catalogC").expect("it is in the file");
    assert_eq!((catalog.tier, catalog.letter, catalog.port), (Tier::Catalog, 'C', 8020));
    assert_eq!(catalog.address(), "127.0.0.1:8020");
    assert_eq!(roster.peers_of(&catalog.name).iter().map(|peer| peer.name.as_str()).collect::<Vec<_>>(), ["catalogA"]);
    let frontend = roster.member("frontend").expect("it is in the file");
    assert_eq!((frontend.tier, frontend.letter), (Tier::Frontend, 'A'));
    assert!(roster.peers_of(&frontend.name).is_empty());
    assert_eq!(roster.in_tier(Tier::Catalog).count(), 2);
    assert!(roster.member("catalogB").is_none());
}

#[test]
fn a_letter_may_be_missing_because_its_replica_was_retired() {
    let roster = read(&SMALLEST.replace("catalogA", "catalogB"));
    assert_eq!(names(&roster), ["catalogB", "orderA", "frontend"]);
}

#[test]
fn the_file_may_come_from_another_editor_or_a_shell() {
    let lines: Vec<String> =
        SMALLEST.lines().map(|line| format!("export {}'  # ours", line.replace('=', " = '"))).collect();
    let text = format!("\u{feff}# the shop\r\n\r\n{}\r\n", lines.join("\r\n"));
    assert_eq!(read(&text), read(SMALLEST));
}

#[test]
fn localhost_and_an_ipv6_address_are_addresses() {
    let roster = read(&SMALLEST.replace("127.0.0.1", "LocalHost"));
    assert_eq!(roster.members()[0].url(), "http://127.0.0.1:8011");
    if UdpSocket::bind((Ipv6Addr::LOCALHOST, 0)).is_ok() {
        let roster = read(&SMALLEST.replace("127.0.0.1", "::1"));
        assert_eq!(roster.members()[0].host, IpAddr::V6(Ipv6Addr::LOCALHOST).into());
        assert_eq!(roster.members()[0].url(), "http://[::1]:8011");
    } else {
        assert!(mistakes_in(&SMALLEST.replace("127.0.0.1", "::1")).contains("not an address of this machine"));
    }
}

#[test]
fn a_member_that_listens_everywhere_is_called_on_the_loopback_address() {
    let roster = read(&SMALLEST.replace("127.0.0.1", "0.0.0.0"));
    assert_eq!(roster.members()[0].address(), "0.0.0.0:8011");
    assert_eq!(roster.members()[0].url(), "http://127.0.0.1:8011");
}

#[test]
fn all_mistakes_are_reported_together_in_the_order_of_their_lines() {
    let text = "catalogA_ip=127.0.0.1\ncatalogA_port=80l1\nwhat\nctalogB_ip=127.0.0.1\nfrontend_ip=127.0.0.1\nfrontend_port=0\n";
    assert_eq!(
        mistakes_in(text),
        "env.cfg has 5 mistakes:\n  \
         line 2: `catalogA_port` is \"80l1\": a port must be a number from 1 to 65535\n  \
         line 3: \"what\" has no `=`: write KEY=VALUE, such as catalogA_port=8011\n  \
         line 4: unknown key \"ctalogB_ip\"; did you mean `catalogB_ip`?\n  \
         line 6: `frontend_port` is \"0\": a port must be a number from 1 to 65535\n  \
         there is no order replica: add `orderA_ip` and `orderA_port`"
    );
}

#[test]
fn the_message_for_an_unknown_key_has_the_nearest_key_or_the_valid_forms() {
    assert_eq!(
        mistakes_after_smallest("catalogB_prot=8020\ncatalogB_ip=127.0.0.1\n"),
        "env.cfg has 1 mistake:\n  line 7: unknown key \"catalogB_prot\"; did you mean `catalogB_port`?"
    );
    assert_eq!(
        mistakes_after_smallest("database_url=x\n"),
        "env.cfg has 1 mistake:\n  line 7: unknown key \"database_url\": a key is `membership`, `zookeeper`, `pem_file`, `ssh_user`, `frontend_cert`, `frontend_key`, `store`, \
         `backup_dir`, `backup_every`, `backup_keep`, `backup_recipient`, `backup_command`, `backup_s3_endpoint`, `backup_s3_bucket`, \
         `backup_s3_region`, `backup_s3_key_id`, `backup_s3_secret`, `alarm_after`, `alarm_url`, `heartbeat_url`, \
         `webhook_url`, `webhook_secret`, \
         `trusted_proxies`, `url`, `acme`, `acme_directory`, `acme_http_port`, `listen_at_url`, or the name \
         of a replica followed by _ip or _port, and a replica is `catalogA` to `catalogZ`, `orderA` to `orderZ`, `cartA` to `cartZ`, or `frontend`, \
         `frontendB` to `frontendZ`"
    );
    assert!(mistakes_after_smallest("=8020\n").contains("line 7: unknown key \"\": a key is"));
}

#[test]
fn a_key_given_twice_is_refused_even_with_the_same_value() {
    assert_eq!(
        mistakes_after_smallest("catalogA_port=8011\n"),
        "env.cfg has 1 mistake:\n  line 7: `catalogA_port` is set twice, first on line 4"
    );
}

#[test]
fn a_port_is_a_number_from_1_to_65535() {
    for port in ["0", "65536", "99999999999999999999", "-1", "+8012", "80 12", "8012.0", "https"] {
        let message = mistakes_in(&SMALLEST.replace("=8012", &format!("={port}")));
        let expected = format!(
            "env.cfg has 1 mistake:\n  line 6: `orderA_port` is {port:?}: a port must be a number from 1 to 65535"
        );
        assert_eq!(message, expected);
    }
    assert_eq!(read(&SMALLEST.replace("8012", "65535")).members()[1].port, 65535);
}

#[test]
fn a_value_may_not_be_empty() {
    assert_eq!(
        mistakes_in(&SMALLEST.replace("=8012", "=").replace("catalogA_ip=127.0.0.1", "catalogA_ip=\"\"")),
        "env.cfg has 2 mistakes:\n  line 3: `catalogA_ip` has no value\n  line 6: `orderA_port` has no value"
    );
}

#[test]
fn one_port_cannot_serve_two_replicas_on_one_address() {
    assert_eq!(
        mistakes_in(&SMALLEST.replace("8012", "8011")),
        "env.cfg has 1 mistake:\n  line 6: port 8011 of orderA is already used by catalogA on line 4"
    );
    let everywhere = SMALLEST.replace("8012", "8011").replace("orderA_ip=127.0.0.1", "orderA_ip=0.0.0.0");
    assert!(mistakes_in(&everywhere).contains("line 6: port 8011 of orderA is already used by catalogA on line 4"));
}

#[test]
fn a_mistyped_address_is_not_a_name() {
    for value in ["shop.example:8011", "127.0.0.1:8011", "127.0.0", "fe80::1%eth0", "12 7.0.0.1"] {
        let message = mistakes_in(&SMALLEST.replace("catalogA_ip=127.0.0.1", &format!("catalogA_ip={value}")));
        let expected = format!(
            "env.cfg has 1 mistake:\n  line 3: `catalogA_ip` is {value:?}: use an IP address such as 192.0.2.10, \
             or a host name such as shop1.internal, without a port"
        );
        assert_eq!(message, expected);
    }
}

#[test]
fn replicas_on_several_machines_need_addresses_that_the_others_can_reach() {
    // 192.0.2.0/24 is reserved for documentation, so no machine has this address.
    let mixed = SMALLEST.replace("catalogA_ip=127.0.0.1", "catalogA_ip=192.0.2.7");
    assert_eq!(
        mistakes_in(&mixed),
        "env.cfg has 1 mistake:\n  line 3: `catalogA_ip` is 192.0.2.7, which is not an address of this machine: correct it. \
         If the shop runs on several machines, no replica can use 127.0.0.1, as frontend does, because the other \
         machines can't reach it"
    );
    let apart = Roster::parse(&mixed.replace("127.0.0.1", "192.0.2.8"), Path::new("env.cfg")).expect("a correct file");
    assert!(apart.spans_machines() && !apart.members()[0].is_here());
    assert_eq!(apart.members()[0].listen_address(true).to_string(), "0.0.0.0:8011", "its address may be translated");
    let here = Roster::parse(SMALLEST, Path::new("env.cfg")).expect("a correct file");
    assert!(!here.spans_machines());
}

#[test]
fn an_address_for_many_receivers_is_refused() {
    for ip in ["224.0.0.1", "255.255.255.255", "ff02::1"] {
        let message = mistakes_in(&SMALLEST.replace("catalogA_ip=127.0.0.1", &format!("catalogA_ip={ip}")));
        assert!(
            message.contains(&format!("line 3: `catalogA_ip` is {ip}, a multicast or broadcast address")),
            "{message}"
        );
    }
}

#[test]
fn an_ip_needs_a_port_and_a_port_an_ip() {
    assert_eq!(
        mistakes_after_smallest("catalogB_ip=127.0.0.1\norderB_port=8020\n"),
        "env.cfg has 2 mistakes:\n  \
         line 7: catalogB has an ip but no port: add `catalogB_port`\n  \
         line 8: orderB has a port but no ip: add `orderB_ip`"
    );
}

#[test]
fn every_tier_is_needed() {
    assert_eq!(
        mistakes_in("# nothing yet\n"),
        "env.cfg has 3 mistakes:\n  \
         there is no catalog replica: add `catalogA_ip` and `catalogA_port`\n  \
         there is no order replica: add `orderA_ip` and `orderA_port`\n  \
         there is no frontend replica: add `frontend_ip` and `frontend_port`"
    );
}

#[test]
fn the_first_frontend_may_be_gone() {
    Roster::parse(&SMALLEST.replace("frontend_", "frontendB_"), "env.cfg".as_ref()).expect("its machine was lost");
}

#[test]
fn consequences_of_a_mistake_are_not_reported() {
    assert_eq!(
        mistakes_in(&SMALLEST.replace("catalogA_", "catalog_")),
        "env.cfg has 2 mistakes:\n  \
         line 3: unknown key \"catalog_ip\"; did you mean `catalogA_ip`?\n  \
         line 4: unknown key \"catalog_port\"; did you mean `catalogA_port`?"
    );
    let one_letter_off = SMALLEST.replace("frontend_", "frontendA_");
    assert!(mistakes_in(&one_letter_off).starts_with("env.cfg has 2 mistakes:"));
}

#[test]
fn quotes_that_do_not_match_are_reported() {
    assert_eq!(
        mistakes_after_smallest("catalogB_ip='127.0.0.1\ncatalogB_port=\"8020\"8021\n"),
        "env.cfg has 2 mistakes:\n  \
         line 7: the value of `catalogB_ip` has no closing quote\n  \
         line 8: there is extra text after the quoted value of `catalogB_port`"
    );
}

#[test]
fn invalid_utf_8_is_reported_with_the_other_mistakes() {
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().join("env.cfg");
    std::fs::write(&path, [SMALLEST.as_bytes(), b"# caf\xe9\nwhat\n"].concat()).expect("the file is written");
    let message = Roster::load(&path).expect_err("a file with mistakes").to_string();
    let expected = format!(
        "{} has 2 mistakes:\n  line 7: this line is not UTF-8 text\n  \
         line 8: \"what\" has no `=`: write KEY=VALUE, such as catalogA_port=8011",
        path.display()
    );
    assert_eq!(message, expected);
}

#[test]
fn a_message_has_only_the_beginning_of_a_long_line_and_no_control_characters() {
    let message = mistakes_after_smallest(&format!("\u{1b}[2J{}\n", "x".repeat(10_000)));
    assert!(message.len() < 250 && !message.contains('\u{1b}'), "{message:?}");
}

#[test]
fn the_message_for_an_unreadable_file_has_its_path_and_the_cause() {
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().join("env.cfg");
    let mistakes = Roster::load(&path).expect_err("there is no such file");
    assert!(
        mistakes.to_string().starts_with(&format!("cannot read {}: there is no such file", path.display())),
        "{mistakes}"
    );
    assert!(mistakes.source().is_none(), "the reason is in the message and would be printed twice");
}

#[test]
fn the_shop_may_have_a_certificate_and_an_ssh_key() {
    let with = |lines: &str| Roster::parse(&format!("{SMALLEST}{lines}"), Path::new("/srv/shop/env.cfg"));
    let roster =
        with("pem_file=shop.pem\nssh_user=ubuntu\nfrontend_cert=/etc/a.pem\nfrontend_key=b.pem\n").expect("right");
    assert_eq!(roster.ssh().pem_file.as_deref(), Some(Path::new("/srv/shop/shop.pem")));
    assert_eq!(roster.ssh().user.as_deref(), Some("ubuntu"));
    let files = roster.certificate().expect("a certificate");
    assert_eq!(
        (files.certificate.as_path(), files.key.as_path()),
        (Path::new("/etc/a.pem"), Path::new("/srv/shop/b.pem"))
    );
    let digest = |lines| with(lines).expect("right").digest();
    assert_eq!(digest("ssh_user=ubuntu\n"), digest(""));
    assert_ne!(roster.digest(), digest(""), "frontends have to be restarted");

    let refused = |lines: &str| with(lines).expect_err("wrong").to_string();
    assert!(refused("frontend_cert=a.pem\n").contains("`frontend_key` is missing"));
    assert!(refused("ssh_user=-oProxyCommand=x\n").contains("give the name of a user"));
    assert!(refused("pem_file=a\npem_file=b\n").contains("`pem_file` is set twice"));
}

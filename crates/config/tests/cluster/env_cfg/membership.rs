//! Tests valid membership settings and all mistakes in them.

use super::{SMALLEST, mistakes_after_smallest};
use config::{Ensemble, MembershipSetting, Roster};

/// Parses the smallest shop with these additional lines, which start at line 7.
fn read(lines: &str) -> Roster {
    super::read(&format!("{SMALLEST}{lines}"))
}

const SERVER_HINT: &str = "list the address and port of each server, such as 127.0.0.1:2181, [::1]:2181 or \
                      zk1.internal:2181, separated by commas";

#[test]
fn the_default_membership_is_static() {
    assert_eq!(read("").membership(), &MembershipSetting::Static);
    assert_eq!(read("membership=static\n"), read(""));
}

#[test]
fn zookeeper_may_have_one_server_or_several() {
    for (value, expected) in [
        ("127.0.0.1:2181", "127.0.0.1:2181"),
        ("'10.0.0.1:2181, [fd00::2]:2182,ZK3.internal:2183'", "10.0.0.1:2181,[fd00::2]:2182,zk3.internal:2183"),
    ] {
        let roster = read(&format!("zookeeper={value}\nexport membership = zookeeper # real\n"));
        assert_eq!(roster.membership().to_string(), format!("zookeeper {expected}"));
    }
    let several = read("membership=zookeeper\nzookeeper=127.0.0.1:2181,[::1]:2182\n");
    let MembershipSetting::ZooKeeper(Ensemble { servers, .. }) = several.membership() else {
        panic!("{:?}", several.membership())
    };
    assert_eq!(
        servers.iter().map(|server| (server.host(), server.port())).collect::<Vec<_>>(),
        [("127.0.0.1", 2181), ("::1", 2182)]
    );
}

#[test]
fn the_digest_depends_on_the_membership_but_not_on_how_the_default_is_written() {
    let digests = ["", "membership=zookeeper\nzookeeper=zk:1\n", "membership=zookeeper\nzookeeper=zk:2\n"]
        .map(|lines| read(lines).digest());
    assert_eq!(digests[0], read("membership=static\n").digest());
    assert!(digests[0] != digests[1] && digests[1] != digests[2] && digests[0] != digests[2], "{digests:?}");
}

#[test]
fn all_mistakes_of_both_keys_are_reported_together() {
    assert_eq!(
        mistakes_after_smallest(
            "membership=consul\nzookeeper=127.0.0.1,zk:0, zk:2181,ZK:2181,\nmembership=static\nctalogB_ip=::1\n"
        ),
        format!(
            "env.cfg has 7 mistakes:\n  \
             line 7: `membership` is \"consul\": use static or zookeeper\n  \
             line 8: `zookeeper` contains \"127.0.0.1\": {SERVER_HINT}\n  \
             line 8: `zookeeper` contains \"zk:0\": {SERVER_HINT}\n  \
             line 8: `zookeeper` lists zk:2181 twice\n  \
             line 8: `zookeeper` contains \"\": {SERVER_HINT}\n  \
             line 9: `membership` is set twice, first on line 7\n  \
             line 10: unknown key \"ctalogB_ip\"; did you mean `catalogB_ip`?"
        )
    );
    assert_eq!(
        mistakes_after_smallest("membership=\nzookeeper=''\n"),
        "env.cfg has 2 mistakes:\n  line 7: `membership` has no value\n  line 8: `zookeeper` has no value"
    );
}

#[test]
fn zookeeper_is_needed_with_membership_zookeeper_and_refused_without() {
    assert_eq!(
        mistakes_after_smallest("membership=zookeeper\n"),
        "env.cfg has 1 mistake:\n  line 7: `membership` is zookeeper, but its address is missing: add `zookeeper`, \
         such as zookeeper=127.0.0.1:2181"
    );
    for lines in ["zookeeper=zk:2181\n", "zookeeper=zk:2181\nmembership=static\n"] {
        assert_eq!(
            mistakes_after_smallest(lines),
            "env.cfg has 1 mistake:\n  line 7: `zookeeper` is set but not used: add \
             `membership=zookeeper`, or remove the line"
        );
    }
}

#[test]
fn consequences_of_a_misspelt_key_are_not_reported() {
    for (lines, line, key, meant) in [
        ("membership=zookeeper\nzookeper=zk:2181\n", 8, "zookeper", "zookeeper"),
        ("zookeeper=zk:2181\nMembership=zookeeper\n", 8, "Membership", "membership"),
    ] {
        assert_eq!(
            mistakes_after_smallest(lines),
            format!("env.cfg has 1 mistake:\n  line {line}: unknown key {key:?}; did you mean `{meant}`?")
        );
    }
}

#[test]
fn too_many_servers_are_one_mistake() {
    let many: Vec<String> = (1..=100_000).map(|port| format!("zk:{port}")).collect();
    assert_eq!(
        mistakes_after_smallest(&format!("membership=zookeeper\nzookeeper={}\n", many.join(","))),
        "env.cfg has 1 mistake:\n  line 8: `zookeeper` lists more than 16 servers"
    );
}

#[test]
fn a_shop_may_have_its_own_directory_in_zookeeper() {
    let shops: Ensemble = "zk1:2181,zk2:2181/shops/ada".parse().expect("an ensemble");
    assert_eq!((shops.servers.len(), shops.root.as_str()), (2, "/shops/ada"));
    assert_eq!(shops.to_string().parse(), Ok(shops));
    for wrong in ["zk:2181/", "zk:2181/a//b", "zk:2181/../b", "zk:2181/a,zk2:2181"] {
        assert!(wrong.parse::<Ensemble>().is_err(), "{wrong}");
    }
}

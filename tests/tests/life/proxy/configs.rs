//! What `bookend proxy` prints for typical shops, and what it refuses.

use std::fs;
use std::process::Output;
use tempfile::TempDir;
use tests::bookend;
use tests::commands::output_text;

const ONE_MACHINE: &str = "frontend_ip=0.0.0.0\nfrontend_port=8010\nfrontendB_ip=::\nfrontendB_port=8020\n\
    catalogA_ip=127.0.0.1\ncatalogA_port=8011\norderA_ip=127.0.0.1\norderA_port=8013\n";
const THREE_MACHINES: &str = "frontend_ip=198.51.100.10\nfrontend_port=8010\n\
    frontendB_ip=198.51.100.11\nfrontendB_port=8010\n\
    catalogA_ip=198.51.100.12\ncatalogA_port=8011\norderA_ip=198.51.100.10\norderA_port=8013\n";
const IPV6_WITH_CERTIFICATE: &str = "frontend_ip=2001:db8::a\nfrontend_port=8010\n\
    frontendB_ip=2001:db8::b\nfrontendB_port=8010\n\
    catalogA_ip=2001:db8::a\ncatalogA_port=8011\norderA_ip=2001:db8::b\norderA_port=8013\n\
    frontend_cert=shop.pem\nfrontend_key=shop.key\ntrusted_proxies=2001:db8::a\n";

/// The name of a snapshot, `env.cfg`, and the arguments of `bookend proxy`.
const CASES: [(&str, &str, &str); 9] = [
    ("caddy-one-machine", ONE_MACHINE, "caddy"),
    ("caddy-three-machines", THREE_MACHINES, "caddy --machine 198.51.100.11"),
    ("caddy-own-machine", THREE_MACHINES, "caddy --url http://Bücher.example:8080"),
    ("caddy-ipv6-certificate", IPV6_WITH_CERTIFICATE, "caddy --machine 2001:db8::b"),
    ("nginx-one-machine", ONE_MACHINE, "nginx --url http://shop.example"),
    ("nginx-three-machines", THREE_MACHINES, "nginx --machine 198.51.100.11 --cert shop.pem --key shop.key"),
    ("nginx-ipv6-certificate", IPV6_WITH_CERTIFICATE, "nginx --machine 2001:db8::c"),
    (
        "keepalived-three-machines",
        THREE_MACHINES,
        "keepalived --machine 198.51.100.11 --interface eth0 --address 198.51.100.80 --address 2001:db8::80",
    ),
    (
        "keepalived-ipv6",
        IPV6_WITH_CERTIFICATE,
        "keepalived --machine 2001:db8::a --interface eth0 --address 2001:db8::100",
    ),
];

/// Runs `bookend proxy` in `folder` with arguments that spaces separate. Returns its exit status, stdout and stderr.
fn proxy(folder: &TempDir, env_cfg: &str, arguments: &str) -> (Option<i32>, String, String) {
    fs::write(folder.path().join("env.cfg"), env_cfg).expect("written");
    let mut command = bookend().command();
    command.current_dir(folder).env("ENV_CFG", "env.cfg").env("DATA_DIR", "data");
    command.env("SHOP_URL", "https://shop.example").arg("proxy").args(arguments.split(' '));
    let Output { status, stdout, stderr } = command.output().expect("it can be run");
    (status.code(), String::from_utf8_lossy(&stdout).into(), String::from_utf8_lossy(&stderr).into())
}

#[test]
fn configurations_and_hints_follow_from_env_cfg() {
    let folder = TempDir::new().expect("a folder");
    let path = folder.path().canonicalize().expect("it exists").display().to_string();
    for (name, env_cfg, arguments) in CASES {
        let (status, config, hints) = proxy(&folder, env_cfg, arguments);
        assert_eq!(status, Some(0), "{name}: {hints}");
        let text = format!("$ bookend proxy {arguments}\n{config}--- stderr\n{hints}").replace(&path, "/shop");
        insta::with_settings!({prepend_module_to_snapshot => false, omit_expression => true}, {
            insta::assert_snapshot!(name, text);
        });
    }
}

#[test]
fn unusable_options_print_a_reason_and_no_configuration() {
    let folder = TempDir::new().expect("a folder");
    for (env_cfg, arguments, reason) in [
        (ONE_MACHINE, "caddy --url https://a{b}.example", "a host name can contain only letters"),
        (ONE_MACHINE, "nginx --url http://a;b", "a host name can contain only letters"),
        (ONE_MACHINE, "caddy --url shop.example", "give the full address"),
        (ONE_MACHINE, "caddy --cert a\"b --key b", "can't be used in a configuration"),
        (ONE_MACHINE, "nginx --cert a --key a\nb", "can't be used in a configuration"),
        (ONE_MACHINE, "nginx --cert $host --key b", "can't be used in a configuration"),
        (ONE_MACHINE, "caddy --url http://shop.example --cert a --key b", "does not need a certificate"),
        (ONE_MACHINE, "nginx", "provide one with --cert and --key"),
        (IPV6_WITH_CERTIFICATE, "nginx --url https://[2001:db8::100]", "against a host name"),
        (ONE_MACHINE, "keepalived --address 198.51.100.80", "the shop has only one machine"),
        (THREE_MACHINES, "keepalived --address 198.51.100.80", "with --machine, such as 198.51.100.10"),
        (THREE_MACHINES, "keepalived --machine 198.51.100.10 --address 198.51.100.80", "with --interface"),
        (THREE_MACHINES, "keepalived --machine 198.51.100.10 --address 198.51.100.12", "can't be shared"),
        (THREE_MACHINES, "keepalived --machine 198.51.100.10 --address 2001:db8::80", "on the same network as"),
        (THREE_MACHINES, "keepalived --address 198.51.100.80 --interface eth0\n}", "such as eth0"),
    ] {
        let (status, config, error) = proxy(&folder, env_cfg, arguments);
        assert!(status == Some(2) && config.is_empty() && error.contains(reason), "{arguments}: {config}{error}");
    }
}

/// The programs run in a namespace, because nginx opens its ports and keepalived looks for its interface.
#[cfg(target_os = "linux")]
#[test]
fn the_programs_accept_their_configurations_with_namespaces_with_caddy_with_nginx_with_keepalived() {
    use super::{caddy_home, nginx_arguments, server_program};

    let machines = tests::Machines::create(1).expect("network namespaces need root and the command ip");
    let folder = TempDir::new().expect("a folder");
    let certificate = tests::ShopCertificate::new(-1..90);
    for (file, name) in [(certificate.files().certificate, "shop.pem"), (certificate.files().key, "shop.key")] {
        fs::copy(file, folder.path().join(name)).expect("copied");
    }
    for (name, env_cfg, arguments) in CASES {
        let (_, config, _) = proxy(&folder, env_cfg, arguments);
        let file = folder.path().join("config");
        // The check of keepalived 2.2.7 kills itself if a script has another user than root.
        fs::write(&file, config.replace("script_user nobody", "script_user root")).expect("written");
        let program = arguments.split(' ').next().expect("a program");
        let mut command = machines.command(1, &server_program(program));
        match program {
            "caddy" => {
                command.envs(caddy_home(folder.path())).args(["validate", "--adapter=caddyfile", "--config=config"])
            }
            "nginx" => command.arg("-t").args(nginx_arguments(folder.path(), &config)),
            _ => command.args(["--config-test", "--use-file"]).arg(file),
        };
        let output = command.current_dir(&folder).output().expect("it can be run");
        assert!(output.status.success(), "{name}: {}", output_text(&output));
    }
}

//! The files that `packaging/container/build` puts into the images, with stand-ins for the compiler and the builder.

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

/// Builds the five images, and returns what a shell command prints in the root of each.
fn in_images(command: &str) -> String {
    let directory = tempfile::tempdir().expect("a directory");
    let podman = format!(r#"[ "$1" = build ] || exit 0; for context; do :; done; cd "$context/root" && {command}"#);
    let cargo = r#"[ "$1" != tree ] || echo "library v1.0.0 MIT""#;
    for (program, script) in [("cargo", cargo), ("strip", ""), ("podman", podman.as_str())] {
        let path = directory.path().join(program);
        fs::write(&path, format!("#!/bin/sh\n{script}\n")).expect("written");
        fs::set_permissions(&path, fs::Permissions::from_mode(0o755)).expect("executable");
    }
    let library = directory.path().join("registry/src/index/library-1.0.0");
    fs::create_dir_all(&library).expect("created");
    fs::write(library.join("LICENSE"), "The library's terms\n").expect("written");
    let roots = directory.path().join("roots.pem");
    fs::write(&roots, "roots\n").expect("written");
    let output = Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../packaging/container/build"))
        .env("PATH", format!("{}:/usr/bin:/bin", directory.path().display()))
        .env("CARGO_HOME", directory.path())
        .env("SSL_CERT_FILE", roots)
        .output()
        .expect("it runs");
    assert!(output.status.success(), "{output:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
fn container_images_have_root_certificates() {
    assert_eq!(in_images("cat etc/ssl/certs/ca-certificates.crt"), "roots\n".repeat(5));
}

#[test]
fn container_images_can_write_every_script_with_fonts() {
    let files = [
        "usr/share/doc/fonts-noto-cjk/copyright",
        "usr/share/fonts/NotoSansArabic-Regular.ttf",
        "usr/share/fonts/NotoSansCJK-Regular.ttc",
    ];
    let listing = in_images(&format!("ls {}", files.join(" ")));
    assert_eq!(listing.lines().collect::<Vec<_>>(), files.repeat(5));
}

#[test]
fn container_images_have_the_licences() {
    let found = in_images("cd usr/share/doc/bookend && ls NOTICE && grep 'library.s terms' THIRD-PARTY-LICENSES");
    assert_eq!(found, "NOTICE\nThe library's terms\n".repeat(5));
}

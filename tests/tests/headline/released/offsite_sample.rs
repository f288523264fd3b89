//! Restores the sample of an off-site copy: an archive with `recovery.txt`, and the files of its bucket under `bucket/`.
//!
//! The bucket is simulated, because the shop's clock shows the time of the release, and a real server would refuse its signatures.

use actix_web::{App, HttpRequest, HttpServer, web};
use std::collections::BTreeMap;
use std::fs;
use std::process::Command;
use tests::Cluster;
use tests::commands::{output_text, restore};

/// The address in the sample's recovery file.
const ENDPOINT: &str = "127.0.0.1:9900";

type Files = BTreeMap<String, Vec<u8>>;

pub(super) async fn restore_into(shop: &Cluster, archive: &str) {
    let folder = tempfile::tempdir().expect("a folder");
    let read = |name: &str| fs::read(folder.path().join(name)).expect("it was unpacked");
    let names =
        output_text(&Command::new("tar").args(["-xzvf", archive]).current_dir(&folder).output().expect("tar runs"));
    let keys = names.lines().filter_map(|name| name.split_once("bucket/")).map(|(_, key)| key);
    let files = web::Data::new(keys.map(|key| (key.to_owned(), read(&format!("bucket/{key}")))).collect::<Files>());
    let server = HttpServer::new(move || App::new().app_data(files.clone()).default_service(web::get().to(respond)));
    let server = server.workers(1).disable_signals().bind("127.0.0.1:0").expect("a free port");
    let text = String::from_utf8_lossy(&read("recovery.txt")).replace(ENDPOINT, &server.addrs()[0].to_string());
    tokio::spawn(server.run());
    let recovery_file = folder.path().join("recovery.txt");
    fs::write(&recovery_file, text).expect("written");
    restore(shop, &[&recovery_file.to_string_lossy()]).await;
}

/// Returns the requested file, or else the list of all files.
async fn respond(request: HttpRequest, files: web::Data<Files>) -> Vec<u8> {
    if let Some((_, bytes)) = files.iter().find(|(key, _)| request.path().ends_with(*key)) {
        return bytes.clone();
    }
    let entries: Vec<String> = files
        .iter()
        .map(|(key, bytes)| format!("<Contents><Key>{key}</Key><Size>{}</Size></Contents>", bytes.len()))
        .collect();
    format!(
        r#"<ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/">{}</ListBucketResult>"#,
        entries.concat()
    )
    .into()
}

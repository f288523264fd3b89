//! The client against a local server that sends prepared responses.

use super::{Bucket, Depth, TestReport};
use crate::Cause;
use config::{BucketField, BucketSettings};
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::TcpListener;
use std::sync::mpsc::{self, Receiver};
use std::time::Duration;
use strum::IntoEnumIterator as _;

const UPLOAD_ID: &str = "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>";
const JOINED: &str = "<CompleteMultipartUploadResult></CompleteMultipartUploadResult>";

/// Starts a server with one response for each request. Returns its client, and the method and the range of each request.
fn start_server(responses: Vec<String>) -> (Bucket, Receiver<String>) {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let endpoint = format!("http://{}", listener.local_addr().expect("an address"));
    let (sender, requests) = mpsc::channel();
    std::thread::spawn(move || {
        let mut responses = responses.into_iter();
        for stream in listener.incoming() {
            let mut stream = BufReader::new(stream.expect("a connection"));
            let head: Vec<_> =
                (&mut stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
            let header = |name: &str| head.iter().find_map(|line| line.strip_prefix(name)).unwrap_or_default();
            stream.read_exact(&mut vec![0; header("content-length: ").parse().unwrap_or(0)]).expect("a body");
            drop(sender.send(format!("{}{}", head[0].split(' ').next().expect("a method"), header("range:"))));
            let response = responses.next().unwrap_or_else(|| error("400 Bad Request", "NoResponseLeft"));
            drop(stream.get_mut().write_all(response.as_bytes()));
        }
    });
    let mut settings = BucketSettings::default();
    for (field, value) in BucketField::iter().zip([&endpoint, "books", "", "id", "secret"]) {
        settings.set(field, value).expect("a valid value");
    }
    (Bucket::new(&settings, || 0).expect("a client"), requests)
}

fn response(head: &str, body: &str) -> String {
    format!("HTTP/1.1 {head}\r\nconnection: close\r\netag: 1\r\ncontent-length: {}\r\n\r\n{body}", body.len())
}

fn ok(body: &str) -> String {
    response("200 OK", body)
}

fn error(status: &str, code: &str) -> String {
    response(status, &format!("<Error><Code>{code}</Code></Error>"))
}

fn cut(response: &str, missing_bytes: usize) -> String {
    response[..response.len() - missing_bytes].to_owned()
}

fn list(attributes: &str) -> String {
    let file = "<Contents><Key>file</Key><Generation>7</Generation><Size>3</Size></Contents>";
    ok(&format!("<?xml version='1.0' encoding='UTF-8'?><ListBucketResult{attributes}>{file}</ListBucketResult>"))
}

#[tokio::test]
async fn a_download_delivers_each_byte_once_despite_faults() {
    let file: String = ('a'..='z').cycle().take(30_000).collect();
    let (bucket, requests) = start_server(vec![
        error("200 OK", "InternalError"),
        cut(&ok(&file), 20_000),
        error("503 Unavailable", "SlowDown"),
        cut(&ok(&file), 25_000),
        format!("HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n{}", &file[..20_000]),
        response("206 Partial Content\r\ncontent-range: bytes 19999-29999/30000", &file[19_999..]),
    ]);
    let mut copy = Vec::new();
    bucket.download("file", u64::MAX, |bytes| copy.write_all(bytes)).await.expect("downloaded");
    assert_eq!(String::from_utf8_lossy(&copy), file);
    assert_eq!(requests.try_iter().last().as_deref(), Some("GET bytes=19999-"));
}

#[tokio::test]
async fn a_list_sits_out_an_outage_unless_the_caller_cannot_wait() {
    let mut responses = vec![error("503 Unavailable", "SlowDown"); 4];
    responses.extend([cut(&list(""), 9), list("")]);
    let (bucket, _) = start_server(responses);
    let result = bucket.clone().with_retry_time(Duration::ZERO).list("", Depth::All).await;
    assert_eq!(result.expect_err("it gives up").detail, "HTTP 503 SlowDown");
    bucket.list("", Depth::All).await.expect("listed");
}

#[tokio::test]
async fn a_list_is_read_in_any_namespace() {
    for attributes in ["", " xmlns='http://doc.s3.amazonaws.com/2006-03-01'"] {
        let (bucket, _) = start_server(vec![list(attributes)]);
        assert_eq!(bucket.list("", Depth::All).await.expect("listed").files, [("file".to_owned(), 3)]);
    }
}

#[tokio::test]
async fn an_upload_survives_errors_with_status_200_and_a_lost_confirmation() {
    let late_error = error("200 OK", "InternalError");
    let gone = error("404 Not Found", "NoSuchUpload");
    let responses = vec![ok(UPLOAD_ID), late_error.clone(), ok(""), late_error, ok("  "), gone, list("")];
    // The list has a file of three bytes.
    for (size, expected) in [(3, Ok(())), (4, Err(Cause::NoFile))] {
        let (bucket, _) = start_server(responses.clone());
        let result = bucket.upload_in_parts("file", size, |_, _, _| Ok(b"abc".to_vec())).await;
        assert_eq!(result.map_err(|failure| failure.cause), expected);
    }
}

#[tokio::test]
async fn the_test_fails_without_uploads_in_parts_and_leaves_no_file() {
    let (bucket, requests) =
        start_server(vec![list(""), ok(""), error("501 Not Implemented", "NotImplemented"), ok("")]);
    assert_eq!(bucket.test("").await.expect_err("it fails").detail, "multipart upload: HTTP 501 NotImplemented");
    assert_eq!(requests.try_iter().collect::<Vec<_>>(), ["GET", "PUT", "POST", "DELETE"]);
}

#[tokio::test]
async fn the_test_notices_that_deleted_files_are_kept() {
    for (head, keeps_deleted_files) in
        [("204 No Content", false), ("204 No Content\r\nx-amz-delete-marker: true", true)]
    {
        let content = ok("A test. This file can be deleted.");
        let (bucket, _) =
            start_server(vec![list(""), ok(""), ok(UPLOAD_ID), ok(""), ok(JOINED), content, response(head, "")]);
        assert_eq!(bucket.test("").await, Ok(TestReport { keeps_deleted_files }));
    }
}

//! A real S3 server on loopback, which checks signatures, and single jobs of the off-site copy. For tests and the benchmark.

use backup::KeyPair;
use config::{BucketField, BucketSettings};
use launch::Ports;
use offsite::Bucket;
use offsite::job::{COMMAND, Job, Message, Request, Target};
use rusty_s3::{Credentials, S3Action as _, UrlStyle};
use std::io;
use std::process::Stdio;
use std::time::{Duration, Instant};
use strum::IntoEnumIterator as _;
use tempfile::TempDir;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::process::{Child, Command};

pub const BUCKET: &str = "corner-books";
pub const KEY_ID: &str = "bookseller";
pub const SECRET: &str = "sesame/open+1234";
const STARTS_WITHIN: Duration = Duration::from_mins(1);

/// The server `minio` from the path, with one bucket. It ends with this value.
pub struct Minio {
    process: Option<Child>,
    folder: TempDir,
    ports: Ports,
    /// The key for which [`Self::target`] encrypts.
    pub keys: KeyPair,
}

impl Minio {
    pub async fn start() -> io::Result<Self> {
        let mut server =
            Self { process: None, folder: TempDir::new()?, ports: Ports::reserve(1)?, keys: KeyPair::generate() };
        server.restart().await?;
        Ok(server)
    }

    /// Starts the server with its earlier files, and waits until it has the bucket.
    pub async fn restart(&mut self) -> io::Result<()> {
        let mut command = Command::new("minio");
        command.args(["server", "--quiet", "--address", &format!("127.0.0.1:{}", self.ports.port(0))]);
        command.arg(self.folder.path().join("files")).env("HOME", self.folder.path());
        command.envs([("MINIO_ROOT_USER", KEY_ID), ("MINIO_ROOT_PASSWORD", SECRET)]);
        command.envs([("MINIO_BROWSER", "off"), ("MINIO_UPDATE", "off"), ("MINIO_CI_CD", "on")]);
        let process = command.stdout(Stdio::null()).kill_on_drop(true).spawn();
        self.process = Some(process.map_err(|error| io::Error::other(format!("minio can't be started: {error}")))?);

        let endpoint = self.endpoint().parse().map_err(io::Error::other)?;
        let bucket = rusty_s3::Bucket::new(endpoint, UrlStyle::Path, BUCKET, "us-east-1").map_err(io::Error::other)?;
        let url = bucket.create_bucket(&Credentials::new(KEY_ID, SECRET)).sign(2 * STARTS_WITHIN);
        let (http, began) = (web_client::plain().build().map_err(io::Error::other)?, Instant::now());
        while began.elapsed() < STARTS_WITHIN {
            // 409 means that it exists.
            if http.put(url.clone()).send().await.is_ok_and(|answer| [200, 409].contains(&answer.status().as_u16())) {
                return Ok(());
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        Err(io::Error::other("minio does not answer"))
    }

    pub async fn kill(&mut self) -> io::Result<()> {
        match self.process.take() {
            Some(mut process) => process.kill().await,
            None => Ok(()),
        }
    }

    pub fn endpoint(&self) -> String {
        format!("http://127.0.0.1:{}", self.ports.port(0))
    }

    pub fn settings(&self) -> BucketSettings {
        let mut settings = BucketSettings::default();
        for (field, value) in BucketField::iter().zip([&self.endpoint(), BUCKET, "", KEY_ID, SECRET]) {
            settings.set(field, value).expect("the values are valid");
        }
        settings
    }

    pub fn target(&self) -> Target {
        Target { bucket: self.settings(), recipients: vec![self.keys.public.clone()] }
    }

    pub fn client(&self) -> Bucket {
        Bucket::new(&self.settings(), serve::clock::now_ms).expect("a client for HTTP needs nothing")
    }

    /// Does a job as a frontend would have it done, and returns its last message. `bookend` is the program, with the shop's
    /// variables. Dropping the future kills the process.
    pub async fn send(&self, mut bookend: std::process::Command, job: Job) -> io::Result<Message> {
        launch::attach(bookend.arg(COMMAND));
        let mut child = Command::from(bookend).stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
        let (mut input, mut output) = child.stdin.take().zip(child.stdout.take()).expect("both are pipes");
        let request = serde_json::to_string(&Request { job, target: self.target(), env_cfg: None })?;
        input.write_all(format!("{request}\n").as_bytes()).await?;
        let mut lines = String::new();
        output.read_to_string(&mut lines).await?;
        child.wait().await?;
        Ok(serde_json::from_str(lines.lines().last().unwrap_or_default())?)
    }
}

//! The mistakes in `env.cfg` and their messages.
//!
//! All mistakes are reported together, so that an operator can correct them at once.

use std::error::Error;
use std::fmt;
use std::io;
use std::net::IpAddr;
use std::path::{Path, PathBuf};

use crate::membership::ZooKeeperAddress;
use crate::name::{ReplicaName, Tier, accepted_names};
use crate::nearest;
use crate::{Host, Member};

/// Maximum length of an excerpt of a line in a message, in characters.
const MAX_EXCERPT_LENGTH: usize = 40;

/// A mistake in the file. It is private because callers handle all mistakes alike. There is one variant for each message.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Mistake {
    #[error("this line is not UTF-8 text")]
    NotText,
    #[error("{line:?} has no `=`: write KEY=VALUE, such as catalogA_port=8011")]
    NoEquals { line: String },
    #[error("the value of `{key}` has no closing quote")]
    OpenQuote { key: String },
    #[error("there is extra text after the quoted value of `{key}`")]
    AfterQuote { key: String },
    #[error("unknown key {key:?}; did you mean `{nearest}`?")]
    Misspelt { key: String, nearest: String },
    #[error("unknown key {key:?}: a key is {settings}, or the name of a replica followed by _ip or _port, and a replica \
         is {forms}", settings = accepted_settings(), forms = accepted_names())]
    UnknownKey { key: String },
    #[error("`{key}` is set twice, first on line {first}")]
    Twice { key: String, first: usize },
    #[error("`{key}` has no value")]
    Empty { key: String },
    #[error("`{key}` is {value:?}: a port must be a number from 1 to 65535")]
    NotAPort { key: String, value: String },
    #[error("`{key}` is {value:?}: {}", crate::NotAHost)]
    NotAnAddress { key: String, value: String },
    #[error("`{key}` is {ip}, a multicast or broadcast address: a replica needs one of its own")]
    ManyReceivers { key: String, ip: IpAddr },
    #[error(
        "`{replica}_ip` is {host}, which is not an address of this machine: correct it. If the shop runs on several \
         machines, no replica can use {local}, as {other} does, because the other machines can't reach it"
    )]
    Elsewhere { replica: ReplicaName, host: Host, local: Host, other: ReplicaName },
    #[error("{replica} has an ip but no port: add `{replica}_port`")]
    NoPort { replica: ReplicaName },
    #[error("{replica} has a port but no ip: add `{replica}_ip`")]
    NoIp { replica: ReplicaName },
    #[error("port {port} of {replica} is already used by {other} on line {line}")]
    PortTaken { port: u16, replica: ReplicaName, other: ReplicaName, line: usize },
    #[error("there is no {tier} replica: add `{first}_ip` and `{first}_port`", first = tier.first())]
    NoReplica { tier: Tier },
    #[error("`ssh_user` is {value:?}: give the name of a user on the other machines")]
    NotAUser { value: String },
    // The value may contain a password.
    #[error("`store` is not a PostgreSQL address: use the form postgres://user@host:5432/shop")]
    NotAStore,
    #[error("`url` is not a valid shop address: {0}")]
    NotAShopUrl(crate::InvalidShopUrl),
    #[error("`{key}` is {value:?}: {advice}")]
    Invalid { key: &'static str, value: String, advice: &'static str },
    // The value may contain a token.
    #[error("`{key}` is not a URL: write it in full, beginning with https:// or http://")]
    NotAUrl { key: &'static str },
    #[error(
        "`webhook_secret` must be whsec_ and 24 to 64 random bytes in Base64: `echo whsec_$(openssl rand -base64 32)` makes one"
    )]
    NotAWebhookSecret,
    // The value may be the private key.
    #[error(
        "`backup_recipient` is not an age public key: use the one that `age-keygen` prints, which begins with age1"
    )]
    NotARecipient,
    #[error(transparent)]
    Bucket(#[from] crate::InvalidBucketField),
    #[error("`{given}` is set, but `{missing}` is missing: HTTPS needs a certificate and its key")]
    Incomplete { given: &'static str, missing: &'static str },
    #[error("`membership` is {value:?}: use static or zookeeper")]
    NotAMembership { value: String },
    #[error(
        "`zookeeper` contains {value:?}: list the address and port of each server, such as 127.0.0.1:2181, [::1]:2181 \
         or zk1.internal:2181, separated by commas"
    )]
    NotAZooKeeper { value: String },
    #[error("`zookeeper` lists {server} twice")]
    ZooKeeperTwice { server: ZooKeeperAddress },
    #[error("`zookeeper` lists more than {most} servers")]
    ManyZooKeepers { most: usize },
    #[error("`membership` is zookeeper, but its address is missing: add `zookeeper`, such as zookeeper=127.0.0.1:2181")]
    NoZooKeeper,
    #[error("`zookeeper` is set but not used: add `membership=zookeeper`, or remove the line")]
    IdleZooKeeper,
}

/// The keys that belong to no replica, as a list for a message.
fn accepted_settings() -> String {
    nearest::settings().map(|key| format!("`{key}`")).collect::<Vec<_>>().join(", ")
}

impl Mistake {
    /// The line has no `=`. The message has only its beginning.
    pub(crate) fn no_equals(line: &str) -> Self {
        Self::NoEquals { line: excerpt(line) }
    }
}

/// Shortens an untrusted text for a message.
pub fn excerpt(text: &str) -> String {
    match text.char_indices().nth(MAX_EXCERPT_LENGTH) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// All mistakes in an `env.cfg`, with line numbers, as one message for operators.
#[derive(Debug)]
pub struct EnvCfgErrors {
    path: PathBuf,
    found: Found,
    members: Vec<Member>,
}

#[derive(Debug)]
enum Found {
    /// The file can't be read.
    Unreadable(io::Error),
    /// Sorted by line. Errors without a line come last.
    Wrong(Vec<(Option<usize>, Mistake)>),
}

impl EnvCfgErrors {
    pub(crate) fn unreadable(path: &Path, reason: io::Error) -> Self {
        Self { path: path.to_owned(), found: Found::Unreadable(reason), members: Vec::new() }
    }

    pub(crate) fn wrong(path: &Path, mut list: Vec<(Option<usize>, Mistake)>, members: Vec<Member>) -> Self {
        list.sort_by_key(|(line, _)| line.unwrap_or(usize::MAX));
        Self { path: path.to_owned(), found: Found::Wrong(list), members }
    }

    /// Returns the replicas whose address could be read in spite of the mistakes.
    pub fn members(&self) -> &[Member] {
        &self.members
    }
}

impl fmt::Display for EnvCfgErrors {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let path = self.path.display();
        let list = match &self.found {
            Found::Unreadable(reason) if reason.kind() == io::ErrorKind::NotFound => {
                return write!(
                    f,
                    "cannot read {path}: there is no such file. Go to your shop's folder, or run `bookend up` to open \
                     one here"
                );
            }
            Found::Unreadable(reason) => return write!(f, "cannot read {path}: {reason}"),
            Found::Wrong(list) => list,
        };
        write!(f, "{path} has {} mistake{}:", list.len(), if list.len() == 1 { "" } else { "s" })?;
        for (line, mistake) in list {
            match line {
                Some(line) => write!(f, "\n  line {line}: {mistake}")?,
                None => write!(f, "\n  {mistake}")?,
            }
        }
        Ok(())
    }
}

// No `source`: the error of the operating system is already part of the message.
impl Error for EnvCfgErrors {}

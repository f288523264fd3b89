//! The id and the secrets of a cluster, which only its processes know.
//!
//! There is one random token for each purpose, so that none reveals another, and each can be replaced alone. Shops that were
//! created up to version 0.7.0 began with `cluster.token` only, and derive from it the tokens whose files they lack.
//!
//! All processes of a new cluster start at the same time, and each may find the files missing. Only one of them succeeds in
//! creating a file, and all then read that one. The comparison with a token from a caller is not here, because it must take
//! constant time.

use crate::{Paths, Restore, create_file_if_missing, replace_file};
use derive_more::Display;
use std::fmt::{self, Write as _};
use std::fs::{self, File};
use std::io::{self, Read as _};
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::str::FromStr;

use thiserror::Error;

const ID_FILE: &str = "cluster.id";
const ID_BYTES: usize = 16;
/// The last 32 bits of the id of a shop whose tokens are independent. The id is the one file that every copy of the secrets has.
const INDEPENDENT_MARK: u128 = 0xb00c_e4d2;
const TOKEN_FILE: &str = "cluster.token";
const OPERATOR_FILE: &str = "operator.token";
const SIGNING_FILE: &str = "signing.token";
const NAMES_FILE: &str = "names.token";
const TOKEN_BYTES: usize = 32;
/// The files that all machines of a shop need. The last three may be missing in a shop of an earlier version.
pub const SECRET_FILES: [&str; 6] = [ID_FILE, TOKEN_FILE, OPERATOR_FILE, SIGNING_FILE, NAMES_FILE, Restore::FILE];

/// The secrets of a cluster, from its data directory.
#[derive(Clone, Debug)]
pub struct Secrets {
    /// The id of the cluster. Each call includes it, so that a call to another cluster is detected.
    pub cluster: ClusterId,
    /// The token by which replicas know each other.
    pub token: Token,
    /// The password of the desk, with which programs can change books too.
    pub operator: Token,
    /// Signs cookies and forms.
    pub signing: Token,
    /// The secret from which order ids and the storage keys of accounts and lists are derived. It is never replaced.
    pub names: Token,
    /// The restores from backups that have led to this shop, in their order.
    pub restores: Vec<Restore>,
    /// Whether calls between replicas are encrypted, because they are on several machines.
    pub encrypt: bool,
}

impl Secrets {
    /// Reads the secrets of `data_dir`, which are in [`Paths::secrets`]. The first process creates them.
    ///
    /// Several processes may do this at the same time; all get the same result.
    ///
    /// # Errors
    /// [`SecretsError`] with the file and the remedy.
    pub fn open(data_dir: &Path) -> Result<Self, SecretsError> {
        let data_dir = &Paths::new(data_dir).secrets();
        fs::create_dir_all(data_dir).map_err(|reason| SecretsError::io("create", data_dir, reason))?;

        let exists = |name: &str| data_dir.join(name).symlink_metadata().is_ok();
        if !exists(ID_FILE) && !exists(TOKEN_FILE) {
            // In this order, so that a process that finds the id also finds the secret that can't be made later.
            create_if_missing(data_dir, NAMES_FILE, random_hex::<TOKEN_BYTES>)?;
            create_if_missing(data_dir, ID_FILE, || Ok(format!("{}{INDEPENDENT_MARK:08x}", random_hex::<12>()?)))?;
        }
        let path = data_dir.join(ID_FILE);
        create_if_missing(data_dir, ID_FILE, random_hex::<ID_BYTES>)?;
        let (text, _mode) = read(&path)?;
        let cluster: ClusterId = text.parse().map_err(|_| SecretsError::MalformedId { path })?;

        if cluster.has_independent_tokens() {
            if !exists(NAMES_FILE) {
                return Err(SecretsError::Missing { path: data_dir.join(NAMES_FILE) });
            }
            create_if_missing(data_dir, OPERATOR_FILE, random_hex::<TOKEN_BYTES>)?;
            create_if_missing(data_dir, SIGNING_FILE, random_hex::<TOKEN_BYTES>)?;
        }
        create_if_missing(data_dir, TOKEN_FILE, random_hex::<TOKEN_BYTES>)?;
        let token = Token::read(data_dir, TOKEN_FILE)?;
        // All machines of an earlier shop derive the same one.
        create_if_missing(data_dir, OPERATOR_FILE, || Ok(derived_token(&token)))?;
        let operator = Token::read(data_dir, OPERATOR_FILE)?;
        let own_or_shared = |name: &str| if exists(name) { Token::read(data_dir, name) } else { Ok(token.clone()) };
        let (signing, names) = (own_or_shared(SIGNING_FILE)?, own_or_shared(NAMES_FILE)?);
        Ok(Self { cluster, token, operator, signing, names, restores: read_restores(data_dir)?, encrypt: false })
    }

    /// Returns the last restore.
    pub fn restore(&self) -> Option<Restore> {
        self.restores.last().copied()
    }

    /// Reads [`Self::restore`] alone, and creates nothing.
    pub fn last_restore(data_dir: &Path) -> Result<Option<Restore>, SecretsError> {
        Ok(read_restores(&Paths::new(data_dir).secrets())?.pop())
    }

    /// Replaces one secret in `data_dir`. The others stay. No process of the cluster may run.
    ///
    /// # Errors
    /// [`SecretsError`] with the file and the remedy.
    pub fn replace(data_dir: &Path, which: Replaceable) -> Result<(), SecretsError> {
        let current = Self::open(data_dir)?;
        let data_dir = &Paths::new(data_dir).secrets();
        if which == Replaceable::Replicas {
            create_if_missing(data_dir, SIGNING_FILE, || Ok(current.signing.0.clone()))?;
            create_if_missing(data_dir, NAMES_FILE, || Ok(current.names.0.clone()))?;
        }
        let name = match which {
            Replaceable::Replicas => TOKEN_FILE,
            Replaceable::Operator => OPERATOR_FILE,
            Replaceable::Signing => SIGNING_FILE,
        };
        write_secret(data_dir, name, &random_hex::<TOKEN_BYTES>()?)
    }
}

impl Secrets {
    /// The secrets of a connection between two machines that know the same one-time code.
    pub fn of_code(code: &str) -> Self {
        let cluster = blake3::derive_key("bookend one-time code, cluster v1", code.as_bytes());
        let token = Token(code.to_owned());
        Self {
            cluster: ClusterId(u128::from_be_bytes(*cluster.first_chunk().expect("16 of 32 bytes"))),
            operator: token.clone(),
            signing: token.clone(),
            names: token.clone(),
            token,
            restores: Vec::new(),
            encrypt: true,
        }
    }

    /// Returns a new one-time code.
    pub fn new_code() -> Result<String, SecretsError> {
        random_hex::<16>()
    }
}

/// Writes a file of [`SECRET_FILES`] in one step, readable for its owner only.
pub fn write_secret(data_dir: &Path, name: &str, text: &str) -> Result<(), SecretsError> {
    let path = data_dir.join(name);
    let line = format!("{}\n", text.trim_end());
    replace_file(&path, line.as_bytes(), 0o600).map_err(|reason| SecretsError::io("write", &path, reason))
}

/// A secret that can be replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Replaceable {
    /// The token of the replicas.
    Replicas,
    /// The password of the desk. Operators have to sign in again.
    Operator,
    /// The key of cookies and forms. Customers have to sign in again.
    Signing,
}

/// Derives the operator token of an earlier shop. The derivation is one-way, so it does not reveal the token of the replicas.
fn derived_token(token: &Token) -> String {
    blake3::Hash::from_bytes(blake3::derive_key("bookend operator token v1", token.0.as_bytes())).to_hex().to_string()
}

/// The id of a cluster: 128 bits, of which at least 96 are random, written as 32 hexadecimal digits.
///
/// It is not secret. It tells clusters on the same machine apart.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Display)]
#[display("{_0:032x}")]
pub struct ClusterId(u128);

impl ClusterId {
    const fn has_independent_tokens(self) -> bool {
        self.0 & 0xffff_ffff == INDEPENDENT_MARK
    }
}

impl fmt::Debug for ClusterId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ClusterId({self})")
    }
}

impl FromStr for ClusterId {
    type Err = NotAClusterId;

    fn from_str(text: &str) -> Result<Self, NotAClusterId> {
        // The integer parser would also accept a sign.
        if !is_hex(text, ID_BYTES) {
            return Err(NotAClusterId);
        }
        u128::from_str_radix(text, 16).map(Self).map_err(|_| NotAClusterId)
    }
}

/// The text is not a cluster id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("a cluster id is 32 hexadecimal digits")]
pub struct NotAClusterId;

/// A secret: 256 random bits, written as 64 hexadecimal digits.
///
/// It has no `Display`, and its `Debug` hides it, to keep it out of logs. It has no `==`, whose duration would reveal how much
/// of a guess is right.
#[derive(Clone)]
pub struct Token(String);

impl Token {
    fn read(data_dir: &Path, name: &str) -> Result<Self, SecretsError> {
        let path = data_dir.join(name);
        let (text, mode) = read(&path)?;
        if mode & 0o077 != 0 {
            return Err(SecretsError::Exposed { path, mode: mode & 0o7777 });
        }
        if is_hex(&text, TOKEN_BYTES) { Ok(Self(text)) } else { Err(SecretsError::MalformedToken { path }) }
    }

    /// Returns the digits, for request headers and comparisons in constant time.
    pub fn expose(&self) -> &str {
        &self.0
    }
}

impl fmt::Debug for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Token(…)")
    }
}

/// Why the secrets can't be read or created. A retry does not help: the process should exit.
#[derive(Debug, Error)]
pub enum SecretsError {
    /// Other users may have read the token.
    #[error("{} can be read by other users (mode {mode:04o}): run `chmod 600` on it. If anyone else has seen it, replace \
         it with `bookend secrets replace`", path.display())]
    Exposed {
        path: PathBuf,
        /// Its permission bits.
        mode: u32,
    },
    /// Only some of the secrets were copied. With another secret, this machine would store data that no other can read.
    #[error("{} is missing: copy all .token files from another of the shop's machines, or from a backup. If it is lost for \
         good, move cluster.id and the other .token files elsewhere, and see `bookend secrets accept --help`", path.display())]
    Missing { path: PathBuf },
    /// The content of the token file is invalid.
    #[error("{} does not hold a token (64 hexadecimal digits): restore it from a backup of the data directory", path.display())]
    MalformedToken { path: PathBuf },
    /// The content of the id file is invalid. It must not be deleted: with a new id, the replicas could not use their data.
    #[error("{} does not hold a cluster id (32 hexadecimal digits): restore it from a backup of the data directory", path.display())]
    MalformedId { path: PathBuf },
    /// An error of the operating system.
    #[error("cannot {doing} {}: {reason}", path.display())]
    Io {
        /// The operation, as a verb.
        doing: &'static str,
        /// The file or directory.
        path: PathBuf,
        /// The error. It is part of the message, so it is not the `source`.
        reason: io::Error,
    },
    /// The operating system provides no random numbers.
    #[error("the operating system could not provide random numbers: {0}")]
    NoRandomness(getrandom::Error),
}

impl SecretsError {
    fn io(doing: &'static str, path: &Path, reason: io::Error) -> Self {
        Self::Io { doing, path: path.to_owned(), reason }
    }
}

fn read_restores(data_dir: &Path) -> Result<Vec<Restore>, SecretsError> {
    let path = data_dir.join(Restore::FILE);
    let failed = |reason| SecretsError::io("read", &path, reason);
    let text = if path.exists() { fs::read_to_string(&path).map_err(failed)? } else { String::new() };
    text.lines().map(|line| line.parse().map_err(|_| failed(io::ErrorKind::InvalidData.into()))).collect()
}

/// Creates `dir/name` with this text, if it does not exist.
fn create_if_missing(
    dir: &Path,
    name: &str,
    text: impl FnOnce() -> Result<String, SecretsError>,
) -> Result<(), SecretsError> {
    let path = dir.join(name);
    if path.symlink_metadata().is_ok() {
        return Ok(());
    }
    let line = format!("{}\n", text()?);
    create_file_if_missing(&path, line.as_bytes(), 0o600).map_err(|reason| SecretsError::io("create", &path, reason))
}

/// Returns the text of a small file without the line end, and its permission bits.
fn read(path: &Path) -> Result<(String, u32), SecretsError> {
    let failed = |reason| SecretsError::io("read", path, reason);
    let file = File::open(path).map_err(failed)?;
    // Reads the mode of the open file, because the path could be replaced between two system calls.
    let mode = file.metadata().map_err(failed)?.permissions().mode();
    let mut bytes = Vec::new();
    file.take(1024).read_to_end(&mut bytes).map_err(failed)?;
    // Invalid UTF-8 becomes a character that is not a digit, which the caller rejects.
    Ok((String::from_utf8_lossy(&bytes).trim_end().to_owned(), mode))
}

fn is_hex(text: &str, bytes: usize) -> bool {
    text.len() == 2 * bytes && text.bytes().all(|byte| byte.is_ascii_hexdigit())
}

fn random_hex<const N: usize>() -> Result<String, SecretsError> {
    let mut bytes = [0; N];
    getrandom::fill(&mut bytes).map_err(SecretsError::NoRandomness)?;
    let mut text = String::with_capacity(2 * N);
    for byte in bytes {
        write!(text, "{byte:02x}").expect("writing to a string cannot fail");
    }
    Ok(text)
}

//! Encrypts the backup from before an update, which the earlier program has written without encryption.
//!
//! A rollback must work without the owner's private key. So the file is encrypted for one more key, which is in the file's own
//! header, encrypted with one of the shop's secrets. Away from the data directory, only the owner's key opens the file.

use crate::reader::decrypt;
use crate::{FileError, ManifestKey, PrivateKeys, Recipients};
use std::fs::File;
use std::io::{self, BufReader, Read as _, Write};
use std::path::Path;

/// Far more than the header of age has.
const MAX_HEADER_BYTES: u64 = 1 << 20;

/// Writes the file at `path` to `output`, encrypted for the public `keys` and for the shop with this `secret`.
pub fn encrypt(path: &Path, output: impl Write, keys: &[String], secret: &str) -> io::Result<()> {
    let (mut recipients, own_key) = Recipients::with_new_key(keys).map_err(io::Error::other)?;
    ManifestKey::new(secret).attach_value(&own_key, &mut recipients);
    let mut output = recipients.encrypt(output)?;
    io::copy(&mut File::open(path)?, &mut output)?;
    output.finish().map(drop)
}

/// Returns the shop's own key to the file at `path`; none if the file is not from [`encrypt`] with this `secret`.
pub fn own_key(path: &Path, secret: &str) -> io::Result<PrivateKeys> {
    let mut start = Vec::new();
    File::open(path)?.take(MAX_HEADER_BYTES).read_to_end(&mut start)?;
    let key: String = ManifestKey::new(secret).read_value(&start).unwrap_or_default();
    Ok(PrivateKeys::from_bytes(key.as_bytes()))
}

/// Reverses [`encrypt`].
pub fn decrypt_to(path: &Path, mut output: impl Write, secret: &str) -> Result<(), FileError> {
    let mut input = decrypt(Box::new(BufReader::new(File::open(path)?)), &own_key(path, secret)?)?;
    io::copy(&mut input, &mut output)?;
    Ok(())
}

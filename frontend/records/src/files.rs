//! Files, which are named by their hash. No file is changed or deleted.
//!
//! A file is the table `<group>/<hash>`, and goes on in `<group>/<hash>-1` if it is large. A table has a record for each part of the
//! file's Base64.

use crate::{Contents, Edit, Kind, ObjectsError, Store, StoreError, Table};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

/// Bytes of a file that one table has.
const PIECE_BYTES: usize = 160_000;
/// Bytes of a part. Their Base64 fits into a field.
const PART_BYTES: usize = 1_497;
/// The field is called `png` in files of every type.
const PART: Kind<String> = Kind::text("", "png");

/// The files of one group.
pub struct Files {
    store: Store,
    group: &'static str,
}

impl Files {
    pub fn new(store: &Store, group: &'static str) -> Self {
        Self { store: store.clone(), group }
    }

    /// Stores a file, and returns its name. A retry is safe.
    pub async fn write(&self, file: &[u8]) -> Result<String, StoreError> {
        let name = name(file);
        for (nth, piece) in file.chunks(PIECE_BYTES).enumerate() {
            self.table(&name, nth).change(|edit| write_piece(edit, piece)).await?;
        }
        Ok(name)
    }

    /// Returns a file; `None` if a quorum says that the shop has none with this name.
    pub async fn read(&self, file_name: &str) -> Result<Option<Vec<u8>>, ObjectsError> {
        let is_hash = file_name.len() == name(&[]).len() && file_name.bytes().all(|byte| byte.is_ascii_hexdigit());
        let mut file = Vec::new();
        for nth in (0..).take_while(|_| is_hash) {
            let piece = self.table(file_name, nth).read().await?;
            if !piece.exists() {
                return if piece.is_certain() { Ok(None) } else { Err(ObjectsError::Unreachable) };
            }
            file.extend(read_piece(&piece));
            if name(&file) == file_name {
                return Ok(Some(file));
            }
        }
        Ok(None)
    }

    /// Without a quorum, another frontend could take a file for lost.
    fn table(&self, name: &str, nth: usize) -> Table {
        let name = if nth == 0 { name.to_owned() } else { format!("{name}-{nth}") };
        self.store.table(self.group, name).with_quorum()
    }
}

/// Returns the first 128 bits of the file's hash, in hexadecimal.
fn name(file: &[u8]) -> String {
    blake3::hash(file).to_hex()[..32].to_owned()
}

fn read_piece(table: &Contents) -> Vec<u8> {
    STANDARD.decode((0..).map_while(|at| table.get(&PART, &at.to_string())).collect::<String>()).unwrap_or_default()
}

fn write_piece(edit: &mut Edit, piece: &[u8]) {
    let parts = piece.chunks(PART_BYTES).enumerate().map(|(at, part)| (at.to_string(), STANDARD.encode(part)));
    edit.put_all(&PART, &parts.collect());
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_largest_piece_fits_also_if_two_frontends_write_it_at_once() {
        let piece: Vec<u8> = (0..=250).cycle().take(PIECE_BYTES).collect();
        let (mut one, mut other) = (Contents::default(), Contents::default());
        one.edit_as(1, |edit| write_piece(edit, &piece)).expect("room");
        other.edit_as(2, |edit| write_piece(edit, &piece)).expect("room");
        one.merge(&other);
        one.edit_as(3, |edit| write_piece(edit, &piece)).expect("room");
        assert!(read_piece(&one) == piece);
    }
}

//! The pictures that a zip archive has beside its file of books.

use crate::bad_row::io_message;
use crate::{FiledBook, source};
use domain::csv::Dialect;
use domain::message::{FileError, Message};
use domain::{Cover, Isbn};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::collections::{BTreeSet, HashMap};
use std::fs::File;
use std::io::Read;
use std::path::Path;
use unicode_normalization::UnicodeNormalization;
use zip::ZipArchive;

/// Also kinds that can't be covers, so that the report names them.
const EXTENSIONS: [&str; 10] = ["jpg", "jpeg", "png", "webp", "gif", "heic", "avif", "tif", "tiff", "bmp"];

pub struct Pictures {
    archive: Mutex<ZipArchive<File>>,
    names: BTreeSet<String>,
    /// The names by each end of their paths, and by their stems. `None` if that fits several.
    by_key: HashMap<String, Option<String>>,
}

pub(crate) fn is_picture(name: &str) -> bool {
    name.rsplit_once('.').is_some_and(|(_, extension)| EXTENSIONS.contains(&extension.to_lowercase().as_str()))
}

/// Returns a file of books for an archive that has only pictures; `None` if it has another file, or none is named after an ISBN.
pub(crate) fn list_of_covers(names: &[String]) -> Option<String> {
    let files = || names.iter().filter(|name| !name.ends_with('/') && !source::is_hidden(name));
    let isbn = |name: &String| path_ends(&key(name)).last()?.rsplit_once('.')?.0.parse::<Isbn>().ok();
    let covers: BTreeMap<String, &String> = files().filter_map(|name| Some((isbn(name)?.to_string(), name))).collect();
    let rows = covers.iter().map(|(isbn, name)| Dialect::Comma.row([isbn, name]));
    let is_covers = !covers.is_empty() && files().all(|name| is_picture(name));
    is_covers.then(|| std::iter::once(Dialect::Comma.row(["isbn", "cover"])).chain(rows).collect())
}

/// A path in the form in which it is compared. macOS stores accents apart from their letters.
fn key(path: &str) -> String {
    path.to_lowercase().replace('\\', "/").nfc().collect()
}

/// `a/b/c.jpg`, `b/c.jpg`, `c.jpg`.
fn path_ends(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |path| Some(path.split_once('/')?.1))
}

impl Pictures {
    /// Returns `None` if the file is no archive with pictures.
    pub fn open(path: &Path) -> Option<Self> {
        let mut file = File::open(Some(path).filter(|path| path.is_file())?).ok()?;
        // The library would search all of another file for the directory of an archive.
        let mut start = [0; 2];
        file.read_exact(&mut start).ok().filter(|()| start == *b"PK")?;
        let archive = ZipArchive::new(file).ok().filter(|archive| source::workbook_kind(archive).is_none())?;
        let names = archive.file_names().flatten().filter(|name| is_picture(name) && !source::is_hidden(name));
        let names: BTreeSet<String> = names.map(String::from).collect();
        let mut by_key = HashMap::new();
        for name in &names {
            let path = key(name);
            let stem = path_ends(&path).last()?.rsplit_once('.')?.0;
            let stem = stem.parse::<Isbn>().map_or_else(|_| stem.to_owned(), |isbn| isbn.to_string());
            for key in path_ends(&path).map(String::from).chain([stem]) {
                by_key.entry(key).and_modify(|other| *other = None).or_insert_with(|| Some(name.clone()));
            }
        }
        (!names.is_empty()).then(|| Self { archive: Mutex::new(archive), names, by_key })
    }

    pub fn names(&self) -> &BTreeSet<String> {
        &self.names
    }

    /// The picture that a row names, or else the one that is named after its own number or its ISBN.
    pub fn find(&self, book: &FiledBook) -> Option<&String> {
        let path = key(book.cover.as_deref().and_then(|cover| cover.split('?').next()).unwrap_or_default());
        let numbers = [book.fields.sku.as_deref().map(key), book.fields.isbn.map(|isbn| isbn.to_string())];
        path_ends(&path)
            .chain(numbers.iter().flatten().map(String::as_str))
            .find_map(|key| self.by_key.get(key)?.as_ref())
    }

    /// Reads a picture, up to one byte more than a photo may have.
    pub fn read(&self, name: &str) -> Result<Vec<u8>, Message> {
        let mut archive = self.archive.lock();
        let picture = archive.by_name(name).map_err(|error| FileError::ArchiveDamaged(error.to_string()))?;
        let mut bytes = Vec::new();
        picture.take(Cover::MAX_PHOTO_BYTES as u64 + 1).read_to_end(&mut bytes).map_err(io_message)?;
        Ok(bytes)
    }
}

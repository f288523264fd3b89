//! Open Library: an edition refers to its work, and both refer to authors. See <https://openlibrary.org/dev/docs/api/books>.
//!
//! Anyone can edit its records, so no field's type is relied on.

use crate::Record;
use crate::record::is_read_in_order;
use crate::service::{Error, Service};
use domain::{Isbn, work};
use serde_json::Value;

/// Each author costs a request, and so a second.
const MAX_AUTHORS: usize = 4;
/// Maximum times that a record may have been merged into another.
const MAX_REDIRECTS: usize = 3;

pub(crate) async fn look_up(service: &Service, isbn: Isbn, contact: &str) -> Result<Option<Record>, Error> {
    let Some(edition) = read(service, format!("/isbn/{}", isbn.number()), contact).await? else { return Ok(None) };
    let text = |pointer| edition.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    if text("/title").is_empty() {
        return Err("the response has no title".into());
    }
    let (series, volume) = series(text("/series/0")).unwrap_or_default();
    let record = Record {
        title: text("/title").into(),
        subtitle: text("/subtitle").into(),
        series: series.into(),
        volume: volume.into(),
        // Staff notice an empty field, but not a missing second author.
        authors: authors(service, &edition, contact).await.unwrap_or_default().join("; "),
        publisher: text("/publishers/0").into(),
        published: text("/publish_date").into(),
        language: text("/languages/0/key").trim_start_matches("/languages/").into(),
        format: book_files::format_by_name(text("/physical_format")),
    };
    Ok(Some(record.tidied()))
}

/// Splits `Discworld ; 4`, `Discworld (4)` or `Discworld, book 4` into the name and the number.
fn series(text: &str) -> Option<(&str, &str)> {
    let (name, volume) = text.trim_end_matches([')', '.', ' ']).rsplit_once([';', '(', ',', '#'])?;
    let volume = work::bare_volume(volume.trim());
    is_read_in_order(volume).then(|| (name.trim_end_matches([' ', '(', ',', '-']), volume))
}

/// Prefers the authors of the work, because an edition often lists its translator or illustrator as one.
async fn authors(service: &Service, edition: &Value, contact: &str) -> Option<Vec<String>> {
    let work = match path(&edition["works"][0]) {
        Some(path) => read(service, path, contact).await.ok().flatten(),
        None => None,
    };
    let paths = work.iter().chain([edition]).map(author_paths).find(|paths| !paths.is_empty())?;
    let mut names = Vec::new();
    for path in paths.iter().take(MAX_AUTHORS) {
        let author = read(service, path.clone(), contact).await.ok()??;
        names.push(author["name"].as_str()?.to_owned());
    }
    names.extend((paths.len() > MAX_AUTHORS).then(|| "et al.".to_owned()));
    Some(names)
}

/// Some entries name a role and no author. They are left out.
fn author_paths(record: &Value) -> Vec<String> {
    let entries = record["authors"].as_array().into_iter().flatten();
    entries.filter_map(|entry| path(entry.get("author").unwrap_or(entry))).collect()
}

/// Returns the path in `{"key": "/authors/OL1A"}` or `"/authors/OL1A"`.
fn path(reference: &Value) -> Option<String> {
    let is_path =
        |key: &&str| key.starts_with('/') && key.bytes().all(|byte| byte == b'/' || byte.is_ascii_alphanumeric());
    reference.get("key").unwrap_or(reference).as_str().filter(is_path).map(String::from)
}

/// Reads a record, or the one into which it was merged.
async fn read(service: &Service, mut address: String, contact: &str) -> Result<Option<Value>, Error> {
    for _ in 0..=MAX_REDIRECTS {
        let Some(body) = service.get(&format!("{address}.json"), contact).await? else { return Ok(None) };
        let record: Value = serde_json::from_str(&body)?;
        if record["type"]["key"] != "/type/redirect" {
            return Ok(Some(record));
        }
        address = path(&record["location"]).ok_or("a redirect has no address")?;
    }
    Err("too many redirects".into())
}

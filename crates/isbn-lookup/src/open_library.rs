//! Open Library: an edition names its authors by key, or leaves that to its work. See <https://openlibrary.org/dev/docs/api/books>.
//!
//! Anyone can edit its records, so no field's type is relied on.

use crate::Record;
use crate::service::{Error, Service};
use domain::Isbn;
use serde_json::Value;

/// Each author costs a request, and so a second.
const MAX_AUTHORS: usize = 4;

pub(crate) async fn look_up(service: &Service, isbn: Isbn, contact: &str) -> Result<Option<Record>, Error> {
    let Some(edition) = service.get(&format!("/isbn/{}.json", isbn.number()), contact).await? else { return Ok(None) };
    let edition: Value = serde_json::from_str(&edition)?;
    let text = |pointer| edition.pointer(pointer).and_then(Value::as_str).unwrap_or_default();
    if text("/title").is_empty() {
        return Err("the response has no title".into());
    }
    let title: Vec<_> = [text("/title"), text("/subtitle")].into_iter().filter(|part| !part.is_empty()).collect();
    // Staff notice an empty field, but not a missing second author.
    let authors = authors(service, &edition, contact).await.unwrap_or_default();
    let language = text("/languages/0/key").trim_start_matches("/languages/");
    Ok(Some(Record::new(&title, &authors, text("/publishers/0"), text("/publish_date"), language)))
}

async fn authors(service: &Service, edition: &Value, contact: &str) -> Option<Vec<String>> {
    let owner =
        if edition["authors"][0].is_null() { &follow(service, &edition["works"][0], contact).await? } else { edition };
    let references = owner["authors"].as_array()?;
    let mut names = Vec::new();
    for reference in references.iter().take(MAX_AUTHORS) {
        let author = follow(service, reference.get("author").unwrap_or(reference), contact).await?;
        names.push(author["name"].as_str()?.to_owned());
    }
    names.extend((references.len() > MAX_AUTHORS).then(|| "et al.".to_owned()));
    Some(names)
}

/// Reads what `{"key": "/authors/OL1A"}` refers to.
async fn follow(service: &Service, reference: &Value, contact: &str) -> Option<Value> {
    let is_path =
        |key: &&str| key.starts_with('/') && key.bytes().all(|byte| byte == b'/' || byte.is_ascii_alphanumeric());
    let key = reference["key"].as_str().filter(is_path)?;
    serde_json::from_str(&service.get(&format!("{key}.json"), contact).await.ok()??).ok()
}

//! `/covers/{id}.svg?v=…` and `.png`: the drawn cover of a book. `/covers/{hash}.png?of={id}`: its uploaded cover.

use actix_web::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::cover::Media;
use domain::{ItemId, ItemState, Problem, ProblemKind};
use journal::Hash;
use session::Seen;
use shop::Shop;
use std::num::NonZeroU16;
use web::failure::PageResult;
use web::static_files::{CACHE_FOREVER, CACHE_ONE_MINUTE};

const SVG: &str = "image/svg+xml";

/// A file in `/covers`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum File {
    Drawn(ItemId),
    DrawnPng(ItemId),
    Own(Hash, Media),
}

impl File {
    fn read(name: &str) -> Option<Self> {
        let (stem, kind) = name.split_once('.')?;
        let media = [Media::Png, Media::Jpeg, Media::Webp].into_iter().find(|media| media.extension() == kind);
        match media {
            Some(Media::Png) if stem.parse::<ItemId>().is_ok() => stem.parse().ok().map(Self::DrawnPng),
            Some(media) => Some(Self::Own(stem.parse().ok()?, media)),
            None if kind == "svg" => stem.parse().ok().map(Self::Drawn),
            None => None,
        }
    }
}

pub(super) async fn cover(shop: Data<Shop>, file: Path<String>, request: HttpRequest) -> PageResult {
    let none = || Problem::definite(ProblemKind::NoSuchCover, "There is no such cover.");
    match File::read(&file).ok_or_else(none)? {
        File::Drawn(id) => {
            let state = load_state(&shop, id).await?;
            Ok(picture(SVG, lifetime(&request, &state), covers::draw(&state)))
        }
        File::DrawnPng(id) => {
            let state = load_state(&shop, id).await?;
            let png = shop.books.png_covers.render(&state).await.map_err(|covers::Busy| {
                let message = "Too many covers are being generated. Try again in a moment.";
                Problem { after_s: Some(NonZeroU16::MIN), ..Problem::definite(ProblemKind::Busy, message) }
            })?;
            Ok(picture(Media::Png.media_type(), lifetime(&request, &state), png))
        }
        File::Own(hash, media) => {
            // The bytes must have the media type that the address names.
            let bytes = shop.books.browse.uploaded_cover(hash).await;
            if let Some(bytes) = bytes.filter(|bytes| Media::detect(bytes) == Some(media)) {
                return Ok(picture(media.media_type(), CACHE_FOREVER, bytes));
            }
            // No catalog with the picture answers. The drawing replaces it, and must not be cached.
            let id: Option<ItemId> = request.query_string().strip_prefix("of=").and_then(|id| id.parse().ok());
            let state = load_state(&shop, id.ok_or_else(none)?).await?;
            if state.cover.value.is_none_or(|cover| cover.hash != hash) {
                return Err(none().into());
            }
            Ok(picture(SVG, "no-store", covers::draw(&state)))
        }
    }
}

/// Returns how long a drawn cover may be cached: forever with the current `v`, because another drawing has another address.
fn lifetime(request: &HttpRequest, state: &ItemState) -> &'static str {
    let is_current = request.query_string().strip_prefix("v=") == Some(covers::version(state).as_str());
    if is_current { CACHE_FOREVER } else { CACHE_ONE_MINUTE }
}

/// Loads a book. Ignores what the session has seen, because a cover shows neither stock nor price.
async fn load_state(shop: &Shop, id: ItemId) -> Result<ItemState, Problem> {
    let found = shop.books.browse.book(id, &Seen::default()).await.map_err(Problem::from)?;
    Ok(found.value.state().clone())
}

fn picture(media: &'static str, keep: &'static str, body: impl Into<actix_web::web::Bytes>) -> HttpResponse {
    HttpResponse::Ok().insert_header((CONTENT_TYPE, media)).insert_header((CACHE_CONTROL, keep)).body(body.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_names_a_drawn_cover_or_a_picture_by_its_hash() {
        let hash = domain::cover::hash_of(b"x");
        assert_eq!(File::read("7.svg"), Some(File::Drawn(ItemId(7))));
        assert_eq!(File::read(&format!("{hash}.webp")), Some(File::Own(hash, Media::Webp)));
        assert_eq!(File::read("7.png"), Some(File::DrawnPng(ItemId(7))));
        for wrong in ["7", "7.webp", "../7.svg", &format!("{hash}.svg"), &format!("{hash}.gif"), &format!("{hash}")] {
            assert_eq!(File::read(wrong), None, "{wrong}");
        }
    }
}

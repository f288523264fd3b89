//! `/desk/books/{id}/cover`: the form that uploads or removes the cover of a book.
//!
//! The catalogs decide which pictures are valid. This module reads the form, up to its maximum size.

use crate::books::refused;
use actix_multipart::Multipart;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use desk::access::{AdministratorUpload, check_token};
use domain::{Cover, Problem, ProblemKind};
use futures::StreamExt as _;
use shop::Shop;
use std::time::Duration;
use text::Texts;
use web::failure::PageRefusal;
use web::page::{parse_book_id, see_other};
use web::visitor;

/// Maximum size of a field other than the picture, in bytes.
const MAX_FIELD_BYTES: usize = 512;
/// Time for a photo over a slow connection.
const MAX_UPLOAD_TIME: Duration = Duration::from_mins(3);

#[derive(Debug, Default, PartialEq, Eq)]
struct CoverForm {
    token: String,
    remove: bool,
    picture: Vec<u8>,
}

pub(super) async fn change(
    AdministratorUpload(session): AdministratorUpload,
    shop: Data<Shop>,
    id: Path<String>,
    request: HttpRequest,
    form: Multipart,
) -> Result<HttpResponse, PageRefusal> {
    let item = parse_book_id(&id)?;
    let texts = visitor::texts(&request);

    serve::arrives_within(&request, MAX_UPLOAD_TIME);
    let CoverForm { token, remove, picture } = match read(form, texts).await {
        Ok(form) => form,
        Err(problem) => return refused(&shop, &request, &session, item, problem).await,
    };
    check_token(&shop, &session, &token)?;
    let changed = match (remove, picture.is_empty()) {
        (true, _) => shop.stock.inventory.remove_cover(item, session.who()).await,
        (false, false) => shop.stock.inventory.set_cover(item, picture.into(), session.who()).await,
        (false, true) => Err(Problem::missing("cover", texts.desk_books().choose_cover())),
    };
    match changed {
        Ok(_) => {
            tracing::info!(operator = session.name(), who = %session.who(), %item, remove, "the cover was changed at the desk");
            Ok(see_other(&format!("/desk/books/{item}?done={}", if remove { "no-cover" } else { "cover" })))
        }
        Err(problem) => refused(&shop, &request, &session, item, problem).await,
    }
}

/// Reads the form part by part. Stops at the first part that is too large.
async fn read(mut form: Multipart, texts: Texts) -> Result<CoverForm, Problem> {
    let mut fields = CoverForm::default();
    while let Some(part) = form.next().await {
        let mut part = part.map_err(|error| unreadable(texts, &error))?;
        let name = part.name().unwrap_or_default().to_owned();
        let most = if name == "cover" { Cover::MAX_PHOTO_BYTES } else { MAX_FIELD_BYTES };
        let mut bytes = Vec::new();
        while let Some(piece) = part.next().await {
            let piece = piece.map_err(|error| unreadable(texts, &error))?;
            if bytes.len() + piece.len() > most {
                let detail = texts.desk_books().cover_too_large(Cover::MAX_PHOTO_BYTES >> 20);
                return Err(Problem { status: 413, ..Problem::invalid(&name, detail) });
            }
            bytes.extend_from_slice(&piece);
        }
        match name.as_str() {
            "cover" => fields.picture = bytes,
            "token" => fields.token = String::from_utf8(bytes).unwrap_or_default(),
            "remove" => fields.remove = true,
            _ => return Err(Problem::invalid("cover", texts.desk_books().unreadable_form())),
        }
    }
    Ok(fields)
}

fn unreadable(texts: Texts, error: &actix_multipart::MultipartError) -> Problem {
    tracing::debug!(%error, "a form with a file could not be read");
    Problem::definite(400, ProblemKind::Unreadable, texts.desk_books().unreadable_form())
}

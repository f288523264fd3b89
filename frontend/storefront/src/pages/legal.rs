//! `/shop/{page}`: the shop's own pages, such as the imprint. Their texts are settings of the desk.

use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::{Problem, ProblemKind};
use shop::Shop;
use web::failure::PageRefusal;
use web::page::{Frame, page};
use web::visitor;

#[derive(Template)]
#[template(path = "pages/legal.html")]
struct LegalPage {
    frame: Frame,
    title: &'static str,
    paragraphs: Vec<Paragraph>,
}

/// A paragraph, or a heading: a line that starts with `#`.
#[derive(Debug, PartialEq, Eq)]
struct Paragraph {
    lines: Vec<String>,
    is_heading: bool,
}

/// Splits a text at its empty lines and around its headings.
fn paragraphs(text: &str) -> Vec<Paragraph> {
    let mut found: Vec<Paragraph> = Vec::new();
    let mut continues = false;
    for line in text.lines().map(str::trim) {
        let heading = line.strip_prefix('#').map(|heading| heading.trim_start_matches('#').trim());
        match (heading, found.last_mut()) {
            _ if line.is_empty() => continues = false,
            (Some(heading), _) => {
                found.push(Paragraph { lines: vec![heading.to_owned()], is_heading: true });
                continues = false;
            }
            (None, Some(last)) if continues => last.lines.push(line.to_owned()),
            (None, _) => {
                found.push(Paragraph { lines: vec![line.to_owned()], is_heading: false });
                continues = true;
            }
        }
    }
    found
}

pub(super) async fn show(
    shop: Data<Shop>,
    name: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let settings = shop.settings.current();
    let none = || Problem::definite(404, ProblemKind::NoSuchPage, "The shop has no such page.");
    let shown = settings.pages().find(|page| page.name() == *name).ok_or_else(none)?;
    let title = shown.page_title(visitor::texts(&request));
    let legal =
        LegalPage { frame: Frame::titled(&request, title), title, paragraphs: paragraphs(settings.text(shown)) };
    Ok(page(StatusCode::OK, &legal))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_split_into_headings_and_paragraphs() {
        let found = paragraphs("# Who we are\nAda Lovelace\nBerlin\n\n\nCall us.\n## Tax\nnone");
        let shown: Vec<(bool, String)> = found.into_iter().map(|one| (one.is_heading, one.lines.join("/"))).collect();
        let expected =
            [(true, "Who we are"), (false, "Ada Lovelace/Berlin"), (false, "Call us."), (true, "Tax"), (false, "none")];
        assert_eq!(shown, expected.map(|(is_heading, text)| (is_heading, text.to_owned())));
    }
}

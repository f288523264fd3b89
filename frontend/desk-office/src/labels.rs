//! `/desk/books/labels`: asks for the paper, and returns the labels of some books as a PDF file.

use crate::book_selection::parse_ids;
use actix_web::HttpResponse;
use actix_web::http::header::{CACHE_CONTROL, CONTENT_DISPOSITION};
use actix_web::web::block;
use askama::Template;
use desk_frame::access::Seller;
use desk_frame::page::{DeskFrame, Notice, PageResult, Section, ok_page};
use document_text::labels::{Label, Paper, write_pdf};
use domain::{ItemId, Problem, ProblemKind};
use serde::Deserialize;

const MAX_LABELS: usize = 500;

#[derive(Deserialize)]
struct LabelQuery {
    #[serde(default)]
    books: String,
    paper: Option<PaperName>,
    #[serde(default)]
    first: u8,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum PaperName {
    Roll,
    Sheet,
}

#[derive(Template)]
#[template(path = "pages/desk/labels.html")]
struct LabelsPage {
    frame: DeskFrame,
    notice: Option<Notice>,
    books: String,
    /// Each book with its title.
    rows: Vec<(ItemId, String, Label)>,
    /// The text of the button, if there is a label.
    print: Option<String>,
}

pub(super) async fn show(Seller(desk): Seller) -> PageResult {
    let texts = desk.texts;
    let words = texts.used_books();
    let query: LabelQuery = desk.query()?;
    let items = parse_ids(&query.books);
    if items.len() > MAX_LABELS {
        return Err(Problem::invalid("books", words.too_many_labels(MAX_LABELS)).into());
    }
    let books = desk.shop.books.browse.books_by_id(items).await?;
    let rows: Vec<_> = books
        .iter()
        .map(|book| (book.id(), texts.offer_title(book.state()), Label::new(texts, &desk.shop.currency, book.state())))
        .collect();
    let labels: Vec<Label> = rows.iter().map(|(.., label)| label.clone()).collect();
    let print = (!labels.is_empty()).then(|| words.print().format(labels.len() as u64));
    let mut notice = None;
    if let Some(paper) = query.paper.filter(|_| print.is_some()) {
        let paper = match paper {
            PaperName::Roll => Paper::Roll,
            PaperName::Sheet => Paper::Sheet(query.first),
        };
        let file = block(move || write_pdf(texts, &labels, paper)).await;
        match file.map_err(|error| Problem::definite(ProblemKind::Internal, error.to_string()))? {
            Ok(file) => {
                return Ok(HttpResponse::Ok()
                    .content_type("application/pdf")
                    .insert_header((CACHE_CONTROL, "no-store"))
                    .insert_header((CONTENT_DISPOSITION, "attachment; filename=\"labels.pdf\""))
                    .body(file));
            }
            Err(missing) => {
                notice = Some(Notice::refusal(words.no_font(Vec::from_iter(missing.packages()).join(", "))));
            }
        }
    }
    let frame = desk.frame(Section::Books, words.labels());
    ok_page(&LabelsPage { frame, notice, books: query.books, rows, print })
}

//! `/desk/to-order`: the Purchasing page, with the books to buy from each supplier, the incoming ones, and the delayed ones.

pub(crate) mod files;
mod form;
mod page;
mod rows;
pub(crate) mod title;

use crate::access::{Seller, SellerForm};
use crate::orders::outcome::refusal;
use actix_web::http::StatusCode;
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use domain::{ItemId, Problem, offers};
use form::{Action, SupplyForm};
use page::View;
use serde::Deserialize;
use serve::input::parse_pairs;
use shop::Shop;
use shop::stock::order_book::{OrderBook, Wish};
use std::collections::BTreeMap;
use text::Texts;
use uuid::Uuid;
use web::failure::PageRefusal;
use web::page::{see_other, title_of};
use web::visitor;

pub(crate) const PATH: &str = "/desk/to-order";
/// Maximum size of a form, in bytes. It has room for 20,000 titles.
pub(crate) const FORM_BYTES: usize = 1024 * 1024;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum SupplyTab {
    #[default]
    ToOrder,
    OnOrder,
    Overdue,
}

impl SupplyTab {
    pub(crate) const fn href(self) -> &'static str {
        match self {
            Self::ToOrder => PATH,
            Self::OnOrder => "/desk/to-order?tab=on-order",
            Self::Overdue => "/desk/to-order?tab=overdue",
        }
    }

    pub(crate) const fn label(self, texts: Texts) -> &'static str {
        let words = texts.desk_supply();
        match self {
            Self::ToOrder => words.to_order_tab(),
            Self::OnOrder => words.on_order(),
            Self::Overdue => words.overdue(),
        }
    }
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct PageQuery {
    tab: SupplyTab,
    /// The key of the form that has just marked titles as ordered.
    marked: Option<Uuid>,
}

pub(crate) async fn show(
    Seller(session): Seller,
    shop: Data<Shop>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let PageQuery { tab, marked } = parse_pairs(request.query_string().as_bytes())?;
    page::render(&shop, &request, &session, View { tab, marked, ..View::default() }).await
}

/// Does what a button asks for. A page that is shown again keeps the ticks and numbers of the form.
pub(crate) async fn submit(
    shop: Data<Shop>,
    request: HttpRequest,
    SellerForm(session, fields): SellerForm<Vec<(String, String)>>,
) -> Result<HttpResponse, PageRefusal> {
    let mut view = View { form: SupplyForm::from_fields(fields)?, ..View::default() };
    let texts = visitor::texts(&request);
    match Box::pin(act(&shop, texts, &mut view)).await {
        Ok(Some(response)) => return Ok(response),
        Ok(None) => (),
        Err(FormFailure::Mistake(text)) => view.refusal = Some((StatusCode::UNPROCESSABLE_ENTITY, text)),
        Err(FormFailure::Problem(problem)) => {
            view.refusal = Some((StatusCode::SERVICE_UNAVAILABLE, refusal(texts, &problem)));
        }
    }
    page::render(&shop, &request, &session, view).await
}

enum FormFailure {
    Mistake(String),
    Problem(Problem),
}

impl From<Problem> for FormFailure {
    fn from(problem: Problem) -> Self {
        Self::Problem(problem)
    }
}

async fn act(shop: &Shop, texts: Texts, view: &mut View) -> Result<Option<HttpResponse>, FormFailure> {
    let form = &view.form;
    match &form.action {
        Action::Add if form.code.is_empty() => (),
        Action::Add => {
            let item = add_title(shop, texts, form).await?;
            view.form.code.clear();
            view.form.copies.remove(&item);
        }
        Action::Drop(item) => shop.stock.on_order.change(|book| drop(book.wishes.remove(item))).await?,
        Action::Download => return Ok(Some(files::order_file(shop, &chosen(shop, texts, form).await?).await?)),
        Action::Mail => {
            view.mail = Some(files::order_mail(shop, texts, &form.supplier, &chosen(shop, texts, form).await?).await?);
        }
        Action::Mark => {
            let titles = chosen(shop, texts, form).await?;
            if shop.stock.on_order.order_book().await?.open_lines().count() + titles.len() > OrderBook::MAX_LINES {
                return Err(FormFailure::Mistake(texts.desk_supply().too_many_lines(OrderBook::MAX_LINES)));
            }
            let today = shop.settings.current().today();
            shop.stock.on_order.change(|book| book.mark_ordered(form.key, &form.supplier, &titles, today)).await?;
            return Ok(Some(see_other(&format!("{PATH}?marked={}", form.key))));
        }
        Action::Undo => {
            shop.stock.on_order.change(|book| book.undo_order(form.key)).await?;
            return Ok(Some(see_other(PATH)));
        }
        Action::Remove(item, key) => {
            shop.stock.on_order.change(|book| book.remove_line(*item, key)).await?;
            return Ok(Some(see_other(SupplyTab::OnOrder.href())));
        }
    }
    Ok(None)
}

async fn add_title(shop: &Shop, texts: Texts, form: &SupplyForm) -> Result<ItemId, FormFailure> {
    let books = shop.books.browse.books_by_id(shop.books.browse.by_code(&form.code).await?.items()).await?;
    let book = offers::new_book(books.iter().map(|book| book.state()));
    let item = book.ok_or_else(|| FormFailure::Mistake(texts.desk_supply().unknown_code(&form.code)))?.id;
    let wish = Wish { supplier: form.supplier.clone(), copies: 1 };
    shop.stock.on_order.change(|book| drop(book.wishes.insert(item, wish))).await?;
    Ok(item)
}

async fn chosen(shop: &Shop, texts: Texts, form: &SupplyForm) -> Result<BTreeMap<ItemId, u32>, FormFailure> {
    let words = texts.desk_supply();
    match form.ticked_copies() {
        Ok(titles) if titles.is_empty() => Err(FormFailure::Mistake(words.tick_first().into())),
        Ok(titles) => Ok(titles),
        Err(item) => Err(FormFailure::Mistake(words.invalid_copies(title_of(shop, texts, item).await))),
    }
}

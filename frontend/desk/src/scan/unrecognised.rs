//! `/desk/scan/set-aside`: the unknown books of sellers' deliveries. An administrator enters each, and anyone receives it.

use super::line::{Article, ScanLine};
use super::list::Mode;
use super::{ListEditor, encode};
use askama::Template;
use desk_frame::access::{Desk, Seller, SellerForm};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section, ok_page};
use domain::code::Code;
use domain::{ItemId, ItemState, Problem};
use futures::{StreamExt, TryStreamExt, stream};
use serde::Deserialize;
use shop::Shop;
use shop::stock::unrecognised::WaitingCopies;

pub(crate) const PATH: &str = "/desk/scan/set-aside";
const CONCURRENT_LOOKUPS: usize = 8;

#[derive(Template)]
#[template(path = "pages/desk/unrecognised.html")]
struct UnrecognisedPage {
    frame: DeskFrame,
    notice: Option<Notice>,
    rows: Vec<Row>,
}

struct Row {
    entry: WaitingCopies,
    books: Vec<ItemState>,
    enter_href: String,
}

#[derive(Deserialize)]
pub(crate) struct EntryForm {
    entry: String,
    /// The book that gets the copies. Without one, the entry is only removed.
    book: Option<String>,
}

impl ListEditor<'_> {
    /// The code of a line that a booking sets aside. Administrators enter their books at once.
    pub(super) fn unrecognised_code<'a>(&self, line: &'a ScanLine) -> Option<&'a str> {
        let Article::Unknown(code) = &line.article else { return None };
        let is_seller = !self.desk.is_administrator();
        let is_misread = Code::read(code).is_misread_isbn() || Code::read(code).has_other_layout();
        (self.list.mode == Mode::Receive && is_seller && !is_misread && self.desk.shop.stock.unrecognised.is_possible())
            .then_some(code)
    }

    /// Stores those lines and takes them off the list. Returns their copies. If that fails, they stay on it.
    pub(super) async fn set_unknown_aside(&mut self) -> Result<u64, Problem> {
        let last_booked = self.list.items().into_iter().max().unwrap_or(ItemId(0));
        let entry = |line: &ScanLine| {
            Some(WaitingCopies {
                code: self.unrecognised_code(line)?.into(),
                delivery: self.list.key.clone(),
                copies: line.copies,
                last_booked,
                by: self.desk.who().clone(),
            })
        };
        let entries: Vec<_> = self.list.lines.iter().filter_map(entry).collect();
        if !entries.is_empty() {
            self.desk.shop.stock.unrecognised.add(&entries).await?;
            self.list.lines =
                self.list.lines.iter().filter(|line| self.unrecognised_code(line).is_none()).cloned().collect();
        }
        Ok(entries.iter().map(|entry| u64::from(entry.copies)).sum())
    }
}

/// The books that a delivered code can mean by now.
async fn books_of(shop: &Shop, code: &str) -> Result<Vec<ItemState>, Problem> {
    let books = shop.books.browse.books_by_id(shop.books.browse.by_code(code).await?.items()).await?;
    Ok(books
        .iter()
        .map(|book| book.state().clone())
        .filter(|book| book.is_new() || Code::read(code).isbn().is_none())
        .collect())
}

async fn page(desk: &Desk, notice: Option<Notice>) -> PageResult {
    let row = async |entry: WaitingCopies| {
        let enter_href = format!("/desk/books/new?code={}&next={}", encode(&entry.code), encode(PATH));
        Ok::<_, Problem>(Row { books: books_of(&desk.shop, &entry.code).await?, entry, enter_href })
    };
    let rows = stream::iter(desk.shop.stock.unrecognised.list().await?)
        .map(row)
        .buffered(CONCURRENT_LOOKUPS)
        .try_collect()
        .await?;
    let frame = desk.frame(Section::Scan, desk.texts.desk_scan().unrecognised_books());
    ok_page(&UnrecognisedPage { frame, notice, rows })
}

pub(crate) async fn show(Seller(desk): Seller) -> PageResult {
    page(&desk, None).await
}

pub(crate) async fn submit(SellerForm(desk, form): SellerForm<EntryForm>) -> PageResult {
    let shop = &desk.shop;
    let words = desk.texts.desk_scan();
    let book = form.book.map(|id| id.parse::<ItemId>()).transpose().map_err(|_| Problem::invalid("book", ""))?;
    let Some(entry) = shop.stock.unrecognised.list().await?.into_iter().find(|entry| entry.id() == form.entry) else {
        return page(&desk, Some(Notice::done(words.aside_gone()))).await;
    };
    let mut text = words.aside_removed(entry.copies, &entry.code);
    if let Some(item) = book {
        let Some(book) = books_of(shop, &entry.code).await?.into_iter().find(|book| book.id == item) else {
            return page(&desk, Some(Notice::refusal(words.aside_changed()))).await;
        };
        for book in shop
            .buying
            .counter
            .receive(&entry.key_for(&book), &[(item, entry.copies)].into(), desk.who())
            .await
            .into_values()
        {
            text = format!(
                "{} {}",
                words.received(),
                words.copies_of(entry.copies.into(), desk.texts.offer_title(&book?))
            );
        }
    }
    shop.stock.unrecognised.remove(&form.entry).await?;
    page(&desk, Some(Notice::done(text))).await
}

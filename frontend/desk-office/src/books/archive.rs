//! `/desk/books/archive`: archives the ticked books, or brings them back. The next page offers to undo it.

use super::refusal;
use crate::book_list::{self, ListView};
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use desk_frame::access::{Administrator, AdministratorForm};
use desk_frame::page::{Notice, PageResult};
use domain::{ItemId, Problem};
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use text::Texts;
use web::page::{see_other, status_of};
use wire::item::BookSelection;

/// What a form does with its books.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Action {
    Archive,
    BringBack,
}

impl Action {
    /// Returns its name in forms and addresses.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Archive => "archive",
            Self::BringBack => "bring-back",
        }
    }

    /// Whether the books are archived afterwards.
    pub(super) const fn archives(self) -> bool {
        matches!(self, Self::Archive)
    }

    /// Returns the action that undoes it.
    pub(crate) const fn opposite(self) -> Self {
        match self {
            Self::Archive => Self::BringBack,
            Self::BringBack => Self::Archive,
        }
    }

    /// Returns the message after it has changed this number of books.
    pub(crate) fn result(self, texts: Texts, books: usize) -> String {
        match self {
            _ if books == 0 => texts.desk_books().already_so().into(),
            Self::Archive => texts.desk_books().were_archived().format(books as u64),
            Self::BringBack => texts.desk_books().were_brought_back().format(books as u64),
        }
    }
}

struct ArchiveForm(BTreeMap<String, String>);

impl ArchiveForm {
    fn value(&self, name: &str) -> &str {
        self.0.get(name).map_or("", String::as_str)
    }

    fn action(&self) -> Option<Action> {
        [Action::Archive, Action::BringBack].into_iter().find(|action| action.name() == self.value("what"))
    }

    /// Returns the ticked books and those that the form lists. Without a script, the box for all books ticks no other box.
    fn books(&self) -> Vec<ItemId> {
        let ticked = self.0.keys().filter_map(|name| name.strip_prefix("book-")?.parse().ok());
        let listed = if self.0.contains_key("all") { parse_ids(self.value("shown")) } else { Vec::new() };
        ticked.chain(listed).collect::<BTreeSet<ItemId>>().into_iter().collect()
    }
}

/// Formats ids for a field or an address.
pub(crate) fn format_ids(ids: impl IntoIterator<Item = ItemId>) -> String {
    ids.into_iter().map(|id| id.to_string()).collect::<Vec<_>>().join(".")
}

/// Parses the result of [`format_ids`].
pub(crate) fn parse_ids(text: &str) -> Vec<ItemId> {
    text.split('.').filter_map(|id| id.parse().ok()).collect()
}

/// Redirects a reload of the form's address to the list.
pub(crate) async fn back(_: Administrator) -> HttpResponse {
    see_other("/desk/books")
}

pub(crate) async fn change(AdministratorForm(desk, fields): AdministratorForm<BTreeMap<String, String>>) -> PageResult {
    let texts = desk.texts;
    let form = ArchiveForm(fields);
    if form.value("what") == "labels" {
        return Ok(see_other(&format!("/desk/books/labels?books={}", format_ids(form.books()))));
    }
    if form.value("what") == "page" {
        return Ok(see_other(&format!("/desk/pages?books={}", format_ids(form.books()))));
    }
    if form.value("what") == "sale" {
        let view: ListView = serve::input::parse_pairs(form.value("view").as_bytes())?;
        if form.books().is_empty() {
            let notice = Notice::refusal(texts.desk_books().none_selected());
            return book_list::render(&desk, view, StatusCode::UNPROCESSABLE_ENTITY, Some(notice)).await;
        }
        return Ok(see_other(&crate::promotions::href(&format_ids(form.books()))));
    }
    let action = form.action().ok_or_else(|| Problem::invalid("what", texts.desk_books().unreadable_form()))?;
    let view: ListView = serve::input::parse_pairs(form.value("view").as_bytes())?;
    let books = form.books();
    let own_page = books.first().copied().filter(|_| form.0.contains_key("from_book"));
    let changed = if books.is_empty() {
        Err(Problem::invalid("book", texts.desk_books().none_selected()))
    } else {
        desk.shop.stock.inventory.set_archived(BookSelection::Ids(books), action.archives(), desk.who()).await
    };
    match (changed, own_page) {
        (Ok(_), Some(id)) => Ok(see_other(&format!("/desk/books/{id}?done={}", action.name()))),
        (Ok(ids), None) => Ok(see_other(&format!("{}&done={}&books={}", view.href(), action.name(), format_ids(ids)))),
        (Err(problem), Some(id)) => super::refused(&desk, id, problem).await,
        (Err(problem), None) => {
            let notice = Notice::refusal(refusal(texts, &problem));
            book_list::render(&desk, view, status_of(&problem), Some(notice)).await
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_shown_books_count_only_if_the_box_for_all_is_ticked() {
        let books = |fields: &[(&str, &str)]| {
            let fields = fields.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
            format_ids(ArchiveForm(fields.collect()).books())
        };
        assert_eq!(books(&[("book-10", "yes"), ("book-9", "yes"), ("book-x", "yes"), ("shown", "1.9")]), "9.10");
        assert_eq!(books(&[("book-9", "yes"), ("all", "yes"), ("shown", "1.9")]), "1.9");
        assert_eq!(books(&[("all", "yes")]), "");
    }
}

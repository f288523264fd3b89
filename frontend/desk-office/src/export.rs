//! `/desk/books.csv`: all books that are not archived, with the columns of an import.

use actix_web::web::Bytes;
use book_files::ExportOptions;
use desk_frame::access::Administrator;
use desk_frame::csv;
use desk_frame::page::PageResult;
use domain::csv::Dialect;
use futures::{StreamExt, stream};
use serde::Deserialize;
use std::io;

#[derive(Deserialize)]
struct ExportQuery {
    units: Option<String>,
}

pub(super) async fn download(Administrator(desk): Administrator) -> PageResult {
    let query: ExportQuery = desk.query()?;
    let options =
        ExportOptions { units: query.units.is_some(), semicolons: csv::dialect(&desk.request)? == Dialect::Semicolon };
    // Read first, so that an outage shows a page and no broken download.
    let first = desk.shop.books.imports.export_page(None).await?;
    let rows = stream::try_unfold((desk.shop, first), move |(shop, books)| async move {
        let Some(last) = books.last() else { return Ok(None) };
        let next = shop.books.imports.export_page(Some(last.id)).await.map_err(io::Error::other)?;
        // With the copies of unpacked orders, because a count that is imported subtracts them.
        let items: Vec<_> = books.iter().filter(|_| options.units).map(|book| book.id).collect();
        let shelves = shop.buying.counter.shelves(&items).await.map_err(io::Error::other)?;
        let rows: String = books
            .iter()
            .map(|book| options.row(book, shelves.get(&book.id).map_or(book.count(), |shelf| shelf.copies())))
            .collect();
        Ok(Some((Bytes::from(rows), (shop, next))))
    });
    Ok(csv::file("books.csv", stream::iter([Ok(Bytes::from(options.header()))]).chain(rows)))
}

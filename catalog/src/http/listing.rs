//! The list of books that staff see: numbered pages, and a total for each filter.
//!
//! Words, sold-out books, sales and the order by title or price use the search index, unless a shelf is chosen. All else comes from the
//! tables, and shows a change at once.

use super::AppState;
use actix_web::web::Data;
use domain::{ItemId, ItemState, Problem};
use search::{Group, IndexRequest};
use serve::{CallResult, Refusal};
use wire::item::{BookFilter, BookListPage, BookListRequest, BookSort, MAX_BOOKS};
use wire::search::SearchRequest;

pub(super) async fn list(app: Data<AppState>, request: BookListRequest) -> CallResult<BookListRequest> {
    let request = BookListRequest { limit: request.limit.min(u32::try_from(MAX_BOOKS).unwrap_or(u32::MAX)), ..request };
    let sort = match request.sort {
        _ if request.filter == BookFilter::Archived => None,
        BookSort::Title => Some("title"),
        BookSort::Cheapest => Some("price"),
        BookSort::Dearest => Some("-price"),
        BookSort::Latest | BookSort::Shelf | BookSort::FewestCopies | BookSort::MostCopies => None,
    };
    if !request.shelf.is_empty() || sort.is_none() && request.sort != BookSort::Latest {
        let too_many = || {
            Problem::invalid("sort", "Too many books match to sort them this way. Add search words or choose a shelf.")
        };
        return Ok(app.store.sorted_books(request).await?.ok_or_else(too_many)?);
    }
    let BookListRequest { query, filter, offset, limit, .. } = request;
    let is_from_index = match filter {
        BookFilter::OnSale => !query.is_empty() || sort.is_some(),
        BookFilter::SoldOut | BookFilter::Promotions => true,
        BookFilter::Archived => false,
    };
    let available = (filter == BookFilter::SoldOut).then_some(false);
    let search = SearchRequest {
        q: query.clone(),
        available,
        sort: sort.map(String::from),
        limit: 1,
        ..SearchRequest::default()
    };
    let mut search = IndexRequest::try_from(&search)?;
    // Staff change all ticked books at once. "For fans of Rowling" must not put a book among hers.
    search.query.skip_descriptions();
    let in_sale = IndexRequest { groups: vec![Group::OpenSale], filters: search::Filters::default(), ..search.clone() };
    let sale_prices = app.finder.page(in_sale.clone(), 0, 0).await.ok().map(|hits| hits.total);
    let (hits, states) = if filter == BookFilter::Promotions {
        let hits = app.finder.page(in_sale, offset as usize, limit as usize).await?;
        (app.finder.page(search, 0, 0).await.ok(), states_in_order(&app, &hits.ids).await?)
    } else if is_from_index {
        let hits = app.finder.page(search, offset as usize, limit as usize).await?;
        let states = states_in_order(&app, &hits.ids).await?;
        (Some(hits), states)
    } else if filter == BookFilter::Archived {
        (app.finder.page(search, 0, 0).await.ok(), app.store.archived(query.clone(), offset, limit).await?)
    } else {
        (app.finder.page(search, 0, 0).await.ok(), app.store.offered(offset, limit).await?)
    };
    let on_sale = match &hits {
        _ if query.is_empty() => app.store.titles().await?,
        Some(hits) => hits.unfiltered,
        None => 0,
    };
    let books = states.iter().filter_map(|state| serde_json::from_str::<ItemState>(state).ok());
    Ok(BookListPage {
        // The index has an archived book for another moment.
        books: books.filter(|book| book.is_archived() == (filter == BookFilter::Archived)).collect(),
        on_sale,
        sold_out: hits.map(|hits| hits.facets.sold_out),
        sale_prices,
        archived: app.store.count_archived(query).await?,
    })
}

async fn states_in_order(app: &AppState, ids: &[ItemId]) -> Result<Vec<String>, Refusal> {
    let mut states = app.store.states(ids.to_vec()).await?;
    Ok(ids.iter().filter_map(|id| states.remove(id)).collect())
}

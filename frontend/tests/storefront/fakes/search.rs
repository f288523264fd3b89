//! The search of a fake catalog, which compares every book.

use super::{Replica, ReplicaBehaviour};
use actix_web::web::Data;
use domain::{Problem, ProblemKind};
use search::{Document, IndexRequest, oracle};
use serve::{CallResult, Refusal};
use wire::search::{SearchRequest, SearchResult};

pub(super) async fn search(replica: Data<Replica>, request: SearchRequest) -> CallResult<SearchRequest> {
    if replica.world.behaviour(&replica.name) == ReplicaBehaviour::Builds {
        return Err(Refusal(Problem::definite(ProblemKind::SearchNotReady, "the search index is not ready")));
    }
    let ask = IndexRequest::try_from(&request).map_err(Refusal)?;
    let books = replica.world.shown(&replica.name);
    let documents: Vec<Document> = books.values().map(|book| Document::from_state(book, 0)).collect();
    let found = oracle::search(&documents, &ask);
    let first = found.ids.first().filter(|_| found.lenient).and_then(|id| books.get(id));
    let result = SearchResult {
        has_single_offers: false,
        books: found.ids.iter().filter_map(|id| books.get(id).cloned()).collect(),
        total: found.total,
        unfiltered: found.unfiltered,
        facets: found.facets.into(),
        next: found.next.map(|next| next.to_string()),
        meant: first.and_then(|state| search::meant(&ask.query, &Document::from_state(state, 0))),
        partial: found.partial,
        unknown: found.unknown,
    };
    replica.answer(result).await
}

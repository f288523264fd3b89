//! The search of a fake catalog, which compares every book.

use super::{Replica, ReplicaBehaviour, json};
use actix_web::HttpResponse;
use actix_web::web::{Data, Json};
use domain::{ItemState, Problem, ProblemKind};
use search::{Document, IndexRequest, oracle};
use serve::{Insider, Refusal};
use wire::search::{Choice, Facets, PriceBand, SearchRequest, SearchResult};

fn document(state: &ItemState) -> Document {
    Document {
        scope: search::Scope::All,
        id: state.id,
        title: state.title.value.clone(),
        authors: state.authors.value.clone(),
        isbn: state.isbn.value.map(|isbn| isbn.to_string()).unwrap_or_default(),
        publisher: state.publisher.value.clone(),
        topic: state.topic.value.clone(),
        language: state.language.value.clone(),
        price: state.cost.value,
        available: state.count() > 0,
        year: state.year.value,
    }
}

pub(super) async fn search(
    replica: Data<Replica>,
    _: Insider,
    request: Json<SearchRequest>,
) -> Result<HttpResponse, Refusal> {
    if replica.world.behaviour(&replica.name) == ReplicaBehaviour::Builds {
        return Err(Refusal(Problem::definite(503, ProblemKind::SearchNotReady, "the search index is not ready")));
    }
    let ask = IndexRequest::try_from(&*request).map_err(Refusal)?;
    let books = replica.world.shown(&replica.name);
    let documents: Vec<Document> = books.values().map(document).collect();
    let found = oracle::search(&documents, &ask);
    let choices = |counted: &[(String, u64)]| {
        counted.iter().map(|(value, books)| Choice { value: value.clone(), books: *books }).collect()
    };
    let band = |band: &search::Band| PriceBand { min_cents: band.from, max_cents: band.to, books: band.books };
    let first = found.ids.first().filter(|_| found.lenient).and_then(|id| books.get(id));
    Ok(replica
        .answer(json(&SearchResult {
            has_single_offers: false,
            books: found.ids.iter().filter_map(|id| books.get(id).cloned()).collect(),
            total: found.total,
            unfiltered: found.unfiltered,
            facets: Facets {
                topics: choices(&found.facets.topics),
                languages: choices(&found.facets.languages),
                prices: found.facets.prices.iter().map(band).collect(),
                available: found.facets.available,
                sold_out: found.facets.sold_out,
            },
            next: found.next.map(|next| next.to_string()),
            meant: first.and_then(|state| search::meant(&ask.query, &document(state))),
            partial: found.partial,
            unknown: found.unknown,
        }))
        .await)
}

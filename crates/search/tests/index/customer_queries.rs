//! Queries as customers type them, with the books that they mean.
//!
//! A language model wrote the stock and the queries in `../data`, and labelled them, without sight of the search code. The facts
//! of the books are from its memory, and the prices are made up.

use super::{ask, book, index};
use search::{Document, IndexRequest};

fn stock() -> Vec<Document> {
    let mut file = csv::Reader::from_reader(&include_bytes!("../data/books.csv")[..]);
    let document = |row: csv::StringRecord| Document {
        subtitle: row[2].into(),
        series: row[4].into(),
        volume: row[5].into(),
        format: row[6].parse().ok(),
        language: row[7].into(),
        topic: row[8].into(),
        ..book(row[0][1..].parse().expect("a number"), &row[1], &row[3])
    };
    file.records().map(|row| document(row.expect("a row"))).collect()
}

#[test]
fn the_meant_book_is_first_for_98_in_100_queries_and_among_five_for_99() {
    let (index, _writer) = index(&stock());
    let files = [include_str!("../data/queries.tsv"), include_str!("../data/more-queries.tsv")];
    let queries: Vec<Vec<&str>> =
        files.iter().flat_map(|file| file.lines().skip(1)).map(|line| line.split('\t').collect()).collect();
    let (mut not_first, mut not_among_five) = (Vec::new(), Vec::new());
    for query in &queries {
        let hits = index.search(&IndexRequest { by_title: true, limit: 5, ..ask(query[0]) }).expect("answers");
        let place = hits.ids.iter().position(|id| query[1].split(' ').any(|meant| meant == format!("Q{id}")));
        not_first.extend((place != Some(0)).then_some(query[0]));
        not_among_five.extend(place.is_none().then_some(query[0]));
    }
    println!("not first: {not_first:?}\nnot among five: {not_among_five:?}");
    assert_eq!(queries.len(), 360);
    assert!(not_first.len() * 100 <= queries.len() * 2, "{not_first:?}");
    assert!(not_among_five.len() * 100 <= queries.len(), "{not_among_five:?}");
}

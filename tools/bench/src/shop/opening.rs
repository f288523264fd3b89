//! The opening stock of a measured shop.

use std::fmt::Write as _;

/// The replicas of the shop, in the order of `env.cfg`.
pub(super) const REPLICAS: [&str; 5] = ["frontend", "catalogA", "catalogB", "orderA", "orderB"];

/// Returns `titles` books with ids from 1 and `units` units each, as a CSV file of the catalog. A hundred share a topic.
pub(super) fn csv(titles: u32, units: u64) -> String {
    let mut text = String::from("id,title,authors,year,language,topic,price,units\n");
    for id in 1..=titles {
        let topic = id / 100;
        writeln!(text, "{id},\"The Measured Bookseller, Volume {id}\",,,en,measuring {topic},12.5,{units}")
            .expect("writing to a String can't fail");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_title_is_a_row_with_as_many_fields_as_the_first_line_names() {
        let text = csv(250, 1_000_000);
        let rows: Vec<&str> = text.lines().collect();
        assert_eq!(rows.len(), 251);
        assert_eq!(rows.first().copied(), Some("id,title,authors,year,language,topic,price,units"));
        assert_eq!(
            rows.last().copied(),
            Some("250,\"The Measured Bookseller, Volume 250\",,,en,measuring 2,12.5,1000000")
        );
    }
}

//! Feeds in standard formats: sitemaps for search engines, and OPDS catalogues for reading apps.
//!
//! They show what the pages show and contain nothing private, so any cache may store them.

mod opds;
mod opds1;
mod opds2;
mod shelf;
mod sitemap;

use serve::endpoint::{Endpoint, at};

/// Returns the routes of the feeds and sitemaps.
pub fn endpoints() -> Vec<Endpoint> {
    vec![
        at("/sitemap.xml").read(sitemap::index),
        at("/sitemap-{part}").read(sitemap::part),
        at("/opds").read(opds::start),
        at("/opds/new").read(opds::new),
        at("/opds/books").read(opds::all),
        at("/opds/books/{id}").read(opds::book),
        at("/opds/topics/{topic}").read(opds::topic),
        at("/opds/find").read(opds::find),
        at("/opds1").read(opds::start),
        at("/opds1/new").read(opds::new),
        at("/opds1/books").read(opds::all),
        at("/opds1/books/{id}").read(opds::book),
        at("/opds1/topics/{topic}").read(opds::topic),
        at("/opds1/find").read(opds::find),
    ]
}

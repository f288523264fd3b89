//! Finds, describes and imports books. Their copies and prices change in [`stock`](crate::stock).

pub mod browse;
pub mod imports;
pub mod publishers;
pub mod sourcing;
pub mod topics;

pub struct BookServices {
    pub browse: browse::Browse,
    pub imports: imports::Imports,
    pub publishers: publishers::Publishers,
    pub sourcing: sourcing::Sourcing,
    pub libraries: isbn_lookup::Libraries,
    pub png_covers: covers::PngCovers,
    /// Open pages of books with live updates.
    pub watchers: crate::common::watchers::Watchers,
    /// Namespace of the ids in feeds. It belongs to the cluster, so an id stays when the shop's address changes.
    pub feed_ids: uuid::Uuid,
}

//! What earlier releases have left in a catalog, and no migration rewrites.

use domain::ItemId;

/// Whether a sample book had this title in the opening stock of an earlier release.
pub(crate) fn is_former_sample_title(id: ItemId, title: &str) -> bool {
    const TITLES: [(u32, &str); 4] = [
        (401, "Le Mystère de la chambre jaune"),
        (402, "Das Kapital"),
        (403, "Souvenirs entomologiques"),
        (404, "Faust: Eine Tragödie"),
    ];
    TITLES.contains(&(id.0, title))
}

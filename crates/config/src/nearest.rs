//! Suggests the correct key for a misspelt one.

use crate::membership::{MEMBERSHIP, ZOOKEEPER};
use crate::name::ReplicaName;
use crate::settings;
use strsim::levenshtein;

/// Maximum number of changes for a suggestion.
const MAX_CHANGES: usize = 3;

/// Returns the known keys that belong to no replica.
pub(crate) fn settings() -> impl Iterator<Item = &'static str> {
    [MEMBERSHIP, ZOOKEEPER].into_iter().chain(settings::keys())
}

/// Returns the known key with the fewest changes from `key`, if it is close enough.
///
/// Upper and lower case matter least: `CATALOGB_PORT` is closest to `catalogB_port`.
pub(crate) fn known_key(key: &str) -> Option<String> {
    // Longer than every key with its changes, so a comparison would find nothing.
    if key.len() > 64 {
        return None;
    }
    let folded = key.to_lowercase();
    ReplicaName::all()
        .flat_map(|name| [format!("{name}_ip"), format!("{name}_port")])
        .chain(settings().map(str::to_owned))
        .map(|candidate| (levenshtein(&folded, &candidate.to_lowercase()), levenshtein(key, &candidate), candidate))
        .min_by_key(|(folded, exact, _)| (*folded, *exact))
        .filter(|(folded, _, candidate)| *folded <= MAX_CHANGES.min(candidate.len() / 2))
        .map(|(_, _, candidate)| candidate)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_misspelt_key_gives_the_correct_one() {
        for (written, meant) in [
            ("ctalogB_port", "catalogB_port"),
            ("catalogA_prot", "catalogA_port"),
            ("CATALOGC_PORT", "catalogC_port"),
            ("catalog_ip", "catalogA_ip"),
            ("order_B_ip", "orderB_ip"),
            ("frontendA_port", "frontend_port"),
            ("memebrship", "membership"),
            ("ZooKeeper", "zookeeper"),
            ("pemfile", "pem_file"),
        ] {
            assert_eq!(known_key(written).as_deref(), Some(meant), "{written}");
        }
    }

    #[test]
    fn a_word_that_is_not_similar_to_a_key_gives_none() {
        assert_eq!(known_key("database_url"), None);
        assert_eq!(known_key(&"catalogA_port".repeat(10)), None);
    }
}

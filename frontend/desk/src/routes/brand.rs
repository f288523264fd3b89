//! The routes of the shop's appearance.

use serve::endpoint::Endpoint;

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![]
}

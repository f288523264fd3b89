//! The routes of the counter.

use serve::endpoint::Endpoint;

pub(super) fn endpoints() -> Vec<Endpoint> {
    vec![]
}

//! The allocator of every server, and the release of its free memory.

use std::time::Duration;

/// Time between two releases of free memory.
const INTERVAL: Duration = Duration::from_secs(5);

/// The C library's allocator does not return the memory of a burst: a catalog that has imported a million titles would stay at four
/// times the size of its data. jemalloc returns it too, but takes a minute to build. Huge pages are turned off (`no_thp`), because
/// they double the memory of an idle catalog.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Releases free memory to the system, as long as the server runs.
///
/// mimalloc has no timer for that, so an idle process would keep what its last piece of work has freed.
pub(crate) async fn keep_releasing_free_memory() {
    loop {
        tokio::time::sleep(INTERVAL).await;
        mimalloc::collect(true);
    }
}

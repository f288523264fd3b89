//! The allocator of every server, and the release of its free memory.

use std::hint::black_box;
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
/// mimalloc has no timer for that. It does so only after many allocations, or when a thread that has allocated ends. So an idle
/// process would keep what its last piece of work has freed.
pub(crate) async fn keep_releasing_free_memory() {
    loop {
        tokio::time::sleep(INTERVAL).await;
        // If no thread can be started now, the next round tries again.
        drop(task::spawn_thread("memory", || drop(black_box(Box::new(0_u8)))));
    }
}

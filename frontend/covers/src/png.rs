//! Covers as PNG, for programs that show no SVG, such as e-book readers and sites that preview links.
//!
//! Drawing one takes some milliseconds of CPU time. So covers are drawn one at a time on a blocking thread, and the latest ones
//! are cached.

use super::{Drawing, raster, version};
use actix_web::web::Bytes;
use domain::ItemState;
use moka::sync::Cache;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Semaphore;

/// Maximum size of the cache, enough for about two hundred covers.
const CACHE_BYTES: u64 = 8 << 20;
/// Maximum time that a request waits for its cover.
const TURN_TIMEOUT: Duration = Duration::from_secs(3);

/// Too many covers are waiting to be drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Busy;

/// Draws covers as PNG and caches them.
pub struct PngCovers {
    kept: Cache<String, Bytes>,
    turn: Arc<Semaphore>,
}

impl Default for PngCovers {
    fn default() -> Self {
        let bytes = |_: &String, png: &Bytes| u32::try_from(png.len()).unwrap_or(u32::MAX);
        let kept = Cache::builder().weigher(bytes).max_capacity(CACHE_BYTES).build();
        Self { kept, turn: Arc::new(Semaphore::new(1)) }
    }
}

impl PngCovers {
    /// Returns the cover of this book as a PNG.
    ///
    /// # Errors
    /// [`Busy`] if the wait for a turn exceeds the maximum, or the cover can't be drawn.
    pub async fn render(&self, state: &ItemState) -> Result<Bytes, Busy> {
        let version = version(state);
        if let Some(png) = self.kept.get(&version) {
            return Ok(png);
        }
        let turn = tokio::time::timeout(TURN_TIMEOUT, Arc::clone(&self.turn).acquire_owned()).await;
        let turn = turn.ok().and_then(Result::ok).ok_or(Busy)?;
        // Another request may have drawn it in the meantime.
        if let Some(png) = self.kept.get(&version) {
            return Ok(png);
        }
        let drawing = state.is_book().then(|| Drawing::from_state(state));
        let drawn = tokio::task::spawn_blocking(move || {
            // Held until the work is done, even if the request ends earlier.
            let _turn = turn;
            drawing.as_ref().map_or_else(raster::parcel_png, raster::png)
        });
        let png = drawn.await.ok().flatten().map(Bytes::from).ok_or_else(|| {
            tracing::error!(item = %state.id, "a cover could not be drawn as PNG");
            Busy
        })?;
        self.kept.insert(version, png.clone());
        Ok(png)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::cover::Media;
    use fixtures::{register, state};

    #[tokio::test]
    async fn a_cover_is_drawn_once() {
        let covers = PngCovers::default();
        let mut book = state(1, &[]);
        let png = covers.render(&book).await.expect("drawn");
        assert_eq!(Media::detect(&png), Some(Media::Png));
        assert_eq!(covers.render(&book).await.expect("kept").as_ptr(), png.as_ptr());
        book.title = register("Momo".into(), 2);
        assert_ne!(covers.render(&book).await.expect("drawn"), png);
    }
}

//! Stores the pictures of logos, notices and pages, and caches their renditions. A picture is never deleted, because issued
//! documents name it.

use brand::{LogoHash, Photo, PictureError, Rendition};
use bytes::Bytes;
use moka::sync::Cache;
use records::{Files, ObjectsError, Store, StoreError};
use std::sync::Arc;
use tokio::sync::Semaphore;

/// Maximum bytes of the cached renditions.
const MAX_CACHED_BYTES: u64 = 64 << 20;

/// `Logo::from_upload`, `Logo::from_notice` or [`Photo::from_upload`].
type PictureReader<T> = fn(&[u8]) -> Result<(T, Vec<u8>), PictureError>;

/// A file that is served from a stored picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Variant {
    Stored,
    Logo(Rendition),
    SmallPhoto,
}

/// Why an uploaded file was not stored.
#[derive(Debug, thiserror::Error)]
pub enum UploadError {
    /// The file is no usable picture.
    #[error(transparent)]
    Picture(#[from] PictureError),
    /// The cart tier did not store it. A retry is safe.
    #[error(transparent)]
    Store(#[from] StoreError),
}

/// The pictures of the shop's present and earlier logos, and the photos of its pages.
pub struct Logos {
    files: Files,
    renditions: Cache<(LogoHash, Variant), Bytes>,
    /// Uploads are read one at a time, because a photo needs up to 150 MB.
    upload_turn: Arc<Semaphore>,
}

impl Logos {
    pub(crate) fn new(store: &Store) -> Self {
        let size = |_: &_, file: &Bytes| u32::try_from(file.len()).unwrap_or(u32::MAX);
        let renditions = Cache::builder().max_capacity(MAX_CACHED_BYTES).weigher(size).build();
        Self { files: Files::new(store, "logo"), renditions, upload_turn: Arc::new(Semaphore::new(1)) }
    }

    /// Stores the picture of an uploaded file. Customers see it only once the settings or a page name it.
    pub async fn upload<T: Send + 'static>(&self, file: Bytes, read: PictureReader<T>) -> Result<T, UploadError> {
        let turn = Arc::clone(&self.upload_turn).acquire_owned().await;
        let reading = tokio::task::spawn_blocking(move || {
            // Held until the work is done, even if the request ends earlier.
            let _turn = turn;
            read(&file)
        });
        let (picture, stored) = reading.await.unwrap_or(Err(PictureError::Damaged))?;
        self.files.write(&stored).await?;
        Ok(picture)
    }

    /// Returns a rendition as a PNG file; `None` if the shop has no such picture.
    ///
    /// # Errors
    /// [`ObjectsError`] if the picture is not cached, and too few replicas answer.
    pub async fn png(&self, hash: LogoHash, rendition: Rendition) -> Result<Option<Bytes>, ObjectsError> {
        self.file(hash, Variant::Logo(rendition)).await
    }

    /// Like [`Self::png`], for the JPEG file of a photo.
    pub async fn jpeg(&self, hash: LogoHash, is_small: bool) -> Result<Option<Bytes>, ObjectsError> {
        self.file(hash, if is_small { Variant::SmallPhoto } else { Variant::Stored }).await
    }

    async fn file(&self, hash: LogoHash, variant: Variant) -> Result<Option<Bytes>, ObjectsError> {
        if let Some(file) = self.renditions.get(&(hash, variant)) {
            return Ok(Some(file));
        }
        let Some(stored) = self.stored(hash).await? else { return Ok(None) };
        let render = move || match variant {
            Variant::Stored => Some(stored),
            Variant::Logo(rendition) => rendition.render(&stored).ok().map(Bytes::from),
            Variant::SmallPhoto => Photo::small_file(&stored).map(Bytes::from),
        };
        // Requests for the same file wait for one thread that renders it.
        let renditions = self.renditions.clone();
        let file = tokio::task::spawn_blocking(move || renditions.optionally_get_with((hash, variant), render));
        Ok(file.await.ok().flatten())
    }

    async fn stored(&self, hash: LogoHash) -> Result<Option<Bytes>, ObjectsError> {
        if let Some(png) = self.renditions.get(&(hash, Variant::Stored)) {
            return Ok(Some(png));
        }
        let png = self.files.read(&hash.to_string()).await?.map(Bytes::from);
        if let Some(png) = &png {
            self.renditions.insert((hash, Variant::Stored), png.clone());
        }
        Ok(png)
    }
}

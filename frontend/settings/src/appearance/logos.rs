//! Stores the pictures of logos, notices and pages in the cart tier, each as the object `logo/<hash>`, and caches their renditions.
//!
//! A picture is never changed or deleted, because issued documents name it. Its object has an item for each part of its Base64.

use crate::ChangeError;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use brand::{Logo, LogoHash, Photo, PictureError, Rendition};
use bytes::Bytes;
use crdt::{CounterMap, EditError, Object};
use moka::sync::Cache;
use std::sync::Arc;
use tier_clients::objects::{Author, Objects, ObjectsError, counters, empty_map};
use tokio::sync::Semaphore;
use wire::cart::Key;

/// Bytes of an object. A larger picture goes on in `logo/<hash>-1`.
const OBJECT_BYTES: usize = Logo::MAX_STORED_BYTES;
/// Bytes of a part. Their Base64 fits into a field.
const PART_BYTES: usize = 1_497;
/// The field of an item with its part.
const PART_FIELD: &str = "png";
/// Maximum bytes of the cached renditions.
const MAX_CACHED_BYTES: u64 = 64 << 20;

/// [`Logo::from_upload`], [`Logo::from_notice`] or [`Photo::from_upload`].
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
    Store(#[from] ChangeError),
}

/// The pictures of the shop's present and earlier logos, and the photos of its pages.
pub struct Logos {
    objects: Objects,
    renditions: Cache<(LogoHash, Variant), Bytes>,
    /// Uploads are read one at a time, because a photo needs up to 150 MB.
    upload_turn: Arc<Semaphore>,
}

impl Logos {
    pub(crate) fn new(objects: Objects) -> Self {
        let size = |_: &_, file: &Bytes| u32::try_from(file.len()).unwrap_or(u32::MAX);
        let renditions = Cache::builder().max_capacity(MAX_CACHED_BYTES).weigher(size).build();
        Self { objects, renditions, upload_turn: Arc::new(Semaphore::new(1)) }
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
        let hash = LogoHash::from_file(&stored);
        for (nth, piece) in stored.chunks(OBJECT_BYTES).enumerate() {
            let edit = |object: &mut Object, author: Author| -> Result<(), ChangeError> {
                let map = counters(object)?;
                if read_picture(map) != piece {
                    write_picture(map, author, piece)?;
                }
                Ok(())
            };
            // Without a quorum, another frontend could take the picture for lost.
            if !self.objects.change(&key(hash, nth), empty_map, edit).await?.quorum {
                return Err(ChangeError::from(ObjectsError::Uncertain).into());
            }
        }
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
        let mut png = Vec::new();
        for nth in 0..Logo::MAX_NOTICE_BYTES.div_ceil(OBJECT_BYTES) {
            let seen = self.objects.see(&key(hash, nth)).await?;
            match &seen.object {
                Some(Object::Counters(map)) => png.extend(read_picture(map)),
                Some(Object::Elements(_)) | None if seen.quorum => break,
                Some(Object::Elements(_)) | None => return Err(ObjectsError::Unreachable),
            }
            if LogoHash::from_file(&png) == hash {
                let png = Bytes::from(png);
                self.renditions.insert((hash, Variant::Stored), png.clone());
                return Ok(Some(png));
            }
        }
        Ok(None)
    }
}

fn key(hash: LogoHash, nth: usize) -> Key {
    let name = if nth == 0 { hash.to_string() } else { format!("{hash}-{nth}") };
    Key::from_parts("logo", name).unwrap_or_else(|_| unreachable!("a hash is short and visible"))
}

fn read_picture(map: &CounterMap) -> Vec<u8> {
    let parts = (0..OBJECT_BYTES.div_ceil(PART_BYTES)).map_while(|at| map.field(&at.to_string(), PART_FIELD));
    STANDARD.decode(parts.collect::<String>()).unwrap_or_default()
}

fn write_picture(map: &mut CounterMap, Author { actor, stamp }: Author, png: &[u8]) -> Result<(), EditError> {
    for (at, part) in png.chunks(PART_BYTES).enumerate() {
        let item = at.to_string();
        map.add(actor, &item, 1)?;
        map.set(actor, &item, PART_FIELD, STANDARD.encode(part).as_str(), stamp)?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crdt::{Actor, Limits};

    #[test]
    fn the_largest_picture_fits_also_if_two_frontends_write_it_at_once() {
        let png: Vec<u8> = (0..=250).cycle().take(OBJECT_BYTES).collect();
        let [mut one, other] = [1, 2].map(|process| {
            let mut map = CounterMap::new();
            write_picture(&mut map, Author { actor: Actor::from_bits(process), stamp: 1 }, &png).expect("written");
            map
        });
        one.merge(&other);
        assert!(read_picture(&one) == png);
        assert_eq!(Object::Counters(one).fits(&Limits::default()), Ok(()));
    }
}

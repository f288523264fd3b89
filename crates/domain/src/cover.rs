//! A book's own cover: its hash, type and size, without the image.

use journal::Hash;
use serde::{Deserialize, Deserializer, Serialize, de};

/// The image types of covers. SVG is not one, because it may contain scripts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Media {
    /// Portable Network Graphics.
    Png,
    /// JPEG in JFIF or Exif.
    Jpeg,
    Webp,
}

impl Media {
    /// Detects the type from the first bytes.
    pub fn detect(bytes: &[u8]) -> Option<Self> {
        if bytes.starts_with(b"\x89PNG\r\n\x1a\n") {
            Some(Self::Png)
        } else if bytes.starts_with(b"\xff\xd8\xff") {
            Some(Self::Jpeg)
        } else if bytes.starts_with(b"RIFF") && bytes.get(8..12) == Some(b"WEBP") {
            Some(Self::Webp)
        } else {
            None
        }
    }

    /// The file name extension: `png`.
    pub const fn extension(self) -> &'static str {
        match self {
            Self::Png => "png",
            Self::Jpeg => "jpeg",
            Self::Webp => "webp",
        }
    }

    /// The media type: `image/png`.
    pub const fn media_type(self) -> &'static str {
        match self {
            Self::Png => "image/png",
            Self::Jpeg => "image/jpeg",
            Self::Webp => "image/webp",
        }
    }
}

/// An image, identified by its hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Cover {
    /// The BLAKE3 hash of its bytes.
    pub hash: Hash,
    /// The image type.
    pub media: Media,
    /// The width in pixels, 1 to [`Cover::MAX_SIDE`].
    #[serde(deserialize_with = "side")]
    pub width: u16,
    /// The height in pixels, in the same range.
    #[serde(deserialize_with = "side")]
    pub height: u16,
}

impl Cover {
    /// Maximum bytes of an image.
    pub const MAX_BYTES: usize = 512 << 10;
    /// Maximum bytes of a photo, which is reduced before it is stored.
    pub const MAX_PHOTO_BYTES: usize = 25 << 20;
    /// Maximum pixels of a side. A browser needs at most 64 MiB for such an image.
    pub const MAX_SIDE: u16 = 4096;
}

/// Computes the hash of an image's bytes.
///
/// # Panics
/// Never: a hash has as many digits when written as when read.
pub fn hash_of(bytes: &[u8]) -> Hash {
    blake3::hash(bytes).to_hex().parse().expect("64 digits")
}

fn side<'de, D: Deserializer<'de>>(from: D) -> Result<u16, D::Error> {
    match u16::deserialize(from)? {
        side @ 1..=Cover::MAX_SIDE => Ok(side),
        side => Err(de::Error::custom(format!(
            "{side} pixels is not a valid width or height for a cover: it must be 1 to {}",
            Cover::MAX_SIDE
        ))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cover_is_read_as_it_was_written_and_an_invalid_one_is_refused() {
        let cover = Cover { hash: hash_of(b"x"), media: Media::Webp, width: 640, height: 4096 };
        let json = serde_json::to_string(&cover).expect("JSON");
        assert!(json.ends_with(r#""media":"webp","width":640,"height":4096}"#), "{json}");
        assert_eq!(serde_json::from_str::<Cover>(&json).expect("a cover"), cover);
        for (from, to) in [("640", "0"), ("4096", "4097"), ("webp", "svg"), ("\"hash\":\"", "\"hash\":\"0")] {
            assert!(serde_json::from_str::<Cover>(&json.replace(from, to)).is_err(), "{to}");
        }
    }

    #[test]
    fn the_first_bytes_determine_the_type() {
        assert_eq!(Media::detect(b"\x89PNG\r\n\x1a\n..."), Some(Media::Png));
        assert_eq!(Media::detect(b"RIFF\0\0\0\0WEBPVP8 "), Some(Media::Webp));
        assert_eq!(Media::detect(b"\xff\xd8\xff\xe0"), Some(Media::Jpeg));
        for other in
            [&b"<svg xmlns='http://www.w3.org/2000/svg'/>"[..], b"GIF89a", b"RIFF\0\0\0\0WAVE", b"", b"\xff\xd8"]
        {
            assert_eq!(Media::detect(other), None);
        }
    }
}

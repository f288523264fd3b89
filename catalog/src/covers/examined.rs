//! Checks the bytes of a cover: a complete PNG, JPEG or WebP of limited size. Pure.
//!
//! Images are not decompressed. The check walks the parts of the image to its end, which must be the end of the file, so it
//! rejects truncated files and files with appended data. Only a JPEG file is cut at its end, because many cameras append data.
//! Browsers are told the media type and not to guess another one (`nosniff`).

use domain::Cover;
use domain::cover::{Media, hash_of};
use domain::message::CoverError;
use img_parts::Bytes;
use img_parts::jpeg::{Jpeg, markers};
use img_parts::webp::{CHUNK_ANMF, CHUNK_VP8, CHUNK_VP8L, WebP};
use stock::command::Image;

/// Checks the bytes and returns them as a cover.
pub(crate) fn examined(mut bytes: Vec<u8>) -> Result<Image, CoverError> {
    if bytes.is_empty() {
        return Err(CoverError::Empty);
    }
    if bytes.len() > Cover::MAX_BYTES {
        return Err(CoverError::TooLarge(Cover::MAX_BYTES >> 10));
    }
    let media = Media::detect(&bytes).ok_or(CoverError::OtherKind)?;
    // A file that was accepted before stays as it is, because replicas know it by its hash.
    if media == Media::Jpeg && !bytes.ends_with(b"\xff\xd9") {
        bytes.truncate(brand::jpeg_length(&bytes).ok_or(CoverError::NotWhole)?);
    }
    let sides = match media {
        Media::Png => png(&bytes),
        Media::Jpeg => jpeg(&bytes),
        Media::Webp => webp(&bytes),
    };
    let (width, height) = sides.ok_or(CoverError::NotWhole)?;
    let side = |pixels: u32| u16::try_from(pixels).ok().filter(|side| (1..=Cover::MAX_SIDE).contains(side));
    let (width, height) = side(width).zip(side(height)).ok_or(CoverError::Sides(Cover::MAX_SIDE.into()))?;
    Ok(Image { cover: Cover { hash: hash_of(&bytes), media, width, height }, bytes: bytes.into() })
}

/// Width and height, in pixels.
type Sides = (u32, u32);

fn u32_at(bytes: &[u8], at: usize) -> Option<u32> {
    Some(u32::from_be_bytes(*bytes.get(at..)?.first_chunk()?))
}

/// Walks the chunks (length, name, content, checksum) from `IHDR` to `IEND` (PNG, third edition, 5.3 and 11.2).
///
/// `img-parts` would refuse a wrong checksum in any chunk, although browsers show such a file, and backups may contain one.
fn png(bytes: &[u8]) -> Option<Sides> {
    let (mut at, mut sides, mut pixels) = (8, None, false);
    loop {
        let length = usize::try_from(u32_at(bytes, at)?).ok()?;
        let name = bytes.get(at + 4..at + 8)?;
        let next = at.checked_add(length)?.checked_add(12)?;
        let content = bytes.get(at + 8..next - 4)?;
        bytes.get(next - 4..next)?;
        match (name, sides) {
            (b"IHDR", None) if length == 13 => sides = Some((u32_at(content, 0)?, u32_at(content, 4)?)),
            (b"IHDR", _) | (_, None) => return None,
            (b"IDAT", _) => pixels = true,
            (b"IEND", _) => return sides.filter(|_| pixels && length == 0 && next == bytes.len()),
            _ => (),
        }
        at = next;
    }
}

/// Reads the segments up to the first scan. The scans end with the file.
fn jpeg(bytes: &[u8]) -> Option<Sides> {
    let jpeg = Jpeg::from_bytes(Bytes::copy_from_slice(bytes)).ok()?;
    jpeg.segment_by_marker(markers::SOS).and(jpeg.dimensions()).map(|(width, height)| (width.into(), height.into()))
}

fn webp(bytes: &[u8]) -> Option<Sides> {
    let webp = WebP::from_bytes(Bytes::copy_from_slice(bytes)).ok()?;
    let has_pixels = [CHUNK_VP8, CHUNK_VP8L, CHUNK_ANMF].into_iter().any(|id| webp.has_chunk(id));
    webp.dimensions().filter(|_| has_pixels && webp.len() as usize == bytes.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chunk(name: &[u8], content: &[u8]) -> Vec<u8> {
        let length = u32::try_from(content.len()).expect("short");
        [&length.to_be_bytes()[..], name, content, b"sum."].concat()
    }

    fn a_png(width: u32, height: u32) -> Vec<u8> {
        let head = [&width.to_be_bytes()[..], &height.to_be_bytes(), &[8, 2, 0, 0, 0]].concat();
        [&b"\x89PNG\r\n\x1a\n"[..], &chunk(b"IHDR", &head), &chunk(b"IDAT", b"pixels"), &chunk(b"IEND", b"")].concat()
    }

    fn a_jpeg(width: u16, height: u16) -> Vec<u8> {
        let (width, height) = (width.to_be_bytes(), height.to_be_bytes());
        let frame = [&b"\xff\xc0\x00\x0b\x08"[..], &height, &width, b"\x01\x01\x11\x00"].concat();
        let scan = b"\xff\xda\x00\x08\x01\x01\x00\x00\x3f\x00pixels\xff\xd9";
        [&b"\xff\xd8\xff\xe0\x00\x04ab"[..], b"\xff", &frame, scan].concat()
    }

    fn a_webp(chunks: &[(&[u8], &[u8])]) -> Vec<u8> {
        let chunks = chunks.iter().flat_map(|(name, content)| {
            let padding: &[u8] = if content.len() % 2 == 1 { b"\0" } else { b"" };
            let length = u32::try_from(content.len()).expect("short").to_le_bytes();
            [name, &length[..], content, padding].concat()
        });
        let body: Vec<u8> = b"WEBP".iter().copied().chain(chunks).collect();
        let length = u32::try_from(body.len()).expect("short").to_le_bytes();
        [&b"RIFF"[..], &length, &body].concat()
    }

    fn samples() -> Vec<(Vec<u8>, (u16, u16))> {
        let lossless = (640 - 1) | (960 - 1) << 14_u32;
        let lossless = [&b"\x2f"[..], &u32::to_le_bytes(lossless), b"pixels!"].concat();
        let extended = [&b"\0\0\0\0"[..], &639_u32.to_le_bytes()[..3], &959_u32.to_le_bytes()[..3]].concat();
        let lossy = b"\0\0\0\x9d\x01\x2a\x80\x02\xc0\x03pixels";
        vec![
            (a_png(640, 960), (640, 960)),
            (a_jpeg(640, 960), (640, 960)),
            (a_webp(&[(b"VP8L", &lossless)]), (640, 960)),
            (a_webp(&[(b"VP8 ", lossy)]), (640, 960)),
            (a_webp(&[(b"VP8X", &extended), (b"VP8L", &lossless)]), (640, 960)),
        ]
    }

    #[test]
    fn complete_images_of_each_format_are_accepted_with_their_size() {
        for (bytes, sides) in samples() {
            let image = examined(bytes.clone()).unwrap_or_else(|error| panic!("{error}: {bytes:02x?}"));
            assert_eq!((image.cover.width, image.cover.height), sides, "{bytes:02x?}");
            assert_eq!((image.cover.hash, &*image.bytes), (hash_of(&bytes), &*bytes));
        }
    }

    #[test]
    fn truncated_images_are_rejected_and_appended_data_is_never_kept() {
        for (bytes, _) in samples() {
            for end in 0..bytes.len() {
                assert!(examined(bytes[..end].to_vec()).is_err(), "{end} bytes of {bytes:02x?}");
            }
            let more = [&bytes[..], b"<script>alert(1)</script>"].concat();
            let is_jpeg = Media::detect(&bytes) == Some(Media::Jpeg);
            let expected = if is_jpeg { examined(bytes.clone()) } else { Err(CoverError::NotWhole) };
            assert_eq!(examined(more), expected, "{bytes:02x?}");
        }
    }

    #[test]
    fn large_files_and_other_formats_are_rejected() {
        assert_eq!(examined(Vec::new()), Err(CoverError::Empty));
        assert_eq!(examined(vec![0; Cover::MAX_BYTES + 1]), Err(CoverError::TooLarge(Cover::MAX_BYTES >> 10)));
        assert_eq!(examined(a_png(4096, 4097)), Err(CoverError::Sides(Cover::MAX_SIDE.into())));
        assert_eq!(examined(a_png(u32::MAX, 1)), Err(CoverError::Sides(Cover::MAX_SIDE.into())));
        assert_eq!(examined(a_jpeg(0, 1)), Err(CoverError::NotWhole));
        let svg = br#"<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>"#;
        for other in [&svg[..], b"GIF89a\x01\x00\x01\x00", b"%PDF-1.7", b"<html>", b"\0"] {
            assert_eq!(examined(other.to_vec()), Err(CoverError::OtherKind));
        }
    }

    #[test]
    fn random_damage_never_causes_a_panic() {
        let mut state = 1_u64;
        for (bytes, _) in samples() {
            for _ in 0..20_000 {
                let mut changed = bytes.clone();
                for _ in 0..3 {
                    // Xorshift: the same numbers in each run.
                    state ^= state << 13;
                    state ^= state >> 7;
                    state ^= state << 17;
                    let (at, to) = ((state >> 8) as usize % changed.len(), state.to_le_bytes()[0]);
                    changed[at] = to;
                }
                let _ = examined(changed);
            }
        }
    }
}

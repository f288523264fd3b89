//! Removes from a JPEG, PNG or WebP file all that is not needed to show it, such as where and when a photo was taken.
//!
//! The pixels are not decoded, so they lose nothing. A picture that has to be turned gets a new Exif block with only that tag.
//!
//! `img-parts` handles only WebP. In a JPEG file it keeps all that follows the first scan, where phones put further pictures with
//! their location. It refuses a PNG file with a wrong checksum in any chunk, although browsers show that file.

use img_parts::webp::{CHUNK_VP8X, WebP};
use img_parts::{Bytes, ImageEXIF as _};

/// The number of the Exif tag `Orientation`.
const ORIENTATION: u16 = 0x0112;

/// What precedes Exif data in a JPEG file, and in some others.
const EXIF_PREFIX: &[u8] = b"Exif\0\0";

/// The chunks with pixels, colours and animation.
const PNG_CHUNKS: [&[u8]; 14] = [
    b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"gAMA", b"cHRM", b"sRGB", b"iCCP", b"cICP", b"sBIT", b"acTL",
    b"fcTL", b"fdAT",
];
const WEBP_CHUNKS: [&[u8]; 7] = [b"VP8X", b"VP8 ", b"VP8L", b"ALPH", b"ICCP", b"ANIM", b"ANMF"];
/// The position of the flags in an extended WebP file, and the flag that announces XMP (RFC 9649, 2.7).
const WEBP_FLAGS_AT: usize = 20;
const WEBP_XMP: u8 = 0x04;

/// Returns the file without its metadata; `None` if it is damaged or has another format.
pub fn without_metadata(file: &[u8]) -> Option<Vec<u8>> {
    match file {
        [0xff, 0xd8, ..] => strip_jpeg(&mut &*file),
        [0x89, b'P', b'N', b'G', ..] => strip_png(file),
        [b'R', b'I', b'F', b'F', ..] => strip_webp(file),
        _ => None,
    }
}

/// Returns the length of a JPEG file without what cameras and scanners append after its end; `None` if it has no end.
pub fn jpeg_length(file: &[u8]) -> Option<usize> {
    let mut rest = file;
    strip_jpeg(&mut rest).map(|_| file.len() - rest.len())
}

/// Copies segments up to the first end marker, and leaves the rest. Phones append further pictures with Exif data of their own.
fn strip_jpeg(rest: &mut &[u8]) -> Option<Vec<u8>> {
    let mut output = rest.split_off(..2)?.to_vec();
    loop {
        // Within the pixels of a scan, 0xff is followed by a zero or a restart marker. It may also fill a gap (ITU T.81, B.1).
        let next = rest.windows(2).position(|pair| pair[0] == 0xff && !matches!(pair[1], 0 | 0xd0..=0xd7 | 0xff))?;
        output.extend(rest.split_off(..next)?);
        let marker = rest[1];
        if marker == 0xd9 {
            output.extend(rest.split_off(..2)?);
            return Some(output);
        }
        let length = u16::from_be_bytes(*rest[2..].first_chunk()?);
        let segment = rest.split_off(..2 + usize::from(length))?;
        let content = segment.get(4..)?;
        let is_about_colour = [&b"JFIF\0"[..], b"ICC_PROFILE\0", b"Adobe"].iter().any(|name| content.starts_with(name));
        match marker {
            0xe0 | 0xe2 | 0xee if is_about_colour => output.extend(segment),
            0xe1 if content.starts_with(EXIF_PREFIX) => {
                if let Some(exif) = only_orientation(content) {
                    let length = u16::try_from(2 + EXIF_PREFIX.len() + exif.len()).ok()?;
                    output.extend([&segment[..2], &length.to_be_bytes(), EXIF_PREFIX, &exif].concat());
                }
            }
            // Other data of applications, and comments.
            0xe0..=0xef | 0xfe => (),
            _ => output.extend(segment),
        }
    }
}

fn strip_png(mut rest: &[u8]) -> Option<Vec<u8>> {
    let mut output = rest.split_off(..8)?.to_vec();
    while !rest.is_empty() {
        let length = u32::from_be_bytes(*rest.first_chunk()?) as usize;
        let chunk = rest.split_off(..length.checked_add(12)?)?;
        let name = &chunk[4..8];
        if PNG_CHUNKS.contains(&name) {
            output.extend(chunk);
        } else if name == b"eXIf"
            && let Some(exif) = only_orientation(&chunk[8..])
        {
            let named = [name, &exif].concat();
            output.extend(u32::try_from(exif.len()).ok()?.to_be_bytes());
            output.extend(&named);
            output.extend(crc32fast::hash(&named).to_be_bytes());
        }
    }
    Some(output)
}

fn strip_webp(file: &[u8]) -> Option<Vec<u8>> {
    let mut webp = WebP::from_bytes(Bytes::copy_from_slice(file)).ok()?;
    let exif = webp.exif().and_then(|exif| only_orientation(&exif));
    webp.chunks_mut().retain(|chunk| WEBP_CHUNKS.contains(&&chunk.id()[..]));
    webp.set_exif(exif.map(Bytes::from));
    let is_extended = webp.has_chunk(CHUNK_VP8X);
    let mut output = webp.encoder().bytes().to_vec();
    if is_extended {
        *output.get_mut(WEBP_FLAGS_AT)? &= !WEBP_XMP;
    }
    Some(output)
}

/// Returns Exif data with only the orientation of these; `None` if the picture is upright.
fn only_orientation(exif: &[u8]) -> Option<Vec<u8>> {
    let value = orientation(exif.strip_prefix(EXIF_PREFIX).unwrap_or(exif)).filter(|value| (2..=8).contains(value))?;
    let header = [u16::from_be_bytes(*b"MM"), 42, 0, 8];
    // One entry, with one value of the type SHORT, and no further directory.
    let directory = [1, ORIENTATION, 3, 0, 1, value, 0, 0, 0];
    Some(header.into_iter().chain(directory).flat_map(u16::to_be_bytes).collect())
}

/// Returns the orientation in Exif data, which are a TIFF header and its first directory.
pub(crate) fn orientation(exif: &[u8]) -> Option<u16> {
    let is_big_endian = exif.starts_with(b"MM");
    let short = |at: usize| {
        let bytes = *exif.get(at..)?.first_chunk::<2>()?;
        Some(if is_big_endian { u16::from_be_bytes(bytes) } else { u16::from_le_bytes(bytes) })
    };
    // Exif data are shorter than 64 KiB, so the lower half of the offset is enough.
    let directory = usize::from(short(if is_big_endian { 6 } else { 4 })?);
    let mut entries = (0..usize::from(short(directory)?)).map(|entry| directory + 2 + 12 * entry);
    short(entries.find(|entry| short(*entry) == Some(ORIENTATION))? + 8)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Picture;

    const TURNED: &[u8] = b"MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\0\0\0\0";
    const PLACE: &[u8] = b"52.5200 N 13.4050 E ";

    fn length(content: &[u8]) -> u8 {
        u8::try_from(content.len()).expect("it is short")
    }

    #[test]
    fn a_jpeg_file_keeps_only_pixels_colours_and_orientation() {
        let segment = |marker: u8, content: &[u8]| [&[0xff, marker, 0, 2 + length(content)], content].concat();
        let exif = |tiff: &[u8]| segment(0xe1, &[EXIF_PREFIX, tiff].concat());
        let scan = [&segment(0xda, b"scan")[..], b"a\xff\0b\xff\xd0c"].concat();
        let profile = segment(0xe2, b"ICC_PROFILE\0");
        let file =
            |head: &[u8], between: &[u8]| [b"\xff\xd8", head, &profile, &scan, between, &scan, b"\xff\xd9"].concat();
        let others = [0xe1, 0xe2, 0xed, 0xfe].map(|marker| segment(marker, PLACE)).concat();
        let photo = file(&exif(&[TURNED, PLACE].concat()), &others).repeat(2);
        assert_eq!(without_metadata(&photo), Some(file(&exif(TURNED), b"")));
        assert_eq!(without_metadata(&file(&exif(PLACE), b"")), Some(file(b"", b"")));
        assert!((0..photo.len() / 2).all(|end| without_metadata(&photo[..end]).is_none()));
    }

    #[test]
    fn a_png_file_stays_upright() {
        let plain = Picture::from_fn((3, 2), |_, _| [9; 4]).encode();
        let chunk = |name: &[u8], content: &[u8]| [&[0, 0, 0, length(content)], name, content, &[0; 4]].concat();
        let photo = [&plain[..33], &chunk(b"eXIf", &[TURNED, PLACE].concat()), &chunk(b"iTXt", PLACE), &plain[33..]];
        let stripped = without_metadata(&photo.concat()).expect("a picture");
        assert_eq!(stripped.len(), plain.len() + chunk(b"eXIf", TURNED).len());
        assert_eq!(Picture::decode(&stripped).map(|picture| picture.size()), Ok((2, 3)));
    }

    #[test]
    fn a_webp_file_keeps_and_announces_only_its_orientation() {
        let chunk = |name: &[u8], content: &[u8]| [name, &[length(content), 0, 0, 0], content].concat();
        let file = |flags: u8, metadata: &[u8]| {
            let head = chunk(b"VP8X", &[flags, 0]);
            chunk(b"RIFF", &[&b"WEBP"[..], &head, &chunk(b"VP8L", b"pixels"), metadata].concat())
        };
        let metadata = [chunk(b"EXIF", &[TURNED, PLACE].concat()), chunk(b"XMP ", PLACE)].concat();
        assert_eq!(without_metadata(&file(0x1c, &metadata)), Some(file(0x18, &chunk(b"EXIF", TURNED))));
        let upright = without_metadata(&file(0x1c, &chunk(b"EXIF", PLACE)));
        assert_eq!(upright, Some(chunk(b"RIFF", &[&b"WEBP"[..], &chunk(b"VP8L", b"pixels")].concat())));
    }
}

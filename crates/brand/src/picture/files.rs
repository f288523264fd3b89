//! Reads PNG and JPEG files, and writes PNG files.

use super::decode::{decode_jpeg, decode_png};
use super::{Picture, Pixel};
use crate::metadata::orientation;
use png::{ColorType, Compression};

/// Why a file is no usable picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PictureError {
    /// The file is neither PNG nor JPEG. Has the name of its format, if that is a well-known one.
    #[error("the file is neither PNG nor JPEG")]
    Unsupported(Option<&'static str>),
    /// The file is cut off or damaged, or uses a rare variant of its format.
    #[error("the picture can't be read")]
    Damaged,
    /// The picture has more than this many millions of pixels, which is the limit for its kind of file.
    #[error("the picture has too many pixels")]
    TooManyPixels(usize),
    /// The picture is all white or all transparent.
    #[error("the picture is blank")]
    Blank,
}

impl Picture {
    /// Reads a PNG or JPEG file. A large picture is reduced to a few million pixels.
    pub fn decode(file: &[u8]) -> Result<Self, PictureError> {
        match file {
            [0x89, b'P', b'N', b'G', ..] => decode_png(file),
            [0xff, 0xd8, ..] => decode_jpeg(file),
            _ => Err(PictureError::Unsupported(other_format(file))),
        }
    }

    /// Returns it as a PNG file.
    pub fn encode(&self) -> Vec<u8> {
        let (colour_type, samples) = if self.pixels.iter().all(|pixel| pixel[3] == u8::MAX) {
            (ColorType::Rgb, self.to_rgb())
        } else {
            (ColorType::Rgba, self.pixels.as_flattened().to_vec())
        };
        let side = |pixels: usize| u32::try_from(pixels).unwrap_or(u32::MAX);
        let mut file = Vec::new();
        let mut encoder = png::Encoder::new(&mut file, side(self.size().0), side(self.size().1));
        encoder.set_color(colour_type);
        encoder.set_compression(Compression::High);
        let mut writer = encoder.write_header().expect("a picture has pixels");
        writer.write_image_data(&samples).expect("there is a sample for each pixel");
        writer.finish().expect("a Vec never fails");
        file
    }

    pub(super) fn from_samples(width: usize, pixels: Vec<Pixel>, exif: Option<&[u8]>) -> Result<Self, PictureError> {
        if width == 0 || pixels.len() < width {
            return Err(PictureError::Damaged);
        }
        Ok(Self { width, pixels }.upright(exif.and_then(orientation).unwrap_or_default()))
    }
}

/// Returns the name of a format in which people have logos and photos.
fn other_format(file: &[u8]) -> Option<&'static str> {
    let signatures: [(usize, &[u8], &'static str); 9] = [
        (0, b"GIF8", "GIF"),
        (0, b"%PDF", "PDF"),
        (0, b"%!PS", "EPS"),
        (0, b"II*\0", "TIFF"),
        (0, b"MM\0*", "TIFF"),
        (8, b"WEBP", "WebP"),
        (4, b"ftypavif", "AVIF"),
        (4, b"ftyphei", "HEIC"),
        (4, b"ftypmif1", "HEIC"),
    ];
    let has = |at: usize, signature: &[u8]| file.get(at..).is_some_and(|rest| rest.starts_with(signature));
    let known = signatures.into_iter().find(|(at, signature, _)| has(*at, signature));
    known.map(|(_, _, name)| name).or_else(|| (0..1024).any(|at| has(at, b"<svg")).then_some("SVG"))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Whether a picture is that of the samples: 48 × 16 pixels, with a dark left and a light right half.
    fn is_sample(picture: &Picture) -> bool {
        picture.size() == (48, 16) && picture.pixel(4, 8)[0] < 80 && picture.pixel(44, 8)[0] > 170
    }

    #[test]
    fn the_usual_variants_of_both_formats_are_read() {
        let files: [(&str, &[u8]); 8] = [
            ("progressive", include_bytes!("../../samples/progressive.jpg")),
            ("grey", include_bytes!("../../samples/grey.jpg")),
            ("CMYK", include_bytes!("../../samples/cmyk.jpg")),
            ("turned left", include_bytes!("../../samples/orientation-6.jpg")),
            ("turned right", include_bytes!("../../samples/orientation-8.jpg")),
            ("palette", include_bytes!("../../samples/palette.png")),
            ("interlaced", include_bytes!("../../samples/interlaced.png")),
            ("16 bits", include_bytes!("../../samples/16-bits.png")),
        ];
        for (name, file) in files {
            assert!(is_sample(&Picture::decode(file).expect(name)), "{name}");
            assert_eq!(Picture::decode(&file[..40]), Err(PictureError::Damaged), "the beginning of {name}");
            assert_eq!(Picture::decode(&file[..file.len() - 24]), Err(PictureError::Damaged), "most of {name}");
        }
    }

    #[test]
    fn another_format_is_named() {
        let files: [(&[u8], _); 4] = [
            (b"<?xml version=\"1.0\"?>\n<svg/>", Some("SVG")),
            (b"\0\0\0\x18ftypheic", Some("HEIC")),
            (b"RIFF\0\0\0\0WEBP", Some("WebP")),
            (b"isbn,title", None),
        ];
        for (file, name) in files {
            assert_eq!(Picture::decode(file), Err(PictureError::Unsupported(name)));
        }
    }

    #[test]
    fn too_many_pixels_are_refused_before_they_are_read() {
        let mut file = Vec::new();
        drop(png::Encoder::new(&mut file, 60_000, 60_000).write_header().expect("a header"));
        assert_eq!(Picture::decode(&file), Err(PictureError::TooManyPixels(52)));
    }
}

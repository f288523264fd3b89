//! Reads PNG and JPEG files, and writes PNG files.

use super::{Picture, Pixel};
use png::{ColorType, Compression, Transformations};
use std::io::Cursor;
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::colorspace::ColorSpace;
use zune_jpeg::zune_core::options::DecoderOptions;

/// The number of the Exif tag `Orientation`.
const ORIENTATION: u16 = 0x0112;

/// Why a file is no usable picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PictureError {
    /// The file is neither PNG nor JPEG. Has the name of its format, if that is a well-known one.
    #[error("the file is neither PNG nor JPEG")]
    Unsupported(Option<&'static str>),
    /// The file is cut off or damaged, or uses a rare variant of its format.
    #[error("the picture can't be read")]
    Damaged,
    /// The picture has more than [`Picture::MAX_MEGAPIXELS`].
    #[error("the picture has too many pixels")]
    TooManyPixels,
    /// The picture is all white or all transparent.
    #[error("the picture is blank")]
    Blank,
}

impl Picture {
    /// Maximum millions of pixels in a file. Reading it needs several bytes of memory for each.
    pub const MAX_MEGAPIXELS: u64 = 52;

    /// Reads a PNG or JPEG file.
    ///
    /// # Errors
    /// [`PictureError`].
    pub fn decode(file: &[u8]) -> Result<Self, PictureError> {
        match file {
            [0x89, b'P', b'N', b'G', ..] => decode_png(file),
            [0xff, 0xd8, ..] => decode_jpeg(file),
            _ => Err(PictureError::Unsupported(other_format(file))),
        }
    }

    /// Returns it as a PNG file.
    pub(crate) fn encode(&self) -> Vec<u8> {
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

    fn from_samples(width: usize, pixels: Vec<Pixel>, exif: Option<&[u8]>) -> Result<Self, PictureError> {
        if width == 0 || pixels.len() < width {
            return Err(PictureError::Damaged);
        }
        Ok(Self { width, pixels }.upright(exif.and_then(orientation).unwrap_or_default()))
    }
}

fn check_size(width: u32, height: u32) -> Result<(), PictureError> {
    let fits = u64::from(width) * u64::from(height) <= Picture::MAX_MEGAPIXELS * 1_000_000;
    if fits { Ok(()) } else { Err(PictureError::TooManyPixels) }
}

fn decode_png(file: &[u8]) -> Result<Picture, PictureError> {
    let damaged = |_| PictureError::Damaged;
    let mut decoder = png::Decoder::new(Cursor::new(file));
    decoder.set_transformations(Transformations::normalize_to_color8());
    let (width, height) = decoder.read_header_info().map_err(damaged)?.size();
    check_size(width, height)?;
    let mut reader = decoder.read_info().map_err(damaged)?;
    let mut samples = vec![0; reader.output_buffer_size().ok_or(PictureError::Damaged)?];
    let frame = reader.next_frame(&mut samples).map_err(damaged)?;
    let pixel = |samples: &[u8]| match *samples {
        [grey] => [grey, grey, grey, u8::MAX],
        [grey, alpha] => [grey, grey, grey, alpha],
        [red, green, blue] => [red, green, blue, u8::MAX],
        [red, green, blue, alpha] => [red, green, blue, alpha],
        _ => [0; 4],
    };
    let pixels = samples[..frame.buffer_size()].chunks_exact(frame.color_type.samples()).map(pixel).collect();
    Picture::from_samples(frame.width as usize, pixels, reader.info().exif_metadata.as_deref())
}

fn decode_jpeg(file: &[u8]) -> Result<Picture, PictureError> {
    let damaged = |_| PictureError::Damaged;
    let options = DecoderOptions::default().jpeg_set_out_colorspace(ColorSpace::RGB);
    let options = options.set_max_width(u16::MAX.into()).set_max_height(u16::MAX.into());
    let mut decoder = JpegDecoder::new_with_options(Cursor::new(file), options);
    decoder.decode_headers().map_err(damaged)?;
    // A file may name its height only at its end, when it is too late for the check.
    let info = decoder.info().filter(|info| info.height > 0).ok_or(PictureError::Damaged)?;
    check_size(info.width.into(), info.height.into())?;
    let samples = decoder.decode().map_err(damaged)?;
    let pixels = samples.as_chunks::<3>().0.iter().map(|&[red, green, blue]| [red, green, blue, u8::MAX]).collect();
    Picture::from_samples(info.width.into(), pixels, info.exif_data.as_deref())
}

/// Returns the orientation in Exif data, which are a TIFF header and its first directory.
fn orientation(exif: &[u8]) -> Option<u16> {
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
        let files: [(&str, &[u8]); 7] = [
            ("progressive", include_bytes!("../../samples/progressive.jpg")),
            ("grey", include_bytes!("../../samples/grey.jpg")),
            ("CMYK", include_bytes!("../../samples/cmyk.jpg")),
            ("turned left", include_bytes!("../../samples/orientation-6.jpg")),
            ("turned right", include_bytes!("../../samples/orientation-8.jpg")),
            ("palette", include_bytes!("../../samples/palette.png")),
            ("16 bits", include_bytes!("../../samples/16-bits.png")),
        ];
        for (name, file) in files {
            assert!(is_sample(&Picture::decode(file).expect(name)), "{name}");
            assert_eq!(Picture::decode(&file[..40]), Err(PictureError::Damaged), "the beginning of {name}");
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
        assert_eq!(Picture::decode(&file), Err(PictureError::TooManyPixels));
    }
}

//! Reduces a photo until it can be the cover of a book.

use crate::{Picture, PictureError};
use domain::Cover;
use domain::message::CoverError;
use jpeg_encoder::{ColorType, Encoder};

/// The longer side in pixels. The next one is tried if a grainy photo is still too large.
const SIDES: [usize; 3] = [1400, 1000, 500];
const JPEG_QUALITY: u8 = 82;

/// Returns a file that is small enough as it is, and a larger one as an upright JPEG file without metadata.
pub fn fit_cover(file: Vec<u8>) -> Result<Vec<u8>, CoverError> {
    if file.len() <= Cover::MAX_BYTES {
        return Ok(file);
    }
    if file.len() > Cover::MAX_PHOTO_BYTES {
        return Err(CoverError::PhotoTooLarge(Cover::MAX_PHOTO_BYTES >> 20));
    }
    let picture = Picture::decode(&file).map_err(|error| match error {
        PictureError::Damaged | PictureError::Blank => CoverError::NotWhole,
        PictureError::Unsupported(_) | PictureError::TooManyPixels(_) => CoverError::NotReducible,
    })?;
    let mut files = SIDES.into_iter().filter_map(|side| to_jpeg(&picture.clone().shrunk((side, side))));
    files.find(|file| file.len() <= Cover::MAX_BYTES).ok_or(CoverError::NotReducible)
}

fn to_jpeg(picture: &Picture) -> Option<Vec<u8>> {
    let (width, height) = picture.size();
    let mut file = Vec::new();
    let encoder = Encoder::new(&mut file, JPEG_QUALITY);
    encoder.encode(&picture.to_rgb(), width.try_into().ok()?, height.try_into().ok()?, ColorType::Rgb).ok()?;
    Some(file)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_grainy_photo_is_reduced_in_proportion() {
        let mut noise = vec![0; 1200 * 1600];
        blake3::Hasher::new().finalize_xof().fill(&mut noise);
        let photo = to_jpeg(&Picture::from_fn((1200, 1600), |x, y| [noise[y * 1200 + x]; 4])).expect("a file");
        assert!(photo.len() > Cover::MAX_BYTES);
        let cover = fit_cover(photo).expect("a cover");
        let (width, height) = Picture::decode(&cover).expect("a picture").size();
        assert_eq!(width * 4, height * 3);
        assert_eq!(fit_cover(cover.clone()), Ok(cover));
    }
}

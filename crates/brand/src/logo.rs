//! A logo: the one picture that is stored of an upload, how settings and documents name it, and its renditions.

use crate::accent::Rgb;
use crate::picture::{Picture, PictureError, fit};
use derive_more::Display;
use std::fmt;
use std::str::FromStr;
use strum::{EnumString, IntoStaticStr};

/// The box of the stored picture, in pixels. That is more than 300 dpi on an invoice.
const STORED_SIZE: (usize, usize) = (960, 384);
/// The box of a notice: A4 at 150 dpi.
const NOTICE_SIZE: (usize, usize) = (1240, 1754);
/// The box of a logo on pages and in mails, in CSS pixels.
const PAGE_SIZE: (usize, usize) = (240, 48);
/// The word in a logo's text for [`Logo::has_name`].
const HAS_NAME: &str = "named";

const WHITE: Rgb = Rgb([0xff; 3]);
const INK: Rgb = Rgb([0x26, 0x21, 0x1c]);

/// The address of a stored picture: the first 128 bits of its BLAKE3 hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Display)]
#[display("{_0:032x}")]
pub struct LogoHash(u128);

impl LogoHash {
    /// Returns the hash of a stored picture.
    pub fn from_file(file: &[u8]) -> Self {
        let hash = blake3::hash(file);
        Self(u128::from_be_bytes(std::array::from_fn(|at| hash.as_bytes()[at])))
    }
}

impl FromStr for LogoHash {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        u128::from_str_radix(text, 16).ok().map(Self).filter(|hash| hash.to_string() == text).ok_or(())
    }
}

/// A logo as settings and documents name it. Its text is `<hash> 640x200`, and `named` if it shows the shop's name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Logo {
    /// The address of its picture.
    pub hash: LogoHash,
    size: (u16, u16),
    /// Whether the picture shows the shop's name, so that the name is not repeated beside it.
    pub has_name: bool,
}

impl Logo {
    /// Maximum bytes of an uploaded file.
    pub const MAX_UPLOAD_BYTES: usize = 25_000_000;
    /// Maximum bytes of a stored picture.
    pub const MAX_STORED_BYTES: usize = 160_000;
    /// The same for a notice.
    pub const MAX_NOTICE_BYTES: usize = 800_000;

    /// Reads an uploaded file, and returns the logo with the PNG file to store. That is upright, has no empty margin and none of
    /// the upload's metadata, and is visible on white.
    pub fn from_upload(file: &[u8]) -> Result<(Self, Vec<u8>), PictureError> {
        let upload = Picture::decode(file)?;
        let needs_dark_background = upload.has_light_outline();
        let mut picture = upload.trimmed().ok_or(PictureError::Blank)?.shrunk(STORED_SIZE);
        if needs_dark_background {
            let (width, height) = picture.size();
            let margin = width.min(height) / 3;
            picture = picture.centred((width + margin, height + margin)).flattened(INK).shrunk(STORED_SIZE);
        }
        Ok(Self::from_picture(&picture, Self::MAX_STORED_BYTES))
    }

    /// Reads an official notice, which is stored like a logo. Nothing of it is cut off.
    pub fn from_notice(file: &[u8]) -> Result<(Self, Vec<u8>), PictureError> {
        Ok(Self::from_picture(&Picture::decode(file)?.shrunk(NOTICE_SIZE).flattened(WHITE), Self::MAX_NOTICE_BYTES))
    }

    fn from_picture(picture: &Picture, max_bytes: usize) -> (Self, Vec<u8>) {
        let mut png = picture.encode();
        let mut size = picture.size();
        // A photo compresses badly.
        while png.len() > max_bytes {
            size = fit(picture.size(), (size.0 * 7 / 8, size.1 * 7 / 8));
            png = picture.scaled(size).encode();
        }
        let narrow = |pixels: usize| u16::try_from(pixels).unwrap_or(u16::MAX);
        let logo = Self {
            hash: LogoHash::from_file(&png),
            size: (narrow(size.0), narrow(size.1)),
            has_name: size.0 * 2 >= size.1 * 5,
        };
        (logo, png)
    }

    /// The width and height of the stored picture, in pixels.
    pub const fn size(self) -> (u16, u16) {
        self.size
    }

    /// Returns its width and height on pages and in mails, in CSS pixels.
    pub fn page_size(self) -> (usize, usize) {
        fit((self.size.0.into(), self.size.1.into()), PAGE_SIZE)
    }
}

impl fmt::Display for Logo {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "{} {}x{}", self.hash, self.size.0, self.size.1)?;
        if self.has_name { write!(to, " {HAS_NAME}") } else { Ok(()) }
    }
}

impl FromStr for Logo {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let mut words = text.split(' ');
        let hash = words.next().ok_or(())?.parse()?;
        let (width, height) = words.next().and_then(|size| size.split_once('x')).ok_or(())?;
        let side = |text: &str| text.parse::<u16>().ok().filter(|pixels| *pixels > 0).ok_or(());
        Ok(Self { hash, size: (side(width)?, side(height)?), has_name: words.next() == Some(HAS_NAME) })
    }
}

/// A picture that is made from the stored one. Each is a PNG file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Rendition {
    /// The stored picture itself, for documents.
    Print,
    /// For the head of a page.
    Page,
    /// For a mail. It is opaque, because mail programs darken backgrounds.
    Mail,
    /// The icon of a browser's tab.
    #[strum(serialize = "icon-64")]
    Favicon,
    /// The icon of the installed shop.
    #[strum(serialize = "icon-192")]
    Icon,
    /// A larger one, whose corners a phone may cut off.
    #[strum(serialize = "icon-512")]
    MaskableIcon,
}

impl Rendition {
    /// Its name in addresses.
    pub fn name(self) -> &'static str {
        self.into()
    }

    pub fn named(name: &str) -> Option<Self> {
        name.parse().ok()
    }

    /// Makes this rendition of a stored picture.
    ///
    /// # Errors
    /// [`PictureError`] if `stored` is no picture.
    pub fn render(self, stored: &[u8]) -> Result<Vec<u8>, PictureError> {
        let picture = Picture::decode(stored)?;
        let icon = |side: usize, inner: usize| {
            picture.scaled(fit(picture.size(), (inner, inner))).centred((side, side)).flattened(WHITE)
        };
        // Two pixels for each CSS pixel, as phones have.
        let page_size = (2 * PAGE_SIZE.0, 2 * PAGE_SIZE.1);
        let rendered = match self {
            Self::Print => return Ok(stored.to_vec()),
            Self::Page => picture.shrunk(page_size),
            Self::Mail => picture.shrunk(page_size).flattened(WHITE),
            Self::Favicon => icon(64, 60),
            Self::Icon => icon(192, 168),
            // The square inside the circle that no mask cuts, whose diameter is 80 % of the side.
            Self::MaskableIcon => icon(512, 288),
        };
        Ok(rendered.encode())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLEAR: [u8; 4] = [0; 4];
    const BLUE: [u8; 4] = [0, 0, 200, 255];

    /// Returns a file of 500 × 500 pixels with a bar of 300 × 100 in its middle.
    fn bar(colour: [u8; 4], background: [u8; 4]) -> Vec<u8> {
        let is_bar = |x, y| (100..400).contains(&x) && (200..300).contains(&y);
        Picture::from_fn((500, 500), |x, y| if is_bar(x, y) { colour } else { background }).encode()
    }

    fn stored(file: &[u8]) -> Picture {
        Picture::decode(&Logo::from_upload(file).expect("a logo").1).expect("a picture")
    }

    #[test]
    fn an_empty_margin_is_cut_off() {
        for background in [CLEAR, [255; 4]] {
            assert_eq!(stored(&bar(BLUE, background)), Picture::from_fn((300, 100), |_, _| BLUE));
        }
        assert_eq!(stored(&bar(BLUE, [200, 0, 0, 255])).size(), (384, 384));
        assert_eq!(Logo::from_upload(&bar(CLEAR, CLEAR)), Err(PictureError::Blank));
    }

    #[test]
    fn a_white_logo_gets_a_dark_background() {
        let picture = stored(&bar([255; 4], CLEAR));
        assert_eq!([picture.pixel(0, 0), picture.pixel(150, 60)], [[0x26, 0x21, 0x1c, 255], [255; 4]]);
    }

    #[test]
    fn a_photo_is_shrunk_until_it_fits() {
        let noise = |x: usize, y: usize| {
            let hash = blake3::hash(&(x * 1000 + y).to_le_bytes());
            [hash.as_bytes()[0], hash.as_bytes()[1], hash.as_bytes()[2], 255]
        };
        let (logo, png) = Logo::from_upload(&Picture::from_fn((400, 300), noise).encode()).expect("a logo");
        assert!(png.len() <= Logo::MAX_STORED_BYTES && logo.size().0 > 200, "{} bytes of {logo}", png.len());
        assert_eq!((logo.page_size(), logo.has_name), ((64, 48), false));
    }

    #[test]
    fn a_wide_logo_stands_for_the_name_and_has_square_icons() {
        use Rendition::{Favicon, Icon, Mail, MaskableIcon, Page, Print};
        let (logo, png) = Logo::from_upload(&bar(BLUE, CLEAR)).expect("a logo");
        assert_eq!(logo.to_string(), format!("{} 300x100 named", LogoHash::from_file(&png)));
        assert_eq!(logo.to_string().parse(), Ok(logo));
        let size = |rendition: Rendition| Picture::decode(&rendition.render(&png).expect("drawn")).expect("PNG").size();
        assert_eq!(
            [Print, Page, Mail, Favicon, Icon, MaskableIcon].map(size),
            [(300, 100), (288, 96), (288, 96), (64, 64), (192, 192), (512, 512)]
        );
    }

    #[test]
    fn other_texts_name_no_logo() {
        let hash = "0".repeat(32);
        for wrong in [String::new(), hash.clone(), format!("{hash} 0x1"), "0 1x1".into(), "../x 1x1".into()] {
            assert_eq!(wrong.parse::<Logo>(), Err(()), "{wrong}");
        }
    }
}

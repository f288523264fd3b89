//! `/static/brand/{file}`: the pictures of the shop's logo, its photos, and the style sheet with its accent colour.
//!
//! An address names its content, not the current setting. So browsers may cache it forever, and an issued document keeps its look.

use crate::failure::PageRefusal;
use crate::static_files::CACHE_FOREVER;
use actix_web::HttpResponse;
use actix_web::http::header::{CACHE_CONTROL, CONTENT_TYPE};
use actix_web::web::{Bytes, Data, Path};
use domain::{Problem, ProblemKind};
use settings::appearance::{Accent, Logo, LogoHash, Rendition, Rgb};
use shop::Shop;

/// The addresses of the logo as the icon of a browser's tab, and of a phone's home screen.
#[derive(Debug)]
pub struct LogoIcons {
    pub tab: String,
    pub home_screen: String,
}

/// A logo as a page shows it.
pub struct LogoImage {
    /// The address of its picture.
    pub href: String,
    /// Its width in CSS pixels.
    pub width: usize,
    /// Its height in CSS pixels.
    pub height: usize,
    /// Whether it shows the shop's name.
    pub has_name: bool,
}

impl LogoImage {
    pub fn new(logo: Logo, rendition: Rendition) -> Self {
        let (width, height) = logo.page_size();
        Self { href: logo_href(logo, rendition), width, height, has_name: logo.has_name }
    }
}

/// Returns the address of a rendition of a logo.
pub fn logo_href(logo: Logo, rendition: Rendition) -> String {
    format!("/static/brand/{}.{}.png", logo.hash, rendition.name())
}

/// Returns the address of the style sheet with the shades of an accent.
pub fn accent_href(accent: Accent) -> String {
    let shades = format!("{}-{}", accent.on_light(), accent.on_dark());
    format!("/static/brand/accent.{}.css", shades.replace('#', ""))
}

/// A file in `/static/brand`.
#[derive(Debug, PartialEq, Eq)]
enum File {
    Logo(LogoHash, Rendition),
    Photo { hash: LogoHash, is_small: bool },
    Accent { light: Rgb, dark: Rgb },
}

impl File {
    fn from_name(name: &str) -> Option<Self> {
        match name.split('.').collect::<Vec<_>>()[..] {
            ["accent", shades, "css"] => {
                let (light, dark) = shades.split_once('-')?;
                Some(Self::Accent { light: light.parse().ok()?, dark: dark.parse().ok()? })
            }
            [hash, rendition, "png"] => Some(Self::Logo(hash.parse().ok()?, Rendition::named(rendition)?)),
            [hash, size @ ("photo" | "small"), "jpg"] => {
                Some(Self::Photo { hash: hash.parse().ok()?, is_small: size == "small" })
            }
            _ => None,
        }
    }
}

pub(crate) async fn file(shop: Data<Shop>, name: Path<String>) -> Result<HttpResponse, PageRefusal> {
    let none = || Problem::definite(ProblemKind::NoSuchPage, "The shop has no such file.");
    let (media, body) = match File::from_name(&name).ok_or_else(none)? {
        File::Logo(hash, rendition) => {
            ("image/png", shop.settings.logos.png(hash, rendition).await.map_err(Problem::from)?.ok_or_else(none)?)
        }
        File::Photo { hash, is_small } => {
            ("image/jpeg", shop.settings.logos.jpeg(hash, is_small).await.map_err(Problem::from)?.ok_or_else(none)?)
        }
        // `html:root` wins over the `:root` of the other style sheets, whichever comes first.
        File::Accent { light, dark } => {
            ("text/css; charset=utf-8", Bytes::from(format!("html:root {{ --red: light-dark({light}, {dark}); }}\n")))
        }
    };
    Ok(HttpResponse::Ok().insert_header((CONTENT_TYPE, media)).insert_header((CACHE_CONTROL, CACHE_FOREVER)).body(body))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_address_names_the_content_of_its_file() {
        let file = |href: String| File::from_name(href.trim_start_matches("/static/brand/"));
        let accent = Accent(Rgb([255, 215, 0]));
        assert_eq!(file(accent_href(accent)), Some(File::Accent { light: accent.on_light(), dark: accent.0 }));
        let logo: Logo = format!("{} 3x2", LogoHash::from_file(b"x")).parse().expect("a logo");
        assert_eq!(file(logo_href(logo, Rendition::Icon)), Some(File::Logo(logo.hash, Rendition::Icon)));
        for wrong in ["accent.red-blue.css", "accent.000.css", "0.page.png", &format!("{}.huge.png", logo.hash)] {
            assert_eq!(File::from_name(wrong), None, "{wrong}");
        }
    }
}

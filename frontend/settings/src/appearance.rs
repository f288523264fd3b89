//! How the shop presents itself: its logo, accent colour, photo and languages, and whether its state is public.
//!
//! A text that can't be read counts as not set, so that it never keeps the other settings from loading.

mod logos;

use crate::{Setting, ShopSettings};
use strum::{EnumIter, EnumString, IntoStaticStr};
use text::Language;

pub use brand::{Accent, Logo, LogoHash, Photo, Picture, PictureError, Rendition, Rgb};
pub use logos::{Logos, UploadError};

/// When visitors see the state of the replicas and the number of orders.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum PublicStatus {
    /// As long as sample books are on sale. This is the default.
    #[strum(serialize = "")]
    WithSamples,
    /// Always.
    Always,
    /// Never.
    Never,
}

impl PublicStatus {
    /// Its text in [`Setting::PublicStatus`].
    pub fn value(self) -> &'static str {
        self.into()
    }

    /// Returns the choice with this text.
    pub fn from_value(text: &str) -> Option<Self> {
        text.parse().ok()
    }
}

impl ShopSettings {
    /// The shop's logo. [`Logos`] has its picture.
    pub fn logo(&self) -> Option<Logo> {
        self.text(Setting::Logo).parse().ok()
    }

    /// The accent colour; `None` if the style sheets keep their own.
    pub fn accent(&self) -> Option<Accent> {
        self.text(Setting::Accent).parse().ok().map(Accent)
    }

    /// The photo beside the headline of the home page.
    pub fn photo(&self) -> Option<Photo> {
        self.text(Setting::Photo).parse().ok()
    }

    /// The one language of the pages for customers; `None` if they can choose.
    pub fn only_language(&self) -> Option<Language> {
        self.text(Setting::OnlyLanguage).parse().ok()
    }

    /// When the state of the system is public.
    pub fn public_status(&self) -> PublicStatus {
        PublicStatus::from_value(self.text(Setting::PublicStatus)).unwrap_or(PublicStatus::WithSamples)
    }
}

//! The parts of the frame that many pages have.
//!
//! Askama compiles what a template extends or includes into each page again. These parts are templates of their own, so they are
//! compiled once.

use crate::page::Frame;
use askama::Template;
use std::fmt::Display;

#[derive(Template)]
#[template(path = "parts/brand.html")]
struct Brand<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "parts/brand_head.html")]
struct BrandHead<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "parts/shop_links.html")]
struct ShopLinks<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "parts/shop_navigation.html")]
struct ShopNavigation<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "parts/shop_footer.html")]
struct ShopFooter<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "parts/desk/head.html")]
struct DeskHead<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "parts/desk/languages.html")]
struct DeskLanguages<'a> {
    frame: &'a Frame,
}

#[derive(Template)]
#[template(path = "parts/rehearsal.html")]
struct RehearsalNotice<'a> {
    frame: &'a Frame,
}

impl Frame {
    /// Returns the HTML which says that the shop is a rehearsal; nothing in a real one.
    pub fn rehearsal_notice(&self) -> impl Display {
        RehearsalNotice { frame: self }
    }

    /// Returns the HTML of the shop's logo and name.
    pub fn brand(&self) -> impl Display {
        Brand { frame: self }
    }

    /// Returns the HTML of the links to the shop's icon and accent colour.
    pub fn brand_head(&self) -> impl Display {
        BrandHead { frame: self }
    }

    /// Returns the HTML of the links to the storefront's style sheet and feeds.
    pub fn shop_links(&self) -> impl Display {
        ShopLinks { frame: self }
    }

    /// Returns the HTML of the storefront's search box and menu.
    pub fn shop_navigation(&self) -> impl Display {
        ShopNavigation { frame: self }
    }

    /// Returns the HTML of the storefront's footer.
    pub fn shop_footer(&self) -> impl Display {
        ShopFooter { frame: self }
    }

    /// Returns the HTML of the head of a page of the desk.
    pub fn desk_head(&self) -> impl Display {
        DeskHead { frame: self }
    }

    /// Returns the HTML of the desk's choice of languages.
    pub fn desk_languages(&self) -> impl Display {
        DeskLanguages { frame: self }
    }
}

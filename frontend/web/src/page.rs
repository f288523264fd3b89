//! The frame of every page, and the responses that pages are sent in.

use crate::brand::{LogoIcons, LogoImage, accent_href, logo_href};
use crate::static_files::{ICON_HREF, SCRIPT_HREF, SEARCH_HREF, STYLE_HREF, TOAST_HREF};
use crate::visitor;
use actix_web::http::StatusCode;
use actix_web::http::header::{CACHE_CONTROL, CONTENT_TYPE, HeaderValue, LOCATION};
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::{ItemId, Problem, ProblemKind};
use own_pages::{Page, Site, markdown};
use session::{Seen, Session};
use settings::appearance::Rendition;
use settings::duties::WithdrawalWording;
use settings::{Setting, ShopSettings};
use shop::Shop;
use shop::books::browse::Book;
use shop::people::subscribers::Subscribers;
use std::fmt;
use std::sync::Arc;
use text::{ENGLISH, Language, Link, Texts};

/// The query of a page to which a link with a discount code has led.
pub const CODE_SAVED: &str = "code-saved";

/// Content that all pages share, such as the header.
#[expect(clippy::struct_excessive_bools, reason = "each shows a part of the page")]
pub struct Frame {
    /// The texts in the visitor's language.
    pub texts: Texts,
    /// The shop's name, address and pages.
    pub shop: Arc<ShopSettings>,
    /// The pages that staff have written.
    pub site: Arc<Site>,
    /// The address of the page, to return to after a change of language. Empty if the page has one language only.
    pub here: String,
    /// Whether the menu leads to topics, or else to all books.
    pub has_topics: bool,
    /// Whether the menu leads to the books on sale.
    pub has_promotion: bool,
    /// Whether a link with a discount code has led here.
    pub has_saved_code: bool,
    /// Whether the footer has the form for the newsletter.
    pub has_newsletter_form: bool,
    /// The title of the browser window.
    pub title: String,
    /// The text in the search box.
    pub query: String,
    /// Whether search engines may list the page.
    pub listed: bool,
    /// The address of the style sheet.
    pub style: &'static str,
    /// The address of the icon of a shop without a logo.
    pub icon: &'static str,
    /// The address of the script for the search box.
    pub search: &'static str,
    /// The address of the script on every page. Pages work without it.
    pub script: &'static str,
    /// The address of the script that adds books to the cart without leaving the page.
    pub toast: &'static str,
    /// Number of units in the visitor's cart, as text. Empty if the cart is empty or the cookie does not say.
    pub in_cart: String,
    /// Whether the shop has carts and accounts.
    pub carts: bool,
    /// Whether the visitor is signed in according to the cookie; `None` if the page did not read it.
    pub member: Option<bool>,
    /// The token that the page's forms must send. Empty if books can't be added to the cart from this page.
    pub token: String,
}

impl Frame {
    /// Returns the frame of a page with this title, in the visitor's language.
    pub fn titled(request: &HttpRequest, what: impl fmt::Display) -> Self {
        let here = request.uri().path_and_query().filter(|_| visitor::only_language(request).is_none());
        let here = here.map_or_default(ToString::to_string);
        let services = request.app_data::<Data<Shop>>();
        let shop = services.map_or_default(|shop| shop.settings.current());
        let has_topics = !services.is_some_and(|shop| shop.books.browse.has_no_topics());
        let has_promotion = services.is_some_and(|shop| shop.books.browse.has_promotion());
        let site = services.map_or_default(|shop| shop.pages.current());
        let has_saved_code = request.query_string() == CODE_SAVED;
        let title = format!("{what} · {}", shop.name());
        Self {
            texts: visitor::texts(request),
            here,
            has_newsletter_form: Subscribers::is_offered(&shop),
            shop,
            site,
            has_topics,
            has_promotion,
            has_saved_code,
            ..Self::new(title)
        }
    }

    /// Returns the frame of a page that is only in English, with this window title.
    pub fn new(title: impl Into<String>) -> Self {
        Self {
            texts: ENGLISH,
            shop: Arc::default(),
            site: Arc::default(),
            here: String::new(),
            has_topics: true,
            has_promotion: false,
            has_saved_code: false,
            has_newsletter_form: false,
            title: title.into(),
            query: String::new(),
            listed: true,
            style: &STYLE_HREF,
            icon: &ICON_HREF,
            search: &SEARCH_HREF,
            script: &SCRIPT_HREF,
            toast: &TOAST_HREF,
            in_cart: String::new(),
            carts: true,
            member: None,
            token: String::new(),
        }
    }

    /// Adds the visitor's cart and account, so that the visitor can add books to the cart from this page. Both come from the
    /// session's cookie, so that no page waits for the cart tier.
    #[must_use]
    pub fn with_session(mut self, shop: &Shop, session: &Session) -> Self {
        self.in_cart = session.in_cart().filter(|units| *units > 0).map_or_default(format_units);
        self.member = Some(session.member().is_some());
        self.carts = shop.buying.carts.are_enabled();
        if self.carts {
            self.token = shop.people.signer.form_token(session);
        }
        self
    }

    /// Sets the text in the search box.
    #[must_use]
    pub fn searching(mut self, query: &str) -> Self {
        self.query = query.into();
        self
    }

    /// Returns the query that selects a file in the page's language; empty for English.
    pub fn in_language(&self) -> String {
        let language = self.texts.language;
        if language == Language::default() { String::new() } else { format!("?language={}", language.tag()) }
    }

    /// Returns the other languages that the visitor can choose.
    pub fn others(&self) -> impl Iterator<Item = Language> {
        let is_other = |language: &Language| *language != self.texts.language.in_country(None);
        Language::choices().filter(is_other).filter(|_| !self.here.is_empty())
    }

    /// Returns the links to the legal pages.
    pub fn pages(&self) -> impl Iterator<Item = Link> {
        let guarantee = self
            .shop
            .guarantee_notice(self.texts.language)
            .map(|_| Link::new("/shop/guarantee", self.texts.duties().guarantee()));
        let link = |page: Setting| Link::new(format!("/shop/{}", page.name()), self.shop.page_title(page, self.texts));
        self.shop.pages().map(link).chain(guarantee)
    }

    /// Returns the link to the visitor's account, or to the sign-in for a guest.
    pub fn account_link(&self) -> Link {
        match self.member {
            Some(false) => Link::new("/sign-in", self.texts.layout().sign_in()),
            Some(true) | None => Link::new("/account", self.texts.layout().account()),
        }
    }

    pub fn withdrawal(&self) -> WithdrawalWording {
        self.shop.withdrawal_wording(self.texts)
    }

    /// Returns the lines of the shop's address, hours, e-mail address and phone number.
    pub fn contact(&self) -> Vec<&str> {
        self.shop.contact().collect()
    }

    pub fn menu_pages(&self) -> impl Iterator<Item = &Page> {
        self.site.public().filter(|page| page.is_in_menu())
    }

    pub fn address(&self) -> &str {
        self.shop.text(Setting::Address)
    }

    pub fn hours(&self) -> &str {
        self.shop.text(Setting::Hours)
    }

    /// Returns the HTML of the notice for customers; empty if there is none.
    pub fn notice_html(&self) -> String {
        markdown::with_links(self.shop.notice())
    }

    pub fn logo(&self) -> Option<LogoImage> {
        self.shop.logo().map(|logo| LogoImage::new(logo, Rendition::Page))
    }

    pub fn logo_icons(&self) -> Option<LogoIcons> {
        self.shop.logo().map(|logo| LogoIcons {
            tab: logo_href(logo, Rendition::Favicon),
            home_screen: logo_href(logo, Rendition::Icon),
        })
    }

    /// Returns the address of the style sheet with the shop's accent colour.
    pub fn accent_href(&self) -> Option<String> {
        self.shop.accent().map(accent_href)
    }

    /// Forbids search engines to list the page.
    #[must_use]
    pub fn unlisted(mut self) -> Self {
        self.listed = false;
        self
    }
}

/// Formats a number of units: `7`, `99+`.
fn format_units(units: u8) -> String {
    if units > 99 { "99+".into() } else { units.to_string() }
}

/// Returns a page with private content, which neither caches nor the browser may store.
pub fn private_page(status: StatusCode, template: &impl Template) -> HttpResponse {
    no_store(page(status, template))
}

/// Renders a page.
pub fn page(status: StatusCode, page: &impl Template) -> HttpResponse {
    match page.render() {
        Ok(html) => HttpResponse::build(status)
            .insert_header((CONTENT_TYPE, "text/html; charset=utf-8"))
            // Stock and prices change, so a browser may store a page but must revalidate it before showing it again.
            .insert_header((CACHE_CONTROL, "private, no-cache"))
            .body(html),
        Err(error) => {
            tracing::error!(%error, "a page could not be rendered");
            HttpResponse::new(StatusCode::INTERNAL_SERVER_ERROR)
        }
    }
}

/// Forbids caches to store a response with private content or a secret address.
pub fn no_store(mut answer: HttpResponse) -> HttpResponse {
    answer.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("private, no-store"));
    answer
}

/// Redirects to `to` with a GET (303).
pub fn see_other(to: &str) -> HttpResponse {
    HttpResponse::SeeOther().insert_header((LOCATION, to)).finish()
}

/// Parses the id of a book in an address.
///
/// # Errors
/// 404 if it is none.
pub fn parse_book_id(text: &str) -> Result<ItemId, Problem> {
    text.parse().map_err(|_| Problem::definite(ProblemKind::NoSuchItem, "There is no book at this address."))
}

/// Returns the HTTP status for a page that shows this problem.
pub fn status_of(problem: &Problem) -> StatusCode {
    StatusCode::from_u16(problem.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR)
}

/// Returns the name at the desk for a book without a known title.
pub fn unnamed(item: ItemId) -> String {
    ENGLISH.unnamed_book(item)
}

/// Returns the title of a book, which may be slightly out of date, or a replacement if no catalog answers.
pub async fn title_of(shop: &Shop, texts: Texts, item: ItemId) -> String {
    let book = shop.books.browse.book(item, &Seen::default()).await.ok();
    book.map_or_else(|| texts.unnamed_book(item), |found| texts.offer_title(found.value.state()))
}

/// Returns the address of a book's cover. Another picture or drawing has another address.
pub fn cover_href(book: &Book) -> String {
    if let Some(cover) = book.state().cover.value {
        return format!("/covers/{}.{}?of={}", cover.hash, cover.media.extension(), book.id());
    }
    format!("/covers/{}.svg?v={}", book.id(), covers::version(book.state()))
}

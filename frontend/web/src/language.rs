//! Chooses a visitor's language: the one that they chose, else the first supported one that their browser accepts, else English.

use actix_web::cookie::{Cookie, SameSite, time::Duration};
use actix_web::http::header::{AcceptLanguage, Preference, Quality};
use text::Language;

/// Name of the cookie with the visitor's choice. It contains no secret and no personal data.
pub(crate) const COOKIE: &str = "language";
const COOKIE_LIFETIME: Duration = Duration::days(365);

/// Returns the language for a visitor who chose `chosen` and whose browser accepts `accepted`.
pub(crate) fn negotiate(chosen: Option<&str>, accepted: Option<&AcceptLanguage>) -> Language {
    let chosen = chosen.and_then(|tag| tag.parse().ok());
    chosen.or_else(|| accepted.and_then(preferred)).unwrap_or_default()
}

/// Returns the supported language that the browser prefers. A range with weight 0 is excluded.
fn preferred(accepted: &AcceptLanguage) -> Option<Language> {
    let mut ranges: Vec<_> = accepted.iter().filter(|range| range.quality > Quality::ZERO).collect();
    ranges.sort_by_key(|range| std::cmp::Reverse(range.quality));
    ranges.iter().find_map(|range| match &range.item {
        Preference::Any => Some(Language::default()),
        Preference::Specific(tag) => Language::lookup(tag.as_str()),
    })
}

/// Returns the cookie that stores a choice; `secure` if the browser's connection is encrypted.
pub fn cookie(language: Language, secure: bool) -> Cookie<'static> {
    Cookie::build(COOKIE, language.tag())
        .path("/")
        .max_age(COOKIE_LIFETIME)
        .http_only(true)
        .secure(secure)
        .same_site(SameSite::Lax)
        .finish()
}

#[cfg(test)]
mod tests {
    use super::*;
    use actix_web::http::header::Header;
    use actix_web::test::TestRequest;

    fn tag(chosen: Option<&str>, accepted: &str) -> &'static str {
        let request = TestRequest::default().insert_header(("accept-language", accepted)).to_http_request();
        negotiate(chosen, AcceptLanguage::parse(&request).ok().as_ref()).tag()
    }

    #[test]
    fn a_browser_gets_the_supported_language_that_it_prefers() {
        for (accepted, expected) in [
            ("", "en"),
            ("de", "de"),
            ("DE", "de"),
            ("de-AT, en;q=0.5", "de"),
            ("en;q=0.5, de-CH-1996;q=0.8", "de"),
            ("en-GB,en;q=0.9,de;q=0.8", "en"),
            ("fr-FR,fr;q=0.9,de;q=0.4,en;q=0.3", "de"),
            ("fr, *;q=0.1", "en"),
            ("*, de;q=0.5", "en"),
            ("de;q=0", "en"),
            ("de;q=0, en;q=0.1", "en"),
            ("fr, ja", "en"),
            ("den, dede", "en"),
            ("de, de, de;q=0.1", "de"),
            ("nonsense;;;q=x, ,de", "de"),
        ] {
            assert_eq!(tag(None, accepted), expected, "{accepted:?}");
        }
        assert_eq!(negotiate(None, None), Language::English);
    }

    #[test]
    fn a_visitors_choice_overrides_the_languages_of_the_browser() {
        assert_eq!(tag(Some("en"), "de"), "en");
        assert_eq!(tag(Some("de"), "en-US,en;q=0.9"), "de");
        for none in ["", "fr", "de-AT", "<script>"] {
            assert_eq!(tag(Some(none), "de"), "de", "{none:?} is no language of the shop");
        }
    }
}

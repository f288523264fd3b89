//! `/opensearch.xml`: tells a browser how to search this shop from its address bar (`OpenSearch` 1.1), in the language that the
//! address names.

use actix_web::http::header::{CACHE_CONTROL, CONTENT_TYPE, VARY};
use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use quick_xml::escape::escape;
use settings::ShopSettings;
use settings::appearance::Rendition;
use shop::Shop;
use text::Language;
use web::brand::logo_href;
use web::visitor;

/// Maximum characters of a `ShortName`.
const MAX_SHORT_NAME: usize = 16;

/// Returns the document. `OpenSearch` requires absolute links.
pub(super) async fn description(shop: Data<Shop>, request: HttpRequest) -> HttpResponse {
    let origin = visitor::origin(&request).unwrap_or_default();
    HttpResponse::Ok()
        .insert_header((CONTENT_TYPE, "application/opensearchdescription+xml; charset=utf-8"))
        .insert_header((CACHE_CONTROL, "public, max-age=3600"))
        .insert_header((VARY, visitor::ORIGIN_VARIES))
        .body(document(&shop.settings.current(), &origin, visitor::named_language(&request)))
}

/// Returns as many words of a name as fit, or the beginning of its first word.
fn short_name(name: &str) -> &str {
    let Some((end, next)) = name.char_indices().nth(MAX_SHORT_NAME) else { return name };
    let start = &name[..end];
    let words = if next == ' ' { start } else { start.rsplit_once(' ').map_or(start, |(words, _)| words) };
    words.trim_end_matches([' ', '&', ',', '-'])
}

fn document(settings: &ShopSettings, origin: &str, language: Language) -> String {
    let (about, tag) = (language.texts().layout().search_description(), language.tag());
    let name = settings.name().replace(char::is_control, " ");
    let (short_name, name) = (escape(short_name(&name)), escape(name.as_str()));
    let (side, media, icon) = match settings.logo() {
        Some(logo) => (64, "image/png", logo_href(logo, Rendition::Favicon)),
        None => (16, "image/svg+xml", "/favicon.svg".to_owned()),
    };
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<OpenSearchDescription xmlns="http://a9.com/-/spec/opensearch/1.1/">
<ShortName>{short_name}</ShortName>
<Description>{name}: {about}</Description>
<Language>{tag}</Language>
<InputEncoding>UTF-8</InputEncoding>
<Image width="{side}" height="{side}" type="{media}">{origin}{icon}</Image>
<Url type="text/html" method="get" template="{origin}/find?q={{searchTerms}}"/>
<Url type="application/atom+xml;profile=opds-catalog;kind=acquisition" template="{origin}/opds1/find?query={{searchTerms}}"/>
</OpenSearchDescription>
"#
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_name_is_cut_between_words() {
        let names = ["Quill", "Quill & Sample Books", "Kleine Bücherei & Café", "Universitätsbuchhandlung"];
        assert_eq!(names.map(short_name), ["Quill", "Quill & Sample", "Kleine Bücherei", "Universitätsbuch"]);
    }

    #[test]
    fn the_description_has_the_address_of_the_shop_and_the_requested_language() {
        let document = document(&ShopSettings::default(), "https://shop.example", Language::German);
        assert!(document.contains("template=\"https://shop.example/find?q={searchTerms}\""), "{document}");
        assert!(document.contains("<Language>de</Language>") && document.contains("Bücher nach Titel"), "{document}");
    }
}

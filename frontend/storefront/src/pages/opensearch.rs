//! `/opensearch.xml`: tells a browser how to search this shop from its address bar (`OpenSearch` 1.1), in the language that the
//! address names.

use actix_web::http::header::{CACHE_CONTROL, CONTENT_TYPE, VARY};
use actix_web::{HttpRequest, HttpResponse};
use text::Language;
use web::visitor;

/// Returns the document. `OpenSearch` requires absolute links.
pub(super) async fn description(request: HttpRequest) -> HttpResponse {
    let origin = visitor::origin(&request).unwrap_or_default();
    HttpResponse::Ok()
        .insert_header((CONTENT_TYPE, "application/opensearchdescription+xml; charset=utf-8"))
        .insert_header((CACHE_CONTROL, "public, max-age=3600"))
        .insert_header((VARY, visitor::ORIGIN_VARIES))
        .body(document(&origin, visitor::named_language(&request)))
}

fn document(origin: &str, language: Language) -> String {
    let (about, tag) = (language.texts().layout().search_description(), language.tag());
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<OpenSearchDescription xmlns="http://a9.com/-/spec/opensearch/1.1/">
<ShortName>Bookend</ShortName>
<Description>{about}</Description>
<Language>{tag}</Language>
<InputEncoding>UTF-8</InputEncoding>
<Image width="16" height="16" type="image/svg+xml">{origin}/favicon.svg</Image>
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
    fn the_description_has_the_address_of_the_shop_and_the_requested_language() {
        let document = document("https://shop.example", Language::German);
        assert!(document.contains("template=\"https://shop.example/find?q={searchTerms}\""), "{document}");
        assert!(document.contains("<Language>de</Language>") && document.contains("Bücher nach Titel"), "{document}");
    }
}

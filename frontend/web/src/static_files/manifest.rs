//! The manifest of the installed shop, with its name, colour and icons.

use super::address;
use crate::brand::logo_href;
use serde_json::{Value, json};
use settings::ShopSettings;
use settings::appearance::Rendition;
use text::Language;

pub(super) fn manifest(settings: &ShopSettings, language: Language) -> Value {
    let layout = language.texts().layout();
    let png = |src: String, sizes: &str, purpose: &str| json!({"src": src, "sizes": sizes, "type": "image/png", "purpose": purpose});
    let icons = match settings.logo() {
        Some(logo) => vec![
            png(logo_href(logo, Rendition::Icon), "192x192", "any"),
            png(logo_href(logo, Rendition::MaskableIcon), "512x512", "any maskable"),
        ],
        None => vec![
            json!({"src": address("favicon.svg"), "sizes": "any", "type": "image/svg+xml"}),
            png(address("icon-192.png"), "192x192", "any"),
            png(address("icon-512.png"), "512x512", "any maskable"),
        ],
    };
    json!({
        "name": settings.name(),
        "short_name": settings.name(),
        "description": layout.app_description(settings.name()),
        "lang": language.tag(),
        "dir": language.direction(),
        "id": "/",
        "start_url": "/",
        "scope": "/",
        "display": "standalone",
        "background_color": "#f7f2e7",
        "theme_color": settings.accent().unwrap_or_default().on_light().to_string(),
        "icons": icons,
        "shortcuts": [{"name": layout.lists(), "url": "/lists"}],
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn there_is_a_manifest_in_each_language() {
        for language in Language::ALL {
            let manifest = manifest(&ShopSettings::default(), language);
            assert_eq!((&manifest["lang"], &manifest["dir"]), (&language.tag().into(), &"ltr".into()));
            assert_eq!(manifest["shortcuts"][0]["name"], language.texts().layout().lists());
            assert_eq!(manifest["icons"][0]["src"], *super::super::ICON_HREF);
        }
    }
}

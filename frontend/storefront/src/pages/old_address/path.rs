//! Reads what a path meant at Shopify or WooCommerce. Pure.

use domain::fold::slug;
use domain::language::LANGUAGES;
use percent_encoding::percent_decode_str;

pub(super) const ALL_BOOKS: &str = "/find?available=true";
/// Maximum parts of a path that is read.
const MAX_PARTS: usize = 12;

#[derive(Debug, PartialEq, Eq)]
pub(super) enum OldAddress {
    Product(String),
    /// A collection, a tag or a category, after its parents.
    Category(Vec<String>),
    /// What follows `/shop/`: nothing, categories, or categories and a product.
    InShop(Vec<String>),
    /// A page that every shop has, by its new address.
    Fixed(&'static str),
    /// Any other path, without a language, a page number and a final slash.
    Other(String),
}

impl OldAddress {
    pub(super) fn parse(path: &str) -> Option<Self> {
        let parts: Vec<&str> = path.split('/').filter(|part| !part.is_empty()).collect();
        let parts = match &parts[..] {
            _ if parts.len() > MAX_PARTS => return None,
            [language, rest @ ..] if is_language(language) => rest,
            all => all,
        };
        let parts = match parts {
            [rest @ .., "page" | "seite", number] if number.parse::<u32>().is_ok() => rest,
            all => all,
        };
        let all_decoded = |names: &[&str]| names.iter().map(|name| decoded(name)).collect();
        Some(match parts {
            ["products" | "product" | "produkt", .., name] | ["collections", _, "products", name] => {
                Self::Product(decoded(name))
            }
            // A tag may follow a collection.
            ["collections", name, ..] | ["product-tag" | "produkt-schlagwort", name] => {
                Self::Category(vec![decoded(name)])
            }
            ["product-category" | "produkt-kategorie", names @ ..] if !names.is_empty() => {
                Self::Category(all_decoded(names))
            }
            ["shop", names @ ..] => Self::InShop(all_decoded(names)),
            ["products" | "collections"] => Self::Fixed("/topics"),
            ["account", "login"] => Self::Fixed("/sign-in"),
            ["account", "register"] => Self::Fixed("/sign-up"),
            ["my-account" | "mein-konto", ..] => Self::Fixed("/account"),
            ["basket" | "warenkorb"] => Self::Fixed("/cart"),
            _ => Self::Other(format!("/{}", parts.join("/"))),
        })
    }

    /// The words to search for if the shop has nothing at this address.
    pub(super) fn name(&self) -> Option<&str> {
        match self {
            Self::Product(name) => Some(name),
            Self::Category(names) | Self::InShop(names) => names.last().map(String::as_str),
            Self::Fixed(_) | Self::Other(_) => None,
        }
    }
}

/// Whether a part is like `de` or `en-gb`.
fn is_language(part: &str) -> bool {
    let (language, country) = part.split_once(['-', '_']).map_or((part, None), |(first, rest)| (first, Some(rest)));
    language.len() == 2
        && LANGUAGES.iter().any(|(_, code)| *code == language)
        && country.is_none_or(|code| code.len() == 2)
}

fn decoded(part: &str) -> String {
    percent_decode_str(part).decode_utf8_lossy().into_owned()
}

/// Returns the name in a path of one part.
pub(super) fn only_name(path: &str) -> Option<String> {
    path.strip_prefix('/').filter(|name| !name.contains('/')).map(decoded)
}

/// Returns what the addresses of a name have in common. A German WooCommerce shop writes `muehle` for "Mühle", and others `muhle`.
pub(super) fn loose(name: &str) -> String {
    let mut letters: Vec<char> = slug(name).chars().collect();
    letters.dedup_by(|letter, before| *letter == 'e' && matches!(before, 'a' | 'o' | 'u'));
    letters.into_iter().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_language_a_page_number_and_a_final_slash_make_no_difference() {
        let names = |names: &[&str]| names.iter().map(ToString::to_string).collect();
        for (path, expected) in [
            ("/de/produkt/die-m%C3%BChle/", OldAddress::Product("die-mühle".into())),
            ("/en-gb/collections/all/products/kim", OldAddress::Product("kim".into())),
            ("/produkt-kategorie/a/b/c/page/2/", OldAddress::Category(names(&["a", "b", "c"]))),
            ("/shop/page/2/", OldAddress::InShop(Vec::new())),
            ("/fr/account/login/", OldAddress::Fixed("/sign-in")),
            ("/js/", OldAddress::Other("/js".into())),
            ("//other.example/", OldAddress::Other("/other.example".into())),
        ] {
            assert_eq!(OldAddress::parse(path), Some(expected), "{path}");
        }
    }

    #[test]
    fn an_umlaut_is_the_same_with_and_without_its_e() {
        for written in ["die-europaeer", "die-europaer"] {
            assert_eq!(loose(written), loose("Die Europäer"));
        }
    }
}

//! Languages as codes or names.

use super::optional::Taken;
use crate::onix::languages;

/// Names of languages in English, in German and in the language itself, in lower case, for which books are often sold.
const NAMES: [(&str, &[&str]); 34] = [
    ("ar", &["arabic", "arabisch", "العربية"]),
    ("bg", &["bulgarian", "bulgarisch", "български"]),
    ("ca", &["catalan", "katalanisch", "català"]),
    ("cs", &["czech", "tschechisch", "čeština"]),
    ("da", &["danish", "dänisch", "dansk"]),
    ("de", &["german", "deutsch", "ger"]),
    ("el", &["greek", "griechisch", "ελληνικά"]),
    ("en", &["english", "englisch", "anglais"]),
    ("es", &["spanish", "spanisch", "español", "castellano"]),
    ("fa", &["persian", "persisch", "farsi", "فارسی"]),
    ("fi", &["finnish", "finnisch", "suomi"]),
    ("fr", &["french", "französisch", "français"]),
    ("he", &["hebrew", "hebräisch", "עברית"]),
    ("hr", &["croatian", "kroatisch", "hrvatski"]),
    ("hu", &["hungarian", "ungarisch", "magyar"]),
    ("it", &["italian", "italienisch", "italiano"]),
    ("ja", &["japanese", "japanisch", "日本語"]),
    ("ko", &["korean", "koreanisch", "한국어"]),
    ("la", &["latin", "latein", "lateinisch", "latina"]),
    ("nl", &["dutch", "niederländisch", "nederlands"]),
    ("no", &["norwegian", "norwegisch", "norsk"]),
    ("pl", &["polish", "polnisch", "polski"]),
    ("pt", &["portuguese", "portugiesisch", "português"]),
    ("ro", &["romanian", "rumänisch", "română"]),
    ("ru", &["russian", "russisch", "русский"]),
    ("sk", &["slovak", "slowakisch", "slovenčina"]),
    ("sl", &["slovenian", "slovene", "slowenisch", "slovenščina"]),
    ("sr", &["serbian", "serbisch", "српски", "srpski"]),
    ("sv", &["swedish", "schwedisch", "svenska"]),
    ("tr", &["turkish", "türkisch", "türkçe"]),
    ("uk", &["ukrainian", "ukrainisch", "українська"]),
    ("vi", &["vietnamese", "vietnamesisch", "tiếng việt"]),
    ("yi", &["yiddish", "jiddisch", "ייִדיש"]),
    ("zh", &["chinese", "chinesisch", "中文"]),
];

/// Parses a language: `en`, `eng`, `en-GB`, `English`. Of several, the first counts.
pub(crate) fn language(text: &str) -> Taken<String> {
    let first = text.split([',', ';', '/', '|']).next().unwrap_or_default().trim();
    let small = first.to_lowercase();
    if let Some((code, _)) = NAMES.iter().find(|(_, names)| names.contains(&small.as_str())) {
        return (Some((*code).to_owned()), None);
    }
    // A country code after the language: `en-GB`, `en_GB`.
    languages::of_onix(small.split(['-', '_']).next().filter(|code| code.len() <= 3).unwrap_or(first))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn languages_are_read_as_codes_and_names() {
        for text in ["en", "eng", "EN-GB", "en_US", "English", "Englisch", "English, French"] {
            assert_eq!(language(text), (Some("en".into()), None), "{text}");
        }
        assert!(language("Klingonisch").1.expect("told").to_string().contains("Klingonisch"));
    }

    #[test]
    fn each_name_belongs_to_a_known_code() {
        for (code, names) in NAMES {
            assert_eq!(languages::of_onix(code), (Some(code.to_owned()), None));
            assert!(names.iter().all(|name| name.to_lowercase() == **name));
        }
    }
}

//! The tables with the names of countries, of currencies and of the languages of books.

use crate::Language;

/// The countries. The codes are those of ISO 3166-1 and `XK`, the names those of Unicode CLDR.
pub(crate) const COUNTRIES: NameTable = NameTable(include_str!("countries.txt"));
/// The currencies that are in use and that a shop can have, by their codes in ISO 4217, with the names of Unicode CLDR.
pub(crate) const CURRENCIES: NameTable = NameTable(include_str!("currencies.txt"));
/// The languages of books, by their codes in ISO 639.
pub(crate) const LANGUAGES: NameTable = NameTable(include_str!("languages.txt"));

/// A line for each code, with a column for each language that has names of its own. The first line has their tags.
pub(crate) struct NameTable(&'static str);

impl NameTable {
    /// Returns the column of a language, or else that of its base.
    fn column(&self, language: Language) -> Option<usize> {
        let tags = self.0.lines().next()?;
        let position = |language: Language| tags.split('|').position(|tag| tag == language.tag());
        position(language).or_else(|| position(language.base().language()))
    }

    /// Returns the name for a code, if the table has one.
    pub(crate) fn name(&self, code: &str, language: Language) -> Option<&'static str> {
        let line = self.0.lines().skip(1).find(|line| line.split('|').next() == Some(code))?;
        line.split('|').nth(self.column(language)?)
    }

    /// Returns the code for a name in any language and letter case.
    pub(crate) fn code(&self, name: &str) -> Option<&'static str> {
        let name = name.to_lowercase();
        let line = self.0.lines().skip(1).find(|line| line.split('|').any(|other| other.to_lowercase() == name))?;
        line.split('|').next()
    }

    /// Returns every code with its name.
    pub(crate) fn all(&self, language: Language) -> impl Iterator<Item = (&'static str, &'static str)> {
        let column = self.column(language);
        self.0.lines().skip(1).filter_map(move |line| Some((line.split('|').next()?, line.split('|').nth(column?)?)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn codes(table: &NameTable) -> Vec<&'static str> {
        table.0.lines().skip(1).filter_map(|line| line.split('|').next()).collect()
    }

    #[test]
    fn every_code_has_a_name_in_each_language() {
        for table in [COUNTRIES, CURRENCIES, LANGUAGES] {
            assert!(codes(&table).is_sorted_by(|first, second| first < second));
            let tags = table.0.lines().next().expect("a first line");
            for line in table.0.lines() {
                assert_eq!(line.split('|').count(), tags.split('|').count(), "{line}");
            }
            for code in codes(&table) {
                for language in Language::ALL {
                    assert!(table.name(code, language).is_some_and(|name| !name.is_empty()), "{code} in {language:?}");
                }
            }
        }
    }

    #[test]
    fn every_country_is_listed_by_a_valid_code() {
        assert_eq!(codes(&COUNTRIES).len(), 250);
        for code in codes(&COUNTRIES) {
            assert!(crate::countries::is_known(code.parse().expect("a code")), "{code}");
        }
    }

    #[test]
    fn every_language_in_an_onix_import_is_listed() {
        let codes = codes(&LANGUAGES);
        for (_, code) in domain::language::LANGUAGES {
            assert!(codes.contains(&code), "{code}");
        }
    }
}

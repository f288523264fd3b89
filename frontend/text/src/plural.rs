//! Texts that depend on a number, and the rules by which languages choose among their forms.

use crate::Language;
use serde::{Serialize, Serializer};
use strum::IntoStaticStr;

/// A plural form, as the Unicode CLDR names them. Every language has `Other`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum PluralCategory {
    /// The form for none, as in Arabic.
    Zero,
    One,
    /// The dual, as in Slovenian.
    Two,
    /// The form for small numbers, as in Polish.
    Few,
    /// The form for large numbers, as in Polish.
    Many,
    /// The general plural.
    Other,
}

impl PluralCategory {
    /// Returns the name that `Intl.PluralRules` uses in scripts.
    fn name(self) -> &'static str {
        self.into()
    }
}

/// The plural rule of languages with a singular for 1, and one plural.
pub(crate) const fn one_or_other(number: u64) -> PluralCategory {
    if number == 1 { PluralCategory::One } else { PluralCategory::Other }
}

/// Returns the form that goes with a number. A test checks that texts have all forms of their language.
pub(crate) fn select<T: Clone + Default>(language: Language, forms: &[(PluralCategory, T)], number: u64) -> T {
    let required = language.plural_category(number);
    let form = forms.iter().find(|(category, _)| *category == required);
    form.map_or_default(|(_, form)| form.clone())
}

/// A text that depends on a number, which replaces `{n}`. As JSON, it is an object with its [forms](Self::forms).
#[derive(Clone, Copy, Debug)]
pub struct Plural {
    /// The language of the forms, whose rule chooses among them. It is the reader's language or its base.
    pub(crate) language: Language,
    /// The language that formats the number.
    pub(crate) reader: Language,
    pub(crate) forms: &'static [(PluralCategory, &'static str)],
}

impl Plural {
    pub(crate) const fn new(language: Language, forms: &'static [(PluralCategory, &'static str)]) -> Self {
        Self { language, reader: language, forms }
    }

    /// Inserts a number into the form that goes with it: `1 title`, `1,200 titles`.
    pub fn format(self, number: u64) -> String {
        select(self.language, self.forms, number).replace("{n}", &self.reader.texts().number(number))
    }

    /// Returns each form with the name of its category, for scripts.
    pub fn forms(self) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.forms.iter().map(|(category, form)| (category.name(), *form))
    }
}

impl Serialize for Plural {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.forms())
    }
}

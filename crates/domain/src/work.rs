//! Decides which books belong together: those of one author, the volumes of a series, and the formats of one *work*.
//!
//! Names are compared by keys, because files and staff spell them differently: "P. G. Wodehouse" is also "Wodehouse, PG".

use crate::ItemState;
use crate::characters::is_stray;
use crate::fold::{folded, is_apostrophe};
use crate::people::{Person, Role, is_generation, is_suffix};
use unicode_normalization::char::is_combining_mark;

/// Maximum characters of the name of a series.
pub const MAX_SERIES: usize = 200;
/// Maximum characters of a volume.
pub const MAX_VOLUME: usize = 40;
/// Maximum characters of an edition.
pub const MAX_EDITION: usize = 100;
/// The [`volume_order`] of a book without a number. It comes last.
pub const NO_VOLUME: u32 = u32::MAX;

const ARTICLES: [&str; 9] = ["the", "a", "an", "der", "die", "das", "le", "la", "les"];
const AND_WORDS: [&str; 4] = ["and", "und", "et", "+"];
/// Authors that name no particular person, as keys.
const NO_AUTHORS: [&str; 9] =
    ["", "various", "variousauthors", "anonymous", "anon", "unknown", "collectif", "diverse", "unbekannt"];
/// Words that files put before the number of a volume.
const VOLUME_LABELS: [&str; 12] = ["", "volume", "vol", "v", "book", "no", "part", "band", "bd", "teil", "nr", "tome"];
const ROMAN_NUMBERS: [&str; 20] = [
    "i", "ii", "iii", "iv", "v", "vi", "vii", "viii", "ix", "x", "xi", "xii", "xiii", "xiv", "xv", "xvi", "xvii",
    "xviii", "xix", "xx",
];

/// Returns the folded words of a text. `#` and `+` are letters, so that C# differs from C.
fn words(text: &str) -> Vec<String> {
    let is_letter = |letter: char| letter.is_alphanumeric() || is_combining_mark(letter) || matches!(letter, '#' | '+');
    let text = folded(text).replace(|letter| is_apostrophe(letter) || is_stray(letter), "");
    text.split(|letter| !is_letter(letter)).filter(|word| !word.is_empty()).map(String::from).collect()
}

/// Returns the folded words of a person's name, with the surname after the given names, and "Jr." last.
pub fn name_words(name: &str) -> Vec<String> {
    let name = Person::parse(name.trim(), Role::Author).name;
    let Some((surname, rest)) = name.split_once(',') else { return words(&name) };
    let has_name = |part: &&str| !is_suffix(part) || words(part).iter().any(|word| is_generation(word));
    let mut all: Vec<String> = rest.split(',').filter(has_name).chain([surname]).flat_map(words).collect();
    all.sort_by_key(|word| is_generation(word));
    all
}

/// Returns [`name_words`] without "Jr." at their end, so that the last one is the surname.
pub fn without_generation(words: &[String]) -> &[String] {
    words.split_last().filter(|(last, name)| is_generation(last) && !name.is_empty()).map_or(words, |(_, name)| name)
}

/// Returns what all spellings of a name have in common.
pub fn author_key(name: &str) -> String {
    name_words(name).concat()
}

/// Returns what all spellings of a title or a series have in common: "The X-Men" is also "xmen".
pub fn title_key(title: &str) -> String {
    let mut words = words(title);
    if words.len() > 1 && ARTICLES.contains(&words[0].as_str()) {
        words.remove(0);
    }
    words.retain(|word| !AND_WORDS.contains(&word.as_str()));
    words.concat()
}

/// Returns a [`title_key`] without the number at its end, so that "Discworld #7" names its series.
pub fn without_volume(key: &str) -> &str {
    Some(key.trim_end_matches(|letter: char| letter.is_ascii_digit() || letter == '#'))
        .filter(|name| !name.is_empty())
        .unwrap_or(key)
}

/// Returns a volume without the word before its number: `Vol. 3`, `#3` and `3.0` are `3`. Other texts stay as they are.
pub fn bare_volume(text: &str) -> &str {
    let Some(start) = text.find(|letter: char| letter.is_ascii_digit()) else { return text };
    let (label, number) = text.split_at(start);
    if !VOLUME_LABELS.contains(&label.trim_end_matches([' ', '.', '#']).to_lowercase().as_str()) {
        return text;
    }
    let number = number.trim_end_matches('.');
    number.strip_suffix(".0").filter(|whole| whole.bytes().all(|byte| byte.is_ascii_digit())).unwrap_or(number)
}

/// Returns the number of a volume in hundredths, so that 2 comes before 2.5 and 10. A set such as `1-3` follows its last volume.
pub fn volume_order(volume: &str) -> u32 {
    let Some(start) = volume.find(|letter: char| letter.is_ascii_digit()) else {
        return words(volume).last().and_then(|word| roman_number(word)).map_or(NO_VOLUME, |number| number * 100);
    };
    let rest = volume[start..].trim_start_matches(|letter: char| letter.is_ascii_digit());
    let whole = &volume[start..volume.len() - rest.len()];
    if let Some(last) = rest.strip_prefix(['-', '–']).and_then(|last| last.parse::<u16>().ok()) {
        return u32::from(last) * 100 + 99;
    }
    let decimals = rest.strip_prefix(['.', ',']).unwrap_or_default().chars().take_while(char::is_ascii_digit);
    let hundredths: String = whole.chars().chain(decimals.chain(['0', '0']).take(2)).collect();
    hundredths.parse().unwrap_or(NO_VOLUME)
}

/// Returns what all spellings of an edition have in common: "9th ed." is also "9". Files seldom name a first edition.
fn edition_key(edition: &str) -> String {
    let is_no_digit = |letter: char| !letter.is_ascii_digit();
    let number = edition.split(is_no_digit).find(|digits| !digits.is_empty());
    let key = number.map_or_else(|| words(edition).concat(), String::from);
    if matches!(key.as_str(), "1" | "first" | "firstedition" | "erstausgabe") { String::new() } else { key }
}

/// Reads a folded Roman number up to twenty.
pub fn roman_number(word: &str) -> Option<u32> {
    (1..).zip(ROMAN_NUMBERS).find_map(|(number, roman)| (roman == word).then_some(number))
}

impl ItemState {
    /// Returns what the formats of one work have in common. It is `None` where that is in doubt: a missed format is harmless, but
    /// a wrong one sells the wrong book.
    pub fn work_key(&self) -> Option<String> {
        let author = author_key(&self.first_author()?);
        let is_known_edition = self.isbn.value.is_some() || self.format.value.is_some();
        if !is_known_edition || NO_AUTHORS.contains(&author.as_str()) {
            return None;
        }
        // Two series of an author may each have a first volume with the same title.
        let series = if self.volume.value.is_empty() { String::new() } else { title_key(&self.series.value) };
        let [title, subtitle] = [&self.title, &self.subtitle].map(|text| words(&text.value).join(" "));
        let volume = folded(&self.volume.value).replace(',', ".");
        let translator = self.names(Role::Translator).first().map_or_default(|name| author_key(name));
        let (language, edition) = (self.language.value.clone(), edition_key(&self.edition.value));
        (!title.is_empty()).then(|| [title, subtitle, series, volume, author, language, translator, edition].join("\n"))
    }

    /// Returns the title with all that tells it from similar ones: `Minecraft: Guide to Redstone`, or `One Piece 3`.
    pub fn full_title(&self) -> String {
        let mut title = self.title.value.clone();
        if self.needs_volume() {
            title = format!("{title} {}", self.volume.value);
        }
        match self.own_subtitle() {
            "" => title,
            subtitle => format!("{title}: {subtitle}"),
        }
    }

    /// Whether the other volumes may have the same title.
    fn needs_volume(&self) -> bool {
        match (self.series.value.as_str(), self.volume.value.as_str()) {
            (_, "") => false,
            ("", volume) => !words(&self.title.value).ends_with(&words(volume)),
            // The first volume often gives a series its name, as "Dune" does.
            (_, "1") => false,
            (series, _) => title_key(series) == title_key(&self.title.value),
        }
    }

    /// Returns the subtitle, unless the title has it too. Staff and files often put both into the title.
    pub fn own_subtitle(&self) -> &str {
        let is_in_title = self.title.value.ends_with(&format!(": {}", self.subtitle.value));
        if is_in_title { "" } else { &self.subtitle.value }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Format, ItemId};

    fn book(texts: [&str; 5]) -> ItemState {
        let mut book = ItemState::unknown(ItemId(1));
        [book.title.value, book.subtitle.value, book.series.value, book.volume.value, book.authors.value] =
            texts.map(String::from);
        book.format.value = Some(Format::Paperback);
        book
    }

    #[test]
    fn spellings_of_a_name_have_one_key() {
        for name in ["P. G. Wodehouse", "P.G. WODEHOUSE", "PG Wodehouse", "Wodehouse, P. G."] {
            assert_eq!(author_key(name), "pgwodehouse", "{name}");
        }
        assert_eq!(author_key("Martin Luther King, Jr."), author_key("Martin Luther King Jr"));
        for name in ["Crane, Otis, Jr.", "Crane Jr., Otis", "Crane, Otis Jr.", "Otis Crane Jr. (Editor)"] {
            assert_eq!(author_key(name), "otiscranejr", "{name}");
        }
        assert_eq!(author_key("Austen, Jane, 1775-1817"), "janeausten");
        assert_eq!(title_key("The Jeeves & Wooster"), title_key("jeeves and wooster"));
        assert_ne!(title_key("C# in Depth"), title_key("C in Depth"));
    }

    #[test]
    fn volumes_lose_their_label_and_sort_as_numbers() {
        for (text, bare) in [("Vol. 3", "3"), ("#3", "3"), ("3.0", "3"), ("Teil 1.", "1"), ("Year 2", "Year 2")] {
            assert_eq!(bare_volume(text), bare);
        }
        let ascending = ["0.5", "2", "2,25", "2.5", "Band III", "4-6", "10", "Prequel"].map(volume_order);
        assert!(ascending.is_sorted_by(|one, next| one < next), "{ascending:?}");
        assert_eq!(volume_order("99999999999"), NO_VOLUME);
    }

    #[test]
    fn books_are_one_work_only_without_doubt() {
        let key = |texts| book(texts).work_key();
        let work = key(["Catch-22", "", "Yossarian", "1", "Joseph Heller"]);
        assert!(work.is_some());
        assert_eq!(key(["CATCH 22", "", "Yossarian", "1", "Heller, Joseph; Ann Lee"]), work);
        for other in [
            ["Catch-22", "A Play", "Yossarian", "1", "Joseph Heller"],
            ["Catch-22", "", "Yossarian", "1.5", "Joseph Heller"],
            ["Catch-22", "", "Study Notes", "1", "Joseph Heller"],
            ["Catch-22", "", "Yossarian", "1", "Ann Lee; Joseph Heller"],
        ] {
            assert_ne!(key(other), work, "{other:?}");
        }
        let other_book = |edition: &str, translator: &str| {
            let mut book = book(["Catch-22", "", "Yossarian", "1", "Joseph Heller, Ann Lee"]);
            (book.edition.value, book.translator.value) = (edition.into(), translator.into());
            book.work_key()
        };
        assert_eq!([other_book("1", ""), other_book("9th ed.", "")], [work, other_book("9", "")]);
        assert_ne!(other_book("9", ""), other_book("15", ""));
        assert_ne!(other_book("", "Ben Ray"), other_book("", "Cy Lee"));
        assert_ne!(key(["Tales", "", "", "2.5", "Ann Lee"]), key(["Tales", "", "", "2-5", "Ann Lee"]));
        assert_eq!([key(["Poems", "", "", "", ""]), key(["Poems", "", "", "", "Various"])], [None, None]);
    }

    #[test]
    fn a_title_gets_its_volume_if_nothing_else_tells_the_volumes_apart() {
        for (title, series, volume, shown) in [
            ("One Piece", "One Piece", "3", "One Piece 3"),
            ("Kaiju No. 8", "Kaiju No. 8", "8", "Kaiju No. 8 8"),
            ("Diaries", "", "2", "Diaries 2"),
            ("Dune", "Dune", "1", "Dune"),
            ("Mort", "Discworld", "4", "Mort"),
            ("Sums. Volume 2", "", "2", "Sums. Volume 2"),
        ] {
            assert_eq!(book([title, "", series, volume, ""]).full_title(), shown);
        }
        for title in ["Minecraft", "Minecraft: Redstone"] {
            assert_eq!(book([title, "Redstone", "", "", ""]).full_title(), "Minecraft: Redstone");
        }
    }
}

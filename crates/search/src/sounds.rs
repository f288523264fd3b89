//! Phonetic keys that match Slavic names in all spellings: `Достоевский`, `Dostoevsky`, `Dostojewski` and `Dostoïevski` have
//! one key.
//!
//! Each language transcribes Cyrillic letters differently, and customers type the spelling of their own. A key has what these
//! spellings have in common: `w` and `v` are equal, and so are all spellings of ч, ш, ж, х, ц, с and з. Words of other
//! languages get keys too, because the letters do not show whether a name is Slavic. So keys are only used if no book has the
//! words as typed. The spellings are those of the usual English, German and French transcriptions and of ISO 9. General
//! phonetic codes such as Soundex drop vowels, and so match too many different names.

use crate::query::Word;
use std::collections::BTreeSet;

/// Minimum letters of a query word with a key.
const MIN_QUERY_LETTERS: usize = 3;
/// Minimum letters of an indexed Latin word with a key: shorter ones are seldom names.
const MIN_LATIN_LETTERS: usize = 4;
/// Minimum letters of a key to match longer keys.
const MIN_PREFIX_LETTERS: usize = 4;

/// Returns the keys to index for a folded word of a book.
pub(crate) fn indexed(word: &str) -> BTreeSet<String> {
    let latin = word.is_ascii();
    if latin && word.len() < MIN_LATIN_LETTERS { BTreeSet::new() } else { keys(word) }
}

/// A key of a query word.
pub(crate) struct SoundKey {
    pub(crate) key: String,
    /// Whether it also matches longer keys, because the word may be unfinished.
    pub(crate) open: bool,
}

/// Returns the keys of a query word; none if it was in quotes.
pub(crate) fn query_keys(word: &Word) -> impl Iterator<Item = SoundKey> {
    let letters = word.text.chars().count();
    let keys = if word.exact || letters < MIN_QUERY_LETTERS { BTreeSet::new() } else { keys(&word.text) };
    let open = word.open;
    keys.into_iter().map(move |key| SoundKey { open: open && key.len() >= MIN_PREFIX_LETTERS, key })
}

/// Whether a query word is another spelling of a word of a book.
pub(crate) fn is_alike(typed: &Word, other: &str) -> bool {
    let book_keys = indexed(other);
    query_keys(typed).any(|SoundKey { key, open }| {
        book_keys.contains(&key) || open && book_keys.iter().any(|longer| longer.starts_with(&key))
    })
}

/// Returns one key, or two for a word with `j`, which is й in German and ж in French. Returns none for other scripts.
fn keys(word: &str) -> BTreeSet<String> {
    let Some(latin) = transcribe(word) else { return BTreeSet::new() };
    let glide = key(&latin.replace('j', "i"));
    let sibilant = if latin.contains('j') { key(&latin.replace('j', "s")) } else { None };
    glide.into_iter().chain(sibilant).collect()
}

/// Returns the word in Latin letters, or `None` if it has letters other than Latin and Cyrillic ones.
fn transcribe(word: &str) -> Option<String> {
    if word.bytes().all(|letter| letter.is_ascii_lowercase()) {
        return Some(word.to_owned());
    }
    word.chars().map(cyrillic).collect()
}

/// Transcribes a folded letter. Folding has replaced й by и and ё by е.
fn cyrillic(letter: char) -> Option<&'static str> {
    Some(match letter {
        'а' => "a",
        'б' => "b",
        'в' => "v",
        'г' | 'ґ' => "g",
        'д' | 'ђ' => "d",
        'е' | 'э' => "e",
        'є' => "ie",
        'ж' | 'з' | 'с' | 'х' | 'ц' | 'ч' | 'ћ' | 'ш' | 'щ' | 'ѕ' => "s",
        'и' | 'і' | 'ы' | 'ј' => "i",
        'к' => "k",
        'л' => "l",
        'љ' => "li",
        'м' => "m",
        'н' => "n",
        'њ' => "ni",
        'о' => "o",
        'п' => "p",
        'р' => "r",
        'т' => "t",
        'у' => "u",
        'ф' => "f",
        'џ' => "ds",
        'ъ' | 'ь' => "",
        'ю' => "iu",
        'я' => "ia",
        _ => return None,
    })
}

fn is_sibilant(letter: Option<&u8>) -> bool {
    matches!(letter, Some(b's' | b'z' | b'c' | b'h'))
}

/// Returns what all spellings of the word have in common.
fn key(latin: &str) -> Option<String> {
    let latin = latin.replace("ph", "f");
    let letters = latin.as_bytes();
    let mut key = String::with_capacity(letters.len());
    for (place, letter) in letters.iter().enumerate() {
        let next = letters.get(place + 1);
        let sound = match letter {
            b's' | b'z' | b'c' | b'h' => 's',
            // `kh`, `ts`, `tsch` and `tz` are one sound.
            b'k' if next == Some(&b'h') => 's',
            b't' if is_sibilant(next) => 's',
            b'f' | b'v' | b'w' => 'v',
            b'k' | b'q' => 'k',
            b'i' | b'y' => 'i',
            // French: `ou` is у, and `gu` is г before `e` and `i`.
            b'o' if next == Some(&b'u') => continue,
            b'u' if key.ends_with('g') && matches!(next, Some(b'e' | b'i' | b'y')) => continue,
            b'x' => {
                key.push('k');
                's'
            }
            letter => char::from(*letter),
        };
        push(&mut key, sound);
    }
    if key.len() > 2 && key.ends_with('e') {
        // French writes `-ine` where others write `-in`.
        key.pop();
    }
    Some(key).filter(|key| key.len() > 1)
}

/// Adds a sound. Omits doubled sounds, and `i` before a vowel, where spellings differ.
fn push(key: &mut String, mut sound: char) {
    if matches!(sound, 'a' | 'e' | 'o' | 'u') && key.ends_with('i') {
        key.pop();
        // `Fyodor` and `Fedor`, `Soloviev` and `Solovyov`.
        sound = if sound == 'o' { 'e' } else { sound };
    }
    // `Gorbatschow` and `Gorbachev`.
    sound = if sound == 'o' && key.ends_with('s') { 'e' } else { sound };
    if !key.ends_with(sound) {
        key.push(sound);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::text::words;

    fn keys_of_text(text: &str) -> BTreeSet<String> {
        words(text).iter().flat_map(|word| keys(word)).collect()
    }

    #[test]
    fn every_spelling_of_a_slavic_name_has_a_key_of_its_cyrillic_one() {
        for (name, spellings) in [
            ("Достоевский", "Dostoevsky Dostoyevsky Dostojewski Dostojewskij Dostoïevski Dostoevskij Dosztojevszkij"),
            ("Чехов", "Chekhov Tschechow Tchekhov Čechov Čehov Czechow Csehov"),
            ("Толстой", "Tolstoy Tolstoi Tolstoï Tolstoj Tołstoj"),
            ("Пушкин", "Pushkin Puschkin Pouchkine Puškin Puszkin"),
            ("Тургенев", "Turgenev Turgenjew Tourgueniev Turgeniew"),
            ("Горький", "Gorky Gorki Gorkij"),
            ("Живаго", "Zhivago Schiwago Jivago Živago"),
            ("Солженицын", "Solzhenitsyn Solschenizyn Soljenitsyne Solženicyn"),
            ("Горбачёв", "Gorbachev Gorbatschow Gorbatchev Gorbačëv"),
            ("Фёдор", "Fyodor Fjodor Fiodor Fedor"),
            ("Евгений", "Yevgeny Jewgeni Evgueni Evgenij"),
            ("Цветаева", "Tsvetaeva Zwetajewa Tsvetaïeva Cvetaeva"),
            ("Чайковский", "Tchaikovsky Tschaikowski Čajkovskij Tchaïkovski"),
            ("Рахманинов", "Rachmaninoff Rachmaninow Rakhmaninov"),
            ("Шевченко", "Shevchenko Schewtschenko Chevtchenko Ševčenko"),
            ("Булгаков", "Bulgakov Bulgakow Boulgakov"),
        ] {
            for spelling in spellings.split(' ') {
                assert!(
                    !keys_of_text(name).is_disjoint(&keys_of_text(spelling)),
                    "{name} {:?}, {spelling} {:?}",
                    keys_of_text(name),
                    keys_of_text(spelling)
                );
            }
        }
    }

    #[test]
    fn other_names_have_other_keys_and_other_scripts_have_none() {
        let names =
            ["Tolstoy", "Dostoevsky", "Gogol", "Gorky", "Turgenev", "Pushkin", "Chekhov", "Bulgakov", "Platonov"];
        let keys: BTreeSet<_> = names.iter().map(|name| keys_of_text(name)).collect();
        assert_eq!(keys.len(), names.len(), "{keys:?}");
        for text in ["1984", "Ἰλιάς", "源氏", "소설", "2nd", "ибn"] {
            assert!(keys_of_text(text).is_empty(), "{text}");
        }
    }
}

//! Decides the encoding of a text, once for the whole file.
//!
//! A byte order mark counts first, then the operator's choice, then an XML declaration, unless the letters contradict it.
//! Otherwise the encoding is detected from the words that are not ASCII.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use domain::message::{FileError, Message};
use encoding_rs::{
    Encoding, ISO_8859_2, ISO_8859_4, ISO_8859_13, UTF_8, UTF_16BE, UTF_16LE, WINDOWS_1250, WINDOWS_1252, WINDOWS_1254,
    WINDOWS_1257, WINDOWS_1258,
};
use std::io::{self, BufRead, ErrorKind, Read};

/// Maximum bytes that are searched for an XML declaration.
const MAX_DECLARATION: usize = 1024;
/// Maximum bytes of a file that are searched for words that are not ASCII.
const MAX_SEARCHED: u64 = 1 << 30;
/// The bytes of such words that are enough for a decision.
const SAMPLE: usize = 256 * 1024;
/// The bytes that are searched at once.
const CHUNK: u64 = 64 * 1024;

/// The letters beyond ASCII of French, German, Spanish, Portuguese, Italian and Catalan, and the Nordic languages.
const WESTERN_ALPHABETS: [&str; 8] =
    ["àâæçéèêëîïôœùûüÿ", "äöüßé", "áéíñóúüªº", "áâãàçéêíóôõúüªº", "àçèéìíïòóùúü", "åæøéóò", "åäöéšž", "áæðéíóöúýþ"];
/// Signs of Windows-1252 whose bytes are letters in the other Latin encodings.
const SIGNS: &str = "£¥³¹±¶¼¾¯¦¬";

/// Parses the name of an encoding: `windows-1250`, `latin2`, `UTF-8`.
///
/// # Errors
/// If there is no such encoding.
pub fn encoding(name: &str) -> Result<&'static Encoding, Message> {
    let label = name.trim().replace(' ', "-");
    Encoding::for_label_no_replacement(label.as_bytes())
        .ok_or_else(|| FileError::UnknownEncoding(name.to_string()).into())
}

/// Returns the encoding of a text. `choice` is the one that the operator has named.
pub(super) fn decide(mut text: impl BufRead, choice: Option<&'static Encoding>) -> io::Result<&'static Encoding> {
    let start = text.fill_buf()?;
    if let Some(encoding) = Encoding::for_bom(start).map(|(encoding, _)| encoding).or(choice) {
        return Ok(encoding);
    }
    let declaration = match start {
        [1..=255, 0, ..] => return Ok(UTF_16LE),
        [0, 1..=255, ..] => return Ok(UTF_16BE),
        _ => declaration(start)?,
    };
    let sample = sample(text.take(MAX_SEARCHED))?;
    Ok(match declaration {
        Some(encoding) if !encoding.is_ascii_compatible() => encoding,
        // Some senders declare ISO 8859-1 and write UTF-8, or the reverse.
        _ if is_utf_8(&sample) => UTF_8,
        Some(encoding) if encoding != UTF_8 => encoding,
        _ => legacy(&sample),
    })
}

/// Returns the encoding that an XML declaration names.
fn declaration(start: &[u8]) -> io::Result<Option<&'static Encoding>> {
    let start = String::from_utf8_lossy(start[..start.len().min(MAX_DECLARATION)].trim_ascii_start());
    let declaration = start.strip_prefix("<?xml").and_then(|rest| rest.split_once("?>"));
    let Some((_, value)) = declaration.and_then(|(inner, _)| inner.split_once("encoding")) else { return Ok(None) };
    let label = value.split(['"', '\'']).nth(1).unwrap_or_default();
    let encoding = encoding(label).map_err(|error| io::Error::new(ErrorKind::InvalidData, error))?;
    // The declaration was readable as single bytes, so the file is not UTF-16.
    Ok(Some(encoding).filter(|encoding| *encoding != UTF_16LE && *encoding != UTF_16BE))
}

/// Whether the byte is between words. No encoding has these as the second byte of a letter.
fn is_separator(byte: u8) -> bool {
    byte < b'@' && !byte.is_ascii_digit()
}

/// Collects the first words that are not ASCII, with blanks between them.
fn sample(mut text: impl Read) -> io::Result<Vec<u8>> {
    let mut sample = Vec::new();
    let mut chunk = Vec::new();
    loop {
        let is_last = text.by_ref().take(CHUNK).read_to_end(&mut chunk)? == 0;
        // The last word may continue in the next chunk.
        let last_word = chunk.iter().rposition(|byte| is_separator(*byte)).filter(|_| !is_last);
        let end = last_word.map_or(chunk.len(), |separator| separator + 1);
        let mut rest = &chunk[..end];
        while let (ascii, others @ [_, ..]) = rest.split_at(Encoding::ascii_valid_up_to(rest)) {
            let start = ascii.iter().rposition(|byte| is_separator(*byte)).map_or(0, |separator| separator + 1);
            let end = ascii.len() + others.iter().position(|byte| is_separator(*byte)).unwrap_or(others.len());
            sample.extend_from_slice(&rest[start..end]);
            sample.push(b' ');
            rest = &rest[end..];
        }
        // A file with a zero is no text.
        if is_last || sample.len() >= SAMPLE || memchr::memchr(0, &chunk).is_some() {
            return Ok(sample);
        }
        chunk.drain(..end);
    }
}

/// Whether at least half of the letters are UTF-8. Other encodings give valid UTF-8 only by chance.
fn is_utf_8(sample: &[u8]) -> bool {
    let mut valid = 0_usize;
    let mut invalid = 0_usize;
    for chunk in sample.utf8_chunks() {
        let mut previous = ' ';
        for letter in chunk.valid().chars() {
            match letter {
                '\0'..='\u{7f}' => (),
                // `Fuß“` in Windows-1252 is `Fu` and a letter of these scripts.
                '\u{700}'..='\u{7ff}' if previous.is_ascii_alphabetic() => invalid += 1,
                _ => valid += 1,
            }
            previous = letter;
        }
        invalid += usize::from(!chunk.invalid().is_empty());
    }
    valid >= invalid
}

/// Detects the encoding of words that are not UTF-8.
fn legacy(sample: &[u8]) -> &'static Encoding {
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    detector.feed(sample, true);
    let guess = detector.guess(None, Utf8Detection::Deny);
    let latin = [WINDOWS_1250, WINDOWS_1254, WINDOWS_1257, WINDOWS_1258, ISO_8859_2, ISO_8859_4, ISO_8859_13];
    let has_foreign_script = sample.windows(3).any(|bytes| bytes.iter().all(|byte| !byte.is_ascii()));
    if has_foreign_script && !latin.contains(&guess) {
        return guess;
    }
    // The detector expects one language. A list of books has many, so it would turn `Nesbø` into `Nesbų`, and `£9` into `Ł9`.
    let disputed = sample.split(|byte| *byte == b' ').filter_map(|word| {
        let western = WINDOWS_1252.decode_without_bom_handling(word).0;
        (western != guess.decode_without_bom_handling(word).0).then_some(western)
    });
    let disputed: Vec<_> = disputed.collect();
    let odd = disputed.iter().filter(|word| !is_western(word)).count();
    if odd * 10 > disputed.len() { guess } else { WINDOWS_1252 }
}

/// Whether a language of Western Europe could have this word.
fn is_western(word: &str) -> bool {
    let word: Vec<char> = format!(" {} ", word.to_lowercase()).chars().collect();
    let letters = || word.iter().filter(|letter| !letter.is_ascii() && letter.is_alphabetic());
    let has_alphabet = WESTERN_ALPHABETS.iter().any(|alphabet| letters().all(|letter| alphabet.contains(*letter)));
    has_alphabet && !word.windows(3).any(|three| is_misplaced(three[0], three[1], three[2]))
}

/// Whether Western languages do not have this character between these two. Each arm is a letter of another encoding: `è` is `č`.
fn is_misplaced(before: char, letter: char, after: char) -> bool {
    match letter {
        'ì' | 'ù' => after.is_alphabetic(),
        'è' => (before == ' ' && after.is_alphabetic()) || "kaiouyíá".contains(after),
        'ê' => "kaiouygdbz".contains(after),
        'ã' => after.is_alphabetic() && !"oeis".contains(after),
        'õ' => after != 'e',
        'æ' => "aeiouy".contains(before) || "aeiouy".contains(after),
        'þ' => before != ' ',
        'ð' => before == ' ',
        'ý' => after == ' ',
        '¿' | '¡' => before.is_alphabetic(),
        _ if SIGNS.contains(letter) => after.is_alphabetic() || (before.is_alphabetic() && letter != '£'),
        _ => letter.is_control(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use encoding_rs::{GBK, KOI8_U, MACINTOSH, SHIFT_JIS, WINDOWS_1251, WINDOWS_1253};

    fn detect(bytes: &[u8]) -> &'static Encoding {
        decide(bytes, None).expect("a text")
    }

    #[test]
    fn common_encodings_are_detected() {
        for (encoding, text) in [
            (UTF_8, "Größe"),
            (WINDOWS_1252, "„Der linke Fuß“;«\u{a0}Un bel été\u{a0}»"),
            (WINDOWS_1252, "Gruß…"),
            (WINDOWS_1252, "Emma;£9"),
            (WINDOWS_1252, "Jo Nesbø;Anaïs Nin;Œuvres;Ibáñez;Città"),
            (WINDOWS_1250, "Příliš žluťoučký kůň;Łucja Żółć"),
            (WINDOWS_1250, "Válka s mloky;Karel Čapek"),
            (WINDOWS_1250, "Stanisław Lem"),
            (ISO_8859_2, "Książka o miłości"),
            (WINDOWS_1251, "Война и мир"),
            (KOI8_U, "Война и мир"),
            (WINDOWS_1253, "Οδύσσεια"),
            (WINDOWS_1254, "Benim Adım Kırmızı"),
            (SHIFT_JIS, "ノルウェイの森;村上春樹"),
            (GBK, "三体;刘慈欣"),
        ] {
            let file = format!("sku;title\r\n1;{text}\r\n");
            assert_eq!(detect(&encoding.encode(&file).0), encoding, "{text}");
        }
    }

    #[test]
    fn letters_far_into_the_file_decide() {
        let file = "1;Emma;9\n".repeat(30_000) + "2;Solaris;Stanisław Lem";
        assert_eq!(detect(&WINDOWS_1250.encode(&file).0), WINDOWS_1250);
    }

    #[test]
    fn a_stray_byte_does_not_change_the_encoding() {
        assert_eq!(detect(&["Größe;".as_bytes(), b"Caf\xe9"].concat()), UTF_8);
    }

    #[test]
    fn a_declaration_counts_unless_the_letters_contradict_it() {
        let xml = |label: &str, word: &[u8]| [format!("<?xml encoding='{label}'?>").as_bytes(), word].concat();
        for (label, word, encoding) in [
            ("ISO-8859-1", &b"Caf\xe9"[..], WINDOWS_1252),
            ("ISO-8859-1", "Café".as_bytes(), UTF_8),
            ("ISO-8859-2", b"\xf9", ISO_8859_2),
            ("UTF-8", b"Caf\xe9", WINDOWS_1252),
        ] {
            assert_eq!(detect(&xml(label, word)), encoding, "{label}");
        }
        let error = decide(xml("Klingon", b"").as_slice(), None).expect_err("unknown");
        assert!(error.to_string().contains("Klingon"));
    }

    #[test]
    fn only_a_byte_order_mark_overrules_the_operator() {
        let choice = encoding("Macintosh").ok();
        assert_eq!(decide(&b"Caf\x8e"[..], choice).ok(), Some(MACINTOSH));
        assert_eq!(decide("\u{feff}Café".as_bytes(), choice).ok(), Some(UTF_8));
    }
}

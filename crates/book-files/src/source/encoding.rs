//! Decides the encoding of a text, once for the whole file.
//!
//! A byte order mark counts first, then the operator's choice. If most lines with accents are UTF-8, the file is, whatever it declares,
//! and the decoder refuses its other lines. For any other file, an XML declaration or `chardetng` decides.

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use domain::customer::Country;
use domain::message::{FileError, Message, ReadingNote};
use encoding_rs::{Encoding, UTF_8, UTF_16BE, UTF_16LE};
use quick_xml::events::Event;
use std::io::{self, BufRead, Read};

/// Maximum bytes of a file that are searched for words that are not ASCII. Without any, the file is read as UTF-8.
const MAX_SEARCHED: u64 = 32 << 20;
/// The bytes of such words that are enough for a guess.
const SAMPLE: usize = 64 * 1024;
/// The bytes that are searched at once.
const CHUNK: u64 = 64 * 1024;
/// Maximum words in the note about an encoding.
const MAX_EXAMPLES: usize = 5;

/// What is known about the encoding of a file before it is opened.
#[derive(Clone, Copy, Debug)]
pub(crate) struct EncodingHint {
    /// The encoding that the operator has named.
    pub(crate) choice: Option<&'static Encoding>,
    /// The shop's country.
    pub(crate) country: Option<Country>,
}

/// Parses the name of an encoding: `windows-1250`, `latin2`, `UTF-8`.
///
/// # Errors
/// If there is no such encoding.
pub fn encoding(name: &str) -> Result<&'static Encoding, Message> {
    let label = name.trim().replace(' ', "-");
    Encoding::for_label_no_replacement(label.as_bytes())
        .ok_or_else(|| FileError::UnknownEncoding(name.to_string()).into())
}

/// Returns the encoding of a text. Unless that is Unicode, a note lets the operator check it.
pub(super) fn decide(
    mut text: impl BufRead,
    hint: EncodingHint,
) -> io::Result<(&'static Encoding, Option<ReadingNote>)> {
    let start = text.fill_buf()?;
    match (Encoding::for_bom(start), hint.choice, start) {
        (Some((marked, _)), ..) => return Ok((marked, None)),
        (None, Some(choice), _) if choice.output_encoding() == UTF_8 => return Ok((choice, None)),
        (None, _, [1..=255, 0, ..]) => return Ok((UTF_16LE, None)),
        (None, _, [0, 1..=255, ..]) => return Ok((UTF_16BE, None)),
        _ if start.contains(&0) => return Err(io::Error::other(Message::from(FileError::NoText))),
        _ => (),
    }
    let declared = declaration(start);
    let sample = Sample::read(text.take(MAX_SEARCHED))?;
    let encoding = match hint.choice {
        Some(choice) => choice,
        None if sample.utf_8_lines >= sample.other_lines => return Ok((UTF_8, None)),
        None => declared.unwrap_or_else(|| sample.guess(hint.country)),
    };
    Ok((encoding, sample.note(encoding)))
}

/// Returns the encoding that an XML declaration names, unless that is Unicode.
fn declaration(start: &[u8]) -> Option<&'static Encoding> {
    let Ok(Event::Decl(declaration)) = quick_xml::Reader::from_reader(start).read_event() else { return None };
    declaration.encoder().filter(|encoding| encoding.output_encoding() != UTF_8)
}

/// The parts of a text that differ between encodings.
#[derive(Default)]
struct Sample {
    /// The first words that are not ASCII, with blanks between them.
    words: Vec<u8>,
    /// The lines of these words that are valid UTF-8. In another encoding, a few are by chance, such as `Gruß…`.
    utf_8_lines: usize,
    other_lines: usize,
}

impl Sample {
    fn read(mut text: impl BufRead) -> io::Result<Self> {
        let mut sample = Self::default();
        let mut chunk = Vec::new();
        while sample.words.len() < SAMPLE && text.by_ref().take(CHUNK).read_to_end(&mut chunk)? > 0 {
            text.by_ref().take(CHUNK).read_until(b'\n', &mut chunk)?;
            if !chunk.is_ascii() {
                let lines = chunk.split_inclusive(|byte| matches!(byte, b'\n' | b'\r'));
                lines.filter(|line| !line.is_ascii()).for_each(|line| sample.add_line(line));
            }
            chunk.clear();
        }
        Ok(sample)
    }

    fn add_line(&mut self, line: &[u8]) {
        let is_utf_8 = match str::from_utf8(line) {
            Ok(_) => true,
            // A chunk may end in the middle of a very long line, and of a character.
            Err(error) => error.error_len().is_none() && !line[..error.valid_up_to()].is_ascii(),
        };
        *(if is_utf_8 { &mut self.utf_8_lines } else { &mut self.other_lines }) += 1;
        if self.words.len() < SAMPLE {
            // No encoding has these as the second byte of a letter.
            let words = line.split(|byte| *byte < b'@' && !byte.is_ascii_digit());
            self.words.extend(words.filter(|word| !word.is_ascii()).flat_map(|word| word.iter().chain(b" ")));
        }
    }

    fn guess(&self, country: Option<Country>) -> &'static Encoding {
        let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
        detector.feed(&self.words, true);
        // Without any country, the detector would read `£9` as `Ł9`. The shop's languages are Western.
        let domain = country.unwrap_or(Country::UNITED_STATES).as_str().to_ascii_lowercase();
        detector.guess(Some(domain.as_bytes()), Utf8Detection::Deny)
    }

    /// Returns the name of the encoding with a few words in it; `None` if the text is ASCII.
    fn note(&self, encoding: &'static Encoding) -> Option<ReadingNote> {
        let (words, _) = encoding.decode_without_bom_handling(&self.words);
        let mut seen = std::collections::HashSet::new();
        let examples = words.split_terminator(' ').filter(|word| seen.insert(*word)).take(MAX_EXAMPLES);
        let examples: Vec<String> = examples.map(|word| format!("{word:.30}")).collect();
        let name = encoding.name().replace("windows", "Windows");
        (!examples.is_empty()).then(|| ReadingNote::Encoding(format!("{name} ({})", examples.join(", "))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use encoding_rs::{ISO_8859_2, MACINTOSH, SHIFT_JIS, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252, WINDOWS_1254};

    fn detect(bytes: &[u8], country: &str) -> &'static Encoding {
        decide(bytes, EncodingHint { choice: None, country: country.parse().ok() }).expect("a text").0
    }

    #[test]
    fn the_guess_considers_the_country() {
        for (country, encoding, text) in [
            ("", UTF_8, "Größe"),
            ("", WINDOWS_1252, "„Der linke Fuß“;«\u{a0}Un bel été\u{a0}»"),
            ("", WINDOWS_1252, "Emma;£9"),
            ("DE", WINDOWS_1252, "Gruß…\r\n2;Käthe Müller\r\n3;Die Räuber"),
            ("GB", WINDOWS_1252, "Jo Nesbø;Anaïs Nin;Œuvres;Ibáñez;Città"),
            ("CZ", WINDOWS_1250, "Válka s mloky;Karel Čapek"),
            ("PL", ISO_8859_2, "Książka o miłości"),
            ("UA", WINDOWS_1251, "Лісова пісня"),
            ("TR", WINDOWS_1254, "Benim Adım Kırmızı"),
            ("JP", SHIFT_JIS, "ノルウェイの森;村上春樹"),
        ] {
            let file = format!("sku;title\r\n{}1;{text}\r\n", "0;Emma\r\n".repeat(20_000));
            assert_eq!(detect(&encoding.encode(&file).0, country), encoding, "{text}");
        }
    }

    #[test]
    fn a_declaration_counts_unless_the_letters_contradict_it() {
        let xml = |label: &str, word: &[u8]| [format!("<?xml encoding='{label}'?>").as_bytes(), word].concat();
        for (label, word, encoding) in [
            ("ISO-8859-1", "Café".as_bytes(), UTF_8),
            ("ISO-8859-2", b"\xf9", ISO_8859_2),
            ("UTF-8", b"Caf\xe9", WINDOWS_1252),
        ] {
            assert_eq!(detect(&xml(label, word), ""), encoding, "{label}");
        }
    }

    #[test]
    fn only_a_byte_order_mark_overrules_the_operator() {
        let hint = EncodingHint { choice: encoding("Macintosh").ok(), country: None };
        let note = ReadingNote::Encoding("macintosh (Café)".into());
        assert_eq!(decide(&b"Caf\x8e;Caf\x8e"[..], hint).ok(), Some((MACINTOSH, Some(note))));
        assert_eq!(decide("\u{feff}Café".as_bytes(), hint).ok(), Some((UTF_8, None)));
    }
}

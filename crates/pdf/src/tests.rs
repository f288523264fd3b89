//! Tests of shaping, line breaks and the written file.

use crate::{Align, Color, Drawing, Fonts, Metadata, MissingCharacters, Style, Typeface, Typesetter, font_folders};
use std::io::Write as _;
use std::path::PathBuf;
use std::process::{Command, Stdio};

const STYLE: Style = Style { typeface: Typeface::Sans, size: 10.0, color: Color(0, 0, 0) };

fn fonts(folders: Vec<PathBuf>) -> Fonts {
    let file = |_| include_bytes!("../../../frontend/fonts/DejaVuSans.ttf").as_slice();
    Fonts::new(file, folders).expect("a font")
}

/// Returns the characters of each line from left to right.
fn lines(fonts: &Fonts, text: &str, width: f32) -> Vec<String> {
    let paragraph = Typesetter::new(fonts).set(text, STYLE, width);
    assert!(paragraph.width() <= width + 0.1, "{} is wider than {width}", paragraph.width());
    paragraph.lines.iter().map(|line| line.0.iter().map(|cluster| cluster.text.as_str()).collect()).collect()
}

fn glyphs(fonts: &Fonts, text: &str) -> Vec<u16> {
    let paragraph = Typesetter::new(fonts).set(text, STYLE, 100.0);
    paragraph.lines[0].0.iter().flat_map(|cluster| &cluster.glyphs).map(|glyph| glyph.id).collect()
}

fn write(fonts: &Fonts, text: &str) -> Result<Vec<u8>, MissingCharacters> {
    let mut typesetter = Typesetter::new(fonts);
    let mut page = Drawing::default();
    page.text(typesetter.set(text, STYLE, 170.0), Align::Left, 20.0, 20.0);
    typesetter.write(&[page], Metadata { title: "A title", language: "en", page_size: (210.0, 297.0) })
}

fn extract_text(file: &[u8]) -> String {
    let mut command = Command::new("pdftotext");
    command.args(["-enc", "UTF-8", "-", "-"]).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut process = command.spawn().expect("pdftotext is installed (Debian: apt-get install poppler-utils)");
    process.stdin.take().expect("a pipe").write_all(file).expect("it reads the file");
    let output = process.wait_with_output().expect("it ends");
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
    // Poppler marks text that runs from right to left.
    String::from_utf8_lossy(&output.stdout).replace(['\u{202A}', '\u{202B}', '\u{202C}'], "").trim().to_owned()
}

#[test]
fn lines_break_at_spaces_and_hyphens_and_inside_longer_words() {
    let fonts = fonts(Vec::new());
    assert_eq!(lines(&fonts, "Война и мир\n\nwell-known", 16.0), ["Война и", "мир", "", "well-", "known"]);
    assert_eq!(lines(&fonts, "for 12,50\u{A0}€", 16.0), ["for", "12,50\u{A0}€"]);
    assert_eq!(lines(&fonts, &"o\u{308}".repeat(10), 9.0), [4, 4, 2].map(|count| "o\u{308}".repeat(count)));
    assert!(lines(&fonts, "", 16.0).is_empty());
}

#[test]
fn missing_characters_are_an_error_that_names_their_packages() {
    let missing = write(&fonts(Vec::new()), "三体 ≥ ليل").expect_err("the program has no such font");
    assert_eq!(missing.0.iter().collect::<String>(), "لي三体");
    assert_eq!(Vec::from_iter(missing.packages()), ["fonts-noto-cjk", "fonts-noto-core"]);
}

#[test]
fn invisible_characters_need_no_font() {
    let text = "\u{FEFF}a\u{200B}b\u{FE0F}\tc\u{0}\u{3000}d\u{202F}e\u{2028}f\u{AD}g\u{2067}\u{85}\n\u{200D}";
    assert_eq!(write(&fonts(Vec::new()), text).err(), None);
}

#[test]
fn the_same_text_gives_the_same_small_file() {
    let file = write(&fonts(Vec::new()), "Invoice").expect("a file");
    assert!(file.len() < 10_000, "{} bytes", file.len());
    assert_eq!(write(&fonts(font_folders()), "Invoice"), Ok(file));
}

#[test]
#[ignore = "needs the Noto fonts"]
fn scripts_are_joined_and_ordered_with_fonts() {
    let fonts = fonts(font_folders());
    assert_eq!(lines(&fonts, "Vol. אבג 12 דה!", 100.0), ["Vol. הד 12 גבא!"]);
    assert_eq!(lines(&fonts, "אבג דהו זחט", 14.0), ["והד גבא", "טחז"], "the first words are in the first line");
    assert_eq!(lines(&fonts, "吾輩は猫。名前", 15.0), ["吾輩は", "猫。名前"], "no line starts with a full stop");
    assert!(!glyphs(&fonts, "للل").contains(&glyphs(&fonts, "ل")[0]), "Arabic letters join");
    assert_eq!(glyphs(&fonts, "कि")[1], glyphs(&fonts, "क")[0], "this vowel stands before its consonant");
}

#[test]
#[ignore = "needs the Noto fonts and pdftotext"]
fn every_script_can_be_copied_with_fonts_with_pdftotext() {
    let fonts = fonts(font_folders());
    for text in
        ["C++ ≥ 20, Ærø, Łódź, Việt", "山田太郎", "三体", "채식주의자", "ألف ليلة وليلة", "हिन्दी किताब", "ความสุข"]
    {
        let file = write(&fonts, text).expect("fonts-noto-core and fonts-noto-cjk are installed");
        assert!(file.len() < 20_000, "{text}: {} bytes", file.len());
        assert_eq!(extract_text(&file), text);
    }
}

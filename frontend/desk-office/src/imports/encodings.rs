//! The common encodings of text files, with the names that spreadsheets have for them.

use text::Texts;
use web::field::Choice;

pub(super) fn choices(texts: Texts) -> Vec<Choice> {
    let texts = texts.desk_imports();
    let encodings = [
        ("utf-8", "Unicode", "UTF-8"),
        ("utf-16", "Unicode", "UTF-16"),
        ("windows-1252", texts.western(), "Windows-1252, ISO 8859-1"),
        ("iso-8859-15", texts.western(), "ISO 8859-15"),
        ("macintosh", texts.western(), "Mac"),
        ("windows-1250", texts.central(), "Windows-1250"),
        ("iso-8859-2", texts.central(), "ISO 8859-2"),
        ("windows-1257", texts.baltic(), "Windows-1257"),
        ("windows-1251", texts.cyrillic(), "Windows-1251"),
        ("koi8-u", texts.cyrillic(), "KOI8"),
        ("windows-1253", texts.greek(), "Windows-1253"),
        ("windows-1254", texts.turkish(), "Windows-1254"),
        ("windows-1255", texts.hebrew(), "Windows-1255"),
        ("windows-1256", texts.arabic(), "Windows-1256"),
        ("windows-874", texts.thai(), "Windows-874"),
        ("gb18030", texts.simplified_chinese(), "GB 18030"),
        ("big5", texts.traditional_chinese(), "Big5"),
        ("shift_jis", texts.japanese(), "Shift JIS"),
        ("euc-kr", texts.korean(), "EUC-KR"),
    ];
    encodings.map(|(value, script, name)| Choice::new(value, format!("{script} ({name})"))).into()
}

//! Tests of the translations, and of their agreement with the sources of the messages.

use super::{MESSAGES, name_of, split};
use crate::tests::{files, read};
use crate::{ENGLISH, Language};

/// Returns the code of the files below a directory, without comments and tests, and with continued texts on one line.
fn code(directory: &str, left_out: &[&str]) -> String {
    let is_wanted = |path: &std::path::PathBuf| {
        let path = path.to_string_lossy();
        !path.ends_with("tests.rs") && !left_out.iter().any(|name| path.contains(name))
    };
    let mut code = String::new();
    for source in files(directory, "rs").into_iter().filter(is_wanted).map(read) {
        let lines = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default().lines().map(str::trim_start);
        for line in lines.filter(|line| !line.starts_with("//")) {
            code.push_str(line.strip_suffix('\\').unwrap_or(line));
            code.push_str(if line.ends_with('\\') { "" } else { "\n" });
        }
    }
    code.replace("'\"'", "").replace("\\\"", ":")
}

/// Returns the phrases of at least three words between the placeholders and the punctuation of a pattern.
fn phrases(pattern: &str) -> Vec<&str> {
    let (start, parts) = split(pattern);
    let literals = parts.map(|(_, literal)| literal).chain([start]);
    let phrases = literals.flat_map(|literal| literal.split([':', ';', '.', ',', '(', ')', '"'])).map(str::trim);
    phrases.filter(|phrase| phrase.split(' ').count() >= 3).collect()
}

#[test]
fn each_listed_message_is_in_the_sources() {
    let directories = [
        "crates/book-files/src",
        "crates/domain/src",
        "catalog/src",
        "frontend/desk/src",
        "frontend/system/src",
        "frontend/shop/src/change_record",
    ];
    let sources = directories.map(|directory| code(directory, &[])).concat();
    // The notes about imports are put together from single words, and some are those of earlier versions.
    let whole = MESSAGES.iter().filter(|message| !message.pattern.starts_with("Import "));
    let listed = whole.flat_map(|message| phrases(message.pattern));
    assert_eq!(listed.filter(|phrase| !sources.contains(phrase)).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn each_message_about_a_file_is_listed() {
    let sources = code("crates/book-files/src", &["generated", "markup", "write", "names", "systems", "schemes"]);
    let listed: String = MESSAGES.iter().map(|message| message.pattern).collect();
    let pieces: Vec<&str> = sources.split('"').collect();
    let is_for_programmers = |code: &str| code.trim_end().ends_with("expect(");
    let is_lint = |code: &str| code.rsplit('\n').next().is_some_and(|line| line.starts_with("#["));
    let literals = pieces.as_chunks().0.iter().filter(|[code, _]| !is_for_programmers(code) && !is_lint(code));
    let written: Vec<&str> = literals.flat_map(|[_, literal]| phrases(literal)).collect();
    assert!(written.len() > 100, "{} phrases", written.len());
    assert_eq!(written.into_iter().filter(|phrase| !listed.contains(phrase)).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn each_message_has_every_language_and_only_its_own_placeholders() {
    for message in MESSAGES.iter() {
        let names = |form| split(form).1.map(|(placeholder, _)| name_of(placeholder)).collect::<Vec<_>>();
        for language in Language::ALL.into_iter().filter(|language| *language != Language::English) {
            assert!(message.forms.iter().any(|(tag, _)| *tag == language.tag()), "{}", message.pattern);
        }
        for (_, form) in &message.forms {
            assert!(names(form).iter().all(|name| names(message.pattern).contains(name)), "{form}");
        }
    }
}

#[test]
fn messages_within_messages_are_translated_and_texts_of_files_are_not() {
    for (message, german) in [
        (
            r#"line 2, column 5 (year): "this file \": is empty" was left out: a year is a whole number from -5000 to 3000"#,
            r#"Zeile 2, Spalte 5 (Jahr): "this file \": is empty" wurde ausgelassen: Ein Jahr ist eine ganze Zahl von -5000 bis 3000"#,
        ),
        (
            r#""9780140449137": the check digit of this ISBN does not match: one of its digits is wrong"#,
            r#""9780140449137": Die Prüfziffer dieser ISBN passt nicht: Eine Ziffer ist falsch"#,
        ),
        (
            "record 3 (9780306406157), price: there is none. Nothing was imported",
            "Datensatz 3 (9780306406157), Preis: fehlt. Nichts wurde importiert",
        ),
        (
            "Import of {name}.csv: 2 books added, 0 changed, 1 counted anew, 0 bad rows left out.",
            "Import von {name}.csv: 2 neu, 0 geändert, 1 neu gezählt, 0 fehlerhafte Zeilen ausgelassen.",
        ),
        ("something else: ü", "something else: ü"),
    ] {
        assert_eq!(Language::German.texts().catalog_message(message), german);
        assert_eq!(ENGLISH.catalog_message(message), message);
    }
}

#[test]
fn the_desk_does_not_speak_of_replicas() {
    let message = "catalogB does not answer: refused; every catalog replica must be up for an import";
    let expected = "A part of the shop does not answer, and an import needs all of them. Try again in a moment.";
    assert_eq!(ENGLISH.catalog_message(message), expected);
}

//! Checks that the compiler can't do: texts outside the catalogues, and missing numbers.

use super::{ENGLISH, GERMAN, Scripts};
use std::fs;
use std::path::{Path, PathBuf};

const SOURCES: [&str; 6] = [
    include_str!("english.rs"),
    include_str!("english/figures.rs"),
    include_str!("english/failures.rs"),
    include_str!("german.rs"),
    include_str!("german/figures.rs"),
    include_str!("german/failures.rs"),
];

/// Whether a template is only in English: those of the desk and of the API's description.
fn is_english_alone(path: &Path) -> bool {
    let path = path.to_string_lossy();
    path.contains("/desk") || path.ends_with("docs.html") || path.ends_with("parts/replicas.html")
}

fn files(directory: &Path, ending: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    for entry in fs::read_dir(directory).expect("a directory") {
        let path = entry.expect("a file").path();
        if path.is_dir() {
            found.extend(files(&path, ending));
        } else if path.extension().is_some_and(|extension| extension == ending) {
            found.push(path);
        }
    }
    found
}

/// Returns a template without its expressions and tags, only the literal text.
fn literal_text(template: &str) -> String {
    let mut rest = template;
    let mut text = String::new();
    while let Some(from) = rest.find("{{").into_iter().chain(rest.find("{%")).min() {
        text.push_str(&rest[..from]);
        let end = if rest[from..].starts_with("{{") { "}}" } else { "%}" };
        rest = rest[from..].split_once(end).expect("a place ends").1;
    }
    text + rest
}

/// Returns the texts that visitors see or hear: the text between tags, and attributes that are read out.
fn visible_texts(html: &str) -> Vec<&str> {
    let mut visible_texts: Vec<&str> =
        html.split('<').filter_map(|part| part.split_once('>')).map(|(_, text)| text).collect();
    for attribute in ["aria-label=\"", "placeholder=\"", "title=\"", "alt=\""] {
        visible_texts.extend(html.split(attribute).skip(1).filter_map(|part| part.split('"').next()));
    }
    visible_texts
}

#[test]
fn no_template_contains_literal_words() {
    let templates = files(Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../../templates")), "html");
    let mut wrong = Vec::new();
    for path in templates.iter().filter(|path| !is_english_alone(path)) {
        let text = literal_text(&fs::read_to_string(path).expect("a template can be read"));
        let words =
            visible_texts(&text).into_iter().flat_map(|text| text.split(|letter: char| !letter.is_alphabetic()));
        let own = words.filter(|word| !word.is_empty() && *word != "Bookend");
        wrong.extend(own.map(|word| format!("{}: {word}", path.display())));
    }
    assert!(templates.len() > 20, "{} templates", templates.len());
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn words_between_expressions_and_in_attributes_are_found() {
    let text = literal_text("<p class=\"x\">{{ a }} of {% if b %}<b aria-label=\"Shop\">{{ c }}</b>{% endif %}");
    let found: Vec<_> = visible_texts(&text).into_iter().map(str::trim).filter(|text| !text.is_empty()).collect();
    assert_eq!(found, ["of", "Shop"]);
}

#[test]
fn every_text_that_depends_on_a_number_contains_it() {
    let mut seen = 0;
    for source in SOURCES {
        for text in source.split("Counted {").skip(1).filter_map(|text| text.split("other: \"").nth(1)) {
            let text = text.split('"').next().unwrap_or_default();
            seen += 1;
            assert_eq!(text.matches("{n}").count(), 1, "{text}");
        }
    }
    assert!(seen >= 20, "{seen} texts");
    for say in [&ENGLISH, &GERMAN] {
        assert_eq!(say.scripts.book.matches("{n}").count(), 1);
    }
}

#[test]
fn every_language_in_an_onix_import_has_a_name() {
    for say in [&ENGLISH, &GERMAN] {
        assert!(say.reads.languages.is_sorted_by_key(|(code, _)| code));
        for (_, code) in domain::language::LANGUAGES {
            assert_ne!(say.language(code), code);
        }
    }
}

/// Returns the names of the texts for scripts.
fn names(scripts: &Scripts) -> Vec<String> {
    let json: serde_json::Value = serde_json::from_str(&scripts.to_json()).expect("JSON");
    json.as_object().expect("an object").keys().cloned().collect()
}

#[test]
fn the_scripts_use_every_text_of_the_catalogue_and_no_other() {
    let read = |name: &str| {
        fs::read_to_string(format!("{}/../static/{name}.js", env!("CARGO_MANIFEST_DIR"))).expect("a script can be read")
    };
    let scripts = ["say", "list", "lists", "lines", "sync"].map(read).join("\n");
    let names = names(&ENGLISH.scripts);
    for name in &names {
        let used = [format!("say.{name}"), format!("'{name}'")].iter().any(|use_| scripts.contains(use_));
        assert!(used, "no script says {name}");
    }
    for named in scripts.split("say.").skip(1) {
        let name: String =
            named.chars().take_while(|letter| letter.is_ascii_alphanumeric() || *letter == '_').collect();
        assert!(name == "js" || names.contains(&name), "there is no {name}");
    }
}

#[test]
fn german_is_formal_and_has_its_own_quotation_marks() {
    for source in &SOURCES[3..] {
        for informal in [" du ", " dein", " Dein", " dir ", " euch ", "\"Du "] {
            assert!(!source.contains(informal), "{informal}");
        }
        assert!(!source.contains('”') && !source.contains('’'), "a mark of another language");
    }
}

//! The pages of an import: its form, the choice of columns, and the report of bad rows.

use crate::page_text::assert_page;
use crate::small_shop;
use http_body_util::BodyExt as _;
use reqwest::Method;
use reqwest::header::ACCEPT;
use std::fmt::Write as _;
use tests::desk::{at_desk, sends_file, sends_from, with_file};
use tests::imports::{GOOD, start_import, upload_books, wait_for_import, wait_for_titles};
use tests::{assert_has, hidden};

#[tokio::test]
async fn columns_with_unknown_names_are_chosen_at_the_desk_after_the_upload() {
    let shop = small_shop().start().await;
    let browser = at_desk(&shop, "Ann").await;
    let file = "EAN;Titel;\"Preis, netto\";Farbe\n9780306406157;Über allen Gipfeln;9,50;blau\n";
    let path = start_import(&browser, &[("what", "check")], file).await;
    let page = wait_for_import(&browser, &path, "Match the columns").await;
    assert_page("import-columns", &page.text);
    let chosen = [("column-0", "isbn"), ("column-1", "title"), ("column-2", "price"), ("column-3", "")];
    sends_from(&browser, &path, &format!("{path}/again"), &[&chosen[..], &[("what", "check")]].concat())
        .await
        .has_status(303);
    let page = wait_for_import(&browser, &path, "Checked: the row is valid").await;
    assert_has(&page.text, &["<dt>New books</dt><dd>1</dd>"]);
    // The checked file is imported without sending it again.
    sends_from(&browser, &path, &format!("{path}/again"), &[("what", "import")]).await.has_status(303);
    wait_for_import(&browser, &path, "Imported 1 book").await;
    wait_for_titles(&shop, "unsorted", &["Über allen Gipfeln"]).await;
}

#[tokio::test]
async fn bad_optional_field_is_left_out_and_reported() {
    let shop = small_shop().start().await;
    let browser = at_desk(&shop, "Ann").await;
    let file = "title,isbn,topic,price,year\nOdd,9780306406157,poems,12,17x\nEven,9780140449136,poems,12,1799\n";
    let path = start_import(&browser, &[("what", "check")], file).await;
    let page = wait_for_import(&browser, &path, "Checked: all 2 rows are valid").await;
    assert_page("import-checked", &page.text);
}

#[tokio::test]
#[ignore = "slow"]
async fn more_bad_rows_than_a_page_shows_are_counted_and_in_the_file() {
    let shop = small_shop().start().await;
    let browser = at_desk(&shop, "Ann").await;
    let mut file = "title,isbn,topic,price\n".to_owned();
    for row in 0..10_100 {
        writeln!(file, "Row {row},1,poems,1").expect("written");
    }
    let path = start_import(&browser, &[], &file).await;
    let page =
        wait_for_import(&browser, &path, "Checked: 0 valid rows and 10,100 with errors. Nothing has been imported")
            .await;
    assert_has(&page.text, &["The download contains the first 10,000 of 10,100 rows with errors."]);
    assert_eq!(page.text.matches("<tr><td>").count(), 50);
    let table = browser.opens(&format!("{path}/bad.csv")).await;
    assert_eq!(table.has_status(200).text.lines().count(), 10_001);
}

#[tokio::test]
async fn an_import_needs_a_desk_session_and_a_valid_form() {
    let shop = small_shop().start().await;
    let browser = at_desk(&shop, "Ann").await;
    let stranger = shop.customer();
    let file = |token: &str| with_file(&[("token", token.as_bytes()), ("file", GOOD.as_bytes())], "file", "x.csv");
    for (who, form) in [(&stranger, file("x")), (&browser, file("x"))] {
        sends_file(who, "/desk/imports", form).await.has_status(403);
    }
    // The token must come before the file, so that an unauthorised file is not read.
    let page = browser.opens("/desk/imports").await;
    let token = hidden(&page.text, "token").expect("a token");
    let behind = with_file(&[("file", GOOD.as_bytes()), ("token", token.as_bytes())], "file", "x.csv");
    sends_file(&browser, "/desk/imports", behind).await.has_status(403);
    for (fields, file, status, expected) in [
        (&[("map", "title")][..], GOOD, 422, "title"),
        (&[("currency", "euro")][..], GOOD, 422, "currency"),
        (&[("color", "red")][..], GOOD, 422, "color"),
        (&[][..], "", 400, "Choose a file"),
    ] {
        let sent = upload_books(&browser, fields, file).await;
        let notice = sent.text.split("id=\"why\">").nth(1).and_then(|rest| rest.split('<').next());
        assert!(sent.status == status && notice.is_some_and(|notice| notice.contains(expected)), "{fields:?}: {sent}");
        for (_, value) in fields.iter().filter(|(name, _)| *name != "color") {
            assert!(sent.text.contains(&format!("value=\"{value}\"")), "the form keeps what was typed: {sent}");
        }
    }
    let plain = browser.request(Method::POST, "/desk/imports").header(ACCEPT, "text/html");
    browser.send(plain.form(&[("token", &token)])).await.has_status(415);
    // A file is refused before it is read if its declared size is too large.
    let huge =
        browser.request(Method::POST, "/desk/imports").header("content-type", "multipart/form-data; boundary=edge");
    let unfinished = reqwest::Body::wrap(reqwest::Body::from(file(&token)).with_trailers(std::future::pending()));
    let huge = browser.send(huge.header("content-length", 400_u64 << 20).body(unfinished)).await;
    huge.has_status(413);
    assert!(browser.opens("/desk/imports").await.text.contains("No files have been uploaded"), "nothing was begun");
    for path in ["/desk/imports", "/desk/imports/catalogA/x", "/desk/imports/catalogA/x/bad.csv"] {
        let response = stranger.opens(path).await;
        assert!(response.has_status(303).header("location").starts_with("/desk/sign-in"), "{response}");
    }
    for path in
        ["catalogA/x", "catalogA/00000000-0000-4000-8000-000000000001", "unknown/00000000-0000-4000-8000-000000000001"]
    {
        browser.opens(&format!("/desk/imports/{path}")).await.has_status(404);
    }
}

#[tokio::test]
async fn the_example_is_imported_as_it_is_and_mistakes_are_explained_in_german() {
    let shop = small_shop().all_samples().start().await;
    let desk = at_desk(&shop, "Ann").await;
    for (language, state) in [("en", "Imported 2 books"), ("de", "2 Bücher importiert")] {
        desk.chooses_language(language);
        let example = desk.opens("/desk/imports/example.csv").await;
        let path = start_import(&desk, &[("what", "import")], &example.has_status(200).text).await;
        let page = wait_for_import(&desk, &path, state).await;
        assert!(!page.text.contains("<li dir"), "every column is known: {page}");
    }
    let page = desk.wait_for_page("/desk/books/406", "Leuchtturmwärters").await;
    assert_has(&page.text, &["18,90", ">A1</dd>"]);
    desk.wait_for_page("/desk/changes", "Import von spring.csv: 0 neu, 2 geändert").await;

    let file = "ISBN;Titel;Preis;Farbe\n9780140449137;Kim;12;rot\n9780141439518;Emma;teuer;blau\n";
    let path = start_import(&desk, &[], file).await;
    let page = wait_for_import(&desk, &path, "Geprüft: 0 gültige Zeilen und 2 fehlerhafte").await;
    for words in [
        "<td>Zeile 2</td><td>Spalte 1 (ISBN)</td>",
        "Eine Ziffer dieser ISBN ist falsch: Die Prüfziffer stimmt nicht",
        "Der Preis muss eine Zahl von 0 bis 10000000",
        "Nicht importierte Spalten: Farbe",
    ] {
        assert!(page.text.contains(words), "{words}: {page}");
    }
    let path = start_import(&desk, &[], "%PDF-1.7\n").await;
    wait_for_import(&desk, &path, "Aus einem PDF lassen sich keine Bücher importieren").await;
}

//! Import of CSV files at the desk: a file is checked completely before any change, imported while the shop sells, and
//! reported row by row.

use cluster::Tier;
use reqwest::Method;
use reqwest::header::ACCEPT;
use std::fmt::Write as _;
use std::fs;
use std::process::Stdio;
use std::time::Duration;
use tests::desk::{at_desk, sends_file, sends_from, with_file};
use tests::{Answer, Cluster, Customer, bookend, hidden, wait_until};
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::{Child, Command};

/// Time limit of an import on a busy machine.
const TIMEOUT: Duration = Duration::from_mins(1);

const GOOD: &str = "Titel,isbn,topic,price,units\n\
    Über allen Gipfeln,9780306406157,poems,9.50,3\n\
    \"Drei, vier\",9780140449136,poems,12,0\n";
const BAD: &str = "title,isbn,topic,price,units\n\
    Good,9780306406157,poems,9.50,3\n\
    Wrong digit,9780140449137,poems,12,0\n\
    <b>Loud</b>,9780141439518,poems,dear,1\n\
    =1+1,9780141439600,poems,12,-1\n";

/// Sends a file with these fields and returns the answer.
async fn send_file(browser: &Customer, fields: &[(&str, &str)], file: impl AsRef<[u8]>) -> Answer {
    let page = browser.opens("/desk/imports").await;
    let token = hidden(&page.text, "token").expect("a token");
    let mut form: Vec<(&str, &[u8])> = vec![("token", token.as_bytes())];
    form.extend(fields.iter().map(|(name, value)| (*name, value.as_bytes())));
    form.push(("file", file.as_ref()));
    sends_file(browser, "/desk/imports", with_file(&form, "file", "spring.csv")).await
}

/// Sends a file that must be accepted, and returns the path of its page.
pub(crate) async fn start_at_desk(browser: &Customer, fields: &[(&str, &str)], file: impl AsRef<[u8]>) -> String {
    let sent = send_file(browser, fields, file).await;
    sent.has_status(303).header("location").to_owned()
}

/// Returns the status text on the page of an import.
fn state(page: &Answer) -> &str {
    let state = page.text.split("<div id=\"picture\"").nth(1).and_then(|rest| rest.split("<p class=\"").nth(1));
    state.and_then(|rest| rest.split_once('>')?.1.split('<').next()).unwrap_or_else(|| panic!("no state: {page}"))
}

/// Waits until the status text of an import starts with these words.
pub(crate) async fn wait_for_state(browser: &Customer, path: &str, words: &str) -> Answer {
    wait_until(TIMEOUT, words, async || {
        let page = browser.opens(path).await;
        if page.status != 200 || !state(&page).starts_with(words) { Err(page.to_string()) } else { Ok(page) }
    })
    .await
}

/// Waits until the record of changes contains these words.
async fn wait_for_record(browser: &Customer, words: &str) {
    wait_until(TIMEOUT, words, async || {
        let changes = browser.opens("/desk/changes").await;
        if changes.text.contains(words) { Ok(()) } else { Err(changes.to_string()) }
    })
    .await;
}

/// Waits until the shop shows exactly these titles for a topic.
async fn wait_for_titles(shop: &Cluster, topic: &str, expected: &[&str]) {
    wait_until(TIMEOUT, &format!("{expected:?}"), async || {
        let books = shop.get("frontend", &format!("/api/v1/books?topic={topic}")).await.has_status(200).json();
        let books = books["books"].as_array().expect("books").iter();
        let mut titles: Vec<&str> = books.map(|book| book["title"].as_str().expect("a title")).collect();
        titles.sort_unstable();
        if titles == expected { Ok(()) } else { Err(format!("{titles:?}")) }
    })
    .await;
}

/// Returns the number of books that a catalog exports.
async fn books_of(shop: &Cluster, catalog: &str) -> usize {
    let exported = shop.command("catalog", &["export", "--name", catalog]).await;
    assert!(exported.status.success(), "{exported:?}");
    csv::Reader::from_reader(&*exported.stdout).records().count()
}

#[tokio::test]
async fn import_only_checks_by_default_and_records_its_author() {
    let shop = Cluster::start().await;
    let browser = at_desk(&shop, "Ann").await;
    let map = ("map", "title=Titel");
    let books = books_of(&shop, "catalogA").await;
    let path = start_at_desk(&browser, &[map, ("what", "check")], GOOD).await;
    wait_for_state(&browser, &path, "Checked: all 2 rows are good, and nothing was imported").await;
    assert_eq!(books_of(&shop, "catalogA").await, books);
    let path = start_at_desk(&browser, &[map, ("what", "import")], GOOD).await;
    let page = wait_for_state(&browser, &path, "Imported 2 books").await;
    assert!(page.text.contains("spring.csv") && page.text.contains("Ann"), "{page}");
    assert_eq!((books_of(&shop, "catalogA").await, books_of(&shop, "catalogB").await), (books + 2, books + 2));
    wait_for_titles(&shop, "poems", &["Drei, vier", "Über allen Gipfeln"]).await;
    wait_for_record(&browser, "Import of spring.csv: 2 books added, 0 changed, 0 counted anew, 0 bad rows left out.")
        .await;
    // A repeated import changes nothing.
    let path = start_at_desk(&browser, &[map, ("what", "import")], GOOD).await;
    let page = wait_for_state(&browser, &path, "Imported 2 books").await;
    assert!(page.text.contains("<dt>Books added</dt><dd>0</dd>"), "{page}");
    assert!(browser.opens("/desk/imports").await.text.contains(&path), "it is in the list");
}

#[tokio::test]
async fn columns_with_unknown_names_are_chosen_at_the_desk_after_the_upload() {
    let shop = Cluster::start().await;
    let browser = at_desk(&shop, "Ann").await;
    let file = "EAN;Titel;\"Preis, netto\";Farbe\n9780306406157;Über allen Gipfeln;9,50;blau\n";
    let path = start_at_desk(&browser, &[("what", "check")], file).await;
    let page = wait_for_state(&browser, &path, "Choose the columns").await;
    assert!(page.text.contains("Preis, netto") && page.text.contains("blau"), "{page}");
    let chosen = [("column-0", "isbn"), ("column-1", "title"), ("column-2", "price"), ("column-3", "")];
    sends_from(&browser, &path, &format!("{path}/again"), &[&chosen[..], &[("what", "check")]].concat())
        .await
        .has_status(303);
    let page = wait_for_state(&browser, &path, "Checked: the row is good").await;
    assert!(page.text.contains("<dt>New books</dt><dd>1</dd>"), "{page}");
    // The checked file is imported without sending it again.
    sends_from(&browser, &path, &format!("{path}/again"), &[("what", "import")]).await.has_status(303);
    wait_for_state(&browser, &path, "Imported 1 book").await;
    wait_for_titles(&shop, "unsorted", &["Über allen Gipfeln"]).await;
}

#[tokio::test]
async fn bad_optional_field_is_left_out_and_reported() {
    let shop = Cluster::start().await;
    let browser = at_desk(&shop, "Ann").await;
    let file = "title,isbn,topic,price,year\nOdd,9780306406157,poems,12,17x\nEven,9780140449136,poems,12,1799\n";
    let path = start_at_desk(&browser, &[("what", "check")], file).await;
    let page = wait_for_state(&browser, &path, "Checked: all 2 rows are good").await;
    assert!(page.text.contains("1 field was left out or shortened; the books are still valid."), "{page}");
    assert!(page.text.contains("line 2, column 5 (year): "), "{page}");
}

#[tokio::test]
async fn bad_rows_are_listed_and_block_the_import_unless_skipped() {
    let shop = Cluster::start().await;
    let browser = at_desk(&shop, "Ann").await;
    let books = books_of(&shop, "catalogA").await;
    let path = start_at_desk(&browser, &[("what", "import")], BAD).await;
    let page = wait_for_state(&browser, &path, "It has bad rows, and nothing of it was imported").await;
    assert_eq!(books_of(&shop, "catalogA").await, books);
    for expected in [
        "<td>line 3</td><td>column 2 (isbn)</td>",
        "line 4</td><td>column 4 (price)",
        "line 5</td><td>column 5 (units)",
    ] {
        assert!(page.text.contains(expected), "{expected}: {page}");
    }
    assert!(!page.text.contains("<b>Loud"), "HTML in a file is escaped: {page}");
    let table = browser.opens(&format!("{path}/bad.csv")).await;
    let lines: Vec<&str> = table.has_status(200).text.lines().collect();
    assert_eq!((lines.len(), lines[0]), (4, "\u{feff}place,field,why"), "{table}");
    let path = start_at_desk(&browser, &[("what", "import"), ("skip_bad", "yes")], BAD).await;
    wait_for_state(&browser, &path, "Imported 1 book").await;
    wait_for_titles(&shop, "poems", &["Good"]).await;
}

#[tokio::test]
async fn more_bad_rows_than_a_page_shows_are_counted_and_in_the_file() {
    let shop = Cluster::start().await;
    let browser = at_desk(&shop, "Ann").await;
    let mut file = "title,isbn,topic,price\n".to_owned();
    for row in 0..10_100 {
        writeln!(file, "Row {row},1,poems,1").expect("written");
    }
    let path = start_at_desk(&browser, &[], &file).await;
    let page = wait_for_state(&browser, &path, "Checked: 0 good rows and 10,100 bad ones; nothing was imported").await;
    assert!(page.text.contains("The file has the first 10,000 of 10,100 bad rows."), "{page}");
    assert_eq!(page.text.matches("<tr><td>").count(), 50);
    let table = browser.opens(&format!("{path}/bad.csv")).await;
    assert_eq!(table.text.lines().count(), 10_001);
}

#[tokio::test]
async fn an_import_needs_a_desk_session_and_a_valid_form() {
    let shop = Cluster::start().await;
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
        let sent = send_file(&browser, fields, file).await;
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
    let huge = browser.send(huge.header("content-length", 400_u64 << 20).body(file(&token))).await;
    huge.has_status(413);
    assert!(browser.opens("/desk/imports").await.text.contains("No file was sent"), "nothing was begun");
    for path in ["/desk/imports", "/desk/imports/catalogA/x", "/desk/imports/catalogA/x/bad.csv"] {
        let response = stranger.opens(path).await;
        assert!(response.has_status(303).header("location").starts_with("/desk/sign-in"), "{response}");
    }
    for path in
        ["catalogA/x", "catalogA/00000000-0000-4000-8000-000000000001", "nobody/00000000-0000-4000-8000-000000000001"]
    {
        browser.opens(&format!("/desk/imports/{path}")).await.has_status(404);
    }
}

/// Returns a file whose import takes some seconds.
fn many_books() -> String {
    let mut file = "id,title,topic,price\n".to_owned();
    for id in 1_000..101_000 {
        writeln!(file, "{id},Book {id},many,1").expect("written");
    }
    file
}

#[tokio::test]
async fn an_import_can_be_stopped_and_what_is_in_stays_in() {
    let shop = Cluster::start().await;
    let browser = at_desk(&shop, "Ann").await;
    let path = start_at_desk(&browser, &[("what", "import")], &many_books()).await;
    wait_for_state(&browser, &path, "Importing: ").await;
    sends_from(&browser, &path, &path, &[]).await.has_status(303);
    let page = wait_for_state(&browser, &path, "Cancelled").await;
    assert!(!page.text.contains("Cancel it"), "there is nothing more to stop: {page}");
    if state(&page).starts_with("Cancelled after") {
        wait_for_record(&browser, "Import of spring.csv was cancelled").await;
    }
    shop.closes().await;
    for name in ["catalogA", "catalogB"] {
        let checked = shop.command("catalog", &["check", "--name", name]).await;
        assert!(checked.status.success(), "{checked:?}");
    }
}

#[tokio::test]
async fn an_import_needs_every_catalog_and_ends_with_the_one_that_has_its_file() {
    let shop = Cluster::start().await;
    let browser = at_desk(&shop, "Ann").await;
    let books = books_of(&shop, "catalogA").await;
    shop.kill("catalogB").await;
    let path = start_at_desk(&browser, &[("map", "title=Titel"), ("what", "import")], GOOD).await;
    assert!(path.starts_with("/desk/imports/catalogA/"), "{path}");
    wait_for_state(&browser, &path, "A part of the shop does not answer").await;
    assert_eq!(books_of(&shop, "catalogA").await, books);
    let changes = browser.opens("/desk/changes").await;
    assert!(!changes.text.contains("Import of"), "an import that never began is not recorded: {changes}");
    shop.restart("catalogB").await;
    shop.kill("catalogA").await;
    let response = browser.opens(&path).await;
    assert!(response.status == 503 && response.text.contains("does not answer"), "{response}");
    shop.restart("catalogA").await;
    browser.opens(&path).await.has_status(404);
    let left = shop.data_of("catalogA").join("imports");
    assert!(!left.exists(), "no file is left behind");
}

#[tokio::test]
async fn files_that_are_imported_at_once_make_one_book_of_each_new_isbn() {
    let shop = Cluster::start().await;
    let browser = at_desk(&shop, "Ann").await;
    let books = books_of(&shop, "catalogA").await;
    let path = shop.paths().root().join("new.csv").to_string_lossy().into_owned();
    let made = shop.command("catalog", &["generate", "3000", "-o", &path]).await;
    assert!(made.status.success(), "{made:?}");
    let file = fs::read_to_string(&path).expect("the file was written");
    let (what, command) = (&[("what", "import")], ["import", &*path]);
    // Starts two imports at the desk, which uses the catalogs in turn, and one on the command line.
    let (first, second, typed) = futures::join!(
        start_at_desk(&browser, what, &file),
        start_at_desk(&browser, what, &file),
        shop.command("catalog", &command)
    );
    assert!(typed.status.success(), "{typed:?}");
    for sent in [first, second] {
        wait_for_state(&browser, &sent, "Imported 3,000 books").await;
    }
    assert_eq!(books_of(&shop, "catalogA").await, books + 3_000);
}

/// Sends a message of another import: `PUT` requests or keeps the turn, `DELETE` ends it.
async fn send_import_turn(shop: &Cluster, method: Method) -> Answer {
    let turn = "/internal/import/turn/00000000-0000-4000-8000-000000000007";
    Answer::to(shop.operator().as_replica(method, "catalogA", turn)).await
}

/// Starts `catalog import` with a file and does not wait for it.
fn start_on_command_line(shop: &Cluster, text: &str, more: &[&str]) -> Child {
    let (data, file) = (shop.paths().root(), shop.paths().root().join("typed.csv"));
    fs::write(&file, text).expect("a file");
    let mut command = Command::from(bookend().tier_command(Tier::Catalog));
    command.arg("import").arg(&file).args(more);
    command.env("ENV_CFG", data.with_file_name("env.cfg")).env("DATA_DIR", data);
    command.stderr(Stdio::piped()).kill_on_drop(true).spawn().expect("the program starts")
}

#[tokio::test]
async fn import_waits_for_another_and_can_be_cancelled() {
    let shop = Cluster::start().await;
    let browser = at_desk(&shop, "Ann").await;
    let books = books_of(&shop, "catalogA").await;
    let map = ("map", "title=Titel");
    send_import_turn(&shop, Method::PUT).await.is(200, "true");
    let path = start_at_desk(&browser, &[map, ("what", "import")], GOOD).await;
    wait_for_state(&browser, &path, "Waiting until another import is done").await;
    let checked = start_at_desk(&browser, &[map, ("what", "check")], GOOD).await;
    wait_for_state(&browser, &checked, "Checked: all 2 rows are good").await;
    sends_from(&browser, &path, &path, &[]).await.has_status(303);
    wait_for_state(&browser, &path, "Cancelled: nothing was imported").await;

    send_import_turn(&shop, Method::PUT).await.is(200, "true");
    let mut import = start_on_command_line(&shop, GOOD, &["--map", "title=Titel"]);
    let mut stderr_lines = BufReader::new(import.stderr.take().expect("it is piped")).lines();
    let waits = async {
        while let Some(line) = stderr_lines.next_line().await.expect("a text") {
            if line.contains("another import is running") {
                return;
            }
        }
        panic!("it ended without a wait");
    };
    tokio::time::timeout(TIMEOUT, waits).await.expect("it says soon that it waits");
    assert_eq!(books_of(&shop, "catalogA").await, books);
    send_import_turn(&shop, Method::DELETE).await.has_status(204);
    let ended =
        tokio::time::timeout(TIMEOUT, import.wait()).await.expect("it is done soon").expect("it can be waited for");
    assert!(ended.success(), "{ended}");
    assert_eq!(books_of(&shop, "catalogA").await, books + 2);
}

#[tokio::test]
async fn interrupted_cli_import_frees_the_queue_at_once() {
    let shop = Cluster::start().await;
    let books = books_of(&shop, "catalogA").await;
    let mut import = start_on_command_line(&shop, &many_books(), &[]);
    wait_until(TIMEOUT, "some books are in", async || {
        let there = books_of(&shop, "catalogA").await;
        if there > books { Ok(()) } else { Err(format!("{there} books")) }
    })
    .await;
    send_import_turn(&shop, Method::PUT).await.is(200, "false");
    let id = import.id().expect("it runs").to_string();
    let sent = Command::new("kill").args(["-INT", &id]).status().await.expect("`kill` can be run");
    assert!(sent.success(), "{sent}");
    let ended =
        tokio::time::timeout(TIMEOUT, import.wait()).await.expect("it ends soon").expect("it can be waited for");
    assert_eq!(ended.code(), Some(1), "{ended}");
    send_import_turn(&shop, Method::PUT).await.is(200, "true");
}

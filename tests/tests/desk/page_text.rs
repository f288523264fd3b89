//! Compares the whole text of a page with its snapshot, so that a button that is missing, renamed or too many fails the test.
//!
//! A block is a line. `#` marks a heading, `|` a cell, `[…]` a button and `{…}` a field with its value.

use regex::Regex;
use std::panic::Location;
use tests::between;

/// The elements that begin and end a line.
const BLOCKS: [&str; 21] = [
    "address", "article", "caption", "details", "div", "dl", "fieldset", "footer", "form", "h1", "h2", "h3", "header",
    "legend", "li", "nav", "p", "section", "summary", "table", "tr",
];

/// The patterns of markup that is left out. The history of an order grows while its mails leave.
const OMISSIONS: [&str; 4] = [
    "<svg.*?</svg>",
    "<datalist.*?</datalist>",
    "<template.*?</template>",
    r#"<section class="card order-history".*?</section>"#,
];

/// The patterns of values that differ between runs, and their placeholders.
const VALUES: [(&str, &str); 6] = [
    ("[A-Z][0-9A-F]{5}-[0-9]{4}-([0-9]{6})", "<series>-$1"),
    ("(cs_test|pi|re)_[0-9A-Za-z]{12,}", "<$1>"),
    (
        "[0-9]{1,2} (Jan(uary)?|Feb(ruary)?|Mar(ch)?|Apr(il)?|May|June?|July?|Aug(ust)?|Sept?(ember)?|Oct(ober)?|\
         (Nov|Dec)(ember)?)(?-u:\\b)( [0-9]{4})?",
        "<day>",
    ),
    ("[0-9]{4}-[0-9]{2}-[0-9]{2}", "<day>"),
    // A time gets or loses its day at midnight.
    ("((Today|Yesterday|<day>),? (at )?)?[0-9]{2}:[0-9]{2}", "<time>"),
    ("127.0.0.1:[0-9]+", "<host>"),
];

/// Fails unless the main part of an English page reads as the file `snapshots/NAME.snap`.
#[track_caller]
pub(crate) fn assert_page(name: &str, html: &str) {
    // A failure of insta names only the line of its macro.
    println!("{}: comparing the page {name}", Location::caller());
    insta::with_settings!({prepend_module_to_snapshot => false, omit_expression => true}, {
        insta::assert_snapshot!(name, page_text(html));
    });
}

#[track_caller]
fn page_text(html: &str) -> String {
    let main = between(html, "<main", "</main>").split_whitespace().collect::<Vec<_>>().join(" ");
    let main = replace(&main, &OMISSIONS.join("|"), "");
    let main = replace(&main, r#"<a [^>]*class="button[^>]*>(.*?)</a>"#, "<button>$1</button>");
    let pieces = main.split('<').filter_map(|piece| piece.split_once('>'));
    let text: String = pieces.map(|(tag, text)| render(tag, text)).collect();
    let text = [("&#34;", "\""), ("&#39;", "'"), ("&#60;", "<"), ("&#62;", ">"), ("&#38;", "&")]
        .into_iter()
        .fold(text, |text, (entity, character)| text.replace(entity, character));
    let lines = text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "));
    let text =
        lines.filter(|line| !line.is_empty()).collect::<Vec<_>>().join("\n").replace("[ ", "[").replace(" ]", "]");
    VALUES.into_iter().fold(text, |text, (pattern, placeholder)| replace(&text, pattern, placeholder))
}

/// Returns what stands for a tag and the text after it.
fn render(tag: &str, text: &str) -> String {
    let has = |flag| tag.split(' ').any(|word| word == flag);
    let attribute = |name| tag.split(&format!(" {name}=\"")).nth(1).and_then(|rest| rest.split('"').next());
    let mark = match tag.split(' ').next().unwrap_or_default() {
        "h1" | "h2" | "h3" => "\n# ",
        "td" | "th" => " | ",
        "dt" => "\n",
        "button" if has("disabled") => " [disabled: ",
        "button" => " [",
        "/button" => "] ",
        "select" | "textarea" => " {",
        "/select" | "/textarea" => "} ",
        "option" if has("selected") => "",
        "option" | "/option" => return String::new(),
        "input" => match attribute("type") {
            Some("hidden") => "",
            Some("checkbox" | "radio") if has("checked") => " (x) ",
            Some("checkbox" | "radio") => " ( ) ",
            _ => &format!(" {{{}}} ", attribute("value").unwrap_or_default()),
        },
        name if BLOCKS.contains(&name.trim_start_matches('/')) => "\n",
        _ => " ",
    };
    format!("{mark}{text}")
}

fn replace(text: &str, pattern: &str, replacement: &str) -> String {
    Regex::new(pattern).expect("a valid pattern").replace_all(text, replacement).into_owned()
}

#[test]
fn a_page_reads_the_same_on_every_day() {
    for time in ["Today, 09:14", "Yesterday, 23:59", "9 May, 16:05", "31 Dec 2026, 23:59", "1 September 2027, 00:00"] {
        assert_eq!(page_text(&format!("<main><p>Paid <time>{time}</time></p></main>")), "Paid <time>");
    }
}

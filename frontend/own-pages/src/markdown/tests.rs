//! What Markdown becomes, and that no text becomes markup, a script or a link of another scheme.

use super::*;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use std::assert_matches;

const PHOTO: &str = "000102030405060708090a0b0c0d0e0f-600x400";

fn html(text: &str) -> String {
    to_html(text).replace(r#" dir="auto""#, "")
}

#[test]
fn a_text_gets_headings_lists_links_and_pictures() {
    for (text, expected) in [
        ("### A\n#### B\n## C", "<h2>A</h2><h3>B</h3><h2>C</h2>"),
        ("Mon *9*\nTue **10**", "<p>Mon <em>9</em><br>Tue <strong>10</strong></p>"),
        ("- a\n- b\n\n1. c\n2. d", "<ul><li>a</li><li>b</li></ul><ol><li>c</li><li>d</li></ol>"),
        ("[Emma](/books/1?a&b)", r#"<p><a href="/books/1?a&amp;b">Emma</a></p>"#),
        ("See www.a.example/x_y_z.", r#"<p>See <a href="https://www.a.example/x_y_z">www.a.example/x_y_z</a>.</p>"#),
        ("Ask a@b.example, Mr.Smith", r#"<p>Ask <a href="mailto:a@b.example">a@b.example</a>, Mr.Smith</p>"#),
        ("<b>x</b> [y](javascript:z) ![w](https://a.example/w.png)", "<p>&lt;b&gt;x&lt;/b&gt; y w</p>"),
    ] {
        assert_eq!(html(text), expected);
    }
    let text = picture(PHOTO.parse().expect("a photo"), "Our [\"cat\"]");
    let source = "/static/brand/000102030405060708090a0b0c0d0e0f.photo.jpg";
    let image =
        format!(r#"<p><img src="{source}" width="600" height="400" alt="Our [&quot;cat&quot;]" loading="lazy"></p>"#);
    assert_eq!(html(&text), image);
    assert_eq!(summary(&format!("# Head\n\n{text}\n\nFog *and*\nsnow.\n\nMore.")), "Fog and snow.");
    assert_eq!(unusable_addresses("[a](events) [b](/events) ![c](/c.png)"), ["events", "/c.png"]);
}

#[test]
fn dates_stars_and_addresses_stay_as_typed() {
    for text in [
        "18. September: Lesung\n2. Oktober: Lyrik",
        "1. Mai\n1. Juni",
        "1. 5. 2027 Lesung",
        "05) Mai",
        "Für Schüler*innen und Student*innen, 2*3*4",
    ] {
        assert_eq!(html(text), format!("<p>{}</p>", text.replace('\n', "<br>")));
    }
    assert_eq!(html("*Für Schüler*innen* **B**ücher"), "<p><em>Für Schüler*innen</em> <strong>B</strong>ücher</p>");
    let link = |address| format!(r#"<a href="{address}">{address}</a>"#);
    for address in ["https://a.example/_shop_/", "https://a.example/__a__?b=_c_"] {
        assert_eq!(html(&format!("See {address} now")), format!("<p>See {} now</p>", link(address)));
        assert_eq!(html(&format!("[{address}]({address})")), format!("<p>{}</p>", link(address)));
    }
    assert_eq!(html("_https://a.example/b_"), format!("<p><em>{}</em></p>", link("https://a.example/b")));
    assert_eq!(html("_See https://a.example/b_"), format!("<p><em>See {}</em></p>", link("https://a.example/b")));
    assert_eq!(html("Instagram: @_buchladen_"), "<p>Instagram: @_buchladen_</p>");
}

/// Reads HTML as strictly as this module writes it, and panics at anything else.
fn assert_harmless(html: &str) {
    let mut open = Vec::new();
    let mut parts = html.split('<');
    assert!(!parts.next().unwrap_or_default().contains(['>', '"']), "{html}");
    for part in parts {
        let (tag, text) = part.split_once('>').expect("a tag ends");
        assert!(!text.contains(['>', '"']), "{html}");
        let (name, attributes) = tag.split_once(' ').unwrap_or((tag, ""));
        match name {
            "br" | "hr" | "img" => (),
            "a" if open.contains(&"a") => panic!("a link in a link: {html}"),
            "p" | "h2" | "h3" | "blockquote" | "ol" | "ul" | "li" | "em" | "strong" | "a" => open.push(name),
            _ => assert_eq!(name.strip_prefix('/'), Some(open.pop().expect("an open element")), "{html}"),
        }
        let pieces: Vec<&str> = attributes.split('"').collect();
        assert_eq!((pieces.len() % 2, pieces.last()), (1, Some(&"")), "{html}");
        for pair in pieces.as_chunks::<2>().0 {
            // As a browser reads an address.
            let value = pair[1].replace(['\t', '\n', '\r'], "").replace('\\', "/").to_lowercase();
            match pair[0].trim() {
                "href=" if value.starts_with('/') => assert!(!value.starts_with("//"), "{html}"),
                "href=" => {
                    let scheme = value.split_once(':').map(|(scheme, _)| scheme);
                    assert_matches!(scheme, Some("http" | "https" | "mailto" | "tel"), "{html}");
                }
                "src=" | "srcset=" => assert!(value.starts_with("/static/brand/"), "{html}"),
                "dir=" | "width=" | "height=" | "sizes=" | "alt=" | "loading=" => (),
                other => panic!("the attribute {other}: {html}"),
            }
        }
    }
    assert_eq!(open, [""; 0], "{html}");
}

fn hostile_text() -> impl Strategy<Value = String> {
    const PIECES: &str = "[|]|](|)|![|<|>|\"|'|`|``\x60|*|_|\\|\n|\n\n|\t|\r| |    |# |> |- |1. |&|&#106;|&#9;|&quot;|&lt;|:|/|//|@|=|a|\
        javascript:|JaVaScRiPt:|data:text/html,|ftp://|https://|www.|tel:|mailto:|a.example|<script>|</p>|<!--|<img onerror=x |[a]: |[a]|\0|é";
    let mut pieces: Vec<String> = PIECES.split('|').map(String::from).collect();
    pieces.push(format!("{PICTURE}{PHOTO}"));
    let words = || prop::collection::vec(prop::sample::select(pieces.clone()), 0..6).prop_map(|words| words.concat());
    let link = (prop::sample::select(vec!["[", "!["]), words(), words(), any::<bool>()).prop_map(
        |(start, label, address, is_bracketed)| {
            if is_bracketed { format!("{start}{label}](<{address}>)") } else { format!("{start}{label}]({address})") }
        },
    );
    prop::collection::vec(prop_oneof![words(), link], 0..6).prop_map(|parts| parts.concat())
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 3_000, rng_seed: RngSeed::Fixed(81), ..ProptestConfig::default() })]

    #[test]
    fn no_text_becomes_markup_a_script_or_a_link_of_another_scheme(text in hostile_text()) {
        assert_harmless(&to_html(&text));
        assert_harmless(&with_links(&text));
    }
}

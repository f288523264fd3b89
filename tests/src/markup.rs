//! Reads texts and values from the HTML of a page.

/// Returns the text of a page's main part, with one space in place of tags and white space.
pub fn plain_text(html: &str) -> String {
    let main = html.find("<main").map_or(html, |start| &html[start..]);
    let main = main.split("</main>").next().unwrap_or(main);
    let texts = main.split('<').map(|part| part.split_once('>').map_or(part, |(_, text)| text));
    texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
}

/// Returns the value of the first hidden field with this `name` on a page.
pub fn hidden(page: &str, name: &str) -> Option<String> {
    let field = page.split("<input").skip(1).find(|input| {
        let input = input.split('>').next().unwrap_or_default();
        input.contains(&format!("name=\"{name}\"")) && input.contains("type=\"hidden\"")
    })?;
    let value = field.split("value=\"").nth(1)?.split('"').next()?;
    Some(value.to_owned())
}

/// Returns the text between two others.
#[track_caller]
pub fn between<'a>(text: &'a str, before: &str, after: &str) -> &'a str {
    let found = text.split_once(before).and_then(|(_, rest)| rest.split_once(after));
    found.unwrap_or_else(|| panic!("{before:?} and {after:?} are not in {text:?}")).0
}

//! The German National Library: an SRU search whose records are MARC 21 in XML. See <https://dnb.de/EN/sru>.

use crate::Record;
use crate::record::is_read_in_order;
use crate::service::{Error, Service};
use domain::Isbn;
use roxmltree::{Document, Node};

const SEARCH: &str = "/sru/dnb?version=1.1&operation=searchRetrieve&recordSchema=MARC21-xml&query=num%3D";

pub(crate) async fn look_up(service: &Service, isbn: Isbn, contact: &str) -> Result<Option<Record>, Error> {
    let response = service.get(&format!("{SEARCH}{}", isbn.number()), contact).await?.ok_or("the search is gone")?;
    let document = Document::parse(&response)?;
    if !document.root_element().has_tag_name("searchRetrieveResponse")
        || document.descendants().any(|node| node.has_tag_name("diagnostic"))
    {
        return Err(format!("the response is an error: {response:.600}").into());
    }
    // The search also finds other editions that refer to this ISBN.
    let has_isbn = |record: &Node<'_, '_>| {
        values(*record, "020", "a")
            .any(|text| text.split(' ').next().and_then(|number| number.parse().ok()) == Some(isbn))
    };
    let records = document.descendants().filter(|node| node.has_tag_name("record")).filter(has_isbn).map(read_record);
    Ok(records.filter(|record| !record.title.is_empty()).max_by_key(|record| record.published.clone()))
}

fn read_record(record: Node<'_, '_>) -> Record {
    let first = |tag, code| values(record, tag, code).next().unwrap_or_default();
    // A volume of a set has the set's title in `a`, its number in `n`, and its own title, if any, in `p`.
    let (main, part) = (first("245", "a"), values(record, "245", "p").last());
    let number =
        values(record, "245", "n").map(|number| number.trim_end_matches(['.', ','])).collect::<Vec<_>>().join(", ");
    let (series, volume) = match (number.as_str(), part) {
        ("", None) => series(record).unwrap_or_default(),
        (number, _) => (main.trim_end_matches('.'), number),
    };
    Record {
        title: part.unwrap_or(main).into(),
        // Publishers advertise after a bar: "Roman | Der Bestseller jetzt im Taschenbuch".
        subtitle: first("245", "b").split('|').next().unwrap_or_default().into(),
        series: series.into(),
        volume: volume.into(),
        authors: authors(record).join("; "),
        publisher: first("264", "b").into(),
        published: first("264", "c").into(),
        language: first("041", "a").into(),
        format: None,
    }
    .tidied()
}

/// Returns the name of the series and the book's number in it.
fn series<'a>(record: Node<'a, 'a>) -> Option<(&'a str, &'a str)> {
    let mut all = fields(record, "490").filter_map(|field| subfields(field, "a").zip(subfields(field, "v")).next());
    all.find(|(_, volume)| is_read_in_order(volume))
}

/// Returns the names of the authors, or else of the editors.
fn authors(record: Node<'_, '_>) -> Vec<String> {
    let with_role = |role| fields(record, "700").filter(move |person| subfields(*person, "4").any(|its| its == role));
    let mut people: Vec<_> = fields(record, "100").chain(with_role("aut")).collect();
    if people.is_empty() {
        people.extend(with_role("edt"));
    }
    let names = people.into_iter().flat_map(|person| subfields(person, "a"));
    names.map(|name| name.split_once(", ").map_or(name.into(), |(last, first)| format!("{first} {last}"))).collect()
}

fn fields<'a>(record: Node<'a, 'a>, tag: &'a str) -> impl Iterator<Item = Node<'a, 'a>> {
    record.children().filter(move |field| field.attribute("tag") == Some(tag))
}

fn subfields<'a>(field: Node<'a, 'a>, code: &'a str) -> impl Iterator<Item = &'a str> {
    field.children().filter(move |part| part.attribute("code") == Some(code)).filter_map(|part| part.text())
}

fn values<'a>(record: Node<'a, 'a>, tag: &'a str, code: &'a str) -> impl Iterator<Item = &'a str> {
    fields(record, tag).flat_map(move |field| subfields(field, code))
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fmt::Write as _;

    #[test]
    fn a_volume_of_a_set_has_its_own_title_and_an_anthology_its_editors() {
        let fields: [(&str, &[[&str; 2]]); 3] = [
            ("245", &[["a", "Monde"], ["n", "Teil 2."], ["p", "Der Bleimond :"], ["b", "Erzählungen"]]),
            ("700", &[["a", "Ray, Ben"], ["4", "edt"]]),
            ("700", &[["a", "Lee, Cy"], ["4", "trl"]]),
        ];
        let mut xml = String::new();
        for (tag, parts) in fields {
            let parts: Vec<_> =
                parts.iter().map(|[code, text]| format!(r#"<subfield code="{code}">{text}</subfield>"#)).collect();
            write!(xml, r#"<datafield tag="{tag}">{}</datafield>"#, parts.concat()).expect("written");
        }
        let xml = format!("<record>{xml}</record>");
        let Record { title, subtitle, series, volume, authors, .. } =
            read_record(Document::parse(&xml).expect("XML").root_element());
        assert_eq!(
            [title, subtitle, series, volume, authors],
            ["Der Bleimond", "Erzählungen", "Monde", "2", "Ben Ray"]
        );
    }
}

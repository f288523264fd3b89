//! The German National Library: an SRU search whose records are MARC 21 in XML. See <https://dnb.de/EN/sru>.

use crate::Record;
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
    Ok(records.filter(|record| !record.title.is_empty()).max_by_key(|record| record.year.clone()))
}

fn read_record(record: Node<'_, '_>) -> Record {
    let first = |tag, code| values(record, tag, code).next().unwrap_or_default();
    // The title, and the number and name of a volume. `b` mostly says "Roman", or advertises.
    let title: Vec<_> = ["a", "n", "p"].into_iter().flat_map(|code| values(record, "245", code)).collect();
    let further = fields(record, "700").filter(|person| subfields(*person, "4").any(|role| role == "aut"));
    let names = fields(record, "100").chain(further).flat_map(|person| subfields(person, "a"));
    let authors: Vec<_> = names
        .map(|name| name.split_once(", ").map_or(name.into(), |(last, first)| format!("{first} {last}")))
        .collect();
    Record::new(&title, &authors, first("264", "b"), first("264", "c"), first("041", "a"))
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

//! The title, subtitle, series and volume of an ONIX record.

use super::record::{Wrong, by_code};
use super::{Element, text};
use domain::message::{OnixError, ValueError};

/// The levels of a title, from list 149.
const PRODUCT: &str = "01";
const COLLECTION: &str = "02";

pub(super) fn title(record: &Element) -> Result<String, Wrong> {
    let statement = statement(record);
    if !statement.is_empty() {
        return Ok(statement);
    }
    let parts = parts(own_title(record));
    let part = own_part(&parts).ok_or_else(|| ("title", OnixError::Missing.into()))?;
    let number = line(part, "PartNumber");
    let name = match name_of(part) {
        // A volume without a title of its own has that of its series.
        name if name.is_empty() && !number.is_empty() => {
            parts.iter().map(|part| name_of(part)).find(|name| !name.is_empty()).unwrap_or_else(|| series(record).0)
        }
        name => name,
    };
    let whole = [name, number].into_iter().filter(|text| !text.is_empty()).collect::<Vec<_>>().join(". ");
    if whole.is_empty() { Err(("title", ValueError::Empty.into())) } else { Ok(whole) }
}

/// Empty if the book has none, or if its title already has it.
pub(super) fn subtitle(record: &Element) -> String {
    let subtitle = own_part(&parts(own_title(record))).map(|part| line(part, "Subtitle"));
    subtitle.filter(|subtitle| !statement(record).contains(subtitle)).unwrap_or_default()
}

/// Returns the name of the series and the book's number in it. Either may be empty.
pub(super) fn series(record: &Element) -> (String, String) {
    let collections = record.at(&["DescriptiveDetail", "Collection"]);
    // List 148: the publisher's series comes before a uniform edition, and before one that a wholesaler has made up.
    let collection = by_code(&collections, "CollectionType", &["10"]).or(collections.first().copied());
    let of_collection = parts(collection.and_then(|collection| main_title(&collection.at(&["TitleDetail"]))));
    // A series that is needed to name the book is a part of the book's own title.
    let own = parts(own_title(record));
    let in_own_title = by_code(&own, "TitleElementLevel", &[COLLECTION]).filter(|_| own.len() > 1);
    let named = by_code(&of_collection, "TitleElementLevel", &[COLLECTION]).or(of_collection.first().copied());
    let name = named.or(in_own_title).map_or_default(name_of);

    let sequences = collection.map_or_default(|collection| collection.at(&["CollectionSequence"]));
    // List 197: the order of the titles, of publication, and of the story.
    let sequence = by_code(&sequences, "CollectionSequenceType", &["02", "03", "04"]);
    let mut numbers = of_collection
        .iter()
        .chain(&own)
        .map(|part| line(part, "PartNumber"))
        .chain(sequence.map(|sequence| line(sequence, "CollectionSequenceNumber")));
    (name, numbers.find(|number| !number.is_empty()).unwrap_or_default())
}

fn own_title(record: &Element) -> Option<&Element> {
    main_title(&record.at(&["DescriptiveDetail", "TitleDetail"]))
}

/// List 15: the title on the book.
fn main_title<'a>(titles: &[&'a Element]) -> Option<&'a Element> {
    by_code(titles, "TitleType", &["01"]).or(titles.first().copied())
}

/// How the publisher wants the whole title to be shown.
fn statement(record: &Element) -> String {
    own_title(record).map_or_default(|title| line(title, "TitleStatement"))
}

fn parts(title: Option<&Element>) -> Vec<&Element> {
    title.into_iter().flat_map(|title| title.all("TitleElement")).collect()
}

fn own_part<'a>(parts: &[&'a Element]) -> Option<&'a Element> {
    by_code(parts, "TitleElementLevel", &[PRODUCT]).or(parts.first().copied())
}

/// The text of a title, with its prefix.
fn name_of(part: &Element) -> String {
    match line(part, "TitleText") {
        whole if whole.is_empty() => {
            text::unescaped_line(&format!("{} {}", part.says("TitlePrefix"), part.says("TitleWithoutPrefix")))
        }
        whole => whole,
    }
}

fn line(element: &Element, name: &'static str) -> String {
    text::unescaped_line(element.says(name))
}

#[cfg(test)]
mod tests {
    use crate::{Books, ReadOptions};

    /// Returns the title, series and volume of a record with this content in its `descriptivedetail`.
    fn read(detail: &str) -> [String; 3] {
        let message = format!(
            r#"<ONIXmessage release="3.0"><product><a002>04</a002>
            <productidentifier><b221>15</b221><b244>9780306406157</b244></productidentifier>
            <descriptivedetail>{detail}</descriptivedetail></product></ONIXmessage>"#
        );
        let mut books = Books::read(message.as_bytes(), &ReadOptions::default()).expect("a message");
        let fields = books.next().expect("a record").expect("a book").fields;
        [fields.title, fields.series, fields.volume].map(Option::unwrap_or_default)
    }

    fn title(level: &str, content: &str) -> String {
        format!("<titledetail><b202>01</b202><titleelement><x409>{level}</x409>{content}</titleelement></titledetail>")
    }

    #[test]
    fn the_publisher_s_collection_is_the_series() {
        let collection = |kind: &str, content: &str| format!("<collection><x329>{kind}</x329>{content}</collection>");
        let (harbour, own) = (title("02", "<b203>Harbour</b203>"), title("01", "<b203>Ebb</b203>"));
        let sequence = "<collectionsequence><x479>03</x479><x481>7</x481></collectionsequence>";
        let numbered = title("02", "<x410>Band 4</x410><b203>Harbour</b203>");
        let ascribed = collection("20", &title("02", "<b203>Summer Reads</b203>"));
        for (detail, expected) in [
            (format!("{ascribed}{}{own}", collection("10", &numbered)), ["Ebb", "Harbour", "4"]),
            (collection("10", &format!("{sequence}{harbour}")) + &own, ["Ebb", "Harbour", "7"]),
            (collection("10", &harbour) + &title("01", "<x410>Volume 3</x410>"), ["Harbour. Volume 3", "Harbour", "3"]),
            (own.clone(), ["Ebb", "", ""]),
        ] {
            assert_eq!(read(&detail), expected, "{detail}");
        }
    }
}

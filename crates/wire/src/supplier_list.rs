//! [`SupplierList`]: what a wholesaler says about each of its titles. It changes daily, so it is in no journal.
//!
//! Files, requests and memory have the same bytes: the time of the import in 8, then 12 for each title, sorted. These are the ISBN
//! in 8, the year in 2, the month and the day; with the year 0, the last byte is a class. Numbers are big-endian.

use domain::Isbn;
use domain::calendar::Date;
use domain::supply::Availability;

const HEADER_BYTES: usize = 8;
const TITLE_BYTES: usize = 12;

#[derive(Debug)]
pub struct SupplierList(Vec<u8>);

impl SupplierList {
    /// As many as fit into one answer of a replica.
    pub const MAX_TITLES: usize = 5_000_000;
    pub const MAX_BYTES: usize = HEADER_BYTES + Self::MAX_TITLES * TITLE_BYTES;

    /// The name of a supplier's list in paths and files.
    pub fn key(supplier: &str) -> String {
        blake3::hash(supplier.trim().to_lowercase().as_bytes()).to_hex()[..16].into()
    }

    pub fn is_key(text: &str) -> bool {
        text.len() == 16 && text.bytes().all(|digit| digit.is_ascii_hexdigit())
    }

    pub fn new(imported_ms: u64, titles: &[(Isbn, Availability)]) -> Self {
        let mut bytes = imported_ms.to_be_bytes().to_vec();
        bytes.extend(
            titles
                .iter()
                .flat_map(|(isbn, availability)| isbn.number().to_be_bytes().into_iter().chain(encode(*availability))),
        );
        bytes[HEADER_BYTES..].as_chunks_mut::<TITLE_BYTES>().0.sort_unstable();
        Self(bytes)
    }

    pub fn from_bytes(bytes: Vec<u8>) -> Option<Self> {
        let (titles, rest) = bytes.get(HEADER_BYTES..)?.as_chunks::<TITLE_BYTES>();
        (rest.is_empty() && titles.is_sorted()).then_some(Self(bytes))
    }

    pub fn into_bytes(self) -> Vec<u8> {
        self.0
    }

    pub fn imported_ms(&self) -> u64 {
        self.0.first_chunk().copied().map_or(0, u64::from_be_bytes)
    }

    pub fn availability(&self, isbn: Isbn) -> Option<Availability> {
        let titles = self.0[HEADER_BYTES..].as_chunks::<TITLE_BYTES>().0;
        let place = titles
            .binary_search_by_key(&Some(isbn.number()), |title| title.first_chunk().copied().map(u64::from_be_bytes))
            .ok()?;
        decode(*titles[place].last_chunk()?)
    }
}

fn encode(availability: Availability) -> [u8; 4] {
    match availability {
        Availability::Available => [0, 0, 0, 0],
        Availability::NotKnown | Availability::NoDate => [0, 0, 0, 1],
        Availability::Discontinued => [0, 0, 0, 2],
        Availability::Expected(day) => {
            let [high, low] = day.year().to_be_bytes();
            [high, low, day.month().cast_unsigned(), day.day().cast_unsigned()]
        }
    }
}

fn decode(bytes: [u8; 4]) -> Option<Availability> {
    Some(match bytes {
        [0, 0, 0, 0] => Availability::Available,
        [0, 0, 0, 1] => Availability::NoDate,
        [0, 0, 0, 2] => Availability::Discontinued,
        [high, low, month, day] => Availability::Expected(
            Date::new(i16::from_be_bytes([high, low]), month.cast_signed(), day.cast_signed()).ok()?,
        ),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_keeps_each_answer_in_twelve_bytes() {
        let isbn = |number: u64| Isbn::of_body(978_000_000_000 + number).expect("an ISBN");
        let titles = [
            (isbn(9), Availability::Available),
            (isbn(1), Availability::NoDate),
            (isbn(500), Availability::Discontinued),
            (isbn(3), Availability::Expected(Date::constant(2027, 3, 2))),
        ];
        let bytes = SupplierList::new(7, &titles).into_bytes();
        assert_eq!(bytes.len(), 8 + 4 * 12);
        assert!(SupplierList::from_bytes(bytes[..30].to_vec()).is_none());
        let list = SupplierList::from_bytes(bytes).expect("whole");
        assert_eq!(titles.map(|(isbn, _)| (isbn, list.availability(isbn).expect("listed"))), titles);
        assert_eq!((list.imported_ms(), list.availability(isbn(2))), (7, None));
    }
}

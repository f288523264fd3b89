//! The two pages that a shop with the sample books shows until it publishes a page of its own. They are not stored.

use crate::page::{YES, set_book_order, slot};
use crate::slots::Slots;
use crate::{Page, PageField, PageId};
use domain::ItemId;
use domain::fold::slug;

/// The ids are those of `catalog/seed/books.csv`.
const PICKS: [(u32, &str); 3] = [
    (370, "From the crime table\nA stolen diamond, and narrators who can’t stand each other. Cancel your weekend."),
    (297, "From the front desk\nGive it a hundred pages. After that, you will miss these people for years."),
    (115, "From the children’s room\nBest read aloud, with voices. Toad needs a loud one."),
];
const WINTER_READING: [u32; 8] = [198, 390, 274, 214, 194, 126, 187, 261];

pub(crate) fn pages() -> [Page; 2] {
    let winter_text = "Ghosts, fog and long evenings: the table by the door.";
    [page("Staff picks", "", &PICKS), page("Winter reading", winter_text, &WINTER_READING.map(|item| (item, "")))]
}

fn page(title: &str, text: &str, books: &[(u32, &str)]) -> Page {
    let mut slots = Slots::default();
    let address = format!("sample-{}", slug(title));
    for (field, text) in [
        (PageField::Title, title),
        (PageField::Address, &address),
        (PageField::Text, text),
        (PageField::Menu, YES),
        (PageField::Home, YES),
    ] {
        slots.set(&field.name(), text);
    }
    slots.set(slot::PUBLISHED, YES);
    for &(item, note) in books {
        slots.set(&PageField::Note(ItemId(item)).name(), note);
    }
    set_book_order(&mut slots, &books.iter().map(|(item, _)| ItemId(*item)).collect::<Vec<_>>());
    Page { is_sample: true, ..Page::new(PageId::from_seed(&address), slots) }
}

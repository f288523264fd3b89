//! A page, as read from its slots.

use crate::markdown;
use crate::slots::{Slots, fingerprint};
use crate::{PageField, form};
use brand::Photo;
use derive_more::Display;
use domain::ItemId;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};
use std::collections::BTreeSet;
use std::str::FromStr;
use text::Texts;

/// The names of the slots that are no field of the form.
pub(crate) mod slot {
    /// The time of the page's creation, in Unix milliseconds.
    pub(crate) const CREATED: &str = "created";
    /// The time of its deletion.
    pub(crate) const DELETED: &str = "deleted";
    pub(crate) const PUBLISHED: &str = "published";
    /// The ids of its books. A book that is missing here comes last.
    pub(crate) const ORDER: &str = "order";
    /// Before the id of a book on the page. The slot has its note.
    pub(crate) const BOOK: &str = "book-";
    /// The same for a book that was taken off, so that its note can come back.
    pub(crate) const REMOVED_BOOK: &str = "gone-";
    /// Before a former address.
    pub(crate) const FORMER_ADDRESS: &str = "was-";
}

/// The value of a slot that is switched on.
pub(crate) const YES: &str = "yes";
/// No ASCII sign needs encoding, because an address has only letters, digits and hyphens. Letters beyond ASCII are encoded with any set.
const ESCAPED: &AsciiSet = CONTROLS;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Display)]
pub struct PageId(String);

impl PageId {
    const PICKS: &str = "picks";
    const ABOUT: &str = "about";

    /// The page of staff picks, which every shop has.
    pub fn picks() -> Self {
        Self(Self::PICKS.into())
    }

    /// The page at `/about`. It is always published.
    pub fn about() -> Self {
        Self(Self::ABOUT.into())
    }

    /// Returns the id for a new page. The same seed gives the same id, so a form that is sent twice creates one page.
    pub fn from_seed(seed: &str) -> Self {
        Self(fingerprint(seed))
    }

    pub fn is_picks(&self) -> bool {
        self.0 == Self::PICKS
    }

    pub fn is_about(&self) -> bool {
        self.0 == Self::ABOUT
    }

    /// Whether the page exists before staff have saved it.
    pub fn is_built_in(&self) -> bool {
        self.is_picks() || self.is_about()
    }
}

impl FromStr for PageId {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let id = Self(text.to_owned());
        let is_drawn = text.len() == 16 && text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
        if is_drawn || id.is_built_in() { Ok(id) } else { Err(()) }
    }
}

/// Returns the slots of a page. A built-in page that was never saved gets those with which it begins.
pub(crate) fn with_defaults(id: &PageId, mut slots: Slots) -> Slots {
    if id.is_built_in() && !slots.has(slot::CREATED) {
        slots.set(slot::CREATED, "0");
        slots.set(slot::PUBLISHED, YES);
        slots.set(&PageField::Menu.name(), YES);
        if id.is_picks() {
            slots.set(&PageField::Address.name(), "staff-picks");
            slots.set(&PageField::Home.name(), YES);
        }
    }
    slots
}

/// A book on a page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pick {
    pub item: ItemId,
    /// What staff say about it; may be empty.
    pub note: String,
    /// The signature under the note, such as "From the crime table". It may be empty.
    pub signature: String,
}

#[derive(Clone, Debug)]
pub struct Page {
    pub id: PageId,
    /// The last part of its path.
    pub address: String,
    pub picture: Option<Photo>,
    /// Its text as HTML that is safe to show.
    pub html: String,
    /// The beginning of its text, without markup.
    pub summary: String,
    pub books: Vec<Pick>,
    pub is_sample: bool,
    pub(crate) slots: Slots,
}

impl Page {
    pub(crate) fn new(id: PageId, slots: Slots) -> Self {
        let field = |field: PageField| slots.get(&field.name());
        let pick = |item| {
            let (signature, note) = form::split_note(field(PageField::Note(item)));
            Pick { item, note: note.into(), signature: signature.into() }
        };
        Self {
            id,
            address: field(PageField::Address).into(),
            picture: field(PageField::Picture).parse().ok(),
            html: markdown::to_html(field(PageField::Text)),
            summary: markdown::summary(field(PageField::Text)),
            books: book_order(&slots).into_iter().map(pick).collect(),
            is_sample: false,
            slots,
        }
    }

    /// The title as staff have typed it. That of a built-in page may be empty.
    pub fn own_title(&self) -> &str {
        self.slots.get(&PageField::Title.name())
    }

    /// The title for a visitor who reads these texts.
    pub fn title(&self, texts: Texts) -> &str {
        match self.own_title() {
            "" if self.id.is_about() => texts.layout().about(),
            "" => texts.browse().staff_picks(),
            title => title,
        }
    }

    pub fn href(&self) -> String {
        if self.id.is_about() {
            return "/about".into();
        }
        format!("/pages/{}", utf8_percent_encode(&self.address, ESCAPED))
    }

    pub fn is_published(&self) -> bool {
        self.slots.get(slot::PUBLISHED) == YES
    }

    pub fn is_deleted(&self) -> bool {
        self.slots.has(slot::DELETED)
    }

    pub fn is_in_menu(&self) -> bool {
        self.slots.get(&PageField::Menu.name()) == YES
    }

    pub fn is_on_home_page(&self) -> bool {
        self.slots.get(&PageField::Home.name()) == YES
    }

    /// Whether customers can open it. The staff picks appear with their first book or text.
    pub fn is_public(&self) -> bool {
        let is_unused = self.id.is_picks() && self.books.is_empty() && self.html.is_empty() && self.picture.is_none();
        self.is_published() && !self.is_deleted() && !is_unused
    }

    /// Whether two editors have saved different versions of a field at the same moment.
    pub fn has_rival_versions(&self) -> bool {
        self.fields().any(|field| field.is_typed() && self.slots.versions(&field.name()).len() > 1)
    }

    pub(crate) fn fields(&self) -> impl Iterator<Item = PageField> {
        PageField::FIXED.into_iter().chain(self.books.iter().map(|pick| PageField::Note(pick.item)))
    }

    pub(crate) fn had_address(&self, address: &str) -> bool {
        self.slots.has(&format!("{}{address}", slot::FORMER_ADDRESS))
    }

    /// The time in one of the slots that have one; 0 if there is none.
    pub(crate) fn time(&self, slot: &str) -> u64 {
        self.slots.get(slot).parse().unwrap_or(0)
    }
}

/// The books of a page, in their order.
pub(crate) fn book_order(slots: &Slots) -> Vec<ItemId> {
    let mut unplaced: BTreeSet<ItemId> = slots.names_after(slot::BOOK).filter_map(|id| id.parse().ok()).collect();
    let listed = slots.get(slot::ORDER).split(' ').filter_map(|id| id.parse().ok());
    let mut order: Vec<ItemId> = listed.filter(|item| unplaced.remove(item)).collect();
    order.extend(unplaced);
    order
}

pub(crate) fn set_book_order(slots: &mut Slots, order: &[ItemId]) {
    slots.set(slot::ORDER, order.iter().map(ItemId::to_string).collect::<Vec<_>>().join(" "));
}

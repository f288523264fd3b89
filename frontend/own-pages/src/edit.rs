//! Decides what a form and its button change in a page. Pure.

use crate::form::{Comparison, split_note};
use crate::page::{YES, book_order, set_book_order, slot};
use crate::slots::Slots;
use crate::{Page, PageField, PageForm, PageId, Site, address};
use domain::ItemId;

pub const MAX_PAGES: usize = 200;
pub const MAX_BOOKS: usize = 500;
/// Maximum characters of a title, a text, a note and its signature.
const MAX_TITLE: usize = 100;
const MAX_TEXT: usize = 20_000;
const MAX_NOTE: usize = 1_000;
const MAX_SIGNATURE: usize = 80;
/// Maximum bytes of a page. An object may have 512 KiB; the rest is for edits that are made at the same time.
const MAX_BYTES: usize = 440_000;
const MAX_REMOVED_BOOKS: usize = 100;
const MAX_FORMER_ADDRESSES: usize = 50;

/// The button that sent a form. All of them save its fields first.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Action {
    #[default]
    Save,
    /// Creates a draft with these books. If the page exists, only the books are added.
    Create(Vec<ItemId>),
    Publish,
    Unpublish,
    Delete,
    Restore,
    AddBooks(Vec<ItemId>),
    RemoveBook(ItemId),
    /// Undoes the removal of a book.
    RestoreBook(ItemId),
    MoveUp(ItemId),
    MoveDown(ItemId),
    MoveToTop(ItemId),
}

/// Why nothing was changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EditRefusal {
    NoSuchPage,
    /// A colleague has changed a field that this form changes too.
    Conflict,
    /// The form has a new note for a book that a colleague has taken off the page.
    BookRemoved(ItemId),
    NoTitle,
    /// The field has this many characters, and may have that many.
    TooLong(PageField, usize, usize),
    /// This other page has the address.
    AddressTaken(PageId),
    TooManyPages,
    TooManyBooks,
    /// The text and the notes together are too long.
    TooLarge,
    /// The page at `/about` can't be deleted or hidden.
    AlwaysPublished,
}

/// One page that is being changed.
pub(crate) struct Edit<'a> {
    pub(crate) id: &'a PageId,
    pub(crate) slots: Slots,
    /// All pages before the change.
    pub(crate) site: &'a Site,
    pub(crate) now_ms: u64,
}

impl Edit<'_> {
    /// Returns the slots after a form.
    pub(crate) fn apply(mut self, form: &PageForm) -> Result<Slots, EditRefusal> {
        let bytes_before = self.slots.bytes();
        let exists = self.slots.has(slot::CREATED);
        match &form.action {
            // What customers see is not changed.
            Action::Create(_) if self.site.page(self.id).is_some_and(Page::is_public) => return Ok(self.slots),
            Action::Create(_) if exists => self.restore_as_draft()?,
            Action::Create(_) => self.create(form.get(PageField::Title).unwrap_or_default())?,
            _ if exists => self.save_fields(form)?,
            _ => return Err(EditRefusal::NoSuchPage),
        }
        match &form.action {
            Action::AddBooks(items) => self.add_books(items)?,
            Action::Create(items) => {
                let never_removed = items.iter().copied().filter(|item| !self.slots.has(&removed_book(*item)));
                self.add_books(&never_removed.collect::<Vec<_>>())?;
            }
            _ => (),
        }
        if self.slots.bytes() > MAX_BYTES.max(bytes_before) {
            return Err(EditRefusal::TooLarge);
        }
        self.act(&form.action)?;
        Ok(self.slots)
    }

    fn act(&mut self, action: &Action) -> Result<(), EditRefusal> {
        match *action {
            Action::Unpublish | Action::Delete if self.id.is_about() => return Err(EditRefusal::AlwaysPublished),
            Action::Save | Action::Create(_) | Action::AddBooks(_) => (),
            Action::Publish => self.slots.set(slot::PUBLISHED, YES),
            Action::Unpublish => self.slots.set(slot::PUBLISHED, ""),
            Action::Delete => self.slots.set(slot::DELETED, self.now_ms.to_string()),
            Action::Restore => self.restore()?,
            Action::RemoveBook(item) => {
                self.slots.limit(slot::REMOVED_BOOK, MAX_REMOVED_BOOKS);
                self.slots.rename(&PageField::Note(item).name(), removed_book(item));
            }
            Action::RestoreBook(item) => self.put_book(item, book_order(&self.slots).len())?,
            Action::MoveUp(item) => self.move_book(item, |place| place.saturating_sub(1)),
            Action::MoveDown(item) => self.move_book(item, |place| place + 1),
            Action::MoveToTop(item) => self.move_book(item, |_| 0),
        }
        Ok(())
    }

    fn create(&mut self, title: &str) -> Result<(), EditRefusal> {
        self.check_room()?;
        self.set_field(PageField::Title, title)?;
        self.slots.set(slot::CREATED, self.now_ms.to_string());
        self.slots.set(&PageField::Address.name(), self.free_address(&address::from_typed(title)));
        Ok(())
    }

    /// Another page may have got its address meanwhile.
    fn restore(&mut self) -> Result<(), EditRefusal> {
        if self.slots.has(slot::DELETED) {
            self.check_room()?;
            self.slots.remove(slot::DELETED);
            let name = PageField::Address.name();
            self.slots.set(&name, self.free_address(self.slots.get(&name)));
        }
        Ok(())
    }

    fn restore_as_draft(&mut self) -> Result<(), EditRefusal> {
        self.slots.set(slot::PUBLISHED, "");
        self.restore()
    }

    fn check_room(&self) -> Result<(), EditRefusal> {
        let pages = self.site.all().filter(|page| !page.is_deleted() && !page.is_sample).count();
        if pages < MAX_PAGES { Ok(()) } else { Err(EditRefusal::TooManyPages) }
    }

    /// Returns `address`, with a number after it if another page has it.
    fn free_address(&self, address: &str) -> String {
        let address = if address.is_empty() { "page" } else { address };
        let numbered = (2..=MAX_PAGES * 2).map(|number| format!("{address}-{number}"));
        let mut candidates = std::iter::once(address.to_owned()).chain(numbered);
        candidates.find(|address| self.site.other_with_address(self.id, address).is_none()).unwrap_or_default()
    }

    fn save_fields(&mut self, form: &PageForm) -> Result<(), EditRefusal> {
        for (&field, text) in &form.values {
            let comparison = form.compare(field, &self.slots);
            match (comparison, field) {
                (Comparison::Unchanged, _) => (),
                (_, PageField::Note(item)) if !self.slots.has(&field.name()) => {
                    return Err(EditRefusal::BookRemoved(item));
                }
                (Comparison::Conflict, _) => return Err(EditRefusal::Conflict),
                (Comparison::Changed, PageField::Address) => self.change_address(text)?,
                (Comparison::Changed, _) => self.set_field(field, text)?,
            }
        }
        Ok(())
    }

    fn set_field(&mut self, field: PageField, text: &str) -> Result<(), EditRefusal> {
        let check = |text: &str, most: usize| match text.chars().count() {
            length if length > most => Err(EditRefusal::TooLong(field, length, most)),
            _ => Ok(()),
        };
        match field {
            PageField::Title if text.is_empty() && !self.id.is_built_in() => return Err(EditRefusal::NoTitle),
            // A stored text that is longer than the limit can be edited, but can't grow.
            PageField::Text => check(text, MAX_TEXT.max(self.slots.get(&field.name()).chars().count()))?,
            PageField::Note(_) => {
                let (signature, note) = split_note(text);
                check(signature, MAX_SIGNATURE)?;
                check(note, MAX_NOTE)?;
            }
            PageField::Title | PageField::Address | PageField::Picture | PageField::Menu | PageField::Home => {
                check(text, MAX_TITLE)?;
            }
        }
        if text.len() > records::MAX_TEXT_BYTES {
            return Err(EditRefusal::TooLarge);
        }
        self.slots.set(&field.name(), text);
        Ok(())
    }

    /// An empty field stands for the title.
    fn change_address(&mut self, typed: &str) -> Result<(), EditRefusal> {
        let name = PageField::Address.name();
        let former = self.slots.get(&name).to_owned();
        let candidates = [typed, self.slots.get(&PageField::Title.name())].map(address::from_typed);
        let address = candidates.into_iter().find(|address| !address.is_empty());
        let Some(address) = address.filter(|address| *address != former && !self.id.is_about()) else { return Ok(()) };
        if let Some(other) = self.site.other_with_address(self.id, &address) {
            return Err(EditRefusal::AddressTaken(other.id.clone()));
        }
        self.slots.limit(slot::FORMER_ADDRESS, MAX_FORMER_ADDRESSES);
        self.slots.set(&format!("{}{former}", slot::FORMER_ADDRESS), "");
        self.slots.set(&name, address);
        Ok(())
    }

    /// Adds the books that the page lacks at its end.
    fn add_books(&mut self, items: &[ItemId]) -> Result<(), EditRefusal> {
        let mut order = book_order(&self.slots);
        for &item in items {
            if !order.contains(&item) {
                self.put_book(item, order.len())?;
                order.push(item);
            }
        }
        set_book_order(&mut self.slots, &order);
        Ok(())
    }

    /// Puts a book on a page that has `others`, with the note that it had there before.
    fn put_book(&mut self, item: ItemId, others: usize) -> Result<(), EditRefusal> {
        let name = PageField::Note(item).name();
        if self.slots.has(&name) {
            return Ok(());
        }
        if others >= MAX_BOOKS {
            return Err(EditRefusal::TooManyBooks);
        }
        self.slots.set(&name, "");
        self.slots.rename(&removed_book(item), name);
        Ok(())
    }

    fn move_book(&mut self, item: ItemId, new_place: impl Fn(usize) -> usize) {
        let mut order = book_order(&self.slots);
        if let Some(place) = order.iter().position(|other| *other == item) {
            order.remove(place);
            order.insert(new_place(place).min(order.len()), item);
            set_book_order(&mut self.slots, &order);
        }
    }
}

fn removed_book(item: ItemId) -> String {
    format!("{}{item}", slot::REMOVED_BOOK)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Page, PageDraft};
    use std::sync::Arc;

    fn send(page: &Page, others: &[&Page], form: &PageForm) -> Result<Page, EditRefusal> {
        let site = Site::new(others.iter().map(|page| Arc::new((*page).clone())).collect(), "");
        let slots = Edit { id: &page.id, slots: page.slots.clone(), site: &site, now_ms: 5 }.apply(form)?;
        Ok(Page::new(page.id.clone(), slots))
    }

    fn press(page: &Page, action: Action) -> Page {
        send(page, &[], &PageForm::new(action, "")).expect("allowed")
    }

    fn create(seed: &str, title: &str, others: &[&Page]) -> Page {
        let mut form = PageForm::new(Action::Create([1, 2, 3].map(ItemId).into()), "");
        form.set(PageField::Title, title);
        send(&Page::new(PageId::from_seed(seed), Slots::default()), others, &form).expect("created")
    }

    /// The form that an editor of this page sends without typing anything.
    fn opened(page: &Page) -> PageForm {
        let draft = PageDraft { page, form: &PageForm::default() };
        let mut form = PageForm::new(Action::Save, &draft.baseline());
        form.values = page.fields().map(|field| (field, draft.value(field).to_owned())).collect();
        form
    }

    fn order(page: &Page) -> Vec<u32> {
        page.books.iter().map(|pick| pick.item.0).collect()
    }

    #[test]
    fn two_editors_keep_their_different_fields_and_are_stopped_at_the_same_one() {
        let page = create("a", "Winter", &[]);
        let (mut ann, mut bo) = (opened(&page), opened(&page));
        ann.set(PageField::Text, "Fog.");
        bo.set_note(ItemId(2), "Chilling.", "Bo");
        let page = send(&send(&page, &[], &ann).expect("saved"), &[], &bo).expect("saved");
        assert_eq!((page.summary.as_str(), page.books[1].note.as_str()), ("Fog.", "Chilling."));

        bo.set(PageField::Text, "Snow.");
        assert_eq!(send(&page, &[], &bo).err(), Some(EditRefusal::Conflict));
        let draft = PageDraft { page: &page, form: &bo };
        assert_eq!((draft.value(PageField::Text), draft.other_versions(PageField::Text)), ("Snow.", vec!["Fog."]));

        ann.set_note(ItemId(3), "Late.", "");
        let page = press(&page, Action::RemoveBook(ItemId(3)));
        assert_eq!(send(&page, &[], &ann).err(), Some(EditRefusal::BookRemoved(ItemId(3))));
    }

    #[test]
    fn a_removed_book_comes_back_with_its_note_and_place() {
        let page = press(&create("a", "Winter", &[]), Action::MoveToTop(ItemId(3)));
        let mut form = opened(&page);
        form.set_note(ItemId(1), "Two\r\nlines.", "");
        form.action = Action::RemoveBook(ItemId(1));
        let page = send(&page, &[], &form).expect("saved");
        assert_eq!(order(&page), [3, 2]);
        let page = press(&page, Action::RestoreBook(ItemId(1)));
        assert_eq!((order(&page), page.books[1].note.as_str()), (vec![3, 1, 2], "Two\nlines."));
        assert_eq!(order(&press(&page, Action::MoveDown(ItemId(2)))), [3, 1, 2]);
        assert_eq!(order(&press(&page, Action::MoveUp(ItemId(2)))), [3, 2, 1]);
    }

    #[test]
    fn no_two_pages_get_one_address() {
        let first = create("a", "Events", &[]);
        let second = create("b", "Events!", &[&first]);
        assert_eq!(second.address, "events-2");
        let mut form = opened(&second);
        form.set(PageField::Address, "/pages/Events");
        assert_eq!(send(&second, &[&first], &form).err(), Some(EditRefusal::AddressTaken(first.id.clone())));

        let deleted = press(&first, Action::Delete);
        let second = send(&second, &[&deleted], &form).expect("the address is free");
        assert!(second.had_address("events-2"));
        let restored = send(&deleted, &[&second], &PageForm::new(Action::Restore, "")).expect("restored");
        assert_eq!((second.address.as_str(), restored.address.as_str()), ("events", "events-2"));
    }

    #[test]
    fn a_full_page_can_be_stored_and_takes_no_more() {
        let page = press(&create("a", "All", &[]), Action::AddBooks((1..=500).map(ItemId).collect()));
        let with_notes = |length| {
            let mut form = opened(&page);
            form.set(PageField::Text, &"本".repeat(MAX_TEXT));
            (1..=500).for_each(|item| form.set_note(ItemId(item), &"n".repeat(length), "From the desk"));
            send(&page, &[], &form)
        };
        assert_eq!(with_notes(MAX_NOTE).err(), Some(EditRefusal::TooLarge));
        let full = with_notes(550).expect("fits");
        assert_eq!(records::Contents::default().edit_as(1 << 41, |edit| full.slots.write(edit, 1 << 41)), Ok(()));
        let one_more = PageForm::new(Action::AddBooks(vec![ItemId(501)]), "");
        assert_eq!(send(&page, &[], &one_more).err(), Some(EditRefusal::TooManyBooks));
    }
}

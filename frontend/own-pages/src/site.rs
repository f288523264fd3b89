//! All pages of the shop at one moment. Pure.

use crate::page::slot;
use crate::{Page, PageId, Pick, samples};
use domain::ItemId;
use domain::fold::slug;
use std::collections::{HashMap, HashSet};
use std::sync::Arc;

#[derive(Debug, Default)]
pub struct Site {
    /// In the order of the menu and the home page.
    pages: Vec<Arc<Page>>,
    /// Where the public notes on each book are: the place of the page, and of the book on it.
    notes: HashMap<ItemId, Vec<(usize, usize)>>,
}

impl Site {
    /// `order` has the ids that staff have sorted. The other pages follow by age, and the About page comes last.
    pub(crate) fn new(mut pages: Vec<Arc<Page>>, order: &str) -> Self {
        separate_addresses(&mut pages);
        let places: HashMap<&str, usize> = order.split(' ').zip(0..).collect();
        pages.sort_by_cached_key(|page| {
            (page.id.is_about(), places.get(page.id.to_string().as_str()).copied().unwrap_or(usize::MAX))
        });
        let mut notes: HashMap<ItemId, Vec<_>> = HashMap::new();
        for (page_place, page) in pages.iter().enumerate().filter(|(_, page)| page.is_public()) {
            for (place, pick) in page.books.iter().enumerate().filter(|(_, pick)| !pick.note.is_empty()) {
                notes.entry(pick.item).or_default().push((page_place, place));
            }
        }
        Self { pages, notes }
    }

    /// Like [`Self::new`], with the sample pages as long as customers see no page of the shop's own.
    pub(crate) fn with_samples(mut pages: Vec<Arc<Page>>, order: &str) -> Self {
        if pages.iter().all(|page| !page.is_public() || page.id.is_about()) {
            pages.extend(samples::pages().map(Arc::new));
        }
        Self::new(pages, order)
    }

    /// All pages, also drafts and deleted ones.
    pub fn all(&self) -> impl Iterator<Item = &Page> {
        self.pages.iter().map(Arc::as_ref)
    }

    /// The pages that customers can open.
    pub fn public(&self) -> impl Iterator<Item = &Page> {
        self.all().filter(|page| page.is_public())
    }

    pub fn page(&self, id: &PageId) -> Option<&Page> {
        self.all().find(|page| page.id == *id)
    }

    /// The public page with this address, or else one that had it before, or else one with such a title.
    pub fn find(&self, address: &str) -> Option<&Page> {
        let address = slug(address);
        if address.is_empty() {
            return None;
        }
        self.public()
            .find(|page| page.address == address)
            .or_else(|| self.public().find(|page| page.had_address(&address)))
            .or_else(|| self.public().find(|page| slug(page.own_title()) == address))
    }

    /// The notes on a book, with their pages.
    pub fn notes(&self, item: ItemId) -> impl Iterator<Item = (&Page, &Pick)> {
        let places = self.notes.get(&item).into_iter().flatten();
        places.map(|&(page, book)| (self.pages[page].as_ref(), &self.pages[page].books[book]))
    }

    pub(crate) fn other_with_address(&self, id: &PageId, address: &str) -> Option<&Page> {
        self.all().find(|page| page.id != *id && !page.is_deleted() && page.address == address)
    }

    /// The order of the pages after one of them has moved before its neighbour.
    pub(crate) fn order_after_move_up(&self, id: &PageId) -> String {
        let movable = self.all().filter(|page| !page.is_deleted() && !page.is_sample);
        let mut order: Vec<String> = movable.map(|page| page.id.to_string()).collect();
        if let Some(place) = order.iter().position(|other| *other == id.to_string()) {
            order.swap(place, place.saturating_sub(1));
        }
        order.join(" ")
    }
}

/// Sorts pages by age. If two frontends have given one address to two pages at the same moment, the older page keeps it.
fn separate_addresses(pages: &mut [Arc<Page>]) {
    pages.sort_by_cached_key(|page| (page.is_sample, page.time(slot::CREATED)));
    let mut taken = HashSet::new();
    for page in pages.iter_mut().filter(|page| !page.is_deleted()) {
        if !taken.insert(page.address.clone()) {
            let page = Arc::make_mut(page);
            page.address = format!("{}-{}", page.address, page.id);
        }
    }
}

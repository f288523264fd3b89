//! The *offers* of an ISBN are the books that have it: a new one, and used copies with numbers of their own. These rules say which
//! of them the ISBN alone means. They return `None` where a person has to choose.

use crate::{ItemId, ItemState, Money, Register};

/// A book with the copies that are in the shop, also those that are reserved for orders.
#[derive(Clone, Debug)]
pub struct StockedOffer {
    pub book: ItemState,
    pub copies: u64,
}

/// The book of a delivery or a price list. A used copy that was entered without its condition counts as new, but has its own number.
pub fn new_book<'a>(offers: impl IntoIterator<Item = &'a ItemState>) -> Option<&'a ItemState> {
    let mut new: Vec<_> = offers.into_iter().filter(|book| book.is_new()).collect();
    // The other ones may be such used copies, so a book without a number stays the new one in the archive.
    if new.iter().any(|book| !book.is_archived()) {
        new.retain(|book| !book.is_archived() || book.sku.value.is_empty());
    }
    only(new.iter().copied()).or_else(|| {
        new.into_iter().filter(|book| book.sku.value.is_empty()).min_by_key(|book| (book.is_archived(), book.id))
    })
}

/// The book of a copy that staff sell or count.
pub fn copy_in_hand(offers: &[StockedOffer]) -> Option<ItemId> {
    match offers {
        [offer] if offer.book.is_new() => Some(offer.book.id),
        _ => only(with_copies(offers)),
    }
}

/// The book that a till sells, which can't ask. If none has copies, it is one that the catalog will refuse.
pub fn sold_at_till(offers: &[StockedOffer]) -> Option<ItemId> {
    let new = new_book(offers.iter().map(|offer| &offer.book)).map(|book| book.id);
    if with_copies(offers).next().is_none() {
        return new.or(offers.first().map(|offer| offer.book.id));
    }
    with_copies(offers).find(|id| Some(*id) == new).or_else(|| only(with_copies(offers)))
}

/// The offers among which staff choose for a copy in their hand: those with copies, or else all.
pub fn candidates(offers: &[StockedOffer]) -> impl Iterator<Item = &ItemState> {
    let is_sold_out = with_copies(offers).next().is_none();
    offers.iter().filter(move |offer| is_sold_out || offer.copies > 0).map(|offer| &offer.book)
}

/// The book that stands for all offers in the storefront's lists; `None` if there are only sold used copies.
pub fn lead<'a>(offers: impl IntoIterator<Item = &'a ItemState>) -> Option<&'a ItemState> {
    let offered: Vec<_> = offers.into_iter().filter(|book| !book.is_archived()).collect();
    let lead = *offered.iter().min_by_key(|book| (!book.is_new(), book.id))?;
    (lead.is_new() || offered.iter().any(|book| book.count() > 0)).then_some(lead)
}

/// The cheapest offer that can be bought at this time, in Unix milliseconds.
pub fn cheapest<'a>(offers: impl IntoIterator<Item = &'a ItemState>, now_ms: u64) -> Option<&'a ItemState> {
    offers
        .into_iter()
        .filter(|book| !book.is_archived() && book.count() > 0)
        .min_by_key(|book| (book.price_at(now_ms), book.id))
}

/// Returns a copy with what the new book of its ISBN has and the copy lacks, such as the cover; `None` if there is no such book.
/// Other used copies lend nothing: their pictures and descriptions may show their own flaws.
pub fn with_details<'a>(copy: &ItemState, offers: impl IntoIterator<Item = &'a ItemState>) -> Option<ItemState> {
    fn fill<T: Clone + Default + PartialEq>(own: &mut Register<T>, lent: &Register<T>) {
        if own.value == T::default() {
            own.clone_from(lent);
        }
    }
    let new = new_book(offers).filter(|new| new.id != copy.id)?;
    let mut copy = copy.clone();
    fill(&mut copy.cover, &new.cover);
    fill(&mut copy.description, &new.description);
    fill(&mut copy.subtitle, &new.subtitle);
    fill(&mut copy.series, &new.series);
    fill(&mut copy.volume, &new.volume);
    fill(&mut copy.format, &new.format);
    fill(&mut copy.translator, &new.translator);
    fill(&mut copy.illustrator, &new.illustrator);
    fill(&mut copy.edition, &new.edition);
    Some(copy)
}

/// Whether a used copy is to cost over one and a half times as much as the new book. That is more often a slip than a rarity.
pub fn is_far_above_new(used: Money, new: Money) -> bool {
    !new.is_zero() && u64::from(used.cents()) * 2 > u64::from(new.cents()) * 3
}

fn with_copies(offers: &[StockedOffer]) -> impl Iterator<Item = ItemId> {
    offers.iter().filter(|offer| offer.copies > 0).map(|offer| offer.book.id)
}

fn only<T>(mut items: impl Iterator<Item = T>) -> Option<T> {
    items.next().filter(|_| items.next().is_none())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Condition::{self, Good, New};

    /// The ids for a delivery, a copy in hand, and a till; 0 for a question.
    fn choices(offers: &[(Condition, &str, u64)]) -> [u32; 3] {
        let offer = |(id, &(condition, sku, copies)): (u32, &(Condition, &str, u64))| {
            let mut book = ItemState::unknown(ItemId(id));
            book.condition.value = condition;
            book.sku.value = sku.into();
            StockedOffer { book, copies }
        };
        let offers: Vec<_> = (1..).zip(offers).map(offer).collect();
        let new = new_book(offers.iter().map(|offer| &offer.book)).map(|book| book.id);
        [new, copy_in_hand(&offers), sold_at_till(&offers)].map(|id| id.map_or(0, |id| id.0))
    }

    #[test]
    fn an_isbn_means_a_used_copy_only_if_nothing_else_is_there() {
        assert_eq!(choices(&[(New, "N1", 0)]), [1, 1, 1]);
        assert_eq!(choices(&[(Good, "U1", 1), (New, "", 2)]), [2, 0, 2]);
        assert_eq!(choices(&[(Good, "U1", 1), (New, "", 0)]), [2, 1, 1]);
        assert_eq!(choices(&[(Good, "U1", 1), (Good, "U2", 1), (New, "", 0)]), [3, 0, 0]);
        assert_eq!(choices(&[(Good, "U1", 0)]), [0, 0, 1]);
    }

    #[test]
    fn copies_without_a_condition_are_told_by_their_numbers() {
        assert_eq!(choices(&[(New, "U1", 0), (New, "U2", 1)]), [0, 2, 2]);
        assert_eq!(choices(&[(New, "U1", 1), (New, "", 1)]), [2, 0, 2]);
    }
}

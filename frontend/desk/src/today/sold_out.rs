//! The titles whose last copy was sold in the last days.

use crate::reports::sellers::SoldTitle;
use desk_frame::access::Desk;
use desk_frame::reports::period::last_days;
use domain::Problem;

const DAYS: i32 = 7;
/// Maximum titles whose stock is looked up, unless the operator asks for all.
const MAX_LOOKUPS: u32 = 100;
/// Maximum titles that the page names, unless the operator asks for all.
const MAX_TITLES: usize = 5;

/// The sold-out titles, the most sold first.
#[derive(Default)]
pub(super) struct SoldOut {
    pub(super) titles: Vec<SoldTitle>,
    /// Whether there may be more.
    pub(super) is_cut_short: bool,
}

impl SoldOut {
    pub(super) async fn load(desk: &Desk, wants_all: bool) -> Result<Self, Problem> {
        let week = last_days(&desk.settings(), DAYS);
        let (max_lookups, max_titles) = if wants_all { (u32::MAX, usize::MAX) } else { (MAX_LOOKUPS, MAX_TITLES) };
        let sold = desk.shop.order_reader.top_sellers(week.first, week.last, max_lookups).await?;
        let books = sold.iter().filter_map(|seller| Some((seller.book.as_ref()?, seller.copies)));
        let mut sold_out = books.filter(|(book, _)| book.state().count() == 0 && book.state().can_be_reordered());
        let titles =
            sold_out.by_ref().take(max_titles).map(|(book, copies)| SoldTitle::new(desk.texts, book, copies)).collect();
        Ok(Self { titles, is_cut_short: sold_out.next().is_some() || sold.len() >= max_lookups as usize })
    }
}

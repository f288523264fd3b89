//! The line below a list: which of its orders the page shows, and the links to the pages around it.

use super::query::{ListQuery, PAGE_SIZE};
use shop::order_reader::listing::OrderPage;
use text::Texts;
use web::page::Frame;

/// The position of a page in its list.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Pager {
    /// `51–100 of 311 orders`.
    pub(crate) range: String,
    /// `Page 2 of 7`.
    pub(crate) position: String,
    /// The address of the previous page.
    pub(crate) previous: Option<String>,
    /// The address of the next page.
    pub(crate) next: Option<String>,
    pub(crate) sequence: Sequence,
}

/// The labels of the links to the previous and to the next page.
pub(crate) struct PagerLabels {
    pub(crate) previous: &'static str,
    pub(crate) next: &'static str,
}

/// What comes first in a list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Sequence {
    #[default]
    Newest,
    Oldest,
    BestMatch,
}

impl Pager {
    /// The pager of a page that shows `shown` orders.
    pub(crate) fn new(texts: Texts, query: &ListQuery, part: &OrderPage, shown: usize) -> Self {
        let words = texts.desk_lists();
        let last = part.skipped + shown as u64;
        let earlier_pages = part.skipped.div_ceil(PAGE_SIZE.into());
        let number = earlier_pages + 1;
        let pages = number + part.total.saturating_sub(last).div_ceil(PAGE_SIZE.into());
        let total = words.orders().format(part.total);
        let total = if part.is_total_capped { words.more_than(total) } else { total };
        let next = match (query.after, part.next) {
            (Some(_), Some(after)) => ListQuery { after: Some(after), ..query.at_page(1) },
            _ => query.at_page(number + 1),
        };
        Self {
            range: if pages == 1 {
                total
            } else {
                words.range(texts.number(part.skipped + 1), texts.number(last), total)
            },
            position: if part.is_total_capped { String::new() } else { words.page_of(number, pages) },
            previous: (earlier_pages > 0).then(|| query.at_page(earlier_pages).href()),
            next: (number < pages || part.is_total_capped).then(|| next.href()),
            sequence: match query.tab {
                _ if !query.search.is_empty() => Sequence::BestMatch,
                tab if tab.is_work_list() => Sequence::Oldest,
                _ => Sequence::Newest,
            },
        }
    }

    pub(crate) const fn labels(&self, frame: &Frame) -> PagerLabels {
        let words = frame.texts.desk_lists();
        match self.sequence {
            Sequence::Newest => PagerLabels { previous: words.newer(), next: words.older() },
            Sequence::Oldest => PagerLabels { previous: words.older(), next: words.newer() },
            Sequence::BestMatch => PagerLabels { previous: words.previous(), next: words.next() },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::ENGLISH;

    fn pager(skipped: u64, shown: usize, total: u64, is_total_capped: bool) -> [String; 4] {
        let part = OrderPage { skipped, total, is_total_capped, ..OrderPage::default() };
        let pager = Pager::new(ENGLISH, &ListQuery::default(), &part, shown);
        [pager.range, pager.position, pager.previous.unwrap_or_default(), pager.next.unwrap_or_default()]
    }

    #[test]
    fn a_page_links_to_those_around_it() {
        assert_eq!(pager(0, 1, 1, false), ["1 order", "Page 1 of 1", "", ""]);
        assert_eq!(
            pager(50, 50, 101, false),
            ["51–100 of 101 orders", "Page 2 of 3", "/desk/orders", "/desk/orders?page=3"]
        );
        assert_eq!(pager(100, 1, 101, false), ["101–101 of 101 orders", "Page 3 of 3", "/desk/orders?page=2", ""]);
    }

    #[test]
    fn a_search_that_stopped_counting_has_a_next_page() {
        assert_eq!(
            pager(50, 50, 100, true),
            ["51–100 of more than 100 orders", "", "/desk/orders", "/desk/orders?page=3"]
        );
    }
}

//! The parts of the page "Purchasing". This module does no I/O.

use super::form::SupplyForm;
use crate::orders::badges::Badge;
use askama::Template;
use desk_frame::access::Desk;
use domain::discount::RegularPrice;
use domain::supplier::Supplier;
use domain::supply::Supply;
use domain::waiting::Expectation;
use domain::{ItemId, ItemState, Money};
use shop::books::browse::Book;
use shop::stock::order_book::OrderBook;
use shop::stock::purchasing::{Proposal, WaitingLine};
use std::collections::BTreeMap;
use text::Texts;
use uuid::Uuid;
use web::page::cover_href;

/// Maximum orders that a row names. The page of the title has all.
const MAX_NAMED_ORDERS: usize = 3;

/// The first orders that wait for a title.
#[derive(Template)]
#[template(path = "parts/desk/to_order/waiting_orders.html")]
pub(super) struct WaitingOrders<'a> {
    texts: Texts,
    item: ItemId,
    named: Vec<WaitingLine<'a>>,
    others: u64,
}

impl<'a> WaitingOrders<'a> {
    pub(super) fn new(texts: Texts, item: ItemId, lines: &[WaitingLine<'a>]) -> Self {
        let (named, others) = lines.split_at(lines.len().min(MAX_NAMED_ORDERS));
        Self { texts, item, named: named.into(), others: others.len() as u64 }
    }
}

#[derive(Template)]
#[template(path = "parts/desk/to_order/supply_book.html")]
pub(super) struct BookCell {
    pub(super) item: ItemId,
    pub(super) title: String,
    cover: String,
    details: String,
}

impl BookCell {
    pub(super) fn new(texts: Texts, book: &Book) -> Self {
        let state = book.state();
        let details: Vec<_> =
            [texts.authors(&state.authors.value), state.number()].into_iter().filter(|part| !part.is_empty()).collect();
        Self { item: state.id, title: texts.offer_title(state), cover: cover_href(book), details: details.join(" · ") }
    }
}

pub(super) struct ProposalRow<'a> {
    pub(super) book: BookCell,
    pub(super) orders: WaitingOrders<'a>,
    /// Why it is proposed for the shelf.
    pub(super) reason: Option<String>,
    /// Whether staff have added it.
    pub(super) is_added: bool,
    pub(super) availability: Badge,
    pub(super) price_change: Option<String>,
    pub(super) on_order: u64,
    pub(super) is_ticked: bool,
    pub(super) copies: String,
}

/// The form of one supplier.
pub(super) struct SupplierCard<'a> {
    pub(super) supplier: String,
    pub(super) hint: String,
    pub(super) key: Uuid,
    pub(super) code: String,
    pub(super) rows: Vec<ProposalRow<'a>>,
    /// The ticked titles and copies.
    pub(super) sum: String,
}

/// What the rows are made from.
pub(super) struct RowSource<'a> {
    pub(super) desk: &'a Desk,
    pub(super) ordered: &'a OrderBook,
    pub(super) waiting: &'a BTreeMap<ItemId, Vec<WaitingLine<'a>>>,
    pub(super) form: &'a SupplyForm,
}

impl<'a> RowSource<'a> {
    fn lines(&self, item: ItemId) -> &'a [WaitingLine<'a>] {
        self.waiting.get(&item).map_or(&[], Vec::as_slice)
    }

    pub(super) fn orders(&self, item: ItemId) -> WaitingOrders<'a> {
        WaitingOrders::new(self.desk.texts, item, self.lines(item))
    }

    /// A shop without suppliers has one card for all titles.
    pub(super) fn card(&self, supplier: Option<&Supplier>, proposals: &[Proposal]) -> SupplierCard<'a> {
        let name = supplier.map_or("", |supplier| &supplier.name);
        let rows: Vec<_> =
            proposals.iter().filter(|proposal| proposal.supplier == name).map(|proposal| self.row(proposal)).collect();
        let is_sent = self.form.supplier == name && !self.form.key.is_nil();
        SupplierCard {
            supplier: name.into(),
            hint: supplier
                .map_or_else(|| self.desk.texts.desk_supply().set_suppliers().into(), |supplier| self.hint(supplier)),
            key: if is_sent { self.form.key } else { Uuid::new_v4() },
            code: if is_sent { self.form.code.clone() } else { String::new() },
            sum: sum(
                self.desk.texts,
                &rows.iter().filter(|row| row.is_ticked).map(|row| row.copies.parse().unwrap_or(0)).collect::<Vec<_>>(),
            ),
            rows,
        }
    }

    fn hint(&self, supplier: &Supplier) -> String {
        let texts = self.desk.texts;
        let words = texts.desk_supply();
        let now = self.desk.settings().now();
        let day = texts.near_day(supplier.delivery_day(&now));
        let delivery = if let Some(time) = supplier.cut_off.filter(|_| supplier.takes_orders(&now)) {
            words.order_by(texts.time_of_day(time), day)
        } else {
            words.order_for(day)
        };
        match self.desk.shop.books.sourcing.list_day(supplier) {
            Some(day) => format!("{delivery} · {}", words.list_of(texts.day(day))),
            None => delivery,
        }
    }

    fn availability(&self, book: &ItemState) -> Badge {
        let words = self.desk.texts.desk_supply();
        let settings = self.desk.settings();
        match Supply::new(book, self.desk.shop.books.sourcing.source(book, &settings), &settings.now()) {
            Supply::Orderable(Expectation::By(_)) => Badge::new(words.available(), "badge state good full"),
            Supply::Unknown | Supply::Orderable(Expectation::Usually(..)) => Badge::new(words.not_known(), "badge"),
            Supply::Orderable(expectation) => Badge::new(self.desk.texts.wait_date(expectation), "badge state wait"),
            Supply::Unobtainable => Badge::new(words.unobtainable(), "badge state bad"),
        }
    }

    pub(super) fn price_change(&self, book: &ItemState) -> Option<String> {
        let money = |price: Money| self.desk.money(price.cents().into());
        let sold =
            self.lines(book.id).iter().flat_map(|line| &line.listed.order.lines).filter(|line| line.item == book.id);
        let mut regular = sold.map(|line| line.regular.map_or(line.cost, RegularPrice::price));
        let former = regular.find(|price| *price != book.cost.value)?;
        Some(self.desk.texts.desk_supply().price_changed(money(former), money(book.cost.value)))
    }

    fn row(&self, proposal: &Proposal) -> ProposalRow<'a> {
        let words = self.desk.texts.desk_supply();
        let book = proposal.book.state();
        let typed = self.form.copies.get(&book.id);
        ProposalRow {
            book: BookCell::new(self.desk.texts, &proposal.book),
            orders: self.orders(book.id),
            reason: proposal.is_reorder.then(|| words.sold_out(proposal.copies)),
            is_added: self.ordered.wishes.get(&book.id).is_some_and(|wish| wish.copies > 0),
            availability: self.availability(book),
            price_change: self.price_change(book),
            on_order: self.ordered.on_order(book.id),
            is_ticked: typed.map_or(!proposal.is_reorder, |_| self.form.ticks.contains(&book.id)),
            copies: typed.cloned().unwrap_or_else(|| proposal.copies.to_string()),
        }
    }
}

/// Returns `3 titles, 6 copies`.
pub(super) fn sum(texts: Texts, copies: &[u32]) -> String {
    format!(
        "{}, {}",
        texts.titles(copies.len() as u64),
        texts.used_books().copies().format(copies.iter().copied().map(u64::from).sum())
    )
}

//! The lines of an order, as the pages of customers and of the desk show them.

use domain::ItemId;
use domain::order::Order;
use shop::Shop;
use text::Texts;

/// A line of an order.
pub struct OrderLine {
    /// The book.
    pub item: ItemId,
    /// The title at the time of the sale; in an anonymous order, the current one.
    pub title: String,
    /// The ordered copies.
    pub quantity: u32,
    /// The price of one copy.
    pub price: String,
    /// The price of all copies; zero if the line is cancelled.
    pub sum: String,
    /// Whether the line is cancelled.
    pub is_cancelled: bool,
    /// `cancelled`, `withdrawn`, `1 returned`, or empty.
    pub remark: String,
}

impl OrderLine {
    /// Returns all lines, also cancelled ones.
    pub async fn all(shop: &Shop, texts: Texts, order: &Order) -> Vec<Self> {
        let books = shop.orders.books(order).await;
        let lines = order.lines.iter().zip(books).map(|(line, book)| {
            let (item, quantity, is_cancelled) = (line.item, line.quantity.units(), order.is_line_cancelled(line.item));
            let current = book.filter(|_| order.sold_book(item).is_none()).map(|book| book.state().title.value.clone());
            Self {
                item,
                title: current.unwrap_or_else(|| texts.sold_title(order, item)),
                quantity,
                price: texts.money(line.cost.cents().into(), &shop.currency),
                sum: texts.money(if is_cancelled { 0 } else { line.cost.times(quantity) }, &shop.currency),
                is_cancelled,
                remark: match order.returned_units(item) {
                    0 if is_cancelled => texts.orders().line_cancelled().into(),
                    0 if order.is_withdrawn(item) => texts.orders().line_withdrawn().into(),
                    0 => String::new(),
                    copies => texts.orders().line_returned(copies),
                },
            }
        });
        lines.collect()
    }

    /// Returns the lines that are not cancelled.
    pub async fn open(shop: &Shop, texts: Texts, order: &Order) -> Vec<Self> {
        Self::all(shop, texts, order).await.into_iter().filter(|line| !line.is_cancelled).collect()
    }

    /// Returns `2 × Emma`.
    pub fn counted(&self) -> String {
        format!("{} × {}", self.quantity, self.title)
    }
}

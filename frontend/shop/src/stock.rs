//! The copies that the shop has or expects, and the orders that wait for them.

pub mod inventory;
pub mod on_order;
pub mod order_book;
pub mod purchasing;
pub mod queues;
pub(crate) mod split_delivery;
pub mod unrecognised;

pub struct StockServices {
    pub inventory: inventory::Inventory,
    pub on_order: on_order::OnOrder,
    pub purchasing: purchasing::Purchasing,
    pub unrecognised: unrecognised::UnrecognisedBooks,
}

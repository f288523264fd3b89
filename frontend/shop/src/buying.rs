//! The ways to an order: carts, lists, the checkout and the counter.

pub mod cart;
pub mod checkout;
pub mod codes;
pub mod counter;
pub mod gifts;

pub struct BuyingServices {
    pub carts: cart::Carts,
    pub checkout: std::sync::Arc<checkout::Checkout>,
    pub codes: codes::Codes,
    pub counter: counter::Counter,
    pub lists: lists::Lists,
    /// Marks on gift lists for books that were bought elsewhere.
    pub marks: gifts::Marks,
    /// Signs the contexts of carts and lists.
    pub contexts: session::contexts::Contexts,
}

//! The requests of customers, and the possible answers.

use domain::ItemId;
use public_api::classic::BoughtOrder;
use std::sync::Arc;
use uuid::Uuid;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    /// Look up a book.
    Lookup(ItemId),
    /// List the books of a topic.
    Search(Arc<str>),
    /// Buy one unit.
    Buy(Purchase),
    /// Put one unit into a new cart. The purchase of that cart follows at once.
    FillCart(Purchase),
    ReadList(Uuid),
    /// Replace the content of a list with ten books.
    WriteList(Uuid),
}

/// A purchase of one unit of a book.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Purchase {
    /// The idempotency key, which is the same in repeated requests.
    pub(crate) key: Uuid,
    pub(crate) item: ItemId,
    /// The session cookie of the cart that contains the book; `None` for a direct purchase.
    pub(crate) cart: Option<Arc<str>>,
    /// Whether the checkout of the cart names a customer with an address.
    pub(crate) has_customer: bool,
}

impl Question {
    /// Returns the name of the request's kind.
    pub(crate) fn kind(&self) -> &'static str {
        match self {
            Self::Lookup(_) => "lookup",
            Self::Search(_) => "search",
            Self::Buy(_) => "buy",
            Self::FillCart(_) => "checkout",
            Self::ReadList(_) => "read",
            Self::WriteList(_) => "write",
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Answer {
    /// The content, or the reason for the failure.
    pub(crate) reply: Result<ShopReply, Failed>,
    /// Whether it came from the frontend's cache, according to its header.
    pub(crate) cached: bool,
    /// The cookie that it sets, as `name=value`.
    pub(crate) cookie: Option<Arc<str>>,
}

impl From<Failed> for Answer {
    fn from(failed: Failed) -> Self {
        Self { reply: Err(failed), cached: false, cookie: None }
    }
}

/// A valid answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ShopReply {
    /// A read or write succeeded.
    Read,
    /// The purchase is confirmed.
    Bought(BoughtOrder),
    /// The book is sold out. This is a valid answer, without an order.
    SoldOut,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Failed {
    /// The reason. Failures of one kind have the same text.
    pub(crate) reason: String,
    /// For a purchase: whether it surely did not happen.
    pub(crate) definite: bool,
}

//! The limits that a public shop sets for each visitor.

/// The limit that keeps a visitor from ordering.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VisitorLimit {
    /// The order alone has more than the unpaid copies of a day.
    LargeOrder,
    /// It would exceed them together with so many copies in earlier orders of its network.
    Network { ordered: u32 },
    /// The same for its mailbox. That may be another person's, so the number is not told.
    Mailbox,
    /// The network has used too many e-mail addresses in a day.
    Recipients,
    /// Staff have blocked the sender.
    Blocked,
}

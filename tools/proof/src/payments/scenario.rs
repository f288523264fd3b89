//! The bounds of a run: who takes part, what people do, what fails, and which rule is left out.

use super::action::Deed;
use clap::ValueEnum;
use domain::online_payment::PAYMENT_WINDOW_MS;
use domain::{DAY_MS, MINUTE_MS};
use order_rules::online_payment::rounds::ROUND_MS;

/// The copies of the order's one book.
pub(super) const COPIES: u32 = 2;
pub(super) const DELIVERY_CENTS: u64 = 400;
/// A time after all deadlines, in Unix milliseconds.
pub(super) const END_MS: u64 = Sale::FIRST.at_ms + DAY_MS;

/// The bounds of a run.
#[derive(Clone, Copy, Debug)]
pub struct Scenario {
    /// The state in which the order begins.
    pub start: Start,
    pub first_sale: Sale,
    pub frontends: usize,
    /// Number of order replicas.
    pub replicas: usize,
    /// What the customer and staff may do. The customer may always pay.
    pub deeds: &'static [Deed],
    /// Maximum number of faults of each kind.
    pub faults: Faults,
    /// Another sale of the order, with which the last replica begins.
    pub second_sale: Option<Sale>,
    /// Whether refunds can be pending or fail late, and frontends review the payment.
    pub has_reviews: bool,
    /// The rule that is left out.
    pub without: Option<Rule>,
}

/// The state in which the order begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    /// Sold, and unknown to the provider.
    Placed,
    /// Paid, and past its deadline.
    Paid,
    /// Paid, past its deadline, and shipped.
    Shipped,
}

/// Numbers of faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Faults {
    /// Disks of order replicas that are lost with their events.
    pub lost_disks: u8,
    /// Errors of the provider, and keys of sessions that it forgets.
    pub errors: u8,
    /// Requests that are still under way after their timeout, at one time. Any number may follow each other.
    pub late_requests: u8,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Sale {
    /// The catalog that sold. Of two sales, replicas keep that of the smaller one.
    pub catalog: u8,
    /// The time in Unix milliseconds.
    pub at_ms: u64,
    /// The price of one copy.
    pub copy_cents: u64,
    /// Whether the order has waited for its book. It is released at once, and has two rounds.
    pub has_rounds: bool,
    /// Whether it waits for its book, and is paid at once. It is released at any time.
    pub is_prepaid: bool,
}

impl Sale {
    pub(super) const FIRST: Self =
        Self { catalog: 2, at_ms: 10 * DAY_MS, copy_cents: 1000, has_rounds: false, is_prepaid: false };

    /// A sale that replaces the first one.
    const fn second(minutes_later: u64, copy_cents: u64) -> Self {
        Self { catalog: 1, at_ms: Self::FIRST.at_ms + minutes_later * MINUTE_MS, copy_cents, ..Self::FIRST }
    }

    pub(super) const fn deadline_ms(self) -> u64 {
        self.at_ms + PAYMENT_WINDOW_MS + if self.has_rounds { ROUND_MS } else { 0 }
    }

    pub(super) const fn session_ends_ms(self) -> [u64; 2] {
        [self.at_ms + PAYMENT_WINDOW_MS, self.deadline_ms()]
    }

    /// The price of these copies with their delivery. The model computes it by itself, to judge the product's amounts.
    pub(super) fn price_cents(self, copies: u32) -> u64 {
        if copies == 0 { 0 } else { u64::from(copies) * self.copy_cents + DELIVERY_CENTS }
    }
}

/// A rule that the model's frontends or replicas can leave out. The numbers are those of `order_rules::online_payment::steps`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Rule {
    /// 1: all requests for the session have one key.
    SessionKey,
    /// 2: the session ends at the order's deadline, however late it is opened.
    FixedDeadline,
    /// 3: the deadline alone does not end the wait.
    ProviderDecides,
    /// 4: a session that can't be opened is searched.
    Search,
    /// 4: the provider's clock says when the search is over.
    ProviderClock,
    /// 5: the session of a cancelled order is closed.
    Close,
    /// 5: a cancelled order still waits for the provider's answer.
    CollectCancelled,
    /// 5: staff record a payment in the shop only after the session has ended.
    CloseBeforeCash,
    /// 6: the provider's refunds are listed before one is requested.
    ListRefunds,
    /// 6: requests after the same list have the same key.
    RefundKey,
    /// An order is packed only after its payment.
    PackPaid,
    /// Refunds are read before packing, and again after they were made.
    Review,
    /// The release of a prepaid order begins no round.
    PrepaidRelease,
    /// The second part of a prepaid order is released only when the first has paid its copy back.
    RefundFirst,
}

/// A named scenario. Each combines a few kinds of events, because all of them together have too many states for a test.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Story {
    /// The order is paid and packed, or lapses. A disk is lost.
    Payment,
    /// The provider fails while the customer pays or cancels.
    FailingProvider,
    /// The customer cancels while they can pay, at replicas that are disconnected.
    Cancellation,
    /// The same at one replica, which loses its disk.
    LostCancellation,
    /// The customer cancels a paid order copy by copy. A refund fails, and staff step in.
    FailingRefund,
    /// A refund is pending, or fails after its success.
    LateRefund,
    /// The owner refunds at the provider while the order is packed or cancelled.
    RefundAtProvider,
    /// Staff credit two returns. A disk is lost.
    Returns,
    /// A refund fails at replicas that are disconnected.
    Obstacle,
    /// The same at one replica, which loses its disk.
    LostObstacle,
    /// The order is sold again ten minutes later.
    SecondSale,
    /// The same at a lower price, with one frontend.
    CheaperSecondSale,
    /// A released order is paid in one of two rounds, or lapses. A disk is lost.
    Rounds,
    /// The customer cancels such an order at a replica that loses its disk.
    CancelledRounds,
    /// The customer comes to pay in the shop, and may pay online at the same moment. The replicas are disconnected.
    PaidInShop,
    /// The same for a released order with two rounds, at one replica.
    RoundsPaidInShop,
    /// A preorder is paid, released and packed in any order, or lapses. A disk is lost.
    Preorder,
    /// Staff split a preorder before or after its payment, and the moved copy arrives. A refund fails.
    SplitPreorder,
    /// All events of one sale together, for a search within a time limit.
    Everything,
    /// A limit: the order is sold again more than 30 minutes later.
    LateSecondSale,
    /// A limit: the order is sold again at a higher price.
    DearerSecondSale,
    /// A limit: staff refund by hand whenever the order allows it.
    UncheckedRefund,
}

impl Story {
    /// The stories in which the tests expect all properties to hold.
    pub const TESTED: [Self; 18] = [
        Self::Preorder,
        Self::SplitPreorder,
        Self::PaidInShop,
        Self::RoundsPaidInShop,
        Self::Rounds,
        Self::CancelledRounds,
        Self::Payment,
        Self::FailingProvider,
        Self::Cancellation,
        Self::LostCancellation,
        Self::FailingRefund,
        Self::LateRefund,
        Self::RefundAtProvider,
        Self::Returns,
        Self::Obstacle,
        Self::LostObstacle,
        Self::SecondSale,
        Self::CheaperSecondSale,
    ];

    pub fn scenario(self) -> Scenario {
        use Deed::{AskForMovedCopy, Release};
        use Deed::{CancelCopy, CancelOrder, ClearObstacle, CreditReturn, Pack, Ship, TakeCash, Waive};
        use Deed::{RefundAtProvider, RefundByHand, RefundUnasked, RefundUnchecked};

        let none = Faults { lost_disks: 0, errors: 0, late_requests: 0 };
        let placed = Scenario {
            start: Start::Placed,
            first_sale: Sale::FIRST,
            frontends: 2,
            replicas: 2,
            deeds: &[],
            faults: none,
            second_sale: None,
            has_reviews: false,
            without: None,
        };
        let paid = Scenario { start: Start::Paid, ..placed };
        let released = Scenario {
            first_sale: Sale { has_rounds: true, ..Sale::FIRST },
            replicas: 1,
            faults: Faults { lost_disks: 1, ..none },
            ..placed
        };
        let preorder = Scenario { first_sale: Sale { is_prepaid: true, ..Sale::FIRST }, replicas: 1, ..placed };
        match self {
            Self::Preorder => Scenario { deeds: &[Release, Pack], faults: released.faults, ..preorder },
            Self::SplitPreorder => Scenario {
                frontends: 1,
                deeds: &[CancelCopy, Release, AskForMovedCopy, ClearObstacle],
                faults: Faults { errors: 1, ..none },
                ..preorder
            },
            Self::PaidInShop => Scenario { frontends: 1, deeds: &[Waive, TakeCash, Pack], ..placed },
            Self::RoundsPaidInShop => Scenario { deeds: &[Waive, TakeCash, Pack], faults: none, ..released },
            Self::Rounds => Scenario { deeds: &[Pack], ..released },
            Self::CancelledRounds => Scenario { deeds: &[CancelOrder], ..released },
            Self::Payment => Scenario { deeds: &[Pack], faults: Faults { lost_disks: 1, ..none }, ..placed },
            Self::FailingProvider => Scenario {
                replicas: 1,
                deeds: &[CancelOrder, ClearObstacle],
                faults: Faults { errors: 1, late_requests: 1, ..none },
                ..placed
            },
            Self::Cancellation => Scenario { deeds: &[CancelOrder], ..placed },
            Self::LostCancellation => {
                Scenario { replicas: 1, deeds: &[CancelOrder], faults: Faults { lost_disks: 1, ..none }, ..placed }
            }
            Self::FailingRefund => Scenario {
                replicas: 1,
                deeds: &[CancelCopy, CancelOrder, ClearObstacle, RefundByHand, RefundAtProvider],
                faults: Faults { errors: 1, late_requests: 1, ..none },
                ..paid
            },
            Self::LateRefund => Scenario {
                replicas: 1,
                deeds: &[CancelOrder, ClearObstacle, RefundByHand],
                faults: Faults { errors: 1, ..none },
                has_reviews: true,
                ..paid
            },
            Self::RefundAtProvider => Scenario {
                replicas: 1,
                deeds: &[RefundUnasked, Pack, CancelOrder, ClearObstacle],
                has_reviews: true,
                ..paid
            },
            Self::Returns => Scenario {
                start: Start::Shipped,
                deeds: &[CreditReturn],
                faults: Faults { lost_disks: 1, ..none },
                ..placed
            },
            Self::Obstacle => {
                Scenario { deeds: &[CancelCopy, ClearObstacle], faults: Faults { errors: 1, ..none }, ..paid }
            }
            Self::LostObstacle => Scenario {
                replicas: 1,
                deeds: &[CancelCopy, ClearObstacle],
                faults: Faults { lost_disks: 1, errors: 1, ..none },
                ..paid
            },
            Self::SecondSale => Scenario { second_sale: Some(Sale::second(10, 1000)), ..placed },
            Self::CheaperSecondSale => {
                Scenario { frontends: 1, deeds: &[Pack], second_sale: Some(Sale::second(10, 800)), ..placed }
            }
            Self::Everything => Scenario {
                deeds: &[CancelCopy, CancelOrder, Pack, Ship, CreditReturn, ClearObstacle],
                faults: Faults { lost_disks: 1, errors: 1, late_requests: 1 },
                has_reviews: true,
                ..placed
            },
            Self::LateSecondSale => Scenario { frontends: 1, second_sale: Some(Sale::second(40, 1000)), ..placed },
            Self::DearerSecondSale => Scenario { frontends: 1, second_sale: Some(Sale::second(10, 1200)), ..placed },
            Self::UncheckedRefund => Scenario {
                replicas: 1,
                deeds: &[CancelCopy, RefundUnchecked],
                faults: Faults { errors: 1, ..none },
                ..paid
            },
        }
    }
}

impl Scenario {
    pub(super) fn sales(&self) -> impl Iterator<Item = Sale> {
        std::iter::once(self.first_sale).chain(self.second_sale)
    }

    pub(super) fn omits(&self, rule: Rule) -> bool {
        self.without == Some(rule)
    }
}

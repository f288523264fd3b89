//! The bounds of a run: which orders there are, what people do, what fails, and which rule is left out.

use clap::ValueEnum;

/// The price of a copy. Each order has two.
pub(super) const COPY_CENTS: u64 = 1000;
/// Enough for one order, and for a second one after a copy has been refunded.
pub(super) const CARD_CENTS: u64 = 3 * COPY_CENTS;

/// The bounds of a run.
#[derive(Clone, Copy, Debug)]
pub struct Scenario {
    /// Whether the balance is a single-use code instead of a card.
    pub is_code: bool,
    /// For each order, what its sales want from the balance. A sale's position is its catalog. If an order has two, each is at
    /// first known to its catalog, and to the order replica with the same index.
    pub orders: &'static [&'static [u64]],
    /// For each order, what the customer and staff may do.
    pub deeds: &'static [&'static [Deed]],
    /// Maximum attempts at one time. A request that arrives late is an attempt whose answer is never recorded.
    pub attempts: usize,
    /// Number of order replicas.
    pub replicas: usize,
    /// Number of catalogs that believe that they decide about balances.
    pub deciders: usize,
    /// Whether a catalog may stop and hand over to the other one.
    pub has_handovers: bool,
    /// The tier that may lose a disk.
    pub lost_disk: Option<Tier>,
    /// The rule that is left out.
    pub without: Option<Rule>,
}

impl Scenario {
    pub(super) fn omits(&self, rule: Rule) -> bool {
        self.without == Some(rule)
    }

    /// The card's cents, or the code's uses.
    pub(super) const fn limit(&self) -> u64 {
        if self.is_code { 1 } else { CARD_CENTS }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Tier {
    Catalog,
    Order,
}

/// What the customer or staff do with an order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    Pack,
    Ship,
    /// The customer or staff cancel the order, or it lapses.
    Cancel,
    /// One of the two copies is cancelled.
    CancelCopy,
    /// Staff credit a returned copy.
    ReturnCopy,
    /// Staff take the card as the payment for the whole order.
    TakeCard,
}

/// A rule that the model's catalogs, order replicas or frontends can leave out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Rule {
    /// A catalog waits until every catalog has stored its entries.
    Wait,
    /// After that wait, it reads all journals again.
    SecondReading,
    /// After that wait, it looks at the balance again before it confirms a draw.
    Confirmation,
    /// A catalog returns the draw of a cancelled order only if no sale of it can be shipped.
    CancellationCheck,
    /// An order is packed only after its draws are confirmed.
    PackDrawn,
    /// A cancelled order also returns a draw that was refused.
    ReturnRefused,
    /// A refund is a running total, not an amount to add.
    RunningTotal,
    /// Before a catalog's actor is retired, the order replicas read each other's journals.
    RetirementReading,
}

/// A named scenario. Each combines a few kinds of events, because all of them together have too many states for a test.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Story {
    /// Two orders compete for a card, one can be cancelled, and a catalog loses its disk.
    Card,
    /// Two orders compete for a single-use code, and a catalog loses its disk.
    Code,
    /// Two orders compete for a card, one can be cancelled, and both catalogs decide.
    TwoDeciders,
    /// The same for a single-use code.
    TwoCodeDeciders,
    /// One order gets refunds, which another one spends.
    Refunds,
    /// An order is shipped or cancelled at two order replicas, and one loses its disk.
    LostEvents,
    /// The same with partial refunds.
    LostRefund,
    /// An order has a sale with a card and one without. One can be cancelled while the other is shipped.
    SecondSale,
    /// An order has two sales that want different amounts. It is shipped, reduced or cancelled.
    TwoAmounts,
    /// Each of two order replicas shows one such sale, and a copy is cancelled.
    ReducedSecondSale,
    /// The larger draw of a second sale competes with another order.
    RefusedSecondSale,
    /// A card that staff take for an order competes with another order.
    CardAtDesk,
    /// Only one of two sales has a code, for which another order competes.
    SecondSaleWithCode,
    /// A catalog loses a step of an order that only one of two order replicas knows.
    LostStep,
    /// Two orders compete for a card, one can be cancelled, and the catalogs stop in turn.
    Handover,
    /// The catalogs stop in turn while an order has two sales, one of them without a card.
    HandoverWithSecondSale,
    /// Two orders compete for a single-use code, and a stand-in loses the only disk that has a draw.
    LostStandIn,
}

impl Story {
    /// The stories in which all properties hold.
    pub const TESTED: [Self; 15] = [
        Self::Card,
        Self::Code,
        Self::TwoDeciders,
        Self::TwoCodeDeciders,
        Self::Refunds,
        Self::LostEvents,
        Self::LostRefund,
        Self::SecondSale,
        Self::TwoAmounts,
        Self::ReducedSecondSale,
        Self::RefusedSecondSale,
        Self::CardAtDesk,
        Self::LostStep,
        Self::Handover,
        Self::HandoverWithSecondSale,
    ];

    pub fn scenario(self) -> Scenario {
        use Deed::{Cancel, CancelCopy, Pack, ReturnCopy, Ship, TakeCard};
        const ALL: u64 = 2 * COPY_CENTS;
        let race = Scenario {
            is_code: false,
            orders: &[&[ALL], &[ALL]],
            deeds: &[&[Cancel], &[Pack, Ship]],
            attempts: 2,
            replicas: 1,
            deciders: 1,
            has_handovers: false,
            lost_disk: None,
            without: None,
        };
        let code = Scenario { is_code: true, orders: &[&[1], &[1]], deeds: &[&[Pack, Ship], &[Pack, Ship]], ..race };
        let single = Scenario { orders: &[&[ALL]], deeds: &[&[Pack, Ship, Cancel]], replicas: 2, ..race };
        let two_sales = Scenario { orders: &[&[COPY_CENTS, ALL]], attempts: 1, ..single };
        match self {
            Self::Card => Scenario { lost_disk: Some(Tier::Catalog), ..race },
            Self::Code => Scenario { lost_disk: Some(Tier::Catalog), ..code },
            Self::TwoDeciders => Scenario { deciders: 2, ..race },
            Self::TwoCodeDeciders => Scenario { deeds: &[&[Pack, Ship, Cancel], &[Pack, Ship]], deciders: 2, ..code },
            Self::Refunds => Scenario { deeds: &[&[Pack, Ship, Cancel, CancelCopy, ReturnCopy], &[]], ..race },
            Self::LostEvents => Scenario { lost_disk: Some(Tier::Order), ..single },
            Self::LostRefund => Scenario {
                deeds: &[&[Pack, Ship, CancelCopy, ReturnCopy]],
                attempts: 1,
                lost_disk: Some(Tier::Order),
                ..single
            },
            // A confirmed draw has shown each catalog the other sale. So only a sale without one can be shipped unnoticed.
            Self::SecondSale => Scenario { orders: &[&[ALL, 0]], ..two_sales },
            Self::TwoAmounts => {
                Scenario { deeds: &[&[Pack, Ship, Cancel, CancelCopy]], attempts: 2, replicas: 1, ..two_sales }
            }
            Self::ReducedSecondSale => Scenario { deeds: &[&[CancelCopy]], ..two_sales },
            Self::RefusedSecondSale => {
                Scenario { orders: &[&[COPY_CENTS, ALL], &[ALL]], deeds: &[&[], &[Cancel]], ..race }
            }
            Self::CardAtDesk => Scenario { orders: &[&[0], &[ALL]], deeds: &[&[TakeCard], &[Cancel]], ..race },
            Self::SecondSaleWithCode => Scenario { orders: &[&[1, 0], &[1]], attempts: 1, replicas: 2, ..code },
            Self::LostStep => Scenario { attempts: 1, lost_disk: Some(Tier::Catalog), ..single },
            Self::Handover => Scenario { deeds: &[&[Cancel], &[]], has_handovers: true, ..race },
            Self::HandoverWithSecondSale => Scenario { has_handovers: true, ..Self::SecondSale.scenario() },
            Self::LostStandIn => Scenario { attempts: 1, has_handovers: true, ..Self::Code.scenario() },
        }
    }
}

//! The actions of the model: everything that can happen to the order.

use super::provider::Error;
use domain::online_payment::provider::RefundState;

/// One step of the model. Frontends, order replicas and sessions are identified by their index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// A frontend reads the order, for a task or a page, and begins. It hears of changes only when it records an event.
    Begin {
        frontend: usize,
        /// The replica that it reads.
        replica: usize,
    },
    /// A frontend reads the order at a replica, and reviews its payment.
    Review { frontend: usize, replica: usize },
    /// The pending refund at this position succeeds, or any refund fails.
    EndRefund(usize, RefundState),
    /// The call of this frontend ends. The frontend may take any time until its next step, which stands for a slow answer.
    Call(usize, Fate),
    /// A frontend records its event, joins the replica's order with its own, and begins again.
    Record {
        frontend: usize,
        /// The replica that writes.
        replica: usize,
    },
    /// This frontend crashes and restarts.
    Crash(usize),
    /// The late request at this position reaches the provider.
    Arrive(usize),
    /// The provider makes the refund for which it has stored an error.
    FinishRefund,
    /// The provider forgets the key of the session, as it does after a day.
    ForgetKey,
    /// The provider's clock passes the last time to open a session, or a deadline.
    Tick,
    /// This session expires. That may be some time after its deadline.
    Expire(usize),
    /// The customer pays in this session.
    Pay(usize),
    /// The customer or staff act at this replica.
    Act(Deed, usize),
    /// This replica cancels the overdue order.
    Lapse(usize),
    /// This replica reads the catalog's steps.
    ReadCatalog(usize),
    /// A replica reads the journals of another.
    Replicate {
        /// The replica that is read.
        from: usize,
        /// The replica that reads.
        to: usize,
    },
    /// This replica loses its disk, and finds the sale again.
    LoseDisk(usize),
}

/// What becomes of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    /// The provider carries it out and answers.
    Answer,
    /// It never reaches the provider.
    LostRequest,
    /// The provider carries it out, but the frontend gets no answer.
    LostAnswer,
    /// The frontend gets no answer, and the request is still under way.
    LateRequest,
    /// The provider fails.
    Error(Error),
}

/// What the customer or staff do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    /// The customer cancels one of the two copies, or staff move it to a second order.
    CancelCopy,
    /// The books of a prepaid order have come.
    Release,
    /// The moved copy has come. Its order is released, and the customer pays for it there.
    AskForMovedCopy,
    /// The order is cancelled.
    CancelOrder,
    /// Staff pack the order, after a review of its payment.
    Pack,
    /// Staff ship the order.
    Ship,
    /// Staff credit a returned copy.
    CreditReturn,
    /// Staff ask for another attempt to refund.
    ClearObstacle,
    /// Staff compare the order with the provider's refunds, pay what is due in cash, and record that.
    RefundByHand,
    /// Staff compare in the same way, and refund what is due on the provider's own pages.
    RefundAtProvider,
    /// The owner refunds the whole payment on the provider's pages, whatever the order says.
    RefundUnasked,
    /// Staff pay in cash what the order shows as due, and record that.
    RefundUnchecked,
    /// Staff give the online payment up, because the customer wants to pay in the shop.
    Waive,
    /// Staff take cash for the whole order, as soon as its page allows that.
    TakeCash,
}

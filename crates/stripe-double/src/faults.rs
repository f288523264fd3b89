//! The faults that can be injected, and which request gets which.

use crate::Operation;
use std::time::Duration;

/// A fault of the provider or of the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// Does the work, and closes the connection without an answer.
    LostAnswer,
    /// Answers 500 without doing the work. The error is stored for the idempotency key.
    ErrorBeforeWork,
    /// Does the work, and answers 500. The error is stored for the idempotency key.
    ErrorAfterWork,
    /// Answers 429, and does nothing.
    RateLimit,
    /// Does nothing, and holds the connection until the faults are cleared, at most for two minutes.
    Silence,
    /// Does the work after this time, even if the client has left. Meanwhile its idempotency key is in use.
    Delay(Duration),
    /// Creates a refund with the status `failed`. Applies only to [`Operation::CreateRefund`].
    FailedRefund,
    /// Refuses a refund with 400 and `charge_disputed`. Applies only to [`Operation::CreateRefund`].
    RefusedRefund,
    /// Creates a refund with the status `pending`. Applies only to [`Operation::CreateRefund`].
    PendingRefund,
    /// Refuses a session with 400, as an account does that can't charge. Applies only to [`Operation::CreateSession`].
    RefusingAccount,
    /// Answers 403, as for a restricted key that lacks a right.
    NoPermission,
}

impl Fault {
    /// Whether it changes the work. A request that is replayed, or refused before its work begins, does not use up such a fault.
    const fn needs_work(self) -> bool {
        match self {
            Self::LostAnswer | Self::RateLimit | Self::Silence | Self::RefusingAccount | Self::NoPermission => false,
            Self::ErrorBeforeWork
            | Self::ErrorAfterWork
            | Self::Delay(_)
            | Self::FailedRefund
            | Self::PendingRefund
            | Self::RefusedRefund => true,
        }
    }

    fn applies_to(self, operation: Operation) -> bool {
        match self {
            Self::FailedRefund | Self::PendingRefund | Self::RefusedRefund => operation == Operation::CreateRefund,
            Self::RefusingAccount => operation == Operation::CreateSession,
            _ => true,
        }
    }
}

/// How long a fault lasts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Times {
    /// For this many requests.
    Next(u32),
    /// Until [`crate::Double::clear_faults`].
    UntilCleared,
}

#[derive(Debug)]
struct Injection {
    fault: Fault,
    operation: Option<Operation>,
    times: Times,
}

/// The injected faults, oldest first.
#[derive(Debug, Default)]
pub(crate) struct Faults(Vec<Injection>);

impl Faults {
    pub(crate) fn add(&mut self, fault: Fault, operation: Option<Operation>, times: Times) {
        if times != Times::Next(0) {
            self.0.push(Injection { fault, operation, times });
        }
    }

    pub(crate) fn clear(&mut self) {
        self.0.clear();
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the fault of a request, and counts it.
    pub(crate) fn take(&mut self, operation: Operation, has_work: bool) -> Option<Fault> {
        let index = self.0.iter().position(|injection| {
            injection.operation.is_none_or(|target| target == operation)
                && injection.fault.applies_to(operation)
                && (has_work || !injection.fault.needs_work())
        })?;
        let fault = self.0[index].fault;
        match self.0[index].times {
            Times::Next(1) => {
                self.0.remove(index);
            }
            Times::Next(count) => self.0[index].times = Times::Next(count - 1),
            Times::UntilCleared => {}
        }
        Some(fault)
    }
}

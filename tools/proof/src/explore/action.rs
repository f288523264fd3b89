//! The actions of the model: everything that can happen in the small shop.

use journal::ActorId;

/// One step of the model. Replicas and orders are identified by their index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Action {
    /// A replica sells a unit for an order, commits and answers.
    Sell {
        /// The replica that sells.
        at: usize,
        order: usize,
    },
    /// A replica sells a unit and dies after the commit, before it writes the witness. It sends no answer.
    SellAndDie {
        /// The replica that sells.
        at: usize,
        order: usize,
    },
    /// An order replica receives an answer, stores the order and confirms it to the customer.
    Tell {
        order: usize,
        /// The actor that made the sale.
        actor: ActorId,
    },
    /// An answer is lost for good, and the caller has timed out.
    LoseAnswer {
        order: usize,
        /// The actor that made the sale.
        actor: ActorId,
    },
    /// A replica gives a unit to another, which asked for it.
    Give {
        /// The replica that gives.
        from: usize,
        /// The replica that asks.
        to: usize,
    },
    /// A replica reads the next entry of a journal from another replica.
    Read {
        /// The replica that has the entry.
        from: usize,
        /// The replica that reads it.
        to: usize,
        /// The actor that wrote the journal.
        actor: ActorId,
    },
    /// A replica is asked for a step of a waiting order.
    UpdateWaiting {
        at: usize,
        order: usize,
        step: Service,
        /// Whether the order replica gets the answer.
        is_answered: bool,
    },
    /// The home of the book, or its stand-in, records a returned copy.
    Restock(usize),
    /// A replica is told to stop, and hands over all journals that it writes.
    Stop {
        at: usize,
        /// The replica that stands in.
        to: usize,
    },
    /// A stand-in hands a journal back to its owner.
    HandBack { at: usize, journal: ActorId },
    /// A stand-in hands a journal back and dies after the commit, before it writes the witness.
    HandBackAndDie { at: usize, journal: ActorId },
    /// A copy of a replica's data is made.
    Save(usize),
    /// The process is killed and that copy is restored. The witness file stays as it is.
    PutBack(usize),
    /// The process is killed. Its files stay as they are.
    Kill(usize),
    /// The process is killed, and the witness file is lost.
    LoseWitness(usize),
    /// The process is killed and its data is lost. The witness file stays.
    LoseData(usize),
    /// The process starts and determines its identity.
    Start {
        /// The replica that starts.
        at: usize,
        /// Whether another replica does not answer when this one asks about its identity.
        silent: bool,
    },
    /// A replica retires an actor, on the operator's request.
    Retire {
        /// The replica that executes it.
        at: usize,
        /// The actor to retire.
        actor: ActorId,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Service {
    Fill,
    Receive,
    Release,
    Cancel,
}

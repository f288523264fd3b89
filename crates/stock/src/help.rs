//! Selling when this replica has too few units: fetch units from others, or forward the sale to an actor that has them.
//!
//! A state machine: a result goes in, the next step comes out. After a failure between two steps, each unit is still where some
//! journal says. The driver does the waiting.

use crate::command::{Holder, Lack, NotSold, TransferAnswer};
use crate::{TransferMode, TransferRequest};
use domain::sale::{CommittedSale, Purchase, Refused};
use domain::{ItemId, Uncertainty};
use journal::ActorId;
use std::collections::VecDeque;
use std::time::Duration;

/// Maximum duration of a sale that needs others.
const MAX_SALE_DURATION: Duration = Duration::from_millis(1800);
/// Maximum attempts of a sale whose units keep moving between replicas.
const MAX_ATTEMPTS: u32 = 6;

/// Asks the actors that hold a book for missing units, the one with most units first.
#[derive(Clone, Debug)]
pub struct Gathering {
    item: ItemId,
    wanted: u64,
    missing: u64,
    mode: TransferMode,
    holders: VecDeque<Holder>,
    /// The pending request.
    asked: u64,
    /// The first holder that did not answer.
    away: Option<ActorId>,
}

/// The result of asking, or the next actor to ask.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gathered {
    /// Ask this actor for units, then report its answer.
    Ask {
        /// The replica.
        from: Holder,
        /// The book.
        item: ItemId,
        /// The number.
        units: u64,
        /// The purpose.
        mode: TransferMode,
    },
    /// The writer has to decide again: units have moved, or every holder was asked.
    DecideAgain,
    /// This actor would keep fewer units than it gives: forward the sale to it.
    SendTheSale(ActorId),
    /// This actor holds units and does not answer.
    Away(ActorId),
}

impl Gathering {
    /// Starts to ask for the units in `lack`.
    pub fn begin(lack: &Lack, mode: TransferMode) -> (Self, Gathered) {
        let mut gathering = Self {
            item: lack.item,
            wanted: lack.wanted,
            missing: lack.wanted.saturating_sub(lack.held),
            mode,
            holders: lack.holders.iter().copied().collect(),
            asked: 0,
            away: None,
        };
        let first = gathering.next();
        (gathering, first)
    }

    fn next(&mut self) -> Gathered {
        match self.holders.pop_front() {
            Some(from) if self.missing > 0 => {
                self.asked = from.units.min(self.missing);
                // This holder can't make the sale alone, so take all that it has instead of forwarding the sale.
                let mode = if self.asked < self.wanted { TransferMode::Gather } else { self.mode };
                Gathered::Ask { from, item: self.item, units: self.asked, mode }
            }
            _ => match self.away {
                Some(actor) if self.missing > 0 => Gathered::Away(actor),
                _ => Gathered::DecideAgain,
            },
        }
    }

    /// Handles the answer of `holder`, after its journal was read; `None` if it did not answer, or its journal could not be
    /// read.
    pub fn answered(&mut self, holder: ActorId, answer: Option<TransferAnswer>) -> Gathered {
        match answer {
            Some(TransferAnswer::Given) => self.missing -= self.asked,
            Some(TransferAnswer::SendTheSale) => return Gathered::SendTheSale(holder),
            // Its units have moved: decide again with what is known now.
            Some(TransferAnswer::Few) => return Gathered::DecideAgain,
            None => self.away = self.away.or(Some(holder)),
        }
        self.next()
    }
}

/// The result of a forwarded sale.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sent {
    /// It answered.
    Answered(Result<Box<CommittedSale>, Refused>),
    /// It could not be reached, so it has not sold.
    Unsent,
    /// It did not answer, and may have sold or may still sell. The text is the reason.
    Silent(String),
}

/// The next step of a sale.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// Let this replica's writer decide, then report the result.
    Decide,
    /// Ask for units, read the giver's journal, then report the answer.
    Ask {
        /// The replica.
        from: ActorId,
        /// The request. The driver fills in its own actor as `to`.
        request: Ask,
    },
    /// Forward the sale to this actor's replica, read its journal, then report the result.
    Send(ActorId),
    /// Done: sold or refused.
    Done(Result<Box<CommittedSale>, Refused>),
    /// Done: this actor holds units of the book and does not answer.
    Away {
        /// The book.
        item: ItemId,
        /// The actor.
        holder: ActorId,
    },
}

/// A request for units, without the asking actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ask {
    /// The book.
    pub item: ItemId,
    /// The total of units that the giver should have given to the asker.
    pub at_least: u64,
    /// The purpose.
    pub mode: TransferMode,
}

impl Ask {
    /// Adds the asking actor.
    pub fn by(self, to: ActorId) -> TransferRequest {
        TransferRequest { item: self.item, to, at_least: self.at_least, mode: self.mode }
    }
}

/// A sale that may need units of others.
#[derive(Clone, Debug)]
pub struct SaleWithPeers {
    purchase: Purchase,
    tries: u32,
    lacks: VecDeque<Lack>,
    gathering: Option<Gathering>,
    doubt: Uncertainty,
}

impl SaleWithPeers {
    /// A sale of `purchase`, which starts with [`Step::Decide`].
    pub fn new(purchase: Purchase) -> Self {
        Self { purchase, tries: 0, lacks: VecDeque::new(), gathering: None, doubt: Uncertainty::default() }
    }

    /// The purchase.
    pub fn purchase(&self) -> &Purchase {
        &self.purchase
    }

    /// Handles the decision of this replica's writer, `elapsed` after the start of the sale.
    pub fn decided(&mut self, decided: Result<CommittedSale, NotSold>, elapsed: Duration) -> Step {
        self.tries += 1;
        match decided {
            Ok(sale) => Step::Done(Ok(Box::new(sale))),
            Err(NotSold::Refused(refused)) => Step::Done(self.doubt.apply_to(Err(refused))),
            Err(NotSold::NeedsUnits(_)) if self.tries > MAX_ATTEMPTS || elapsed > MAX_SALE_DURATION => {
                let why = "the last units are moving between replicas; try again in a moment".into();
                Step::Done(self.doubt.apply_to(Err(Refused::NotNow { status: 503, why })))
            }
            Err(NotSold::NeedsUnits(lacks)) => {
                self.lacks = lacks.into();
                self.next_lack()
            }
        }
    }

    /// Handles the answer to a request for units.
    pub fn answered(&mut self, holder: ActorId, answer: Option<TransferAnswer>) -> Step {
        match &mut self.gathering {
            Some(gathering) => {
                let gathered = gathering.answered(holder, answer);
                self.after(gathered)
            }
            None => Step::Decide,
        }
    }

    /// Handles the result of a forwarded sale; `seen` is whether the other journal could be read afterwards.
    pub fn sent(&mut self, holder: ActorId, sent: Sent, seen: bool) -> Step {
        match sent {
            Sent::Answered(Ok(sale)) => Step::Done(Ok(sale)),
            // Its units were sold or moved: decide again with what is known now.
            Sent::Answered(Err(refused)) => {
                if let Refused::Unsure { why } = refused {
                    self.doubt.note(why);
                }
                Step::Decide
            }
            Sent::Unsent => self.away(self.purchase.basket.first(), holder),
            Sent::Silent(why) => {
                // The request may still be in transit, so the journal proves a sale, but not that there is none.
                self.doubt.note(why);
                if seen { Step::Decide } else { self.away(self.purchase.basket.first(), holder) }
            }
        }
    }

    fn next_lack(&mut self) -> Step {
        let Some(lack) = self.lacks.pop_front() else { return Step::Decide };
        let single = self.purchase.basket.lines().len() == 1;
        let mode = if single { TransferMode::Sale } else { TransferMode::Gather };
        let (gathering, gathered) = Gathering::begin(&lack, mode);
        self.gathering = Some(gathering);
        self.after(gathered)
    }

    fn after(&mut self, gathered: Gathered) -> Step {
        match gathered {
            Gathered::Ask { from, item, units, mode } => {
                Step::Ask { from: from.actor, request: Ask { item, at_least: from.given + units, mode } }
            }
            Gathered::DecideAgain => self.next_lack(),
            Gathered::SendTheSale(holder) => Step::Send(holder),
            Gathered::Away(holder) => {
                let item = self.gathering.as_ref().map_or(self.purchase.basket.first(), |gathering| gathering.item);
                self.away(item, holder)
            }
        }
    }

    fn away(&self, item: ItemId, holder: ActorId) -> Step {
        if self.doubt.may_have_sold() {
            let refusal = Refused::NotNow { status: 503, why: String::new() };
            return Step::Done(self.doubt.apply_to(Err(refusal)));
        }
        Step::Away { item, holder }
    }
}

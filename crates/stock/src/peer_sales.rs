//! Selling when this replica has too few units: fetch units from others, or forward the sale to an actor that has them.
//!
//! A state machine: a result goes in, the next step comes out. After a failure between two steps, each unit is still where some
//! journal says. The driver does the waiting.

use crate::command::{Holder, Lack, NotSold, TransferAnswer};
use crate::{TransferMode, TransferRequest};
use domain::sale::{CommittedSale, Purchase, Refused};
use domain::{ItemId, Uncertainty};
use journal::ActorId;
use std::time::Duration;

/// Maximum duration of a sale that needs others.
const MAX_SALE_DURATION: Duration = Duration::from_millis(1800);
/// Maximum attempts of a sale whose units keep moving between replicas.
const MAX_ATTEMPTS: u32 = 6;

/// Asks other actors for the missing units of some books. Each actor gets one request for all of them, so the number of round
/// trips does not depend on the number of books.
#[derive(Clone, Debug)]
pub struct Gathering {
    needs: Vec<Need>,
    mode: TransferMode,
}

/// The units of one book that are still missing.
#[derive(Clone, Debug)]
struct Need {
    item: ItemId,
    required: u64,
    missing: u64,
    /// The holders that were not asked yet; the one with most units first.
    holders: Vec<Holder>,
    /// The units in the pending request, if it includes this book.
    requested: Option<u64>,
    /// The first holder that did not answer.
    away: Option<ActorId>,
}

/// The result of asking, or the next actor to ask.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Gathered {
    /// Ask this actor for units, then report its answers.
    Ask {
        from: ActorId,
        /// A request for each book.
        requests: Vec<Ask>,
    },
    /// This actor would keep fewer units than it gives: forward the sale to it.
    SendTheSale(ActorId),
    /// No other actor has to be asked. The writer has to decide again, except about the [unreachable](Gathering::unreachable) books.
    Done,
}

impl Need {
    /// Returns the request to `actor`, if units are missing and it holds some.
    fn request_from(&mut self, actor: ActorId, mode: TransferMode) -> Option<Ask> {
        let index = self.holders.iter().position(|holder| holder.actor == actor).filter(|_| self.missing > 0)?;
        let holder = self.holders.remove(index);
        let units = holder.units.min(self.missing);
        self.requested = Some(units);
        // This holder can't make the sale alone, so take all that it has instead of forwarding the sale.
        let mode = if units < self.required { TransferMode::Gather } else { mode };
        Some(Ask { item: self.item, at_least: holder.given + units, mode })
    }
}

impl Gathering {
    /// Starts to ask for the units in `lacks`.
    pub fn begin(lacks: Vec<Lack>, mode: TransferMode) -> (Self, Gathered) {
        let need = |Lack { item, held, required, holders }| Need {
            item,
            required,
            missing: required.saturating_sub(held),
            holders,
            requested: None,
            away: None,
        };
        let mut gathering = Self { needs: lacks.into_iter().map(need).collect(), mode };
        let first = gathering.next();
        (gathering, first)
    }

    fn next(&mut self) -> Gathered {
        let mut open = self.needs.iter().filter(|need| need.missing > 0);
        let Some(from) = open.find_map(|need| need.holders.first()).map(|holder| holder.actor) else {
            return Gathered::Done;
        };
        let requests = self.needs.iter_mut().filter_map(|need| need.request_from(from, self.mode)).collect();
        Gathered::Ask { from, requests }
    }

    /// Handles the answers of `holder`, in the order of the requests, after its journal was read. There are none if it did not
    /// answer, or its journal could not be read.
    pub fn answered(&mut self, holder: ActorId, answers: &[TransferAnswer]) -> Gathered {
        let mut answers = answers.iter();
        for need in &mut self.needs {
            let Some(units) = need.requested.take() else { continue };
            match answers.next() {
                Some(TransferAnswer::Given) => need.missing -= units,
                Some(TransferAnswer::SendTheSale) => return Gathered::SendTheSale(holder),
                // Its units have moved: the writer decides again with what is known now.
                Some(TransferAnswer::Few) => need.missing = 0,
                None => need.away = need.away.or(Some(holder)),
            }
        }
        self.next()
    }

    /// The books that still lack units because their holder does not answer, with that holder.
    pub fn unreachable(&self) -> impl Iterator<Item = (ItemId, ActorId)> {
        self.needs.iter().filter(|need| need.missing > 0).filter_map(|need| Some((need.item, need.away?)))
    }
}

/// The result of a forwarded sale.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ForwardOutcome {
    Answered(Result<Box<CommittedSale>, Refused>),
    /// It could not be reached, so it has not sold.
    Unsent,
    /// It did not answer, and may have sold or may still sell. The text is the reason.
    Silent(String),
}

/// The next step of a sale.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PeerSaleStep {
    /// Let this replica's writer decide, then report the result.
    Decide,
    /// Ask for units, read the giver's journal, then report the answers.
    Ask {
        from: ActorId,
        /// A request for each book. The driver fills in its own actor as `to`.
        requests: Vec<Ask>,
    },
    /// Forward the sale to this actor's replica, read its journal, then report the result.
    Send(ActorId),
    /// Done: sold or refused.
    Done(Result<Box<CommittedSale>, Refused>),
    /// Done: this actor holds units of the book and does not answer.
    Away { item: ItemId, holder: ActorId },
}

/// A request for units, without the asking actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ask {
    pub item: ItemId,
    /// The total of units that the giver should have given to the asker.
    pub at_least: u64,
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
    gathering: Option<Gathering>,
    doubt: Uncertainty,
}

impl SaleWithPeers {
    /// A sale of `purchase`, which starts with [`PeerSaleStep::Decide`].
    pub fn new(purchase: Purchase) -> Self {
        Self { purchase, tries: 0, gathering: None, doubt: Uncertainty::default() }
    }

    pub fn purchase(&self) -> &Purchase {
        &self.purchase
    }

    /// Handles the decision of this replica's writer, `elapsed` after the start of the sale.
    pub fn decided(&mut self, decided: Result<CommittedSale, NotSold>, elapsed: Duration) -> PeerSaleStep {
        self.tries += 1;
        match decided {
            Ok(sale) => PeerSaleStep::Done(Ok(Box::new(sale))),
            Err(NotSold::Refused(refused)) => PeerSaleStep::Done(self.doubt.apply_to(Err(refused))),
            Err(NotSold::NeedsUnits(_)) if self.tries > MAX_ATTEMPTS || elapsed > MAX_SALE_DURATION => {
                let reason = "the last units are moving between replicas; try again in a moment".into();
                PeerSaleStep::Done(self.doubt.apply_to(Err(Refused::NotNow { status: 503, reason })))
            }
            Err(NotSold::NeedsUnits(lacks)) => {
                let is_single = self.purchase.basket.lines().len() == 1;
                let mode = if is_single { TransferMode::Sale } else { TransferMode::Gather };
                let (gathering, gathered) = Gathering::begin(lacks, mode);
                self.gathering = Some(gathering);
                self.after(gathered)
            }
        }
    }

    /// Handles the answers to a request for units; see [`Gathering::answered`].
    pub fn answered(&mut self, holder: ActorId, answers: &[TransferAnswer]) -> PeerSaleStep {
        match &mut self.gathering {
            Some(gathering) => {
                let gathered = gathering.answered(holder, answers);
                self.after(gathered)
            }
            None => PeerSaleStep::Decide,
        }
    }

    /// Handles the result of a forwarded sale; `seen` is whether the other journal could be read afterwards.
    pub fn sent(&mut self, holder: ActorId, sent: ForwardOutcome, seen: bool) -> PeerSaleStep {
        match sent {
            ForwardOutcome::Answered(Ok(sale)) => PeerSaleStep::Done(Ok(sale)),
            // Its units were sold or moved: decide again with what is known now.
            ForwardOutcome::Answered(Err(refused)) => {
                if let Refused::Unsure { reason } = refused {
                    self.doubt.note(reason);
                }
                PeerSaleStep::Decide
            }
            ForwardOutcome::Unsent => self.away(self.purchase.basket.first(), holder),
            ForwardOutcome::Silent(reason) => {
                // The request may still be in transit, so the journal proves a sale, but not that there is none.
                self.doubt.note(reason);
                if seen { PeerSaleStep::Decide } else { self.away(self.purchase.basket.first(), holder) }
            }
        }
    }

    fn after(&self, gathered: Gathered) -> PeerSaleStep {
        match gathered {
            Gathered::Ask { from, requests } => PeerSaleStep::Ask { from, requests },
            Gathered::SendTheSale(holder) => PeerSaleStep::Send(holder),
            Gathered::Done => match self.gathering.iter().flat_map(Gathering::unreachable).next() {
                Some((item, holder)) => self.away(item, holder),
                None => PeerSaleStep::Decide,
            },
        }
    }

    fn away(&self, item: ItemId, holder: ActorId) -> PeerSaleStep {
        if self.doubt.may_have_sold() {
            let refusal = Refused::NotNow { status: 503, reason: String::new() };
            return PeerSaleStep::Done(self.doubt.apply_to(Err(refusal)));
        }
        PeerSaleStep::Away { item, holder }
    }
}

//! Plans for adding or removing a replica: what must hold first, what would happen, the risks, and the commands to enter. Pure:
//! takes the observed state of the shop.
//!
//! The tiers themselves decide whether a change is allowed (`catalog/src/retirement`, `wire::cart::Layouts`). A plan combines
//! their answer with what the operator should know.

mod joining;
mod leaving;
#[cfg(test)]
pub(super) mod testing;

pub(crate) use joining::{checks, is_settled, next_name, steps};
pub(crate) use leaving::{
    cart_act, leaving_cart, leaving_catalog, leaving_order, left_cart, recount_advice, retired_already,
};

use domain::NotValid;
use peers::State;
use placement::Moves;
use shop::system::census::ReplicaStatus;
use std::str::FromStr;
use strum::{Display, EnumIter, IntoEnumIterator as _, IntoStaticStr};
use text::areas::DeskPlanTexts;
use wire::readiness::JournalDetail;

/// The state of a condition.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sign {
    /// The condition holds.
    Holds,
    /// It does not hold yet.
    NotYet,
    /// It does not hold, and waiting does not help.
    Wrong,
}

/// A condition for a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Check {
    pub(crate) sign: Sign,
    /// The condition, as a sentence.
    pub(crate) says: String,
}

impl Check {
    fn new(sign: Sign, says: impl Into<String>) -> Self {
        Self { sign, says: says.into() }
    }

    /// Creates a check that holds or does not hold yet.
    fn when(holds: bool, says: impl Into<String>) -> Self {
        Self::new(if holds { Sign::Holds } else { Sign::NotYet }, says)
    }

    /// Returns the CSS style, which is that of a replica's state.
    pub(crate) const fn style(&self) -> &'static str {
        match self.sign {
            Sign::Holds => "up",
            Sign::NotYet => "waiting",
            Sign::Wrong => "down",
        }
    }

    /// Returns the state as a word.
    pub(crate) const fn word(&self, texts: DeskPlanTexts) -> &'static str {
        match self.sign {
            Sign::Holds => texts.holds(),
            Sign::NotYet => texts.not_yet(),
            Sign::Wrong => texts.does_not_hold(),
        }
    }
}

/// A step that the operator takes on a machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OperatorStep {
    /// What the step does.
    pub(crate) says: String,
    /// The lines to enter.
    pub(crate) lines: Vec<String>,
}

impl OperatorStep {
    fn new(says: impl Into<String>, lines: &[&str]) -> Self {
        Self { says: says.into(), lines: lines.iter().map(|line| (*line).to_owned()).collect() }
    }
}

/// A change that the desk can make.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Display, EnumIter, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum Act {
    Retire,
    /// Moves the data of a cart replica to the others, and removes it from the layout.
    Remove,
    /// Removes a cart replica that will not return from the layout, and gives up data that only it has.
    GiveUp,
    /// Adds a cart replica to the layout.
    Add,
}

impl Act {
    /// Returns the name of the change in forms.
    pub(crate) fn as_str(self) -> &'static str {
        self.into()
    }

    /// Returns the label of its button.
    pub(crate) const fn says(self, texts: DeskPlanTexts) -> &'static str {
        match self {
            Self::Retire => texts.retire(),
            Self::Remove => texts.remove(),
            Self::GiveUp => texts.give_up(),
            Self::Add => texts.add(),
        }
    }
}

impl FromStr for Act {
    type Err = NotValid;

    fn from_str(text: &str) -> Result<Self, NotValid> {
        let found = Self::iter().find(|act| act.as_str() == text);
        found.ok_or(NotValid("the change must be retire, remove, give-up or add"))
    }
}

/// A plan for adding or removing a replica.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Plan {
    /// What would happen, in sentences.
    pub(crate) would: Vec<String>,
    pub(crate) must: Vec<Check>,
    pub(crate) warnings: Vec<String>,
    /// Why the change is refused, and what to do instead.
    pub(crate) refused: Option<String>,
    /// The change that the desk makes if the operator confirms it; `None` if it has none to make.
    pub(crate) act: Option<Act>,
    /// The steps that the operator takes on the machines.
    pub(crate) steps: Vec<OperatorStep>,
}

impl Plan {
    /// Returns the change that the desk may make now.
    pub(crate) fn allowed(&self) -> Option<Act> {
        self.act.filter(|_| self.refused.is_none())
    }
}

fn find<'s>(statuses: &'s [ReplicaStatus], name: &str) -> Option<&'s ReplicaStatus> {
    statuses.iter().find(|status| status.name() == name)
}

/// Returns the other replicas that stay. Those that were removed from env.cfg are leaving too.
fn others<'s>(statuses: &'s [ReplicaStatus], name: &'s str) -> impl Iterator<Item = &'s ReplicaStatus> + Clone {
    statuses.iter().filter(move |status| status.name() != name && status.written)
}

/// Returns whether the replica itself answers, not another process at its address.
pub(crate) fn answers(status: &ReplicaStatus) -> bool {
    match &status.seen.state {
        State::Ready => true,
        // Another process at this address reports no details.
        State::NotReady(_) => status.seen.detail.as_object().is_some_and(|detail| !detail.is_empty()),
        State::Down(_) | State::Unknown => false,
    }
}

/// Returns how many entries of `status` the replica `name` lacks, as `status` reports it; `None` if `status` does not know the
/// replica.
fn lag(status: &ReplicaStatus, name: &str) -> Option<u64> {
    JournalDetail::from_json(&status.seen.detail).lag?.get(name).copied()
}

/// Describes how much data would move.
fn moved(texts: DeskPlanTexts, moves: &Moves) -> String {
    texts.moved(moves.moved, moves.copies, (100.0 * moves.share).round())
}

/// Returns the last steps for a replica that holds nothing any more.
fn taken_out(texts: DeskPlanTexts, name: &str) -> [OperatorStep; 2] {
    [
        OperatorStep::new(texts.stop_process(), &[&format!("bookend down {name}")]),
        OperatorStep::new(texts.remove_lines(name), &["bookend reload", "bookend reload frontend"]),
    ]
}

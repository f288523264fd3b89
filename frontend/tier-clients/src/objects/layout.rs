//! Reads and changes the layout of the cart tier, like `cart layout`.

use super::Objects;
use domain::{Problem, ProblemKind};
use futures::future::join_all;
use peers::CallError;
use placement::{Moves, movement};
use std::time::Duration;
use wire::calls::{ChangeLayout, ReadLayout};
use wire::cart::{COPIES, Layout, LayoutChangeError, LayoutDiff, Layouts};

/// Timeout of a replica for reporting its layouts.
const READ_TIMEOUT: Duration = Duration::from_secs(1);

fn placement_of(layout: &Layout) -> Result<placement::Placement, Problem> {
    layout.placement().map_err(|error| Problem::invalid("layout", LayoutChangeError::from(error).to_string()))
}

impl Objects {
    /// Returns the latest layouts that any cart replica reports.
    ///
    /// # Errors
    /// 503 if no replica answers.
    pub async fn layouts(&self) -> Result<Layouts, Problem> {
        Ok(self.latest().await?.0)
    }

    /// Like [`layouts`](Self::layouts), with the replica that reported them.
    async fn latest(&self) -> Result<(Layouts, config::Member), Problem> {
        let fleet = self.fleet();
        let members = fleet.members();
        let caller = self.replicas.caller().with_timeout(READ_TIMEOUT);
        let calls = members.iter().map(|member| caller.call(member, &ReadLayout));
        let responses = members.iter().zip(join_all(calls).await);
        let reported = responses.filter_map(|(member, stands)| Some((stands.ok()?.layouts, member.clone())));
        let none = || {
            let message = "No cart replica reports a layout.";
            Problem::definite(ProblemKind::CartReplicasUnavailable, message).because(fleet.summary())
        };
        reported.max_by_key(|(layouts, _)| layouts.epoch()).ok_or_else(none)
    }

    /// Returns the current layouts, and what a change would move.
    ///
    /// # Errors
    /// The reason why the new layout is invalid, or 503 if no replica answers.
    pub async fn would_move(&self, difference: &LayoutDiff<'_>) -> Result<(Layouts, Moves), Problem> {
        let now = self.layouts().await?;
        let request = now.differing(difference).map_err(|error| Problem::invalid("layout", error.to_string()))?;
        let would = now.change(request).map_err(|error| Problem::invalid("layout", error.to_string()))?;
        let moves = movement(&placement_of(now.now())?, &placement_of(would.latest())?, COPIES);
        Ok((now, moves))
    }

    /// Changes the layout and returns the new layouts. The replicas complete the change on their own.
    ///
    /// # Errors
    /// The reason why the new layout is invalid, or 503 if no replica answers.
    pub async fn lay_out(&self, difference: &LayoutDiff<'_>) -> Result<Layouts, Problem> {
        let (now, at) = self.latest().await?;
        let request = now.differing(difference).map_err(|error| Problem::invalid("layout", error.to_string()))?;
        match self.replicas.caller().call(&at, &ChangeLayout(request)).await {
            Ok(stands) => Ok(stands.layouts),
            Err(CallError::Refused { problem, .. }) => Err(*problem),
            Err(error) => {
                let detail = format!("{} was asked to change the layout but is not responding: {error}", at.name);
                Err(Problem { definite: error.definite(), ..Problem::uncertain(ProblemKind::NoAnswer, detail) })
            }
        }
    }
}

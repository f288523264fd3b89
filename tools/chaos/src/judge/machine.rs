//! Checks what the customer and the owner of a shop saw while its machine's disk was full, or its clock was wrong.

use load_client::outcome::Check;
use std::time::Duration;

/// How long a shop may take to notice that it can't sell. Replicas measure their disks every two seconds.
const NOTICE_TIME: Duration = Duration::from_secs(5);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MachineState {
    Usual,
    FullDisk,
    ClockBack,
    ClockAhead,
    /// A replica was killed, or a fault has just ended.
    Recovering,
}

/// One look at the shop. `None` stands for no answer, or a refusal at the desk.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Visit {
    pub(crate) state: MachineState,
    pub(crate) at: Duration,
    /// The status of an order.
    pub(crate) order: Option<u16>,
    /// The status of a search.
    pub(crate) search: Option<u16>,
    pub(crate) shows_alarm: Option<bool>,
    /// Whether the desk or a new mail says that the shop sells.
    pub(crate) says_selling: bool,
}

#[derive(Debug, Default)]
pub(crate) struct MachineRecord {
    pub(crate) visits: Vec<Visit>,
    /// The faults after which the shop was not whole again.
    pub(crate) failures: Vec<String>,
    /// The replicas that outlived `bookend down`.
    pub(crate) survivors: Vec<String>,
    /// The orders that were cancelled or lost.
    pub(crate) lapsed: Vec<String>,
}

impl Visit {
    /// A 503 is an answer: the other shop of the run can keep the processors so busy that a probe fails.
    fn is_answered(&self) -> bool {
        let may_be_full = matches!(self.state, MachineState::FullDisk | MachineState::Recovering);
        let has_order_answer = matches!(self.order, Some(201 | 503)) || may_be_full && self.order == Some(507);
        has_order_answer && matches!(self.search, Some(200 | 503)) && self.shows_alarm.is_some()
    }

    fn is_served(&self) -> bool {
        matches!(self.order, Some(201 | 507)) && self.search == Some(200)
    }
}

pub(crate) fn judge(MachineRecord { visits, failures, survivors, lapsed }: &MachineRecord) -> Vec<Check> {
    let periods = || visits.chunk_by(|one, next| one.state == next.state);
    let count = |state| periods().filter(|period| period[0].state == state).count();
    let answers = |status| visits.iter().filter(|visit| visit.order == Some(status)).count();
    let unserved = periods().filter(|period| {
        let has_fault = !matches!(period[0].state, MachineState::Usual | MachineState::Recovering);
        has_fault && !period[period.len() / 2..].iter().any(Visit::is_served)
    });
    let unanswered = visits.iter().filter(|visit| !visit.is_answered()).chain(unserved.filter_map(<[Visit]>::last));
    let false_claims = visits.split(|visit| visit.order == Some(201)).flat_map(|outage| {
        outage.iter().filter(|visit| {
            visit.says_selling && visit.at > outage[0].at + NOTICE_TIME && visit.state != MachineState::Recovering
        })
    });
    let unnoticed = periods()
        .filter(|period| period[0].state == MachineState::ClockAhead)
        .filter(|period| !period.iter().any(|visit| visit.shows_alarm == Some(true) && visit.says_selling));
    let faults = format!(
        "the disk was full {} times, the clock back {} and ahead {} times",
        count(MachineState::FullDisk),
        count(MachineState::ClockBack),
        count(MachineState::ClockAhead)
    );
    let statuses = format!(
        "{} orders: {} placed, {} with 507, {} with 503",
        visits.len(),
        answers(201),
        answers(507),
        answers(503)
    );
    vec![
        check("every request is answered while a machine's disk is full or its clock is set", unanswered, &statuses),
        check("that shop recovers without a command, and closes with one", failures.iter().chain(survivors), &faults),
        check("no message says that it sells while it sells nothing", false_claims, "at the desk and in mails"),
        check("a jump of its clock is shown at the desk", unnoticed, "while the shop sells"),
        check("none of its orders lapses early", lapsed.iter(), "all still wait for their payment"),
    ]
}

fn check(promise: &str, mut breaches: impl Iterator<Item: std::fmt::Debug>, summary: &str) -> Check {
    let breach = breaches.next().map(|first| format!("{first:?}, and {} more", breaches.count()));
    Check { says: promise.to_owned(), held: breach.is_none(), detail: breach.unwrap_or_else(|| summary.to_owned()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the positions of the promises that ten such visits break.
    fn broken(state: MachineState, order: Option<u16>, says_selling: bool) -> Vec<usize> {
        let visit = |second| Visit {
            state,
            at: Duration::from_secs(second),
            order,
            search: Some(200),
            shows_alarm: Some(!says_selling),
            says_selling,
        };
        let checks = judge(&MachineRecord { visits: (0..10).map(visit).collect(), ..MachineRecord::default() });
        (0..checks.len()).filter(|index| !checks[*index].held).collect()
    }

    #[test]
    fn silence_lockouts_and_false_comfort_are_found() {
        assert_eq!(broken(MachineState::FullDisk, Some(507), false), [0; 0]);
        assert_eq!(broken(MachineState::FullDisk, None, false), [0]);
        assert_eq!(broken(MachineState::FullDisk, Some(503), true), [0, 2]);
        assert_eq!(broken(MachineState::ClockBack, Some(429), false), [0]);
        assert_eq!(broken(MachineState::ClockAhead, Some(201), true), [3]);
    }
}

//! A frontend: passes the calls of `order_rules::online_payment::steps` to the provider, and the answers back. A rule is left
//! out here, by changing a step, a request or an answer on its way.

use super::provider::{PageParameters, Request, page_index};
use super::scenario::{END_MS, Rule, Scenario};
use super::view::View;
use domain::Fulfilment;
use domain::online_payment::provider::{Failure, Refund, RefundState, Search};
use domain::online_payment::{Ending, Obstacle, PaymentEvent, PaymentPage};
use order_rules::advance_payment::deadline_ms;
use order_rules::online_payment::steps::{self, Answer, Call, PaymentStep};
use order_rules::online_payment::{is_undecided, rounds};

/// The frontends' clock is a day ahead, so a rule that trusts it breaks a property.
const CLOCK_MS: u64 = END_MS;

/// What a frontend is about to do.
#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) enum Frontend {
    Idle,
    Calling(View, Call),
    Recording(View, PaymentEvent),
}

impl Scenario {
    /// Whether the outbox calls the provider for this order.
    pub(super) fn has_task(&self, view: &View) -> bool {
        view.decisions.has_provider_task && !self.neglects(view)
    }

    fn neglects(&self, view: &View) -> bool {
        self.omits(Rule::CollectCancelled)
            && view.order.fulfilment() == Fulfilment::Cancelled
            && is_undecided(&view.order)
    }

    /// A frontend that has read this order. `now_ms` is the true time.
    pub(super) fn begin(&self, view: &View, now_ms: u64) -> Frontend {
        let order = &view.order;
        if self.neglects(view) {
            return Frontend::Idle;
        }
        if self.omits(Rule::ProviderDecides) && view.decisions.is_awaited && deadline_ms(order) < Some(now_ms) {
            let session = order.pending_page().map(|page| page.session.clone());
            return Frontend::Recording(view.clone(), PaymentEvent::Ended(session, Ending::Lapse));
        }
        self.follow_step(view, view.decisions.first_step.clone())
    }

    pub(super) fn request(&self, view: &View, call: &Call) -> Request {
        let round_ms = rounds::current_ms(&view.order);
        match call {
            Call::Open => {
                let expires_ms = rounds::session_end_ms(&view.order).filter(|_| !self.omits(Rule::FixedDeadline));
                let parameters = PageParameters { cents: view.order.sold_cents(), expires_ms, round_ms };
                Request::Open { parameters, has_key: !self.omits(Rule::SessionKey) }
            }
            Call::Probe { since_ms } | Call::Find { since_ms, .. } => Request::Find { since_ms: *since_ms, round_ms },
            Call::Read(session) => Request::Read(page_index(&session.0)),
            Call::Close(session) => Request::Close(page_index(&session.0)),
            Call::Refunds { .. } => Request::Refunds,
            Call::Refund(request) => {
                let key = (!self.omits(Rule::RefundKey)).then_some(request.key);
                Request::Refund { cents: request.cents, key }
            }
        }
    }

    /// The frontend after the answer to its call.
    pub(super) fn follow_answer(&self, view: &View, call: Call, answer: Result<Answer, Failure>) -> Frontend {
        let answer = answer.map(|answer| match (self.without, answer) {
            (Some(Rule::Search), Answer::Search(search)) => Answer::Search(Search { session: None, ..search }),
            (Some(Rule::ProviderClock), Answer::Search(search)) => {
                Answer::Search(Search { provider_ms: CLOCK_MS, ..search })
            }
            (Some(Rule::ListRefunds), Answer::Refunds(_)) => Answer::Refunds(recorded_refunds(view)),
            (_, answer) => answer,
        });
        self.follow_step(view, steps::next(&view.order, call, answer, CLOCK_MS))
    }

    fn follow_step(&self, view: &View, step: PaymentStep) -> Frontend {
        match step {
            PaymentStep::Call(Call::Close(_)) if self.omits(Rule::Close) => Frontend::Idle,
            PaymentStep::Call(call) => Frontend::Calling(view.clone(), call),
            // Only an ended session lacks its address, and a link to it is harmless. One form of the event saves many states.
            PaymentStep::Record(PaymentEvent::Opened(page)) => {
                let page = PaymentPage { url: Some(page.session.0.clone()), ..page };
                Frontend::Recording(view.clone(), PaymentEvent::Opened(page))
            }
            PaymentStep::Record(event) => Frontend::Recording(view.clone(), event),
            PaymentStep::Wait | PaymentStep::Retry(_) | PaymentStep::Done => Frontend::Idle,
        }
    }
}

/// The refunds that the order knows.
fn recorded_refunds(view: &View) -> Vec<Refund> {
    let refund = |event: &PaymentEvent| match event {
        PaymentEvent::Refunded(refund) => {
            Some(Refund { id: refund.id.clone(), cents: refund.cents, state: RefundState::Succeeded })
        }
        PaymentEvent::RefundStopped(Obstacle::Failure(id)) => {
            Some(Refund { id: id.clone(), cents: 0, state: RefundState::Failed })
        }
        _ => None,
    };
    view.order.payment_events().filter_map(refund).collect()
}

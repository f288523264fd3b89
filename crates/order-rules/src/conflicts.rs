//! Finds events that staff saw confirmed, and that an order drops.
//!
//! An order replica refuses a form that does not follow from what the order has. But replicas that are down in turn each accept one,
//! and only one of the two can apply. Staff are told, and decide.

use domain::event::{Event, EventKind};
use domain::order::Order;

/// The events that collide with an earlier one, by time.
pub fn conflicts(order: &Order) -> Vec<&Event> {
    let collides = |(position, event): &(usize, &Event)| {
        order.events[..*position].iter().any(|earlier| is_conflict(&earlier.kind, &event.kind))
            || matches!(event.kind, EventKind::Returned(one) if order.returns(one.item).all(|valid| valid != one))
    };
    order.events.iter().enumerate().filter(collides).map(|(_, event)| event).collect()
}

/// Whether there are conflicts that staff have not looked at.
pub fn has_unchecked_conflicts(order: &Order) -> bool {
    let count = conflicts(order).len();
    count > 0 && !order.has_event(&EventKind::ConflictsChecked(count))
}

/// Whether a single replica would have refused the later event, or taken it for a repetition.
fn is_conflict(earlier: &EventKind, later: &EventKind) -> bool {
    match (earlier, later) {
        (EventKind::Split(_), EventKind::Split(_)) | (EventKind::Paid(_), EventKind::Paid(_)) => true,
        // With the number of its form, an equal booking certainly is a repetition.
        (EventKind::Booked(one), EventKind::Booked(other)) => one == other && one.form.is_none(),
        (EventKind::Removed(one, _), EventKind::Removed(other, _)) => {
            let is_repetition = one == other && one.form.is_some();
            one.item == other.item && one.remaining <= other.remaining && !is_repetition
        }
        (EventKind::Returned(one), EventKind::Returned(other)) => (one.item, one.before) == (other.item, other.before),
        (EventKind::Credited(one), EventKind::Credited(other)) => one.is_same(*other),
        (EventKind::Reissued(one), EventKind::Reissued(other)) => one.replaces == other.replaces && one != other,
        (EventKind::CustomerEdited(one), EventKind::CustomerEdited(other)) => {
            one.number == other.number && one != other
        }
        _ => false,
    }
}

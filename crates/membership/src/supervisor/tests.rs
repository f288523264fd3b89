//! Tests sequences of events and the steps that they lead to.

use super::{Event, MAX_FAILURES, Role, SessionStep, Supervisor};
use crate::pace::Timing;
use std::time::Duration;

fn pace() -> Timing {
    let ms = Duration::from_millis;
    Timing {
        session: ms(3000),
        answer: ms(1000),
        first_pause: ms(100),
        longest_pause: ms(1000),
        settle: ms(50),
        refresh: ms(9000),
    }
}

/// Runs a sequence of events. Each one has the expected step, and whether the list is then up to date (`healthy`) or `old`.
fn run(role: Role, events: &[(Event, &str)]) -> Supervisor {
    let mut supervisor = Supervisor::new(role, pace());
    for (number, (event, expected)) in events.iter().enumerate() {
        let step = match supervisor.next(*event) {
            SessionStep::Connect => "connect".to_owned(),
            SessionStep::Register => "register".to_owned(),
            SessionStep::Read => "read".to_owned(),
            SessionStep::Listen(time) => format!("listen {}", time.as_millis()),
            SessionStep::Pause(time) => format!("pause {}", time.as_millis()),
        };
        let health = if supervisor.healthy() { "healthy" } else { "old" };
        assert_eq!(format!("{step}, {health}"), *expected, "event {number}, {event:?}");
    }
    supervisor
}

const LISTED: Event = Event::Listed { own: true };
const OPENED: [(Event, &str); 3] =
    [(Event::Connected, "register, old"), (Event::Registered, "read, old"), (LISTED, "listen 9000, healthy")];

/// Runs a sequence of events after the start of a healthy session.
fn run_in_healthy_session(events: &[(Event, &str)]) -> Supervisor {
    run(Role::Member, &[&OPENED, events].concat())
}

#[test]
fn a_member_registers_and_reads_the_list_again_after_a_change_or_a_timeout() {
    run_in_healthy_session(&[
        (Event::Changed, "pause 50, healthy"),
        (Event::Elapsed, "read, healthy"),
        (LISTED, "listen 9000, healthy"),
        (Event::Elapsed, "read, healthy"),
        (LISTED, "listen 9000, healthy"),
    ]);
}

#[test]
fn a_restored_connection_keeps_its_session_and_reads_the_list_again() {
    let supervisor = run_in_healthy_session(&[
        (Event::Lost, "listen 6000, old"),
        (Event::Back, "read, old"),
        (LISTED, "listen 9000, healthy"),
    ]);
    assert!(supervisor.connected());
}

#[test]
fn an_expired_session_is_replaced_by_one_that_registers_again() {
    run_in_healthy_session(&[
        (Event::Lost, "listen 6000, old"),
        (Event::Expired, "pause 100, old"),
        (Event::Elapsed, "connect, old"),
        (Event::Connected, "register, old"),
        (Event::Registered, "read, old"),
        (LISTED, "listen 9000, healthy"),
        (Event::Expired, "pause 100, old"),
    ]);
}

#[test]
fn a_session_without_connection_is_replaced_when_its_node_must_have_expired() {
    run_in_healthy_session(&[
        (Event::Lost, "listen 6000, old"),
        (Event::Elapsed, "connect, old"),
        (Event::Failed, "pause 100, old"),
        (Event::Elapsed, "connect, old"),
    ]);
}

#[test]
fn pauses_double_up_to_the_maximum_and_are_reset_by_a_complete_list() {
    run(
        Role::Member,
        &[
            (Event::Failed, "pause 100, old"),
            (Event::Elapsed, "connect, old"),
            (Event::Failed, "pause 200, old"),
            (Event::Elapsed, "connect, old"),
            (Event::Failed, "pause 400, old"),
            (Event::Elapsed, "connect, old"),
            (Event::Failed, "pause 800, old"),
            (Event::Elapsed, "connect, old"),
            (Event::Failed, "pause 1000, old"),
            (Event::Elapsed, "connect, old"),
            (Event::Failed, "pause 1000, old"),
            (Event::Elapsed, "connect, old"),
            (Event::Connected, "register, old"),
            (Event::Registered, "read, old"),
            (LISTED, "listen 9000, healthy"),
            (Event::Elapsed, "read, healthy"),
            (Event::Failed, "pause 100, old"),
            (Event::Elapsed, "read, old"),
            (LISTED, "listen 9000, healthy"),
        ],
    );
}

#[test]
fn no_number_of_failures_exceeds_the_maximum_pause() {
    let mut supervisor = Supervisor::new(Role::Member, pace());
    for _ in 0..10_000 {
        let SessionStep::Pause(time) = supervisor.next(Event::Failed) else {
            panic!("a failure is followed by a pause")
        };
        assert!((pace().first_pause..=pace().longest_pause).contains(&time), "{time:?}");
        assert_eq!(supervisor.next(Event::Elapsed), SessionStep::Connect);
    }
}

#[test]
fn a_session_that_does_not_respond_is_replaced() {
    let mut supervisor = run_in_healthy_session(&[]);
    for _ in 1..MAX_FAILURES {
        supervisor.next(Event::Failed);
        assert_eq!(supervisor.next(Event::Elapsed), SessionStep::Read);
    }
    supervisor.next(Event::Failed);
    assert_eq!(supervisor.next(Event::Elapsed), SessionStep::Connect);
    assert!(!supervisor.connected());
}

#[test]
fn a_deleted_node_or_directory_is_created_again_with_growing_pauses() {
    let gone = Event::Listed { own: false };
    run_in_healthy_session(&[
        (Event::Changed, "pause 50, healthy"),
        (Event::Elapsed, "read, healthy"),
        (gone, "pause 100, healthy"),
        (Event::Elapsed, "register, healthy"),
        (Event::Registered, "read, healthy"),
        (gone, "pause 200, healthy"),
        (Event::Elapsed, "register, healthy"),
        (Event::Registered, "read, healthy"),
        (Event::Missing, "pause 400, healthy"),
        (Event::Elapsed, "register, healthy"),
        (Event::Registered, "read, healthy"),
        (LISTED, "listen 9000, healthy"),
    ]);
}

#[test]
fn an_observer_needs_no_node() {
    run(
        Role::Observer,
        &[
            (Event::Connected, "register, old"),
            (Event::Registered, "read, old"),
            (Event::Listed { own: false }, "listen 9000, healthy"),
        ],
    );
}

#[test]
fn a_member_registers_after_a_connection_that_was_lost_before() {
    run(
        Role::Member,
        &[
            (Event::Connected, "register, old"),
            (Event::Lost, "listen 6000, old"),
            (Event::Back, "register, old"),
            (Event::Failed, "pause 100, old"),
            (Event::Lost, "listen 6000, old"),
            (Event::Back, "register, old"),
        ],
    );
}

#[test]
fn every_sequence_of_events_can_be_followed_by_a_healthy_session() {
    let all_events = [
        Event::Connected,
        Event::Registered,
        LISTED,
        Event::Listed { own: false },
        Event::Missing,
        Event::Changed,
        Event::Lost,
        Event::Back,
        Event::Expired,
        Event::Failed,
        Event::Elapsed,
    ];
    // For all sequences of five events: if all later steps succeed, they must lead to a list within a few steps.
    for mut code in 0..all_events.len().pow(5) {
        let mut supervisor = Supervisor::new(Role::Member, pace());
        let mut step = SessionStep::Connect;
        for _ in 0..5 {
            step = supervisor.next(all_events[code % all_events.len()]);
            code /= all_events.len();
        }
        for _ in 0..8 {
            step = supervisor.next(match step {
                SessionStep::Connect => Event::Connected,
                SessionStep::Register => Event::Registered,
                SessionStep::Read => LISTED,
                SessionStep::Listen(_) | SessionStep::Pause(_) => Event::Elapsed,
            });
        }
        assert!(supervisor.healthy(), "{supervisor:?}");
    }
}

//! The events as a list on a page. This module does no I/O.

use crate::events::{Cause, Event, EventKind, Outage};
use askama::Template;
use domain::calendar::Zone;
use serve::clock;
use text::Texts;

#[derive(Template)]
#[template(path = "parts/desk/system/events.html")]
pub(crate) struct EventList {
    texts: Texts,
    rows: Vec<EventRow>,
}

struct EventRow {
    number: Option<u64>,
    tone: &'static str,
    time: String,
    heading: String,
    details: String,
}

/// Returns the colour of an event's mark.
pub(crate) const fn tone(kind: &EventKind) -> &'static str {
    match kind {
        EventKind::Outage(Outage { cause: Cause::Stopped, .. }) | EventKind::Restart => "wait",
        EventKind::Outage(_) => "bad",
        EventKind::Return(_) => "good",
        EventKind::Repairs(_) | EventKind::TrafficStart | EventKind::TrafficStop => "plain",
    }
}

impl EventList {
    pub(crate) fn new(texts: Texts, zone: &Zone, events: &[Event]) -> Self {
        let row = |event: &Event| {
            let (heading, details) = describe(texts, event);
            let time = zone.local_time(clock::wall_ms(event.at_ms)).strftime(texts.desk_overview().seconds_pattern());
            let is_today = zone.day(clock::wall_ms(event.at_ms)) == zone.day(clock::now_ms());
            let day = || texts.day(zone.day(clock::wall_ms(event.at_ms)));
            let time = if is_today { time.to_string() } else { format!("{}, {time}", day()) };
            EventRow { number: event.number, tone: tone(&event.kind), time, heading, details }
        };
        Self { texts, rows: events.iter().map(row).collect() }
    }
}

fn describe(texts: Texts, Event { replica, kind, .. }: &Event) -> (String, String) {
    let words = texts.desk_overview();
    match kind {
        EventKind::Outage(Outage { cause, stand_in, purchases, is_over }) => {
            let heading = match (cause, stand_in) {
                (_, Some(stand_in)) => words.handed_over_to(replica, stand_in),
                (Cause::Stopped, None) => words.was_stopped(replica),
                (Cause::Killed, None) => words.was_killed(replica),
                (Cause::Unknown, None) => words.went_away(replica),
            };
            let (sold, failed) = (texts.number(purchases.sold), texts.number(purchases.failed));
            (
                heading,
                if *is_over { words.purchases_meanwhile(sold, failed) } else { words.purchases_since(sold, failed) },
            )
        }
        EventKind::Return(catch_up) => {
            let details = catch_up.map(|catch_up| words.caught_up(catch_up.entries, texts.number(catch_up.took_ms)));
            (words.is_back(replica), details.unwrap_or_default())
        }
        EventKind::Restart => (words.has_restarted(replica), String::new()),
        EventKind::Repairs(copies) => (String::new(), words.repaired(*copies, replica)),
        EventKind::TrafficStart => (String::new(), words.traffic_started().into()),
        EventKind::TrafficStop => (String::new(), words.traffic_stopped().into()),
    }
}

//! The routes of the System pages.

use crate::{alarms, lost_machine, overview, replicas};
use desk_frame::endpoint::page_at;
use serve::endpoint::Endpoint;

/// Returns the routes. They need [`shop::Shop`], [`operations::Operations`] and [`System`](crate::System) as application data.
pub fn endpoints() -> Vec<Endpoint> {
    let endpoints = [
        page_at("/desk").read(overview::show),
        page_at("/desk/events").get(overview::events),
        page_at("/desk/alarms").read(alarms::show).post(alarms::send_test),
        page_at("/desk/alarms/clock").post(alarms::confirm_clock),
        page_at("/desk/replicas").read(replicas::list),
        page_at("/desk/replicas/{name}").read(replicas::show),
        page_at("/desk/replicas/{name}/events").get(replicas::events),
        page_at("/desk/replicas/{name}/leave").read(replicas::change::show_leave).post(replicas::change::leave),
        page_at("/desk/replicas/{name}/join").read(replicas::change::show_join).post(replicas::change::join),
        page_at("/desk/machines/{address}/lost").read(lost_machine::show).post(lost_machine::take_out),
    ];
    endpoints.map(Endpoint::from).into()
}

//! The route table of the office, with a file for each area.

mod books;
mod brand;
mod settings;

use serve::endpoint::Endpoint;

/// Returns the routes. They need [`shop::Shop`] and [`operations::Operations`] as application data.
pub fn endpoints() -> Vec<Endpoint> {
    let areas = [books::endpoints(), settings::endpoints(), brand::endpoints()];
    areas.into_iter().flatten().map(Endpoint::from).collect()
}

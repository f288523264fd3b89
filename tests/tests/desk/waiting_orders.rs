//! An order that waits for books always moves on, and its customer is told the truth.

mod counter;
mod model;
mod promises;
mod queue;
mod split_delivery;

//! Tests of the adapter for Stripe: its connections, the double, and Stripe's own library.

mod stripe_library;
mod support;
mod transport;
mod with_double;

//! The shop's main promises, each with a real shop of processes. They are part of the everyday suite, so they are few and short.
//!
//! `../shop` and `../life` have the details, and run with `./runme.sh test --slow`.

mod released;
mod selling;

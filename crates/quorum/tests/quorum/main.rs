//! Tests of the quorums: their laws, and named cases.

mod laws;
mod traces;

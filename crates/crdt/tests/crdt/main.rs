//! Tests of the mergeable objects. `tools/proof` compares random histories with a model.

mod examples;
mod objects;
mod states;
mod vectors;

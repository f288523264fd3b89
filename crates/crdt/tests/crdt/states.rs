//! Property tests of states: of those that result from edits, and of valid ones that no correct history leads to.

mod arbitrary;
mod forged;
mod laws;

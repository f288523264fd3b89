//! Tests of cluster maps, and of the placements that follow from them.

mod bad_maps;
mod crush;
mod figures;
mod members;

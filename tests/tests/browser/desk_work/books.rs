//! Books, imports and the record of changes.

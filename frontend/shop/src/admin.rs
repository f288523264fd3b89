//! Jobs that span the groups: setting up a new shop, and exporting or erasing a member's data.

pub mod check;
pub mod checklist_marks;
pub mod currency_lock;
pub mod privacy;
pub mod sample_shop;

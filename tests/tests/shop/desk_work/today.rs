//! Today and the reports.

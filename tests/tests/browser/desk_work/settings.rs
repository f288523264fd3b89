//! The settings, and the checklist.

//! The scanning page.

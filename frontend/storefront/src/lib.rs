//! What customers and their programs use: pages, JSON APIs and feeds.
//!
//! A handler reads the request, calls a service of [`shop`], and renders the result.

pub mod api;
pub mod feeds;
mod own_lists;
pub mod pages;

//! A bookseller sets up the shop and does the daily work.

mod access;
mod books;
mod brand;
mod counter;
mod index;
mod lists;
mod order;
mod settings;
mod today;

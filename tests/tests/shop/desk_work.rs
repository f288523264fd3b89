//! A bookseller sets up the shop and does the daily work.

mod access;
mod books;
mod brand;
mod counter;
mod currency;
mod index;
mod languages;
mod uncollected;

//! A bookseller sets up the shop and does the daily work in a browser.

mod access;
mod backups;
mod books;
mod brand;
mod counter;
mod lists;
mod order;
mod settings;
mod special_orders;
mod today;
mod used_books;

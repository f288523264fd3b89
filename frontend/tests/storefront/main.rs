//! Tests of the frontend over real sockets, with fake catalogs and order replicas that can be told to fail.

mod account_pages;
mod accounts;
mod browser;
mod buy_now;
mod buying;
mod by_title;
mod cart_pages;
mod carts;
mod checkout_page;
mod classic;
mod delivery;
mod failover;
mod fakes;
mod languages;
mod list_pages;
mod lists;
mod order_history;
mod orders;
mod pages;
mod prices;
mod proxies;
mod reading;
mod records;
mod retiring;
mod searching;
mod stage;

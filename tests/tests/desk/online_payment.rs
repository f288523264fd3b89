//! Customers pay online, at a test double of the provider.

mod customer;
mod desk;
mod faults;
mod provider_news;
mod settings;

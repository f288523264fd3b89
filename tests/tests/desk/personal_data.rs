//! With default settings, a customer's details, lists and account reach no other person.

mod accounts;
mod corrections;
mod repeated_keys;

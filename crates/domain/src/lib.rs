//! The values of a bookshop: ids, money, books, sales and orders.
//!
//! A value is valid once it is built or parsed, so no other code checks it again. The crate has no input or output. `wire`
//! has the messages between tiers, `public-api` those to customers' programs.

pub mod account;
pub mod address;
pub mod billing;
pub mod book_field;
pub mod booking;
pub mod calendar;
mod cancellation;
pub mod change;
pub mod characters;
pub mod code;
mod condition;
pub mod correction;
pub mod cover;
pub mod csv;
pub mod customer;
pub mod customer_edit;
pub mod delay;
pub mod discount;
mod edition;
pub mod event;
pub mod fold;
pub mod follow_up;
pub mod fulfilment;
pub mod ids;
mod isbn;
pub mod item;
pub mod language;
pub mod mail_detail;
pub mod message;
pub mod money;
pub mod note;
pub mod offers;
pub mod online_payment;
pub mod order;
pub mod people;
pub mod problem;
pub mod range;
pub mod sale;
pub mod sale_price;
#[cfg(feature = "openapi")]
pub mod schema;
pub mod shelf;
pub mod shortage;
pub mod shortfall;
pub mod supplier;
pub mod supply;
pub mod tax;
pub mod till;
pub mod topic;
pub mod tracking;
mod uncertainty;
mod visitor_limit;
pub mod waiting;
pub mod whole;
pub mod withdrawal;
pub mod work;

pub use book_field::BookField;
pub use change::{Cause, ChangeKind, OperatorName};
pub use condition::Condition;
pub use cover::Cover;
pub use edition::{Format, Published};
pub use fulfilment::{Fulfilment, FulfilmentStep};
pub use ids::{Buyer, IdempotencyKey, ItemId, NotValid, OrderId, OrderNumber, Quantity};
pub use isbn::Isbn;
pub use item::{ItemState, Part, Register, Stamp};
pub use money::Money;
pub use problem::{Problem, ProblemKind};
pub use sale::RecordedSale;
pub use shortfall::Shortfall;
pub use uncertainty::Uncertainty;
pub use visitor_limit::VisitorLimit;

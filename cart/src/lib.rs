//! The cart tier: carts, lists and accounts, on replicas without a leader.
//!
//! The pure crates decide: `crdt` merges two states of an object, and `quorum` counts answers. Frontends ask the replicas of a
//! key themselves. This crate has [`machine`], the batches; [`store`], the data; [`layout_status`], which layouts the replica
//! knows and whether it has all data for them; [`digests`], which replicas compare; [`heal`], which makes replicas equal again;
//! [`http`], the endpoints; [`transfer`], which copies the data to another database; and [`cli`], the commands.
//!
//! How a cart is written:
//!
//! 1. `frontend/shop/src/buying/cart.rs` changes the cart through `frontend/tier-clients/src/objects.rs`, which reads the cart from a
//!    quorum, edits it, and writes it to all the replicas that hold it. A write that is not urgent joins the next call,
//!    because a call costs far more than its data. Lists, accounts and settings are read from all replicas, which repairs every copy.
//! 2. `store/writer.rs` merges the new state with the stored one. `heal.rs` later updates any replica that was down.
//! 3. A checkout first records its attempt in the cart, and records the order once the order tier has responded. If a process fails
//!    in between, the customer's next visit records the order if it exists, and the next checkout completes the attempt
//!    (`frontend/shop/src/buying/cart/purchase.rs`).
//! 4. All the orders of a cart are edits by a single writer, so a cart does not grow with its orders
//!    (`frontend/shop/src/buying/cart/cart_orders.rs`).
//!
//! An object never forgets a writer. Each frontend process that changes the object counts as a writer, and so does each guest's
//! cart that is merged into a member's cart. A list has room for 512 writers, and every other object for 16,384.

mod cli;
mod digests;
mod heal;
mod http;
mod layout_status;
mod loader;
mod machine;
mod serve;
mod store;
mod transfer;

pub use cli::{execute, give_up, run};
pub use loader::CartLoader;
pub use store::KIND;
pub use transfer::copy_store;

/// Lists all operations of a replica of this tier.
pub fn endpoints() -> Vec<::serve::endpoint::Listed> {
    ::serve::endpoint::list("", &http::endpoints())
}

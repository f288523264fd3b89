//! The API under `/api/v1`: the shop's use cases for new programs. Errors are RFC 9457 problems.

mod accounts;
mod books;
mod cart;
mod lists;
mod orders;
mod session;
mod shop_info;

use super::openapi as docs;
use crate::CUSTOMER_BODY_BYTES;
use docs::{account, v1};
use public_api::v1::LIST_LIMITS;
use serve::endpoint::{Endpoint, at};

/// The endpoints, with paths relative to `/api/v1`.
pub(super) fn endpoints() -> Vec<Endpoint> {
    let catalog = [
        at("/books").read(books::list).described(v1::books),
        at("/books/{id}").read(books::show).described(v1::book),
        at("/suggestions").read(books::suggest).described(v1::suggestions),
        at("/shop").read(shop_info::show).described(docs::shop_info::show),
    ];
    let visitor = [
        at("/accounts").post(accounts::make).described(account::sign_up),
        at("/session")
            .read(session::show)
            .described(account::show)
            .post(session::begin)
            .described(account::sign_in)
            .delete(session::end)
            .described(account::sign_out),
        at("/session/password").put(session::set_password).described(account::set_password),
        at("/orders")
            .body_up_to(CUSTOMER_BODY_BYTES)
            .log_only_failures()
            .read(orders::list)
            .described(docs::orders::list)
            .post(orders::create)
            .described(docs::orders::create),
        at("/orders/{id}").read(orders::show).described(docs::orders::show),
    ];
    catalog.into_iter().chain(visitor).chain(carts_and_lists()).collect()
}

fn carts_and_lists() -> [Endpoint; 7] {
    [
        at("/cart").read(cart::show).described(docs::cart::show),
        at("/cart/checkout")
            .body_up_to(CUSTOMER_BODY_BYTES)
            .log_only_failures()
            .post(cart::check_out)
            .described(docs::cart::check_out),
        at("/cart/items").log_only_failures().post(cart::add).described(docs::cart::add),
        at("/cart/items/{item}")
            .put(cart::set)
            .described(docs::cart::set)
            .delete(cart::remove)
            .described(docs::cart::remove),
        at("/lists").post(lists::make).described(v1::make_list),
        at("/lists/{id}")
            .body_up_to(LIST_LIMITS.bytes)
            .read(lists::show)
            .described(v1::show_list)
            .delete(lists::delete)
            .described(v1::delete_list)
            .put(lists::put)
            .described(v1::put_list),
        at("/lists/{id}/sync").body_up_to(LIST_LIMITS.bytes).post(lists::sync).described(v1::sync_list),
    ]
}

//! The shop's pages. They work without JavaScript.
//!
//! A handler reads the parameters, calls a service, prepares the texts and renders a template. Templates only arrange texts;
//! they never count, compare or compute.

mod about;
mod account;
mod account_data;
mod book;
mod book_request;
mod card;
mod cart;
mod checkout;
mod code;
mod copy_choice;
mod cover;
mod delivery_costs;
mod discount;
mod docs;
mod document;
mod draft;
mod edition;
mod find;
mod form;
mod gift_cards;
mod give;
mod group;
mod home;
mod language;
mod legal;
mod line;
mod linked_data;
mod list;
mod listing;
mod lists;
mod live;
mod newsletter;
mod obstacles;
mod offline;
mod old_address;
mod opensearch;
mod order;
mod order_list;
mod order_lookup;
mod orders;
mod own_page;
mod page_search;
mod password;
mod picks;
mod price_note;
mod price_tag;
mod refill;
mod sign_in;
mod small_print;
mod topic;
mod topics;
mod wish_list;
mod withdrawal;

pub(crate) use edition::{paragraphs, preview};

pub use old_address::show as unknown;

use crate::CUSTOMER_BODY_BYTES;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serve::endpoint::{Endpoint, classic, page_at};

/// Characters that are percent-encoded in a path segment.
const ESCAPED_IN_PATH: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

/// The endpoints of the pages. A GET of an address that only accepts forms redirects to the page with the form.
pub fn endpoints() -> Vec<Endpoint> {
    let others = vec![
        page_at("/offline").read(offline::offline),
        page_at("/language").read(language::back).post(language::choose),
        page_at("/newsletter").read(newsletter::show).post(newsletter::sign_up),
        page_at("/newsletter/{code}").read(newsletter::show_question).post(newsletter::confirm),
        page_at("/about").read(about::about),
        page_at("/pages/{address}").read(own_page::show),
        page_at("/shop/{page}").read(legal::show),
        page_at("/api/docs").read(docs::docs),
        page_at("/covers/{file}").read(cover::cover),
        classic("/opensearch.xml").read(opensearch::description),
    ];
    [books(), purchases(), accounts(), old_addresses(), others].into_iter().flatten().collect()
}

fn books() -> Vec<Endpoint> {
    vec![
        page_at("/").read(home::home),
        page_at("/topics").read(topics::topics),
        page_at("/topics/{topic}").read(topic::topic),
        page_at("/authors/{name}").read(group::author),
        page_at("/series/{name}").read(group::series),
        page_at("/sale").read(group::sale),
        page_at("/books/{id}").read(book::book),
        page_at("/books/{id}/checkout").read(book::back).post(book::buy_now),
        page_at("/books/{id}/events").get(live::events),
        page_at("/find").read(find::find),
        page_at("/find/ask").body_up_to(CUSTOMER_BODY_BYTES).read(book_request::show).post(book_request::send),
        page_at("/lists").read(lists::lists).post(lists::begin),
        page_at("/lists/wish").read(wish_list::show).post(wish_list::save),
        page_at("/lists/shell").read(list::shell),
        page_at("/lists/{id}").read(list::list).post(list::edit),
    ]
}

/// The usual addresses of Shopify, and those of WooCommerce, which end with a slash. The others reach [`unknown`].
fn old_addresses() -> Vec<Endpoint> {
    let paths = [
        "/products/{name}",
        "/collections/{parent}/products/{name}",
        "/collections/{name}",
        "/product/{name}",
        "/product/{name}/",
        "/product-category/{name}/",
        "/product-category/{parent}/{name}/",
    ];
    paths.map(|path| page_at(path).read(old_address::show)).into()
}

fn purchases() -> Vec<Endpoint> {
    vec![
        page_at("/cart").body_up_to(cart::FORM_BYTES).read(cart::show).post(cart::change),
        page_at("/cart/code").read(cart::back).post(cart::enter_code),
        page_at("/cart/items").read(cart::back).post(cart::add),
        page_at("/cart/items/{item}").read(cart::back).post(cart::set),
        page_at("/cart/items/{item}/remove").read(cart::back).post(cart::remove),
        page_at("/checkout").body_up_to(CUSTOMER_BODY_BYTES).read(checkout::show).post(checkout::submit),
        page_at("/orders").read(orders::list).post(order_lookup::find),
        page_at("/orders/{id}").read(order::order),
        page_at("/orders/{id}/cart").read(refill::back).post(refill::submit),
        page_at("/orders/{id}/gift-card").read(refill::back).post(order::forms::pay_with_card),
        page_at("/orders/{id}/keep").read(refill::back).post(order::forms::keep),
        page_at("/orders/{id}/cancel").read(withdrawal::show_cancel).post(withdrawal::cancel),
        page_at("/orders/{id}/withdraw").read(withdrawal::show_withdraw).post(withdrawal::withdraw),
        page_at("/orders/{id}/documents/{number}").read(document::show),
        page_at("/orders/{id}/gift-cards/{key}").read(gift_cards::print),
        page_at("/gift-cards").body_up_to(CUSTOMER_BODY_BYTES).read(gift_cards::show).post(gift_cards::buy),
        page_at("/gift-cards/{number}/{key}/{proof}").read(gift_cards::print_from_mail),
        page_at("/gift-cards/balance").read(gift_cards::back).post(gift_cards::check),
        page_at("/withdraw").read(orders::list).post(order_lookup::withdraw),
    ]
}

fn accounts() -> Vec<Endpoint> {
    vec![
        page_at("/sign-in").read(sign_in::show).post(sign_in::sign_in),
        page_at("/sign-up").read(sign_in::show_new).post(sign_in::sign_up),
        page_at("/sign-out").read(account::back).post(account::sign_out),
        page_at("/account").read(account::show),
        page_at("/account/export").get(account_data::export),
        page_at("/account/delete").read(account_data::show_delete).post(account_data::delete),
        page_at("/password").read(password::show_forgot).post(password::send_link),
        page_at("/password/{code}").read(password::show_reset).post(password::reset),
        page_at("/account/password").read(account::back).post(account::set_password),
    ]
}

/// Returns the address of a topic's page.
pub(crate) fn topic_href(topic: &str) -> String {
    format!("/topics/{}", utf8_percent_encode(topic, ESCAPED_IN_PATH))
}

/// Returns the address of an author's page.
fn author_href(name: &str) -> String {
    format!("/authors/{}", utf8_percent_encode(name, ESCAPED_IN_PATH))
}

/// Returns the address of the page of a series.
fn series_href(name: &str) -> String {
    format!("/series/{}", utf8_percent_encode(name, ESCAPED_IN_PATH))
}

#[derive(Clone, Debug)]
struct TopicLink {
    href: String,
    /// The name without the parent topics.
    name: String,
}

impl TopicLink {
    fn to(topic: &str) -> Self {
        Self { href: topic_href(topic), name: domain::topic::name(topic).to_owned() }
    }

    /// Returns links to the parent topics, topmost first.
    fn above(topic: &str) -> Vec<Self> {
        domain::topic::above(topic).map(Self::to).collect()
    }
}

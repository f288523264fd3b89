//! `/desk`: the pages for the operators of the shop. All but the sign-in page require an operator's session.
//!
//! A handler reads the request, calls a service of [`shop`], and renders the result. Only the pages in `system` use the clients
//! of the other tiers.

mod access;
mod book_form;
mod book_list;
mod book_price;
mod books;
mod changes;
mod cover;
mod csv;
mod field;
mod imports;
mod orders;
mod page;
mod reports;
mod rights;
mod settings;
mod sign_in;
mod staff;
mod system;
mod today;
mod upload;

pub use system::System;

use serve::endpoint::{Endpoint, page_at};
use system::{picture, replicas};

/// Returns the routes of the desk. They need [`shop::Shop`] and [`System`] as application data.
pub fn endpoints() -> Vec<Endpoint> {
    vec![
        page_at("/desk").read(picture::show),
        page_at("/desk/today").read(today::show),
        page_at("/desk/reports/{file}").get(reports::download),
        page_at("/desk/staff")
            .read(staff::show)
            .post(staff::change)
            .example("token=x&name=Ann&role=seller&password=correct+horse"),
        page_at("/desk/events").get(picture::events),
        page_at("/desk/sign-in").read(sign_in::show).post(sign_in::sign_in).example("name=Ann&token=x"),
        page_at("/desk/sign-out").post(sign_in::sign_out).example("token=x"),
        page_at("/desk/orders").read(orders::list),
        page_at("/desk/orders.csv").get(orders::table),
        page_at("/desk/orders/pick").read(orders::slip::pick),
        page_at("/desk/orders/{id}/slip").read(orders::slip::show),
        page_at("/desk/orders/{id}")
            .read(orders::detail::show)
            .post(orders::packing::advance_order)
            .example("token=x&to=packed"),
        page_at("/desk/orders/{id}/label").read(orders::slip::label),
        page_at("/desk/orders/{id}/documents/{number}").read(orders::detail::document),
        page_at("/desk/orders/{id}/record")
            .read(orders::detail::show)
            .post(orders::record::submit)
            .example("token=x&what=paid&cents=1250"),
        page_at("/desk/orders/{id}/bookings")
            .read(orders::detail::show)
            .post(orders::bookings::submit)
            .example("token=x&what=paid&before=0&amount=12.50&method=cash"),
        page_at("/desk/orders/{id}/exemption")
            .read(orders::detail::show)
            .post(orders::exemption::submit)
            .example("token=x&reason=export"),
        page_at("/desk/orders/{id}/cancel").read(orders::cancel::confirm),
        page_at("/desk/orders/{id}/customer")
            .read(orders::correction::show)
            .post(orders::correction::save)
            .example("token=x&correction=0&name=Ann&email=ann%40example.org"),
        page_at("/desk/orders/{id}/withdrawal")
            .read(orders::withdrawal::show)
            .post(orders::withdrawal::record)
            .example("token=x&item=1&date=2027-01-04"),
        page_at("/desk/orders/{id}/withdrawal/undo")
            .read(orders::detail::show)
            .post(orders::withdrawal::undo)
            .example("token=x&at_ms=1"),
        page_at("/desk/orders/{id}/erase")
            .read(orders::recipient::confirm)
            .post(orders::recipient::erase)
            .example("token=x"),
        page_at("/desk/books").read(book_list::show),
        page_at("/desk/books/new")
            .body_up_to(book_form::FORM_BYTES)
            .read(book_form::show)
            .post(book_form::save)
            .example("token=x&title=Emma&price=9"),
        page_at("/desk/books/{id}/edit")
            .body_up_to(book_form::FORM_BYTES)
            .read(book_form::show)
            .post(book_form::save)
            .example("token=x&title=Emma"),
        page_at("/desk/books/{id}").read(books::show).post(books::change).example("token=x&key=k&what=count&value=1"),
        page_at("/desk/books/{id}/cover").post(cover::change).example("token=x"),
        page_at("/desk/replicas").read(replicas::list),
        page_at("/desk/replicas/{name}").read(replicas::show),
        page_at("/desk/replicas/{name}/events").get(replicas::events),
        page_at("/desk/replicas/{name}/leave")
            .read(replicas::change::show_leave)
            .post(replicas::change::leave)
            .example("token=x&do=retire&confirm=catalogZ"),
        page_at("/desk/replicas/{name}/join")
            .read(replicas::change::show_join)
            .post(replicas::change::join)
            .example("token=x&do=add&confirm=cartZ"),
        page_at("/desk/settings")
            .body_up_to(settings::FORM_BYTES)
            .read(settings::show)
            .post(settings::change)
            .example("token=x&name=Bookend"),
        page_at("/desk/changes").read(changes::list),
        page_at("/desk/changes.csv").get(changes::csv),
        page_at("/desk/imports").read(imports::list).post(imports::send).example("token=x&what=check&file=id"),
        page_at("/desk/imports/{catalog}/{id}").read(imports::show).post(imports::cancel).example("token=x"),
        page_at("/desk/imports/{catalog}/{id}/again")
            .post(imports::import_again)
            .example("token=x&what=check&column-0=isbn"),
        page_at("/desk/imports/{catalog}/{id}/events").get(imports::events),
        page_at("/desk/imports/{catalog}/{id}/bad.csv").get(imports::bad_rows),
    ]
}

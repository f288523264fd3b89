//! The routes of books, discounts, imports and the record of changes.

use crate::{
    book_form, book_list, books, bulk_sale, changes, codes, cover, export, imports, labels, promotions, publishers,
};
use desk::endpoint::{DeskEndpoint, page_at};

pub(super) fn endpoints() -> Vec<DeskEndpoint> {
    vec![
        page_at("/desk/books").read(book_list::show),
        page_at("/desk/books/archive")
            .read(books::archive::back)
            .post(books::archive::change)
            .example("token=x&what=archive&book-4294967000=yes"),
        page_at("/desk/books/samples")
            .read(books::samples::show)
            .post(books::samples::change)
            .example("token=x&what=bring-back"),
        page_at(promotions::PATH)
            .body_up_to(promotions::FORM_BYTES)
            .read(promotions::show)
            .post(promotions::change)
            .example("token=x&books=1&percent=20&what=preview"),
        page_at("/desk/books/labels").read(labels::show),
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
        page_at("/desk/discounts").read(codes::list).post(codes::delete).example("token=x&delete=SPRING"),
        page_at("/desk/discounts/code")
            .read(codes::edit)
            .post(codes::save)
            .example("token=x&name=SPRING&benefit=percent&value=20"),
        page_at(bulk_sale::PATH)
            .read(bulk_sale::show)
            .post(bulk_sale::submit)
            .example("token=x&scope=topic%3Apoetry&percent=20&what=preview"),
        page_at("/desk/publishers").read(publishers::show).post(publishers::save).example("token=x&publisher=Holt"),
        page_at("/desk/changes").read(changes::list),
        page_at("/desk/changes.csv").get(changes::csv),
        page_at("/desk/imports").read(imports::list).post(imports::send).example("token=x&what=check&file=id"),
        page_at("/desk/imports/example.csv").get(imports::example::download),
        page_at("/desk/imports/{catalog}/{id}").read(imports::show).post(imports::cancel).example("token=x"),
        page_at("/desk/imports/{catalog}/{id}/again")
            .post(imports::import_again)
            .example("token=x&what=check&column-0=isbn"),
        page_at("/desk/imports/{catalog}/{id}/events").get(imports::events),
        page_at("/desk/imports/{catalog}/{id}/bad.csv").get(imports::bad_rows),
        page_at("/desk/imports/{catalog}/{id}/undo").post(imports::undo).example("token=x"),
        page_at("/desk/imports/{catalog}/{id}/covers").post(imports::follow_up::fetch_covers).example("token=x"),
        page_at("/desk/imports/{catalog}/{id}/tags")
            .post(imports::follow_up::create_pages)
            .example("token=x&tag-0=Sale"),
        page_at("/desk/books.csv").get(export::download),
    ]
}

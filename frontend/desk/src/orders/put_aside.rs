//! `/desk/orders/put-aside`: the books to take off the shelf for orders that can't be packed yet.
//! `/desk/orders/{number}/put-aside` records that this is done, or takes that back.

use super::detail::show_result;
use super::load;
use super::outcome::Done;
use actix_web::web::Path;
use askama::Template;
use desk_frame::access::{Desk, Seller, SellerForm};
use desk_frame::page::{DeskFrame, PageResult, Section, ok_page};
use domain::order::Order;
use domain::shelf::ShelfKey;
use domain::{OrderNumber, Problem, ProblemKind};
use futures::future::join_all;
use order_rules::put_aside::{completion, is_due, is_still_to_come, units_on_shelf};
use order_rules::tasks::ToDo;
use serde::Deserialize;
use shop::order_reader::listing::{ListedOrder, Tab};
use web::page::see_other;

pub(crate) const PATH: &str = "/desk/orders/put-aside";

#[derive(Template)]
#[template(path = "pages/desk/put_aside.html")]
struct PutAsidePage {
    frame: DeskFrame,
    /// The order that has just been marked.
    marked: Option<OrderNumber>,
    /// Each order with its customer's name, by the shelf of its first book.
    orders: Vec<(ShelfBooks, String)>,
}

/// The books of an order that are still on the shelf.
pub(super) struct ShelfBooks {
    pub(super) number: OrderNumber,
    pub(super) books: Vec<ShelfBook>,
    /// The copies that its form sends back, so that one which has come since is not marked unseen.
    pub(super) copies: u32,
}

pub(super) struct ShelfBook {
    pub(super) shelf: String,
    pub(super) copies: u32,
    pub(super) title: String,
}

impl ShelfBooks {
    /// Returns `None` if there is nothing to put aside.
    pub(super) async fn load(desk: &Desk, order: &Order) -> Option<Self> {
        if !is_due(order) {
            return None;
        }
        let books = order.lines.iter().zip(desk.shop.order_reader.books(order).await).map(|(line, book)| ShelfBook {
            shelf: book.map_or_default(|book| book.state().shelf().to_owned()),
            copies: if is_still_to_come(order, line.item) { 0 } else { units_on_shelf(order, line.item) },
            title: desk.texts.sold_title(order, line.item),
        });
        let books = books.filter(|book| book.copies > 0).collect();
        Some(Self { number: order.number, books, copies: all_copies(order) })
    }

    /// Returns `1 × Emma (Fiction), 2 × Ulysses`.
    pub(super) fn summary(&self) -> String {
        let describe = |ShelfBook { shelf, copies, title }: &ShelfBook| {
            if shelf.is_empty() { format!("{copies} × {title}") } else { format!("{copies} × {title} ({shelf})") }
        };
        self.books.iter().map(describe).collect::<Vec<_>>().join(", ")
    }
}

fn all_copies(order: &Order) -> u32 {
    completion(order).iter().map(|(_, copies)| copies).sum()
}

pub(crate) async fn show(Seller(desk): Seller) -> PageResult {
    let listed = desk.shop.order_reader.whole_list(Tab::ToDo(ToDo::PutAside), None).await?;
    let row =
        async |listed: &ListedOrder| Some((ShelfBooks::load(&desk, &listed.order).await?, listed.name().to_owned()));
    let mut orders: Vec<_> = join_all(listed.iter().map(row)).await.into_iter().flatten().collect();
    orders.sort_by_cached_key(|(order, _)| order.books.first().map(|book| ShelfKey::new(&book.shelf)));
    let marked = desk.request.query_string().strip_prefix("marked=").and_then(|number| number.parse().ok());
    let page = PutAsidePage {
        frame: desk.frame(Section::Orders, desk.texts.desk_waiting().aside_title()),
        marked: marked.filter(|number| orders.iter().all(|(order, _)| order.number != *number)),
        orders,
    };
    ok_page(&page)
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct PutAsideForm {
    /// The [`ShelfBooks::copies`] of the page; 0 takes the mark back.
    copies: u32,
    /// Present if the form is on the list, to which it leads back.
    list: Option<String>,
}

pub(crate) async fn submit(SellerForm(desk, form): SellerForm<PutAsideForm>, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let result = match form.copies {
        0 => desk.shop.orders.mark_put_aside(&order, Vec::new(), desk.who()).await,
        copies if copies == all_copies(&order) => {
            desk.shop.orders.mark_put_aside(&order, completion(&order), desk.who()).await
        }
        _ => Err(Problem::definite(ProblemKind::OrderChanged, "")),
    };
    if result.is_ok() && form.list.is_some() {
        return Ok(see_other(&format!("{PATH}?marked={}", order.number)));
    }
    show_result(&desk, &number, result, Done::PutAside).await
}

//! `/orders/{uuid}/cancel` and `/orders/{uuid}/withdraw`: the customer cancels books before they are packed, or withdraws from
//! their purchase afterwards. The order's link is the permission, so the forms need no session.

use actix_web::http::StatusCode;
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use domain::order::Order;
use domain::{ItemId, Problem};
use serve::input::Form;
use shop::Shop;
use shop::orders::withdrawals::{cancellable_books, is_past_cancelling, withdrawable_books};
use web::dialog::{Choices, Dialog};
use web::failure::PageRefusal;
use web::form_error::Error;
use web::order_lines::OrderLine;
use web::page::{no_store, see_other, status_of};
use web::visitor;

/// The fields of both forms: `item` once for each chosen book.
type Chosen = Form<Vec<(String, ItemId)>>;

/// A way to undo a purchase.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Undo {
    Cancel,
    Withdraw,
}

pub(super) async fn show_cancel(
    shop: Data<Shop>,
    id: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    Undo::Cancel.show(&shop, &request, &id).await
}

pub(super) async fn show_withdraw(
    shop: Data<Shop>,
    id: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    Undo::Withdraw.show(&shop, &request, &id).await
}

pub(super) async fn cancel(
    shop: Data<Shop>,
    id: Path<String>,
    request: HttpRequest,
    chosen: Chosen,
) -> Result<HttpResponse, PageRefusal> {
    Undo::Cancel.submit(&shop, &request, &id, chosen).await
}

pub(super) async fn withdraw(
    shop: Data<Shop>,
    id: Path<String>,
    request: HttpRequest,
    chosen: Chosen,
) -> Result<HttpResponse, PageRefusal> {
    Undo::Withdraw.submit(&shop, &request, &id, chosen).await
}

/// Order replicas list the ids of anonymous orders to every caller, so only the buyer's own session may change one.
fn may_change(shop: &Shop, request: &HttpRequest, order: &Order) -> bool {
    order.terms.is_some()
        || visitor::session(request, &shop.signer).is_some_and(|session| session.buyer() == order.buyer)
}

impl Undo {
    /// The books that this visitor can choose now.
    pub(super) fn books(self, shop: &Shop, request: &HttpRequest, order: &Order) -> Vec<ItemId> {
        match self {
            _ if !may_change(shop, request, order) => Vec::new(),
            Self::Cancel => cancellable_books(order),
            Self::Withdraw => withdrawable_books(order),
        }
    }

    async fn show(self, shop: &Shop, request: &HttpRequest, id: &str) -> Result<HttpResponse, PageRefusal> {
        let order = shop.orders.by_link(id).await.map_err(Problem::from)?.order;
        Ok(self.dialog(shop, request, &order).await.show())
    }

    async fn submit(
        self,
        shop: &Shop,
        request: &HttpRequest,
        id: &str,
        Form(chosen): Chosen,
    ) -> Result<HttpResponse, PageRefusal> {
        serve::intent::reject_cross_site(request)?;
        let order = shop.orders.by_link(id).await.map_err(Problem::from)?.order;
        let texts = visitor::texts(request);
        let is_chosen = |item: &ItemId| chosen.iter().any(|(name, value)| name == "item" && value == item);
        let items: Vec<ItemId> = order.lines.iter().map(|line| line.item).filter(is_chosen).collect();
        let (status, message) = if !may_change(shop, request, &order) {
            (StatusCode::FORBIDDEN, self.too_late(request))
        } else if self == Self::Withdraw && !is_past_cancelling(&order) {
            // With the link, such an order is cancelled instead.
            (StatusCode::CONFLICT, self.too_late(request))
        } else if items.is_empty() {
            (StatusCode::UNPROCESSABLE_ENTITY, texts.withdrawal().choose_a_book())
        } else {
            match self.apply(shop, &order, items).await {
                Ok(()) => return Ok(no_store(see_other(&format!("/orders/{}", order.id)))),
                Err(problem) if problem.status == 409 => (StatusCode::CONFLICT, self.too_late(request)),
                Err(problem) => (status_of(&problem), texts.failures().resend_form()),
            }
        };
        Ok(self.dialog(shop, request, &order).await.refuse(status, Error::in_field("", message)))
    }

    async fn apply(self, shop: &Shop, order: &Order, items: Vec<ItemId>) -> Result<(), Problem> {
        match self {
            Self::Cancel => shop.orders.cancel_books(order, &items).await,
            Self::Withdraw => shop.orders.withdraw_books(order, items).await.map(drop),
        }
    }

    fn too_late(self, request: &HttpRequest) -> &'static str {
        let texts = visitor::texts(request);
        if self == Self::Cancel { texts.withdrawal().cancel_too_late() } else { texts.withdrawal().too_late() }
    }

    async fn dialog(self, shop: &Shop, request: &HttpRequest, order: &Order) -> Dialog {
        let (texts, books) = (visitor::texts(request), self.books(shop, request, order));
        let (title, hint, button) = match self {
            Self::Cancel => (
                texts.withdrawal().cancel_title(),
                texts.withdrawal().cancel_hint(),
                texts.withdrawal().cancel_button(),
            ),
            Self::Withdraw => {
                (texts.withdrawal().title(), texts.withdrawal().declaration_for_books(), texts.withdrawal().button())
            }
        };
        let dialog = Dialog::new(request, title, (&format!("/orders/{}", order.id), texts.orders().back_to_order()));
        if books.is_empty() {
            return Dialog { paragraphs: vec![self.too_late(request).into()], ..dialog };
        }
        let customer = shop.orders.customer(order).await.filter(|_| shop.settings.current().sender().is_some());
        let receipt =
            customer.map(|customer| texts.withdrawal().receipt_to(customer.name.as_str(), customer.email.as_str()));
        let lines = OrderLine::all(shop, texts, order).await.into_iter().filter(|line| books.contains(&line.item));
        let options = lines.map(|line| (line.item.to_string(), line.counted())).collect();
        Dialog {
            paragraphs: [texts.order_name(order), hint.into()].into_iter().chain(receipt).collect(),
            choices: Some(Choices {
                legend: texts.withdrawal().books(),
                options,
                are_checked: self == Self::Withdraw || books.len() == 1,
            }),
            button: button.into(),
            ..dialog
        }
    }
}

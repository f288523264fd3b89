//! `/orders/{uuid}`: an order, for visitors who have its link. The link is a secret, so the page is neither cached nor named to
//! other sites.

use super::checkout::FOUND;
use super::failure::PageRefusal;
use super::{Frame, own_page};
use crate::session::visitor;
use crate::shop::Shop;
use crate::text::say::Say;
use crate::text::words::Moment;
use actix_web::http::StatusCode;
use actix_web::http::header::{HeaderValue, REFERRER_POLICY};
use actix_web::web::{Data, Path};
use actix_web::{HttpRequest, HttpResponse};
use askama::Template;
use domain::Problem;
use domain::customer::{Handover, Payment};
use domain::order::Receipt;
use futures::future::join;
use public_api::customer::{Address, Customer};

#[derive(Template)]
#[template(path = "pages/order.html")]
struct OrderPage {
    frame: Frame,
    /// Whether the visitor is the buyer.
    own: bool,
    /// `Order 196`.
    title: String,
    /// A sentence about other numbers of the same order; empty if it has none.
    also: String,
    when: Moment,
    /// The state of fulfilment.
    reached: &'static str,
    /// When the order reached this state; `None` if it has only been placed.
    since: Option<Moment>,
    kept: &'static str,
    /// Whether it can be found by its number and an e-mail address.
    found: bool,
    lines: Vec<LineWords>,
    /// The price of the delivery.
    delivery: Option<String>,
    total: String,
    /// `includes 7 % VAT: 1.50 €`.
    vat: Option<String>,
    recipient: Option<RecipientWords>,
}

/// The customer, delivery and payment, as the page shows them.
struct RecipientWords {
    /// The name and the address, line by line.
    label: Vec<String>,
    handover: &'static str,
    payment: &'static str,
}

impl RecipientWords {
    fn of(say: &Say, Customer { name, address, payment, .. }: &Customer) -> Self {
        let address_lines = address.iter().flat_map(Address::lines);
        let (delivered, collected) = say.orders.handover;
        let (on_receipt, by_invoice) = say.orders.payment;
        Self {
            label: std::iter::once(name.as_str().to_owned()).chain(address_lines).collect(),
            handover: if address.is_some() { delivered } else { collected },
            payment: if *payment == Payment::Invoice { by_invoice } else { on_receipt },
        }
    }
}

/// A line of an order, as the page shows it.
struct LineWords {
    href: String,
    title: String,
    quantity: u32,
    price: String,
    sum: String,
}

pub(super) async fn order(
    shop: Data<Shop>,
    id: Path<String>,
    request: HttpRequest,
) -> Result<HttpResponse, PageRefusal> {
    let receipt = shop.checkout.linked(&id).await.map_err(Problem::from)?;
    let say = visitor::say(&request);
    let (lines, recipient) = join(lines(&shop, say, &receipt), shop.checkout.recipient(&receipt.order)).await;
    let session = visitor::session(&request, &shop.signer);
    let title = (say.orders.order)(&receipt.order.number.to_string());
    let also: Vec<_> = receipt.order.also.iter().map(ToString::to_string).collect();
    let frame = Frame::titled(&request, &title).unlisted();
    let (terms, total) = (receipt.order.terms, receipt.order.total_cents());
    let money = |cents| say.money(cents, &shop.currency);
    let delivery = terms.filter(|terms| terms.handover == Handover::Delivery);
    let mut answer = own_page(
        StatusCode::OK,
        &OrderPage {
            frame: session.iter().fold(frame, |frame, session| frame.of(&shop, session)),
            own: session.is_some_and(|session| session.buyer() == receipt.order.buyer),
            title,
            also: if also.is_empty() { String::new() } else { (say.orders.also)(&also.join(", ")) },
            when: say.moment(receipt.order.created_ms),
            reached: say.fulfilment(receipt.order.fulfilment()),
            since: (!receipt.order.advances.is_empty()).then(|| say.moment(receipt.order.reached_ms())),
            kept: say.kept(receipt.copies, receipt.state),
            found: request.query_string() == &FOUND[1..],
            lines,
            delivery: delivery.map(|terms| money(terms.delivery.cents().into())),
            total: money(total),
            vat: terms.and_then(|terms| terms.vat).map(|rate| {
                let percent = rate.to_string().replace('.', &say.figures.decimal.to_string());
                (say.orders.vat)(&percent, &money(rate.within(total)))
            }),
            recipient: recipient.map(|recipient| RecipientWords::of(say, &recipient)),
        },
    );
    answer.headers_mut().insert(REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    Ok(answer)
}

async fn lines(shop: &Shop, say: &Say, receipt: &Receipt) -> Vec<LineWords> {
    let books = shop.checkout.books(&receipt.order).await;
    let words = receipt.order.lines.iter().zip(books).map(|(line, book)| LineWords {
        href: format!("/books/{}", line.item),
        title: book.map_or_else(|| say.unnamed(line.item), |book| book.state().title.value.clone()),
        quantity: line.quantity.units(),
        price: say.money(line.cost.cents().into(), &shop.currency),
        sum: say.money(line.cost.times(line.quantity.units()), &shop.currency),
    });
    words.collect()
}

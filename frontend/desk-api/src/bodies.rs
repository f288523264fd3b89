//! The request and response bodies of `/api/v1/desk`.

use super::corrections::DeskCredit;
use domain::billing::{Document, DocumentKind};
use domain::booking::{Direction, Method, RecordedBooking};
use domain::event::EventKind;
use domain::online_payment::Obstacle;
use domain::order::Order;
use domain::sale::SoldLine;
use domain::{Fulfilment, Isbn, ItemId, ItemState, OrderNumber};
use order_rules::online_payment;
use public_api::customer::Customer;
use public_api::tax::OrderTax;
use public_api::v1::OrderTracking;
use public_api::waiting::AwaitedBook;
use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize};
use shop::Shop;
use shop::orders::listing::{HandoverFilter, ListedOrder, PaymentFilter, Tab};
use shop::orders::packing::copies_to_pack;
use utoipa::ToSchema;

/// An order as staff see it. It lacks the secret `uuid`, which is the customer's link.
#[derive(Serialize, ToSchema)]
pub(crate) struct DeskOrder {
    /// The order's number.
    pub(crate) number: OrderNumber,
    /// The number as pages, mails and invoices show it, such as `B17`. Paths take both.
    pub(crate) short_number: String,
    /// When the order was placed, in Unix milliseconds.
    pub(crate) created_ms: u64,
    /// Whether it is packed, shipped or cancelled. An order that was handed over is `shipped`.
    pub(crate) fulfilment: Fulfilment,
    /// When it reached that state, in Unix milliseconds.
    pub(crate) fulfilment_ms: u64,
    /// How the books reach the customer: `collection`, `delivery` or `counter`.
    #[schema(value_type = String)]
    pub(crate) handover: HandoverFilter,
    /// `due`, `paid`, `refund-due` or `refunded`; `null` if it was cancelled before any payment.
    #[schema(value_type = Option<String>)]
    pub(crate) payment: Option<PaymentFilter>,
    /// The customer; `null` if the order has none, or `customer_missing` says why.
    pub(crate) customer: Option<Customer>,
    /// `erased`, or `unavailable` if the customer can't be read now: ask for the order again later. Otherwise `null`.
    #[schema(value_type = Option<String>)]
    pub(crate) customer_missing: Option<&'static str>,
    /// The books, sorted by id.
    pub(crate) lines: Vec<DeskLine>,
    /// The copies that belong into the parcel: the sum of `to_pack`.
    pub(crate) copies: u32,
    /// The total with delivery and tax, in cents, without copies that the customer has cancelled.
    pub(crate) total_cents: u64,
    /// The price of the delivery, in cents; 0 without one.
    pub(crate) delivery_cents: u32,
    /// The total by tax rate. Empty if the shop has set no rate.
    pub(crate) taxes: Vec<OrderTax>,
    /// Whether tax was added to the prices of the lines and the delivery. Otherwise they include it.
    pub(crate) tax_added: bool,
    /// The sum of the recorded payments, in cents. That of a sale at the counter is in the till, not here.
    pub(crate) paid_cents: u64,
    /// The sum of the recorded refunds, in cents.
    pub(crate) refunded_cents: u64,
    /// What the customer still has to pay, in cents.
    pub(crate) due_cents: u64,
    /// What the shop has to pay back, in cents.
    pub(crate) refund_due_cents: u64,
    /// Payments and refunds by time, also those that were taken back.
    pub(crate) payments: Vec<DeskPayment>,
    /// The state of its online payment; `null` unless the customer chose to pay online.
    pub(crate) online_payment: Option<DeskOnlinePayment>,
    /// The invoice and the credit notes by time.
    pub(crate) documents: Vec<DeskDocument>,
    /// Credited amounts by time, also those that were taken back.
    pub(crate) credits: Vec<DeskCredit>,
    /// How the parcel can be followed; `null` if that is not recorded.
    pub(crate) tracking: Option<OrderTracking>,
    /// Whether it waits for books, or for their first day of sale. Don't pack it yet.
    pub(crate) is_waiting: bool,
    /// The books that it waits for. One that has come stays here, with `missing` at 0, until all have come.
    pub(crate) awaited: Vec<AwaitedBook>,
    /// The order from which this one was split off; `null` if there is none.
    pub(crate) split_from: Option<OrderNumber>,
    /// The orders that were split off from this one.
    pub(crate) split_into: Vec<OrderNumber>,
}

/// A line of an order as staff see it.
#[derive(Serialize, ToSchema)]
pub(crate) struct DeskLine {
    /// The book.
    pub(crate) item: ItemId,
    /// Its ISBN; `null` if it has none or it is unknown.
    pub(crate) isbn: Option<Isbn>,
    /// The shop's own item number; `null` if it has none or no catalog answers.
    pub(crate) sku: Option<String>,
    /// Its title; `null` if no catalog answers.
    pub(crate) title: Option<String>,
    /// Its shelf; `null` if it has none or no catalog answers.
    pub(crate) shelf: Option<String>,
    /// Its condition as sold, such as `new` or `very-good`.
    pub(crate) condition: &'static str,
    /// The copies that were ordered at first.
    pub(crate) quantity: u32,
    /// The copies that the customer still wants, after cancellations and withdrawals.
    pub(crate) to_pack: u32,
    /// The copies that have come back.
    pub(crate) returned: u32,
    /// The price of one copy at the time of the sale, in cents.
    pub(crate) price_cents: u32,
}

/// A payment or a refund.
#[derive(Serialize, ToSchema)]
pub(crate) struct DeskPayment {
    /// `payment` or `refund`.
    #[schema(value_type = String)]
    pub(crate) direction: Direction,
    /// The amount, in cents.
    pub(crate) amount_cents: u64,
    /// `cash`, `card`, `transfer` or `online`; `null` if that was not recorded.
    #[schema(value_type = Option<String>)]
    pub(crate) method: Option<Method>,
    /// Stripe's id of an online payment or refund; otherwise `null`.
    pub(crate) reference: Option<String>,
    /// When it was recorded, in Unix milliseconds.
    pub(crate) recorded_ms: u64,
    /// When staff took it back as a slip, or an online refund failed, in Unix milliseconds; `null` if it counts.
    pub(crate) reversed_ms: Option<u64>,
}

/// The online payment of an order. Its money is in `payments`.
#[derive(Serialize, ToSchema)]
#[expect(clippy::struct_excessive_bools, reason = "independent fields of a response")]
pub(crate) struct DeskOnlinePayment {
    /// Whether the order waits for it, and can't be packed.
    pub(crate) is_awaited: bool,
    /// Whether it is one of Stripe's test mode. No real money has moved then: send no books.
    pub(crate) is_test: bool,
    /// What the shop is paying back to the card by itself, in cents.
    pub(crate) refunding_cents: u64,
    /// Why refunds have stopped. They go on when staff press "Try again" at the desk.
    pub(crate) obstacles: Vec<DeskObstacle>,
    /// Whether the customer's bank has yet to decide a dispute. Omitted if not.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_disputed: bool,
    /// Whether the order was packed or shipped although Stripe could not be asked for refunds and disputes. Omitted if not.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(crate) is_unchecked: bool,
}

/// A reason why refunds to the card have stopped.
#[derive(Serialize, ToSchema)]
pub(crate) struct DeskObstacle {
    /// `failed`: the money came back. `refused`: Stripe made no refund. `in-doubt`: Stripe may still make it.
    #[schema(value_type = String)]
    pub(crate) kind: &'static str,
    /// Stripe's id of the refund that failed; otherwise `null`.
    pub(crate) reference: Option<String>,
    /// Stripe's error code of a refusal, or `unknown_payment` if the shop's key belongs to another account; otherwise `null`.
    pub(crate) code: Option<String>,
}

/// An invoice or a credit note.
#[derive(Serialize, ToSchema)]
pub(crate) struct DeskDocument {
    /// Its number.
    pub(crate) number: String,
    /// `invoice`, `credit-note`, or `reversal`, which takes back all earlier documents before a new invoice.
    #[schema(value_type = String)]
    pub(crate) kind: DocumentKind,
    /// The number of the invoice that it corrects or replaces; `null` for the first one.
    pub(crate) corrects: Option<String>,
    /// Whether it is an invoice. Otherwise it corrects one.
    pub(crate) is_invoice: bool,
    /// The day of its issue, such as `2027-01-04`.
    pub(crate) day: String,
    /// Its amount without tax, in cents. What it credits is negative.
    pub(crate) net_cents: i64,
    /// Its tax, in cents.
    pub(crate) tax_cents: i64,
    /// Its amount with tax, in cents.
    pub(crate) gross_cents: i64,
    /// The number of the document that makes this one void; `null` if it is valid.
    pub(crate) replaced_by: Option<String>,
    /// The path of its PDF file.
    pub(crate) pdf: String,
}

/// A page of a list of orders.
#[derive(Serialize, ToSchema)]
pub(crate) struct DeskOrders {
    /// The orders.
    pub(crate) orders: Vec<DeskOrder>,
    /// The number of orders on all pages. A search may stop counting, and count on with later pages.
    pub(crate) total: u64,
    /// The `cursor` of the next page; `null` on the last page.
    pub(crate) next: Option<String>,
}

/// Orders that are new or have changed.
#[derive(Serialize, ToSchema)]
pub(crate) struct OrderChanges {
    /// The orders as they are now.
    pub(crate) orders: Vec<DeskOrder>,
    /// Store it, and send it with the next request.
    pub(crate) cursor: String,
    /// Whether further changes are waiting.
    pub(crate) has_more: bool,
}

/// A request to mark an order as packed.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Packing {
    /// `copies` of the order as it was read. If the customer has cancelled some since, nothing is changed.
    #[serde(default, deserialize_with = "whole_or_null")]
    #[schema(maximum = 4_294_967_295_u32)]
    pub(crate) copies: Option<u32>,
}

/// A request to mark an order as sent or handed over.
#[derive(Default, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Shipment {
    /// The carrier, such as `DHL`. It needs `number` or `link`.
    #[schema(max_length = 40)]
    pub(crate) carrier: Option<String>,
    /// The tracking number.
    #[schema(max_length = 64)]
    pub(crate) number: Option<String>,
    /// The page that shows where the parcel is, for a carrier that the shop does not know.
    #[schema(max_length = 500)]
    pub(crate) link: Option<String>,
    /// `copies` of the order as it was read. If the customer has withdrawn from some since, nothing is changed.
    #[serde(default, deserialize_with = "whole_or_null")]
    #[schema(maximum = 4_294_967_295_u32)]
    pub(crate) copies: Option<u32>,
}

/// A request to record a payment.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct NewPayment {
    /// The length of `payments` in the order as it was read. Because of it, a repetition counts once. An `Idempotency-Key`
    /// also tells two equal payments apart while a part of the shop is down.
    #[serde(deserialize_with = "whole")]
    #[schema(maximum = 4_294_967_295_u32)]
    pub(crate) before: u32,
    /// The amount, in cents.
    #[schema(minimum = 1, maximum = 1_000_000_000)]
    #[serde(deserialize_with = "whole")]
    pub(crate) amount_cents: u32,
    /// `cash`, `card` or `transfer`.
    #[schema(value_type = String, pattern = "^(cash|card|transfer)$")]
    pub(crate) method: Method,
    /// Whether the amount may be more than is due. The shop then owes a refund.
    #[serde(default)]
    pub(crate) allow_excess: bool,
}

/// Books that are sold at the counter, or were delivered.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BookLines {
    /// The books. Lines with the same book are added up.
    #[schema(min_items = 1, max_items = 1000)]
    pub(crate) lines: Vec<BookLine>,
}

/// Copies of a book, which is named by exactly one of `isbn`, `sku` and `item`.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct BookLine {
    /// The ISBN, with 10 or 13 digits, or as a scanner sends it. Hyphens are ignored.
    pub(crate) isbn: Option<String>,
    /// The shop's own item number, or any scanned code.
    pub(crate) sku: Option<String>,
    /// The book's id.
    #[serde(default, deserialize_with = "whole_or_null")]
    #[schema(value_type = Option<ItemId>)]
    pub(crate) item: Option<u32>,
    /// The number of copies; 1 if it is omitted.
    #[schema(minimum = 1, maximum = 9999)]
    #[serde(default, deserialize_with = "whole_or_null")]
    pub(crate) quantity: Option<u32>,
}

/// A delivery that is in stock.
#[derive(Serialize, ToSchema)]
pub(crate) struct ReceivedBooks {
    /// The books, sorted by id.
    pub(crate) books: Vec<ReceivedBook>,
}

/// A book of a delivery.
#[derive(Serialize, ToSchema)]
pub(crate) struct ReceivedBook {
    /// The book.
    pub(crate) item: ItemId,
    /// Its title.
    pub(crate) title: String,
    /// The delivered copies.
    pub(crate) quantity: u32,
    /// The copies for sale now, as far as known.
    pub(crate) available: u64,
}

/// Reads every JSON form of a whole number, such as `2.0`.
pub(super) fn whole<'de, D: Deserializer<'de>>(from: D) -> Result<u32, D::Error> {
    u32::try_from(crdt::whole(from)?).map_err(|_| D::Error::custom("the number is negative or too large"))
}

pub(super) fn whole_or_null<'de, D: Deserializer<'de>>(from: D) -> Result<Option<u32>, D::Error> {
    #[derive(Deserialize)]
    struct Whole(#[serde(deserialize_with = "whole")] u32);
    Ok(Option::<Whole>::deserialize(from)?.map(|number| number.0))
}

impl DeskOrder {
    /// Loads the customer and the books of an order.
    pub(super) async fn load(shop: &Shop, order: Order) -> Self {
        let customer = shop.order_reader.customer(&order).await;
        Self::from_listed(shop, ListedOrder { order, customer }).await
    }

    /// Loads the books of an order.
    pub(super) async fn from_listed(shop: &Shop, ListedOrder { order, customer }: ListedOrder) -> Self {
        let books = shop.order_reader.books(&order).await;
        let lines = order.lines.iter().zip(&books);
        let amounts = order.ordered_amounts();
        let payment = PaymentFilter::from_order(&order);
        let missing = if order.has_event(&EventKind::Erased) { "erased" } else { "unavailable" };
        Self {
            number: order.number,
            short_number: order.number.short(),
            created_ms: order.created_ms,
            fulfilment: order.fulfilment(),
            fulfilment_ms: order.reached_ms(),
            handover: HandoverFilter::from_order(&order),
            payment,
            customer_missing: (customer.is_none() && order.terms.is_some()).then_some(missing),
            customer,
            lines: lines
                .map(|(line, book)| DeskLine::new(&order, line, book.as_ref().map(|book| book.state())))
                .collect(),
            copies: copies_to_pack(&order),
            total_cents: amounts.total_cents(),
            delivery_cents: order.ordered().delivery.cents(),
            taxes: OrderTax::from_amounts(&amounts),
            tax_added: amounts.is_tax_added,
            paid_cents: order.paid_cents(),
            refunded_cents: order.refunded_cents(),
            due_cents: if payment == Some(PaymentFilter::Due) { order.payment_due_cents() } else { 0 },
            refund_due_cents: order.refund_due_cents(),
            payments: order.bookings().into_iter().map(|booking| desk_payment(&order, booking)).collect(),
            online_payment: order.is_paid_online().then(|| (&order).into()),
            documents: order.documents().map(|(at_ms, document)| DeskDocument::new(&order, document, at_ms)).collect(),
            credits: order.credits().into_iter().map(|credit| DeskCredit::new(&order, credit)).collect(),
            tracking: order.tracking().map(OrderTracking::from),
            is_waiting: Tab::Waiting.contains(&order),
            awaited: AwaitedBook::all(&order),
            split_from: order.split_origin().map(|origin| origin.number),
            split_into: shop.order_reader.second_orders(&order).await.iter().map(|second| second.number).collect(),
        }
    }
}

impl DeskLine {
    fn new(order: &Order, line: &SoldLine, book: Option<&ItemState>) -> Self {
        let sold = order.sold_book(line.item);
        let unless_empty = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        Self {
            item: line.item,
            isbn: sold.and_then(|sold| sold.isbn).or_else(|| book?.isbn.value),
            sku: book.and_then(|book| unless_empty(&book.sku.value)),
            title: sold.map(|sold| sold.title.clone()).or_else(|| Some(book?.title.value.clone())),
            condition: line.condition.name(),
            shelf: book.and_then(|book| unless_empty(book.shelf())),
            quantity: line.quantity.units(),
            to_pack: order.wanted_units(line.item),
            returned: order.returned_units(line.item),
            price_cents: line.cost.cents(),
        }
    }
}

impl From<&Order> for DeskOnlinePayment {
    fn from(order: &Order) -> Self {
        Self {
            is_awaited: online_payment::is_awaited(order),
            is_test: order.has_test_payment(),
            is_disputed: online_payment::is_disputed(order),
            is_unchecked: online_payment::review::was_missed(order),
            refunding_cents: online_payment::refund_under_way(order).unwrap_or(0),
            obstacles: online_payment::obstacles(order).into_iter().map(Into::into).collect(),
        }
    }
}

impl From<&Obstacle> for DeskObstacle {
    fn from(obstacle: &Obstacle) -> Self {
        match obstacle {
            Obstacle::Failure(refund) => Self { kind: "failed", reference: Some(refund.to_string()), code: None },
            Obstacle::Refusal { code, .. } => Self { kind: "refused", reference: None, code: Some(code.clone()) },
            Obstacle::Doubt(_) => Self { kind: "in-doubt", reference: None, code: None },
        }
    }
}

fn desk_payment(order: &Order, RecordedBooking { booking, at_ms, reversed_ms }: RecordedBooking) -> DeskPayment {
    DeskPayment {
        direction: booking.direction,
        amount_cents: booking.cents,
        method: booking.method,
        reference: order.booking_reference(booking).map(ToString::to_string),
        recorded_ms: order.clock_ms(at_ms),
        reversed_ms,
    }
}

impl DeskDocument {
    fn new(order: &Order, document: &Document, issued_ms: u64) -> Self {
        let amounts = order.document_amounts(document);
        Self {
            number: document.number(),
            kind: document.kind(),
            corrects: order.invoice_before(document.index).map(Document::number),
            is_invoice: document.is_invoice(),
            day: document.day_of_issue(issued_ms).to_string(),
            net_cents: amounts.net(),
            tax_cents: amounts.tax_cents(),
            gross_cents: amounts.gross(),
            replaced_by: order.replacement_of(document).map(Document::number),
            pdf: format!("/api/v1/desk/orders/{}/documents/{}", order.number, document.number()),
        }
    }
}

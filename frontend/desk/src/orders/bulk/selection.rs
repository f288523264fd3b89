//! Several orders in an address, and the reasons why an action leaves one of them out.

use crate::orders::list::query::{ListQuery, address, encode_pairs};
use domain::order::Order;
use domain::{Fulfilment, OrderNumber, Problem, ProblemKind};
use futures::{StreamExt as _, stream};
use order_rules::step_obstacle::{Prohibition, StepObstacle, Warning, awaits_cancellation, step_obstacle};
use serde::Deserialize;
use serve::input::parse_pairs;
use shop::Shop;
use shop::order_reader::listing::ListedOrder;
use strum::{EnumString, IntoStaticStr};
use text::Texts;
use web::page::Frame;

/// Maximum orders of one action.
pub(crate) const MAX_ORDERS: usize = 100;
/// Maximum orders that are read or changed at the same time.
pub(crate) const CONCURRENCY: usize = 8;

/// Formats order numbers for an address: `A7,B8`.
pub(crate) fn format_numbers(numbers: &[OrderNumber]) -> String {
    numbers.iter().map(|number| number.short()).collect::<Vec<_>>().join(",")
}

/// Parses order numbers, and drops repetitions. Fails with 422 if one is invalid, or if there are too many.
pub(crate) fn parse_numbers<'a>(
    texts: Texts,
    numbers: impl IntoIterator<Item = &'a str>,
) -> Result<Vec<OrderNumber>, Problem> {
    let mut selection = Vec::new();
    for text in numbers {
        let number = text.parse().map_err(|_| invalid(texts))?;
        if !selection.contains(&number) {
            selection.push(number);
        }
        if selection.len() > MAX_ORDERS {
            return Err(invalid(texts));
        }
    }
    Ok(selection)
}

/// Returns the error for a selection that no list has sent.
pub(crate) fn invalid(texts: Texts) -> Problem {
    Problem::invalid("orders", texts.desk_bulk().invalid_selection(MAX_ORDERS))
}

/// Why an action leaves an order out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumString, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub(crate) enum OmissionCause {
    Packed,
    Shipped,
    Cancelled,
    Waiting,
    Unpaid,
    UnpaidOnline,
    PaidBack,
    TestPayment,
    Withdrawn,
    Undeliverable,
    Collection,
    NotPacked,
    NoAddress,
    Changed,
    Unknown,
    Unavailable,
}

impl OmissionCause {
    /// Returns why a step leaves an order out. A warning does too: among many orders, it is easily overlooked.
    pub(crate) fn for_step(order: &Order, to: Fulfilment) -> Option<Self> {
        match step_obstacle(order, to).filter(|_| order.fulfilment() != to) {
            Some(StepObstacle::Prohibition(prohibition)) => Some(match prohibition {
                Prohibition::Cancelled => Self::Cancelled,
                Prohibition::Shipped => Self::Shipped,
                Prohibition::Packed => Self::Packed,
                Prohibition::NotPacked => Self::NotPacked,
                Prohibition::BeingReduced => Self::Changed,
                Prohibition::UnpaidAndWithdrawn => Self::Withdrawn,
                Prohibition::Waiting => Self::Waiting,
                Prohibition::Unpaid | Prohibition::UnconfirmedDraws => Self::Unpaid,
                Prohibition::UnpaidOnline => Self::UnpaidOnline,
                Prohibition::PaidBack => Self::PaidBack,
                Prohibition::TestPayment => Self::TestPayment,
                Prohibition::AddressErased => Self::Undeliverable,
            }),
            Some(StepObstacle::Warning(warning)) => Some(match warning {
                Warning::Withdrawn => Self::Withdrawn,
                Warning::AddressErased => Self::Undeliverable,
                Warning::PaymentInDoubt => Self::PaidBack,
                Warning::TestPayment => Self::TestPayment,
                Warning::LostCopies => Self::Waiting,
            }),
            None => (order.fulfilment() == to).then_some(match to {
                Fulfilment::Placed => Self::Changed,
                Fulfilment::Packed => Self::Packed,
                Fulfilment::Shipped => Self::Shipped,
                Fulfilment::Cancelled => Self::Cancelled,
            }),
        }
    }

    /// Returns why an order has no parcel that needs a slip or a label.
    pub(crate) fn for_printing(order: &Order) -> Option<Self> {
        if order.fulfilment() == Fulfilment::Cancelled {
            Some(Self::Cancelled)
        } else if awaits_cancellation(order) {
            Some(Self::Withdrawn)
        } else {
            order.is_undeliverable().then_some(Self::Undeliverable)
        }
    }

    pub(crate) fn from_problem(problem: &Problem) -> Self {
        match (&problem.kind, problem.status) {
            (ProblemKind::NotPaid, _) => Self::Unpaid,
            (_, 404) => Self::Unknown,
            (_, 409) => Self::Changed,
            _ => Self::Unavailable,
        }
    }

    /// Its name in an address.
    pub(super) fn name(self) -> &'static str {
        self.into()
    }

    pub(super) fn from_name(name: &str) -> Option<Self> {
        name.parse().ok()
    }
}

/// An order that an action has left out. `parts/desk/orders/left_out.html` renders a list of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Omission {
    pub(crate) number: OrderNumber,
    pub(crate) cause: OmissionCause,
}

impl Omission {
    pub(crate) const fn reason(&self, frame: &Frame) -> &'static str {
        self.explain(frame.texts)
    }

    pub(crate) const fn explain(&self, texts: Texts) -> &'static str {
        match self.cause {
            OmissionCause::Packed => texts.desk_bulk().is_packed(),
            OmissionCause::Shipped => texts.desk_bulk().has_left(),
            OmissionCause::Cancelled => texts.desk_bulk().is_cancelled(),
            OmissionCause::Waiting => texts.desk_bulk().is_waiting(),
            OmissionCause::Unpaid => texts.desk_bulk().is_unpaid(),
            OmissionCause::UnpaidOnline => texts.desk_online().is_unpaid(),
            OmissionCause::PaidBack => texts.desk_online().is_paid_back(),
            OmissionCause::TestPayment => texts.desk_online().test_not_packed(),
            OmissionCause::Withdrawn => texts.desk_bulk().is_withdrawn(),
            OmissionCause::Undeliverable => texts.desk_orders().undeliverable(),
            OmissionCause::Collection => texts.parcels().is_collection(),
            OmissionCause::NotPacked => texts.parcels().is_not_packed(),
            OmissionCause::NoAddress => texts.parcels().has_no_address(),
            OmissionCause::Changed => texts.desk_bulk().has_changed(),
            OmissionCause::Unknown => texts.desk_bulk().is_unknown(),
            OmissionCause::Unavailable => texts.desk_bulk().is_unavailable(),
        }
    }
}

/// Returns the sentence above a list of omissions.
pub(crate) fn left_out(frame: &Frame, omissions: &[Omission]) -> String {
    frame.texts.desk_bulk().left_out(omissions.len() as u64)
}

/// Loads an order, unless something stands in the way of an action on it.
pub(crate) async fn load_order(
    shop: &Shop,
    number: OrderNumber,
    cause: impl Fn(&Order) -> Option<OmissionCause> + Copy,
) -> Result<Order, Omission> {
    let omission = |cause| Omission { number, cause };
    let order = shop
        .order_reader
        .by_number(number)
        .await
        .map_err(|error| omission(OmissionCause::from_problem(&error.into())))?;
    cause(&order).map_or(Ok(order), |cause| Err(omission(cause)))
}

/// Returns the orders that are fit for an action, with their customers, and those that it leaves out.
pub(crate) async fn load(
    shop: &Shop,
    numbers: &[OrderNumber],
    cause: impl Fn(&Order) -> Option<OmissionCause> + Copy,
) -> (Vec<ListedOrder>, Vec<Omission>) {
    let with_customer = |number| async move {
        let order = load_order(shop, number, cause).await?;
        Ok::<_, Omission>(ListedOrder { customer: shop.order_reader.customer(&order).await, order })
    };
    partition(stream::iter(numbers.iter().copied()).map(with_customer).buffered(CONCURRENCY).collect().await)
}

/// Separates the successes from the omissions.
pub(crate) fn partition<T>(results: Vec<Result<T, Omission>>) -> (Vec<T>, Vec<Omission>) {
    let mut successes = Vec::new();
    let mut omissions = Vec::new();
    for result in results {
        match result {
            Ok(success) => successes.push(success),
            Err(omission) => omissions.push(omission),
        }
    }
    (successes, omissions)
}

/// The parameters of a page about selected orders.
pub(crate) struct SelectionQuery {
    /// The orders; empty if the address names none.
    pub(crate) numbers: Vec<OrderNumber>,
    /// The list in which they were selected.
    pub(crate) back: ListQuery,
}

impl SelectionQuery {
    pub(crate) fn parse(texts: Texts, query: &str) -> Result<Self, Problem> {
        #[derive(Default, Deserialize)]
        #[serde(default)]
        struct Parameters {
            orders: String,
            back: String,
        }
        let Parameters { orders, back } = parse_pairs(query.as_bytes())?;
        Ok(Self { numbers: parse_numbers(texts, orders.split_terminator(','))?, back: ListQuery::parse(texts, &back)? })
    }

    /// Returns the address of the page at `path` about these orders.
    pub(crate) fn href(&self, path: &str) -> String {
        address(path, &encode_pairs(&[("orders", format_numbers(&self.numbers)), ("back", self.back.encode())]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use text::ENGLISH;

    #[test]
    fn a_selection_has_each_order_once_and_keeps_its_list() {
        let query = SelectionQuery::parse(ENGLISH, "orders=B1,a2,27&back=tab%3Dto-pack").expect("a selection");
        assert_eq!(query.href("/slips"), "/slips?orders=B1,A2&back=tab%3Dto-pack");
    }

    #[test]
    fn an_invalid_or_oversized_selection_is_rejected() {
        let numbers: Vec<OrderNumber> = (0..=MAX_ORDERS as u64).map(OrderNumber).collect();
        for orders in [format_numbers(&numbers), "A1,,A2".into(), "Emma".into()] {
            let problem = parse_numbers(ENGLISH, orders.split(',')).expect_err("no selection");
            assert_eq!(problem.status, 422);
        }
    }
}

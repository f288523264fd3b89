//! An order as a row of a list. `parts/desk/orders/cells.html` renders it.

use super::badges::{Badge, handover, payment_badge, short_day, state_badge};
use super::{href, withdrawal};
use desk_frame::access::Desk;
use desk_frame::icons::Icon;
use domain::customer::Customer;
use domain::event::EventKind;
use domain::order::Order;
use domain::sale::SoldLine;
use domain::{Fulfilment, OrderNumber};
use futures::future::join_all;
use order_rules::online_payment;
use order_rules::step_obstacle::awaits_cancellation;
use order_rules::tasks::ToDo;
use serve::clock;
use settings::ShopSettings;
use shop::order_reader::listing::ListedOrder;
use shop::orders::packing::copies_to_pack;
use text::Texts;
use text::formats::Moment;
use web::page::title_of;

/// The lines of an order that a row names.
const NAMED_LINES: usize = 2;
/// Maximum characters before the number of further lines, which a longer text would push out of its column.
const MAX_BEFORE_COUNT: usize = 26;

/// What a list shows of an order.
pub(crate) struct OrderRow {
    pub(crate) number: OrderNumber,
    pub(crate) href: String,
    /// The time of the sale, for the `datetime` of `<time>`.
    pub(crate) datetime: String,
    /// `Today`, `18 Nov`, or `18 Nov 2025` in another year.
    pub(crate) day: String,
    /// `11:08`.
    pub(crate) time: String,
    /// The customer's name, or why there is none.
    pub(crate) customer: String,
    pub(crate) has_name: bool,
    /// The e-mail address, or else the phone number, or the number of a till's receipt.
    pub(crate) contact: String,
    /// The first line: `2 × Emma`.
    pub(crate) first_title: String,
    /// The second line and the number of further ones: `Kim +1`. Empty if the order has one line.
    pub(crate) other_titles: String,
    pub(crate) handover_icon: Icon,
    /// `Collection`, or with the country of a delivery abroad: `Delivery, AT`.
    pub(crate) handover: String,
    /// The name of the delivery rate, and whether the order is a gift.
    pub(crate) handover_note: String,
    pub(crate) payment: Badge,
    /// The amount and the direction by which an online payment is not even.
    pub(crate) imbalance: Option<String>,
    pub(crate) state: Badge,
    /// A reason to open the order before it is packed or closed.
    pub(crate) remark: Option<&'static str>,
    pub(crate) total: String,
    /// The copies that the customer still wants. Forms send them back, so that staff notice a change.
    pub(crate) copies: u32,
}

impl OrderRow {
    pub(crate) async fn all(desk: &Desk, orders: &[ListedOrder]) -> Vec<Self> {
        join_all(orders.iter().map(|listed| Self::new(desk, listed))).await
    }

    async fn new(desk: &Desk, ListedOrder { order, customer }: &ListedOrder) -> Self {
        let texts = desk.texts;
        let settings = desk.settings();
        let customer = customer.as_ref();
        let Titles { first: first_title, others: other_titles } = titles(desk, order).await;
        let (handover_icon, way) = handover(texts, order);
        let country = customer.and_then(|customer| customer.address.as_ref()).map(|address| address.country);
        let abroad = country.filter(|country| settings.country().is_some_and(|home| home != *country));
        let receipt = || order.till_receipt().map(|number| texts.desk_lists().till_receipt(number));
        let gift = customer.filter(|customer| customer.orders_gift()).map(|_| texts.desk_lists().is_gift());
        Self {
            number: order.number,
            href: href(order),
            datetime: Moment::from_ms(order.created_ms).machine,
            day: day(texts, &settings, order.created_ms),
            time: texts.time(order.created_ms, settings.zone()),
            customer: customer.map_or_else(|| missing_name(texts, order).to_owned(), name),
            has_name: customer.is_some(),
            contact: customer.map(contact).or_else(receipt).unwrap_or_default(),
            first_title,
            other_titles,
            handover_icon,
            handover: abroad.map_or_else(|| way.to_owned(), |country| format!("{way}, {country}")),
            handover_note: order.rate_name().into_iter().chain(gift).collect::<Vec<_>>().join(", "),
            payment: payment_badge(texts, order, &settings),
            imbalance: online_payment::is_uneven(order).then(|| imbalance(texts, &desk.shop.currency, order)),
            state: state_badge(texts, order),
            remark: remark(texts, &settings, order, customer),
            total: desk.money(order.total_cents()),
            copies: copies_to_pack(order),
        }
    }
}

fn imbalance(texts: Texts, currency: &str, order: &Order) -> String {
    match order.refund_due_cents() {
        0 if online_payment::lost_session(order).is_some() => texts.desk_online().to_look_up().into(),
        _ if online_payment::is_in_doubt(order) || online_payment::pending_cents(order) > 0 => {
            texts.desk_online().to_look_up().into()
        }
        0 => texts.desk_online().from_customer(texts.money(order.payment_due_cents(), currency)),
        cents => texts.desk_online().to_customer(texts.money(cents, currency)),
    }
}

fn day(texts: Texts, settings: &ShopSettings, ms: u64) -> String {
    let day = settings.zone().day(ms);
    let today = settings.zone().day(clock::now_ms());
    if day == today {
        texts.desk_lists().today().to_owned()
    } else if day.year() == today.year() {
        short_day(texts, day)
    } else {
        format!("{} {}", short_day(texts, day), day.year())
    }
}

/// Returns the customer's name, and the company after it.
pub(super) fn name(customer: &Customer) -> String {
    match customer.company.as_ref().filter(|company| **company != customer.name) {
        Some(company) => format!("{}, {}", customer.name.as_str(), company.as_str()),
        None => customer.name.as_str().to_owned(),
    }
}

fn contact(customer: &Customer) -> String {
    match (&customer.email, &customer.phone) {
        (Some(email), _) => email.as_str().to_owned(),
        (None, Some(phone)) => phone.as_str().to_owned(),
        (None, None) => String::new(),
    }
}

fn missing_name(texts: Texts, order: &Order) -> &'static str {
    if order.is_counter_sale() {
        texts.desk_lists().walk_in()
    } else if order.terms.is_none() {
        texts.desk_lists().anonymous()
    } else if order.has_event(&EventKind::Erased) {
        texts.desk_lists().erased()
    } else {
        texts.desk_lists().unreadable()
    }
}

fn remark(texts: Texts, settings: &ShopSettings, order: &Order, customer: Option<&Customer>) -> Option<&'static str> {
    let has_note = customer.is_some_and(|customer| customer.note.is_some());
    if withdrawal::is_possibly_late(order, settings) {
        Some(texts.desk_withdrawals().late_withdrawal())
    } else if awaits_cancellation(order) {
        None
    } else if order.is_undeliverable() {
        Some(texts.desk_lists().undeliverable())
    } else if ToDo::Withdrawal.applies_to(order) {
        Some(texts.desk_lists().has_withdrawal())
    } else if order.reissues().next().is_none()
        && customer
            .is_some_and(|customer| settings.lacks_buyer_address(customer, order.payable_amounts().total_cents()))
    {
        Some(texts.duties().address_missing())
    } else if has_note && order.fulfilment() == Fulfilment::Placed {
        Some(texts.desk_lists().has_note())
    } else {
        let is_open_collection = !order.is_delivery() && !order.fulfilment().next().is_empty();
        (is_open_collection && customer.is_some_and(|customer| customer.email.is_none()))
            .then(|| texts.desk_lists().ring())
    }
}

struct Titles {
    first: String,
    others: String,
}

/// Returns the two lines of text about the books. An order that is still in the shop shows what belongs into its parcel.
async fn titles(desk: &Desk, order: &Order) -> Titles {
    let is_being_packed = !order.fulfilment().next().is_empty() && !awaits_cancellation(order);
    let copies =
        |line: &SoldLine| if is_being_packed { order.wanted_units(line.item) } else { order.open_units(line.item) };
    let lines: Vec<&SoldLine> = order.lines.iter().filter(|line| copies(line) > 0).collect();
    let mut names = Vec::new();
    for line in lines.iter().copied().take(NAMED_LINES) {
        let title = match order.sold_book(line.item) {
            Some(_) => desk.texts.sold_title(order, line.item),
            None if order.buys_gift_card() => desk.texts.sold_title(order, line.item),
            None => title_of(&desk.shop, desk.texts, line.item).await,
        };
        names.push(if copies(line) == 1 { title } else { format!("{} × {title}", copies(line)) });
    }
    let mut names = names.into_iter();
    let first = names.next().unwrap_or_default();
    let second = names.next().unwrap_or_default();
    Titles { first, others: with_further_lines(second, lines.len().saturating_sub(NAMED_LINES)) }
}

fn with_further_lines(name: String, count: usize) -> String {
    match name.char_indices().nth(MAX_BEFORE_COUNT) {
        _ if count == 0 => name,
        Some((end, _)) => format!("{}… +{count}", name[..end].trim_end()),
        None => format!("{name} +{count}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_title_leaves_room_for_the_number_of_further_lines() {
        let title = "Über die Grenzen der Bücher und Meere";
        assert_eq!(with_further_lines(title.into(), 2), "Über die Grenzen der Büche… +2");
        assert_eq!(with_further_lines(title.into(), 0), title);
    }
}

//! The texts of the mails about an order. This module does no I/O.

use super::Draft;
use crate::customers::one_line;
use crate::settings::{Setting, ShopSettings};
use domain::event::{EventKind, Mail};
use domain::order::Order;
use domain::sale::SoldLine;
use mail::Letter;
use public_api::customer::Customer;
use text::say::Say;

/// Returns the name of a mail in the settings, its subject, and its default text.
pub const fn wording(say: &Say, mail: Mail) -> (&'static str, &'static str, &'static str) {
    let text = say.service();
    match mail {
        Mail::Received => ("received", text.received_subject(), text.received_text()),
        Mail::Changed(_) => ("changed", text.changed_subject(), text.changed_text()),
        Mail::Ready => ("ready", text.ready_subject(), text.ready_text()),
        Mail::Sent => ("sent", text.sent_subject(), text.sent_text()),
        Mail::Cancelled => ("cancelled", text.cancelled_subject(), text.cancelled_text()),
        Mail::Withdrawn(_) => ("withdrawn", text.withdrawn_subject(), text.withdrawn_text()),
        Mail::Refunded(_) => ("refunded", text.refunded_subject(), text.refunded_text()),
    }
}

/// Returns a mail about an order, without attachments.
pub(crate) fn order_mail(
    settings: &ShopSettings,
    currency: &str,
    order: &Order,
    customer: &Customer,
    mail: Mail,
) -> Letter {
    let say = Say::of_order(order);
    let (text, (name, subject, default)) = (say.service(), wording(say, mail));
    let mut paragraphs = vec![
        text.hello(one_line(customer.name.as_str())),
        settings.mails().get(name, say.language).unwrap_or(default).into(),
        details(say, currency, order, mail).join("\n"),
    ];
    if order.is_delivery() && matches!(mail, Mail::Received | Mail::Sent) {
        // Without empty lines, which would let a visitor write paragraphs in the shop's name.
        let lines = say.label(customer).into_iter().map(|line| one_line(&line)).filter(|line| !line.is_empty());
        paragraphs.push(lines.collect::<Vec<_>>().join("\n"));
    }
    if mail == Mail::Received {
        // The customer gets the terms that were valid at the time, in a form that the shop can't change later.
        let terms = settings.pages().filter(|page| matches!(page, Setting::Terms | Setting::Withdrawal));
        paragraphs.extend(terms.map(|page| format!("{}\n{}", page.page_title(say), settings.text(page))));
    }
    let subject = format!("{subject}: {}", order.number.short());
    let draft = Draft::new(settings, say, &subject, (text.order_link(), &format!("/orders/{}", order.id)));
    // A hash, because mail servers log the Message-ID, and the order's id is a secret.
    let id = blake3::hash(serde_json::json!([order.id, mail]).to_string().as_bytes()).to_hex()[..32].to_owned();
    Letter { id, ..Draft { paragraphs, ..draft }.letter(customer.email.as_str()) }
}

/// Returns the books and amounts that a mail is about, line by line.
fn details(say: &Say, currency: &str, order: &Order, mail: Mail) -> Vec<String> {
    let book = |line: &SoldLine| {
        let units = line.quantity.units();
        format!("{units} × {}: {}", say.sold_title(order, line.item), say.money(line.cost.times(units), currency))
    };
    match mail {
        Mail::Refunded(cents) => vec![say.service().refunded(say.money(cents, currency))],
        Mail::Withdrawn(at_ms) => {
            let is_named = |line: &&SoldLine| {
                order.events.iter().any(|event| {
                    event.at_ms == at_ms
                        && matches!(&event.kind, EventKind::Withdrawn(items) if items.contains(&line.item))
                })
            };
            let receipt = say.service().withdrawal_received(say.moment(at_ms).shown);
            order.lines.iter().filter(is_named).map(book).chain([receipt]).collect()
        }
        _ => {
            let (charges, total) = (order.ordered(), order.total_cents());
            let sum = |name: &str, cents| format!("{name}: {}", say.money(cents, currency));
            let delivery = order.is_delivery().then(|| sum(say.orders.delivery, charges.delivery.cents().into()));
            let vat =
                order.vat().map(|rate| (say.orders.vat)(&say.percent(rate), &say.money(rate.within(total), currency)));
            charges.lines.iter().map(book).chain(delivery).chain([sum(say.orders.total, total)]).chain(vat).collect()
        }
    }
}

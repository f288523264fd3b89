//! The texts of the mails about an order. This module does no I/O.

use super::Draft;
use crate::customers::one_line;
use crate::settings::{Setting, ShopSettings};
use crate::totals::Totals;
use domain::calendar::Zone;
use domain::event::Mail;
use domain::order::Order;
use domain::sale::SoldLine;
use mail::Letter;
use public_api::customer::Customer;
use text::Texts;

/// Returns the name of a mail in the settings, its subject, and its default text.
pub const fn wording(texts: Texts, mail: Mail) -> (&'static str, &'static str, &'static str) {
    match mail {
        Mail::Received => ("received", texts.mails().received_subject(), texts.mails().received_text()),
        Mail::Changed(_) => ("changed", texts.mails().changed_subject(), texts.mails().changed_text()),
        Mail::Ready => ("ready", texts.mails().ready_subject(), texts.mails().ready_text()),
        Mail::Sent => ("sent", texts.mails().sent_subject(), texts.mails().sent_text()),
        Mail::Cancelled => ("cancelled", texts.mails().cancelled_subject(), texts.mails().cancelled_text()),
        Mail::Withdrawn(_) => ("withdrawn", texts.mails().withdrawn_subject(), texts.mails().withdrawn_text()),
        Mail::Refunded(_) => ("refunded", texts.mails().refunded_subject(), texts.mails().refunded_text()),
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
    let texts = Texts::for_order(order);
    let (name, subject, default) = wording(texts, mail);
    let mut paragraphs = vec![
        texts.mails().greeting(one_line(customer.name.as_str())),
        settings.mails().get(name, texts.language).unwrap_or(default).into(),
        details(texts, currency, settings.zone(), order, mail).join("\n"),
    ];
    if order.is_delivery() && matches!(mail, Mail::Received | Mail::Sent) {
        // Without empty lines, which would let a visitor write paragraphs in the shop's name.
        let lines =
            texts.address_label(customer).into_iter().map(|line| one_line(&line)).filter(|line| !line.is_empty());
        paragraphs.push(lines.collect::<Vec<_>>().join("\n"));
    }
    if mail == Mail::Received {
        // The customer gets the terms that were valid at the time, in a form that the shop can't change later.
        let terms = settings.pages().filter(|page| matches!(page, Setting::Terms | Setting::Withdrawal));
        paragraphs.extend(terms.map(|page| format!("{}\n{}", page.page_title(texts), settings.text(page))));
    }
    let subject = format!("{subject}: {}", order.number.short());
    let draft = Draft::new(settings, texts, &subject, (texts.mails().order_link(), &format!("/orders/{}", order.id)));
    // A hash, because mail servers log the Message-ID, and the order's id is a secret.
    let id = blake3::hash(serde_json::json!([order.id, mail]).to_string().as_bytes()).to_hex()[..32].to_owned();
    Letter { id, ..Draft { paragraphs, ..draft }.letter(customer.email.as_str()) }
}

/// Returns the books and amounts that a mail is about, line by line.
fn details(texts: Texts, currency: &str, zone: &Zone, order: &Order, mail: Mail) -> Vec<String> {
    let book = |line: &SoldLine| {
        let units = line.quantity.units();
        format!("{units} × {}: {}", texts.sold_title(order, line.item), texts.money(line.cost.times(units), currency))
    };
    match mail {
        Mail::Refunded(cents) => vec![texts.orders().refunded(texts.money(cents, currency))],
        Mail::Withdrawn(at_ms) => {
            let mut lines = Vec::new();
            for (_, withdrawal) in order.withdrawals().filter(|(recorded_ms, _)| *recorded_ms == at_ms) {
                lines.extend(withdrawal.lines(order).iter().map(book));
                lines.push(texts.withdrawal_receipt(at_ms, withdrawal, zone));
            }
            lines
        }
        _ => order.ordered().lines.iter().map(book).chain(Totals::from_order(texts, currency, order).lines()).collect(),
    }
}

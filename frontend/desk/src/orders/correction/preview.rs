//! What a correction will do to an order, in words.

use super::form::{CorrectionForm, part_name};
use crate::orders::online_refund::added_refund;
use crate::orders::outcome::balance;
use document_text::Addressee;
use domain::Problem;
use domain::correction::Credit;
use domain::event::EventKind;
use domain::fulfilment::Remainder;
use domain::order::Order;
use order_rules::events::with_event;
use order_rules::split_delivery::Canceller;
use pricing::Destination;
use shop::orders::totals::Totals;
use std::collections::BTreeSet;
use text::Texts;

/// Few VAT numbers are shorter.
const USUAL_VAT_NUMBER_CHARS: usize = 9;

pub(super) struct Preview {
    pub(super) paragraphs: Vec<String>,
    pub(super) warnings: Vec<String>,
    pub(super) total_before: String,
    pub(super) totals: Totals,
    /// The sentence about the amount that the customer or the shop owes afterwards.
    pub(super) money: String,
}

impl Preview {
    pub(super) async fn new(
        form: &CorrectionForm<'_>,
        event: &EventKind,
        recipient: Option<&Addressee>,
    ) -> Result<Self, Problem> {
        let CorrectionForm { desk, order, .. } = *form;
        let texts = desk.texts;
        let words = texts.corrections();
        let currency: &str = &desk.shop.currency;
        let mut changed = with_event(order, event.clone());
        let mut paragraphs = Vec::new();
        if let Some(recipient) = recipient {
            paragraphs.extend([words.will_reissue(form.value("basis")), recipient.address().into()]);
            paragraphs.extend(recipient.vat_number().map(|number| texts.documents().vat_number(number)));
        } else if let EventKind::Credited(credit) = event {
            paragraphs.push(words.will_credit(describe_credit(texts, currency, order, *credit)));
        } else if let EventKind::Removed(line, _) = event {
            changed = changed.with_cancellation(&[Remainder { item: line.item, copies: line.remaining }]);
            let title = form.lines.iter().find(|shown| shown.item == line.item).map_or("", |shown| &shown.title);
            let copies = format!("{} × {title}", line.copies.units());
            paragraphs.push(if line.is_written_off {
                words.will_write_off(copies)
            } else {
                words.will_restock(copies)
            });
            if changed.open_lines().next().is_none() {
                paragraphs.push(words.will_cancel_order().into());
                paragraphs.extend(desk.shop.orders.delivery_note(texts, order, Canceller::from_order(order)).await?);
            }
        }
        let is_told = desk.settings().sender().is_some() && !order_rules::tasks::mails(order).is_empty();
        paragraphs.push(if is_told { texts.desk_outcomes().customer_is_told() } else { words.not_told() }.into());
        Ok(Self {
            paragraphs,
            warnings: recipient.map_or_default(|recipient| doubts(form, &changed, recipient)),
            total_before: texts.money(order.payable_amounts().total_cents(), currency),
            totals: Totals::new(
                texts,
                currency,
                &changed.payable_amounts(),
                order.is_delivery().then(|| texts.orders().delivery().into()),
            ),
            money: match added_refund(order, &changed) {
                Some(cents) => texts.desk_online().will_refund(texts.money(cents, currency)),
                None => balance(texts, currency, &changed),
            },
        })
    }

    pub(super) fn fingerprint(&self) -> String {
        let text: String =
            self.paragraphs.iter().cloned().chain(self.totals.lines()).chain([self.money.clone()]).collect();
        blake3::hash(text.as_bytes()).to_string()
    }
}

/// Returns what looks like a slip in a new invoice.
fn doubts(form: &CorrectionForm<'_>, changed: &Order, recipient: &Addressee) -> Vec<String> {
    let texts = form.desk.texts;
    let settings = form.desk.settings();
    let taxes = changed.taxes();
    let place = taxes
        .country
        .filter(|_| changed.is_delivery())
        .map(|country| Destination::new(country, taxes.region.as_deref()));
    let usual = settings.pricing.taxes(place.as_ref(), settings.today(), &form.desk.shop.currency).rates;
    let odd_rates: BTreeSet<_> = taxes
        .corrected_rates
        .iter()
        .map(|(_, rate)| *rate)
        .filter(|rate| usual.values().all(|tax| tax.rate != *rate))
        .collect();
    let mut doubts: Vec<String> =
        odd_rates.into_iter().map(|rate| texts.corrections().odd_rate(texts.percent(rate))).collect();
    if recipient.vat_number().is_some_and(|number| number.len() < USUAL_VAT_NUMBER_CHARS) {
        doubts.push(texts.corrections().short_vat_number().into());
    }
    if settings.needs_buyer_address(changed.payable_amounts().total_cents()) && !recipient.has_postal_address() {
        doubts.push(texts.duties().needs_address().into());
    }
    doubts
}

pub(in crate::orders) fn describe_credit(texts: Texts, currency: &str, order: &Order, credit: Credit) -> String {
    texts.corrections().credited(
        texts.money(credit.amount.cents().into(), currency),
        part_name(texts, order, credit.item),
        texts.credit_reason(credit.reason),
    )
}

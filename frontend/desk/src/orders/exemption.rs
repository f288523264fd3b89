//! `/desk/orders/{number}/exemption`: staff make an order tax-free before its invoice, or take that back.

use super::detail::show_result;
use super::load;
use super::outcome::{Done, Rejection};
use actix_web::web::Path;
use desk_frame::access::{Desk, SellerForm};
use desk_frame::page::PageResult;
use domain::event::EventKind;
use domain::order::Order;
use domain::tax::Exemption;
use domain::{Fulfilment, ProblemKind};
use order_rules::events::with_event;
use serde::Deserialize;
use settings::Setting;
use web::field::Choice;

/// The part of an order's page about its tax.
pub(super) struct TaxPart {
    /// Empty if the tax can't be changed any more.
    pub(super) choices: Vec<Choice>,
    /// What an exemption does to the total.
    pub(super) hint: &'static str,
    /// How much an exemption sends back to the customer's card.
    pub(super) refund: Option<String>,
}

impl TaxPart {
    pub(super) fn new(desk: &Desk, order: &Order) -> Self {
        let texts = desk.texts;
        let taxes = order.taxes();
        let is_open =
            order.invoice().is_none() && order.fulfilment() != Fulfilment::Cancelled && !order.is_counter_sale();
        let choice = |reason: Option<Exemption>| {
            let label = reason.map_or(texts.tax().with_tax(), |reason| texts.exemption(reason));
            Choice::new(reason.map_or("", Exemption::as_str), label).selected_if(reason == taxes.exemption)
        };
        let reasons =
            [None].into_iter().chain(desk.settings().order_exemptions(taxes.is_added).iter().copied().map(Some));
        let has_tax = !taxes.rates.is_empty() || !desk.settings().text(Setting::Vat).is_empty();
        Self {
            choices: if is_open && has_tax { reasons.map(choice).collect() } else { Vec::new() },
            hint: if taxes.is_added {
                texts.tax().exemption_lowers_total()
            } else {
                texts.tax().exemption_keeps_total()
            },
            refund: tax_paid_online(order).map(|cents| texts.desk_online().will_refund_tax(desk.money(cents))),
        }
    }
}

/// The cents by which an exemption lowers the total of an order that is paid online. Its payment page keeps the old amount.
fn tax_paid_online(order: &Order) -> Option<u64> {
    let exempt = || with_event(order, EventKind::Exempted(Some(Exemption::Export)));
    let cents = order.is_paid_online().then(|| order.total_cents().saturating_sub(exempt().total_cents()));
    cents.filter(|cents| *cents > 0)
}

#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct ExemptionForm {
    /// The name of an [`Exemption`]; empty for an order with tax.
    reason: String,
}

pub(crate) async fn submit(SellerForm(desk, form): SellerForm<ExemptionForm>, number: Path<String>) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let reason = form.reason.parse::<Exemption>().ok();
    let needs_vat_number = reason.is_some_and(Exemption::needs_vat_number);
    let result = if reason.is_none() && !form.reason.is_empty() {
        Err(Rejection::invalid(desk.texts.tax().unknown_reason()))
    } else if needs_vat_number
        && desk.shop.order_reader.customer(&order).await.is_none_or(|customer| customer.vat_number.is_none())
    {
        Err(Rejection::conflict(desk.texts.tax().needs_vat_number()))
    } else {
        desk.shop.orders.documents.exempt(&order, reason, desk.who()).await.map_err(|problem| match problem.kind {
            ProblemKind::OrderChanged => Rejection::conflict(desk.texts.tax().has_invoice()),
            _ => problem.into(),
        })
    };
    show_result(&desk, &number, result, Done::Taxed).await
}

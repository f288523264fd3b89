//! `/desk/orders/{number}/invoice`, `/credit` and `/cancel-line`: a form, its preview, and the correction.
//!
//! The form stays beside its preview, and carries a hash of it. So staff confirm only a preview that they have seen.

mod form;
pub(super) mod preview;

use super::detail::{show_rejection, show_result};
use super::outcome::{Done, Rejection};
use super::{href, load};
use actix_web::http::StatusCode;
use actix_web::web::Path;
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, Desk, Seller, SellerForm};
use desk_frame::page::{DeskFrame, PageResult, Section};
use domain::ItemId;
use form::{CorrectionForm, CorrectionKind};
use order_rules::corrections::CorrectionError;
use preview::Preview;
use serde::Deserialize;
use shop::orders::corrections::{Plan, PlanError};
use std::collections::BTreeMap;
use text::Texts;
use web::form_error::Error;
use web::form_fields::Fields;
use web::order_lines::OrderLine;
use web::page::private_page;

type Values = BTreeMap<String, String>;

#[derive(Template)]
#[template(path = "pages/desk/correction.html")]
struct CorrectionPage<'a> {
    frame: DeskFrame,
    title: &'static str,
    href: String,
    number: String,
    action: &'a str,
    /// The state of the order that the form was opened for, or the random number of a form that cancels copies.
    basis: &'a str,
    fields: Fields,
    errors: Vec<Error>,
    preview: Option<Preview>,
}

pub(crate) async fn show_reissue(Administrator(desk): Administrator) -> PageResult {
    Box::pin(respond(&desk, CorrectionKind::Reissue, None)).await
}

pub(crate) async fn submit_reissue(AdministratorForm(desk, values): AdministratorForm<Values>) -> PageResult {
    Box::pin(respond(&desk, CorrectionKind::Reissue, Some(values))).await
}

pub(crate) async fn show_credit(Administrator(desk): Administrator) -> PageResult {
    Box::pin(respond(&desk, CorrectionKind::Credit, None)).await
}

pub(crate) async fn submit_credit(AdministratorForm(desk, values): AdministratorForm<Values>) -> PageResult {
    Box::pin(respond(&desk, CorrectionKind::Credit, Some(values))).await
}

pub(crate) async fn show_removal(Seller(desk): Seller) -> PageResult {
    Box::pin(respond(&desk, CorrectionKind::Removal, None)).await
}

pub(crate) async fn submit_removal(SellerForm(desk, values): SellerForm<Values>) -> PageResult {
    Box::pin(respond(&desk, CorrectionKind::Removal, Some(values))).await
}

async fn respond(desk: &Desk, kind: CorrectionKind, sent: Option<Values>) -> PageResult {
    let shop = &desk.shop;
    let number = desk.request.match_info().query("id");
    let order = &load(shop, number).await?;
    let is_sent = sent.is_some();
    let mut form = CorrectionForm {
        desk,
        kind,
        order,
        lines: OrderLine::open(shop, desk.texts, order).await,
        values: sent.unwrap_or_default(),
    };
    let (mut errors, mut preview) = (Vec::new(), None);
    let result = match is_sent.then(|| form.read()) {
        None => form.fill().await,
        Some(Err(invalid)) => {
            errors.push(invalid);
            Ok(())
        }
        Some(Ok(correction)) => match shop.orders.plan_correction(order, &correction).await {
            Ok(plan) => {
                if let Plan::Record(event, recipient) = plan {
                    preview = Some(Preview::new(&form, &event, recipient.as_ref()).await?);
                }
                if preview.as_ref().is_none_or(|preview| preview.fingerprint() == form.value("shown")) {
                    let result = shop.orders.correct(order, &correction, desk.who()).await;
                    return show_result(desk, number, result, Done::Corrected).await;
                }
                Ok(())
            }
            Err(error) => Err(error),
        },
    };
    match result {
        Ok(()) => (),
        Err(PlanError::Failed(problem)) => return Err(problem.into()),
        Err(PlanError::Refused(error)) => match explain(desk.texts, &shop.currency, error) {
            (Some(field), text) => errors.push(Error::in_field(field, text)),
            (None, text) => return show_rejection(desk, number, Rejection::conflict(text)).await,
        },
    }
    let status = if errors.is_empty() { StatusCode::OK } else { StatusCode::UNPROCESSABLE_ENTITY };
    let page = CorrectionPage {
        frame: desk.frame(Section::Orders, form.title()),
        title: form.title(),
        href: href(order),
        number: order.number.short(),
        action: desk.request.path(),
        basis: form.value("basis"),
        fields: Fields::new(desk.texts, form.fields(), &errors),
        errors,
        preview,
    };
    Ok(private_page(status, &page))
}

/// Returns the field in which staff can mend a refusal, if there is one, and its text.
fn explain(texts: Texts, currency: &str, error: CorrectionError) -> (Option<&'static str>, String) {
    let words = texts.corrections();
    match error {
        CorrectionError::NoInvoice => (None, words.no_invoice().into()),
        CorrectionError::Closed => (None, words.closed().into()),
        CorrectionError::Packed => (None, words.packed().into()),
        CorrectionError::Outdated | CorrectionError::NoSuchLine => (None, texts.desk_orders().order_changed().into()),
        CorrectionError::Amount(cents) => (Some("amount"), words.too_much(texts.money(cents, currency))),
        CorrectionError::Awaited => (Some("reason"), words.awaited().into()),
        CorrectionError::Recipient => (Some("recipient"), words.no_recipient().into()),
        CorrectionError::Place => (Some("recipient"), words.no_place().into()),
        CorrectionError::VatNumber => (Some("vat_number"), words.no_vat_number().into()),
        CorrectionError::Unchanged => (Some("recipient"), words.unchanged().into()),
    }
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct UndoForm {
    before: usize,
    cents: u32,
    item: Option<ItemId>,
}

pub(crate) async fn undo_credit(
    AdministratorForm(desk, form): AdministratorForm<UndoForm>,
    number: Path<String>,
) -> PageResult {
    let order = load(&desk.shop, &number).await?;
    let result = match order
        .credits()
        .into_iter()
        .find(|credit| (credit.before, credit.amount.cents(), credit.item) == (form.before, form.cents, form.item))
    {
        Some(credit) => desk.shop.orders.undo_credit(&order, credit, desk.who()).await,
        None => Err(CorrectionError::Outdated.into()),
    };
    show_result(&desk, &number, result, Done::Corrected).await
}

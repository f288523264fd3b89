//! The upload of tracking numbers: a preview, and the form that ships its ticked orders.
//!
//! Nothing is stored between the two. Each box of the preview carries its parcel, with what the page showed of the order, so the
//! form can be sent again, and an order that has changed meanwhile is left out.

use super::ParcelsPage;
use super::tracking_file::{self, COLUMNS, Parcel};
use crate::orders::bulk::selection::{self, CONCURRENCY, Omission, OmissionCause, format_numbers};
use askama::Template;
use book_files::plain_table::Subject;
use desk_frame::access::{Pairs, SellerForm, SellerUpload};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section, ok_page};
use desk_frame::upload::table::{ReadingForm, TableUpload};
use domain::order::Order;
use domain::tracking::Tracking;
use domain::{Fulfilment, OperatorName, OrderNumber};
use futures::{StreamExt as _, stream};
use order_rules::events::takes_tracking;
use serde::{Deserialize, Serialize};
use shop::Shop;
use shop::order_reader::listing::ListedOrder;
use shop::orders::packing::{StaffStep, copies_to_pack};
use text::Texts;
use web::page::private_page;

pub(crate) const UPLOAD_PATH: &str = "/desk/orders/parcels/upload";
const MAX_ROWS: usize = 2_000;
/// Maximum size of the preview's form, in bytes.
pub(crate) const FORM_BYTES: usize = MAX_ROWS * 2_000;

#[derive(Template)]
#[template(path = "pages/desk/parcel_preview.html")]
struct PreviewPage {
    frame: DeskFrame,
    reading: ReadingForm,
    rows: Vec<PreviewRow>,
    /// The sentence about the orders that are shipped with their number already.
    known: Option<String>,
    faults: Vec<String>,
}

struct PreviewRow {
    order: OrderNumber,
    /// The name and the town on the parcel.
    recipient: String,
    tracking: Option<Tracking>,
    /// The [`Confirmation`] as JSON.
    value: String,
    remarks: Vec<String>,
    /// Whether staff have to tick it themselves.
    is_doubtful: bool,
}

/// A ticked parcel.
#[derive(Serialize, Deserialize)]
struct Confirmation {
    order: OrderNumber,
    tracking: Option<Tracking>,
    /// The wanted copies and the tracking that the order had in the preview.
    copies: u32,
    replaces: Option<Tracking>,
}

/// A parcel of the file with its order.
struct Match {
    parcel: Parcel,
    listed: ListedOrder,
    /// The orders of other customers that have its number.
    others: Vec<OrderNumber>,
}

/// Returns why an order takes no tracking number from a file.
fn obstacle(order: &Order) -> Option<OmissionCause> {
    match order.fulfilment() {
        _ if !order.is_delivery() => Some(OmissionCause::Collection),
        Fulfilment::Shipped => (!takes_tracking(order)).then_some(OmissionCause::Shipped),
        Fulfilment::Placed | Fulfilment::Packed | Fulfilment::Cancelled => {
            OmissionCause::for_step(order, Fulfilment::Shipped)
        }
    }
}

/// A parcel without a number takes none away.
fn is_shipped_with(order: &Order, tracking: Option<&Tracking>) -> bool {
    let has_number = |new: &Tracking| {
        order.tracking().is_some_and(|own| own.number() == new.number() && own.pasted_link() == new.pasted_link())
    };
    order.fulfilment() == Fulfilment::Shipped && tracking.is_none_or(has_number)
}

pub(crate) async fn preview(SellerUpload(desk, mut form): SellerUpload) -> PageResult {
    let texts = desk.texts;
    let words = texts.parcels();
    let upload = TableUpload {
        subject: Subject::Parcels,
        path: UPLOAD_PATH,
        columns: COLUMNS,
        places: None,
        max_rows: MAX_ROWS,
        no_header: words.no_header(),
        no_rows: words.no_rows(),
    };
    let ((parcels, mut faults), reading) = match upload.read(&desk, &mut form).await? {
        Ok((rows, reading)) => (tracking_file::read(&rows, texts), reading),
        Err((status, message)) => {
            let page = ParcelsPage { notice: Some(Notice::refusal(message)), ..ParcelsPage::new(&desk) };
            return Ok(private_page(status, &page));
        }
    };
    let look_up = async |parcel: Parcel| (parcel.line, find_order(&desk.shop, parcel).await);
    let mut matches = Vec::new();
    let mut known = 0;
    for (line, result) in stream::iter(parcels).map(look_up).buffered(CONCURRENCY).collect::<Vec<_>>().await {
        match result {
            Ok(Some(found)) => matches.push(found),
            Ok(None) => known += 1,
            Err(omission) => faults.push((line, format!("{}: {}", omission.number.short(), omission.explain(texts)))),
        }
    }
    faults.sort();
    let page = PreviewPage {
        frame: desk.frame(Section::Orders, words.preview()),
        reading,
        rows: matches.iter().map(|found| PreviewRow::new(texts, found, &matches)).collect(),
        known: (known > 0).then(|| words.known(known)),
        faults: faults.into_iter().map(|(line, fault)| words.in_row(line, fault)).collect(),
    };
    ok_page(&page)
}

/// Returns `None` if the order is shipped with this number already.
async fn find_order(shop: &Shop, mut parcel: Parcel) -> Result<Option<Match>, Omission> {
    let order = selection::load_order(shop, parcel.order, obstacle).await?;
    let listed = ListedOrder { customer: shop.order_reader.customer(&order).await, order };
    if parcel.tracking.as_ref().is_some_and(|tracking| has_postal_code(tracking.pasted_link(), &listed)) {
        parcel.tracking = parcel.tracking.and_then(Tracking::without_link);
    }
    parcel.tracking = parcel.tracking.map(|tracking| tracking.for_shop_in(shop.settings.current().country()));
    if is_shipped_with(&listed.order, parcel.tracking.as_ref()) {
        return Ok(None);
    }
    let others = shop.order_reader.parcels_of_others(&listed, parcel.number()).await;
    let others = others.map_err(|_| Omission { number: parcel.order, cause: OmissionCause::Unavailable })?;
    Ok(Some(Match { parcel, listed, others }))
}

/// Some links have the recipient's postal code, which must not reach a journal.
fn has_postal_code(link: &str, listed: &ListedOrder) -> bool {
    let letters =
        |text: &str| text.replace("%20", "").to_uppercase().replace(|letter: char| !letter.is_alphanumeric(), "");
    let address = listed.customer.as_ref().and_then(|customer| customer.address.as_ref());
    let code = address
        .and_then(|address| Some(letters(address.postal_code.as_ref()?.as_str())))
        .filter(|code| !code.is_empty());
    code.is_some_and(|code| link.split(['/', '?', '&', '=', '-', '#']).any(|part| letters(part) == code))
}

impl PreviewRow {
    fn new(texts: Texts, found: &Match, all: &[Match]) -> Self {
        let words = texts.parcels();
        let Match { parcel: Parcel { tracking, .. }, listed: ListedOrder { order, customer }, .. } = found;
        let shares_number = |other: &&Match| {
            tracking.is_some()
                && other.parcel.tracking == *tracking
                && other.parcel.order != found.parcel.order
                && !other.listed.can_share_parcel(&found.listed)
        };
        let mut others: Vec<OrderNumber> = all.iter().filter(shares_number).map(|other| other.parcel.order).collect();
        others.extend(found.others.iter().filter(|number| !others.contains(number)).collect::<Vec<_>>());
        let replaced = order.tracking().filter(|own| tracking.is_some() && own.number() != found.parcel.number());
        let lacks_number = tracking.is_none() && !found.parcel.is_untracked;
        let remarks = [
            (!others.is_empty()).then(|| words.shared(format_numbers(&others))),
            found.parcel.has_other_number.then(|| words.which_number().into()),
            replaced.map(|own| words.replaces(own.label())),
            (order.fulfilment() == Fulfilment::Shipped && replaced.is_none()).then(|| words.adds_number().into()),
            tracking.as_ref().filter(|tracking| tracking.link().is_none()).map(|_| words.no_link().into()),
            lacks_number.then(|| words.tick_without_number().into()),
        ];
        let confirmation = Confirmation {
            order: order.number,
            tracking: tracking.clone(),
            copies: copies_to_pack(order),
            replaces: order.tracking().cloned(),
        };
        let recipient = customer
            .as_ref()
            .and_then(|customer| Some(format!("{}, {}", customer.name_on_parcel(), customer.address.as_ref()?.town())));
        Self {
            order: order.number,
            recipient: recipient.unwrap_or_default(),
            tracking: tracking.clone(),
            value: serde_json::json!(confirmation).to_string(),
            remarks: remarks.into_iter().flatten().collect(),
            is_doubtful: !others.is_empty() || replaced.is_some() || found.parcel.has_other_number || lacks_number,
        }
    }
}

/// Ships the ticked orders, each on its own.
pub(crate) async fn ship(SellerForm(desk, fields): SellerForm<Pairs>) -> PageResult {
    let values = fields.iter().filter(|(name, _)| name == "parcel").map(|(_, value)| serde_json::from_str(value));
    let parcels: Vec<Confirmation> = values.collect::<Result<_, _>>().map_err(|_| selection::invalid(desk.texts))?;
    let results =
        stream::iter(&parcels).map(|parcel| ship_parcel(&desk.shop, parcel, desk.who())).buffered(CONCURRENCY);
    let (shipped, omissions) = selection::partition(results.collect().await);
    tracing::info!(operator = desk.session.name(), who = %desk.who(), orders = shipped.len(), "orders were shipped from a file");
    let notice = if parcels.is_empty() {
        Notice::refusal(desk.texts.desk_bulk().none_selected())
    } else {
        Notice::done(desk.texts.parcels().shipped(shipped.len() as u64))
    };
    let page = ParcelsPage { notice: Some(notice), omissions, ..ParcelsPage::new(&desk) };
    ok_page(&page)
}

async fn ship_parcel(shop: &Shop, parcel: &Confirmation, by: &OperatorName) -> Result<(), Omission> {
    let omission = |cause| Omission { number: parcel.order, cause };
    let order = selection::load_order(shop, parcel.order, obstacle).await?;
    if is_shipped_with(&order, parcel.tracking.as_ref()) {
        return Ok(());
    }
    // An attempt that failed halfway has recorded the new number.
    if ![parcel.replaces.as_ref(), parcel.tracking.as_ref()].contains(&order.tracking()) {
        return Err(omission(OmissionCause::Changed));
    }
    let tracking = parcel.tracking.clone();
    let result = if order.fulfilment() == Fulfilment::Shipped {
        shop.orders.record_tracking(&order, tracking, by).await
    } else {
        shop.orders.ship_order(StaffStep::from_copies(&order, Some(parcel.copies), by), tracking).await
    };
    result.map(drop).map_err(|problem| omission(OmissionCause::from_problem(&problem)))
}

//! Staff enter a book, or correct its details.

use super::AppState;
use crate::imports::{Importer, Stopped};
use actix_web::web::{Data, Json};
use book_files::changed_fields;
use domain::code::Code;
use domain::message::{BookKey, RowRemark, ValueError};
use domain::shortfall::no_such_item;
use domain::{Cause, ChangeKind, ItemId, ItemState, Problem};
use serve::{Operator, Refusal, input};
use stock::Fields;
use stock::command::{Command, MAX_UNITS};
use wire::book::{BookEdit, BookEntry, EntryOutcome};

pub(super) async fn enter(
    _: Operator,
    app: Data<AppState>,
    entry: input::Json<BookEntry>,
) -> Result<Json<EntryOutcome>, Refusal> {
    let BookEntry { details, price, units, by } = entry.0;
    let fields = Fields { cost: Some(price), ..changed_fields(details, &ItemState::unknown(ItemId(0)))? };
    app.currency.check_price("price", fields.cost)?;
    if fields.title.is_none() {
        return Err(Problem::invalid_value("title", ValueError::Empty).into());
    }
    if fields.isbn.is_none() && fields.sku.is_none() {
        return Err(Problem::invalid_value("isbn", RowRemark::NoKey).into());
    }
    if u64::from(units) > MAX_UNITS {
        return Err(Problem::invalid_value("units", ValueError::Units(MAX_UNITS)).into());
    }
    let other_forms = Code::read(fields.sku.as_deref().unwrap_or_default()).other_forms();
    if let Some((sku, other)) = app.store.by_sku(other_forms).await?.pop_first() {
        return Err(Problem::invalid_value("sku", RowRemark::KeyTaken(BookKey::Sku(sku), other)).into());
    }
    let importer = Importer::connect(app.peers.catalogs.clone(), app.peers.caller.clone(), None, by, None).await;
    let mut importer = importer.map_err(Stopped::before_writing)?;
    Ok(Json(Box::pin(importer.enter(fields, units.into())).await?))
}

pub(super) async fn edit(_: Operator, app: Data<AppState>, edit: input::Json<BookEdit>) -> Result<Json<()>, Refusal> {
    let BookEdit { item, details, by } = edit.0;
    let states = app.store.states(vec![item]).await?;
    let stored = states.get(&item).and_then(|state| serde_json::from_str::<ItemState>(state).ok());
    let stored = stored.filter(|state| !state.title.is_unset()).ok_or_else(|| no_such_item(item))?;
    let fields = changed_fields(details, &stored)?;
    check_numbers(&app, &fields, &stored).await?;
    let command = Command::Set { item, fields }.caused(Cause { by, way: ChangeKind::Edit });
    app.peers.replica.execute(command).await?.adjusted().map_err(|_| no_such_item(item))?;
    Ok(Json(()))
}

/// Refuses the number of another book. Only a book with a number of its own can have the ISBN of another.
async fn check_numbers(app: &AppState, changes: &Fields, stored: &ItemState) -> Result<(), Problem> {
    let taken = |field, key, other| Err(Problem::invalid_value(field, RowRemark::KeyTaken(key, other)));
    if let Some((sku, other)) = app.store.by_sku(Vec::from_iter(changes.sku.clone())).await?.pop_first()
        && other != stored.id
    {
        return taken("sku", BookKey::Sku(sku), other);
    }
    let isbn = changes.isbn.or(stored.isbn.value.filter(|_| changes.sku.is_some() && !changes.clears_isbn));
    let isbn = isbn.filter(|_| changes.sku.as_ref().unwrap_or(&stored.sku.value).is_empty());
    match app.store.by_isbn(Vec::from_iter(isbn)).await?.pop_first() {
        Some((isbn, other)) if other != stored.id => taken("isbn", BookKey::Isbn(isbn), other),
        _ => Ok(()),
    }
}

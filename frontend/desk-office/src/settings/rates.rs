//! The delivery rates: their list on the page of their section, and `/desk/settings/delivery/rate`, which changes one of them.
//!
//! Each form carries the text of all rates as its page showed them. So it saves the whole setting like any other form, and a
//! colleague's change in the meantime is a conflict.

use super::page::{Entries, SettingsPage};
use super::submission::{Fields, Submission, take_rows};
use super::table::Columns;
use super::{address_after, save_submission};
use actix_web::HttpResponse;
use actix_web::http::StatusCode;
use askama::Template;
use desk_frame::access::{Administrator, AdministratorForm, Desk};
use desk_frame::page::{DeskFrame, PageResult, Section};
use domain::customer::Country;
use domain::{Money, Problem, ProblemKind};
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use pricing::DeliveryRate;
use serde::Deserialize;
use settings::rate_list::RateList;
use settings::rows::{CellError, Column, Row, Table};
use settings::{Draft, Setting, SettingsForm, SettingsSection};
use text::countries;
use web::field::{Control, Field};
use web::page::{private_page, see_other};

pub(crate) const PATH: &str = "/desk/settings/delivery/rate";
/// The hidden field with the text of all rates.
const SHOWN: &str = "delivery.shown";
/// Maximum postal codes that the list names for one rate.
const NAMED_CODES: usize = 4;

/// The content of `parts/desk/settings/rates.html`.
pub(super) struct RatesView {
    pub(super) shown: String,
    /// The name of each country, with its rates.
    pub(super) countries: Vec<(String, Vec<RateRow>)>,
    /// The name of a rate that was just removed, and the text that brings it back.
    pub(super) removed: Option<(String, String)>,
}

pub(super) struct RateRow {
    pub(super) position: usize,
    pub(super) href: String,
    pub(super) name: String,
    /// Its days and limits.
    pub(super) details: String,
    pub(super) price: String,
    /// The prices of larger orders.
    pub(super) steps: Vec<String>,
    pub(super) is_first: bool,
    /// The position of the next rate in its country.
    pub(super) below: Option<usize>,
}

impl RatesView {
    /// Returns `None` if the stored text can't be read.
    pub(super) fn new(desk: &Desk, draft: &Draft) -> Option<Self> {
        let shown = draft.stored[&Setting::Delivery].clone();
        let list = RateList::read(&shown, desk.texts)?;
        let mut countries: Vec<(String, Vec<RateRow>)> = Vec::new();
        for (position, rate) in list.rates().iter().enumerate() {
            let country = countries::name(rate.country, desk.texts.language);
            let row = RateRow::new(desk, &list, position, rate);
            match countries.iter_mut().find(|(name, _)| *name == country) {
                Some((_, rows)) => rows.push(row),
                None => countries.push((country, vec![row])),
            }
        }
        Some(Self { shown, countries, removed: None })
    }
}

impl RateRow {
    fn new(desk: &Desk, list: &RateList, position: usize, rate: &DeliveryRate) -> Self {
        let words = desk.texts.rates();
        let price = |price: Money| if price.is_zero() { words.free().into() } else { desk.money(price.cents().into()) };
        let codes = match rate.postal_codes.split_at_checked(NAMED_CODES).filter(|(_, more)| !more.is_empty()) {
            Some((named, more)) => words.codes_and_more(named.join(", "), more.len()),
            None => rate.postal_codes.join(", "),
        };
        let details = [
            desk.settings().delivery_time(rate.country, rate.days, desk.texts),
            Some(if codes.is_empty() { words.codes_example().into() } else { format!("{} {codes}", words.codes()) }),
            rate.is_only_for_books.then(|| words.books().into()),
        ];
        let step =
            |(minimum, cost): &(Money, Money)| words.price_from(price(*cost), desk.money(minimum.cents().into()));
        Self {
            position,
            href: format!("{PATH}?country={}&name={}", rate.country, utf8_percent_encode(&rate.name, NON_ALPHANUMERIC)),
            name: name_of(desk, rate),
            details: details.into_iter().flatten().collect::<Vec<_>>().join(" · "),
            price: price(rate.tariff.price),
            steps: rate.tariff.steps.iter().map(step).collect(),
            is_first: list.above(position).is_none(),
            below: list.below(position),
        }
    }
}

fn name_of(desk: &Desk, rate: &DeliveryRate) -> String {
    if rate.name.is_empty() { desk.texts.rates().standard().into() } else { rate.name.clone() }
}

#[derive(Template)]
#[template(path = "pages/desk/rate.html")]
struct RatePage {
    frame: DeskFrame,
    title: &'static str,
    form: RateForm,
    fields: Vec<Field>,
    /// The least total and the price, for each other price of larger orders. The last pair is empty.
    steps: Vec<Field>,
    has_errors: bool,
}

/// What a form says about the list that it changes.
struct RateForm {
    baseline: String,
    shown: String,
    /// `None` for a new rate.
    position: Option<usize>,
}

impl RatePage {
    fn show(desk: &Desk, form: RateForm, mut rows: Vec<Row>, errors: &[CellError]) -> HttpResponse {
        let texts = desk.texts;
        rows.push(Row::default());
        let columns = Columns::new(Table::Delivery, &rows, &desk.settings(), texts);
        let cells = |index: usize, wanted: &[Column]| -> Vec<Field> {
            let errors: Vec<&CellError> = errors.iter().filter(|error| error.row == index).collect();
            let mut cells = columns.row(&index.to_string(), &rows[index], &errors, index == 0).cells;
            let take = |column: &Column| Some(cells.remove(cells.iter().position(|cell| cell.class == column.name())?));
            wanted.iter().filter_map(take).map(|cell| cell.with_class("half")).collect()
        };
        let mut fields = cells(
            0,
            &[Column::Country, Column::RateName, Column::Price, Column::FreeFrom, Column::Days, Column::Goods],
        );
        for (field, hint) in fields.iter_mut().skip(2).zip([texts.rates().price_hint(), texts.rates().free_from_hint()])
        {
            field.hint = hint.into();
        }
        let codes = cells(0, &[Column::PostalCodes]).into_iter();
        fields.extend(codes.map(|field| Field { hint: texts.rates().limits_hint().into(), ..field.with_class("") }));
        let title = if form.position.is_some() { texts.rates().edit() } else { texts.desk_settings().add_delivery() };
        let steps = (1..rows.len()).flat_map(|index| cells(index, &[Column::Minimum, Column::Price]));
        let page = Self {
            frame: desk.frame(Section::Settings, title),
            title,
            form,
            fields,
            steps: steps.map(|field| Field { placeholder: "", ..field }).collect(),
            has_errors: !errors.is_empty(),
        };
        private_page(if page.has_errors { StatusCode::UNPROCESSABLE_ENTITY } else { StatusCode::OK }, &page)
    }
}

/// Names a rate, because its position would mean another rate once the list has changed. Without a country, the rate is new.
#[derive(Deserialize)]
struct RateQuery {
    country: Option<Country>,
    #[serde(default)]
    name: String,
}

fn no_such_rate(desk: &Desk) -> Problem {
    Problem::definite(ProblemKind::NoSuchPage, desk.texts.rates().is_gone())
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    let RateQuery { country, name } = desk.query()?;
    desk.shop.settings.refresh().await;
    let settings = desk.settings_for_editing().await?;
    let Draft { baseline, stored, .. } = desk.shop.settings.draft(&SettingsForm::default());
    let shown = stored[&Setting::Delivery].clone();
    let mut position = None;
    let rows = if let Some(country) = country {
        let list = RateList::read(&shown, desk.texts).ok_or_else(|| no_such_rate(&desk))?;
        position = list.rates().iter().position(|rate| rate.country == country && rate.is_named(&name));
        position
            .and_then(|position| list.rows(position, &desk.shop.currency, desk.texts))
            .ok_or_else(|| no_such_rate(&desk))?
    } else {
        let mut row = Row::default();
        row.set(Column::Country, settings.text(Setting::Country));
        vec![row]
    };
    Ok(RatePage::show(&desk, RateForm { baseline, shown, position }, rows, &[]))
}

/// Saves, moves or removes one rate.
pub(crate) async fn change(AdministratorForm(desk, mut fields): AdministratorForm<Fields>) -> PageResult {
    let settings = desk.settings_for_editing().await?;
    let mut number =
        |name: &str| fields.remove(name).map(|text| text.parse().map_err(|_| no_such_rate(&desk))).transpose();
    let (position, up, removal) = (number("position")?, number("up")?, number("remove")?);
    let form = RateForm {
        baseline: fields.remove("baseline").unwrap_or_default(),
        shown: fields.remove(SHOWN).ok_or_else(|| Problem::missing(SHOWN, "delivery.shown is missing."))?,
        position,
    };
    let mut list = RateList::read(&form.shown, desk.texts).ok_or_else(|| no_such_rate(&desk))?;
    let mut removed = None;
    match (up, removal) {
        (Some(position), _) => list.move_up(position),
        (None, Some(position)) => removed = Some(list.remove(position).ok_or_else(|| no_such_rate(&desk))?),
        (None, None) => {
            let rows = rate_rows(&mut fields);
            match list.with_rate(position, &rows, &desk.shop.currency, desk.texts) {
                Ok(changed) => list = changed,
                Err(errors) => return Ok(RatePage::show(&desk, form, rows, &errors)),
            }
        }
    }
    let section = SettingsSection::Delivery;
    let texts =
        [("section", section.name().into()), ("baseline", form.baseline), (Setting::Delivery.name(), list.to_text())];
    let submission = Submission::read(&desk, texts.map(|(name, text)| (name.to_owned(), text)).into(), &settings)?;
    Ok(match (save_submission(&desk, &submission).await, removed) {
        (Err(unsaved), _) => unsaved.show(&desk, submission).await,
        (Ok(draft), None) => see_other(&address_after(&submission, &draft)),
        (Ok(_), Some(rate)) => {
            let page = SettingsPage::new(&desk, &Entries::from_store(&desk.shop, Some(section))).await;
            page.with_removed_rate(name_of(&desk, &rate), form.shown).show(StatusCode::OK)
        }
    })
}

/// Returns the rows of the form. Those for larger orders belong to the country and the name of the first.
fn rate_rows(fields: &mut Fields) -> Vec<Row> {
    let mut rows = take_rows(fields, Table::Delivery).into_iter();
    let first = rows.next().unwrap_or_default();
    let step = |mut row: Row| {
        for column in [Column::Country, Column::RateName] {
            row.set(column, first.get(column));
        }
        row
    };
    let steps: Vec<Row> = rows.filter(|row| *row != Row::default()).map(step).collect();
    std::iter::once(first).chain(steps).collect()
}

//! `/desk/settings/zip-rates`: the owner uploads a table of sales tax by ZIP code, checks it, and puts it in force.
//!
//! An upload is stored at once, and applies when the setting names it. Earlier tables stay stored, so a change can be undone.

use super::zip_file::{self, COLUMNS};
use super::{Unsaved, save};
use actix_web::http::StatusCode;
use askama::Template;
use book_files::plain_table::Subject;
use desk_frame::access::{Administrator, AdministratorForm, AdministratorUpload, Desk};
use desk_frame::page::{DeskFrame, Notice, PageResult, Section, ok_page};
use desk_frame::upload::table::{ReadingForm, TableUpload};
use domain::Problem;
use domain::address::regions;
use domain::customer::Country;
use domain::tax::TaxRate;
use pricing::ZipArea;
use pricing::{Destination, ZipRates};
use serde::Deserialize;
use settings::zip_table::MAX_CODES;
use settings::{Setting, SettingsForm, ShopSettings};
use std::collections::BTreeSet;
use text::{Fact, Texts};
use web::page::{private_page, see_other};

pub(crate) const PATH: &str = "/desk/settings/zip-rates";
pub(crate) const UPLOAD_PATH: &str = "/desk/settings/zip-rates/upload";
/// Maximum bad rows that the page lists.
const MAX_FAULTS: usize = 50;

#[derive(Template)]
#[template(path = "pages/desk/zip_table.html")]
struct ZipTablePage {
    frame: DeskFrame,
    notice: Option<Notice>,
    faults: Vec<String>,
    reading: Option<ReadingForm>,
    /// The summary of the table in force; empty if there is none.
    current: Vec<Fact>,
    /// The name and the summary of an upload.
    preview: Option<(String, Vec<Fact>)>,
    /// The name of the table that was just replaced; empty if there was none.
    previous: Option<String>,
}

impl ZipTablePage {
    fn new(desk: &Desk, notice: Option<Notice>) -> Self {
        let settings = desk.settings();
        Self {
            frame: desk.frame(Section::Settings, desk.texts.zip_tax().title()),
            notice: notice
                .or_else(|| settings.has_lost_zip_table().then(|| Notice::refusal(desk.texts.zip_tax().lost()))),
            faults: Vec::new(),
            reading: None,
            current: summary(&settings, &settings.pricing.zip_rates, desk.texts),
            preview: None,
            previous: None,
        }
    }
}

fn summary(settings: &ShopSettings, rates: &ZipRates, texts: Texts) -> Vec<Fact> {
    let words = texts.zip_tax();
    let Some((lowest, highest)) = rates.0.values().min().zip(rates.0.values().max()) else { return Vec::new() };
    let home = settings.pricing.home.as_ref();
    let own_rate = match (home.and_then(Destination::zip_code), home.and_then(|home| rates.rate(home))) {
        (Some(code), Some(rate)) => words.own_rate(code, texts.percent(rate)),
        (Some(code), None) => words.own_code_missing(code),
        (None, _) => words.no_own_code().into(),
    };
    let is_taxed = |state: &&str| {
        settings.pricing.collects_sales_tax(&Destination::new(Country::UNITED_STATES, Some(state)), settings.today())
    };
    let named: BTreeSet<Option<&str>> = rates.0.keys().map(|area| area.state).collect();
    let (mut used, unused): (Vec<&str>, Vec<&str>) = named.iter().flatten().copied().partition(is_taxed);
    if named.contains(&None) {
        used = regions(Country::UNITED_STATES).iter().map(|(code, _)| *code).filter(is_taxed).collect();
    }
    let mut facts = vec![
        Fact { label: words.codes(), value: texts.number(rates.0.len() as u64) },
        Fact { label: words.range(), value: words.lowest_to_highest(texts.percent(*lowest), texts.percent(*highest)) },
        Fact { label: words.own_code(), value: own_rate },
        Fact { label: words.used_in(), value: if used.is_empty() { words.nowhere().into() } else { used.join(", ") } },
    ];
    facts.extend((!unused.is_empty()).then(|| Fact { label: words.unused_in(), value: unused.join(", ") }));
    facts
}

/// Returns the rate that the owner has entered for the state of a code. A table without states is taken to be about their own.
fn state_rate(settings: &ShopSettings, area: ZipArea) -> Option<TaxRate> {
    let named = area.state.map(|state| Destination::new(Country::UNITED_STATES, Some(state)));
    settings.pricing.state_rate(named.as_ref().or(settings.pricing.home.as_ref())?, settings.today())
}

#[derive(Deserialize)]
struct PageQuery {
    previous: Option<String>,
}

pub(crate) async fn show(Administrator(desk): Administrator) -> PageResult {
    desk.shop.settings.refresh().await;
    desk.loaded_settings().await?;
    let PageQuery { previous } = desk.query()?;
    let notice = previous.as_ref().map(|_| Notice::done(desk.texts.zip_tax().saved()));
    ok_page(&ZipTablePage { previous, ..ZipTablePage::new(&desk, notice) })
}

/// Stores a file whose rows are all valid, and shows its summary.
pub(crate) async fn upload(AdministratorUpload(desk, mut form): AdministratorUpload) -> PageResult {
    let texts = desk.texts;
    let words = texts.zip_tax();
    let refusal = |message| ZipTablePage::new(&desk, Some(Notice::refusal(message)));
    let upload = TableUpload {
        subject: Subject::TaxRates,
        path: UPLOAD_PATH,
        columns: COLUMNS,
        places: None,
        max_rows: MAX_CODES,
        no_header: words.no_header(),
        no_rows: words.no_rows(),
    };
    let (rows, reading) = match upload.read(&desk, &mut form).await? {
        Ok((rows, reading)) if reading.is_settled => (rows, Some(reading)),
        Ok((_, reading)) => return ok_page(&ZipTablePage { reading: Some(reading), ..ZipTablePage::new(&desk, None) }),
        Err((status, message)) => return Ok(private_page(status, &refusal(message))),
    };
    let rates = match zip_file::read(&rows, texts) {
        Ok(rates) => rates,
        Err(faults) => {
            let listed = faults.iter().take(MAX_FAULTS).map(|(line, fault)| texts.parcels().in_row(line, fault));
            let more = (faults.len() > MAX_FAULTS).then(|| words.more_rows(faults.len() - MAX_FAULTS));
            let page = refusal(words.bad_rows(faults.len() as u64));
            let page = ZipTablePage { faults: listed.chain(more).collect(), reading, ..page };
            return Ok(private_page(StatusCode::UNPROCESSABLE_ENTITY, &page));
        }
    };
    desk.shop.settings.refresh().await;
    let settings = desk.loaded_settings().await?;
    let low_codes =
        rates.0.iter().filter(|(area, rate)| state_rate(&settings, **area).is_some_and(|state| **rate < state)).count();
    let taxed_codes = rates.0.keys().filter(|area| state_rate(&settings, **area).is_some()).count();
    if rates.is_empty() || low_codes > 0 && low_codes == taxed_codes {
        let message = if rates.is_empty() { words.all_left_out() } else { words.all_below_state() };
        return Ok(private_page(
            StatusCode::UNPROCESSABLE_ENTITY,
            &ZipTablePage { reading, ..refusal(message.into()) },
        ));
    }
    let rates = zip_file::merge(&settings.pricing.zip_rates, rates);
    if rates.0.len() > MAX_CODES {
        let message = words.too_many_codes(texts.number(MAX_CODES as u64));
        return Ok(private_page(StatusCode::UNPROCESSABLE_ENTITY, &refusal(message)));
    }
    let name = desk.shop.settings.zip_tables.store(&rates).await.map_err(Problem::from)?;
    let mut facts = summary(&settings, &rates, texts);
    let codes: BTreeSet<u32> = rates.0.keys().map(|area| area.code).collect();
    let dropped = settings.pricing.zip_rates.0.keys().filter(|area| !codes.contains(&area.code)).count();
    facts.extend((dropped > 0).then(|| Fact { label: words.dropped(), value: texts.number(dropped as u64) }));
    let preview = Some((name, facts));
    let warning = (low_codes > 0).then(|| Notice::refusal(words.some_below_state(low_codes as u64)));
    ok_page(&ZipTablePage { reading, preview, ..ZipTablePage::new(&desk, warning) })
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TableChoice {
    /// The name of a stored table; empty for none.
    table: String,
}

/// Puts a stored table in force, or none.
pub(crate) async fn choose(
    AdministratorForm(desk, TableChoice { table }): AdministratorForm<TableChoice>,
) -> PageResult {
    let page = |notice| ZipTablePage::new(&desk, notice);
    if !table.is_empty() && desk.shop.settings.zip_tables.load(&table).await.map_err(Problem::from)?.is_none() {
        return Ok(private_page(
            StatusCode::CONFLICT,
            &page(Some(Notice::refusal(desk.texts.zip_tax().unknown_table()))),
        ));
    }
    let form = SettingsForm { texts: [(Setting::ZipTable, table)].into(), ..SettingsForm::default() };
    match save(&desk, &form).await {
        Ok(draft) => Ok(see_other(&format!("{PATH}?previous={}", draft.stored[&Setting::ZipTable]))),
        Err(Unsaved { status, errors, notice, .. }) => {
            let error = errors.into_iter().next().map(|error| Notice::refusal(error.message));
            Ok(private_page(status, &page(notice.or(error))))
        }
    }
}

//! Reads a form of the settings.
//!
//! A field that has the name of a setting is its text, so programs can post any setting. The page sends some settings in parts,
//! whose names begin with that of the setting and a dot: `smtp.port`, `delivery.0.price`. They replace the text.

use super::payments::{self, KeyState};
use super::stripe_key::UNSAVED_KEY;
use desk_frame::access::Desk;
use domain::Problem;
use domain::customer::Country;
use domain::money::{currency_code, shop_currency};
use settings::address::AddressFields;
use settings::proposals::Proposal;
use settings::rows::{CellError, Column, Row, Table, nationwide_rate, supplier_origins};
use settings::stripe_key::{self, is_unclear_currency};
use settings::{Kind, Setting, SettingError, SettingsForm, SettingsSection, ShopSettings, TAX_ADDED};
use shop::Shop;
use std::collections::BTreeMap;
use strum::{IntoEnumIterator as _, VariantArray as _};
use text::{Texts, currencies};

/// The field that says which currency the shop's sign means.
pub(super) const CURRENCY_CODE: &str = "currency.code";
/// The hidden field of a page that has questioned a rate for the whole United States.
pub(super) const RATE_QUESTIONED: &str = "vat.questioned";
/// The hidden field with the amounts of delivery rates that the page has questioned.
pub(super) const AMOUNTS_QUESTIONED: &str = "delivery.questioned";
/// Maximum rows of a table. No text of a setting has room for more.
const MAX_ROWS: usize = 4_000;

pub(super) type Fields = BTreeMap<String, String>;

/// The button that has sent the form.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Action {
    #[default]
    Save,
    /// Save, and send a test mail.
    TestMail,
    /// Ask Stripe about the key, and save nothing.
    TestKey,
    /// Show the form again with another row. With JavaScript, the page does that by itself.
    AddRow(Table),
    /// Show it again without the row at this position.
    RemoveRow(Table, usize),
}

/// Rows that are not saved as they are.
pub(super) struct TypedRows {
    /// The setting's text when the page was opened.
    pub(super) shown: String,
    pub(super) rows: Vec<Row>,
    pub(super) errors: Vec<CellError>,
}

/// What an administrator has sent.
#[derive(Default)]
pub(super) struct Submission {
    pub(super) form: SettingsForm,
    /// The section that is saved by itself; `None` for a form with any settings.
    pub(super) section: Option<SettingsSection>,
    pub(super) action: Action,
    /// The tables whose rows have errors, or are still being edited.
    pub(super) tables: BTreeMap<Table, TypedRows>,
    /// The errors of other fields that are found before saving.
    pub(super) errors: Vec<SettingError>,
    /// Whether a new country has filled in other settings.
    pub(super) has_proposals: bool,
    pub(super) has_questioned_rate: bool,
    /// The value of [`AMOUNTS_QUESTIONED`] for the next page.
    pub(super) questioned_amounts: Option<String>,
}

impl Submission {
    /// Reads the fields of a form for a shop with these settings. Fails for a field that is no setting.
    pub(super) fn read(desk: &Desk, mut fields: Fields, settings: &ShopSettings) -> Result<Self, Problem> {
        let (shop, texts) = (&desk.shop, desk.texts);
        let currency: &str = &shop.currency;
        let section = fields.remove("section");
        let mut submission = Self {
            section: SettingsSection::VARIANTS.iter().copied().find(|one| Some(one.name()) == section.as_deref()),
            action: read_action(&mut fields),
            ..Self::default()
        };
        submission.form.baseline = fields.remove("baseline").unwrap_or_default();
        let secrets = [Setting::SmtpPassword, Setting::StripeKey].into_iter();
        submission.form.removals = secrets.filter(|secret| fields.remove(&removal_name(*secret)).is_some()).collect();
        for table in Table::iter() {
            submission.read_table(&mut fields, table, settings, currency, texts);
        }
        submission.has_proposals = add_proposals(&mut fields, settings, currency);
        submission.read_currency(&mut fields, currency, texts);
        submission.question_amounts(&mut fields, settings, currency, texts);
        read_address(&mut fields);
        read_mail_server(&mut fields);
        read_ticks(&mut fields);
        let key = submission.read_key(&mut fields, shop, settings);
        payments::read_ticks(&mut fields, key);
        for (name, text) in fields {
            let setting = Setting::named(&name).filter(|setting| !matches!(setting.kind(), Kind::Internal(_)));
            let setting = setting.ok_or_else(|| Problem::invalid(&name, texts.desk_settings().no_setting(&name)))?;
            submission.form.texts.insert(setting, text);
        }
        Ok(submission)
    }

    pub(super) fn has_errors(&self) -> bool {
        !self.errors.is_empty() || self.tables.values().any(|typed| !typed.errors.is_empty())
    }

    fn read_table(&mut self, fields: &mut Fields, table: Table, settings: &ShopSettings, currency: &str, texts: Texts) {
        let name = table.setting().name();
        let Some(shown) = fields.remove(&format!("{name}.shown")) else { return };
        let mut rows = take_rows(fields, table);
        if table == Table::Suppliers {
            self.form.supplier_origins = supplier_origins(&rows);
        }
        let may_question = table == Table::Tax && fields.remove(RATE_QUESTIONED).is_none();
        let question = nationwide_rate(&shown, &rows, texts).filter(|_| table == Table::Tax);
        let errors = match self.action {
            Action::Save | Action::TestMail | Action::TestKey => match table.edit(&shown, &rows, currency, texts) {
                Ok(_) if may_question && question.is_some() => {
                    self.has_questioned_rate = true;
                    Vec::from_iter(question)
                }
                Ok(text) => {
                    fields.insert(name.into(), text);
                    return;
                }
                Err(errors) => errors,
            },
            Action::AddRow(target) => {
                rows.extend((target == table).then(|| table.new_row(settings)));
                Vec::new()
            }
            Action::RemoveRow(target, position) => {
                if target == table && position < rows.len() {
                    rows.remove(position);
                }
                Vec::new()
            }
        };
        self.tables.insert(table, TypedRows { shown, rows, errors });
    }

    /// Asks once about new delivery prices that look like slips.
    fn question_amounts(&mut self, fields: &mut Fields, settings: &ShopSettings, currency: &str, texts: Texts) {
        let questioned = fields.remove(AMOUNTS_QUESTIONED);
        let Some(text) = fields.get(Setting::Delivery.name()) else { return };
        let currency = fields.get(Setting::Currency.name()).map_or(currency, String::as_str);
        let amounts = settings::implausible_delivery_amounts(text, settings.delivery(), currency);
        let shown: Vec<String> = amounts.iter().map(|amount| texts.money(amount.cents().into(), currency)).collect();
        self.questioned_amounts = Some(shown.join(" / ")).filter(|shown| !shown.is_empty());
        if let Some(shown) = self.questioned_amounts.as_ref().filter(|_| self.questioned_amounts != questioned) {
            let message = texts.desk_books().unusual_amount(shown);
            self.errors.push(SettingError { setting: Setting::Delivery, message });
        }
    }

    /// Fills an empty field of the key with the one that an earlier form has entered, unless this one removes the key.
    fn read_key(&self, fields: &mut Fields, shop: &Shop, settings: &ShopSettings) -> KeyState {
        let name = Setting::StripeKey.name();
        let has_key = |fields: &Fields| fields.get(name).is_some_and(|text| !stripe_key::from_pasted(text).is_empty());
        let unsaved = fields.remove(UNSAVED_KEY).and_then(|entry| shop.settings.open_entry(Setting::StripeKey, &entry));
        if !has_key(fields) && !self.form.removals.contains(&Setting::StripeKey) {
            fields.extend(unsaved.map(|key| (name.to_owned(), key)));
        }
        match (settings.stripe_key(), has_key(fields)) {
            (Some(_), _) => KeyState::Saved,
            (None, true) => KeyState::First,
            (None, false) => KeyState::Missing,
        }
    }

    /// Leaves the field `currency` in the form only if it changes the currency or names an unclear one, and then as a code.
    fn read_currency(&mut self, fields: &mut Fields, current: &str, texts: Texts) {
        let shown = fields.remove("currency.shown");
        let is_change =
            |sent: &String| !["", current].contains(&sent.trim()) && shown.as_deref() != Some(code_of(sent.trim()));
        let named = fields.remove(CURRENCY_CODE).filter(|_| is_unclear_currency(current));
        let Some(sent) = fields.remove("currency").filter(is_change).or(named) else { return };
        let code = code_of(sent.trim());
        if code.is_empty() || (code == code_of(current) && !is_unclear_currency(current)) {
            return;
        }
        if shop_currency(code).is_ok() && currencies::all(texts.language).iter().any(|(known, _)| *known == code) {
            fields.insert("currency".into(), code.into());
        } else {
            self.errors.push(SettingError { setting: Setting::Currency, message: texts.setup().no_currency(code) });
        }
    }
}

/// Returns the name of the checkbox that removes a secret.
pub(super) fn removal_name(secret: Setting) -> String {
    format!("remove_{}", secret.name())
}

/// Returns the code of a currency, or its sign if the code is unknown.
pub(super) fn code_of(currency: &str) -> &str {
    currency_code(currency).unwrap_or(currency)
}

fn read_action(fields: &mut Fields) -> Action {
    let table = |name: &str| Table::iter().find(|table| table.setting().name() == name);
    let test = fields
        .remove("test")
        .map(|name| if name == Setting::StripeKey.name() { Action::TestKey } else { Action::TestMail });
    let add = fields.remove("add").and_then(|name| table(&name)).map(Action::AddRow);
    let remove = fields.remove("remove").and_then(|row| {
        let (name, position) = row.split_once('.')?;
        Some(Action::RemoveRow(table(name)?, position.parse().ok()?))
    });
    add.or(remove).or(test).unwrap_or_default()
}

/// Removes the fields of a table, and returns its rows in the order of their numbers, which may have gaps.
pub(super) fn take_rows(fields: &mut Fields, table: Table) -> Vec<Row> {
    let cell = |name: &str| {
        let (number, column) = name.strip_prefix(table.setting().name())?.strip_prefix('.')?.split_once('.')?;
        let number = number.parse::<usize>().ok().filter(|number| *number < MAX_ROWS)?;
        Some((number, *table.columns().iter().chain([&Column::Origin]).find(|one| one.name() == column)?))
    };
    let mut rows: BTreeMap<usize, Row> = BTreeMap::new();
    fields.retain(|name, text| {
        let Some((number, column)) = cell(name) else { return true };
        rows.entry(number).or_default().set(column, text);
        false
    });
    rows.into_values().collect()
}

fn country(fields: &Fields) -> Option<Country> {
    fields.get("country")?.trim().to_uppercase().parse().ok()
}

/// Fills in what is usual in a country that was chosen on the page, where the owner has chosen nothing. Returns whether it has.
fn add_proposals(fields: &mut Fields, settings: &ShopSettings, currency: &str) -> bool {
    let Some(shown) = fields.remove("country.shown") else { return false };
    let Some(country) = country(fields).filter(|country| !country.as_str().eq_ignore_ascii_case(&shown)) else {
        return false;
    };
    let proposal = Proposal::from_country(country);
    if proposal.adds_tax && settings.text(Setting::TaxMode).is_empty() {
        fields.entry("tax_mode".into()).or_default();
    }
    let proposals = [
        (Setting::Currency, proposal.currency.filter(|code| *code != code_of(currency))),
        (Setting::TimeZone, proposal.zones.first().copied()),
        (Setting::TaxMode, proposal.adds_tax.then_some(TAX_ADDED)),
    ];
    let mut has_proposals = false;
    for (setting, value) in proposals {
        if let Some((text, value)) = fields.get_mut(setting.name()).filter(|text| text.is_empty()).zip(value) {
            value.clone_into(text);
            has_proposals = true;
        }
    }
    has_proposals
}

fn read_address(fields: &mut Fields) {
    let Some(street) = fields.remove("address.street") else { return };
    let [line2, postal_code, city] =
        ["address.line2", "address.postal_code", "address.city"].map(|name| fields.remove(name).unwrap_or_default());
    let region = fields.get("region").map_or("", String::as_str);
    let address = AddressFields { street, line2, postal_code, city }.to_text(country(fields), region);
    fields.insert("address".into(), address);
}

fn read_mail_server(fields: &mut Fields) {
    let Some(host) = fields.remove("smtp.host") else { return };
    let port = fields.remove("smtp.port").unwrap_or_default();
    let server = match (host.trim(), port.trim()) {
        (host, port) if host.is_empty() || port.is_empty() => host.to_owned(),
        (host, port) => format!("{host}:{port}"),
    };
    fields.insert("smtp".into(), server);
}

/// Returns the name of the hidden field that says that a form had a tick box. A browser sends nothing for a box without a tick.
pub(super) fn box_name(setting: Setting) -> String {
    format!("{}.box", setting.name())
}

fn read_ticks(fields: &mut Fields) {
    for setting in Setting::ALL {
        if fields.remove(&box_name(setting)).is_none() {
            continue;
        }
        if setting == Setting::LapseDays {
            read_lapse(fields);
        } else if setting.kind() == Kind::Tick {
            fields.entry(setting.name().into()).or_default();
        }
    }
}

/// An order lapses after the days to collect, so the owner enters one number and ticks a box.
fn read_lapse(fields: &mut Fields) {
    let days = fields.get("collection_days").filter(|days| !days.trim().is_empty()).cloned();
    let days = days.unwrap_or_else(|| Setting::CollectionDays.kind().default_text());
    let lapses = fields.remove("lapse_days.tick").is_some();
    fields.insert("lapse_days".into(), if lapses { days } else { String::new() });
}

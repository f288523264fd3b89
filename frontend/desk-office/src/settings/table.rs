//! The rows of delivery prices, tax rates, suppliers and mail texts, as the page shows them.

use super::choices::{self};
use super::page::Entries;
use super::submission::Action;
use domain::calendar::parse_day;
use domain::money::currency_sign;
use settings::rows::{CellError, Column, NEW_CLASS, ONLY_BOOKS, Row, Table};
use settings::rows::{ORIGIN, UNTAXED_DELIVERY};
use settings::{MailTexts, ShopSettings};
use text::{Language, Texts};
use web::field::{Choice, ChoiceGroup, Control, Field, ungrouped};

/// Maximum rows that offer all countries. Earlier ones offer only their own, because each list is 10 kB.
const MAX_FULL_LISTS: usize = 30;
/// What stands for the number of a row in the pattern that the script copies.
const NUMBER_PLACEHOLDER: &str = "ROW";

/// A setting as rows.
pub(super) struct TableView {
    /// The setting as a whole: its name, label, error and conflict. Its value is the text that the rows were made from.
    pub(super) whole: Field,
    pub(super) headings: Vec<ColumnHeading>,
    pub(super) rows: Vec<RowView>,
    /// The pattern of a new row.
    pub(super) blank: RowView,
    /// The sentence for a table without rows.
    pub(super) empty: &'static str,
    pub(super) add_label: &'static str,
    /// Whether a row was removed by a request. The button that adds one has the focus then.
    pub(super) has_lost_row: bool,
}

pub(super) struct ColumnHeading {
    /// The name of the column in forms.
    pub(super) name: &'static str,
    pub(super) label: String,
}

pub(super) struct RowView {
    /// What its button sends: `delivery.2`.
    pub(super) name: String,
    /// What it is about, such as the country.
    pub(super) title: String,
    pub(super) cells: Vec<Field>,
    /// The value of its hidden [`Column::Origin`]; empty if it has none.
    pub(super) origin: String,
}

impl TableView {
    /// Returns the rows of a setting; `None` if a program has sent a text that can't be read.
    pub(super) fn new(
        table: Table,
        entries: &Entries,
        settings: &ShopSettings,
        currency: &str,
        texts: Texts,
    ) -> Option<Self> {
        let mut whole = entries.field(texts, table.setting());
        whole.id.push_str("-rows");
        let (rows, errors) = match entries.submission.tables.get(&table) {
            Some(typed) => {
                whole.value.clone_from(&typed.shown);
                (typed.rows.clone(), typed.errors.as_slice())
            }
            None => match entries.proposed_rates().filter(|_| table == Table::Tax) {
                Some(rates) => (table.to_rows(&rates, currency, texts)?, [].as_slice()),
                None => (table.to_rows(&whole.value, currency, texts)?, [].as_slice()),
            },
        };
        let columns = Columns::new(table, &rows, settings, texts);
        let view = |(index, row): (usize, &Row)| {
            let errors: Vec<&CellError> = errors.iter().filter(|error| error.row == index).collect();
            columns.row(&index.to_string(), row, &errors, index + MAX_FULL_LISTS >= rows.len())
        };
        let mut views: Vec<RowView> = rows.iter().enumerate().map(view).collect();
        if let Some(new) = views.last_mut().filter(|_| entries.submission.action == Action::AddRow(table)) {
            new.cells[0].has_focus = true;
        }
        let heading = |column: &Column| ColumnHeading {
            name: column.name(),
            label: match column {
                Column::Price | Column::Minimum | Column::FreeFrom => {
                    format!("{} ({})", label(*column, texts), currency_sign(currency))
                }
                _ => label(*column, texts).to_owned(),
            },
        };
        let words = texts.desk_settings();
        let (empty, add_label) = match table {
            Table::Delivery => (words.no_deliveries(), words.add_delivery()),
            Table::Tax => (words.no_rates(), words.add_rate()),
            Table::Suppliers => (texts.desk_supply().no_suppliers(), texts.desk_supply().add_supplier()),
            Table::Mails => (words.no_mail_texts(), words.add_mail_text()),
        };
        if table == Table::Delivery {
            whole.hint = texts.rates().limits_hint().into();
        }
        Some(Self {
            whole,
            headings: table.columns().iter().map(heading).collect(),
            rows: views,
            blank: columns.row(NUMBER_PLACEHOLDER, &table.new_row(settings), &[], true),
            empty,
            add_label,
            has_lost_row: matches!(entries.submission.action, Action::RemoveRow(target, _) if target == table),
        })
    }
}

/// The columns of a table, each with its list if it has one.
pub(super) struct Columns {
    table: Table,
    lists: Vec<(Column, Vec<ChoiceGroup>)>,
    texts: Texts,
}

impl Columns {
    pub(super) fn new(table: Table, rows: &[Row], settings: &ShopSettings, texts: Texts) -> Self {
        let lists = table.columns().iter().map(|column| (*column, list(*column, rows, settings, texts))).collect();
        Self { table, lists, texts }
    }

    pub(super) fn row(&self, number: &str, row: &Row, errors: &[&CellError], has_full_lists: bool) -> RowView {
        let name = format!("{}.{number}", self.table.setting().name());
        let cell = |(column, list): &(Column, Vec<ChoiceGroup>)| {
            let value = row.get(*column);
            let mut list = choices::select(list.clone(), value);
            if !has_full_lists && matches!(column, Column::Country | Column::Place) {
                list = ungrouped(list.into_iter().flat_map(|group| group.choices).filter(|one| one.is_selected));
            }
            let error = errors.iter().find(|error| error.column == *column);
            Field {
                class: column.name(),
                control: control(*column, value, list),
                placeholder: placeholder(*column, self.texts),
                value: value.to_owned(),
                error: error.map_or_default(|error| error.message.clone()),
                ..Field::new(&format!("{name}.{}", column.name()), label(*column, self.texts))
            }
        };
        let (first, list) = &self.lists[0];
        let subject = list.iter().flat_map(|group| &group.choices).find(|one| one.value == row.get(*first));
        let subject = subject.filter(|choice| !choice.value.is_empty()).map(|choice| choice.label.as_str());
        let subject = subject.or(Some(row.get(Column::Name)).filter(|name| !name.is_empty()));
        let subject = subject.unwrap_or(self.texts.desk_settings().new_row());
        RowView {
            title: format!("{subject} {}", row.get(Column::RateName)).trim_end().to_owned(),
            cells: self.lists.iter().map(cell).collect(),
            origin: row.get(Column::Origin).to_owned(),
            name,
        }
    }
}

fn control(column: Column, value: &str, list: Vec<ChoiceGroup>) -> Control {
    match column {
        Column::Country
        | Column::Place
        | Column::Goods
        | Column::Class
        | Column::Reason
        | Column::TaxedAddress
        | Column::DeliveryTax
        | Column::Mail
        | Column::Language => Control::Choice(list),
        Column::Price | Column::Minimum | Column::FreeFrom | Column::Rate => Control::Keyboard("decimal"),
        // A field for days drops any other text.
        Column::Start if value.is_empty() || parse_day(value).is_some_and(|day| day.to_string() == value) => {
            Control::Day
        }
        Column::Email => Control::Keyboard("email"),
        Column::WorkingDays => Control::Keyboard("numeric"),
        Column::Name
        | Column::RateName
        | Column::Days
        | Column::PostalCodes
        | Column::CutOff
        | Column::Start
        | Column::Origin
        | Column::NewClass => Control::Line,
        Column::Text => Control::Lines(3),
    }
}

fn list(column: Column, rows: &[Row], settings: &ShopSettings, texts: Texts) -> Vec<ChoiceGroup> {
    let words = texts.desk_settings();
    match column {
        Column::Country => choices::all_countries(texts),
        Column::Place => choices::tax_places(texts),
        Column::Class => {
            let stored = settings.tax_classes();
            let typed = rows.iter().map(|row| row.get(Column::Class));
            let mut own: Vec<&str> = stored.iter().map(domain::tax::TaxClass::as_str).chain(typed).collect();
            own.retain(|name| !["", "books", "standard", NEW_CLASS].contains(name));
            own.sort_unstable();
            own.dedup();
            let usual = [("", words.class_books()), ("standard", words.class_standard())];
            let own = own.into_iter().map(|name| (name, name));
            choices::pairs(usual.into_iter().chain(own).chain([(NEW_CLASS, words.class_new())]))
        }
        Column::Reason => {
            let reasons = settings.exemptions().iter().map(|reason| (reason.as_str(), texts.exemption(*reason)));
            choices::pairs(std::iter::once(("", "–")).chain(reasons))
        }
        Column::TaxedAddress => {
            choices::pairs([("", texts.rates().by_destination()), (ORIGIN, texts.rates().by_origin())])
        }
        Column::DeliveryTax => {
            choices::pairs([("", texts.rates().taxed()), (UNTAXED_DELIVERY, texts.rates().untaxed())])
        }
        Column::Goods => choices::pairs([("", texts.rates().any_goods()), (ONLY_BOOKS, texts.rates().books())]),
        Column::Mail => {
            let mails = MailTexts::mails(texts).map(|mail| (mail.name, mail.label));
            choices::pairs(std::iter::once(("", texts.addresses().choose())).chain(mails))
        }
        Column::Language => {
            let mut languages: Vec<Language> = Language::choices().collect();
            languages.sort_by_key(|language| *language != texts.language.in_country(None));
            ungrouped(languages.into_iter().map(|language| Choice::new(language.tag(), language.name())))
        }
        Column::RateName
        | Column::Days
        | Column::PostalCodes
        | Column::Price
        | Column::Minimum
        | Column::FreeFrom
        | Column::NewClass
        | Column::Rate
        | Column::Start
        | Column::Name
        | Column::Email
        | Column::CutOff
        | Column::WorkingDays
        | Column::Origin
        | Column::Text => Vec::new(),
    }
}

const fn label(column: Column, texts: Texts) -> &'static str {
    let words = texts.desk_settings();
    match column {
        Column::Country => texts.addresses().country(),
        Column::RateName => texts.rates().name(),
        Column::Days => texts.rates().days(),
        Column::Goods => texts.rates().goods(),
        Column::PostalCodes => texts.rates().codes(),
        Column::Price => words.price(),
        Column::Minimum => words.minimum(),
        Column::FreeFrom => words.free_from(),
        Column::Place => words.place(),
        Column::Class => words.class(),
        Column::NewClass => words.class_name(),
        Column::Rate => words.rate(),
        Column::Reason => words.reason(),
        Column::Start => words.start(),
        Column::TaxedAddress => texts.rates().taxed_address(),
        Column::DeliveryTax => texts.rates().delivery_tax(),
        Column::Mail => words.mail_title(),
        Column::Language => words.mail_language(),
        Column::Text => words.mail_text(),
        Column::Name | Column::Origin => texts.desk_supply().name(),
        Column::Email => texts.desk_supply().email(),
        Column::CutOff => texts.desk_supply().cut_off(),
        Column::WorkingDays => texts.desk_supply().working_days(),
    }
}

const fn placeholder(column: Column, texts: Texts) -> &'static str {
    match column {
        Column::Minimum => texts.desk_settings().any_order(),
        Column::FreeFrom => texts.desk_settings().never(),
        Column::RateName => texts.rates().name_example(),
        Column::Days => texts.rates().days_example(),
        Column::PostalCodes => texts.rates().codes_example(),
        _ => "",
    }
}

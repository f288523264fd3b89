//! Completes the options of an import with the shop's settings, and with the layout that is stored for a supplier's list.

use book_files::{EarlierColumns, Mapping, ReadOptions};
use config::{Member, Roster, Tier};
use domain::message::{ImportError, Message};
use peers::Caller;
use std::path::Path;
use wire::calls::{ReadImportSettings, StoreListLayout};
use wire::import::{ImportSettings, LayoutRequest, ListLayout, SupplierSettings, Vocabulary};
use wire::supplier_list::SupplierList;

/// The frontends, which alone know the settings.
#[derive(Clone)]
pub(crate) struct SettingsSource {
    frontends: Vec<Member>,
    caller: Caller,
}

/// How to read a file.
#[derive(Clone, Default)]
pub(crate) struct Preparation {
    pub(crate) reading: ReadOptions,
    /// The present and former names of all suppliers; `None` if they could not be read.
    pub(super) supplier_names: Option<Vec<String>>,
    /// The supplier whose list the file is.
    pub(super) supplier: Option<ListSupplier>,
}

#[derive(Clone)]
pub(super) struct ListSupplier {
    /// Its name, and then the former ones.
    pub(super) names: Vec<String>,
    /// Whether the file is read with a stored layout.
    pub(super) has_layout: bool,
    /// Whether no frontend has answered.
    pub(super) lacks_settings: bool,
    /// The layout to store after the import.
    new_layout: Option<ListLayout>,
    source: SettingsSource,
}

impl SettingsSource {
    pub(crate) fn new(roster: &Roster, caller: Caller) -> Self {
        Self { frontends: roster.in_tier(Tier::Frontend).cloned().collect(), caller }
    }

    /// If no frontend answers, any supplier's name passes, and the import asks about each tax rate.
    pub(crate) async fn prepare(
        &self,
        path: &Path,
        reading: ReadOptions,
        supplier: Option<&str>,
    ) -> Result<Preparation, Message> {
        let settings = self.read().await;
        let promotion_rules = settings.as_ref().map(|settings| settings.promotion_rules.clone());
        if reading.answers.imports_sales == Some(true) && promotion_rules.is_none() {
            return Err(Message::text("sales can't be imported while no frontend is responding; start the shop first"));
        }
        let reading = ReadOptions {
            promotion_rules,
            now_ms: serve::clock::now_ms(),
            tax_rates: settings.as_ref().map(|settings| settings.tax_rates.clone()),
            shop_country: settings.as_ref().and_then(|settings| settings.country.clone()),
            is_supplier_list: supplier.is_some(),
            ..reading
        };
        let names = |settings: &ImportSettings| settings.suppliers.iter().flat_map(|one| one.names.clone()).collect();
        let supplier_names = settings.as_ref().map(names);
        let Some(name) = supplier else { return Ok(Preparation { reading, supplier_names, supplier: None }) };
        let lacks_settings = settings.is_none();
        let SupplierSettings { names, layouts } = find_supplier(settings, name)?;
        let path = path.to_owned();
        let recall = move || {
            let (reading, stored) = with_layout(&path, reading, &layouts);
            let layout = layout_of(&path, &reading);
            let is_worth_storing =
                |layout: &ListLayout| match layouts.iter().find(|other| other.header == layout.header) {
                    Some(earlier) => earlier != layout,
                    None => *layout != ListLayout { header: layout.header.clone(), ..ListLayout::default() },
                };
            (reading, stored, layout.filter(is_worth_storing))
        };
        let (reading, has_layout, new_layout) = tokio::task::spawn_blocking(recall).await.map_err(Message::text)?;
        let supplier = ListSupplier { names, has_layout, lacks_settings, new_layout, source: self.clone() };
        Ok(Preparation { reading, supplier_names, supplier: Some(supplier) })
    }

    /// The present and former names of a supplier.
    pub(super) async fn names_of(&self, supplier: &str) -> Vec<String> {
        find_supplier(self.read().await, supplier).map_or_else(|_| vec![supplier.to_owned()], |found| found.names)
    }

    async fn read(&self) -> Option<ImportSettings> {
        for frontend in &self.frontends {
            if let Ok(settings) = self.caller.call(frontend, &ReadImportSettings).await {
                return Some(settings);
            }
        }
        None
    }
}

impl ListSupplier {
    pub(super) fn name(&self) -> &str {
        &self.names[0]
    }

    /// Stores the answers about the file's columns. Returns whether the next import has them.
    pub(super) async fn remember_layout(&self) -> bool {
        let Some(layout) = self.new_layout.clone() else { return true };
        let request = StoreListLayout(LayoutRequest { supplier: self.name().to_owned(), layout });
        for frontend in &self.source.frontends {
            if self.source.caller.call(frontend, &request).await.is_ok() {
                return true;
            }
        }
        false
    }
}

fn find_supplier(settings: Option<ImportSettings>, name: &str) -> Result<SupplierSettings, ImportError> {
    let Some(settings) = settings else {
        return Ok(SupplierSettings { names: vec![name.trim().to_owned()], layouts: Vec::new() });
    };
    let key = SupplierList::key(name);
    let has_name = |supplier: &&SupplierSettings| supplier.names.iter().any(|own| SupplierList::key(own) == key);
    let all =
        || settings.suppliers.iter().filter_map(|other| other.names.first().cloned()).collect::<Vec<_>>().join(", ");
    settings
        .suppliers
        .iter()
        .find(has_name)
        .cloned()
        .ok_or_else(|| ImportError::UnknownSupplier(name.to_owned(), all()))
}

/// Adds the layout for the file's header, if there is one, to the options that the operator has given. Blocks.
fn with_layout(path: &Path, given: ReadOptions, layouts: &[ListLayout]) -> (ReadOptions, bool) {
    let complete = |layout: &ListLayout| {
        let stored_mapping = layout.map.parse().ok().filter(|_| given.mapping == Mapping::default());
        let reading = ReadOptions {
            mapping: stored_mapping.unwrap_or_else(|| given.mapping.clone()),
            encoding: given.encoding.or_else(|| book_files::encoding(&layout.encoding).ok()),
            currency: given.currency.clone().or_else(|| Some(layout.currency.clone()).filter(|code| !code.is_empty())),
            answers: given.answers.clone().with_earlier(&layout.answers),
            ..given.clone()
        };
        (header_of(path, &reading)? == layout.header).then_some(reading)
    };
    let completed = layouts.iter().filter(|_| !given.answers.ignore_layout).find_map(complete);
    match completed {
        Some(reading) => (reading, true),
        None => (ReadOptions { earlier_columns: earlier_columns(layouts), ..given }, false),
    }
}

fn earlier_columns(layouts: &[ListLayout]) -> EarlierColumns {
    let mut columns = EarlierColumns::default();
    for ListLayout { map, answers, .. } in layouts {
        let mapping: Mapping = map.parse().unwrap_or_default();
        let mapped = |ours| mapping.name_of(ours).map(|name| name.to_lowercase());
        columns.prices.extend(answers.price_column.as_deref().map(str::to_lowercase).or_else(|| mapped("price")));
        let read = answers.vocabularies.iter().filter(|(_, vocabulary)| **vocabulary != Vocabulary::Ignored);
        columns
            .availability
            .extend(read.map(|(name, _)| name.clone()).chain(mapped("availability")).chain(mapped("units")));
    }
    columns
}

/// Returns `None` for a file that is no table. Blocks.
fn layout_of(path: &Path, reading: &ReadOptions) -> Option<ListLayout> {
    Some(ListLayout {
        header: header_of(path, reading)?,
        map: reading.mapping.to_string(),
        currency: reading.currency.clone().unwrap_or_default(),
        encoding: reading.encoding.map_or_default(|encoding| encoding.name().to_owned()),
        answers: reading.answers.about_columns(),
    })
}

fn header_of(path: &Path, reading: &ReadOptions) -> Option<String> {
    let names: Vec<String> =
        book_files::columns(path, reading)?.iter().map(|column| column.name.to_lowercase()).collect();
    Some(blake3::hash(names.join("\n").as_bytes()).to_hex()[..16].into())
}

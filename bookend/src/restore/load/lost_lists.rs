//! Finds out which suppliers' lists a restored shop lacks. A backup has no lists, but it has the traces of their imports.

use crate::shop::{Shop, failed};
use backup::Row;
use catalog::SupplierLists;
use config::{Roster, Tier};
use domain::ChangeKind;
use domain::supplier::Supplier;
use frontend::{SETTINGS_KEY, ShopSettings};
use journal::Run;
use serve::command_line::Fatal;
use std::collections::BTreeMap;
use stock::Op;
use tokio::runtime::Handle;
use wire::supplier_list::SupplierList;

/// What a backup says about suppliers and their lists.
#[derive(Default)]
pub(super) struct ListTraces {
    /// The time of the last entry that a list has caused, by the number of its supplier.
    imported_ms: BTreeMap<u32, u64>,
    /// The states of the settings' object.
    settings: Vec<String>,
}

impl ListTraces {
    pub(super) fn add_entries(&mut self, run: &Run) {
        // Parsing every entry a second time would slow the restore down.
        let candidates = run.bodies.iter().filter(|body| body.text().contains(r#""list":"#));
        for op in candidates.filter_map(|body| body.read::<Op>().ok()) {
            if let Some(provenance) = op.provenance()
                && let ChangeKind::List(supplier) = provenance.cause.way
            {
                let last_ms = self.imported_ms.entry(supplier).or_default();
                *last_ms = provenance.at_ms.max(*last_ms);
            }
        }
    }

    pub(super) fn add_objects(&mut self, rows: &[Row]) {
        self.settings.extend(rows.iter().filter(|row| row.key.starts_with(SETTINGS_KEY)).map(|row| row.value.clone()));
    }

    /// Tells this machine's catalogs which lists are lost, so that Today names them. Returns the warnings for the operator. Blocks.
    pub(super) fn mark_lost_lists(&self, shop: &Shop, roster: &Roster, backup_ms: u64) -> Result<Vec<String>, Fatal> {
        let settings = ShopSettings::suppliers_from_states(&self.settings).unwrap_or_default();
        let members = roster.in_tier(Tier::Catalog).filter(|member| shop.is_on_this_machine(member));
        let catalogs: Vec<_> =
            members.map(|member| SupplierLists::open(&shop.paths.replica_dir(&member.name))).collect();
        // A rollback leaves the lists in place.
        let has_list = |name: &String| {
            catalogs
                .iter()
                .any(|lists| lists.versions().get(&SupplierList::key(name)).is_some_and(|version| *version > 0))
        };
        let mut warnings = Vec::new();
        let mut untraced = Vec::new();
        for supplier in settings.suppliers().iter().filter(|supplier| !supplier.names().any(has_list)) {
            let name = supplier.name.as_str();
            let has_layout = !settings.list_layouts(supplier).is_empty();
            let Some(imported_ms) = self.last_import_ms(supplier).or(has_layout.then_some(backup_ms)) else {
                untraced.push(name);
                continue;
            };
            for lists in &catalogs {
                let mark = lists.replace(SupplierList::key(name), SupplierList::lost(imported_ms));
                Handle::current().block_on(mark).map_err(failed)?;
            }
            warnings.push(format!(
                "The list from {name} is not in the backup. Customers can't order its titles until you import the full list \
                 again: bookend catalog import FILE --supplier {name:?}"
            ));
        }
        if self.imported_ms.is_empty() {
            warnings.extend(crate::old_formats::untraced_lists_warning(&untraced));
        }
        Ok(warnings)
    }

    fn last_import_ms(&self, supplier: &Supplier) -> Option<u64> {
        supplier.names().filter_map(|name| self.imported_ms.get(&SupplierList::number(name))).max().copied()
    }
}

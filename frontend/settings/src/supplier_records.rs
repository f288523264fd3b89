//! What the shop remembers about suppliers without staff typing it: their former names, and the layouts of their lists. Pure.
//!
//! Each line of [`Setting::SupplierNames`] has a supplier's name, a semicolon and a former name. Each line of
//! [`Setting::SupplierLayouts`] has any of its names, a semicolon and a [`ListLayout`] as JSON. The latest lines come first.

use crate::{Setting, ShopSettings, record};
use domain::supplier::Supplier;
use text::ENGLISH;
use wire::import::ListLayout;

/// Maximum layouts of a supplier. Its whole list and its changes may have different columns.
const MAX_LAYOUTS: usize = 3;

fn pairs(text: &str) -> impl Iterator<Item = (&str, &str)> {
    text.lines().filter_map(|line| line.split_once(';'))
}

/// Joins as many lines as fit into a setting.
fn fit(setting: Setting, lines: impl Iterator<Item = String>) -> String {
    let mut bytes = 0;
    let fits = |line: &String| {
        bytes += line.len() + 1;
        bytes <= setting.kind().max_bytes()
    };
    lines.take_while(fits).collect::<Vec<_>>().join("\n")
}

/// Gives suppliers their former names. A name that another supplier has taken belongs to that one.
pub(crate) fn with_former_names(suppliers: &[Supplier], names: &str) -> Vec<Supplier> {
    let complete = |supplier: &Supplier| {
        let own = pairs(names).filter(|(name, _)| supplier.is_named(name)).map(|(_, former)| former);
        let free = own.filter(|former| suppliers.iter().all(|other| !other.is_named(former)));
        Supplier { former_names: free.map(String::from).collect(), ..supplier.clone() }
    };
    suppliers.iter().map(complete).collect()
}

/// Returns [`Setting::SupplierNames`] after the suppliers have changed. Those in `before` have their former names.
///
/// A new name in place of one that is gone is a renaming if the supplier keeps its e-mail address, or else its row and its times.
pub(crate) fn names_after_change(before: &[Supplier], after: &[Supplier]) -> String {
    let has_name = |suppliers: &[Supplier], name: &str| {
        suppliers.iter().position(|one| one.name.to_lowercase() == name.to_lowercase())
    };
    let mut gone: Vec<(usize, &Supplier)> =
        before.iter().enumerate().filter(|(_, old)| has_name(after, &old.name).is_none()).collect();
    let mut take = |is_same: &dyn Fn(usize, &Supplier) -> bool| {
        let place = gone.iter().position(|(row, old)| is_same(*row, old))?;
        Some(gone.remove(place).1)
    };
    let mut by_name_or_address = |new: &Supplier| {
        let by_name = has_name(before, &new.name).map(|row| &before[row]);
        by_name.or_else(|| take(&|_, old| !old.email.is_empty() && old.email == new.email))
    };
    let matches: Vec<Option<&Supplier>> = after.iter().map(&mut by_name_or_address).collect();
    let mut lines = Vec::new();
    for (row, (new, earlier)) in after.iter().zip(matches).enumerate() {
        let has_row = |old_row: usize, old: &Supplier| {
            let has_times = (old.cut_off, old.working_days) == (new.cut_off, new.working_days);
            // A removed row moves those below it.
            old_row == row && before.len() <= after.len() && (has_times || old.email == new.email)
        };
        let earlier = earlier.or_else(|| take(&has_row));
        let former = earlier.into_iter().flat_map(Supplier::names).filter(|name| !new.is_named(name));
        lines.extend(former.map(|former| format!("{};{former}", new.name)));
    }
    fit(Setting::SupplierNames, lines.into_iter())
}

impl ShopSettings {
    /// Reads only the settings about suppliers, from the states of their object as JSON.
    pub fn suppliers_from_states(states: &[String]) -> Option<Self> {
        let table = store::Contents::from_states(states);
        let settings = [Setting::Suppliers, Setting::SupplierNames, Setting::SupplierLayouts];
        Self::read(settings.map(|setting| (setting, record::plain_text(&table, setting))).into(), ENGLISH).ok()
    }

    /// The layouts of a supplier's lists, the latest first.
    pub fn list_layouts(&self, supplier: &Supplier) -> Vec<ListLayout> {
        let own = pairs(self.text(Setting::SupplierLayouts)).filter(|(name, _)| supplier.is_named(name));
        own.filter_map(|(_, layout)| serde_json::from_str(layout).ok()).collect()
    }

    /// Returns [`Setting::SupplierLayouts`] with a layout in place of the supplier's one for the same header.
    pub fn with_list_layout(&self, supplier: &Supplier, layout: ListLayout) -> String {
        let mut own = self.list_layouts(supplier);
        own.retain(|other| other.header != layout.header);
        own.insert(0, layout);
        own.truncate(MAX_LAYOUTS);
        let own =
            own.iter().filter_map(|layout| Some(format!("{};{}", supplier.name, serde_json::to_string(layout).ok()?)));
        let is_of_other = |(name, _): &(&str, &str)| self.supplier(name).is_some_and(|other| other != supplier);
        let others = pairs(self.text(Setting::SupplierLayouts)).filter(is_of_other);
        fit(Setting::SupplierLayouts, own.chain(others.map(|(name, layout)| format!("{name};{layout}"))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rows::suppliers::read;

    #[test]
    fn a_renamed_supplier_keeps_its_names_and_a_new_one_gets_none() {
        let suppliers = |text| read(text, ENGLISH).expect("suppliers");
        let before = with_former_names(&suppliers("KNV; k@example.org; ; 1\nPress; ; ; 5"), "KNV;KNO");
        for (after, names) in [
            ("Zeit; k@example.org; 17:00; 2\nPress; ; ; 5", "Zeit;KNV\nZeit;KNO"),
            ("Press; ; ; 5\nZeit; k@example.org; ; 1", "Zeit;KNV\nZeit;KNO"),
            ("Zeit; z@example.org; ; 1\nHouse; ; ; 4", "Zeit;KNV\nZeit;KNO\nHouse;Press"),
            ("Libri; l@example.org; ; 1\nZeit; k@example.org; ; 1", "Zeit;KNV\nZeit;KNO"),
            ("House; ; ; 1", ""),
            ("KNO; k@example.org; ; 1", "KNO;KNV"),
            ("Libri; l@example.org; ; 2\nPress; ; ; 5", ""),
        ] {
            assert_eq!(names_after_change(&before, &suppliers(after)), names, "{after}");
        }
    }
}

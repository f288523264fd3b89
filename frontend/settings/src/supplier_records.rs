//! What the shop remembers about suppliers without staff typing it: their former names, and the layouts of their lists. Pure.
//!
//! Each line of [`Setting::SupplierNames`] has a supplier's name, a semicolon and a former name. Each line of
//! [`Setting::SupplierLayouts`] has any of its names, a semicolon and a [`ListLayout`] as JSON. The latest lines come first.

use crate::rows::NEW_SUPPLIER;
use crate::{Setting, ShopSettings, record};
use domain::supplier::Supplier;
use std::collections::BTreeMap;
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
/// The page sends the `origins` of its rows. Without them, a new name in place of one that is gone is a renaming if the supplier
/// keeps its e-mail address, or else its row.
pub(crate) fn names_after_change(
    before: &[Supplier],
    after: &[Supplier],
    origins: &BTreeMap<String, String>,
) -> String {
    let origin = |new: usize| origins.get(&after[new].name).map_or("", String::as_str);
    // Each rule gets the positions of an old and a new row. An earlier rule goes first.
    let rules: [&dyn Fn(usize, usize) -> bool; 4] = [
        &|old, new| before[old].name.to_lowercase() == after[new].name.to_lowercase(),
        &|old, new| before[old].name == origin(new),
        &|old, new| !before[old].email.is_empty() && before[old].email == after[new].email,
        // A removed row moves those below it.
        &|old, new| old == new && before.len() <= after.len() && origin(new) != NEW_SUPPLIER,
    ];
    let mut old_rows: Vec<Option<usize>> = vec![None; after.len()];
    for is_same in rules {
        for new in 0..after.len() {
            let free = (0..before.len()).find(|old| is_same(*old, new) && !old_rows.contains(&Some(*old)));
            old_rows[new] = old_rows[new].or(free);
        }
    }
    let mut lines = Vec::new();
    for (new, old) in after.iter().zip(old_rows) {
        let former = old.into_iter().flat_map(|old| before[old].names()).filter(|name| !new.is_named(name));
        lines.extend(former.map(|former| format!("{};{former}", new.name)));
    }
    fit(Setting::SupplierNames, lines.into_iter())
}

impl ShopSettings {
    /// Reads only the settings about suppliers, from the states of their object as JSON.
    pub fn suppliers_from_states(states: &[String]) -> Option<Self> {
        let table = records::Contents::from_states(states);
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
            ("Libri; l@example.org; ; 2\nPress; ; ; 5", "Libri;KNV\nLibri;KNO"),
        ] {
            assert_eq!(names_after_change(&before, &suppliers(after), &BTreeMap::new()), names, "{after}");
        }
        for (after, origin, names) in
            [("House; ; ; 1", "Press", "House;Press"), ("House; ; ; 1\nPress; ; ; 5", NEW_SUPPLIER, "")]
        {
            let origins = [("House".to_owned(), origin.to_owned())].into();
            assert_eq!(names_after_change(&before, &suppliers(after), &origins), names, "{after}");
        }
    }
}

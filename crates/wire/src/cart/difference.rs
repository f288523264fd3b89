//! A new layout as an operator describes it: by its differences from the latest one.

use super::layout::{Holder, LayoutRequest, Layouts};
use placement::Weight;

/// The differences from the latest layout.
#[derive(Clone, Debug, Default)]
pub struct LayoutDiff<'a> {
    /// Replicas that will hold objects too: name and host.
    pub add: Vec<(&'a str, String)>,
    /// Replicas that will hold none any more, after they have given their objects to the others.
    pub remove: Vec<&'a str>,
    /// Replicas that are lost with all their data, so the change does not wait for them.
    pub lost: Vec<&'a str>,
}

/// Why a difference is invalid. The message starts with the requested change.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LayoutDiffError {
    /// The replica can't be removed, because it holds nothing.
    #[error("{option}: {name} holds nothing under this layout")]
    HoldsNothing {
        /// `remove` or `lost`.
        option: &'static str,
        name: String,
    },
    /// The replica can't be added, because it holds objects already.
    #[error("add: {0} is in this layout already")]
    Holds(String),
}

impl Layouts {
    /// Applies these differences to the latest layout.
    pub fn differing(&self, difference: &LayoutDiff<'_>) -> Result<LayoutRequest, LayoutDiffError> {
        let holds_nothing = |option, name: &str| LayoutDiffError::HoldsNothing { option, name: name.to_owned() };
        let mut holders = self.latest().holders.clone();
        for name in &difference.remove {
            holders.remove(*name).ok_or_else(|| holds_nothing("remove", name))?;
        }
        for name in &difference.lost {
            if holders.remove(*name).is_none() && !self.now().holders.contains_key(*name) {
                return Err(holds_nothing("lost", name));
            }
        }
        for (name, host) in &difference.add {
            let holder = Holder { host: host.clone(), weight: Weight::ONE.fixed() };
            if holders.insert((*name).to_owned(), holder).is_some() {
                return Err(LayoutDiffError::Holds((*name).to_owned()));
            }
        }
        // Replicas that an unfinished change declared lost stay lost, unless they are added again.
        let given_up = self.next().into_iter().flat_map(|next| &next.lost).map(String::as_str);
        let lost = given_up.chain(difference.lost.iter().copied());
        let lost = lost.filter(|name| !holders.contains_key(*name)).map(str::to_owned).collect();
        Ok(LayoutRequest { by: self.latest().by.clone(), holders, lost })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cart::Layout;
    use std::collections::BTreeSet;

    fn layouts(names: &[&str]) -> Layouts {
        let members = names.iter().map(|name| ((*name).to_owned(), (*name).to_owned()));
        Layouts::first(Layout::first(members), BTreeSet::new())
    }

    fn names(request: &LayoutRequest) -> Vec<&str> {
        request.holders.keys().map(String::as_str).collect()
    }

    #[test]
    fn a_difference_adds_removes_and_gives_up_replicas_and_keeps_the_others() {
        let now = layouts(&["cartA", "cartB", "cartC"]);
        let difference = LayoutDiff { add: vec![("cartD", "host".into())], remove: vec!["cartA"], lost: vec!["cartB"] };
        let request = now.differing(&difference).expect("a layout");
        assert_eq!((names(&request), request.lost.len()), (vec!["cartC", "cartD"], 1));
        // A change that replaces an unfinished one keeps its lost replica.
        let coming = now.change(request).expect("a change");
        let request = coming.differing(&LayoutDiff { add: vec![("cartA", "a".into())], ..LayoutDiff::default() });
        let request = request.expect("a layout");
        assert_eq!((names(&request), request.lost.contains("cartB")), (vec!["cartA", "cartC", "cartD"], true));
        let back = coming.differing(&LayoutDiff { add: vec![("cartB", "b".into())], ..LayoutDiff::default() });
        assert!(back.expect("a layout").lost.is_empty(), "a replica that is back is not lost");
        let again = coming.differing(&LayoutDiff { lost: vec!["cartB"], ..LayoutDiff::default() });
        assert!(again.is_ok(), "it held something before");
    }

    #[test]
    fn a_missing_replica_can_not_be_removed_and_a_present_one_can_not_be_added() {
        let now = layouts(&["cartA"]);
        let wrong = |difference: LayoutDiff<'_>| now.differing(&difference).expect_err("no layout").to_string();
        let (remove, lost) = (vec!["cartX"], vec!["cartX"]);
        assert_eq!(
            wrong(LayoutDiff { remove, ..LayoutDiff::default() }),
            "remove: cartX holds nothing under this layout"
        );
        assert_eq!(wrong(LayoutDiff { lost, ..LayoutDiff::default() }), "lost: cartX holds nothing under this layout");
        let add = vec![("cartA", "a".to_owned())];
        assert_eq!(wrong(LayoutDiff { add, ..LayoutDiff::default() }), "add: cartA is in this layout already");
    }
}

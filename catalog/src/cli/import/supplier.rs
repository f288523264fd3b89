//! `catalog import --supplier`: replaces a supplier's list in every catalog that answers.

use anstream::{eprintln, println};
use cluster::{Roster, Tier};
use domain::Isbn;
use domain::supply::Availability;
use serve::command_line::Fatal;
use serve::{Caller, clock};
use std::time::Duration;
use wire::paths;
use wire::supplier_list::SupplierList;

const NAMES_TIMEOUT: Duration = Duration::from_secs(2);
const UPLOAD_TIMEOUT: Duration = Duration::from_mins(1);

pub(super) struct ListUpload<'a> {
    pub(super) name: &'a str,
    pub(super) roster: &'a Roster,
    pub(super) caller: Caller,
}

impl ListUpload<'_> {
    /// Only frontends know the settings. If none answers, any name passes.
    pub(super) async fn check_name(&self) -> Result<(), Fatal> {
        for frontend in self.roster.in_tier(Tier::Frontend) {
            let Ok(names) = self.caller.get::<Vec<String>>(frontend, paths::SUPPLIERS, NAMES_TIMEOUT).await else {
                continue;
            };
            if names.iter().any(|name| SupplierList::key(name) == SupplierList::key(self.name)) {
                break;
            }
            let others = if names.is_empty() { String::new() } else { format!(", only {}", names.join(", ")) };
            return Err(Fatal::Usage(format!(
                "--supplier: the shop has no supplier {:?}{others}. Add it under Settings first",
                self.name
            )));
        }
        Ok(())
    }

    /// Prints what the list says, unless it is empty or too long.
    pub(super) fn check_titles(&self, titles: &[(Isbn, Availability)]) -> Result<(), Fatal> {
        let (all, max) = (titles.len(), SupplierList::MAX_TITLES);
        if !(1..=max).contains(&all) {
            return Err(Fatal::Failed(format!(
                "the list has {all} good titles with an ISBN, and needs 1 to {max}; nothing was imported"
            )));
        }
        let count = |wanted| titles.iter().filter(|(_, availability)| *availability == wanted).count();
        let (available, discontinued) = (count(Availability::Available), count(Availability::Discontinued));
        println!(
            "Of its titles, {} lists {available} as available, {} as missing for now, and {discontinued} as discontinued.",
            self.name,
            all - available - discontinued
        );
        Ok(())
    }

    /// One catalog is enough, because frontends take the newest list of any.
    pub(super) async fn send(&self, titles: &[(Isbn, Availability)]) -> Result<(), Fatal> {
        let bytes = actix_web::web::Bytes::from(SupplierList::new(clock::now_ms(), titles).into_bytes());
        let mut result =
            Err(Fatal::Failed("the titles were imported, but not their availability; import the file again".into()));
        for catalog in self.roster.in_tier(Tier::Catalog) {
            match self.caller.put_bytes(catalog, &paths::supplier_list(self.name), bytes.clone(), UPLOAD_TIMEOUT).await
            {
                Ok(()) => result = Ok(()),
                Err(error) => eprintln!("{} has not stored the availability: {error}", catalog.name),
            }
        }
        result
    }
}

//! Loads a checked backup into the replicas of this machine, or into PostgreSQL. Other replicas read from them when they start.

mod lost_lists;

use super::batches::Batches;
use super::input::Input;
use crate::back_up::PARTS;
use crate::data_checks::blocking;
use crate::shop::Shop;
use backup::{Header, Part, Record};
use cart::CartLoader;
use catalog::{CatalogLoader, LaterSales, LoadedCatalog};
use config::{Member, MembershipSetting, Roster, Secrets, Tier};
use domain::UnixMs;
use domain::check::{DoubtfulTitles, Loss};
use lost_lists::ListTraces;
use order::OrderLoader;
use replica::{DataPlace, RestoreTarget};
use serve::command_line::{Fatal, ReplicaConfig};

/// The replicas that get the data.
pub(super) struct Targets {
    roster: Roster,
    catalog: Member,
    order: Member,
    carts: Vec<Member>,
    target: RestoreTarget,
}

/// The content of the restored shop.
pub(super) struct Loaded {
    pub(super) catalog: LoadedCatalog,
    pub(super) orders: i64,
    pub(super) objects: usize,
    pub(super) unusable_objects: usize,
    pub(super) warnings: Vec<String>,
}

/// Returns the replicas of a tier that a restore on this machine can fill.
fn reachable<'a>(shop: &'a Shop, roster: &'a Roster, tier: Tier) -> impl Iterator<Item = &'a Member> {
    roster.in_tier(tier).filter(|member| roster.store().is_some() || shop.is_on_this_machine(member))
}

/// Returns a tier with data of which this machine has no replica.
pub(super) fn absent_tier(shop: &Shop, roster: &Roster) -> Option<Tier> {
    let is_absent =
        |tier: &Tier| roster.in_tier(*tier).next().is_some() && reachable(shop, roster, *tier).next().is_none();
    PARTS.into_iter().map(|(_, kind)| kind.tier).find(is_absent)
}

/// Returns what the restore has lost. A rehearsal loses nothing.
fn loss(shop: &Shop, secrets: &Secrets, header: &Header, later: &LaterSales) -> Option<Loss> {
    let restore = secrets.restore().filter(|_| !shop.paths.rehearsal().exists())?;
    Some(Loss {
        // A rollback that could read all later sales keeps their copies out of the stock.
        titles: if later.highest_number.is_some() { DoubtfulTitles::Evident } else { DoubtfulTitles::All },
        order_actors: header.journals.get(&Part::Order).map_or_default(|heads| heads.keys().copied().collect()),
        ..Loss::from_restore(UnixMs(restore.at_ms), Some(UnixMs(restore.backup_ms)))
    })
}

impl Targets {
    pub(super) fn choose(shop: &Shop, roster: &Roster) -> Result<Self, Fatal> {
        let first = |tier| reachable(shop, roster, tier).next().cloned();
        let (Some(catalog), Some(order), None) = (first(Tier::Catalog), first(Tier::Order), absent_tier(shop, roster))
        else {
            return Err(Fatal::Usage(
                "a restore needs a catalog, an order replica and a cart replica on one machine, but env.cfg does not give this \
                 machine all of them: run it on another one, or change their addresses"
                    .into(),
            ));
        };
        let most = if roster.store().is_some() { 1 } else { usize::MAX };
        let carts: Vec<Member> = reachable(shop, roster, Tier::Cart).take(most).cloned().collect();
        let place = |kind, member: &Member| DataPlace::new(kind, &shop.paths, &member.name, roster.store());
        let mut places = vec![place(catalog::KIND, &catalog), place(order::KIND, &order)];
        places.extend(carts.iter().map(|cart| place(cart::KIND, cart)));
        let target = RestoreTarget::replacing(places, &PARTS.map(|(_, kind)| kind), &shop.paths, roster.store());
        Ok(Self { roster: roster.clone(), catalog, order, carts, target })
    }

    /// Checks that no data would be replaced.
    pub(super) async fn check_empty(self) -> Result<Self, Fatal> {
        blocking(move || {
            self.target.check_empty().map_err(|error| match error {
                Fatal::Failed(error) => Fatal::Failed(format!(
                    "{error}. The shop keeps its data in PostgreSQL: create its database, choose another one with --store, or \
                     restore with `--store files`"
                )),
                usage @ Fatal::Usage(_) => usage,
            })?;
            Ok(self)
        })
        .await
    }

    /// Loads the file. The shop's secrets have to be in place.
    pub(super) fn load(&self, shop: &Shop, file: &Input, later: &LaterSales) -> Result<Loaded, Fatal> {
        let secrets = Secrets::open(shop.paths.root()).map_err(|error| Fatal::Usage(error.to_string()))?;
        let config = |member: &Member| ReplicaConfig {
            roster: Roster::alone(member.clone(), MembershipSetting::Static).stored_in(self.roster.store().cloned()),
            paths: shop.paths.clone(),
            secrets: secrets.clone(),
            member: member.clone(),
        };
        self.target.begin()?;
        // From here on the databases have the mark themselves.
        super::unfinished::set_flag(&shop.paths.unfinished_restore(), false)?;
        let catalog = CatalogLoader::start(&config(&self.catalog))?;
        let order = OrderLoader::start(&config(&self.order))?;
        let carts: Vec<CartLoader> =
            self.carts.iter().map(|cart| CartLoader::start(&config(cart))).collect::<Result<_, _>>()?;
        let mut unusable_objects = 0;
        let (mut order_entries, mut catalog_entries) = (Batches::default(), Batches::default());
        let mut traces = ListTraces::default();
        let header = file.load(|record| match record {
            Record::Entries(Part::Order, run) => order.load_entries(order_entries.push(run)),
            Record::Entries(Part::Catalog, run) => {
                traces.add_entries(&run);
                catalog.load_entries(catalog_entries.push(run))
            }
            Record::Entries(Part::Cart, _) => Err(Fatal::Failed(
                "the backup contains a journal for the cart tier, which does not use journals".into(),
            )),
            Record::Rows(Part::Order, rows) => {
                order.load_entries(order_entries.take()).and_then(|()| order.load_rows(&rows))
            }
            Record::Rows(Part::Catalog, rows) => {
                catalog.load_entries(catalog_entries.take()).and_then(|()| catalog.load_rows(&rows))
            }
            Record::Rows(Part::Cart, rows) => {
                traces.add_objects(&rows);
                // Each replica gets all objects, so the last count is that of all.
                unusable_objects += carts.iter().try_fold(0, |_, cart| cart.load_rows(&rows))?;
                Ok(())
            }
        })?;
        order.load_entries(order_entries.take())?;
        catalog.load_entries(catalog_entries.take())?;

        let orders = order.finish(&header.journals.get(&Part::Catalog).cloned().unwrap_or_default())?;
        let catalog = catalog.finish(
            header.currency.as_ref(),
            &orders.last_sales,
            later,
            loss(shop, &secrets, &header, later),
        )?;
        let all_carts: Vec<Member> = self.roster.in_tier(Tier::Cart).cloned().collect();
        CartLoader::found_layout(&carts, &all_carts)?;
        let objects = carts.into_iter().try_fold(0, |_, cart| cart.finish())?;
        if let Some(address) = self.roster.store() {
            // Replicas on other machines may remember entries that the backup lacks.
            [order::KIND, catalog::KIND].into_iter().try_for_each(|kind| replica::record_restore(address, kind))?;
        }
        let warnings = traces.mark_lost_lists(shop, &self.roster, header.at_ms)?;
        self.target.finish(&secrets.names)?;
        Ok(Loaded { catalog, orders: orders.orders, objects, unusable_objects, warnings })
    }
}

//! The steps around the copy of a closed shop, which ensure that only one of its two places can sell.
//!
//! 1. All sources and targets are checked, and the targets are marked as unfinished.
//! 2. The tiers copy their data (`transfer.rs`). After a failure, the shop can be opened at the sources.
//! 3. The sources are marked as moved, and only then the targets lose their marks.
//!
//! The catalogs' target is the first to get its mark and the last to lose it. While it has the mark, nothing was sold there, so
//! the next copy may discard all targets and take back the marks of the sources.

use crate::admission::{Objection, Standing, advice_to_open, existing_secret, fingerprint};
use crate::facts::{CopyMark, Fact, has_table};
use crate::place::OpenData;
use crate::start::random_actor;
use crate::{DataPlace, Kind};
use config::{MembershipSetting, Paths, ReplicaName, Roster, StoreAddress, Tier};
use serve::command_line::{Fatal, ReplicaConfig, ShopArgs};
use sql::Data;
use std::path::PathBuf;

/// A copy of all data of a closed shop. Its methods wait, so they need a thread that may, in a runtime.
pub struct StoreCopy {
    shop: ShopArgs,
    /// The PostgreSQL that gets the data; `None` for files.
    to: Option<StoreAddress>,
    id: String,
    /// The data of each tier, with the catalogs last.
    sources: Vec<(Kind, Vec<Source>)>,
    set_aside: Vec<PathBuf>,
}

/// The data of a replica, or the tables that all share. Replicas can't open the file while this exists.
pub struct Source {
    pub(crate) place: DataPlace,
    data: OpenData,
}

impl Source {
    /// The replica whose data this is; the first of the tier for shared tables.
    pub fn name(&self) -> &ReplicaName {
        self.place.name()
    }

    /// Whether all replicas of the tier share these data.
    pub fn is_shared(&self) -> bool {
        self.place.store.is_some()
    }

    /// The data. Only this process can change it.
    pub fn data(&self) -> &dyn Data {
        self.data.connection.data()
    }
}

impl StoreCopy {
    /// Checks the sources and targets of these tiers, and prepares the targets. `from` and `to` are `None` for files.
    ///
    /// # Errors
    /// [`Fatal::Usage`] if a source or a target can't be used; then nothing is changed.
    pub fn begin(
        shop: ShopArgs,
        from: Option<&StoreAddress>,
        to: Option<StoreAddress>,
        mut kinds: Vec<Kind>,
    ) -> Result<Self, Fatal> {
        kinds.sort_by_key(|kind| kind.tier == Tier::Catalog);
        let paths = Paths::new(&shop.data);
        let sources = kinds.iter().map(|kind| Ok((*kind, open_sources(*kind, &paths, from)?)));
        let sources = sources.collect::<Result<_, Fatal>>()?;
        let mut copy = Self { shop, to, id: random_actor().to_string(), sources, set_aside: Vec::new() };

        let mut leftovers = Vec::new();
        for place in kinds.iter().flat_map(|kind| DataPlace::all(*kind, &paths, copy.to.as_ref())) {
            let standing = place.read(|data| Standing::read(place.kind, data, None))?;
            leftovers.push((place, standing));
        }
        let mut of_catalogs = leftovers.iter().filter(|(place, _)| place.kind.tier == Tier::Catalog);
        let interrupted = of_catalogs.find_map(|(_, standing)| standing.unfinished_copy.as_ref());
        let secret = copy.check_sources(&paths, interrupted)?;
        if interrupted.is_none() {
            reject_targets_in_use(&leftovers, &secret)?;
        }
        let targets = copy.target_places()?;

        for source in copy.all_sources() {
            source.data.with(|data| Fact::Moved.remove(data))?;
        }
        for (place, _) in &leftovers {
            copy.set_aside.extend(place.vacate()?);
        }
        let source = CopyMark { copy: copy.id.clone(), store: from.map(StoreAddress::public) };
        for target in targets.iter().rev() {
            let data = target.open()?;
            data.with(|data| Fact::UnfinishedCopy.write(data, &source))?;
            target.record_owner(&data, &secret)?;
        }
        Ok(copy)
    }

    /// Moves the shop: from now on the sources are refused, and the targets can be opened. Call it when all tiers are copied.
    ///
    /// # Errors
    /// If a mark can't be written. Then the copy has to be repeated.
    pub fn finish(&self) -> Result<(), Fatal> {
        let target = CopyMark { copy: self.id.clone(), store: self.to.as_ref().map(StoreAddress::public) };
        for source in self.all_sources() {
            source.data.with(|data| Fact::Moved.write(data, &target))?;
        }
        for target in self.target_places()? {
            target.open()?.with(|data| Fact::UnfinishedCopy.remove(data))?;
        }
        Ok(())
    }

    /// The change of env.cfg that opens the shop at the target.
    pub fn advice(&self) -> String {
        advice_to_open(self.to.as_ref().map(StoreAddress::public).as_deref())
    }

    /// The directories to which outdated files at the target were moved.
    pub fn set_aside(&self) -> &[PathBuf] {
        &self.set_aside
    }

    /// All data of a tier on this machine.
    pub fn sources(&self, kind: Kind) -> &[Source] {
        self.sources.iter().find(|(of, _)| of.tier == kind.tier).map_or(&[], |(_, sources)| sources.as_slice())
    }

    /// The replicas that get the data, each alone in its shop. For files these are all cart replicas; in the other tiers, the
    /// replicas after the first read its journals when they start.
    ///
    /// # Errors
    /// [`Fatal::Usage`] if one of them is on another machine.
    pub fn targets(&self, kind: Kind) -> Result<Vec<ReplicaConfig>, Fatal> {
        let mut configs = self.shop.configs(kind.tier, None)?;
        if let Some(away) = configs.iter().find(|config| self.to.is_none() && !config.member.is_here()) {
            return Err(Fatal::Usage(format!(
                "{} is on another machine: copy to files with an env.cfg for this machine only, and add the others afterwards",
                away.member.name
            )));
        }
        if self.to.is_some() || kind.tier != Tier::Cart {
            configs.truncate(1);
        }
        for config in &mut configs {
            config.roster = Roster::alone(config.member.clone(), MembershipSetting::Static).stored_in(self.to.clone());
        }
        Ok(configs)
    }

    /// The first of [`Self::targets`].
    ///
    /// # Errors
    /// Also if no replica of the tier is on this machine.
    pub fn target(&self, kind: Kind) -> Result<ReplicaConfig, Fatal> {
        let missing = || Fatal::Usage(format!("env.cfg has no {} replica on this machine", kind.tier));
        self.targets(kind)?.into_iter().next().ok_or_else(missing)
    }

    fn all_sources(&self) -> impl Iterator<Item = &Source> {
        self.sources.iter().flat_map(|(_, sources)| sources)
    }

    /// The places of all targets, with the catalogs' last.
    fn target_places(&self) -> Result<Vec<DataPlace>, Fatal> {
        let mut places = Vec::new();
        for (kind, _) in &self.sources {
            places.extend(self.targets(*kind)?.iter().map(|config| kind.place(config)));
        }
        Ok(places)
    }

    /// Rejects sources that no replica would open, unless the `interrupted` copy has marked them. Returns the fingerprint of their
    /// secret.
    fn check_sources(&self, paths: &Paths, interrupted: Option<&CopyMark>) -> Result<String, Fatal> {
        let secret = existing_secret(paths)?;
        let own = secret.as_ref().map(fingerprint);
        for source in self.all_sources() {
            let mut standing = source.data.with(|data| Standing::read(source.place.kind, data, secret.as_ref()))?;
            standing.moved.take_if(|mark| interrupted.is_some_and(|interrupted| interrupted.copy == mark.copy));
            let missing_secrets = own.is_none().then_some(Objection::OtherSecrets);
            if let Some(objection) = standing.objection(own.as_deref()).or(missing_secrets) {
                return Err(objection.at(&source.place));
            }
        }
        Ok(own.unwrap_or_default())
    }
}

/// Opens all data of a tier. A replica that is not in env.cfg, or no longer, may have the only copy of some data.
fn open_sources(kind: Kind, paths: &Paths, from: Option<&StoreAddress>) -> Result<Vec<Source>, Fatal> {
    let mut sources = Vec::new();
    for place in DataPlace::all(kind, paths, from) {
        // Opening would create the tables in a database that was named by mistake.
        if from.is_none() || place.read(|data| has_table(data, kind.own_table))? {
            sources.push(Source { data: place.open()?, place });
        }
    }
    if sources.is_empty() {
        let location = from.map_or_else(|| paths.root().display().to_string(), StoreAddress::public);
        return Err(Fatal::Usage(format!("{location} has no data for the {} tier", kind.tier)));
    }
    Ok(sources)
}

/// Rejects targets with data that a shop may still need, and names all of them.
fn reject_targets_in_use(targets: &[(DataPlace, Standing)], secret: &str) -> Result<(), Fatal> {
    let is_in_use = |(place, standing): &&(DataPlace, Standing)| {
        let is_outdated = standing.moved.is_some() || standing.unfinished_copy.is_some();
        // Files are only moved aside. Tables are dropped, so they have to be this shop's.
        let may_go = is_outdated && (place.store.is_none() || standing.fingerprint.as_deref() == Some(secret));
        standing.has_rows && !may_go
    };
    let in_use: Vec<String> = targets.iter().filter(is_in_use).map(|(place, _)| format!("  {place}\n")).collect();
    if in_use.is_empty() {
        return Ok(());
    }
    Err(Fatal::Usage(format!(
        "the target has data that a shop may still need:\n{}Nothing was copied. If the data is outdated, move these replicas' \
         directories away or drop these schemas, and run the command again",
        in_use.concat()
    )))
}

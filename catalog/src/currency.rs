//! The currency of the shop. Each catalog stores it, and shows it in `/readyz`, where its peers and the frontends read it.
//!
//! Orders have no currency of their own, so `SHOP_CURRENCY` can choose one only until the first sale. A catalog that has stored none
//! adopts the first one that is named. A choice at the desk outranks that variable; the frontend
//! decides whether one is still possible.

use crate::peers::Peers;
use crate::store::{CatalogTables, OfflineData, Store};
use config::{Member, Tier};
use domain::money::{check_price, currency_code, shop_currency};
use domain::{Money, Problem};
use futures::future::join_all;
use peers::fleet::Seen;
use peers::{Caller, Fleet};
use replica::{DataPlace, Fact, Replica};
use serve::command_line::{Fatal, ReplicaConfig};
use serve::{clock, task};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{Mutex, watch};
use wire::currency::{DEFAULT_SIGN, ShopCurrency};
use wire::readiness::CatalogDetail;

/// Time between two looks for a choice that another catalog has stored.
const FOLLOW_INTERVAL: Duration = Duration::from_secs(1);

/// A currency was named that the shop can't have any more.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "SHOP_CURRENCY is {named}, but this shop has already made sales in {stored}, and orders can't change currency: \
     remove the setting. To sell in {named}, set up a new shop"
)]
pub(crate) struct OtherCurrency {
    named: String,
    stored: String,
}

/// Reads `SHOP_CURRENCY`.
///
/// # Errors
/// [`Fatal::Usage`] if prices can't be stored in that currency.
pub(crate) fn named_currency() -> Result<Option<String>, Fatal> {
    let named = std::env::var("SHOP_CURRENCY").ok().filter(|sign| !sign.is_empty());
    named.map(|sign| shop_currency(&sign)).transpose().map_err(|error| Fatal::Usage(format!("SHOP_CURRENCY: {error}")))
}

/// Whether two signs or codes mean one currency.
fn is_same(one: &str, other: &str) -> bool {
    currency_code(one).unwrap_or(one) == currency_code(other).unwrap_or(other)
}

/// Decides the currency of a shop for which `named` is set. Returns `None` if the stored one stays.
fn choose(
    stored: Option<&ShopCurrency>,
    named: Option<&str>,
    has_sales: bool,
    now_ms: u64,
) -> Result<Option<ShopCurrency>, OtherCurrency> {
    match (stored, named) {
        (None, None) => {
            Ok((!has_sales).then(|| ShopCurrency { is_from_desk: false, chosen_ms: 0, sign: DEFAULT_SIGN.into() }))
        }
        (Some(_), None) => Ok(None),
        (Some(stored), Some(named)) if stored.is_from_desk || stored.sign == named => Ok(None),
        (Some(stored), Some(named)) if has_sales && !is_same(&stored.sign, named) => {
            Err(OtherCurrency { named: named.into(), stored: stored.sign.clone() })
        }
        (_, Some(named)) => {
            Ok(Some(ShopCurrency { is_from_desk: false, chosen_ms: time_after(stored, now_ms), sign: named.into() }))
        }
    }
}

/// The time of a new choice. The clock of the catalog that stored the last one may be ahead.
fn time_after(stored: Option<&ShopCurrency>, now_ms: u64) -> u64 {
    now_ms.max(stored.map_or(0, |stored| stored.chosen_ms.saturating_add(1)))
}

/// Checks that `SHOP_CURRENCY` fits the data at this place, if it is a catalog's.
///
/// # Errors
/// [`Fatal::Usage`] if it does not, [`Fatal::Failed`] if the data can't be read.
pub fn check_currency(place: &DataPlace) -> Result<(), Fatal> {
    let named = named_currency()?;
    if named.is_none() || place.name().tier() != Tier::Catalog {
        return Ok(());
    }
    let data = OfflineData::at(place)?;
    let Some(stored) = data.currency()? else { return Ok(()) };
    let chosen = choose(Some(&stored), named.as_deref(), data.has_sales()?, 0);
    chosen.map(drop).map_err(|error| Fatal::Usage(error.to_string()))
}

/// The latest choice that these catalogs have reported.
fn latest_of(catalogs: &[Seen]) -> Option<ShopCurrency> {
    catalogs.iter().filter_map(|seen| CatalogDetail::from_json(&seen.detail).currency).max()
}

/// Asks these catalogs for the shop's currency.
async fn ask_catalogs(caller: &Caller, catalogs: impl Iterator<Item = &Member>) -> Option<ShopCurrency> {
    latest_of(&join_all(catalogs.map(|catalog| Fleet::look_at(caller, catalog))).await)
}

/// The sign or code of the shop's currency for a command: that of the running catalogs, or else of the data on this machine.
///
/// # Errors
/// [`Fatal::Usage`] if `SHOP_CURRENCY` names another one.
pub(crate) async fn for_command(catalogs: &[ReplicaConfig]) -> Result<Option<String>, Fatal> {
    let named = named_currency()?;
    let Some(first) = catalogs.first() else { return Ok(named) };
    let caller = Caller::new(&first.secrets, &first.member.name);
    let reported = ask_catalogs(&caller, catalogs.iter().map(|config| &config.member)).await;
    let stored = || catalogs.iter().find_map(|config| OfflineData::open(config).ok()?.currency().ok()?);
    match (reported.or_else(stored), named) {
        (Some(ShopCurrency { is_from_desk: false, sign, .. }), Some(named)) if !is_same(&sign, &named) => {
            Err(Fatal::Usage(format!(
                "SHOP_CURRENCY is {named}, but the shop's currency is {sign}: remove the setting, or restart the shop with it"
            )))
        }
        (stored, named) => Ok(stored.map(|stored| stored.sign).or(named)),
    }
}

/// The currency in the data of this replica. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Currency {
    replica: Replica<CatalogTables>,
    /// The setting of this replica.
    named: Option<String>,
    current: watch::Sender<Option<ShopCurrency>>,
    /// Held from reading the stored currency until the next one is written.
    turn: Arc<Mutex<()>>,
}

impl Currency {
    /// Reads the stored currency.
    pub(crate) async fn load(replica: &Replica<CatalogTables>, named: Option<String>) -> Result<Self, Fatal> {
        let current = watch::Sender::new(Store::from_replica(replica).currency().await?);
        Ok(Self { replica: replica.clone(), named, current, turn: Arc::default() })
    }

    /// The currency, if one is recorded.
    pub(crate) fn current(&self) -> Option<ShopCurrency> {
        self.current.borrow().clone()
    }

    /// Checks that a new price, from the `field` of a request, can be paid in the shop's currency.
    ///
    /// # Errors
    /// 422 with the reason.
    pub(crate) fn check_price(&self, field: &str, price: Option<Money>) -> Result<(), Problem> {
        let (Some(price), Some(currency)) = (price, self.current()) else { return Ok(()) };
        check_price(price, &currency.sign).map_err(|reason| Problem::invalid_value(field, reason))
    }

    /// Stores the choice of another catalog if it is later, and then the `named` currency if the shop can still have it.
    pub(crate) async fn update(&self, heard: Option<ShopCurrency>, named: Option<&str>) -> Result<(), Problem> {
        let _turn = self.turn.lock().await;
        let store = Store::from_replica(&self.replica);
        let stored = store.currency().await?;
        let latest = stored.clone().max(heard);
        let chosen = choose(latest.as_ref(), named, store.has_sales().await?, clock::now_ms());
        let chosen = chosen.inspect_err(|error| tracing::error!(%error, "ignoring the configured currency"));
        let next = chosen.ok().flatten().or(latest);
        if let Some(next) = next.as_ref().filter(|next| Some(*next) != stored.as_ref()) {
            self.replica.record(Fact::Currency, next).await.map_err(|error| error.problem())?;
            tracing::info!(currency = next.sign, "stored the shop's currency");
        }
        self.current.send_replace(next);
        Ok(())
    }

    /// Stores the choice of an administrator.
    pub(crate) async fn choose_at_desk(&self, sign: String) -> Result<(), Problem> {
        let chosen_ms = time_after(self.current().as_ref(), clock::now_ms());
        self.update(Some(ShopCurrency { is_from_desk: true, chosen_ms, sign }), None).await
    }

    /// Settles the currency at the start, and follows the choices of other catalogs afterwards. Call it after reading the
    /// journals of the `answering` peers: without their sales, an empty replica would take the shop for a new one.
    pub(crate) async fn settle(&self, peers: &Peers, answering: &[Member]) {
        let heard = ask_catalogs(&peers.caller, answering.iter()).await;
        let settled = self.update(heard, self.named.as_deref()).await;
        let settled = settled.inspect_err(|error| tracing::warn!(%error, "can't store the currency; will retry"));
        task::spawn(self.clone().follow(peers.fleet.clone(), self.named.clone().filter(|_| settled.is_err())));
    }

    async fn follow(self, peers: Fleet, mut named: Option<String>) {
        loop {
            serve::idle::pause(FOLLOW_INTERVAL).await;
            let heard = latest_of(&peers.view());
            let may_change = named.is_some() || self.replica.is_shared() || heard > self.current();
            if may_change && self.update(heard, named.as_deref()).await.is_ok() {
                named = None;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{ShopCurrency, choose};

    /// The sign that a shop stores next.
    fn next(stored: Option<&str>, named: Option<&str>, has_sales: bool) -> Result<Option<String>, ()> {
        let stored = stored.map(|sign| ShopCurrency { is_from_desk: false, chosen_ms: 7, sign: sign.into() });
        let chosen = choose(stored.as_ref(), named, has_sales, 3).map_err(drop)?;
        assert!(chosen.is_none() || chosen > stored, "a new choice wins, also with a slow clock");
        Ok(chosen.map(|chosen| chosen.sign))
    }

    #[test]
    fn a_currency_can_be_chosen_until_the_first_sale() {
        assert_eq!(next(None, None, false), Ok(Some("€".into())));
        assert_eq!(next(Some("€"), Some("£"), false), Ok(Some("£".into())));
        assert_eq!(next(Some("£"), None, false), Ok(None));
        assert_eq!(next(Some("€"), Some("£"), true), Err(()));
        assert_eq!(next(Some("kr"), Some("zł"), true), Err(()));
    }

    #[test]
    fn a_choice_at_the_desk_outranks_the_variable() {
        let at_desk = ShopCurrency { is_from_desk: true, chosen_ms: 7, sign: "CHF".into() };
        for has_sales in [false, true] {
            assert_eq!(choose(Some(&at_desk), Some("£"), has_sales, 9), Ok(None));
        }
        assert!(at_desk > ShopCurrency { is_from_desk: false, chosen_ms: 9, sign: "£".into() });
    }

    #[test]
    fn a_sign_can_be_replaced_by_its_code() {
        assert_eq!(next(Some("£"), Some("GBP"), true), Ok(Some("GBP".into())));
    }

    #[test]
    fn sales_without_a_currency_adopt_the_first_named_one() {
        assert_eq!(next(None, None, true), Ok(None));
        assert_eq!(next(None, Some("£"), true), Ok(Some("£".into())));
    }
}

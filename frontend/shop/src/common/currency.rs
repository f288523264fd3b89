//! The currency of the shop. Catalogs store it; a frontend names its own setting to them, and follows what they report.

use domain::{Problem, ProblemKind};
use parking_lot::RwLock;
use payments::stripe::{currency_for, minimum_cents};
use peers::fleet::{Seen, State};
use peers::{Caller, Fleet};
use std::ops::Deref;
use std::time::Duration;
use wire::calls::{ChooseCurrency, NameCurrency};
use wire::currency::{DEFAULT_SIGN, ShopCurrency};
use wire::readiness::CatalogDetail;

/// Returns the least that the payment provider takes, in cents; 0 in a currency that it does not know.
pub(crate) fn smallest_payment(currency: &str) -> u64 {
    currency_for(currency).map_or(0, minimum_cents)
}

/// Time between two looks at the reports of the catalogs.
const INTERVAL: Duration = Duration::from_millis(250);

/// The sign after prices, as a `str`. Until a catalog has answered, it is the named one, or else empty.
pub struct Currency {
    catalogs: Fleet,
    caller: Caller,
    /// The setting of this frontend.
    named: Option<String>,
    /// The latest choice that catalogs have reported: whether it is from the desk, its time and its sign.
    reported: RwLock<Option<(bool, u64, &'static str)>>,
}

impl Currency {
    /// The currency of the shop with these catalogs.
    pub(crate) fn new(catalogs: Fleet, caller: Caller, named: Option<String>) -> Self {
        Self { catalogs, caller, named, reported: RwLock::default() }
    }

    /// Returns the sign for a document, which never changes.
    ///
    /// # Errors
    /// 503 if no catalog has answered since the start.
    pub fn confirmed(&self) -> Result<&str, Problem> {
        let unknown = || Problem::definite(ProblemKind::NotNow, "No catalog has reported the currency yet; try again.");
        self.sign().ok_or_else(unknown)
    }

    /// Whether anybody has chosen the currency, at the desk or with `SHOP_CURRENCY`.
    pub fn is_chosen(&self) -> bool {
        let reported = *self.reported.read();
        self.named.is_some() || reported.is_some_and(|(_, chosen_ms, _)| chosen_ms > 0)
    }

    /// Stores the ISO 4217 code that an administrator has chosen. The caller checks that the shop can still change it.
    ///
    /// # Errors
    /// 503 if no catalog has confirmed it. A retry is safe.
    pub async fn choose(&self, code: &str) -> Result<(), Problem> {
        let mut is_stored = false;
        // Catalogs would follow each other within seconds, but an import may come sooner.
        for catalog in self.catalogs.view().iter().filter(|seen| is_ready(seen)) {
            let response = self.caller.call(&catalog.member, &ChooseCurrency(code.to_owned())).await;
            if let Ok(Some(stored)) = response {
                self.learn(stored);
                is_stored = true;
            }
        }
        let detail = "No catalog has confirmed the currency; try again.";
        if is_stored { Ok(()) } else { Err(Problem::uncertain(ProblemKind::NoAnswer, detail)) }
    }

    /// Names this frontend's currency to a catalog, and then follows the catalogs as long as the frontend runs.
    pub async fn keep_current(&self) {
        if let Some(named) = &self.named {
            while !self.name_to_catalog(named).await {
                tokio::time::sleep(INTERVAL / 5).await;
            }
        }
        loop {
            self.read_reports();
            serve::idle::pause(INTERVAL).await;
        }
    }

    /// Returns whether a catalog has answered.
    async fn name_to_catalog(&self, named: &str) -> bool {
        for catalog in self.catalogs.view().iter().filter(|seen| is_ready(seen)) {
            let response = self.caller.call(&catalog.member, &NameCurrency(named.to_owned())).await;
            let Ok(Some(stored)) = response else { continue };
            if stored.sign != named && !stored.is_from_desk {
                tracing::error!(
                    named,
                    stored = stored.sign,
                    "the shop has already made sales in another currency, and will keep that currency"
                );
            }
            self.learn(stored);
            return true;
        }
        false
    }

    fn sign(&self) -> Option<&'static str> {
        let reported = || self.reported.read().map(|(.., sign)| sign);
        // The first request may come before the first look at the reports.
        if self.named.is_none() && reported().is_none() {
            self.read_reports();
        }
        reported()
    }

    fn read_reports(&self) {
        let catalogs = self.catalogs.view();
        let choices = catalogs.iter().filter_map(|seen| CatalogDetail::from_json(&seen.detail).currency);
        // A catalog that is not ready may still learn the currency from its peers.
        let unrecorded = || {
            let sign = self.named.as_deref().unwrap_or(DEFAULT_SIGN).to_owned();
            catalogs.iter().any(is_ready).then_some(ShopCurrency { is_from_desk: false, chosen_ms: 0, sign })
        };
        if let Some(latest) = choices.max().or_else(unrecorded) {
            self.learn(latest);
        }
    }

    fn learn(&self, ShopCurrency { is_from_desk, chosen_ms, sign }: ShopCurrency) {
        let mut reported = self.reported.write();
        if *reported < Some((is_from_desk, chosen_ms, sign.as_str())) {
            // Pages borrow the sign without a lock, so it is never freed. It changes only when an operator names another.
            *reported = Some((is_from_desk, chosen_ms, sign.leak()));
        }
    }
}

impl Deref for Currency {
    type Target = str;

    fn deref(&self) -> &str {
        self.sign().or(self.named.as_deref()).unwrap_or_default()
    }
}

fn is_ready(catalog: &Seen) -> bool {
    catalog.state == State::Ready
}

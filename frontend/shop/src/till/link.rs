//! [`SquareLink`]: fetches the till's sales from Square, so that staff need not import its file.
//!
//! Every frontend looks at the stored [`Status`], and the one that made the last fetch makes the next. That is a courtesy to Square, and
//! no lock: a line's key comes from Square's ids, so it counts once however often and by whomever it is fetched. A restore sets the
//! checkpoint back together with the stock, and the lost sales are simply fetched again.

mod fetch;
mod state;

pub(super) use state::LinkRecords;
pub use state::{Failure, LinkState, Period, Status};

use super::Till;
use config::ReplicaName;
use domain::money::currency_code;
use domain::{DAY_MS, MINUTE_MS, Problem};
use fetch::{Fetch, FetchError};
use isbn_lookup::SimulationUrl;
use moka::sync::Cache;
use serve::clock;
use settings::{Setting, SettingsForm, ShopSettings};
use square::{Amounts, Location, Square, SquareError};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;

/// Time between two looks at the status. A look sends a request only if a fetch seems due.
const LOOK_INTERVAL: Duration = Duration::from_secs(1);
/// Maximum lines that a frontend remembers as dealt with.
const MAX_SETTLED: u64 = 50_000;
/// How far back a link can begin.
const MAX_AGE_MS: u64 = 31 * DAY_MS;

pub struct SquareLink {
    till: Till,
    square: Square,
    frontend: String,
    /// The keys of lines that need no second look. It only saves work.
    settled: Cache<String, ()>,
    /// Held during a fetch. Says whether this process has gone back four days yet.
    has_reread: Mutex<bool>,
}

/// Why the link was not switched on.
#[derive(Debug, thiserror::Error)]
pub enum LinkError {
    #[error(transparent)]
    Square(#[from] SquareError),
    #[error("a rehearsal does not call Square")]
    Rehearsal,
    #[error("the token doesn't have this location")]
    Location,
    #[error("the location sells in {0}")]
    Currency(String),
    /// With the earliest possible beginning.
    #[error("the beginning is too early, or in the future")]
    Begin(u64),
    #[error("the last import of a file is unfinished")]
    UnfinishedImport,
    #[error(transparent)]
    Shop(#[from] Problem),
}

impl SquareLink {
    pub(crate) fn new(till: Till, simulation: Option<&SimulationUrl>, frontend: &ReplicaName) -> Self {
        let square = Square::new(simulation.map(SimulationUrl::origin));
        let frontend = frontend.to_string();
        Self { till, square, frontend, settled: Cache::new(MAX_SETTLED), has_reread: Mutex::new(false) }
    }

    /// Whether the shop fetches sales. This sends no request.
    pub fn is_on(&self) -> bool {
        self.last_state().current().is_some()
    }

    fn has_token(settings: &ShopSettings) -> bool {
        !settings.text(Setting::SquareToken).is_empty() && !settings.is_rehearsal()
    }

    fn settings(&self) -> Arc<ShopSettings> {
        self.till.counter.orders.settings.current()
    }

    /// The state that this frontend has last seen; an empty one if the link is off. This sends no request.
    pub fn last_state(&self) -> LinkState {
        if Self::has_token(&self.settings()) { self.till.link.last() } else { LinkState::default() }
    }

    pub async fn state(&self) -> Result<LinkState, Problem> {
        self.till.link.certain().await
    }

    pub async fn locations(&self, token: &str) -> Result<Vec<Location>, LinkError> {
        if self.settings().is_rehearsal() {
            return Err(LinkError::Rehearsal);
        }
        Ok(self.square.locations(token).await?)
    }

    /// The earliest moment from which a link can fetch: the minute of the last sale that a file has brought.
    async fn earliest_ms(&self) -> Result<u64, Problem> {
        let last_import = self.till.records.certain_state().await?.last_import;
        let after_file =
            last_import.and_then(|last| last.newest_line_ms).map_or(0, |newest_ms| newest_ms - newest_ms % MINUTE_MS);
        Ok(after_file.max(clock::now_ms() - MAX_AGE_MS))
    }

    /// The moment from which a new link should fetch, if the shop has had sales from a till in the last month. It repeats the time of an
    /// earlier link, which may have missed some.
    pub async fn seam_ms(&self) -> Result<Option<u64>, Problem> {
        let month_ago_ms = clock::now_ms() - MAX_AGE_MS;
        let (earliest_ms, state) = (self.earliest_ms().await?, self.state().await?);
        let is_recent = |period: &&Period| period.end_ms.is_some_and(|end_ms| earliest_ms < end_ms);
        let earlier_begin_ms = state.periods.last().filter(is_recent).map(|period| period.begin_ms);
        let after_file = Some(earliest_ms).filter(|earliest_ms| month_ago_ms + MINUTE_MS < *earliest_ms);
        Ok(earlier_begin_ms.map(|begin_ms| begin_ms.max(month_ago_ms + DAY_MS)).max(after_file))
    }

    /// Switches the link on, for the sales from the minute `begin_ms` on. A link that is on only gets the new token.
    pub async fn switch_on(&self, token: &str, location_id: &str, begin_ms: u64) -> Result<Period, LinkError> {
        let current = self.state().await?.current().map(|(period, _)| period.clone());
        let location_id = current.as_ref().map_or(location_id, |period| &period.location_id);
        let location = self.locations(token).await?.into_iter().find(|location| location.id == location_id);
        let location = location.ok_or(LinkError::Location)?;
        if currency_code(self.till.counter.orders.currency.confirmed()?) != Some(&location.currency) {
            return Err(LinkError::Currency(location.currency));
        }
        if let Some(period) = current {
            self.save_token(Some(token)).await?;
            return Ok(period);
        }
        // Only a finished import says where the files' sales end.
        if self.till.records.certain_state().await?.last_import.is_some_and(|last| last.is_unfinished) {
            return Err(LinkError::UnfinishedImport);
        }
        let (earliest_ms, now_ms) = (self.earliest_ms().await?, clock::now_ms());
        if begin_ms + MINUTE_MS <= earliest_ms || now_ms < begin_ms {
            return Err(LinkError::Begin(earliest_ms));
        }
        let period = Period {
            location_id: location.id,
            location_name: location.name,
            begin_ms: begin_ms.max(earliest_ms),
            end_ms: None,
            linked_ms: now_ms,
        };
        // The token comes first. A period without one would leave sales to a link that fetches nothing.
        self.save_token(Some(token)).await?;
        self.till.link.save_period(&period).await?;
        Ok(period)
    }

    /// Fetches once more, and ends the period with the last contact. Later sales are the files' again.
    pub async fn switch_off(&self) -> Result<(), Problem> {
        let mut has_reread = self.has_reread.lock().await;
        self.fetch(&mut has_reread, false).await?;
        let state = self.state().await?;
        if let Some((_, status)) = state.current() {
            // Two administrators may have switched it on at once.
            for period in state.periods.iter().filter(|period| period.end_ms.is_none()) {
                let end_ms = status.contact_ms.unwrap_or(0).max(status.checkpoint_ms).max(period.begin_ms);
                self.till.link.save_period(&Period { end_ms: Some(end_ms), ..period.clone() }).await?;
            }
        }
        self.save_token(None).await
    }

    async fn save_token(&self, token: Option<&str>) -> Result<(), Problem> {
        let form = match token {
            Some(token) => {
                SettingsForm { texts: [(Setting::SquareToken, token.into())].into(), ..SettingsForm::default() }
            }
            None => SettingsForm { removals: [Setting::SquareToken].into(), ..SettingsForm::default() },
        };
        let orders = &self.till.counter.orders;
        crate::common::internal_setting::save_form(&orders.settings, &orders.currency, &form).await
    }

    /// Fetches the sales whenever that is due, as long as the frontend runs.
    pub(crate) async fn keep_fetching(self: Arc<Self>) {
        let is_due =
            |state: &LinkState| state.current().map(|(_, status)| status.is_due(&self.frontend, clock::now_ms()));
        loop {
            tokio::time::sleep(LOOK_INTERVAL).await;
            if !Self::has_token(&self.settings()) || is_due(&self.till.link.last()) == Some(false) {
                continue;
            }
            let mut has_reread = self.has_reread.lock().await;
            if self.state().await.is_ok_and(|state| is_due(&state) == Some(true))
                && let Err(problem) = self.fetch(&mut has_reread, true).await
            {
                tracing::debug!(%problem, "can't fetch Square's sales; will retry");
            }
        }
    }

    /// Fetches the sales. The stored status says how that went.
    ///
    /// # Errors
    /// If the shop's own records can't be read or written.
    pub async fn fetch_now(&self) -> Result<(), Problem> {
        self.fetch(&mut *self.has_reread.lock().await, true).await
    }

    async fn fetch(&self, has_reread: &mut bool, may_hold: bool) -> Result<(), Problem> {
        let (settings, state) = (self.till.counter.orders.settings.loaded().await?, self.state().await?);
        let Some((period, mut status)) = state.current().filter(|_| Self::has_token(&settings)) else { return Ok(()) };
        let sign = self.till.counter.orders.currency.confirmed()?;
        let is_tax_added = settings.pricing.taxes(None, settings.today(), sign).is_added;
        let amounts = Amounts { currency: currency_code(sign).unwrap_or(sign), is_tax_added };

        let began_ms = clock::now_ms();
        let rereads = !*has_reread || status.needs_reread(began_ms);
        let since_ms = status.since_ms(period, rereads);
        (status.frontend, status.tried_ms) = (self.frontend.clone(), began_ms);
        self.till.link.save_status(&status).await?;

        let token = settings.text(Setting::SquareToken);
        let mut fetch = Fetch {
            link: self,
            token,
            amounts,
            period,
            status: &mut status,
            unsettled_ms: None,
            failure: None,
            may_hold,
            held_lines: 0,
        };
        let result = fetch.run(since_ms).await;
        let Fetch { failure, held_lines, .. } = fetch;
        match result {
            Ok(()) => {
                if failure != Some(Failure::Unavailable) {
                    status.contact_ms = Some(began_ms);
                }
                if rereads {
                    (*has_reread, status.reread_ms) = (true, began_ms);
                }
                (status.failure, status.failures, status.held_lines) = (failure, 0, held_lines);
            }
            Err(error) => {
                tracing::warn!(%error, "Square's sales were not fetched; will retry");
                (status.failure, status.failures) = (Some(error.into()), status.failures.saturating_add(1));
            }
        }
        self.till.link.save_status(&status).await
    }
}

impl From<FetchError> for Failure {
    fn from(error: FetchError) -> Self {
        match error {
            FetchError::Square(SquareError::Token) => Self::Token,
            FetchError::Square(SquareError::Unreadable(reason)) => Self::Unreadable(format!("{reason:.200}")),
            FetchError::Square(SquareError::Cursor | SquareError::RateLimited | SquareError::Unavailable(_))
            | FetchError::Shop(_) => Self::Unavailable,
        }
    }
}

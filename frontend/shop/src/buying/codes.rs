//! [`Codes`]: stores the shop's discount codes, and looks up those that customers enter. `pricing::Discount` applies them.

use crate::common::currency::Currency;
use crate::common::shop_object::ShopObject;
use crdt::{Line, Lines};
use domain::calendar::Date;
use domain::discount::{CodeName, DiscountName};
use domain::{Problem, ProblemKind};
use own_pages::PageStore;
use pricing::{Discount, DiscountCode, Inapplicable, Scope};
use serve::clock;
use session::rate_limiter::{Address, RateLimited, RateLimiter};
use settings::{SaveError, Setting, SettingsForm, SettingsStore};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use text::ENGLISH;
use tier_clients::objects::Objects;

pub const MAX_CODES: usize = 1_000;
const FIELD: &str = "code";
/// The different codes that one visitor may try at once, and the time after which they may try another one.
const OWN_GUESSES: (u32, Duration) = (10, Duration::from_secs(30));
/// The same for an address that many visitors share.
const SHARED_GUESSES: (u32, Duration) = (200, Duration::from_secs(1));
/// How long a repeated code counts as the same guess. Each change in the checkout sends the code again.
const REPEAT_TIME: Duration = Duration::from_hours(1);

/// Why a customer does not get a code's discount. The texts are those of the API.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CodeError {
    #[error("There is no such code")]
    Unknown,
    #[error("This code is valid from {0}")]
    NotYet(Date),
    #[error("This code was valid until {0}")]
    Expired(Date),
    #[error(transparent)]
    Inapplicable(#[from] Inapplicable),
    #[error(transparent)]
    TooManyGuesses(#[from] RateLimited),
    #[error("Codes can't be checked at the moment")]
    Unavailable,
}

impl From<CodeError> for Problem {
    fn from(error: CodeError) -> Self {
        let detail = format!("{error}: nothing was bought.");
        match error {
            CodeError::TooManyGuesses(limited) => limited.into(),
            CodeError::Unavailable => Self::definite(503, ProblemKind::NotNow, detail),
            CodeError::Unknown | CodeError::NotYet(_) | CodeError::Expired(_) | CodeError::Inapplicable(_) => {
                Self::definite(409, ProblemKind::CodeRefused, detail).at("discount_code")
            }
        }
    }
}

/// What has become of a code that staff have saved.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saved {
    Done,
    /// Another code has its name.
    NameTaken,
    /// The shop has [`MAX_CODES`] codes.
    Full,
}

pub struct Codes {
    object: ShopObject,
    settings: Arc<SettingsStore>,
    currency: Arc<Currency>,
    own_guesses: RateLimiter,
    shared_guesses: RateLimiter,
    /// Locked while a guess is counted, so that a refused one does not pass as its own repeat.
    repeats: Mutex<RateLimiter>,
}

impl Codes {
    pub(crate) fn new(objects: &Objects, settings: Arc<SettingsStore>, currency: Arc<Currency>) -> Self {
        Self {
            object: ShopObject::new(objects.clone(), "discount-codes"),
            settings,
            currency,
            own_guesses: RateLimiter::new(OWN_GUESSES.0, OWN_GUESSES.1),
            shared_guesses: RateLimiter::new(SHARED_GUESSES.0, SHARED_GUESSES.1),
            repeats: Mutex::new(RateLimiter::new(1, REPEAT_TIME)),
        }
    }

    /// Returns the discount of a code that a customer has typed, if it is valid today.
    pub async fn discount(&self, typed: &str, from: Address, pages: &PageStore) -> Result<Discount, CodeError> {
        let name: CodeName = typed.parse().map_err(|_| CodeError::Unknown)?;
        self.count_guess(&name, from)?;
        let settings = self.settings.loaded().await.map_err(|_| CodeError::Unavailable)?;
        let lines = self.object.lines().await.map_err(|_| CodeError::Unavailable)?;
        let DiscountCode { name, benefit, scope, minimum, days } =
            lines.get(name.as_str()).and_then(read).ok_or(CodeError::Unknown)?;
        if let Some(first) = days.first.filter(|first| settings.today() < *first) {
            return Err(CodeError::NotYet(first));
        }
        if let Some(last) = days.last.filter(|last| *last < settings.today()) {
            return Err(CodeError::Expired(last));
        }
        let page_books = match &scope {
            Scope::Page(_) if !pages.is_loaded() => return Err(CodeError::Unavailable),
            Scope::Page(id) => {
                let site = pages.current();
                let page = site.all().filter(|page| page.id.to_string() == *id && !page.is_deleted());
                page.flat_map(|page| &page.books).map(|pick| pick.item).collect()
            }
            Scope::Everything | Scope::Topic(_) => BTreeSet::new(),
        };
        let rules = settings.discount_rules(&self.currency);
        Ok(Discount { name: DiscountName::Code(name), benefit, scope, page_books, minimum, rules })
    }

    /// A valid code counts too. Otherwise the refusal of a visitor who has guessed too often would say that a code is wrong.
    fn count_guess(&self, name: &CodeName, from: Address) -> Result<(), RateLimited> {
        let (guess, now_ms) = ((from, name.as_str()), clock::steady_ms());
        let repeats = self.repeats.lock().unwrap_or_else(PoisonError::into_inner);
        if repeats.take(&guess, now_ms).is_err() {
            return Ok(());
        }
        let guesses = match from {
            Address::Own(_) => &self.own_guesses,
            Address::Shared(_) => &self.shared_guesses,
        };
        guesses.take(&from, now_ms).inspect_err(|_| repeats.give_back(&guess))
    }

    /// Returns all codes, by name.
    pub async fn all(&self) -> Result<Vec<DiscountCode>, Problem> {
        Ok(self.object.lines().await?.values().filter_map(read).collect())
    }

    /// Adds a code, or replaces the one that is called `former`.
    pub async fn save(&self, code: &DiscountCode, former: Option<&CodeName>) -> Result<Saved, Problem> {
        // First, so that no code exists for which the checkout has no field.
        self.announce(true).await?;
        let line =
            Line { fields: [(FIELD.to_owned(), serde_json::json!(code).to_string())].into(), ..Line::from_count(1) };
        let mut saved = Saved::Done;
        let change = |lines: &mut Lines| {
            let is_replaced = former.is_some_and(|former| lines.contains_key(former.as_str()));
            saved = match lines.get(code.name.as_str()).and_then(read) {
                // A form that is sent twice finds its own code.
                Some(other) if other != *code && former != Some(&code.name) => Saved::NameTaken,
                None if lines.len() >= MAX_CODES && !is_replaced => Saved::Full,
                Some(_) | None => Saved::Done,
            };
            if saved == Saved::Done {
                lines.retain(|name, _| former.is_none_or(|former| former.as_str() != name));
                lines.insert(code.name.to_string(), line);
            }
        };
        self.object.change(change).await?;
        Ok(saved)
    }

    /// Deletes a code, and returns it. Orders keep their discount.
    pub async fn delete(&self, name: &CodeName) -> Result<Option<DiscountCode>, Problem> {
        let (mut deleted, mut has_codes) = (None, true);
        let change = |lines: &mut Lines| {
            deleted = lines.remove(name.as_str()).as_ref().and_then(read);
            has_codes = !lines.is_empty();
        };
        self.object.change(change).await?;
        if let Err(problem) = self.announce(has_codes).await {
            tracing::info!(error = problem.detail, "the checkout still asks for a discount code");
        }
        Ok(deleted)
    }

    /// Tells all frontends whether to ask customers for a code.
    async fn announce(&self, has_codes: bool) -> Result<(), Problem> {
        let texts = [(Setting::HasCodes, if has_codes { "yes" } else { "" }.to_owned())].into();
        match self.settings.save(&SettingsForm { texts, ..SettingsForm::default() }, &self.currency, ENGLISH).await {
            Ok(_) => Ok(()),
            Err(SaveError::Store(error)) => Err(error.into()),
            Err(SaveError::Refused(..)) => {
                Err(Problem::definite(409, ProblemKind::Refused, "The settings have an error. Correct that first."))
            }
        }
    }
}

fn read(line: &Line) -> Option<DiscountCode> {
    serde_json::from_str(line.fields.get(FIELD)?).ok()
}

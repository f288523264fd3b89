//! The checklist of a new shop, from its settings and its books. Both are cached, because Today shows it.

use crate::Shop;
use crate::settings::checklist::{Mark, SetupStep, StepState, TitleCounts};
use crate::settings::{SaveError, Setting, SettingsForm};
use text::{ENGLISH, Texts};

/// The steps of the set-up.
pub struct Checklist {
    /// All steps, in their order.
    pub items: Vec<ChecklistItem>,
    /// Whether the owner has taken it off Today.
    pub is_hidden: bool,
}

/// A step with its state and its words.
pub struct ChecklistItem {
    pub step: SetupStep,
    pub state: StepState,
    /// What to do.
    pub title: &'static str,
    /// Why it matters.
    pub hint: &'static str,
}

impl Checklist {
    /// Reads the state of every step. Also returns whether the books could be counted.
    pub async fn read(shop: &Shop, texts: Texts) -> (Self, bool) {
        let (topics, samples) = futures::join!(shop.browse.topics(), shop.inventory.samples());
        let all = topics.ok().map(|topics| topics.value.iter().map(|topic| topic.titles).sum());
        let titles = all.zip(samples.ok()).map(|(all, samples)| TitleCounts { all, samples });
        let settings = shop.settings.current();
        let item = |step: SetupStep| {
            let [title, hint] = step.wording(texts);
            ChecklistItem { step, state: step.state(&settings, titles), title, hint }
        };
        let is_hidden = settings.checklist_marks().has(Mark::Hidden);
        (Self { items: SetupStep::ALL.map(item).into(), is_hidden }, titles.is_some())
    }

    /// The number of steps that are done or skipped.
    pub fn settled(&self) -> usize {
        self.items.iter().filter(|item| item.state != StepState::Open).count()
    }

    /// Whether no step is open.
    pub fn is_finished(&self) -> bool {
        self.settled() == self.items.len()
    }
}

/// Returns the checklist for Today; `None` if it is finished or hidden, or if its state is not known.
pub async fn checklist(shop: &Shop, texts: Texts) -> Option<Checklist> {
    let has_settings = shop.settings.inspect(|_| Some(())).is_some();
    if !has_settings || shop.settings.current().checklist_marks().has(Mark::Hidden) {
        return None;
    }
    let (checklist, has_counts) = Checklist::read(shop, texts).await;
    (has_counts && !checklist.is_finished()).then_some(checklist)
}

/// Sets or removes a mark. Marks change nothing in the shop, so the record of changes omits them.
///
/// # Errors
/// [`SaveError`] if the settings can't be read or stored.
pub async fn set_mark(shop: &Shop, mark: Mark, is_set: bool, texts: Texts) -> Result<(), SaveError> {
    // Another frontend may have set a mark a moment ago.
    shop.settings.refresh().await;
    let settings = shop.settings.loaded().await.map_err(|error| SaveError::Store(error.into()))?;
    let marks = settings.checklist_marks().text_with(mark, is_set);
    let change = SettingsForm { texts: [(Setting::Checklist, marks)].into(), ..SettingsForm::default() };
    shop.settings.save(&change, &shop.currency, texts).await.map(drop)
}

/// Sets a mark for something that the shop has seen itself. After a failure, the owner can still set it.
pub async fn add_mark(shop: &Shop, mark: Mark) {
    let is_set = shop.settings.current().checklist_marks().has(mark);
    if !is_set && set_mark(shop, mark, true, ENGLISH).await.is_err() {
        tracing::info!(?mark, "a mark of the checklist was not stored");
    }
}

//! What the row "Online" of the payment section shows: the state of the connection to Stripe, and the fields of its key.

use super::choices;
use super::page::Entries;
use super::stripe_key::{self, UNSAVED_KEY};
use super::submission::CURRENCY_CODE;
use desk_frame::access::Desk;
use payments::Failure;
use payments::stripe::is_test_key;
use settings::Setting;
use settings::stripe_key::{can_mean, is_unclear_currency};
use shop::orders::payment_provider::Status;
use text::Texts;
use web::field::{Control, Field};

/// The content of `parts/desk/settings/stripe.html`.
pub(super) struct StripeView {
    /// The badges beside the row.
    pub(super) badges: Vec<StripeBadge>,
    /// Why the saved key does not work.
    pub(super) alarm: Option<String>,
    /// That payments are not real.
    pub(super) warning: Option<&'static str>,
    pub(super) has_key: bool,
    pub(super) fields: Vec<Field>,
    /// The name and value of the hidden field with a key that is entered, but not saved.
    pub(super) unsaved_key: Option<(&'static str, String)>,
}

pub(super) struct StripeBadge {
    pub(super) label: &'static str,
    /// The class that gives it its colour.
    pub(super) tone: &'static str,
}

impl StripeView {
    pub(super) fn new(desk: &Desk, entries: &Entries, status: &Status) -> Self {
        let texts = desk.texts;
        let words = texts.desk_stripe();
        let saved = Some(entries.draft.stored[&Setting::StripeKey].as_str()).filter(|key| !key.is_empty());
        let mut key = entries.field(texts, Setting::StripeKey);
        let currency = is_unclear_currency(&desk.shop.currency).then(|| currency_field(desk, entries, &mut key));
        let is_conflict = entries.draft.conflicts.contains(&Setting::StripeKey);
        // A key that can't be saved is dropped, or it would stop the next form too.
        let unsaved = entries.submission.form.secret(Setting::StripeKey);
        let unsaved =
            unsaved.filter(|unsaved| Some(unsaved.as_str()) != saved && (is_conflict || key.error.is_empty()));
        if is_conflict {
            key.error = words.key_conflict().into();
        }
        key.hint = match (&unsaved, saved) {
            (Some(unsaved), _) => words.unsaved_key(stripe_key::describe(unsaved, texts)),
            (None, Some(saved)) => words.has_key(stripe_key::describe(saved, texts)),
            (None, None) => words.no_key().into(),
        };
        let removal = saved.map(|_| entries.removal(Setting::StripeKey, words.remove_key()));

        let is_test = saved.is_some_and(is_test_key);
        let is_simulated = desk.shop.orders.payments.is_simulated();
        let (state, alarm) = match status {
            Status::Off => (StripeBadge { label: words.not_set_up(), tone: "" }, None),
            Status::Ready if currency.is_some() => (
                StripeBadge { label: words.unclear_currency(), tone: "bad" },
                Some(words.needs_currency(&**desk.shop.currency)),
            ),
            Status::Ready if is_simulated => (StripeBadge { label: words.simulation(), tone: "wait" }, None),
            Status::Ready => (StripeBadge { label: words.connected(), tone: "good" }, None),
            Status::Failing(failure) => {
                let alarm = format!("{} {}", stripe_key::explain(failure, texts), words.interruption());
                (StripeBadge { label: failure_label(failure, texts), tone: "bad" }, Some(alarm))
            }
        };
        Self {
            badges: is_test
                .then_some(StripeBadge { label: words.test_mode(), tone: "wait" })
                .into_iter()
                .chain([state])
                .collect(),
            alarm,
            warning: is_test.then_some(if is_simulated { words.simulation_warning() } else { words.test_warning() }),
            has_key: saved.is_some(),
            fields: std::iter::once(key).chain(removal).chain(currency).collect(),
            unsaved_key: unsaved
                .map(|unsaved| (UNSAVED_KEY, desk.shop.settings.seal_entry(Setting::StripeKey, &unsaved))),
        }
    }
}

const fn failure_label(failure: &Failure, texts: Texts) -> &'static str {
    match failure {
        Failure::BadKey(_) => texts.desk_stripe().key_refused(),
        Failure::Unavailable(_) => texts.desk_stripe().unreachable(),
        Failure::Unreadable(_) | Failure::KeyUsed | Failure::Unknown | Failure::Refused { .. } => {
            texts.desk_stripe().failing()
        }
    }
}

/// Returns the list of the currencies that the shop's sign can mean. It takes the error about them from the field of the key.
fn currency_field(desk: &Desk, entries: &Entries, key: &mut Field) -> Field {
    let texts = desk.texts;
    let words = texts.desk_stripe();
    let sign: &str = &desk.shop.currency;
    let mut list = choices::shop_currencies(texts, Some(texts.addresses().choose()));
    for group in &mut list {
        group.choices.retain(|choice| choice.value.is_empty() || can_mean(sign, &choice.value));
    }
    let sent = entries.submission.form.texts.get(&Setting::Currency).filter(|code| can_mean(sign, code));
    let is_missing = key.error == words.needs_currency(sign);
    Field {
        hint: format!("{} {}", words.currency(sign), texts.desk_settings().currency_hint()),
        error: if is_missing { std::mem::take(&mut key.error) } else { String::new() },
        control: Control::Choice(choices::select(list, sent.map_or("", String::as_str))),
        ..Field::new(CURRENCY_CODE, words.currency_code())
    }
}

//! Tests a key of Stripe, and decides whether the shop can change to it. `settings::stripe_key` has the rules that need no I/O.

use desk_frame::access::Desk;
use desk_frame::page::Notice;
use domain::Problem;
use payments::Failure;
use payments::stripe::is_test_key;
use settings::stripe_key::form_error;
use settings::{Setting, SettingError, SettingsForm};
use text::Texts;

/// The hidden field with a key that is entered, but not saved. Stripe shows a live key only once, so a form that comes back keeps
/// it, encrypted.
pub(super) const UNSAVED_KEY: &str = "stripe_key.unsaved";
/// The characters at the end of a key that pages show, as Stripe's do.
const VISIBLE_CHARACTERS: usize = 4;

/// Returns the mode and the end of a key.
pub(super) fn describe(key: &str, texts: Texts) -> String {
    let end: String = key.chars().skip(key.chars().count().saturating_sub(VISIBLE_CHARACTERS)).collect();
    if is_test_key(key) { texts.desk_stripe().test_key(end) } else { texts.desk_stripe().live_key(end) }
}

/// Returns what a failure means for the owner, and what to do.
pub(super) fn explain(failure: &Failure, texts: Texts) -> String {
    let words = texts.desk_stripe();
    match failure {
        Failure::BadKey(_) => words.bad_key().into(),
        Failure::Unavailable(_) => words.no_answer().into(),
        Failure::Refused { message, .. } => words.refusal(message),
        Failure::Unreadable(_) | Failure::KeyUsed | Failure::Unknown => words.odd_answer().into(),
    }
}

/// Tests the key in a form, or else the saved one. The errors are those of a key that the form is not to keep.
pub(super) async fn check(desk: &Desk, form: &SettingsForm) -> (Notice, Vec<SettingError>) {
    let texts = desk.texts;
    let words = texts.desk_stripe();
    let typed = form.secret(Setting::StripeKey);
    let settings = desk.settings();
    let Some(key) = typed.as_deref().or_else(|| settings.stripe_key()) else {
        return (Notice::refusal(words.nothing_to_check()), Vec::new());
    };
    if let Some(message) = unusable(desk, key) {
        return (Notice::refusal(words.not_checked()), vec![key_error(message)]);
    }
    let name = describe(key, texts);
    match desk.shop.orders.payments.test_key(key).await {
        Ok(()) => (Notice::done(words.check_passed(name)), Vec::new()),
        Err(failure @ Failure::BadKey(_)) if typed.is_some() => {
            (Notice::refusal(words.check_failed(name)), vec![key_error(explain(&failure, texts))])
        }
        Err(failure) => {
            (Notice::refusal(format!("{} {}", words.check_failed(name), explain(&failure, texts))), Vec::new())
        }
    }
}

/// Returns why the shop can't change its key as the form asks.
///
/// # Errors
/// 503 if the open payments can't be read.
pub(super) async fn obstacle(desk: &Desk, form: &SettingsForm) -> Result<Option<SettingError>, Problem> {
    let key = form.secret(Setting::StripeKey);
    if key.is_none() && !form.removals.contains(&Setting::StripeKey) {
        return Ok(None);
    }
    if let Some(message) = key.as_deref().and_then(|key| unusable(desk, key)) {
        return Ok(Some(key_error(message)));
    }
    // Another frontend may have changed the key a moment ago.
    desk.shop.settings.refresh().await;
    if desk.settings().stripe_key() == key.as_deref() {
        return Ok(None);
    }
    if let Some(key) = &key
        && desk.shop.orders.payments.would_break_with(key).await
    {
        let words = desk.texts.desk_stripe();
        return Ok(Some(key_error(format!("{} {}", words.saved_key_stays(), words.bad_key()))));
    }
    let order = desk.shop.orders.online_payments.payment_stranded_by(key.as_deref()).await?;
    Ok(order.map(|number| key_error(desk.texts.desk_stripe().stranded(number))))
}

/// Returns why this shop would never send a text to its provider.
fn unusable(desk: &Desk, key: &str) -> Option<String> {
    let is_live_in_simulation = desk.shop.orders.payments.is_simulated() && !is_test_key(key);
    let simulation_error = is_live_in_simulation.then(|| desk.texts.desk_stripe().live_in_simulation());
    form_error(key, desk.texts).or(simulation_error).map(str::to_owned)
}

const fn key_error(message: String) -> SettingError {
    SettingError { setting: Setting::StripeKey, message }
}

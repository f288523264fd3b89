//! Saves a setting that is not in the form of the settings.

use domain::{Problem, ProblemKind};
use settings::{SaveError, Setting, SettingsForm, SettingsStore};
use text::ENGLISH;

pub(crate) async fn save_internal_setting(
    settings: &SettingsStore,
    currency: &str,
    setting: Setting,
    text: String,
) -> Result<(), Problem> {
    let form = SettingsForm { texts: [(setting, text)].into(), ..SettingsForm::default() };
    save_form(settings, currency, &form).await
}

pub(crate) async fn save_form(settings: &SettingsStore, currency: &str, form: &SettingsForm) -> Result<(), Problem> {
    match settings.save(form, currency, ENGLISH).await {
        Ok(_) => Ok(()),
        Err(SaveError::Store(error)) => Err(error.into()),
        Err(SaveError::Refused(..)) => {
            Err(Problem::definite(ProblemKind::Refused, "The settings have an error. Correct that first."))
        }
    }
}

//! What the settings lack for correct trade. `/desk/today` shows it, with a link to each setting. This module does no I/O.

use crate::settings::{Setting, SettingError, ShopSettings};
use text::Texts;

/// Something that the owner should put right.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SetupWarning {
    /// The setting to change.
    pub setting: Setting,
    /// What goes wrong until then.
    pub text: String,
}

impl From<SettingError> for SetupWarning {
    fn from(SettingError { setting, message }: SettingError) -> Self {
        Self { setting, text: message }
    }
}

/// Returns all warnings about these settings.
pub fn warnings(settings: &ShopSettings, currency: &str, texts: Texts) -> Vec<SetupWarning> {
    let mistakes = settings.mistakes(settings.today(), currency, texts);
    let mut warnings: Vec<SetupWarning> = mistakes.into_iter().map(SetupWarning::from).collect();
    warnings.extend(tax_warnings(settings, texts));
    warnings.extend(bank_warning(settings, texts));
    warnings.extend(document_warnings(settings, texts));
    warnings
}

/// Returns the warnings about the settings without which no document is issued.
pub fn document_warnings(settings: &ShopSettings, texts: Texts) -> Vec<SetupWarning> {
    let warning = |setting| {
        let words = texts.desk_documents();
        let text = if matches!(setting, Setting::Address) { words.needs_address() } else { words.needs_tax_number() };
        SetupWarning { setting, text: text.into() }
    };
    settings.missing_for_documents().map(warning).collect()
}

/// Choices that have a default, which is wrong for many shops. They are asked for once the shop has a country.
fn tax_warnings(settings: &ShopSettings, texts: Texts) -> Vec<SetupWarning> {
    let Some(country) = settings.country().map(String::from) else { return Vec::new() };
    let is_unset = |setting| settings.text(setting).is_empty();
    let usually_adds_tax = ["US", "CA"].contains(&country.as_str());
    let has_zero_rated_books = usually_adds_tax || ["GB", "IE", "NO", "CZ"].contains(&country.as_str());
    let doubts = [
        (is_unset(Setting::Vat), Setting::Vat, texts.setup().no_rates()),
        (usually_adds_tax && is_unset(Setting::TaxMode), Setting::TaxMode, texts.setup().no_tax_mode()),
        (
            !has_zero_rated_books && settings.has_zero_without_reason(),
            Setting::Vat,
            texts.setup().zero_without_reason(),
        ),
        (is_unset(Setting::TimeZone), Setting::TimeZone, texts.setup().no_time_zone()),
    ];
    let doubts = doubts.into_iter().filter(|(applies, ..)| *applies);
    doubts.map(|(_, setting, text)| SetupWarning { setting, text: text.into() }).collect()
}

fn bank_warning(settings: &ShopSettings, texts: Texts) -> Option<SetupWarning> {
    let warning = || SetupWarning { setting: Setting::Bank, text: texts.desk_payments().no_bank().into() };
    settings.lacks_bank_details().then(warning)
}

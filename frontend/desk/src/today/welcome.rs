//! The first questions to the owner of a new shop: its name and its country.

use desk_frame::access::Desk;
use settings::Setting;
use settings::proposals::default_country;
use text::countries;
use web::field::Choice;

/// The content of `parts/desk/today/welcome.html`.
pub(super) struct Welcome {
    pub(super) name: String,
    pub(super) countries: Vec<Choice>,
    pub(super) hidden: Vec<(&'static str, String)>,
}

impl Welcome {
    /// Returns `None` once both are answered.
    pub(super) fn new(desk: &Desk) -> Option<Self> {
        let (settings, language) = (desk.settings(), desk.texts.language);
        let is_unset = |setting| settings.text(setting).is_empty();
        if !is_unset(Setting::Name) && !is_unset(Setting::Country) {
            return None;
        }
        let chosen = settings.country().or_else(default_country);
        let choice = |country| {
            Choice::new(String::from(country), countries::name(country, language)).selected_if(chosen == Some(country))
        };
        let mut hidden = vec![("country.shown", settings.text(Setting::Country).to_owned())];
        hidden.extend(is_unset(Setting::TimeZone).then(|| (Setting::TimeZone.name(), String::new())));
        hidden.extend((!desk.shop.currency.is_chosen()).then(|| (Setting::Currency.name(), String::new())));
        let countries = countries::all(language).into_iter().map(choice).collect();
        Some(Self { name: settings.text(Setting::Name).into(), countries, hidden })
    }
}

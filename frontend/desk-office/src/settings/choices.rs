//! The lists from which settings and the fields of their rows are chosen.

use domain::address::{AddressPart, has_regions, regions};
use domain::calendar::Zone;
use domain::customer::Country;
use settings::address::format_of;
use settings::proposals::Proposal;
use std::collections::BTreeMap;
use text::{Texts, countries, currencies};
use web::field::{Choice, ChoiceGroup, ungrouped};

/// Returns a list of values with their labels.
pub(super) fn pairs<'a>(pairs: impl IntoIterator<Item = (&'a str, &'a str)>) -> Vec<ChoiceGroup> {
    ungrouped(pairs.into_iter().map(|(value, label)| Choice::new(value, label)))
}

/// Selects a value. A program may have saved one that the list lacks, which the form must not change.
pub(super) fn select(mut groups: Vec<ChoiceGroup>, value: &str) -> Vec<ChoiceGroup> {
    let mut choices = groups.iter_mut().flat_map(|group| &mut group.choices);
    if let Some(choice) = choices.find(|choice| choice.value == value) {
        choice.is_selected = true;
    } else if !value.is_empty() {
        groups.extend(ungrouped([Choice { is_selected: true, ..Choice::new(value, value) }]));
    }
    groups
}

fn nothing(texts: Texts) -> Choice {
    Choice::new("", texts.addresses().choose())
}

fn country_choice(country: Country, texts: Texts) -> Choice {
    Choice::new(country.as_str(), countries::name(country, texts.language))
}

pub(super) fn all_countries(texts: Texts) -> Vec<ChoiceGroup> {
    let all = countries::all(texts.language).into_iter().map(|country| country_choice(country, texts));
    ungrouped(std::iter::once(nothing(texts)).chain(all))
}

/// Returns all countries, each with what the script of the page proposes for a shop there.
pub(super) fn shop_countries(texts: Texts) -> Vec<ChoiceGroup> {
    let choice = |country| {
        let proposal = Proposal::from_country(country);
        let format = format_of(Some(country));
        let data = vec![
            ("currency", proposal.currency.unwrap_or_default().to_owned()),
            ("zones", proposal.zones.join(" ")),
            ("code", texts.addresses().part_label(&format, AddressPart::PostalCode).to_owned()),
        ];
        Choice { data, ..country_choice(country, texts) }
    };
    ungrouped(std::iter::once(nothing(texts)).chain(countries::all(texts.language).into_iter().map(choice)))
}

/// Returns a group with the states of each country that has a list of them.
fn region_groups(texts: Texts, choice: impl Fn(Country, &str, &str) -> Choice) -> Vec<ChoiceGroup> {
    let group = |country: Country| ChoiceGroup {
        label: countries::name(country, texts.language),
        country: country.to_string(),
        choices: regions(country).iter().map(|(code, name)| choice(country, code, name)).collect(),
    };
    countries::all(texts.language).into_iter().filter(|country| has_regions(*country)).map(group).collect()
}

/// Returns the states in which a shop can be. Those of its own country come first, because two countries share codes.
pub(super) fn shop_regions(texts: Texts, country: Option<Country>) -> Vec<ChoiceGroup> {
    let mut groups = region_groups(texts, |_, code, name| Choice::new(code, name));
    groups.sort_by_key(|group| country.is_none_or(|country| group.country != country.as_str()));
    [ungrouped([nothing(texts)]), groups].concat()
}

/// Returns the countries and states that can have a tax rate.
pub(super) fn tax_places(texts: Texts) -> Vec<ChoiceGroup> {
    let state = |country: Country, code: &str, name: &str| {
        Choice::new(format!("{country}-{code}"), format!("{name} ({country})"))
    };
    [all_countries(texts), region_groups(texts, state)].concat()
}

/// Returns the time zones by their areas, after the label of no choice.
pub(super) fn time_zones(no_choice: &str) -> Vec<ChoiceGroup> {
    let mut areas: BTreeMap<String, Vec<Choice>> = BTreeMap::new();
    for name in Zone::names() {
        let (area, city) = name.split_once('/').unwrap_or(("", name.as_str()));
        areas.entry(area.to_owned()).or_default().push(Choice::new(name.as_str(), city.replace('_', " ")));
    }
    let groups = areas.into_iter().map(|(label, choices)| ChoiceGroup { label, country: String::new(), choices });
    pairs([("", no_choice)]).into_iter().chain(groups).collect()
}

/// Returns the currencies by their names, after the label of no choice if there is one.
pub(super) fn shop_currencies(texts: Texts, no_choice: Option<&str>) -> Vec<ChoiceGroup> {
    let mut all = currencies::all(texts.language);
    all.sort_by_key(|(_, name)| name.replace('Ä', "A"));
    let all = all.into_iter().map(|(code, name)| Choice::new(code, format!("{name} ({code})")));
    ungrouped(no_choice.map(|label| Choice::new("", label)).into_iter().chain(all))
}

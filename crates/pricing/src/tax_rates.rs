//! The shop's tax rates by place, class and day, and which of them applies to a supply.

use crate::Destination;
use domain::calendar::Date;
use domain::customer::Country;
use domain::tax::{Exemption, Tax, TaxClass, TaxRate};
use std::collections::{BTreeMap, BTreeSet};

/// The member states of the European Union.
const EU: [&str; 27] = [
    "AT", "BE", "BG", "CY", "CZ", "DE", "DK", "EE", "ES", "FI", "FR", "GR", "HR", "HU", "IE", "IT", "LT", "LU", "LV",
    "MT", "NL", "PL", "PT", "RO", "SE", "SI", "SK",
];

/// Countries that belong to the VAT area of another one.
const VAT_AREAS: [(&str, &str); 3] = [("MC", "FR"), ("LI", "CH"), ("IM", "GB")];

/// A rate of one class at one place.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RateLine {
    /// The line, for messages.
    pub text: String,
    pub place: Destination,
    pub class: TaxClass,
    pub tax: Tax,
    pub start: Start,
    /// Whether the state taxes a delivery by the shop's own ZIP code, if the shop is in that state.
    pub is_by_origin: bool,
    pub is_delivery_untaxed: bool,
}

impl RateLine {
    /// Whether two lines are for one state, but differ in the choices that hold for all its goods.
    pub fn contradicts(&self, other: &Self) -> bool {
        let choices = |line: &Self| (line.is_by_origin, line.is_delivery_untaxed);
        self.place == other.place && choices(self) != choices(other)
    }
}

/// When a rate begins. Of two rates that have begun, the greater one applies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Start {
    Always,
    /// The year lacks digits. Such a line is refused, but one that is stored has applied at once, and still does.
    Unclear,
    Day(Date),
}

impl RateLine {
    pub fn has_begun(&self, day: Date) -> bool {
        self.start <= Start::Day(day)
    }
}

/// The tax rates of a shop.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaxRates(pub Vec<RateLine>);

/// A supply whose rates are looked up.
#[derive(Clone, Copy)]
pub struct Supply<'a> {
    /// Where the shop is.
    pub home: Option<&'a Destination>,
    /// Where the goods go.
    pub place: &'a Destination,
    pub day: Date,
    pub is_tax_added: bool,
}

impl TaxRates {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// `books`, `standard`, and the shop's own classes.
    pub fn classes(&self) -> Vec<TaxClass> {
        let mut classes = vec![TaxClass::BOOKS, TaxClass::STANDARD];
        let own: BTreeSet<&TaxClass> =
            self.0.iter().map(|line| &line.class).filter(|class| !classes.contains(class)).collect();
        classes.extend(own.into_iter().cloned());
        classes
    }

    /// Whether the rates differ within this country.
    pub fn has_regions(&self, country: Country) -> bool {
        self.0.iter().any(|line| line.place.country == country && line.place.region.is_some())
    }

    /// The rate of each class that has one for this supply.
    pub fn for_supply(&self, supply: Supply<'_>) -> BTreeMap<TaxClass, Tax> {
        let with_tax = |class: TaxClass| self.tax(supply, &class).map(|tax| (class, tax));
        self.classes().into_iter().filter_map(with_tax).collect()
    }

    /// A place without a rate gets that of the shop's own place, unless the goods are exported. Tax that is added is owed only
    /// where the goods go.
    fn tax(&self, supply: Supply<'_>, class: &TaxClass) -> Option<Tax> {
        let at = |place: &Destination| {
            let own = self.line(place, class, supply.day).map(|line| with_reason(line, supply));
            // An export or a small business has no tax on any goods.
            let of_books = || self.line(place, &TaxClass::BOOKS, supply.day).map(|line| with_reason(line, supply));
            own.or_else(|| of_books().filter(|tax| is_exempt(*tax)))
        };
        let otherwise = |home: &Destination| match (supply.is_tax_added, home.country == supply.place.country) {
            (false, false) if is_export(home.country, supply.place.country) => {
                // A small business states its own reason on every invoice.
                at(home).map(|tax| if is_exempt(tax) { tax } else { Exemption::Export.into() })
            }
            (false, _) => at(home),
            (true, false) => (class.is_books() && !self.is_empty()).then(|| Exemption::Export.into()),
            (true, true) => None,
        };
        let in_area = || at(&Destination::new(vat_country(supply.place.country), None));
        at(supply.place).or_else(in_area).or_else(|| otherwise(supply.home?))
    }

    /// The line of the region, or else of the country. A region that taxes books taxes other goods like them, unless it has a
    /// line for those.
    fn line(&self, place: &Destination, class: &TaxClass, day: Date) -> Option<&RateLine> {
        let latest = |region: Option<&String>, class: &TaxClass| {
            let is_there =
                |line: &&RateLine| line.place.country == place.country && line.place.region.as_ref() == region;
            let lines = self.0.iter().filter(is_there).filter(|line| line.class == *class && line.has_begun(day));
            lines.max_by_key(|line| line.start)
        };
        let fallbacks: &[TaxClass] = if class.is_books() { &[] } else { &[TaxClass::STANDARD, TaxClass::BOOKS] };
        let in_region = |region| std::iter::once(class).chain(fallbacks).find_map(|class| latest(Some(region), class));
        place.region.as_ref().and_then(in_region).or_else(|| latest(None, class))
    }

    /// Whether the line for books or that for other goods at this place says so.
    pub(crate) fn has_rule(&self, place: &Destination, day: Date, rule: impl Fn(&RateLine) -> bool) -> bool {
        [TaxClass::BOOKS, TaxClass::STANDARD].iter().filter_map(|class| self.line(place, class, day)).any(rule)
    }

    /// Whether a class has a rate of its own at this place.
    pub fn has_rate(&self, place: &Destination, class: &TaxClass, day: Date) -> bool {
        self.line(place, class, day).is_some()
    }

    /// Whether no line names this class at a place where books have a rate. An exempt shop has no tax on any goods.
    pub(crate) fn borrows_rate(&self, place: &Destination, class: &TaxClass, day: Date) -> bool {
        let is_there = |line: &RateLine| {
            line.place.country == place.country && (line.place.region.is_none() || line.place.region == place.region)
        };
        self.line(place, &TaxClass::BOOKS, day).is_some_and(|line| !is_exempt(line.tax))
            && !self.0.iter().any(|line| is_there(line) && line.class == *class && line.has_begun(day))
    }

    /// A country that has a rate for books and none for a class, which therefore gets the rate of the shop's own place.
    pub fn incomplete_country(&self, home: &Destination, day: Date) -> Option<Country> {
        let taxed = self.0.iter().filter(|line| line.class.is_books() && line.has_begun(day) && !is_exempt(line.tax));
        taxed.filter(|line| is_distance_sale(home.country, line.place.country)).find_map(|line| {
            let is_missing =
                |class: &TaxClass| self.has_rate(home, class, day) && !self.has_rate(&line.place, class, day);
            self.classes().iter().any(is_missing).then_some(line.place.country)
        })
    }

    /// Whether books have the rate zero at this place, and the line does not say why.
    pub fn has_zero_without_reason(&self, place: &Destination, day: Date) -> bool {
        self.line(place, &TaxClass::BOOKS, day).is_some_and(|line| line.tax == TaxRate::ZERO.into())
    }
}

/// A rate of zero without a reason is an export if the goods leave the shop's country and the EU. Otherwise the goods are
/// zero-rated. A state without sales tax needs no reason.
fn with_reason(line: &RateLine, supply: Supply<'_>) -> Tax {
    if line.tax != TaxRate::ZERO.into() {
        return line.tax;
    }

    match supply.home.map(|home| home.country) {
        Some(home) if is_export(home, line.place.country) => Exemption::Export.into(),
        _ if supply.is_tax_added => line.tax,
        _ => Exemption::ZeroRated.into(),
    }
}

/// Whether the reason for no tax covers all goods.
pub(crate) fn is_exempt(tax: Tax) -> bool {
    tax.exemption.is_some_and(|reason| reason != Exemption::ZeroRated)
}

/// The country whose VAT applies in this one.
pub(crate) fn vat_country(country: Country) -> Country {
    let area = VAT_AREAS.iter().find(|(member, _)| *member == country.as_str());
    area.and_then(|(_, main)| main.parse().ok()).unwrap_or(country)
}

/// Whether the VAT rules of the EU apply in a country.
pub fn is_in_eu(country: Country) -> bool {
    EU.contains(&vat_country(country).as_str())
}

/// Whether goods go from one member state of the EU to another.
pub fn is_distance_sale(from: Country, to: Country) -> bool {
    vat_country(from) != vat_country(to) && is_in_eu(from) && is_in_eu(to)
}

fn is_export(from: Country, to: Country) -> bool {
    vat_country(from) != vat_country(to) && !is_distance_sale(from, to)
}

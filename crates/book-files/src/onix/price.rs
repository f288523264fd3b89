//! Chooses the price at which the shop sells a book. Most prices of a record have conditions: they are for other countries,
//! other days or other buyers, or what the shop itself pays. Numbers such as `02` are codes of ONIX lists.

use super::Element;
use super::record::{RecordOptions, Refused, wrong};
use domain::Money;
use domain::message::{Message, OnixError, ValueError};
use domain::money::round_price;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The prices for consumers with tax (list 58): fixed by law, recommended, of the importer, and of the publisher. Preferred
/// ones come first. Some senders omit the type.
const WITH_TAX: [&str; 5] = ["04", "02", "34", "42", ""];
/// The same prices without tax.
const WITHOUT_TAX: [&str; 4] = ["03", "01", "33", "41"];

/// Maximum days on which later prices are looked for. Each reads all prices again.
const MAX_LATER_DAYS: usize = 20;
/// Countries whose prices of books are shown without tax, or have none.
const UNTAXED: [&str; 4] = ["US", "CA", "GB", "IE"];
/// Their currencies, if the country is not known.
const UNTAXED_CURRENCIES: [&str; 3] = ["USD", "CAD", "GBP"];

/// The countries with the euro, which ONIX lists as region `ECZ`.
const EUROZONE: [&str; 21] = [
    "AT", "BE", "BG", "CY", "DE", "EE", "ES", "FI", "FR", "GR", "HR", "IE", "IT", "LT", "LU", "LV", "MT", "NL", "PT",
    "SI", "SK",
];

/// Whether a territory has a country. `None` if that depends on the country, and it is not known.
pub(super) fn includes(territory: &Element, country: Option<&str>) -> Option<bool> {
    let lists = |name: &'static str, code: &str| {
        territory.all(name).any(|list| list.text.split_whitespace().any(|listed| listed == code))
    };
    let has_list = |name: &'static str| territory.all(name).next().is_some();
    let Some(country) = country else {
        let is_world =
            lists("RegionsIncluded", "WORLD") && !has_list("CountriesExcluded") && !has_list("RegionsExcluded");
        return is_world.then_some(true);
    };
    let in_region = |name| lists(name, "WORLD") || (lists(name, "ECZ") && EUROZONE.contains(&country));
    let is_included = lists("CountriesIncluded", country) || in_region("RegionsIncluded");
    // A territory may only name exceptions from the world.
    let is_open = !has_list("CountriesIncluded") && !has_list("RegionsIncluded");
    Some((is_included || is_open) && !lists("CountriesExcluded", country) && !in_region("RegionsExcluded"))
}

/// The first and the last day of a price (list 173), as `20261224`, if it has them.
fn days(price: &Element) -> (Option<String>, Option<String>) {
    let (mut first, mut last) = (None, None);
    for date in price.all("PriceDate") {
        let digits: String = date.says("Date").chars().filter(char::is_ascii_digit).collect();
        let day = |at: std::ops::Range<usize>| digits.get(at).map(str::to_owned);
        match date.says("PriceDateRole") {
            "14" => first = day(0..8),
            "15" => last = day(0..8),
            "24" => (first, last) = (day(0..8), day(8..16)),
            _ => (),
        }
    }
    (first, last)
}

/// Whether the price is valid today.
fn is_current(price: &Element, taking: &RecordOptions) -> bool {
    let (Some(today), (first, last)) = (&taking.today, days(price)) else { return true };
    first.is_none_or(|first| first <= *today) && last.is_none_or(|last| *today <= last)
}

/// Whether any consumer can buy a single copy at this price.
fn is_for_consumers(price: &Element) -> bool {
    // List 59: unqualified, for consumers, and offers, which end. List 167: updates of digital products; the others are rentals
    // and linked sales.
    let is_open = match price.says("PriceQualifier") {
        "" | "00" | "05" => true,
        "08" => days(price) != (None, None),
        _ => false,
    };
    let is_free = price
        .at(&["PriceCondition", "PriceConditionType"])
        .iter()
        .all(|kind| matches!(kind.text.trim(), "00" | "01" | "02" | "03"));
    is_open && is_free && matches!(price.says("MinimumOrderQuantity"), "" | "0" | "1")
}

/// The elements at `path` in the markets with the shop's country.
pub(super) fn in_markets<'a>(
    record: &'a Element,
    path: &'static [&'static str],
    country: Option<&str>,
) -> Vec<&'a Element> {
    let is_ours = |supply: &&Element| {
        let markets = supply.at(&["Market", "Territory"]);
        markets.is_empty() || markets.iter().any(|market| includes(market, country) != Some(false))
    };
    record.all("ProductSupply").filter(is_ours).flat_map(|supply| supply.at(path)).collect()
}

/// The prices of the record that are valid in the shop's country. Returns whether some of them depend on the country, which is
/// not known.
fn in_country<'a>(record: &'a Element, country: Option<&str>) -> (Vec<&'a Element>, bool) {
    let (mut prices, mut is_unsure) = (Vec::new(), false);
    for price in in_markets(record, &["SupplyDetail", "Price"], country) {
        let covered: Vec<_> = price.all("Territory").map(|territory| includes(territory, country)).collect();
        if !covered.contains(&Some(false)) {
            is_unsure |= covered.contains(&None);
            prices.push(price);
        }
    }
    (prices, is_unsure)
}

/// The price for consumers in the shop's country and currency, today; `None` if the record has no prices at all.
///
/// # Errors
/// Why the record has no such price.
pub(super) fn price(record: &Element, taking: &RecordOptions) -> Result<Option<Money>, Refused> {
    let left_out = |reason: OnixError| Refused::LeftOut(("price", reason.into()));
    let (valid, is_unsure) = in_country(record, taking.country.as_deref());
    let valid: Vec<&Element> = valid.into_iter().filter(|price| !price.says("PriceAmount").is_empty()).collect();
    if valid.is_empty() {
        let unpriced = record.at(&["ProductSupply", "SupplyDetail", "UnpricedItemType"]);
        let unpriced =
            unpriced.into_iter().chain(record.at(&["ProductSupply", "SupplyDetail", "Price", "UnpricedItemType"]));
        // List 57.
        return match unpriced.map(|kind| kind.text.trim()).next() {
            Some("01") => Err(left_out(OnixError::Free)),
            Some("02") => Err(left_out(OnixError::NoPriceYet)),
            Some("03") => Err(left_out(OnixError::NotSoldSeparately)),
            Some(_) => Err(left_out(OnixError::PriceOnRequest)),
            None if record.all("ProductSupply").next().is_none() => Ok(None),
            None if record.at(&["ProductSupply", "SupplyDetail", "Price"]).is_empty() => {
                Err(left_out(OnixError::Missing))
            }
            None => Err(left_out(OnixError::OtherCountries)),
        };
    }
    let currency = |price: &'_ Element| match price.says("CurrencyCode") {
        "" => taking.usual.clone(),
        code => code.to_owned(),
    };
    let is_ours = |price: &&Element| {
        let theirs = currency(price);
        theirs.is_empty() || taking.currency.as_ref().is_some_and(|ours| ours.eq_ignore_ascii_case(&theirs))
    };
    let (ours, others): (Vec<&Element>, Vec<_>) = valid.into_iter().partition(is_ours);
    if ours.is_empty() {
        let others = others.into_iter().map(currency).collect();
        return Err(Refused::Bad(("price", other_currencies(&others, taking.currency.as_deref()))));
    }
    let current: Vec<&Element> =
        ours.into_iter().filter(|price| is_for_consumers(price) && is_current(price, taking)).collect();
    let has_type = |price: &Element, kind: &str| match price.says("PriceType") {
        "" => taking.usual_price_type == kind,
        own => own == kind,
    };
    let of_type = |types: &[&str]| -> Vec<&Element> {
        let first = types.iter().find(|kind| current.iter().any(|price| has_type(price, kind)));
        let is_of_first = |price: &&Element| first.is_some_and(|kind| has_type(price, kind));
        let mut found: Vec<&Element> = current.iter().copied().filter(is_of_first).collect();
        // A temporary price overrides the regular one, and a later start date overrides an earlier one.
        found.sort_by_cached_key(|price| {
            let (first, last) = days(price);
            Reverse((first.is_some() || last.is_some(), first))
        });
        found
    };
    let with_tax = of_type(&WITH_TAX);
    let amounts: Vec<Money> = if with_tax.is_empty() {
        of_type(&WITHOUT_TAX).into_iter().map(|price| taxed(price, taking)).collect::<Result<_, _>>()?
    } else {
        with_tax.into_iter().map(amount).collect::<Result<_, _>>()?
    };
    match amounts.as_slice() {
        [] => Err(left_out(OnixError::NoConsumerPrice)),
        [first, others @ ..] if is_unsure && others.iter().any(|other| other != first) => {
            let reason = OnixError::UnknownCountry.into();
            Err(Refused::Bad(("price", reason)))
        }
        [first, ..] if first.cents() == 0 => Err(left_out(OnixError::Free)),
        [first, ..] => Ok(Some(*first)),
    }
}

/// The other prices that the record has for later days, each with its first day.
pub(super) fn later_prices(record: &Element, taking: &RecordOptions, mut current: Option<Money>) -> Vec<OnixError> {
    let starts = record.at(&["ProductSupply", "SupplyDetail", "Price"]).into_iter().filter_map(|price| days(price).0);
    let starts: BTreeSet<String> =
        starts.filter(|day| taking.today.as_ref().is_some_and(|today| day > today)).collect();
    let change = |day: String| {
        let date = format!("{}-{}-{}", &day[..4], &day[4..6], &day[6..]);
        let later = price(record, &RecordOptions { today: Some(day), ..taking.clone() }).ok()??;
        (current.replace(later) != Some(later)).then_some(OnixError::LaterPrice(later, date))
    };
    starts.into_iter().take(MAX_LATER_DAYS).filter_map(change).collect()
}

fn amount(price: &Element) -> Result<Money, Refused> {
    let amount = price.says("PriceAmount");
    // Extra decimals are allowed if they are zeros.
    let trimmed = match amount.split_once('.') {
        Some((_, cents)) if cents.len() > 2 => amount.trim_end_matches('0').trim_end_matches('.'),
        _ => amount,
    };
    trimmed.parse().map_err(|_| Refused::Bad(wrong("price", amount, ValueError::Price)))
}

/// The price with the tax that the record names.
fn taxed(price: &Element, taking: &RecordOptions) -> Result<Money, Refused> {
    let net = amount(price)?;
    let mut cents = u64::from(net.cents());
    let taxes: Vec<&Element> = price.all("Tax").collect();
    for tax in &taxes {
        let rate = || {
            let percent: f64 =
                tax.says("TaxRatePercent").parse().ok().filter(|percent| (0.0..=100.0).contains(percent))?;
            // At most a billion cents, so the product is exact enough.
            #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "between 0 and the price")]
            Some((f64::from(net.cents()) * percent / 100.0).round() as u64)
        };
        let amount = tax.says("TaxAmount").parse::<Money>().ok().map(|tax| u64::from(tax.cents()));
        let missing = || Refused::LeftOut(("price", OnixError::IncompleteTax.into()));
        cents += amount.or_else(rate).ok_or_else(missing)?;
    }
    let is_untaxed = match (&taking.country, &taking.currency) {
        (Some(country), _) => UNTAXED.contains(&country.as_str()),
        (None, Some(currency)) => UNTAXED_CURRENCIES.contains(&currency.as_str()),
        (None, None) => false,
    };
    if taxes.is_empty() && !is_untaxed {
        return Err(Refused::LeftOut(("price", OnixError::NoTax.into())));
    }
    let gross = Money::from_cents(cents).map_err(|_| Refused::Bad(("price", ValueError::Price.into())))?;
    Ok(round_price(gross, taking.currency.as_deref().unwrap_or_default()))
}

/// The message for a book without a price in our currency. `others` are the currencies that it has.
fn other_currencies(others: &BTreeSet<String>, ours: Option<&str>) -> Message {
    let Some(other) = others.first() else { return OnixError::Missing.into() };
    let named = others.iter().map(|other| format!("{other:.3}")).collect::<Vec<_>>().join(" and ");
    let other = format!("{other:.3}");
    match ours {
        Some(ours) => OnixError::OtherCurrencies(ours.into(), named, other).into(),
        None => OnixError::UnknownCurrency(named, other).into(),
    }
}

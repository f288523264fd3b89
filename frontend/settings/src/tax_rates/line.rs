//! One line of the tax rates, such as `DE 7`, `AT standard 20`, `US-NY 8.875`, `CH 0 export` `DE 9 from 2027-01-01` or
//! `US-VA 5.3 origin untaxed-delivery`.

use crate::typed;
use domain::address::{has_regions, region_code};
use domain::calendar::parse_day;
use domain::customer::Country;
use domain::tax::{Exemption, Tax, TaxClass, TaxRate};
use pricing::{Destination, RateLine, Start};
use text::Texts;

/// The words for the rules of an American state.
pub const ORIGIN: &str = "origin";
pub const UNTAXED_DELIVERY: &str = "untaxed-delivery";

pub(crate) fn read_line(text: String, texts: Texts) -> Result<RateLine, String> {
    let wrong = || texts.setup().no_rate(&text);
    let (country, rest) = typed::split_country(&text);
    let spaced = rest
        .strip_prefix('-')
        .filter(|region| region.starts_with(char::is_alphabetic))
        .unwrap_or(rest)
        .trim_end_matches([';', ',', ' '])
        .replace('%', " ");
    let words: Vec<&str> = spaced.split_whitespace().collect();
    let rate_position = words.iter().position(|word| word.starts_with(|first: char| first.is_ascii_digit()));
    let (before, [rate, after @ ..]) = words.split_at(rate_position.ok_or_else(wrong)?) else {
        return Err(wrong());
    };
    let rate: TaxRate = rate.replace(',', ".").parse().map_err(|_| wrong())?;
    let country = typed::country(country, texts)?;

    // `US-NY`, `US NY` and `US New York`, each with or without a class behind it.
    let is_region = |length: &usize| region_code(country, &before[..*length].join(" ")).is_some();
    let has_code = |word: &&str| rest.starts_with('-') || (has_regions(country) && word.len() == 2);
    let length = (1..=before.len()).rev().find(is_region).unwrap_or(before.first().is_some_and(has_code).into());
    let (region, class) = before.split_at(length);
    let region = (length > 0).then(|| typed::region(country, &region.join(" "), texts)).transpose()?;
    let class = match class {
        [] => TaxClass::BOOKS,
        [class] => class.parse().map_err(|_| wrong())?,
        _ => return Err(wrong()),
    };
    let has_rule = |rule| after.contains(&rule);
    let (is_by_origin, is_delivery_untaxed) = (has_rule(ORIGIN), has_rule(UNTAXED_DELIVERY));
    if (is_by_origin || is_delivery_untaxed) && (country != Country::UNITED_STATES || region.is_none()) {
        return Err(wrong());
    }
    let after: Vec<&str> = after.iter().copied().filter(|word| ![ORIGIN, UNTAXED_DELIVERY].contains(word)).collect();
    let (start, reason) = match after.iter().position(|word| typed::is_from(word)) {
        Some(position) => {
            let start = after.get(position + 1).and_then(|day| start(day)).ok_or_else(wrong)?;
            (start, [&after[..position], &after[position + 2..]].concat())
        }
        None => (Start::Always, after),
    };
    let exemption = match reason.as_slice() {
        [] => None,
        _ if rate != TaxRate::ZERO => return Err(wrong()),
        words => Some(exemption(&words.join("-")).ok_or_else(|| texts.setup().no_reason(&text))?),
    };
    Ok(RateLine {
        place: Destination::new(country, region.as_deref()),
        class,
        tax: Tax { rate, exemption },
        start,
        is_by_origin,
        is_delivery_untaxed,
        text,
    })
}

/// The percentage that is probably meant, if the rate looks like a fraction: 7 for `0.07`. A percent sign removes the doubt.
pub(crate) fn rate_as_fraction(line: &RateLine) -> Option<String> {
    let thousandths = line.tax.rate.thousandths();
    let is_doubtful = (1..1000).contains(&thousandths) && !line.text.contains('%');
    let percent = format!("{}.{}", thousandths / 10, thousandths % 10);
    is_doubtful.then(|| percent.trim_end_matches(".0").to_owned())
}

fn start(text: &str) -> Option<Start> {
    let numbers: Vec<u16> = text.split(['-', '.']).map(|part| part.parse().ok()).collect::<Option<_>>()?;
    let has_short_year = numbers.len() == 3 && numbers.iter().all(|number| *number < 1000);
    if has_short_year { Some(Start::Unclear) } else { parse_day(text).map(Start::Day) }
}

fn exemption(words: &str) -> Option<Exemption> {
    match words.trim_matches(['(', ')']).to_lowercase().as_str() {
        "ausfuhr" => Some(Exemption::Export),
        "innergemeinschaftlich" => Some(Exemption::IntraCommunity),
        "kleinunternehmer" => Some(Exemption::SmallBusiness),
        "nullsatz" => Some(Exemption::ZeroRated),
        name => name.parse::<Exemption>().ok(),
    }
}

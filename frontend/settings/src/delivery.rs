//! Reads and writes the delivery rates: a line for each, such as `DE 3.90; 0 from 30`, or
//! `US 4.50; name Media Mail; days 2-8; books only; codes 53703, 537*`.

use super::typed;
use crate::old_formats::saved_postal_code;
use domain::address::normal_area;
use domain::billing::{DeliveryDays, Tariff};
use domain::customer::Country;
use domain::money::AmountKind;
use pricing::{DeliveryRate, DeliveryRates};
use text::Texts;

pub(crate) const MAX_NAME_CHARS: usize = 60;

pub(super) fn read_rates(text: &str, texts: Texts) -> Result<DeliveryRates, String> {
    let mut rates = DeliveryRates::default();
    for line in typed::lines(text) {
        let rate = read_rate(&line, texts)?;
        let clashes =
            |other: &DeliveryRate| other.is_named(&rate.name) || other.name.is_empty() || rate.name.is_empty();
        if rates.to(rate.country).any(clashes) {
            return Err(texts.setup().two_delivery_prices(rate.country));
        }
        rates.0.push(rate);
    }
    Ok(rates)
}

/// Returns the amounts in the text of the rates that look like slips, unless the stored rates have them already.
pub fn implausible_delivery_amounts(text: &str, stored: &DeliveryRates, currency: &str) -> Vec<domain::Money> {
    let amounts = |rates: &DeliveryRates| {
        let mut amounts = Vec::new();
        for DeliveryRate { country, tariff, .. } in rates.all() {
            amounts.push((*country, AmountKind::Postage, tariff.price));
            for (minimum, price) in &tariff.steps {
                amounts.push((*country, AmountKind::MinimumSpend, *minimum));
                amounts.push((*country, AmountKind::Postage, *price));
            }
        }
        amounts
    };
    let known = amounts(stored);
    let typed = amounts(&read_rates(text, text::ENGLISH).unwrap_or_default());
    let new = typed.into_iter().filter(|amount| !known.contains(amount));
    new.filter_map(|(_, kind, amount)| kind.is_implausible(amount, currency).then_some(amount)).collect()
}

fn read_rate(line: &str, texts: Texts) -> Result<DeliveryRate, String> {
    let wrong = || texts.setup().no_delivery_price(line);
    let (country, rest) = typed::split_country(line);
    let mut parts = rest.split(';').map(str::trim).filter(|part| !part.is_empty());
    let price = parts.next().and_then(typed::amount).ok_or_else(wrong)?;
    let mut rate = DeliveryRate::new(typed::country(country, texts)?, Tariff { price, steps: Vec::new() });
    for part in parts {
        match part.split_once(' ').ok_or_else(wrong)? {
            ("name", name) => rate.name = read_name(name, texts)?,
            ("days", days) => rate.days = Some(read_days(days, texts)?),
            ("books", "only") => rate.is_only_for_books = true,
            ("codes", codes) => rate.postal_codes = read_codes(rate.country, codes, texts)?,
            _ => rate.tariff.steps.push(read_step(part).ok_or_else(wrong)?),
        }
    }
    rate.tariff.steps.sort();
    Ok(rate)
}

/// Reads `0 from 30`, and returns the least total and the price.
fn read_step(part: &str) -> Option<(domain::Money, domain::Money)> {
    let words: Vec<&str> = part.split(' ').collect();
    let position = words.iter().position(|word| typed::is_from(word))?;
    Some((typed::amount(&words[position + 1..].join(" "))?, typed::amount(&words[..position].join(" "))?))
}

pub(crate) fn read_name(text: &str, texts: Texts) -> Result<String, String> {
    let name = typed::lines(text).collect::<Vec<_>>().join(" ");
    let is_valid =
        name.chars().count() <= MAX_NAME_CHARS && !name.contains(|letter: char| letter == ';' || letter.is_control());
    if is_valid { Ok(name) } else { Err(texts.rates().invalid_name(MAX_NAME_CHARS)) }
}

/// Reads `3`, `2-4` or `2 bis 4 Werktage`. Weeks and hours are refused, not taken for days.
pub(crate) fn read_days(text: &str, texts: Texts) -> Result<DeliveryDays, String> {
    const FILLERS: [&str; 11] =
        ["", "to", "bis", "working", "business", "day", "days", "tage", "werktag", "werktage", "arbeitstage"];
    let text = text.to_lowercase();
    let words = text.split([' ', '\u{a0}', '-', '–', '—']).filter(|word| !FILLERS.contains(word));
    let numbers: Option<Vec<u8>> = words.map(|word| word.parse().ok().filter(|days| *days > 0)).collect();
    match numbers.as_deref() {
        Some(&[days]) => Ok((days, days)),
        Some(&[least, most]) if least <= most => Ok((least, most)),
        _ => Err(texts.duties().no_days().into()),
    }
}

/// Reads a list of postal codes. Spaces separate codes too, unless they are a part of one.
pub(crate) fn read_codes(country: Country, text: &str, texts: Texts) -> Result<Vec<String>, String> {
    let mut codes = Vec::new();
    for entry in text.split([',', ';', '\n']).map(str::trim).filter(|entry| !entry.is_empty()) {
        let read_code = |word| normal_area(country, word).or_else(|| saved_postal_code(country, word));
        let words = || entry.split_whitespace().map(read_code).collect();
        let found: Option<Vec<String>> = normal_area(country, entry).map(|code| vec![code]).or_else(words);
        codes.extend(found.ok_or_else(|| texts.rates().invalid_code(entry))?);
    }
    Ok(codes)
}

/// Returns the mistake of a rate that is limited to something that no postal code matches.
pub(crate) fn useless_code(rate: &DeliveryRate, texts: Texts) -> Option<String> {
    let code = rate.postal_codes.iter().find(|code| normal_area(rate.country, code).is_none())?;
    Some(texts.rates().invalid_code(code))
}

pub(crate) fn days_text((least, most): DeliveryDays) -> String {
    if least == most { least.to_string() } else { format!("{least}-{most}") }
}

/// Returns the line that [`read_rates`] reads as this rate.
pub(crate) fn line(rate: &DeliveryRate) -> String {
    let mut parts = vec![format!("{} {}", rate.country, rate.tariff.price)];
    parts.extend(rate.tariff.steps.iter().map(|(minimum, price)| format!("{price} from {minimum}")));
    parts.extend((!rate.name.is_empty()).then(|| format!("name {}", rate.name)));
    parts.extend(rate.days.map(|days| format!("days {}", days_text(days))));
    parts.extend(rate.is_only_for_books.then(|| "books only".into()));
    parts.extend((!rate.postal_codes.is_empty()).then(|| format!("codes {}", rate.postal_codes.join(", "))));
    parts.join("; ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::Money;
    use text::ENGLISH;

    fn read(text: &str) -> Result<DeliveryRates, String> {
        read_rates(text, ENGLISH)
    }

    #[test]
    fn a_larger_order_has_another_price() {
        let tariff = read_rate("DE 3,90; 0 from 50; 1.90 from 20", ENGLISH).expect("a cost").tariff;
        let prices = [0, 1999, 2000, 4999, 5000].map(|cents| tariff.price_for(cents).cents());
        assert_eq!((prices, tariff.free_from().map(Money::cents)), ([390, 390, 190, 190, 0], Some(5000)));
    }

    #[test]
    fn pasted_lines_are_read_like_clean_ones() {
        for pasted in ["DE\t3,90", "DE\u{a0}3,90", "DE 3,90 €", "de 3.90", "DE 3.90;", "\u{feff}DE;3,90", "DE: €3.90"]
        {
            assert_eq!(read(pasted), read("DE 3.90"), "{pasted}");
        }
        for pasted in ["DE 3,90; 0 ab 30", "DE 3,90 €; frei ab 30,00 €;", "de\t3.90;free from €30"] {
            assert_eq!(read(pasted), read("DE 3.90; 0 from 30"), "{pasted}");
        }
        assert!(read("DE 3.90").is_ok() && read("DE 3.90; 0 from 30").is_ok());
    }

    #[test]
    fn a_wrong_line_is_named() {
        for wrong in ["DE", "DE three", "DE 3.90 from 30", "DE -3", "DE 3.90; 0 from all"] {
            let error = read(&format!("DE 3\nAT 5\n{wrong}")).expect_err(wrong);
            assert!(error.contains(&format!("“{wrong}”")), "{error}");
        }
        assert!(read("Germany 3").expect_err("no code").contains("“Germany” isn’t a country code"));
        assert!(read("ZZ 3").is_err(), "no country has this code");
        for twice in ["DE 3\n\n DE 4 ", "DE 3\nDE 4; name Express", "DE 3; name EXPRESS\nDE 4; name Express"] {
            assert_eq!(read(twice), Err("DE is listed twice. Give each of its rates a different name.".into()));
        }
    }

    #[test]
    fn a_rate_is_written_as_it_is_read() {
        let text = "US 4.50; 0.00 from 50.00; name Media Mail from us; days 2-8; books only; codes 53703, 537*";
        assert_eq!(line(&read_rate(text, ENGLISH).expect("a rate")), text);
    }

    #[test]
    fn days_are_read_as_people_type_them() {
        let days = |text| read_days(text, ENGLISH).ok();
        assert_eq!(["2-4", "2 – 4", "2 bis 4 Werktage"].map(days), [Some((2, 4)); 3]);
        assert_eq!(["2 weeks", "48h", "4-2", "0", "1,5"].map(days), [None; 5]);
    }

    #[test]
    fn postal_codes_are_read_as_people_type_them() {
        let codes = |country: &str, text| {
            read_codes(country.parse().expect("a country"), text, ENGLISH).map(|codes| codes.join("|"))
        };
        assert_eq!(codes("US", "53703 53704,537*;"), Ok("53703|53704|537*".into()));
        assert_eq!(codes("GB", "ox1 2ab, OX2 OX3"), Ok("OX1 2AB|OX2|OX3".into()));
        assert_eq!(codes("US", "53703, 5370"), Err(ENGLISH.rates().invalid_code("5370")));
    }
}

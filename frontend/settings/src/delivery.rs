//! Reads what a delivery costs: a line per country, such as `DE 3.90; 0 from 30`.

use super::typed;
use domain::billing::Tariff;
use pricing::{DeliveryCost, DeliveryCosts};
use text::Texts;

pub(super) fn read_costs(text: &str, texts: Texts) -> Result<DeliveryCosts, String> {
    let mut costs = DeliveryCosts::default();
    for line in typed::lines(text) {
        let cost = read_cost(&line, texts)?;
        if costs.to(cost.country).is_some() {
            return Err(texts.setup().two_delivery_prices(cost.country));
        }
        costs.0.push(cost);
    }
    Ok(costs)
}

fn read_cost(line: &str, texts: Texts) -> Result<DeliveryCost, String> {
    let wrong = || texts.setup().no_delivery_price(line);
    let (country, prices) = typed::split_country(line);
    let mut parts = prices.split(';').map(str::trim).filter(|part| !part.is_empty());
    let price = parts.next().and_then(typed::amount).ok_or_else(wrong)?;
    let step = |part: &str| {
        let words: Vec<&str> = part.split(' ').collect();
        let position = words.iter().position(|word| typed::is_from(word))?;
        Some((typed::amount(&words[position + 1..].join(" "))?, typed::amount(&words[..position].join(" "))?))
    };
    let mut steps = parts.map(step).collect::<Option<Vec<_>>>().ok_or_else(wrong)?;
    steps.sort();
    Ok(DeliveryCost { country: typed::country(country, texts)?, tariff: Tariff { price, steps } })
}

#[cfg(test)]
mod tests {
    use super::*;
    use domain::Money;
    use text::{ENGLISH, Language};

    fn read(text: &str) -> Result<DeliveryCosts, String> {
        read_costs(text, ENGLISH)
    }

    #[test]
    fn a_larger_order_has_another_price() {
        let tariff = read_cost("DE 3,90; 0 from 50; 1.90 from 20", ENGLISH).expect("a cost").tariff;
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
        assert_eq!(read("DE 3\n\n DE 4 "), Err("DE is listed twice.".into()));
        assert_eq!(read_costs("DE 3\nDE 4", Language::German.texts()), Err("DE ist doppelt aufgeführt.".into()));
    }
}

//! What an order costs: its delivery and its tax. Pure: `frontend/settings` reads the shop's rules, and callers pass the day.

mod delivery;
mod tax_in_prices;
mod tax_rates;

pub use delivery::{DeliveryCost, DeliveryCosts, Destination, NoDelivery};
pub use domain::sale::QuoteLine;
pub use tax_in_prices::TaxInPrices;
pub use tax_rates::{RateLine, Start, Supply, TaxRates, is_distance_sale, is_in_eu};

use domain::billing::{Amounts, Tariff, goods_cents};
use domain::calendar::Date;
use domain::money::has_decimals;
use domain::sale::SoldLine;
use domain::tax::{TaxClass, Taxes};

/// The rules by which a shop charges delivery and tax.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pricing {
    /// Where the shop is.
    pub home: Option<Destination>,
    pub delivery: DeliveryCosts,
    pub tax_rates: TaxRates,
    /// Whether the checkout adds tax; otherwise prices include it.
    pub adds_tax: bool,
}

impl Pricing {
    /// Returns the amounts of an order that is placed on this day. `destination` is `None` for a collection.
    pub fn quote(
        &self,
        destination: Option<&Destination>,
        lines: &[QuoteLine],
        day: Date,
        currency: &str,
    ) -> Result<Amounts, NoDelivery> {
        let classes = lines.iter().map(|one| (one.line.item, one.class.clone())).collect();
        let lines: Vec<SoldLine> = lines.iter().map(|one| one.line).collect();
        let delivery = self.tariff(destination)?.map(|tariff| tariff.price_for(goods_cents(&lines)));
        let taxes = Taxes { classes, ..self.taxes(destination, day, currency) };
        Ok(taxes.amounts(&lines, delivery.unwrap_or_default()))
    }

    /// Returns how goods are taxed on a day, without their classes. `destination` is `None` for a collection.
    pub fn taxes(&self, destination: Option<&Destination>, day: Date, currency: &str) -> Taxes {
        let home = self.home.as_ref();
        let place = destination.or(home);
        let rates =
            place.map(|place| self.tax_rates.for_supply(Supply { home, place, day, is_tax_added: self.adds_tax }));
        Taxes {
            is_added: self.adds_tax,
            has_whole_amounts: !has_decimals(currency),
            country: place.map(|place| place.country),
            region: place.and_then(|place| place.region.clone()),
            rates: rates.unwrap_or_default(),
            ..Taxes::default()
        }
    }

    /// Whether the shop delivers to another member state of the EU that has no rate of its own.
    pub fn uses_home_rate_abroad(&self, day: Date) -> bool {
        let Some(home) = &self.home else { return false };
        let mut abroad = self
            .delivery
            .all()
            .iter()
            .map(|cost| cost.country)
            .filter(|country| is_distance_sale(home.country, *country));
        abroad.any(|country| !self.tax_rates.has_rate(&Destination { country, region: None }, &TaxClass::BOOKS, day))
    }

    /// Returns the prices of a delivery; `None` for a collection.
    pub fn tariff(&self, destination: Option<&Destination>) -> Result<Option<&Tariff>, NoDelivery> {
        let Some(&Destination { country, .. }) = destination else { return Ok(None) };
        self.delivery.to(country).map(|cost| Some(&cost.tariff)).ok_or(NoDelivery(country))
    }
}

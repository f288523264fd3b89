//! What an order costs: its discount, its delivery and its tax. Pure: `frontend/settings` reads the shop's rules, and callers pass the day.

mod delivery;
mod discount;
mod promotion;
mod tax_in_prices;
mod tax_rates;
mod zip_rates;

pub use delivery::{Contents, DeliveryRate, DeliveryRates, Destination, NoDelivery, RateLimit, Shipment};
pub use discount::{Article, Benefit, Discount, DiscountCode, DiscountRules, Inapplicable, Scope};
pub use domain::sale::QuoteLine;
pub use promotion::{Markdown, PromotionDecision, PromotionTerms};
pub use tax_in_prices::TaxInPrices;
pub use tax_rates::{RateLine, Start, Supply, TaxRates, is_distance_sale, is_in_eu};
pub use zip_rates::{ZipArea, ZipRates};

use domain::ItemId;
use domain::address::has_regions;
use domain::billing::{Amounts, goods_cents};
use domain::calendar::Date;
use domain::customer::Country;
use domain::money::has_decimals;
use domain::sale::SoldLine;
use domain::tax::{TaxClass, Taxes};
use std::sync::Arc;
use tax_rates::{is_exempt, vat_country};

/// The rules by which a shop charges delivery and tax.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pricing {
    /// Where the shop is.
    pub home: Option<Destination>,
    pub delivery: DeliveryRates,
    pub tax_rates: TaxRates,
    pub zip_rates: Arc<ZipRates>,
    /// Whether the checkout adds tax; otherwise prices include it.
    pub adds_tax: bool,
}

impl Pricing {
    /// Returns how goods are taxed on a day, without their classes. `destination` is `None` for a collection.
    pub fn taxes(&self, destination: Option<&Destination>, day: Date, currency: &str) -> Taxes {
        let home = self.home.as_ref();
        let place = self.taxed_place(destination, day);
        let rates = place.map(|place| {
            let mut rates = self.tax_rates.for_supply(Supply { home, place, day, is_tax_added: self.adds_tax });
            if self.adds_tax {
                self.zip_rates.refine(&mut rates, place);
            }
            rates
        });
        Taxes {
            is_added: self.adds_tax,
            is_delivery_untaxed: destination
                .is_some_and(|place| self.tax_rates.has_rule(place, day, |line| line.is_delivery_untaxed)),
            has_whole_amounts: !has_decimals(currency),
            country: place.map(|place| place.country),
            region: place.and_then(|place| place.region.clone()),
            rates: rates.unwrap_or_default(),
            ..Taxes::default()
        }
    }

    /// Returns the place whose rates apply. `destination` is `None` for a collection.
    pub fn taxed_place<'a>(&'a self, destination: Option<&'a Destination>, day: Date) -> Option<&'a Destination> {
        let is_by_origin = |place: &&Destination| {
            self.home.as_ref().is_some_and(|home| (home.country, &home.region) == (place.country, &place.region))
                && self.tax_rates.has_rule(place, day, |line| line.is_by_origin)
        };
        destination.filter(|place| !is_by_origin(place)).or(self.home.as_ref())
    }

    /// Whether the tax that is added depends on a state or province that the destination lacks.
    pub fn needs_region(&self, place: &Destination) -> bool {
        let country = place.country;
        self.adds_tax && self.tax_rates.has_regions(country) && has_regions(country) && place.region.is_none()
    }

    /// Whether the table of ZIP codes applies in the destination's state.
    pub fn taxes_by_zip_code(&self, place: &Destination, day: Date) -> bool {
        !self.zip_rates.is_empty()
            && self.collects_sales_tax(place, day)
            && self.taxed_place(Some(place), day) == Some(place)
    }

    /// Whether the shop adds tax for a place in the United States.
    pub fn collects_sales_tax(&self, place: &Destination, day: Date) -> bool {
        self.adds_tax && self.state_rate(place, day).is_some()
    }

    /// The rate on goods in general that the owner has entered for a state of the United States; `None` if it is zero.
    pub fn state_rate(&self, place: &Destination, day: Date) -> Option<domain::tax::TaxRate> {
        let supply = Supply { home: self.home.as_ref(), place, day, is_tax_added: true };
        let tax = zip_rates::general_tax(&self.tax_rates.for_supply(supply));
        tax.filter(|_| place.country == Country::UNITED_STATES).map(|tax| tax.rate)
    }

    /// Whether the shop delivers to another member state of the EU that has no rate of its own.
    pub fn uses_home_rate_abroad(&self, day: Date) -> bool {
        let Some(home) = &self.home else { return false };
        let mut abroad =
            self.delivery.countries().into_iter().filter(|country| is_distance_sale(home.country, *country));
        abroad.any(|country| !self.tax_rates.has_rate(&Destination::new(country, None), &TaxClass::BOOKS, day))
    }

    /// Whether the shop has tax rates, but none for this class at its own place. Such articles are taxed like another class.
    pub fn lacks_rate(&self, class: &TaxClass, day: Date) -> bool {
        self.home.as_ref().is_some_and(|home| self.tax_rates.borrows_rate(home, class, day))
    }

    /// Whether the owner has said how an article of an order with these taxes is taxed. No tax is an answer, but the rate of
    /// another class or of another country's goods is only a guess.
    pub fn is_tax_known(&self, taxes: &Taxes, item: ItemId, day: Date) -> bool {
        if taxes.tax(item).is_some_and(is_exempt) {
            return true;
        }
        let class = taxes.class(item);
        let is_borrowed = taxes.country.is_some_and(|country| {
            let places =
                [Destination::new(country, taxes.region.as_deref()), Destination::new(vat_country(country), None)];
            let place = places.iter().find(|place| self.tax_rates.has_rate(place, &TaxClass::BOOKS, day));
            place.is_some_and(|place| self.tax_rates.borrows_rate(place, &class, day))
        });
        if taxes.is_added {
            // A place without a rate owes nothing, and the rate of an American state is for all goods.
            let has_answer = taxes.tax(item).is_some() || !self.tax_rates.is_empty();
            has_answer && (!is_borrowed || taxes.country == Some(Country::UNITED_STATES))
        } else {
            taxes.rates.contains_key(&class) && !is_borrowed
        }
    }
}

/// Returns the amounts of an order with these taxes. `shipment` is `None` for a collection.
pub fn amounts(taxes: Taxes, shipment: Option<&Shipment>, lines: &[QuoteLine]) -> Amounts {
    let classes = lines.iter().map(|one| (one.line.item, one.class.clone())).collect();
    let lines: Vec<SoldLine> = lines.iter().map(|one| one.line).collect();
    let delivery = shipment.map(|shipment| shipment.tariff.price_for(goods_cents(&lines)));
    Taxes { classes, ..taxes }.amounts(&lines, delivery.unwrap_or_default())
}

//! Brings the tax of an order up to date before its invoice, and lets staff exempt it.

use super::Documents;
use domain::billing::Hold;
use domain::calendar::Date;
use domain::customer::Country;
use domain::event::EventKind;
use domain::order::Order;
use domain::tax::{Exemption, TaxClass, Taxes};
use domain::{OperatorName, Problem};
use pricing::Destination;
use serve::clock;
use settings::ShopSettings;

impl Documents {
    /// Gives an order the rates of its current address and its day of supply, and returns it. An invoice ends this.
    pub async fn assess(&self, order: &Order) -> Result<Order, Problem> {
        self.assess_with(order, false).await
    }

    /// Like [`Self::assess`]. An order does not record the postal code that it was taxed for, because journals can't be erased.
    /// So the caller says whether staff have just changed that code.
    pub(crate) async fn assess_with(&self, order: &Order, has_new_code: bool) -> Result<Order, Problem> {
        if order.invoice().is_some() {
            return Ok(order.clone());
        }
        let settings = self.settings.loaded().await?;
        let destination = if order.is_delivery() && order.has_event(&EventKind::Erased) {
            let taxes = order.taxes();
            taxes.country.map(|country| Destination::new(country, taxes.region.as_deref()))
        } else if order.is_delivery() {
            let Some(customer) = self.reader.customer(order).await else { return Ok(order.clone()) };
            Destination::from_customer(&customer)
        } else {
            None
        };
        let day = settings.zone().day(order.supply_ms().unwrap_or_else(clock::now_ms));
        match new_assessment(&settings, order, destination.as_ref(), has_new_code, day, self.currency.confirmed()?) {
            Some(taxes) => {
                self.orders.add_event(order, EventKind::Assessed(Box::new(taxes)), OperatorName::default()).await
            }
            None => Ok(order.clone()),
        }
    }

    /// Makes an order tax-free, or takes that back. Fails with 409 once it has its invoice.
    pub async fn exempt(&self, order: &Order, reason: Option<Exemption>, by: &OperatorName) -> Result<Order, Problem> {
        self.orders.add_event(order, EventKind::Exempted(reason), by.clone()).await
    }
}

/// Returns the ZIP code under which an American shop reports an order. `destination` is `None` for a collection.
pub(in crate::orders) fn taxed_zip_code(
    settings: &ShopSettings,
    order: &Order,
    destination: Option<&Destination>,
) -> Option<String> {
    let place = settings.pricing.taxed_place(destination, settings.zone().day(order.created_ms));
    Some(place.filter(|_| settings.is_american())?.zip_code()?.to_owned())
}

/// Returns the taxes of an invoice whose books have gone to another address.
pub(in crate::orders) fn at_new_place(
    settings: &ShopSettings,
    order: &Order,
    old: &Taxes,
    place: &Destination,
    currency: &str,
) -> Taxes {
    let at_ms = order.supply_ms().filter(|_| !old.is_added).unwrap_or(order.created_ms);
    Taxes {
        is_added: old.is_added,
        classes: old.classes.clone(),
        exemption: old.exemption,
        ..settings.pricing.taxes(Some(place), settings.zone().day(at_ms), currency)
    }
}

/// Returns how an order is taxed on its day of supply; `None` if that changes nothing.
///
/// The total that the customer agreed to stays. So added tax is changed only by a new address, or by a rate that the sale
/// lacked. The order's prices include tax if they did at the sale.
fn new_assessment(
    settings: &ShopSettings,
    order: &Order,
    destination: Option<&Destination>,
    has_new_code: bool,
    day_of_supply: Date,
    currency: &str,
) -> Option<Taxes> {
    let old = Taxes { exemption: None, ..order.taxes() };
    let day = if old.is_added { settings.zone().day(order.created_ms) } else { day_of_supply };
    let new = Taxes {
        is_added: old.is_added,
        classes: old.classes.clone(),
        ..settings.pricing.taxes(destination, day, currency)
    };
    let has_other_rates = order.lines.iter().any(|line| new.tax(line.item) != old.tax(line.item));
    // The invoice waits for the rate of each class, even if that turns out to be the rate of books.
    let gains_rate = |class: TaxClass| new.rates.contains_key(&class) && !old.rates.contains_key(&class);
    let has_first_rate = order.lines.iter().any(|line| gains_rate(old.class(line.item)));
    let has_other_district = has_new_code && has_other_rates && !settings.pricing.zip_rates.is_empty();
    let has_moved = (new.country, &new.region) != (old.country, &old.region) || has_other_district;
    // An American state's rate is for all goods, and a place without any rate owes nothing.
    let was_guessed = if old.rates.is_empty() {
        matches!(order.document_hold(), Some((_, Hold::ShopDetails)))
    } else {
        old.country != Some(Country::UNITED_STATES)
    };
    let needs_rates = if old.is_added { has_first_rate && was_guessed } else { has_other_rates || has_first_rate };
    // Rates that were removed from the settings by mistake must not make an order tax-free.
    let takes_rates = needs_rates && !new.rates.is_empty();
    (takes_rates || (has_moved && (old.is_added || !has_other_rates))).then_some(new)
}

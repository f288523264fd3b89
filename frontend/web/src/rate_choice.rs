//! The choice of a delivery rate, which the checkout and the desk's order form share. This module does no I/O.

use crate::form_error::Error;
use domain::Money;
use domain::billing::Tariff;
use pricing::{Contents, DeliveryRate, Destination, NoDelivery, RateLimit, Shipment};
use settings::ShopSettings;
use text::Texts;

/// The name of the choice in forms.
pub const FIELD: &str = "delivery_rate";
/// Maximum postal codes that a hint lists.
const MAX_LISTED_CODES: usize = 12;

/// A parcel whose rate is being chosen.
pub struct RateChoice<'a> {
    pub settings: &'a ShopSettings,
    pub destination: Destination,
    pub contents: Contents,
    /// The name that the form has sent; empty if it has sent none.
    pub sent: &'a str,
    /// The rate that the form's page would have chosen by itself. If that is the one sent, the customer has made no choice.
    pub sent_default: &'a str,
    pub goods_cents: u64,
    /// From which price of the goods a discount code makes every rate free.
    pub free_from: Option<Money>,
}

/// A rate as a radio button.
#[expect(clippy::struct_excessive_bools, reason = "each shows a part of the option")]
pub struct RateOption {
    pub name: String,
    /// Its usual time and its free delivery, or why it can't be chosen.
    pub hint: String,
    /// Empty if it can't be chosen, or if the price of the goods is unknown.
    pub price: String,
    pub has_time: bool,
    pub is_available: bool,
    pub is_chosen: bool,
    pub is_default: bool,
}

impl RateChoice<'_> {
    /// The shipment that the page shows: at the customer's rate if that applies, or else at the default.
    pub fn shipment(&self) -> Result<Shipment, NoDelivery> {
        let choose = |name| self.settings.delivery().choose(self.destination.clone(), self.contents, name);
        let chosen = Some(self.sent).filter(|sent| *sent != self.sent_default).and_then(|sent| choose(Some(sent)).ok());
        let shipment = chosen.map_or_else(|| choose(self.default_name()), Ok)?;
        Ok(Shipment { tariff: self.with_code(&shipment.tariff), ..shipment })
    }

    /// Whether the form's rate was only its page's default, and the address now has another one.
    pub fn has_new_default(&self) -> bool {
        !self.sent.is_empty()
            && self.sent == self.sent_default
            && self.default_name().is_some_and(|name| name != self.sent)
    }

    /// The first rate that applies, unless a local one is cheaper.
    fn default_name(&self) -> Option<&str> {
        let rates = self.settings.delivery().to(self.destination.country);
        let offered = rates.filter(|rate| rate.limit(&self.destination, self.contents).is_none());
        let candidates = offered.enumerate().filter(|(position, rate)| *position == 0 || !rate.postal_codes.is_empty());
        candidates.min_by_key(|(_, rate)| rate.tariff.price_for(self.goods_cents)).map(|(_, rate)| rate.name.as_str())
    }

    fn with_code(&self, tariff: &Tariff) -> Tariff {
        self.free_from.map_or_else(|| tariff.clone(), |minimum| tariff.free_for(minimum))
    }

    /// Returns what a rate costs for each order; empty if the price of the goods is unknown.
    pub fn price_text(&self, rate: &DeliveryRate, texts: Texts, currency: &str, parcels_cents: &[u64]) -> String {
        let tariff = self.with_code(&rate.tariff);
        let price = |goods_cents: &u64| u64::from(tariff.price_for(*goods_cents).cents());
        match parcels_cents {
            [only] if price(only) == 0 => texts.checkout().free().into(),
            parcels => parcels.iter().map(|one| texts.money(price(one), currency)).collect::<Vec<_>>().join(" + "),
        }
    }

    /// Whether the address has no postal code yet, and a local rate may apply once it has.
    pub fn needs_postal_code(&self) -> bool {
        let is_local =
            |rate: &DeliveryRate| rate.limit(&self.destination, self.contents) == Some(RateLimit::PostalCodes);
        self.destination.postal_code.is_none() && self.settings.delivery().to(self.destination.country).any(is_local)
    }

    /// Returns the rates of the country that have a name. `parcels_cents` has the price of the goods of each order.
    pub fn options(&self, texts: Texts, currency: &str, parcels_cents: &[u64]) -> Vec<RateOption> {
        let chosen = self.shipment().ok().map(|shipment| shipment.rate.name);
        let option = |rate: &DeliveryRate| {
            let limit = rate.limit(&self.destination, self.contents);
            RateOption {
                name: rate.name.clone(),
                hint: limit.map_or_else(|| self.terms(rate, texts, currency), |limit| limit_text(rate, limit, texts)),
                price: if limit.is_none() {
                    self.price_text(rate, texts, currency, parcels_cents)
                } else {
                    String::new()
                },
                has_time: limit.is_none() && self.settings.delivery_time(rate.country, rate.days, texts).is_some(),
                is_available: limit.is_none(),
                is_chosen: chosen.as_ref() == Some(&rate.name),
                is_default: self.default_name() == Some(&rate.name),
            }
        };
        let rates = self.settings.delivery().to(self.destination.country);
        rates.filter(|rate| !rate.name.is_empty()).map(option).collect()
    }

    fn terms(&self, rate: &DeliveryRate, texts: Texts, currency: &str) -> String {
        let time = self.settings.delivery_time(rate.country, rate.days, texts);
        let time = time.map(|time| texts.rates().time(time));
        let free =
            rate.tariff.free_from().map(|total| texts.rates().free_from(texts.money(total.cents().into(), currency)));
        time.into_iter().chain(free).collect::<Vec<_>>().join(" ")
    }
}

/// Whether a page with these options has to say when their delivery times start.
pub fn name_a_time(options: &[RateOption]) -> bool {
    options.iter().any(|option| option.has_time)
}

/// Returns the sentence that says for which parcels a rate is.
pub fn limit_text(rate: &DeliveryRate, limit: RateLimit, texts: Texts) -> String {
    let (listed, others) = rate.postal_codes.split_at(rate.postal_codes.len().min(MAX_LISTED_CODES));
    match (limit, others.len()) {
        (RateLimit::Books, _) => texts.rates().only_books().into(),
        (RateLimit::PostalCodes, 0) => texts.rates().only_codes(listed.join(", ")),
        (RateLimit::PostalCodes, more) => {
            texts.rates().only_codes(texts.rates().codes_and_more(listed.join(", "), more))
        }
    }
}

/// Returns the field and the text of the error that a form shows.
pub fn explain(error: NoDelivery, texts: Texts) -> Error {
    let (field, text) = match error {
        NoDelivery::Country(_) => ("country", texts.checkout().no_delivery()),
        NoDelivery::Parcel => ("postal_code", texts.rates().none_applies()),
        NoDelivery::Rate => (FIELD, texts.rates().not_offered()),
    };
    Error::in_field(field, text)
}

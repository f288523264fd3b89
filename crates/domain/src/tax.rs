//! VAT and sales tax: which rate applies to which line of an order. [`crate::billing`] computes the amounts.

mod class;
mod rate;

use crate::ItemId;
use crate::customer::Country;
use crate::event::EventKind;
use crate::order::Order;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use strum::{EnumString, IntoStaticStr, VariantArray};

pub use class::TaxClass;
pub use rate::TaxRate;

/// Why a supply has no tax. Invoices have to name it.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Hash,
    Serialize,
    Deserialize,
    EnumString,
    IntoStaticStr,
    VariantArray,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Exemption {
    /// The goods leave the shop's tax territory.
    Export,
    /// The goods go to a business in another member state of the EU.
    IntraCommunity,
    /// The customer owes the tax.
    ReverseCharge,
    /// The shop is too small to charge tax.
    SmallBusiness,
    /// The law sets the rate of these goods to zero.
    ZeroRated,
    /// The customer is exempt, as many schools and libraries in the United States are.
    ExemptCustomer,
}

impl Exemption {
    /// The name as in JSON, forms and reports.
    pub fn as_str(self) -> &'static str {
        self.into()
    }

    /// Whether the invoice has to name the customer's VAT number.
    pub const fn needs_vat_number(self) -> bool {
        matches!(self, Self::IntraCommunity | Self::ReverseCharge)
    }
}

/// A rate, with its reason if it is zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Tax {
    pub rate: TaxRate,
    /// Why the rate is zero.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub exemption: Option<Exemption>,
}

impl From<TaxRate> for Tax {
    fn from(rate: TaxRate) -> Self {
        Self { rate, exemption: None }
    }
}

impl From<Exemption> for Tax {
    fn from(exemption: Exemption) -> Self {
        Self { rate: TaxRate::ZERO, exemption: Some(exemption) }
    }
}

/// How one order is taxed. The default has no tax.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(default)]
pub struct Taxes {
    /// Whether tax is added to the prices; otherwise they include it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_added: bool,
    /// Whether the currency has no minor unit.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_whole_amounts: bool,
    /// Whether the delivery charge has no tax. Otherwise it is taxed like the goods.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub is_delivery_untaxed: bool,
    /// The country of the delivery, or else of the shop.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub country: Option<Country>,
    /// The code of its state or province, such as `IL`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub region: Option<String>,
    /// The rates there. A class without one is taxed like `standard`, and that like `books`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub rates: BTreeMap<TaxClass, Tax>,
    /// The articles that are not in the class `books`. The catalog fills this in at the sale.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub classes: Vec<(ItemId, TaxClass)>,
    /// The rates that staff have set in a corrected invoice, in place of those of the classes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub corrected_rates: Vec<(ItemId, TaxRate)>,
    /// The reason for which staff have made the whole order tax-free.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub exemption: Option<Exemption>,
}

impl Taxes {
    /// The class of an article.
    pub fn class(&self, item: ItemId) -> TaxClass {
        self.classes.iter().find(|(other, _)| *other == item).map_or_default(|(_, class)| class.clone())
    }

    /// The tax of an article; `None` if the shop has no rate for it.
    pub fn tax(&self, item: ItemId) -> Option<Tax> {
        let corrected = self.corrected_rates.iter().find(|(other, _)| *other == item).map(|(_, rate)| Tax::from(*rate));
        self.exemption.map(Tax::from).or(corrected).or_else(|| self.class_tax(&self.class(item)))
    }

    fn class_tax(&self, class: &TaxClass) -> Option<Tax> {
        let fallbacks: &[TaxClass] = if class.is_books() { &[] } else { &[TaxClass::STANDARD, TaxClass::BOOKS] };
        std::iter::once(class).chain(fallbacks).find_map(|class| self.rates.get(class)).copied()
    }

    /// Whether the prices include tax, and this class has only the rate of another one so far. Pages don't show such a guess.
    pub fn is_guess(&self, class: &TaxClass) -> bool {
        let is_taxed = self.exemption.is_none() && self.class_tax(class).is_some_and(|tax| tax.exemption.is_none());
        is_taxed && !self.is_added && !self.rates.contains_key(class)
    }

    /// The smallest amount that can be paid, in cents.
    pub const fn unit(&self) -> u64 {
        if self.has_whole_amounts { 100 } else { 1 }
    }
}

impl Order {
    /// Whether the tax of an article is [a guess](Taxes::is_guess) that no invoice has stated.
    pub fn is_tax_guessed(&self, item: ItemId) -> bool {
        let taxes = self.taxes();
        self.invoice().is_none() && taxes.is_guess(&taxes.class(item))
    }

    /// How it is taxed: as on its latest invoice, or else by its latest assessment and exemption, or else as it was sold.
    pub fn taxes(&self) -> Taxes {
        if let Some(invoice) = self.invoice() {
            return self
                .reissue_of(invoice.index)
                .map_or_else(|| self.invoice_taxes(invoice), |reissue| reissue.taxes.clone());
        }
        let mut taxes = self.sold_taxes.as_deref().cloned().unwrap_or_default();
        for event in &self.events {
            if let EventKind::Assessed(assessed) = &event.kind {
                taxes = Taxes { exemption: taxes.exemption, ..(**assessed).clone() };
            } else if let EventKind::Exempted(exemption) = event.kind {
                taxes.exemption = exemption;
            }
        }
        taxes
    }
}

//! Corrections of an order's customer by staff. Each names a new record of personal data, which replaces the one before.

use crate::customer::CustomerId;
use crate::event::EventKind;
use crate::order::Order;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A correction of the customer's data.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Correction {
    /// Its position among the order's corrections, from 1. The highest one is valid, whatever the clocks of the replicas say.
    pub number: u32,
    /// The corrected data.
    pub customer: CustomerId,
    /// What has changed.
    pub parts: BTreeSet<CustomerPart>,
}

/// A part of a customer's data that staff can correct.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum CustomerPart {
    Name,
    /// The e-mail address.
    Email,
    Phone,
    /// The company or its VAT number.
    Company,
    /// The address of the delivery.
    Address,
    /// The billing address, with its name.
    BillingAddress,
}

impl Order {
    /// The corrections of the customer, by time.
    pub fn corrections(&self) -> impl Iterator<Item = &Correction> {
        self.events.iter().filter_map(|event| match &event.kind {
            EventKind::Corrected(correction) => Some(correction),
            _ => None,
        })
    }

    /// The valid correction. Of two that disconnected replicas gave the same number, it is the later one.
    fn last_correction(&self) -> Option<&Correction> {
        self.corrections().max_by_key(|correction| correction.number)
    }

    /// The number of the valid correction; 0 if there is none.
    pub fn correction_number(&self) -> u32 {
        self.last_correction().map_or(0, |correction| correction.number)
    }

    /// The number of the last correction that changed the e-mail address; 0 if there is none.
    pub fn email_correction_number(&self) -> u32 {
        let corrections = self.corrections().filter(|correction| correction.parts.contains(&CustomerPart::Email));
        corrections.map(|correction| correction.number).max().unwrap_or(0)
    }

    /// The id of the customer's valid data; `None` for an anonymous order.
    pub fn customer_id(&self) -> Option<CustomerId> {
        let terms = self.terms.as_ref()?;
        Some(self.last_correction().map_or(terms.customer, |correction| correction.customer))
    }

    /// The ids of all versions of the customer's data, beginning with what the customer entered.
    pub fn customer_ids(&self) -> impl Iterator<Item = CustomerId> {
        let corrected = self.corrections().map(|correction| correction.customer);
        self.terms.iter().map(|terms| terms.customer).chain(corrected)
    }
}
